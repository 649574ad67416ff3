//! The sentences that are about the state of their writer: its role, term, leader and configuration.

use std::sync::Arc;

use crate::event::{
    Config, Connection, LoggedFacts, Message, MessageKind, NewHistory, Node, Role, Term, Vote, What,
};
use crate::leadership::LATE_US;
use crate::read::meaning::{Interpretation, Meaning};
use crate::read::sentence::{Hole, Said, Values};
use crate::read::{Found, Notice, Record, Records};

use super::nodes::{list, node};
use super::{Production, Subject};

impl Production {
    /// Adds the event of a sentence about the state of its writer.
    pub(super) fn change(&mut self, said: &Said<'_>, subject: Subject, out: &mut Records) {
        let Said { interpretation: Interpretation { meaning, cause, .. }, values, .. } = said;
        let Subject { me, peer, term, last } = subject;
        let memory = *self.memory(me);
        let leader = named_node(values, Hole::Leader, out);
        let voted = named_node(values, Hole::Vote, out);
        let old_leader = named_node(values, Hole::OldLeader, out);
        let mut facts = LoggedFacts {
            term,
            last,
            cause: cause.map(|cause| (cause, peer)),
            leader,
            vote: voted.map(Vote::For),
            config: configuration(said, out),
            ..LoggedFacts::default()
        };
        let mut what = Found::Other(What::Changed);
        self.note_timeout(*meaning, me, out);
        match meaning {
            // A complaint of a leader says that it leads. This is new only if nothing else is known.
            Meaning::Leader if cause.is_some() => {
                facts.role = if memory.is_known { None } else { Some(Role::Leader) };
            }
            Meaning::Leader if is_alone(values) => return start_alone(me, out),
            Meaning::Leader => {
                facts.role = Some(Role::Leader);
                facts.term = term.or(memory.term);
                facts.leader = None;
                facts.vote = None;
            }
            // This does not raise its term.
            Meaning::PerhapsCandidate if out.survey.has_pre_vote => {
                self.memory(me).term = term;
                facts.role = Some(Role::PreCandidate);
                facts.term = None;
            }
            Meaning::Candidate | Meaning::PerhapsCandidate => {
                // Old versions do not write the term. Then it is unknown from now on.
                self.memory(me).term = term;
                facts.role = Some(Role::Candidate);
                facts.vote = Some(Vote::For(me));
                facts.leader = None;
            }
            Meaning::PreCandidate => {
                facts.role = Some(Role::PreCandidate);
                facts.leader = None;
            }
            Meaning::Follower | Meaning::Led => {
                let config = facts.config.as_ref().and_then(Option::as_ref);
                let votes = config.is_none_or(|config| config.voters.contains(&me));
                facts.role = Some(if votes { Role::Follower } else { Role::Learner });
                facts.leader = leader.filter(|leader| *leader != me);
                // Each server begins as a follower. If this was its start, it has not stepped down only now.
                if leader.is_none() && self.unclaimed_start.is_some_and(|start| start.is_recent(out.time_us))
                {
                    what = Found::Other(What::Restarted);
                    facts.is_guessed = true;
                }
                if *meaning == Meaning::Led {
                    facts.old_leader = Some((me, values.number(Hole::OldTerm).map(Term::new)));
                }
            }
            // A leader that wakes up still remembers itself.
            Meaning::RemembersLeader => {
                facts.is_guessed = true;
                if leader == Some(me) {
                    facts.role = Some(Role::Leader);
                }
            }
            Meaning::State if leader == Some(me) => facts.role = Some(Role::Leader),
            Meaning::State if voted == Some(me) => facts.role = Some(Role::Candidate),
            Meaning::GetsEntries => facts.leader = leader.or(peer),
            // It asks for votes itself, so it has not heard from this leader for some time.
            Meaning::HasLeader if matches!(memory.role, Some(Role::PreCandidate | Role::Candidate)) => {
                facts.vote = None;
                facts.is_guessed = true;
                facts.old_leader = voted.filter(|voted| *voted != me).map(|voted| (voted, term));
            }
            Meaning::HasLeader => {
                // It voted for this node, and a leader works. So this is probably the leader.
                facts.vote = None;
                facts.leader = voted;
                facts.is_guessed = true;
            }
            // Such a complaint can be about a request from before the election.
            Meaning::HasNoLeader if memory.role == Some(Role::Leader) => what = Found::Other(What::Noted),
            Meaning::LosesLeader | Meaning::HasNoLeader => {
                facts.has_lost_leader = true;
                facts.old_leader = old_leader.map(|leader| (leader, None));
            }
            Meaning::LosesMajority => {
                facts.has_lost_majority = true;
                facts.old_leader = Some((me, term));
                facts.role = Some(Role::Follower);
            }
            Meaning::Starts => return self.start(values, me, facts, out),
            Meaning::Stops => what = Found::Other(What::Crashed),
            Meaning::LeaderClosesConnection => {
                facts.has_lost_leader = true;
                facts.connection = Some(Connection::LeaderClosed);
            }
            _ => {}
        }
        self.remember(*meaning, me, &facts);
        facts.cluster = out.cluster;
        *out.push(me, what) = facts;
    }

