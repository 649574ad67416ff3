//! Ways through the page: opening a cluster during a split and a merge, following links between items,
//! switching between two runs, and closing notices.

use recraft_e2e::{Outcome, Page, in_each_browser, key};
use recraft_lesson::VIEWS;

/// Selects an item in the outline with the keyboard.
fn select(page: &Page, name: &str) -> Outcome {
    page.select(name)?;
    // The outline covers the stage while it has the keyboard focus.
    page.find("#stage .view")?.focus()
}

fn click(page: &Page, css: &str) -> Outcome {
    page.find(css)?.click().map_err(|failure| failure.at(css))
}

/// Steps to the next event, and waits until time has stopped again.
fn next_event(page: &Page) -> Outcome {
    let now = || page.script::<u64>("return Number(document.querySelector('#outline').dataset.nowUs);");
    let before = now()?;
    page.press(key::RIGHT)?;
    page.wait_until("the next event", || {
        Ok(now()? > before && !page.all("#outline[data-playing=false]")?.is_empty())
    })
}

/// An attribute of the cluster with this name in the outline.
fn cluster(page: &Page, name: &str, what: &str) -> Outcome<String> {
    Ok(page.find(&format!("#outline section[data-cluster='{name}']"))?.attribute(what)?.unwrap_or_default())
}

fn wait_for_leaders(page: &Page, names: &[&str]) -> Outcome {
    names.iter().try_for_each(|name| {
        page.find(&format!("#outline section[data-cluster='{name}']:not([data-leader=''])")).map(drop)
    })
}

/// Steps from event to event until the card of the selected cluster contains an element.
fn step_until_found(page: &Page, css: &str) -> Outcome {
    for _ in 0..60 {
        if !page.all(css)?.is_empty() {
            return Ok(());
        }
        next_event(page)?;
    }
    page.find(css).map(drop)
}

/// During a split, the card says what the cluster is waiting for, and the page is accessible.
fn inspect_a_running_split(page: &Page) -> Outcome {
    select(page, "c1")?;
    click(page, "#open-split")?;
    click(page, "#split-editor .row:last-child .button:not(.primary)")?;
    page.find("#open-split")?;
    assert!(page.all("#split-editor")?.is_empty(), "it is given up");
    click(page, "#open-split")?;
    click(page, "#split")?;
    step_until_found(page, ".card .waiting")?;
    page.expect_accessible("a cluster in the middle of a split")?;
    click(page, "#play")?;
    wait_for_leaders(page, &["c2", "c3"])?;
    click(page, "#play")
}

/// Cancels a merge that is in progress. Then merges the clusters again, without one of the nodes.
fn cancel_a_merge(page: &Page) -> Outcome {
    select(page, "c2")?;
    click(page, "#open-merge")?;
    click(page, "#merge")?;
    step_until_found(page, "#cancel-merge")?;
    page.expect_accessible("a cluster in the middle of a merge")?;
    click(page, "#cancel-merge")?;
    page.wait_for_event("Command: cancel")?;
    click(page, "#play")?;
    page.wait_until("the merge to be over", || {
        Ok(page.all("#cancel-merge")?.is_empty() && page.all(".card .waiting")?.is_empty())
    })?;
    let clusters: usize = page.script(
        "return document.querySelectorAll('#outline section[data-cluster][data-ended=false]').length;",
    )?;
    assert_eq!(clusters, 2, "both go on as they were");
    click(page, "#open-merge")?;
    let stays = cluster(page, "c3", "data-members")?;
    let stays = stays.split(' ').next_back().unwrap_or_default();
    click(page, "#nodes-to-keep > summary")?;
    click(page, &format!("#along-{stays}"))?;
    click(page, "#merge")?;
    wait_for_leaders(page, &["c5"])?;
    assert!(
        !cluster(page, "c5", "data-members")?.split(' ').any(|node| node == stays),
        "{stays} stays behind"
    );
    page.find(&format!("#outline [data-spares] #outline-{stays}")).map(drop)
}

