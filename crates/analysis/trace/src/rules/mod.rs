//! The rules of Raft. This checks whether a trace follows them.
//!
//! A trace rarely contains everything. So a rule has three possible results: it holds, it is broken, or it
//! cannot be checked. A rule is broken only if the trace proves it.

mod clients;
mod commits;
pub(crate) mod dropped;
mod elections;
mod groups;
mod messages;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::Serialize;

use crate::event::{Cluster, Config, Entry, Event, Ground, MessageKind, Node, Role, Term, What};
use crate::state::{Edit, NodeState};
use crate::trace::Trace;

use clients::Clients;
use groups::Groups;

/// A rule. [`words::rule`](crate::words::rule) says what it demands. Its name in JSON is the same in every
/// language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    OneLeader,
    ElectedByMajority,
    OneVote,
    UpToDateCandidate,
    TermNeverDecreases,
    CommitNeverDecreases,
    CommittedStays,
    CommittedByMajority,
    CommitsOwnTerm,
    LogsMatch,
    SameCommits,
    ReadsSeeWrites,
    OnceOnly,
    AcknowledgedStays,
    RefusesOldLeader,
    ChecksPreviousEntry,
}

impl Rule {
    /// If one event breaks several rules, the first of them is the reason for the others.
    pub const ALL: [Self; 16] = [
        Self::TermNeverDecreases,
        Self::OneVote,
        Self::UpToDateCandidate,
        Self::ElectedByMajority,
        Self::OneLeader,
        Self::RefusesOldLeader,
        Self::ChecksPreviousEntry,
        Self::AcknowledgedStays,
        Self::CommitNeverDecreases,
        Self::CommitsOwnTerm,
        Self::CommittedByMajority,
        Self::LogsMatch,
        Self::CommittedStays,
        Self::SameCommits,
        Self::ReadsSeeWrites,
        Self::OnceOnly,
    ];

    /// Whether it is checked only if nothing but the messages is known.
    const fn is_about_responses(self) -> bool {
        matches!(self, Self::AcknowledgedStays | Self::RefusesOldLeader | Self::ChecksPreviousEntry)
    }
}

/// A rule that was broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    pub rule: Rule,
    /// What happened, in one sentence.
    pub what: String,
    /// The events that prove it, as places in the trace. The last of them broke the rule.
    pub events: Vec<usize>,
}

impl Broken {
    /// The event that broke the rule.
    #[must_use]
    pub fn at(&self) -> usize {
        self.events.last().copied().unwrap_or_default()
    }
}

/// The result for a rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// It was broken. This is the first time.
    Broken(Broken),
    /// It looks as if it was broken. But the meaning of these lines was guessed, other lines were left out, or a safe
    /// program can do the same.
    Suspected(Broken),
    Holds {
        /// How often the trace contained enough facts to check it.
        checked: usize,
    },
    /// The trace does not contain the facts that are needed to check it.
    #[default]
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub rule: Rule,
    pub outcome: Outcome,
}

/// The broken rules, in the order in which they were broken.
pub fn broken(findings: &[Finding]) -> impl Iterator<Item = &Broken> {
    findings.iter().filter_map(|finding| match &finding.outcome {
        Outcome::Broken(broken) => Some(broken),
        _ => None,
    })
}

/// The rules that look broken, if the meaning of some lines was guessed correctly.
pub fn suspected(findings: &[Finding]) -> impl Iterator<Item = &Broken> {
    findings.iter().filter_map(|finding| match &finding.outcome {
        Outcome::Suspected(broken) => Some(broken),
        _ => None,
    })
}

/// The number of rules that hold, and the number of rules that cannot be checked.
#[must_use]
pub fn counts(findings: &[Finding]) -> (usize, usize) {
    let unknown = findings.iter().filter(|finding| finding.outcome == Outcome::Unknown).count();
    let holds = findings.iter().filter(|finding| matches!(finding.outcome, Outcome::Holds { .. })).count();
    (holds, unknown)
}

