//! The Sandbox without its panels: one sentence, a cluster and a few buttons. Also tests the search and the legend.

use recraft_e2e::{Outcome, Page, Size, in_each_browser, key};

/// The position and size of the stage in the window.
const STAGE: &str = "const { x, y, width, height } = document.getElementById('stage').getBoundingClientRect(); return [x, y, width, height];";

/// Opens the page like a first visit.
fn first_visit(page: &Page) -> Outcome {
    page.open("")?;
    page.script::<()>("localStorage.clear();")?;
    page.open("")
}

/// Opens the page like a visitor who has pressed Sandbox the last time, opens the lanes, and waits until the apple is saved.
fn return_and_play(page: &Page) -> Outcome<[f64; 4]> {
    first_visit(page)?;
    page.find("#sandbox-button")?.click()?;
    page.find("#transport")?;
    page.open("")?;
    page.find("#lanes-toggle")?.click()?;
    page.find(".run-lanes.open")?;
    let stage = page.script(STAGE)?;
    page.wait_for_text("apple = green")?;
    Ok(stage)
}

#[test]
#[ignore = "soak"]
fn with_open_lanes_the_offers_and_a_branch_never_move_the_stage() {
    in_each_browser(|page| {
        let before = return_and_play(page)?;
        for offer in ["#offer-write", "#offer-fault", "#offer-cut"] {
            page.find(&format!("{offer}:not([aria-disabled])"))?.click()?;
            assert_eq!(page.script::<[f64; 4]>(STAGE)?, before, "after {offer}");
        }
        page.find("#play")?.click()?;
        page.press(key::HOME)?;
        // Another command in the past starts a branch.
        page.press("1c")?;
        page.find("#branches")?;
        page.press(key::ESCAPE)?;
        assert_eq!(page.script::<[f64; 4]>(STAGE)?, before, "after a branch");
        Ok(())
    });
}

#[test]
fn the_offers_keep_their_places_whatever_they_say() {
    const PLACES: &str = "return [...document.querySelectorAll('#offers > *')].map((it) => it.getBoundingClientRect()).flatMap((it) => [Math.round(it.x), Math.round(it.y), Math.round(it.width)]);";
    in_each_browser(|page| {
        for size in [Size::DESKTOP, Size::PHONE] {
            page.resize(size)?;
            page.open_as_is("preset=figure-3&seed=3&speed=1&play=1&panels=0")?;
            page.find("#offer-split:not([aria-disabled]):not(.adventure)")?;
            let before: Vec<i32> = page.script(PLACES)?;
            for (offer, result) in [
                ("#offer-write", "#offer-split.adventure"),
                ("#offer-split", "#offer-merge:not([aria-disabled])"),
                ("#offer-fault", "[data-role='down']"),
            ] {
                page.find(&format!("{offer}:not([aria-disabled])"))?.click()?;
                page.find(result)?;
                assert_eq!(page.script::<Vec<i32>>(PLACES)?, before, "after {offer} on a {}", size.name);
            }
        }
        Ok(())
    });
}

#[test]
fn a_link_opens_its_run_without_the_first_screen() {
    in_each_browser(|page| {
        for query in ["preset=five", "seed=3", "panels=0", "play=0"] {
            page.open_as_is(query)?;
            page.find("#begin")?;
        }
        Ok(())
    });
}

#[test]
fn one_key_keeps_the_column_open_and_the_page_remembers_it() {
    in_each_browser(|page| {
        first_visit(page)?;
        assert!(page.all("#side")?.is_empty());
        page.press("v")?;
        page.find("#side")?;
        page.open_as_is("seed=1")?;
        page.find("#side")?;
        page.find("#details")?.click()?;
        page.wait_until("the column to close", || Ok(page.all("#side")?.is_empty()))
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
        page.open_tool("Teach")?;
        page.find("#present-run")?.click()?;
        page.find(".presenting")?;
        assert!(page.all("#present-run")?.is_empty(), "Teach lies over what is presented");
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
        assert!(page.all(".stage #legend-button")?.is_empty());
        page.find(".card.start #section-legend")?.click()?;
        let shown = || page.find("#legend")?.text();
        let first = shown()?;
        assert!(first.contains("Follower") && first.contains("Election timer"), "{first}");
        assert!(!first.contains("crown"), "{first}");
        page.find("#play")?.click()?;
        page.wait_until("the leader in the legend", || Ok(shown()?.contains("Leader")))?;
        page.wait_until("a message in the legend", || Ok(shown()?.contains("Heartbeat")))?;
        page.find("#play")?.click()?;
        page.expect_accessible("the legend")?;
        page.find("#section-legend")?.click()?;
        assert_eq!(page.all("#legend")?.len(), 0);
        assert_eq!(page.focused()?.attribute("id")?.as_deref(), Some("section-legend"));
        page.press("k")?;
        page.find("#legend")?;
        page.resize(Size::PHONE)?;
        page.wait_until("the legend on a phone", || page.find("#legend")?.is_shown())?;
        page.press(key::ESCAPE)?;
        page.wait_until("the legend to close", || Ok(page.all("#legend")?.is_empty()))
    });
}

#[test]
#[ignore = "soak"]
fn in_the_first_run_a_client_writes_and_a_split_does_not_move_the_stage() {
    in_each_browser(|page| {
        let before = return_and_play(page)?;
        page.find("#offer-split:not([aria-disabled])")?.click()?;
        page.find("#offer-merge")?;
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
        page.find("#start-split")?.focus()?;
        page.press(key::ENTER)?;
        page.wait_until("the focus on Next", || {
            Ok(page.focused()?.attribute("id")?.as_deref() == Some("lesson-next"))
        })
    });
}
