//! Checks the answers to "why?". Each line is held against the state at its time, and against the events of the whole run.

use recraft_explain::claims::{Claim, Topic};
use recraft_explain::why::{Answer, Cause, Finding, Inquiry, Question, TimedFinding, Trigger, Verdict, Wait};
use recraft_protocol::io::Timer;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::{CommitEvidence, Leadership, Observation};
use recraft_protocol::types::{EpochTerm, LogId, NodeId};
use recraft_sim::event::What;
use recraft_sim::flight::Endpoint;
use recraft_sim::progress::QueuedChange;
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::{Ending, Goal, Tracks};
use recraft_sim::world::World;

use super::cases::{CLIENT, Case, FOLLOWED_US, cases, tracks_of};
use super::witness::Witness;
use super::{Audit, NUMBERS, describe, kind};

/// How many questions of each kind a run gets.
const QUESTIONS: usize = 3;

impl Audit {
    pub(super) fn inquire_into(&mut self, run: &Run, rng: &mut Rng) {
        let tracks = tracks_of(run);
        for mut alike in cases(run, rng) {
            rng.shuffle(&mut alike);
            alike.iter().take(QUESTIONS).for_each(|case| self.inquire(case, &tracks));
        }
    }

    fn inquire(&mut self, case: &Case, tracks: &Tracks) {
        let mut playback = case.start.clone();
        let Some(mut inquiry) = Inquiry::new(&case.question, &playback.world) else { return };
        let until_us = match case.question {
            Question::Crown { at_us, .. } => at_us,
            Question::CatchUp { at_us, .. } => at_us + FOLLOWED_US,
            _ => playback.world.now_us() + FOLLOWED_US,
        };
        let answer = loop {
            if let Some(answer) = inquiry.follow(&playback.world) {
                break answer;
            }
            if !playback.step(until_us) {
                break inquiry.answer_at_end(&playback.world);
            }
        };
        let evidence = Evidence { case, answer: &answer, end: &playback.world };
        self.note_finding(kind("Verdict", &answer.verdict), evidence.confirms_verdict(), &evidence);
        self.note_finding("the same ending in the lanes".into(), evidence.agrees_with(tracks), &evidence);
        self.note_finding("a cause".into(), evidence.has_cause_if_held_up(), &evidence);
        for (at_us, cause) in answer.causes.iter().chain(&answer.suspects) {
            let is_true = case.start.is_ever_true_at(*at_us, |world| {
                Witness { world, cluster: case.cluster, seed: 0 }.confirms_cause(cause)
            });
            self.note_finding(kind("Cause", cause), is_true, &evidence);
        }
        let mut again = case.start.clone();
        for (index, line) in answer.lines.iter().enumerate() {
            while line.at_us > 0 && again.step(line.at_us - 1) {}
            let is_true = again.is_ever_true_at(line.at_us, |world| evidence.confirms(index, world));
            self.note_finding(kind("Finding", &line.finding), is_true, &evidence);
            match &line.finding {
                Finding::Claim(claim) if !is_true => {
                    self.note_finding(kind("Claim", claim), is_true, &evidence);
                }
                Finding::Attempts { wait, .. } => self.note_finding(kind("Wait", wait), is_true, &evidence),
                Finding::Recovery { step, .. } => {
                    self.note_finding(kind("Recovery", step), is_true, &evidence);
                }
                Finding::Candidate { trigger, .. } => {
                    self.note_finding(kind("Trigger", trigger), is_true, &evidence);
                }
                _ => {}
            }
        }
    }

    fn note_finding(&mut self, kind: String, is_true: bool, Evidence { case, answer, .. }: &Evidence) {
        if !is_true {
            let lines: Vec<String> = answer
                .lines
                .iter()
                .map(|line| format!("{}: {}", line.at_us, line.finding.words(NUMBERS)))
                .collect();
            self.failures.push(format!(
                "{kind} fails in {}: {:?}, {}, {:?}, {lines:?}\n{}",
                self.origin,
                case.question,
                answer.verdict_words(NUMBERS),
                answer.causes,
                describe(&case.start.world)
            ));
        }
        *self.kinds.entry(kind).or_default() += 1;
    }
}

