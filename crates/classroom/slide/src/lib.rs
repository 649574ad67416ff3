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
//! That is the plain form. People paste many others, so the lab reads the table first, and then the logs:
//!
//! 1. `grid` turns the text into lines with cells. `markup` removes Markdown and LaTeX for it, and `packed` finds the rows in
//!    lists of lists. `stacked` reads slides that have three rows for each log. `decimals` turns `2.0` into `2`.
//! 2. `columns` says what each column is, and `pairs` replaces each `pair` such as `(2,1)` by its term. `label` reads
//!    numbers such as `t1`, in a pair or alone.
//! 3. `row_reader` makes a `row` of the `words` of each line, and `remark` reads the text after its entries. `sheet` joins the
//!    rows that belong together.
//! 4. `fit` compares the `name` of each row with the others, and says which rows are logs. `holes` checks their first cells,
//!    and `left_out` checks the words that they lose.
//! 5. `numbering` counts terms and indexes as the lab does.
//!
//! Each guess is a [`Reading`], and a [`Change`] writes the text for another one. `more_nodes` looks for a larger cluster in
//! which the logs can exist. `history` writes the scenario that leads to the logs.

mod change;
mod columns;
mod correction;
mod decimals;
mod fit;
mod grid;
mod history;
mod holes;
mod label;
mod left_out;
mod markup;
mod more_nodes;
mod name;
mod numbering;
mod packed;
mod pair;
mod pairs;
mod reading;
mod remark;
mod row;
mod row_reader;
mod sheet;
mod stacked;
mod words;

use std::fmt::Write as _;

use recraft_explain::words::lists::sentence;
use recraft_explain::words::past;
use recraft_i18n::{NUMBERS, NodeNames, t};
use recraft_lesson::nodes_by_name;
use recraft_log_solver::{Contradiction, Member, NotLeader, State, Verdict, dangers, decide, least_term};
use recraft_protocol::log::Payload;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{Index, NodeId, NodeSet, Term};
use recraft_scenario::VERSION;
use recraft_scenario::typed::Plain;
use recraft_scenario::write::{quoted, staged_entry};
use recraft_scenario::{setup_error, start};
use recraft_sim::server::Server;
use recraft_sim::setup::{Setup, SetupError};
use recraft_sim::stage::{self, NodeStage, STAGED_ENTRIES_MAX, StageFault, StagedEntry};

pub use change::Change;
pub use more_nodes::MoreNodes;
pub use reading::{Place, Reading};
pub use recraft_scenario::start::Objection;
use row::Row;
use sheet::Sheet;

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
    names: NodeNames,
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
    /// A line that says the same, and can be read. `None` if only the user knows what is right.
    pub right: Option<String>,
}

impl Unreadable {
    fn new(line: usize, written: &str, what: String, right: Option<&str>) -> Self {
        let right = match right {
            // A shortened correction would lack entries.
            Some(right) if right.chars().count() <= SHOWN_MAX => Some(right.to_owned()),
            _ => None,
        };
        Self { line, what, wrong: shortened(written.trim()), right }
    }
}

impl Slide {
    /// # Errors
    /// Names the first line that cannot be read.
    pub fn read(text: &str) -> Result<Self, Unreadable> {
        let sheet = Sheet::read(text)?;
        let mut readings = sheet.readings.clone();
        let rows = numbering::renumbered(&sheet, &mut readings)?;
        let mut slide = Self { rows, readings, ..Self::default() };
        slide.name_nodes();
        slide.share_values();
        slide.verdict = slide.search();
        slide.check_commits(&left_out::commit_indexes(text, &slide.rows))?;
        let least = slide.least_term();
        let is_behind = |row: &Row| (1..least).contains(&row.stage.term);
        if slide.rows.iter().any(|row| row.stage.leads && is_behind(row)) {
            slide.readings.push(Reading::LaterTerm(least));
        } else if slide.rows.iter().any(is_behind) {
            slide.readings.push(Reading::SameTerm(least));
        }
        Ok(slide)
    }

    /// Asks about a word such as “committed” that the lab leaves out, if the logs would get another verdict with it.
    /// `listed` has the commit indexes in lines of their own.
    fn check_commits(&self, listed: &[Index]) -> Result<(), Unreadable> {
        let counts_from_zero = self.readings.contains(&Reading::IndexesFromZero);
        let mut other = self.clone();
        for (place, row) in other.rows.iter_mut().enumerate() {
            let own =
                if listed[place] == 0 { 0 } else { listed[place].saturating_add(counts_from_zero.into()) };
            let in_row = left_out::highest_commit(row, counts_from_zero).max(row.stage.commit);
            row.stage.commit = own.min(row.stage.log.len() as Index).max(in_row);
        }
        let mut rows = self.rows.iter().zip(&other.rows);
        let Some((first, _)) = rows.find(|(row, other)| row.stage.commit < other.stage.commit) else {
            return Ok(());
        };
        other.verdict = other.search();
        let answer = |slide: &Self| slide.setup(slide.least_term()).ok().map(|_| slide.has_history());
        if answer(self) == answer(&other) {
            return Ok(());
        }
        Err(first.refuse(left_out::which_are_committed()))
    }

