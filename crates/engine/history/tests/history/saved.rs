//! A restored history has the same branches, and behaves the same from then on.

use recraft_history::edit::{Edit, PinId};
use recraft_history::undo::UndoStack;
use recraft_history::{BranchId, History, Moment, Restoring, SavedHistory};
use recraft_protocol::types::NodeId;
use recraft_sim::codec;
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;

use super::{assert_same, played, scenario, undo};

/// One ordinary action on the history.
fn act(history: &mut History, rng: &mut Rng) {
    let node = NodeId(1 + rng.below(9) as u32);
    let ids: Vec<BranchId> = history.branches().map(recraft_history::Branch::id).collect();
    let id = ids[rng.below(ids.len() as u64) as usize];
    match rng.below(14) {
        0..=2 => history.play_to(history.moment().at_us + rng.below(600_000)),
        3 | 4 => history.seek_us(rng.below(history.branch().head().at_us + 1)),
        5 | 6 => _ = history.act(Command::Crash { node }),
        7 => _ = history.act(Command::Timeout { node }),
        8 | 9 => _ = undo(history),
        10 => _ = history.switch(id),
        11 => history.rename(id, "año <b>1</b>"),
        12 => _ = history.edit(&Edit::Switch { pin: PinId(0), on: false }),
        _ => _ = history.remove(id),
    }
}

fn restored(history: &History) -> History {
    let saved: SavedHistory = codec::read(&codec::write(&history.save())).expect("what was written is read");
    let mut restoring = Restoring::new(saved, None);
    while !restoring.go_on(300) {}
    restoring.finish()
}

#[test]
#[ignore = "slow"]
fn a_restored_history_is_the_same_after_any_actions() {
    let mut branches = 0;
    for seed in 0..12 {
        let (mut history, mut rng) = (played(&scenario(), 1_000_000), Rng::new(seed));
        (0..50).for_each(|_| act(&mut history, &mut rng));
        let mut again = restored(&history);
        assert_eq!(again.save(), history.save(), "seed {seed}");
        assert_eq!(again.world().full_hash(), history.world().full_hash(), "seed {seed}");
        assert_eq!(again.last_command(), history.last_command());
        assert_eq!(UndoStack::infer(&again, 0), UndoStack::infer(&history, 0), "seed {seed}");
        assert!(again.kept() <= history.kept(), "the branches share their past");
        for branch in history.branches() {
            let same = again.get(branch.id()).expect("it is there");
            assert_eq!((same.head(), same.events()), (branch.head(), branch.events()), "seed {seed}");
            again.switch(branch.id());
            for moment in [branch.head(), Moment::after(branch.head().at_us / 2)] {
                again.seek(moment);
                assert_same(&again, &again.run());
            }
            branches += 1;
        }
    }
    assert!(branches > 36, "{branches}");
}

#[test]
fn a_long_history_is_restored_in_pieces() {
    let mut restoring = Restoring::new(played(&scenario(), 3_000_000).save(), None);
    let mut percents = Vec::new();
    while !restoring.go_on(300) {
        percents.push(restoring.percent());
    }
    assert!(percents.len() > 3 && percents.is_sorted() && restoring.percent() == 100, "{percents:?}");
}

#[test]
fn a_changed_code_is_refused_or_gives_a_history_that_works() {
    let mut history = played(&recraft_sim::presets::Preset::Three.run(1), 400_000);
    history.act(Command::Crash { node: NodeId(1) }).unwrap();
    history.seek_us(200_000);
    history.act(Command::Crash { node: NodeId(2) }).unwrap();
    assert!(undo(&mut history));
    let good = codec::write(&history.save());
    let setup = codec::write(&history.run().setup).len();
    let mut refused = 0;
    for (place, byte) in (setup..good.len()).flat_map(|place| [0, 1, 2, 3, 127].map(|byte| (place, byte))) {
        let mut changed = good.clone();
        changed[place] = byte;
        let Ok(saved) = codec::read::<SavedHistory>(&changed) else {
            refused += 1;
            continue;
        };
        let mut again = Restoring::new(saved, None).finish();
        undo(&mut again);
        assert_same(&again, &again.run());
    }
    assert!(refused > 50, "{refused}");
}
