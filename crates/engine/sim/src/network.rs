//! The network: which nodes can reach each other, and the messages on their way.
//!
//! Two directed links connect every pair of nodes. A cut is in the *middle* of a link. A message is lost if
//! its link is cut when it reaches the middle. If it is already past the middle, it arrives. So a partition
//! also stops messages that are already on their way. After you heal the network, messages before the middle
//! can pass. The picture can show where a message was lost. A client reaches every node that is up, unless it is
//! [placed](crate::placement).

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use recraft_protocol::table::SmallSet;
use recraft_protocol::types::{NodeId, NodeSet};

use crate::flight::{Cargo, Endpoint, Fate, Flight, FlightId};
use crate::placement::Placements;
use crate::queue::Ticket;
use crate::setup::NetworkSetup;

/// How links behave, and which links are cut.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Network {
    pub(crate) behaviour: NetworkSetup,
    groups: Option<Vec<NodeSet>>,
    cuts: SmallSet<(NodeId, NodeId)>,
    pub(crate) placements: Placements,
}

impl Network {
    pub(crate) const fn new(behaviour: NetworkSetup) -> Self {
        Self { behaviour, groups: None, cuts: SmallSet::new(), placements: Placements::new() }
    }

    /// Whether a message from one node can reach the other.
    pub(crate) fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        let together =
            |groups: &Vec<NodeSet>| groups.iter().all(|group| group.contains(from) == group.contains(to));
        from == to || (!self.cuts.contains(&(from, to)) && self.groups.as_ref().is_none_or(together))
    }

    /// Whether the link between these two is not cut.
    pub(crate) fn is_open(&self, from: Endpoint, to: Endpoint) -> bool {
        match (self.placements.end_of_link(from), self.placements.end_of_link(to)) {
            (Endpoint::Node(from), Endpoint::Node(to)) => self.can_reach(from, to),
            _ => true,
        }
    }

    pub(crate) fn groups(&self) -> Option<&[NodeSet]> {
        self.groups.as_deref()
    }

    pub(crate) fn cuts(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.cuts.iter().copied()
    }

    /// Divides `everyone` into groups. A node that is in several groups belongs to the first of them. The
    /// nodes that are in no group form one more group.
    pub(crate) fn partition(&mut self, groups: &[NodeSet], everyone: &NodeSet) {
        let mut rest = everyone.clone();
        let mut parts = Vec::with_capacity(groups.len() + 1);
        for group in groups {
            let part = group.intersection(&rest);
            rest = rest.without(&part);
            if !part.is_empty() {
                parts.push(part);
            }
        }
        if !rest.is_empty() {
            parts.push(rest);
        }
        self.groups = (parts.len() > 1).then_some(parts);
    }

    /// Adds a new node to the last group. If some nodes were in no group, this is their group.
    pub(crate) fn join_rest(&mut self, node: NodeId) {
        if let Some(rest) = self.groups.as_mut().and_then(|groups| groups.last_mut()) {
            rest.insert(node);
        }
    }

    pub(crate) fn heal(&mut self) {
        self.groups = None;
        self.cuts.clear();
    }

    pub(crate) fn cut(&mut self, from: NodeId, to: NodeId) {
        self.cuts.insert((from, to));
    }

    pub(crate) fn mend(&mut self, from: NodeId, to: NodeId) {
        self.cuts.remove(&(from, to));
    }
}

/// A message on its way, and its place in the queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Aloft {
    pub(crate) flight: Flight,
    /// `None` if the message is held or lost.
    pub(crate) ticket: Option<Ticket>,
    /// Whether the message stands still until you release it.
    pub(crate) held: bool,
}

impl Aloft {
    const fn is_unsettled(&self) -> bool {
        self.ticket.is_some() || self.held
    }
}

/// The messages on their way.
///
/// Their ids have the order in which they were sent, and they usually arrive in nearly that order. So a row
/// with gaps contains them, from the oldest message on its way to the latest.
#[derive(Clone, Debug, Default)]
pub(crate) struct Flights {
    sent: u64,
    /// The id of the message at the start of the row.
    first: u64,
    /// The position of each message in `aloft` plus one, or 0 for a gap.
    row: VecDeque<u32>,
    /// The messages, in no order. Free places are reused.
    aloft: Vec<Option<Aloft>>,
    free: Vec<u32>,
    /// The lost messages, with the time until which they stay visible.
    broken: SmallSet<(u64, FlightId)>,
}

// The place at which a message is stored decides nothing.
impl Hash for Flights {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.sent, &self.broken).hash(state);
        self.all().for_each(|aloft| aloft.hash(state));
    }
}

impl Flights {
    pub(crate) const fn sent(&self) -> u64 {
        self.sent
    }

    /// Adds a message at the end of the row. It is held, and has no way yet.
    #[inline(always)]
    pub(crate) fn insert(&mut self, from: Endpoint, to: Endpoint, now_us: u64, cargo: Cargo) -> FlightId {
        let (id, place) = self.make_room();
        let holds = Vec::new();
        let fate = Fate::Arrives;
        let flight =
            Flight { id, from, to, sent_us: now_us, due_us: now_us, holds, fate, cargo, is_copy: false };
        *place = Some(Aloft { flight, ticket: None, held: true });
        id
    }

