//! `recraft grade`: plays the runs that students handed in again, and writes a table of marks.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{Cursor, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::time::Instant;

use clap::Args;
use recraft_grading::{
    Assignment, Class, ClassList, ClassMarks, Course, Filling, Finder, Found, Gradebook, Host, Points,
    Reading, Worth, counting, table, tally,
};
use recraft_unpacker::Unpacker;

use crate::files::{Bad, load, print, read};
use crate::verdict::Verdict;
use crate::{interrupt, library};

/// Where Gradescope puts the files of one student.
const SUBMISSION: &str = "/autograder/submission";

#[derive(Debug, Args)]
#[command(after_help = "\
A hand-in is a text with a code, in any file: text, email, web page, table, Word document or zip. Each run is played again, so the marks do not depend on what the file says.

Examples:
  recraft grade chapters-1-3 handed-in/
  recraft grade stop-a-cluster handed-in/
  recraft grade stop-a-cluster handed-in/ --class students.csv --gradebook > marks.csv
  recraft grade practice-10 handed-in/
  recraft grade stop-a-cluster -     (then paste the codes)")]
pub(crate) struct Options {
    /// The tasks, lessons and quizzes, then the files and folders with the hand-ins; - is the standard input
    #[arg(required = true, value_name = "TASK… HAND-INS")]
    paths: Vec<PathBuf>,
    /// The students of the class: a table from a learning platform or a spreadsheet, as CSV or as a workbook
    #[arg(long, value_name = "FILE.csv")]
    class: Option<PathBuf>,
    /// The encoding of the class list, such as windows-1252, gbk or shift_jis (default: UTF-8 or UTF-16, or else a guess)
    #[arg(long, value_name = "NAME", requires = "class")]
    encoding: Option<String>,
    /// Write the class list with the points, to import it into Moodle, Canvas, Brightspace or Blackboard
    #[arg(long, requires = "class", conflicts_with_all = ["csv", "excel", "json"])]
    gradebook: bool,
    /// The column of the class list for the points (default: the column of the task, or a new one)
    #[arg(long, value_name = "NAME", requires = "gradebook")]
    column: Option<String>,
    /// For a Moodle assignment with a scale: from how many percent of the points a student gets each word after the lowest,
    /// such as 50 or 50,80
    #[arg(long, value_name = "PERCENT", value_delimiter = ',', requires = "gradebook")]
    scale: Vec<u32>,
    /// Write a table for spreadsheets, with one row for each student
    #[arg(long, conflicts_with_all = ["json", "excel"])]
    csv: bool,
    /// The same table for Excel in countries with a decimal comma
    #[arg(long, conflicts_with = "json")]
    excel: bool,
    /// Write JSON: one object for one student, or a list
    #[arg(long)]
    json: bool,
    /// Write JSON for the submission of one student: always one object, as Gradescope needs it
    #[arg(long, conflicts_with_all = ["csv", "excel", "gradebook"])]
    gradescope: bool,
    /// Write for each question how many students chose which answer
    #[arg(long, conflicts_with_all = ["csv", "excel", "gradebook", "json", "gradescope"])]
    answers: bool,
    /// The points for a solved task
    #[arg(long, value_name = "N", default_value = "1")]
    task_points: Points,
    /// The points for a right answer, such as 2 or 0.5
    #[arg(long, value_name = "N", default_value = "1")]
    answer_points: Points,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    interrupt::listen();
    let began = Instant::now();
    let (course, places) = course(&library::with_chapters(&options.paths)?)?;
    if places.is_empty() {
        return Err("name the hand-ins after the tasks: a folder, or files".into());
    }
    let readings =
        options.class.as_deref().map(|path| class_readings(path, options.encoding.as_deref())).transpose()?;
    let mut finder = Finder::default();
    let mut folders = BTreeSet::new();
    let mut look_into = |piece| finder.look_into(piece);
    let mut unpacker = Unpacker::new(&mut look_into, interrupt::asked);
    for place in &places {
        add_files(place, place, &mut folders, &mut unpacker);
    }
    let found = finder.finish();
    let class = readings.map(|readings| class_list(&readings, &found)).transpose()?;
    let host = Host {
        threads: std::thread::available_parallelism().map_or(1, usize::from),
        stops: interrupt::asked,
        tells: show_progress,
    };
    let marks =
        recraft_grading::grade(&course, found, Class { list: class.as_ref(), ..Class::default() }, host);
    if course.is_empty() {
        return Err(no_task(&marks));
    }
    let worth = Worth { task: options.task_points, answer: options.answer_points };
    if options.gradebook && worth.possible_in_class(&course, &marks) == Points::ZERO {
        return Err("nothing in this homework is worth a point, so every student would get 0. Check `--task-points` and `--answer-points`".into());
    }
    let is_submission = options.gradescope || (options.json && places == [Path::new(SUBMISSION)]);
    let mut remarks: Vec<String> = class.iter().filter_map(ClassList::remark).collect();
    print(&if is_submission {
        recraft_grading::json_of_one(&course, &marks, worth)
    } else if options.answers {
        tally::text(&course, &marks)
    } else if options.json {
        recraft_grading::json(&course, &marks, worth)
    } else if options.csv || options.excel {
        table::csv(&course, &marks, worth, if options.excel { ';' } else { ',' })
    } else if options.gradebook
        && let Some(class) = &class
    {
        let filling = Filling { column: options.column.as_deref(), worth, thresholds: &options.scale };
        let gradebook = recraft_grading::gradebook(&course, &marks, class, filling);
        remarks.push(gradebook.remark.clone());
        text_of_gradebook(gradebook, options)?
    } else {
        table::text(&course, &marks, worth)
    });
    if options.answers {
        remarks.extend(tally::doubts(&course, &marks));
        remarks.extend(tally::hardest(&tally::tallies(&course, &marks)).iter().map(|tally| tally.summary()));
    }
    remarks.push(counting::remark(&course, &marks, worth));
    let warnings = counting::warnings(&course, &marks);
    if !warnings.is_empty() || !counting::not_counted(&marks).is_empty() {
        remarks.extend(warnings);
        remarks.push("  Only the tasks, lessons and quizzes in your command count. To change this, add or remove their names.".into());
    }
    remarks.extend(marks.warning());
    remarks.extend(marks.unclear.iter().map(|case| format!("  {}", case.what)));
    for remark in remarks {
        eprintln!("{remark}");
    }
    eprintln!("{} ({:.1} s)", marks.summary(&course), began.elapsed().as_secs_f64());
    Ok(if interrupt::asked() { Verdict::Interrupted } else { Verdict::Held })
}

