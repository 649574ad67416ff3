//! The search for runs ("Find me a run in which …"), the protocol settings, and the scenarios to start with.

use recraft_e2e::{Outcome, Page, in_each_browser};

/// Waits until the search has ended.
fn wait_for_the_end(page: &Page) -> Outcome {
    page.find("#search").map(drop)
}

#[test]
fn a_search_finds_the_violation_of_a_deliberate_mistake() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.show("extensions")?;
        page.by_role("checkbox", "Pre-Vote")?.click()?;
        page.find("#plain")?;
        page.show("rules")?;
        page.find("#line-keep-vote")?.click()?;
        page.find("#find-broken")?;
        page.show("state")?;
        let wrong = page.find("#mistaken")?.text()?;
        assert!(wrong.contains("Deliberate mistakes: forgetting the vote after a restart."), "{wrong}");

        page.show("explore")?;
        page.find("#goal")?.choose("“No double vote” is violated")?;
        page.find("#search")?.click()?;
        page.find("#load-find")?;
        wait_for_the_end(page)?;
        let found = page.find("#find")?.text()?;
        assert!(found.contains("A run in which “No double vote” is violated"), "{found}");
        page.expect_accessible("a run that was found")?;
        page.find("#load-find")?.click()?;
        page.find(".run-lanes.open .pins button:first-child")?;
        page.find("#shorten")?;
        assert!(page.all("#verdict")?.is_empty(), "nothing is wrong yet");
        page.wait_until("the violation, after the next step", || {
            page.find("#next-step")?.click()?;
            page.wait_for_rest()?;
            Ok(!page.all("#verdict")?.is_empty())
        })?;
        assert!(page.find("#verdict")?.text()?.contains("Violations"));
        page.find("#verdict")?.click()?;
        page.find("[data-property='NoDoubleVote'][data-state='violated']")?;
        page.expect_accessible("a property that is violated")?;
        page.all(".evidence .told")?[0].click()?;
        page.find(".card.event")?;
        page.find("#mistaken .link")?.click()?;
        page.find("#line-keep-vote-text:focus").map(drop)
    });
}

#[test]
fn one_button_finds_a_run_for_a_deliberate_mistake() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.show("rules")?;
        page.find("#line-last-index")?.click()?;
        page.find("#find-broken")?.click()?;
        page.find("#load-find")?;
        wait_for_the_end(page)
    });
}

#[test]
fn a_search_can_be_stopped_and_a_scenario_opened_instead() {
    in_each_browser(|page| {
        page.open("preset=three&seed=3")?;
        page.show("explore")?;
        page.find("#effort")?.choose("10,000 runs")?;
        page.find("#search")?.click()?;
        page.wait_until("how far it is", || {
            let words = page.find("#search-state")?.text()?;
            Ok(words.contains("per second"))
        })?;
        page.find("#stop-search")?.click()?;
        page.wait_until("the search to stop", || Ok(page.find("#search-state")?.text()? == "Stopped."))?;

        page.show("state")?;
        page.find("#preset")?.choose("More scenarios…")?;
        page.find("#story-figure-8")?.click()?;
        page.wait_until("its title as what the run is", || {
            let title: String = page.script(
                "const menu = document.querySelector('#preset'); return menu.options[menu.selectedIndex].text;",
            )?;
            Ok(title == "Figure 8 of the Raft paper")
        })?;
        page.find("#outline-n5")?;
        let rows: String = page.script("return document.getElementById('board').textContent;")?;
        assert!(
            rows.contains("n2: last index 2") && rows.contains("n5: last index 1"),
            "the stage is set: {rows}"
        );
        Ok(())
    });
}
