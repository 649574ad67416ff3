//! What only a browser can tell about a press: double clicks, and the keyboard focus. `src/app/tests/input_table` has the rest.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

use crate::lecture::write;

fn double_click(page: &Page, css: &str) -> Outcome {
    page.find(css)?;
    page.wait_for_rest()?;
    page.find(css)?.double_click()?;
    page.wait_for_rest()
}

#[test]
fn a_double_click_takes_one_step() {
    in_each_browser(|page| {
        for step in [2, 3] {
            page.open_as_is(&format!("lesson=02-leader-election&step={step}"))?;
            double_click(page, "#lesson-next")?;
            page.find(&format!("#lesson[data-place='{step}']"))?;
            assert!(page.all("#notice")?.is_empty());
        }
        page.open_as_is("scenario=chapter-1&step=23")?;
        double_click(page, "#lesson-next")?;
        page.find("#lesson[data-place='23'] #lesson-back")?;
        double_click(page, "#move-n1")?;
        assert_eq!(page.find("#move-n1")?.label()?, "Connect n1 again");
        Ok(())
    });
}

#[test]
fn a_double_click_does_not_undo_itself() {
    in_each_browser(|page| {
        page.open_as_is("preset=three&seed=1&panels=0")?;
        double_click(page, "#help-button")?;
        page.find("#sheet-close")?.click()?;
        write(page, "# One\n\n# Two\n\n# Three\n")?;
        page.find("#lecture-as-text")?.click()?;
        double_click(page, "#moment-remove-0")?;
        assert_eq!(page.all("[id^=moment-remove]")?.len(), 2);
        Ok(())
    });
}

#[test]
fn a_key_on_the_focused_button_does_not_skip_a_question() {
    in_each_browser(|page| {
        page.open_as_is("practice=1")?;
        page.find("#lesson-next:focus")?;
        page.press(&[key::ENTER, key::SPACE, key::ENTER].concat())?;
        page.find("#lesson[data-place='0'][data-moving=false] #lesson-next:focus")?;
        page.find("#skip-question")?.focus()?;
        page.press(key::ENTER)?;
        page.find("#lesson-next:focus")?;
        page.find("#quiz-hand-in")?.click()?;
        page.wait_for_text("You skipped 1 question, so it gives no point.")
    });
}

#[test]
fn a_black_screen_covers_the_lecture_and_gives_the_focus_back() {
    in_each_browser(|page| {
        page.open_as_is("lecture=raft")?;
        page.find("#lecture-bar[data-shows=text]")?;
        for (off, on) in [(".", "."), ("b", key::ENTER), ("b", key::PAGE_DOWN)] {
            page.press(off)?;
            page.find("#blank-screen:focus")?;
            assert!(page.script::<bool>(
                "return document.elementFromPoint(innerWidth - 30, innerHeight - 30).id === 'blank-screen';"
            )?);
            page.press(on)?;
            page.find("#lecture-bar[data-place='0']:focus")?;
        }
        Ok(())
    });
}
