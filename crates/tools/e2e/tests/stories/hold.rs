//! Held messages and timers. After a scenario has ended on hold, the run can continue. The stage says what is
//! on hold, and has a button that releases it.

use recraft_e2e::{Outcome, Page, in_each_browser, key};

/// Writes a key, and waits for the response.
fn write(page: &Page) -> Outcome {
    page.find("#outline-c1")?.script::<()>("element.click();", &serde_json::Value::Null)?;
    page.unfold("data-section")?;
    page.find("#key")?.fill("k")?;
    page.find("#value")?.fill("1")?;
    page.find("#write")?.click()?;
    page.show("events")?;
    page.find(".line[data-name='client-answered']").map(drop)
}

#[test]
#[ignore = "soak"]
fn writes_get_a_response_after_a_scenario_that_holds_everything() {
    in_each_browser(|page| {
        page.open("story=figure-8&speed=5")?;
        let place = || -> Outcome<[u32; 2]> {
            page.script("const { place, beats } = document.querySelector('#lesson').dataset; return [Number(place), Number(beats)];")
        };
        page.find("#lesson-next")?;
        while let [now, beats] = place()?
            && now < beats
        {
            page.find("#lesson-next")?.click()?;
            page.wait_until("the next caption", || Ok(place()?[0] > now))?;
        }
        assert_eq!(page.find("#on-hold .words")?.text()?, "Everything is on hold");
        page.expect_accessible("a scenario that holds everything")?;
        page.find("#play")?.click()?;
        page.wait_until("everything to be released", || Ok(page.all("#on-hold")?.is_empty()))?;
        write(page)
    });
}

#[test]
fn everything_on_hold_can_be_released_with_the_keyboard() {
    in_each_browser(|page| {
        page.open("story=split-vote&speed=5")?;
        page.find("#lesson-close")?.click()?;
        page.find("#release-all")?;
        page.find("#help-button")?.focus()?;
        page.wait_until("the way to the button by Tab", || {
            page.press(key::TAB)?;
            Ok(page.focused()?.attribute("id")?.as_deref() == Some("release-all"))
        })?;
        page.press(key::ENTER)?;
        page.wait_until("everything to be released", || Ok(page.all("#on-hold")?.is_empty()))?;
        page.find("#play")?.click()?;
        write(page)
    });
}
