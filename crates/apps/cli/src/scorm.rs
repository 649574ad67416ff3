//! `recraft scorm`: packs the lab with lessons and tasks as a SCORM 1.2 module for learning platforms.

use std::fs;
use std::hash::Hasher;
use std::io::{Cursor, Write as _};
use std::path::{Path, PathBuf};

use clap::Args;
use recraft_figure::{fragment, moment_at};
use recraft_grading::Assignment;
use recraft_i18n::xml::escape;
use recraft_scenario::chapters::{ChapterWork, Chapters};
use recraft_scenario::player::Telling;
use recraft_scenario::{Report, play_in_its_edition};
use recraft_sim::hash::StableHasher;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::files::{complain, load};
use crate::library;
use crate::output::{FileKind, paths, save};
use crate::verdict::Verdict;

const SCRIPT: &str = include_str!("scorm/course.js");
const STYLE: &str = include_str!("scorm/course.css");
/// The folder of the lab in the package.
const LAB: &str = "lab";

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The lessons and tasks: files, or names that `recraft list` shows; `chapters-1-3` are three chapters with their quizzes, and `practice-10` is a quiz with ten questions
    #[arg(required = true, value_name = "LESSON")]
    lessons: Vec<PathBuf>,
    /// The package to write
    #[arg(short, long, value_name = "FILE.zip")]
    output: PathBuf,
    /// The folder with the lab's page: `recraft-lab-page.zip` of a release, unpacked
    #[arg(long, value_name = "FOLDER", env = "RECRAFT_PAGE", hide_env = true, default_value = "dist")]
    page: PathBuf,
    /// The title on the learning platform
    #[arg(long, default_value = "ReCraft Lab")]
    title: String,
}

const ITEMS_MAX: usize = 500;
/// SCORM 1.2 lets a module store so many characters.
const STORED_MAX: usize = 4_096;

/// A lesson or a task in the package.
struct Item {
    /// Its name in the course of the lab, or an empty string.
    name: String,
    title: String,
    /// The address in the package.
    address: String,
    /// What `recraft grade` gives for it.
    points: usize,
    /// The questions and goals of a teacher's own text. If they change, the stored results no longer fit.
    asks: String,
}

impl Item {
    /// Three characters under which the platform stores the student's results. They stay the same in a new build.
    fn id(&self) -> String {
        let mut hasher = StableHasher::default();
        hasher.write(if self.name.is_empty() { &self.title } else { &self.name }.as_bytes());
        hasher.write(self.asks.as_bytes());
        let digit = |place: u32| char::from_digit((hasher.finish() >> (5 * place)) as u32 % 32, 32);
        (0..3).filter_map(digit).collect()
    }

    /// How many characters `course.js` can store for it: the id, a comma, its place or end, and its marks or its score.
    fn stored_max(&self) -> usize {
        let place = if self.name.is_empty() { 1 } else { 4 };
        self.id().len() + 1 + place + self.points.max(3)
    }
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let mut files = page(&options.page)?;
    let lessons = library::with_chapters(&options.lessons)?;
    if lessons.len() > ITEMS_MAX {
        return Err(format!("a module can have at most {ITEMS_MAX} lessons and tasks. Pack several modules"));
    }
    let mut items = Vec::new();
    for path in &lessons {
        if let Some(quiz) = library::quiz(path)? {
            let address = format!("{LAB}/index.html?{}", library::query_of(&quiz));
            items.push(Item {
                points: quiz.points(),
                name: quiz.name,
                title: quiz.title,
                address,
                asks: String::new(),
            });
            continue;
        }
        let scenario = match load(path) {
            Ok(scenario) => scenario,
            Err(bad) => return Ok(complain(path, &bad)),
        };
        let report = play_in_its_edition(&scenario);
        if Verdict::of_scenario(path, &report) == Verdict::Failed {
            return Ok(Verdict::Failed);
        }
        items.push(item(path, &scenario, &report)?);
    }
    if items.iter().map(Item::stored_max).sum::<usize>() > STORED_MAX {
        return Err(
            "a learning platform cannot store the answers to so many questions. Pack several modules".into(),
        );
    }
    stay_within_chapters(&mut items);
    files.insert(0, ("index.html".into(), course(&options.title, &items).into_bytes()));
    files.insert(1, ("course.js".into(), SCRIPT.into()));
    files.insert(2, ("course.css".into(), STYLE.into()));
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    let manifest = manifest(&options.title, &names);
    files.insert(0, ("imsmanifest.xml".into(), manifest.into_bytes()));
    let bytes = zipped(&files).map_err(|error| format!("the package cannot be written: {error}"))?;
    save(&options.output, FileKind::Zip, &paths(&options.lessons), &bytes)?;
    eprintln!("{}: {} lessons and tasks, {} kB", options.output.display(), items.len(), bytes.len() / 1_000);
    Ok(Verdict::Held)
}

