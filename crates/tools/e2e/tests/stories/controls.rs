//! Controls that no other test needs. Each one is used as a user would, and the page must show the result.

use recraft_e2e::{Failure, Outcome, Page, Size, in_each_browser, key};

/// Opens the page, and pauses it when `c1` has a leader. Returns the leader.
fn open_with_leader(page: &Page, query: &str) -> Outcome<String> {
    page.open(query)?;
    page.find("#play")?.click()?;
    let leader = page.leader("c1")?;
    page.find("#play")?.click()?;
    Ok(leader)
}

/// Moves a slider to the right, and waits until its value in words changes.
fn slide(page: &Page, id: &str) -> Outcome {
    let words = || page.find(&format!("#{id}"))?.attribute("aria-valuetext");
    let before = words()?;
    page.find(&format!("#{id}"))?.focus()?;
    page.press(key::RIGHT)?;
    page.wait_until(&format!("{id} to move"), || Ok(words()? != before))
}

fn toggle(page: &Page, id: &str) -> Outcome {
    let is_on = || page.script::<bool>(&format!("return document.getElementById('{id}').checked;"));
    let before = is_on()?;
    page.find(&format!("#{id}"))?.click()?;
    page.wait_until(&format!("{id} to be turned"), || Ok(is_on()? != before))
}

#[test]
fn network_and_timing_settings_and_a_partition_can_be_set() {
    in_each_browser(|page| {
        open_with_leader(page, "preset=five&seed=3&speed=1")?;
        page.show("settings")?;
        slide(page, "latency")?;
        page.wait_for_event("Command: set the latency to")?;
        slide(page, "loss")?;
        toggle(page, "load")?;
        page.show("state")?;
        page.unfold("partition-section")?;
        assert!(!page.find("#partition")?.is_enabled()?, "nobody is on one side yet");
        toggle(page, "side-n1")?;
        toggle(page, "side-n2")?;
        page.find("#partition")?.click()?;
        page.wait_for_event("Command: cut n1 and n2 off from the other nodes")?;
        page.find("#heal")?.click()?;
        page.wait_for_event("Command: heal the network")?;
        page.open_tool("Examples")?;
        page.find("[role=dialog] #story-figure-8")?;
        page.press(key::ESCAPE)?;
        page.show("settings")?;
        ["election", "heartbeat", "retry"].into_iter().try_for_each(|id| slide(page, id))?;
        page.find("#plain").map(drop)
    });
}

/// Selects a message in flight that is not in the list `except`. Returns its name.
fn select_a_message(page: &Page, except: &[&str]) -> Outcome<String> {
    let name = page.message_on_its_way(except)?;
    page.select(&name)?;
    // The outline covers the page while it has the keyboard focus.
    page.find("#stage .view")?.focus()?;
    Ok(name)
}

#[test]
fn the_message_panel_offers_every_message_action() {
    in_each_browser(|page| {
        page.open("preset=three&seed=3&speed=1/200")?;
        let name = select_a_message(page, &[])?;
        page.find("#hold")?.click()?;
        page.wait_for_text("It is held. If you deliver it now")?;
        page.find("#hold.primary")?.click()?;
        page.find("#hold:not(.primary)")?;
        page.find("#delay")?.click()?;
        page.wait_for_event(&format!("Command: delay message {name} by 50 ms"))?;
        page.find("#duplicate")?.click()?;
        page.wait_for_event(&format!("Command: duplicate message {name}"))?;
        page.find("#arrive")?.click()?;
        page.find(".card.message[data-arrival=arrived]")?;
        let other = select_a_message(page, &[&name])?;
        page.find("#drop")?.click()?;
        page.wait_for_event(&format!("Command: drop message {other}"))
    });
}

