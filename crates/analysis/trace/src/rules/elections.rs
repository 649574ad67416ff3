//! The rules about terms, votes and leaders.

use recraft_i18n::t;

use crate::event::{MessageKind, Node, Position, Role, Term, Vote, What};
use crate::rules::{Checker, Rule, Seen, Step};

impl Checker {
    pub(super) fn check_election(&mut self, step: &Step<'_>) {
        self.check_term(step);
        if let What::Sent(id) | What::Received(id) = step.event.what {
            let message = step.trace.message(id);
            let sent = matches!(step.event.what, What::Sent(_));
            match (&message.kind, message.term) {
                (MessageKind::Vote, Some(term)) if message.last.is_some() => {
                    if let Some(node) = message.from {
                        let seen = Seen { node, event: step.at };
                        self.candidates.entry((None, term, node)).or_insert(seen);
                    }
                }
                (MessageKind::VoteResponse, Some(term)) if sent && message.ok == Some(true) => {
                    if let Some(candidate) = message.to {
                        self.check_vote(candidate, term, step);
                    }
                }
                // Only leaders send these messages.
                (MessageKind::Append | MessageKind::Snapshot, Some(term)) if sent => {
                    self.check_leader(term, step);
                }
                _ => {}
            }
        }
        if let Some(term) = step.event.facts.rivals_in {
            self.broken(
                Rule::OneLeader,
                t!("The test found several leaders in term {term}.", term),
                &[],
                step,
            );
        }
        let Some(term) = self.nodes[step.node.place()].term else { return };
        if let Some(Vote::For(candidate)) = step.event.facts.vote {
            self.check_vote(candidate, term, step);
        }
        // In an excerpt, the last term that a node has named can be from another time.
        let has_term = step.event.facts.term.is_some() || !step.trace.is_excerpt();
        if step.event.facts.role == Some(Role::Leader) && has_term {
            self.check_leader(term, step);
            if step.same_cluster && step.before.role == Some(Role::Candidate) {
                self.check_majority(term, step);
            }
        }
    }

    fn check_leader(&mut self, term: Term, step: &Step<'_>) {
        self.checked(Rule::OneLeader);
        let now = Seen { node: step.node, event: step.at };
        let first = *self.leaders.entry((step.cluster, term, Node(0))).or_insert(now);
        if first.node != step.node {
            let what = t!(
                "{one} and {other} were both leader in term {term}.",
                one = step.trace.name(first.node),
                other = step.trace.name(step.node),
                term
            );
            self.broken(Rule::OneLeader, what, &[first.event], step);
        }
    }

    /// Checks whether a new leader can have enough votes.
    fn check_majority(&mut self, term: Term, step: &Step<'_>) {
        let leader = step.node;
        if self.nodes[leader.place()].config.is_none() {
            return;
        }
        let accepted = self.can_have_accepted((term, 0), step);
        let vote = |voter| self.votes.get(&(step.cluster, term, voter));
        let too_few = self.too_few(step, &|voter| match vote(voter) {
            _ if voter == leader => true,
            Some(vote) => vote.node == leader,
            // In a complete trace, a missing vote was not given. But a node may have voted before the trace
            // begins.
            None if accepted[voter.place()] => true,
            None => !step.trace.complete || self.nodes[voter.place()].term.is_none_or(|known| known > term),
        });
        let votes: Vec<usize> =
            (0..).zip(&self.nodes).filter_map(|(voter, _)| Some(vote(Node(voter))?.event)).collect();
        self.checked(Rule::ElectedByMajority);
        if let Some((count, needed)) = too_few {
            let what = t!(
                "{leader} became leader in term {term} with at most {votes} of the {needed} votes that it needed.",
                leader = step.trace.name(leader),
                term,
                votes = count,
                needed
            );
            self.broken(Rule::ElectedByMajority, what, &votes, step);
        }
    }

    fn check_vote(&mut self, candidate: Node, term: Term, step: &Step<'_>) {
        let voter = step.node;
        let key = (step.cluster, term, voter);
        if let Some(&first) = self.votes.get(&key) {
            if first.node != candidate {
                let what = t!(
                    "{voter} voted for {one} and for {other} in term {term}.",
                    voter = step.trace.name(voter),
                    one = step.trace.name(first.node),
                    other = step.trace.name(candidate),
                    term
                );
                let restarted = self.memories[voter.place()].restarted.filter(|&event| event > first.event);
                let earlier: Vec<usize> = restarted.into_iter().chain([first.event]).collect();
                self.broken(Rule::OneVote, what, &earlier, step);
            }
            return;
        }
        self.votes.insert(key, Seen { node: candidate, event: step.at });
        self.checked(Rule::OneVote);
        // If this event is the first that names the vote, the node may have voted earlier, with a shorter
        // log.
        let is_new = step.same_cluster && !step.restarted && step.before.term.is_some();
        if voter == candidate || !is_new {
            return;
        }
        let Some(&Seen { event: asked, .. }) = self.candidates.get(&(None, term, candidate)) else { return };
        let (What::Sent(id) | What::Received(id)) = step.trace.events()[asked].what else { return };
        let Some(theirs) = step.trace.message(id).last else { return };
        let log = &self.nodes[voter.place()].log;
        let Some(mine) = log.last_position() else { return };
        let no_leader_yet = !self.leaders.contains_key(&(step.cluster, term, Node(0)));
        let Some(behind) = is_behind(theirs, mine, term, no_leader_yet) else { return };
        self.checked(Rule::UpToDateCandidate);
        if behind {
            let what = t!(
                "{voter} voted for {candidate}, although its own log is more up to date: it ends with {mine}, and the log of the candidate with {theirs}.",
                voter = step.trace.name(voter),
                candidate = step.trace.name(candidate),
                mine = words(mine),
                theirs = words(theirs)
            );
            self.broken(Rule::UpToDateCandidate, what, &[asked], step);
        }
    }

    fn check_term(&mut self, step: &Step<'_>) {
        let Some(term) = step.event.facts.term else { return };
        self.checked(Rule::TermNeverDecreases);
        let memory = &mut self.memories[step.node.place()];
        let (highest, since) = *memory.highest.get_or_insert((term, step.at));
        if term >= highest {
            memory.lower = None;
            if term > highest {
                memory.highest = Some((term, step.at));
            }
            return;
        }
        // Lines of a plain log can be in the wrong order. A second line with a lower term shows that the rule
        // is really broken.
        let first = *memory.lower.get_or_insert(step.at);
        if step.trace.format.is_ordered() || first != step.at {
            let what = t!(
                "The term of {node} decreased from {from} to {to}.",
                node = step.trace.name(step.node),
                from = highest,
                to = term
            );
            self.broken_at(Rule::TermNeverDecreases, what, &[since], first, step.trace);
        }
    }
}

fn words(last: Position) -> String {
    match last.term {
        Some(term) => t!("entry {index} of term {term}", index = last.index, term),
        None => t!("entry {index}", index = last.index),
    }
}

/// Whether the log that ends with `theirs` is behind the log that ends with `mine`. `None` if this is
/// unknown. `term` is the term of the election.
fn is_behind(theirs: Position, mine: Position, term: Term, no_leader_yet: bool) -> Option<bool> {
    let their_term = theirs.term?;
    if let Some(my_term) = mine.term {
        return Some((their_term, theirs.index) < (my_term, mine.index));
    }
    // As long as a term has no leader, all entries are from earlier terms.
    let latest = Term { term: term.term.checked_sub(1)?, ..term };
    (no_leader_yet && their_term == latest && theirs.index >= mine.index).then_some(false)
}
