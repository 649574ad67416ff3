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

impl Meter {
    /// Plays a run up to this time, and measures it.
    #[must_use]
    pub fn of(run: &Run, until_us: u64) -> Self {
        let (mut world, mut meter) =
            (World::new(run.setup.clone()).without_checks().without_record(), Self::default());
        let commands = run.commands.iter().filter(|timed| timed.at_us <= until_us);
        for (at_us, command) in
            commands.map(|timed| (timed.at_us, Some(&timed.command))).chain([(until_us, None)])
        {
            while world.next_event_us().is_some_and(|due_us| due_us <= at_us) {
                world.step();
                meter.look(&world);
            }
            world.run_until(at_us);
            // A command that fails changes nothing.
            command.into_iter().for_each(|command| _ = world.command(command.clone()));
            meter.look(&world);
        }
        meter
    }

    /// The figures after each of the last faults among these commands of the measured run, at most `most` of them.
    pub fn after_faults<'a>(
        &self,
        commands: impl Iterator<Item = &'a TimedCommand>,
        most: usize,
    ) -> Vec<AfterFault> {
        let mut faults: Vec<(u64, Vec<usize>)> = Vec::new();
        for (place, timed) in commands.enumerate() {
            match faults.last_mut() {
                _ if !timed.command.disturbs() || timed.at_us >= self.now_us() => {}
                Some((at_us, places)) if *at_us == timed.at_us => places.push(place),
                _ => faults.push((timed.at_us, vec![place])),
            }
        }
        let after = |nth: usize| {
            let until_us = faults.get(nth + 1).map_or(self.now_us(), |next| next.0);
            AfterFault { commands: faults[nth].1.clone(), figures: self.so_far(faults[nth].0, until_us) }
        };
        (faults.len().saturating_sub(most)..faults.len()).map(after).collect()
    }
}
