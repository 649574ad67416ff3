//! Reads and writes one line of a slide. Its terms stay as they are written, even if they count from 0.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::{Index, Term};
use recraft_sim::stage::{NodeStage, STAGED_ENTRIES_MAX, StagedEntry};
use recraft_words::full_width::narrowed_outside_quotes;
use recraft_words::t;

use super::words::{Word, is_number, is_plain, means_down, means_empty, means_index, means_leader, words};
use super::{LEADER, TERM_MAX, Unreadable, plain, shortened};

/// A longer number whose digits never go down is probably several terms.
const DIGITS_MAX: usize = 4;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Row {
    /// Counted from 1.
    pub(super) line: usize,
    /// Whether something stands before its entries.
    pub(super) has_name: bool,
    pub(super) says_index: bool,
    pub(super) is_down: bool,
    /// Its term is 0, unless the line says “leader for term 8”.
    pub(super) stage: NodeStage,
}

impl Row {
    /// `None` for an empty line. After a flaw, it goes on with the nearest thing that is right, so that it can suggest a whole
    /// line. Only the first flaw is reported.
    pub(super) fn read(written: &str, line: usize) -> Result<Option<Self>, Unreadable> {
        if let Some(rest) = written.trim_start().strip_prefix('#')
            && rest.split_once(':').is_some_and(|(label, _)| is_number(label))
        {
            let what = t!("A # begins a comment. Remove it if this line is a log.").into();
            return Err(Unreadable::new(line, written, what, Some(rest)));
        }
        let plain = plain(&with_dashes_in_gaps(&narrowed_outside_quotes(written.trim_end_matches('。'))))
            .replace("[]", " - ")
            .replace("[ ]", " - ");
        let words = words(&plain);
        if words.is_empty() {
            return Ok(None);
        }
        if is_heading(&words) {
            let what = t!("This line is not a log. Remove it, or put a # before it.").into();
            return Err(Unreadable::new(line, written, what, None));
        }
        if has_several_lists(&words) {
            let what = t!("Write one line for each node, and one number for each entry: its term.").into();
            return Err(Unreadable::new(line, written, what, None));
        }
        let mut reader = Reader { row: Self { line, ..Self::default() }, rest: &words, has_ended: false };
        let mut first_flaw = None;
        while let Some(word) = reader.rest.split_off_first() {
            first_flaw = first_flaw.or(reader.take(word).err());
            if reader.row.stage.log.len() > STAGED_ENTRIES_MAX {
                return Err(Unreadable::new(line, written, too_long(), None));
            }
        }
        if first_flaw.is_none() && !reader.has_begun() {
            first_flaw = Some(t!("This line has no entries. If the log is empty, write “empty”.").into());
        }
        match first_flaw {
            Some(what) => Err(Unreadable::new(line, written, what, Some(&reader.row.text()))),
            None => Ok(Some(reader.row)),
        }
    }

