//! Which learning platform has exported a class list, and where the list states the maximum of a column.
//!
//! A platform translates its headings, so it is known by the shape of its table. Only keywords of a format, which are the same
//! in all languages, are compared.

use std::collections::BTreeSet;

use crate::Points;
use crate::class::Row;
use crate::scale::words_in;

/// How the heading of the column with the lab's remarks begins, in each language.
pub(crate) const REMARKS: &str = "ReCraft Lab: ";
/// Brightspace imports the points only under a heading that ends like this.
pub(crate) const POINTS_GRADE: &str = " Points Grade";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Platform {
    /// The grading worksheet of a Moodle assignment. The column after `grade` has the maximum or the [scale](crate::scale).
    Worksheet {
        grade: usize,
    },
    /// The first `width` columns are about the student, and each later one is an assignment.
    Canvas {
        width: usize,
    },
    /// Each line ends with `#`, which must stay in the last column.
    Brightspace,
    Other,
}

impl Platform {
    /// The platform of a list that is no worksheet.
    pub(crate) fn of(head: &[String], rows: &[Row]) -> Self {
        let begins_like_canvas = head.first().is_some_and(|head| head == "Student" || head == "LastName");
        match head.iter().rposition(|head| head == "Section") {
            Some(last) if begins_like_canvas => Self::Canvas { width: last + 1 },
            _ if rows.iter().all(|row| row.len() == head.len() && row[row.len() - 1] == "#") => {
                Self::Brightspace
            }
            _ => Self::Other,
        }
    }
}

/// The line in which Canvas states the maximums. It is above the students, and has points but no number of a student.
pub(crate) fn maximums_in_canvas(head: &[String], rows: &[Row]) -> Option<usize> {
    let by_keyword = rows.iter().position(|row| row.iter().any(|cell| cell == "Points Possible"));
    let Platform::Canvas { width } = Platform::of(head, rows) else { return by_keyword };
    let id = head[..width].iter().position(|head| head == "ID");
    let has_only_points = |row: &Row| {
        id.is_some_and(|id| row.get(id).is_some_and(String::is_empty))
            && row.iter().take(width).filter(|cell| !cell.is_empty()).count() == 1
            && row.iter().skip(width).any(|cell| read_points(cell).is_some())
    };
    by_keyword.or_else(|| rows.iter().take(2).position(has_only_points))
}

/// The word and the number in the first cell of a worksheet's line, such as `Participant 4711`.
pub(crate) fn participant(cell: &str) -> Option<(&str, &str)> {
    let (word, number) = cell.split_at(cell.find(|c: char| c.is_ascii_digit())?);
    // Student numbers and user names begin with codes such as `CSE` or `user`. Moodle has a word, which begins like a sentence.
    let letters: Vec<char> = word.chars().filter(|c| c.is_alphabetic()).collect();
    let is_word = if letters.iter().any(|c| c.is_uppercase() || c.is_lowercase()) {
        letters.len() > 5 && letters[0].is_uppercase() && letters[1].is_lowercase()
    } else {
        letters.len() > 2
    };
    (is_word && number.bytes().all(|byte| byte.is_ascii_digit())).then_some((word, number))
}

/// The column of the grades, if these are the students of a worksheet. They have the same word before their number, and the same
/// maximum or scale after their grade.
pub(crate) fn grade_in_worksheet(lines: &[Row]) -> Option<usize> {
    let sheet = Participants::among(lines)?;
    let constant = || sheet.constant_columns();
    // A year or a number of credits is constant, too. So the forms that Moodle itself writes come first.
    let as_exported = constant()
        .find(|&column| sheet.has_two_decimals(column) && sheet.is_maximum(column))
        .or_else(|| constant().find(|&column| sheet.words(column).len() > 1 && sheet.is_scale(column)));
    // From the right, because an empty column about the student can stand before a constant one, too.
    let as_saved_again = || {
        constant()
            .rfind(|&column| sheet.is_like_saved_maximum(column) && sheet.is_maximum(column))
            .or_else(|| constant().rfind(|&column| sheet.is_scale(column)))
    };
    Some(as_exported.or_else(as_saved_again)? - 1)
}

