//! What the pages of earlier releases have stored opens whole. Each file has the storage of a browser that used such a page.

use recraft_e2e::{Failure, Outcome, Page, in_each_browser, key};
use recraft_protocol::edition::Edition;
use recraft_share::hand_in::{Answer, HandIn, read};
use recraft_sim::setup::UNRECORDED_EDITION_OF_TEXTS;
use serde::Deserialize;

use crate::keeping::{LESSON, go, open_lesson, reload, wait_until};
use crate::lecture::{text_of_lecture, walk_to_the_end};
use crate::what_if::verdict;

/// A task must be on the stage.
fn hand_in_four_works(page: &Page) -> Outcome<HandIn> {
    page.open_tool("Hand in your work")?;
    page.find("#hand-in-everything")?.click()?;
    page.wait_for("all work", || {
        let code = page.find("#hand-in-code")?.value()?;
        match read(&code).remove(0) {
            Ok(hand_in) if hand_in.works.len() == 4 => Ok(Some(hand_in)),
            _ => Ok(None),
        }
    })
}

/// The file has what the page of commit 1012e1e8 stored for a student.
#[test]
fn what_an_earlier_release_has_stored_opens_whole() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.script::<()>(&format!(
            "Object.assign(localStorage, {});",
            include_str!("storage-1012e1e8.json")
        ))?;
        page.open(&format!("lesson={LESSON}"))?;
        page.find("#lesson[data-place='4']")?;
        open_lesson(page, "two-leaders")?;
        page.find("#task[data-used='1']")?;
        open_lesson(page, "stop-a-cluster")?;
        page.find("#task-watch")?;
        let hand_in = hand_in_four_works(page)?;
        let of = |name: &str| hand_in.works.iter().find(|work| work.of == name).expect(name);
        let answer = Answer::Choice { choice: 1, edition: UNRECORDED_EDITION_OF_TEXTS };
        assert_eq!((hand_in.name.as_str(), &of(LESSON).answers[0]), ("Zoë", &answer));
        assert_eq!(of("stop-a-cluster").played.as_ref().map(|played| played.run.commands.len()), Some(3));
        assert_eq!(of("practice-2:1,3").practised[0].answer, Some(0));

        page.open("practice=2:1,3")?;
        page.wait_for_text("Question 2 of 2 in your quiz.")?;
        // An open question hides the rules.
        page.find("#sandbox-button")?.click()?;
        page.edit_line("one-vote")?;
        page.wait_until("the own rule", || Ok(page.find("#rule-code")?.value()?.contains("My own words")))?;
        assert!(page.find_on_map("stop-a-cluster")?.label()?.ends_with("Solved"));
        page.find("#page-teach-button")?.click()?;
        page.find("#write-lesson")?.click()?;
        assert!(page.find("#writing")?.value()?.ends_with("crash n2\n"));
        page.find("#writing-back")?.click()?;
        wait_until(page, "document.querySelector('#writing').value.endsWith('crash n1\\n')")
    });
}

#[derive(Deserialize)]
struct Tab {
    /// The entries of the tab's history.
    entries: Vec<Entry>,
}

#[derive(Deserialize)]
struct Entry {
    /// The time that the earlier page showed there.
    clock: String,
}

/// Gives the tab this storage and the first entries of its history, and reloads it at the last one of them.
fn return_to_tab(page: &Page, file: &str, entries: usize) -> Outcome {
    page.open("preset=three&seed=1")?;
    page.script::<()>(&format!(
        "const {{ local, session, entries }} = {file};
         Object.assign(localStorage, local);
         Object.assign(sessionStorage, session);
         for (const {{ state, place }} of entries.slice(0, {entries})) history.pushState(state, '', location.pathname + place);"
    ))?;
    reload(page)
}

/// In this tab, Zoë has answered a question of a quiz, and one of level 1 wrongly. In a run, she has crashed n3, and changed a
/// rule, two lessons and an experiment. Then she has begun a task, and answered a question of a lesson.
fn expect_all_work(page: &Page, file: &str, edition: Edition) -> Outcome {
    let tab: Tab = serde_json::from_str(file).expect("the entries");
    let expect_clock = |entry: usize| {
        let clock = &tab.entries[entry].clock;
        wait_until(page, &format!("document.querySelector('#clock').textContent === '{clock}'"))
    };
    return_to_tab(page, file, 3)?;
    page.wait_for_text("Correct: 3")?;
    go(page, -1)?;
    page.find("#task[data-used='1']")?;
    expect_clock(1)?;
    let hand_in = hand_in_four_works(page)?;
    let of = |name: &str| hand_in.works.iter().find(|work| work.of == name).expect(name);
    assert_eq!(hand_in.name, "Zoë");
    assert_eq!(of(LESSON).answers[0], Answer::Choice { choice: 1, edition });
    assert_eq!(of("level-1-one-vote").answers[0], Answer::Decided { seed: 7, choice: 0, edition });
    assert_eq!(of("practice-2:1,3").practised[0].answer, Some(0));

    go(page, -1)?;
    page.find("#outline-n3[data-role=down]")?;
    expect_clock(0)?;
    page.edit_line("one-vote")?;
    page.wait_until("the own rule", || Ok(page.find("#rule-code")?.value()?.contains("My own words")))?;
    page.open_tool("Write a lesson")?;
    assert!(page.find("#writing")?.value()?.ends_with("crash n2\n"));
    page.find("#writing-back")?.click()?;
    wait_until(page, "document.querySelector('#writing').value.endsWith('crash n1\\n')")?;
    page.find("#sheet-close")?.click()
}

