//! Says what each row is. The logs of a slide look alike, so the lab compares the rows, and needs no list of headings.
//!
//! The rows whose names have the most common [`Shape`] are the *family*. A row outside the family is never a node without a
//! [`Reading`]. Rows that only name a role, such as the leader of Figure 7, fit every family.

use recraft_i18n::t;
use recraft_sim::stage::StagedEntry;

use super::name::Shape;
use super::reading::{Place, Reading};
use super::row::{Part, Row};
use super::row_reader::one_line_for_each_node;
use super::words::{
    means, means_log, means_names, means_node, means_role, means_state, mentions_variable, names_variable,
};
use super::{NODES_MAX, Unreadable, shortened};

/// Without any names, a first row that counts from 1 has the indexes if it has at least so many numbers.
const LEAST_INDEXES: usize = 4;

pub(crate) fn assign_parts(rows: &mut [Row]) -> Result<Vec<Reading>, Unreadable> {
    let parts = first_parts(rows);
    for (row, part) in rows.iter_mut().zip(parts) {
        row.part = part;
    }
    check_indexes(rows)?;
    let family = family(rows);
    let has_plain_log =
        rows.iter().any(|row| row.part == Part::Log && !row.shape().is_words() && !only_has_role(row));
    let is_word_with_colon =
        |row: &&Row| row.part != Part::LeftOut && row.shape() == Shape::Word && row.has_colon;
    let has_words_with_colons = rows.iter().filter(is_word_with_colon).count() > 1;
    for row in rows.iter_mut().filter(|row| row.part == Part::Log && !row.says_log) {
        let is_stranger = match &family {
            Some(family) if family.is_counted() && assigns_to_array(row) => !fits(row, family),
            _ if is_meant_as_log(row, family.as_ref()) => false,
            // `Question 3` looks like `bob: 3`, but for the colon.
            Some(Shape::Word) if has_words_with_colons && row.shape() == Shape::Word => {
                !row.has_colon && row.stage.log.len() == 1
            }
            Some(family) => !fits(row, family),
            None => has_plain_log && row.shape().is_words(),
        };
        if is_stranger {
            row.part = if row.check().is_ok() || could_be_indexes(row) { Part::LeftOut } else { Part::Text };
        }
    }
    let is_odd_log = |row: &Row| row.part == Part::Log && family != Some(row.shape());
    if let Some(row) = rows.iter().find(|row| is_odd_log(row) && lists_several_nodes(row)) {
        return Err(row.refuse(one_line_for_each_node()));
    }
    let is_guess = find_indexes(rows);
    if !rows.iter().any(|row| row.part == Part::Log)
        && let Some(first) = rows.iter().find(|row| row.part != Part::Indexes)
    {
        first.check()?;
    }
    Ok(readings(rows, family.as_ref(), is_guess))
}

/// The part of each row before the family is known.
fn first_parts(rows: &[Row]) -> Vec<Part> {
    let named_logs: Vec<&Row> = rows.iter().filter(|row| row.has_log() && !row.name.is_empty()).collect();
    let has_variable = |row: &Row| names_variable(&row.name) || mentions_variable(&row.name);
    // `commitIndex = 3` is no log. But `S3 committed: 1` is one if longer logs have such names.
    let longer = rows.iter().filter(|row| has_variable(row) && row.stage.log.len() > 1);
    let shapes_with_variables: Vec<Shape> = longer.map(Row::shape).take(NODES_MAX).collect();
    let part = |row: &Row| {
        let is_one_value = row.stage.log.len() == 1 && !row.says_log;
        let is_variable = is_one_value && has_variable(row) && !shapes_with_variables.contains(&row.shape());
        // `Leader: S1` is only about a node whose log is in another row.
        let is_remark =
            !row.has_log() && row.flaw.is_none() && named_logs.iter().any(|log| log.name == row.name);
        if is_remark || is_variable {
            Part::Text
        } else if is_one_value && is_value_of_node(row, &named_logs) {
            Part::LeftOut
        } else {
            part_by_itself(row)
        }
    };
    rows.iter().map(part).collect()
}

/// Whether the only number of this row is about a node whose log is in another row, as in `timeout S1: 150`.
fn is_value_of_node(row: &Row, named_logs: &[&Row]) -> bool {
    if row.says_follower {
        return false;
    }
    // `S3 [voted S1]: 1` has a name of its own.
    let begins_with_name = row.name.split(' ').next().is_some_and(|word| Shape::of(word).is_counted());
    named_logs.iter().any(|log| {
        if row.name.eq_ignore_ascii_case(&log.name) {
            // The word “term” does not become a part of the name.
            return row.says_terms && !log.says_terms;
        }
        let has_title = row.name.strip_suffix(&log.name).is_some_and(|title| title.ends_with(' '));
        // `backup db` can be another node than `db`.
        has_title && !begins_with_name && log.shape().is_counted()
    })
}

