//! The random explorer: runs with many faults and reconfigurations. Each run has its own seed.
//!
//! A run has two phases, one for safety and one for liveness. The *stormy* phase is random. Nodes crash and
//! restart, or are paused, links fail, and clusters split, merge and change their members, while clients
//! write and read. The safety checks look at every step. In the *quiet* phase, all faults end. The run must
//! then settle in a limited time: see [`settled`]. In some runs, a third phase checks that the clusters keep going while
//! nodes are away or gone: see `progress`. With pipelining, a long catch-up follows it: see `backlog`. On request, a phase
//! with merges takes their place: see `recovery`. Or one with slow snapshots and long timers: see `waits`. Operations
//! without the retry timer follow that one: see `retries`.
//!
//! Each run switches a random part of the faults on (swarm testing), because some faults can hide the effects
//! of a mistake. The explorer only uses [commands](recraft_sim::command::Command). So a failing run is a
//! [`Run`] that you can replay.

mod admin;
mod backlog;
mod campaign;
mod failure;
pub mod goals;
pub mod hunt;
mod knobs;
pub mod mistakes;
mod plan;
mod progress;
mod random_action;
mod recovery;
mod report;
mod retries;
pub mod rule_check;
mod scatter;
pub mod shrink;
mod storm;
pub mod summary;
mod surroundings;
mod waits;

use recraft_checks::Violation;
use recraft_history::settled;
use recraft_i18n::t;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::environment::{Change, Environment};
use recraft_sim::rng::{Rng, split_mix};
use recraft_sim::run::Run;
use recraft_sim::setup::{NetworkSetup, Setup};
use recraft_sim::world::World;

use goals::Watch;
use hunt::Goal;
use plan::Plan;

pub use campaign::{Campaign, Shard};
pub use failure::{Failure, FailureKind};
pub use knobs::{Knobs, Span};
pub(crate) use progress::behind;
pub use random_action::RandomAction;
pub use report::Report;
pub use scatter::random_faults;

/// How long the quiet phase may take, in microseconds. A run that has not settled by then counts as stuck.
pub const QUIET_LIMIT_US: u64 = 40_000_000;
/// How many steps a run may take before it counts as stuck. This is much more than any normal run needs. (A
/// mistake can make nodes respond to each other for ever.)
pub const EVENTS_MAX: u64 = 250_000;
/// How long clients continue to send requests in the quiet phase.
const LOAD_GOES_ON_US: u64 = 2_000_000;
/// How long a cluster with changed rules may be without a leader after all faults have ended, in microseconds.
const LEADER_WITHIN_US: u64 = 30_000_000;
/// How often the explorer checks whether the run has settled.
const LOOK_EVERY_US: u64 = 250_000;

/// The result of one run.
#[derive(Clone, Debug)]
pub struct ExploredRun {
    /// The seed for [`explore`].
    pub seed: u64,
    pub run: Run,
    /// The world at the end of the run. It has a record of the events and messages only if the run failed.
    pub world: World,
    /// When the stormy phase ended, in simulated microseconds.
    pub storm_ended_us: u64,
    /// How often each action was done in the stormy phase.
    pub actions: Table<RandomAction, u64>,
    /// Why the run failed, if it did.
    pub failure: Option<Failure>,
    last_phase: Option<LastPhase>,
}

/// A phase that follows on request, in the place of that of `progress`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LastPhase {
    Recovery,
    Waits,
}

#[must_use]
pub fn seed_of(series: u64, nth: u64) -> u64 {
    let mut sequence = series ^ nth.wrapping_mul(0xd134_2543_de82_ef95);
    split_mix(&mut sequence)
}

/// A run while it is explored: the world, and the commands so far.
struct Explorer {
    world: World,
    run: Run,
    rng: Rng,
    actions: Table<RandomAction, u64>,
    /// The node that leaves and joins clusters: see [`RandomAction::Move`].
    moving: Option<NodeId>,
    /// The run ends when it reaches this goal.
    goal: Goal,
    /// Searches for the situation, if the goal is one.
    watch: Option<Watch>,
    /// Whether the phase of [`progress`] follows when the run has settled.
    keeps_going: bool,
    /// The phase that follows instead.
    last_phase: Option<LastPhase>,
    /// In that phase, the last request of each client that went to a node which was away.
    searching: Table<ClientId, u64>,
}