    /// The line without its name. Only the commands that a line can say stay in it.
    pub(super) fn text(&self) -> String {
        let mut words = Vec::new();
        for (StagedEntry { term, operation }, index) in self.stage.log.iter().zip(1..) {
            words.push(match operation {
                Some(Operation::Put { key, value }) if is_plain(key) && is_plain(value) => {
                    format!("{term}({key}←{value})")
                }
                Some(Operation::Get { key }) if is_plain(key) => format!("{term}(get({key}))"),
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

/// An empty cell of a table means the same as a dash, if it follows an entry.
fn with_dashes_in_gaps(line: &str) -> String {
    let separator = if line.contains('\t') { "\t" } else { "," };
    let mut cells: Vec<&str> = line.split(separator).collect();
    for place in 1..cells.len() {
        let before = cells[place - 1].rsplit([':', '[']).next().unwrap_or_default().trim();
        if cells[place].trim().is_empty() && is_number(before) {
            cells[place] = "-";
        }
    }
    cells.join(separator)
}

/// `Figure 7` or `Term 3` would otherwise be a node with one entry.
fn is_heading(words: &[Word<'_>]) -> bool {
    const HEADINGS: [&str; 12] = [
        "figure",
        "fig.",
        "figura",
        "slide",
        "term",
        "mandato",
        "图",
        "任期",
        "currentterm",
        "commit",
        "committed",
        "votedfor",
    ];
    matches!(words, [name, number] if is_number(number.text) && HEADINGS.contains(&name.text.to_lowercase().as_str()))
}

/// `1 1; 1 2` or `(1,1) (2,2)`: a list of several numbers ends, and another number follows.
fn has_several_lists(words: &[Word<'_>]) -> bool {
    let ends_list = |word: &Word<'_>| matches!(word.followed_by, Some(';' | ')' | ']'));
    words.windows(3).any(|three| {
        let is_in_list = three[0].followed_by.is_some_and(|next| next == ',' || next.is_ascii_digit());
        three.iter().all(|word| is_number(word.text)) && is_in_list && ends_list(&three[1])
    })
}

/// In `Follower 1 3 3` and `Follower 2 3 3`, the first numbers can be names or terms. Returns the first such line.
pub(super) fn unclear_name(rows: &[Row], lines: &[&str]) -> Option<usize> {
    let name_and_term = |row: &Row| {
        let plain = plain(lines[row.line - 1]);
        let words = words(&plain);
        let numbers = words.iter().filter(|word| is_number(word.text)).count();
        if !row.has_name || plain.contains(':') || numbers != row.stage.log.len() {
            return None;
        }
        Some((words.first()?.text.to_owned(), row.stage.log.first()?.term))
    };
    let counts_up = |pair: &&[Row]| match (name_and_term(&pair[0]), name_and_term(&pair[1])) {
        (Some((name, term)), Some(next)) => next == (name, term + 1),
        _ => false,
    };
    rows.windows(2).find(counts_up).map(|pair| pair[0].line)
}

pub(super) fn too_long() -> String {
    t!("A log can have at most {limit} entries.", limit = STAGED_ENTRIES_MAX)
}

/// The errors of its functions are whole sentences.
struct Reader<'a> {
    row: Row,
    rest: &'a [Word<'a>],
    /// Whether a dash or “empty” has said that no more entries follow.
    has_ended: bool,
}

impl Reader<'_> {
    const fn has_begun(&self) -> bool {
        self.has_ended || !self.row.stage.log.is_empty()
    }

    fn take(&mut self, word: &Word<'_>) -> Result<(), String> {
        match word.text.to_lowercase().as_str() {
            "|" if self.row.stage.commit > 0 => return Err(t!("A line can have only one bar.").into()),
            "|" => {
                self.row.stage.commit = self.row.stage.log.len() as Index;
                return Ok(());
            }
            "for" | "of" | "in" if self.row.stage.leads => {}
            "term" | "任期" if self.is_term_of_leader() && word.followed_by != Some(':') => {
                self.row.stage.term = self.number().unwrap_or(0).min(TERM_MAX);
            }
            "term" | "currentterm" | "任期" if self.has_begun() || self.next_number_stands_alone() => {
                self.number();
                return Err(t!(
                    "A line has only the terms of its entries. All nodes start in the same term."
                )
                .into());
            }
            text if means_empty(text) => self.has_ended = true,
            "log" | "follower" | "followers" | "日志" | "跟随者" | "追随者" | "的" => {}
            // “Server 1 1 1 2”
            "server" | "node" | "peer" | "replica" | "servidor" | "nodo" | "服务器" | "节点"
                if !self.has_begun() =>
            {
                if word.followed_by != Some(':') {
                    self.number();
                }
            }
            text if means_leader(text) => self.row.stage.leads = true,
            text if means_down(text) => self.row.is_down = true,
            text if means_index(text) => self.row.says_index = true,
            _ if word.is_command() => return self.add_commands(word),
            _ if self.is_name(word) => {}
            text if is_number(text) => return self.add_entry(word),
            _ => return Err(not_a_term(word.text)),
        }
        self.row.has_name |= !self.has_begun();
        Ok(())
    }

    /// “leader for term 8”. In Chinese, the term comes first: “任期 8 的领导人”.
    fn is_term_of_leader(&self) -> bool {
        self.row.stage.leads
            || matches!(self.rest, [_, of, leader, ..] if of.text == "的" && means_leader(leader.text))
    }

    /// Takes the next word, if it is a number.
    fn number(&mut self) -> Option<Term> {
        let number = self.rest.first()?.text.parse().ok()?;
        self.rest = &self.rest[1..];
        Some(number)
    }

    /// `term 3: 1 1`, `(term 3) 1 1` or `term 3, log 1 1`. In `Term 1 1 2`, the word only names the row.
    fn next_number_stands_alone(&self) -> bool {
        let [number, after, ..] = self.rest else { return false };
        matches!(number.followed_by, Some(':' | ')')) || after.text.eq_ignore_ascii_case("log")
    }

    /// `s1`, `1:`, `1.`, `1)` or `[1]` before the entries. But `[1] [1] [2]` are three entries.
    fn is_name(&self, word: &Word<'_>) -> bool {
        if self.has_begun() {
            return false;
        }
        if !is_number(word.text) {
            return word.text.starts_with(char::is_alphabetic)
                || word.text.strip_suffix('.').is_some_and(is_number);
        }
        let is_closed = |word: &Word<'_>| matches!(word.followed_by, Some(')' | ']'));
        let begins_log = |next: &Word<'_>| {
            (is_number(next.text) || matches!(next.text, "empty" | "空" | "-"))
                && next.followed_by != word.followed_by
        };
        word.followed_by == Some(':') || (is_closed(word) && self.rest.first().is_some_and(begins_log))
    }

    /// Commands follow their terms one by one, or all together: `1 1 set(x, 5) get(x)`.
    fn add_commands(&mut self, first: &Word<'_>) -> Result<(), String> {
        let (more, rest) = self.rest.split_at(self.rest.iter().take_while(|word| word.is_command()).count());
        self.rest = rest;
        let log = &mut self.row.stage.log;
        let with_commands =
            log.iter().rposition(|entry| entry.operation.is_some()).map_or(0, |last| last + 1);
        let waiting = &mut log[with_commands..];
        if waiting.len() != more.len() + 1 {
            return Err(t!("Write one term for each command, in the same line.").into());
        }
        for (entry, word) in waiting.iter_mut().zip(std::iter::once(first).chain(more)) {
            entry.operation = Some(word.operation().ok_or(t!("Write a command like set(x, 5) or get(x)."))?);
        }
        Ok(())
    }

    /// Adds an entry, or else the nearest thing that is right.
    fn add_entry(&mut self, word: &Word<'_>) -> Result<(), String> {
        if self.has_ended {
            return Err(t!(
                "A log cannot have a hole. A node accepts an entry only if it has the one before."
            )
            .into());
        }
        if word.followed_by == Some(':') {
            return Err(not_a_term(&format!("{}:", word.text)));
        }
        let log = &mut self.row.stage.log;
        let before = log.last().map_or(0, |entry| entry.term);
        let digits: Vec<Term> = word.text.chars().filter_map(|digit| digit.to_digit(10)).collect();
        // Text that is copied from a PDF can lose its spaces.
        let is_glued = digits.len() > DIGITS_MAX || matches!(digits[..], [0, _, _, ..]);
        if log.is_empty() && is_glued && digits.is_sorted() {
            log.extend(digits.into_iter().map(|term| StagedEntry { term, operation: None }));
            return Err(t!("Put a space between the terms.").into());
        }
        let term = word.text.parse().ok().filter(|term| *term <= TERM_MAX);
        let example = || Operation::Put { key: "x".into(), value: "3".into() };
        let operation = word.brackets.map(|_| word.operation().unwrap_or_else(example));
        log.push(StagedEntry { term: term.unwrap_or(1).max(before), operation });
        match term {
            None => Err(t!("A term can be at most {limit}.", limit = TERM_MAX)),
            Some(term) if term < before => {
                Err(t!("Term {term} comes after term {before}. In a log, terms never go down.", term, before))
            }
            _ if word.brackets.is_some() && word.operation().is_none() => {
                Err(t!("Write a key, an arrow and a value in the brackets.").into())
            }
            _ => Ok(()),
        }
    }
}

fn not_a_term(word: &str) -> String {
    t!("“{word}” is not a term. Write a number for each entry.", word = shortened(word))
}
