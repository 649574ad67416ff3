//! What a leader knows about another node, and what it may send to it. As in etcd's Raft, each follower is in one state:
//!
//! | State | What the leader sends | What ends the state |
//! | --- | --- | --- |
//! | probing | one message with entries at a time | a success that is not old, if the window is larger than 1 (pipelining) |
//! | streaming | up to `window` messages with entries, without waiting for answers | a refusal, or no answer since the last heartbeat |
//! | installing | a snapshot, and heartbeats until it arrives | the follower has the snapshot (`send_snapshot`) |
//!
//! At first, the leader does not know where the two logs agree, so it probes. It also probes after each other state.

use alloc::collections::VecDeque;

use serde::Serialize;

use crate::message::{NO_ROUND, NOTHING_MATCHED};
use crate::node::Sending;
use crate::types::Index;

/// How a leader brings a follower up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum FollowerState {
    /// It sends one message with entries, and repeats it until there is an answer.
    Probing,
    /// It sends more entries without waiting for answers.
    Streaming,
    /// It has sent a snapshot, and waits for it to arrive.
    Installing(Sending),
}

/// What a leader knows about the log of another node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Progress {
    /// The next index to send to the node. In Figure 2: `nextIndex`.
    pub next: Index,
    /// The highest index up to which both logs are known to be the same. In Figure 2: `matchIndex`.
    pub matched: Index,
    /// The number of probes without an answer. Before edition 8, the messages of a leader that streams count here too.
    pub outstanding: u32,
    /// While the leader streams: the last index of each message whose entries are not acknowledged yet.
    #[serde(skip_serializing_if = "VecDeque::is_empty")]
    pub in_flight: VecDeque<Index>,
    /// The state of the node. Before edition 5, it is never `Installing`.
    pub state: FollowerState,
    /// Whether the state is `Streaming`. This is for programs that were written before there was `state`.
    pub streaming: bool,
    /// The number of heartbeats since the node's last answer.
    pub silent_beats: u32,
    /// The last round of heartbeats that the node has answered.
    pub round: u32,
    /// Identifies the node's present membership: the last index in the leader's log when the node became a
    /// member or learner. For older members, it is the last index when the leader was elected.
    ///
    /// Messages and their answers contain this number. A node that leaves the cluster and returns may have
    /// lost its log in between. So answers from an earlier membership do not count.
    pub membership: Index,
    /// The number of heartbeats since the node began to refuse entries that it had acknowledged. An acknowledgement ends this.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusing_beats: Option<u8>,
    /// Whether the node has answered since its next entry was compacted. Only then may its snapshot begin.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_ready_for_snapshot: bool,
}

impl Progress {
    /// The start values for a node whose log is not known yet. The leader first assumes that this log also
    /// ends at `last`, like its own.
    pub(super) const fn new(last: Index) -> Self {
        Self {
            next: last + 1,
            matched: NOTHING_MATCHED,
            outstanding: 0,
            in_flight: VecDeque::new(),
            state: FollowerState::Probing,
            streaming: false,
            silent_beats: 0,
            round: NO_ROUND,
            membership: last,
            refusing_beats: None,
            is_ready_for_snapshot: false,
        }
    }

    pub(super) fn enter(&mut self, state: FollowerState) {
        self.state = state;
        self.streaming = self.is_streaming();
        if !self.is_streaming() {
            self.in_flight.clear();
        }
    }

    pub(super) const fn is_streaming(&self) -> bool {
        matches!(self.state, FollowerState::Streaming)
    }

    /// The snapshot that is on its way to the node, if any.
    pub(super) const fn sending(&self) -> Option<Sending> {
        match self.state {
            FollowerState::Installing(sending) => Some(sending),
            FollowerState::Probing | FollowerState::Streaming => None,
        }
    }

    /// The last entry that the node has acknowledged, and has not refused since.
    #[must_use]
    pub fn acknowledged(&self) -> Index {
        self.matched.min(self.next.saturating_sub(1))
    }

    /// The node still needs the entries after this index.
    pub(super) fn needs_after(&self) -> Index {
        self.sending().map_or_else(|| self.acknowledged(), |sending| sending.last)
    }

