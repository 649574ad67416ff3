//! Logs as they stand on a slide: one line for each node, with the term of each entry.
//!
//! ```text
//!     1 2 3 4
//! s1: 1 1 2(x←3) leader
//! s2: 1 | 1
//! s3: empty
//! ```
//!
//! A bar ends the entries that the node knows to be committed.

use std::fmt::Write as _;

use recraft_protocol::log::Payload;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId, NodeSet, Term};
use recraft_sim::setup::Setup;
use recraft_sim::stage::{NodeStage, STAGED_ENTRIES_MAX, StagedEntry};
use recraft_telling::words::lists::sentence;
use recraft_words::t;

use crate::grammar::VERSION;
use crate::typed::{self, Plain};
use crate::write::staged_entry;
use crate::{setup_error, start};

pub const NODES_MAX: usize = 25;
/// The highest term. Elections must be able to count on from it.
pub const TERM_MAX: Term = 1_000_000;
const LEADER: &str = "leader";
/// A first row that counts up is a row of indexes if it has at least so many numbers.
const LEAST_INDEXES: usize = 4;
/// How many characters of a line an error shows.
const SHOWN_MAX: usize = 60;

/// The logs of a slide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    rows: Vec<Row>,
    /// The line with a row of indexes, which is no log. Counted from 1.
    pub skipped: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Row {
    /// Counted from 1.
    line: usize,
    label: String,
    /// Its term is 0, unless the line says “leader for term 8”.
    stage: NodeStage,
}

/// A line that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unreadable {
    /// Counted from 1.
    pub line: usize,
    /// A whole sentence.
    pub what: String,
    pub wrong: String,
    /// A similar line that can be read.
    pub right: Option<String>,
}

impl Slide {
    /// # Errors
    /// Names the first line that cannot be read.
    pub fn read(text: &str) -> Result<Self, Unreadable> {
        let mut slide = Self::default();
        for (written, line) in typed::lines(text).into_iter().zip(1..) {
            let refuse = |what, right: Option<String>| Unreadable {
                line,
                what,
                wrong: shortened(written.trim()),
                right: right.as_deref().map(shortened),
            };
            let plain = Plain::of(written).text;
            let words = words(plain.split('#').next().unwrap_or_default());
            if words.is_empty() {
                continue;
            }
            let row = Row { line, ..read_row(&words).map_err(|flaw| refuse(flaw.what, flaw.right))? };
            if row.stage.leads && slide.leader().is_some() {
                let right = written.replace(LEADER, "").trim().to_owned();
                return Err(refuse(t!("Only one node can start as leader.").into(), Some(right)));
            }
            slide.rows.push(row);
            if slide.rows.len() == 2
                && slide.skipped.is_none()
                && slide.rows[0].counts_indexes(&slide.rows[1])
            {
                slide.skipped = Some(slide.rows.remove(0).line);
            }
            if slide.rows.len() > NODES_MAX {
                return Err(refuse(t!("There can be at most {limit} nodes.", limit = NODES_MAX), None));
            }
        }
        slide.share_values();
        Ok(slide)
    }

    /// A slide often has the value of an entry in only one row.
    fn share_values(&mut self) {
        let longest = self.rows.iter().map(|row| row.stage.log.len()).max().unwrap_or(0);
        for place in 0..longest {
            let mut entries: Vec<&mut StagedEntry> =
                self.rows.iter_mut().filter_map(|row| row.stage.log.get_mut(place)).collect();
            let known: Table<Term, Operation> =
                entries.iter().filter_map(|entry| Some((entry.term, entry.operation.clone()?))).collect();
            for entry in entries.iter_mut().filter(|entry| entry.operation.is_none()) {
                entry.operation = known.get(&entry.term).cloned();
            }
        }
    }