/// The lines of a table that begin like those of a worksheet. There is at least one.
struct Participants<'a>(Vec<&'a Row>);

impl<'a> Participants<'a> {
    /// `None` unless most lines begin with the same word and a number of their own. The teacher can have added a few other lines.
    fn among(lines: &'a [Row]) -> Option<Self> {
        let rows: Vec<&Row> = lines.iter().filter(|row| participant(&row[0]).is_some()).collect();
        let words: BTreeSet<&str> = rows.iter().filter_map(|row| Some(participant(&row[0])?.0)).collect();
        let numbered: BTreeSet<&String> = rows.iter().map(|row| &row[0]).collect();
        if 2 * rows.len() <= lines.len() || words.len() > 1 || numbered.len() < rows.len() {
            return None;
        }
        Some(Self(rows))
    }

    /// The cell that all lines have in a [constant column](Self::constant_columns).
    fn value(&self, column: usize) -> &str {
        &self.0[0][column]
    }

    /// The words of the scale that a constant column would be.
    fn words(&self, column: usize) -> Vec<String> {
        words_in(self.value(column))
    }

    /// The columns in which all lines have the same cell, and before which there is room for a grade.
    fn constant_columns(&self) -> impl DoubleEndedIterator<Item = usize> {
        let first = self.0[0];
        (2..first.len()).filter(move |&column| self.0.iter().all(|row| row.get(column) == first.get(column)))
    }

    /// Whether most cells before this column are empty or fit it. A few can have a word such as “excused”, or a bonus.
    fn follows_grades(&self, column: usize, fits: impl Fn(&str) -> bool) -> bool {
        let cells = self.0.iter().map(|row| &row[column - 1]);
        2 * cells.filter(|cell| cell.is_empty() || fits(cell)).count() >= self.0.len()
    }

    fn is_maximum(&self, column: usize) -> bool {
        let Some(maximum) = Maximum::read(self.value(column)) else { return false };
        self.follows_grades(column, |grade| read_points(grade).is_some_and(|grade| grade <= maximum.points))
    }

    fn is_scale(&self, column: usize) -> bool {
        let words = self.words(column);
        // Neither a date nor the dash in an empty cell is a scale.
        let is_word = |word: &String| word.contains(char::is_alphabetic) && !word.contains(char::is_numeric);
        (words.len() > 1 || words.iter().any(is_word))
            && self.follows_grades(column, |grade| words.iter().any(|word| word == grade))
    }

    fn has_two_decimals(&self, column: usize) -> bool {
        self.value(column).rsplit_once(['.', ',']).is_some_and(|(_, decimals)| decimals.len() >= 2)
    }

    /// Whether this can be a maximum whose decimals a spreadsheet has dropped. Then the next column still says in words whether the
    /// grade can be changed, unless the teacher has deleted the rest.
    fn is_like_saved_maximum(&self, column: usize) -> bool {
        let width = self.0[0].len();
        let is_small = read_points(self.value(column)).is_some_and(|points| points <= Points::whole(1_000));
        let is_trimmed = width == column + 1 && self.0.iter().all(|row| row[column - 1].is_empty());
        let has_word =
            |row: &&Row| row.get(column + 1).is_some_and(|cell| cell.contains(char::is_alphabetic));
        is_small && (is_trimmed || (width > column + 2 && self.0.iter().all(has_word)))
    }
}

