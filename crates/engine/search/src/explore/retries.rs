//! Retries: without faults and loss, no operation may depend on the retry timer.
//!
//! A node that forgets a request breaks no rule, because the sender repeats it. With the usual timer, such a wait looks like
//! a few round trips. So this phase makes the timer very long, and compares the operations with a twin that has the usual one.

use recraft_history::settled::why_unsettled;
use recraft_i18n::t;
use recraft_protocol::config::{Outcome, Participant};
use recraft_protocol::io::{AdminRequest, Timer};
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::{Observation, StepDown};
use recraft_protocol::settings::{Settings, Timing};
use recraft_protocol::types::{ClientId, ClusterId, NodeSet};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::event::What;
use recraft_sim::rng::Rng;
use recraft_sim::setup::LONGEST_US;
use recraft_sim::world::World;

use super::progress::Progress;
use super::storm::one_of;
use super::{Explorer, Failure, LOOK_EVERY_US, QUIET_LIMIT_US};

/// Separates the random decisions of this phase from all others, so that the phases before it stay the same.
const SALT: u64 = 0x7265_7472_6965_7321;
/// How often the phase begins with a settled run.
const ROUNDS: u32 = 8;
/// The most operations in one round. They can overlap, so that one finds the nodes in the middle of another.
const OPERATIONS_MAX: u64 = 3;
/// The longest pause between the operations of a round, in microseconds.
const PAUSE_MAX_US: u64 = 400_000;
/// How much longer than its twin a round may take by chance, because elections fail. In microseconds.
const BY_CHANCE_US: u64 = 5_000_000;
/// The client that writes and reads.
const CLIENT: ClientId = ClientId(9);

impl Explorer {
    /// Plays this phase. The run must have settled before, and have no faults.
    pub(super) fn operate_without_retries(&mut self) -> Progress {
        self.rng = Rng::new(self.run.setup.seed ^ SALT);
        // Snapshots can still be on links that were slow.
        let arrivals = self.world.flights().map(|flight| flight.due_us);
        self.go_on_to(arrivals.max().unwrap_or(0));
        if let Some(failure) = self.settle() {
            return Err(failure);
        }
        let usual = Settings { timing: Timing::default(), ..*self.world.settings() };
        let timing = Timing { retry_us: LONGEST_US, ..usual.timing };
        self.command(Command::SetSettings { settings: Settings { timing, ..usual } });
        // Timers that are set keep their time.
        self.go_on_to(self.world.now_us() + usual.timing.retry_us);
        for _ in 0..ROUNDS {
            self.compare_round(usual)?;
        }
        self.command(Command::SetSettings { settings: usual });
        Ok(())
    }

    /// Gives some commands, and waits until the run has settled. This must not take much longer than with the `usual` settings.
    fn compare_round(&mut self, usual: Settings) -> Progress {
        let twin = self.world.clone();
        let round_began_us = twin.now_us();
        let given = self.run.commands.len();
        for _ in 0..self.rng.between(1, OPERATIONS_MAX) {
            if let Some(command) = self.some_operation() {
                self.command(command);
            }
            let pause_us = self.rng.below(PAUSE_MAX_US);
            self.go_on_to(self.world.now_us() + pause_us);
        }
        let began_us = self.world.now_us();
        if self.wait_to_settle(began_us + BY_CHANCE_US).is_none() {
            return Ok(());
        }
        if self.has_lost_partner_in_merge(round_began_us) {
            return self.retry_until_settled();
        }
        let usual_us = time_to_settle(twin, usual, &self.run.commands[given..], began_us);
        let Some(what) = self.wait_to_settle(began_us + usual_us + BY_CHANCE_US) else { return Ok(()) };
        if !self.goes_on() {
            return Err(self.why_it_stopped());
        }
        Err(Failure::Late(t!(
            "the run waits for the retry timer, although no message was lost: {what}",
            what
        )))
    }

