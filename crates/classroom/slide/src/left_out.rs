//! Checks the words that the lab leaves out of a log. If they can be its commands, its terms or its commit index, they can change
//! the verdict, so the user gets a question.

use std::collections::BTreeMap;

use recraft_i18n::t;
use recraft_protocol::machine::Operation;
use recraft_protocol::table::Table;
use recraft_protocol::types::Index;
use recraft_scenario::typed;

use super::markup::comment_start;
use super::row::{Part, Row, indexes_or_terms};
use super::words::{
    Word, is_number, means, means_command, means_committed, means_empty, means_not_now, means_state,
    mentions_variable, names_variable, words,
};
use super::{Unreadable, remark, shortened};

/// A word with at most so many bytes, such as `B` or `add`, is more likely a command than a part of a sentence.
const COMMAND_MAX: usize = 3;

/// What a log loses before its row is read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LeftOut {
    /// The unknown command of each pair, or an empty string.
    pub(crate) of_pairs: Vec<String>,
    /// The cells of the unknown columns. A title such as `Commands` comes before its cell.
    pub(crate) cells: String,
    /// The cells of columns such as `commitIndex`, each after its title.
    pub(crate) state: String,
}

/// A log, with one word for each entry.
type Described<'a> = (&'a Row, Vec<String>);

pub(crate) fn check(rows: &[Row]) -> Result<(), Unreadable> {
    let logs = || rows.iter().enumerate().filter(|(_, row)| row.part == Part::Log);
    let unused = |place: usize| rows.get(place).filter(|row| matches!(row.part, Part::LeftOut | Part::Text));

    // If each log is 1, 2, 3 and so on, and loses one word or number for each entry, the lab has probably read the indexes.
    let is_index_list = |(place, row): (usize, &Row)| {
        let entries = row.stage.log.len();
        let counts = row.stage.log.iter().zip(1..).all(|(entry, index)| entry.term == index);
        let loses_row = unused(place + 1)
            .is_some_and(|below| below.part == Part::LeftOut && below.stage.log.len() == entries);
        let loses_remark =
            !remark::has_sign(&row.written) && words(&row.remark_after_entries).len() == entries;
        let loses_cells = remark::lists_terms(&row.left_out.cells, row);
        counts && row.labelled_terms == 0 && (entries < 2 || loses_row || loses_remark || loses_cells)
    };
    if let Some((_, first)) = logs().find(|(_, row)| row.stage.log.len() > 1)
        && logs().all(is_index_list)
    {
        return Err(first.refuse(indexes_or_terms()));
    }

    check_keys(&logs().map(|(_, row)| row).collect::<Vec<_>>())?;
    check_commands(&logs().map(|(_, row)| (row, words_of_entries(row))).collect::<Vec<_>>())?;
    let above = |place: usize| unused(place.checked_sub(1)?);
    let lines_are_above = logs().next().is_some_and(|(first, _)| above(first).is_some())
        && logs().next_back().is_some_and(|(last, _)| unused(last + 1).is_none());
    let line_beside = |place: usize| if lines_are_above { above(place) } else { unused(place + 1) };
    let texts: [Vec<(&Row, &str)>; 3] = [
        logs().map(|(_, row)| (row, row.remark_after_entries.as_str())).collect(),
        logs().map(|(_, row)| (row, row.left_out.cells.as_str())).collect(),
        logs().filter_map(|(place, row)| Some((row, line_beside(place)?.written.as_str()))).collect(),
    ];
    texts.iter().try_for_each(|texts| check_commands(&one_for_each_entry(texts)))
}

/// The logs whose text has one word for each entry. There are none if the numbers of words can match by chance.
fn one_for_each_entry<'a>(texts: &[(&'a Row, &str)]) -> Vec<Described<'a>> {
    let mut logs: Vec<Described<'a>> = Vec::new();
    let mut has_title = false;
    for &(row, text) in texts {
        let mut words = words(text);
        has_title |= words.iter().any(|word| word.means(means_command));
        words.retain(|word| {
            word.text.contains(char::is_alphanumeric)
                && !word.means(means_empty)
                && !word.means(means_command)
        });
        if !words.is_empty() && words.len() == row.stage.log.len() {
            let written = |word: &Word<'_>| {
                word.operation().as_ref().and_then(text_of).unwrap_or_else(|| word.text.into())
            };
            logs.push((row, words.iter().map(written).collect()));
        }
    }
    let has_list = logs.iter().any(|(_, words)| words.len() > 1);
    let are_short = logs.iter().flat_map(|(_, words)| words).all(|word| is_short(word));
    let begin_alike = logs.windows(2).all(|two| two[0].1[0] == two[1].1[0]);
    let lengths_differ = logs.windows(2).any(|two| two[0].1.len() != two[1].1.len());
    if has_title || (has_list && are_short) || (begin_alike && lengths_differ) { logs } else { Vec::new() }
}

