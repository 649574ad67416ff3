//! What messages prove about votes and leaders.

use recraft_i18n::t;

use crate::event::{Node, Position, Term};
use crate::rules::{Checker, Rule};

use super::{MessageEvent, Note, Proof};

impl Checker {
    /// A request for votes shows where the log of its sender ends. It must still have what it has promised to keep.
    pub(super) fn sent_vote_request(&mut self, seen: &MessageEvent<'_>, term: Term) {
        self.wire.has_asked_for_votes = true;
        self.wire.member(seen.from, term).asked.get_or_insert(seen.id);
        self.compare_votes(seen, term);
        let (Some(kept), Some(last)) = (self.wire.promise(seen.from, term), seen.message.last) else {
            return;
        };
        if !self.can_check(Rule::AcknowledgedStays, seen)
            || seen.message.until.unwrap_or(last.index) >= kept.index
        {
            return;
        }
        let node = seen.sender();
        let index = seen.trace.own_index(kept.index);
        let last = seen.trace.own_index(last.index);
        let what = if kept.is_own {
            t!(
                "{node} had sent entry {index} as leader, but now its log ends with entry {last}.",
                node,
                index,
                last
            )
        } else {
            t!(
                "{node} had acknowledged entry {index}, but now its log ends with entry {last}.",
                node,
                index,
                last
            )
        };
        let earlier = vec![Some(kept.event), kept.late.map(|(_, event)| event)];
        self.prove(seen, Proof { rule: Rule::AcknowledgedStays, what, earlier, is_sure: true });
    }

    /// A response without its request can belong to several terms. It counts for the candidate in all of them, but
    /// against the voter only if its term is certain. So a doubt never becomes an alarm.
    pub(super) fn sent_vote(&mut self, seen: &MessageEvent<'_>) {
        let MessageEvent { from: voter, to: candidate, message, .. } = *seen;
        if message.ok == Some(false) {
            return;
        }
        // A vote counts in the term of the request. Many programs answer with the term that they had before.
        let meanings: Vec<(Term, u64)> = match seen.request() {
            Some(request) => request.term.map(|term| (term, 0)).into_iter().collect(),
            None => {
                let later = self.wire.terms.range(message.term.unwrap_or_default()..);
                let asked =
                    later.filter(|(_, in_term)| in_term.nodes[voter.place()].asked_by.contains(candidate));
                asked.map(|(term, _)| (*term, 0)).collect()
            }
        };
        let is_known = seen.request().is_some() || meanings.first().map(|(term, _)| *term) == message.term;
        if let [(term, _)] = meanings[..]
            && is_known
            && message.ok == Some(true)
            && message.term <= Some(term)
        {
            self.count_vote(seen, candidate, term);
            self.compare_votes(seen, term);
            self.compare_logs(seen, term);
        }
        self.wire.notes[seen.id.0] = Note::Means(meanings);
    }

    fn count_vote(&mut self, seen: &MessageEvent<'_>, candidate: Node, term: Term) {
        let (first, event) = *self.wire.member(seen.from, term).vote.get_or_insert((candidate, seen.at));
        if self.can_check(Rule::OneVote, seen) && first != candidate {
            let node = seen.sender();
            let first = seen.trace.name(first);
            let second = seen.trace.name(candidate);
            let what =
                t!("{node} voted for {first} and for {second} in term {term}.", node, first, second, term);
            self.prove(seen, Proof { rule: Rule::OneVote, what, earlier: vec![Some(event)], is_sure: true });
        }
    }

