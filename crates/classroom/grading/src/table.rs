//! The marks as text for the terminal, and as CSV.

use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::t;
use recraft_i18n::wide::{columns, padding};

use crate::{Assignment, ClassMarks, Course, EqualRuns, Student, StudentMark};

/// The longest cells of the text table, in characters: the first columns, and the last one.
const WIDTH_MAX: usize = 40;
const REMARK_MAX: usize = 400;
/// So many names stand in a remark about equal runs.
const NAMES_MAX: usize = 10;

/// What a solved task and a right answer are worth.
#[derive(Clone, Copy, Debug)]
pub struct Points {
    pub task: u32,
    pub answer: u32,
}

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

/// What went wrong, and what the teacher should look at.
pub(crate) fn remarks(assignment: &Assignment, mark: &StudentMark) -> Vec<String> {
    let mut remarks = Vec::new();
    match &mark.verdict {
        Some(verdict) if !verdict.is_solved() => remarks.push(verdict.to_string()),
        None if assignment.judge.is_some() && mark.runs == 0 => remarks.push(t!("No run.").into()),
        _ => {}
    }
    if mark.endless > 0 {
        remarks.push(t!("A run has too many events, so it was not played to its end.").into());
    }
    if mark.foreign > 0 {
        remarks.push(t!(
            "{count} of the questions cannot be made again, and give no points. Mark with the version of the lab that the student used.",
            count = mark.foreign
        ));
    }
    if mark.runs > 1 {
        remarks.push(t!("{count} runs, and the best one counts.", count = mark.runs));
    }
    if mark.has_other_answers {
        remarks.push(t!("Several hand-ins have different answers, and the best one counts.").into());
    }
    remarks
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

fn answers(mark: &StudentMark) -> String {
    match mark.questions {
        0 => String::new(),
        all => t!("{right} of {all}", right = mark.right.unwrap_or(0), all),
    }
}

/// A question mark tells an unclear hand-in from the student with this name.
fn shown(student: &Student) -> String {
    if student.is_unclear { format!("? {}", student.name) } else { student.name.clone() }
}

/// The cells of a table with one line for each student and assignment. The first line is its head. Columns that would be
/// empty are left out.
#[must_use]
pub fn cells(course: &Course, marks: &ClassMarks) -> Vec<Vec<String>> {
    let mut rows = vec![
        [
            t!("Name"),
            t!("Task"),
            t!("Solved"),
            t!("Actions"),
            t!(in "of a student": "Answers"),
            t!("What went wrong"),
        ]
        .map(str::to_owned)
        .to_vec(),
    ];
    for student in &marks.students {
        if !student.has_work() && !student.remarks.is_empty() {
            let empty = String::new;
            rows.push(vec![
                shown(student),
                empty(),
                t!(in "solved": "no").into(),
                empty(),
                empty(),
                student.remarks.join(signs().space),
            ]);
            continue;
        }
        for (place, (assignment, mark)) in course.iter().zip(&student.marks).enumerate() {
            // What is unclear must not be cut off at the end of a long cell.
            let general = if place == 0 { student.remarks.clone() } else { Vec::new() };
            let own = remarks(assignment, mark);
            let remarks = if student.is_unclear { [general, own] } else { [own, general] }.concat();
            rows.push(vec![
                if place == 0 { shown(student) } else { String::new() },
                assignment.title.clone(),
                solved(assignment, mark).into(),
                actions(mark),
                answers(mark),
                remarks.join(signs().space),
            ]);
        }
    }
    // A column that says nothing only takes space.
    let is_needed = |column: usize| match column {
        1 => course.len() > 1,
        _ => rows[1..].iter().any(|row| !row[column].is_empty()),
    };
    let columns: Vec<usize> = (0..6).filter(|&column| column == 0 || is_needed(column)).collect();
    let cell = |row: &[String], column: usize| {
        one_line(&row[column], if column == 5 { REMARK_MAX } else { WIDTH_MAX })
    };
    rows.iter().map(|row| columns.iter().map(|&column| cell(row, column)).collect()).collect()
}

/// The table for the terminal.
#[must_use]
pub fn text(course: &Course, marks: &ClassMarks) -> String {
    let rows = cells(course, marks);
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

/// The points of a student.
#[must_use]
pub fn points(student: &Student, points: Points) -> u32 {
    student.marks.iter().map(|mark| points_of(mark, points)).sum()
}

/// The points that a student can get in all assignments together.
#[must_use]
pub fn points_possible(course: &Course, student: &Student, points: Points) -> u32 {
    course.iter().zip(&student.marks).map(|(one, mark)| points_max(one, mark.questions, points)).sum()
}

/// The same in the edition in which most students worked.
pub(crate) fn points_possible_in_class(course: &Course, marks: &ClassMarks, points: Points) -> u32 {
    let of_one =
        |(place, one): (usize, &Assignment)| points_max(one, one.questions(marks.edition(place)), points);
    course.iter().enumerate().map(of_one).sum()
}

fn points_of(mark: &StudentMark, points: Points) -> u32 {
    u32::from(mark.is_solved()) * points.task + mark.right.unwrap_or(0) as u32 * points.answer
}

pub(crate) fn points_max(assignment: &Assignment, questions: usize, points: Points) -> u32 {
    u32::from(assignment.judge.is_some()) * points.task + questions as u32 * points.answer
}

/// A table with one row for each student, for spreadsheets. Excel expects a semicolon as the separator where the comma is
/// decimal.
#[must_use]
pub fn csv(course: &Course, marks: &ClassMarks, points: Points, separator: char) -> String {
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
        let own = self::points(student, points);
        let all = points_possible(course, student, points);
        let mut cells = vec![shown(student)];
        if has_ids {
            cells.push(student.id.clone());
        }
        cells.extend([if student.is_unclear { String::new() } else { own.to_string() }, all.to_string()]);
        let mut notes = student.remarks.clone();
        for (place, (one, mark)) in course.iter().zip(&student.marks).enumerate() {
            if one.judge.is_some() {
                cells.extend([solved(one, mark).into(), actions(mark)]);
            }
            if has_choices[place] {
                cells.push(mark.right.unwrap_or(0).to_string());
            }
            if one.asks_for_words(editions[place]) {
                cells.push(mark.words.join("\n"));
            }
            let named =
                |remark: String| if course.len() > 1 { with_colon(&one.title, remark) } else { remark };
            notes.extend(remarks(one, mark).into_iter().map(named));
        }
        for EqualRuns { assignment, names } in
            marks.equal.iter().filter(|equal| equal.names.contains(&student.name))
        {
            notes.push(t!(
                "The same run of “{title}” as {count} others.",
                title = course[*assignment].title,
                count = names.len() - 1
            ));
        }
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