#[test]
fn a_tab_of_ecf027c4_comes_back_whole() {
    in_each_browser(|page| {
        expect_all_work(page, include_str!("storage-ecf027c4.json"), Edition::RECOVERY)?;
        page.open_tool("What if?")?;
        page.find("#what-if-undo:enabled")?.click()?;
        page.wait_for_text("20 of 20 runs")?;
        page.find("#what-if-edit")?.click()?;
        let text = page.find("#what-if-text")?.value()?;
        assert!(text.contains("edition 3") && text.contains("vary"), "{text}");
        Ok(())
    });
}

#[test]
fn a_tab_of_e0a9fdd6_comes_back_whole() {
    let file = include_str!("storage-e0a9fdd6.json");
    in_each_browser(|page| {
        expect_all_work(page, file, Edition::PATIENCE)?;
        page.open_tool("What if?")?;
        verdict(page, 4)?;
        page.find("#what-if-undo")?.click()?;
        assert!(
            verdict(page, 3)?
                .starts_with("The median is lower for “7 nodes” (48 ms) than for “3 nodes” (52 ms).")
        );

        // At another address, she has opened logs, and the experiment of their outage.
        let of_outage = "Your outage of 1,606 ms is usual for these timers.";
        return_to_tab(page, file, 4)?;
        assert!(verdict(page, 1)?.starts_with(of_outage));
        reload(page)?;
        verdict(page, 1)?;
        page.press(key::ESCAPE)?;
        page.open_tool("What if?")?;
        assert!(verdict(page, 1)?.starts_with(of_outage));
        Ok(())
    });
}

/// Gives the tab both storages and the entry of its history, and reloads it.
fn restore_tab(page: &Page, file: &str) -> Outcome {
    page.open("preset=three&seed=1")?;
    page.script::<()>(&format!(
        "const tab = {file};
         Object.assign(localStorage, tab.localStorage);
         Object.assign(sessionStorage, tab.sessionStorage);
         history.pushState(tab.historyState, '', location.pathname + tab.address);"
    ))?;
    reload(page)
}

/// In this tab, a user has moved a pin, switched another one off, and written a note and two lectures.
#[test]
fn a_tab_of_789764ca_comes_back_whole_and_its_edits_can_be_undone() {
    in_each_browser(|page| {
        restore_tab(page, include_str!("storage-789764ca.json"))?;
        page.wait_for_text("3 branches")?;
        let pear_is_off = || Ok::<_, Failure>(page.find("#pin-2")?.label()?.contains("switched off"));
        assert!(page.find("#note-0")?.label()?.ends_with("is on its way: `put` → 苹果"));
        assert!(pear_is_off()?);
        page.press_holding(key::CONTROL, "z")?;
        page.wait_until("the write to be on", || Ok(!pear_is_off()?))?;
        reload(page)?;
        page.find("#pin-2")?;
        page.press_holding(key::CONTROL, "y")?;
        page.wait_until("the write to be off", pear_is_off)?;
        assert!(text_of_lecture(page)?.contains("Week 9: “splits” & 合并"));
        Ok(())
    });
}

/// In this tab, a student has handed in lesson 2, written a lecture and finished chapter 1. An attempt at a challenge is open.
#[test]
fn a_tab_of_de5d3cd2_comes_back_whole() {
    in_each_browser(|page| {
        restore_tab(page, include_str!("storage-de5d3cd2.json"))?;
        page.find("#lesson[data-place='9'][data-left=false] #move-undo")?;
        page.find("#outline-n2[data-role=down]")?;
        page.find("#outline-n3[data-role=down]")?;
        assert_eq!(text_of_lecture(page)?, include_str!("lecture-de5d3cd2.md"));
        page.find("#sheet-close")?.click()?;
        page.find("#lessons-button")?.click()?;
        page.wait_for_text("1 of 6 chapters done")
    });
}

#[test]
fn a_lecture_of_de5d3cd2_plays_to_its_end() {
    let link = include_str!("lecture-link-de5d3cd2.txt").trim();
    let (_, fragment) = link.split_once('#').expect("a fragment");
    in_each_browser(|page| {
        page.open_as_is(&format!("#{fragment}"))?;
        assert_eq!(walk_to_the_end(page)?, ["text", "stage", "stage", "stage", "stage"]);
        Ok(())
    });
}
