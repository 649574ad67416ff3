//! Measures the simulator and the history of a run without the page, for `cargo xtask bench`.

use recraft_history::History;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::rng::Rng;
use recraft_sim::world::World;

use super::preset::Preset;

/// How many messages are delivered in each measurement.
pub const DELIVERIES: u64 = 100_000;

const ROUNDS: u32 = 5;
const CLIENTS: u32 = 8;
const PAUSE_US: u64 = 1_000;
const SETTLED_US: u64 = 1_000_000;

/// Delivers [`DELIVERIES`] messages several times, in two worlds in turn. `recraft-sim-bare` has no record
/// and no checks. `recraft-sim-full` has both. `timed` runs the work and stores its duration under the given
/// name.
pub fn simulator(preset: Preset, timed: impl Fn(&str, &mut dyn FnMut())) {
    for round in 0..2 * ROUNDS {
        let world = World::new(preset.run(1).setup);
        let (name, mut world) = match round % 2 {
            0 => ("recraft-sim-bare", world.without_checks().without_record()),
            _ => ("recraft-sim-full", world),
        };
        world.run_until(SETTLED_US);
        // This command never fails.
        let _ = world.command(Command::Load { clients: CLIENTS, pause_us: PAUSE_US });
        let until = world.statistics().deliveries + DELIVERIES;
        timed(name, &mut || while world.statistics().deliveries < until && world.step() {});
    }
}

/// How many events the long run of the history measurement has.
pub const HISTORY_EVENTS: u64 = 1_000_000;

const SEEKS: u64 = 60;

/// Plays a long run under load, with its record, checks and history (`recraft-history`). Then goes to random
/// moments of it, one after the other (`recraft-seek` for each).
pub fn history(preset: Preset, events: u64, timed: impl Fn(&str, &mut dyn FnMut())) {
    let mut run = preset.run(1);
    let command = Command::Load { clients: CLIENTS, pause_us: PAUSE_US };
    run.commands.push(TimedCommand { at_us: SETTLED_US, command });
    let mut history = History::new(run);
    timed("recraft-history", &mut || {
        while history.branch().events() < events {
            history.play_to(history.world().now_us() + SETTLED_US);
        }
    });
    let head_us = history.branch().head().at_us;
    let mut dice = Rng::new(1);
    for _ in 0..SEEKS {
        let to_us = dice.below(head_us);
        timed("recraft-seek", &mut || history.seek_us(to_us));
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;

    use super::*;

    #[test]
    fn the_history_benchmark_plays_once_and_then_seeks() {
        let names = RefCell::new(Vec::new());
        let timed = |name: &str, work: &mut dyn FnMut()| {
            work();
            names.borrow_mut().push(name.to_owned());
        };
        history(Preset::Three, 5_000, timed);
        let names = names.into_inner();
        assert_eq!((names[0].as_str(), names.len()), ("recraft-history", 1 + SEEKS as usize));
        assert!(names[1..].iter().all(|name| name == "recraft-seek"));
    }

    #[test]
    fn both_worlds_are_measured_equally_often() {
        let names = RefCell::new(Vec::new());
        simulator(Preset::Three, |name, _| names.borrow_mut().push(name.to_owned()));
        assert_eq!(names.borrow().len(), 2 * ROUNDS as usize);
        assert_eq!(names.borrow()[..2], ["recraft-sim-bare", "recraft-sim-full"]);
    }
}