/// A node, and the event that showed a fact about it.
#[derive(Clone, Copy, Debug)]
struct Seen {
    node: Node,
    event: usize,
}

/// Facts that can exist only once in each term of a cluster, or once for each node and term.
type Terms = BTreeMap<(Option<Cluster>, Term, Node), Seen>;

/// An entry that was in a log, with the term of the entry before it.
#[derive(Clone, Debug)]
struct Link {
    entry: Entry,
    previous: Option<Term>,
    seen: Seen,
}

/// The entries of a cluster by their indexes. The term is also part of the key if several entries can have
/// the same index.
type Entries = BTreeMap<(Option<Cluster>, u64, Term), Link>;

/// Facts about a node that the rules need later.
#[derive(Clone, Debug, Default)]
struct Memory {
    /// Its highest term in its cluster, and the first event with this term.
    highest: Option<(Term, usize)>,
    /// The event with a lower term, until a second line confirms it.
    lower: Option<usize>,
    /// While it is leader: its term, its commit index, and the event with this commit index.
    reign: Option<(Term, u64, usize)>,
    /// The event that last increased its commit index.
    risen: Option<usize>,
    restarted: Option<usize>,
    /// The highest index that must survive a crash, because the node has acknowledged it or saved it on disk.
    kept: u64,
    /// The event that shows this.
    kept_since: Option<usize>,
    /// For each other node whose lines are missing: the latest term in which it accepted a message of this
    /// node, and the highest index that it has acknowledged in this term.
    heard: Vec<(Term, u64)>,
    /// The highest index in the responses that it has received, if the trace contains them.
    responses: Option<u64>,
    /// Whether it has received a message whose contents are missing.
    unclear: bool,
    /// The place of its next event.
    next: usize,
}

/// Checks the rules. You can add events to the trace and continue.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    next: usize,
    nodes: Vec<NodeState>,
    memories: Vec<Memory>,
    leaders: Terms,
    votes: Terms,
    /// The event that shows the last entry of each candidate.
    candidates: Terms,
    /// Every entry that was in a log.
    links: Entries,
    committed: Entries,
    /// Whether a commit index decreased, but this does not prove that a rule is broken.
    is_commit_unclear: bool,
    clients: Clients,
    only_messages: bool,
    wire: messages::Wire,
    /// The nodes that have to do with each other.
    groups: Groups,
    /// For each rule: nodes that break it only if they belong to the same cluster.
    apart: [Vec<Node>; Rule::ALL.len()],
    outcomes: [Outcome; Rule::ALL.len()],
}

/// An event, and the facts that the rules need to check it.
struct Step<'a> {
    trace: &'a Trace,
    event: &'a Event,
    /// The place of the event in the trace.
    at: usize,
    node: Node,
    edit: Edit,
    cluster: Option<Cluster>,
    restarted: bool,
    same_cluster: bool,
    /// The state of the node before the event, without the entries of its log.
    before: NodeState,
}

impl Checker {
    /// Checks the events that were added after the last call.
    pub fn check_new_events(&mut self, trace: &Trace) {
        self.nodes.resize_with(trace.nodes().len(), NodeState::default);
        self.memories.resize_with(trace.nodes().len(), Memory::default);
        self.only_messages = trace.only_messages;
        for event in &trace.events()[self.next..] {
            let at = self.next;
            self.next += 1;
            let node = event.node;
            let state = &mut self.nodes[node.place()];
            let before = state.without_entries();
            let edit = trace.edit(at, state);
            let role_now = state.role;
            let cluster = state.cluster;
            self.groups.join_peers(trace, event);
            let same_cluster = before.cluster == cluster || before.cluster.is_none();
            if event.facts.fresh {
                self.memories[node.place()] = Memory::default();
                self.candidates.retain(|(_, _, candidate), _| *candidate != node);
                if before.cluster == cluster && before.term > Some(Term::default()) {
                    self.forget(cluster);
                }
            }
            if event.is_recovery() {
                self.forget(cluster);
            }
            if before.cluster != cluster {
                let memory = &mut self.memories[node.place()];
                memory.highest = None;
                memory.lower = None;
            }
            let restarted = event.what == What::Restarted || before.up == Some(false);
            if restarted {
                self.memories[node.place()].restarted = Some(at);
            }
            let step = Step { trace, event, at, node, edit, cluster, restarted, same_cluster, before };
            if trace.only_messages {
                self.check_clients(&step);
                self.check_messages(&step);
                continue;
            }
            self.hear(&step);
            // If a node keeps facts from a cluster that it has left, this does not break a rule.
            if role_now != Some(Role::NotMember) {
                self.check_election(&step);
                self.check_log(&step);
            }
            self.check_clients(&step);
        }
    }

