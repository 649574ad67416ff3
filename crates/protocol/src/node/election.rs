//! Elections: starting one, voting, winning, and stepping down (Raft §5.2, §5.4.1).
//!
//! The configuration decides how many votes a candidate needs
//! ([`crate::config::Configuration::election_quorum`]). During a split, it needs a majority of every
//! subcluster.
//!
//! A node that is still collecting the snapshots of a merge can vote, but does not start an election.

use alloc::boxed::Box;

use crate::config::Stage;
use crate::edition::Correction;
use crate::io::{ClientReply, ClientResult, Output, Timer};
use crate::log::Payload;
use crate::message::{Body, Candidacy, NO_ROUND, VoteRefusal};
use crate::mistakes::{AnyMistake, Mistake};
use crate::node::{Leading, Node, Progress, Role};
use crate::observation::{Leadership, Observation, StepDown};
use crate::quorum::Quorum;
use crate::rules::{Fact, Me, Rule};
use crate::settings::{Delay, Reads};
use crate::types::{EpochTerm, LogId, NodeId, NodeSet};

/// The value of [`Volatile::rounds`](super::Volatile::rounds) while the node has not asked whether it was removed.
const NOT_ASKED: u32 = 0;

/// An event after which a node decides whether it restarts its election timer.
#[derive(Clone, Copy)]
pub(super) enum TimerEvent {
    HeardFromLeader,
    HeardFromOldLeader,
    GrantedVote,
    RefusedVote,
    ClientRequest,
}

impl TimerEvent {
    /// What a changed rule calls the event. People have saved rules with these words.
    const fn word(self) -> &'static str {
        match self {
            Self::HeardFromLeader => "heard from leader",
            Self::HeardFromOldLeader => "heard from old leader",
            Self::GrantedVote => "granted vote",
            Self::RefusedVote => "refused vote",
            Self::ClientRequest => "client request",
        }
    }
}

impl Node {
    /// The election timer has run out: a follower or a candidate starts an election.
    pub(super) fn on_election_timeout(&mut self, out: &mut Output) {
        if matches!(self.volatile.role, Role::Spare | Role::Leader(_)) {
            return;
        }
        self.set_election_timer(out);
        if self.durable.exchange.is_some() {
            return;
        }
        if self.uses_leases() && self.volatile.hears_leader {
            // The timer ran out early, because a user forced it to. The leader may still have a lease that
            // depends on this node.
            return out.observations.push(Observation::HeldBack { leader: self.leader() });
        }
        if self.may_have_been_removed() {
            return self.ask_whether_removed(out);
        }
        self.volatile.rounds = NOT_ASKED;
        if self.settings.extensions.pre_vote {
            self.ask_for_pre_votes(out);
        } else {
            self.start_election(Candidacy::Timeout, out);
        }
    }

    /// A node that its latest configuration excludes may still be needed to commit this configuration
    /// (Ongaro's dissertation, §4.2.2). But before each election, it asks whether it has been removed.
    fn may_have_been_removed(&self) -> bool {
        let config = self.configuration();
        let asks = config.learners.contains(self.id) || self.volatile.rounds == NOT_ASKED;
        (asks && !config.members.contains(self.id)) || !self.has_log_up_to_removal()
    }

    /// Pre-Vote (Ongaro's dissertation, §9.6): the node starts an election only if it would win.
    ///
    /// Without this, a node that was cut off would return with a higher term, and a good leader would step
    /// down.
    fn ask_for_pre_votes(&mut self, out: &mut Output) {
        let votes: NodeSet = [self.id].into_iter().collect();
        let quorum = self.election_quorum();
        if self.wins(&quorum, &votes, out) {
            return self.start_election(Candidacy::Timeout, out);
        }
        out.observations.push(Observation::AskedForPreVotes { quorum });
        if matches!(self.volatile.role, Role::Candidate { .. }) {
            self.become_follower(None, out);
        }
        self.volatile.role = Role::PreCandidate { votes };
        self.request_votes(Candidacy::PreVote, out);
    }

