//! Logs in which each entry is a `pair`, usually of its index and its term.
//!
//! Slides have both orders. Unless a label says which is which, the number that counts up in each log is the index.

use recraft_i18n::t;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::Term;

use super::grid::{Line, is_name};
use super::label::Label;
use super::pair::{self, Letters, Pair};
use super::reading::Reading;
use super::row::{Row, indexes_or_terms};
use super::words::{Word, is_number, is_plain, words};
use super::{Unreadable, remark, row_reader};

/// Replaces each pair by its term. If both orders fit, `is_swapped` takes the less likely one.
pub(crate) fn to_terms(
    lines: &mut Vec<Line>,
    is_swapped: bool,
    readings: &mut Vec<Reading>,
) -> Result<(), Unreadable> {
    let letters = meaning_of_letters(lines);
    let mut pairs: Vec<Vec<Pair>> = lines.iter().map(|line| pair::in_line(&line.text, letters)).collect();
    remove_mentions(lines, &mut pairs);
    if let Some(place) = commands_depend_on_reading(lines, &pairs) {
        return Err(lines[place].refuse(indexes_or_terms()));
    }
    // Go prints the fields of an entry without their names. If they are no pair, any of them can be the term.
    let has_structs = |line: &Line| {
        line.text.split_once("[{").is_some_and(|(_, rest)| rest.starts_with(|c: char| c.is_ascii_digit()))
    };
    let first = first_log(lines, &pairs);
    if let Some((line, _)) = lines
        .iter()
        .zip(&pairs)
        .find(|(line, pairs)| has_structs(line) && (first.is_none() || pairs.is_empty()))
    {
        return Err(line.refuse(indexes_or_terms()));
    }
    let Some(first) = first else { return Ok(()) };
    let model = &pairs[first][0];
    let start: Vec<Term> = model.numbers.iter().map(|number| number.value).collect();
    let last = start.len() - 1;
    let fits = |pairs: &[Pair], index: usize| {
        let is_alike = |pair: &Pair| {
            pair.numbers.len() == start.len() && (pair.has_brackets || pair.has_labels_of(model))
        };
        pairs.iter().all(is_alike)
            && (last == 0
                || (counts_up(pairs, index, start[index])
                    && pairs.iter().all(|pair| pair.can_have_index_at(index))))
    };
    let is_log = |pairs: &[Pair]| match pairs {
        [] => false,
        // A single `5.4` can also be the number of a section, and a sentence can mention `(index 3, term 2)`.
        [only] => only.has_brackets && (model.has_label() || !only.has_label()),
        _ => true,
    };
    let misfit = |index: usize| pairs.iter().position(|pairs| is_log(pairs) && !fits(pairs, index));
    let index = match (misfit(0), misfit(last)) {
        (Some(one), Some(other)) => {
            let what = t!(
                "One number of each pair must be the index. It must count up by 1, from the same start in each log."
            );
            return Err(lines[one.max(other)].refuse(what.into()));
        }
        (None, Some(_)) => 0,
        // If both numbers count up, the index is the one that starts lower.
        (None, None) if (start[0] <= start[last]) != is_swapped => 0,
        (_, None) => last,
    };
    if last > 0 {
        let can_swap = misfit(last - index).is_none() && start[0] != start[last];
        readings.push(Reading::Pairs { is_index_first: index == 0, can_swap });
    } else if can_be_only_indexes(&pairs, start[0]) {
        return Err(lines[first].refuse(indexes_or_terms()));
    } else if !model.has_label() {
        readings.push(Reading::TermsWithCommands);
    }
    let mut unknown: Vec<&str> = Vec::new();
    for (line, pairs) in lines.iter_mut().zip(&pairs).filter(|(_, pairs)| fits(pairs, index)) {
        line.text = with_terms(line, pairs, last - index)?;
        let lost = |pair: &Pair| if loses_words(pair) { pair.command.clone() } else { String::new() };
        line.left_out.of_pairs = pairs.iter().map(lost).collect();
        unknown.extend(pairs.iter().filter(|pair| loses_words(pair)).map(|pair| pair.command.as_str()));
    }
    if !unknown.is_empty() {
        readings.push(Reading::words_left_out(&unknown.join(" ")));
    }
    if last > 0 && start[index] != 1 {
        lines.insert(first, Line::made(lines[first].number, format!("index: {}", start[index])));
    }
    Ok(())
}