/// Whether the row begins like `next[S1] =`. `log[S1] =` and `leader[S1] =` begin a log.
fn assigns_to_array(row: &Row) -> bool {
    let Some((label, _)) = row.written.split_once('=') else { return false };
    let Some((array, _)) = label.trim().split_once('[') else { return false };
    let is_variable =
        array.len() > 1 && array.starts_with(char::is_lowercase) && array.chars().all(char::is_alphabetic);
    let begins_log = means(array, means_log) || means(array, means_node) || means(array, means_role);
    is_variable && !begins_log && label.trim_end().ends_with(']')
}

/// Whether the row gives one log to several nodes, as `S1, S2: 1 1` and `A and B: 1 1` do.
fn lists_several_nodes(row: &Row) -> bool {
    let Some((label, _)) = row.written.split_once([':', '=']) else { return false };
    let label = label.trim_start_matches(|c: char| !c.is_alphanumeric());
    [",", "&", "/", "-", "–", " and ", " y ", "和", "、"].into_iter().any(|joiner| {
        let Some((first, rest)) = label.split_once(joiner) else { return false };
        let second = rest.split(joiner).next().unwrap_or(rest);
        let shape = Shape::of(first.trim());
        // In `A - L`, the second letter is a role.
        let is_remark = matches!(shape, Shape::Lettered(_)) && matches!(joiner, "-" | "–" | "/");
        label.starts_with(char::is_alphabetic)
            && shape.is_counted()
            && shape == Shape::of(second.trim())
            && !is_remark
    })
}

/// A row that has no entries is still meant as a log if it has a name such as `S3`. It gets an error.
fn part_by_itself(row: &Row) -> Part {
    let has_wrong_entries = row.is_bare() && row.flaw.is_some();
    if row.says_index {
        // `index 3, term 2` is about one entry.
        let mentions_entry = row.stage.log.len() == 1 && row.stage.term > 0;
        if row.stage.log.is_empty() || mentions_entry { Part::Text } else { Part::Indexes }
    } else if !row.commands.is_empty() {
        Part::Text
    } else if row.has_log() || row.shape().is_counted() || has_wrong_entries || is_misspelled_empty(row) {
        Part::Log
    } else {
        Part::Text
    }
}

/// `emtpy` has nearly the letters of `empty`.
fn is_misspelled_empty(row: &Row) -> bool {
    let word = row.name.to_lowercase();
    let shared = "empty".chars().filter(|&letter| word.contains(letter)).count();
    !row.has_log() && word.starts_with('e') && word.len() <= 6 && shared >= 4
}

/// Whether the row is written as only a log is. It stays even if it does not fit: with a note, or with its error.
fn is_meant_as_log(row: &Row, family: Option<&Shape>) -> bool {
    let is_empty_log = row.is_bare() && row.has_ended && row.stage.log.is_empty();
    let is_free_name = |shape: &Shape| matches!(shape, Shape::Word | Shape::Phrase);
    let is_among_free_names = is_free_name(&row.shape()) && family.is_some_and(is_free_name);
    let has_name = row.shape().is_counted() || (is_among_free_names && !means(&row.name, means_state));
    // `Question 3: 10 points` is a heading, but `3: 1 x 2` has a typo.
    let has_other_words = row.flaw.is_some() || !row.remark_after_entries.is_empty();
    let has_entries = row.has_log() && !row.has_blank_cells && (!has_other_words || row.stage.log.len() > 1);
    is_empty_log || is_misspelled_empty(row) || (has_name && row.has_colon && has_entries)
}

/// A slide can repeat its indexes above each log.
fn check_indexes(rows: &[Row]) -> Result<(), Unreadable> {
    let mut start = None;
    for row in rows.iter().filter(|row| row.part == Part::Indexes) {
        let first = row.stage.log[0].term;
        if !row.counts_up() || *start.get_or_insert(first) != first {
            return Err(
                row.refuse(t!("The indexes must count up by 1, from the same start for all logs.").into())
            );
        }
    }
    Ok(())
}

/// Words after the numbers, such as “log entry #”, do not matter.
fn could_be_indexes(row: &Row) -> bool {
    row.counts_up() && row.stage.log.len() + usize::from(row.number_in_name.is_some()) > 1
}

fn only_has_role(row: &Row) -> bool {
    row.name.is_empty() && (row.stage.leads || (row.is_down && row.has_label))
}