/// The text of the gradebook, or why there is none, with the option that helps.
fn text_of_gradebook(gradebook: Gradebook, options: &Options) -> Result<String, String> {
    let Gradebook { text, column, steps, can_be_unsplit, remark, .. } = gradebook;
    match text {
        Some(_) if steps.is_empty() && !options.scale.is_empty() => Err(format!(
            "the column “{column}” has no scale. Remove `--scale`, or name another column with `--column`"
        )),
        Some(text) => Ok(text),
        None if steps.is_empty() => Err(format!("{remark} Name a column with `--column`.")),
        None if can_be_unsplit => Err(format!("{remark} Then give the percentages with `--scale`.")),
        None => {
            let percentages: Vec<String> =
                (0..steps.len()).map(|step| (50 + 50 * step / steps.len()).to_string()).collect();
            let first = steps[0].escape_debug();
            Err(format!(
                "{remark} For example, `--scale {}` gives “{first}” from 50 %.",
                percentages.join(",")
            ))
        }
    }
}

/// The command line never guesses what counts. It shows what the teacher can name.
fn no_task(marks: &ClassMarks) -> String {
    let advice = "name at least one task first, for example `recraft grade my-task.scenario handed-in/`";
    match &counting::not_counted(marks)[..] {
        [] => advice.to_owned(),
        works => format!("{advice}. The hand-ins contain {}", counting::listed(works)),
    }
}

fn show_progress(done: usize, all: usize) {
    let mut stderr = std::io::stderr().lock();
    if stderr.is_terminal() && (done.is_multiple_of(10) || done == all) {
        let end = if done == all { "\n" } else { "" };
        let _ = write!(stderr, "\r{done} of {all} runs checked{end}");
    }
}

/// The texts that the class list can be. A file that is no list is refused now, before the teacher pastes any codes.
fn class_readings(path: &Path, encoding: Option<&str>) -> Result<Vec<Reading>, String> {
    let in_file = |why: String| format!("{}: {why}", path.display());
    let bytes = read(path, recraft_unpacker::BYTES_MAX).map_err(|error| in_file(error.to_string()))?;
    let readings = recraft_unpacker::table_of(&bytes, encoding).map_err(in_file)?;
    ClassList::read(&readings[0].text).map_err(in_file)?;
    Ok(readings)
}

/// The class list in the reading that fits the hand-ins. If its encoding is a guess, this says so.
fn class_list(readings: &[Reading], found: &[Found]) -> Result<ClassList, String> {
    let likely = &readings[Reading::most_likely(readings, found)];
    if let Some(guess) = &likely.guessed_encoding {
        let sample = likely.sample(readings);
        eprintln!("The encoding of the class list is unclear. It was read as {guess}: {sample}");
        eprintln!("  If these letters are wrong, save the list as “CSV UTF-8”, or add `--encoding NAME`.");
        let encodings = readings.iter().filter_map(|reading| reading.guessed_encoding.as_deref());
        let others: Vec<&str> = encodings.filter(|other| other != guess).collect();
        if !others.is_empty() {
            eprintln!("  It can also be {}.", others.join(", "));
        }
    }
    ClassList::read(&likely.text).map_err(|why| format!("the class list cannot be read: {why}"))
}

