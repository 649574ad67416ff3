//! The scenario editor: errors and suggestions while the user types, recording a run, and playing the lesson.

use recraft_e2e::{Look, OrFail, Outcome, Page, Scheme, Size, in_each_browser, in_each_browser_as, key};
use recraft_protocol::edition::Edition;

fn open_desk(page: &Page) -> Outcome {
    page.open_tool("Write a lesson")?;
    page.find("#writing").map(drop)
}

fn text(page: &Page) -> Outcome<String> {
    page.find("#writing")?.value()
}

fn wait_for_verdict(page: &Page, says: &str) -> Outcome {
    page.wait_until(&format!("the verdict “{says}”"), || {
        Ok(page.find("#writing-verdict")?.text()?.contains(says))
    })
}

#[test]
#[ignore = "soak"]
fn the_editor_locates_errors_and_suggests_the_next_word() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        wait_for_verdict(page, "No errors")?;
        page.expect_accessible("the desk")?;
        page.find("#writing")?.fill("recraft scenario 1\nnodes 3\ncrush n1\n")?;
        wait_for_verdict(page, "Line 3, column 1")?;
        wait_for_verdict(page, "did you mean `crash`?")?;
        assert!(!page.find("#writing-play")?.is_enabled()?, "what cannot be read cannot be played");
        page.expect_accessible("a text with an error")?;
        page.find("#writing-verdict button")?.click()?;
        let selected: String = page.script(
            "const area = document.querySelector('#writing'); return area.value.slice(area.selectionStart, area.selectionEnd);",
        )?;
        assert_eq!(selected, "crush", "the caret goes to what is wrong");
        page.press("cra")?;
        page.wait_until("the offer", || Ok(page.find("#offer-0")?.text()? == "crash"))?;
        page.press_holding(key::CONTROL, " ")?;
        page.press(key::ENTER)?;
        page.wait_until("the word", || Ok(text(page)?.contains("\ncrash  n1\n")))?;
        wait_for_verdict(page, "No errors")?;
        page.press(key::ESCAPE)?;
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        assert!(text(page)?.contains("\ncrash  n1\n"), "what was written is kept");
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn a_scenario_can_be_played_and_then_edited_again() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        wait_for_verdict(page, "No errors")?;
        page.find("#writing-play")?.click()?;
        page.wait_for_text("Three nodes have just started.")?;
        assert_eq!(page.find("#lesson")?.attribute("data-beats")?.as_deref(), Some("4"));
        page.find("#lesson-edit")?.click()?;
        let written = text(page)?;
        page.find("#writing")?
            .fill(&written.replace("reveal because", "expect boss leads\nreveal because"))?;
        wait_for_verdict(page, "Line 15, column 1")?;
        page.find("#writing-play")?.click()?;
        page.wait_for_text("The run did not go as the lesson expects")
    });
}

#[test]
fn a_replaced_text_can_be_brought_back() {
    in_each_browser(|page| {
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        wait_for_verdict(page, "No errors")?;
        let own = "recraft scenario 1\nnodes 3\ncrash n1\n";
        page.find("#writing")?.fill(own)?;
        let shows = |what: &str, text: &str| page.wait_until(what, || Ok(self::text(page)? == text));
        shows("the own text", own)?;
        page.find("#record")?.click()?;
        page.wait_until("the record", || Ok(text(page)?.contains("seed 1")))?;
        page.press_holding(key::CONTROL, "z")?;
        shows("the own text after Undo", own)?;
        page.find("#writing-begin")?.choose("Empty lesson")?;
        page.wait_until("a new lesson", || Ok(text(page)?.contains("title \"My lesson\"")))?;
        page.expect_accessible("the way back to an earlier text")?;
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        page.find("#writing-back")?.click()?;
        shows("the own text after a reload", own)?;
        page.wait_until("no way back", || Ok(page.all("#writing-back")?.is_empty()))
    });
}

#[test]
fn recorded_runs_and_course_lessons_can_be_edited() {
    in_each_browser(|page| {
        page.open("preset=three&seed=4&speed=1")?;
        page.find("#begin")?.click()?;
        page.wait_until("some time", || {
            let now: u64 = page.script("return Number(document.querySelector('#outline').dataset.nowUs);")?;
            Ok(now > 400_000)
        })?;
        page.press("2c")?;
        page.find("#outline [data-node='n2'][data-role='down']")?;
        page.find("#play")?.click()?;
        open_desk(page)?;
        page.find("#record")?.click()?;
        page.wait_until("the record", || Ok(text(page)?.contains("s\ncrash n2")))?;
        wait_for_verdict(page, "No errors")?;
        page.find("#writing-begin")?.choose("Electing a leader")?;
        page.wait_until("the lesson", || Ok(text(page)?.contains("title \"Electing a leader\"")))?;
        wait_for_verdict(page, "No errors")?;
        page.find("#writing-begin")?.choose("Empty lesson")?;
        page.wait_until("a new lesson", || Ok(text(page)?.contains("title \"My lesson\"")))?;
        save_and_open_file(page)
    });
}

/// The saved file contains the text of the editor, and its edition. An opened file replaces the text.
fn save_and_open_file(page: &Page) -> Outcome {
    page.script::<()>(
        "const make = URL.createObjectURL; URL.createObjectURL = (blob) => { window.saved = blob; return make.call(URL, blob); };
         HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download; };",
    )?;
    page.find("#writing-save")?.click()?;
    let (name, saved): (String, String) =
        page.script("return window.saved.text().then((text) => [window.savedAs, text]);")?;
    let with_edition = text(page)?.replacen('\n', &format!("\nedition {}\n", Edition::LATEST), 1);
    assert!(name.ends_with(".scenario") && saved == with_edition, "{name}: {saved}");
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("other.scenario");
    let other = saved.replace("My lesson", "Another lesson");
    std::fs::write(&file, &other).or_fail("the file cannot be written")?;
    page.find("#writing-open")?.choose_file(&file)?;
    page.wait_until("the text of the file", || Ok(text(page)? == other))
}

#[test]
fn the_scenario_editor_works_on_a_phone() {
    let look = Look { size: Size::PHONE, scheme: Scheme::Dark, ..Look::default() };
    in_each_browser_as(&look, |page| {
        page.open("preset=three&seed=1")?;
        open_desk(page)?;
        wait_for_verdict(page, "No errors")?;
        let wide: bool = page.script("return document.documentElement.scrollWidth > innerWidth;")?;
        assert!(!wide, "the desk is wider than the phone");
        page.expect_accessible("the desk on a phone")
    });
}
