//! The user is a node.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

fn shows(page: &Page, what: &str) -> Outcome {
    page.find(&format!("#you[data-shows={what}]")).map(drop)
}

#[test]
#[ignore = "soak"]
fn a_wrong_answer_shows_its_harm_and_the_keyboard_is_enough() {
    in_each_browser(|page| {
        page.resize(Size::PHONE)?;
        page.open_as_is("lesson=level-5-in-a-split&seed=1")?;
        page.find("#lesson[data-place='0']")?;
        page.press("n")?;
        shows(page, "turn")?;
        page.expect_accessible("a turn")?;
        assert!(page.all("#outline [data-node]")?.is_empty(), "the other nodes are hidden");
        page.press("1")?;
        page.wait_for_text("In ReCraft, you are not elected yet.")?;
        page.find("#harm")?;
        page.expect_accessible("the harm")?;
        page.find("#which-rule")?.click()?;
        page.find("#side .checks:has(.violated)")?;
        page.find("#column-close")?.click()?;
        page.find("#lesson-next")?.focus()?;
        page.press(key::ENTER)?;
        shows(page, "turn")?;
        page.press("2")?;
        page.find("#lesson .verdict-line.good")?;
        page.press("n")?;
        shows(page, "turn")?;
        page.press("1")?;
        page.find("#lesson .verdict-line.good")?;
        page.press("n")?;
        page.wait_for_text("1 of 2 right at the first try.")
    });
}

#[test]
fn the_map_leads_to_the_levels() {
    in_each_browser(|page| {
        page.open_as_is("")?;
        page.find_on_map("level-1-one-vote")?.click()?;
        page.wait_for_text(&crate::texts::of("level-1-one-vote")[0])
    });
}

#[test]
fn a_user_can_be_a_node_of_any_run_and_stop() {
    in_each_browser(|page| {
        page.open("preset=three&seed=3&speed=1")?;
        page.select("n2")?;
        page.find("#be")?.click()?;
        page.wait_for_text("Do you vote for n1?")?;
        crate::keeping::reload(page)?;
        page.wait_for_text("Do you vote for n1?")?;
        page.find("#you [data-choice='1']")?.click()?;
        page.wait_for_text("Safe, but it costs time.")?;
        page.wait_for_text("n2 refuses")?;
        page.find("#lesson-next")?.click()?;
        page.find("#you [data-choice='0']")?.click()?;
        shows(page, "right")?;
        page.find("#you-close")?.click()?;
        page.find("#outline [data-node=n1]").map(drop)
    });
}
