//! What messages prove about logs and commits.

use recraft_i18n::t;

use crate::event::{Entry, Message, MessageKind, Node, Position, Term};
use crate::rules::{Checker, Rule};

use super::{Announcement, InTerm, Kept, MessageEvent, Note, Peer, Proof, Wire};

impl Wire {
    /// A node has all entries of this message.
    fn keep(&mut self, node: Node, append: &Message, term: Term, event: usize) {
        let Some(index) = append.until else { return };
        let entry_term = self.in_term(term).log.term(index);
        let is_own = append.from == Some(node);
        match &mut self.peers[node.place()].kept {
            Some(kept) if (kept.term, kept.index) >= (term, index) => {
                let is_late =
                    !is_own && kept.term == term && index < kept.late.map_or(kept.index, |(end, _)| end);
                if is_late {
                    kept.late = append.received.map(|event| (index, event));
                }
            }
            // Some programs accept each heartbeat.
            _ if append.count() == 0 => {}
            kept => *kept = Some(Kept { term, index, entry_term, event, is_own, late: None }),
        }
    }

    pub(super) fn delivered_append(&mut self, seen: &MessageEvent<'_>, term: Term) {
        let message = seen.message;
        let until = message.until.unwrap_or(0);
        let peer = &mut self.peers[seen.to.place()];
        self.notes[seen.id.0] = Note::Delivered(Box::new(*peer));
        peer.heard = peer.heard.max(term);
        if message.kind == MessageKind::Snapshot {
            peer.snapshot = peer.snapshot.max(until);
        }
        peer.known_commit = peer.known_commit.max(peer.snapshot).max(message.commit.unwrap_or(0));
        let member = self.member(seen.to, term);
        member.is_written_to = true;
        member.open += 1;
        member.offered = member.offered.max(until);
        if message.count() > 0
            && let Some(previous) = message.previous
        {
            let (after, last) = member.given.unwrap_or((u64::MAX, 0));
            member.given = Some((after.min(previous.index), last.max(until)));
        }
    }

    /// Raises the index that a leader may commit: the last entry that a majority has, if it can be of the leader's term.
    pub(super) fn delivered_acknowledgement(&mut self, seen: &MessageEvent<'_>, term: Term, index: u64) {
        let in_term = self.in_term(term);
        in_term.acknowledged = Some(seen.at);
        let member = &mut in_term.nodes[seen.from.place()];
        member.acknowledged = member.acknowledged.max(index);
        let most = |copies: usize| {
            let indexes = in_term.nodes.iter().map(|member| member.acknowledged);
            indexes.filter(|index| in_term.copies(seen.to, *index) >= copies).max().unwrap_or(0)
        };
        let by_majority = most(seen.majority());
        let is_own = in_term.log.term(by_majority).is_none_or(|entry| entry == term);
        // No later leader can lack what all nodes have.
        let safe = if is_own { by_majority } else { most(in_term.nodes.len()) };
        self.safe = self.safe.max(safe);
    }

    /// Whether a node can have this entry: it has created it, or has got it.
    fn may_have(&self, node: Node, index: u64, term: Term) -> bool {
        let has_got = |in_term: &InTerm| {
            in_term.nodes[node.place()].given.is_some_and(|(after, last)| after < index && index <= last)
                && in_term.log.term(index).is_none_or(|known| known == term)
        };
        let created = self.terms.get(&term);
        let may_have_led = created.is_some_and(|created| match created.leader {
            Some((leader, _)) => leader == node,
            None => created.nodes[node.place()].asked.is_some(),
        });
        index <= self.peers[node.place()].snapshot
            || may_have_led
            || self.terms.range(term..).any(|(_, in_term)| has_got(in_term))
    }
}

impl InTerm {
    /// How many nodes have an entry, as far as the leader can know.
    fn copies(&self, leader: Node, index: u64) -> usize {
        let members = self.nodes.iter().enumerate();
        members.filter(|(node, member)| *node == leader.place() || member.acknowledged >= index).count()
    }
}

