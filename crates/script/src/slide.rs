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
//!
//! `words` and `row` read one line. `numbering` finds the row of indexes, and counts terms and indexes as the lab does.
//! `stacked` reads slides that have three rows for each log. `history` writes the scenario that leads to the logs.

mod history;
mod numbering;
mod row;
mod stacked;
mod words;

use std::fmt::Write as _;

use recraft_logs::{Contradiction, Member, NotLeader, State, Verdict, dangers, decide, least_term};
use recraft_protocol::log::Payload;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId, NodeSet, Term};
use recraft_sim::server::Server;
use recraft_sim::setup::{Setup, SetupError};
use recraft_sim::stage::{self, NodeStage, STAGED_ENTRIES_MAX, StageFault, StagedEntry};
use recraft_telling::words::lists::sentence;
use recraft_telling::words::past;
use recraft_words::{NUMBERS, t};

use crate::grammar::VERSION;
use crate::typed::{self, Plain};
use crate::write::staged_entry;
use crate::{setup_error, start};

pub use crate::start::Objection;
pub use numbering::Reading;
use row::Row;

pub const NODES_MAX: usize = 25;
/// The highest term. Elections must be able to count on from it.
pub const TERM_MAX: Term = 1_000_000;
const LEADER: &str = "leader";
/// How many characters of a line an error shows.
const SHOWN_MAX: usize = 60;

/// The logs of a slide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    rows: Vec<Row>,
    /// What the lab has decided about the text. Show all of it to the user.
    pub readings: Vec<Reading>,
    verdict: Verdict,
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

impl Unreadable {
    fn new(line: usize, written: &str, what: String, right: Option<&str>) -> Self {
        Self { line, what, wrong: shortened(written.trim()), right: right.map(shortened) }
    }
}

impl Slide {
    /// # Errors
    /// Names the first line that cannot be read.
    pub fn read(text: &str) -> Result<Self, Unreadable> {
        let mut slide = Self::default();
        let unstacked = stacked::as_rows(text);
        let lines = typed::lines(unstacked.as_deref().unwrap_or(text));
        let refuse = |line: usize, what| Unreadable::new(line, lines[line - 1], what, None);
        for (written, line) in lines.iter().zip(1..) {
            let Some(row) = Row::read(written, line)? else { continue };
            if row.stage.leads && slide.leader().is_some() {
                let what = t!("Only one node can start as leader.").into();
                return Err(Unreadable::new(line, written, what, Some(&without_crown(written))));
            }
            slide.rows.push(row);
            // One row can have the indexes.
            if slide.rows.len() > NODES_MAX + 1 {
                break;
            }
        }
        if let Some(line) = row::unclear_name(&slide.rows, &lines) {
            return Err(refuse(
                line,
                t!("Put a colon after each name, so that the lab knows where the entries begin.").into(),
            ));
        }
        slide.readings = numbering::renumber(&mut slide.rows).map_err(|flaw| refuse(flaw.line, flaw.what))?;
        if unstacked.is_some() {
            // The user has not written that row of indexes.
            slide.readings.retain(|reading| reading.switch().is_none());
            slide.readings.insert(0, Reading::Stacked);
        }
        if let Some(row) = slide.rows.get(NODES_MAX) {
            return Err(refuse(row.line, t!("There can be at most {limit} nodes.", limit = NODES_MAX)));
        }
        slide.share_values();
        slide.verdict = slide.search();
        let least = slide.least_term();
        if slide.rows.iter().any(|row| (1..least).contains(&row.stage.term)) {
            slide.readings.push(Reading::LaterTerm(least));
        }
        Ok(slide)
    }

    fn search(&self) -> Verdict {
        match decide(&State::of(&self.members(), 0)) {
            // Other hidden entries could give another answer.
            Verdict::Impossible(_) if self.hidden_entries_can_differ() => Verdict::Unknown,
            Verdict::Possible(mut history) if self.hidden_entries_can_differ() => {
                let has_entry_of_term =
                    |row: &Row| row.stage.log.last().is_some_and(|entry| entry.term == history.term);
                history.is_lowest &= self.rows.iter().any(has_entry_of_term);
                Verdict::Possible(history)
            }
            verdict => verdict,
        }
    }