impl Explorer {
    /// An explorer that makes no random decisions itself. It only replays a run.
    fn replaying(setup: Setup, goal: Goal) -> Self {
        let world = World::new(setup.clone());
        let (world, watch) = match goal {
            // The checks are off, so that failures do not end the run.
            Goal::Situation(situation) => (world.without_checks(), Some(Watch::new(situation))),
            // The record of a run is only needed if the run fails, and it takes time.
            Goal::AnythingWrong | Goal::Violation(_) => (world.without_record(), None),
        };
        let run = Run::new(setup);
        let rng = Rng::new(0);
        let actions = Table::new();
        Self {
            world,
            run,
            rng,
            actions,
            moving: None,
            goal,
            watch,
            keeps_going: false,
            last_phase: None,
            searching: Table::new(),
        }
    }

    /// Plays a run to `until_us`, with a record of its events and messages.
    fn recording(run: &Run, goal: Goal, until_us: u64) -> Self {
        let mut again = Self::replaying(run.setup.clone(), goal);
        again.world = World::new(run.setup.clone());
        again.replay(&run.commands);
        again.go_on_to(until_us);
        again
    }

    /// Plays the stormy phase of a random run.
    fn after_storm(knobs: &Knobs, seed: u64, goal: Goal) -> Self {
        let mut rng = Rng::new(seed);
        let plan = Plan::draw(knobs, &mut rng);
        let keeps_going = plan.keeps_going;
        let last_phase = knobs.last_phase();
        let mut explorer = Self { rng, keeps_going, last_phase, ..Self::replaying(plan.setup.clone(), goal) };
        if !knobs.rules.is_empty() {
            explorer.command(Command::SetRules { text: knobs.rules.clone() });
        }
        explorer.storm(&plan);
        explorer
    }

    #[inline(always)]
    fn look(&mut self) {
        if let Some(watch) = &mut self.watch {
            watch.look(&self.world);
        }
    }

    /// Whether the situation has happened.
    #[inline(always)]
    fn has_shown(&self) -> bool {
        self.watch.as_ref().is_some_and(|watch| watch.shown.is_some())
    }

    /// Carries out commands at their times, as long as the run can continue.
    fn replay<'a>(&mut self, commands: impl IntoIterator<Item = &'a TimedCommand>) {
        for timed in commands {
            if !self.go_on_to(timed.at_us) {
                return;
            }
            self.command(timed.command.clone());
        }
    }

    /// Plays to a time. It stops earlier if a property is violated, the searched situation has happened, or
    /// the run has too many steps. Returns whether the run can continue.
    fn go_on_to(&mut self, us: u64) -> bool {
        while self.goes_on() && self.world.next_event_us().is_some_and(|due_us| due_us <= us) {
            self.world.step();
            self.look();
        }
        if self.goes_on() {
            self.world.run_until(us);
        }
        self.goes_on()
    }

    #[inline(always)]
    fn goes_on(&self) -> bool {
        self.violation().is_none()
            && self.world.failed_rule().is_none()
            && self.world.statistics().events < EVENTS_MAX
            && !self.has_shown()
    }

    /// Carries out a command, and returns whether it succeeded. A failed command is not stored in the run,
    /// because it has no effect.
    fn command(&mut self, command: Command) -> bool {
        let at_us = self.world.now_us();
        let done = self.world.command(command.clone()).is_ok();
        if done {
            self.run.commands.push(TimedCommand { at_us, command });
        }
        self.look();
        done
    }

    /// The first violation that counts for the goal.
    #[inline(always)]
    fn violation(&self) -> Option<&Violation> {
        let checks = self.world.checks();
        match self.goal {
            Goal::Violation(property) => checks.status(property).violations.first(),
            Goal::AnythingWrong | Goal::Situation(_) => checks.first_violation(),
        }
    }
}

/// Explores the run of a seed, with the default knobs.
#[must_use]
pub fn explore(seed: u64) -> ExploredRun {
    explore_with(&Knobs::default(), seed, Goal::AnythingWrong)
}

