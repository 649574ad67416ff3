//! The students of a class, from a table in any of its usual forms.

use std::ops::Deref;

use csv_core::{ReadFieldResult, ReaderBuilder};
use recraft_i18n::full_width::narrow;
use recraft_i18n::punctuation::signs;
use recraft_i18n::wide::is_wide;
use recraft_i18n::{t, tn};

use crate::names::sorted_words;
use crate::platform::{self, Platform};
use crate::table::one_line;

/// The byte order mark.
pub const BOM: char = '\u{feff}';
/// The head is among so many lines at the beginning.
const HEAD_WITHIN: usize = 30;
/// The words in the head of a column, in several languages. `*` stands for more letters.
const NAME_HEADS: [&str; 18] = [
    "*name",
    "names",
    "nom",
    "nome",
    "nombre*",
    "prenom",
    "*naam",
    "apellido*",
    "cognome",
    "student*",
    "alumn*",
    "*姓名",
    "姓",
    "名",
    "姓氏",
    "名字",
    "全名",
    "学生",
];
const ID_HEADS: [&str; 18] = [
    "id", "nr", "no", "uid", "dni", "mail", "email", "correo", "*number", "*nummer", "numero", "matr*",
    "login", "user*", "usuario", "identif*", "*学号", "*邮箱",
];
/// Such a column has the name of something else.
const OTHER_HEADS: [&str; 7] = ["section", "group*", "course*", "team*", "grupo", "导师*", "教师*"];
/// The first word of a line with sums.
const TOTALS: [&str; 12] = [
    "*total",
    "totals",
    "sum",
    "summe",
    "suma",
    "gesamt*",
    "average",
    "mean",
    "count",
    "anzahl",
    "promedio",
    "durchschnitt",
];

/// A line of a table. It stands for its cells without the spaces around them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Row {
    cells: Vec<String>,
    /// The cells exactly as the table has them. A gradebook gives them back.
    pub(crate) written: Vec<String>,
}

impl Deref for Row {
    type Target = [String];

    fn deref(&self) -> &[String] {
        &self.cells
    }
}

/// A class list: the export of a learning platform, or any table with a line for each student.
#[derive(Clone, Debug)]
pub struct ClassList {
    pub(crate) head: Vec<String>,
    /// Whether the head has words that are known to stand above names or numbers.
    pub(crate) has_known_head: bool,
    /// The lines of the students.
    pub(crate) rows: Vec<Row>,
    /// Canvas adds a line with the points that are possible.
    pub(crate) possible: Option<Vec<String>>,
    /// The columns with the names of the students.
    pub(crate) names: Vec<usize>,
    pub(crate) platform: Platform,
    /// The first cell of each line that is neither the head nor a student.
    left_out: Vec<String>,
    /// Whether the text begins with a byte order mark.
    pub(crate) has_bom: bool,
}

/// Whether a cell has one of these words.
fn has_word(cell: &str, known: &[&str]) -> bool {
    let fits = |word: &String, known: &str| match (known.strip_prefix('*'), known.strip_suffix('*')) {
        (Some(end), _) => word.ends_with(end),
        (_, Some(begin)) => word.starts_with(begin),
        _ => word == known,
    };
    sorted_words(cell).iter().any(|word| known.iter().any(|known| fits(word, known)))
}

pub(crate) fn is_id(cell: &str) -> bool {
    cell.contains(|c: char| matches!(narrow(c), '@' | '0'..='9'))
}

/// How many cells of a line look like the head of a column about students.
fn head_cells(row: &[String]) -> usize {
    let is_head = |cell: &&String| !is_id(cell) && (has_word(cell, &NAME_HEADS) || has_word(cell, &ID_HEADS));
    let count = row.iter().filter(is_head).count();
    let is_number = |cell: &String| cell.len() >= 3 && cell.bytes().all(|byte| byte.is_ascii_digit());
    let is_student = row.iter().any(|cell| cell.contains('@') || (count < 2 && is_number(cell)));
    if is_student { 0 } else { count }
}