    fn name_nodes(&mut self) {
        let written: Vec<&str> = self.rows.iter().map(|row| row.name.as_str()).collect();
        let names = name::all_different(&written);
        for (row, name) in self.rows.iter().zip(&names) {
            if !row.name.is_empty() && row.name != *name {
                self.readings.push(Reading::Renamed { line: row.line, name: name.clone() });
            }
        }
        self.names = (1..).map(NodeId).zip(names).filter(|(node, name)| node.to_string() != *name).collect();
    }

    /// What the slide calls its nodes. The node of the first row is always `n1` in a scenario.
    #[must_use]
    pub const fn names(&self) -> &NodeNames {
        &self.names
    }

    /// The line of a scenario that has these names.
    fn line_of_names(&self) -> Option<String> {
        if self.names.is_empty() {
            return None;
        }
        let each = self.names.written().iter().map(|(node, name)| format!("{node} {}", quoted(name)));
        Some(format!("names {}", each.collect::<Vec<_>>().join(", ")))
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
            Verdict::Impossible(reason) => {
                nodes_by_name(&past::reason(reason, &start::rows(&self.members())), &self.names)
            }
            Verdict::Unknown => {
                let why = if self.hidden_entries_can_differ() {
                    t!("That can depend on the entries that are not shown.").into()
                } else {
                    t!(
                        "Its search is short, and takes at most {nodes} nodes, {entries} entries and {terms} terms.",
                        nodes = recraft_log_solver::NODES_MAX,
                        entries = recraft_log_solver::ENTRIES_MAX,
                        terms = recraft_log_solver::TERMS_MAX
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
        let found = match &self.verdict {
            Verdict::Possible(history) => history.term,
            Verdict::Impossible(_) | Verdict::Unknown => least_term(&members),
        };
        members.iter().map(|member| member.term).fold(found, Term::max)
    }

    /// The cluster with all nodes in this term, and without a leader. It can be drawn even if it cannot exist.
    #[must_use]
    pub fn before_election(&self, term: Term) -> Setup {
        let stage =
            self.stages().map(|(node, stage)| (node, NodeStage { term, leads: false, ..stage.clone() }));
        Setup { stage: stage.collect(), names: self.names.clone(), ..Setup::one_cluster(self.nodes(), 1) }
    }

    /// The cluster with all nodes in this term.
    ///
    /// # Errors
    /// Says why it cannot exist, in whole sentences.
    pub fn setup(&self, term: Term) -> Result<Setup, Objection> {
        // The objections are those against the lines of a scenario, which have the numbers of the nodes.
        self.checked_setup(term)
            .map_err(|objection| Objection { why: nodes_by_name(&objection.why, &self.names), ..objection })
    }

    fn checked_setup(&self, term: Term) -> Result<Setup, Objection> {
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
        if let Some(names) = self.line_of_names() {
            let _ = writeln!(text, "{names}");
        }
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

/// The lines for these nodes. `None` if a log has a snapshot, a later epoch, a change of members, or too many entries.
/// The nodes keep their names, if lines can say them all.
#[must_use]
pub fn text_of(nodes: &[&Server], leader: Option<NodeId>, names: &NodeNames) -> Option<String> {
    if nodes.len() > NODES_MAX {
        return None;
    }
    let mut numbered = Vec::new();
    let mut named = Vec::new();
    for (server, number) in nodes.iter().zip((1..).map(NodeId)) {
        let node = server.node_or_disk();
        let log = staged_log(node)?;
        let leads = leader == Some(node.id());
        let stage = NodeStage { log, commit: node.commit(), leads, ..NodeStage::default() };
        let row = Row { name: number.to_string(), stage, is_down: !server.is_up(), ..Row::default() };
        numbered.push(row.text());
        let name = names.written().get(&node.id()).unwrap_or(&row.name).clone();
        named.push(Row { name, ..row });
    }
    if !names.is_empty()
        && let Ok(text) = change::plain_lines(named)
    {
        return Some(text);
    }
    Some(numbered.join("\n"))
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