fn fits(row: &Row, family: &Shape) -> bool {
    let shape = row.shape();
    // `L` can lead `F1` and `F2`, and only a node can crash.
    let is_node = (row.stage.leads || row.is_down) && shape.is_counted();
    shape == *family || shape == Shape::Follower || only_has_role(row) || is_node
}

/// `None` if no two rows look alike. Counted names are the best sign. Otherwise, headings have fewer numbers than logs.
fn family(rows: &[Row]) -> Option<Shape> {
    struct Group {
        shape: Shape,
        rows: usize,
        entries: usize,
    }
    let likely_indexes =
        rows.iter().position(|row| row.part == Part::Log && row.is_bare() && could_be_indexes(row));
    let mut groups: Vec<Group> = Vec::new();
    for (place, row) in rows.iter().enumerate().filter(|(_, row)| row.part == Part::Log) {
        let shape = row.shape();
        let repeats_name = !row.name.is_empty() && rows[..place].iter().any(|other| other.name == row.name);
        let says_what_it_is = !shape.is_counted() && (row.says_log || (only_has_role(row) && row.has_label));
        if repeats_name || says_what_it_is || likely_indexes == Some(place) {
            continue;
        }
        let entries = row.stage.log.len() + usize::from(row.has_ended);
        match groups.iter_mut().find(|group| group.shape == shape) {
            Some(group) => {
                group.rows += 1;
                group.entries += entries;
            }
            None => groups.push(Group { shape, rows: 1, entries }),
        }
    }
    groups.retain(|group| group.rows > 1 && group.entries > 0);
    // Of equal groups, this takes the first.
    let best = groups.into_iter().rev().max_by_key(|group| (group.shape.is_counted(), group.entries))?;
    Some(best.shape)
}

/// Finds the row of indexes, if no row says that it has them. Returns whether that row looks like the logs.
fn find_indexes(rows: &mut [Row]) -> bool {
    if rows.iter().any(|row| row.part == Part::Indexes) {
        return false;
    }
    for place in 0..rows.len() {
        let row = &rows[place];
        if row.part == Part::Text || row.says_log || !could_be_indexes(row) {
            continue;
        }
        let above: Vec<&Row> = rows[..place].iter().filter(|row| row.part == Part::Log).collect();
        let below: Vec<&Row> = rows[place + 1..].iter().filter(|row| row.part == Part::Log).collect();
        let is_certain = match (&above[..], &below[..]) {
            ([], [_, ..]) => is_above_logs(row, &below),
            ([_, ..], []) => is_below_logs(row, &above),
            _ => false,
        };
        let is_long =
            below.first().is_some_and(|next| row.stage.log.len() >= LEAST_INDEXES.max(next.stage.log.len()));
        let is_ruler = row.is_bare() && row.stage.log[0].term == 1 && is_long;
        let is_likely = above.is_empty() && (is_ruler || is_header(row, &below));
        if is_certain || is_likely {
            let row = &mut rows[place];
            row.part = Part::Indexes;
            if let Some(term) = row.number_in_name.take() {
                row.stage.log.insert(0, StagedEntry { term, operation: None });
                row.name = row.name.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ').to_owned();
            }
            return !is_certain;
        }
    }
    false
}

/// Whether a row that counts up begins with a title, and not with a name. An unknown word is a title if it differs from all names
/// in its case or its alphabet: `Rechner` above `berlin` and `paris`.
fn is_header(row: &Row, logs: &[&Row]) -> bool {
    let has_all_indexes = row.stage.log[0].term <= 1 && covers(row, logs);
    if !row.shape().is_words() || row.written.contains(':') || !has_all_indexes || logs.len() < 2 {
        return false;
    }
    let is_capitalised = |row: &Row| row.name.starts_with(char::is_uppercase);
    let is_latin = |row: &Row| row.name.contains(|c: char| c.is_ascii_alphabetic());
    let differs = |log: &&Row| is_capitalised(log) != is_capitalised(row) || is_latin(log) != is_latin(row);
    // If all logs begin like this row, it is one of them.
    let agrees =
        |log: &&Row| log.stage.log.iter().zip(&row.stage.log).all(|(one, other)| one.term == other.term);
    means(&row.name, means_names) || (logs.iter().all(differs) && !logs.iter().all(agrees))
}

fn all_have_labels(logs: &[&Row]) -> bool {
    logs.iter().all(|log| !log.is_bare() || log.stage.leads) && logs.iter().any(|log| !log.is_bare())
}

fn covers(row: &Row, logs: &[&Row]) -> bool {
    logs.iter().all(|log| log.stage.log.len() <= row.stage.log.len())
}

