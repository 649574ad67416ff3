//! What people need who use only keys, a screen reader, or a page that is zoomed in.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

fn focused_id(page: &Page) -> Outcome<String> {
    page.script("return document.activeElement === document.body ? 'body' : document.activeElement.id;")
}

/// Presses a control with the keyboard, and waits until it is gone. Returns the id of what has the focus then.
fn heir_of(page: &Page, id: &str) -> Outcome<String> {
    page.find(&format!("#{id}:not([aria-disabled])"))?.focus()?;
    page.press(key::ENTER)?;
    page.wait_for(&format!("the focus after #{id}"), || {
        let focused = focused_id(page)?;
        Ok((focused != id && focused != "body").then_some(focused))
    })
}

fn wait_for_speech(page: &Page, words: &str) -> Outcome {
    page.wait_until(&format!("that “{words}” is spoken"), || {
        let said: String = page.script("return document.querySelector('#narration').textContent;")?;
        Ok(said.contains(words))
    })
}

#[test]
fn the_focus_moves_on_when_its_button_disappears() {
    in_each_browser(|page| {
        page.open_as_is("preset=seven&seed=7&speed=1&panels=0")?;
        assert_eq!(heir_of(page, "begin")?, "play");
        assert_eq!(heir_of(page, "offer-split")?, "offer-merge");
        assert_eq!(heir_of(page, "offer-merge")?, "offer-split");
        page.select("c4")?;
        heir_of(page, "open-split")?;
        assert!(page.script::<bool>("return !!document.activeElement.closest('.editor');")?);
        page.press(key::ESCAPE)?;
        page.select("n1")?;
        assert_eq!(heir_of(page, "column-close")?, "stage-picture");
        page.find("#teach-button")?.click()?;
        heir_of(page, "present-run").map(drop)
    });
}

#[test]
fn each_act_is_answered_aloud_and_a_grey_button_says_why() {
    in_each_browser(|page| {
        page.open("preset=three&seed=7")?;
        page.show("events")?;
        // The driver, like a mouse, can press a grey button.
        page.find("#undo[aria-disabled]")?.click()?;
        page.wait_for_text("There is nothing to undo.")?;
        page.find("#next")?.focus()?;
        page.press(key::TAB)?;
        page.press(key::RIGHT)?;
        wait_for_speech(page, "starts an election")?;
        page.press(key::LEFT)?;
        page.wait_for_text("There is no earlier event in this run.")?;
        page.show("state")?;
        page.unfold("key-section")?;
        page.find("#write")?.click()?;
        wait_for_speech(page, "apple")?;
        page.press("k")?;
        page.wait_until("the focus in the legend", || Ok(focused_id(page)? == "section-legend"))
    });
}

/// Yew pauses whenever it may, and a frame comes in each pause.
const BUSY_MACHINE: &str = "
    const [now, later] = [Date.now, setTimeout.bind(window)];
    let lost = 0;
    Date.now = () => now() + (lost += 20);
    window.setTimeout = (work, ms) => (ms === 0 ? requestAnimationFrame(() => later(work)) : later(work, ms));";

#[test]
fn the_focus_reaches_its_place_on_a_busy_machine() {
    in_each_browser(|page| {
        page.open("preset=three&seed=7")?;
        page.select("n2")?;
        page.wait_for_rest()?;
        page.script::<()>(BUSY_MACHINE)?;
        // A part of the page makes the element that gets the focus, after a pause.
        page.press("k")?;
        page.find("[open] > #section-legend:focus")?;
        page.press("w")?;
        page.find("#key:focus").map(drop)
    });
}

#[test]
fn a_screen_reader_stays_in_the_search_field_until_an_arrow_key_is_pressed() {
    in_each_browser(|page| {
        page.open("preset=three&seed=7")?;
        page.press_holding(key::CONTROL, "k")?;
        page.find("[role=combobox]:focus:not([aria-activedescendant])")?.type_text("crash n2")?;
        page.wait_until("the first result", || {
            let said: String =
                page.script("return document.querySelector('.search [role=status]').textContent;")?;
            Ok(said == "Crash n2")
        })?;
        page.press(key::UP)?;
        page.find("[role=combobox][aria-activedescendant=found-0]").map(drop)
    });
}

#[test]
fn at_400_percent_everything_is_in_one_column() {
    /// The controls and texts that are missing, or that a part of the page cuts off.
    const CUT_OFF: &str = "
        const isCut = (element) => {
            if (!element?.checkVisibility()) return true;
            const box = element.getBoundingClientRect();
            for (let around = element; around !== document.body; around = around.parentElement) {
                const room = around.getBoundingClientRect();
                if (getComputedStyle(around).overflowY !== 'visible' && (box.top < room.top - 1 || box.bottom > room.bottom + 1)) return true;
            }
            return box.left < 0 || box.right > innerWidth + 1;
        };
        const wide = document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : [];
        return [...wide, ...WANTED.filter((css) => isCut(document.querySelector(css)))];";
    in_each_browser(|page| {
        for (width, height) in [(320, 200), (640, 400), (911, 417)] {
            page.resize(Size { name: "zoomed", width, height })?;
            for (query, wanted) in [
                ("preset=five&seed=7&speed=1&play=1&panels=0", ["#offer-fault", "#offer-write", "#play"]),
                ("lesson=05-repairing-logs", [".caption-text", "#lesson-next", "#stage"]),
                ("lesson=no-winner", ["#task-text", "#task-next", "#stage"]),
            ] {
                page.open_as_is(query)?;
                page.find(wanted[0])?;
                let cut: Vec<String> = page.script(&CUT_OFF.replace("WANTED", &format!("{wanted:?}")))?;
                assert!(cut.is_empty(), "{query} at {width} × {height}: {cut:?}");
            }
        }
        Ok(())
    });
}
