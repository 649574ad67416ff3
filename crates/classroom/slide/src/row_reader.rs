//! Reads the words of one row. It never refuses a row, because only the other rows show whether this one is a log at all.
//! After a flaw, it goes on, because the rest of the row helps to decide that.

use recraft_i18n::t;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{Index, Term};
use recraft_sim::stage::{STAGED_ENTRIES_MAX, StagedEntry};

use super::grid::Line;
use super::name::{self, Shape};
use super::row::{Digits, Row, hole};
use super::words::{
    Word, can_be_name, is_number, is_preposition, looks_like_term, means_down, means_empty, means_follower,
    means_index, means_leader, means_log, means_node, means_role, means_term, words,
};
use super::{TERM_MAX, label, remark, shortened};

/// `None` for a line without words.
pub(crate) fn read(line: &Line) -> Option<Row> {
    let mut row = read_text(&line.text)?;
    if row.flaw.is_some() {
        let last_cell = line.cells.iter().rfind(|cell| !cell.is_empty()).map_or("", String::as_str);
        row = remark::read(&line.text, last_cell).unwrap_or(row);
    }
    let has_blank_cells = row.stage.log.is_empty() && line.has_only_first_cell();
    Some(Row {
        line: line.number,
        written: line.written.clone(),
        has_blank_cells,
        left_out: line.left_out.clone(),
        ..row
    })
}

/// The row of a text that has no remark after its entries.
pub(crate) fn read_text(text: &str) -> Option<Row> {
    let text = with_dashes_in_gaps(text).replace("[]", " - ").replace("[ ]", " - ");
    let all_words = words(&text);
    if all_words.is_empty() {
        return None;
    }
    let mut words = Vec::new();
    let mut remarks = Vec::new();
    for phrase in all_words.chunk_by(|word, next| word.is_enclosed && next.preceded_by.is_none()) {
        if has_doubtful_role(phrase) {
            remarks.extend(phrase.iter().map(|word| word.text.to_owned()));
        } else {
            words.extend_from_slice(phrase);
        }
    }
    let mut reader = Reader {
        row: Row::default(),
        rest: &words,
        name: Vec::new(),
        name_has_ended: false,
        has_arrow: false,
    };
    if has_several_lists(&words) {
        reader.row.flaw = Some(one_line_for_each_node());
    }
    while let Some(word) = reader.rest.split_off_first() {
        if let Err(flaw) = reader.take(word) {
            reader.row.flaw.get_or_insert(flaw);
        }
        if reader.row.stage.log.len() > STAGED_ENTRIES_MAX {
            break;
        }
    }
    let mut row = reader.row;
    row.name = name::of_words(&reader.name);
    row.remarks.append(&mut remarks);
    Some(row)
}

/// In `(former leader)` and `(not down)`, a word that the lab does not know can turn the role into its opposite.
fn has_doubtful_role(phrase: &[Word<'_>]) -> bool {
    let is_known = |word: &str| {
        let says_now = matches!(word, "new" | "current" | "nuevo" | "actual" | "新");
        let is_of_term = means_term(word) || is_preposition(word) || word == "的";
        says_now || is_of_term || means_role(word) || Shape::of(word).is_counted()
    };
    phrase.iter().any(|word| word.means(means_role)) && !phrase.iter().all(|word| word.means(is_known))
}

pub(crate) fn one_line_for_each_node() -> String {
    t!("Write one line for each node, and one number for each entry: its term.").into()
}

/// Nothing between two commas means the same as a dash, if it follows an entry.
fn with_dashes_in_gaps(line: &str) -> String {
    let separator = if line.contains(',') { "," } else { ";" };
    let mut cells: Vec<&str> = line.split(separator).collect();
    for place in 1..cells.len() {
        let before = cells[place - 1].rsplit([':', '[']).next().unwrap_or_default().trim();
        if cells[place].trim().is_empty() && is_number(before) {
            cells[place] = "-";
        }
    }
    cells.join(separator)
}

/// `1 1; 1 2` or `(1 1) (2 2)`: a list of several numbers ends, and another number follows.
fn has_several_lists(words: &[Word<'_>]) -> bool {
    let ends_list = |word: &Word<'_>| matches!(word.followed_by, Some(';' | ')' | ']' | '>'));
    words.windows(3).any(|three| {
        let is_in_list = three[0].followed_by.is_some_and(|next| next == ',' || next.is_ascii_digit());
        three.iter().all(|word| is_number(word.text)) && is_in_list && ends_list(&three[1])
    })
}