/// A lesson or a task that the command has named.
struct CountedText {
    title: String,
    text: String,
    /// Whether it is the teacher's own. Those of the lab can share a title, because hand-ins have their names.
    is_file: bool,
}

/// Separates the tasks and lessons from the places of the hand-ins. A scenario without a task and without questions can
/// be a run that a student saved.
fn course(paths: &[PathBuf]) -> Result<(Course, Vec<PathBuf>), String> {
    let mut course = Course::new();
    let mut places = Vec::new();
    let mut texts = Vec::<CountedText>::new();
    for path in paths {
        if let Some(quiz) = library::quiz(path)? {
            if course.iter().all(|known| known.name != quiz.name) {
                course.push(quiz);
            }
            continue;
        }
        let is_scenario = path.extension().is_some_and(|extension| extension == "scenario");
        if path.as_os_str() == "-"
            || path.is_dir()
            || path.exists() && !is_scenario && !begins_like_scenario(path)
        {
            places.push(path.clone());
            continue;
        }
        if !path.exists() && library::text(path).is_none() {
            return Err(format!("{}: there is no such file or folder, and no such task", path.display()));
        }
        let scenario = load(path).map_err(|bad| match bad {
            Bad::File(what) => format!("{}: {what}", path.display()),
            Bad::Text(errors) => {
                let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
                format!("{}: {}", path.display(), errors.join("\n"))
            }
        })?;
        let file = path.file_stem().unwrap_or_default().to_string_lossy();
        // Hand-ins contain the whole name of a lesson: `02-leader-election`, not `leader-election`.
        let name = library::full_name(path).unwrap_or(&file);
        match Assignment::new(name, &scenario).map_err(|why| format!("{}: {why}", path.display()))? {
            // A folder of hand-ins can have a copy of the teacher's file, and two sets of chapters can overlap.
            Some(_) if texts.iter().any(|known| known.text == scenario.text) => {}
            Some(assignment) => {
                let is_file = path.is_file();
                if texts.iter().any(|known| known.title == assignment.title && (is_file || known.is_file)) {
                    return Err(format!(
                        "{}: two different texts have the title “{}”, and hand-ins name only the title. Mark with one at a time",
                        path.display(),
                        assignment.title
                    ));
                }
                texts.push(CountedText {
                    title: assignment.title.clone(),
                    text: scenario.text.clone(),
                    is_file,
                });
                course.push(assignment.with_earlier_texts(&library::earlier_texts(name, &scenario)));
            }
            None => places.push(path.clone()),
        }
    }
    Ok((course, places))
}

fn begins_like_scenario(path: &Path) -> bool {
    if !path.is_file() {
        return false;
    }
    let begin = read(path, 4_096).unwrap_or_default();
    let begin: String = begin.into_iter().filter(|byte| *byte != 0).map(char::from).collect();
    let mut lines =
        begin.lines().map(|line| line.trim_start_matches(|c: char| !c.is_alphanumeric() && c != '#'));
    lines
        .find(|line| !line.is_empty() && !line.starts_with('#'))
        .is_some_and(|line| line.starts_with("recraft scenario"))
}

/// Looks into a file, or into all files of a folder in the order of their names. A file that cannot be read is a remark,
/// and costs nobody else the mark.
fn add_files(path: &Path, root: &Path, folders: &mut BTreeSet<PathBuf>, unpacker: &mut Unpacker<'_>) {
    if interrupt::asked() {
        return;
    }
    let place = path.strip_prefix(root).ok().filter(|path| !path.as_os_str().is_empty());
    let place = place.map_or_else(|| path.file_name().unwrap_or_default().into(), Path::to_path_buf);
    let place = place.to_string_lossy();
    let whole = || read(path, recraft_unpacker::BYTES_MAX).map(Cursor::new);
    if path.as_os_str() == "-" {
        unpacker.add_file("standard input", whole());
    } else if path.is_dir() {
        match files_in(path, folders) {
            Ok(paths) => {
                for path in paths {
                    add_files(&path, root, folders, unpacker);
                }
            }
            Err(error) => unpacker.fail(&place, format!("This folder cannot be read: {error}.")),
        }
    } else if path.is_file() || !path.exists() {
        unpacker.add_file(&place, File::open(path));
    } else if path == root {
        // The shell passes a pipe as `<(…)`, and then the user has named it.
        unpacker.add_file(&place, whole());
    } else {
        // A pipe or a device could be read for ever.
        unpacker.fail(&place, "This is no plain file, so it was not read.");
    }
}

/// What is in a folder. Nothing if it is one of the known `folders`: a link can lead back to its own folder.
fn files_in(folder: &Path, folders: &mut BTreeSet<PathBuf>) -> std::io::Result<Vec<PathBuf>> {
    if !folders.insert(fs::canonicalize(folder)?) {
        return Ok(Vec::new());
    }
    let mut paths =
        fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
