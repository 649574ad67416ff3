//! The class list with the points, which learning platforms import.
//!
//! The points go to the column of the assignment, and are scaled to its maximum if the [platform](crate::platform) states one.
//! Otherwise they are a new column. Of Canvas's columns, only that of this assignment stays. If there are doubts about any mark,
//! one more column has them.
//!
//! The text is always UTF-8, which the platforms expect. It keeps the byte order mark of the list, which Excel needs.

use recraft_i18n::punctuation::{signs, two_sentences, with_colon};
use recraft_i18n::{t, tn};

use crate::class::BOM;
use crate::platform::{Heading, Maximum, POINTS_GRADE, Platform, REMARKS, read_points};
use crate::scale::Scale;
use crate::table::one_line;
use crate::{ClassList, ClassMarks, Course, Points, Student, Worth, counting, remarks};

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
    pub worth: Worth,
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
    let head = place
        .map_or_else(|| new_head(class, filling.column.unwrap_or(title)), |place| class.head[place].clone());
    let mut book = Gradebook { column: head.clone(), columns: columns(class, title), ..Gradebook::default() };
    let column = Column { class, head, place };
    let wanted = filling.column.unwrap_or(title).to_lowercase();
    let namesakes =
        class.head.iter().filter(|head| Heading::read(head).title.to_lowercase() == wanted).count();
    let is_guess = namesakes > 1 && column.head.to_lowercase() != wanted;
    if is_guess && !matches!(class.platform, Platform::Worksheet { .. }) {
        let remark = t!(
            "Several columns have the title “{title}”. Choose one.",
            title = one_line(filling.column.unwrap_or(title), 60)
        );
        return Gradebook { remark, column: String::new(), ..book };
    }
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

    let out_of = filling.worth.possible_in_class(course, marks);
    let maximum = column.maximum().unwrap_or_else(|| Maximum { written: out_of.to_string(), points: out_of });
    let mut grades = vec![None; class.rows.len()];
    for student in marks.students.iter().filter(|student| student.has_work()) {
        let (Some(row), Some(own)) = (student.row, filling.worth.earned(student)) else { continue };
        // A student of another edition can have another number of questions, so each one is scaled by the own maximum.
        let possible = filling.worth.possible(course, student);
        grades[row] = match &scale {
            Some(scale) => scale.word(filling.thresholds, own, possible).cloned(),
            None => Some(maximum.share(own, possible)),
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
    let doubts = Doubts::of(course, marks, &column, &grades);
    let Csv { text, formulas } = column.write(&grades, doubts.as_ref(), out_of);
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
    if doubts.is_some() {
        book.remark.push_str(signs().space);
        book.remark += t!("One more column has remarks for you. Check them, and do not import that column.");
    }
    Gradebook { text: Some(text), ..book }
}

/// The column with everything that the teacher should check.
struct Doubts {
    /// It also has the doubts that belong to no row.
    head: String,
    cells: Vec<String>,
}

impl Doubts {
    /// `None` if there are none.
    fn of(
        course: &Course,
        marks: &ClassMarks,
        column: &Column<'_>,
        grades: &[Option<String>],
    ) -> Option<Self> {
        let class = column.class;
        let mut cells = vec![String::new(); class.rows.len()];
        let mut general = counting::warnings(course, marks);
        for student in &marks.students {
            let mut doubts = remarks::doubts(course, marks, student);
            if let Some(old) = student.row.and_then(|row| column.replaced(row, grades[row].as_ref()?)) {
                doubts.push(t!("This replaces {old} in the column “{column}”.", old, column = column.head));
            }
            let doubts = one_line(&doubts.join(signs().space), usize::MAX);
            match student.row {
                Some(row) => cells[row] = doubts,
                None => general.push(with_colon(one_line(&student.name, 60), doubts)),
            }
        }
        if general.is_empty() && cells.iter().all(String::is_empty) {
            return None;
        }
        // Canvas ignores a column whose heading has these words. It would take any other one for a new assignment.
        let ignored =
            if matches!(class.platform, Platform::Canvas { .. }) { " (no Final Grade)" } else { "" };
        general.insert(0, format!("{REMARKS}{}{ignored}", t!("remarks")));
        Some(Self { head: general.join(" · "), cells })
    }
}

/// Names the students who have handed in work, but have no row for their mark.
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
    let offered = match class.platform {
        // Moodle reads no other column. A new one is for a list that only looks like a worksheet.
        Platform::Worksheet { grade } => grade..grade + 1,
        Platform::Canvas { width } => width..class.head.len(),
        Platform::Brightspace => 0..class.head.len() - 1,
        Platform::Other => 0..class.head.len(),
    };
    let is_free = |place: &usize| !class.names.contains(place) && !class.head[*place].is_empty();
    let mut columns: Vec<String> = offered.filter(is_free).map(|place| class.head[place].clone()).collect();
    if known_column(class, title, Some(title)).is_none() {
        columns.push(new_head(class, title));
    }
    columns
}

