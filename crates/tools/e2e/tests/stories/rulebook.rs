//! The page of the rulebook: its keyboard, its layouts, and its handout.

use recraft_e2e::{Look, Outcome, Page, in_each_browser, in_each_browser_as, key};

use crate::cards::expect_in_sight;
use crate::lanes::LAPTOP;
use crate::shell::{PHONE, click_in_sight, in_two_looks};

/// Goes on to the last caption with `press`. The page ignores a press just after a caption has arrived.
fn read_captions(page: &Page, press: impl Fn() -> Outcome) -> Outcome {
    let is_last =
        "const { place, beats } = document.querySelector('#lesson').dataset; return place == beats - 1;";
    page.wait_until("the last caption", || {
        page.wait_for_rest()?;
        page.find(":root:not([data-just-arrived]) #lesson[data-moving=false]")?;
        if page.script(is_last)? {
            return Ok(true);
        }
        press()?;
        Ok(false)
    })
}

#[test]
fn the_keyboard_switches_a_line_off_and_replays_its_run() {
    in_each_browser(|page| {
        page.open_as_is("rules")?;
        page.by_role("switch", "12 From the first conflict on, delete your entries.")?.focus()?;
        page.press(key::SPACE)?;
        page.find("#line-delete-conflicts[aria-checked=false]")?;
        page.find("#lesson-next:focus")?;
        read_captions(page, || page.press(key::ENTER))?;
        page.wait_for_text("Violated: State-machine safety.")?;
        page.expect_accessible("a line that is off")?;
        page.press(key::ENTER)?;
        page.wait_for_text("The same run, with line 12 on")?;
        page.press(key::ESCAPE)?;
        page.find("#line-delete-conflicts[aria-checked=true]:focus").map(drop)
    });
}

#[test]
fn on_a_phone_a_run_has_its_own_screen_and_the_list_keeps_its_place() {
    in_each_browser_as(&Look { size: PHONE, ..Look::default() }, |page| {
        page.open_as_is("rules")?;
        let switch = page.find("#line-delete-conflicts")?;
        switch.focus()?;
        let place = switch.place()?;
        switch.click()?;
        page.find("#lesson")?;
        read_captions(page, || page.find("#lesson-next")?.click())?;
        expect_in_sight(page, "#all-rules, #run-switch, #stage, #run-verdict, #lesson-next")?;
        page.script::<()>("history.back();")?;
        page.find(".rulebook:not(.shows-run) #line-delete-conflicts[aria-checked=true]")?;
        assert!((switch.place()?[1] - place[1]).abs() < 1.0, "the list has scrolled");
        Ok(())
    });
}

#[test]
#[ignore = "soak"]
fn all_of_raft_fits_beside_a_run_on_a_small_laptop() {
    in_two_looks(LAPTOP, |page, language| {
        page.open_as_is(&format!("rules=last-term&step=3&lang={language}"))?;
        page.find("#run-verdict")?;
        expect_in_sight(page, ".rule-switch[id^=line-], #stage, #run-verdict, #lesson-next")?;
        page.expect_contrast("the rulebook")?;
        click_in_sight(page, "#edit-line")?;
        expect_in_sight(page, "#rule-code, #rule-check, #stage")?;
        click_in_sight(page, "#rule-check")?;
        page.find("#rule-show")?;
        page.find("#rulebook #row-last-term.off")?;
        page.expect_accessible("the editor on the page of the rulebook")
    });
}

#[test]
#[ignore = "soak"]
fn on_a_phone_help_leads_to_teach() {
    in_two_looks(PHONE, |page, language| {
        page.open_as_is(&format!("rules&lang={language}"))?;
        expect_in_sight(page, "#lessons-button, #rules-button, #sandbox-button, #examples-button")?;
        click_in_sight(page, "#help-button")?;
        click_in_sight(page, "#help-teach")?;
        page.find("#teachers-link").map(drop)
    });
}
