//! The inspector keeps its buttons in their places.

use recraft_e2e::{Element, Outcome, Page, Size, in_each_browser, key};

/// Opens the page, and pauses it when the cluster has a leader. Returns the leader.
fn open_with_leader(page: &Page) -> Outcome<String> {
    page.open("preset=three&seed=5&speed=1")?;
    page.find("#play")?.click()?;
    let leader = page.leader("c1")?;
    page.find("#play")?.click()?;
    Ok(leader)
}

#[test]
fn buttons_stay_in_their_places_when_a_node_crashes() {
    in_each_browser(|page| {
        let leader = open_with_leader(page)?;
        page.select(&leader)?;
        let places =
            || -> Outcome<Vec<[f64; 4]>> { page.all("#actions > *")?.iter().map(Element::place).collect() };
        let before = places()?;
        page.find("#crash")?.click()?;
        page.wait_for_text("lost in the crash")?;
        assert_eq!(places()?, before);
        assert_eq!(page.find("#crash")?.text()?, "Restart");
        assert!(!page.find("#timeout")?.is_enabled()?);
        Ok(())
    });
}

#[test]
fn a_cluster_shows_its_data_and_the_last_response() {
    in_each_browser(|page| {
        open_with_leader(page)?;
        page.select("c1")?;
        page.unfold("data-section")?;
        page.find("#key")?.fill("apple")?;
        page.find("#value")?.fill("red")?;
        page.find("#write")?.click()?;
        page.find("#play")?.click()?;
        page.wait_for("the key among the cluster's data", || {
            let data = page.all(".data")?;
            let shown = data.first().map(Element::text).transpose()?;
            Ok(shown.filter(|text| text.contains("apple") && text.contains("red")))
        })?;
        assert_eq!(page.find("#value")?.value()?, "red", "the value does not change by itself");
        page.wait_for_event("gets a response to “put apple = red”")?;
        page.find("[open] #answer")?;
        assert_eq!(page.all("#answer")?.len(), 1);
        page.press(key::ESCAPE)?;
        page.wait_until("no answer", || Ok(page.all("#answer")?.is_empty()))
    });
}

/// On a busy computer, the form is sent before the page has shown the last letters.
#[test]
fn a_client_asks_for_all_letters_of_a_fast_typist() {
    in_each_browser(|page| {
        open_with_leader(page)?;
        page.select("c1")?;
        page.unfold("data-section")?;
        page.find("#play")?.click()?;
        for (name, button, asked) in [("pear", "write", "put pear = 1"), ("plum", "read", "get plum")] {
            page.find("#key")?;
            page.script::<()>(&format!(
                "const field = document.getElementById('key');
                 field.value = '{name}';
                 field.dispatchEvent(new InputEvent('input', {{ bubbles: true }}));
                 document.getElementById('{button}').click();"
            ))?;
            page.wait_for_event(&format!("gets a response to “{asked}”"))?;
        }
        Ok(())
    });
}

/// On a busy computer, the next click arrives before the page has shown the last one.
#[test]
fn checkboxes_keep_all_fast_clicks() {
    in_each_browser(|page| {
        let tick = |name: &str| {
            page.find(&format!("#{name}-n1"))?;
            page.script::<()>(&format!(
                "for (const node of ['n1', 'n2']) document.getElementById(`{name}-${{node}}`).click();"
            ))
        };
        page.open("preset=five&seed=3&speed=1")?;
        page.unfold("partition-section")?;
        tick("side")?;
        page.find("#partition:not([aria-disabled])")?.click()?;
        page.wait_for_event("Command: cut n1 and n2 off from the other nodes")?;
        page.find("#heal")?.click()?;
        page.find("#play")?.click()?;
        page.leader("c1")?;
        page.find("#play")?.click()?;
        page.select("c1")?;
        page.find("#open-members")?.click()?;
        tick("leave")?;
        page.find("#members-editor .outcome")?;
        let chosen =
            "return [...document.querySelectorAll('#members-editor input:checked')].map(box => box.id);";
        assert_eq!(page.script::<Vec<String>>(chosen)?, ["leave-n1", "leave-n2"]);
        Ok(())
    });
}

/// How far the panel of a narrow page is scrolled, and how far it can be scrolled.
fn scrolled(page: &Page) -> Outcome<[f64; 2]> {
    page.script("const { scrollTop, scrollHeight, clientHeight } = document.getElementById('panel'); return [scrollTop, scrollHeight - clientHeight];")
}

#[test]
fn a_phone_panel_opens_at_the_top_and_scrolls_completely() {
    in_each_browser(|page| {
        page.resize(Size::PHONE)?;
        let leader = open_with_leader(page)?;
        page.select(&leader)?;
        page.unfold("data-section")?;
        let at_the_top = |what: &str| page.wait_until(what, || Ok(scrolled(page)?[0] == 0.0));
        let to_the_end = || -> Outcome {
            page.script::<()>("document.getElementById('panel').scrollTop = 1e6;")?;
            assert!(scrolled(page)?[0] > 100.0, "there is something to scroll");
            Ok(())
        };
        to_the_end()?;
        page.select("c1")?;
        at_the_top("another selection at its top")?;
        page.unfold("quorum-section")?;
        to_the_end()?;
        page.script::<()>("document.getElementById('open-split').click();")?;
        page.find("#split-editor")?;
        at_the_top("the form at its top")?;
        Ok(())
    });
}