fn item(path: &Path, scenario: &recraft_scenario::model::Scenario, report: &Report) -> Result<Item, String> {
    let file = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let title = scenario.title.clone().filter(|title| !title.trim().is_empty()).unwrap_or(file);
    let points = Assignment::new(&title, scenario).ok().flatten().map_or(0, |assignment| assignment.points());
    // The lab has the lessons of the course, in every language. Everything else is in the address.
    if let Some(name) = library::lesson(path) {
        return Ok(Item {
            address: format!("{LAB}/index.html?lesson={name}"),
            name: name.into(),
            title,
            points,
            asks: String::new(),
        });
    }
    let tells = report.told.iter().any(|told| matches!(told.what, Telling::Said { .. } | Telling::Asked(_)));
    if scenario.task.is_none() && !tells {
        return Err(format!(
            "{}: this scenario has no captions and no task, so students could never finish it. Add a line `say \"…\"` or a task",
            path.display()
        ));
    }
    let address = format!("{LAB}/index.html#{}", fragment(&scenario.text, report, moment_at(report, 0))?);
    Ok(Item { name: String::new(), title, address, points, asks: questions_and_goals(scenario, report) })
}

/// The questions of a teacher's text with their choices and right answers, and the conditions of its goals.
fn questions_and_goals(scenario: &recraft_scenario::model::Scenario, report: &Report) -> String {
    let mut parts = Vec::new();
    for told in &report.told {
        match &told.what {
            Telling::Asked(question) => {
                parts.push(question.text.as_str());
                parts.extend(question.choices.iter().map(|choice| choice.text.as_str()));
                parts.extend(question.answer.as_deref());
            }
            Telling::Revealed { answer, .. } => parts.push(answer),
            _ => {}
        }
    }
    for goal in scenario.text.lines().filter_map(|line| line.trim_start().strip_prefix("goal")) {
        let condition = goal.split('"').nth(2).unwrap_or(goal);
        parts.extend(condition.split('#').next().map(str::trim));
    }
    parts.join("\n")
}

/// Names the chapters of the module in their addresses, so that the lab does not lead on to others.
fn stay_within_chapters(items: &mut [Item]) {
    let works = items.iter().filter_map(|item| ChapterWork::named(&item.name));
    let chapters = works.fold(Chapters::NONE, |chapters, work| chapters.with(work.chapter, true));
    for item in items {
        if ChapterWork::named(&item.name).is_some() {
            item.address = format!("{}&chapters={chapters}", item.address);
        }
    }
}

/// All files of the lab's page, with their names in the package.
fn page(folder: &Path) -> Result<Vec<(String, Vec<u8>)>, String> {
    if !folder.join("index.html").is_file() || !folder.join("boot.js").is_file() {
        return Err(format!(
            "{}: the page of the lab is not in this folder. Unpack recraft-lab-page.zip of a release, and name its folder with --page",
            folder.display()
        ));
    }
    let mut files = Vec::new();
    let mut folders = vec![folder.to_path_buf()];
    while let Some(next) = folders.pop() {
        let bad = |error: std::io::Error| format!("{}: {error}", next.display());
        for entry in fs::read_dir(&next).map_err(bad)? {
            let path = entry.map_err(bad)?.path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.strip_prefix(folder).unwrap_or(&path).to_string_lossy().replace('\\', "/");
            files.push((format!("{LAB}/{name}"), fs::read(&path).map_err(bad)?));
        }
    }
    files.sort();
    Ok(files)
}

