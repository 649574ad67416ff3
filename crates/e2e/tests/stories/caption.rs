//! The page around the picture of a lesson: the caption below it, its names, and what steps out of the way.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as, key};

use crate::lessons::still_picture;

const LAPTOP: Size = Size { name: "laptop", width: 1280, height: 720 };
const MERGE: &str = "17-merging-clusters";

fn open_at(page: &Page, lesson: &str, step: usize) -> Outcome {
    page.open_as_is(&format!("lesson={lesson}&step={step}"))?;
    page.find(&format!(".lesson[data-place='{}']", step - 1)).map(drop)
}

fn stage_height(page: &Page) -> Outcome<f64> {
    Ok(page.find("#stage")?.place()?[3])
}

#[test]
fn three_caption_lines_leave_the_picture_70_percent_of_a_phone() {
    const LINES: &str = "const text = document.querySelector('.caption-text');
        return Math.round(text.offsetHeight / parseFloat(getComputedStyle(text).lineHeight));";
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        let mut with_three_lines = 0;
        for step in [1, 2, 4, 5, 11] {
            open_at(page, MERGE, step)?;
            let lines: usize = page.script(LINES)?;
            if lines <= 3 && page.all(".choices, .see, .came")?.is_empty() {
                with_three_lines += usize::from(lines == 3);
                let share = stage_height(page)? / f64::from(Size::PHONE.height);
                assert!(share >= 0.7, "step {step} leaves the picture {share:.2} of the height");
            }
        }
        assert!(with_three_lines > 0, "no caption has three lines");
        Ok(())
    });
}

#[test]
fn every_kind_of_card_is_below_the_picture_and_in_sight() {
    const FAULTS: &str = "
        const stage = document.querySelector('#stage').getBoundingClientRect();
        const card = document.querySelector('.lesson');
        const parts = [...card.querySelectorAll('p, button')].filter((it) => it.offsetHeight > 1);
        const faults = parts.filter((it) => {
            const { top, bottom, left, right } = it.getBoundingClientRect();
            return top < stage.bottom - 1 || bottom > innerHeight || left < 0 || right > innerWidth;
        }).map((it) => it.textContent);
        if (stage.width < innerWidth) faults.push('a column is beside the stage');
        if (document.querySelector('#stage .view-tools')) faults.push('tools lie on the stage');
        return faults;";
    in_each_browser(|page| {
        for size in [LAPTOP, Size::DESKTOP, Size::PHONE] {
            page.resize(size)?;
            for (query, part) in [
                ("lesson=05-repairing-logs&step=3", ".choices"),
                ("lesson=05-repairing-logs&step=4", ".answered"),
                ("lesson=05-repairing-logs&step=99", ".learnt"),
                ("lesson=level-4-leader&seed=1&step=2", "#you .choices"),
                ("scenario=watch-a-split&step=4", "#dare"),
                ("practice=14-split-cut-3", ".choices"),
            ] {
                page.open_as_is(query)?;
                page.find(part)?;
                let faults: Vec<String> = page.script(FAULTS)?;
                assert!(faults.is_empty(), "{query} on a {}: {faults:?}", size.name);
            }
        }
        Ok(())
    });
}

#[test]
fn the_picture_keeps_its_size_while_the_run_plays() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        // The dare has more text and more buttons than what replaces it while the run plays.
        for button in ["#lesson-next", "#dare-n1"] {
            page.open_as_is("scenario=watch-a-split&step=4")?;
            page.find("#dare")?;
            page.wait_for_rest()?;
            let before = stage_height(page)?;
            page.script::<()>(
                "window.heights = [];
                 new MutationObserver(() => {
                     if (document.querySelector('#lesson.between, #dare.plays'))
                         heights.push(document.querySelector('#stage').getBoundingClientRect().height);
                 }).observe(document.body, { subtree: true, childList: true, attributes: true });",
            )?;
            page.find(button)?.click()?;
            page.find("#lesson[data-place='1'], #dare.caption-text:not(.plays)")?;
            let heights: Vec<f64> = page.script("return heights;")?;
            assert!(!heights.is_empty(), "{button}: the run has not played");
            assert!(
                heights.iter().all(|height| (height - before).abs() < 1.0),
                "{button}: {before}, {heights:?}"
            );
        }
        Ok(())
    });
}