#[test]
fn running_splits_can_be_inspected_and_running_merges_cancelled() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7&speed=1")?;
        click(page, "#play")?;
        wait_for_leaders(page, &["c1"])?;
        select(page, "c1")?;
        page.unfold("data-section")?;
        page.find("#key")?.fill("apple")?;
        click(page, "#read")?;
        page.wait_for_event("gets a response to “get apple”")?;
        click(page, "#open-members")?;
        let leaves = if cluster(page, "c1", "data-leader")? == "n5" { "n4" } else { "n5" };
        click(page, &format!("#leave-{leaves}"))?;
        click(page, "#change-members")?;
        page.wait_until("it to leave", || Ok(!cluster(page, "c1", "data-members")?.contains(leaves)))?;
        click(page, "#play")?;
        inspect_a_running_split(page)?;
        cancel_a_merge(page)
    });
}

/// In each part of the page, clicks the first name of a node or cluster. The inspector must open this item.
fn follow_name_links(page: &Page, view: &str) -> Outcome {
    let containers: Vec<String> = page.script(
        "const homes = [...document.querySelectorAll('.timeline .link, .side .link')].filter((link) => /^[nc]\\d+$/.test(link.textContent)).map((link) => link.parentElement.closest('[class]').classList[0]);
         return [...new Set(homes)];",
    )?;
    for container in containers {
        let name: Option<String> = page.script(&format!(
            "const link = [...document.querySelectorAll('.{container} .link')].find((link) => /^[nc]\\d+$/.test(link.textContent));
             link?.click();
             return link?.textContent ?? null;"
        ))?;
        if let Some(name) = name {
            page.find(&format!(".card[data-inspecting='{name}']"))
                .map_err(|failure| failure.at(format!("{name} in .{container} of {view}")))?;
        }
    }
    Ok(())
}

fn follow_name_links_in_all_views(page: &Page) -> Outcome {
    for view in VIEWS.into_iter().filter(|view| *view != "explore") {
        page.show(view)?;
        follow_name_links(page, view)?;
        // One of these nodes is the leader.
        let all = if view == "events" { &["n1", "n2", "n3", "c1"][..] } else { &["c1"] };
        for selected in all {
            select(page, selected)?;
            follow_name_links(page, view)?;
        }
    }
    Ok(())
}

/// Steps through the events of a node, and follows the links to causes and effects.
fn step_through_events(page: &Page) -> Outcome {
    page.show("space-time")?;
    let event = || page.find(".card")?.text();
    let moves = |how: &dyn Fn() -> Outcome| {
        let before = event()?;
        how()?;
        page.wait_until("another event", || Ok(event()? != before))
    };
    page.press("1")?;
    page.press("[")?;
    page.find(".card.event")?;
    moves(&|| click(page, "#event-before"))?;
    moves(&|| click(page, "#event-after"))?;
    moves(&|| click(page, "#event-before"))?;
    moves(&|| page.press("]"))?;
    while page.all(".card.event .sent .link")?.is_empty() {
        moves(&|| click(page, "#event-before"))?;
    }
    moves(&|| page.script("document.querySelector('.card.event .sent .link').click();"))?;
    select(page, "n1")?;
    page.script::<()>("document.querySelector('.card .recent .told').click();")?;
    page.find(".card.event")?;
    if page.all(".in-words")?.is_empty() {
        click(page, "#past-words")?;
    }
    // The write came at a real time, so the nearest other event can be outside the diagram.
    page.wait_until("another event in the list", || {
        if !page.all(".in-words .told:not([aria-current])")?.is_empty() {
            return Ok(true);
        }
        click(page, "#past-out")?;
        Ok(false)
    })?;
    moves(&|| page.script("document.querySelector('.in-words .told:not([aria-current])').click();"))
}

#[test]
fn links_open_the_node_cluster_or_event_that_they_name() {
    in_each_browser(|page| {
        page.open("preset=three&seed=5&speed=1")?;
        click(page, "#play")?;
        wait_for_leaders(page, &["c1"])?;
        page.unfold("key-section")?;
        page.find("#write")?.click()?;
        page.wait_for_event("gets a response to “put")?;
        click(page, "#play")?;
        page.find("#outline[data-playing=false]")?;
        follow_name_links_in_all_views(page)?;
        step_through_events(page)
    });
}

/// The time on the clock.
fn clock(page: &Page) -> Outcome<String> {
    page.find("#clock")?.text()
}

