//! The back row can read a lecture. The native test of the same name in `crates/lab/scene` checks the texts on the canvas.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser_as, key};

use crate::lecture::walk_and_check;

const PROJECTOR: Size = Size { name: "projector", width: 1280, height: 720 };
/// The same window at a zoom of 200 %.
const ZOOMED: Size = Size { name: "zoomed", width: 640, height: 360 };
const SCREENS_MAX: usize = 200;
/// A lecture of one question, which stays the same when the ready lectures change.
const QUESTION: &str = "?lesson=05-repairing-logs&step=3&last=3";

/// Lists what the back row cannot read. Returns `null` while the screen is still changing.
const FAULTS: &str = "
    const bar = document.querySelector(':root:not([data-just-arrived]) #lecture-bar:not([data-shows=opening])');
    if (!bar || document.querySelector('.chart-figure:not(:has([data-complete=true]))')) return null;
    if (document.querySelector('[data-moving=true]')) {
        // A second press shortens the animation.
        document.getElementById('lecture-next').click();
        return null;
    }
    const faults = [];
    const canvas = document.querySelector('#stage canvas');
    if (canvas) {
        if (canvas.height !== Math.round(canvas.clientHeight * devicePixelRatio)) return null;
        if (canvas.clientHeight < innerHeight / 2) faults.push(`the stage has ${canvas.clientHeight} px`);
        const leastLetters = 13 * canvas.getContext('2d').getTransform().a / devicePixelRatio;
        if (leastLetters < 19.99) faults.push(`the letters on the stage have ${leastLetters} px`);
    }
    for (const box of document.querySelectorAll('.work, .lesson, .slide-questions, .chart-figure, .lecture-sheet')) {
        if (box.scrollHeight > box.clientHeight + 1 || box.scrollWidth > box.clientWidth + 1) faults.push(`${box.className} overflows`);
    }
    const texts = document.createTreeWalker(document.querySelector('.work'), NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
        const { data, parentElement: parent } = texts.currentNode;
        if (!data.trim() || parent.closest('#stage, .hidden-visually, kbd')) continue;
        const size = parseFloat(getComputedStyle(parent).fontSize);
        if (size < 20 && parent.checkVisibility({ opacityProperty: true })) faults.push(`“${data}” has ${size} px`);
    }
    return faults;";

fn on_projector(story: impl Fn(&Page) -> Outcome) {
    in_each_browser_as(&Look { size: PROJECTOR, reduced_motion: true, ..Look::default() }, story);
}

/// A walk through a lecture is slow, so one walk checks its screens, its key and its points.
fn runs_with_one_key(name: &str, kind: &str) {
    on_projector(|page| {
        page.open_as_is(&format!("lecture={name}"))?;
        let slides = page.find("#lecture-bar")?.attribute("data-moments")?.unwrap_or_default();
        let mut screen = 0;
        let shown = walk_and_check(page, || {
            screen += 1;
            assert!(screen < SCREENS_MAX, "{name} does not end");
            let faults: Vec<String> = page.wait_for("a screen at rest", || page.script(FAULTS))?;
            assert_eq!(faults, [""; 0], "screen {screen} of {name}");
            Ok(())
        })?;
        assert!(screen > 20, "{name} has ended at screen {screen}");
        assert_eq!(shown.len().to_string(), slides);
        assert!(
            shown.iter().all(|shows| shows != "refused") && shown.iter().any(|shows| shows == kind),
            "{shown:?}"
        );
        let counted: Vec<String> =
            page.script("return ['recraft-work', 'recraft-lessons', 'recraft-practice'].filter((key) => localStorage.getItem(key));")?;
        assert_eq!(counted, [""; 0]);
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn the_lecture_on_raft_is_legible_and_runs_with_one_key_and_nothing_counts() {
    runs_with_one_key("raft", "logs");
}

#[test]
#[ignore = "soak"]
fn the_lecture_on_recraft_is_legible_and_runs_with_one_key_and_nothing_counts() {
    runs_with_one_key("recraft", "chart");
}

fn has_opacity(page: &Page, id: &str, opacity: u8) -> Outcome<bool> {
    page.script(&format!("return getComputedStyle(document.getElementById('{id}')).opacity === '{opacity}';"))
}

pub(crate) fn wait_for_opacity(page: &Page, id: &str, opacity: u8) -> Outcome {
    page.wait_until(&format!("opacity {opacity} of #{id}"), || has_opacity(page, id, opacity))
}

fn edge(page: &Page, id: &str, side: &str) -> Outcome<f64> {
    page.script(&format!("return document.getElementById('{id}').getBoundingClientRect().{side};"))
}

#[test]
fn tools_wait_for_the_pointer_and_cover_nothing() {
    on_projector(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        crate::lecture::write(page, QUESTION)?;
        page.find("#lecture-present:not([aria-disabled])")?.click()?;
        page.find("#hands-0")?;
        wait_for_opacity(page, "hall", 0)?;
        wait_for_opacity(page, "hands-0", 0)?;
        let bottom_of_stage = edge(page, "stage", "bottom")?;
        page.find("#hall-text")?.focus()?;
        wait_for_opacity(page, "hall", 1)?;
        page.find("#lecture-next")?.focus()?;
        wait_for_opacity(page, "hall", 0)?;

        // The tools fade when the pointer rests, so it keeps moving.
        page.wait_until("the tools to appear", || {
            page.hover_at(600.0, 20.0)?;
            page.hover_at(640.0, 20.0)?;
            Ok(has_opacity(page, "hall", 1)? && has_opacity(page, "hands-0", 1)?)
        })?;
        assert!((edge(page, "stage", "bottom")? - bottom_of_stage).abs() < 0.5);
        assert!(edge(page, "hall", "top")? >= edge(page, "lesson", "bottom")?);

        page.resize(ZOOMED)?;
        page.wait_for_rest()?;
        assert!(edge(page, "lesson", "bottom")? <= edge(page, "lecture-bar", "top")? + 0.5);

        page.resize(PROJECTOR)?;
        page.find("#hands-0")?.focus()?;
        page.press("7")?;
        page.wait_for_text("100 %")?;
        page.press(key::PAGE_DOWN)?;
        page.find("#lesson.answered")?;
        let keeps_what_matters: bool = page.script(
            "return [...document.querySelectorAll('.choice')].every(
                (choice, nth) => choice.checkVisibility() === (nth === 0 || choice.matches('.right')));",
        )?;
        assert!(keeps_what_matters, "only the correct choice and those with hands stay");
        Ok(())
    });
}

#[test]
fn a_phone_shows_all_answers_of_a_lecture() {
    on_projector(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        crate::lecture::write(page, "?scenario=hall-timers")?;
        page.find("#lecture-present:not([aria-disabled])")?.click()?;
        page.resize(crate::lanes::SMALL_PHONE)?;
        page.find(".choices li:nth-child(3)")?;
        page.wait_until("a question that does not scroll", || {
            page.script(
                "const card = document.getElementById('lesson'); return card.scrollHeight <= card.clientHeight + 1;",
            )
        })
    });
}
