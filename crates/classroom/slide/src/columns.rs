//! Says what each column of a grid is, and writes each line again with only its name, its term and its entries.

use std::fmt::Write as _;
use std::ops::Range;

use recraft_i18n::t;
use recraft_protocol::types::Term;

use super::grid::{Line, Separator, can_name_empty_log, is_label, is_name, numbers_in};
use super::markup::without_markup;
use super::name::Shape;
use super::reading::Reading;
use super::row_reader::one_line_for_each_node;
use super::words::{
    is_number, looks_like_term, means, means_command, means_committed, means_empty, means_index, means_log,
    means_names, means_node, means_not_now, means_role, means_state, means_term, words,
};
use super::{NODES_MAX, Unreadable, pair};

/// A line of titles with single blanks between them has at most so many, besides those such as `votedFor`. A longer one is a sentence.
const TITLES_MAX: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Names,
    /// One entry of each log. An empty cell is a missing entry.
    Index,
    /// Any number of entries.
    Entries,
    /// The term of each node.
    Terms,
    /// Words such as “leader”.
    Roles,
    LeftOut,
}

pub(crate) fn arrange(lines: &mut Vec<Line>, readings: &mut Vec<Reading>) -> Result<(), Unreadable> {
    if let Some(top) = (0..lines.len()).find(|&top| names_columns(&lines[top..])) {
        readings.push(Reading::Transposed);
        return transpose(lines, top);
    }
    let with_indexes = lines.iter().position(|line| !indexes_of(line).is_empty());
    let top = with_indexes.or_else(|| lines.iter().position(has_titles));
    let (header, below) = match top {
        Some(top) => {
            let (above, below) = lines.split_at_mut(top + 1);
            (above.last_mut(), below)
        }
        None => (None, &mut lines[..]),
    };
    let mut titles = Vec::new();
    let mut indexes = Vec::new();
    if let Some(header) = &header {
        titles = cells_or_words(header);
        indexes = indexes_of(header);
        if indexes.is_empty() && is_title(&titles, means_index) && is_title(&titles, means_term) {
            return Err(header.refuse(one_line_for_each_node()));
        }
    }
    let mut body = body_of(header.as_deref(), below)?;
    let Some(columns) = columns_of(&titles, !indexes.is_empty(), &body) else { return Ok(()) };
    let mut left_out = Vec::new();
    for (place, _) in columns.iter().enumerate().filter(|(_, column)| **column == Column::LeftOut) {
        let cells: Vec<&str> = body.iter().map(|line| line.cell(place)).collect();
        left_out.push(titles.get(place).cloned().unwrap_or_else(|| cells.join(" ")));
        let title = titles.get(place).map_or("", String::as_str);
        let is_state = means(title, means_state) || means(title, means_committed);
        for line in &mut body {
            let cell = line.cell(place).to_owned();
            if means(title, means_command) {
                let _ = write!(line.left_out.cells, "{title} {cell},");
            } else if !is_state {
                let _ = write!(line.left_out.cells, "{cell},");
            } else if !cell.is_empty() && !means(&cell, means_empty) && !means(&cell, means_not_now) {
                let _ = write!(line.left_out.state, "{} {cell},", title.replace(' ', ""));
            }
        }
    }
    if !left_out.is_empty() {
        readings.push(Reading::words_left_out(&left_out.join(", ")));
    }
    for line in &mut body {
        line.text = text_of(line, &columns);
    }
    if let Some(header) = header {
        header.text =
            if indexes.is_empty() { String::new() } else { format!("index: {}", indexes.join(" ")) };
    }
    Ok(())
}

fn is_title(cells: &[String], meaning: fn(&str) -> bool) -> bool {
    cells.iter().any(|cell| means(cell, meaning))
}

/// A line without separators has one cell for each word. But `Commit index` is one title.
fn cells_or_words(line: &Line) -> Vec<String> {
    let mut cells = line.cells.clone();
    if line.separator == Separator::Blanks && cells.len() < 2 {
        cells.clear();
        for word in line.text.split_whitespace() {
            match cells.last_mut() {
                Some(last) if means(&format!("{last}{word}"), means_state) => {
                    *last = format!("{last} {word}");
                }
                _ => cells.push(word.into()),
            }
        }
    }
    while cells.last().is_some_and(String::is_empty) {
        cells.pop();
    }
    cells
}

/// The 2 of the titles `2` and `Entry 2`.
fn index_of(title: &str) -> Option<Term> {
    title.trim_start_matches(|c: char| c.is_alphabetic() || c == ' ').parse().ok()
}

