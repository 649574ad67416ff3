//! Follows the steps of the manual's tutorials as far as each screenshot. `RECORD=1` takes the screenshots again.
//!
//! # Renew the pictures of the README and the manual
//!
//! The pictures are committed so that they appear on GitHub. A test fails when a drawing changes, or when the words in
//! a screenshot no longer match the page. Screenshots are not compared pixel by pixel, so retake them after a purely
//! visual change. The last two commands below create the link preview image, which is not tested.
//!
//! ```sh
//! RECORD=1 cargo xtask test e2e --name pictures::
//! cargo run -p recraft-cli -- markdown README.md --pictures docs/pictures
//! cargo run -p recraft-cli -- markdown docs/guide.md docs/sandbox.md docs/what-if.md docs/for-authors.md --pictures pictures
//! cargo run -p recraft-cli -- markdown docs/how-a-cluster-splits.md --pictures how-a-cluster-splits
//! printf '~~~recraft scenario=watch-a-split step=7\n~~~\n' > target/preview.md && cargo run -p recraft-cli -- markdown target/preview.md
//! chromium --headless --hide-scrollbars --window-size=760,400 --force-device-scale-factor=1.6 --screenshot=assets/preview.png target/figures/preview-*.svg
//! ```

mod screenshot;

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser_as, key};

use self::screenshot::Screenshot;
use crate::lanes::middle;
use crate::manual::{blocks, first_scenario};
use crate::{back_row, board, films, lecture, log_timeline};

const FAILURES: &str = include_str!("../../../../../../docs/failures.md");
const OUTAGE: &str = include_str!("../../../../../../docs/outage.md");

fn in_window(width: u32, height: u32, test: impl Fn(&Page) -> Outcome) {
    let size = Size { name: "screenshot", width, height };
    in_each_browser_as(&Look { size, reduced_motion: true, ..Look::default() }, test);
}

fn click(page: &Page, css: &str) -> Outcome {
    page.find(css)?.click()?;
    page.wait_for_rest()
}

/// Waits for words that the worked example quotes.
fn expect_quote(page: &Page, quote: &str) -> Outcome {
    let prose = FAILURES.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(prose.contains(quote), "docs/failures.md does not say: {quote}");
    page.wait_for_text(quote)
}

/// The start of the worked example, up to the leader's first commit.
fn elect_a_leader(page: &Page) -> Outcome {
    const QUERY: &str = "preset=five&seed=3&chance=keyed";
    assert!(FAILURES.contains(&format!("`?{QUERY}`")));
    page.open_as_is(QUERY)?;
    for _ in 0..3 {
        click(page, "#next-step")?;
    }
    expect_quote(page, "n1 leads term 1")
}

fn ask_why_c3_is_stuck(page: &Page) -> Outcome {
    page.wait_for_rest()?;
    // The steps are drawn on a canvas. Those of c3 are in the row above the downtime.
    let [_, top, _, height] = page.find("#lane-downtime")?.place()?;
    page.click_at(820.0, top - height / 2.0)?;
    expect_quote(page, "1 of 2 members is up; the cluster needs 2.")
}

#[test]
fn the_worked_example_ends_with_a_repaired_cluster() {
    in_window(1280, 800, |page| {
        elect_a_leader(page)?;
        click(page, "#offer-split")?;
        click(page, "#next-step")?;
        expect_quote(page, "Step 2")?;
        click(page, "#offer-fault")?;
        let (x, y) = middle(page, "#pin-0")?;
        page.click_at(x, y)?;
        for quote in ["Why does the split take 873 ms?", "n1, the leader, is down", "225 ms", "273 ms"] {
            expect_quote(page, quote)?;
        }
        Screenshot::take(page, "docs/pictures/why.png")?;

        page.press(key::ESCAPE)?;
        page.wait_for_rest()?;
        let (x, y) = middle(page, "#pin-1")?;
        page.mouse_down(x, y)?;
        page.mouse_move(x, middle(page, "#lane-n4")?.1)?;
        expect_quote(page, "some keys cannot be written")?;
        page.mouse_up()?;
        ask_why_c3_is_stuck(page)?;
        Screenshot::take(page, "docs/pictures/stuck.png")?;
        click(page, "#why-repair")?;
        page.find("#play")?.click()?;
        assert_eq!(page.leader("c3")?, "n5");
        Ok(())
    });
}