impl Checker {
    pub(super) fn sent_append(&mut self, seen: &MessageEvent<'_>, term: Term) {
        let message = seen.message;
        let previous = message.previous.map(|Position { index, term }| Entry { index, term, value: None });
        for entry in previous.iter().chain(message.entries.iter().flatten()) {
            self.wire.in_term(term).log.write(&Entry { value: None, ..*entry });
            self.compare_with_committed(seen, term, entry);
        }
        self.wire.keep(seen.from, message, term, seen.at);
        let Some(commit) = message.commit.filter(|commit| *commit > 0) else { return };
        self.check_commit(seen, term, commit);
        let wire = &mut self.wire;
        let peer = &mut wire.peers[seen.from.place()];
        peer.known_commit = peer.known_commit.max(commit);
        // Later leaders can repeat this index, and are not to blame for it.
        wire.safe = wire.safe.max(commit);
        let announced = wire.announcements.last().map_or(0, |last| last.index);
        if commit > announced {
            for entry in wire.terms[&term].log.between(announced + 1, commit) {
                wire.committed.write(entry);
            }
            wire.announcements.push(Announcement { index: commit, term, event: seen.at });
        }
    }

    /// A leader must have each entry that was committed in an earlier term (Leader Completeness).
    fn compare_with_committed(&mut self, seen: &MessageEvent<'_>, term: Term, entry: &Entry) {
        let Some(committed) = self.wire.committed.term(entry.index) else { return };
        let Some(other) = entry.term else { return };
        let announcements = &self.wire.announcements;
        let first = announcements.partition_point(|one| one.index < entry.index);
        let Some(&announced) = announcements.get(first) else { return };
        if announced.term >= term || !self.can_check(Rule::CommittedStays, seen) || committed == other {
            return;
        }
        let what = t!(
            "Entry {index} of term {term} was committed, but leader {node} has an entry of term {other} there.",
            index = seen.trace.own_index(entry.index),
            term = committed,
            node = seen.sender(),
            other
        );
        let earlier = vec![Some(announced.event)];
        self.prove(seen, Proof { rule: Rule::CommittedStays, what, earlier, is_sure: true });
    }

    fn check_commit(&mut self, seen: &MessageEvent<'_>, term: Term, commit: u64) {
        // If no response has ever said yes, the program says so in another way.
        if !self.wire.has_acknowledged || !self.can_check(Rule::CommittedByMajority, seen) {
            return;
        }
        if self.wire.in_term(term).log.term(commit).is_some() {
            self.checked(Rule::CommitsOwnTerm);
        }
        if commit <= self.wire.safe {
            return;
        }
        let in_term = self.wire.in_term(term);
        let copies = in_term.copies(seen.from, commit);
        let needed = seen.majority();
        let node = seen.sender();
        let index = seen.trace.own_index(commit);
        let (rule, what) = if copies >= needed {
            let what = t!(
                "In term {term}, {node} committed entry {index} of an earlier term by counting. A later leader can still overwrite it.",
                term,
                node,
                index
            );
            (Rule::CommitsOwnTerm, what)
        } else {
            let what = t!(
                "{node} committed entry {index}, but knew of only {copies} of the {needed} copies that it needed.",
                node,
                index,
                copies,
                needed
            );
            (Rule::CommittedByMajority, what)
        };
        let answered = in_term.acknowledged.and_then(|event| seen.trace.message_at(event));
        let asked = answered.and_then(|response| seen.trace.request_of(response)?.sent);
        let earlier = vec![asked, in_term.acknowledged];
        self.prove(seen, Proof { rule, what, earlier, is_sure: true });
    }

