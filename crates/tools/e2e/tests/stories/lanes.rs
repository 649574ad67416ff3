//! Pins by mouse, keyboard and finger, and the room that the lanes and cards leave to the stage.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

pub(crate) const LAPTOP: Size = Size { name: "laptop", width: 1280, height: 720 };
pub(crate) const SMALL_PHONE: Size = Size { name: "small phone", width: 375, height: 553 };

/// Five nodes, paused in a split, in which the leader n1 has just crashed. The crash is `#pin-1`.
fn crash_in_a_split(page: &Page, size: Size) -> Outcome {
    page.resize(size)?;
    page.open_as_is("preset=five&seed=3&chance=keyed&speed=1&play=1&panels=0")?;
    page.find("#offer-split:not([aria-disabled])")?;
    page.find("#play")?.click()?;
    page.find("#offer-split")?.click()?;
    page.find("#next-step")?.click()?;
    page.wait_for_text("Step 2")?;
    page.find("#offer-fault")?.click()?;
    page.find("#outline-n1[data-role=down]").map(drop)
}

pub(crate) fn middle(page: &Page, css: &str) -> Outcome<(f64, f64)> {
    let [x, y, width, height] = page.find(css)?.place()?;
    Ok((x + width / 2.0, y + height / 2.0))
}

#[test]
fn a_crash_can_be_dragged_to_another_node_and_moved_by_keys() {
    in_each_browser(|page| {
        crash_in_a_split(page, LAPTOP)?;
        let original = page.find("#pin-1")?.label()?;
        let (x, y) = middle(page, "#pin-1")?;
        page.drag((x, y), (x, middle(page, "#lane-n2")?.1))?;
        page.find("#outline-n2[data-role=down]")?;
        assert_eq!(page.find("#pin-1")?.label()?, original.replace("n1", "n2"));
        page.wait_for_text("instead of")?;

        page.find("#pin-1")?.focus()?;
        page.press(key::DOWN)?;
        page.find("#pin-1[aria-label*='crash n3']:focus")?;
        page.press(key::LEFT)?;
        page.wait_for_text("Step 1")?;
        page.press(key::DELETE)?;
        page.find("#pin-1[aria-label*='switched off']:focus")?;
        page.press(key::ENTER)?;
        page.find("#lane-card:focus")?;
        page.expect_accessible("the lanes with the card of a pin")?;
        page.press(key::ESCAPE)?;
        page.find("#pin-1:focus")?;
        page.press_holding(key::CONTROL, "zzzz")?;
        page.wait_until("the first crash", || Ok(page.find("#pin-1")?.label()? == original))?;
        page.expect_no_trouble()
    });
}

#[test]
fn the_stage_keeps_about_half_of_the_height_and_no_card_covers_it() {
    in_each_browser(|page| {
        crash_in_a_split(page, LAPTOP)?;
        page.find(".run-lanes.open")?;
        page.press("4")?;
        for size in [LAPTOP, Size::DESKTOP] {
            page.resize(size)?;
            let [card_x, ..] = page.find("#side")?.place()?;
            let [x, _, width, height] = page.find("#stage")?.place()?;
            assert!(x + width <= card_x + 0.5, "{}", size.name);
            assert!(height >= 0.43 * f64::from(size.height), "{height} px on a {}", size.name);
        }
        Ok(())
    });
}

#[test]
fn the_lanes_do_not_open_while_the_pointer_is_on_the_stage() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&seed=3&panels=0")?;
        page.hover_at(60.0, 300.0)?;
        page.press("2c")?;
        page.find("#outline-n2[data-role=down]")?;
        assert!(page.all(".run-lanes.open")?.is_empty());
        page.hover_at(400.0, 10.0)?;
        page.find(".run-lanes.open").map(drop)
    });
}

#[test]
fn on_a_phone_the_lanes_are_pulled_up_and_buttons_move_a_pin() {
    in_each_browser(|page| {
        crash_in_a_split(page, SMALL_PHONE)?;
        assert!(page.all(".run-lanes.open")?.is_empty());
        let (x, y) = middle(page, "#lanes")?;
        page.drag_by_touch((x, y), (x, y - 100.0))?;
        let (x, y) = middle(page, "#pin-1")?;
        page.tap_at(x, y)?;
        let original = page.find("#pin-1")?.label()?;
        page.find("#pin-later")?.click()?;
        page.wait_until("a later crash", || Ok(page.find("#pin-1")?.label()? != original))?;
        page.expect_accessible("the lanes on a phone")?;
        page.find("#pin-earlier")?.click()?;
        page.wait_until("the first crash", || Ok(page.find("#pin-1")?.label()? == original))
    });
}
