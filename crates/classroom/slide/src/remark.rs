//! Remarks after the entries of a row: `S1: 1 3 ← has E`, `S1: 1 3 (stale)` or `S1: 1 3   S1 is leader`.
//!
//! An unknown word can also be a mistyped entry. So a remark needs a sign, brackets or a wide gap before it, unless it begins with
//! the name of its node.

use recraft_i18n::t;

use super::label;
use super::row::{Row, indexes_or_terms};
use super::row_reader::read_text;
use super::words::{
    Word, means_down, means_index, means_leader, means_log, means_not_now, means_role, means_term, words,
};

/// A longer sign comes before a shorter one with which it begins.
const SIGNS: [&str; 9] = ["←", "⟵", "⇐", "<--", "<-", "<=", "//", "-- ", "- "];
/// A remark begins at one of the first words that are not entries. The limit keeps the time linear.
const STARTS_MAX: usize = 12;

/// Whether the text after an entry begins like a remark.
pub(crate) fn can_begin(text: &str) -> bool {
    let trimmed = text.trim_start();
    let is_set_apart = text.starts_with("  ") && trimmed.starts_with(char::is_alphabetic);
    is_set_apart || after_sign(trimmed).is_some()
}

pub(crate) fn has_sign(text: &str) -> bool {
    SIGNS.iter().any(|sign| text.contains(sign))
}

fn after_sign(text: &str) -> Option<&str> {
    SIGNS.iter().find_map(|sign| text.strip_prefix(sign))
}

/// The row of a text that ends with a remark. If the text is a row of a table, `last_cell` is set apart, too.
pub(crate) fn read(text: &str, last_cell: &str) -> Option<Row> {
    let is_start = |&at: &usize| {
        let (before, rest) = text.split_at(at);
        let begins_word = before.ends_with(' ') && rest.starts_with(char::is_alphabetic);
        let begins_text = |text: &str| text.trim_start().starts_with(char::is_alphanumeric);
        let is_marked = after_sign(rest).or_else(|| rest.strip_prefix('(')).is_some_and(begins_text);
        is_marked || (begins_word && label::number(rest).is_none())
    };
    let starts = text.char_indices().map(|(at, _)| at).filter(is_start);
    starts.take(STARTS_MAX).find_map(|at| {
        let (entries, remark) = text.split_at(at);
        let row = read_text(entries)?;
        let is_set_apart = entries.ends_with("  ") || remark.trim_end_matches([' ', '-']) == last_cell;
        if !row.has_log() || row.flaw.is_some() || !is_remark(entries, remark, &row.name, is_set_apart) {
            return None;
        }
        with_remark(entries, after_sign(remark).unwrap_or(remark), &row.name)
    })
}

fn is_remark(entries: &str, remark: &str, name: &str, is_set_apart: bool) -> bool {
    let signed = after_sign(remark);
    let words = words(signed.unwrap_or(remark));
    let Some(first) = words.first() else { return false };
    let has_numbers = words.iter().any(Word::can_be_entry);
    let can_hide_entries =
        remark.contains("..") || remark.contains(['…', '⋯']) || (has_numbers && remark.contains(": "));
    if first.is_command() || can_hide_entries || first.text.trim_end_matches('.') == "etc" {
        return false;
    }
    if signed.is_some() {
        // A dash can also be a missing entry, and arrows can link the entries.
        let can_be_entry = remark.starts_with('-') || has_sign(entries);
        return !first.can_be_entry()
            || (!can_be_entry && words.get(1).is_some_and(|next| !next.can_be_entry()));
    }
    if let Some(inside) = remark.strip_prefix('(') {
        // `2(jmp)` is an entry with a command. Chinese has no space before a bracket.
        let is_apart = entries.ends_with(' ') || inside.starts_with(|c: char| !c.is_ascii());
        return is_apart && !first.can_be_entry() && inside.find(')') == Some(inside.len() - 1);
    }
    let is_sentence = words.len() > 1 && !words[..2].iter().any(Word::can_be_entry) && !remark.contains("  ");
    let is_text = is_sentence || (!has_numbers && remark.len() > 2);
    is_text && !remark.contains(':') && (is_set_apart || after_name(remark, name).is_some())
}

