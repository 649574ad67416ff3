//! Unpacks log lines that another tool has packed: into one JSON document, a table or a saved web page, or into lines
//! as short as a terminal is wide. Full-width digits and signs become plain ones.
//!
//! The result has the same number of lines, so that the line numbers of the file stay right. Only in a document
//! that is one long line, each entry becomes a line of its own.

use std::borrow::Cow;

use serde_json::Value;

use recraft_i18n::full_width::{narrow, narrowed_outside_quotes};
use recraft_i18n::wide::is_wide_letter;

use crate::read::phrases::PREFIX;
use crate::read::production::text::TEXT_FIELDS;
use crate::read::production::time;
use crate::read::table::from_table;

/// Separates log lines that are in the same line of the file. It cannot be part of a log line in JSON.
pub(super) const SEPARATOR: char = '\u{1e}';

/// A longer object in a document is not a single log line.
const OBJECT_MAX: usize = 200_000;

/// The log lines of a file.
#[derive(Default)]
pub(super) struct Unpacked<'a> {
    pub(super) text: Cow<'a, str>,
    /// See [`Trace::entry_starts`](crate::Trace::entry_starts).
    pub(super) entry_starts: Vec<usize>,
    /// The line numbers of the rows of a table that were left out, because they have too few or too many cells.
    pub(super) damaged_rows: Vec<usize>,
}

impl From<String> for Unpacked<'_> {
    fn from(text: String) -> Self {
        Self { text: text.into(), ..Self::default() }
    }
}

pub(super) fn unpack(text: &str) -> Unpacked<'_> {
    let start = text.trim_start();
    let mut unpacked = if start.starts_with('<') { from_web_page(text).map(Unpacked::from) } else { None };
    if unpacked.is_none() && !is_document(start) {
        unpacked = from_table(text).or_else(|| from_terminal(text).map(Unpacked::from));
    }
    if unpacked.is_none() && (is_document(start) || is_cut_off(start)) {
        unpacked = from_document(text);
    }
    match unpacked {
        Some(unpacked) => {
            Unpacked { text: narrowed_outside_quotes(&unpacked.text).into_owned().into(), ..unpacked }
        }
        None => Unpacked { text: narrowed_outside_quotes(text), ..Unpacked::default() },
    }
}

/// The first full-width sign in a line without Chinese words. No server writes such a line, so something has changed it. The
/// space after the sign can be lost, and in quoted text the sign stays.
pub(super) fn full_width_sign(text: &str) -> Option<char> {
    let is_chinese = |c: char| is_wide_letter(c) && narrow(c) == c;
    let changed = text.lines().filter(|line| !line.is_ascii() && !line.contains(is_chinese));
    changed.flat_map(str::chars).find(|&c| narrow(c) != c && !c.is_whitespace())
}

/// The log lines that are not empty, each with the number of its line in the file.
pub(super) fn lines(text: &str) -> impl Iterator<Item = (u32, &str)> {
    let numbered = (1..).zip(text.lines());
    let parts =
        numbered.flat_map(|(number, line)| line.split(SEPARATOR).map(move |part| (number, part.trim())));
    parts.filter(|(_, line)| !line.is_empty())
}

/// Whether the text is one JSON document, and not one document in each line.
fn is_document(text: &str) -> bool {
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let first = lines.next().unwrap_or_default().trim();
    match text.strip_prefix('[') {
        Some(items) => items.trim_start().starts_with('{'),
        None => first == "{" || (first.starts_with('{') && lines.next().is_none()),
    }
}

/// Whether the first line begins a JSON document that does not end there.
fn is_cut_off(text: &str) -> bool {
    let first = text.lines().next().unwrap_or_default();
    text.starts_with('{') && serde_json::from_str::<serde::de::IgnoredAny>(first).is_err()
}

/// An object of a document that contains a log line.
struct Entry {
    /// The offsets in the file of the object, and of its field with the log line.
    start: usize,
    field_start: usize,
    line: String,
}

/// Grafana, Kibana and many others export an object for each log line, inside of lists and other objects.
fn from_document(text: &str) -> Option<Unpacked<'static>> {
    let mut found: Vec<Entry> = Vec::new();
    let mut open = Vec::new();
    let mut is_quoted = false;
    let mut bytes = text.bytes().enumerate();
    while let Some((place, byte)) = bytes.next() {
        match (byte, is_quoted) {
            (b'"', _) => is_quoted = !is_quoted,
            (b'\\', true) => _ = bytes.next(),
            (b'{', false) => open.push(place),
            (b'}', false) => {
                let Some(from) = open.pop() else { continue };
                if let Some((at, line)) = log_line(&text[from..=place]) {
                    // Only the outer one of two objects is a log line.
                    found.truncate(found.partition_point(|other| other.start < from));
                    found.push(Entry { start: from, field_start: from + at, line });
                }
            }
            _ => {}
        }
    }
    let is_one_line = !text[found.first()?.start..found.last()?.start].contains('\n');
    if is_one_line && found.len() > 1 {
        let entry_starts = found.iter().map(|entry| entry.start).collect();
        let lines: String = found.into_iter().map(|entry| entry.line + "\n").collect();
        return Some(Unpacked { entry_starts, ..lines.into() });
    }
    let mut out = String::new();
    let mut written = 0;
    for Entry { field_start, line, .. } in found {
        let breaks = text[written..field_start].matches('\n').count();
        out.extend(std::iter::repeat_n('\n', breaks));
        out.push(SEPARATOR);
        out.push_str(&line);
        written = field_start;
    }
    Some(out.into())
}