    /// The results for all rules: first the broken ones, in the order in which they were broken.
    #[must_use]
    pub fn findings(&self) -> Vec<Finding> {
        let order = |finding: &Finding| match &finding.outcome {
            Outcome::Broken(broken) => (0, broken.at()),
            Outcome::Suspected(broken) => (1, broken.at()),
            Outcome::Holds { .. } => (2, 0),
            Outcome::Unknown => (3, 0),
        };
        let mut findings = Vec::new();
        for rule in Rule::ALL.into_iter().filter(|rule| self.only_messages || !rule.is_about_responses()) {
            let mut finding = Finding { rule, outcome: self.outcomes[rule as usize].clone() };
            if rule == Rule::CommitNeverDecreases
                && self.is_commit_unclear
                && matches!(finding.outcome, Outcome::Holds { .. })
            {
                finding.outcome = Outcome::Unknown;
            }
            // One file can contain the logs of several clusters.
            if let Outcome::Broken(broken) = &finding.outcome
                && !self.groups.are_one(&self.apart[rule as usize])
            {
                finding.outcome = Outcome::Suspected(broken.clone());
            }
            let place = findings.partition_point(|other| order(other) <= order(&finding));
            findings.insert(place, finding);
        }
        findings
    }

    /// Forgets the terms and the log of a cluster, because its data was deleted or replaced.
    fn forget(&mut self, cluster: Option<Cluster>) {
        self.leaders.retain(|(other, ..), _| *other != cluster);
        self.votes.retain(|(other, ..), _| *other != cluster);
        self.links.retain(|(other, ..), _| *other != cluster);
        self.committed.retain(|(other, ..), _| *other != cluster);
    }

    /// Counts a check of a rule.
    fn checked(&mut self, rule: Rule) {
        let outcome = &mut self.outcomes[rule as usize];
        match outcome {
            Outcome::Broken(_) | Outcome::Suspected(_) => {}
            Outcome::Holds { checked } => *checked += 1,
            Outcome::Unknown => *outcome = Outcome::Holds { checked: 1 },
        }
    }

    /// Saves that a rule was broken, if this is the first time. The present event is the last one of the
    /// proof. A guess is not a proof.
    fn broken(&mut self, rule: Rule, what: String, earlier: &[usize], step: &Step<'_>) {
        self.broken_at(rule, what, earlier, step.at, step.trace);
    }

    fn broken_at(&mut self, rule: Rule, what: String, earlier: &[usize], at: usize, trace: &Trace) {
        let is_guessed = |event: usize| {
            let event = &trace.events()[event];
            event.ground(event.node) == Ground::Guess
        };
        let is_guess = is_guessed(at)
            || earlier.iter().any(|&event| is_guessed(event))
            || dropped::can_explain(trace, rule, earlier, at);
        let outcome = &self.outcomes[rule as usize];
        if matches!(outcome, Outcome::Broken(_)) || (is_guess && matches!(outcome, Outcome::Suspected(_))) {
            return;
        }
        let mut events = Vec::new();
        for event in earlier {
            if let Err(place) = events.binary_search(event) {
                events.insert(place, *event);
            }
        }
        events.retain(|&event| event != at);
        events.push(at);
        let sources = || events.iter().map(|&event| &trace.events()[event]);
        let file = trace.events()[at].line.file;
        // People open several files together if they belong to one cluster.
        let is_one_file = sources().all(|event| event.line.file == file);
        let can_mix_clusters = is_one_file && !trace.is_test();
        self.apart[rule as usize] =
            if can_mix_clusters { sources().map(|event| event.node).collect() } else { Vec::new() };
        let broken = Broken { rule, what, events };
        self.outcomes[rule as usize] =
            if is_guess { Outcome::Suspected(broken) } else { Outcome::Broken(broken) };
    }

