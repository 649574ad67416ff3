//! What can still happen to a cluster: who could win an election, and which entries could disappear.
//!
//! Nodes that are down stay down, and links that are cut stay cut.

use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::log::Log;
use recraft_protocol::message::Candidacy;
use recraft_protocol::quorum::{Count, Quorum};
use recraft_protocol::types::{ClusterId, Index, LogId, NodeId, NodeSet};

use crate::facts::{Facts, NodeFacts};
use crate::reach::has_data;
use crate::words::lists::{all_of, quorum};

/// The votes that a node can get with its log, in a term that is new to its voters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prospect {
    pub candidate: NodeId,
    pub votes: NodeSet,
    /// The nodes whose last entry has a later term.
    pub later: NodeSet,
    /// The nodes whose last entry has the same term, and which have more entries.
    pub longer: NodeSet,
    pub quorum: Quorum,
    /// The voters that refuse for now, because a leader was alive recently (Pre-Vote, CheckQuorum or leases).
    pub loyal: NodeSet,
}

impl Prospect {
    #[must_use]
    pub fn wins(&self) -> bool {
        self.quorum.is_met_by(&self.votes)
    }

    /// Whether it has enough votes only after its voters have stopped hearing from a leader.
    #[must_use]
    pub fn must_wait(&self) -> bool {
        self.wins() && !self.quorum.is_met_by(&self.votes.without(&self.loyal))
    }

    /// The votes that count.
    #[must_use]
    pub fn counted(&self) -> usize {
        self.voters().len()
    }

    /// The nodes that give these votes.
    #[must_use]
    pub fn voters(&self) -> NodeSet {
        self.votes.intersection(&self.quorum.voters())
    }

    /// How many votes the node gets, how many it needs, and who refuses. One or two whole sentences.
    #[must_use]
    pub fn account(&self, names: &NodeNames) -> String {
        let node = self.candidate;
        let mut account = match self.quorum.0.as_slice() {
            [one] => tn!(
                self.counted(),
                "{node} can get {count} vote, and needs {need}.",
                "{node} can get {count} votes, and needs {need}.",
                node = names.of(node),
                need = one.need
            ),
            _ => t!(
                "{node} can get the votes of {votes}, and needs {quorum}.",
                node = names.of(node),
                votes = all_of(names.each(self.votes.intersection(&self.quorum.voters()).iter())),
                quorum = quorum(&self.quorum, names)
            ),
        };
        let refuses = |nodes: &NodeSet, one: String, more: String| match nodes.len() {
            0 => String::new(),
            1 => signs().space.to_owned() + &one,
            _ => signs().space.to_owned() + &more,
        };
        let names = |nodes: &NodeSet| all_of(names.each(nodes.iter()));
        account += &refuses(
            &self.later,
            t!("{node} refuses, because its last entry has a later term.", node = names(&self.later)),
            t!("{nodes} refuse, because their last entries have a later term.", nodes = names(&self.later)),
        );
        account += &refuses(
            &self.longer,
            t!("{node} refuses, because its log is longer.", node = names(&self.longer)),
            t!("{nodes} refuse, because their logs are longer.", nodes = names(&self.longer)),
        );
        if self.must_wait() {
            account = two_sentences(account, only_without_leader());
        }
        account
    }
}

fn only_without_leader() -> &'static str {
    t!("With these settings, a node gives its vote only after it has stopped hearing from a leader.")
}

/// What can happen to an entry that one node has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prospects {
    pub entry: LogId,
    /// The nodes that could win an election and have the entry.
    pub keep: NodeSet,
    /// The nodes that could win an election and do not have it. As leaders, they would delete it.
    pub lose: NodeSet,
}

impl Prospects {
    /// Who could win with the entry, and who without it. A whole sentence.
    #[must_use]
    pub fn account(&self, names: &NodeNames) -> String {
        let names = |nodes: &NodeSet| all_of(names.each(nodes.iter()));
        match (self.keep.is_empty(), self.lose.is_empty()) {
            (true, true) => t!("No node can win an election now.").to_owned(),
            (false, true) => {
                t!("Every node that can win an election has the entry: {nodes}.", nodes = names(&self.keep))
            }
            (true, false) => {
                t!("Every node that can win an election lacks the entry: {nodes}.", nodes = names(&self.lose))
            }
            (false, false) => t!(
                "With the entry, {keep} can win. Without it, {lose} can win.",
                keep = names(&self.keep),
                lose = names(&self.lose)
            ),
        }
    }
}