/// The indexes in a line of titles. It has none if it can also be a log: then the other rows decide what it is.
fn indexes_of(line: &Line) -> Vec<String> {
    let titles = cells_or_words(line);
    let Some((corner, others)) = titles.split_first() else { return Vec::new() };
    if line.cells.len() < 2 {
        // `Server 1 2 3` and `Server 1 2 term 3` can be logs. `Server 1 2 3 term` cannot.
        let runs = others.chunk_by(|one, next| is_number(one) == is_number(next));
        let is_known = others.iter().all(|title| is_number(title) || means(title, means_state));
        if !is_known || !is_title(others, means_state) || runs.filter(|run| is_number(&run[0])).count() > 1 {
            return Vec::new();
        }
    }
    let is_corner = (corner.is_empty() && line.separator != Separator::Blanks)
        || means(corner, means_node)
        || (means(corner, means_names) && !corner.ends_with(':'))
        || means(corner, means_index);
    let is_heading = line.is_heading && line.separator.is_certain() && !is_name(corner);
    let has_role = words(&line.text).iter().any(|word| word.means(means_role));
    if !(is_corner || is_heading) || has_role {
        return Vec::new();
    }
    let indexes: Vec<Term> = titles.iter().filter_map(|title| index_of(title)).collect();
    let counts = indexes.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
    if counts && indexes.len() > 1 { indexes.iter().map(Term::to_string).collect() } else { Vec::new() }
}

/// Whether the line has only words, one above each column.
fn has_titles(line: &Line) -> bool {
    let titles = cells_or_words(line);
    let is_of_node = |cell: &String| is_name(cell) || means(cell, means_role) || means(cell, means_empty);
    if titles.len() < 2 || line.text.contains(|c: char| c.is_ascii_digit()) || titles.iter().any(is_of_node) {
        return false;
    }
    let names_log = is_title(&titles, means_log) || is_title(&titles, means_index);
    if line.cells.len() < 2 {
        let others = titles.iter().filter(|title| !means(title, means_state)).count();
        // A heading such as `Initial log state` has no title for the names or the terms.
        let names_more = is_title(&titles, means_node) || is_title(&titles, means_term);
        return others < TITLES_MAX.min(titles.len()) && names_log && names_more;
    }
    line.separator.is_certain() || names_log || is_title(&titles, means_node)
}

/// The lines that have the columns of this header. Each gets one cell for each column.
fn body_of<'a>(header: Option<&Line>, below: &'a mut [Line]) -> Result<Vec<&'a mut Line>, Unreadable> {
    let Some(header) = header else {
        return Ok(below.iter_mut().filter(|line| line.separator.is_certain()).collect());
    };
    let titles = cells_or_words(header);
    let mut body = Vec::new();
    for line in below {
        if header.separator == Separator::Blanks {
            line.cells = cells_between_blanks(header, &titles, line)?;
        } else if line.separator != header.separator {
            continue;
        }
        let first = line.cell(0);
        let begins_with_entries = !is_label(first) && numbers_in(first) > 0 && !is_number(first);
        if line.cells.len() < 2 || (begins_with_entries && !header.separator.is_certain()) {
            continue;
        }
        // Slides often name only the leader's role, and a number is no role.
        let is_for_roles =
            |title: &String| ["role", "state"].iter().any(|own| title.eq_ignore_ascii_case(own));
        if !header.separator.is_certain()
            && titles.last().is_some_and(is_for_roles)
            && line.cells.last().is_some_and(|last| is_number(last))
        {
            line.cells.push(String::new());
        }
        // Without borders, the entries of a log look like cells of their own.
        if !header.separator.is_certain()
            && line.cells.len() > titles.len()
            && let Some(log) = titles.iter().position(|title| means(title, means_log))
        {
            let last = log + line.cells.len() - titles.len();
            let entries = line.cells.drain(log..=last).collect::<Vec<_>>().join(",");
            line.cells.insert(log, entries);
        }
        body.push(line);
    }
    Ok(body)
}