#[test]
fn a_name_points_at_its_thing_with_the_mouse_and_the_keyboard() {
    for scheme in Scheme::ALL {
        in_each_browser_as(&Look { scheme, ..Look::default() }, |page| {
            open_at(page, MERGE, 4)?;
            let names = page.all(".named")?;
            let [x, y, width, height] = names[0].place()?;
            page.expect_accessible("names in a caption")?;
            page.hover_at(1.0, 1.0)?;
            let quiet = still_picture(page)?;
            page.hover_at(x + width / 2.0, y + height / 2.0)?;
            let pointed = still_picture(page)?;
            assert!(pointed != quiet, "the first name lights nothing");
            page.hover_at(1.0, 1.0)?;
            assert!(still_picture(page)? == quiet, "the halo stays");

            assert_eq!(page.all(".named[tabindex='0']")?.len(), 1);
            page.find(".named[tabindex='0']")?.focus()?;
            assert!(still_picture(page)? == pointed, "the focus does not point");
            page.press(key::RIGHT)?;
            assert_eq!(page.focused()?.text()?, names[1].text()?);
            assert!(![quiet, pointed].contains(&still_picture(page)?), "the second name lights nothing");
            Ok(())
        });
    }
}

#[test]
fn the_panels_wait_during_a_lesson_and_come_back() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        page.press("v")?;
        page.find(".dock")?;
        page.find_on_map("02-leader-election")?.click()?;
        page.find("#lesson")?;
        assert!(page.all(".dock, #side, #offers")?.is_empty() && !page.find("#transport")?.is_shown()?);
        page.open_tool("#menu-panels")?;
        page.find(".dock")?;
        assert!(page.find("#transport")?.is_shown()?);
        page.find("#panels")?.click()?;
        page.wait_until("no panels", || Ok(page.all(".dock")?.is_empty()))?;
        page.script::<()>("location.reload();")?;
        page.find("#lesson")?;
        page.find(".header #lesson-close")?.click()?;
        page.find(".dock").map(drop)
    });
}

#[test]
fn on_a_phone_the_reader_crashes_a_node_during_a_lesson_and_comes_back() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        open_at(page, MERGE, 4)?;
        let height = stage_height(page)?;
        assert!(page.find("#scissors")?.is_shown()?);
        page.find("#menu-button")?.click()?;
        page.find("#menu-legend")?.click()?;
        page.find("#legend-close")?.click()?;
        page.select("n1")?;
        page.find("#stage .view")?.focus()?;
        page.by_role("button", "Crash")?.click()?;
        page.find("#lesson[data-left=true]")?;
        page.press(key::ESCAPE)?;
        page.wait_until("the button that plays", || page.find("#play")?.is_shown())?;
        page.find("#lesson-next")?.click()?;
        page.find("#lesson[data-left=false][data-place='3']")?;
        page.find("#outline-n1:not([data-role=down])")?;
        page.wait_until("the picture in its old size", || Ok((stage_height(page)? - height).abs() < 1.0))
    });
}

#[test]
fn a_late_press_on_skip_loses_no_caption() {
    in_each_browser(|page| {
        open_at(page, MERGE, 4)?;
        page.script::<()>(
            "const skip = () => document.querySelector('#lesson-next');
            await new Promise((arrived) => {
                const look = () => document.querySelector('.lesson[data-place=\"4\"]') && arrived();
                new MutationObserver(look).observe(document.body, { subtree: true, attributes: true });
                skip().click();
            });
            skip().click();
            skip().dispatchEvent(new KeyboardEvent('keydown', { key: 'n', bubbles: true }));",
        )?;
        page.wait_for_rest()?;
        page.find(".lesson[data-place='4']")?;
        page.press("n")?;
        page.find(".lesson[data-place='5']").map(drop)
    });
}
