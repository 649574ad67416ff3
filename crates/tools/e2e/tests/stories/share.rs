//! Shared links, and errors in them.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use recraft_e2e::{Failure, Outcome, Page, in_each_browser, key};

fn now_us(page: &Page) -> Outcome<u64> {
    page.script("return Number(document.querySelector('#outline').dataset.nowUs);")
}

/// The whole text of the outline.
fn outline(page: &Page) -> Outcome<String> {
    page.script("return document.querySelector('#outline').textContent;")
}

/// Opens the sheet for sharing, and returns the link.
pub(crate) fn link(page: &Page) -> Outcome<String> {
    page.open_share()?;
    page.wait_for("the link", || {
        let link = page.find("#run-link")?.value()?;
        Ok(link.contains("#r=").then_some(link))
    })
}

fn go_and_wait(page: &Page, url: &str) -> Outcome {
    page.go_to(url)?;
    page.wait_until("the page to be ready", || {
        let ready: bool = page.script("return document.documentElement.dataset.ready === 'true';")?;
        Ok(ready)
    })
}

/// Plays a run with a crash. Then goes back in time and crashes another node instead, which starts a branch.
fn create_branch(page: &Page) -> Outcome {
    page.open("preset=five&seed=7&speed=1")?;
    page.find("#begin")?.click()?;
    page.wait_until("some time to pass", || Ok(now_us(page)? > 700_000))?;
    page.press("3")?;
    page.press("c")?;
    page.wait_until("more time to pass", || Ok(now_us(page)? > 1_000_000))?;
    page.press(" ")?;
    page.press(key::HOME)?;
    page.press(".")?;
    page.wait_until("the first event", || Ok(now_us(page)? > 0))?;
    page.press("2")?;
    page.press("c")?;
    page.show("data")?;
    fold_the_lanes(page)?;
    page.press("2")
}

/// The first fault opens them, and then the outline also lists the run before the latest edit, which a link does not have.
fn fold_the_lanes(page: &Page) -> Outcome {
    page.find(".timeline.open #lanes-toggle")?.click()?;
    page.wait_for_rest()
}

#[test]
fn a_link_opens_the_same_run_at_the_same_moment() {
    in_each_browser(|page| {
        create_branch(page)?;
        page.wait_for_rest()?;
        let now = now_us(page)?;
        let words = outline(page)?;
        let first_link = link(page)?;
        assert!(first_link.len() - first_link.find("#r=").unwrap_or(0) < 300, "{first_link}");
        page.press(key::ESCAPE)?;

        page.go_to("about:blank")?;
        go_and_wait(page, &first_link)?;
        page.wait_until("the moment of the link", || Ok(now_us(page)? == now))?;
        fold_the_lanes(page)?;
        assert_eq!(outline(page)?, words);
        page.find("[open] > #section-data")?;
        assert!(page.all("#notice")?.is_empty(), "nothing has to be said");
        // The same moment gives the same link. The link contains the moment, the branch, the view, and the
        // hash of the state.
        assert_eq!(link(page)?, first_link);
        page.press(key::ESCAPE)?;
        assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("search-button"));
        Ok(())
    });
}

#[test]
fn a_link_is_copied_with_one_click_and_a_message() {
    in_each_browser(|page| {
        page.open("preset=three&seed=4")?;
        let link = link(page)?;
        page.find("#copy-run-link")?.click()?;
        page.wait_until("that it is said", || {
            Ok(!page.find("#copy-run-link + [role='status']")?.text()?.is_empty())
        })?;
        let selected: String = page.script("return document.getSelection().toString() || document.activeElement.value || document.querySelector('#run-link').value;")?;
        assert_eq!(selected, link);
        let frame = page.find("#frame")?.value()?;
        let run = link.replace("#", "embed.html?size=fill#");
        assert!(frame.starts_with(&format!("<iframe src=\"{run}\"")), "{frame}");
        let all = page.all("input[name='link-from']")?;
        all[1].click()?;
        page.wait_until("another link", || Ok(page.find("#run-link")?.value()? == link))
            .map_err(|_| Failure::new("the beginning is the beginning, by either way"))
    });
}