    #[must_use]
    pub const fn nodes(&self) -> u32 {
        self.rows.len() as u32
    }

    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.stages().find(|(_, stage)| stage.leads).map(|(node, _)| node)
    }

    fn stages(&self) -> impl Iterator<Item = (NodeId, &NodeStage)> {
        (1..).map(NodeId).zip(self.rows.iter().map(|row| &row.stage))
    }

    /// The lowest term in which all nodes can start.
    #[must_use]
    pub fn least_term(&self) -> Term {
        let nodes: Vec<&NodeStage> = self.stages().map(|(_, stage)| stage).collect();
        let leader = nodes.iter().copied().find(|node| node.leads);
        start::least_term(&nodes, leader).max(leader.map_or(0, |leader| leader.term))
    }

    /// The cluster with all nodes in this term, and without a leader. It can be drawn even if it cannot exist.
    #[must_use]
    pub fn before_election(&self, term: Term) -> Setup {
        let stage =
            self.stages().map(|(node, stage)| (node, NodeStage { term, leads: false, ..stage.clone() }));
        Setup { stage: stage.collect(), ..Setup::one_cluster(self.nodes(), 1) }
    }

    /// The cluster with all nodes in this term.
    ///
    /// # Errors
    /// Says why it cannot exist, in whole sentences.
    pub fn setup(&self, term: Term) -> Result<Setup, String> {
        if self.rows.is_empty() {
            return Err(t!("Write one line for each node.").into());
        }
        let mut setup = self.before_election(term);
        let check = |setup: &Setup| setup.check().map_err(|error| sentence(&setup_error(&error)));
        check(&setup)?;
        if let Some((_, why)) = start::impossible(&setup).first() {
            return Err(sentence(why));
        }
        if let Some(leader) = self.leader() {
            if let Some(stage) = setup.stage.get_mut(&leader) {
                stage.leads = true;
            }
            let everyone: NodeSet = setup.stage.keys().copied().collect();
            start::elect_leaders(&mut setup, &everyone);
            check(&setup)?;
        }
        Ok(setup)
    }

    /// The scenario that starts with [`Slide::setup`].
    #[must_use]
    pub fn scenario(&self, term: Term) -> String {
        let title = t!("Your logs").replace('"', "'");
        let mut text =
            format!("recraft scenario {VERSION}\ntitle \"{title}\"\nshow logs\nnodes {}\n", self.nodes());
        for (node, stage) in self.stages() {
            let role = if stage.leads { "as leader, " } else { "" };
            let _ = write!(text, "{node} starts {role}with term {term}");
            if !stage.log.is_empty() {
                let _ = write!(
                    text,
                    ", log {}",
                    stage.log.iter().map(staged_entry).collect::<Vec<_>>().join(" ")
                );
            }
            if stage.commit > 0 {
                let _ = write!(text, ", committed {}", stage.commit);
            }
            text.push('\n');
        }
        text
    }

    /// The text of this slide with another leader, or without one.
    #[must_use]
    pub fn crowned(&self, text: &str, leader: Option<NodeId>) -> String {
        let mut lines: Vec<String> = typed::lines(text).into_iter().map(str::to_owned).collect();
        for (row, node) in self.rows.iter().zip((1..).map(NodeId)) {
            let Some(line) = lines.get_mut(row.line - 1) else { continue };
            match (row.stage.leads, leader == Some(node)) {
                (false, true) => {
                    let end = line.split('#').next().unwrap_or_default().trim_end().len();
                    line.insert_str(end, &format!(" {LEADER}"));
                }
                (true, false) => *line = without_crown(line, row),
                _ => {}
            }
        }
        lines.join("\n")
    }
}

/// The line stays as it was typed, if the crown is only its last word.
fn without_crown(line: &str, row: &Row) -> String {
    match line.trim_end().strip_suffix(LEADER) {
        Some(rest) if !row.stage.log.is_empty() => rest.trim_end().to_owned(),
        _ => line_of(&NodeStage { leads: false, ..row.stage.clone() }),
    }
}

impl Row {
    /// Whether this first row is the header above the logs.
    fn counts_indexes(&self, next: &Self) -> bool {
        let NodeStage { log, commit, leads, .. } = &self.stage;
        let counts =
            log.iter().zip(1..).all(|(entry, index)| entry.term == index && entry.operation.is_none());
        let is_named = ["index", "índice", "indice"].iter().any(|name| self.label.contains(name));
        let is_long = self.label.is_empty() && log.len() >= LEAST_INDEXES.max(next.stage.log.len());
        counts && *commit == 0 && !leads && (is_named || is_long)
    }
}