    /// The leader sends a snapshot, and will continue after it.
    pub(super) fn begin_installing(&mut self, sending: Sending) {
        self.matched = self.acknowledged();
        self.next = sending.last + 1;
        self.refusing_beats = None;
        self.is_ready_for_snapshot = false;
        self.enter(FollowerState::Installing(sending));
    }

    /// The node has the entries up to `last`, and needs entries again.
    pub(super) fn end_installing(&mut self, last: Index) {
        self.next = self.next.max(last + 1);
        self.outstanding = 0;
        self.enter(FollowerState::Probing);
    }

    /// The node has answered.
    pub(super) const fn answered(&mut self) {
        self.silent_beats = 0;
    }

    /// Whether the leader may send another message with entries before an answer arrives.
    pub(super) fn has_room(&self, window: u32) -> bool {
        let open = self.in_flight.len().saturating_add(self.outstanding as usize);
        match self.state {
            FollowerState::Streaming if window > 1 => open < window as usize,
            FollowerState::Streaming | FollowerState::Probing => open == 0,
            FollowerState::Installing(_) => false,
        }
    }

    /// Whether the leader streams, and must wait for an answer before it sends more entries. A probe never fills the window,
    /// because to repeat it sends no further entries.
    pub(super) fn has_full_window(&self, window: u32) -> bool {
        self.is_streaming() && !self.has_room(window)
    }

    /// Whether the leader probes, and already knows of more entries than this acknowledgement names.
    ///
    /// Such an answer must not end the probing. Messages of one window overtake each other, so refusals and acknowledgements
    /// arrive in turn. If each pair of them refilled the window, the messages would multiply until the node had caught up.
    /// An acknowledgement of the same entries is not old: an idle node has no other answer.
    pub(super) fn is_older_than_probe(&self, matched: Index) -> bool {
        self.state == FollowerState::Probing && matched < self.acknowledged()
    }

    /// The leader has sent a message with this number of entries. A message without entries takes no room, or else reads and
    /// heartbeats would delay the next entries.
    pub(super) fn sent(&mut self, entries: usize) {
        if entries == 0 {
            return;
        }
        if self.is_streaming() {
            self.next += entries as Index;
            self.in_flight.push_back(self.next - 1);
        } else {
            self.wait_for_answer();
        }
    }

    /// The leader sends no new entries until the node answers, or until the next heartbeat.
    pub(super) const fn wait_for_answer(&mut self) {
        self.outstanding = self.outstanding.saturating_add(1);
    }

    /// A heartbeat is due. Messages that were not answered since the last one count as lost.
    pub(super) fn on_heartbeat(&mut self) {
        if self.silent_beats > 0 || !self.is_streaming() {
            self.probe();
        }
        self.silent_beats = self.silent_beats.saturating_add(1);
        if let Some(beats) = &mut self.refusing_beats {
            *beats = beats.saturating_add(1);
        }
    }

    /// Goes back to the last place where both logs are known to agree.
    pub(super) fn probe(&mut self) {
        self.outstanding = 0;
        if self.is_streaming() {
            self.enter(FollowerState::Probing);
            self.next = self.matched + 1;
        }
    }

    /// The node has the same entries up to `matched`.
    pub(super) fn accepted(&mut self, matched: Index, window: u32) {
        self.refusing_beats = None;
        match self.state {
            FollowerState::Probing => self.accepted_while_probing(matched, window),
            FollowerState::Streaming => self.advance(matched, window),
            FollowerState::Installing(_) => self.answered(),
        }
    }

    /// Only the answer to the open message makes room for the next one. If the answer to a heartbeat or to a copy did, the
    /// leader would send the same entries again, and more often with each heartbeat.
    fn accepted_while_probing(&mut self, matched: Index, window: u32) {
        let answers_probe = matched > self.matched || matched >= self.next;
        let outstanding = if answers_probe { 0 } else { self.outstanding };
        self.advance(matched, window);
        self.outstanding = outstanding;
        if self.next != self.matched + 1 {
            // This answers an older message. If it ended the probing, the next old refusal would move `next` back.
            self.enter(FollowerState::Probing);
        }
    }