/// Explores the run of a seed until it reaches the goal. If the goal is the violation of a property, the run
/// continues even if others are violated before.
fn explore_with(knobs: &Knobs, seed: u64, goal: Goal) -> ExploredRun {
    let mut explorer = Explorer::after_storm(knobs, seed, goal);
    let storm_ended_us = explorer.world.now_us();
    let mut failure = explorer.quiet();
    if failure.is_some() {
        explorer.world = Explorer::recording(&explorer.run, goal, explorer.world.now_us()).world;
        // Failed commands are events too, but not in the run. So the events now have other numbers.
        failure = explorer.violation().cloned().map(Failure::Unsafe).or(failure);
    }
    let Explorer { world, run, actions, .. } = explorer;
    ExploredRun { seed, run, world, storm_ended_us, actions, failure, last_phase: knobs.last_phase() }
}

impl Explorer {
    /// Ends all faults and waits until the run has settled. Returns a failure if a property is violated, if
    /// the run does not settle, or if its data is wrong.
    fn quiet(&mut self) -> Option<Failure> {
        let failure = self.settle();
        if failure.is_some() {
            return failure;
        }
        let progress = match self.last_phase {
            Some(LastPhase::Recovery) => self.recover(),
            Some(LastPhase::Waits) => self.try_waits(),
            None if self.keeps_going => self.keep_going(),
            None => return None,
        };
        let failure = progress.err().or_else(|| self.settle());
        if failure.is_some() {
            return failure;
        }
        let progress = match self.last_phase {
            Some(LastPhase::Waits) => self.operate_without_retries(),
            None if self.can_check_backlog() => self.work_off_backlog(),
            Some(LastPhase::Recovery) | None => return None,
        };
        progress.err().or_else(|| self.settle())
    }

    fn settle(&mut self) -> Option<Failure> {
        if self.goes_on() && !self.calm_down() {
            let seconds = LEADER_WITHIN_US / 1_000_000;
            return Some(Failure::Stuck(t!(
                "no leader in {seconds} seconds, although all nodes and links work",
                seconds
            )));
        }
        let began_us = self.world.now_us();
        while self.goes_on() {
            let late = self.world.now_us() - began_us > QUIET_LIMIT_US - LOAD_GOES_ON_US;
            match settled::why_unsettled(&self.world) {
                None => return settled::lost_or_doubled(&self.world).map(Failure::Lost),
                Some(what) if late => return Some(Failure::Stuck(what)),
                Some(_) => self.go_on_to(self.world.now_us() + LOOK_EVERY_US),
            };
        }
        Some(self.why_it_stopped())
    }

    /// The failure of a run that cannot [go on](Self::goes_on).
    fn why_it_stopped(&self) -> Failure {
        match (self.violation(), self.world.failed_rule()) {
            (Some(violation), _) => Failure::Unsafe(violation.clone()),
            (None, Some(reason)) => {
                Failure::Stuck(t!("a changed rule has no answer: {what}", what = reason.what))
            }
            (None, None) => Failure::Stuck(t!("more than {limit} events", limit = EVENTS_MAX)),
        }
    }

    /// Ends all faults. Two seconds later, the clients stop too. Returns whether the clusters can have leaders.
    ///
    /// With changed rules, the clients continue until each cluster has a leader. Their requests could be the reason
    /// why there is none.
    fn calm_down(&mut self) -> bool {
        self.command(Command::Heal);
        if *self.world.environment() != Environment::default() {
            self.command(Command::SetEnvironment { change: Change::Usual });
        }
        let network = NetworkSetup { loss_ppm: 0, duplication_ppm: 0, ..self.world.network() };
        self.command(Command::SetNetwork { network });
        if !self.world.manager().is_up() {
            self.command(Command::RestartManager);
        }
        for node in self.world.everyone().iter() {
            self.command(if self.world.is_paused(node) {
                Command::Resume { node }
            } else {
                Command::Restart { node }
            });
        }
        let began_us = self.world.now_us();
        let mut goes_on = self.go_on_to(began_us + LOAD_GOES_ON_US);
        let is_changed = self.world.changed_rules().is_some();
        while goes_on && is_changed && self.world.clusters().iter().any(|view| view.leader.is_none()) {
            if self.world.now_us() - began_us > LEADER_WITHIN_US {
                return false;
            }
            goes_on = self.go_on_to(self.world.now_us() + LOOK_EVERY_US);
        }
        if goes_on {
            let pause_us = self.world.load().pause_us;
            self.command(Command::Load { clients: 0, pause_us });
        }
        true
    }
}
