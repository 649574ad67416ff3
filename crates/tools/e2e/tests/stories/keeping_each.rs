//! Each activity and each editor against each way to lose work: a reload, a second one, Back, and the same work in a second tab.
//!
//! Each test has two functions. One does some work, and the other one waits until the page shows it. Both get a
//! number, so that the second tab can do other work than the first one.
//!
//! The soak tests here have a native twin in `src/app/tests/keeping.rs`.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

use crate::keeping::{LESSON, crash, go, open_lesson, reload, wait_until};
use crate::lessons::choose;
use crate::outage::{choose_logs, open_logs};

type Step = fn(&Page, u32) -> Outcome;

const FIRST_TAB: u32 = 1;
const SECOND_TAB: u32 = 2;

fn try_to_lose(work: Step, expect: Step) {
    in_each_browser(|page| {
        let expect_after =
            |what: &str| expect(page, FIRST_TAB).map_err(|failure| failure.at(format!("after {what}")));
        work(page, FIRST_TAB)?;
        reload(page)?;
        expect_after("a reload")?;
        reload(page)?;
        reload(page)?;
        expect_after("two reloads")?;

        close_all(page)?;
        open_lesson(page, "01-what-consensus-is-for")?;
        go(page, -1)?;
        wait_until(page, "!location.search.includes('what-consensus')")?;
        expect_after("Back")?;
        page.open("preset=seven&seed=9")?;
        go(page, -1)?;
        wait_until(
            page,
            "!location.search.includes('seven') && document.documentElement.dataset.ready === 'true'",
        )?;
        expect_after("Back from another address")?;

        page.in_other_tab(|other| {
            work(other, SECOND_TAB)?;
            reload(other)?;
            expect(other, SECOND_TAB)
        })?;
        reload(page)?;
        expect_after("work in a second tab")
    });
}

#[test]
fn a_free_run_is_never_lost() {
    try_to_lose(|page, tab| crash_in(page, "preset=five&seed=7", "#outline-n1", tab), expect_crash);
}

#[test]
#[ignore = "soak"]
fn a_story_is_never_lost() {
    try_to_lose(|page, tab| crash_in(page, "scenario=figure-8", "#lesson", tab), expect_crash);
}

#[test]
#[ignore = "soak"]
fn a_task_is_never_lost() {
    try_to_lose(attempt_task, expect_attempt);
}

#[test]
#[ignore = "soak"]
fn an_attempt_at_a_challenge_is_never_lost() {
    try_to_lose(attempt_challenge, expect_challenge);
}

#[test]
#[ignore = "soak"]
fn a_lesson_is_never_lost() {
    try_to_lose(choose_in_lesson, expect_choice);
}

#[test]
#[ignore = "soak"]
fn a_practice_question_is_never_lost() {
    try_to_lose(|page, tab| choose_in(page, "practice=03-winner-7", tab), expect_choice);
}

#[test]
#[ignore = "soak"]
fn a_question_of_a_quiz_is_never_lost() {
    try_to_lose(|page, tab| choose_in(page, "practice=2:1,3", tab), expect_choice);
}

#[test]
#[ignore = "soak"]
fn the_verdict_in_a_level_is_never_lost() {
    try_to_lose(answer_wrongly, expect_verdict);
}

#[test]
#[ignore = "soak"]
fn the_name_in_a_hand_in_is_never_lost() {
    try_to_lose(type_name, expect_name);
}

#[test]
#[ignore = "soak"]
fn a_written_lesson_is_never_lost() {
    try_to_lose(write_lesson, expect_lesson);
}

#[test]
#[ignore = "soak"]
fn a_written_lesson_on_the_stage_is_never_lost() {
    try_to_lose(play_lesson, expect_played_lesson);
}

#[test]
fn a_rule_is_never_lost() {
    try_to_lose(write_rule, expect_rule);
}

#[test]
#[ignore = "soak"]
fn a_lecture_is_never_lost() {
    try_to_lose(write_lecture, expect_lecture);
}

#[test]
#[ignore = "soak"]
fn typed_logs_are_never_lost() {
    try_to_lose(type_logs, expect_logs);
}

#[test]
fn an_experiment_that_was_not_played_yet_is_never_lost() {
    try_to_lose(type_experiment, expect_experiment);
}

#[test]
fn the_experiment_of_an_outage_is_never_lost() {
    try_to_lose(change_outage, expect_outage);
}

#[test]
fn a_log_with_its_timers_is_never_lost() {
    try_to_lose(type_timers, expect_timers);
}

