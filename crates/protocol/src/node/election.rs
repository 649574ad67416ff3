//! Elections: starting one, voting, winning, and stepping down (Raft §5.2, §5.4.1).
//!
//! The configuration decides how many votes a candidate needs
//! ([`crate::config::Configuration::election_quorum`]). During a split, it needs a majority of every
//! subcluster.
//!
//! A node that is still collecting the snapshots of a merge can vote, but does not start an election.

use alloc::boxed::Box;

use crate::config::Stage;
use crate::io::{ClientReply, ClientResult, Output, Timer};
use crate::log::Payload;
use crate::message::{Body, Candidacy, VoteRefusal};
use crate::mistakes::Mistake;
use crate::node::{Leading, Node, Progress, Role};
use crate::observation::{Leadership, Observation, StepDown};
use crate::quorum::{Quorum, majority};
use crate::rules::{Fact, Me, Rule};
use crate::settings::{Delay, Reads};
use crate::types::{EpochTerm, LogId, NodeId, NodeSet};

impl Node {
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
        // A node that its latest configuration excludes may still be needed to commit this configuration
        // (Ongaro's dissertation, §4.2.2). But first, it asks whether it has been removed.
        let is_excluded = !self.configuration().members.contains(self.id);
        let learns = self.configuration().learners.contains(self.id);
        let asks = is_excluded && (learns || self.volatile.rounds == 0);
        if !self.has_log_up_to_removal() || asks {
            return self.ask_whether_removed(out);
        }
        self.volatile.rounds = 0;
        if self.settings.extensions.pre_vote {
            self.ask_for_pre_votes(out);
        } else {
            self.start_election(Candidacy::Timeout, out);
        }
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
        let last = self.durable.log.last();
        let voters = quorum.voters();
        out.observations.push(Observation::AskedForPreVotes { quorum });
        if matches!(self.volatile.role, Role::Candidate { .. }) {
            self.become_follower(None, out);
        }
        self.volatile.role = Role::PreCandidate { votes };
        for voter in voters.iter() {
            self.send(voter, Body::RequestVote { last, how: Candidacy::PreVote }, out);
        }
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

    /// Whether it refuses to vote because a leader was alive recently. This depends on why the candidate
    /// asks.
    pub(super) fn sticks_to_leader(&self, how: Candidacy) -> bool {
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

    pub(super) fn start_election(&mut self, how: Candidacy, out: &mut Output) {
        let at = EpochTerm::new(self.durable.at.epoch, self.durable.at.term.saturating_add(1));
        self.durable.at = at;
        self.durable.voted_for = Some(self.id);
        let votes: NodeSet = [self.id].into_iter().collect();
        let quorum = self.election_quorum();
        let won = self.wins(&quorum, &votes, out);
        let voters = quorum.voters();
        out.observations.push(Observation::StoodForElection { at, quorum });
        self.volatile.role = Role::Candidate { votes: votes.clone(), refusals: NodeSet::new() };
        if won {
            return self.become_leader(Leadership::Elected { votes }, out);
        }
        let last = self.durable.log.last();
        for voter in voters.iter() {
            self.send(voter, Body::RequestVote { last, how }, out);
        }
    }

    pub(super) fn on_request_vote(&mut self, from: NodeId, last: LogId, how: Candidacy, out: &mut Output) {
        let mine = self.durable.log.last().max(self.removed_by());
        let only_asks = how == Candidacy::PreVote;
        let refusal = match self.durable.voted_for.filter(|_| !only_asks) {
            Some(voted_for) if voted_for != from => Some(VoteRefusal::AlreadyVoted { voted_for }),
            _ if last < mine && !self.settings.makes(Mistake::VoteForStaleLog) => {
                Some(VoteRefusal::LogBehind { mine, theirs: last })
            }
            _ => None,
        };
        let votes = out.decide(Rule::Vote, refusal.is_none(), || {
            let voted_for = self.durable.voted_for.filter(|_| !only_asks);
            [Fact::Me(Me { voted_for, last: mine, ..self.me() }), Fact::Candidate(from, last)]
        });
        if !votes {
            self.refuse_vote(from, refusal.unwrap_or(VoteRefusal::ChangedRule), out);
        } else if only_asks {
            out.observations.push(Observation::PreVoteGranted { to: from });
            self.send(from, Body::PreVoteGranted, out);
        } else {
            self.durable.voted_for = Some(from);
            self.restart_election_timer(true, "granted vote", out);
            out.observations.push(Observation::VoteGranted { to: from, at: self.durable.at });
            self.send(from, Body::VoteGranted, out);
        }
    }

    /// Whether these votes are enough. `quorum` is that of [`Self::election_quorum`].
    fn wins(&self, quorum: &Quorum, votes: &NodeSet, out: &mut Output) -> bool {
        let mut wins = true;
        for count in &quorum.0 {
            let is_met = count.missing(votes) == 0;
            // After a membership change, ReCraft needs more than a majority for a while. Then `wins` is not asked.
            wins &= if count.need == majority(count.of.len()) {
                out.decide(Rule::Wins, is_met, || {
                    [Fact::Nodes(votes.intersection(&count.of)), Fact::Nodes(count.of.clone())]
                })
            } else {
                is_met
            };
        }
        if let Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) = &self.configuration().stage {
            wins = out.decide(Rule::WinsDuringSplit, wins, || {
                let subclusters = plan.subs.iter().map(|sub| sub.members.clone());
                [Fact::Nodes(votes.clone()), Fact::Groups(subclusters.collect())]
            });
        }
        wins
    }