fn filled(row: &[String]) -> impl Iterator<Item = &String> {
    row.iter().filter(|cell| !cell.is_empty())
}

/// The place of the head. Titles can stand above it.
fn head_of(rows: &[Row]) -> Option<usize> {
    // Of equally good lines, `max_by_key` takes the last one. So the first of two heads wins.
    let first = rows.iter().take(HEAD_WITHIN).enumerate().rev();
    let (place, row) = first.max_by_key(|(_, row)| (head_cells(row), filled(row).count()))?;
    let fullest = |rows: &[Row]| rows.iter().map(|row| filled(row).count()).max().unwrap_or(0);
    // In a table without a head, a title or a student can have such a word.
    let is_head = head_cells(row) > 1
        || (head_cells(row) == 1 && fullest(rows) <= 2 * filled(row).count() && fullest(&rows[..place]) < 2);
    is_head.then_some(place)
}

/// The place of a head whose words are in an unknown language: the line above the first student, if it has a word for each of
/// the columns with names and numbers.
fn unknown_head_of(rows: &[Row], columns: &Columns) -> Option<usize> {
    let first_student = rows.iter().position(|row| is_student(row, &columns.names, &columns.ids))?;
    let place = first_student.checked_sub(1)?;
    let row = &rows[place];
    let is_named = |&column: &usize| row.get(column).is_some_and(|cell| cell.contains(char::is_alphabetic));
    let is_head = filled(row).count() > 1 && columns.names.iter().chain(&columns.ids).all(is_named);
    is_head.then_some(place)
}

/// A separator can also occur inside cells. The right one gives the clearest head, or else the most cells below it.
fn rows_with_best_separator(text: &str) -> Vec<Row> {
    let fit = |rows: &Vec<Row>| {
        let head = head_of(rows).map(|place| &rows[place]);
        // One such word can also be in a title.
        let clear_heads = head.map(|head| head_cells(head)).filter(|heads| *heads > 1);
        let width = head.map_or(usize::MAX, |head| head.len());
        let cells: usize = rows.iter().map(|row| row.len().min(width)).sum();
        (clear_heads, cells)
    };
    b",;\t".map(|separator| parse_rows(text, separator)).into_iter().max_by_key(fit).unwrap_or_default()
}

/// The columns that say who a student is.
struct Columns {
    names: Vec<usize>,
    /// Numbers and mail addresses.
    ids: Vec<usize>,
}

impl Columns {
    /// Names are found by their head. Numbers are found by their cells, because each university has another word for them.
    fn of(head: &[String], rows: &[Row]) -> Self {
        // Notes and titles have a single cell, and say nothing about the columns.
        let least = rows.iter().map(|row| filled(row).count().min(2)).max().unwrap_or(0);
        let lines: Vec<&Row> = rows.iter().filter(|row| filled(row).count() >= least).collect();
        let is_mostly = |column: usize, is: fn(&str) -> bool| {
            2 * lines.iter().filter(|row| row.get(column).is_some_and(|cell| is(cell))).count() > lines.len()
        };
        let width = rows.iter().map(|row| row.len()).max().unwrap_or(0);
        let ids = (0..width).filter(|&column| is_mostly(column, is_id)).collect();
        let mut names: Vec<usize> =
            (0..head.len()).filter(|&column| is_head_of_names(&head[column])).collect();
        // Chinese has more heads for names than the lab knows.
        let is_chinese = head.iter().any(|cell| cell.contains(is_wide));
        if head.is_empty() || (names.is_empty() && is_chinese) {
            // The first two columns with words are taken for the first and the last name.
            let is_other = |column: usize| head.get(column).is_some_and(|cell| has_word(cell, &OTHER_HEADS));
            let has_words = |column: usize| is_mostly(column, |cell| !cell.is_empty() && !is_id(cell));
            names = (0..width).filter(|&column| has_words(column) && !is_other(column)).take(2).collect();
        }
        Self { names, ids }
    }
}

