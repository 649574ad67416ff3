//! The marks as text for the terminal, and as CSV.

use recraft_i18n::punctuation::signs;
use recraft_i18n::t;
use recraft_i18n::wide::{columns, padding};

use crate::{
    Assignment, ClassMarks, Course, EqualRuns, Points, Student, StudentMark, Worth, counting, remarks,
};

/// The longest cells of the text table, in characters: the first columns, and the last one.
const WIDTH_MAX: usize = 40;
const REMARK_MAX: usize = 400;
/// So many names stand in a remark about equal runs.
const NAMES_MAX: usize = 10;

/// The text in one line, with at most so many characters, and without characters that change the text around them.
pub(crate) fn one_line(text: &str, most: usize) -> String {
    let is_hidden = |c: &char| matches!(c, '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}');
    let text = text.chars().filter(|c| !is_hidden(c)).map(|c| if c.is_control() { ' ' } else { c });
    let mut text: String = text.take(most.saturating_add(1)).collect();
    if let Some((end, _)) = text.char_indices().nth(most) {
        text.truncate(end);
        text.push('…');
    }
    text
}

/// One sentence for each group of students who handed in the same run.
#[must_use]
pub fn equal_runs(course: &Course, marks: &ClassMarks) -> Vec<String> {
    let sentence = |EqualRuns { assignment, names }: &EqualRuns| {
        let more = names.len().saturating_sub(NAMES_MAX);
        let shown: Vec<String> = names.iter().take(NAMES_MAX).map(|name| one_line(name, WIDTH_MAX)).collect();
        let title = &course[*assignment].title;
        let names = shown.join(signs().list);
        if more > 0 {
            t!("The same run of “{title}”: {names}, and {more} more.", title, names, more)
        } else {
            t!("The same run of “{title}”: {names}.", title, names)
        }
    };
    marks.equal.iter().map(sentence).collect()
}

fn solved(assignment: &Assignment, mark: &StudentMark) -> &'static str {
    match &assignment.judge {
        None => "",
        Some(_) if mark.is_solved() => t!(in "solved": "yes"),
        Some(_) => t!(in "solved": "no"),
    }
}

fn actions(mark: &StudentMark) -> String {
    mark.verdict.as_ref().map_or_else(String::new, |verdict| verdict.actions.to_string())
}

fn answers(mark: &StudentMark, student: &Student) -> String {
    match mark.questions {
        0 => String::new(),
        _ if student.has_conflict => "?".into(),
        all => t!("{right} of {all}", right = mark.right.unwrap_or(0), all),
    }
}

fn total(course: &Course, student: &Student, worth: Worth) -> String {
    let earned = worth.earned(student).map_or_else(|| "?".into(), |points| points.to_string());
    format!("{earned} / {}", worth.possible(course, student))
}

/// A question mark tells an unclear hand-in from the student with this name.
fn shown(student: &Student) -> String {
    if student.is_unclear { format!("? {}", student.name) } else { student.name.clone() }
}

/// The cells of a table with one line for each student and assignment. The first line is its head. Columns that would be
/// empty are left out.
#[must_use]
pub fn cells(course: &Course, marks: &ClassMarks, worth: Worth) -> Vec<Vec<String>> {
    const TASK: usize = 2;
    const REMARKS: usize = 6;
    let head = [
        t!("Name"),
        t!("Points"),
        t!("Task"),
        t!("Solved"),
        t!("Actions"),
        t!(in "of a student": "Answers"),
        t!("What went wrong"),
    ];
    let mut rows = vec![head.map(str::to_owned)];
    for student in &marks.students {
        let mut general = remarks::about_files(marks, student);
        if !student.has_work() {
            let mut row = <[String; REMARKS + 1]>::default();
            row[0] = shown(student);
            row[REMARKS] = general.join(signs().space);
            rows.push(row);
            continue;
        }
        for (place, (assignment, mark)) in course.iter().zip(&student.marks).enumerate() {
            // What is unclear must not be cut off at the end of a long cell.
            let general = std::mem::take(&mut general);
            let own = remarks::about_work(assignment, mark, student);
            let remarks = if student.is_unclear { [general, own] } else { [own, general] }.concat();
            rows.push([
                if place == 0 { shown(student) } else { String::new() },
                if place == 0 { total(course, student, worth) } else { String::new() },
                assignment.title.clone(),
                solved(assignment, mark).into(),
                actions(mark),
                answers(mark, student),
                remarks.join(signs().space),
            ]);
        }
    }
    // A column that says nothing only takes space.
    let is_needed = |&column: &usize| match column {
        0 => true,
        TASK => course.len() > 1,
        _ => rows[1..].iter().any(|row| !row[column].is_empty()),
    };
    let columns: Vec<usize> = (0..=REMARKS).filter(is_needed).collect();
    let cell = |row: &[String], column: usize| {
        one_line(&row[column], if column == REMARKS { REMARK_MAX } else { WIDTH_MAX })
    };
    rows.iter().map(|row| columns.iter().map(|&column| cell(row, column)).collect()).collect()
}

