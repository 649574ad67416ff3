//! The students of a class, from a table in any of its usual forms, and the same table with their points.

use csv_core::{ReadFieldResult, ReaderBuilder};
use recraft_words::t;

use crate::containers::text_of;
use crate::table::clean;

/// What the head of a column can contain, in several languages.
const HEADS: [&str; 14] = [
    "name",
    "nom",
    "student",
    "mail",
    "id",
    "number",
    "nummer",
    "matr",
    "login",
    "user",
    "section",
    "apellido",
    "cognome",
    "identifier",
];

/// A class list: the export of a learning platform, or any table with a line for each student.
#[derive(Clone, Debug)]
pub struct ClassList {
    head: Vec<String>,
    /// The lines of the students.
    pub(crate) rows: Vec<Vec<String>>,
    /// Canvas adds a line with the points that are possible.
    possible: Option<Vec<String>>,
}

impl ClassList {
    /// Reads a table whose cells are separated by commas, semicolons or tabs.
    ///
    /// # Errors
    /// Says what is wrong with it.
    pub fn read(bytes: &[u8]) -> Result<Self, String> {
        let text = text_of(bytes);
        let text = text.trim_start_matches('\u{feff}');
        let text =
            text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n')).map_or(text, |(_, rest)| rest);
        let first = text.lines().next().unwrap_or_default();
        let separator = [b',', b';', b'\t'];
        let separator =
            separator.into_iter().max_by_key(|&one| first.bytes().filter(|&byte| byte == one).count());
        let mut rows = rows(text, separator.unwrap_or(b','));
        let is_head = |row: &Vec<String>| {
            let is_of_head = |cell: &String| HEADS.iter().any(|head| cell.to_lowercase().contains(head));
            !row.iter().any(|cell| cell.contains('@')) && row.iter().any(is_of_head)
        };
        let head = if rows.first().is_some_and(is_head) { rows.remove(0) } else { Vec::new() };
        let possible = rows.iter().position(|row| row[0].contains("Points Possible"));
        let possible = possible.map(|place| rows.remove(place));
        if rows.is_empty() {
            return Err(t!("there is no student in this table").into());
        }
        Ok(Self { head, rows, possible })
    }

    /// The name of a student for readers.
    pub(crate) fn name(&self, row: usize) -> String {
        let is_name = |head: &String| {
            let head = head.to_lowercase();
            (head.contains("nam") || head.contains("nom") || head.contains("student"))
                && !["user", "id", "number"].iter().any(|other| head.contains(other))
        };
        let cells = self.rows[row].iter();
        let named = cells.clone().enumerate().filter(|(place, _)| self.head.get(*place).is_some_and(is_name));
        let named: Vec<&str> = named.map(|(_, cell)| cell.as_str()).filter(|cell| !cell.is_empty()).collect();
        if named.is_empty() { cells.take(1).cloned().collect() } else { named.join(" ") }
    }

    /// The students with this number or mail address.
    pub(crate) fn with_id(&self, id: &str) -> Vec<usize> {
        let id = plain_id(id);
        let is_it = |row: &&Vec<String>| !id.is_empty() && row.iter().any(|cell| plain_id(cell) == id);
        self.places(|row| is_it(&row))
    }

    /// The students with this name. Its parts can have another order, and stand in two columns.
    pub(crate) fn with_name(&self, name: &str) -> Vec<usize> {
        let name = words(name);
        self.places(|row| {
            let pairs = row.windows(2).map(|pair| pair.join(" "));
            !name.is_empty() && row.iter().cloned().chain(pairs).any(|cell| words(&cell) == name)
        })
    }

    /// The students whose number, mail address or name is a part of this path.
    pub(crate) fn in_path(&self, path: &str) -> Vec<usize> {
        let path = path.to_lowercase();
        let parts: Vec<&str> = path.split(|c: char| !c.is_alphanumeric()).collect();
        let by_id = self.places(|row| {
            let is_id = |cell: &&String| cell.len() >= 3 && cell.chars().any(|c| c.is_ascii_digit());
            row.iter().filter(is_id).any(|cell| {
                let cell = cell.to_lowercase();
                parts.contains(&cell.as_str()) || (cell.contains('@') && path.contains(&cell))
            })
        });
        if !by_id.is_empty() {
            return by_id;
        }
        self.places(|row| row.iter().any(|cell| cell.contains(' ') && path.contains(&cell.to_lowercase())))
    }