/// The column of the names in a worksheet, which is the second one. In anonymous marking, that one has the status instead.
pub(crate) fn names_in_worksheet(rows: &[Row], grade: usize) -> Vec<usize> {
    /// So many statuses can occur in a class.
    const STATUSES_MAX: usize = 4;
    let values: BTreeSet<&String> = rows.iter().filter_map(|row| row.get(1)).collect();
    let are_names = grade > 1 && (values.len() > STATUSES_MAX || 2 * values.len() >= rows.len());
    // With only one column before the grade, it is the status, unless the teacher has deleted that.
    let is_status = grade == 2 && values.iter().any(|value| value.contains(" - "));
    if are_names && !is_status { vec![1] } else { Vec::new() }
}

/// Reads a number with either decimal mark, and perhaps a mark between its thousands. Further decimals are cut off.
pub(crate) fn read_points(written: &str) -> Option<Points> {
    let (whole, decimals) = written.rsplit_once(['.', ',']).unwrap_or((written, ""));
    let are_thousands = whole.split(['.', ',']).skip(1).all(|group| group.len() == 3);
    if !are_thousands || !decimals.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let decimals = &decimals[..decimals.len().min(2)];
    format!("{}.{decimals}", whole.replace(['.', ','], "")).parse().ok()
}

/// The full marks of a column.
pub(crate) struct Maximum {
    /// As the table writes them.
    pub(crate) written: String,
    pub(crate) points: Points,
}

impl Maximum {
    pub(crate) fn read(written: &str) -> Option<Self> {
        let points = read_points(written).filter(|points| *points > Points::ZERO)?;
        Some(Self { written: written.to_owned(), points })
    }

    /// The grade for `own` of the `possible` points. It has the decimal mark of the table.
    pub(crate) fn share(&self, own: Points, possible: Points) -> String {
        let hundredths = self.points.share(own, possible).hundredths;
        let decimal_mark = if self.written.rfind(',') > self.written.rfind('.') { ',' } else { '.' };
        match (hundredths / 100, hundredths % 100) {
            (whole, 0) => whole.to_string(),
            (whole, part) => format!("{whole}{decimal_mark}{part:02}"),
        }
    }
}

/// The heading of a column, without what a platform adds to the title of an assignment.
pub(crate) struct Heading<'a> {
    pub(crate) title: &'a str,
    pub(crate) maximum: Option<Maximum>,
    /// Whether it says that the column has something else than points.
    pub(crate) has_no_points: bool,
}

impl<'a> Heading<'a> {
    pub(crate) fn read(head: &'a str) -> Self {
        Self::of_brightspace(head).or_else(|| Self::of_blackboard(head)).unwrap_or_else(|| {
            // Canvas writes the number of an assignment after its title.
            let numbered = head.strip_suffix(')').and_then(|head| head.rsplit_once(" ("));
            let title = numbered.filter(|(_, number)| number.parse::<u64>().is_ok());
            let title = title.map_or(head.trim_end_matches(POINTS_GRADE), |(title, _)| title);
            Self { title, maximum: None, has_no_points: false }
        })
    }

    /// `Quiz Points Grade <Numeric MaxPoints:20 Weight:5>`
    fn of_brightspace(head: &'a str) -> Option<Self> {
        let (before, details) = head.strip_suffix('>')?.rsplit_once(" <")?;
        let (_, values) = details.split_once(':')?;
        let maximum = Maximum::read(values.split_whitespace().next()?);
        Some(Self { title: before.trim_end_matches(POINTS_GRADE), maximum, has_no_points: false })
    }

