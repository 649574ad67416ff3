//! The runs that outlast their tab, and reloads that the lab starts itself.

use recraft_protocol::types::NodeId;
use recraft_session::{Action, Preset, TaskStep};
use recraft_sim::command::Command;

use super::lab::Lab;
use crate::activity::Kept;
use crate::browser::simulated::BROWSER;
use crate::keep::{self, RUN_CHARACTERS_MAX, RUNS_MAX};
use crate::msg::{Column, ColumnTab, HandInMsg, Msg, RunOfCase, WhatIfMsg};

const OFFER: &str = "This browser has kept your earlier work in the Sandbox.";
const DAY_US: u64 = 86_400_000_000;

impl Lab {
    fn earlier_runs(&self) -> Vec<&Kept> {
        self.app.page.activities.earlier_runs().collect()
    }

    fn open_earlier_run(&mut self, index: usize) {
        self.send(Msg::GoBack(self.earlier_runs()[index].visit.number));
        self.wait();
    }
}

/// The number of commands in each run that a new tab offers.
fn offered_commands(tab: usize) -> Vec<usize> {
    Lab::in_tab(tab, "").earlier_runs().iter().map(|kept| kept.run.history().run().commands.len()).collect()
}

#[test]
fn the_next_visit_offers_the_run_with_its_notes_its_branches_and_its_undo() {
    let mut lab = Lab::led("five");
    lab.run("2 c Undo 3 c");
    lab.add_note("n3 is down");
    let mut next = Lab::in_tab(1, "");
    assert_eq!(
        (next.notice(), next.text("kept-runs").as_str()),
        ("", "Open your run"),
        "on the first screen"
    );
    next.run("#sandbox-button");
    assert_eq!(next.notice(), OFFER);
    next = Lab::in_tab(2, "");
    assert_eq!(next.notice(), OFFER, "this visit begins in the Sandbox");
    next.run("#kept-runs");
    assert_eq!(next.session().history().save(), lab.session().history().save());
    assert_eq!(next.session().notes(), lab.session().notes());
    next.run("Undo reload Undo");
    assert_eq!((next.notice(), keep::run_keys().len()), ("Undone: crash n3.", 1));
}

#[test]
fn the_ten_latest_runs_are_kept_and_listed() {
    let mut lab = Lab::open("?preset=three");
    for seed in 0..=RUNS_MAX as u64 {
        lab.send(Msg::Start { preset: Preset::Three, seed: Some(seed) });
        lab.run("1 c");
    }
    let mut next = Lab::in_tab(1, "");
    let seeds: Vec<u64> = next.earlier_runs().iter().map(|kept| kept.run.history().setup().seed).collect();
    assert_eq!(seeds, [10, 9, 8, 7, 6, 5, 4, 3, 2, 1]);
    next.run("#kept-runs");
    next.assert_says("Seed 10, 1 command");
}

#[test]
fn long_runs_leave_room_for_other_work() {
    keep::clear();
    let half = "x".repeat(RUN_CHARACTERS_MAX / 2);
    let keys = [(); 3].map(|()| keep::store_run(&half, None).unwrap());
    assert_eq!(keep::store_run(&format!("{half}{half}x"), Some(keys[2])), None);
    assert_eq!(keep::run_keys(), [keys[2], keys[1]]);
}

#[test]
fn two_tabs_that_go_on_from_one_run_keep_both_results() {
    let mut first = Lab::led("five");
    first.run("1 c");
    let mut second = Lab::in_tab(1, "");
    second.open_earlier_run(0);
    second.run("2 c 3 c");
    keep::use_tab(0);
    first.send(Msg::OtherTab);
    assert_eq!(keep::run_keys().len(), 1, "no tab stores because another one has");
    first.send(Msg::Leave);
    assert_eq!(offered_commands(2), [1, 3], "the first tab still has its run on the stage");
    keep::use_tab(0);
    first.run("4 c");
    assert_eq!(offered_commands(3), [2, 3]);
}

#[test]
fn a_run_is_not_kept_unless_the_user_has_changed_it_in_the_sandbox() {
    for (url, inputs) in [
        ("?preset=five&load=2", "n n reload"),
        ("?lesson=stop-a-cluster", "#move-n1"),
        ("?lesson=02-leader-election", "1 c"),
        ("embed?preset=five&controls=all", "1 c"),
    ] {
        Lab::open(url).run(inputs);
        assert_eq!(keep::run_keys(), [], "{url}");
    }
}

