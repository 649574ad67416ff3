//! The one way in: the first screen, and the three doors.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as, key};

/// The ids of all visible controls besides the nodes.
const CONTROLS: &str = "
    return [...document.querySelectorAll('.app :is(a, button, select, input)')]
        .filter((it) => !it.closest('.outline, .targets') && it.checkVisibility())
        .map((it) => it.id);";
const FIRST: [&str; 10] = [
    "lessons-button",
    "rules-button",
    "sandbox-button",
    "examples-button",
    "teach-button",
    "search-button",
    "help-button",
    "start",
    "start-split",
    "play",
];

/// The controls that reach beyond the window. The strip of tabs and the panes scroll by themselves.
const TOO_WIDE: &str = "
    return [...document.querySelectorAll('button, select, h2, h3, .clock')]
        .filter((it) => it.checkVisibility() && !it.closest('.outline, .strip, .pane'))
        .filter((it) => it.getBoundingClientRect().right > innerWidth + 0.5 || it.getBoundingClientRect().left < -0.5)
        .map((it) => it.id || it.textContent);";

fn without_motion(size: Size) -> Look {
    Look { size, reduced_motion: true, ..Look::default() }
}

fn first_visit(page: &Page) -> Outcome {
    page.open("")?;
    page.script::<()>("localStorage.clear();")?;
    page.open("")
}

#[test]
#[ignore = "soak"]
fn the_first_screen_has_few_controls_also_after_the_column() {
    in_each_browser(|page| {
        first_visit(page)?;
        page.press("v")?;
        page.find("#side")?;
        for size in Size::ALL {
            page.resize(size)?;
            page.open("")?;
            let mut expected = FIRST.to_vec();
            // A narrow page has Search in Help, and a phone also Teach.
            expected.retain(|&id| size.width >= 900 || id != "search-button");
            expected.retain(|&id| size.width >= 480 || id != "teach-button");
            assert_eq!(page.script::<Vec<String>>(CONTROLS)?, expected, "on a {}", size.name);
            page.expect_accessible(&format!("the first screen on a {}", size.name))?;
        }
        Ok(())
    });
}

#[test]
fn the_cluster_runs_by_itself_and_rests_at_its_end_and_behind_a_dialog() {
    in_each_browser(|page| {
        first_visit(page)?;
        page.find("#outline[data-playing=true]")?;
        page.find("#lessons-button")?.click()?;
        page.find("#outline[data-playing=false]")?;
        page.script::<()>("history.back();")?;
        page.wait_for_text("All five have the apple.")?;
        page.find("#outline[data-playing=false]")?;
        page.wait_for_rest()
    });
}

#[test]
fn a_finger_or_the_keyboard_crashes_a_node_and_restarts_it() {
    in_each_browser_as(&without_motion(Size::PHONE), |page| {
        first_visit(page)?;
        assert!(page.find("#first-says")?.text()?.contains("All five have the apple."));
        page.wait_for_rest()?;
        let [x, y, width, height] = page.find("#maybe-you")?.place()?;
        page.tap_at(x + width / 2.0, y + height / 2.0)?;
        page.find("#outline-n3[data-role=down]")?.focus()?;
        page.press(key::ENTER)?;
        page.find("#first-screen #outline-n3[data-role=follower]").map(drop)
    });
}

#[test]
fn the_next_visit_begins_in_the_sandbox_until_the_visitor_presses_learn() {
    in_each_browser(|page| {
        first_visit(page)?;
        page.find("#sandbox-button")?.click()?;
        page.find("#offer-fault")?;
        page.script::<()>("history.back();")?;
        page.find("#first-screen")?;
        page.open("")?;
        page.find("#transport.moving")?;
        page.find("#lessons-button")?.click()?;
        page.find(".chapters")?;
        page.open("")?;
        page.find("#first-screen").map(drop)
    });
}

#[test]
fn a_story_leaves_its_moment_to_the_sandbox_and_continues_in_another_language() {
    // With motion, the Sandbox plays at once, and can leave the moment before the test has read it.
    in_each_browser_as(&Look { reduced_motion: true, ..Look::default() }, |page| {
        first_visit(page)?;
        page.open_as_is("scenario=chapter-2&step=6")?;
        let now = || page.find("#outline")?.attribute("data-now-us");
        let before = now()?;
        page.press("v")?;
        page.find("#to-sandbox")?.click()?;
        page.find("#offer-fault")?;
        assert_eq!(now()?, before);
        page.script::<()>("history.back();")?;
        page.find("#lesson[data-place='5']")?;
        page.open_as_is("lang=es")?;
        page.find("#lessons-button")?.click()?;
        page.find("#continue")?.click()?;
        page.find("#lesson[data-place='5']").map(drop)
    });
}

#[test]
fn nothing_is_wider_than_a_window_of_320_pixels() {
    in_each_browser_as(&without_motion(Size { name: "small phone", width: 320, height: 568 }), |page| {
        first_visit(page)?;
        let expect_room = |what: &str| -> Outcome {
            assert_eq!(page.script::<Vec<String>>(TOO_WIDE)?, [""; 0], "{what}");
            Ok(())
        };
        page.open_as_is("lang=es")?;
        for (press, appears) in [
            ("#lessons-button", ".chapters"),
            ("#continue", "#lesson"),
            ("#help-button", "#help-search"),
            ("#sheet-close", ".app:not([inert])"),
            ("#lesson-close", "#sandbox-button[aria-current]"),
            ("#details", "#new-run"),
            ("#tab-settings", "#latency"),
        ] {
            expect_room(&format!("before {press}"))?;
            page.find(press)?.click()?;
            page.find(appears)?;
        }
        expect_room("the settings")?;
        page.open_as_is("lang=es&preset=five&seed=7&play=1&speed=1&panels=0")?;
        page.find("#offer-split")?;
        expect_room("the offers")?;
        page.open_as_is("lang=es&lesson=03-split-votes&step=21")?;
        page.find(".learnt")?;
        let [_, top, _, height] = page.find("#lesson-next")?.place()?;
        assert!(top + height <= 568.0, "the way on is below the window");
        Ok(())
    });
}
