//! Each activity and each editor against each way to lose work: a reload, Back, and the same work in a second tab.
//!
//! The browser tests in `keeping_each.rs` do the same with real storage and a real history. They also have the editors that
//! need files or a caret.

use recraft_protocol::types::NodeId;

use crate::browser::simulated::{self, entry, place};
use crate::keep;
use crate::msg::{Dialog, Msg, SharingMsg};

use super::lab::Lab;

const FIRST_TAB: usize = 0;
const SECOND_TAB: usize = 1;

const SANDBOX: &str = "?preset=five&seed=7";
const TASK: &str = "?lesson=stop-a-cluster";

/// Opens the URL, and does some `work`. `expect` checks that the page has this work. Both get the number of the tab, so that the
/// second tab can do other work than the first one.
fn try_to_lose(url: &str, work: impl Fn(&mut Lab, usize), expect: impl Fn(&mut Lab, usize)) {
    let expect_after = |lab: &mut Lab, what: &str| {
        println!("after {what}");
        expect(lab, FIRST_TAB);
    };
    let mut lab = Lab::open(url);
    work(&mut lab, FIRST_TAB);
    lab.run("reload");
    expect_after(&mut lab, "a reload");
    lab.run("reload reload");
    expect_after(&mut lab, "two reloads");

    lab.give("#logs-cancel");
    lab.open_dialog(Dialog::Course);
    lab.run("#lesson-01-what-consensus-is-for back");
    expect_after(&mut lab, "Back");
    lab.visit_and_return("?preset=seven&seed=9");
    expect_after(&mut lab, "Back from another URL");

    let own_entry = entry();
    let own_url = place();
    let mut other = Lab::in_tab(SECOND_TAB, url);
    work(&mut other, SECOND_TAB);
    other.run("reload");
    println!("in the second tab");
    expect(&mut other, SECOND_TAB);
    other.send(Msg::Leave);
    keep::use_tab(FIRST_TAB);
    simulated::replace_entry(own_entry.as_deref(), &own_url);
    lab.run("reload");
    expect_after(&mut lab, "work in a second tab");
}

/// The first tab crashes n2, and the second one n3.
const fn node_of(tab: usize) -> NodeId {
    NodeId(tab as u32 + 2)
}

fn crash(lab: &mut Lab, tab: usize) {
    lab.run(&format!("{} c", node_of(tab).0));
}

fn expect_crash(lab: &mut Lab, tab: usize) {
    assert!(!lab.session().world().server(node_of(tab)).unwrap().is_up());
}

fn choose(lab: &mut Lab, tab: usize) {
    lab.run(&format!("#choice-{tab}"));
}

fn expect_choice(lab: &mut Lab, tab: usize) {
    assert!(lab.controls()[&format!("choice-{tab}")].is_pressed);
}

fn write_lesson(lab: &mut Lab, tab: usize) {
    lab.open_dialog(Dialog::Writing);
    lab.fill("writing", &format!("recraft scenario 1\nnodes 3\nsay \"Tab {tab}.\"\n"));
}

#[track_caller]
fn expect_value(lab: &Lab, field: &str, text: &str) {
    let value = lab.value(field);
    assert!(value.contains(text), "“{text}” is not in {field}: {value}");
}

#[test]
fn a_free_run() {
    try_to_lose(SANDBOX, crash, expect_crash);
}

#[test]
fn storing_work_replaces_a_new_link_only_after_the_page_has_read_it() {
    let mut lab = Lab::open(SANDBOX);
    simulated::navigate("#no-run");
    crash(&mut lab, FIRST_TAB);
    assert_eq!((entry(), place()), (None, "#no-run".into()));

    lab.send(Msg::Sharing(SharingMsg::Address));
    crash(&mut lab, SECOND_TAB);
    lab.run("reload");
    expect_crash(&mut lab, FIRST_TAB);
    expect_crash(&mut lab, SECOND_TAB);
}

#[test]
fn a_story() {
    try_to_lose("?scenario=figure-8", crash, expect_crash);
}

/// The second tab continues the attempt of the first one.
#[test]
fn a_task() {
    try_to_lose(TASK, crash, |lab, tab| {
        expect_crash(lab, FIRST_TAB);
        expect_crash(lab, tab);
        assert!(lab.controls().contains_key("task"));
    });
}

