//! The cards: their state and main actions are in sight without scrolling, and they take their room without hiding a pin.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

use crate::lanes::{LAPTOP, SMALL_PHONE, middle};
use crate::stage::selected_message_point;

/// Five nodes at 337 ms, after a write (`#pin-0`) and a split (`#pin-1`). Only n1 has entered its new cluster.
fn after_a_split(page: &Page, size: Size) -> Outcome {
    page.resize(size)?;
    play_to_the_split(page, "en")?;
    page.wait_for_text("c1 has split into c2 and c3")
}

pub(crate) fn play_to_the_split(page: &Page, language: &str) -> Outcome {
    page.open_as_is(&format!("preset=five&seed=3&chance=keyed&speed=1&panels=0&lang={language}"))?;
    let step = "#next-step";
    for button in [step, step, step, "#offer-write", step, step, "#offer-split", step, step] {
        page.find(button)?.click()?;
        page.wait_for_rest()?;
    }
    page.find("#outline-c2").map(drop)
}

/// Waits until nothing covers or cuts off any of these elements.
pub(crate) fn expect_in_sight(page: &Page, css: &str) -> Outcome {
    let script = format!(
        "const all = [...document.querySelectorAll({css:?})];
         return all.length > 0 && all.every((it) => {{
             const {{ left, top, bottom, width }} = it.getBoundingClientRect();
             return [top + 3, bottom - 3].every((y) => it.contains(document.elementFromPoint(left + width / 2, y)));
         }});"
    );
    page.wait_until(&format!("{css} to be in sight"), || page.script(&script))
}

fn click_in_lanes(page: &Page, css: &str) -> Outcome {
    let (x, y) = middle(page, css)?;
    page.click_at(x, y)
}

fn expect_in_lanes(page: &Page, pin: &str) -> Outcome {
    page.wait_for_rest()?;
    let [left, _, width, _] = page.find("#lanes")?.place()?;
    let [x, _, pin_width, _] = page.find(pin)?.place()?;
    assert!(left <= x && x + pin_width <= left + width, "{pin} is at {x}, and the lanes are {width} wide");
    assert!(left + width <= page.find("#side")?.place()?[0], "the card covers the lanes");
    Ok(())
}

#[test]
fn one_click_on_a_message_shows_why_it_will_be_refused() {
    in_each_browser(|page| {
        after_a_split(page, LAPTOP)?;
        // The ring of a selected message shows where it is. Another card leaves it at that point.
        page.select("m64")?;
        page.find("#stage .view")?.focus()?;
        page.wait_for_rest()?;
        expect_in_sight(page, "#fate, #fields tr, #actions .button")?;
        page.find("#fate.no")?;
        let (x, y) = selected_message_point(page)?;
        page.select("n2")?;
        page.find("#stage .view")?.focus()?;
        page.wait_for_rest()?;
        page.click_at(x, y)?;

        page.find(".card[data-message=m64]")?;
        page.wait_for_text("The message is from epoch 0, but n5 will already be in epoch 1.")?;
        let values: Vec<String> = page.script(
            "return [...document.querySelectorAll('#fields .deciding td')].map((it) => it.innerText.trim());",
        )?;
        assert_eq!(values, ["0", "1"]);
        page.expect_accessible("the card of a message")?;
        page.expect_contrast("the card of a message")?;

        page.find("#arrive")?.click()?;
        page.find("#fate.yes")?;
        page.wait_for_text("n5 accepted it")?;
        page.by_role("button", "AppendEntries reply to n1 (I have entry 4)")?.click()?;
        page.find(".card[data-message]:not([data-message=m64])")?;
        page.resize(SMALL_PHONE)?;
        expect_in_sight(page, "#fate strong, #actions .button")?;
        page.expect_no_trouble()
    });
}

#[test]
fn the_card_of_a_node_shows_all_of_figure_2_without_scrolling() {
    in_each_browser(|page| {
        after_a_split(page, LAPTOP)?;
        let bar = page.find("#offer-write")?.place()?;
        page.select("n1")?;
        expect_in_sight(page, ".variables tr, #actions .button")?;
        let rows: Vec<String> = page.script(
            "return [...document.querySelectorAll('.variables tr')].map((row) => row.innerText.trim().replace(/\\s+/g, ' '));",
        )?;
        let expected = [
            "epoch 1",
            "currentTerm 0",
            "votedFor none",
            "log 1 1 1 1 0 terms of entries 1 to 5",
            "commitIndex 4",
            "lastApplied 4",
            "nextIndex matchIndex",
            "n2 5 0",
            "n3 5 0",
        ];
        assert_eq!(rows, expected);
        let [_, top, width, height] = page.find("#side")?.place()?;
        assert!(width >= 360.0 && height >= 600.0 && top + height <= bar[1], "{width} × {height} px");
        assert_eq!(page.find("#offer-write")?.place()?.map(f64::to_bits), bar.map(f64::to_bits));
        page.expect_accessible("the card of a leader")?;

        page.resize(SMALL_PHONE)?;
        page.find("#side .variables")?;
        expect_in_sight(page, "#actions .button")?;
        page.expect_no_trouble()
    });
}