impl Facts<'_> {
    /// `None` if the node cannot start an election.
    #[must_use]
    pub fn chance(&self, candidate: NodeId) -> Option<Prospect> {
        self.chance_among(candidate, &|node| has_data(node) && !node.paused)
    }

    /// Who can win an election now, and with whose votes. Candidates with the same voters share a sentence.
    #[must_use]
    pub fn winners_in_words(&self) -> String {
        let mut winners: Vec<Prospect> = self.nodes.iter().filter_map(|node| self.chance(node.id)).collect();
        winners.retain(Prospect::wins);
        let mut sentences = Vec::new();
        if winners.iter().any(Prospect::must_wait) {
            sentences.push(only_without_leader().into());
            sentences.push(t!("After that:").into());
        }
        while let Some(first) = winners.first() {
            let votes = first.voters();
            let same: NodeSet =
                winners.extract_if(.., |it| it.voters() == votes).map(|it| it.candidate).collect();
            sentences.push(tn!(
                same.len(),
                "{nodes} can win, with the votes of {votes}.",
                "{nodes} can each win, with the votes of {votes}.",
                nodes = all_of(self.names.each(same.iter())),
                votes = all_of(self.names.each(votes.iter()))
            ));
        }
        if sentences.is_empty() {
            t!("No node can win an election now.").into()
        } else {
            sentences.join(signs().space)
        }
    }

    /// The same in an election in which only some of the running nodes take part.
    fn chance_among(&self, candidate: NodeId, takes_part: &dyn Fn(&NodeFacts) -> bool) -> Option<Prospect> {
        let (facts, node) = self.running(candidate)?;
        if !takes_part(facts) || facts.cluster.is_none() || node.configuration().learners.contains(candidate)
        {
            return None;
        }
        let last = facts.log.last();
        let reached = self.connected_to(candidate, takes_part);
        let of = |is_meant: &dyn Fn(LogId) -> bool| -> NodeSet {
            let is_one = |&node: &NodeId| self.node(node).is_some_and(|node| is_meant(node.log.last()));
            reached.iter().filter(is_one).collect()
        };
        let quorum = node.election_quorum();
        let voters = quorum.voters();
        Some(Prospect {
            candidate,
            votes: of(&|other| other <= last),
            later: of(&|other| other.at > last.at).intersection(&voters),
            longer: of(&|other| other.at == last.at && other.index > last.index).intersection(&voters),
            quorum,
            loyal: voters
                .iter()
                .filter(|&voter| voter != candidate && self.sticks_to_leader(voter))
                .collect(),
        })
    }

    fn sticks_to_leader(&self, voter: NodeId) -> bool {
        let Some((_, node)) = self.running(voter) else { return false };
        let how = if node.settings().extensions.pre_vote { Candidacy::PreVote } else { Candidacy::Timeout };
        node.sticks_to_leader(how)
    }

    /// What can happen to the entry at this index on a node. `None` if the node does not have such an entry.
    #[must_use]
    pub fn prospects(&self, node: NodeId, index: Index) -> Option<Prospects> {
        let facts = self.node(node)?;
        if index == 0 {
            return None;
        }
        let entry = facts.log.id(index)?;
        // A pause only delays an election. It must not make an entry look safe, or lost.
        let wins = |node: &NodeId| self.chance_among(*node, &has_data).is_some_and(|chance| chance.wins());
        let able: NodeSet = self.cluster(facts.cluster?)?.nodes.iter().filter(wins).collect();
        let keep =
            able.iter().filter(|&node| self.node(node).is_some_and(|node| has(node.log, entry))).collect();
        Some(Prospects { entry, lose: able.without(&keep), keep })
    }

    /// The members that can still take part in an election, and those that it needs. If several majorities are needed,
    /// this is the one with the smallest reserve. `None` if all nodes are down.
    #[must_use]
    pub fn reserve(&self, cluster: ClusterId) -> Option<Reserve> {
        let nodes = &self.cluster(cluster)?.nodes;
        let running: NodeSet = nodes.iter().filter(|&node| self.running(node).is_some()).collect();
        let latest =
            running.iter().filter_map(|node| self.running(node)).max_by_key(|(facts, _)| facts.log.last());
        let quorum = latest?.1.election_quorum();
        self.sides(&running).iter().filter_map(|side| Reserve::of(&quorum, side)).max_by_key(Reserve::spare)
    }

    /// The members that a leader reaches, with itself, and those that it needs to commit an entry. `None` if the node is
    /// not a leader.
    #[must_use]
    pub fn reach_of(&self, leader: NodeId) -> Option<Reserve> {
        let (_, node) = self.running(leader).filter(|(_, node)| node.is_leader())?;
        Reserve::of(&node.commit_quorum(), &self.reached_by(leader, &has_data))
    }
}

/// The members that can take part in a decision, and those that it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reserve {
    pub running: usize,
    pub of: usize,
    pub need: usize,
}

impl Reserve {
    fn of(quorum: &Quorum, nodes: &NodeSet) -> Option<Self> {
        let one = |count: &Count| Self {
            running: count.of.intersection(nodes).len(),
            of: count.of.len(),
            need: count.need,
        };
        quorum.0.iter().map(one).min_by_key(Self::spare)
    }

    /// How many more nodes can crash, whichever they are. `None` if too few are left already.
    #[must_use]
    pub const fn spare(&self) -> Option<usize> {
        self.running.checked_sub(self.need)
    }
}

/// Whether a log has this entry, or has replaced it by a snapshot.
#[must_use]
pub fn has(log: &Log, entry: LogId) -> bool {
    entry.index <= log.base().index || log.id(entry.index) == Some(entry)
}

/// How many entries a follower would delete if this leader sent its log.
#[must_use]
pub fn conflicts(follower: &Log, leader: &Log) -> u64 {
    let from = follower.base().index.max(leader.base().index) + 1;
    let last = follower.last().index;
    let differs = |&index: &Index| leader.id(index).is_some_and(|id| follower.id(index) != Some(id));
    (from..=last).find(differs).map_or(0, |first| last + 1 - first)
}