/// Blanks do not show an empty cell, so a short line needs more than the order of its cells.
fn cells_between_blanks(header: &Line, titles: &[String], line: &Line) -> Result<Vec<String>, Unreadable> {
    let mut cells: Vec<String> =
        line.text.split("  ").filter(|cell| !cell.is_empty()).map(|cell| cell.trim().into()).collect();
    if cells.len() >= titles.len() || (cells.len() < 2 && is_label(&line.text)) {
        return Ok(cells);
    }
    if let Some(aligned) = aligned_cells(header, line, &cells) {
        return Ok(aligned);
    }
    let is_of_entries =
        |title: &String| index_of(title).is_some() || words(title).iter().any(|word| word.means(means_log));
    let has_only_entries = titles[1..].iter().all(|title| index_of(title).is_some());
    if has_only_entries {
        return Ok(cells);
    }
    cells = line.text.split_whitespace().map(str::to_owned).collect();
    let has_later_column = titles.iter().any(is_of_entries) && !titles.last().is_some_and(is_of_entries);
    if has_later_column && cells.len() < titles.len() && numbers_in(&line.text) > 0 {
        let what =
            t!("The lab cannot tell which cell of this line is empty. Write a dash in each empty cell.");
        return Err(line.refuse(what.into()));
    }
    Ok(cells)
}

/// One cell for each title. `None` unless each of these cells stands below exactly one title, and alone.
fn aligned_cells(header: &Line, line: &Line, cells: &[String]) -> Option<Vec<String>> {
    let titles = spans(header, &header.cells)?;
    let mut aligned = Vec::new();
    for (cell, span) in cells.iter().zip(spans(line, cells)?) {
        let is_above = |title: &Range<usize>| title.start < span.end && span.start < title.end;
        let place = titles.iter().position(is_above)?;
        if place < aligned.len() || titles.get(place + 1).is_some_and(is_above) {
            return None;
        }
        aligned.resize(place, String::new());
        aligned.push(cell.clone());
    }
    // A single cell can be a whole row with single blanks.
    if cells.len() > 1 { Some(aligned) } else { None }
}

/// Where each cell stands in its line, in characters.
fn spans(line: &Line, cells: &[String]) -> Option<Vec<Range<usize>>> {
    let text = without_markup(&line.written);
    let mut rest = text.as_str();
    let mut end = 0;
    let mut spans = Vec::new();
    for cell in cells {
        let (gap, after) = rest.split_once(cell.as_str())?;
        let start = end + gap.chars().count();
        end = start + cell.chars().count();
        spans.push(start..end);
        rest = after;
    }
    Some(spans)
}

/// `None` if nothing shows which columns have the entries. Then all of them can.
fn columns_of(titles: &[String], has_indexes: bool, body: &[&mut Line]) -> Option<Vec<Column>> {
    let width = body.iter().map(|line| line.cells.len()).max()?.max(titles.len());
    let title = |place: usize| titles.get(place).map_or("", String::as_str);
    let cells = |place: usize| body.iter().map(move |line| line.cell(place)).filter(|cell| !cell.is_empty());
    let mut log = None;
    if !has_indexes {
        // A pair in a cell looks like a log of two entries, unless its row has more of them.
        let has_pairs =
            |line: &&mut Line| line.cells.iter().filter(|cell| pair::count(cell) == 1).count() > 1;
        if titles.is_empty() && body.iter().any(has_pairs) {
            return None;
        }
        let is_list = |cell: &&str| words(cell).iter().filter(|word| word.can_be_entry()).count() > 1;
        let has_lists = |&place: &usize| {
            let lists = cells(place).filter(is_list).count();
            lists > 0 && (!titles.is_empty() || 2 * lists >= body.len())
        };
        let lists: Vec<usize> = (0..width).filter(has_lists).collect();
        let titled = (0..width).find(|&place| words(title(place)).iter().any(|word| word.means(means_log)));
        log = Some(match lists[..] {
            [only] => only,
            _ => (0..width).find(|&place| means(title(place), means_log)).or(titled)?,
        });
    }
    let mut columns = Vec::new();
    for place in 0..width {
        // The title of a log can stand above the first of its entries.
        let continues_log = !titles.is_empty() && columns.last() == Some(&Column::Entries);
        let is_untitled = title(place).is_empty() && (continues_log || (has_indexes && place > 0));
        let is_role = |cell: &str| means(cell, means_role) || means(cell, means_empty);
        let can_be_names =
            !columns.contains(&Column::Names) && are_names(&cells(place).collect::<Vec<_>>(), place);
        columns.push(if has_indexes && index_of(title(place)).is_some() {
            Column::Index
        } else if log == Some(place) || is_untitled {
            Column::Entries
        } else if means(title(place), means_term) {
            Column::Terms
        } else if cells(place).all(is_role) {
            Column::Roles
        } else if can_be_names && log == Some(0) && cells(0).all(|cell| cell.contains(": ")) {
            // The rows have their names already, so these are remarks.
            return None;
        } else if can_be_names {
            Column::Names
        } else if place == 0 && has_indexes {
            Column::Entries
        } else {
            Column::LeftOut
        });
    }
    Some(columns)
}