    fn make_room(&mut self) -> (FlightId, &mut Option<Aloft>) {
        self.sent += 1;
        if self.row.is_empty() {
            self.first = self.sent;
        }
        let place = self.free.pop().unwrap_or_else(|| {
            self.aloft.push(None);
            self.aloft.len() as u32
        });
        self.row.push_back(place);
        (FlightId(self.sent), &mut self.aloft[place as usize - 1])
    }

    /// The position in the row. It is far beyond the end if the message is older than the first one.
    fn nth(&self, id: FlightId) -> usize {
        usize::try_from(id.0.wrapping_sub(self.first)).unwrap_or(usize::MAX)
    }

    fn aloft(&mut self, id: FlightId) -> Option<&mut Aloft> {
        let place = *self.row.get(self.nth(id))?;
        self.aloft.get_mut((place as usize).checked_sub(1)?)?.as_mut()
    }

    fn all(&self) -> impl DoubleEndedIterator<Item = &Aloft> {
        self.row.iter().filter_map(|&place| self.aloft[(place as usize).checked_sub(1)?].as_ref())
    }

    #[inline(always)]
    fn find(&self, id: FlightId) -> Option<&Aloft> {
        let place = *self.row.get(self.nth(id))?;
        self.aloft.get((place as usize).checked_sub(1)?)?.as_ref()
    }

    #[inline(always)]
    pub(crate) fn get(&self, id: FlightId) -> Option<&Flight> {
        self.find(id).map(|aloft| &aloft.flight)
    }

    pub(crate) fn unsettled(&mut self, id: FlightId) -> Option<&mut Aloft> {
        self.aloft(id).filter(|aloft| aloft.is_unsettled())
    }

    pub(crate) fn is_unsettled(&self, id: FlightId) -> bool {
        self.find(id).is_some_and(Aloft::is_unsettled)
    }

    /// The ids of all messages that have not arrived and are not lost.
    pub(crate) fn all_unsettled(&self) -> Vec<FlightId> {
        let unsettled = self.all().filter(|aloft| aloft.is_unsettled());
        unsettled.map(|aloft| aloft.flight.id).collect()
    }

    pub(crate) fn remove(&mut self, id: FlightId) {
        if let Some(place) = self.vacate(id) {
            *place = None;
        }
    }

    pub(crate) fn take(&mut self, id: FlightId) -> Option<Flight> {
        self.vacate(id)?.take().map(|aloft| aloft.flight)
    }

    /// Takes a message out of the row, and returns its place, which the caller must empty.
    fn vacate(&mut self, id: FlightId) -> Option<&mut Option<Aloft>> {
        let nth = self.nth(id);
        let place = std::mem::take(self.row.get_mut(nth)?);
        let aloft = self.aloft.get_mut((place as usize).checked_sub(1)?)?;
        self.free.push(place);
        while self.row.front() == Some(&0) {
            self.row.pop_front();
            self.first += 1;
        }
        Some(aloft)
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Flight> {
        self.all().map(|aloft| &aloft.flight)
    }

    /// Marks a message as lost. It stays visible until the time at which it would have arrived.
    pub(crate) fn keep_broken(&mut self, id: FlightId) {
        if let Some(aloft) = self.aloft(id) {
            aloft.ticket = None;
            aloft.held = false;
            let due_us = aloft.flight.due_us;
            self.broken.insert((due_us, id));
        }
    }

    /// Forgets lost messages that would have arrived by now.
    #[inline]
    pub(crate) fn sweep(&mut self, now_us: u64) {
        while let Some(&(due_us, id)) = self.broken.first() {
            if due_us > now_us {
                return;
            }
            self.broken.remove(&(due_us, id));
            self.remove(id);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn network() -> Network {
        Network::new(NetworkSetup::default())
    }

    #[test]
    fn unlisted_nodes_form_their_own_group() {
        let mut network = network();
        network.partition(&[NodeSet::from([1, 2])], &NodeSet::from([1, 2, 3, 4, 5]));
        assert_eq!(network.groups(), Some(&[NodeSet::from([1, 2]), NodeSet::from([3, 4, 5])][..]));
        assert!(network.can_reach(NodeId(3), NodeId(5)) && network.can_reach(NodeId(1), NodeId(2)));
        assert!(!network.can_reach(NodeId(2), NodeId(3)));
    }

    #[test]
    fn a_single_group_of_all_nodes_is_not_a_partition() {
        let mut network = network();
        network.partition(&[NodeSet::from([1, 2])], &NodeSet::from([1, 2]));
        assert_eq!(network.groups(), None);
    }

    #[test]
    fn a_cut_blocks_one_direction_until_the_network_heals() {
        let mut network = network();
        network.cut(NodeId(1), NodeId(2));
        assert!(!network.can_reach(NodeId(1), NodeId(2)) && network.can_reach(NodeId(2), NodeId(1)));
        network.heal();
        assert!(network.can_reach(NodeId(1), NodeId(2)));
    }
}