#[test]
fn nothing_shifts_under_a_dragged_pin_and_a_clicked_pin_stays_in_view() {
    in_each_browser(|page| {
        after_a_split(page, LAPTOP)?;
        page.find("#offer-fault")?.click()?;
        page.find(".run-lanes.open #pin-2")?;
        page.wait_for_rest()?;
        let places = || -> Outcome<Vec<f64>> {
            let mut places = Vec::new();
            for css in ["#stage", "#lanes", "#pin-0", "#play"] {
                places.extend(page.find(css)?.place()?);
            }
            // The split's pin gets thinner, so that the fault map shows below it.
            let [left, top, width, _] = page.find("#pin-1")?.place()?;
            places.extend([left, top, width]);
            Ok(places)
        };
        let before = places()?;
        let (x, y) = middle(page, "#pin-2")?;
        page.mouse_down(x, y)?;
        page.mouse_move(x - 40.0, y)?;
        page.find(".time-line.holding")?;
        assert_eq!(places()?, before);
        page.wait_for_text("For the split, with this seed")?;
        assert_eq!(places()?, before, "with the fault map");
        page.mouse_up()?;
        page.wait_until("an earlier crash", || Ok(!page.find("#pin-2")?.label()?.contains("337")))?;
        page.wait_for_rest()?;

        click_in_lanes(page, "#pin-1")?;
        expect_in_sight(page, "#map-show")?;
        expect_in_lanes(page, "#pin-1")?;
        page.resize(SMALL_PHONE)?;
        page.find(".timeline #map-show")?;
        expect_in_sight(page, "#map-show")?;
        page.expect_no_trouble()
    });
}

#[test]
fn a_pin_at_the_end_of_crowded_lanes_stays_in_view_beside_its_card() {
    in_each_browser(|page| {
        after_a_split(page, Size { name: "small laptop", width: 900, height: 720 })?;
        page.find("#offer-fault")?.click()?;
        page.find(".run-lanes.open #pin-2")?;
        for _ in 0..3 {
            page.find("#next-step")?.click()?;
            page.wait_for_rest()?;
        }
        page.find("#offer-fault")?.click()?;
        page.find("#pin-3")?;
        page.find("#lanes")?.focus()?;
        page.press(key::HOME)?;
        page.wait_for_rest()?;
        click_in_lanes(page, "#pin-3")?;
        page.find("#lane-card")?;
        expect_in_lanes(page, "#pin-3")
    });
}

#[test]
fn a_section_stays_open_in_the_next_card_that_has_it() {
    in_each_browser(|page| {
        after_a_split(page, LAPTOP)?;
        page.select("n1")?;
        page.unfold("data-section")?;
        expect_in_sight(page, "#write")?;
        page.select("c2")?;
        page.find(".cluster [open] > #data-section")?.click()?;
        page.press(key::ESCAPE)?;
        page.select("n2")?;
        page.find(".node details:not([open]) > #data-section")?;
        page.expect_no_trouble()
    });
}

#[test]
fn a_word_from_the_search_leads_the_keyboard_to_its_card() {
    in_each_browser(|page| {
        for size in [LAPTOP, SMALL_PHONE] {
            page.resize(size)?;
            page.open_as_is("preset=three&seed=3&panels=0")?;
            page.message_on_its_way(&[])?;
            page.press_holding(key::CONTROL, "k")?;
            page.find("#search-field")?.type_text("RequestVote")?;
            page.press(key::ENTER)?;
            page.find("#fate")?;
            page.wait_until("the card's title to have the focus", || {
                Ok(page.focused()?.attribute("id")?.as_deref() == Some("card-title"))
            })?;
            assert!(page.focused()?.text()?.starts_with("RequestVote"));
            // Space has played the run on the title. It must not press some button once the card is closed.
            page.press(key::ESCAPE)?;
            page.find("#stage .view:focus")?;
        }
        // The presenter view has no card.
        page.resize(LAPTOP)?;
        page.open_as_is("preset=three&seed=3&present=1")?;
        page.press_holding(key::CONTROL, "k")?;
        page.find("#search-field")?.type_text("currentTerm")?;
        page.press(key::ENTER)?;
        page.find("#stage .view:focus")?;
        page.expect_no_trouble()
    });
}
