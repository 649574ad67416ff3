//! Finds the entries of a line that have more than a term: `(2,1)`, `<1,2,add>`, `1.2`, `[T1:2]`, `2(t1)` or `index 2 term 1`.

use std::ops::Range;

use super::grid::cells_of_csv;
use super::label::{self, Label, Number};
use super::remark;
use super::words::{length_in_brackets, means, means_follower, means_log, means_node, means_role, words};

/// A longer text in brackets is not an entry.
const PAIR_MAX: usize = 80;
/// These signs can join two numbers without labels.
const SIGNS: [char; 4] = ['.', ':', '/', '@'];

pub(crate) struct Pair {
    /// Its place in the line.
    pub(crate) bytes: Range<usize>,
    /// An entry can also be only a term with a command.
    pub(crate) numbers: Vec<Number>,
    pub(crate) command: String,
    pub(crate) has_brackets: bool,
}

impl Pair {
    pub(crate) fn has_label(&self) -> bool {
        self.numbers.iter().any(|number| number.label.is_some())
    }

    pub(crate) fn has_labels_of(&self, other: &Self) -> bool {
        self.numbers.iter().map(|number| number.label).eq(other.numbers.iter().map(|number| number.label))
    }

    /// Whether its labels allow the number at this place to be the index, and the other one to be the term.
    pub(crate) fn can_have_index_at(&self, place: usize) -> bool {
        self.numbers[place].label != Some(Label::Term) && self.numbers[1 - place].label != Some(Label::Index)
    }
}

/// What `t=2` and `i=2` mean in a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Letters {
    AreLabels,
    AreKeys,
}

pub(crate) fn count(text: &str) -> usize {
    in_line(text, Letters::AreLabels).len()
}

/// The pairs of a line before its remark, if only separators, commands and a bar are between them.
pub(crate) fn in_line(text: &str, letters: Letters) -> Vec<Pair> {
    let mut pairs: Vec<Pair> = Vec::new();
    let mut at = 0;
    while let Some(c) = text[at..].chars().next() {
        let begins_word = !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.');
        let pair = if begins_word { pair_at(text, at, letters) } else { None };
        let Some(pair) = pair else {
            at += if c == '(' { 1 + length_in_brackets(&text[at + 1..]) } else { c.len_utf8() };
            continue;
        };
        // In `S1 term 3, 2 votes: (1,1) (2,1)`, the first numbers are about the node.
        if let [only] = &pairs[..]
            && only.has_label()
            && (!pair.has_label() || !only.has_brackets)
            && !only.has_labels_of(&pair)
        {
            pairs.clear();
        }
        let gap = pairs.last().map_or("", |last| &text[last.bytes.end..at]);
        if !words(gap).iter().all(|word| word.is_command() || word.text == "|") {
            return if remark::can_begin(gap) { pairs } else { Vec::new() };
        }
        at = pair.bytes.end;
        pairs.push(pair);
    }
    pairs
}

fn pair_at(text: &str, at: usize, letters: Letters) -> Option<Pair> {
    let pair = match in_brackets(text, at, letters) {
        Some(pair) if pair.numbers.len() == 1 && pair.command.is_empty() => return None,
        Some(pair) => pair,
        None => side_by_side(text, at, letters)?,
    };
    // `2 (term 3):` is the end of a name.
    if pair.has_label() && text[pair.bytes.end..].starts_with(':') { None } else { Some(pair) }
}

fn number(text: &str, letters: Letters) -> Option<(Number, &str)> {
    let (number, rest) = label::number(text)?;
    // `(terms 1, 1)` is a list.
    let is_list = text.get(..5).is_some_and(|word| word.eq_ignore_ascii_case("terms"));
    if is_list || (number.can_be_write && letters == Letters::AreKeys) { None } else { Some((number, rest)) }
}

/// More signs can join two numbers if a label shows that they are a pair.
fn joins_labelled(c: char) -> bool {
    SIGNS.contains(&c) || " ,;|-_^\"'".contains(c)
}