    /// Whether a merge since this time has relied on a node that could not do its part, as if it had crashed. Only a retry finds
    /// another one. It is a new member that had no data yet, or a leader that stepped down before it could pass on the outcome.
    fn has_lost_partner_in_merge(&self, since_us: u64) -> bool {
        let recorded = Self::recording(&self.run, self.goal, self.world.now_us()).world;
        let mut deciders = NodeSet::new();
        let mut is_aborted = false;
        for event in recorded.events().filter(|event| event.at_us >= since_us) {
            let What::Observed { node, observation } = &event.what else { continue };
            let is_lost = match observation {
                Observation::RequestAccepted {
                    request: AdminRequest::Merge { others, into, .. }, ..
                } => self.has_member_without_data(others, *into),
                Observation::MergeDecided { outcome: Outcome::Committed(decision), .. } => {
                    deciders.insert(*node);
                    self.has_member_without_data(&decision.participants, decision.into)
                }
                Observation::MergeDecided { outcome: Outcome::Aborted(_), .. } => {
                    is_aborted = true;
                    false
                }
                Observation::SteppedDown { reason: StepDown::EpochEnded, .. } => {
                    deciders.remove(*node);
                    false
                }
                Observation::SteppedDown { led: true, .. } => is_aborted || deciders.contains(*node),
                _ => false,
            };
            if is_lost {
                return true;
            }
        }
        false
    }

    /// Whether one of the clusters that merge `into` another one has named a member that was not in it at its end.
    fn has_member_without_data(&self, participants: &[Participant], into: ClusterId) -> bool {
        participants.iter().any(|old| {
            old.members.iter().filter_map(|member| self.node(member)).any(|member| {
                let has_crossed = member.durable().passed.contains_key(&old.cluster);
                !has_crossed && member.cluster().is_none_or(|cluster| cluster == into)
            })
        })
    }

    /// Lets the retry timers of all nodes run out, again and again, until the run has settled.
    fn retry_until_settled(&mut self) -> Progress {
        let until_us = self.world.now_us() + QUIET_LIMIT_US;
        while let Some(what) = why_unsettled(&self.world) {
            for node in self.world.everyone().iter() {
                self.command(Command::FireTimer { node, timer: Timer::Pull });
                self.command(Command::FireTimer { node, timer: Timer::Merge });
            }
            if !self.go_on_to(self.world.now_us() + LOOK_EVERY_US) {
                return Err(self.why_it_stopped());
            }
            if self.world.now_us() > until_us {
                return Err(Failure::Stuck(what));
            }
        }
        Ok(())
    }

    /// Returns why the run has not settled by this time, or `None` as soon as it has.
    fn wait_to_settle(&mut self, until_us: u64) -> Option<String> {
        loop {
            let what = why_unsettled(&self.world)?;
            if self.world.now_us() >= until_us || !self.go_on_to(self.world.now_us() + LOOK_EVERY_US) {
                return Some(what);
            }
        }
    }

    fn some_operation(&mut self) -> Option<Command> {
        match self.rng.below(10) {
            0 => self.some_request(),
            1 => {
                let members = self.some_cluster()?.configuration.members;
                Some(Command::Timeout { node: one_of(&mut self.rng, members.iter())? })
            }
            2 => self.transfer(),
            3 | 4 => self.change_members(),
            5 | 6 => self.split(),
            _ => self.merge(),
        }
    }

    /// A write or a read.
    fn some_request(&mut self) -> Option<Command> {
        let key = format!("{}0retries", self.some_cluster()?.ranges().ranges().first()?.start).into();
        let operation = if self.rng.percent(50) {
            Operation::Put { key, value: "1".into() }
        } else {
            Operation::Get { key }
        };
        Some(Command::Request { client: CLIENT, operation })
    }
}

/// How long after `began_us` the world has settled, with these settings and commands.
fn time_to_settle(mut world: World, settings: Settings, commands: &[TimedCommand], began_us: u64) -> u64 {
    let _ = world.command(Command::SetSettings { settings });
    for timed in commands {
        world.run_until(timed.at_us);
        // The twin can have gone another way, so that it refuses the command.
        let _ = world.command(timed.command.clone());
    }
    world.run_until(began_us);
    while why_unsettled(&world).is_some() && world.now_us() - began_us < QUIET_LIMIT_US {
        world.run_until(world.now_us() + LOOK_EVERY_US);
    }
    world.now_us() - began_us
}
