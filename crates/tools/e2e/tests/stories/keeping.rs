//! No work gets lost: reloads, the browser's Back and Forward, other tabs, other languages, and storage that fails.

use recraft_e2e::{Outcome, Page, in_each_browser, key};
use recraft_share::hand_in::read;
use recraft_share::{Packing, text};

use crate::lessons::choose;
use crate::practice::answer;

pub(crate) const LESSON: &str = "02-leader-election";

pub(crate) fn wait_until(page: &Page, condition: &str) -> Outcome {
    page.wait_until(condition, || page.script::<bool>(&format!("return {condition};")))
}

/// Runs a script that loads the page again, and waits for the new page.
pub(crate) fn load_again(page: &Page, with: impl FnOnce() -> Outcome) -> Outcome {
    page.script::<()>("window.isOld = true;")?;
    // The page can be gone before the browser has answered.
    _ = with();
    wait_until(page, "!window.isOld && document.documentElement.dataset.ready === 'true'")
}

pub(crate) fn reload(page: &Page) -> Outcome {
    load_again(page, || page.script("location.reload();"))
}

/// Presses Back or Forward. This can load another page, so it happens after the script has ended.
pub(crate) fn go(page: &Page, steps: i32) -> Outcome {
    page.script(&format!("setTimeout(() => history.go({steps}), 50);"))
}

pub(crate) fn crash(page: &Page, node: u32) -> Outcome {
    page.press(&format!("{node}c"))?;
    page.find(&format!("#outline-n{node}[data-role=down]")).map(drop)
}

/// Makes a run in which n3 is down, and n2 on another branch. Returns its time.
fn work(page: &Page) -> Outcome<String> {
    page.open("preset=five&seed=7&speed=1")?;
    page.find("#play")?.click()?;
    page.leader("c1")?;
    page.find("#play")?.click()?;
    page.find("#outline[data-playing=false]")?;
    crash(page, 2)?;
    page.press_holding(key::CONTROL, "z")?;
    crash(page, 3)?;
    page.show("data")?;
    page.press("3")?;
    page.find(".card[data-inspecting=n3]")?;
    page.find("#clock")?.text()
}

fn expect_work(page: &Page, time: &str) -> Outcome {
    expect_run(page, time)?;
    page.find(".card[data-inspecting=n3]")?;
    page.find("[open] > #section-data").map(drop)
}

fn expect_run(page: &Page, time: &str) -> Outcome {
    page.find("#outline-n3[data-role=down]")?;
    page.find("#outline-n2:not([data-role=down])")?;
    assert!(page.find("#branches")?.text()?.contains('2'), "it has both branches");
    assert_eq!(page.find("#clock")?.text()?, time);
    Ok(())
}

pub(crate) fn open_lesson(page: &Page, name: &str) -> Outcome {
    page.find_on_map(name)?.click()?;
    wait_until(page, &format!("location.search === '?lesson={name}'"))
}

#[test]
fn a_run_outlasts_a_reload_another_page_and_another_language() {
    in_each_browser(|page| {
        let time = work(page)?;
        reload(page)?;
        expect_work(page, &time)?;
        // Another address shows what it asks for.
        page.open("preset=three&seed=1&load=2")?;
        assert!(page.all("#outline-n5, [data-role=down]")?.is_empty());
        reload(page)?;
        page.find("#seed")?;
        assert_eq!(
            page.all(".earlier-run")?.len(),
            1,
            "it lists the run before, and a reload makes no other"
        );
        go(page, -1)?;
        page.find("#outline-n5")?;
        expect_work(page, &time)?;
        for language in ["Español", "English"] {
            page.find("#help-button")?.click()?;
            load_again(page, || page.find("#language")?.choose(language))?;
            page.wait_for_text(if language == "English" { "Details" } else { "Detalles" })?;
        }
        expect_work(page, &time)
    });
}