/// `Student number` and `Group name` also have a word for names.
fn is_head_of_names(head: &str) -> bool {
    has_word(head, &NAME_HEADS) && !is_id(head) && !has_word(head, &ID_HEADS) && !has_word(head, &OTHER_HEADS)
}

impl ClassList {
    /// Ranks the sheets of a workbook: a known head counts most, and then the number of students.
    #[must_use]
    pub fn plausibility(&self) -> impl Ord + use<> {
        (self.has_known_head, self.rows.len())
    }

    /// Reads a table whose cells are separated by commas, semicolons or tabs.
    /// `recraft_unpacker::table_of` gives the text of a file.
    ///
    /// # Errors
    /// Says what is wrong with it.
    pub fn read(text: &str) -> Result<Self, String> {
        let has_bom = text.starts_with(BOM);
        // Old programs fill cells with zero bytes, and end a file with a control character.
        let text = text.replace('\0', "");
        let text = text.trim_start_matches(BOM).trim_end_matches(['\u{1a}', '\r', '\n']);
        if text.contains(|c| c < '\t')
            || text.trim_start().starts_with(['<', '{'])
            || text.starts_with("%PDF")
        {
            return Err(t!("this is not a table. Save the list as CSV, or as a workbook").into());
        }
        // Such a first line tells Excel the separator.
        let text =
            text.strip_prefix("sep=").and_then(|rest| rest.split_once('\n')).map_or(text, |(_, rest)| rest);
        // In a list that was typed by hand, a full-width comma can be the only separator.
        let text = if text.contains([',', ';', '\t']) { text.to_owned() } else { text.replace('，', ",") };
        let mut rows = rows_with_best_separator(&text);
        remove_own_remarks(&mut rows);
        let worksheet = rows.split_first().and_then(|(_, students)| platform::grade_in_worksheet(students));
        let worksheet = worksheet.filter(|&grade| rows[0].len() > grade && !is_id(&rows[0][0]));
        let head_row = if worksheet.is_some() { Some(0) } else { head_of(&rows) };
        let mut above: Vec<_> = rows.drain(..head_row.map_or(0, |place| place + 1)).collect();
        let mut head = above.pop().unwrap_or_default().cells;
        let possible = platform::maximums_in_canvas(&head, &rows).map(|place| rows.remove(place).cells);
        let columns = Columns::of(&head, &rows);
        let has_known_head = !head.is_empty();
        if !has_known_head && let Some(place) = unknown_head_of(&rows, &columns) {
            head = rows.remove(place).cells;
        }
        let Columns { mut names, ids } = columns;
        if let Some(grade) = worksheet {
            names = platform::names_in_worksheet(&rows, grade);
        }
        let is_listed = |row: &Row| {
            (worksheet.is_some() && platform::participant(&row[0]).is_some()) || is_student(row, &names, &ids)
        };
        above.extend(rows.extract_if(.., |row| row.cells == head || !is_listed(row)));
        if rows.is_empty() {
            return Err(t!("there is no student in this table").into());
        }
        let left_out = above.iter().filter_map(|row| filled(row).next().cloned()).collect();
        let platform =
            worksheet.map_or_else(|| Platform::of(&head, &rows), |grade| Platform::Worksheet { grade });
        Ok(Self { head, has_known_head, rows, possible, names, platform, left_out, has_bom })
    }

    /// How the table was read, if it has more than a head and students.
    #[must_use]
    pub fn remark(&self) -> Option<String> {
        let shown = |cell: &String| t!("“{line}”", line = one_line(cell, 30));
        let lines = self.left_out.iter().take(5).map(shown).collect::<Vec<_>>().join(signs().list);
        (!lines.is_empty()).then(|| {
            tn!(
                self.left_out.len(),
                "{count} line of the class list is not a student: {lines}.",
                "{count} lines of the class list are not students: {lines}.",
                lines
            )
        })
    }

