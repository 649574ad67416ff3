//! Computes causes and effects (Lamport's *happened before*): the events that could have influenced an event,
//! and those that it could have influenced.
//!
//! Influence travels only with time on one node, and with messages. So the past of an event is one moment for
//! each node. Everything up to this moment could have influenced the event. Its future is also one moment for
//! each node. The event could have influenced everything after this moment. Messages are stored in the order
//! in which they were sent, and arrive later. So one pass over them is enough for the past (backwards), and
//! one for the future (forwards).

use recraft_protocol::table::Table;
use recraft_sim::flight::Endpoint;
use recraft_sim::traffic::{Sent, Timestamp, Traffic};

/// The event or message for which a cone is computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Focus {
    /// The node and the moment at which its past ends.
    pub past: (Endpoint, Timestamp),
    /// The node and the moment at which its future begins. A lost message has no future.
    pub future: Option<(Endpoint, Timestamp)>,
}

impl Focus {
    /// An event on a node, with this time and number.
    #[must_use]
    pub const fn event(at: Endpoint, us: u64, seq: u64) -> Self {
        let moment = Timestamp { us, seq };
        Self { past: (at, moment), future: Some((at, moment)) }
    }

    /// A message. Its past ends when it was sent, and its future begins when it arrived.
    #[must_use]
    pub fn message(sent: &Sent) -> Self {
        Self { past: (sent.from, sent.at), future: sent.arrived().map(|at| (sent.to, at)) }
    }
}

/// The past and the future of an event or a message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cone {
    /// The last moment of each node that belongs to the past.
    past: Table<Endpoint, Timestamp>,
    /// The first moment of each node that belongs to the future.
    future: Table<Endpoint, Timestamp>,
}

impl Cone {
    /// Computes the cone from the messages that are still stored.
    #[must_use]
    pub fn of(focus: Focus, traffic: &Traffic) -> Self {
        let mut cone =
            Self { past: [focus.past].into_iter().collect(), future: focus.future.into_iter().collect() };
        for sent in traffic.iter().rev() {
            if sent.arrived().is_some_and(|at| cone.past.get(&sent.to).is_some_and(|last| at <= *last)) {
                let last = cone.past.or_insert_with(sent.from, || sent.at);
                *last = sent.at.max(*last);
            }
        }
        let since_us = focus.future.map_or(u64::MAX, |(_, at)| at.us);
        for sent in traffic.since(since_us) {
            if let Some(at) = sent.arrived()
                && cone.could_be_touched(sent.from, sent.at)
            {
                let first = cone.future.or_insert_with(sent.to, || at);
                *first = at.min(*first);
            }
        }
        cone
    }

    /// Whether a moment on a node could have influenced the focus.
    fn could_matter(&self, place: Endpoint, at: Timestamp) -> bool {
        self.past.get(&place).is_some_and(|last| at <= *last)
    }

    /// Whether the focus could have influenced a moment on a node.
    fn could_be_touched(&self, place: Endpoint, at: Timestamp) -> bool {
        self.future.get(&place).is_some_and(|first| at >= *first)
    }

    /// Whether a moment on a node belongs to the past or the future.
    pub(crate) fn has(&self, place: Endpoint, at: Timestamp) -> bool {
        self.could_matter(place, at) || self.could_be_touched(place, at)
    }

    /// Whether a message could have carried influence to the focus or away from it. A message in flight can
    /// still carry influence away.
    pub(crate) fn carries(&self, sent: &Sent) -> bool {
        sent.arrived().is_some_and(|at| self.could_matter(sent.to, at))
            || self.could_be_touched(sent.from, sent.at)
    }

    /// The end of a node's past, and the beginning of its future, in microseconds.
    pub(crate) fn at(&self, place: Endpoint) -> (Option<u64>, Option<u64>) {
        let us = |moments: &Table<Endpoint, Timestamp>| moments.get(&place).map(|at| at.us);
        (us(&self.past), us(&self.future))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use recraft_sim::event::What;
    use recraft_sim::presets::Preset;
    use recraft_sim::world::World;

    use super::*;

    fn world() -> World {
        let mut world = World::new(Preset::Five.run(3).setup);
        world.run_until(900_000);
        world
    }

    /// Finds the messages before this one by following them back one by one. This slow way checks the fast
    /// one.
    fn before(sent: &Sent, traffic: &Traffic) -> BTreeSet<u64> {
        let mut found = BTreeSet::new();
        let mut open = vec![sent.clone()];
        while let Some(next) = open.pop() {
            for other in traffic.iter() {
                if other.to == next.from
                    && other.arrived().is_some_and(|at| at <= next.at)
                    && found.insert(other.id.0)
                {
                    open.push(other.clone());
                }
            }
        }
        found
    }

    #[test]
    fn the_cone_matches_a_search_that_follows_each_message() {
        let world = world();
        let traffic = world.traffic();
        let every = |n: usize| traffic.iter().step_by(n).collect::<Vec<_>>();
        for sent in every(37) {
            let cone = Cone::of(Focus::message(sent), traffic);
            let past: BTreeSet<u64> = traffic
                .iter()
                .filter(|other| other.arrived().is_some_and(|at| cone.could_matter(other.to, at)))
                .map(|other| other.id.0)
                .collect();
            assert_eq!(past, before(sent, traffic), "{}", sent.id);
            for other in
                every(29).into_iter().filter(|other| other.arrived().is_some() && other.id != sent.id)
            {
                let touched = cone.could_be_touched(other.from, other.at);
                assert_eq!(
                    touched,
                    before(other, traffic).contains(&sent.id.0),
                    "{} → {}",
                    sent.id,
                    other.id
                );
            }
        }
    }

    #[test]
    fn a_lost_message_does_not_influence_any_other_message() {
        let mut world = world();
        let alone = recraft_protocol::types::NodeSet::from([1]);
        let _ = world.command(recraft_sim::command::Command::Partition { groups: vec![alone] });
        world.run_until(1_500_000);
        let lost = world.traffic().iter().find(|sent| sent.end.is_some() && sent.arrived().is_none());
        let lost = lost.unwrap_or_else(|| panic!("something is lost"));
        let cone = Cone::of(Focus::message(lost), world.traffic());
        assert!(world.traffic().iter().all(|sent| !cone.could_be_touched(sent.from, sent.at)));
    }

    #[test]
    fn the_past_of_an_election_includes_its_voters() {
        let world = world();
        let won = world.events().find_map(|event| match &event.what {
            What::Observed {
                node,
                observation: recraft_protocol::observation::Observation::BecameLeader { how, .. },
            } => Some((event, *node, how.clone())),
            _ => None,
        });
        let Some((event, leader, recraft_protocol::observation::Leadership::Elected { votes })) = won else {
            panic!("somebody is elected")
        };
        let cone = Cone::of(Focus::event(Endpoint::Node(leader), event.at_us, event.seq), world.traffic());
        for voter in votes.iter() {
            assert!(cone.at(Endpoint::Node(voter)).0.is_some(), "{voter}");
        }
    }
}