#[test]
fn the_node_panel_can_pause_a_node_and_delete_its_disk() {
    in_each_browser(|page| {
        let leader = open_with_leader(page, "preset=five&seed=3&speed=1")?;
        let other = if leader == "n1" { "n2" } else { "n1" };
        page.select(other)?;
        page.press("z")?;
        let line = |text: &str| {
            page.wait_until(text, || {
                let line = page.find(&format!("#outline-{other}"))?.text()?;
                Ok(line.contains(text))
            })
        };
        line("paused")?;
        page.find("#more-acts")?.click()?;
        page.find("#compact")?.click()?;
        page.wait_for_text(&format!("{other} is paused; resume it first."))?;
        page.find("#pause")?.click()?;
        line("follower")?;
        page.find("#lose-disk")?.click()?;
        line("down")
    });
}

#[test]
fn the_node_panel_lets_a_node_lose_its_last_entry() {
    in_each_browser(|page| {
        // Only the leader is sure to have an entry at this moment: its no-op entry.
        let leader = open_with_leader(page, "preset=five&seed=3&speed=1")?;
        page.select(&leader)?;
        page.find("#more-acts")?.click()?;
        page.find("#lose-entry")?.click()?;
        page.wait_for_event(&format!("The disk of {leader} loses entry"))
    });
}

#[test]
fn the_node_panel_can_isolate_nodes_and_start_elections() {
    in_each_browser(|page| {
        let leader = open_with_leader(page, "preset=five&seed=3&speed=1")?;
        let other = if leader == "n1" { "n2" } else { "n1" };
        page.select(other)?;
        page.find("#isolate")?.click()?;
        page.wait_until("a way back", || Ok(page.find("#isolate")?.text()? == "Reconnect"))?;
        page.find("#isolate")?.click()?;
        page.unfold("more-acts")?;
        page.find("#link")?.choose("Link to n5")?;
        page.by_role("button", &format!("Cut n5 → {other}"))?.click()?;
        page.by_role("button", &format!("Restore n5 → {other}"))?.click()?;
        page.find("#timeout")?.click()?;
        page.wait_for_event(&format!("{other} starts an election for term 2"))?;
        page.show("events")?;
        page.find(".line:first-child button")?.click()?;
        page.find("#event-card")?.click()?;
        let event = || page.find(".card.event")?.attribute("data-event");
        let latest = event()?;
        page.find("#event-before")?.click()?;
        page.wait_until("the event before", || Ok(event()? != latest))?;
        page.find("#event-after")?.click()?;
        page.wait_until("the event again", || Ok(event()? == latest))?;
        // The inspector links to the message that caused the vote.
        page.show("events")?;
        page.script::<()>(
            "[...document.querySelectorAll('.line button')].find((line) => line.textContent.includes(' votes for ')).click();",
        )?;
        page.find("#event-card")?.click()?;
        page.wait_until("a vote", || Ok(event()? != latest))?;
        let facts = page.all(".card.event .facts .link")?;
        facts.last().ok_or_else(|| Failure::new("a vote comes of something"))?.click()?;
        page.find(".card.message").map(drop)
    });
}

#[test]
fn a_merge_can_leave_out_one_node() {
    in_each_browser(|page| {
        page.open("preset=five-by-five&seed=2&speed=2")?;
        page.find("#play")?.click()?;
        page.leader("c1")?;
        page.leader("c2")?;
        page.find("#play")?.click()?;
        page.select("c1")?;
        page.find("#open-members")?.click()?;
        page.find("#add-spare")?.click()?;
        toggle(page, "join-n26")?;
        toggle(page, "leave-n5")?;
        assert!(page.find("#change-members")?.is_enabled()?);
        page.by_role("button", "Cancel")?.click()?;
        page.find("#open-merge")?.click()?;
        let chosen =
            |id: &str| page.script::<bool>(&format!("return document.getElementById('{id}').checked;"));
        if !chosen("with-c2")? {
            toggle(page, "with-c2")?;
        }
        page.find("#nodes-to-keep > summary")?.click()?;
        toggle(page, "along-n5")?;
        page.find("#merge")?.click()?;
        page.wait_for_event("Command: merge c1 with c2, keeping")?;
        page.find("#play")?.click()?;
        let members = page.wait_for("the merged cluster", || {
            let section = page.all("#outline section[data-epoch='1']")?;
            let Some(section) = section.first() else { return Ok(None) };
            section.attribute("data-members")
        })?;
        assert_eq!(members, "n1 n2 n3 n4 n6 n7 n8 n9 n10");
        Ok(())
    });
}

