//! Random edits of random runs, and how they are saved.

use recraft_history::edit::{Edit, EditError, Editor, Pin, PinId};
use recraft_history::undo::{Direction, UndoStack};
use recraft_history::{History, Restoring};
use recraft_protocol::types::NodeId;
use recraft_scenario::{parse, play, write};
use recraft_search::explore::{Campaign, Knobs};
use recraft_share::file::{self, RunFile};
use recraft_share::origin::Origin;
use recraft_share::{Shared, stored};
use recraft_sim::chance::Chance;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::presets::Preset;
use recraft_sim::rng::Rng;
use recraft_soak as soak;

const END_US: u64 = 5_000_000;

/// Calls `test` with runs that have all kinds of commands. Half of them have keyed chance, and some have a manager.
fn for_random_runs(test: impl Fn(History, &mut Rng)) {
    let runs = soak::size(10, 30);
    for nth in 0..runs {
        println!("run {nth}");
        let mut knobs = if nth % 5 == 4 { Knobs::of_baseline() } else { Knobs::default() };
        knobs.chance = Chance::ALL[nth as usize % 2];
        let mut run = Campaign { knobs, ..Campaign::new(soak::seed(21), runs) }.explore(nth).run;
        run.commands.retain(|timed| timed.at_us <= END_US);
        let mut rng = Rng::new(nth);
        let mut history = History::with_spacing(run, 512);
        history.play_to(rng.below(END_US));
        history.seek_us(rng.below(END_US));
        test(history, &mut rng);
    }
}

/// An edit that is possible, and its reverse.
fn random_edit(editor: &Editor, rng: &mut Rng) -> [Edit; 2] {
    loop {
        let pin = rng.pick(editor.pins()).expect("the run has commands");
        // Commands with the same time must keep their order.
        let at_us = if rng.percent(30) { rng.pick(editor.pins()).unwrap().at_us } else { rng.below(END_US) };
        let edits = match rng.below(4) {
            0 => [!pin.is_on, pin.is_on].map(|on| Edit::Switch { pin: pin.id, on }),
            1 => {
                let add = Edit::Add(TimedCommand { at_us, command: pin.command.clone() });
                let pin = editor.edited_pin(&add);
                [add, Edit::Switch { pin, on: false }]
            }
            _ => {
                let node = pin.node().map(|_| NodeId(rng.between(1, 5) as u32));
                [
                    Edit::Move { pin: pin.id, at_us, node },
                    Edit::Move { pin: pin.id, at_us: pin.at_us, node: pin.node() },
                ]
            }
        };
        if !matches!(
            editor.preview_at(&edits[0], 0),
            Err(EditError::TiedToMessage | EditError::TimeOutOfRange)
        ) {
            return edits;
        }
    }
}

fn reloaded(history: &History) -> History {
    Restoring::new(stored::read(&stored::write(history).unwrap()).unwrap(), None).finish()
}

fn hash_at_end(history: &History) -> u64 {
    let mut history = history.clone();
    history.play_to(2 * END_US);
    history.world().state_hash()
}

fn assert_each_is_explained(pins: &[Pin]) {
    for pin in pins {
        assert!(pin.is_in_run || !pin.is_on || pin.misfit.is_some(), "{pin:?}");
    }
}

#[test]
#[ignore = "slow"]
fn edits_and_their_reverses_give_the_same_run_even_after_a_reload() {
    for_random_runs(|mut history, rng| {
        let mut way_back = Vec::new();
        for _ in 0..4 {
            let editor = history.editor().unwrap();
            let [edit, reverse] = random_edit(&editor, rng);
            way_back.push((reverse, history.run(), hash_at_end(&history)));
            let pins = history.edit(&edit).unwrap();
            assert_eq!(pins.len(), editor.pins().len() + usize::from(matches!(edit, Edit::Add(_))));
            assert_each_is_explained(&pins);
        }
        history = reloaded(&history);
        while let Some((reverse, run, hash)) = way_back.pop() {
            history.edit(&reverse).unwrap();
            assert_eq!(history.run(), run, "{reverse:?}");
            assert_eq!(hash_at_end(&history), hash);
        }
    });
}

