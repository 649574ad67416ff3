//! Where the reader of a lesson is a node, and whether they decide in the ring or on the board.

use std::ops::Range;

use recraft_protocol::types::{Epoch, NodeId, NodeSet, Term};
use recraft_sim::turn::{Answer, Turn};
use recraft_sim::{codec_of_choice, codec_of_record};

use super::{Beat, BeatText, Layout, Script};

/// What the reader is at a beat.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// The node of the turns around this beat, if there are any.
    Usual,
    /// No node: the beat comes before `you are n3`, or after `you are nobody`.
    Nobody,
    /// The beat is a turn whose answer does not depend on logs.
    WithoutLogs(RingTurn),
}

/// What the ring shows of a turn after its answer, when the nodes no longer have its message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RingTurn {
    pub sender: NodeId,
    pub epoch: Epoch,
    pub term: Term,
    pub right: Answer,
    /// The votes that the reader has as a candidate.
    pub votes: NodeSet,
}

impl RingTurn {
    #[must_use]
    pub fn of(turn: &Turn) -> Self {
        let at = turn.at();
        Self { sender: turn.sender(), epoch: at.epoch, term: at.term, right: turn.right, votes: turn.votes() }
    }
}

impl Script {
    /// The node that the reader is at this beat. That is the node of the next turn, or else of the last one.
    #[must_use]
    pub fn you_at(&self, place: usize) -> Option<NodeId> {
        let places = self.places_as_node(place)?;
        let now = self.place_of_question(place).clamp(places.start, places.end);
        let before = &self.beats[places.start..now];
        let after = &self.beats[now..places.end];
        after.iter().chain(before.iter().rev()).find_map(Beat::you)
    }

    /// Whether the reader is still a node at the last beat. Otherwise, this ends as an ordinary lesson.
    #[must_use]
    pub fn is_level(&self) -> bool {
        self.you_at(self.beats.len()).is_some()
    }

    /// Whether the reader is a node at this beat, and needs no logs. One turn about logs puts all turns around it on the board, so
    /// that the nodes stay in their places.
    #[must_use]
    pub fn asks_in_ring(&self, place: usize) -> bool {
        let Some(places) = self.places_as_node(place) else { return false };
        let mut turns = places.filter(|&place| self.beats[place].you().is_some()).peekable();
        turns.peek().is_some()
            && turns.all(|place| matches!(self.roles.get(place), Some(Role::WithoutLogs(_))))
            && self.layout_at(place) == Layout::Ring
    }

    /// The turn that this beat asks or answers, if it is in the ring.
    pub(crate) fn ring_turn_at(&self, place: usize) -> Option<&RingTurn> {
        match self.roles.get(self.place_of_question(place)) {
            Some(Role::WithoutLogs(turn)) if self.asks_in_ring(place) => Some(turn),
            _ => None,
        }
    }

    /// Adds a beat before all others. At this beat, the reader is what they are at the next one.
    pub fn begin_with(&mut self, beat: Beat) {
        self.beats.insert(0, beat);
        match self.roles.first() {
            Some(Role::Nobody) => self.roles.insert(0, Role::Nobody),
            Some(_) => self.roles.insert(0, Role::Usual),
            None => {}
        }
    }

    /// For an answer, the place before it. Any other place stays.
    fn place_of_question(&self, place: usize) -> usize {
        match self.beats.get(place) {
            Some(Beat { says: BeatText::Answer { .. }, .. }) => place.saturating_sub(1),
            _ => place,
        }
    }

    /// The places around this one, up to those at which the reader is nobody. The end counts as the last beat.
    fn places_as_node(&self, place: usize) -> Option<Range<usize>> {
        let count = self.beats.len();
        let place = place.min(count.checked_sub(1)?);
        let is_nobody = |place: &usize| self.roles.get(*place) == Some(&Role::Nobody);
        if is_nobody(&place) {
            return None;
        }
        let start = (0..place).rfind(is_nobody).map_or(0, |before| before + 1);
        let end = (place..count).find(is_nobody).unwrap_or(count);
        Some(start..end)
    }
}

codec_of_choice!(Role { 0 => Usual, 1 => Nobody, 2 => WithoutLogs(turn) });
codec_of_record!(RingTurn { sender, epoch, term, right, votes });