    /// Keeps the term and the role of a node, because its later lines do not repeat them.
    fn remember(&mut self, meaning: Meaning, me: Node, facts: &LoggedFacts) {
        // A Pre-Vote names a term that the node has not reached.
        if facts.term.is_some() && meaning != Meaning::PreCandidate {
            self.memory(me).term = facts.term;
        }
        if facts.role.is_some() {
            self.memory(me).role = facts.role;
        } else if facts.leader.is_some() && !facts.is_guessed {
            self.memory(me).role = Some(Role::Follower);
        }
    }

    /// A follower of `HashiCorp`'s library logs each timeout. If it becomes a candidate without one, a leader has told it to.
    fn note_timeout(&mut self, meaning: Meaning, me: Node, out: &mut Records) {
        let is_whole =
            out.survey.logs_timeouts && !out.notices.iter().any(|it| matches!(it, Notice::Merged(_)));
        let memory = self.memory(me);
        let steps_down = memory.role == Some(Role::Leader)
            && matches!(meaning, Meaning::Follower | Meaning::Led | Meaning::LosesMajority);
        if steps_down || meaning == Meaning::Starts {
            memory.returned_us = out.time_us;
        }
        let is_calm_follower = memory.role == Some(Role::Follower)
            && !memory.has_timed_out
            && !memory.has_just_returned(out.time_us);
        match meaning {
            Meaning::Follower => memory.has_timed_out = false,
            Meaning::LosesLeader => memory.has_timed_out = true,
            Meaning::PerhapsCandidate if is_whole && is_calm_follower => {
                out.message(false, Message::new(MessageKind::TimeoutNow, None, Some(me), None));
            }
            _ => {}
        }
    }

    /// Adds the start of a node. Only a line with a term also says in which state the node starts.
    fn start(&mut self, values: &Values<'_>, me: Node, mut facts: LoggedFacts, out: &mut Records) {
        // The node has no data: it is new, or its disk is.
        let is_empty = values.number(Hole::Last) == Some(0) && facts.term.is_none_or(|term| term.term == 0);
        if self.memory(me).is_forced {
            facts.new_history = Some(NewHistory::Forced);
        }
        let is_restored = is_restored(&facts);
        if is_restored {
            facts.new_history = Some(NewHistory::Restored);
        }
        if facts.term.is_none() {
            let facts = LoggedFacts {
                fresh: is_empty,
                new_history: facts.new_history,
                cluster: out.cluster,
                ..LoggedFacts::default()
            };
            *out.push(me, Found::Other(What::Restarted)) = facts;
            return;
        }
        facts.role = Some(Role::Follower);
        facts.commit = values.number(Hole::Commit);
        self.memory(me).role = facts.role;
        started(me, is_empty || is_restored, facts, out);
    }
}

