//! Which lines about a leader count. A node's word about itself is stronger than the word of a follower, and the word of a
//! follower is stronger than a guess.

use std::collections::BTreeMap;

use super::reign::are_far_apart;
use crate::event::{Cluster, Ground, Node, Role, Term};
use crate::trace::Trace;

/// An event says that a node leads.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Claim {
    pub(crate) leader: Node,
    pub(crate) term: Option<Term>,
    pub(crate) ground: Ground,
}

/// What the whole log says about leaders.
#[derive(Default)]
pub(crate) struct Testimony {
    /// For each term, the nodes that the strongest lines name, each with its first such line.
    terms: BTreeMap<TermKey, Strongest>,
    /// The events at which a new history begins, in order.
    recoveries: Vec<usize>,
    /// The nodes that say at some time that they lead, each with its first event.
    speakers: BTreeMap<Node, usize>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct TermKey {
    cluster: Option<Cluster>,
    /// The number of recoveries before it.
    history: usize,
    term: Term,
}

struct Strongest {
    ground: Ground,
    leaders: BTreeMap<Node, usize>,
}

impl Testimony {
    /// Only an excerpt needs this. Other traces have each event of each node, in a sure order.
    pub(crate) fn of(trace: &Trace) -> Self {
        let mut testimony = Self::default();
        if !trace.is_excerpt() {
            return testimony;
        }
        let mut first_events = vec![None; trace.nodes().len()];
        for (at, event) in trace.events().iter().enumerate() {
            let first_event = *first_events[event.node.place()].get_or_insert(at);
            if event.is_recovery() {
                testimony.recoveries.push(at);
            }
            let facts = &event.facts;
            let (leader, ground) = match facts.leader {
                _ if facts.role == Some(Role::Leader) => (event.node, Ground::Own),
                Some(leader) => (leader, event.ground(leader).min(Ground::Belief)),
                None => continue,
            };
            if ground == Ground::Own {
                testimony.speakers.insert(leader, first_event);
            }
            let Some(term) = facts.term else { continue };
            let key = testimony.key(at, facts.cluster.or(trace.first_cluster(event.node)), term);
            let known = testimony.terms.entry(key).or_insert(Strongest { ground, leaders: BTreeMap::new() });
            if ground > known.ground {
                *known = Strongest { ground, leaders: BTreeMap::new() };
            }
            if ground == known.ground {
                known.leaders.entry(leader).or_insert(at);
            }
        }
        testimony
    }

    fn key(&self, at: usize, cluster: Option<Cluster>, term: Term) -> TermKey {
        TermKey { cluster, history: self.recoveries.partition_point(|event| *event <= at), term }
    }

    /// Whether this node says at some time that it leads.
    pub(crate) fn has_spoken(&self, node: Node) -> bool {
        self.speakers.contains_key(&node)
    }

    /// The first event of a leader that has run before its log begins.
    pub(crate) fn late_beginning(&self, trace: &Trace, leader: Node) -> Option<usize> {
        let first = *self.speakers.get(&leader)?;
        if trace.events()[first].facts.fresh { None } else { Some(first) }
    }

    /// Whether a stronger line says something else, or says the same in a moment. `is_present` means that the claim is
    /// about the present leader.
    pub(crate) fn overrules(
        &self,
        trace: &Trace,
        at: usize,
        cluster: Option<Cluster>,
        claim: Claim,
        is_present: bool,
    ) -> bool {
        if claim.ground == Ground::Own {
            return false;
        }
        let Some(term) = claim.term else {
            // If this node had become leader, its own log would say so.
            let is_logged = self.speakers.get(&claim.leader).is_some_and(|first| *first < at);
            return !is_present && is_logged && trace.has_later_event(claim.leader, at);
        };
        let Some(known) = self.terms.get(&self.key(at, cluster, term)) else { return false };
        if known.ground <= claim.ground {
            return false;
        }
        match known.leaders.get(&claim.leader) {
            Some(&stronger) => stronger > at && !are_far_apart(trace, at, stronger),
            None => true,
        }
    }
}
