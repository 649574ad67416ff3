//! Turns a text into a grid: lines with their cells. Nothing here knows which row or column is a log.

use recraft_scenario::typed;

use super::left_out::LeftOut;
use super::markup::{ESCAPED_BAR, is_rule, without_markup};
use super::name::Shape;
use super::reading::Reading;
use super::words::{
    can_be_name, is_number, looks_like_term, means, means_empty, means_log, means_state, words,
};
use super::{Unreadable, decimals, packed, plain};

/// What stands between the cells of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Separator {
    /// A bar, a line of a drawn box, or the `&` of LaTeX.
    Border,
    Tab,
    /// A comma or a semicolon.
    Comma,
    Blanks,
}

impl Separator {
    /// Commas and blanks also stand between the entries inside a cell.
    pub(crate) const fn is_certain(self) -> bool {
        matches!(self, Self::Border | Self::Tab)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Line {
    /// Counted from 1.
    pub(crate) number: usize,
    /// The line as the user knows it.
    pub(crate) written: String,
    /// The line in the form that `row_reader` reads.
    pub(crate) text: String,
    pub(crate) cells: Vec<String>,
    pub(crate) separator: Separator,
    /// Whether a rule sets it apart from the lines below it, as in Markdown.
    pub(crate) is_heading: bool,
    pub(crate) left_out: LeftOut,
}

impl Line {
    /// A line that the lab has put together.
    pub(crate) fn made(number: usize, text: String) -> Self {
        let written = text.clone();
        Self {
            number,
            written,
            text,
            cells: Vec::new(),
            separator: Separator::Blanks,
            is_heading: false,
            left_out: LeftOut::default(),
        }
    }

    /// Whether it has further cells, and all of them are empty.
    pub(crate) fn has_only_first_cell(&self) -> bool {
        self.cells.len() > 1 && self.cells[1..].iter().all(String::is_empty)
    }

    pub(crate) fn refuse(&self, what: String) -> Unreadable {
        Unreadable::new(self.number, &self.written, what, None)
    }

    pub(crate) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }
}

/// The lines that are not empty, and not only drawn.
pub(crate) fn lines(text: &str, readings: &mut Vec<Reading>) -> Vec<Line> {
    let written = typed::lines(text);
    let mut bare: Vec<String> = written.iter().map(|line| without_markup(line)).collect();
    remove_dashes_of_list(&mut bare);
    decimals::to_integers(&mut bare, readings);
    if let Some(items) = packed::items(&bare) {
        return items;
    }
    let has_borders = bars_are_borders(&bare, readings);
    let mut lines: Vec<Line> = Vec::new();
    for (place, line) in bare.iter().enumerate() {
        if is_rule(line) {
            if let Some(above) = lines.last_mut() {
                above.is_heading = true;
            }
        } else if !line.trim().is_empty() {
            lines.push(split(line, place + 1, written[place], has_borders));
        }
    }
    // Boxes have a rule below each line.
    for place in 1..lines.len() {
        lines[place - 1].is_heading &= !lines[place].is_heading;
    }
    remove_margin(&mut lines, Separator::Border);
    remove_margin(&mut lines, Separator::Tab);
    let has_names = lines.iter().any(|line| line.separator != Separator::Blanks && is_label(line.cell(0)));
    for (place, line) in lines.iter_mut().enumerate() {
        // Among rows with names, or as the first row, a row of empty cells is only space.
        if place > 0 && !has_names && line.has_only_first_cell() && line.cell(0).is_empty() {
            line.text = "-".into();
        } else if line.separator.is_certain() || line.cells.iter().skip(1).all(String::is_empty) {
            line.text = joined(line);
        }
    }
    packed::one_log_in_each(lines)
}

/// A dash means “no entry”, unless several lines have it as their bullet, or after their name.
fn remove_dashes_of_list(lines: &mut [String]) {
    let without_dash = |line: &str| {
        let plain = plain(line);
        let (before, rest) = plain.split_once("- ")?;
        let is_in_place = match words(before)[..] {
            [] => before.trim().is_empty(),
            _ => !before.contains([':', '|', '&', ',']) && !line.contains('\t') && is_name(before),
        };
        let only_dashes_follow = rest.chars().all(|c| c == '-' || c == ' ');
        if is_in_place && !only_dashes_follow { Some(format!("{before}{rest}")) } else { None }
    };
    let is_named = |line: &&String| line.split_whitespace().next().is_some_and(is_name);
    let with_dash = lines.iter().filter(|line| without_dash(line).is_some()).count();
    let named_without = lines.iter().filter(is_named).any(|line| without_dash(line).is_none());
    for line in lines {
        let Some(rest) = without_dash(line) else { continue };
        let is_bullet = plain(line).trim_start().starts_with('-');
        let is_before_name = is_bullet && rest.trim_start().starts_with(char::is_alphabetic);
        if is_before_name || (with_dash > 1 && (is_bullet || !named_without)) {
            *line = rest;
        }
    }
}

/// A bar can also end the committed entries. Then a line has only one, besides one after its name.
fn bars_are_borders(lines: &[String], readings: &mut Vec<Reading>) -> bool {
    let bars = |line: &str| line.matches('|').count();
    let is_framed = |line: &String| line.trim_start().starts_with('|') && bars(line) > 1;
    let is_ruled = |line: &String| is_rule(line) && line.contains(['|', '+', '┼']);
    if lines.iter().any(|line| is_framed(line) || is_ruled(line)) {
        return true;
    }
    let with_bars: Vec<&String> = lines.iter().filter(|line| bars(line) > 0).collect();
    if with_bars.len() < 2 || with_bars.iter().all(|line| bars(line) == 1) {
        return false;
    }
    let has_titles = !with_bars[0].contains(|c: char| c.is_ascii_digit());
    let has_single_entries = |line: &&String| {
        let entries = line.split_once(':').map_or(line.as_str(), |(_name, entries)| entries);
        entries.split('|').all(|cell| numbers_in(cell) <= 1)
    };
    if has_titles {
        return true;
    }
    if with_bars.iter().all(has_single_entries) {
        readings.push(Reading::Borders);
        return true;
    }
    false
}

pub(crate) fn numbers_in(cell: &str) -> usize {
    words(cell).iter().filter(|word| is_number(word.text)).count()
}

fn split(line: &str, number: usize, written: &str, has_borders: bool) -> Line {
    let (separator, cells): (Separator, Vec<&str>) = if has_borders && line.contains('|') {
        (Separator::Border, line.split('|').collect())
    } else if line.contains('&') {
        (Separator::Border, line.split('&').collect())
    } else if line.contains('\t') {
        (Separator::Tab, line.split('\t').collect())
    } else if let cells @ [_, _, ..] = &cells_of_csv(line)[..] {
        (Separator::Comma, cells.to_vec())
    } else {
        (Separator::Blanks, line.split("  ").filter(|cell| !cell.trim().is_empty()).collect())
    };
    let clean = |text: &str| plain(text).replace(ESCAPED_BAR, "|").trim().to_owned();
    let cells = cells.into_iter().map(|cell| clean(cell).trim_matches('"').to_owned()).collect();
    Line { written: written.into(), cells, separator, ..Line::made(number, clean(line)) }
}

/// Commas in quotation marks or in brackets are inside a cell.
pub(crate) fn cells_of_csv(line: &str) -> Vec<&str> {
    let separator = if line.trim_end().trim_end_matches(';').contains(';') { ';' } else { ',' };
    let mut cells = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    let mut is_quoted = false;
    for (at, c) in line.char_indices() {
        match c {
            '"' => is_quoted = !is_quoted,
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            c if c == separator && depth == 0 && !is_quoted => {
                cells.push(&line[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    cells.push(&line[start..]);
    cells
}

/// A first column that is empty in all lines is the frame of the table, or its indentation.
fn remove_margin(lines: &mut [Line], separator: Separator) {
    let is_in_table = |line: &Line| line.separator == separator;
    // The only such line has the indexes, and its first cell is above the names.
    let is_table =
        separator == Separator::Border || lines.iter().filter(|line| is_in_table(line)).count() > 1;
    if is_table && lines.iter().filter(|line| is_in_table(line)).all(|line| line.cell(0).is_empty()) {
        for line in lines.iter_mut().filter(|line| is_in_table(line)) {
            line.cells.remove(0);
        }
    }
}

/// Whether this text is one name with a number or a letter: `S1`, `Server 1` or `(a)`.
pub(crate) fn is_name(text: &str) -> bool {
    is_label(text) && Shape::of(text.trim().trim_end_matches(':')).is_counted()
}

/// Whether this text, alone in its row, can be a node: `S3`, `carol` or `Mary Ann`. A longer one is a title.
pub(crate) fn can_name_empty_log(text: &str) -> bool {
    let words = words(text);
    let is_title = means(text, means_state) || words.iter().any(|word| word.means(means_log));
    is_name(text) || (is_label(text) && words.len() <= 2 && !is_title)
}

/// Whether this cell begins with a word, and has no entries. In `Node 1`, the number belongs to the word.
pub(crate) fn is_label(cell: &str) -> bool {
    let words = words(cell);
    let Some((first, rest)) = words.split_first() else { return false };
    if !can_be_name(first.text) || first.is_command() || first.means(means_empty) {
        return false;
    }
    match rest {
        [second] if is_number(second.text) => !first.ends_name() && !Shape::of(first.text).is_counted(),
        _ => rest.iter().all(|word| word.is_enclosed || !is_number(word.text)),
    }
}

/// The cells as one line. An empty cell in the place of an entry becomes a dash.
fn joined(line: &Line) -> String {
    let first = line.cell(0);
    if line.cells.len() < 2 {
        return line.text.replace('|', if line.separator == Separator::Border { " " } else { "|" });
    }
    if line.has_only_first_cell() {
        return if can_name_empty_log(first) { format!("{first}: -") } else { first.to_owned() };
    }
    let mut text = first.to_owned();
    if is_label(first) && !looks_like_term(first) {
        text.push(':');
    }
    // Several tabs after a name only move the entries to the right.
    let mut has_begun = (line.separator == Separator::Border && is_label(first))
        || (!is_label(first) && numbers_in(first) > 0);
    for cell in &line.cells[1..] {
        text.push(' ');
        text.push_str(if cell.is_empty() && has_begun { "-" } else { cell });
        has_begun |= numbers_in(cell) > 0;
    }
    text
}
