//! Examples and Teach: how few clicks lead to what people come for, without scrolling.

use recraft_e2e::{Look, Outcome, Page, Size, in_each_browser, in_each_browser_as};

use crate::cards::expect_in_sight;
use crate::lanes::LAPTOP;
use crate::shell::{PHONE, click_in_sight, in_two_looks};

fn click_all(page: &Page, controls: &str) -> Outcome {
    controls.split(' ').try_for_each(|control| click_in_sight(page, control))
}

#[test]
fn figure_8_and_a_quiz_link_are_two_clicks_from_the_sandbox_and_the_own_run_is_one_click_back() {
    in_two_looks(LAPTOP, |page, language| {
        page.open_as_is(&format!("preset=three&seed=7&panels=0&lang={language}"))?;
        click_all(page, "#next-step #next-step #next-step")?;
        let own = page.find("#now-why")?.text()?;
        click_all(page, "#examples-button #story-figure-8")?;
        page.find("#lesson")?;
        click_in_sight(page, "#sandbox-button")?;
        assert_eq!(page.find("#now-why")?.text()?, own);
        click_all(page, "#teach-button #copy-teachers-link")?;
        assert!(page.find("#teachers-link")?.value()?.contains("?chapters=1-3"));
        page.expect_accessible("Teach")?;
        page.expect_contrast("Teach")?;
        click_in_sight(page, "#page-sandbox-button")?;
        assert_eq!(page.find("#now-why")?.text()?, own);
        Ok(())
    });
}

#[test]
fn an_outage_a_sample_log_a_lecture_and_a_code_block_are_near_the_first_screen() {
    let size = Size { name: "laptop with its bars", width: 1366, height: 680 };
    in_each_browser_as(&Look { size, ..Look::default() }, |page| {
        page.open_as_is("")?;
        page.find("#examples-button")?.click()?;
        expect_in_sight(page, "#shelf-famous .picture-card")?;
        page.wait_until("all thumbnails", || {
            page.script("return [...document.images].filter((it) => it.naturalWidth > 0).length === 36;")
        })?;
        page.expect_accessible("Examples")?;
        page.expect_contrast("Examples")?;
        click_in_sight(page, "#story-raft-liveness-2020")?;
        page.wait_for_text("Cloudflare's etcd")?;

        click_all(page, "#examples-button #to-shelf-merges #figure-merge")?;
        expect_in_sight(page, "#copy-code-block")?;
        assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("copy-code-block"));
        assert_eq!(page.find("#code-block")?.value()?, "```recraft scenario=merge step=1\n```\n");

        click_all(page, "#sheet-close #examples-button #sample-log")?;
        page.wait_for_text("The longest time without a leader lasted 7.0 s")?;

        click_all(page, "#teach-button #present-recraft")?;
        page.wait_for_text("How can a cluster reorganise itself")
    });
}

#[test]
#[ignore = "soak"]
fn no_control_of_the_header_covers_another_or_leaves_the_window() {
    const UNREACHABLE: &str = "return [...document.querySelectorAll('.header :is(button, summary)')].filter((it) => {
        const { left, right, top, height } = it.getBoundingClientRect();
        const isOnTop = [left + 3, right - 3].every((x) => it.contains(document.elementFromPoint(x, top + height / 2)));
        return it.checkVisibility() && !isOnTop;
      }).map((it) => it.id);";
    in_each_browser(|page| {
        for (query, closes_captions) in [
            ("", false),
            ("lesson=02-leader-election&ask=number", false),
            ("scenario=figure-8-mistake&step=6", false),
            ("scenario=figure-8-mistake&step=6", true),
        ] {
            page.open_as_is(&format!("{query}&lang=es"))?;
            if closes_captions {
                page.find("#lesson-close")?.click()?;
            }
            for width in [375, 390, 480, 660, 768, 910, 1000, 1160, 1280] {
                page.resize(Size { name: "one of many", width, height: 700 })?;
                page.wait_until(&format!("a tidy header at {width} px for “{query}”"), || {
                    Ok(page.script::<Vec<String>>(UNREACHABLE)?.is_empty())
                })?;
            }
        }
        Ok(())
    });
}

#[test]
fn sandbox_leaves_the_run_of_an_experiment_and_does_not_open_its_chart() {
    in_each_browser(|page| {
        for query in ["", "preset=three&seed=7"] {
            page.open_as_is(query)?;
            for control in
                ["#examples-button", "#experiment-8-three-to-five", "[data-complete=true]", "#what-if-watch"]
            {
                page.find(control)?.click()?;
            }
            page.find("#what-if-run")?;
            page.find("#sandbox-button:not([aria-current])")?.click()?;
            page.find("#sandbox-button[aria-current]")?;
            assert!(page.all(".what-if, #what-if-run")?.is_empty(), "{query}");
        }
        Ok(())
    });
}

#[test]
fn a_phone_has_four_tabs_and_finds_search_and_teach_in_help() {
    in_two_looks(PHONE, |page, language| {
        page.open_as_is(&format!("preset=five&seed=3&panels=0&lang={language}"))?;
        expect_in_sight(page, ".door:not(#teach-button), #help-button")?;
        click_all(page, "#help-button #help-teach")?;
        expect_in_sight(page, ".page .door, #sheet-close")?;
        click_all(page, "#sheet-close #help-button #help-search")?;
        page.find("#search-field")?;
        click_all(page, "#sheet-close #examples-button")?;
        expect_in_sight(page, ".page .door:not(#page-teach-button), #sheet-close, #sample-log")?;
        expect_in_sight(page, "#story-election img")?;
        page.find("#story-election")?.click()?;
        expect_in_sight(page, "#lesson-close, #examples-button, #help-button, #share-button")
    });
}