fn is_short(word: &str) -> bool {
    word.len() <= COMMAND_MAX || word.contains('←')
}

fn text_of(operation: &Operation) -> Option<String> {
    match operation {
        Operation::Put { key, value } => Some(format!("{key}←{value}")),
        Operation::Get { key } => Some(format!("get({key})")),
        _ => None,
    }
}

/// The unknown command of each pair. A short remark, as in `1 1 (B)`, belongs to the last entry.
fn words_of_entries(row: &Row) -> Vec<String> {
    let mut words = row.left_out.of_pairs.clone();
    words.resize(row.stage.log.len(), String::new());
    if let Some(last) = words.last_mut()
        && last.is_empty()
        && is_short(&row.remark_after_entries)
        && !row.remark_after_entries.contains(' ')
        && !means(&row.remark_after_entries, means_not_now)
    {
        last.clone_from(&row.remark_after_entries);
    }
    words
}

/// Entries with the same index and term must have the same command. Two known commands are left to the verdict.
fn check_commands(logs: &[Described<'_>]) -> Result<(), Unreadable> {
    let mut seen = Table::default();
    for (row, words) in logs {
        for (place, (entry, word)) in row.stage.log.iter().zip(words).enumerate() {
            let is_known = word.is_empty();
            let command =
                if is_known { entry.operation.as_ref().and_then(text_of) } else { Some(word.clone()) };
            let Some(command) = command else { continue };
            let Some((first, is_first_known)) = seen.get(&(place, entry.term)).cloned() else {
                seen.insert((place, entry.term), (command, is_known));
                continue;
            };
            if first.replace(' ', "") != command.replace(' ', "") && !(is_known && is_first_known) {
                return Err(row.refuse(t!(
                    "Are “{one}” and “{other}” commands? Then these logs cannot exist: entries with the same index and term have the same command. Otherwise, remove these words.",
                    one = shortened(&first),
                    other = shortened(&command)
                )));
            }
        }
    }
    Ok(())
}

/// The highest index that the words which this row loses can call committed, or 0. The row must count from index 1.
pub(crate) fn highest_commit(row: &Row, counts_from_zero: bool) -> Index {
    let entries = row.stage.log.len() as Index;
    let in_clause = |clause: &str| {
        let words = words(clause);
        let mut until_denial = words.iter().take_while(|word| !word.means(means_not_now));
        let place = until_denial.position(|word| word.means(means_committed))?;
        // In “2 is committed”, the number can also be a term.
        let number = words[place + 1..].iter().find(|word| !word.text.eq_ignore_ascii_case("index"));
        match number.filter(|word| is_number(word.text)) {
            Some(word) => Some(word.text.parse().unwrap_or(entries).saturating_add(counts_from_zero.into())),
            None => Some(entries),
        }
    };
    let LeftOut { of_pairs, cells, state } = &row.left_out;
    let hidden = entries.saturating_sub(of_pairs.len() as Index);
    let in_pairs =
        of_pairs.iter().zip(hidden + 1..).filter_map(|(words, index)| in_clause(words).and(Some(index)));
    let texts = [&row.remark_after_entries, &row.remarks.join(" "), cells, state];
    let in_texts = texts.iter().flat_map(|text| text.split(',')).filter_map(in_clause);
    in_pairs.chain(in_texts).max().unwrap_or(0).min(entries)
}

/// The highest commit index that each log can have, according to the lines with a title such as `commitIndex`. A line needs one
/// number for each log that it names. Without names, a title needs one for each log, in one line or in several. A single number
/// goes to the most up-to-date log, because that contains every committed entry. Any other number can belong to any log.
pub(crate) fn commit_indexes(text: &str, logs: &[Row]) -> Vec<Index> {
    let names: Vec<Vec<String>> = logs.iter().map(|log| lowercase_words(&log.name)).collect();
    let mut lines = Vec::new();
    let mut unnamed: BTreeMap<String, CommitLine> = BTreeMap::new();
    for (text, number) in typed::lines(text).into_iter().zip(1..) {
        let text = &text[..comment_start(text).unwrap_or(text.len())];
        let is_log = logs.iter().any(|log| log.line == number && log.written.trim() == text.trim());
        match CommitLine::read(text, &names) {
            Some(_) if is_log => {}
            Some(line) if line.owners.is_empty() => {
                let joined = unnamed.entry(line.title).or_default();
                joined.numbers.extend(line.numbers);
                joined.has_unknown_owner |= line.has_unknown_owner;
            }
            Some(line) => lines.push(line),
            None => {}
        }
    }
    let recency = |log: &Row| (log.stage.log.last().map(|entry| entry.term), log.stage.log.len());
    for mut line in unnamed.into_values() {
        if line.numbers.len() == 1 && !line.has_unknown_owner {
            line.owners.extend((0..logs.len()).max_by_key(|&log| recency(&logs[log])));
        } else {
            line.owners.extend(0..logs.len());
        }
        lines.push(line);
    }
    let mut indexes = vec![0; logs.len()];
    for CommitLine { owners, numbers, .. } in lines {
        if owners.len() == numbers.len() {
            for (log, number) in owners.into_iter().zip(numbers) {
                indexes[log] = indexes[log].max(number);
            }
        } else if let Some(&highest) = numbers.iter().max() {
            for index in &mut indexes {
                *index = highest.max(*index);
            }
        }
    }
    indexes
}

/// A line such as `commitIndex: 3 2`, `commitIndex: S1=3, S2=2` or `S1.commitIndex = 3`. Its punctuation does not matter.
#[derive(Default)]
struct CommitLine {
    /// The words before the numbers, without the names.
    title: String,
    /// The logs that it names.
    owners: Vec<usize>,
    numbers: Vec<Index>,
    /// Whether it has a dash for some log, or a name such as `S3` that no log has.
    has_unknown_owner: bool,
}

impl CommitLine {
    fn read(text: &str, names: &[Vec<String>]) -> Option<Self> {
        let words = lowercase_words(text);
        let mut line =
            Self { has_unknown_owner: text.split([' ', '\t', ',']).any(means_empty), ..Self::default() };
        let mut title = Vec::new();
        // A number at the beginning counts the lines.
        let mut rest = &words[usize::from(is_number(words.first()?))..];
        while let Some(word) = rest.first() {
            let mut length = 1;
            if let Ok(number) = word.parse() {
                line.numbers.push(number);
            } else if let Some(log) = names.iter().position(|name| !name.is_empty() && rest.starts_with(name))
            {
                line.owners.push(log);
                length = names[log].len();
            } else if word.is_ascii() && word.ends_with(|c: char| c.is_ascii_digit()) {
                line.has_unknown_owner = true;
            } else if line.numbers.is_empty() {
                title.push(word.as_str());
            }
            rest = &rest[length..];
        }
        line.title = title.join(" ");
        let has_meaning = |meaning| title.iter().any(|word| means(word, meaning));
        let has_variable = names_variable(&line.title) || mentions_variable(&line.title);
        let is_title = has_variable && has_meaning(means_committed) && !has_meaning(means_not_now);
        if is_title && !text.contains(['?', '？']) { Some(line) } else { None }
    }
}

fn lowercase_words(text: &str) -> Vec<String> {
    text.split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

pub(crate) fn which_are_committed() -> String {
    t!("Which entries are committed? Put a bar after the last one, as in 1 1 | 2, and remove the words about it.").into()
}

/// The key in brackets that follow a log after a space, as in `1 1 2 (role=leader)`. They are read as a write of the last entry.
fn key_after_log(row: &Row) -> Option<String> {
    let Some(Operation::Put { key, .. }) = &row.stage.log.last()?.operation else { return None };
    let key = key.to_string();
    let (before, _) = row.written.rsplit_once(&key)?;
    // A full-width bracket includes its space.
    let before = before.trim_end();
    if before.ends_with(" (") || before.ends_with('（') { Some(key) } else { None }
}

/// Brackets that are read as a write can describe the node instead. They do if the key is a variable of Raft. After a log, they
/// may if the key is a word such as `role`, or one that only the last entry of every log has.
fn check_keys(logs: &[&Row]) -> Result<(), Unreadable> {
    let keys: Vec<Option<String>> = logs.iter().map(|row| key_after_log(row)).collect();
    let writes = logs.iter().flat_map(|row| &row.stage.log).filter(|entry| entry.operation.is_some()).count();
    let follows_every_log = keys.len() > 1 && keys.len() == writes && keys.iter().all(|key| *key == keys[0]);
    for (row, key) in logs.iter().zip(keys) {
        row.stage
            .log
            .iter()
            .filter_map(|entry| entry.operation.as_ref())
            .try_for_each(|write| check_write(row, write))?;
        let Some(key) = key else { continue };
        let is_state = means(&key, means_state) || key.eq_ignore_ascii_case("status");
        if is_state || (follows_every_log && key.chars().count() > 1) {
            return Err(row.refuse(t!(
                "Does the last entry write the key “{key}”? Then remove the space before the bracket. Otherwise, put a # before it.",
                key
            )));
        }
    }
    Ok(())
}

fn check_write(row: &Row, operation: &Operation) -> Result<(), Unreadable> {
    let Operation::Put { key, value } = operation else { return Ok(()) };
    let key = key.to_string();
    if means(&key, means_committed) {
        return if is_number(&value.to_string()) { Err(row.refuse(which_are_committed())) } else { Ok(()) };
    }
    if names_variable(&key) {
        return Err(row.refuse(t!("“{key}” is a variable of a node, not a key. Put a # before it.", key)));
    }
    Ok(())
}