#[test]
fn settings_that_a_new_run_takes_over_do_not_make_it_worth_keeping() {
    let mut lab = Lab::led("three");
    let mut settings = *lab.session().world().settings();
    settings.extensions.pre_vote = true;
    lab.command(Command::SetSettings { settings });
    lab.send(Msg::Start { preset: Preset::Five, seed: None });
    lab.run("n reload");
    assert!(lab.session().world().settings().extensions.pre_vote);
    assert_eq!(keep::run_keys().len(), 1);
}

#[test]
fn what_is_left_of_a_task_goes_with_the_tab() {
    for leave in [Msg::Act(Action::Task(TaskStep::Close)), Msg::PlayInSandbox] {
        let mut lab = Lab::open("?lesson=stop-a-cluster");
        lab.run("#move-n1");
        lab.send(leave);
        lab.run("reload 2 c");
        assert!(lab.app.page.is_sandbox() && lab.session().undoable().as_deref() == Some("crash n2"));
        assert_eq!(keep::run_keys(), []);
    }
}

#[test]
fn a_run_of_an_experiment_is_kept_unless_the_experiment_is_about_a_real_outage() {
    for (observed, kept) in [("", 1), ("observed 1s", 0)] {
        // What the stage had before does not matter.
        let mut lab = Lab::open("?lesson=stop-a-cluster");
        lab.send(Msg::Act(Action::Task(TaskStep::Close)));
        let text = format!(
            "recraft scenario 1\nnodes 3\nseeds 2\n{observed}\nmeasure time until c1 has a leader within 3s\n"
        );
        for msg in [WhatIfMsg::Open(text), WhatIfMsg::Watch(RunOfCase { case: 0, nth: 0 })] {
            lab.send(Msg::WhatIf(msg));
            lab.wait();
        }
        lab.run("1 c");
        assert_eq!((&*lab.session().title(), keep::run_keys().len()), ("A run of the experiment", kept));
    }
}

#[test]
fn a_deleted_run_is_gone_from_the_browser_until_undo_brings_it_back() {
    Lab::led("five").run("1 c");
    let mut next = Lab::in_tab(1, "?preset=three");
    next.send(Msg::ShowColumn(Column::Tab(ColumnTab::State)));
    let delete = format!("#delete-run-{}", next.earlier_runs()[0].visit.number);
    next.run(&delete);
    assert_eq!(
        (next.notice(), next.earlier_runs().len(), keep::run_keys().len()),
        ("The run is deleted.", 0, 0)
    );
    next.run("#reversal");
    assert_eq!((next.earlier_runs().len(), keep::run_keys().len()), (1, 1));
    next.command(Command::Crash { node: NodeId(1) });
    next.run(&format!("{delete} Undo"));
    assert_eq!(
        (next.earlier_runs().len(), next.session().run().commands.len()),
        (1, 1),
        "the key does the same"
    );
    next.run(&format!("{delete} reload"));
    assert_eq!(
        (next.earlier_runs().len(), keep::run_keys().len()),
        (0, 1),
        "only the run on the stage is left"
    );
}

#[test]
fn the_next_student_finds_no_runs() {
    let mut lab = Lab::led("five");
    lab.run("1 c");
    Lab::in_tab(1, "").send(Msg::HandIn(HandInMsg::Afresh));
    keep::use_tab(0);
    lab.run("2 c");
    assert_eq!(offered_commands(2), [0; 0]);
}

#[test]
fn the_browser_is_asked_once_to_keep_the_storage_when_someone_returns_to_their_work() {
    let requests_after = |tab, later_us, inputs| {
        BROWSER.with_borrow_mut(|browser| browser.opened_at_us += later_us);
        Lab::in_tab(tab, "?preset=three").run(inputs);
        keep::requests_to_persist()
    };
    assert_eq!(requests_after(0, 0, ""), 0);
    assert_eq!(requests_after(1, DAY_US, "1 c reload"), 0, "the work is new");
    assert_eq!(requests_after(2, 600_000_000, ""), 0, "ten minutes later, it is the same visit");
    assert_eq!(requests_after(3, DAY_US, ""), 1);
    assert_eq!(requests_after(4, DAY_US, ""), 1);
}

#[test]
fn the_language_stays_while_the_run_cannot_be_stored() {
    let mut lab = Lab::led("five");
    keep::make_full(true);
    lab.run("1 c");
    lab.send(Msg::Language("es".into()));
    assert!(lab.notice().starts_with("Changing the language would lose your work"), "{}", lab.notice());
    keep::make_full(false);
    assert_eq!(keep::LANGUAGE.get(), None);
    lab.send(Msg::Language("es".into()));
    assert_eq!(keep::LANGUAGE.get().as_deref(), Some("es"));
}
