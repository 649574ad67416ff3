//! The views of a run. Each one shows the run, and all of them share the selection.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

/// Plays until a leader has committed a write, and pauses. Returns the leader.
fn open_with_committed_write(page: &Page, query: &str) -> Outcome<String> {
    page.open(query)?;
    page.find("#play")?.click()?;
    let leader = page.leader("c1")?;
    page.unfold("key-section")?;
    page.find("#key")?.fill("apple")?;
    page.find("#value")?.fill("red")?;
    page.find("#write")?.click()?;
    page.wait_for_event("gets a response to “put apple = red”")?;
    page.find("#play")?.click()?;
    Ok(leader)
}

#[test]
fn the_diagram_can_be_zoomed_and_panned_and_follows_again() {
    in_each_browser(|page| {
        open_with_committed_write(page, "preset=three&seed=5&speed=1")?;
        page.show("space-time")?;
        let view = page.find(".spacetime")?;
        let follows = |expected: &str| {
            page.wait_until("the diagram to follow, or not", || {
                Ok(view.attribute("data-follows")?.as_deref() == Some(expected))
            })
        };
        let span = || view.attribute("data-span");
        follows("true")?;
        let whole = span()?;
        page.find("#past-in")?.click()?;
        page.wait_until("less time", || Ok(span()? != whole))?;
        page.find(".plot")?.focus()?;
        page.press("-")?;
        page.wait_until("as much as before", || Ok(span()? == whole))?;
        let [x, y, width, height] = page.find(".plot canvas")?.place()?;
        page.drag((x + width / 2.0, y + height / 2.0), (x + width / 2.0 + 120.0, y + height / 2.0))?;
        follows("false")?;
        page.find("#past-follow")?.click()?;
        follows("true")?;
        // The name of a lane selects its node.
        page.click_at(x + 20.0, y + 12.0)?;
        page.find("[data-inspecting=n1]").map(drop)
    });
}

#[test]
fn the_quorum_view_calculates_quorums_and_membership_changes() {
    in_each_browser(|page| {
        open_with_committed_write(page, "preset=five&seed=5&speed=1")?;
        page.show("quorums")?;
        page.wait_for_text("3 of 5")?;
        page.find(".figure-5 [data-to='2']")?.click()?;
        page.wait_for_text("remove fewer than 3 nodes at once")?;
        page.find("#change-from")?;
        page.find(".figure-5 [data-to='9']")?.click()?;
        let recraft = page.find("[data-scheme=recraft]")?.text()?;
        assert!(recraft.contains("7 of 9, then 5 of 9"), "{recraft}");
        let joint = page.find("[data-scheme=joint]")?.text()?;
        assert!(joint.contains("5 to 7 votes"), "{joint}");
        page.show("data")?;
        page.wait_for_text("apple = red")
    });
}

#[test]
fn the_keyboard_can_choose_the_key_that_the_nodes_show() {
    in_each_browser(|page| {
        // The nodes do not show the keys of a load by themselves.
        page.open("preset=three&seed=7&speed=1&load=4&play=1")?;
        page.show("data")?;
        page.find("button.kv:first-child")?;
        page.find("#play")?.click()?;
        let picture = || page.script::<String>("return document.querySelector('#stage canvas').toDataURL();");
        page.wait_for_rest()?;
        let before = picture()?;
        page.find("button.kv:first-child")?.focus()?;
        page.press(key::ENTER)?;
        page.wait_until("another picture", || Ok(picture()? != before))
    });
}

#[test]
fn the_time_axis_of_the_charts_is_in_sight_on_a_laptop() {
    in_each_browser(|page| {
        page.resize(Size { name: "laptop", width: 1280, height: 720 })?;
        page.open("preset=five&seed=3&play=1&speed=1&load=2")?;
        page.show("charts")?;
        let [_, top, _, height] = page.find("#charts")?.place()?;
        assert!(top + height <= 720.5, "the charts end at {}", top + height);
        Ok(())
    });
}

#[test]
fn the_header_the_tabs_and_the_bar_fit_the_window() {
    in_each_browser(|page| {
        for language in ["en", "es"] {
            page.open(&format!("preset=five&seed=1&speed=1&play=1&lang={language}"))?;
            page.find("#offer-members")?;
            for width in [900, 1100, 1240, 1280, 1600] {
                page.resize(Size { name: "laptop", width, height: 700 })?;
                page.wait_until(&format!("rows that fit at {width} px in {language}"), || {
                    page.script(&format!(
                        "const fits = (row) => row.scrollWidth <= row.clientWidth;
                         return innerWidth === {width} && [...document.querySelectorAll('.header, .strip, .controls, .tries, .tries .button')].every(fits);"
                    ))
                })?;
            }
        }
        Ok(())
    });
}