fn new_head(class: &ClassList, title: &str) -> String {
    if class.platform == Platform::Brightspace && !title.ends_with(POINTS_GRADE) {
        format!("{title}{POINTS_GRADE}")
    } else {
        title.to_owned()
    }
}

#[derive(Default)]
struct Csv {
    text: String,
    /// The number of cells that have got an apostrophe.
    formulas: usize,
}

impl Column<'_> {
    /// Whether its heading or its cells show letters, words or percentages. An export names neither the words of a scale nor the
    /// limits of its letters.
    fn has_no_points(&self) -> bool {
        let Some(place) = self.place else { return false };
        if Heading::read(&self.head).has_no_points {
            return true;
        }
        let cells = || self.class.rows.iter().filter_map(|row| row.get(place));
        // Beside points, a word can say that a student is excused.
        self.maximum().is_none()
            && cells().any(|cell| cell.contains(|c: char| c.is_alphabetic() || c == '%'))
            && cells().all(|cell| read_points(cell).is_none())
    }

    /// What a different grade overwrites in this row. It can be from another assignment, or say that the student is excused.
    fn replaced(&self, row: usize, grade: &str) -> Option<&String> {
        let old = self.class.rows[row].get(self.place?)?;
        let is_same = old == grade || read_points(old).is_some_and(|old| Some(old) == read_points(grade));
        // Moodle and Blackboard write these into a cell without a grade.
        let is_blank = ["", "-", "Needs Grading"].contains(&old.as_str());
        if is_same || is_blank {
            return None;
        }
        Some(old)
    }

    /// The full marks of the column, if the list states them.
    fn maximum(&self) -> Option<Maximum> {
        let place = self.place?;
        if let Some(possible) = &self.class.possible {
            Maximum::read(possible.get(place)?)
        } else if let Some(maximum) = self.class.after_grade(place) {
            Maximum::read(maximum)
        } else {
            Heading::read(&self.head).maximum
        }
    }

    fn remark(&self, out_of: Points) -> String {
        let column = one_line(&self.head, 60);
        if let Some(Maximum { written: maximum, .. }) = self.maximum() {
            return t!(
                "The points go to the column “{column}”. Full marks are its maximum, {maximum}.",
                column,
                maximum
            );
        }
        let target = if self.place.is_some() {
            t!("The points go to the column “{column}”.", column)
        } else {
            t!("The points go to the new column “{column}”.", column)
        };
        let out_of = out_of.to_string();
        two_sentences(
            target,
            t!(
                "They are not scaled, because the lab finds no maximum for it. Full marks are {out_of}.",
                out_of
            ),
        )
    }

    /// The class list with a grade for some of its rows.
    fn write(&self, grades: &[Option<String>], doubts: Option<&Doubts>, out_of: Points) -> Csv {
        let class = self.class;
        // These columns stay. New ones follow them, and so does the assignment of Canvas.
        let width = match class.platform {
            Platform::Canvas { width } => width,
            Platform::Brightspace => class.head.len() - 1,
            Platform::Worksheet { .. } | Platform::Other => {
                class.rows.iter().map(|row| row.len()).fold(class.head.len(), usize::max)
            }
        };
        let new_place = self.place.map_or(width, |place| place.min(width));
        let mut csv = Csv::default();
        let mut add_line = |row: &[String], grade: Option<&String>, doubt: Option<&str>| {
            let mut cells: Vec<&str> = row.iter().take(width).map(String::as_str).collect();
            cells.resize(width.max(new_place + 1), "");
            cells[new_place] = grade.or_else(|| row.get(self.place?)).map_or("", String::as_str);
            let doubt_column = doubt.map(|_| cells.len());
            cells.extend(doubt);
            if class.platform == Platform::Brightspace {
                cells.push(&row[width]);
            }
            let mut line = Vec::new();
            for (place, cell) in cells.into_iter().enumerate() {
                if is_formula(cell, class.names.contains(&place) || doubt_column == Some(place)) {
                    csv.formulas += 1;
                    line.push(quoted(&format!("'{cell}")));
                } else {
                    line.push(quoted(cell));
                }
            }
            csv.text += &(line.join(",") + "\r\n");
        };
        add_line(&class.head, Some(&self.head), doubts.map(|doubts| doubts.head.as_str()));
        if let Some(row) = &class.possible {
            let missing_maximum = self.maximum().is_none().then(|| out_of.to_string());
            add_line(row, missing_maximum.as_ref(), doubts.map(|_| ""));
        }
        for (index, (row, grade)) in class.rows.iter().zip(grades).enumerate() {
            add_line(&row.written, grade.as_ref(), doubts.map(|doubts| doubts.cells[index].as_str()));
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
    if let (Platform::Worksheet { grade }, None) = (class.platform, column) {
        return Some(grade);
    }
    let wanted = column.unwrap_or(title).to_lowercase();
    let by_head = class.head.iter().position(|head| head.to_lowercase() == wanted);
    by_head.or_else(|| class.head.iter().position(|head| Heading::read(head).title.to_lowercase() == wanted))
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