/// `1 2 3`, `Entry 1 2 3` or `Server 1 2 3`, above logs that look different.
fn is_above_logs(row: &Row, logs: &[&Row]) -> bool {
    if row.name.is_empty() {
        return !row.says_follower && (row.part == Part::LeftOut || row.is_bare()) && all_have_labels(logs);
    }
    let shape = row.shape();
    let looks_different = logs.iter().all(|log| log.shape() != shape);
    let first = row.stage.log[0].term;
    if let Some(number) = row.number_in_name {
        let counts = number.checked_add(1) == Some(first);
        return counts && (looks_different || logs.iter().any(|log| log.name == row.name));
    }
    // `nextIndex: 4 5 6` is about the nodes.
    let is_range = first <= 1 || (shape == Shape::Word && covers(row, logs));
    row.part == Part::LeftOut && !shape.is_counted() && is_range
}

/// A shorter row is more likely the rest of a line that was too long.
fn is_below_logs(row: &Row, logs: &[&Row]) -> bool {
    row.is_bare() && row.part == Part::LeftOut && covers(row, logs)
}

fn readings(rows: &[Row], family: Option<&Shape>, is_guess: bool) -> Vec<Reading> {
    let logs = || rows.iter().filter(|row| row.part == Part::Log);
    let indexes = rows.iter().filter(|row| row.part == Part::Indexes).map(|row| row.stage.log.len()).max();
    // A single index only says where the logs begin.
    let first_longer = rows.iter().position(|row| {
        row.part == Part::Log && indexes.is_some_and(|count| count > 1 && row.stage.log.len() > count)
    });
    // Without a family, a row must look like each of the others.
    let shapes: Vec<Shape> = match family {
        Some(family) => vec![family.clone()],
        None => logs()
            .filter(|row| !only_has_role(row) && !row.says_log)
            .map(Row::shape)
            .take(NODES_MAX)
            .collect(),
    };
    let is_alone = logs().count() == 1;
    let mut readings = Vec::new();
    let mut text_lines = Vec::new();
    let mut is_first_log = true;
    for (place, row) in rows.iter().enumerate() {
        let at = Place { line: row.line, row: place, passes_indexes: first_longer == Some(place) };
        let counts_up = indexes.is_none() && row.counts_up() && row.stage.log.len() > 1;
        match row.part {
            Part::Indexes if readings.iter().any(|it| matches!(it, Reading::Indexes { .. })) => {}
            Part::Indexes => readings.push(Reading::Indexes { at, is_guess }),
            Part::LeftOut if readings.len() < NODES_MAX && row.check().is_ok() => {
                let text = shortened(row.written.trim()).replace('\t', " ");
                readings.push(Reading::LeftOut { at, text, counts_up, above: continued_line(rows, place) });
            }
            Part::LeftOut | Part::Text if text_lines.last() == Some(&row.line) => {}
            Part::LeftOut | Part::Text => text_lines.push(row.line),
            Part::Log if is_alone && !at.passes_indexes => {}
            Part::Log => {
                let fits = shapes.iter().all(|shape| fits(row, shape)) && !could_be_heading(row, family);
                let is_named_node = family.is_some_and(Shape::is_counted) && fits;
                let counts_up = counts_up && (is_first_log || !fits) && !is_named_node;
                if counts_up || !fits || at.passes_indexes {
                    readings.push(Reading::Log { at, counts_up, fits });
                }
                is_first_log = false;
            }
        }
    }
    if !text_lines.is_empty() {
        readings.push(Reading::NoLogs(text_lines));
    }
    readings
}

/// `commit: 2` looks like `alice: 1`, and so does a title in a table. Among numbered nodes, `Leader: 2` and `Down: 2, 3` can name some.
fn could_be_heading(row: &Row, family: Option<&Shape>) -> bool {
    let has_role = (only_has_role(row) && row.has_label) || row.shape() == Shape::Follower;
    let names_nodes = has_role && family.is_some_and(Shape::is_counted);
    match &row.stage.log[..] {
        [] => row.has_blank_cells && !row.shape().is_counted(),
        [_] => row.shape().is_words() || names_nodes,
        log => names_nodes && !row.stage.leads && log.is_sorted_by(|one, next| one.term < next.term),
    }
}

/// The line of the log that this row can continue.
fn continued_line(rows: &[Row], place: usize) -> Option<usize> {
    let row = &rows[place];
    let above = rows[..place].last()?;
    let terms_go_on = above.stage.log.last()?.term <= row.stage.log.first()?.term;
    let is_open = above.part == Part::Log && !above.has_ended;
    if row.is_bare() && is_open && terms_go_on { Some(above.line) } else { None }
}