    pub(super) fn on_pre_vote_granted(&mut self, from: NodeId, out: &mut Output) {
        let quorum = self.election_quorum();
        let Role::PreCandidate { votes } = &mut self.volatile.role else { return };
        votes.insert(from);
        let votes = votes.clone();
        if self.wins(&quorum, &votes, out) {
            self.set_election_timer(out);
            self.start_election(Candidacy::Timeout, out);
        }
    }

    /// Leader stickiness (Ongaro's dissertation, §4.2.3): whether the node refuses to vote because a leader
    /// was alive recently. This depends on why the candidate asks.
    #[must_use]
    pub fn sticks_to_leader(&self, how: Candidacy) -> bool {
        let extensions = &self.settings.extensions;
        let alive = self.volatile.hears_leader || self.is_leader();
        match how {
            Candidacy::HandedOver => false,
            Candidacy::PreVote => alive,
            Candidacy::Timeout => alive && (extensions.check_quorum || self.uses_leases()),
        }
    }

    /// Notes that a leader is alive. This is valid for the shortest election timeout.
    pub(super) fn note_leader_alive(&mut self, out: &mut Output) {
        let extensions = &self.settings.extensions;
        if extensions.pre_vote || extensions.check_quorum || self.uses_leases() {
            self.volatile.hears_leader = true;
            let us = self.settings.timing.election.min_us;
            out.timers.push((Timer::LeaderAlive, Some(Delay::exactly(us))));
        }
    }

    /// Becomes a candidate: enters the next term, votes for itself, and asks all other voters.
    pub(super) fn start_election(&mut self, how: Candidacy, out: &mut Output) {
        let at = EpochTerm::new(self.durable.at.epoch, self.durable.at.term.saturating_add(1));
        self.durable.at = at;
        self.durable.voted_for = Some(self.id);
        let votes: NodeSet = [self.id].into_iter().collect();
        let quorum = self.election_quorum();
        let won = self.wins(&quorum, &votes, out);
        out.observations.push(Observation::StoodForElection { at, quorum });
        self.volatile.role = Role::Candidate { votes: votes.clone(), refusals: NodeSet::new() };
        if won {
            return self.become_leader(Leadership::Elected { votes }, out);
        }
        self.request_votes(how, out);
    }

    /// Sends RequestVote to all other voters.
    fn request_votes(&self, how: Candidacy, out: &mut Output) {
        let request = Body::RequestVote { last: self.durable.log.last(), how };
        self.send_to_all(&self.election_quorum().voters(), &request, out);
    }

    /// RequestVote, as its receiver handles it. The candidate is in the same term.
    pub(super) fn on_request_vote(&mut self, from: NodeId, last: LogId, how: Candidacy, out: &mut Output) {
        if let Err(reason) = self.vote(from, last, how, out) {
            self.refuse_vote(from, reason, out);
        } else if how == Candidacy::PreVote {
            out.observations.push(Observation::PreVoteGranted { to: from });
            self.send(from, Body::PreVoteGranted, out);
        } else {
            self.durable.voted_for = Some(from);
            self.restart_election_timer(TimerEvent::GrantedVote, out);
            out.observations.push(Observation::VoteGranted { to: from, at: self.durable.at });
            self.send(from, Body::VoteGranted, out);
        }
    }

    /// A node votes for one candidate in a term (§5.2), and only if the candidate's log, which ends with `last`,
    /// is at least as up to date as its own (§5.4.1). A Pre-Vote is about the next term, in which it has not voted.
    fn vote(&self, from: NodeId, last: LogId, how: Candidacy, out: &mut Output) -> Result<(), VoteRefusal> {
        let voted_for = if how == Candidacy::PreVote { None } else { self.durable.voted_for };
        let mine = self.durable.log.last().max(self.removed_by());
        let is_behind = last < mine && !self.settings.makes(Mistake::VoteForStaleLog);
        let verdict = match voted_for {
            Some(voted_for) if voted_for != from => Err(VoteRefusal::AlreadyVoted { voted_for }),
            _ if is_behind => Err(VoteRefusal::LogBehind { mine, theirs: last }),
            _ => Ok(()),
        };
        let facts = || [Fact::Me(Me { voted_for, last: mine, ..self.me() }), Fact::Candidate(from, last)];
        let votes = out.decide(Rule::Vote, verdict.is_ok(), facts);
        if votes { Ok(()) } else { verdict.and(Err(VoteRefusal::ChangedRule)) }
    }