    fn places(&self, is_it: impl Fn(&Vec<String>) -> bool) -> Vec<usize> {
        self.rows.iter().enumerate().filter(|(_, row)| is_it(row)).map(|(place, _)| place).collect()
    }

    /// The table with the points of each student, which Moodle and Canvas import. `None` leaves a cell as it is.
    ///
    /// - The grading worksheet of a Moodle assignment has the columns `Identifier` and `Grade`. All its columns stay.
    /// - The export of a Canvas gradebook begins with `Student` and `ID`, and its last column about students is
    ///   `Section`. Each later column is an assignment.
    /// - Everywhere else, the points are a new column.
    #[must_use]
    pub fn filled(&self, title: &str, column: Option<&str>, out_of: u32, points: &[Option<u32>]) -> String {
        let is_canvas = self.head.first().is_some_and(|head| head == "Student" || head == "LastName");
        let section = self.head.iter().rposition(|head| head == "Section").filter(|_| is_canvas);
        let width = section.map_or_else(
            || self.head.len().max(self.rows.iter().map(Vec::len).max().unwrap_or(0)),
            |last| last + 1,
        );
        let is_column = |head: &String| match column {
            Some(column) => head.eq_ignore_ascii_case(column),
            // Canvas writes the number of an assignment after its title.
            None => head == title || head.starts_with(&format!("{title} (")),
        };
        let known = self.head.iter().position(is_column);
        let is_worksheet = column.is_none() && self.head.iter().any(|head| head == "Identifier");
        let known = known.or_else(|| self.head.iter().position(|head| is_worksheet && head == "Grade"));
        let name = known.map_or_else(|| column.unwrap_or(title).to_owned(), |place| self.head[place].clone());
        let place = known.filter(|place| *place < width).unwrap_or(width);
        let line = |row: &[String], value: Option<String>| {
            let mut cells: Vec<String> =
                (0..width.max(place + 1)).map(|place| row.get(place).cloned().unwrap_or_default()).collect();
            let before = known.and_then(|known| row.get(known)).cloned();
            cells[place] = value.or(before).unwrap_or_default();
            cells
        };
        let mut lines = vec![line(&self.head, Some(name))];
        lines.extend(self.possible.iter().map(|row| line(row, Some(out_of.to_string()))));
        let rows = self.rows.iter().zip(points);
        lines.extend(rows.map(|(row, points)| line(row, points.map(|points| points.to_string()))));
        // Without a byte order mark: Canvas would take it for a part of the first head.
        lines
            .iter()
            .map(|cells| cells.iter().map(|cell| quoted(cell)).collect::<Vec<_>>().join(",") + "\r\n")
            .collect()
    }
}

/// The rows of a table that are not empty.
fn rows(text: &str, separator: u8) -> Vec<Vec<String>> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let (mut rest, mut rows, mut row) = (text.as_bytes(), Vec::new(), Vec::new());
    // No cell is longer than the text.
    let (mut cell, mut length) = (vec![0; text.len() + 1], 0);
    loop {
        let (result, read, written) = reader.read_field(rest, &mut cell[length..]);
        (rest, length) = (&rest[read..], length + written);
        match result {
            ReadFieldResult::InputEmpty => {}
            ReadFieldResult::End | ReadFieldResult::OutputFull => return rows,
            ReadFieldResult::Field { record_end } => {
                row.push(String::from_utf8_lossy(&cell[..std::mem::take(&mut length)]).trim().to_owned());
                if record_end {
                    rows.extend(
                        Some(std::mem::take(&mut row)).filter(|row| row.iter().any(|cell| !cell.is_empty())),
                    );
                }
            }
        }
    }
}

/// A cell of CSV, with quotation marks only where they are needed.
fn quoted(cell: &str) -> String {
    let cell = clean(cell, usize::MAX);
    if cell.contains([',', '"']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell }
}

/// A number or a mail address without what spreadsheets and people change: capitals, spaces, and zeros at the beginning.
fn plain_id(id: &str) -> String {
    let id: String = id.to_lowercase().chars().filter(|c| !c.is_whitespace() && *c != '#').collect();
    if id.bytes().all(|byte| byte.is_ascii_digit()) { id.trim_start_matches('0').to_owned() } else { id }
}

/// The words of a name in the order of the alphabet.
fn words(name: &str) -> Vec<String> {
    let is_between = |c: char| c.is_whitespace() || c == ',' || c == '.';
    let mut words: Vec<_> =
        name.to_lowercase().split(is_between).filter(|word| !word.is_empty()).map(str::to_owned).collect();
    words.sort_unstable();
    words
}