    /// The maximum or the scale of this column, if it has the grades of a worksheet.
    pub(crate) fn after_grade(&self, column: usize) -> Option<&String> {
        if self.platform != (Platform::Worksheet { grade: column }) {
            return None;
        }
        self.rows.iter().find(|row| platform::participant(&row[0]).is_some())?.get(column + 1)
    }

    /// The name of a student for readers.
    pub(crate) fn name(&self, row: usize) -> String {
        let cells = &self.rows[row];
        let named = self.names.iter().filter_map(|&column| cells.get(column)).filter(|cell| !cell.is_empty());
        let name = named.map(String::as_str).collect::<Vec<_>>().join(" ");
        if name.is_empty() { filled(cells).take(1).cloned().collect() } else { name }
    }
}

/// Takes the remarks out of a gradebook that the lab has written. They are about earlier hand-ins, and name other students.
fn remove_own_remarks(rows: &mut [Row]) {
    let is_own = |head: &String| head.starts_with(platform::REMARKS);
    let Some(column) = rows.first().and_then(|head| head.iter().skip(1).position(is_own)) else { return };
    for row in rows.iter_mut().filter(|row| row.len() > column + 1) {
        row.cells.remove(column + 1);
        row.written.remove(column + 1);
    }
}

/// Whether a line below the head is a student, and not a second head, a sum or a note. Most students have a number or a mail
/// address in the columns `ids`.
fn is_student(row: &[String], names: &[usize], ids: &[usize]) -> bool {
    let cells = |columns: &[usize]| -> Vec<&String> {
        columns.iter().filter_map(|&column| row.get(column)).filter(|cell| !cell.is_empty()).collect()
    };
    let name = cells(names);
    let count = filled(row).count();
    let texts: Vec<&String> =
        filled(row).filter(|cell| cell.contains(char::is_alphabetic) && !cell.starts_with('=')).collect();
    // A line with sums has no other words. `Wing Sum` is a student, but `Grand total` is not.
    if matches!(texts[..], [only] if has_word(only, &TOTALS) && (sorted_words(only).len() == 1 || has_word(only, &["total"])))
    {
        return false;
    }
    // A number alone is a student only in a list that has nothing but numbers.
    if cells(ids).iter().any(|cell| is_id(cell)) && (count > 1 || names.iter().all(|name| ids.contains(name)))
    {
        return true;
    }
    let is_plain = |cell: &&String| {
        cell.contains(char::is_alphanumeric)
            && !is_id(cell)
            && !cell.contains([':', '#', '*', '`'])
            && sorted_words(cell).len() <= 6
    };
    let is_whole = name.len() >= names.len().min(2) && name.iter().all(is_plain);
    // A student can lack a number, but then has nothing else in its place.
    2 * head_cells(row) < count && is_whole && cells(ids).is_empty() && (!names.is_empty() || ids.is_empty())
}