/// `2(t=1)` is a write if its first number repeats, or if the text has another write such as `1(x=3)` outside its pairs.
/// `2(i=1)` is always a write, because its term is the same either way.
fn meaning_of_letters(lines: &[Line]) -> Letters {
    let has_write = |text: &str| words(text).iter().any(|word| word.operation().is_some());
    for line in lines {
        let pairs = pair::in_line(&line.text, Letters::AreLabels);
        // A sentence beside the table can mention any write.
        if !words(&line.text).iter().any(Word::can_be_entry) {
            continue;
        }
        let is_write = |pair: &Pair| match pair.numbers[..] {
            [first, second] => first.label.is_none() && second.can_be_write,
            _ => false,
        };
        let repeats_term =
            |two: &[Pair]| two.iter().all(is_write) && two[0].numbers[0].value == two[1].numbers[0].value;
        let writes_i = |pair: &Pair| is_write(pair) && pair.numbers[1].label == Some(Label::Index);
        if pairs.windows(2).any(repeats_term) || pairs.iter().any(writes_i) {
            return Letters::AreKeys;
        }
        let mut from = 0;
        for pair in pairs.iter().filter(|pair| pair.numbers.len() > 1 || pair.has_label()) {
            if has_write(&line.text[from..pair.bytes.start]) {
                return Letters::AreKeys;
            }
            from = pair.bytes.end;
        }
        if has_write(&line.text[from..]) {
            return Letters::AreKeys;
        }
    }
    Letters::AreLabels
}

/// The first line which shows that the entries of this text are pairs.
fn first_log(lines: &[Line], pairs: &[Vec<Pair>]) -> Option<usize> {
    // Alone in its line, `[1,1]` is a log of two entries, and `T1:1` is a name with one entry.
    let is_clear_alone = |place: &usize| {
        let [only] = &pairs[*place][..] else { return false };
        let text = &lines[*place].text;
        let is_one_word = !text[only.bytes.clone()].contains([' ', '=']);
        let follows_name = text[..only.bytes.start].trim_end().ends_with(':');
        only.has_label() && only.numbers.len() > 1 && (only.has_brackets || (is_one_word && follows_name))
    };
    pairs.iter().position(|pairs| pairs.len() > 1).or_else(|| (0..lines.len()).find(is_clear_alone))
}

/// A question can mention `(index 3, term 2)`. If most logs have no labels, only a line with a name can have labelled pairs.
fn remove_mentions(lines: &[Line], pairs: &mut [Vec<Pair>]) {
    let has_labels = |pairs: &[Pair]| {
        pairs.first().is_some_and(|first| first.has_label() && (first.has_brackets || pairs.len() > 1))
    };
    let is_other_log = |(line, pairs): &(&Line, &Vec<Pair>)| {
        let is_log = |row: Row| !row.stage.log.is_empty() && row.fault().is_none();
        let has_plain_pairs = pairs.first().is_some_and(|first| !first.has_label());
        !has_labels(pairs) && (has_plain_pairs || row_reader::read(line).is_some_and(is_log))
    };
    let labelled = pairs.iter().filter(|pairs| has_labels(pairs)).count();
    if labelled == 0 || labelled >= lines.iter().zip(&*pairs).filter(is_other_log).count() {
        return;
    }
    for (line, pairs) in lines.iter().zip(pairs) {
        if has_labels(pairs) && !is_name(line.text[..pairs[0].bytes.start].trim_end_matches([' ', '[', '=']))
        {
            pairs.clear();
        }
    }
}

fn counts_up(pairs: &[Pair], place: usize, start: Term) -> bool {
    pairs.iter().zip(0..).all(|(pair, nth)| start.checked_add(nth) == Some(pair.numbers[place].value))
}

