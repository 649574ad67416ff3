//! Tasks: the whole way from the list to the code for the teacher, a task of one's own, and a task in another page.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as, key};
use recraft_share::hand_in::{HandIn, read};
use recraft_share::text;

use super::host;

/// The task for the tests: three of five nodes must crash.
const TASK: &str = "stop-a-cluster";

fn attribute(page: &Page, name: &str) -> Outcome<String> {
    Ok(page.find("#task")?.attribute(name)?.unwrap_or_default())
}

fn wait_for(page: &Page, name: &str, expected: &str) -> Outcome {
    page.wait_until(&format!("{name} {expected}"), || Ok(attribute(page, name)? == expected))
}

/// Crashes a node with the keyboard.
fn crash(page: &Page, node: u32) -> Outcome {
    page.press(&format!("{node}c"))
}

/// Solves the task with the fewest actions.
fn solve(page: &Page) -> Outcome {
    for node in 1..=3 {
        crash(page, node)?;
        wait_for(page, "data-used", &node.to_string())?;
    }
    page.press(" ")?;
    wait_for(page, "data-state", "solved")
}

/// The code in the open dialog.
fn code(page: &Page) -> Outcome<HandIn> {
    let code = page.find("#hand-in-code")?.value()?;
    let mut found = read(&code);
    assert_eq!(found.len(), 1, "{code}");
    Ok(found.remove(0).expect("a hand-in"))
}

#[test]
fn a_student_solves_a_task_watches_it_again_and_hands_it_in() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.find_on_map(TASK)?.click()?;
        wait_for(page, "data-left", "3")?;
        page.expect_accessible("a task")?;

        page.press("4i")?;
        page.wait_for_text("This task does not allow you to partition the network.")?;
        page.find("#task-hint")?.click()?;
        page.find("#hint")?;
        crash(page, 4)?;
        wait_for(page, "data-left", "2")?;
        crash(page, 5)?;
        wait_for(page, "data-left", "1")?;
        page.find("#tool-write")?.click()?;
        page.find("#move-n1")?.click()?;
        wait_for(page, "data-left", "0")?;
        crash(page, 1)?;
        page.wait_for_text("You have no actions left.")?;
        page.expect_accessible("a task without actions left")?;

        // The first hand-in is wrong.
        page.open_tool("Hand in your work")?;
        page.find("#hand-in-name")?.fill("Zoë")?;
        page.wait_for_text("You have not reached the goal yet.")?;
        let wrong = code(page)?;
        page.press(key::ESCAPE)?;

        for left in 1..=3 {
            page.find("#task-undo")?.click()?;
            wait_for(page, "data-left", &left.to_string())?;
        }
        solve(page)?;
        page.wait_for_text("Solved")?;
        page.expect_accessible("a solved task")?;
        page.find("#task-watch")?.click()?;
        wait_for(page, "data-state", "film")?;
        wait_for(page, "data-state", "solved")?;

        page.find("#task-hand-in")?.click()?;
        let right = page.wait_for("the code", || Ok(code(page).ok()))?;
        page.expect_accessible("the dialog for handing in")?;
        assert_eq!((right.name.as_str(), right.works[0].of.as_str()), ("Zoë", TASK));
        assert!(right.works[0].played.is_some() && wrong != right);
        let link = page.find("#hand-in-link")?.value()?;

        // The browser remembers the name, the solution and the tick.
        page.open("preset=three&seed=1")?;
        assert!(page.find_on_map(TASK)?.label()?.ends_with("Solved"));
        page.find(&format!("#lesson-{TASK}"))?.click()?;
        page.open_tool("Hand in your work")?;
        assert_eq!(code(page)?, right);

        page.go_to(&link)?;
        page.wait_for_text("The goal is reached. You have opened the hand-in of Zoë")
    });
}