    /// Raises `matched` and `next`, and makes room in place of the messages that are acknowledged now.
    pub(super) fn advance(&mut self, matched: Index, window: u32) {
        self.matched = self.matched.max(matched);
        self.next = self.next.max(self.matched + 1);
        while self.in_flight.pop_front_if(|last| *last <= self.matched).is_some() {}
        self.outstanding = self.outstanding.saturating_sub(1);
        if self.is_streaming() && self.outstanding >= window && self.next == self.matched + 1 {
            // No entry is on its way. So the window is full of messages that were lost.
            self.outstanding = 0;
        }
        let streams = window > 1 && self.matched != NOTHING_MATCHED;
        self.enter(if streams { FollowerState::Streaming } else { FollowerState::Probing });
        self.answered();
    }

    /// Whether this refusal says that the node lacks entries which it has acknowledged, and which are compacted up to `base`.
    /// The log on a healthy disk does not get shorter, so the refusal is probably older than the acknowledgement. But a whole
    /// disk can be lost, so an empty log is possible.
    pub(super) fn is_outdated(&self, at: Index, try_after: Index, base: Index) -> bool {
        at <= self.matched && (1..base.min(at)).contains(&try_after)
    }

    /// Notes a refusal that looks [outdated](Self::is_outdated). It still shows that the node is alive.
    pub(super) fn doubt(&mut self) {
        self.answered();
        self.refusing_beats.get_or_insert(0);
    }

    /// Whether the node has acknowledged nothing from one heartbeat to the next, since it began to refuse. A node that still had
    /// the entries would have accepted the first of these heartbeats.
    pub(super) fn keeps_refusing(&self) -> bool {
        self.refusing_beats.is_some_and(|beats| beats >= 2)
    }

    /// The node refused the entries after `at`, and suggests to continue after `try_after`. The leader's log ends at
    /// `last`. Returns whether the leader should send again now.
    pub(super) fn mismatched(&mut self, at: Index, try_after: Index, last: Index) -> bool {
        if self.is_streaming() && at == self.matched && self.next > self.matched + 1 {
            // These entries overtook the message before them, and the answers overtook each other, too.
            self.answered();
            self.probe();
            return true;
        }
        self.go_back(at, try_after, last)
    }