#[test]
#[ignore = "soak"]
fn a_pasted_log_with_its_phrases_is_never_lost() {
    try_to_lose(type_phrases, expect_phrases);
}

/// Closes the dialog or the editor of logs, if one is open.
fn close_all(page: &Page) -> Outcome {
    page.wait_for_rest()?;
    for close in page.all("#sheet-close, #logs-cancel")? {
        close.click()?;
    }
    wait_until(page, "!document.querySelector('#sheet-close, #logs-cancel')")
}

fn wait_for_value(page: &Page, field: &str, text: &str) -> Outcome {
    page.wait_until(&format!("“{text}” in {field}"), || Ok(page.find(field)?.value()?.contains(text)))
}

fn crash_in(page: &Page, query: &str, is_open: &str, tab: u32) -> Outcome {
    page.open(query)?;
    page.find(is_open)?;
    crash(page, tab + 1)
}

fn expect_crash(page: &Page, tab: u32) -> Outcome {
    page.find(&format!("#outline-n{}[data-role=down]", tab + 1)).map(drop)
}

/// The second tab goes on with the attempt of the first one.
fn attempt_task(page: &Page, tab: u32) -> Outcome {
    crash_in(page, "lesson=stop-a-cluster", "#task", tab)
}

fn expect_attempt(page: &Page, tab: u32) -> Outcome {
    page.find(&format!("#task[data-used='{tab}']"))?;
    expect_crash(page, tab)
}

fn attempt_challenge(page: &Page, tab: u32) -> Outcome {
    page.open("scenario=watch-a-merge&step=2")?;
    page.find(&format!("#move-n{}", tab + 1))?.click()?;
    page.find("#move-result > *")?;
    page.find("#move-hint")?.click()?;
    page.find("#hint").map(drop)
}

fn expect_challenge(page: &Page, tab: u32) -> Outcome {
    page.find("#move-undo")?;
    page.find("#move-result > *")?;
    page.wait_for_text("After one crash, a cluster still has two of three.")?;
    expect_crash(page, tab)
}

fn choose_in(page: &Page, query: &str, tab: u32) -> Outcome {
    page.open(query)?;
    choose(page, tab as usize - 1)
}

fn choose_in_lesson(page: &Page, tab: u32) -> Outcome {
    choose_in(page, &format!("lesson={LESSON}&step=4"), tab)
}

fn expect_choice(page: &Page, tab: u32) -> Outcome {
    page.find(&format!("[data-choice='{}'][aria-pressed=true]", tab - 1)).map(drop)
}

fn answer_wrongly(page: &Page, tab: u32) -> Outcome {
    page.open_as_is("lesson=level-5-in-a-split&seed=1")?;
    page.find("#lesson[data-place='0']")?;
    page.press("n")?;
    page.find("#you[data-shows=turn]")?;
    page.press("1")?;
    expect_verdict(page, tab)
}

fn expect_verdict(page: &Page, _: u32) -> Outcome {
    page.wait_for_text("In ReCraft, you are not elected yet.")?;
    page.find("#harm")?;
    page.by_role("button", "Decide again").map(drop)
}

fn type_name(page: &Page, _: u32) -> Outcome {
    page.open("lesson=stop-a-cluster")?;
    page.open_tool("Hand in your work")?;
    page.find("#hand-in-name")?.fill("Zoë")
}

fn expect_name(page: &Page, _: u32) -> Outcome {
    page.open_tool("Hand in your work")?;
    wait_for_value(page, "#hand-in-name", "Zoë")?;
    close_all(page)
}

fn write_lesson(page: &Page, tab: u32) -> Outcome {
    page.open("preset=three&seed=1")?;
    page.open_tool("Write a lesson")?;
    page.find("#writing")?.fill(&format!("recraft scenario 1\nnodes 3\nsay \"Tab {tab}.\"\n"))
}

fn expect_lesson(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.open_tool("Write a lesson")?;
    wait_for_value(page, "#writing", &format!("Tab {tab}."))
}

fn play_lesson(page: &Page, tab: u32) -> Outcome {
    write_lesson(page, tab)?;
    // On a busy machine, the editor can still show the error of a half-typed line.
    page.wait_until("a text that can be played", || page.find("#writing-play")?.is_enabled())?;
    page.find("#writing-play")?.click()?;
    expect_played_lesson(page, tab)
}

fn expect_played_lesson(page: &Page, tab: u32) -> Outcome {
    page.find("#lesson-edit")?;
    page.wait_for_text(&format!("Tab {tab}."))
}