#[test]
fn learners_and_leadership_transfer_work_after_they_are_enabled() {
    in_each_browser(|page| {
        page.open("preset=three&seed=5&speed=1")?;
        page.show("extensions")?;
        page.by_role("checkbox", "Learners")?.click()?;
        page.by_role("checkbox", "Leadership transfer")?.click()?;
        page.press(key::ESCAPE)?;
        page.find("#play")?.click()?;
        let old = page.leader("c1")?;
        page.select("c1")?;
        page.unfold("learner-section")?;
        page.expect_accessible("a cluster that takes learners")?;
        page.find("#new-learner")?.click()?;
        page.find("#learn-n4")?.click()?;
        page.wait_for_event("learners n4 is committed on")?;
        page.expect_accessible("a cluster with a learner")?;
        page.find("#unlearn-n4")?.click()?;
        page.find("#learn-n4")?;
        let other = if old == "n1" { "n2" } else { "n1" };
        page.select(other)?;
        page.find("#hand-over")?.click()?;
        page.wait_until("the other to lead", || Ok(page.leader("c1")? == other))
    });
}

#[test]
fn all_settings_of_searches_and_comparisons_can_be_changed() {
    in_each_browser(|page| {
        page.open("preset=five&seed=3")?;
        page.show("explore")?;
        for id in ["with-crashes", "with-partitions", "with-messages", "with-changes", "as-here"] {
            toggle(page, id)?;
        }
        page.find("#line-last-term")?.click()?;
        page.wait_for_text("With your change to line 9.")?;
        page.find("#method")?.choose("three nodes")?;
        page.wait_until("no faults to choose", || Ok(page.all("#with-crashes")?.is_empty()))?;

        page.show("quorums")?;
        slide_number(page, "change-from")?;
        slide_number(page, "change-to")?;

        page.show("charts")?;
        page.find("#chart-load")?.click()?;
        page.wait_for_event("Command: let 8 clients")?;
        page.find("#charts-shelf")?.click()?;
        page.find("#experiment-2-split-or-manager").map(drop)
    });
}

/// Moves a slider with a small number to the right, or to the left if it is at its end.
fn slide_number(page: &Page, id: &str) -> Outcome {
    let value = || page.find(&format!("#{id}"))?.value();
    let before = value()?;
    page.find(&format!("#{id}"))?.focus()?;
    page.press(key::RIGHT)?;
    page.press(key::RIGHT)?;
    if value()? == before {
        page.press(key::LEFT)?;
    }
    assert_ne!(value()?, before, "{id}");
    Ok(())
}

#[test]
fn a_phone_shows_views_as_tabs_and_speeds_as_menu() {
    in_each_browser(|page| {
        page.resize(Size::PHONE)?;
        open_with_leader(page, "preset=three&seed=5&speed=1")?;
        page.find("#speed-menu")?.choose("Speed: 10×")?;
        page.show("events")?;
        page.wait_until("the events", || Ok(!page.all("#panel .events .line")?.is_empty()))?;
        page.show("state")?;
        page.find("#panel .card.start").map(drop)
    });
}

#[test]
fn typed_text_stays_while_the_run_plays() {
    in_each_browser(|page| {
        page.open_as_is("preset=five&seed=5&play=1&panels=0")?;
        page.show("state")?;
        let seed = page.find("#seed")?;
        seed.type_text("4")?;
        let before = page.find("#now-what")?.text()?;
        page.wait_until("the run to continue", || Ok(page.find("#now-what")?.text()? != before))?;
        assert!(seed.value()?.contains('4') && seed.value()?.contains('5'), "{}", seed.value()?);
        Ok(())
    });
}