/// The lines for these nodes. `None` if a log has a snapshot, a later epoch, a change of members, or too many entries.
#[must_use]
pub fn text_of(nodes: &[&Node], leader: Option<NodeId>) -> Option<String> {
    if nodes.len() > NODES_MAX {
        return None;
    }
    let mut lines = Vec::new();
    for (node, name) in nodes.iter().zip((1..).map(NodeId)) {
        let log = staged_log(node)?;
        let leads = leader == Some(node.id());
        let stage = NodeStage { log, commit: node.commit(), leads, ..NodeStage::default() };
        lines.push(format!("{name}: {}", line_of(&stage)));
    }
    Some(lines.join("\n"))
}

/// The entries of a node, if a line can say them all.
fn staged_log(node: &Node) -> Option<Vec<StagedEntry>> {
    let is_plain = node.log().base().index == 0 && node.at().epoch == 0;
    if !is_plain || node.log().iter().len() > STAGED_ENTRIES_MAX {
        return None;
    }
    let mut log = Vec::new();
    for entry in node.log().iter() {
        let operation = match &entry.payload {
            Payload::Noop => None,
            Payload::Command(command) => Some(command.operation.clone()),
            Payload::Config(_) => return None,
        };
        log.push(StagedEntry { term: entry.id.at.term, operation });
    }
    Some(log)
}

/// Only the values that a line can say stay in it.
fn line_of(stage: &NodeStage) -> String {
    let mut words = Vec::new();
    for (entry, index) in stage.log.iter().zip(1..) {
        words.push(match &entry.operation {
            Some(Operation::Put { key, value }) if is_word(key) && is_word(value) => {
                format!("{}({key}←{value})", entry.term)
            }
            _ => entry.term.to_string(),
        });
        if index == stage.commit {
            words.push("|".to_owned());
        }
    }
    if stage.log.is_empty() {
        words.push("empty".to_owned());
    }
    if stage.leads {
        words.push(LEADER.to_owned());
    }
    words.join(" ")
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_alphanumeric() || "._".contains(c))
}

/// A word of a line, with the text in the round brackets after it.
#[derive(Clone, Copy, Debug)]
struct Word<'a> {
    text: &'a str,
    /// With the closing bracket, if it is there.
    brackets: Option<&'a str>,
}

fn words(mut line: &str) -> Vec<Word<'_>> {
    let separates = |c: char| c.is_whitespace() || ",;:[]{}()\"".contains(c);
    let mut words = Vec::new();
    loop {
        line = line.trim_start_matches(separates);
        if line.is_empty() {
            return words;
        }
        let end = line.find(|c| separates(c) || c == '|').unwrap_or(line.len()).max(1);
        let (text, rest) = line.split_at(end);
        let mut brackets = None;
        line = rest;
        // Brackets after a term have what its entry writes, unless they say “(leader)”.
        if is_number(text)
            && let Some(inside) = rest.trim_start().strip_prefix('(')
            && !inside.to_lowercase().starts_with(LEADER)
        {
            let length = inside.find(')').map_or(inside.len(), |close| close + 1);
            brackets = Some(&inside[..length]);
            line = &inside[length..];
        }
        words.push(Word { text, brackets });
    }
}