#[test]
fn back_leaves_a_lesson_and_forward_returns_to_it() {
    in_each_browser(|page| {
        let time = work(page)?;
        open_lesson(page, LESSON)?;
        page.press("n")?;
        page.find("#lesson[data-place='1']")?;
        crash(page, 5)?;
        for reloads in [false, true] {
            go(page, -1)?;
            wait_until(page, "!document.querySelector('#lesson') && !document.title.includes('Electing')")?;
            expect_work(page, &time)?;
            if reloads {
                reload(page)?;
            }
            go(page, 1)?;
            page.find("#lesson[data-place='1'][data-left=true]")?;
            page.find("#outline-n5[data-role=down]")?;
        }
        Ok(())
    });
}

#[test]
fn a_link_opens_if_a_dialog_closes_at_the_same_moment() {
    in_each_browser(|page| {
        page.open("preset=three")?;
        page.open_tool("What if?")?;
        page.find("[data-complete=true]")?;
        let code = text::write(Packing::Plain, b"recraft scenario 1\nnodes 3\nsay \"The link is open.\"");
        // The page handles the click before the browser reports the new URL.
        page.script::<()>(&format!(
            "document.querySelector('#sheet-close').click(); location.hash = 'scenario={code}';"
        ))?;
        page.wait_for_text("The link is open.")
    });
}

#[test]
fn this_run_lists_all_earlier_runs() {
    in_each_browser(|page| {
        let time = work(page)?;
        page.press(key::ESCAPE)?;
        page.find("#preset")?.choose("Three nodes")?;
        wait_until(page, "!document.querySelector('#outline-n5')")?;
        crash(page, 1)?;
        page.find("#lessons-button")?.click()?;
        page.find("#practise")?.click()?;
        page.find("#lesson")?;
        page.show("state")?;
        page.unfold("earlier-section")?;
        page.expect_accessible("the earlier runs")?;
        let runs = page.all(".earlier-runs .entry")?;
        let texts: Vec<String> = runs.iter().map(recraft_e2e::Element::text).collect::<Outcome<_>>()?;
        assert!(texts.len() == 2 && texts[1].contains("Five nodes\nSeed 7, 1 command"), "{texts:?}");
        runs[1].click()?;
        expect_run(page, &time)
    });
}

#[test]
fn a_run_outlasts_its_tab_until_it_is_deleted() {
    in_each_browser(|page| {
        page.open_as_is("preset=three")?;
        let time = page.in_other_tab(work)?;
        page.open_as_is("")?;
        page.find("#kept-runs")?;
        page.expect_accessible("the offer of a kept run")?;
        page.find("#kept-runs")?.click()?;
        expect_run(page, &time)?;

        page.open("preset=three")?;
        page.show("state")?;
        page.unfold("earlier-section")?;
        page.find("[id^=delete-run]")?.click()?;
        page.find("#reversal:focus")?;
        wait_until(page, "!Object.keys(localStorage).some((key) => key.startsWith('recraft-run-'))")
    });
}

#[test]
fn two_tabs_keep_two_runs_and_all_work() {
    in_each_browser(|page| {
        let time = work(page)?;
        // This copy of the tab goes its own way, and stores an attempt.
        page.script::<()>("window.other = open('?lesson=stop-a-cluster');")?;
        wait_until(page, "!!other.document.querySelector('#task')")?;
        page.script::<()>(
            "for (const key of '1c') other.document.body.dispatchEvent(new other.KeyboardEvent('keydown', { key, bubbles: true }));",
        )?;
        wait_until(page, "other.document.querySelector('#task').dataset.used === '1'")?;
        page.script::<()>("other.close();")?;
        open_lesson(page, "two-leaders")?;
        page.press("1i")?;
        page.find("#task[data-used='1']")?;
        let stored: String = page.script("return localStorage['recraft-work'];")?;
        let works = read(&stored).remove(0).expect("a hand-in").works;
        assert_eq!(
            works.iter().map(|work| work.of.as_str()).collect::<Vec<_>>(),
            ["stop-a-cluster", "two-leaders"]
        );
        assert!(page.script::<String>("return localStorage['recraft-lessons'];")?.contains("stop-a-cluster"));
        reload(page)?;
        page.find("#task[data-used='1']")?;
        go(page, -1)?;
        expect_work(page, &time)
    });
}