#[test]
fn an_invalid_link_shows_an_error_and_changes_nothing() {
    in_each_browser(|page| {
        page.open("preset=three&seed=4")?;
        let good = link(page)?;
        page.press(key::ESCAPE)?;
        page.press("1")?;
        page.press("c")?;
        let words = page
            .wait_for("the crash", || Ok(Some(outline(page)?).filter(|words| words.contains("n1, down"))))?;
        let (base, text) = good.split_once("#r=").unwrap_or((&good, ""));
        let long = "A".repeat(70_000);
        for (bad, says) in [
            ("", "It is incomplete"),
            (&text[..text.len() / 2], "is incomplete"),
            ("%3Cscript%3Ealert(1)%3C/script%3E", "It is damaged"),
            ("BwAB", "It has version 7"),
            ("AQEBAQEBAQEB", "damaged or incomplete"),
            ("AQACBG5vbmUAAAAA", "a scenario that this page does not have"),
            (long.as_str(), "It is too long"),
        ] {
            page.script::<()>(&format!("location.hash = 'r={bad}'; return null;"))?;
            page.wait_until(&format!("what is wrong with {}", &bad[..bad.len().min(20)]), || {
                let notices = page.all("#notice")?;
                let Some(notice) = notices.first() else { return Ok(false) };
                Ok(notice.text()?.contains(says))
            })?;
            assert_eq!(outline(page)?, words, "nothing has changed");
        }
        // After these errors, a valid link still opens.
        page.script::<()>(&format!("location.hash = 'r={text}'; return null;"))?;
        page.wait_until("the good one", || Ok(outline(page)? != words && page.all("#notice")?.is_empty()))?;
        // If the page opens with an invalid link, it shows its default run.
        page.go_to("about:blank")?;
        go_and_wait(page, &format!("{base}#r=BwAB"))?;
        page.wait_for_text("It has version 7")?;
        page.find("#outline-n5").map(drop)
    });
}

#[test]
fn a_link_to_a_scenario_shows_its_captions() {
    in_each_browser(|page| {
        let text = "recraft scenario 1\ntitle \"Three nodes\"\nnodes 3\nsay \"They have just started.\"\nafter 20ms\nsay \"Later.\"\n";
        // The code has version 1 and is not compressed.
        let code = BASE64_URL_SAFE_NO_PAD.encode([&[1, 0], text.as_bytes()].concat());
        page.go_to(&format!("{}#scenario={code}&us=20000", page.url()))?;
        page.wait_for_text("Later.")?;
        page.find("#lesson-back")?.click()?;
        page.wait_for_text("They have just started.")
    });
}

/// The link contains only the name of the scenario and one more command.
#[test]
fn a_link_of_the_first_release_to_a_library_scenario_opens() {
    in_each_browser(|page| {
        page.go_to(&format!("{}#r=AQACCmxvZy1yZXBhaXLPMhgB6AcAAQDSoAoZ7_J6AA", page.url()))?;
        page.wait_until("the crash", || Ok(outline(page)?.contains("n1, down")))
    });
}

#[test]
fn a_link_with_the_time_of_a_caption_opens_before_the_commands_after_it() {
    let text = "recraft scenario 1\nnodes 3\nsay \"All are up.\"\ncrash n1\nafter 5ms\nsay \"Not n1.\"\n";
    let code = recraft_share::text::write(recraft_share::Packing::Plain, text.as_bytes());
    in_each_browser(|page| {
        go_and_wait(page, &format!("{}#scenario={code}&us=0", page.url()))?;
        page.wait_for_text("All are up.")?;
        let n1: String = page.script("return document.querySelector('#outline-n1').textContent;")?;
        assert!(!n1.contains("down"), "{n1}");
        Ok(())
    });
}

#[test]
fn a_link_to_a_text_keeps_its_edition_and_an_older_one_has_edition_3() {
    let code = |text: &str| recraft_share::text::write(recraft_share::Packing::Plain, text.as_bytes());
    let lesson = code("recraft scenario 1\nnodes 3\nsay \"All are up.\"\n");
    let experiment = code("recraft scenario 1\nseeds 5\nnodes 3\nmeasure longest gap within 1s\n");
    in_each_browser(|page| {
        let open = |link: &str| {
            page.go_to("about:blank")?;
            go_and_wait(page, &format!("{}#scenario={link}", page.url()))
        };
        for (option, edition) in [("", 3), ("&edition=4", 4)] {
            open(&format!("{lesson}{option}"))?;
            page.wait_for_text("All are up.")?;
            page.open_share()?;
            for field in ["#run-link", "#students-link"] {
                let link = page.find(field)?.value()?;
                assert!(link.contains(&format!("&edition={edition}")), "{link}");
            }
            open(&format!("{experiment}{option}"))?;
            page.find("#what-if-edit")?.click()?;
            let text = page.find("#what-if-text")?.value()?;
            assert!(text.contains(&format!("\nedition {edition}\n")), "{text}");
        }
        open(&format!("{lesson}&edition=99"))?;
        page.wait_for_text("It needs edition 99 of the protocol")
    });
}