fn is_number(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// What is wrong in a line.
struct Flaw {
    /// A whole sentence.
    what: String,
    /// A similar line that can be read.
    right: Option<String>,
}

/// Reads a line. After a flaw it goes on with the nearest thing that is right, so that it can suggest a whole line. Only the
/// first flaw is reported.
fn read_row(words: &[Word<'_>]) -> Result<Row, Flaw> {
    let mut row = Row::default();
    let mut first_flaw = None;
    let mut words = words.iter().peekable();
    let mut is_empty = false;
    while let Some(&Word { text, brackets }) = words.next() {
        let lower = text.to_lowercase();
        let stage = &mut row.stage;
        let flaw = match lower.as_str() {
            "|" if stage.commit > 0 => Some(t!("A line can have only one bar.").into()),
            "|" => {
                stage.commit = stage.log.len() as Index;
                None
            }
            LEADER | "líder" | "lider" => {
                stage.leads = true;
                None
            }
            "for" | "of" | "in" if stage.leads => None,
            "term" if stage.leads => {
                let term = words.next_if(|word| is_number(word.text)).and_then(|word| word.text.parse().ok());
                stage.term = term.unwrap_or(0).min(TERM_MAX);
                None
            }
            "empty" | "vacío" | "vacio" | "-" | "∅" => {
                is_empty = true;
                None
            }
            "log" | "follower" | "followers" => None,
            _ if is_number(text) => add_entry(stage, text, brackets),
            word if (stage.log.is_empty() && word.starts_with(char::is_alphabetic)) || word == "index" => {
                row.label += word;
                // “Server 1: 1 1 2”
                if matches!(word, "server" | "node" | "servidor" | "nodo") {
                    words.next_if(|word| is_number(word.text));
                }
                None
            }
            _ => Some(t!("“{word}” is not a term. Write a number for each entry.", word = shortened(text))),
        };
        first_flaw = first_flaw.or(flaw);
        if row.stage.log.len() > STAGED_ENTRIES_MAX {
            let what = t!("A log can have at most {limit} entries.", limit = STAGED_ENTRIES_MAX);
            return Err(Flaw { what, right: None });
        }
    }
    if first_flaw.is_none() && row.stage.log.is_empty() && !is_empty {
        first_flaw = Some(t!("This line has no entries. If the log is empty, write “empty”.").into());
    }
    match first_flaw {
        Some(what) => Err(Flaw { what, right: Some(line_of(&row.stage)) }),
        None => Ok(row),
    }
}

/// Adds an entry, or else the nearest thing that is right. Then it says what was wrong.
fn add_entry(stage: &mut NodeStage, text: &str, brackets: Option<&str>) -> Option<String> {
    let before = stage.log.last().map_or(1, |entry| entry.term);
    let digits: Vec<Term> = text.chars().filter_map(|digit| digit.to_digit(10)).collect();
    // Text that is copied from a PDF can lose its spaces.
    if stage.log.is_empty() && digits.len() > LEAST_INDEXES && digits.is_sorted() && digits[0] > 0 {
        stage.log.extend(digits.into_iter().map(|term| StagedEntry { term, operation: None }));
        return Some(t!("Put a space between the terms.").into());
    }
    let term = text.parse().ok().filter(|term| *term <= TERM_MAX);
    let operation = brackets.map(read_write);
    let what = match (term, &operation) {
        (None, _) => Some(t!("A term can be at most {limit}.", limit = TERM_MAX)),
        (Some(0), _) => Some(t!("The first term is 1, not 0.").into()),
        (Some(term), _) if term < before => {
            Some(t!("Term {term} comes after term {before}. In a log, terms never go down.", term, before))
        }
        (_, Some(None)) => Some(t!("Write a key, an arrow and a value in the brackets.").into()),
        _ => None,
    };
    let example = || Operation::Put { key: "x".into(), value: "3".into() };
    let operation = operation.map(|operation| operation.unwrap_or_else(example));
    stage.log.push(StagedEntry { term: term.unwrap_or(before).max(before), operation });
    what
}

/// `x←3)`, `x <- 3)`, `x = 3)`
fn read_write(brackets: &str) -> Option<Operation> {
    let inside = brackets.strip_suffix(')')?;
    // Slides from PowerPoint have the arrow of its own font.
    let arrows = ["←", "⟵", "\u{f0df}", "<-", ":=", "="];
    let (key, value) = arrows.iter().find_map(|arrow| inside.split_once(arrow))?;
    let (key, value) = (key.trim(), value.trim());
    (is_word(key) && is_word(value)).then(|| Operation::Put { key: key.into(), value: value.into() })
}

fn shortened(line: &str) -> String {
    match line.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}