    /// A candidate wins with the votes of a majority (§5.2). `quorum` is that of [`Self::election_quorum`], and
    /// can consist of several groups.
    fn wins(&self, quorum: &Quorum, votes: &NodeSet, out: &mut Output) -> bool {
        let mut wins = true;
        for count in &quorum.0 {
            let is_met = count.missing(votes) == 0;
            let facts = || [Fact::Nodes(votes.intersection(&count.of)), Fact::Nodes(count.of.clone())];
            wins &= if count.is_majority() { out.decide(Rule::Wins, is_met, facts) } else { is_met };
        }
        self.wins_during_split(wins, votes, out)
    }

    /// During a split, a candidate needs a majority of every subcluster. `has_all` says whether it has them.
    fn wins_during_split(&self, has_all: bool, votes: &NodeSet, out: &mut Output) -> bool {
        let (Stage::SplitEntering(plan) | Stage::SplitLeaving(plan)) = &self.configuration().stage else {
            return has_all;
        };
        let subclusters = || plan.subs.iter().map(|sub| sub.members.clone()).collect();
        let facts = || [Fact::Nodes(votes.clone()), Fact::Groups(subclusters())];
        out.decide(Rule::WinsDuringSplit, has_all, facts)
    }

    pub(super) fn refuse_vote(&self, to: NodeId, reason: VoteRefusal, out: &mut Output) {
        self.restart_election_timer(TimerEvent::RefusedVote, out);
        out.observations.push(Observation::VoteRefused { to, reason });
        self.send(to, Body::VoteRefused { reason }, out);
    }

    /// Only two events restart the election timer: a message from the present leader, and a granted vote (§5.2).
    /// The node reports other events, too, because a changed rule may decide otherwise.
    pub(super) fn restart_election_timer(&self, event: TimerEvent, out: &mut Output) {
        let restarts = matches!(event, TimerEvent::HeardFromLeader | TimerEvent::GrantedVote);
        if out.decide(Rule::RestartsTimer, restarts, || [Fact::Word(event.word())]) && !self.is_leader() {
            self.set_election_timer(out);
        }
    }

    /// A candidate counts a vote, and becomes leader if it has enough.
    pub(super) fn on_vote_granted(&mut self, from: NodeId, out: &mut Output) {
        let quorum = self.election_quorum();
        let Role::Candidate { votes, .. } = &mut self.volatile.role else { return };
        if !votes.insert(from) {
            return;
        }
        let votes = votes.clone();
        let won = self.wins(&quorum, &votes, out);
        out.observations.push(Observation::VoteReceived { from, votes: votes.clone(), quorum });
        if won {
            self.become_leader(Leadership::Elected { votes }, out);
        }
    }

    pub(super) fn on_vote_refused(&mut self, from: NodeId) {
        if let Role::Candidate { refusals, .. } = &mut self.volatile.role {
            refusals.insert(from);
        }
    }

    /// Becomes leader and appends a no-op entry, so that it has an entry of its own term to commit.
    pub(super) fn become_leader(&mut self, how: Leadership, out: &mut Output) {
        self.take_office();
        out.timers.push((Timer::Election, None));
        out.observations.push(Observation::BecameLeader { at: self.durable.at, how });
        if self.without_no_op.take() == Some(self.durable.at) {
            self.send_to_peers(|_| true, out);
        } else {
            self.propose(Payload::Noop, out);
        }
        if self.is_leader() {
            self.set_heartbeat_timer(out);
        }
    }

    /// Becomes a leader that knows nothing about the logs of the other nodes yet.
    pub(super) fn take_office(&mut self) {
        let mut leading = Leading::default();
        let last = self.durable.log.last().index;
        let peers = self.peers().union(&self.removed_by_last_change());
        leading.progress = peers.iter().map(|peer| (peer, Progress::new(last))).collect();
        if self.settings.extensions.reads != Reads::ThroughLog {
            leading.reads.round = NO_ROUND + 1;
            leading.reads.begun.push((leading.reads.round, leading.beats));
        }
        self.volatile.role = Role::Leader(Box::new(leading));
    }

