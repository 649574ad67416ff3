//! Who is shown as the leader at each event of an excerpt.
//!
//! The last line of a node is not enough. A killed leader never says that it has stopped, and the log of a leader can be
//! missing. So the stage follows the story of the leaders, and cannot contradict it.

use std::collections::BTreeMap;

use crate::elections::{Election, Sign};
use crate::event::{Cluster, Node, Role, Term};
use crate::gap::Gap;
use crate::state::NodeState;
use crate::trace::Trace;

/// The events in which a node is leader.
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

/// What ends the time of the leaders in one cluster, in the order of the events.
#[derive(Default)]
struct Ends {
    leaders: Vec<usize>,
    gaps: Vec<Gap>,
}

impl Crowns {
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut clusters: BTreeMap<Option<Cluster>, Ends> = BTreeMap::new();
        let mut leaders: BTreeMap<usize, (Node, &Election)> = BTreeMap::new();
        for election in trace.elections().iter().filter(|election| election.sign != Sign::Past) {
            leaders.extend(election.leader.map(|(node, event)| (event, (node, election))));
        }
        for (event, (_, election)) in &leaders {
            clusters.entry(election.cluster).or_default().leaders.push(*event);
        }
        for &gap in trace.gaps() {
            clusters.entry(gap.cluster).or_default().gaps.push(gap);
        }
        let mut crowns = vec![BTreeMap::new(); trace.nodes().len()];
        for (from, (node, election)) in leaders {
            let ends = &clusters[&election.cluster];
            let next = ends.leaders.get(ends.leaders.partition_point(|event| *event <= from));
            let next = next.copied().unwrap_or(usize::MAX);
            let gap =
                ends.gaps.get(ends.gaps.partition_point(|gap| gap.until.is_some_and(|until| until <= from)));
            let mut crown = Crown { from, sure_until: next, until: next, term: election.term };
            if let Some(gap) = gap {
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