#[test]
fn the_readme_shows_a_crash_dragged_through_a_split() {
    in_window(1280, 800, |page| {
        let mut animation = Screenshot::new(page, "docs/pictures/drag.png");
        elect_a_leader(page)?;
        click(page, "#offer-split")?;
        animation.add_frame(2000)?;
        for _ in 0..4 {
            click(page, "#next-step")?;
            animation.add_frame(1500)?;
        }
        page.leader("c3")?;
        page.press("1c")?;
        page.press(key::ESCAPE)?;
        animation.add_frame(2000)?;

        let (start, y) = middle(page, "#pin-1")?;
        // Here the pin snaps to the start of the split's second step.
        let end = middle(page, "#pin-0")?.0 + 96.0;
        page.mouse_down(start, y)?;
        for tenth in 1..=10 {
            page.mouse_move(start + (end - start) * f64::from(tenth) / 10.0, y)?;
            animation.add_frame(500)?;
        }
        page.wait_for_text("a new leader completes it")?;
        animation.add_frame(2000)?;
        for lane in ["#lane-n2", "#lane-n3", "#lane-n4"] {
            page.mouse_move(end, middle(page, lane)?.1)?;
            animation.add_frame(700)?;
        }
        page.wait_for_text("some keys cannot be written")?;
        animation.add_frame(2000)?;
        page.mouse_up()?;
        ask_why_c3_is_stuck(page)?;
        animation.add_frame(4000)?;
        animation.finish()
    });
}

#[test]
fn the_readme_shows_the_harm_of_a_rule_that_is_off() {
    in_window(1280, 720, |page| {
        page.open_as_is("rules=last-term&step=3")?;
        page.find("#run-verdict")?;
        Screenshot::take(page, "docs/pictures/rulebook.png")
    });
}

#[test]
fn a_student_is_asked_for_a_vote() {
    in_window(960, 640, |page| {
        page.open_as_is("scenario=chapter-1&step=4")?;
        page.wait_until("the end of the film", || Ok(page.all(".story-film")?.is_empty()))?;
        page.wait_for_text("Vote for n4")?;
        Screenshot::take(page, "docs/pictures/student.png")
    });
}

#[test]
fn a_teacher_shows_who_can_win_an_election() {
    in_window(1024, 600, |page| {
        page.open_as_is("preset=three&seed=1")?;
        board::paste_logs(page, "S1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1")?;
        page.wait_for_text("These logs can exist, from term 2 on.")?;
        click(page, "#logs-add")?;
        page.open_tool("Lecture")?;
        click(page, "#lecture-present:not([aria-disabled])")?;
        lecture::at(page, 0, "stage")?;
        lecture::press(page, key::PAGE_DOWN)?;
        page.wait_for_text("S2 can win")?;
        back_row::wait_for_opacity(page, "hall", 0)?;
        page.wait_until("the note about the new slide to go", || {
            Ok(!page.find("body")?.text()?.contains("is slide 1"))
        })?;
        Screenshot::take(page, "docs/pictures/teacher.png")
    });
}

#[test]
fn an_engineer_sees_who_was_down() {
    in_window(1100, 564, |page| {
        log_timeline::paste(page, blocks(OUTAGE, "log")[0])?;
        page.wait_for_text("m2 had stopped")?;
        Screenshot::take(page, "docs/pictures/outage.png")
    });
}

#[test]
fn an_author_gets_a_film() {
    in_window(720, 720, |page| {
        films::open_at_first_caption(page, "screenshot", first_scenario())?;
        let [_, margin, width, height] = page.find("recraft-lab")?.place()?;
        page.resize(Size { name: "figure", width: width as u32, height: (height + 2.0 * margin) as u32 })?;
        page.script::<()>("document.documentElement.style.overflow = 'hidden';")?;
        Screenshot::take(page, "docs/pictures/author.png")
    });
}