    /// Notes the most that a response can tell its leader. Too much can hide a mistake, but too little would raise a
    /// false alarm.
    pub(super) fn sent_acknowledgement(&mut self, seen: &MessageEvent<'_>) {
        let MessageEvent { message, from: node, .. } = *seen;
        let is_refusal = message.ok == Some(false);
        self.wire.has_acknowledged |= !is_refusal;
        let Some((request, term)) = seen.request().and_then(|request| Some((request, request.term?))) else {
            // Without its request, it can mean everything that the node has got.
            let later = self.wire.terms.range(message.term.unwrap_or_default()..);
            let led = later
                .filter(|(_, in_term)| !is_refusal && in_term.leader.is_some_and(|(it, _)| it == seen.to));
            let meanings = led.map(|(term, in_term)| (*term, in_term.nodes[node.place()].offered));
            self.wire.notes[seen.id.0] = Note::Means(meanings.collect());
            return;
        };
        let member = self.wire.member(node, term);
        member.open = member.open.saturating_sub(1);
        if !is_refusal {
            member.accepted = member.accepted.max(request.until.unwrap_or(0));
        }
        // Now all messages are answered, so those that it has refused no longer count.
        if member.open == 0 {
            member.offered = member.accepted;
        }
        if !is_refusal {
            // A response can name the end of the log, which other messages may have moved.
            self.wire.notes[seen.id.0] = Note::Means(vec![(term, member.offered)]);
        }
        let note = message.request.map(|id| std::mem::take(&mut self.wire.notes[id.0]));
        let Some(Note::Delivered(before)) = note else { return };
        if request.kind != MessageKind::Append {
            return;
        }
        if is_refusal {
            self.check_refusal(seen, request, term, &before);
        } else if message.ok == Some(true) {
            self.check_acceptance(seen, request, term, &before);
        }
    }

    fn check_acceptance(&mut self, seen: &MessageEvent<'_>, request: &Message, term: Term, before: &Peer) {
        let node = seen.sender();
        // Some programs accept each heartbeat.
        let is_sure = request.count() > 0;
        if let Some((own, event)) = before.term
            && self.can_check(Rule::RefusesOldLeader, seen)
            && term < own
        {
            let what = t!(
                "{node} was in term {own}, but accepted an AppendEntries of term {term}.",
                node,
                own,
                term
            );
            let earlier = vec![Some(event), request.received];
            return self.prove(seen, Proof { rule: Rule::RefusesOldLeader, what, earlier, is_sure });
        }
        // The leader does not count a response from a later term.
        if seen.message.term <= Some(term) {
            self.wire.keep(seen.from, request, term, seen.at);
        }
        if let Some(Position { index, term: Some(term) }) = request.previous
            && self.can_check(Rule::ChecksPreviousEntry, seen)
            && !self.wire.may_have(seen.from, index, term)
        {
            let what = t!(
                "{node} accepted an AppendEntries that follows entry {index} of term {term}, but it never got that entry.",
                node,
                index = seen.trace.own_index(index),
                term
            );
            self.prove(
                seen,
                Proof { rule: Rule::ChecksPreviousEntry, what, earlier: vec![request.sent], is_sure },
            );
        }
    }

    /// A follower that refuses to continue after an entry that it has acknowledged has probably lost this entry.
    fn check_refusal(&mut self, seen: &MessageEvent<'_>, request: &Message, term: Term, before: &Peer) {
        let Some(kept) = before.kept else { return };
        let Some(Position { index: previous, .. }) = request.previous else { return };
        let now = self.wire.peers[seen.from.place()];
        let is_same_term = seen.message.term == Some(term) && now.heard == term && kept.term == term;
        // An entry before the commit index can be in a snapshot.
        let must_fit = is_same_term && now.known_commit <= previous && previous <= kept.index;
        if !must_fit || !seen.trace.is_recording() || !self.can_check(Rule::AcknowledgedStays, seen) {
            return;
        }
        let what = t!(
            "{node} had acknowledged entry {index}, but now refuses an AppendEntries that follows entry {previous}.",
            node = seen.sender(),
            index = seen.trace.own_index(kept.index),
            previous = seen.trace.own_index(previous)
        );
        let earlier = vec![Some(kept.event), kept.late.map(|(_, event)| event)];
        self.prove(seen, Proof { rule: Rule::AcknowledgedStays, what, earlier, is_sure: false });
    }
}