#[test]
fn storage_that_is_damaged_full_or_forbidden_costs_only_the_reload() {
    for spoil in [
        "for (const key of Object.keys(sessionStorage)) sessionStorage[key] = sessionStorage[key].slice(0, -9) + 'x';",
        "sessionStorage.clear(); Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };",
        "Object.defineProperty(window, 'sessionStorage', { get() { throw new DOMException('', 'SecurityError'); } });",
    ] {
        in_each_browser(|page| {
            page.before_documents(&format!("() => {{ {spoil} }}"))?;
            let time = work(page)?;
            open_lesson(page, LESSON)?;
            go(page, -1)?;
            expect_work(page, &time)?;
            reload(page)?;
            page.find("#outline-n3:not([data-role=down])")?;
            assert_eq!(page.find("#seed")?.value()?, "7");
            go(page, 1)?;
            page.find("#lesson").map(drop)
        });
    }
}

/// A script that makes a storage refuse all writes. `is_full` is a JavaScript condition in which `this` is the storage.
fn full_storage_script(is_full: &str) -> String {
    format!(
        "const {{ setItem }} = Storage.prototype;
         Storage.prototype.setItem = function (key, value) {{
             if ({is_full}) throw new DOMException('', 'QuotaExceededError');
             setItem.call(this, key, value);
         }};"
    )
}

#[test]
fn a_full_storage_gives_one_warning() {
    const WARNING: &str = "The storage of your browser is full";
    for storage in ["sessionStorage", "localStorage"] {
        in_each_browser(|page| {
            page.open("lesson=stop-a-cluster")?;
            page.find("#task")?;
            crash(page, 1)?;
            assert!(page.all("#notice")?.is_empty());
            page.script::<()>(&full_storage_script(&format!("this === {storage}")))?;
            crash(page, 2)?;
            page.wait_for_text(WARNING)?;
            crash(page, 3)?;
            assert!(page.all("#notice")?.is_empty());
            Ok(())
        });
    }
}

#[test]
#[ignore = "soak"]
fn the_language_changes_only_if_the_run_can_be_stored() {
    in_each_browser(|page| {
        page.before_documents(&format!("() => {{ {} }}", full_storage_script("this === localStorage")))?;
        page.open("preset=three&seed=1")?;
        crash(page, 1)?;
        for (language, down) in [("Español", "caído"), ("English", "down")] {
            page.find("#help-button")?.click()?;
            load_again(page, || page.find("#language")?.choose(language))?;
            let crashed = format!("#outline-n1[data-role={down}]");
            page.find(&crashed)?;
            reload(page)?;
            page.find(&crashed)?;
        }
        page.script::<()>(&full_storage_script("true"))?;
        page.find("#help-button")?.click()?;
        page.find("#language")?.choose("Español")?;
        page.wait_for_text("Changing the language would lose your work")
    });
}

#[test]
fn an_embedded_figure_stores_nothing() {
    in_each_browser(|page| {
        page.open_as_is("embed=1&scenario=figure-8")?;
        let entries: u32 = page.script("return history.length;")?;
        page.find("#lesson-next")?.click()?;
        page.find("#lesson[data-place='1']")?;
        reload(page)?;
        page.find("#lesson[data-place='0']")?;
        let stored: (u32, Option<String>, u32) = page
            .script("return [sessionStorage.length + localStorage.length, history.state, history.length];")?;
        assert_eq!(stored, (0, None, entries));
        Ok(())
    });
}

#[test]
fn students_get_the_link_to_what_is_on_the_stage() {
    in_each_browser(|page| {
        page.open(&format!("lesson={LESSON}&ask=number"))?;
        page.find("#lesson")?;
        page.open_tool("Write a lesson")?;
        page.wait_for_text("No errors")?;
        page.find("#writing-play")?.click()?;
        page.find("#lesson-edit")?;
        page.open_share()?;
        let link = page.find("#students-link")?.value()?;
        assert!(link.starts_with(&format!("{}?ask=number#scenario=", page.url())), "{link}");
        Ok(())
    });
}