    /// `Quiz [Total Pts: 20 Score] |4711`. The last word in the brackets says what the cells have.
    fn of_blackboard(head: &'a str) -> Option<Self> {
        let (title, rest) = head.rsplit_once(" [")?;
        let (details, id) = rest.split_once(']')?;
        let (label, values) = details.split_once([':', '：'])?;
        let is_english = label == "Total Pts";
        if !is_english && !id.trim_start().starts_with('|') {
            return None;
        }
        let number = values.split_whitespace().find(|word| word.starts_with(|c: char| c.is_ascii_digit()))?;
        // Here, three digits after a mark are thousands.
        let has_thousands = number.rsplit_once(['.', ',']).is_some_and(|(_, last)| last.len() == 3);
        let maximum =
            Maximum::read(&if has_thousands { number.replace(['.', ','], "") } else { number.into() });
        let has_no_points = is_english && !values.ends_with("Score") && !values.ends_with(number);
        Some(Self { title, maximum, has_no_points })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ClassList;

    #[test]
    fn a_heading_has_a_title_and_perhaps_a_maximum() {
        for (head, title, maximum) in [
            ("Raft quiz Points Grade <Numeric MaxPoints:20 Weight:5>", "Raft quiz", Some("20")),
            ("Raft Points Grade <Numeric MaxPoints:7.5>", "Raft", Some("7.5")),
            ("Raft Points Grade", "Raft", None),
            ("Raft [extra] [Total Pts: up to 20 Score] |114592", "Raft [extra]", Some("20")),
            ("Raft [Total Pts: 1,000 Score]", "Raft", Some("1000")),
            ("Raft [Total de puntos: 12,5 Puntuación] |7", "Raft", Some("12.5")),
            ("Raft (81)", "Raft", None),
            ("Raft (retake)", "Raft (retake)", None),
            ("Raft [Due: 12 March]", "Raft [Due: 12 March]", None),
        ] {
            let heading = Heading::read(head);
            let points = heading.maximum.map(|maximum| maximum.points.to_string());
            assert_eq!((heading.title, points.as_deref(), heading.has_no_points), (title, maximum, false));
        }
        assert!(Heading::read("Raft [Total Pts: 20 Percentage] |7").has_no_points);
    }

    #[test]
    fn a_worksheet_is_known_by_its_shape() {
        let grade = |rows: &str| match ClassList::read(&format!("a,b,c,d,e,f,g,h\n{rows}")).unwrap().platform
        {
            Platform::Worksheet { grade } => Some(grade),
            _ => None,
        };
        for (rows, column) in [
            (
                "Участник 1,Ада К,,Сдано,,\"100,00\",Да,-\nУчастник 2,Бен О,,Сдано,\"7,00\",\"100,00\",Да,-",
                Some(4),
            ),
            ("参与者1,张三,,2026,,10,是,-", Some(4)),
            ("Participant 1,Ada Q,,Submitted,,Done,Yes,-", Some(4)),
            ("Participant 1,Ada Q,,2026,Pass,\"Fail\nPass\",Yes,-", Some(4)),
            ("Participant 1,Ada Q,120,100.00\nParticipant 2,Ben O,,100.00\nguest,Cy M", Some(2)),
            ("Student01,Ada Q,77,2026\nStudent02,Ben O,64,2026", None),
            ("CSE48001,Ada Q,4,5\nCSE48002,Ben O,3,5", None),
            ("student1,Ada Q,,Raft\nstudent2,Ben O,,Raft", None),
            ("Student01,Ada Q,77,2026,CS,a\nStudent02,Ben O,64,2026,EE,b", None),
            ("Section 1,Ada Q,,10.00\nSection 1,Ben O,,10.00", None),
            ("Tutorial 1,Ada Q,77,7.50\nTutorial 2,Ben O,64,7.50", None),
            (
                "Participant 1,Ada Q,,100.00,Yes,-,6,7.50\nParticipant 2,Ben O,excused,100.00,Yes,-,5,7.50",
                Some(2),
            ),
            ("Participant 1,Ada Q,,100,Yes,,10.01.2027,-", Some(2)),
            ("Participant 1,Ada Q,,MIT,Submitted,,100", Some(5)),
            ("s101,Ada Q,,3\ns102,Ben O,,3", None),
            ("user101,Ada Q,48001,2026\nuser102,Ben O,48002,2026", None),
            ("Monday 1,Ada Q,,3\nFriday 2,Ben O,,3", None),
        ] {
            assert_eq!(grade(rows), column, "{rows}");
        }
    }
}
