//! What if? From the run on the stage to hundreds of runs, and back to one of them.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use recraft_e2e::{Outcome, Page, in_each_browser, key};

use crate::keeping::reload;

/// Waits until this many rows are complete, and returns the verdict.
pub(crate) fn verdict(page: &Page, rows: usize) -> Outcome<String> {
    page.wait_for("all runs of all rows", || {
        let is_complete =
            page.all("#dots [role=slider]")?.len() == rows && !page.all("[data-complete=true]")?.is_empty();
        is_complete.then(|| page.find("#what-if-verdict")?.text()).transpose()
    })
}

fn search(page: &Page, words: &str) -> Outcome {
    page.press_holding(key::CONTROL, "k")?;
    page.find("#search-field")?.type_text(words)?;
    page.press(key::ENTER)
}

#[test]
fn a_region_fails_in_hundreds_of_runs_and_the_worst_one_opens() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3&speed=5&play=1")?;
        page.leader("c1")?;
        search(page, "fsync latency")?;
        page.find("#disk")?.choose("1–2 ms")?;
        page.find("#regions")?.choose("3 regions")?;
        page.find("#crash-east")?.click()?;
        page.by_role("button", "Restart region: east")?;
        page.expect_accessible("regions, links and disks")?;
        page.press(key::ESCAPE)?;
        page.open_tool("What if?")?;
        page.find("#what-if-seeds")?.choose("20 runs")?;
        page.wait_for_text("20 of 20 runs")?;
        verdict(page, 4)?;
        page.wait_for_text("30–40 ms between regions, a write to disk takes 1–2 ms")?;
        page.expect_accessible("an experiment")?;

        page.find("#dots-3")?.focus()?;
        page.press(key::END)?;
        let selected = page.find("#what-if-selected")?.text()?;
        let worst = page.find("[data-worst='3']")?.text()?;
        assert!(selected.ends_with(&format!("Longest gap: {worst} ms")), "{selected}");
        page.press(key::ENTER)?;
        assert_eq!(page.find("#what-if-run p")?.text()?, selected);
        page.script::<()>("history.back();")?;
        assert_eq!(page.find("#what-if-selected")?.text()?, selected);
        page.find("#what-if-watch")?.click()?;
        page.find("#what-if-back")?.click()?;
        page.find("#what-if-table")?.click()?;
        assert!(page.find("#what-if-figures")?.text()?.contains(&worst));
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn a_ready_experiment_can_be_stopped_changed_and_brought_back() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        search(page, "experiments")?;
        page.find("#experiment-8-three-to-five")?.click()?;
        let said = verdict(page, 2)?;
        assert!(said.starts_with("“ReCraft”: "), "{said}");

        page.find("#what-if-story li:first-child .part")?.fill("many")?;
        page.press(key::ENTER)?;
        page.wait_for_text("“nodes many”: found `many`")?;
        page.find("#what-if-undo")?.click()?;
        page.wait_until("the error to go", || Ok(page.all("#what-if-problems p")?.is_empty()))?;
        // Until the text has been read again, the page still shows the complete results from before the error.
        page.wait_until("the field to come back", || {
            let value: String =
                page.script("return document.querySelector('#what-if-story .part').value;")?;
            Ok(value == "3")
        })?;
        assert_eq!(verdict(page, 2)?, said);

        page.find("#what-if-edit")?.click()?;
        let text = page.find("#what-if-text")?.value()?;
        page.find("#what-if-text")?.fill(&text.replace("seeds 100", "seeds 50000"))?;
        page.find("#what-if-apply")?.click()?;
        page.wait_for_text("of 50000 runs")?;
        page.find("#what-if-play")?.click()?;
        page.wait_for_text("Stopped. A verdict needs all runs.")
    });
}

#[test]
#[ignore = "soak"]
fn a_reload_keeps_the_experiment_and_the_way_back_to_it() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.open_tool("What if?")?;
        page.find("#what-if-seeds")?.choose("20 runs")?;
        page.wait_for_text("20 of 20 runs")?;
        page.by_role("button", "Stop varying this")?.click()?;
        verdict(page, 1)?;
        page.find("#what-if-vary")?.choose("Number of nodes")?;
        let of_gap = verdict(page, 3)?;
        assert!(of_gap.contains("comes from the patience of the clients"), "{of_gap}");
        page.wait_for_text("ms without a leader")?;
        page.expect_accessible("a gap with the time without a leader")?;
        page.by_role("button", "Without a leader")?.click()?;
        page.wait_until("another measure", || Ok(verdict(page, 3)? != of_gap))?;
        let said = verdict(page, 3)?;

        reload(page)?;
        assert_eq!(verdict(page, 3)?, said);

        page.find("[data-worst='2']")?.click()?;
        let run = page.find("#what-if-run p")?.text()?;
        reload(page)?;
        assert_eq!(page.find("#what-if-run p")?.text()?, run);
        page.find("#what-if-back")?.click()?;
        assert_eq!(verdict(page, 3)?, said);

        page.press(key::ESCAPE)?;
        reload(page)?;
        page.wait_for_rest()?;
        assert!(page.all(".what-if")?.is_empty(), "a closed sheet stays closed");
        page.open_tool("What if?")?;
        assert_eq!(verdict(page, 3)?, said);
        Ok(())
    });
}

#[test]
fn a_changed_experiment_from_a_link_says_why_it_does_not_apply_also_after_a_reload() {
    in_each_browser(|page| {
        let text = "recraft scenario 1\nseeds 10\nnodes 5\nuntil c1 has a leader\nmeasure elections within 1s\ncrash n4\n";
        // The code has version 1 and is not compressed.
        let code = BASE64_URL_SAFE_NO_PAD.encode([&[1, 0], text.as_bytes()].concat());
        page.go_to(&format!("{}#scenario={code}", page.url()))?;
        verdict(page, 1)?;
        page.find("#what-if-story li:first-child .part")?.fill("3")?;
        page.press(key::ENTER)?;
        let why = "“crash n4”: there is no n4";
        page.wait_for_text(why)?;
        page.expect_accessible("runs that do not apply")?;
        reload(page)?;
        page.wait_for_text(why)
    });
}