fn play_and_pause(page: &Page) -> Outcome<String> {
    let before = clock(page)?;
    click(page, "#play")?;
    page.wait_until("time to pass", || Ok(clock(page)? != before))?;
    click(page, "#play")?;
    page.find("#outline[data-playing=false]")?;
    clock(page)
}

#[test]
fn the_user_can_switch_between_two_runs() {
    in_each_browser(|page| {
        page.open("preset=five&seed=7&speed=1")?;
        play_and_pause(page)?;
        page.press("3c")?;
        page.find("#outline-n3[data-role=down]")?;
        let first = clock(page)?;
        page.press(key::ESCAPE)?;
        page.find("#preset")?.choose("Three nodes")?;
        page.wait_until("three nodes", || Ok(page.all("#outline-n5")?.is_empty()))?;
        play_and_pause(page)?;
        page.press("1c")?;
        page.find("#outline-n1[data-role=down]")?;
        let second = clock(page)?;
        let switch_run = || -> Outcome {
            page.press(key::ESCAPE)?;
            page.find("#own-run")?.click()
        };
        switch_run()?;
        page.find("#outline-n3[data-role=down]")?;
        page.wait_until("its moment", || Ok(clock(page)? == first))?;
        switch_run()?;
        page.find("#outline-n1[data-role=down]")?;
        page.wait_until("the other's moment", || Ok(clock(page)? == second))?;
        assert!(page.all("#outline-n5")?.is_empty());
        // The second shortcut for Redo also works.
        page.press_holding(key::CONTROL, "z")?;
        page.find("#outline-n1:not([data-role=down])")?;
        page.press_holding(&format!("{}{}", key::CONTROL, key::SHIFT), "z")?;
        page.find("#outline-n1[data-role=down]").map(drop)
    });
}

#[test]
fn notices_can_be_closed_and_embedded_runs_opened_in_full() {
    in_each_browser(|page| {
        page.open("preset=five&seed=5")?;
        page.press("d")?;
        click(page, "#notice .button")?;
        page.wait_until("no notice", || Ok(page.all("#notice")?.is_empty()))?;
        click(page, "#share-button")?;
        let link = page.wait_for("the link", || {
            let link = page.find("#run-link")?.value()?;
            Ok(link.contains("#r=").then_some(link))
        })?;
        for (field, says) in [("#run-link", "#r="), ("#frame", "<iframe")] {
            click(page, field)?;
            page.press_holding(key::CONTROL, "a")?;
            let selected: String = page.script(
                "const { value, selectionStart, selectionEnd } = document.activeElement; return value.slice(selectionStart, selectionEnd);",
            )?;
            assert!(selected.contains(says), "{selected}");
        }
        click(page, "#copy-frame")?;
        page.wait_until("that it is said", || {
            Ok(!page.find("#copy-frame + [role='status']")?.text()?.is_empty())
        })?;
        click(page, "#sheet-close")?;
        page.go_to(&format!("{}embed.html?preset=three&seed=3", page.url()))?;
        page.find(".embedded #outline")?;
        let open = page.find("#open-in-lab")?;
        assert_eq!(open.attribute("target")?.as_deref(), Some("_blank"));
        let there = open.attribute("href")?.unwrap_or_default();
        assert!(!there.contains("embed.html") && link.starts_with(&page.url()), "{there}");
        open.script::<()>("element.removeAttribute('target');", &().into())?;
        let outline = |page: &Page| -> Outcome<[String; 2]> {
            // Only the whole lab lists pins and the steps to come, and gives a message its name from the papers.
            page.script("const copy = document.querySelector('#outline').cloneNode(true); copy.querySelector('#outline-lanes')?.remove(); return [copy.dataset.nowUs, copy.textContent.replaceAll('RequestVote, ', '')];")
        };
        page.press(".")?;
        page.wait_until("time to go on", || Ok(outline(page)?[0] != "0"))?;
        page.press("2")?;
        page.press("c")?;
        page.find("#outline-n2[data-role='down']")?;
        page.wait_for_rest()?;
        let before = outline(page)?;
        // A press that lasts as long as that of a real user. The link is updated when the press starts.
        let [left, top, width, height] = open.place()?;
        let middle = (left + width / 2.0, top + height / 2.0);
        page.drag(middle, middle)?;
        page.find("#lessons-button")?;
        page.wait_until("the same run at the same moment", || Ok(outline(page)? == before))?;
        Ok(())
    });
}