#[test]
#[ignore = "soak"]
fn a_lesson_leads_to_its_task_and_scripts_hear_of_both() {
    in_each_browser(|page| {
        page.open("lesson=01-what-consensus-is-for")?;
        page.script::<()>(
            "window.heard = []; addEventListener('recraft-result', ({ detail }) => window.heard.push(detail));",
        )?;
        page.find("#lesson")?;
        page.wait_until("the end of the lesson", || {
            match page.all("#skip-question")?.first() {
                Some(skip) => skip.click()?,
                None => page.press("n")?,
            }
            Ok(!page.all("#lesson-task")?.is_empty())
        })?;
        page.find("#lesson-task")?.click()?;
        wait_for(page, "data-left", "3")?;
        solve(page)?;
        let heard: Vec<(String, String, bool, f64)> = page.script(
            "return window.heard.map(({ kind, name, completed, score }) => [kind, name, completed, score]);",
        )?;
        let has = |kind: &str, name: &str, completed: bool| {
            heard.iter().any(|it| (it.0.as_str(), it.1.as_str(), it.2) == (kind, name, completed))
        };
        assert!(has("lesson", "01-what-consensus-is-for", true), "{heard:?}");
        assert!(has("task", TASK, false) && has("task", TASK, true), "{heard:?}");
        assert_eq!(heard.last().map(|last| last.3), Some(1.0));
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn an_author_writes_a_task_and_shares_it_without_its_solution() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        page.open_tool("Write a lesson")?;
        page.find("#writing-begin")?.choose("Simple task")?;
        let says =
            |what: &str| page.wait_until(what, || Ok(page.find("#writing-verdict")?.text()?.contains(what)));
        says("No errors")?;
        page.find("#writing-play")?.click()?;
        wait_for(page, "data-left", "3")?;
        solve(page)?;
        page.find("#lesson-edit")?.click()?;
        assert!(page.find("#writing")?.value()?.contains("\nsolution\n"));
        page.script::<()>(
            "Object.defineProperty(navigator.clipboard, 'writeText', { value: async (text) => { window.copied = text; } });",
        )?;
        page.find("#writing-link")?.click()?;
        let link: String = page.wait_for("the link", || page.script("return window.copied ?? null;"))?;
        let linked = link.split_once("#scenario=").expect("a link to a scenario").1;
        let (code, _) = linked.split_once("&edition=").expect("it records its edition");
        let (packing, packed) = text::read(code).expect("a code");
        let shared = String::from_utf8(text::unpack(packing, packed).expect("a text")).expect("a text");
        assert!(shared.contains("at most 3 actions") && !shared.contains("solution"), "{shared}");
        page.go_to("about:blank")?;
        page.go_to(&link)?;
        wait_for(page, "data-left", "3")?;
        page.wait_for_text("Stop the cluster: crash nodes until it has no leader.")?;
        solve(page)
    });
}

#[test]
fn a_task_in_another_page_shows_its_goal_and_its_targets() {
    const BODY: &str = "<recraft-lab id=lab size=large><script type='text/recraft'>
recraft scenario 1
nodes 3
until c1 has a leader
task \"Stop the cluster.\"
allow crash
at most 2 actions
goal c1 has no leader for 1s
</script></recraft-lab>";
    in_each_browser(|page| {
        host::open(page, "task", BODY)?;
        let frame = host::frame(page, "#lab")?;
        page.within(&frame, |page| {
            page.wait_for_text("Stop the cluster.")?;
            page.find("#move-n1")?.click()?;
            wait_for(page, "data-left", "1")?;
            page.expect_accessible("a task in a frame")
        })
    });
}

#[test]
fn a_phone_shows_the_goal_below_the_stage() {
    let look = Look { size: Size::PHONE, scheme: Scheme::Dark, ..Look::default() };
    in_each_browser_as(&look, |page| {
        page.open(&format!("lesson={TASK}"))?;
        wait_for(page, "data-left", "3")?;
        for target in ["#task-undo", "#task-hint", "#move-run", "#task-next"] {
            let [_, y, _, height] = page.find(target)?.place()?;
            assert!(height >= 40.0 && y + height <= 844.0, "{target}: {y} + {height}");
        }
        page.expect_accessible("a task on a phone")
    });
}

#[test]
fn a_task_with_forms_has_the_same_card_and_the_controls_of_the_sandbox() {
    in_each_browser(|page| {
        page.open_as_is("lesson=split-without-a-pause")?;
        page.find(".work > #task .rows-1-2")?;
        assert!(page.all("#begin, .target")?.is_empty() && page.find("#play")?.is_shown()?);
        page.select("n1")?;
        page.find("#side .card.node #timeout").map(drop)
    });
}

/// The buttons of the task that cover each other or are not completely visible from left to right.
const IN_THE_WAY: &str = "
    const buttons = [...document.querySelectorAll('#task button')].filter((it) => it.checkVisibility());
    const places = buttons.map((it) => [it.id, it.getBoundingClientRect()]);
    const panel = document.querySelector('#task').getBoundingClientRect();
    const out = places.filter(([, a]) => a.left < panel.left || a.right > Math.min(panel.right, innerWidth) + 0.5);
    const over = places.flatMap(([one, a], n) => places.slice(n + 1)
        .filter(([, b]) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        .map(([other]) => `${one} and ${other}`));
    return [...out.map(([id]) => id), ...over];";

#[test]
fn the_buttons_of_a_task_are_beside_each_other_on_every_screen() {
    in_each_browser(|page| {
        for size in Size::ALL {
            page.resize(size)?;
            for view in ["", "&present=1"] {
                page.open(&format!("lesson={TASK}{view}"))?;
                wait_for(page, "data-left", "3")?;
                assert_eq!(
                    page.script::<Vec<String>>(IN_THE_WAY)?,
                    Vec::<String>::new(),
                    "{}{view}",
                    size.name
                );
            }
        }
        Ok(())
    });
}