    pub(super) fn refuse_vote(&self, to: NodeId, reason: VoteRefusal, out: &mut Output) {
        self.restart_election_timer(false, "refused vote", out);
        out.observations.push(Observation::VoteRefused { to, reason });
        self.send(to, Body::VoteRefused { reason }, out);
    }

    /// Restarts the election timer after an event, if Raft or a changed rule says so.
    pub(super) fn restart_election_timer(&self, restarts: bool, event: &'static str, out: &mut Output) {
        if out.decide(Rule::RestartsTimer, restarts, || [Fact::Word(event)]) && !self.is_leader() {
            self.set_election_timer(out);
        }
    }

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
        let mut leading = Leading::default();
        let last = self.durable.log.last().index;
        let peers = self.peers().union(&self.removed_by_last_change());
        leading.progress = peers.iter().map(|peer| (peer, Progress::new(last))).collect();
        if self.settings.extensions.reads != Reads::ThroughLog {
            leading.reads.round = 1;
            leading.reads.begun.push((1, 0));
        }
        self.volatile.role = Role::Leader(Box::new(leading));
        out.timers.push((Timer::Election, None));
        out.observations.push(Observation::BecameLeader { at: self.durable.at, how });
        self.propose(Payload::Noop, out);
        if self.is_leader() {
            self.set_heartbeat_timer(out);
        }
    }

    /// The nodes that the last configuration change removed. They may not know it yet.
    fn removed_by_last_change(&self) -> NodeSet {
        let before = self.volatile.configs.iter().rev().nth(1);
        let mut left = before.map_or_else(NodeSet::new, |(_, config)| {
            config.everyone().without(&self.configuration().everyone())
        });
        left.remove(self.id);
        left
    }

    /// Enters a higher term of its own epoch.
    pub(super) fn raise_term(&mut self, to: EpochTerm, because_of: NodeId, out: &mut Output) {
        self.durable.at = to;
        out.observations.push(Observation::TermRaised { to, because_of });
        match self.volatile.role {
            Role::Leader(_) | Role::Candidate { .. } => {
                self.step_down(StepDown::HigherTerm { from: because_of, at: to }, None, out);
            }
            Role::Follower { .. } | Role::PreCandidate { .. } => {
                self.volatile.role = Role::Follower { leader: None };
            }
            Role::Spare => {}
        }
    }

    /// Becomes a follower, and reports why.
    pub(super) fn step_down(&mut self, reason: StepDown, leader: Option<NodeId>, out: &mut Output) {
        out.observations.push(Observation::SteppedDown { led: self.is_leader(), reason });
        self.become_follower(leader, out);
        self.set_election_timer(out);
    }

    /// Becomes a follower. If it was the leader, stops its timers and returns its data.
    pub(super) fn take_leader_state(
        &mut self,
        leader: Option<NodeId>,
        out: &mut Output,
    ) -> Option<Box<Leading>> {
        let role = core::mem::replace(&mut self.volatile.role, Role::Follower { leader });
        let Role::Leader(leading) = role else { return None };
        out.timers.push((Timer::Heartbeat, None));
        out.timers.push((Timer::Merge, None));
        Some(leading)
    }

    /// Becomes a follower, and sends the clients that still wait to another node.
    ///
    /// If a command is already in the log, its client does not get a response. The node can no longer know
    /// whether it will commit.
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, out: &mut Output) {
        let Some(leading) = self.take_leader_state(leader, out) else { return };
        let reads = leading.reads.pending.into_iter().map(|read| read.command);
        for command in leading.held.into_iter().chain(reads) {
            let result = ClientResult::NotLeader { leader };
            out.replies.push(ClientReply { client: command.client, seq: command.seq, result });
        }
    }

    /// Steps down, unless it is a follower already. There is a later epoch, so this node cannot decide
    /// anything any more.
    pub(super) fn step_down_unless_follower(&mut self, reason: StepDown, out: &mut Output) {
        if matches!(self.volatile.role, Role::Leader(_) | Role::PreCandidate { .. } | Role::Candidate { .. })
        {
            self.step_down(reason, None, out);
        }
    }

    /// Notes which node is the leader in this term.
    pub(super) fn follow_leader(&mut self, leader: NodeId, out: &mut Output) {
        self.note_leader_alive(out);
        match self.volatile.role {
            Role::Candidate { .. } => self.step_down(StepDown::LeaderSeen { leader }, Some(leader), out),
            Role::Follower { .. } | Role::PreCandidate { .. } => {
                self.volatile.role = Role::Follower { leader: Some(leader) };
                self.restart_election_timer(true, "heard from leader", out);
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
