//! The class list with the points, which Moodle and Canvas import.
//!
//! - The grading worksheet of a Moodle assignment has a column for the grade, and the next one has its maximum or its
//!   [scale](crate::scale). All columns stay.
//! - The export of a Canvas gradebook has a column for each assignment, and a line with their maximums. Other assignments
//!   are left out.
//! - Everywhere else, the points are a new column.
//!
//! The text is always UTF-8, which both platforms expect. It keeps the byte order mark of the list, which Excel needs.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};

use crate::class::BOM;
use crate::scale::Scale;
use crate::table::{Points, one_line, points, points_possible, points_possible_in_class};
use crate::{ClassList, ClassMarks, Course, Student};

/// The head of the column for the grade in a worksheet of Moodle, in several languages.
const GRADES: [&str; 7] = ["Grade", "Calificación", "Bewertung", "Note", "Nota", "Valutazione", "Cijfer"];
/// What the head of the column with the maximum contains.
const MAXIMUMS: [&str; 4] = ["max", "máx", "best", "massim"];
/// How the heads in the export of a Moodle gradebook end if the column has letters or percentages.
const NO_POINTS: [&str; 4] = ["(Letter)", "(Percentage)", "(Letra)", "(Porcentaje)"];
/// The same for a column with points, or with the words of a scale.
const REAL: &str = "(Real)";
/// The remark names at most this many students.
const NAMES_MAX: usize = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gradebook {
    /// The table as CSV. `None` if the platform would not take it, and then the remark has the reason.
    pub text: Option<String>,
    /// The head of the column with the points.
    pub column: String,
    /// The heads of all columns that can get them. The last one can be a new column.
    pub columns: Vec<String>,
    /// If the column has a scale: the words that need a threshold.
    pub steps: Vec<String>,
    /// Whether the only step can be a whole list of words. Then no threshold should be suggested.
    pub can_be_unsplit: bool,
    /// Where the points are, and what they are out of.
    pub remark: String,
}

recraft_sim::codec_of_record!(Gradebook { text, column, columns, steps, can_be_unsplit, remark });

/// What the teacher has said about the gradebook.
#[derive(Clone, Copy, Debug)]
pub struct Filling<'a> {
    /// The head of the column for the points.
    pub column: Option<&'a str>,
    pub worth: Points,
    /// For each of the [steps](Gradebook::steps) of a scale: the percentage of the points from which a student gets it.
    pub thresholds: &'a [u32],
}

/// The column that gets the marks.
struct Column<'a> {
    class: &'a ClassList,
    head: String,
    /// Its place in the class list. `None` if it is new.
    place: Option<usize>,
}