fn write_rule(page: &Page, tab: u32) -> Outcome {
    page.open("preset=three&seed=1")?;
    page.edit_line("one-vote")?.fill(&format!("// Tab {tab}."))
}

fn expect_rule(page: &Page, tab: u32) -> Outcome {
    page.edit_line("one-vote")?;
    wait_for_value(page, "#rule-code", &format!("Tab {tab}."))
}

fn write_lecture(page: &Page, tab: u32) -> Outcome {
    page.open_as_is("preset=five&seed=1&panels=0")?;
    // The second tab types over the lecture of the first one.
    crate::lecture::write(page, &format!("# Tab {tab} has lecture {tab}"))
}

fn expect_lecture(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.open_tool("Lecture")?;
    page.wait_until("the lecture of this tab", || {
        Ok(page.find("#lecture-title")?.text()? == format!("Tab {tab} has lecture {tab}"))
    })
}

fn type_logs(page: &Page, tab: u32) -> Outcome {
    page.open_as_is("preset=five&seed=1&panels=0")?;
    page.press("s")?;
    if tab == SECOND_TAB {
        page.find("#logs-back")?.click()?;
        wait_for_value(page, "#logs-text", "5 6 1")?;
    }
    page.find("#logs-text")?.fill(&format!("s1: 5 6 {tab}0\ns2: 5 8"))?;
    page.find("#logs-term")?.fill("30")?;
    page.press(key::TAB)
}

fn expect_logs(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.press("s")?;
    wait_for_value(page, "#logs-text", &format!("5 6 {tab}0"))?;
    wait_for_value(page, "#logs-term", "30")
}

fn type_experiment(page: &Page, tab: u32) -> Outcome {
    page.open("preset=three&seed=3")?;
    page.open_tool("What if?")?;
    page.find("#what-if-seeds")?.choose("20 runs")?;
    page.wait_for_text("20 of 20 runs")?;
    page.find("#what-if-edit")?.click()?;
    let field = page.find("#what-if-text")?;
    field.fill(&format!("{}# Tab {tab}.", field.value()?))
}

fn expect_experiment(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.open_tool("What if?")?;
    page.find("#what-if-edit")?.click()?;
    wait_for_value(page, "#what-if-text", &format!("Tab {tab}."))?;
    page.find("#what-if-undo:enabled").map(drop)
}

fn change_outage(page: &Page, tab: u32) -> Outcome {
    open_logs(page, "etcd-3", ["m1", "m2", "m3"])?;
    page.find("#outage-names")?.click()?;
    page.find("#outage-play")?.click()?;
    page.find("#what-if-seeds")?.choose("20 runs")?;
    page.wait_for_text("20 of 20 runs")?;
    page.find("input[aria-label='n1 is']")?.fill(&format!("tab-{tab}"))?;
    page.press(key::ENTER)?;
    page.find(&format!("input[title='tab-{tab}']")).map(drop)
}

fn expect_outage(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.open_tool("What if?")?;
    page.wait_for_text("your outage: 7,046 ms")?;
    wait_for_value(page, "input[aria-label='n1 is']", &format!("tab-{tab}"))
}

fn type_timers(page: &Page, tab: u32) -> Outcome {
    open_logs(page, "nats-debug", ["n1", "n2", "n3"])?;
    page.find("#outage-play")?.click()?;
    page.find("#outage-heartbeat")?.fill(&format!("{tab}23ms"))
}

/// Back can also find the log itself.
fn expect_timers(page: &Page, tab: u32) -> Outcome {
    if page.find("#trace-again, #outage")?.text()?.contains("Open this log again: n1.log") {
        choose_logs(page, "nats-debug", ["n1", "n2", "n3"])?;
    }
    for play in page.all("#outage-play")? {
        play.click()?;
    }
    wait_for_value(page, "#outage-heartbeat", &format!("{tab}23ms"))
}

fn type_phrases(page: &Page, tab: u32) -> Outcome {
    page.open_as_is("preset=five&panels=0")?;
    page.open_tool("Open a Raft log")?;
    page.find("#trace-text")?.fill(&format!("11:42:24 [broker-{tab}] INFO took the crown of term 2"))?;
    page.find("#trace-read")?.click()?;
    page.find("#trace-phrases")?.fill(&format!("crown {tab} = leader"))
}

fn expect_phrases(page: &Page, tab: u32) -> Outcome {
    close_all(page)?;
    page.open_tool("Open a Raft log")?;
    wait_for_value(page, "#trace-text", &format!("broker-{tab}"))?;
    page.find("#trace-read")?.click()?;
    wait_for_value(page, "#trace-phrases", &format!("crown {tab}"))
}
