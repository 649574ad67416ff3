//! The first view of a server's log: who was down when.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

use crate::files::{KEEP_SAVED_FILES, save};
use crate::outage::open_logs;

fn open_etcd(page: &Page) -> Outcome {
    open_logs(page, "etcd-3", ["m1", "m2", "m3"])
}

pub(super) fn paste(page: &Page, log: &str) -> Outcome {
    page.open_as_is("preset=three&panels=0")?;
    page.open_tool("Open a Raft log")?;
    page.find("#trace-text")?.script::<()>(
        "element.focus(); element.select(); document.execCommand('insertText', false, argument);",
        &log.into(),
    )?;
    page.find("#trace-read")?.click()
}

fn period(page: &Page) -> Outcome<String> {
    page.find("#timeline-period")?.text()
}

#[test]
fn the_timeline_opens_first_and_leads_to_its_lines() {
    in_each_browser(|page| {
        open_etcd(page)?;
        assert_eq!(page.all(".lane:not(.outages)")?.len(), 3);
        assert!(page.all("#stage, #play, #trace-counts")?.is_empty());
        page.expect_accessible("the timeline of a log")?;

        let down = page.all(".piece.is-down")?.remove(0);
        let said = down.label()?;
        assert!(said.contains(" down ("), "{said}");
        down.click()?;
        page.find("#timeline-line")?;
        assert!(page.find("#timeline-proof")?.text()?.contains(&said));
        page.expect_accessible("a pressed stretch")?;
        let line: String = page.find("#timeline-proof code")?.text()?.chars().take(100).collect();
        page.find("#timeline-line")?.click()?;
        assert!(page.find("#trace-current")?.text()?.contains(&line));
        page.find("#stage canvas")?;
        page.expect_accessible("the events below a timeline")?;

        page.find("#trace-show-events")?.click()?;
        page.wait_until("the stage is gone", || Ok(page.all("#stage")?.is_empty()))?;
        page.press(key::RIGHT)?;
        page.find("#stage canvas").map(drop)
    });
}

#[test]
fn choosing_an_outage_brings_it_close() {
    in_each_browser(|page| {
        open_etcd(page)?;
        let whole = period(page)?;
        page.find("#timeline-zoom")?.click()?;
        page.wait_until("a close view", || Ok(period(page)? != whole))?;
        let first = period(page)?;
        let others = page.all("#outage option:not([selected])")?;
        page.find("#outage")?.choose(&others[0].text()?)?;
        page.wait_until("another outage", || Ok(![&whole, &first].contains(&&period(page)?)))?;
        assert!(!page.all(".piece.no-leader:not(.short)")?.is_empty());
        page.by_role("button", "Show whole log")?.click()?;
        page.wait_until("the whole log", || Ok(period(page)? == whole))?;

        page.all(".piece.is-down")?[0].click()?;
        page.find("#timeline-closer")?.click()?;
        page.wait_until("a close view of the stretch", || Ok(period(page)? != whole))
    });
}

#[test]
fn a_pressed_outage_is_the_one_that_the_lab_plays() {
    in_each_browser(|page| {
        open_etcd(page)?;
        let whole = period(page)?;
        let last = page.all(".piece.no-leader")?.pop().expect("the log has outages");
        let length = last.text()?;
        last.click()?;
        page.find(".piece.no-leader[aria-current='true']")?;
        assert!(page.find("#timeline-proof")?.text()?.contains("so there was no majority"));
        let chosen = page.find("#outage option[selected]")?.text()?;
        assert!(length.ends_with(" s") && chosen.ends_with(&length), "{length}: {chosen}");
        assert_eq!(period(page)?, whole);
        Ok(())
    });
}

#[test]
fn the_timeline_works_with_keys_and_on_a_phone() {
    in_each_browser(|page| {
        open_etcd(page)?;
        page.resize(Size { name: "phone", width: 390, height: 844 })?;
        let pieces = page.all(".lane:not(.outages) .piece")?;
        pieces[0].focus()?;
        page.press(key::RIGHT)?;
        let second = pieces[1].label()?;
        assert_eq!(page.focused()?.label()?, second);
        page.press(key::ENTER)?;
        page.wait_until("its times", || Ok(page.find("#timeline-proof")?.text()?.contains(&second)))?;
        assert!(page.all("#stage")?.is_empty(), "the arrow has not stepped through the log");
        for piece in &pieces {
            let [x, _, width, _] = piece.place()?;
            assert!(width >= 3.0 && x >= 0.0 && x + width <= 390.0, "{}", piece.label()?);
        }
        let overflow: u32 = page.script(
            "const main = document.querySelector('main'); return main.scrollWidth - main.clientWidth;",
        )?;
        assert_eq!(overflow, 0);
        Ok(())
    });
}

#[test]
fn the_timeline_can_be_copied_and_saved() {
    let clipboard = |write: &str| {
        format!(
            "Object.defineProperty(navigator.clipboard, 'writeText', {{ configurable: true, value: async (text) => {{ {write} }} }});"
        )
    };
    in_each_browser(|page| {
        open_etcd(page)?;
        page.script::<()>(KEEP_SAVED_FILES)?;
        page.script::<()>(&clipboard("window.copied = text;"))?;
        page.find("#timeline-copy")?.click()?;
        page.wait_for_text("Copied ✓")?;
        let text: String = page.script("return window.copied;")?;
        assert!(text.starts_with(&page.find("#trace-verdict")?.text()?), "{text}");
        assert!(text.contains(&period(page)?) && text.contains(": down ("), "{text}");

        page.script::<()>(&clipboard("throw new Error('not allowed');"))?;
        assert_eq!(save(page, "#timeline-copy")?.text, text, "without a clipboard, the text becomes a file");

        page.find("#timeline-zoom")?.click()?;
        page.by_role("button", "Show whole log")?;
        let picture = save(page, "#timeline-save")?;
        assert_eq!(picture.name, "timeline.svg");
        assert!(picture.text.contains(&period(page)?) && picture.text.contains("no leader for"));
        Ok(())
    });
}

#[test]
fn the_evidence_against_a_rule_stays_above_the_timeline() {
    in_each_browser(|page| {
        paste(
            page,
            "2026-01-01T10:00:00.1Z a1 became leader at term 2\n2026-01-01T10:00:05.0Z b2 became leader at term 2",
        )?;
        assert_eq!(
            page.find("#trace-verdict")?.text()?,
            "It looks as if a1 and b2 were both leader in term 2."
        );
        assert!(page.find(".trace-evidence")?.place()?[1] < page.find("#log-timeline")?.place()?[1]);
        page.all(".trace-evidence button")?[0].click()?;
        assert!(page.find("#trace-current")?.text()?.contains("a1 became leader"));
        Ok(())
    });
}

#[test]
fn a_log_without_times_opens_with_the_stage() {
    in_each_browser(|page| {
        paste(page, "a1 became leader at term 2\nb2 became leader at term 3")?;
        page.wait_for_text("The leader is b2")?;
        page.find("#stage canvas")?;
        assert!(page.all("#log-timeline")?.is_empty());
        Ok(())
    });
}