/// Students without a run or an answer keep their cell as it is.
#[must_use]
pub fn gradebook(course: &Course, marks: &ClassMarks, class: &ClassList, filling: Filling<'_>) -> Gradebook {
    let title = if let [only] = &course[..] { &*only.title } else { "ReCraft Lab" };
    let place = known_column(class, title, filling.column);
    let head = place.map_or(filling.column.unwrap_or(title), |place| &class.head[place]).to_owned();
    let mut book = Gradebook { column: head.clone(), columns: columns(class, title), ..Gradebook::default() };
    let column = Column { class, head, place };
    let scale = place.and_then(|place| Scale::of(class, place));
    if let Some(scale) = &scale {
        book.steps = scale.steps().to_vec();
        book.can_be_unsplit = scale.can_be_unsplit(filling.thresholds);
        if !scale.fits(filling.thresholds) {
            return Gradebook { remark: scale.question(filling.thresholds), ..book };
        }
    } else if column.has_no_points() {
        let remark = t!(
            "The column “{column}” has letters, words or percentages instead of points. Choose another column, or use the grading worksheet of the assignment.",
            column = one_line(&column.head, 60)
        );
        return Gradebook { remark, ..book };
    }

    let out_of = points_possible_in_class(course, marks, filling.worth);
    let mut grades = vec![None; class.rows.len()];
    for student in marks.students.iter().filter(|student| student.has_work()) {
        let Some(row) = student.row else { continue };
        let own = points(student, filling.worth);
        // A student of another edition can have another number of questions, so each one is scaled by the own maximum.
        let possible = points_possible(course, student, filling.worth);
        grades[row] = match &scale {
            Some(scale) => scale.word(filling.thresholds, own, possible).cloned(),
            None => {
                let maximum = column.maximum(&class.rows[row]).unwrap_or_else(|| Maximum::whole(out_of));
                Some(maximum.share(own, possible))
            }
        };
    }

    book.remark = match &scale {
        Some(scale) => t!(
            "The column “{column}” gets the words of its scale: {words}.",
            column = one_line(&column.head, 60),
            words = scale.tally(&grades)
        ),
        None => column.remark(out_of),
    };
    if book.can_be_unsplit {
        book.remark.push_str(signs().space);
        book.remark += Scale::warning_of_list();
    }
    let Csv { text, formulas } = column.write(&grades, out_of);
    if formulas > 0 {
        book.remark.push_str(signs().space);
        book.remark += &tn!(
            formulas,
            "{count} cell gets an apostrophe, because a spreadsheet would calculate it.",
            "{count} cells get an apostrophe, because a spreadsheet would calculate them."
        );
    }
    if let Some(warning) = unlisted(marks) {
        book.remark.push_str(signs().space);
        book.remark += &warning;
    }
    Gradebook { text: Some(text), ..book }
}

/// Names the students who have handed in work, but have no row for their mark. The gradebook itself cannot show them.
fn unlisted(marks: &ClassMarks) -> Option<String> {
    let is_unlisted = |student: &&Student| student.has_work() && student.row.is_none() && !student.is_unclear;
    let students: Vec<&Student> = marks.students.iter().filter(is_unlisted).collect();
    if students.is_empty() {
        return None;
    }
    let mut names: Vec<String> =
        students.iter().take(NAMES_MAX).map(|student| one_line(&student.name, 60)).collect();
    if students.len() > NAMES_MAX {
        names.push("…".into());
    }
    Some(tn!(
        students.len(),
        "{count} student is not in the class list, and gets no mark: {names}.",
        "{count} students are not in the class list, and get no mark: {names}.",
        names = names.join(signs().list)
    ))
}

/// The heads of the columns that can get the marks.
fn columns(class: &ClassList, title: &str) -> Vec<String> {
    let first = class.canvas_width().unwrap_or(0);
    let is_free = |place: &usize| !class.names.contains(place) && !class.head[*place].is_empty();
    let mut columns: Vec<String> =
        (first..class.head.len()).filter(is_free).map(|place| class.head[place].clone()).collect();
    if !columns.iter().any(|head| head == title) {
        columns.push(title.to_owned());
    }
    columns
}

#[derive(Default)]
struct Csv {
    text: String,
    /// The number of cells that have got an apostrophe.
    formulas: usize,
}