    /// Lowers `next`, unless the refusal answers an earlier message. Returns whether the next message would be a new one.
    pub(super) fn go_back(&mut self, at: Index, try_after: Index, last: Index) -> bool {
        self.answered();
        let answers_last_probe = self.next == at.saturating_add(1);
        self.outstanding = if self.is_streaming() { self.outstanding.saturating_sub(1) } else { 0 };
        if self.is_streaming() && at > self.matched {
            self.probe(); // Messages arrived in a different order, or one was lost.
            return true;
        }
        if !answers_last_probe || try_after == at {
            return false; // This answers an earlier message.
        }
        // `try_after` can be after `at`: the node has the entries, but does not acknowledge them yet, because
        // it left the cluster and returned. It can also be an index that the node has acknowledged before:
        // its disk has lost entries, and it needs them again.
        self.enter(FollowerState::Probing);
        self.outstanding = 0;
        self.next = try_after.saturating_add(1).min(last + 1);
        self.next != at.saturating_add(1) // The same message would be refused again.
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn probing_sends_one_message_and_streaming_fills_the_window() {
        let mut peer = Progress::new(4);
        peer.sent(2);
        assert!(!peer.has_room(4) && peer.next == 5);
        peer.accepted(6, 4);
        for _ in 0..4 {
            assert!(peer.has_room(4));
            peer.sent(1);
        }
        assert!(!peer.has_room(4) && peer.next == 11);
    }

    #[test]
    fn only_the_answer_to_the_open_message_makes_room() {
        let mut peer = Progress::new(4);
        peer.accepted(4, 1);
        peer.sent(2);
        peer.accepted(4, 1);
        assert!(!peer.has_room(1), "this answers a heartbeat");
        peer.sent(2);
        peer.accepted(6, 1);
        assert!(peer.has_room(1), "the copy does not need an answer");
    }

    #[test]
    fn old_answers_do_not_move_a_probe_back_into_the_snapshot() {
        let mut peer = Progress::new(8);
        peer.accepted(6, 4);
        assert!(!peer.mismatched(7, 6, 20), "an answer to an earlier message");
        assert_eq!((peer.next, peer.streaming), (9, false));
        peer.accepted(10, 4);
        assert!(peer.streaming);
    }

    #[test]
    fn only_an_acknowledgement_of_fewer_entries_is_older_than_a_probe() {
        let mut peer = Progress::new(8);
        peer.accepted(8, 4);
        assert!(!peer.is_older_than_probe(7), "the leader streams");
        peer.probe();
        assert!(peer.is_older_than_probe(7) && !peer.is_older_than_probe(8));
        peer.mismatched(8, 0, 20);
        assert!(!peer.is_older_than_probe(1), "the disk is lost, so this is news");
    }

    #[test]
    fn unanswered_messages_are_sent_again_after_two_heartbeats() {
        let mut peer = Progress::new(4);
        peer.accepted(6, 4);
        peer.sent(3);
        peer.on_heartbeat();
        assert_eq!((peer.next, peer.streaming), (10, true), "it answered a moment ago");
        peer.on_heartbeat();
        assert_eq!((peer.next, peer.streaming, peer.outstanding), (7, false, 0));
    }

    #[test]
    fn only_messages_with_entries_take_room() {
        let mut peer = Progress::new(4);
        peer.accepted(4, 2);
        peer.sent(1);
        (0..3).for_each(|_| peer.sent(0));
        assert!(peer.has_room(2));
        peer.sent(2);
        peer.accepted(4, 2);
        assert!(!peer.has_room(2), "this answers a heartbeat");
        peer.accepted(7, 2);
        assert!(peer.in_flight.is_empty(), "the first answer was lost, or comes later");
    }

    #[test]
    fn in_earlier_editions_lost_heartbeats_do_not_close_the_window_for_ever() {
        let mut peer = Progress::new(4);
        peer.accepted(4, 3);
        (0..3).for_each(|_| peer.earlier_sent(0));
        peer.earlier_sent(1);
        peer.accepted(5, 3);
        assert!(peer.has_room(3));
    }

    #[test]
    fn a_refused_probe_goes_back_to_the_suggested_index() {
        let mut peer = Progress::new(8);
        assert!(peer.mismatched(8, 3, 20));
        assert_eq!(peer.next, 4);
        assert!(!peer.mismatched(8, 2, 20), "an answer to an earlier message");
    }

    #[test]
    fn a_follower_that_lost_its_entries_receives_them_again() {
        for window in [1, 4] {
            let mut peer = Progress::new(8);
            peer.accepted(8, window);
            assert!(peer.mismatched(8, 0, 20), "window {window}");
            assert_eq!((peer.next, peer.streaming), (1, false), "window {window}");
            assert!(!peer.mismatched(0, 0, 20), "it would be the same message");
        }
    }

    #[test]
    fn a_refusal_is_outdated_if_it_takes_back_an_acknowledgement_and_would_cost_a_snapshot() {
        let mut peer = Progress::new(8);
        assert!(!peer.is_outdated(8, 6, 7), "nothing is acknowledged");
        peer.accepted(8, 4);
        assert!(peer.is_outdated(8, 6, 7), "entry 7 is only in the snapshot");
        assert!(!peer.is_outdated(8, 7, 7), "the log has entry 8");
        assert!(!peer.is_outdated(8, 0, 7), "the disk is lost");
    }

    #[test]
    fn a_doubted_refusal_is_an_answer_and_an_acknowledgement_ends_the_doubt() {
        let mut peer = Progress::new(8);
        peer.accepted(8, 1);
        for _ in 0..2 {
            peer.doubt();
            assert_eq!(peer.silent_beats, 0);
            assert!(!peer.keeps_refusing());
            peer.on_heartbeat();
        }
        assert!(peer.keeps_refusing());
        peer.accepted(8, 1);
        assert!(!peer.keeps_refusing());
    }

    #[test]
    fn a_follower_gets_no_entries_until_it_has_its_snapshot() {
        let mut peer = Progress::new(2);
        peer.accepted(2, 4);
        peer.begin_installing(Sending { last: 9, beats_left: 5, patience: 10 });
        peer.on_heartbeat();
        peer.accepted(3, 4);
        assert!(!peer.has_room(4) && !peer.streaming && peer.needs_after() == 9);
        peer.end_installing(9);
        assert!(peer.has_room(4) && peer.next == 10);
    }

    #[test]
    fn messages_out_of_order_end_streaming() {
        let mut peer = Progress::new(4);
        peer.accepted(6, 4);
        peer.sent(2);
        peer.sent(2);
        assert!(peer.mismatched(8, 6, 20));
        assert_eq!((peer.next, peer.streaming), (7, false));
    }
}
