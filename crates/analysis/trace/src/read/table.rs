//! Unpacks the lines of servers from a table in CSV. Each of them becomes a line of JSON, as collectors of logs write it.
//!
//! The names of the columns differ between tools and languages. So the column with a known sentence is the log.

use csv_core::{ReadFieldResult, ReaderBuilder};
use serde_json::{Value, json};

use crate::clock::clock;
use crate::read::production::envelope::MACHINE_FIELDS;
use crate::read::production::text::{TEXT_FIELDS, json_field, unwrap};
use crate::read::production::time;
use crate::read::unpack::{SEPARATOR, Unpacked};
use crate::read::{phrases, sentence};

/// The most exact one first.
const TIME_COLUMNS: [&str; 8] =
    ["tsns", "ts", "@timestamp", "timestamp", "_time", "time", "timegenerated", "date"];

/// These name the machine only in a table. In JSON, servers have such fields themselves.
const MACHINE_COLUMNS: [&str; 2] = ["node", "@logstream"];

/// The longest name of a column or a machine, and the longest time.
const NAME_MAX: usize = 255;

/// `None` if the text is not a table with the lines of servers. Each log line keeps its line number.
pub(super) fn from_table(text: &str) -> Option<Unpacked<'static>> {
    let (text, _) = phrases::split(text.trim_start_matches('\u{feff}'));
    b",;\t".iter().find_map(|separator| with_separator(text, *separator))
}

fn with_separator(text: &str, separator: u8) -> Option<Unpacked<'static>> {
    // Some tools name the separator for Excel.
    let mut rows = rows(text, separator).skip_while(|row| row.cells[0].starts_with("sep=")).peekable();
    let first = rows.peek()?;
    let width = first.cells.len();
    let is_quoted = text.starts_with('"');
    let has_header = is_header(&first.cells);
    // Plain logs have commas and tabs, too.
    if width < 2
        || !(has_header || is_quoted || (separator != b'\t' && time::epoch(&first.cells[0]).is_some()))
    {
        return None;
    }
    let header = if has_header { rows.next()?.cells } else { Vec::new() };
    // A name can have a prefix: `label:pod`
    let names: Vec<String> =
        header.iter().map(|name| name.rsplit(':').next().unwrap_or(name).trim().to_lowercase()).collect();
    let (whole, damaged): (Vec<Row>, Vec<Row>) = rows.partition(|row| row.cells.len() == width);
    if damaged.len() > whole.len() {
        return None;
    }
    let columns = whole.iter().find_map(|row| Columns::of(&names, &row.cells))?;
    let mut out = String::new();
    let mut number = 1;
    for row in &whole {
        let mut entry = columns.envelope(&row.cells);
        let breaks_before: usize =
            row.cells[..columns.log].iter().map(|cell| cell.matches('\n').count()).sum();
        for (index, line) in row.cells[columns.log].lines().enumerate() {
            let breaks = (row.number + breaks_before + index).saturating_sub(number);
            out.extend(std::iter::repeat_n('\n', breaks));
            number += breaks;
            entry["line"] = line.into();
            out.push(SEPARATOR);
            out += &entry.to_string();
        }
    }
    Some(Unpacked { damaged_rows: damaged.iter().map(|row| row.number).collect(), ..out.into() })
}

fn is_header(cells: &[String]) -> bool {
    let is_name = |cell: &String| {
        cell.len() <= NAME_MAX
            && clock(cell).is_none()
            && cell.chars().all(|c| c.is_alphanumeric() || " _-.@/():".contains(c))
    };
    let is_known = |cell: &String| {
        let name = cell.trim().to_lowercase();
        TEXT_FIELDS.contains(&name.as_str()) || TIME_COLUMNS.contains(&name.as_str())
    };
    // A sentence with one comma is no header.
    let is_title =
        |cell: &String| cell.contains(char::is_alphabetic) && (cells.len() > 2 || !cell.contains(' '));
    cells.iter().all(is_name) && (cells.iter().any(is_known) || cells.iter().all(is_title))
}

struct Columns<'a> {
    /// In small letters. Empty if the table has no header.
    names: &'a [String],
    log: usize,
    time: Option<usize>,
}

impl<'a> Columns<'a> {
    /// `None` unless this row has a known sentence.
    fn of(names: &'a [String], cells: &[String]) -> Option<Self> {
        let indexes = || 0..cells.len();
        let sentences = indexes().filter(|index| sentence::read(&unwrap(&cells[*index]).0).is_some());
        // Labels can repeat the line, or a part of it.
        let is_labels = |index: usize| names.get(index).is_some_and(|name| name == "labels");
        let log = sentences.filter(|index| !is_labels(*index)).max_by_key(|index| cells[*index].len())?;
        let has_time = |index: &usize| *index != log && time::find(&cells[*index]).is_some();
        let named = TIME_COLUMNS.iter().filter_map(|known| names.iter().position(|name| name == known));
        let time = named.chain(indexes()).find(has_time);
        // Students also write tables with the sentences of etcd, but without times of day.
        if time.is_none() && cells.iter().all(|cell| clock(cell).is_none()) {
            return None;
        }
        Some(Self { names, log, time })
    }

    /// The time and the machine of a row, as an object. Both are short, because each line of the row repeats them.
    fn envelope(&self, cells: &[String]) -> Value {
        let column = |wanted: &str| {
            let (_, cell) =
                self.names.iter().zip(cells).find(|(name, _)| name.eq_ignore_ascii_case(wanted))?;
            if cell.is_empty() { None } else { Some(cell.trim()) }
        };
        let in_labels = || json_field(column("labels")?, MACHINE_FIELDS);
        let mut envelope = json!({});
        if let Some(machine) =
            MACHINE_FIELDS.iter().chain(&MACHINE_COLUMNS).find_map(|name| column(name)).or_else(in_labels)
            && machine.len() <= NAME_MAX
        {
            envelope["fields"] = json!({ "host": machine });
        }
        if let Some(index) = self.time
            && cells[index].len() <= NAME_MAX
        {
            envelope["timestamp"] = json!(cells[index]);
        }
        envelope
    }
}

struct Row {
    /// The line of the file in which it begins.
    number: usize,
    /// There is at least one.
    cells: Vec<String>,
}

fn rows(text: &str, separator: u8) -> impl Iterator<Item = Row> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let mut rest = text.as_bytes();
    let mut buffer = [0; 1024];
    std::iter::from_fn(move || {
        let empty_lines =
            rest.iter().take_while(|byte| b"\r\n".contains(byte)).filter(|byte| **byte == b'\n');
        let number = usize::try_from(reader.line()).ok()? + empty_lines.count();
        let mut cells = Vec::new();
        let mut cell = Vec::new();
        loop {
            let (result, read, written) = reader.read_field(rest, &mut buffer);
            rest = &rest[read..];
            cell.extend_from_slice(&buffer[..written]);
            match result {
                ReadFieldResult::InputEmpty | ReadFieldResult::OutputFull => {}
                ReadFieldResult::End => return None,
                ReadFieldResult::Field { record_end } => {
                    cells.push(String::from_utf8_lossy(&cell).into_owned());
                    cell.clear();
                    if record_end {
                        return Some(Row { number, cells });
                    }
                }
            }
        }
    })
}