    /// The nodes that the last configuration change removed. They may not know it yet.
    fn removed_by_last_change(&self) -> NodeSet {
        let before = self.volatile.configs.iter().rev().nth(1);
        let mut before = before.map_or_else(NodeSet::new, |(_, config)| config.everyone());
        before.remove(self.id);
        before.without(&self.configuration().everyone())
    }

    /// If a message of its own epoch has a higher term, the node enters this term, in which it has not voted yet,
    /// and becomes a follower (§5.1).
    pub(super) fn raise_term(&mut self, to: EpochTerm, because_of: NodeId, out: &mut Output) {
        let is_higher = to > self.durable.at;
        if out.decide(Rule::ForgetsVote, is_higher, || [Fact::Me(self.me()), Fact::Time(to)]) {
            self.durable.voted_for = None;
        }
        if !is_higher {
            return;
        }
        self.durable.at = to;
        out.observations.push(Observation::TermRaised { to, because_of });
        if self.is_leader() && self.settings.mistakes.has(AnyMistake::LeadInHigherTerm) {
            return;
        }
        if matches!(self.volatile.role, Role::Leader(_) | Role::Candidate { .. }) {
            self.step_down(StepDown::HigherTerm { from: because_of, at: to }, None, out);
        } else if !matches!(self.volatile.role, Role::Spare) {
            self.become_follower(None, out);
        }
    }

    /// Gives up its leadership or its election, reports why, and waits for a leader.
    pub(super) fn step_down(&mut self, reason: StepDown, leader: Option<NodeId>, out: &mut Output) {
        out.observations.push(Observation::SteppedDown { led: self.is_leader(), reason });
        self.become_follower(leader, out);
        self.set_election_timer(out);
    }

    /// Changes only the role, to follower. If the node was the leader, stops its timers and returns its data.
    pub(super) fn take_leader_state(&mut self, out: &mut Output) -> Option<Box<Leading>> {
        let role = core::mem::replace(&mut self.volatile.role, Role::Follower { leader: None });
        let Role::Leader(leading) = role else { return None };
        out.timers.extend([(Timer::Heartbeat, None), (Timer::Merge, None)]);
        Some(leading)
    }

    /// Becomes a follower, and sends the clients that still wait to another node.
    ///
    /// If a command is already in the log, its client does not get a response. The node can no longer know
    /// whether it will commit.
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, out: &mut Output) {
        let leading = self.take_leader_state(out);
        self.volatile.role = Role::Follower { leader };
        for command in leading.into_iter().flat_map(|leading| leading.into_waiting_commands()) {
            let result = ClientResult::NotLeader { leader };
            let reply = ClientReply { client: command.client, seq: command.seq, result };
            if self.lacks(Correction::ReportTurnedAwayRequests) {
                out.replies.push(reply);
            } else {
                self.reply(reply, out);
            }
        }
    }

    /// There is a later epoch, so this node cannot decide anything any more.
    pub(super) fn step_down_unless_follower(&mut self, reason: StepDown, out: &mut Output) {
        if !matches!(self.volatile.role, Role::Follower { .. } | Role::Spare) {
            self.step_down(reason, None, out);
        }
    }

    /// Notes which node is the leader in this term. A candidate gives up its election.
    pub(super) fn follow_leader(&mut self, leader: NodeId, out: &mut Output) {
        self.note_leader_alive(out);
        match self.volatile.role {
            Role::Candidate { .. } => self.step_down(StepDown::LeaderSeen { leader }, Some(leader), out),
            Role::Follower { .. } | Role::PreCandidate { .. } => {
                self.volatile.role = Role::Follower { leader: Some(leader) };
                self.restart_election_timer(TimerEvent::HeardFromLeader, out);
            }
            Role::Leader(_) | Role::Spare => {}
        }
    }

    pub(super) fn set_election_timer(&self, out: &mut Output) {
        out.timers.push((Timer::Election, Some(self.settings.timing.election)));
    }

    pub(super) fn set_heartbeat_timer(&self, out: &mut Output) {
        out.timers.push((Timer::Heartbeat, Some(Delay::exactly(self.settings.timing.heartbeat_us))));
    }

    pub(super) fn set_retry_timer(&self, timer: Timer, out: &mut Output) {
        out.timers.push((timer, Some(Delay::exactly(self.settings.timing.retry_us))));
    }
}