#[test]
#[ignore = "slow"]
fn an_attempt_at_a_challenge() {
    let attempt = |lab: &mut Lab, tab| lab.run(&format!("#move-{} #move-hint", node_of(tab)));
    try_to_lose("?scenario=watch-a-merge&step=2", attempt, |lab, tab| {
        assert!(lab.controls().contains_key("move-undo") && !lab.text("move-result").is_empty());
        assert!(lab.text("hint").contains("After one crash, a cluster still has two of three."));
        expect_crash(lab, tab);
    });
}

#[test]
fn a_lesson() {
    try_to_lose("?lesson=02-leader-election&step=4", choose, expect_choice);
}

#[test]
fn a_practice_question() {
    try_to_lose("?practice=03-winner-7", choose, expect_choice);
}

#[test]
fn a_question_of_a_quiz() {
    try_to_lose("?practice=2:1,3", choose, expect_choice);
}

#[test]
#[ignore = "slow"]
fn the_verdict_in_a_level() {
    try_to_lose(
        "?lesson=level-5-in-a-split&seed=1",
        |lab, _| lab.run("n 1"),
        |lab, _| {
            lab.assert_says("In ReCraft, you are not elected yet.");
            lab.assert_says("Decide again");
            assert!(lab.controls().contains_key("harm"));
        },
    );
}

#[test]
fn the_name_in_a_hand_in() {
    let type_name = |lab: &mut Lab, _| {
        lab.open_dialog(Dialog::HandIn);
        lab.fill("hand-in-name", "Zoë");
    };
    try_to_lose(TASK, type_name, |lab, _| {
        lab.open_dialog(Dialog::HandIn);
        expect_value(lab, "hand-in-name", "Zoë");
    });
}

#[test]
fn a_written_lesson() {
    try_to_lose(SANDBOX, write_lesson, |lab, tab| {
        lab.open_dialog(Dialog::Writing);
        expect_value(lab, "writing", &format!("Tab {tab}."));
    });
}

#[test]
fn a_written_lesson_on_the_stage() {
    let play = |lab: &mut Lab, tab| {
        write_lesson(lab, tab);
        lab.run("#writing-play");
    };
    try_to_lose(SANDBOX, play, |lab, tab| {
        assert!(lab.controls().contains_key("lesson-edit"));
        assert!(lab.text("lesson-says").contains(&format!("Tab {tab}.")));
    });
}

/// The second tab types over the lecture of the first one.
#[test]
fn a_lecture() {
    let write = |lab: &mut Lab, tab| {
        lab.open_dialog(Dialog::Lecture);
        lab.run("#lecture-as-text");
        lab.fill("lecture-text", &format!("# Tab {tab} has lecture {tab}"));
    };
    try_to_lose(SANDBOX, write, |lab, tab| {
        lab.open_dialog(Dialog::Lecture);
        assert_eq!(lab.text("lecture-title"), format!("Tab {tab} has lecture {tab}"));
    });
}

#[test]
fn typed_logs() {
    let type_logs = |lab: &mut Lab, tab| {
        lab.run("s");
        if tab == SECOND_TAB {
            lab.run("#logs-back");
            expect_value(lab, "logs-text", "5 6 10");
        }
        lab.fill("logs-text", &format!("s1: 5 6 1{tab}\ns2: 5 8"));
        lab.fill("logs-term", "30");
    };
    try_to_lose(SANDBOX, type_logs, |lab, tab| {
        lab.give("#logs-cancel");
        lab.run("s");
        expect_value(lab, "logs-text", &format!("5 6 1{tab}"));
        expect_value(lab, "logs-term", "30");
    });
}

#[test]
fn a_pasted_log_with_its_phrases() {
    let type_phrases = |lab: &mut Lab, tab| {
        lab.open_dialog(Dialog::Trace);
        lab.fill("trace-text", &format!("11:42:24 [broker-{tab}] INFO took the crown of term 2"));
        lab.run("#trace-read");
        lab.fill("trace-phrases", &format!("crown {tab} = leader"));
    };
    try_to_lose(SANDBOX, type_phrases, |lab, tab| {
        lab.send(Msg::Open(None));
        lab.open_dialog(Dialog::Trace);
        expect_value(lab, "trace-text", &format!("broker-{tab}"));
        lab.run("#trace-read");
        expect_value(lab, "trace-phrases", &format!("crown {tab}"));
    });
}
