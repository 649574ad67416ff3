//! Plays the line `measure`, and the time that it measures.

use recraft_explain::words::environment::simulated;
use recraft_history::Moment;
use recraft_history::measure::{Figures, Meter};
use recraft_sim::command::{Command, TimedCommand};

use crate::model::{Condition, Instruction, Order, Scenario};

use super::Player;

/// The time that a scenario measures.
#[derive(Clone, Copy, Debug)]
pub(super) struct Window<'a> {
    from: Moment,
    within_us: u64,
    until: Option<&'a Condition>,
}

impl Window<'_> {
    const fn until_us(&self) -> u64 {
        self.from.at_us + self.within_us
    }

    /// What is open at the end of the window gets one more window to end.
    const fn closes_us(&self) -> u64 {
        self.until_us() + self.within_us
    }
}

/// What a scenario has measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measured {
    /// The moment of the line `measure`.
    pub from: Moment,
    pub figures: Figures,
    pub until: Until,
    /// The longest time between two responses in which a leader was ready, but all clients waited for silent nodes.
    pub silent_wait_us: u64,
}

/// How long it took until the condition of `measure time until` was met.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    NotAsked,
    After { us: u64 },
    Never,
}

impl Scenario {
    /// Whether it has a line `measure`.
    #[must_use]
    pub fn is_experiment(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.instruction, Instruction::Measure { .. }))
    }

    /// Whether it splits or merges clusters.
    #[must_use]
    pub fn makes_clusters(&self) -> bool {
        use Command::{ManagedMerge, ManagedSplit, Merge, Split};
        self.steps.iter().any(|step| {
            matches!(
                step.instruction,
                Instruction::Do {
                    order: Order::Plain(
                        Split { .. } | Merge { .. } | ManagedSplit { .. } | ManagedMerge { .. }
                    ),
                    ..
                }
            )
        })
    }

    /// Whether a client sends a request in it.
    #[must_use]
    pub fn has_clients(&self) -> bool {
        use Command::{Load, Request, RequestAt};
        self.steps.iter().any(|step| {
            matches!(
                step.instruction,
                Instruction::Do {
                    order: Order::AskAt { .. }
                        | Order::Plain(Request { .. } | RequestAt { .. } | Load { clients: 1.., .. }),
                    ..
                }
            )
        })
    }

    /// Whether one of its steps reads the record of events.
    #[must_use]
    pub fn reads_events(&self) -> bool {
        let reads = |condition: &Condition| {
            let is_told =
                |part: &&Condition| part.is_about_request() || matches!(part, Condition::Client { .. });
            condition.parts().iter().any(is_told)
        };
        self.steps.iter().any(|step| match &step.instruction {
            Instruction::Until { condition, .. }
            | Instruction::Expect(condition)
            | Instruction::ExpectFor { condition, .. }
            | Instruction::ExpectNever { condition, .. }
            | Instruction::Measure { until: Some(condition), .. } => reads(condition),
            Instruction::Do { order: Order::Demote { .. }, .. } | Instruction::Ask(_) => true,
            _ => false,
        })
    }
}

impl<'a> Player<'a> {
    /// Plays without a record of events, which is faster. Call this before the first step.
    #[must_use]
    pub fn without_record(self) -> Self {
        Self { world: self.world.without_record(), ..self }
    }

    /// What the figures of an experiment depend on. This plays up to its line `measure`.
    #[must_use]
    pub fn simulated(mut self) -> String {
        while self.window.is_none() && self.step() {}
        simulated(&self.world, self.scenario.has_clients())
    }

    /// The commands that have been given so far.
    #[must_use]
    pub fn commands(&self) -> &[TimedCommand] {
        &self.run.commands
    }

    pub(super) fn open_window(&mut self, until: Option<&'a Condition>, within_us: u64) {
        const SERVE: &Condition = &Condition::NewClustersServe;
        let from = Moment { at_us: self.world.now_us(), given: self.run.commands.len() };
        let until = until.or_else(|| self.scenario.makes_clusters().then_some(SERVE));
        self.window = Some(Window { from, within_us, until });
    }

    /// Call this after each step and each command.
    #[inline]
    pub(super) fn measure(&mut self) {
        if let Some(meter) = &mut self.meter
            && self.window.is_none_or(|window| self.world.now_us() <= window.closes_us())
        {
            meter.look(&self.world);
            if self.window.is_some() {
                self.silence.look(&self.world, meter.has_leaders());
            }
        }
    }

    /// Plays to the end of the window, and on while something is open.
    pub(super) fn close_window(&mut self) -> Option<Measured> {
        let window = self.window?;
        let is_met = |player: &Self, condition: &Condition| match condition {
            // This is asked after each step, so it should not put a reason into words.
            Condition::NewClustersServe => player.world.new_clusters_serve(),
            _ => player.check(condition).is_ok(),
        };
        let until = match window.until {
            None => Until::NotAsked,
            Some(condition) => match self.pass(window.until_us(), |player| is_met(player, condition)).ok()? {
                true if self.world.now_us() <= window.until_us() => {
                    Until::After { us: self.world.now_us() - window.from.at_us }
                }
                _ => Until::Never,
            },
        };
        self.pass(window.until_us(), |_| false).ok()?;
        let is_open = |meter: &Meter| meter.is_open_before(window.until_us());
        self.pass(window.closes_us(), |player| !player.meter.as_deref().is_some_and(is_open)).ok()?;
        let meter = self.meter.as_ref()?;
        let from_us = window.from.at_us;
        let downtime = meter.whole_downtime(&self.world, from_us, window.until_us(), window.closes_us());
        let figures = Figures { downtime, ..meter.between(from_us, window.until_us()) };
        Some(Measured { from: window.from, figures, until, silent_wait_us: self.silence.longest_us() })
    }
}
