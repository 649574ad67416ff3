//! Which entries of a run are safe: no sequence of elections and deliveries can overwrite them.

use recraft_i18n::punctuation::two_sentences;
use recraft_i18n::{NodeNames, t, tn};
use recraft_log_solver::{Log, Safety, Threat, safe_entries, would_vote};
use recraft_protocol::quorum::majority;
use recraft_protocol::types::{ClusterId, Index, NodeId, NodeSet};
use recraft_sim::flight::Cargo;
use recraft_sim::stage::STAGED_ENTRIES_MAX;
use recraft_sim::world::World;

use crate::facts::{Facts, NodeFacts, Standing};
use crate::words::lists::all_of;

/// The logs of a cluster as rows of terms.
pub struct Rows {
    pub nodes: Vec<NodeId>,
    pub logs: Vec<Log>,
}

impl Rows {
    /// `None` if rows cannot say everything: there is a snapshot, a reconfiguration, a lost disk, or a very long log.
    #[must_use]
    pub fn of(facts: &Facts<'_>, cluster: ClusterId) -> Option<Self> {
        let nodes: Vec<NodeId> = facts.cluster(cluster)?.configuration.members.iter().collect();
        let mut logs = Vec::new();
        for &id in &nodes {
            let node = facts.node(id)?;
            let is_whole = node.cluster == Some(cluster) && node.at.epoch == 0 && node.log.base().index == 0;
            let is_short = node.log.iter().len() <= STAGED_ENTRIES_MAX;
            if !is_whole || !is_short || node.log.iter().any(|entry| entry.config().is_some()) {
                return None;
            }
            logs.push(node.log.iter().map(|entry| entry.id.at.term).collect());
        }
        Some(Self { nodes, logs })
    }

    /// The nodes whose logs fulfil a condition.
    fn nodes_with(&self, condition: &dyn Fn(&Log) -> bool) -> NodeSet {
        self.nodes.iter().zip(&self.logs).filter(|(_, log)| condition(log)).map(|(&node, _)| node).collect()
    }
}

pub struct SafeEntries {
    rows: Rows,
    safety: Safety,
    down: NodeSet,
}

/// Why the lab cannot say which entries are safe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unknown {
    NotRows,
    NotRaft,
    EarlierTerm,
}

impl SafeEntries {
    /// # Errors
    /// If the logs alone do not decide it.
    pub fn of(world: &World, facts: &Facts<'_>) -> Result<Self, Unknown> {
        let has_mistakes = !world.settings().mistakes.is_empty();
        if has_mistakes || world.changed_rules().is_some() || facts.checks.first_violation().is_some() {
            return Err(Unknown::NotRaft);
        }
        let [cluster] = &facts.clusters[..] else { return Err(Unknown::NotRows) };
        let rows = Rows::of(facts, cluster.id).ok_or(Unknown::NotRows)?;
        let safety = safe_entries(&rows.logs).ok_or(Unknown::NotRaft)?;
        // A commit proves that no earlier term can overwrite an entry, but only if the disks have kept their copies.
        let is_committed = safety.length as Index <= facts.checks.ever_committed(cluster.id);
        let is_proved = is_committed && !rows.nodes.iter().any(|&node| world.has_lost_entries(node));
        if !is_proved && earlier_term_acts(facts) {
            return Err(Unknown::EarlierTerm);
        }
        let down =
            facts.nodes.iter().filter(|node| node.standing == Standing::Down).map(|node| node.id).collect();
        Ok(Self { rows, safety, down })
    }

    /// A node that has all safe entries.
    #[must_use]
    pub fn holder(&self) -> NodeId {
        self.rows.nodes[self.safety.holder]
    }

    /// The last index with a safe entry, or 0.
    #[must_use]
    pub const fn last(&self) -> Index {
        self.safety.length as Index
    }