#[test]
#[ignore = "slow"]
fn a_preview_equals_the_applied_edit() {
    for_random_runs(|mut history, rng| {
        for _ in 0..4 {
            let editor = history.editor().unwrap();
            let [edit, _] = random_edit(&editor, rng);
            let at_cursor = editor.preview_at(&edit, history.moment().at_us).unwrap();
            let preview = editor.preview(&edit).unwrap();
            let pins = history.edit(&edit).unwrap();
            assert_eq!(history.world().full_hash(), at_cursor.world.full_hash(), "{edit:?}");
            assert_eq!(history.editor().unwrap().pins(), pins);
            assert!(pins.starts_with(&preview.pins));
            let applied = history.run().play(preview.world.now_us());
            assert_eq!(applied.full_hash(), preview.world.full_hash(), "{edit:?}");
            assert_eq!(applied.events().next_back(), preview.world.events().next_back());
        }
    });
}

#[test]
#[ignore = "slow"]
fn an_edited_run_replays_from_a_link_a_file_and_a_scenario() {
    for_random_runs(|mut history, rng| {
        for _ in 0..4 {
            let [edit, _] = random_edit(&history.editor().unwrap(), rng);
            history.edit(&edit).unwrap();
        }
        let run = history.run();
        let end_us = run.last_command_us().max(END_US) + 1;
        history.play_to(end_us);
        let hash = history.world().state_hash();

        let link = Shared::new(run.clone(), history.moment(), history.world()).write().unwrap();
        assert_eq!(Shared::read(&link, &[]).unwrap().restoring().finish().world().state_hash(), hash);
        let text = file::write(&RunFile { title: None, run: run.clone(), at: history.moment() });
        assert_eq!(file::read(&text).unwrap().run, run);
        let text = write(&run, end_us);
        let report = play(&parse(&text).unwrap());
        assert!(report.passed(), "{text}");
        assert_eq!(report.world.state_hash(), hash, "{text}");
    });
}

#[test]
#[ignore = "slow"]
fn edits_mix_with_commands_undo_and_time_travel() {
    for_random_runs(|mut history, rng| {
        for _ in 0..20 {
            let editor = history.editor().unwrap();
            let Some(pin) = rng.pick(editor.pins()) else { break };
            match rng.below(8) {
                0 => history.play_to(rng.below(END_US)),
                1 => history.seek_us(pin.at_us),
                2 => _ = history.act(pin.command.clone()),
                3 | 4 => {
                    let stack = UndoStack::infer(&history, 0);
                    let Some(mut revision) = stack.revise(Direction::Undo, &history).unwrap() else {
                        continue;
                    };
                    while !revision.go_on(50).unwrap() {}
                    history = revision.finish();
                }
                5 => {
                    let mut revision = history.revise(&random_edit(&editor, rng)[0], true, None).unwrap();
                    while !revision.go_on(50).unwrap() {}
                    history = revision.finish();
                }
                _ => {
                    let before = history.run();
                    let [edit, reverse] = random_edit(&editor, rng);
                    history.edit(&edit).unwrap();
                    let mut reversed = history.clone();
                    reversed.edit(&reverse).unwrap();
                    assert_eq!(reversed.run(), before, "{edit:?}");
                }
            }
            assert_each_is_explained(history.editor().unwrap().pins());
            assert_eq!(history.world().full_hash(), history.run().world_at(history.moment()).full_hash());
        }
        assert_eq!(reloaded(&history).editor().unwrap().pins(), history.editor().unwrap().pins());
    });
}

#[test]
fn a_link_to_a_preset_with_keyed_chance_still_names_the_preset() {
    let history = History::new(Preset::Figure3.run(5).with_chance(Chance::Keyed));
    let link = Shared::new(history.run(), history.moment(), history.world()).write().unwrap();
    let shared = Shared::read(&link, &[]).unwrap();
    assert_eq!(shared.origin, Origin::Preset(Preset::Figure3));
    assert_eq!(shared.run, history.run());
}

/// In this history, n1 times out and its first request is dropped. The timeout is switched off, so the drop is hollow.
#[test]
fn a_stored_hollow_pin_still_finds_its_message() {
    let text = "AWRs2r4BAQEDAQIDAQAAAJBOoJwBAICAgIDAAgbwkwngpxLQhgPwkwkAAUAAAAEAAAAAAAAAAAIBAAAAAAACAAIBAAcBAAIAAQEAAAABAgGAgICAEAAAAAACAAAAAAIBAAAAAAEAAQAHAQGK7pGY3vOlqNkBAAAAAAACAQAA";
    let mut history = Restoring::new(stored::read(text).unwrap(), None).finish();
    assert_eq!(history.run().commands, []);
    history.edit(&Edit::Switch { pin: PinId(0), on: true }).unwrap();
    assert!(matches!(history.run().commands[1].command, Command::Drop { .. }));
}