/// `(2,1)`, `<1,2,add>`, `(1, x←3)`, `[T1:2]` or `{"term": 1, "index": 2}`. It can also be a single number.
fn in_brackets(text: &str, at: usize, letters: Letters) -> Option<Pair> {
    let opening = text[at..].chars().next()?;
    let closing =
        [('(', ')'), ('<', '>'), ('⟨', '⟩'), ('[', ']'), ('{', '}')].iter().find(|it| it.0 == opening)?.1;
    let start = at + opening.len_utf8();
    let rest = &text[start..];
    let rest = &rest[..rest.char_indices().nth(PAIR_MAX).map_or(rest.len(), |(end, _)| end)];
    let inside = match opening {
        '(' => rest[..length_in_brackets(rest)].strip_suffix(')')?,
        _ => rest.split_once(closing)?.0,
    };
    let mut numbers: Vec<Number> = Vec::new();
    let mut commands: Vec<&str> = Vec::new();
    for cell in inside.split(';').flat_map(cells_of_csv) {
        let letters = if numbers.len() < 2 { letters } else { Letters::AreKeys };
        let (found, command) = leading_numbers(cell.trim(), letters);
        let has_label = found.iter().any(|number| number.label.is_some());
        // The 5 of `(1, t1, 5)` is a value.
        let is_complete = numbers.len() == 2 && numbers.iter().any(|number| number.label.is_some());
        if !has_label && (!commands.is_empty() || is_complete) {
            commands.push(cell.trim());
        } else if has_label || command.is_empty() || found.is_empty() {
            // `(1 1)` is a log, but Go prints a log of pairs as `[{1 1} {2 1}]`.
            let is_struct = opening == '{' && text[..at].trim_end().ends_with(['[', '}']);
            if !has_label && found.len() > 1 && !cell.contains(':') && !is_struct {
                return None;
            }
            numbers.extend(found);
            if !command.is_empty() {
                commands.push(command);
            }
        } else {
            return None;
        }
    }
    let command = commands.join(", ").trim_matches(['"', '\'']).to_owned();
    let pair =
        Pair { bytes: at..start + inside.len() + closing.len_utf8(), numbers, command, has_brackets: true };
    let is_entry = match pair.numbers[..] {
        _ if !pair.has_label() && pair.command.starts_with(|c: char| c.is_ascii_digit()) => false,
        // `(leader, term 3)` is about the node.
        [_] if pair.has_label() => {
            !words(&pair.command).iter().any(|word| word.means(means_role) || word.means(means_log))
        }
        [_] => true,
        [first, second] => first.label != second.label || first.label.is_none(),
        // With a third number, it is a whole log.
        _ => false,
    };
    if is_entry { Some(pair) } else { None }
}

/// The numbers with which a cell begins, and the command after them.
fn leading_numbers(cell: &str, letters: Letters) -> (Vec<Number>, &str) {
    let mut numbers = Vec::new();
    let mut command = cell;
    while let Some((number, rest)) = number(command, letters)
        && (rest.is_empty() || rest.starts_with(joins_labelled) || label::number(rest).is_some())
    {
        numbers.push(number);
        command = rest.trim_start_matches(joins_labelled);
    }
    (numbers, command)
}

/// `1.2`, `2:1`, `2/1` or `1@2`. With a label, also `2: t1`, `i2t1`, `T1[2]` or `2 (term 1)`.
fn side_by_side(text: &str, at: usize, letters: Letters) -> Option<Pair> {
    let (first, rest) = number(&text[at..], letters)?;
    let from_second = rest.trim_start_matches(joins_labelled);
    let joint = &rest[..rest.len() - from_second.len()];
    let pair = if let Some(mut pair) = in_brackets(text, text.len() - from_second.len(), letters) {
        // In `term 3 (1, x←3)`, the brackets are a whole entry.
        if pair.numbers.len() > 1 || !(joint.is_empty() || (joint == " " && pair.has_label())) {
            return None;
        }
        pair.numbers.insert(0, first);
        Pair { bytes: at..pair.bytes.end, has_brackets: false, ..pair }
    } else {
        let (second, rest) = number(from_second, letters)?;
        let goes_on = rest.strip_prefix(['-', '@']).is_some_and(|next| next.starts_with(char::is_numeric));
        // In `index 1 2 3`, the label is that of the whole row.
        let is_row = second.label.is_none() && joint.trim_matches([' ', ',']).is_empty();
        if rest.starts_with(|c: char| c.is_alphabetic() || ".:/".contains(c)) || goes_on || is_row {
            return None;
        }
        Pair {
            bytes: at..text.len() - rest.len(),
            numbers: vec![first, second],
            command: String::new(),
            has_brackets: false,
        }
    };
    let is_pair = if pair.has_label() {
        let word_before =
            text[..at].trim_end().rsplit(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
        let is_name =
            first.label.is_none() && (means(word_before, means_node) || means(word_before, means_follower));
        first.label != pair.numbers[1].label && !is_name
    } else {
        joint.strip_prefix(SIGNS) == Some("")
    };
    if is_pair { Some(pair) } else { None }
}