    /// A node that leads a term has voted for itself. A request for votes does not prove this: a thread can send it after
    /// its node has stepped down, and a node can crash before it has saved or counted its own vote.
    fn compare_votes(&mut self, seen: &MessageEvent<'_>, term: Term) {
        let leads = match self.wire.in_term(term).leader {
            Some((leader, event)) if leader == seen.from => Some(event),
            _ => None,
        };
        let member = *self.wire.member(seen.from, term);
        let Some((other, voted)) = member.vote else { return };
        let restarted = self.wire.peers[seen.from.place()].restarted;
        let asked = member.asked.and_then(|id| seen.trace.message(id).sent);
        let asked_since_restart = asked.filter(|asked| restarted < Some(*asked));
        let Some(own) = leads.or(asked_since_restart) else { return };
        if !self.can_check(Rule::OneVote, seen) {
            return;
        }
        let node = seen.sender();
        let other = seen.trace.name(other);
        let what = match leads {
            Some(_) => t!(
                "{node} voted for {other} in term {term}, but was also leader of this term.",
                node,
                other,
                term
            ),
            None => t!(
                "{node} voted for {other} in term {term}, but also asked for votes in this term.",
                node,
                other,
                term
            ),
        };
        let earlier = vec![Some(voted), Some(own)];
        self.prove(seen, Proof { rule: Rule::OneVote, what, earlier, is_sure: leads.is_some() });
    }

    /// The log of a candidate must not be behind an entry that its voter still has to keep (§5.4.1).
    fn compare_logs(&mut self, seen: &MessageEvent<'_>, term: Term) {
        let trace = seen.trace;
        let first = self.wire.member(seen.to, term).asked.map(|id| trace.message(id));
        let Some(request) = seen.request().or(first) else { return };
        let Some(Position { index: last, term: Some(last_term) }) = request.last else { return };
        let Some(kept) = self.wire.promise(seen.from, term) else { return };
        let Some(own_term) = kept.entry_term else { return };
        // If the index can be read in two ways, the later one counts.
        let is_behind = (last_term, request.until.unwrap_or(last)) < (own_term, kept.index);
        if !self.can_check(Rule::UpToDateCandidate, seen) || !is_behind {
            return;
        }
        let what = t!(
            "{node} had entry {index} of term {term}, but voted for {candidate}, whose log ends with entry {last} of term {last_term}.",
            node = seen.sender(),
            index = trace.own_index(kept.index),
            term = own_term,
            candidate = trace.name(seen.to),
            last = trace.own_index(last),
            last_term
        );
        // The vote is no surprise if a late message has cut the log.
        let late = kept.late.filter(|(end, _)| *end <= last).map(|(_, event)| event);
        let earlier = vec![Some(kept.event), late, request.sent];
        self.prove(seen, Proof { rule: Rule::UpToDateCandidate, what, earlier, is_sure: true });
    }

    /// Only a leader sends entries, heartbeats and snapshots.
    pub(super) fn acts_as_leader(&mut self, seen: &MessageEvent<'_>, term: Term) {
        let node = seen.sender();
        let (first, event) = *self.wire.in_term(term).leader.get_or_insert((seen.from, seen.at));
        if self.can_check(Rule::OneLeader, seen) && first != seen.from {
            let first = seen.trace.name(first);
            let what = t!("{first} and {node} both acted as leader of term {term}.", first, node, term);
            self.prove(
                seen,
                Proof { rule: Rule::OneLeader, what, earlier: vec![Some(event)], is_sure: true },
            );
        }
        self.compare_votes(seen, term);
        let member = *self.wire.member(seen.from, term);
        // It also has its own vote.
        let votes = member.voters.len() + 1;
        let needed = seen.majority();
        if self.wire.has_asked_for_votes && self.can_check(Rule::ElectedByMajority, seen) && votes < needed {
            let what = t!(
                "{node} acted as leader of term {term}, but had got only {votes} of the {needed} votes that it needed.",
                node,
                term,
                votes,
                needed
            );
            let asked = member.asked.and_then(|id| seen.trace.message(id).sent);
            let granted = self.wire.peers[seen.from.place()].granted;
            let late = granted.filter(|event| asked.is_some_and(|asked| asked < *event));
            self.prove(
                seen,
                Proof { rule: Rule::ElectedByMajority, what, earlier: vec![asked, late], is_sure: true },
            );
        }
    }
}