fn after_name<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(name.len())?;
    let is_whole = !rest.starts_with(|c: char| c.is_ascii_alphanumeric());
    if !name.is_empty() && start.eq_ignore_ascii_case(name) && is_whole { Some(rest) } else { None }
}

/// Keeps each clause that only gives the role or the term of this node, and leaves out the others. A role changes the verdict, so
/// the row gets a flaw if its role is in doubt.
fn with_remark(entries: &str, remark: &str, name: &str) -> Option<Row> {
    let remark = remark.trim().trim_end_matches(['.', '!', ' ', '-']);
    let remark = remark.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')).unwrap_or(remark);
    let mut text = entries.to_owned();
    let mut left_out = Vec::new();
    let mut is_in_doubt = false;
    for clause in remark.split([',', ';']).flat_map(|part| part.split("  ")).map(str::trim) {
        let mut words = words(after_name(clause, name).unwrap_or(clause));
        let can_have_crashed = !words.iter().any(|word| word.means(means_leader));
        words.retain(|word| !(word.means(is_filler) || (can_have_crashed && word.text == "has")));
        let says = |meaning| words.iter().any(|word| word.means(meaning));
        let plain = words.iter().map(|word| word.text).collect::<Vec<_>>().join(" ");
        let is_readable = read_text(&format!("n1: 1 {plain}"))
            .is_some_and(|row| row.flaw.is_none() && row.stage.log.len() == 1);
        if is_readable && !says(means_log) && (says(means_role) || says(means_term)) {
            text.push(' ');
            text.push_str(&plain);
        } else if !clause.is_empty() {
            let mut until_denial = words.iter().take_while(|word| !word.means(means_not_now));
            is_in_doubt |= until_denial.any(|word| word.means(hints_at_role));
            left_out.push(clause);
        }
    }
    let mut row = read_text(&text)?;
    row.remark_after_entries = left_out.join(", ");
    if is_in_doubt {
        row.flaw = Some(which_role());
    } else if lists_terms(remark, &row) {
        row.flaw = Some(indexes_or_terms());
    }
    Some(row)
}

pub(crate) fn which_role() -> String {
    t!("Is this node the leader, or is it down? Write only “leader” or “down” after its entries, or put a # before the remark.").into()
}

/// Whether the numbers of this row can be indexes whose terms are in the text, as in `1 2 3 // terms 1 1 2`.
pub(crate) fn lists_terms(text: &str, row: &Row) -> bool {
    let words = words(text);
    let says = |meaning| words.iter().any(|word| word.means(meaning));
    let log = &row.stage.log;
    let counts = log.len() > 1 && log.windows(2).all(|two| two[0].term.checked_add(1) == Some(two[1].term));
    let can_be_terms = |list: &[Word<'_>]| {
        // Words such as `e1` can be names or commands, unless one repeats.
        let are_numbers =
            list.iter().all(Word::can_be_entry) || list.windows(2).any(|two| two[0].text == two[1].text);
        are_numbers && list.len() > 1 && (says(means_term) || (list.len() == log.len() && !says(means_index)))
    };
    let ends_list =
        |word: &Word<'_>| !word.can_be_entry() && !word.text.ends_with(|c: char| c.is_ascii_digit());
    counts && row.labelled_terms == 0 && words.split(ends_list).any(can_be_terms)
}

/// The words that add nothing to the role in “is the current leader”.
fn is_filler(word: &str) -> bool {
    matches!(word, "is" | "the" | "now" | "new" | "current")
        || matches!(word, "es" | "está" | "el" | "ahora" | "nuevo" | "actual")
        || matches!(word, "是" | "为" | "新" | "当前" | "是新" | "是当前")
}

fn hints_at_role(word: &str) -> bool {
    means_leader(word)
        || means_down(word)
        || matches!(word, "leads" | "elected" | "crashes" | "stopped" | "lidera" | "elegido")
}