/// The errors of its functions are whole sentences.
struct Reader<'a> {
    row: Row,
    rest: &'a [Word<'a>],
    name: Vec<String>,
    name_has_ended: bool,
    /// Whether an arrow to the left has followed the last entry.
    has_arrow: bool,
}

impl Reader<'_> {
    fn take(&mut self, word: &Word<'_>) -> Result<(), String> {
        let is_label = !self.row.has_log();
        self.has_arrow |= word.follows_arrow && !is_label;
        if is_label && matches!(word.preceded_by, Some(':' | '=')) {
            self.row.has_colon = true;
        }
        match word.text.to_lowercase().as_str() {
            "|" if self.row.stage.commit > 0 => return Err(t!("A line can have only one bar.").into()),
            "|" => {
                self.row.stage.commit = self.row.stage.log.len() as Index;
                return Ok(());
            }
            _ if word.is_command() => return self.add_commands(word),
            text if is_preposition(text) && (self.row.stage.leads || self.row.says_index) => {}
            "的" => {}
            "s" if self.is_possessive(word) => {}
            "id" | "name" if word.ends_name() => {}
            text if means_term(text) && self.says_term_of_node(word) => return self.take_term(),
            text if means_term(text) => self.row.says_terms = true,
            text if means_empty(text) => {
                self.row.has_ended = true;
                return Ok(());
            }
            text if means_log(text) => self.row.says_log |= text == "log" && word.followed_by == Some(':'),
            text if means_leader(text) => self.row.stage.leads = true,
            text if means_down(text) => self.row.is_down = true,
            text if means_follower(text) => self.take_follower(word),
            text if means_index(text) && self.name.is_empty() => self.row.says_index = true,
            text if means_node(text) && is_label && self.name.is_empty() => self.take_node(word),
            _ if self.is_term_with_letter(word) => return self.add_entry(word),
            _ if is_label && self.is_remark(word) => self.row.remarks.push(word.text.into()),
            _ if self.is_name(word) => self.add_to_name(word),
            text if is_number(text) => return self.add_entry(word),
            text if text.contains("..") || text.contains(['…', '⋯']) => {
                return Err(
                    t!("The lab cannot know which entries the dots stand for. Write each entry.").into()
                );
            }
            _ => return Err(not_a_term(word.text)),
        }
        self.row.has_label |= is_label;
        Ok(())
    }

    /// The end of “leader's”.
    fn is_possessive(&self, word: &Word<'_>) -> bool {
        self.row.has_label
            && word.preceded_by.is_none()
            && self.rest.first().is_some_and(|next| next.means(means_log))
    }

    /// Takes the next word, if it is a number.
    fn number(&mut self) -> Option<Term> {
        let number = self.rest.first()?.text.parse().ok()?;
        self.rest = &self.rest[1..];
        Some(number)
    }

    /// `leader for term 8`, `(term 3) 1 1` or `term 3, log 1 1`. In `Term 1 1 2`, the word only names the row.
    fn says_term_of_node(&self, word: &Word<'_>) -> bool {
        let Some((number, rest)) = self.rest.split_first() else { return false };
        if !is_number(number.text) {
            return false;
        }
        let Some(after) = rest.first() else { return true };
        let is_of_leader = self.row.stage.leads && word.followed_by != Some(':');
        let is_set_apart = matches!(number.followed_by, Some(':' | ')')) || after.preceded_by == Some('[');
        let only_it_has_comma =
            number.followed_by == Some(',') && after.followed_by.is_some_and(|next| next.is_ascii_digit());
        let entries_go_on = is_number(after.text) || after.is_command() || after.text == "|";
        self.row.has_log() || is_of_leader || is_set_apart || only_it_has_comma || !entries_go_on
    }

    fn take_term(&mut self) -> Result<(), String> {
        let is_second = self.row.stage.term > 0;
        self.row.stage.term = self.number().unwrap_or(0).min(TERM_MAX);
        let is_between_entries =
            self.row.has_log() && self.rest.first().is_some_and(|next| is_number(next.text));
        if is_second || is_between_entries {
            return Err(one_line_for_each_node());
        }
        Ok(())
    }

    /// The word belongs to the name in `Follower 2:` and `Follower A`, but not in `follower S2`.
    fn take_follower(&mut self, word: &Word<'_>) {
        if self.row.has_log() {
            return;
        }
        self.row.says_follower = true;
        let counts = |next: &Word<'_>| {
            let is_letter = next.text.len() == 1 && next.text.starts_with(char::is_alphabetic);
            next.preceded_by.is_none()
                && (is_letter || (is_number(next.text) && is_before_colon(next, &self.rest[1..])))
        };
        if self.name.is_empty() && self.rest.first().is_some_and(counts) {
            self.name.push(word.text.into());
        }
    }

    /// In `Server 1 1 1 2`, the first number belongs to the name. In `Server: S1`, the word does not.
    fn take_node(&mut self, word: &Word<'_>) {
        let next = self.rest.first();
        let is_key = word.ends_name() && next.is_some_and(|next| self.is_name_before(next, &self.rest[1..]));
        if is_key {
            return;
        }
        self.name.push(word.text.into());
        self.name_has_ended = word.ends_name();
        if !word.ends_name()
            && let Some(next) = next
            && let Some(number) = self.number()
        {
            self.name.push(number.to_string());
            self.name_has_ended = next.ends_name();
            if !next.ends_name() {
                self.row.number_in_name = Some(number);
            }
        }
    }

    /// `T2`, unless that is the name of the row.
    fn is_term_with_letter(&self, word: &Word<'_>) -> bool {
        let begins_row = self.name.is_empty() && !self.row.has_log();
        let numbers_follow =
            self.rest.first().is_some_and(|next| is_number(next.text) || next.means(means_empty));
        let is_name = word.ends_name() || (begins_row && numbers_follow);
        looks_like_term(word.text) && !is_name
    }

    /// The “old” of `S1 (old leader): 1 1`. But `S1 (1, 1)` has entries.
    fn is_remark(&self, word: &Word<'_>) -> bool {
        let continues_remark = !self.row.remarks.is_empty() && word.preceded_by != Some('(');
        let is_after_name = !self.name.is_empty() && !self.name_has_ended;
        word.is_enclosed && is_after_name && (continues_remark || word.text.starts_with(char::is_alphabetic))
    }

    fn is_name(&self, word: &Word<'_>) -> bool {
        if !self.row.has_log() {
            return !self.name_has_ended && self.is_name_before(word, self.rest);
        }
        // `1 1 2 S1`
        let is_numbered = matches!(Shape::of(word.text), Shape::Numbered(_));
        self.name.is_empty() && is_numbered && can_be_name(word.text)
    }

    /// `s1`, `1:`, `1.`, `1)` or `[1]` before the entries. But `[1] [1] [2]` are three entries.
    fn is_name_before(&self, word: &Word<'_>, rest: &[Word<'_>]) -> bool {
        if !is_number(word.text) {
            return can_be_name(word.text) || word.text.strip_suffix('.').is_some_and(is_number);
        }
        let Some(next) = rest.first() else { return word.ends_name() };
        let is_closed = matches!(word.followed_by, Some(')' | ']'));
        let begins_log =
            (is_number(next.text) || next.means(means_empty)) && next.followed_by != word.followed_by;
        let begins_name =
            self.name.is_empty() && next.text.starts_with(char::is_alphabetic) && rest.len() > 1;
        let is_before_key = next.ends_name() && (next.means(means_log) || next.means(means_term));
        is_before_colon(word, rest) || (is_closed && (begins_log || begins_name)) || is_before_key
    }

    fn add_to_name(&mut self, word: &Word<'_>) {
        let text = word.text.trim_end_matches('.');
        // The number of an item in a list is not a part of the name after it.
        if matches!(&self.name[..], [number] if is_number(number)) {
            self.name.clear();
        }
        let is_in_brackets = word.preceded_by == Some('(') && word.followed_by == Some(')');
        if is_in_brackets && text.len() == 1 && !is_number(text) {
            self.name.push(format!("({text})"));
        } else {
            self.name.push(text.into());
        }
        self.name_has_ended = word.ends_name();
    }

    /// Commands follow their terms one by one, or all together: `1 1 set(x, 5) get(x)`.
    fn add_commands(&mut self, first: &Word<'_>) -> Result<(), String> {
        let (more, rest) = self.rest.split_at(self.rest.iter().take_while(|word| word.is_command()).count());
        self.rest = rest;
        let commands: Option<Vec<Operation>> =
            std::iter::once(first).chain(more).map(Word::operation).collect();
        let commands = commands.ok_or(t!("Write a command like set(x, 5) or get(x)."))?;
        let log = &mut self.row.stage.log;
        if log.is_empty() && rest.iter().all(|word| word.means(means_empty)) {
            self.row.commands = commands;
            return Ok(());
        }
        let with_commands =
            log.iter().rposition(|entry| entry.operation.is_some()).map_or(0, |last| last + 1);
        let waiting = &mut log[with_commands..];
        if waiting.len() != commands.len() {
            return Err(t!("Write one term for each command, in the same line.").into());
        }
        for (entry, command) in waiting.iter_mut().zip(commands) {
            entry.operation = Some(command);
        }
        Ok(())
    }

    /// Adds an entry. An unreadable command gets a placeholder, so that its row is refused and not taken for the indexes.
    fn add_entry(&mut self, word: &Word<'_>) -> Result<(), String> {
        if self.row.has_ended {
            return Err(hole());
        }
        if word.followed_by == Some(':') {
            return Err(not_a_term(&format!("{}:", word.text)));
        }
        self.row.has_entry_after_arrow |= std::mem::take(&mut self.has_arrow);
        // No arrow links the first entry, or the one after a bar.
        let is_first = self.row.stage.log.len() as Index == self.row.stage.commit;
        self.row.has_unlinked_entry |= !is_first && !word.follows_arrow;
        self.row.digits = None;
        if word.brackets.is_none() && Digits::can_be_terms(word.text) && is_number(word.text) {
            self.row.digits =
                Some(Digits { text: word.text.into(), is_whole: word.preceded_by == Some('[') });
        }
        let placeholder = || Operation::Get { key: "?".into() };
        let operation = word.brackets.map(|_| word.operation().unwrap_or_else(placeholder));
        let (term, _) = label::number(word.text).ok_or_else(|| not_a_term(word.text))?;
        self.row.stage.log.push(StagedEntry { term: term.value, operation });
        self.row.labelled_terms += usize::from(term.label.is_some());
        if word.brackets.is_some() && word.operation().is_none() {
            return Err(t!("Write a key, an arrow and a value in the brackets.").into());
        }
        Ok(())
    }
}

/// Whether a colon follows this word, at once or after a remark: `2 (down): 1 1`.
fn is_before_colon(word: &Word<'_>, rest: &[Word<'_>]) -> bool {
    let after_remark = rest.iter().find(|next| !next.is_enclosed);
    word.ends_name()
        || (word.followed_by == Some('(') && after_remark.is_some_and(|next| next.preceded_by == Some(':')))
}

pub(crate) fn not_a_term(word: &str) -> String {
    t!("“{word}” is not a term. Write a number for each entry.", word = shortened(word))
}
