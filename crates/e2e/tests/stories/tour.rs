//! The first visit: one sentence, a cluster, and a tour that replaces the sentence. Also tests the legend,
//! which explains the symbols.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

/// The texts of all visible buttons. Buttons without a text give an empty string.
const BUTTONS: &str = "
    return [...document.querySelectorAll('.app button, .app select, .app input')]
        .filter((it) => !it.closest('.outline') && it.checkVisibility() && it.getBoundingClientRect().width > 1)
        .map((it) => it.innerText.trim());";

/// The position and size of the stage in the window.
const STAGE: &str = "const { x, y, width, height } = document.getElementById('stage').getBoundingClientRect(); return [x, y, width, height];";

fn hint(page: &Page, part: &str) -> Outcome {
    page.wait_until(&format!("the tour to say “{part}”"), || {
        let hints = page.all("#hint")?;
        let Some(hint) = hints.first() else { return Ok(false) };
        Ok(hint.text()?.contains(part))
    })
}

/// Opens the page like a first visit.
fn first_visit(page: &Page) -> Outcome {
    page.open("")?;
    page.script::<()>("localStorage.clear();")?;
    page.open("")
}

#[test]
fn the_first_screen_has_a_title_and_few_buttons() {
    in_each_browser(|page| {
        for size in Size::ALL {
            page.resize(size)?;
            first_visit(page)?;
            assert_eq!(page.find("#now-what")?.text()?, "Raft: five computers keep the same data");
            let buttons: Vec<String> = page.script(BUTTONS)?;
            // Only the two tools on the stage are icons without a text.
            let words = buttons.iter().filter(|word| !word.is_empty()).count();
            assert!(buttons.len() <= 15 && buttons.len() - words <= 2, "on a {}: {buttons:?}", size.name);
            page.expect_accessible(&format!("the first screen on a {}", size.name))?;
        }
        Ok(())
    });
}

#[test]
fn the_tour_follows_the_user_and_never_moves_the_stage() {
    in_each_browser(|page| {
        first_visit(page)?;
        let before: [f64; 4] = page.script(STAGE)?;
        let still = |what: &str| -> Outcome {
            assert_eq!(page.script::<[f64; 4]>(STAGE)?, before, "the stage has moved: {what}");
            Ok(())
        };
        page.find("#begin")?.click()?;
        hint(page, "try a failure")?;
        still("after the first election")?;
        page.find("#offer-write")?.click()?;
        still("after a write")?;
        page.find("#offer-fault")?.click()?;
        hint(page, "works without this node")?;
        page.find("#offer-fault")?.click()?;
        hint(page, "cut the network")?;
        page.expect_accessible("the tour")?;
        page.find("#offer-cut")?.click()?;
        hint(page, "back in time")?;
        page.find("#play")?.click()?;
        page.press(key::HOME)?;
        hint(page, "can become two")?;
        // Another command in the past starts a branch.
        page.press("1c")?;
        page.find("#branches")?;
        page.press(key::ESCAPE)?;
        still("after a branch")?;
        page.press(key::ESCAPE)?;
        assert!(page.all("#hint")?.is_empty());
        page.open("")?;
        page.find("#begin")?.click()?;
        page.find("#offer-fault")?;
        assert!(page.all("#hint")?.is_empty(), "the tour is shown a second time");
        Ok(())
    });
}

#[test]
fn a_link_opens_its_run_without_the_tour() {
    in_each_browser(|page| {
        page.open_as_is("preset=seven&play=1&speed=1")?;
        page.find("#offer-fault")?;
        assert!(page.all("#hint")?.is_empty());
        Ok(())
    });
}

#[test]
fn one_key_shows_all_panels_and_the_page_remembers_them() {
    in_each_browser(|page| {
        first_visit(page)?;
        assert!(page.all("#speed")?.is_empty());
        page.press("v")?;
        page.find("#speed")?;
        page.open("")?;
        page.find("#tab-explore")?;
        page.find("#panels")?.click()?;
        page.wait_until("the first screen", || Ok(page.all("#tab-explore")?.is_empty()))
    });
}

#[test]
fn the_search_finds_actions_views_scenarios_and_lessons() {
    in_each_browser(|page| {
        first_visit(page)?;
        let choose = |words: &str| -> Outcome {
            page.press_holding(key::CONTROL, "k")?;
            page.wait_until("the field", || {
                Ok(page.focused()?.attribute("id")?.as_deref() == Some("search-field"))
            })?;
            page.press(words)?;
            page.press(key::ENTER)
        };
        choose("crash n3")?;
        page.find("#outline-n3[data-role='down']")?;
        choose("logs")?;
        page.find("#board")?;
        page.press_holding(key::CONTROL, "k")?;
        page.press("add two servers")?;
        page.wait_for_text("Change the members of c1…")?;
        page.expect_accessible("a search with results")?;
        page.find("#search-field")?.fill("paxos")?;
        page.expect_accessible("a search without results")?;
        page.press(key::ESCAPE)?;
        choose("figure 8")?;
        page.find("#lesson")?;
        // When the user chooses something in the menu, the menu closes.
        page.find("#menu-button")?.click()?;
        page.find("#menu-present")?.click()?;
        page.find(".presenting")?;
        assert!(page.all("#menu-present")?.is_empty(), "the menu lies over what is presented");
        Ok(())
    });
}