    /// Which entries are safe, and why the next one is not.
    #[must_use]
    pub fn account(&self, names: &NodeNames) -> String {
        let holder = self.holder();
        let safe = match self.last() {
            0 => t!("No entry is safe.").to_owned(),
            // Not a plural: a language with one form would have to say “the first 1 entries”.
            1 => t!("Entry 1 of {holder} is safe.", holder = names.of(holder)),
            last => t!("Entries 1–{last} of {holder} are safe.", last, holder = names.of(holder)),
        };
        match self.safety.threat {
            None => safe,
            Some(threat) if threat.can_win_now => two_sentences(safe, self.present_threat(threat, names)),
            Some(Threat { node, victim, .. }) => two_sentences(
                safe,
                t!(
                    "{node} lacks entry {index} of {holder}. It can win later, after other leaders have overwritten entries of its voters.",
                    node = names.of(self.rows.nodes[node]),
                    index = self.last() + 1,
                    holder = names.of(self.rows.nodes[victim])
                ),
            ),
        }
    }

    /// Which node can win without the next entry, and with whose votes.
    fn present_threat(&self, threat: Threat, names: &NodeNames) -> String {
        let rows = &self.rows;
        let node = names.of(rows.nodes[threat.node]);
        let index = self.last() + 1;
        let up_to_entry = &rows.logs[threat.victim][..=self.safety.length];
        let holders = rows.nodes_with(&|log| log.starts_with(up_to_entry));
        let voters = self.voters(threat.node);
        let votes = all_of(names.each(voters.iter()));
        let mut account = if holders.len() >= majority(rows.nodes.len()) {
            // Two majorities overlap, so a voter has the entry. A log without it can only be ahead by a later term.
            t!(
                "Entry {index} of term {term} is on {have} of {all} nodes, but it is not safe. {node} lacks it, and can win with the votes of {votes}. A voter compares only the last entries, and that of {node} has a later term.",
                index,
                term = up_to_entry[self.safety.length],
                have = holders.len(),
                all = rows.nodes.len(),
                node,
                votes
            )
        } else {
            let holder = names.of(rows.nodes[threat.victim]);
            t!(
                "{node} lacks entry {index} of {holder}, and can win with the votes of {votes}.",
                node,
                index,
                holder,
                votes
            )
        };
        let down = voters.intersection(&self.down);
        if !down.is_empty() {
            let nodes = all_of(names.each(down.iter()));
            let returns = tn!(
                down.len(),
                "{nodes} is down, but it can restart.",
                "{nodes} are down, but they can restart.",
                nodes
            );
            account = two_sentences(account, returns);
        }
        account
    }

    /// The nodes that would vote for the node in this row. Other nodes that are down count only if it needs them.
    fn voters(&self, row: usize) -> NodeSet {
        let willing = self.rows.nodes_with(&|log| would_vote(log, &self.rows.logs[row]));
        let mut voters = willing.without(&self.down);
        voters.insert(self.rows.nodes[row]);
        for node in willing.iter() {
            if voters.len() < majority(self.rows.nodes.len()) {
                voters.insert(node);
            }
        }
        voters
    }
}

/// Whether a leader, a candidate or a message of an earlier term can still change a log. The logs do not show this.
fn earlier_term_acts(facts: &Facts<'_>) -> bool {
    let latest = facts.nodes.iter().map(|node| node.at).max().unwrap_or_default();
    let acts = |node: &NodeFacts<'_>| {
        let gets_message = facts.flights.iter().any(|flight| match &flight.cargo {
            Cargo::Message(message) => message.to == node.id && message.at < latest,
            _ => false,
        });
        gets_message || node.paused || matches!(node.standing, Standing::Leader | Standing::Candidate { .. })
    };
    facts.nodes.iter().filter(|node| node.at < latest).any(acts)
}

impl Unknown {
    #[must_use]
    pub fn account(self) -> &'static str {
        match self {
            Self::NotRows => t!(
                "Unknown: the lab finds safe entries only in one cluster with fixed members and whole, short logs."
            ),
            Self::NotRaft => t!("Unknown: this run does not follow the rules of Raft."),
            Self::EarlierTerm => {
                t!("Unknown: a node or a message of an earlier term can still change some logs.")
            }
        }
    }
}