/// An object with the text of a log line, in one line. Also returns the place of this text.
fn log_line(object: &str) -> Option<(usize, String)> {
    if object.len() > OBJECT_MAX {
        return None;
    }
    let fields = serde_json::from_str::<Value>(object).ok()?;
    let field = TEXT_FIELDS.iter().find(|name| fields.get(**name).is_some_and(Value::is_string))?;
    let place = object.find(&format!("\"{field}\"")).unwrap_or(0);
    Some((place, serde_json::to_string(&fields).ok()?))
}

fn from_web_page(text: &str) -> Option<String> {
    const ENDS: [&str; 6] = ["br", "/div", "/p", "/li", "/tr", "/pre"];
    let head = text.get(..text.len().min(10_000)).unwrap_or(text).to_ascii_lowercase();
    if !["<html", "<!doctype", "<pre", "<body"].iter().any(|tag| head.contains(tag)) {
        return None;
    }
    let mut out = String::with_capacity(text.len());
    let mut parts = text.split('<');
    out.push_str(&decoded(parts.next().unwrap_or_default()));
    for part in parts {
        let (tag, rest) = part.split_once('>').unwrap_or((part, ""));
        let name = tag.split(|c: char| !c.is_alphanumeric() && c != '/').next().unwrap_or_default();
        if ENDS.iter().any(|end| end.eq_ignore_ascii_case(name)) {
            out.push(SEPARATOR);
        }
        out.extend(tag.matches('\n'));
        out.push_str(&decoded(rest));
    }
    Some(out)
}

/// The text without the names that HTML has for some characters.
fn decoded(text: &str) -> Cow<'_, str> {
    const NAMES: [(&str, &str); 10] = [
        ("&quot;", "\""),
        ("&#34;", "\""),
        ("&#39;", "'"),
        ("&#x27;", "'"),
        ("&apos;", "'"),
        ("&nbsp;", " "),
        ("&#160;", " "),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"), // The last one, because it can be part of the others.
    ];
    let mut text = Cow::Borrowed(text);
    for (name, character) in NAMES {
        if text.contains(name) {
            text = Cow::Owned(text.replace(name, character));
        }
    }
    text
}

/// A terminal breaks long lines, and their second part has no time. This joins them again.
fn from_terminal(text: &str) -> Option<String> {
    const WIDTHS: std::ops::RangeInclusive<usize> = 40..=250;
    const TIME_WITHIN: usize = 60;
    let width = text.lines().map(str::len).max().filter(|width| WIDTHS.contains(width))?;
    let has_time = |line: &str| {
        let end = line.char_indices().nth(TIME_WITHIN).map_or(line.len(), |(place, _)| place);
        time::find(&line[..end]).is_some()
    };
    if !has_time(text.trim_start().lines().next()?) {
        return None;
    }
    // Tools break at slightly different places.
    let is_own = |line: &str| [PREFIX, "-- "].iter().any(|start| line.starts_with(start)) || has_time(line);
    let is_json = |line: &str| line.starts_with("{\"") && line.ends_with('}');
    let is_part = |line: &str| !line.trim().is_empty() && !is_own(line) && !is_json(line);
    let continues = |before: &str, line: &str| before.len() * 10 >= width * 9 && is_part(line);
    if !text.lines().zip(text.lines().skip(1)).any(|(before, line)| continues(before, line)) {
        return None;
    }
    let mut out = String::new();
    let mut breaks = 0;
    let mut before = None;
    for line in text.lines() {
        match before.replace(line) {
            Some(before) if continues(before, line) => breaks += 1,
            Some(_) => {
                out.extend(std::iter::repeat_n('\n', breaks + 1));
                breaks = 0;
            }
            None => {}
        }
        out.push_str(line);
    }
    Some(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unpacked(text: &str) -> Vec<(u32, String)> {
        lines(&unpack(text).text).map(|(number, line)| (number, line.to_owned())).collect()
    }

    #[test]
    fn a_document_can_contain_log_lines() {
        let text = "[\n {\n  \"line\": \"one\",\n  \"fields\": {\"log\": \"x\"}\n },\n {\"line\": \"two\"}, {\"line\": \"three\"}\n]";
        let lines = unpacked(text);
        let numbers: Vec<u32> = lines.iter().map(|(number, _)| *number).collect();
        assert_eq!(numbers, [3, 6, 6]);
        assert!(lines[0].1.contains("one") && lines[2].1.contains("three"), "{lines:?}");
        let nested = r#"{"hits":{"hits":[{"_source":{"message":"one"}},{"_source":{"message":"tw"#;
        assert_eq!(unpacked(nested), [(1, r#"{"message":"one"}"#.to_owned())]);
    }

    #[test]
    fn one_document_in_each_line_stays_as_it_is() {
        let text = "{\"msg\":\"one\"}\n{\"msg\":\"two\"}";
        assert!(matches!(unpack(text).text, Cow::Borrowed(_)));
    }

    #[test]
    fn a_web_page_is_read_without_its_tags() {
        let text = "<html>\n<pre class=\"a\n b\">x &quot;one&quot; -&gt; &amp;lt;<br>two\nthree</pre>";
        let lines = unpacked(text);
        let lines: Vec<(u32, &str)> = lines.iter().map(|(number, line)| (*number, line.as_str())).collect();
        assert_eq!(lines, [(3, "x \"one\" -> &lt;"), (3, "two"), (4, "three")]);
    }

    #[test]
    fn lines_that_a_terminal_has_broken_are_joined() {
        let text =
            "2021-09-11 14:44:52 raft: a1b2 became lea\nder at term 3\n2021-09-11 14:44:53 short\nnext\n";
        let lines = unpacked(text);
        assert_eq!(lines[0], (1, "2021-09-11 14:44:52 raft: a1b2 became leader at term 3".to_owned()));
        assert_eq!(lines[1..].iter().map(|(number, _)| *number).collect::<Vec<_>>(), [3, 4]);
    }
}