/// Numbers are names only in the first column, and only if they all differ.
fn are_names(cells: &[&str], place: usize) -> bool {
    let differ = cells.iter().enumerate().all(|(nth, cell)| !cells[..nth].contains(cell));
    if cells.iter().all(|cell| is_number(cell)) {
        return place == 0 && differ;
    }
    place == 0 || (differ && cells.iter().all(|cell| is_label(cell)))
}

fn text_of(line: &Line, columns: &[Column]) -> String {
    let mut label = Vec::new();
    let mut entries = Vec::new();
    let mut marks = Vec::new();
    for (place, column) in columns.iter().enumerate() {
        let cell = line.cell(place);
        match column {
            Column::Index | Column::Entries if !cell.is_empty() => entries.push(cell),
            Column::Index => entries.push("-"),
            Column::Entries if !entries.is_empty() => entries.push("-"),
            _ if cell.is_empty() || means(cell, means_empty) => {}
            Column::Names => label.push(cell.to_owned()),
            Column::Terms => marks.push(format!("(term {cell})")),
            Column::Roles => marks.push(cell.to_owned()),
            // A role can also stand among other words, such as “up” and “candidate”.
            Column::LeftOut if means(cell, means_role) => marks.push(cell.to_owned()),
            Column::Entries | Column::LeftOut => {}
        }
    }
    let name = label.concat();
    let has_no_entries = entries.iter().all(|&cell| cell == "-");
    // A title can stand in the first cell of a line.
    let is_node = can_name_empty_log(&name) || is_number(&name) || !columns.contains(&Column::Names);
    if has_no_entries && marks.is_empty() && !is_node {
        return name;
    }
    let entries = if has_no_entries { "-".to_owned() } else { entries.join(" ") };
    let colon = if name.is_empty() { "" } else { ":" };
    format!("{name}{colon} {entries} {}", marks.join(" "))
}

/// Whether the first line has the names of nodes, and the next one begins their logs.
fn names_columns(lines: &[Line]) -> bool {
    let [top, next, ..] = lines else { return false };
    let titles = cells_or_words(top);
    let begins_with_number =
        next.text.trim_start_matches([' ', '-', ',']).starts_with(|c: char| c.is_ascii_digit());
    if !begins_with_number || titles.len() < 2 || titles.len() > NODES_MAX + 2 {
        return false;
    }
    let names = &titles[usize::from(has_corner(&titles))..];
    let differ =
        names.iter().enumerate().all(|(nth, name)| !names[..nth].contains(name) || means(name, means_role));
    let is_node = |name: &String| (is_name(name) && !looks_like_term(name)) || means(name, means_role);
    let is_word =
        |name: &String| Shape::of(name) == Shape::Word && is_label(name) && !means(name, means_term);
    let has_words = top.separator.is_certain() && means(&titles[0], means_index) && names.iter().all(is_word);
    names.len() > 1 && differ && (names.iter().all(is_node) || has_words)
}

/// Whether the first title stands above the indexes.
fn has_corner(titles: &[String]) -> bool {
    titles.first().is_some_and(|first| first == "i" || !(is_name(first) || means(first, means_role)))
}

/// Replaces the table at this line by one line for each of its columns.
fn transpose(lines: &mut Vec<Line>, top: usize) -> Result<(), Unreadable> {
    let header = lines[top].clone();
    let mut titles = cells_or_words(&header);
    if has_corner(&titles) {
        titles[0] = "index".into();
    }
    let mut made: Vec<String> = titles.iter().map(|title| format!("{title}:")).collect();
    let mut end = top + 1;
    while let Some(line) = lines.get(end) {
        let is_aligned = header.separator == Separator::Blanks;
        if line.separator != header.separator || is_label(line.cell(0)) {
            break;
        }
        let cells = if is_aligned {
            line.text.split_whitespace().map(str::to_owned).collect()
        } else {
            cells_or_words(line)
        };
        if cells.len() > titles.len() || (is_aligned && cells.len() < titles.len()) {
            let what = t!(
                "The lab cannot tell which node has these entries. Write a term or a dash below each name."
            );
            return Err(line.refuse(what.into()));
        }
        for (place, log) in made.iter_mut().enumerate() {
            log.push(' ');
            log.push_str(cells.get(place).map_or("-", |cell| if cell.is_empty() { "-" } else { cell }));
        }
        end += 1;
    }
    lines.splice(top..end, made.into_iter().map(|text| Line::made(header.number, text)));
    Ok(())
}