#[test]
fn the_next_student_gets_no_run_of_the_one_before() {
    in_each_browser(|page| {
        page.open("lesson=stop-a-cluster")?;
        page.find("#task")?;
        crash(page, 1)?;
        page.open_tool("Hand in your work")?;
        page.find("#hand-in-not-you")?.click()?;
        load_again(page, || page.find("#hand-in-afresh")?.click())?;
        page.find("#task[data-used='0']").map(drop)
    });
}

/// The choices in the stored quiz.
fn quiz_answers(page: &Page) -> Outcome<Vec<Option<u32>>> {
    let stored: String = page.script("return localStorage['recraft-work'];")?;
    let works = read(&stored).remove(0).expect("a hand-in").works;
    Ok(works[0].practised.iter().map(|one| one.answer).collect())
}

fn solve_task(page: &Page) -> Outcome {
    page.open("lesson=stop-a-cluster")?;
    page.find("#task")?;
    for node in 1..=3 {
        crash(page, node)?;
    }
    page.find("#move-run")?.click()?;
    page.find("#task-watch").map(drop)
}

fn begin_as_next_student(page: &Page) -> Outcome {
    page.open("lesson=two-leaders")?;
    page.open_tool("Hand in your work")?;
    page.find("#hand-in-not-you")?.click()?;
    load_again(page, || page.find("#hand-in-afresh")?.click())
}

/// A tab that sleeps in the background does not hear what others store.
const SLEEPS: &str = "() => addEventListener('storage', (event) => event.stopImmediatePropagation(), true)";

#[test]
#[ignore = "soak"]
fn an_older_tab_changes_no_answer_of_a_finished_quiz() {
    in_each_browser(|page| {
        page.before_documents(SLEEPS)?;
        page.open("practice=3")?;
        answer(page)?;
        page.press("n")?;
        page.wait_for_text("Question 2 of 3")?;
        page.in_other_tab(|other| {
            other.open("practice=3")?;
            other.wait_for_text("Question 2 of 3")?;
            answer(other)?;
            other.press("n")?;
            other.wait_for_text("Question 3 of 3")?;
            answer(other)
        })?;
        choose(page, 1)?;
        page.find("#lesson-next")?.click()?;
        page.wait_for_text("Only your first answer counts.")?;
        page.wait_for_text("You have finished the quiz.")?;
        assert_eq!(quiz_answers(page)?, [Some(0); 3]);
        Ok(())
    });
}

#[test]
fn an_older_tab_does_not_replace_a_solution_or_a_name() {
    in_each_browser(|page| {
        page.before_documents(SLEEPS)?;
        page.open("lesson=stop-a-cluster")?;
        page.open_tool("Hand in your work")?;
        page.find("#hand-in-name")?.fill("Zo")?;
        page.press(key::ESCAPE)?;
        page.in_other_tab(|other| {
            solve_task(other)?;
            other.open_tool("Hand in your work")?;
            other.find("#hand-in-name")?.fill("Zoë")?;
            wait_until(other, "document.querySelector('#hand-in-name').value === 'Zoë'")
        })?;
        crash(page, 5)?;
        page.find("#task[data-used='1']")?;
        let stored: String = page.script("return localStorage['recraft-work'];")?;
        let hand_in = read(&stored).remove(0).expect("a hand-in");
        let commands = hand_in.works[0].played.as_ref().map(|played| played.run.commands.len());
        assert_eq!((hand_in.name.as_str(), commands), ("Zoë", Some(3)));
        Ok(())
    });
}

#[test]
fn an_open_hand_in_gets_the_solution_of_another_tab() {
    in_each_browser(|page| {
        page.open("lesson=stop-a-cluster")?;
        page.open_tool("Hand in your work")?;
        page.wait_for_text("You have not reached the goal yet.")?;
        page.in_other_tab(solve_task)?;
        assert!(page.find("#hand-in-actions")?.text()?.contains("n3"));
        assert!(page.all(".hand-in .warn")?.is_empty());
        Ok(())
    });
}