/// The table for the terminal.
#[must_use]
pub fn text(course: &Course, marks: &ClassMarks, worth: Worth) -> String {
    let rows = cells(course, marks, worth);
    let width = |column: usize| rows.iter().map(|row| columns(&row[column])).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let mut text = marks.warning().map_or_default(|warning| warning + "\n");
    for row in &rows {
        let cells = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell}{}", padding(cell, width)));
        text += cells.collect::<Vec<_>>().join("  ").trim_end();
        text.push('\n');
    }
    for sentence in equal_runs(course, marks) {
        text += &format!("{sentence}\n");
    }
    text
}

/// A table with one row for each student, for spreadsheets. Excel expects a semicolon as the separator where the comma is
/// decimal.
#[must_use]
pub fn csv(course: &Course, marks: &ClassMarks, worth: Worth, separator: char) -> String {
    let number = |points: Points| {
        if separator == ';' { points.to_string().replace('.', ",") } else { points.to_string() }
    };
    // A row must make sense alone, so each one has what concerns the whole class.
    let warnings = counting::warnings(course, marks);
    let has_ids = marks.students.iter().any(|student| !student.id.is_empty());
    let mut head = vec![t!("Name").to_owned()];
    if has_ids {
        head.push(t!("Number or mail").to_owned());
    }
    head.extend([t!("Points").into(), t!("Out of").into()]);
    let editions: Vec<_> = (0..course.len()).map(|place| marks.edition(place)).collect();
    let has_choices = |place: usize| {
        course[place].questions(editions[place]) > 0
            || marks.students.iter().any(|student| student.marks[place].questions > 0)
    };
    let has_choices: Vec<bool> = (0..course.len()).map(has_choices).collect();
    for (place, one) in course.iter().enumerate() {
        if one.judge.is_some() {
            head.extend([
                t!("{title}: solved", title = one.title),
                t!("{title}: actions", title = one.title),
            ]);
        }
        if has_choices[place] {
            head.push(t!("{title}: right answers", title = one.title));
        }
        if one.asks_for_words(editions[place]) {
            head.push(t!("{title}: own words", title = one.title));
        }
    }
    head.extend([t!("What went wrong").into(), t!("Files").into()]);
    let line = |cells: &[String]| line(cells, separator);
    // Excel takes a file for UTF-8 only if it begins with this mark.
    let mut text = String::from("\u{feff}") + &line(&head);
    for student in &marks.students {
        let mut cells = vec![shown(student)];
        if has_ids {
            cells.push(student.id.clone());
        }
        cells.extend([worth.earned(student).map_or_default(number), number(worth.possible(course, student))]);
        for (place, (one, mark)) in course.iter().zip(&student.marks).enumerate() {
            if one.judge.is_some() {
                cells.extend([solved(one, mark).into(), actions(mark)]);
            }
            if has_choices[place] {
                let right = mark.right.unwrap_or(0).to_string();
                cells.push(if student.has_conflict { String::new() } else { right });
            }
            if one.asks_for_words(editions[place]) {
                cells.push(mark.words.join("\n"));
            }
        }
        let notes = [remarks::all(course, marks, student), warnings.clone()].concat();
        cells.extend([notes.join(signs().space), student.files.join(", ")]);
        text += &line(&cells);
    }
    text
}

/// One line of CSV.
fn line(cells: &[String], separator: char) -> String {
    let quoted = |cell: &String| {
        // Answers can have several lines.
        let cell = cell.split('\n').map(|line| one_line(line, usize::MAX)).collect::<Vec<_>>().join("\n");
        recraft_explain::csv::quoted(&cell)
    };
    cells.iter().map(quoted).collect::<Vec<_>>().join(&separator.to_string()) + "\r\n"
}