    /// Saves which node has voted for this one, or has accepted its entries.
    fn hear(&mut self, step: &Step<'_>) {
        let What::Received(id) = step.event.what else { return };
        let message = step.trace.message(id);
        self.memories[step.node.place()].unclear |= message.from.is_none();
        if let (MessageKind::VoteResponse | MessageKind::AppendResponse, Some(true), Some(from), Some(term)) =
            (&message.kind, message.ok, message.from, message.term)
        {
            let matched = message.matched.unwrap_or(0);
            let memory = &mut self.memories[step.node.place()];
            memory.responses = memory.responses.max(Some(matched));
            // If the trace shows that the node sent it, the lines of this node also show its vote and its log.
            if message.sent.is_none() {
                memory.heard.resize(self.nodes.len(), (Term::default(), 0));
                let latest = &mut memory.heard[from.place()];
                *latest = (*latest).max((term, matched));
            }
        }
    }

    /// The nodes that accepted at least this, or that can have accepted it without a line in the trace: some
    /// files end early, and the last lines before a crash can be missing.
    fn can_have_accepted(&mut self, least: (Term, u64), step: &Step<'_>) -> Vec<bool> {
        let events = step.trace.events();
        let memory = &self.memories[step.node.place()];
        let heard = memory.heard.clone();
        let responses = memory.responses;
        // If the node logs the responses that it receives, a missing response did not arrive.
        let is_sure = !memory.unclear && responses >= Some(least.1.min(1));
        let mut can = Vec::new();
        for (node, memory) in self.memories.iter_mut().enumerate() {
            let from = memory.next.max(step.at + 1);
            let next = events.iter().skip(from).position(|event| event.node.place() == node);
            memory.next = next.map_or(events.len(), |next| from + next);
            let next = events.get(memory.next);
            let is_missing = next.is_none_or(|next| next.what == What::Restarted);
            let has_accepted = heard.get(node).is_some_and(|heard| *heard >= least);
            can.push(has_accepted || (is_missing && !is_sure && self.nodes[node].up != Some(false)));
        }
        can
    }

    /// If too few voters can fulfil a condition: how many can, and how many are needed. `None` if there are
    /// enough, or if the configuration is unknown. In joint consensus, both groups need a majority.
    fn too_few(&self, step: &Step<'_>, possible: &dyn Fn(Node) -> bool) -> Option<(usize, usize)> {
        let lacks = |group: &[Node], quorum: Option<usize>| {
            let needed = quorum.unwrap_or(group.len() / 2 + 1);
            let count = group.iter().filter(|&&node| possible(node)).count();
            (count < needed && !group.is_empty()).then_some((count, needed))
        };
        let in_config = |config: &Option<Arc<Config>>| {
            let config = config.as_ref()?;
            lacks(&config.voters, config.quorum).or_else(|| lacks(&config.outgoing, None))
        };
        // If the same event changes the configuration, the node may have counted with the old or with the new
        // one.
        in_config(&step.before.config)?;
        in_config(&self.nodes[step.node.place()].config)
    }
}

#[must_use]
pub fn check(trace: &Trace) -> Vec<Finding> {
    let mut checker = Checker::default();
    checker.check_new_events(trace);
    checker.findings()
}
