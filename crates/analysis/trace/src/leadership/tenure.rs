//! The events during which each leader is in office.
//!
//! The last line of a node is not enough. A killed leader never says that it has stopped, and the log of a leader can be
//! missing. So the stage and the timeline both follow these tenures, and cannot contradict each other.

use std::collections::BTreeMap;

use crate::event::{Node, Role, Term};
use crate::leadership::{Election, Sign};
use crate::state::NodeState;
use crate::trace::Trace;

/// One leader of a cluster, until the next one.
#[derive(Clone, Copy)]
pub(crate) struct Tenure<'a> {
    pub(crate) election: &'a Election,
    pub(crate) leader: Node,
    /// The first event that shows this leader, and the first one that shows the next leader.
    pub(crate) from: usize,
    pub(crate) next: Option<usize>,
    /// The index in [`Trace::gaps`] of the time without a leader between the two.
    pub(crate) gap: Option<usize>,
}

impl<'a> Tenure<'a> {
    /// The tenures of all clusters. Those of each cluster are in order.
    pub(crate) fn all(trace: &'a Trace) -> Vec<Self> {
        // If a log names only one cluster, its other lines are about that cluster, too.
        let group = |cluster| if trace.clusters().len() > 1 { cluster } else { None };
        let mut beginnings = BTreeMap::new();
        for election in trace.elections().iter().filter(|election| election.sign != Sign::Past) {
            if let Some((leader, from)) = election.leader {
                beginnings.insert((group(election.cluster), from), (leader, election));
            }
        }
        let mut gap_ends = BTreeMap::new();
        for (index, gap) in trace.gaps().iter().enumerate() {
            gap_ends.entry((group(gap.cluster), gap.until.unwrap_or(usize::MAX))).or_insert(index);
        }
        let mut tenures = Vec::new();
        for (&(cluster, from), &(leader, election)) in &beginnings {
            // A gap that ends with the first event of a leader is before this leader.
            let after = (cluster, from + 1);
            let next = beginnings.range(after..=(cluster, usize::MAX)).next().map(|((_, next), _)| *next);
            let gap =
                gap_ends.range(after..=(cluster, next.unwrap_or(usize::MAX))).next().map(|(_, index)| *index);
            tenures.push(Self { election, leader, from, next, gap });
        }
        tenures
    }
}

/// The events in which the stage shows a node as leader.
#[derive(Clone, Copy, Debug)]
struct Crown {
    from: usize,
    /// Before this event, the log shows that it leads.
    sure_until: usize,
    /// Before this event, it perhaps leads.
    until: usize,
    term: Option<Term>,
}

/// For each node, in the order of the events.
#[derive(Clone, Debug)]
pub(crate) struct Crowns(Vec<Vec<Crown>>);

impl Crowns {
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut crowns = vec![BTreeMap::new(); trace.nodes().len()];
        for Tenure { election, leader: node, from, next, gap } in Tenure::all(trace) {
            let next = next.unwrap_or(usize::MAX);
            let mut crown = Crown { from, sure_until: next, until: next, term: election.term };
            if let Some(gap) = gap.map(|index| trace.gaps()[index]) {
                crown.sure_until = next.min(gap.from);
                if !gap.is_open_doubt() {
                    crown.until = crown.sure_until;
                }
            }
            if election.sign != Sign::Begins {
                crown.sure_until = from;
            }
            crowns[node.place()].insert(from, crown);
            // Two leaders of one term break a rule, and the stage must show both.
            for &(rival, from) in &election.rivals {
                crowns[rival.place()].insert(from, Crown { from, sure_until: from, until: next, ..crown });
            }
        }
        Self(crowns.into_iter().map(|crowns| crowns.into_values().collect()).collect())
    }

    /// Corrects the roles that the nodes have after this event.
    pub(crate) fn show(&self, event: usize, nodes: &mut [NodeState]) {
        for ((node, state), crowns) in (0..).map(Node).zip(nodes).zip(&self.0) {
            let crown = crowns[..crowns.partition_point(|crown| crown.from <= event)].last();
            let is_shown = state.role == Some(Role::Leader);
            match crown {
                Some(crown) if event < crown.sure_until && !is_shown => {
                    state.up = Some(true);
                    state.role = Some(Role::Leader);
                    state.leader = Some(node);
                    state.term = crown.term;
                }
                Some(crown) if event < crown.until => {}
                _ if is_shown => {
                    state.role = None;
                    state.leader = None;
                }
                _ => {}
            }
        }
    }
}