/// Whether a node starts with what etcd's restore writes: a snapshot of term 1, with one entry for each member.
fn is_restored(start: &LoggedFacts) -> bool {
    let (Some(Some(config)), Some(last)) = (&start.config, start.last) else { return false };
    start.term == Some(Term::new(1)) && last.index == config.voters.len() as u64
}

/// Whether a leader has no other members. Each new server of `RabbitMQ` starts its metadata store in this way.
fn is_alone(values: &Values<'_>) -> bool {
    values.get(Hole::Group) == Some("RabbitMQ metadata store") && values.number(Hole::Term) == Some(1)
}

/// Adds the event of a server that elects itself in an empty cluster. It does not lead the cluster of the others.
///
/// To join them, it first leaves its own cluster, and wins there once more. So its roles just before do not count either.
fn start_alone(me: Node, out: &mut Records) {
    let cluster = out.cluster;
    let now_us = out.time_us;
    let is_recent = |record: &&mut Record| {
        record.time_us.zip(now_us).is_some_and(|(then, now)| then.abs_diff(now) <= LATE_US)
    };
    for record in out.list.iter_mut().rev().take_while(is_recent).filter(|record| record.node == me) {
        if record.facts.new_history.is_some() {
            break;
        }
        if record.facts.role.is_some() {
            record.what = Found::Other(What::Noted);
            record.facts = LoggedFacts { cluster, ..LoggedFacts::default() };
        }
    }
    let facts = out.push(me, Found::Other(What::Noted));
    facts.fresh = true;
    facts.new_history = Some(NewHistory::Alone);
}

fn named_node(values: &Values<'_>, hole: Hole, out: &mut Records) -> Option<Node> {
    let name = values.get(hole)?;
    if out.survey.is_name(name) { Some(node(name, out)) } else { None }
}

/// `None` if the sentence lists no voters, and `Some(None)` if its list is empty.
fn configuration(said: &Said<'_>, out: &mut Records) -> Option<Option<Arc<Config>>> {
    let is_decimal = said.interpretation.meaning == Meaning::DecimalMembers;
    let mut members = |hole| said.values.get(hole).map(|text| list(text, is_decimal, out));
    let voters = members(Hole::Voters)?;
    let outgoing = members(Hole::Outgoing).unwrap_or_default();
    let learners = members(Hole::Learners).unwrap_or_default();
    if voters.is_empty() {
        return Some(None);
    }
    Some(Some(Arc::new(Config { voters, outgoing, learners, quorum: None })))
}

/// Adds the start of a node. The library of etcd logs the configuration and the role of a new node just before.
fn started(node: Node, is_fresh: bool, mut facts: LoggedFacts, out: &mut Records) {
    const START_US: u64 = 1_000_000;
    let is_near = |record: &Record, back: u32| match (record.time_us, out.time_us) {
        (Some(then), Some(now)) => then.abs_diff(now) < START_US,
        _ => record.line.number + back == out.line.number,
    };
    let first = out.list.iter().rev().zip(1..).take_while(|(record, back)| {
        record.node == node
            && is_near(record, *back)
            && matches!(record.what, Found::Other(What::Changed))
            && matches!(record.facts.role, None | Some(Role::Follower))
    });
    let back = first.last().map_or(0, |(_, back)| back as usize);
    let first = out.list.len() - back;
    let cluster = out.cluster;
    let new_history = facts.new_history.take();
    *out.push(node, Found::Other(What::Changed)) = LoggedFacts { cluster, ..facts };
    let record = &mut out.list[first];
    record.what = Found::Other(What::Restarted);
    record.facts.fresh = is_fresh;
    record.facts.new_history = new_history;
}
