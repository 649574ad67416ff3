//! The class list with the points, which Moodle and Canvas import.
//!
//! - The grading worksheet of a Moodle assignment has a column for the grade, and the next one has its maximum. All columns stay.
//! - The export of a Canvas gradebook has a column for each assignment, and a line with their maximums. Other assignments
//!   are left out.
//! - Everywhere else, the points are a new column.
//!
//! The text is always UTF-8, which both platforms expect. It keeps the byte order mark of the list, which Excel needs.

use recraft_words::{t, tn};

use crate::class::BOM;
use crate::table::{Points, clean, points, points_possible, points_possible_in_class};
use crate::{ClassList, Course, Marks, Student};

/// The head of the column for the grade in a worksheet of Moodle, in several languages.
const GRADES: [&str; 7] = ["Grade", "Calificación", "Bewertung", "Note", "Nota", "Valutazione", "Cijfer"];
/// What the head of the column with the maximum contains.
const MAXIMUMS: [&str; 4] = ["max", "máx", "best", "massim"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gradebook {
    /// The table as CSV.
    pub text: String,
    /// The head of the column with the points.
    pub column: String,
    /// The heads of all columns that can get them. The last one can be a new column.
    pub columns: Vec<String>,
    /// Where the points are, and what they are out of.
    pub remark: String,
}

recraft_sim::code_of_record!(Gradebook { text, column, columns, remark });

/// Students without a run or an answer keep their cell as it is. `column` is the head of the column for the points.
#[must_use]
pub fn gradebook(
    course: &Course,
    marks: &Marks,
    class: &ClassList,
    column: Option<&str>,
    worth: Points,
) -> Gradebook {
    let mut reached = vec![None; class.rows.len()];
    for student in marks.students.iter().filter(|student| student.has_work()) {
        if let Some(row) = student.row {
            reached[row] = Some(student);
        }
    }
    let title = if let [only] = &course[..] { &*only.title } else { "ReCraft Lab" };
    let known = known_column(class, title, column);
    let out_of = points_possible_in_class(course, marks, worth);
    let name = known.map_or_else(|| column.unwrap_or(title).to_owned(), |place| class.head[place].clone());
    let widest = || class.rows.iter().map(|row| row.len()).chain([class.head.len()]).max().unwrap_or(0);
    let width = class.canvas_width().unwrap_or_else(widest);
    let place = known.filter(|place| *place < width).unwrap_or(width);
    let mut formulas = 0;
    let mut line = |row: &[String], value: Option<String>| {
        let value = value.or_else(|| row.get(known?).cloned()).unwrap_or_default();
        let cell = |column| {
            let cell = if column == place { &value } else { row.get(column).map_or("", String::as_str) };
            if is_formula(cell, class.names.contains(&column)) {
                formulas += 1;
                return quoted(&format!("'{cell}"));
            }
            quoted(cell)
        };
        (0..width.max(place + 1)).map(cell).collect::<Vec<_>>().join(",") + "\r\n"
    };
    let maximum = |row: &[String]| {
        maximum(class, known?, row).map(|(written, hundredths)| (written.to_owned(), hundredths))
    };
    let mut text = line(&class.head, Some(name.clone()));
    if let Some(row) = &class.possible {
        text += &line(row, maximum(row).is_none().then(|| out_of.to_string()));
    }
    for (row, student) in class.rows.iter().zip(reached) {
        // A student of another edition can have another number of questions, so each one is scaled by the own maximum.
        let scaled = |student: &Student| {
            let (full_hundredths, decimal_mark) = match maximum(row) {
                Some((written, hundredths)) => (hundredths, if written.contains(',') { ',' } else { '.' }),
                None => (u64::from(out_of) * 100, '.'),
            };
            let own = u128::from(points(student, worth));
            let all = u128::from(points_possible(course, student, worth).max(1));
            number((own * u128::from(full_hundredths) + all / 2) / all, decimal_mark)
        };
        text += &line(&row.written, student.map(scaled));
    }
    // Moodle removes the mark. Canvas finds `Student` after it, but not `LastName`.
    if class.has_bom && !text.is_ascii() && !text.starts_with("LastName,") {
        text.insert(0, BOM);
    }
    let column = clean(&name, 60);
    let mut remark = match (known, maximum(&class.rows[0])) {
        (_, Some((maximum, _))) => {
            t!(
                "The points go to the column “{column}”. Full marks are its maximum, {maximum}.",
                column,
                maximum
            )
        }
        (Some(_), None) => {
            t!("The points go to the column “{column}”. Full marks are {out_of}.", column, out_of)
        }
        (None, _) => {
            t!("The points go to the new column “{column}”. Full marks are {out_of}.", column, out_of)
        }
    };
    if formulas > 0 {
        remark.push(' ');
        remark += &tn!(
            formulas,
            "{count} cell gets an apostrophe, because a spreadsheet would calculate it.",
            "{count} cells get an apostrophe, because a spreadsheet would calculate them."
        );
    }
    let first = class.canvas_width().unwrap_or(0);
    let is_free = |place: &usize| !class.names.contains(place) && !class.head[*place].is_empty();
    let mut columns: Vec<String> =
        (first..class.head.len()).filter(is_free).map(|place| class.head[place].clone()).collect();
    columns.extend((!columns.iter().any(|head| head == title)).then(|| title.to_owned()));
    Gradebook { text, column: name, columns, remark }
}

/// The column for the points, if the table has it.
fn known_column(class: &ClassList, title: &str, column: Option<&str>) -> Option<usize> {
    let wanted = column.unwrap_or(title).to_lowercase();
    let find = |is_it: &dyn Fn(&str) -> bool| class.head.iter().position(|head| is_it(head));
    // Canvas writes the number of an assignment after its title.
    let is_numbered = |head: &str| {
        let number = || {
            head.to_lowercase()
                .strip_prefix(&wanted)?
                .strip_prefix(" (")?
                .strip_suffix(')')?
                .parse::<u64>()
                .ok()
        };
        number().is_some()
    };
    let is_grade = |head: &str| column.is_none() && class.is_worksheet() && GRADES.contains(&head);
    find(&|head| head.to_lowercase() == wanted).or_else(|| find(&is_numbered)).or_else(|| find(&is_grade))
}

/// The most points that this student can have in a column: as the table writes them, and in hundredths.
fn maximum<'a>(class: &'a ClassList, column: usize, row: &'a [String]) -> Option<(&'a str, u64)> {
    let is_maximum = |head: &String| MAXIMUMS.iter().any(|word| head.to_lowercase().contains(word));
    let written = match &class.possible {
        Some(possible) => possible.get(column)?,
        None => row.get(column + 1).filter(|_| class.head.get(column + 1).is_some_and(is_maximum))?,
    };
    let (whole, part) = written.rsplit_once(['.', ',']).unwrap_or((written, ""));
    let whole: u32 = whole.replace(['.', ','], "").parse().ok()?;
    let hundredths = u64::from(whole) * 100 + format!("{part}00").get(..2)?.parse::<u64>().ok()?;
    (1..=100_000_000).contains(&hundredths).then_some((written, hundredths))
}

fn number(hundredths: u128, decimal_mark: char) -> String {
    match (hundredths / 100, hundredths % 100) {
        (whole, 0) => whole.to_string(),
        (whole, part) => format!("{whole}{decimal_mark}{part:02}"),
    }
}

/// Whether a spreadsheet would calculate this cell. Other signs than `=` count only in a name, because Moodle writes `-` into
/// empty cells, and feedback can begin with it.
fn is_formula(cell: &str, is_name: bool) -> bool {
    let cell = cell.trim_start_matches(|c: char| c.is_whitespace() || c.is_control());
    cell.starts_with('=') || (is_name && cell.len() > 1 && cell.starts_with(['+', '-', '@']))
}

/// A cell of CSV, with quotation marks only where they are needed.
fn quoted(cell: &str) -> String {
    if cell.contains([',', '"', '\n', '\r']) {
        format!("\"{}\"", cell.replace('"', "\"\""))
    } else {
        cell.to_owned()
    }
}