/// Whether pairs with one number can lack their terms, or have them in words that the lab does not know: `(1,e1) (2,e1)`.
fn can_be_only_indexes(pairs: &[Vec<Pair>], start: Term) -> bool {
    let logs = || pairs.iter().filter(|pairs| pairs.iter().all(|pair| pair.numbers.len() == 1));
    let entries = || logs().flatten();
    let has_label = |label| entries().any(|pair| pair.numbers[0].label == Some(label));
    let key = entries().next().and_then(unusual_key);
    let can_hide_term = |pair: &Pair| loses_words(pair) || (key.is_some() && unusual_key(pair) == key);
    let all_count_up = logs().all(|pairs| counts_up(pairs, 0, start));
    // `(1,e1) (3,e3)` can be a log with a hole, but an index never repeats.
    let all_rise =
        logs().all(|pairs| pairs.is_sorted_by(|one, next| one.numbers[0].value < next.numbers[0].value));
    let has_unknown_label =
        key.is_some() && entries().all(|pair| loses_words(pair) && unusual_key(pair) == key);
    let is_in_doubt = (all_count_up && entries().all(can_hide_term)) || (all_rise && has_unknown_label);
    has_label(Label::Index) || (is_in_doubt && !has_label(Label::Term))
}

/// The first log, if all pairs can be (index, command) and two commands differ at one index. Such logs can exist, but they
/// cannot if the numbers are terms.
fn commands_depend_on_reading(lines: &[Line], pairs: &[Vec<Pair>]) -> Option<usize> {
    let is_log = |pairs: &Vec<Pair>| !pairs.is_empty() && pairs.iter().all(|pair| pair.numbers.len() == 1);
    let logs = || pairs.iter().filter(|pairs| is_log(pairs));
    let longest = logs().max_by_key(|pairs| pairs.len())?;
    let start = longest[0].numbers[0].value;
    let can_be_indexes = logs().all(|pairs| counts_up(pairs, 0, start) && !pairs.iter().any(Pair::has_label));
    let differ = |(one, other): (&Pair, &Pair)| operation(one) != operation(other);
    let is_in_doubt = can_be_indexes && logs().any(|pairs| pairs.iter().zip(longest).any(differ));
    let shows_terms = |(line, pairs): (&Line, &Vec<Pair>)| {
        let is_plain_log = |row: Row| row.stage.log.len() > 1 && !row.counts_up() && row.fault().is_none();
        pairs.is_empty() && row_reader::read(line).is_some_and(is_plain_log)
    };
    if is_in_doubt && !lines.iter().zip(pairs).any(shows_terms) {
        pairs.iter().position(is_log)
    } else {
        None
    }
}

/// The `epoch` of `(1, epoch=2)` or the `e` of `(1,e2)`, which is more likely a label than a key or the name of a command.
fn unusual_key(pair: &Pair) -> Option<&str> {
    let before_number = pair.command.trim_end_matches(|c: char| c.is_ascii_digit());
    let key = before_number.trim_end_matches([' ', ':', '=']);
    let is_usual = matches!(
        key.to_lowercase().as_str(),
        "x" | "y" | "z" | "a" | "b" | "c" | "k" | "v" | "cmd" | "command" | "op" | "set" | "put" | "add"
    );
    let is_label = before_number.len() < pair.command.len() && is_plain(key);
    if is_label && !is_usual { Some(key) } else { None }
}

fn operation(pair: &Pair) -> Option<Operation> {
    words(&format!("1({})", pair.command)).first()?.operation()
}

fn loses_words(pair: &Pair) -> bool {
    !pair.command.is_empty() && operation(pair).is_none()
}

/// The text of a line, with each pair replaced by its number at this place.
fn with_terms(line: &Line, pairs: &[Pair], place: usize) -> Result<String, Unreadable> {
    let Some(first) = pairs.first() else { return Ok(line.text.clone()) };
    let has_indexes = first.numbers.len() > 1;
    let mut from = first.bytes.start;
    let mut text = line.text[..from].to_owned();
    // A number before the first index is not an entry.
    if has_indexes && text.trim_end().ends_with(|c: char| c.is_ascii_digit()) {
        text.push(':');
    }
    for pair in pairs {
        let gap = &line.text[from..pair.bytes.start];
        if !words(gap).is_empty() || remark::has_sign(gap) {
            text.push(' ');
            text.push_str(gap);
        }
        text.push_str(&format!(" {}", pair.numbers[place].value));
        if !pair.command.is_empty() && !loses_words(pair) {
            text.push_str(&format!("({})", pair.command));
        }
        from = pair.bytes.end;
    }
    let rest = &line.text[from..];
    if has_indexes && !remark::can_begin(rest) && words(rest).first().is_some_and(|word| is_number(word.text))
    {
        return Err(line.refuse(indexes_or_terms()));
    }
    Ok(text + rest)
}