#[test]
fn no_other_tab_gives_its_solution_to_the_next_student() {
    in_each_browser(|page| {
        page.before_documents(SLEEPS)?;
        solve_task(page)?;
        page.in_other_tab(begin_as_next_student)?;
        // The first thing that the tab hears makes it load again.
        _ = page.press("4");
        wait_until(page, "document.querySelector('#task')?.dataset.used === '0'")?;
        assert!(page.all("#task-watch")?.is_empty());
        assert_eq!(page.script::<Option<String>>("return localStorage.getItem('recraft-work');")?, None);
        Ok(())
    });
}

#[test]
fn a_figure_stays_when_the_next_student_begins_and_stores_nothing_more() {
    in_each_browser(|page| {
        page.open_as_is(&format!("embed=1&lesson={LESSON}"))?;
        page.find("#lesson-next")?.click()?;
        page.find("#lesson[data-place='1']")?;
        page.in_other_tab(begin_as_next_student)?;
        page.find("#lesson-next")?.click()?;
        page.find("#lesson[data-place='2']")?;
        assert!(!page.script::<String>("return localStorage['recraft-lessons'] ?? '';")?.contains(LESSON));
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn undo_leads_to_the_experiment_of_another_tab_and_loses_none() {
    let type_into_experiment = |page: &Page, comment: &str| {
        page.open("preset=three&seed=3")?;
        page.open_tool("What if?")?;
        page.find("#what-if-seeds")?;
        page.find("#what-if-edit")?.click()?;
        let field = page.find("#what-if-text")?;
        field.fill(&format!("{}# {comment}", field.value()?))
    };
    let undo_until = |page: &Page, comment: &str| {
        page.wait_until(comment, || {
            page.find("#what-if-undo")?.click()?;
            Ok(page.find("#what-if-text")?.value()?.contains(comment))
        })
    };
    in_each_browser(|page| {
        type_into_experiment(page, "First tab.")?;
        page.in_other_tab(|other| type_into_experiment(other, "Second tab."))?;
        reload(page)?;
        page.find("#what-if-edit")?.click()?;
        undo_until(page, "Second tab.")?;
        page.in_other_tab(|later| {
            type_into_experiment(later, "Later.")?;
            undo_until(later, "First tab.")?;
            wait_until(later, "localStorage['recraft-experiment'].includes('First tab.')")
        })
    });
}

#[test]
fn the_lesson_of_a_closed_tab_can_be_brought_back_in_an_older_one() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.open_tool("Write a lesson")?;
        page.in_other_tab(|other| {
            other.open("preset=three&seed=1")?;
            other.open_tool("Write a lesson")?;
            other.find("#writing")?.fill("A whole lesson")
        })?;
        page.find("#writing")?.type_text("xyz")?;
        page.find("#writing-back")?.click()?;
        wait_until(page, "document.querySelector('#writing').value === 'A whole lesson'")
    });
}

#[test]
#[ignore = "soak"]
fn the_map_leads_to_the_same_game_of_a_level_with_its_score() {
    let answer_turn = |page: &Page, choice: usize| {
        page.press("n")?;
        page.find("#you[data-shows=turn]")?;
        page.press(&(choice + 1).to_string())?;
        page.find(".lesson .verdict-line.good").map(drop)
    };
    let continue_level = |page: &Page| {
        page.find_on_map("level-5-in-a-split")?.click()?;
        page.find(".lesson .verdict-line.good")?;
        page.wait_for_text("1 vote is missing.")
    };
    in_each_browser(|page| {
        page.open_as_is("lesson=level-5-in-a-split&seed=1")?;
        page.find("#lesson[data-place='0']")?;
        answer_turn(page, 1)?;
        continue_level(page)?;
        page.in_other_tab(|later| {
            later.open_as_is("embed=1&lesson=level-5-in-a-split")?;
            later.find("#lesson[data-place='0'] #lesson-next")?.click()?;
            later.find("#you[data-shows=turn]")?;
            later.open_as_is("lesson=level-5-in-a-split&seed=2")?;
            later.find("#lesson[data-place='0']")?;
            later.open_as_is("preset=three")?;
            continue_level(later)?;
            answer_turn(later, 0)?;
            later.press("n")?;
            later.wait_for_text("2 of 2 right at the first try.")
        })
    });
}