/// On a busy computer, keys arrive before the page has shown the results for the letters before them.
#[test]
fn the_search_acts_on_all_keys_of_a_fast_typist() {
    in_each_browser(|page| {
        first_visit(page)?;
        for (words, keys, crashed) in [
            ("crash n3", "['Enter']", "n3"),
            ("crash", "['ArrowDown', 'ArrowDown', 'ArrowUp', 'Enter']", "n2"),
        ] {
            page.press_holding(key::CONTROL, "k")?;
            page.find("#search-field")?;
            page.script::<()>(&format!(
                "const field = document.getElementById('search-field');
                 field.value = '{words}';
                 field.dispatchEvent(new InputEvent('input', {{ bubbles: true }}));
                 for (const key of {keys}) field.dispatchEvent(new KeyboardEvent('keydown', {{ key, bubbles: true, cancelable: true }}));"
            ))?;
            page.find(&format!("#outline-{crashed}[data-role='down']"))?;
        }
        Ok(())
    });
}

#[test]
fn the_legend_explains_only_symbols_on_the_stage() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7&speed=1")?;
        page.find("#legend-button")?.click()?;
        let shown = || page.find("#legend")?.text();
        let first = shown()?;
        assert!(first.contains("Follower") && first.contains("Election timer"), "{first}");
        assert!(!first.contains("crown"), "{first}");
        page.press(key::ESCAPE)?;
        page.find("#play")?.click()?;
        page.wait_until("the leader in the legend", || Ok(shown()?.contains("Leader")))?;
        page.wait_until("a message in the legend", || Ok(shown()?.contains("Heartbeat")))?;
        page.find("#play")?.click()?;
        page.expect_accessible("the legend")?;
        page.find("#legend-close")?.click()?;
        assert_eq!(page.all("#legend")?.len(), 0);
        assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("legend-button"));
        page.press("k")?;
        page.find("#legend")?;
        page.resize(Size::PHONE)?;
        page.wait_until("the legend on a phone", || page.find("#legend")?.is_shown())
    });
}

#[test]
fn on_the_first_screen_a_client_writes_and_a_split_does_not_move_the_stage() {
    in_each_browser(|page| {
        first_visit(page)?;
        let before: [f64; 4] = page.script(STAGE)?;
        page.find("#begin")?.click()?;
        hint(page, "try a failure")?;
        assert!(page.find("#offer-write")?.text()?.contains("apple = green"), "the apple is red already");
        page.find("#offer-split:not([aria-disabled])")?.click()?;
        page.find(".has-river")?;
        assert_eq!(page.script::<[f64; 4]>(STAGE)?, before);
        Ok(())
    });
}

#[test]
fn the_key_e_shows_all_terms_and_hides_them_again() {
    in_each_browser(|page| {
        page.open_as_is("scenario=watch-a-split")?;
        page.wait_for_text(&crate::texts::of("watch-a-split")[0])?;
        let picture = || page.script::<String>("return document.querySelector('#stage canvas').toDataURL();");
        page.press("e")?;
        let with_terms = crate::lessons::still_picture(page)?;
        page.press("e")?;
        page.wait_until("the data", || Ok(picture()? != with_terms))?;
        page.press("e")?;
        page.wait_until("the terms", || Ok(picture()? == with_terms))
    });
}

#[test]
fn a_finger_can_end_the_presenter_view() {
    in_each_browser(|page| {
        page.resize(Size::PHONE)?;
        for query in ["preset=three&seed=1", "scenario=election", "lesson=stop-a-cluster"] {
            page.open_as_is(&format!("{query}&present=1"))?;
            page.find(".presenting .main:not(.awaiting)")?;
            let [x, y, width, height] = page.find("#present")?.place()?;
            page.tap_at(x + width / 2.0, y + height / 2.0)?;
            page.find(".app:not(.presenting)")?;
        }
        page.expect_no_trouble()
    });
}

#[test]
fn a_story_that_the_keyboard_opens_continues_with_enter() {
    in_each_browser(|page| {
        first_visit(page)?;
        page.find("#start-raft")?.focus()?;
        page.press(key::ENTER)?;
        page.wait_until("the focus on Next", || {
            Ok(page.focused()?.attribute("id")?.as_deref() == Some("lesson-next"))
        })
    });
}