/// The rows of a table that are not empty.
fn parse_rows(text: &str, separator: u8) -> Vec<Row> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let mut rest = text.as_bytes();
    let mut rows = Vec::new();
    let mut row = Row::default();
    // No cell is longer than the text.
    let mut cell = vec![0; text.len() + 1];
    let mut length = 0;
    loop {
        let (result, read, written) = reader.read_field(rest, &mut cell[length..]);
        rest = &rest[read..];
        length += written;
        match result {
            ReadFieldResult::InputEmpty => {}
            ReadFieldResult::End | ReadFieldResult::OutputFull => return rows,
            ReadFieldResult::Field { record_end } => {
                let written = String::from_utf8_lossy(&cell[..std::mem::take(&mut length)]);
                row.cells.push(written.trim().to_owned());
                row.written.push(written.into_owned());
                if record_end {
                    let row = std::mem::take(&mut row);
                    if filled(&row).next().is_some() {
                        rows.push(row);
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lookup::Lookup;

    fn names(text: &str) -> Vec<String> {
        let class = ClassList::read(text).unwrap();
        (0..class.rows.len()).map(|row| class.name(row)).collect()
    }

    #[test]
    fn titles_second_heads_sums_and_notes_are_no_students() {
        let head = "First name,Last name,ID number,Email address\n";
        let ida = "Ida,Ismail,48001,ida@u.example\n";
        let sum = "Wing,Sum,48002,wing@u.example\n";
        for text in [
            format!("{head}{ida}{sum}"),
            format!("{ida}{sum}"),
            format!("Student list\n{ida}{sum}"),
            format!("Student list, spring 2026\nExported: today\n,,,\n{head}{ida}{sum}"),
            format!("Person,,Contact,\n{head}Vorname,Nachname,Nummer,Adresse\n{ida}{head}{sum}"),
            format!(
                "{head}(text),(text),(digits),(text)\n{ida}Group B\n{sum}Total,,96003,\nPrinted on 2 March\n"
            ),
        ] {
            for separator in [",", ";", "\t"] {
                assert_eq!(names(&text.replace(',', separator)), ["Ida Ismail", "Wing Sum"], "{text}");
            }
        }
        assert_eq!(names(&format!("{head}{ida}{sum}Gus,Guest,,\n")).len(), 3);
        assert_eq!(names("Name\nDavid Noma\nIda Yew\n"), ["David Noma", "Ida Yew"]);
        assert_eq!(names("Student,Section,Midterm\nAda,,77\nBen O,B,64\n"), ["Ada", "Ben O"]);
        assert_eq!(names("Student\n48001\n48002\n"), ["48001", "48002"]);
        assert_eq!(names("David Noma\nIda Yew\n"), ["David Noma", "Ida Yew"]);
        let class = ClassList::read(&format!("Class list\n{head}{ida}Total,,1,\n")).unwrap();
        assert_eq!(
            class.remark().unwrap(),
            "2 lines of the class list are not students: “Class list”, “Total”."
        );
    }

    #[test]
    fn a_number_can_be_written_as_spreadsheets_do() {
        for number in ["048001", "48001.0", "\"48,001\"", "48.001", "48 001", "'48001", "\"=\"\"48001\"\"\""]
        {
            let class = ClassList::read(&format!("Name,Number\nAda,{number}\n")).unwrap();
            assert_eq!(Lookup::new(&class).with_id("48001"), [0], "{number}");
        }
    }

    #[test]
    fn other_files_are_refused() {
        for text in ["PK\x03\x04\x14\x00binary", "%PDF-1.7\n", "<html><table>", "Name,ID\n"] {
            assert!(ClassList::read(text).is_err(), "{text:?}");
        }
    }

    #[test]
    fn a_chinese_name_is_found_in_each_form_of_list() {
        for list in [
            "序号,学员,学号\n1,张三,202401",
            "学号,名字,班级\n202401,张\u{3000}三,一班",
            "姓,名,学号\n张,三,202401",
            "学号，姓名，导师姓名\n202401，张三，赵明",
        ] {
            let class = ClassList::read(list).unwrap();
            assert_eq!(class.name(0).replace(char::is_whitespace, ""), "张三", "{list}");
            assert_eq!(Lookup::new(&class).with_name("张三"), [0], "{list}");
        }
    }

    #[test]
    fn a_chinese_list_is_read_with_full_width_numbers() {
        let class = ClassList::read("班级,学号,姓名\n一班,２０２４０１,张三\n一班,202402,李四\n").unwrap();
        assert_eq!(class.name(0), "张三");
        assert_eq!(Lookup::new(&class).with_id("202401"), [0]);
        assert_eq!(Lookup::new(&class).with_id("２０２４０２"), [1]);
    }
}
