//! What each fault of a run has cost.

use recraft_sim::command::TimedCommand;
use recraft_sim::run::Run;
use recraft_sim::world::World;

use super::{Figures, Meter};

/// The figures from a fault up to the next one, or up to the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AfterFault {
    /// The places of its commands in the run. Commands with the same time are one fault.
    pub commands: Vec<usize>,
    pub figures: Figures,
}

struct Fault {
    at_us: u64,
    commands: Vec<usize>,
}

impl Meter {
    /// Plays a run up to this time, and measures it.
    #[must_use]
    pub fn of(run: &Run, until_us: u64) -> Self {
        let mut world = World::new(run.setup.clone()).without_checks().without_record();
        let mut meter = Self::default();
        for timed in run.commands.iter().filter(|timed| timed.at_us <= until_us) {
            meter.play_command(&mut world, timed);
        }
        meter.play_until(&mut world, until_us);
        meter
    }

    /// The figures after each of the last faults among these commands of the measured run, at most `most` of them.
    pub fn after_faults<'a>(
        &self,
        commands: impl Iterator<Item = &'a TimedCommand>,
        most: usize,
    ) -> Vec<AfterFault> {
        let mut faults: Vec<Fault> = Vec::new();
        for (place, timed) in commands.enumerate() {
            if !timed.command.disturbs() || timed.at_us >= self.now_us() {
                continue;
            }
            match faults.last_mut() {
                Some(fault) if fault.at_us == timed.at_us => fault.commands.push(place),
                _ => faults.push(Fault { at_us: timed.at_us, commands: vec![place] }),
            }
        }
        let after = |nth: usize| {
            let until_us = faults.get(nth + 1).map_or(self.now_us(), |next| next.at_us);
            AfterFault {
                commands: faults[nth].commands.clone(),
                figures: self.so_far(faults[nth].at_us, until_us),
            }
        };
        (faults.len().saturating_sub(most)..faults.len()).map(after).collect()
    }
}