/// The page that shows the lab and the list of lessons.
fn course(title: &str, items: &[Item]) -> String {
    // Chapters differ much in their points, so their score is that of `recraft grade`. In other modules, all items count the same.
    let has_chapters = items.iter().any(|item| ChapterWork::named(&item.name).is_some());
    let weighted = if has_chapters { " data-weighted" } else { "" };
    let item = |item: &Item| {
        let Item { name, title, address, points, .. } = item;
        let id = item.id();
        let name = escape(name);
        let title = escape(title);
        let address = escape(address);
        format!(
            "<li><a href=\"{address}\" data-name=\"{name}\" data-title=\"{title}\" data-id=\"{id}\" data-points=\"{points}\">{title} <span></span></a></li>\n"
        )
    };
    let list: String = items.iter().map(item).collect();
    let title = escape(title);
    format!(
        "<!doctype html>
<html lang=\"en\">
<head>
<meta charset=\"utf-8\">
<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">
<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'self'; style-src 'self'; frame-src 'self'\">
<title>{title}</title>
<link rel=\"stylesheet\" href=\"course.css\">
<script type=\"module\" src=\"course.js\"></script>
</head>
<body>
<header><nav aria-label=\"{title}\"{weighted}><ol>
{list}</ol></nav><output aria-label=\"Finished\"></output></header>
<p role=\"alert\" hidden></p>
<p role=\"status\"></p>
<iframe title=\"{title}\"></iframe>
</body>
</html>
"
    )
}

fn manifest(title: &str, files: &[&str]) -> String {
    let title = escape(title);
    let files: String =
        files.iter().map(|name| format!("      <file href=\"{}\"/>\n", escape(name))).collect();
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>
<manifest identifier=\"recraft-lab\" version=\"1.0\"
  xmlns=\"http://www.imsproject.org/xsd/imscp_rootv1p1p2\"
  xmlns:adlcp=\"http://www.adlnet.org/xsd/adlcp_rootv1p2\"
  xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\"
  xsi:schemaLocation=\"http://www.imsproject.org/xsd/imscp_rootv1p1p2 imscp_rootv1p1p2.xsd http://www.adlnet.org/xsd/adlcp_rootv1p2 adlcp_rootv1p2.xsd\">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default=\"course\">
    <organization identifier=\"course\">
      <title>{title}</title>
      <item identifier=\"lessons\" identifierref=\"page\" isvisible=\"true\">
        <title>{title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier=\"page\" type=\"webcontent\" adlcp:scormtype=\"sco\" href=\"index.html\">
{files}    </resource>
  </resources>
</manifest>
"
    )
}

fn zipped(files: &[(String, Vec<u8>)]) -> zip::result::ZipResult<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(name.as_str(), SimpleFileOptions::default())?;
        zip.write_all(bytes)?;
    }
    Ok(zip.finish()?.into_inner())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_other_questions_answers_or_goals_make_another_lesson() {
        let text = "recraft scenario 1\nnodes 3\ncrash n2\n\
                    ask \"Is n3 down?\" choices \"Yes\" when n3 is down | \"No\" otherwise\nreveal because \"Look.\"\n\
                    task \"Crash it.\"\nallow crash\ngoal n1 is down\n";
        let of = |text: &str| {
            let scenario = recraft_scenario::parse(text).unwrap();
            questions_and_goals(&scenario, &play_in_its_edition(&scenario))
        };
        for (from, to, is_same) in [
            ("Look", "See", true),
            ("\n", " # note\n", true),
            ("Is n3", "Was n3", false),
            ("crash n2", "crash n3", false),
            ("goal n1", "goal n3", false),
        ] {
            assert_eq!(of(text) == of(&text.replace(from, to)), is_same, "{to}");
        }
    }

    #[test]
    fn only_the_chapters_of_a_module_are_told_which_chapters_it_has() {
        let item = |name: &str| Item {
            name: name.into(),
            title: String::new(),
            address: format!("?{name}"),
            points: 0,
            asks: String::new(),
        };
        let mut items = ["chapter-2", "stop-a-cluster", "chapter-5"].map(item);
        stay_within_chapters(&mut items);
        let addresses = items.map(|item| item.address);
        assert_eq!(addresses, ["?chapter-2&chapters=2,5", "?stop-a-cluster", "?chapter-5&chapters=2,5"]);
    }
}