pub(super) struct Evidence<'a> {
    case: &'a Case<'a>,
    pub(super) answer: &'a Answer,
    /// The world at the end of the answer.
    end: &'a World,
}

impl Evidence<'_> {
    pub(super) fn events(&self, from_us: u64, until_us: u64) -> impl Iterator<Item = &What> {
        self.end
            .events()
            .filter(move |event| (from_us..=until_us).contains(&event.at_us))
            .map(|event| &event.what)
    }

    pub(super) fn has_failed_check(&self) -> bool {
        self.end.checks().violations().next().is_some()
    }

    /// For how much of a time a condition holds.
    pub(super) fn time_us(&self, from_us: u64, until_us: u64, holds: impl Fn(&World) -> bool) -> u64 {
        let mut playback = self.case.start.clone();
        let mut sum_us = 0;
        while playback.world.now_us() < until_us {
            let before_us = playback.world.now_us().max(from_us);
            let has_held = holds(&playback.world);
            playback.step(until_us);
            if has_held {
                sum_us += playback.world.now_us().saturating_sub(before_us);
            }
        }
        sum_us
    }

    fn confirms_verdict(&self) -> bool {
        let Answer { verdict, end_us, lines, .. } = self.answer;
        let start = &self.case.start.world;
        let witness = Witness { world: self.end, cluster: self.case.cluster, seed: 0 };
        let is_write = start.client(CLIENT).is_some();
        let ends_change = |what: &What| {
            matches!(
                what,
                What::Observed {
                    observation: Observation::EpochEntered { .. }
                        | Observation::ConfigurationCommitted { .. },
                    ..
                }
            )
        };
        let request_is_committed = || {
            let entry = |what: &What| match what {
                What::Observed { observation: Observation::RequestAccepted { id, .. }, .. } => Some(*id),
                _ => None,
            };
            let id = match self.queued() {
                Some(queued) => self.acceptances(&queued).get(queued.copies(start) - 1).copied(),
                None => start.events().rev().find_map(|event| entry(&event.what)),
            };
            id.map(|id| witness.is_committed_by_any_node(id))
        };
        if !lines.is_sorted_by_key(|line| line.at_us) {
            return false;
        }
        if let Question::CatchUp { node, at_us } = self.case.question {
            return at_us <= *end_us && witness.is_up_to_date(node) == (*verdict == Verdict::CaughtUp);
        }
        if let Question::Downtime { key, .. } = &self.case.question {
            return self.confirms_downtime(key);
        }
        match verdict {
            Verdict::CaughtUp => false,
            Verdict::Took { us } => {
                let is_over = if is_write {
                    self.events(*end_us, *end_us)
                        .any(|what| matches!(what, What::ClientAnswered { client: CLIENT, .. }))
                } else {
                    let heirs = self.end.lineage().descendants(witness.cluster);
                    let mut live = self.end.lineage().live().filter(|record| heirs.contains(&record.cluster));
                    self.events(start.now_us(), *end_us).any(ends_change)
                        && request_is_committed() == Some(true)
                        && live.all(|record| witness.about(record.cluster).takes_writes())
                };
                start.now_us() + us == *end_us
                    && self.answer.waits_ms().iter().sum::<u64>() == us / 1_000
                    && is_over
            }
            Verdict::Aborted => self.end.statistics().merges_aborted > start.statistics().merges_aborted,
            Verdict::Dropped if self.is_refused() => self.events(*end_us, *end_us).any(|what| {
                matches!(what, What::Observed { observation: Observation::RequestRefused { .. }, .. })
            }),
            Verdict::Dropped if self.is_lost_in_crash() => true,
            Verdict::Dropped if self.is_never_accepted() => {
                let is_too_late =
                    self.events(*end_us, *end_us).any(|what| matches!(what, What::CommandFailed { .. }));
                is_too_late || witness.leader().is_some() || self.end.lineage().has_ended(witness.cluster)
            }
            // With a broken rule, a cluster can end in another way although it has promised.
            Verdict::Dropped
                if start.settings().makes(Mistake::TwoMergesAtOnce)
                    && self.end.lineage().has_ended(witness.cluster) =>
            {
                true
            }
            Verdict::Dropped => request_is_committed() == Some(false),
            Verdict::Unfinished if is_write => self.end.client(CLIENT).unwrap().answered == 0,
            Verdict::Unfinished => match lines.last().map(|last| &last.finding) {
                Some(Finding::Phase { cluster, .. }) => !self.end.lineage().has_ended(*cluster),
                _ => false,
            },
            Verdict::Missing => match self.case.question {
                Question::Entry { cluster, id, .. } => self.end.checks().entry(cluster, id).is_none(),
                _ => false,
            },
            Verdict::Leads { leader } => witness.node(*leader).is_leader(),
            Verdict::Serves { leader, cluster } => {
                witness.about(*cluster).leads(*leader)
                    && (witness.has_quorum(*leader) || self.end.changes_commit_quorum())
            }
            Verdict::NoLeader => witness
                .leader()
                .is_none_or(|leader| !self.end.can_commit(leader.id()) || !witness.has_quorum(leader.id())),
            Verdict::Committed { entry, .. } => witness.is_committed_by_any_node(entry.id),
            Verdict::Overwritten { entry } => self.is_overwritten(entry.id, &witness),
            Verdict::Uncommitted { entry } => !witness.is_committed(entry.id),
            Verdict::Unwritable => {
                let heirs = self.end.lineage().descendants(witness.cluster);
                let mut live = self.end.lineage().live().filter(|record| heirs.contains(&record.cluster));
                live.any(|record| !witness.about(record.cluster).takes_writes())
            }
            Verdict::Described => start.now_us() == *end_us,
        }
    }

    fn confirms_downtime(&self, key: &str) -> bool {
        let Answer { verdict, end_us, .. } = self.answer;
        let is_writable = |world: &World| {
            let mut owners = world.lineage().live().filter(|record| record.ranges.contains(key));
            owners.any(|record| Witness { world, cluster: record.cluster, seed: 0 }.takes_writes())
        };
        let has_ended = *verdict == Verdict::Took { us: end_us - self.case.start.world.now_us() };
        self.time_us(0, *end_us, is_writable) == 0 && is_writable(self.end) == has_ended
    }

    fn is_overwritten(&self, id: LogId, witness: &Witness) -> bool {
        match self.end.checks().committed_entry(witness.cluster, id.index) {
            Some(committed) if committed != id => true,
            // A broken rule can also lose a committed entry.
            Some(_) => {
                self.has_failed_check() && witness.leader().is_none_or(|leader| !leader.log().holds(id))
            }
            None => witness.holders(id).is_empty(),
        }
    }

    /// The leader for which the request has waited, and the request.
    fn queued(&self) -> Option<QueuedChange> {
        let start = &self.case.start.world;
        let What::Commanded { command } = &start.events().next_back()?.what else { return None };
        QueuedChange::of(command, start)
    }

    /// Whether the request has waited for its leader, which has accepted at most the equal requests ahead of it.
    fn is_never_accepted(&self) -> bool {
        self.queued()
            .is_some_and(|queued| self.acceptances(&queued).len() < queued.copies(&self.case.start.world))
    }

    /// The entries that the leader has appended for such requests since the command.
    fn acceptances(&self, queued: &QueuedChange) -> Vec<LogId> {
        let events = self.end.events_since(self.case.start.world.last_seq());
        let entries = events.filter_map(|event| match &event.what {
            What::Observed { node, observation: Observation::RequestAccepted { request, id } }
                if *node == queued.leader && *request == queued.request =>
            {
                Some(*id)
            }
            _ => None,
        });
        entries.collect()
    }

    fn is_lost_in_crash(&self) -> bool {
        let is_down = |queued: QueuedChange| !self.end.server(queued.leader).unwrap().is_up();
        self.is_never_accepted() && self.queued().is_some_and(is_down)
    }

    fn is_refused(&self) -> bool {
        matches!(self.answer.causes[..], [(_, Cause::Refused { .. })])
    }

    /// Before and Now take the ending of a reconfiguration from the tracks. It must be the one that has just been confirmed.
    fn agrees_with(&self, tracks: &Tracks) -> bool {
        let start = &self.case.start.world;
        if self.case.question != Question::Request || start.client(CLIENT).is_some() {
            return true;
        }
        let at_us = self.answer.end_us;
        let real = match self.answer.verdict {
            Verdict::Took { us } => Ending::Took { us },
            Verdict::Aborted => Ending::Aborted { at_us },
            Verdict::Dropped => Ending::Dropped { at_us },
            Verdict::Unwritable => Ending::Unwritable,
            _ => Ending::Open,
        };
        let mut changes =
            tracks.requests().iter().filter(|request| !matches!(request.goal, Goal::Response(..)));
        changes.any(|request| request.began.at_us == start.now_us() && request.ending(at_us + 1) == real)
    }

    /// An abort, a downtime and a wait for a fault all have a cause.
    fn has_cause_if_held_up(&self) -> bool {
        let Answer { verdict, causes, lines, end_us, .. } = self.answer;
        if *verdict == Verdict::Aborted {
            return matches!(causes.first(), Some((_, Cause::VotesNo { .. } | Cause::Abort(_))));
        }
        let is_fault = |line: &TimedFinding| {
            matches!(
                line.finding,
                Finding::Attempts {
                    wait: Wait::Down | Wait::Paused | Wait::NoQuorum | Wait::Transfer | Wait::Split,
                    ..
                }
            )
        };
        // No step of the protocol gets a cluster stuck by itself.
        let is_stuck =
            |line: &TimedFinding| matches!(line.finding, Finding::Phase { phase: Phase::Stuck, .. });
        let is_usual = |cause: &Cause| {
            matches!(cause, Cause::Split { .. } | Cause::Merge { .. } | Cause::NoLeader { .. })
        };
        if lines.last().is_some_and(|last| is_stuck(last) && last.at_us < *end_us) {
            return causes.iter().any(|(_, cause)| !is_usual(cause));
        }
        let is_downtime = matches!(self.case.question, Question::Downtime { .. })
            && *end_us > self.case.start.world.now_us();
        !causes.is_empty() || !(is_downtime || lines.iter().any(is_fault))
    }

    /// What a node has reported at this time.
    fn reports(&self, id: NodeId, at_us: u64) -> impl Iterator<Item = &Observation> {
        self.events(at_us, at_us).filter_map(move |what| match what {
            What::Observed { node, observation } if *node == id => Some(observation),
            _ => None,
        })
    }

    fn confirms(&self, index: usize, world: &World) -> bool {
        let line = &self.answer.lines[index];
        let at_us = line.at_us;
        let witness = Witness { world, cluster: self.case.cluster, seed: 0 };
        match (&line.finding, &self.case.question) {
            (Finding::Attempts { nodes, wait, paused_us, .. }, _) => {
                let until_us = self.answer.lines.get(index + 1).map_or(self.answer.end_us, |next| next.at_us);
                let responder =
                    self.end.requests().of(CLIENT).unwrap().answer.as_ref().map(|reply| reply.from);
                if *wait == Wait::Response
                    && until_us == self.answer.end_us
                    && responder.is_some()
                    && responder != nodes.last().copied()
                {
                    return false;
                }
                self.lasts(nodes, *wait, at_us, until_us)
                    && self.confirms_pauses(*paused_us, at_us, until_us)
                    && nodes.iter().all(|node| self.confirms_wait(*node, *wait, at_us, until_us))
            }
            (Finding::Phase { cluster, phase, quorum }, _) => {
                let is_its_quorum = |leader| {
                    quorum.as_ref().is_none_or(|quorum| *quorum == witness.node(leader).commit_quorum())
                };
                Phase::of(world, *cluster) == *phase
                    && phase.working_leader().is_none_or(|leader| {
                        (witness.has_quorum(leader) || world.changes_commit_quorum()) && is_its_quorum(leader)
                    })
            }
            (Finding::LeaderCrashes { leader }, _) => {
                witness.leads(*leader)
                    && self.events(at_us, at_us).any(|what| *what == What::Crashed { node: *leader })
            }
            (Finding::Recovery { node, step }, _) => {
                witness.confirms_recovery(*node, step, self.reports(*node, at_us))
            }
            (_, Question::Crown { node, .. }) => self.confirms_election(line, *node, &witness),
            (_, Question::Entry { id, .. }) => self.confirms_entry(line, *id, &witness),
            // Unlike the headline, the card also tells of a candidate that has given up since.
            (Finding::Topic(Topic::RefusedPreVote { candidate, voters }), _) => {
                witness.have_refused(voters, *candidate)
            }
            (Finding::Topic(topic), _) => witness.confirms_topic(topic),
            (Finding::Claim(claim), _) => match &self.answer.lines[0].finding {
                Finding::Topic(topic) => witness.confirms(claim, topic),
                _ => false,
            },
            _ => false,
        }
    }

    fn confirms_election(&self, line: &TimedFinding, winner: NodeId, witness: &Witness) -> bool {
        let at_us = line.at_us;
        let world = witness.world;
        let won = self.end.server(winner).unwrap().node_or_disk().at();
        match &line.finding {
            Finding::FailedTerms { count } => {
                let last_led = world.steps().tenure(witness.cluster).map_or(0, |tenure| tenure.at.term);
                (1..(won.term - last_led) as usize).contains(count)
            }
            Finding::Candidate { node, at, trigger } => {
                let has_timed_out = world
                    .server(*node)
                    .unwrap()
                    .timer(Timer::Election)
                    .is_some_and(|timer| timer.due_us == at_us);
                let stands = self.reports(*node, at_us).any(|report| {
                    matches!(report, Observation::StoodForElection { .. }) && report.at() == Some(*at)
                });
                stands
                    && match trigger {
                        Trigger::FirstTimer => has_timed_out && witness.nodes().all(|other| other.at() < *at),
                        Trigger::Timer => has_timed_out,
                        Trigger::PreVotes => matches!(witness.node(*node).role(), Role::PreCandidate { .. }),
                        Trigger::Other => true,
                    }
            }
            Finding::Votes { voters, candidate } => {
                let vote = Observation::VoteGranted { to: *candidate, at: won };
                witness.all(voters, |voter| witness.has_reported(voter.id(), |report| *report == vote))
            }
            Finding::Refusal { voter, candidate, reason } => {
                let refusal = Observation::VoteRefused { to: *candidate, reason: *reason };
                self.reports(*voter, at_us).any(|report| *report == refusal)
            }
            Finding::Unreached { voters, loss } => voters.iter().all(|voter| {
                self.events(self.answer.lines[0].at_us, at_us).any(|what| match what {
                    What::MessageLost { to, why, .. } => *to == Endpoint::Node(voter) && why == loss,
                    _ => false,
                })
            }),
            Finding::Wins { leader, votes } => {
                let win =
                    Observation::BecameLeader { at: won, how: Leadership::Elected { votes: votes.clone() } };
                self.reports(*leader, at_us).any(|report| *report == win)
            }
            Finding::StartsAsLeader { leader } => witness.leads(*leader) && world.statistics().elections == 0,
            Finding::Claim(Claim::CarriedAcross { leader }) => {
                witness.leads(*leader)
                    && (won.term == 0 || world.settings().makes(Mistake::CarryTermAcrossBoundary))
            }
            _ => false,
        }
    }

    fn confirms_entry(&self, line: &TimedFinding, id: LogId, witness: &Witness) -> bool {
        let leads_in =
            |leader: NodeId, at: EpochTerm| witness.leads(leader) && witness.node(leader).at() == at;
        match &line.finding {
            Finding::Appends { leader, at } => self.reports(*leader, line.at_us).any(|report| match report {
                Observation::Proposed { entry } => entry.id == id && *at == id.at,
                _ => false,
            }),
            Finding::Holders { nodes } => {
                witness.all(nodes, |node| node.log().holds(id)) && witness.holders(id).is_subset(nodes)
            }
            Finding::NoQuorum { leader } => {
                witness.leads(*leader) && !witness.can_commit_entry(*leader, id.index)
            }
            Finding::LeadsWithout { leader, at } => {
                leads_in(*leader, *at) && !witness.node(*leader).log().holds(id)
            }
            Finding::Counts { leader, holders, quorum } => {
                let is_commit = |report: &Observation| matches!(report, Observation::Committed { index, .. } if *index >= id.index);
                // A leader can append N and commit it alone in one step. Then only its new cluster shows that quorum.
                let ends_epoch = self
                    .reports(*leader, line.at_us)
                    .any(|report| matches!(report, Observation::EpochEntered { .. }));
                // A single member can also commit the entry, and then append a configuration in the same step.
                let reconfigures = self.reports(*leader, line.at_us).any(
                    |report| matches!(report, Observation::ConfigurationAppended { id: later, .. } if later.index > id.index),
                );
                let configurations = witness.node(*leader).configurations();
                let at_entry = configurations.iter().rfind(|(index, _)| *index <= id.index);
                let is_its_quorum = witness.node(*leader).commit_quorum() == *quorum
                    || (reconfigures
                        && at_entry.is_some_and(|(_, own)| own.commit_quorum(*leader) == *quorum));
                // It can even win its election in that step, and step down with the end of the epoch.
                let has_just_won = self
                    .reports(*leader, line.at_us)
                    .any(|report| matches!(report, Observation::BecameLeader { .. }));
                let leads = witness.leads(*leader)
                    || (ends_epoch && (has_just_won || witness.node(*leader).is_leader()));
                let has_it = |node: &Node| {
                    // The leader still counts a node whose disk has lost the entry since.
                    node.log().holds(id)
                        || node.log().base() > id
                        || node.at().epoch > id.at.epoch
                        || witness.has_lost_data(node.id())
                };
                // With a broken rule, a node can acknowledge an entry that it does not keep.
                let is_deceived = !witness.world.follows_the_papers()
                    && self.reports(*leader, line.at_us).any(|report| {
                        matches!(report, Observation::Committed { how: CommitEvidence::Counted { holders: own, .. }, .. } if own == holders)
                    });
                leads
                    && is_its_quorum
                    && quorum.is_met_by(holders)
                    && (witness.all(holders, has_it) || is_deceived)
                    && self.reports(*leader, line.at_us).any(is_commit)
            }
            Finding::Commits { node } => {
                witness.node(*node).commit() >= id.index && witness.is_committed_by_any_node(id)
            }
            Finding::Overwritten { nodes, leader } => {
                witness.all(nodes, |node| !node.log().holds(id) || node.cluster() != Some(witness.cluster))
                    && nodes.iter().all(|node| {
                        self.reports(node, line.at_us)
                            .any(|report| matches!(report, Observation::Truncated { .. }))
                    })
                    && leader.is_none_or(|leader| {
                        // With a broken rule, the entries can also come from an earlier leader, or from one of the same term.
                        let is_its_entry = |report: &Observation| matches!(report, Observation::Appended { from, .. } if *from == leader);
                        witness.node(leader).at() > id.at
                            || (!witness.world.follows_the_papers() && nodes.iter().any(|node| self.reports(node, line.at_us).any(is_its_entry)))
                    })
            }
            Finding::Claim(Claim::OldTerm { leader, at, .. }) => {
                leads_in(*leader, *at)
                    && *at > id.at
                    && witness.node(*leader).log().holds(id)
                    && !witness.is_committed(id)
            }
            _ => false,
        }
    }
}
