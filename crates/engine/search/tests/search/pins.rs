//! Random faults as pins, and Shorten.

use recraft_history::History;
use recraft_history::edit::Edit;
use recraft_protocol::mistakes::Mistake;
use recraft_search::explore::random_faults;
use recraft_search::explore::shrink::Shortening;
use recraft_sim::command::Command;
use recraft_sim::run::Run;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

const END_US: u64 = 9_000_000;

fn stormy(size: u32, seed: u64, mistakes: &[Mistake]) -> History {
    let mut run = Run::new(Setup::one_cluster(size, seed)).with_chance(recraft_sim::chance::Chance::Keyed);
    run.setup.settings.mistakes = mistakes.iter().copied().collect();
    let mut history = History::with_spacing(run, 50);
    history.play_to(1_000_000);
    let commands = random_faults(history.world(), &["apple".into()], seed);
    history.edit(&Edit::AddAll(commands.clone())).unwrap();
    assert_eq!(history.run().commands, commands);
    history.play_to(END_US);
    history
}

#[test]
fn random_faults_all_work_and_are_repaired_after_five_seconds() {
    for seed in 0..28 {
        let history = stormy(1 + seed as u32 % 7, seed, &[]);
        let editor = history.editor().unwrap();
        assert!(!editor.pins().is_empty());
        for pin in editor.pins() {
            assert!(pin.works() && (1_000_000..=6_000_000).contains(&pin.at_us), "{pin:?}");
            assert!(!matches!(pin.command, Command::Restart { .. }) || pin.fault().is_some(), "{pin:?}");
        }
        let world = history.world();
        assert!(world.partition().is_none() && world.active_nodes().count() == world.everyone().len());
    }
}

#[test]
fn a_rerun_without_a_pin_is_the_run_in_which_it_is_switched_off() {
    for seed in 0..5 {
        let mut history = stormy(5, seed, &[]);
        // This leaves a pin that is off, and often a hollow one.
        history.edit(&Edit::Switch { pin: history.editor().unwrap().pins()[0].id, on: false }).unwrap();
        let editor = history.editor().unwrap();
        for pin in editor.pins() {
            let mut rerun = editor.rerun(&[pin.id], END_US);
            while rerun.step(END_US).is_some() {}
            let edited = editor.preview_at(&Edit::Switch { pin: pin.id, on: false }, END_US).unwrap();
            assert_eq!(rerun.world().state_hash(), edited.world.state_hash(), "seed {seed}, {pin:?}");
        }
    }
}

#[test]
fn a_shortened_run_fails_the_same_check_and_needs_each_of_its_pins() {
    for seed in 0..6 {
        let mut history = stormy(5, seed, &[Mistake::VoteForStaleLog]);
        let first =
            history.world().checks().first_violation().expect("a storm that shows the mistake").clone();
        let mut shortening = Shortening::new(history.editor().unwrap(), first.at_us);
        let result = std::iter::repeat_with(|| shortening.advance()).flatten().next().unwrap();
        assert!(!result.removed.is_empty());
        let pins = history.edit(&Edit::Remove(result.removed)).unwrap();
        let failure = |world: &World| world.checks().first_violation().map(|it| (it.property, it.at_us));
        assert_eq!(failure(&history.run().play(END_US)), Some((first.property, result.violation_us)));
        for pin in pins {
            let without = history
                .editor()
                .unwrap()
                .preview_at(&Edit::Switch { pin: pin.id, on: false }, result.violation_us + 1_000_000)
                .unwrap();
            assert!(
                failure(&without.world).is_none_or(|(property, _)| property != first.property),
                "seed {seed}, {pin:?}"
            );
        }
    }
}
