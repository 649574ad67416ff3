//! Which entries of a run are safe: no sequence of elections and deliveries can overwrite them.

use recraft_logs::{Log, Safety, Threat, safe_entries};
use recraft_protocol::types::{ClusterId, Index, NodeId};
use recraft_sim::flight::Cargo;
use recraft_sim::stage::STAGED_ENTRIES_MAX;
use recraft_sim::world::World;
use recraft_words::punctuation::two_sentences;
use recraft_words::{NodeNames, t};

use crate::facts::{Facts, NodeFacts, Standing};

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
}

pub struct SafeEntries {
    rows: Rows,
    safety: Safety,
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
        Ok(Self { rows, safety })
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
        let Some(Threat { node, can_win_now }) = self.safety.threat else { return safe };
        let node = self.rows.nodes[node];
        let index = self.last() + 1;
        let threat = if can_win_now {
            t!(
                "{node} lacks entry {index} of {holder}, and can win if all nodes take part.",
                node = names.of(node),
                index,
                holder = names.of(holder)
            )
        } else {
            t!(
                "{node} lacks entry {index} of {holder}. It can win later, after other leaders have overwritten entries of its voters.",
                node = names.of(node),
                index,
                holder = names.of(holder)
            )
        };
        two_sentences(safe, threat)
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