    /// Logs that agree on their first shown entry also agree on all entries before it.
    fn hidden_entries_can_differ(&self) -> bool {
        self.readings.iter().any(|reading| {
            let Reading::StartsAt(index) = *reading else { return false };
            self.rows
                .windows(2)
                .any(|pair| pair[0].stage.log.get(index - 1) != pair[1].stage.log.get(index - 1))
        })
    }

    /// Whether the search has found events that lead to these logs.
    #[must_use]
    pub const fn has_history(&self) -> bool {
        matches!(self.verdict, Verdict::Possible(_))
    }

    /// Whether the logs can exist, in whole sentences. Ask [`Slide::setup`] first, which knows more reasons against them.
    #[must_use]
    pub fn verdict(&self) -> String {
        match &self.verdict {
            Verdict::Possible(history) => past::from_term(history),
            Verdict::Impossible(reason) => past::reason(reason, &start::rows(&self.members())),
            Verdict::Unknown => {
                let why = if self.hidden_entries_can_differ() {
                    t!("That can depend on the entries that are not shown.").into()
                } else {
                    t!(
                        "Its search is short, and takes at most {nodes} nodes, {entries} entries and {terms} terms.",
                        nodes = recraft_logs::NODES_MAX,
                        entries = recraft_logs::ENTRIES_MAX,
                        terms = recraft_logs::TERMS_MAX
                    )
                };
                format!("{} {why}", t!("The lab does not know whether these logs can exist."))
            }
        }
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

    /// The nodes that crash at the start.
    #[must_use]
    pub fn down(&self) -> NodeSet {
        (1..).map(NodeId).zip(&self.rows).filter(|(_, row)| row.is_down).map(|(node, _)| node).collect()
    }

    fn members(&self) -> Vec<Member> {
        self.stages().map(|(node, stage)| stage.as_member(node)).collect()
    }

    fn stages(&self) -> impl Iterator<Item = (NodeId, &NodeStage)> {
        (1..).map(NodeId).zip(self.rows.iter().map(|row| &row.stage))
    }

    /// The lowest term in which all nodes can start.
    #[must_use]
    pub fn least_term(&self) -> Term {
        let members = self.members();
        let leader = members.iter().find(|member| member.leads);
        let found = match &self.verdict {
            Verdict::Possible(history) => history.term,
            Verdict::Impossible(_) | Verdict::Unknown => least_term(&members),
        };
        found.max(leader.map_or(0, |leader| leader.term))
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
    pub fn setup(&self, term: Term) -> Result<Setup, Objection> {
        if self.rows.is_empty() {
            return Err(Objection::new(NodeId(1), t!("Write one line for each node.").into()));
        }
        let mut setup = self.before_election(term);
        let check = |setup: &Setup| setup.check().map_err(|error| objection(&error, setup));
        check(&setup)?;
        let everyone: NodeSet = setup.stage.keys().copied().collect();
        let members = stage::members(&everyone, &setup.stage);
        if let Some(&danger) = dangers(&members).first() {
            let objection = Objection::of_danger(danger, &members);
            return Err(Objection { why: sentence(&objection.why, NUMBERS), ..objection });
        }
        if let Some(leader) = self.leader() {
            if let Some(stage) = setup.stage.get_mut(&leader) {
                stage.leads = true;
            }
            start::elect_leaders(&mut setup, &everyone);
            check(&setup)?;
        }
        if let Verdict::Impossible(reason) = &self.verdict {
            return Err(Objection::of_search(reason, &start::rows(&self.members())));
        }
        Ok(setup)
    }

    /// The scenario that starts with [`Slide::setup`].
    #[must_use]
    pub fn scenario(&self, term: Term) -> String {
        let title = t!("Your logs").replace('"', "'");
        let mut text = format!("recraft scenario {VERSION}\ntitle \"{title}\"\n");
        // Readers of these logs must know which entries the lab has made up.
        for reading in self.readings.iter().filter(|reading| matches!(reading, Reading::StartsAt(_))) {
            let _ = writeln!(text, "about \"{}\"", reading.words().replace('"', "'"));
        }
        let _ = writeln!(text, "show logs\nnodes {}", self.nodes());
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
        for node in self.down().iter() {
            let _ = writeln!(text, "crash {node}");
        }
        text
    }

    /// The text of this slide with another leader, or without one.
    #[must_use]
    pub fn crowned(&self, text: &str, leader: Option<NodeId>) -> String {
        let text = stacked::as_rows(text).unwrap_or_else(|| text.into());
        let mut lines: Vec<String> = typed::lines(&text).into_iter().map(str::to_owned).collect();
        for (row, node) in self.rows.iter().zip((1..).map(NodeId)) {
            let Some(line) = lines.get_mut(row.line - 1) else { continue };
            match (row.stage.leads, leader == Some(node)) {
                (false, true) => {
                    let end = line.split('#').next().unwrap_or_default().trim_end().len();
                    line.insert_str(end, &format!(" {LEADER}"));
                }
                (true, false) => *line = without_crown(line),
                _ => {}
            }
        }
        lines.join("\n")
    }
}

/// The error in whole sentences, with the entries that it is about.
fn objection(error: &SetupError, setup: &Setup) -> Objection {
    let why = sentence(&setup_error(error), NUMBERS);
    let SetupError::Stage { node, fault } = error else { return Objection::new(NodeId(1), why) };
    let mut objection = Objection::new(*node, why);
    let StageFault::Contradiction(contradiction) = fault else { return objection };
    match contradiction {
        Contradiction::LogsDiverge { other, at } | Contradiction::CommittedDiffer { other, at } => {
            objection.at(*node, *at).at(*other, *at)
        }
        Contradiction::NotLeader {
            why: NotLeader::LacksOwn { other, at } | NotLeader::LacksCommitted { other, at },
            ..
        } => objection.at(*other, *at),
        Contradiction::NotLeader { why: NotLeader::NoMajority(election), .. } => {
            for (&refuser, stage) in setup.stage.iter().filter(|(node, _)| !election.votes.contains(**node)) {
                objection = objection.at(refuser, stage.log.len() as Index);
            }
            objection
        }
        _ => objection,
    }
}

/// A line without its comment, and with plain characters.
fn plain(line: &str) -> String {
    Plain::of(line).text.split('#').next().unwrap_or_default().to_owned()
}

/// The line stays as it was typed, if the crown is only its last word. Otherwise, it keeps its own numbers, and a name.
fn without_crown(line: &str) -> String {
    if let Some(rest) = line.trim_end().strip_suffix(LEADER) {
        return rest.trim_end().to_owned();
    }
    let Ok(Some(mut row)) = Row::read(line, 1) else { return line.into() };
    row.stage.leads = false;
    if row.has_name { format!("follower: {}", row.text()) } else { row.text() }
}

/// The lines for these nodes. `None` if a log has a snapshot, a later epoch, a change of members, or too many entries.
#[must_use]
pub fn text_of(nodes: &[&Server], leader: Option<NodeId>) -> Option<String> {
    if nodes.len() > NODES_MAX {
        return None;
    }
    let mut lines = Vec::new();
    for (server, name) in nodes.iter().zip((1..).map(NodeId)) {
        let node = server.node_or_disk();
        let log = staged_log(node)?;
        let leads = leader == Some(node.id());
        let stage = NodeStage { log, commit: node.commit(), leads, ..NodeStage::default() };
        let row = Row { stage, is_down: !server.is_up(), ..Row::default() };
        lines.push(format!("{name}: {}", row.text()));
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
            Payload::Command(command)
                if command.operation == history::filler(entry.id.at.term, log.len() + 1) =>
            {
                None
            }
            Payload::Command(command) => Some(command.operation.clone()),
            Payload::Config(_) => return None,
        };
        log.push(StagedEntry { term: entry.id.at.term, operation });
    }
    Some(log)
}

fn shortened(line: &str) -> String {
    match line.char_indices().nth(SHOWN_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}