impl Column<'_> {
    /// The export of a Moodle gradebook names neither the words of a scale nor the limits of its letters.
    fn has_no_points(&self) -> bool {
        let Some(place) = self.place else { return false };
        let has_words = || {
            self.class
                .rows
                .iter()
                .filter_map(|row| row.get(place))
                .any(|cell| cell.contains(char::is_alphabetic))
        };
        NO_POINTS.iter().any(|end| self.head.ends_with(end)) || (self.head.ends_with(REAL) && has_words())
    }

    /// The most points that the student in this row can have.
    fn maximum(&self, row: &[String]) -> Option<Maximum> {
        let place = self.place?;
        if let Some(possible) = &self.class.possible {
            return Maximum::read(possible.get(place)?);
        }
        let next_head = self.class.head.get(place + 1)?.to_lowercase();
        if !MAXIMUMS.iter().any(|word| next_head.contains(word)) {
            return None;
        }
        Maximum::read(row.get(place + 1)?)
    }

    fn remark(&self, out_of: u32) -> String {
        let column = one_line(&self.head, 60);
        match (self.place, self.maximum(&self.class.rows[0])) {
            (_, Some(Maximum { written: maximum, .. })) => {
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
        }
    }

    /// The class list with a grade for some of its rows.
    fn write(&self, grades: &[Option<String>], out_of: u32) -> Csv {
        let class = self.class;
        let widest = || class.rows.iter().map(|row| row.len()).chain([class.head.len()]).max().unwrap_or(0);
        let width = class.canvas_width().unwrap_or_else(widest);
        // A new column follows those that stay, and so does the assignment of Canvas.
        let new_place = self.place.map_or(width, |place| place.min(width));
        let mut csv = Csv::default();
        let mut add_line = |row: &[String], grade: Option<&String>| {
            let mut cells: Vec<&str> = row.iter().take(width).map(String::as_str).collect();
            cells.resize(width.max(new_place + 1), "");
            cells[new_place] = grade.or_else(|| row.get(self.place?)).map_or("", String::as_str);
            let mut line = Vec::new();
            for (place, cell) in cells.into_iter().enumerate() {
                if is_formula(cell, class.names.contains(&place)) {
                    csv.formulas += 1;
                    line.push(quoted(&format!("'{cell}")));
                } else {
                    line.push(quoted(cell));
                }
            }
            csv.text += &(line.join(",") + "\r\n");
        };
        add_line(&class.head, Some(&self.head));
        if let Some(row) = &class.possible {
            let missing_maximum = self.maximum(row).is_none().then(|| out_of.to_string());
            add_line(row, missing_maximum.as_ref());
        }
        for (row, grade) in class.rows.iter().zip(grades) {
            add_line(&row.written, grade.as_ref());
        }
        // Moodle removes the mark. Canvas finds `Student` after it, but not `LastName`.
        if class.has_bom && !csv.text.is_ascii() && !csv.text.starts_with("LastName,") {
            csv.text.insert(0, BOM);
        }
        csv
    }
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

/// The full marks of a column.
struct Maximum {
    /// As the table writes them.
    written: String,
    hundredths: u64,
}

impl Maximum {
    fn whole(points: u32) -> Self {
        Self { written: points.to_string(), hundredths: u64::from(points) * 100 }
    }

    fn read(written: &str) -> Option<Self> {
        let (whole, part) = written.rsplit_once(['.', ',']).unwrap_or((written, ""));
        let whole: u32 = whole.replace(['.', ','], "").parse().ok()?;
        let hundredths = u64::from(whole) * 100 + format!("{part}00").get(..2)?.parse::<u64>().ok()?;
        (1..=100_000_000).contains(&hundredths).then(|| Self { written: written.to_owned(), hundredths })
    }

    /// The grade for so many points, rounded to hundredths. It has the decimal mark of the table.
    fn share(&self, points: u32, out_of: u32) -> String {
        let out_of = u128::from(out_of.max(1));
        let hundredths = (u128::from(points) * u128::from(self.hundredths) + out_of / 2) / out_of;
        let decimal_mark = if self.written.contains(',') { ',' } else { '.' };
        match (hundredths / 100, hundredths % 100) {
            (whole, 0) => whole.to_string(),
            (whole, part) => format!("{whole}{decimal_mark}{part:02}"),
        }
    }
}

/// Whether a spreadsheet would calculate this cell. Other signs than `=` count only in a name, because Moodle writes `-` into
/// empty cells, and feedback can begin with it. A sign alone is no formula, and can be a word of a scale.
fn is_formula(cell: &str, is_name: bool) -> bool {
    let cell = cell.trim_start_matches(|c: char| c.is_whitespace() || c.is_control());
    cell.len() > 1 && (cell.starts_with('=') || (is_name && cell.starts_with(['+', '-', '@'])))
}

/// A cell of CSV, with quotation marks only where they are needed.
fn quoted(cell: &str) -> String {
    if cell.contains([',', '"', '\n', '\r']) {
        format!("\"{}\"", cell.replace('"', "\"\""))
    } else {
        cell.to_owned()
    }
}
