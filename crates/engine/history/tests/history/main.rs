//! Tests of the history. After every jump, it must show the same as a run that was played without jumps.

mod branches;
mod decisions;
mod downtime;
mod edits;
mod later;
mod measurement;
mod saved;
mod search;
mod seek;
mod tracks;

use recraft_history::undo::{Direction, UndoStack};
use recraft_history::{History, Moment};
use recraft_search::explore::{explore, seed_of};
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::figure_3_script;
use recraft_sim::run::Run;
use recraft_sim::world::World;

/// Random runs with all faults and reconfigurations, and the length of each run.
fn random_runs(count: u64) -> impl Iterator<Item = (Run, u64)> {
    (0..count).map(|nth| {
        let outcome = explore(seed_of(11, nth));
        (outcome.run, outcome.world.now_us())
    })
}

/// The history of a run, played up to `until_us`.
fn played(run: &Run, until_us: u64) -> History {
    let mut history = History::with_spacing(run.clone(), 512);
    history.play_to(until_us);
    history
}

/// The run of Figure 3 with clients, changed settings and a time in which the world is held.
fn scenario() -> Run {
    let mut run = figure_3_script(3);
    let at = |at_us, command| TimedCommand { at_us, command };
    let mut settings = run.setup.settings;
    settings.timing.heartbeat_us /= 2;
    run.commands.extend([
        at(1_500_000, Command::Load { clients: 3, pause_us: 20_000 }),
        at(3_000_000, Command::SetSettings { settings }),
        at(4_000_000, Command::Hold),
        at(4_200_000, Command::Release),
    ]);
    run.commands.sort_by_key(|timed| timed.at_us);
    run
}

/// The world at a moment, played without jumps.
fn world_without_jumps(run: &Run, to: Moment) -> World {
    let mut world = World::new(run.setup.clone());
    for timed in run.commands.iter().take(to.given).filter(|timed| timed.at_us <= to.at_us) {
        world.run_until(timed.at_us);
        let _ = world.command(timed.command.clone());
    }
    world.run_until(to.at_us);
    world
}

/// Checks that the world of the history is the same as a world that was played without jumps.
fn assert_same(history: &History, run: &Run) {
    let (expected, world) = (world_without_jumps(run, history.moment()), history.world());
    let moment = history.moment();
    assert_eq!(expected.full_hash(), world.full_hash(), "{moment:?}");
    assert_eq!((expected.now_us(), expected.last_seq()), (world.now_us(), world.last_seq()));
    assert_eq!(expected.statistics(), world.statistics());
    let recorded = world.events().count();
    assert!(recorded as u64 >= world.last_seq().min(recraft_history::WINDOW), "{recorded}");
    let both = recorded.min(expected.events().count());
    assert!(expected.events().rev().take(both).eq(world.events().rev().take(both)));
    assert!(expected.checks().violations().eq(world.checks().violations()));
    assert!(expected.checks().must_hold().eq(world.checks().must_hold()));
}

/// Presses Undo or Redo. Returns whether there was a change.
fn step(stack: &mut UndoStack, direction: Direction, history: &mut History) -> bool {
    let Some(mut revision) = stack.revise(direction, history).unwrap() else { return false };
    while !revision.go_on(u64::MAX).unwrap() {}
    *history = revision.finish();
    stack.step(direction, &mut Vec::new());
    true
}

/// Takes the latest command or edit back.
fn undo(history: &mut History) -> bool {
    step(&mut UndoStack::infer(history, 0), Direction::Undo, history)
}
