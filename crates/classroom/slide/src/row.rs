//! One row of a slide, and its line in the plain form. Its terms stay as they are written, even if they count from 0.

use recraft_i18n::t;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{Index, Term};
use recraft_sim::stage::{NodeStage, STAGED_ENTRIES_MAX, StagedEntry};

use super::left_out::LeftOut;
use super::name::{self, Shape};
use super::words::is_plain;
use super::{LEADER, TERM_MAX, Unreadable, correction};

/// A longer number whose digits never go down is probably several terms.
const DIGITS_MAX: usize = 4;

/// What a row is in its slide.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Part {
    #[default]
    Log,
    Indexes,
    /// It could be a log, but it does not fit the other rows.
    LeftOut,
    /// It cannot be a log.
    Text,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Row {
    /// Counted from 1.
    pub(crate) line: usize,
    /// The row as the user knows it.
    pub(crate) written: String,
    pub(crate) part: Part,
    /// Empty if it has none. A role such as “leader” is not a name, because it changes in a run.
    pub(crate) name: String,
    /// The 1 of `Server 1 2 3`, which can also be the first index.
    pub(crate) number_in_name: Option<Term>,
    /// Whether something stands before its entries.
    pub(crate) has_label: bool,
    pub(crate) has_colon: bool,
    pub(crate) says_follower: bool,
    pub(crate) says_terms: bool,
    /// `log:` makes it a log, even if it does not fit the other rows.
    pub(crate) says_log: bool,
    pub(crate) says_index: bool,
    /// Whether a dash or “empty” has said that no more entries follow.
    pub(crate) has_ended: bool,
    /// Whether its log is empty only because its cells are.
    pub(crate) has_blank_cells: bool,
    pub(crate) is_down: bool,
    /// Its term is 0, unless the row says “term 8”.
    pub(crate) stage: NodeStage,
    /// Its last entry, if that could also be several terms without blanks between them.
    pub(crate) digits: Option<Digits>,
    /// Its commands, if it has no terms.
    pub(crate) commands: Vec<Operation>,
    /// The words in brackets after its name that mean nothing to the lab.
    pub(crate) remarks: Vec<String>,
    /// The part of the text after its entries that means nothing to the lab.
    pub(crate) remark_after_entries: String,
    pub(crate) left_out: LeftOut,
    /// Whether an entry follows an arrow to the left, which can link two entries or begin a remark.
    pub(crate) has_entry_after_arrow: bool,
    /// Whether an entry is not linked to the one before it by such an arrow.
    pub(crate) has_unlinked_entry: bool,
    /// How many of its entries are written like `T2`.
    pub(crate) labelled_terms: usize,
    /// The first word that is wrong in a log, as a whole sentence.
    pub(crate) flaw: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Digits {
    pub(crate) text: String,
    /// Square brackets say that it is one number.
    pub(crate) is_whole: bool,
}

impl Digits {
    pub(crate) fn can_be_terms(number: &str) -> bool {
        number.len() > 1 && number.as_bytes().is_sorted()
    }
}

impl Row {
    pub(crate) fn shape(&self) -> Shape {
        match Shape::of(&self.name) {
            Shape::Unnamed if self.says_follower => Shape::Follower,
            Shape::Unnamed if self.says_terms && !self.stage.leads => Shape::Terms,
            shape => shape,
        }
    }

    /// Whether it has entries, or says that it has none.
    pub(crate) const fn has_log(&self) -> bool {
        self.has_ended || !self.stage.log.is_empty()
    }

    pub(crate) fn terms_go_down(&self) -> bool {
        !self.stage.log.is_sorted_by_key(|entry| entry.term)
    }

    /// Whether it has only numbers, and each is 1 more than the one before it.
    pub(crate) fn counts_up(&self) -> bool {
        let NodeStage { log, commit, leads, .. } = &self.stage;
        let has_marks =
            *commit > 0 || *leads || self.is_down || log.iter().any(|entry| entry.operation.is_some());
        let counts = log.windows(2).all(|pair| pair[0].term.checked_add(1) == Some(pair[1].term));
        counts && !has_marks && !log.is_empty()
    }

    /// Whether it has nothing but its entries and the words after them.
    pub(crate) const fn is_bare(&self) -> bool {
        !self.has_label && self.name.is_empty()
    }

    /// The first number belongs to the name.
    pub(crate) fn move_number_to_name(&mut self, stem: &str) {
        let number = self.stage.log.remove(0).term.to_string();
        let words = if stem.is_empty() { vec![number] } else { vec![stem.to_owned(), number] };
        self.name = name::of_words(&words);
        self.has_label = true;
        self.stage.commit = self.stage.commit.saturating_sub(1);
    }

    /// Takes the entries of a row that continues this one.
    pub(crate) fn append(&mut self, rest: &Self) {
        if self.has_ended && !rest.stage.log.is_empty() {
            self.flaw.get_or_insert(hole());
        }
        if rest.stage.commit > 0 {
            self.stage.commit = self.stage.log.len() as Index + rest.stage.commit;
        }
        self.left_out.of_pairs.resize(self.stage.log.len(), String::new());
        self.left_out.of_pairs.extend_from_slice(&rest.left_out.of_pairs);
        self.has_entry_after_arrow |= rest.has_entry_after_arrow;
        self.has_unlinked_entry |= rest.has_unlinked_entry;
        self.stage.log.extend_from_slice(&rest.stage.log);
        self.labelled_terms += rest.labelled_terms;
        self.has_ended |= rest.has_ended;
        self.is_down |= rest.is_down;
        self.digits.clone_from(&rest.digits);
        if self.flaw.is_none() {
            self.flaw.clone_from(&rest.flaw);
        }
    }

    /// Makes a term of each digit of its only entry.
    pub(crate) fn separate_digits(&mut self) {
        if let Some(digits) = self.digits.take() {
            let terms = digits.text.chars().filter_map(|digit| digit.to_digit(10));
            self.stage.log = terms.map(|term| StagedEntry { term, operation: None }).collect();
        }
    }

    pub(crate) fn refuse(&self, what: String) -> Unreadable {
        Unreadable::new(self.line, &self.written, what, None)
    }

    /// Checks that it can be a log.
    pub(crate) fn check(&self) -> Result<(), Unreadable> {
        if self.stage.log.len() > STAGED_ENTRIES_MAX {
            return Err(self.refuse(too_long()));
        }
        match self.fault() {
            Some(what) => {
                Err(Unreadable::new(self.line, &self.written, what, correction::of(self).as_deref()))
            }
            None => Ok(()),
        }
    }

    /// Whether only some of its entries are written like `T2`.
    pub(crate) fn mixes_labels(&self) -> bool {
        (1..self.stage.log.len()).contains(&self.labelled_terms)
    }

    /// Whether its only entry is probably several terms without spaces.
    pub(crate) fn is_glued(&self) -> bool {
        let Some(Digits { text, is_whole: false }) = &self.digits else { return false };
        self.stage.log.len() == 1 && (text.len() > DIGITS_MAX || text.starts_with("00"))
    }

    /// The first reason why it cannot be a log, in whole sentences.
    pub(crate) fn fault(&self) -> Option<String> {
        if self.flaw.is_some() {
            return self.flaw.clone();
        }
        if !self.has_log() {
            return Some(t!("This line has no entries. If the log is empty, write “empty”.").into());
        }
        // In `1 t1 2 t3`, some of the numbers are not terms.
        if self.mixes_labels() {
            return Some(indexes_or_terms());
        }
        if self.is_glued() {
            return Some(t!("Put a space between the terms.").into());
        }
        let mut before = 0;
        for &StagedEntry { term, .. } in &self.stage.log {
            if term > TERM_MAX {
                return Some(t!("A term can be at most {limit}.", limit = TERM_MAX));
            }
            if term < before {
                return Some(t!(
                    "Term {term} comes after term {before}. In a log, terms never go down.",
                    term,
                    before
                ));
            }
            before = term;
        }
        None
    }

    /// The row as a plain line.
    pub(crate) fn text(&self) -> String {
        if self.part == Part::Indexes {
            let indexes: Vec<String> = self.stage.log.iter().map(|entry| entry.term.to_string()).collect();
            return format!("index: {}", indexes.join(" "));
        }
        let mut label = Vec::new();
        if !self.name.is_empty() {
            label.push(self.name.clone());
        } else if self.says_follower && !self.stage.leads {
            label.push("follower".to_owned());
        }
        if self.stage.term > 0 {
            label.push(format!("(term {})", self.stage.term));
        }
        if self.says_log {
            label.push("log".to_owned());
        }
        if label.is_empty() { self.entries() } else { format!("{}: {}", label.join(" "), self.entries()) }
    }

    /// The line without its name. Only the commands that a line can say stay in it.
    fn entries(&self) -> String {
        let mut words = Vec::new();
        let is_single = self.stage.log.len() == 1;
        for (StagedEntry { term, operation }, index) in self.stage.log.iter().zip(1..) {
            words.push(match operation {
                Some(Operation::Put { key, value }) if is_plain(key) && is_plain(value) => {
                    format!("{term}({key}←{value})")
                }
                Some(Operation::Get { key }) if is_plain(key) => format!("{term}(get({key}))"),
                _ if is_single && Digits::can_be_terms(&term.to_string()) => format!("[{term}]"),
                _ => term.to_string(),
            });
            if index == self.stage.commit {
                words.push("|".to_owned());
            }
        }
        if self.stage.log.is_empty() {
            words.push("empty".to_owned());
        }
        if self.is_down {
            words.push("down".to_owned());
        }
        if self.stage.leads {
            words.push(LEADER.to_owned());
        }
        words.join(" ")
    }
}

pub(crate) fn too_long() -> String {
    t!("A log can have at most {limit} entries.", limit = STAGED_ENTRIES_MAX)
}

pub(crate) fn indexes_or_terms() -> String {
    t!("Are these numbers indexes or terms? Write only the term of each entry, or put a t before each term, as in (3, t2).").into()
}

pub(crate) fn hole() -> String {
    t!("A log cannot have a hole. A node accepts an entry only if it has the one before.").into()
}
