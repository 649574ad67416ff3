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
#[ignore = "soak"]
fn the_picture_has_the_same_size_at_each_step_of_a_stop() {
    in_each_browser(|page| {
        for size in [Size::PHONE, LAPTOP] {
            page.resize(size)?;
            for (stop, steps) in [(format!("lesson={MERGE}"), 1..=11), ("scenario=chapter-1".into(), 1..=12)]
            {
                let mut heights = Vec::new();
                for step in steps {
                    page.open_as_is(&format!("{stop}&step={step}"))?;
                    page.find(".lesson")?;
                    heights.push(stage_height(page)?);
                }
                heights.dedup();
                assert!(
                    heights.len() == 1 && heights[0] >= 0.6 * f64::from(size.height),
                    "{stop}: {heights:?}"
                );
            }
        }
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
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
                ("scenario=watch-a-split&step=4", "#move-how"),
                ("lesson=lose-a-write", "#tool-write"),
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
fn a_small_phone_in_landscape_shows_the_whole_caption_of_a_challenge() {
    let size = Size { name: "small phone in landscape", width: 640, height: 360 };
    in_each_browser_as(&Look { size, ..Look::default() }, |page| {
        page.open_as_is("scenario=chapter-1&step=24")?;
        let [_, top, _, height] = page.find(".lesson .says")?.place()?;
        let [_, ways_top, ..] = page.find(".lesson .ways")?.place()?;
        assert!(top >= 0.0 && top + height <= ways_top + 1.0, "{top} + {height} > {ways_top}");
        Ok(())
    });
}

#[test]
fn the_picture_keeps_its_size_while_the_run_plays_onto_a_side_road() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        page.open_as_is("scenario=watch-a-split&step=2")?;
        page.find("#lesson")?;
        page.wait_for_rest()?;
        let before = stage_height(page)?;
        page.script::<()>(
            "window.heights = [];
             new MutationObserver(() => heights.push(document.querySelector('#stage').getBoundingClientRect().height))
                 .observe(document.body, { subtree: true, childList: true, attributes: true });",
        )?;
        page.find("#lesson-next")?.click()?;
        page.find("#move-n1")?;
        page.find("#lesson-next")?.click()?;
        page.find("#lesson[data-place='2'][data-moving=false]")?;
        let heights: Vec<f64> = page.script("return heights;")?;
        assert!(
            !heights.is_empty() && heights.iter().all(|height| (height - before).abs() < 1.0),
            "{heights:?}"
        );
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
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
fn the_column_waits_during_a_lesson_and_comes_back() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        page.press("v")?;
        page.find("#side")?;
        page.find_on_map("02-leader-election")?.click()?;
        page.find("#lesson")?;
        assert!(page.all("#side, #offers")?.is_empty() && !page.find("#transport")?.is_shown()?);
        page.open_tool("Details")?;
        page.find("#side")?;
        assert!(page.find("#transport")?.is_shown()?);
        page.find("#details")?.click()?;
        page.wait_until("no column", || Ok(page.all("#side")?.is_empty()))?;
        page.script::<()>("location.reload();")?;
        page.find("#lesson")?;
        page.find(".header #lesson-close")?.click()?;
        page.find("#side").map(drop)
    });
}

#[test]
fn the_card_of_a_node_in_a_lesson_leads_to_the_sandbox_where_time_runs() {
    in_each_browser_as(&Look { size: Size::PHONE, ..Look::default() }, |page| {
        open_at(page, MERGE, 4)?;
        page.open_tool("Legend")?;
        page.find("#column-close")?.click()?;
        page.select("n1")?;
        page.find("#to-sandbox")?;
        assert!(page.all("#crash, .inspector input")?.is_empty());
        page.find("#to-sandbox")?.click()?;
        page.find("#outline[data-playing=true]")?;
        page.find("#crash")?.click()?;
        page.find("#outline-n1[data-role=down]")?;
        page.script::<()>("history.back();")?;
        page.find("#lesson[data-left=false][data-place='3']")?;
        page.find("#outline-n1:not([data-role=down])").map(drop)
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
