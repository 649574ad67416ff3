//! Why?, the fault map, notes and random faults, in the single HTML file.

use recraft_e2e::{Outcome, Page, in_each_browser, key, tested_page};

use crate::lanes::middle;
use xtask::bundle;

fn enter(page: &Page, css: &str) -> Outcome {
    page.find(css)?.focus()?;
    page.press(key::ENTER)
}

/// Five nodes, paused at the beginning of a split.
fn begin_split(page: &Page) -> Outcome {
    page.find("#offer-split:not([aria-disabled])")?;
    enter(page, "#play")?;
    enter(page, "#offer-split")?;
    page.hover_at(400.0, 10.0)?;
    page.find("#pin-0").map(drop)
}

const RUN: &str = "preset=five&seed=3&chance=keyed&speed=1&play=1&panels=0";

#[test]
#[ignore = "soak"]
fn all_aids_work_by_keyboard_in_the_single_file() {
    // Another test writes the usual file at the same time.
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("aids.html");
    std::fs::write(&file, bundle::document(&tested_page()).unwrap()).unwrap();
    in_each_browser(|page| {
        page.go_to(&format!("file://{}?{RUN}", file.display()))?;
        begin_split(page)?;
        enter(page, "#pin-0")?;
        page.wait_for_text("Why does the split take")?;
        enter(page, "#why-line-1")?;
        page.wait_for_text("Step 2")?;
        enter(page, "#map-show")?;
        page.find("#map-question:focus")?;
        page.wait_for_text("more downtime")?;
        page.find("#map-worst")?;
        enter(page, "#map-down")?;
        page.wait_for_text("no key can be written")?;
        enter(page, "#add-note")?;
        page.find("#note-text:focus")?;
        page.press("Look")?;
        page.press(key::ENTER)?;
        page.find("#note-0[aria-label$=Look]:focus")?;
        page.press_holding(key::CONTROL, "k")?;
        page.find("[role=dialog] input:focus")?;
        page.press("chaos")?;
        page.wait_for_text("Five seconds of chaos")?;
        page.press(key::ENTER)?;
        page.find("#pin-2")?;
        page.open_share()?;
        assert!(page.find("#code-block")?.value()?.contains("say \"Look\""));
        page.expect_no_trouble()
    });
}

#[test]
#[ignore = "soak"]
fn six_clicks_make_a_link_with_two_captions() {
    in_each_browser(|page| {
        page.open_as_is(RUN)?;
        begin_split(page)?;
        let (x, y) = middle(page, "#pin-0")?;
        for (right, text) in [(0.0, "The plan"), (200.0, "Two <b>clusters</b>")] {
            page.click_at(x + right, y + 20.0)?;
            page.find("#add-note")?.click()?;
            page.find("#note-text:focus")?.fill(text)?;
        }
        page.expect_accessible("the card of a note")?;
        page.find("#share-button")?.click()?;
        page.find("#copy-run-link")?.click()?;
        page.expect_accessible("Share with notes")?;
        let link = page.find("#run-link")?.value()?;
        page.go_to("about:blank")?;
        page.go_to(&link)?;
        page.wait_for_text("The plan")?;
        page.press("n")?;
        page.wait_for_text("Two <b>clusters</b>")
    });
}

#[test]
fn an_answer_and_a_map_can_be_read_without_the_picture() {
    in_each_browser(|page| {
        page.open_as_is(RUN)?;
        begin_split(page)?;
        enter(page, "#pin-0")?;
        page.find("#why-line-1")?;
        page.expect_accessible("an answer")?;
        enter(page, "#map-show")?;
        enter(page, "#map-list")?;
        assert!(page.find("#region-0")?.text()?.contains(" ms: "));
        page.expect_accessible("a fault map")
    });
}
