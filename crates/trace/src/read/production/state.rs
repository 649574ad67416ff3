//! The sentences that are about the state of their writer: its role, term, leader and configuration.

use std::sync::Arc;

use crate::event::{Config, Connection, Facts, Node, Role, Term, Vote, What};
use crate::read::meaning::{Interpretation, Meaning};
use crate::read::sentence::{Hole, Said};
use crate::read::{Found, Record, Records};

use super::nodes::{list, node};
use super::{Production, is_about_connection};

impl Production {
    /// Adds the event of a sentence about the state of its writer.
    pub(super) fn change(
        &mut self,
        said: &Said<'_>,
        (me, peer): (Node, Option<Node>),
        mut facts: Facts,
        out: &mut Records,
    ) {
        let Said { interpretation: Interpretation { meaning, cause, .. }, values, .. } = said;
        let (memory, term) = (*self.memory(me), facts.term);
        let mut named = |hole| {
            let name = values.get(hole).filter(|name| out.survey.is_name(name))?.to_owned();
            Some(node(&name, out))
        };
        let (leader, voted, old_leader) = (named(Hole::Leader), named(Hole::Vote), named(Hole::OldLeader));
        (facts.leader, facts.vote) = (leader, voted.map(Vote::For));
        let is_decimal = *meaning == Meaning::DecimalMembers;
        let mut members = |hole| values.get(hole).map(|text| list(text, is_decimal, out));
        if let Some(voters) = members(Hole::Voters) {
            let outgoing = members(Hole::Outgoing).unwrap_or_default();
            let learners = members(Hole::Learners).unwrap_or_default();
            let config = Config { voters, outgoing, learners, quorum: None };
            facts.config = Some((!config.voters.is_empty()).then(|| Arc::new(config)));
        }
        let mut what = Found::Other(What::Changed);
        match meaning {
            // A complaint of a leader says that it leads. This is new only if nothing else is known.
            Meaning::Leader if cause.is_some() => facts.role = (!memory.is_known).then_some(Role::Leader),
            Meaning::Leader => {
                (facts.role, facts.term) = (Some(Role::Leader), term.or(memory.term));
                (facts.leader, facts.vote) = (None, None);
            }
            // This does not raise its term.
            Meaning::PerhapsCandidate if out.survey.has_pre_vote => {
                self.memory(me).term = term;
                (facts.role, facts.term) = (Some(Role::PreCandidate), None);
            }
            Meaning::Candidate | Meaning::PerhapsCandidate => {
                // Old versions do not write the term. Then it is unknown from now on.
                self.memory(me).term = term;
                (facts.role, facts.vote, facts.leader) = (Some(Role::Candidate), Some(Vote::For(me)), None);
            }
            Meaning::PreCandidate => (facts.role, facts.leader) = (Some(Role::PreCandidate), None),
            Meaning::Follower | Meaning::Led => {
                let config = facts.config.as_ref().and_then(Option::as_ref);
                let votes = config.is_none_or(|config| config.voters.contains(&me));
                facts.role = Some(if votes { Role::Follower } else { Role::Learner });
                facts.leader = leader.filter(|leader| *leader != me);
                if *meaning == Meaning::Led {
                    facts.old_leader = Some((me, values.number(Hole::OldTerm).map(Term::new)));
                }
            }
            Meaning::State if leader == Some(me) => facts.role = Some(Role::Leader),
            Meaning::State if voted == Some(me) => facts.role = Some(Role::Candidate),
            Meaning::GetsEntries => facts.leader = leader.or(peer),
            // It asks for votes itself, so it has not heard from this leader for some time.
            Meaning::HasLeader if matches!(memory.role, Some(Role::PreCandidate | Role::Candidate)) => {
                (facts.vote, facts.is_guessed) = (None, true);
                facts.old_leader = voted.filter(|voted| *voted != me).map(|voted| (voted, term));
            }
            Meaning::HasLeader => {
                // It voted for this node, and a leader works. So this is probably the leader.
                (facts.vote, facts.leader, facts.is_guessed) = (None, voted, true);
            }
            // Such a complaint can be about a request from before the election.
            Meaning::HasNoLeader if memory.role == Some(Role::Leader) => what = Found::Other(What::Noted),
            Meaning::LosesLeader | Meaning::HasNoLeader => {
                facts.has_lost_leader = true;
                facts.old_leader = old_leader.map(|leader| (leader, None));
            }
            Meaning::LosesMajority => {
                (facts.has_lost_majority, facts.old_leader) = (true, Some((me, term)));
                facts.role = Some(Role::Follower);
            }
            Meaning::Starts => {
                // The node has no data: it is new, or its disk is.
                let is_empty = values.number(Hole::Last) == Some(0) && term.is_none_or(|term| term.term == 0);
                if term.is_none() {
                    (what, facts) =
                        (Found::Other(What::Restarted), Facts { fresh: is_empty, ..Facts::default() });
                } else {
                    (facts.role, facts.commit) = (Some(Role::Follower), values.number(Hole::Commit));
                    self.memory(me).role = facts.role;
                    return started(me, is_empty, facts, out);
                }
            }
            Meaning::Stops => what = Found::Other(What::Crashed),
            Meaning::LeaderClosesConnection => {
                (facts.has_lost_leader, facts.connection) = (true, Some(Connection::LeaderClosed));
            }
            _ if *meaning == Meaning::Nothing || is_about_connection(*meaning) => {
                (what, facts.term, facts.last) = (Found::Other(What::Noted), None, None);
                facts.connection = peer.and_then(|peer| connection(*meaning, peer));
            }
            _ => {}
        }
        if let (Some(term), false) = (facts.term, *meaning == Meaning::PreCandidate) {
            self.memory(me).term = Some(term);
        }
        self.memory(me).role =
            facts.role.or(facts.leader.map(|_| Role::Follower).filter(|_| !facts.is_guessed)).or(memory.role);
        facts.cluster = out.cluster;
        *out.push(me, what) = facts;
    }
}

const fn connection(meaning: Meaning, peer: Node) -> Option<Connection> {
    match meaning {
        Meaning::GetsConnection => Some(Connection::Opened(peer)),
        Meaning::LosesConnection => Some(Connection::Lost(peer)),
        Meaning::PeerClosesConnection => Some(Connection::Closed(peer)),
        _ => None,
    }
}

/// Adds the start of a node. The library of etcd logs the configuration and the role of a new node just before.
fn started(node: Node, is_empty: bool, facts: Facts, out: &mut Records) {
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
    *out.push(node, Found::Other(What::Changed)) = Facts { cluster, ..facts };
    let record = &mut out.list[first];
    (record.what, record.facts.fresh) = (Found::Other(What::Restarted), is_empty);
}
