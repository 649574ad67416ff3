//! What a message shows about its sender.
//!
//! Programs write messages late, and send them again. So a message that shows the past changes nothing. A follower
//! never shows its commit index.

use crate::event::{Entry, LoggedFacts, Message, MessageKind, Node, Position, Role, Term, Vote};
use crate::log::Log;
use crate::state::NodeState;

#[derive(Clone, Debug, Default)]
pub(crate) struct Picture {
    /// For each node: its latest term as leader, and its log in this term.
    leaders: Vec<(Term, Log)>,
}

impl Picture {
    /// `sender` is the state before the message, and `request` the message to which it responds.
    pub(crate) fn facts(
        &mut self,
        sender: &NodeState,
        message: &Message,
        request: Option<&Message>,
    ) -> LoggedFacts {
        let mut facts = LoggedFacts::default();
        let (Some(from), Some(to), Some(term)) = (message.from, message.to, message.term_of_sender(request))
        else {
            return facts;
        };
        let is_new = Some(term) > sender.term;
        if Some(term) < sender.term || sender.up == Some(false) || from == to {
            return facts;
        }
        let is_granted = message.ok == Some(true) && request.is_none_or(|request| request.term == Some(term));
        match message.kind {
            MessageKind::Vote if is_new => {
                facts.role = Some(Role::Candidate);
                facts.vote = Some(Vote::For(from));
                facts.last = message.last;
            }
            MessageKind::Append | MessageKind::Snapshot => self.lead(from, term, sender, message, &mut facts),
            MessageKind::VoteResponse if is_granted => {
                facts.role = Some(Role::Follower);
                facts.vote = Some(Vote::For(to));
            }
            MessageKind::AppendResponse if is_granted => {
                facts.role = Some(Role::Follower);
                facts.leader = Some(to);
                if let Some(until) = request.and_then(|request| request.until) {
                    self.copy_from_leader(to, term, &sender.log, until, &mut facts);
                }
            }
            MessageKind::VoteResponse | MessageKind::AppendResponse if is_new => {
                facts.role = Some(Role::Follower);
            }
            _ => return facts,
        }
        facts.term = Some(term);
        facts
    }

    /// A leader has the entries that it sends, and the one before them.
    fn lead(
        &mut self,
        leader: Node,
        term: Term,
        sender: &NodeState,
        message: &Message,
        facts: &mut LoggedFacts,
    ) {
        if self.leaders.len() <= leader.place() {
            self.leaders.resize_with(leader.place() + 1, Default::default);
        }
        let (latest, log) = &mut self.leaders[leader.place()];
        if *latest != term {
            *latest = term;
            *log = sender.log.clone();
        }
        let previous = message.previous.map(|Position { index, term }| Entry { index, term, value: None });
        let previous = previous.filter(|entry| entry.term.is_some() && entry.term != log.term(entry.index));
        facts.log = previous.into_iter().chain(message.entries.iter().flatten().cloned()).collect();
        for entry in &facts.log {
            log.write(entry);
        }
        facts.role = Some(Role::Leader);
        facts.commit = message.commit.max(sender.commit);
        facts.last = message.until.max(sender.log.last()).map(|index| Position { index, term: None });
    }

    /// A success proves that the follower has the log of the leader up to `until`.
    fn copy_from_leader(&self, leader: Node, term: Term, own: &Log, until: u64, facts: &mut LoggedFacts) {
        let Some((_, log)) = self.leaders.get(leader.place()).filter(|(latest, _)| *latest == term) else {
            return;
        };
        // Two logs that agree in one entry also agree before it. So the search ends at the first such entry.
        let missing =
            |index| log.get(index).filter(|entry| own.get(index).is_none_or(|own| !own.agrees(entry)));
        facts.log = (1..=until).rev().map_while(missing).cloned().collect();
        facts.log.reverse();
        let has_conflict = facts.log.iter().any(|entry| own.get(entry.index).is_some());
        let index = if has_conflict { until } else { own.last().unwrap_or(0).max(until) };
        facts.last = Some(Position { index, term: None });
    }
}
