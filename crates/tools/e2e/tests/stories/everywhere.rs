//! Checks the accessibility of every view, in light and dark colours, on a desktop and on a phone. Also
//! records the controls of all views, to find those that no test uses.

use recraft_e2e::{Look, Outcome, Page, Scheme, Size, in_each_browser_as, key};
use recraft_lesson::VIEWS;

/// Clicks the element that matches a selector.
fn click(page: &Page, css: &str) -> Outcome {
    page.find(css)?.click().map_err(|failure| failure.at(css))
}

/// Selects an item in the outline with the keyboard, and waits for its card.
fn select(page: &Page, name: &str) -> Outcome {
    page.select(name)?;
    // The outline covers the stage while it has the keyboard focus.
    page.find("#stage .view")?.focus()
}

/// Checks everything in light colours, and in dark colours only what depends on them.
fn audit(page: &Page, what: &str) -> Outcome {
    let is_dark = page.script("return matchMedia('(prefers-color-scheme: dark)').matches;")?;
    if is_dark { page.expect_contrast(what) } else { page.expect_accessible(what) }
}

/// Opens something with one button, checks it, and closes it with another button.
fn audit_while_open(page: &Page, opens: &str, there: &str, closes: &str, what: &str) -> Outcome {
    click(page, opens)?;
    page.find(there)?;
    audit(page, what)?;
    click(page, closes)
}

fn check_sheets(page: &Page) -> Outcome {
    for (opens, there, what) in [
        ("#help-button", "#language", "help"),
        ("#examples-button", "#story-merge", "Examples"),
        ("#share-button", "#run-link", "sharing"),
        ("#lessons-button", "#continue", "the map"),
    ] {
        audit_while_open(page, opens, there, "#sheet-close", what)?;
    }
    page.open_teach()?;
    audit(page, "Teach")?;
    audit_while_open(page, "#write-lesson", "#writing", "#sheet-close", "the desk")?;
    page.find(".page:not([inert])")?;
    click(page, "#sheet-close")?;
    page.show("rules")?;
    audit(page, "the lines in the column")?;
    page.press("k")?;
    page.find("#legend")?;
    audit(page, "the legend")?;
    click(page, "#section-legend")
}

/// Elects a leader, writes a key, and crashes a node. Then undoes the crash, crashes another node instead,
/// and stays paused.
fn prepare_two_branches(page: &Page) -> Outcome {
    click(page, "#play")?;
    page.find("#outline section[data-cluster='c1']:not([data-leader=''])")?;
    page.show("state")?;
    page.unfold("key-section")?;
    page.find("#value")?.fill("red")?;
    click(page, "#write")?;
    page.find("#answer")?;
    click(page, "#play")?;
    page.press("1")?;
    page.press("c")?;
    page.press_holding(key::CONTROL, "z")?;
    page.find("#outline-n1:not([data-role=down])")?;
    page.press("2")?;
    page.press("c")?;
    page.find("#outline-n2[data-role=down]").map(drop)
}

fn check_cards(page: &Page) -> Outcome {
    page.show("state")?;
    page.press(key::ESCAPE)?;
    page.unfold("partition-section")?;
    audit(page, "nothing selected")?;
    select(page, "n1")?;
    // This element is at the bottom. A user who moves on with Tab must still see the focus.
    let state = page.find("#whole-state")?;
    state.focus()?;
    page.wait_until("what has the keyboard to be in sight", || {
        let seen: bool = state.script(
            "const { left, top, width, height } = element.getBoundingClientRect();
             return element.contains(document.elementFromPoint(left + width / 2, top + height / 2));",
            &().into(),
        )?;
        Ok(seen)
    })?;
    page.press(key::ENTER)?;
    audit(page, "a node")?;
    select(page, "n2")?;
    audit(page, "a node that is down")?;
    select(page, "c1")?;
    audit(page, "a cluster")?;
    for editor in ["split", "members"] {
        click(page, &format!("#open-{editor}"))?;
        page.find(&format!("#{editor}-editor"))?;
        audit(page, &format!("the form “{editor}”"))?;
        page.press(key::ESCAPE)?;
    }
    page.press("l")?;
    page.find("#board")?;
    page.wait_for_rest()?;
    page.find("#stage .view")?.focus()?;
    page.press_holding(key::SHIFT, key::LEFT)?;
    page.find("[data-entry-card]")?;
    audit(page, "an entry")?;
    for (key, control) in [("s", "#logs-text"), ("q", "#moment-code")] {
        page.press(key)?;
        page.find(control)?;
        audit(page, control)?;
        page.press(key::ESCAPE)?;
    }
    page.press("l")?;
    page.press("1[")?;
    page.find("[data-event]")?;
    audit(page, "an event")?;
    page.press(key::ESCAPE)?;
    page.press("d")?;
    page.find("#notice")?;
    audit(page, "a notice")?;
    page.press(key::ESCAPE)
}

fn check_message_card(page: &Page) -> Outcome {
    let name = page.wait_for("a message on its way, at rest", || {
        let (rests, found): (bool, Option<String>) = page.script(
            "const outline = document.querySelector('#outline');
             return [outline.dataset.playing === 'false', outline.querySelector('[data-message]')?.dataset.message ?? null];",
        )?;
        if rests && found.is_none() {
            page.press(".")?;
        }
        Ok(found.filter(|_| rests))
    })?;
    select(page, &name)?;
    page.find(&format!(".card[data-message={name}]"))?;
    audit(page, "the card of a message")
}

fn check_tabs(page: &Page) -> Outcome {
    for tab in ["flights", "extensions", "environment"].into_iter().chain(VIEWS) {
        page.show(tab)?;
        if let Some(words) =
            page.all(".in-words:not([open]) summary, #past-words[aria-pressed=false]")?.first()
        {
            words.focus()?;
            page.press(key::ENTER)?;
        }
        audit(page, tab)?;
    }
    page.show("charts")?;
    page.find("#charts").map(drop)
}

/// Opens a run with several clusters, and the form for merging them.
fn check_merge_form(page: &Page) -> Outcome {
    page.open("preset=five-by-five&seed=2")?;
    page.find("#outline-c2")?;
    page.show("state")?;
    select(page, "c1")?;
    click(page, "#open-merge")?;
    page.find("#merge-editor")?;
    audit(page, "the form “merge”")?;
    page.press(key::ESCAPE)
}

fn check_lesson(page: &Page) -> Outcome {
    page.open("lesson=02-leader-election")?;
    page.find("#lesson[data-place='0']")?;
    audit(page, "a lesson")?;
    (0..4).try_for_each(|_| page.press("+"))?;
    page.wait_until("a question", || {
        page.press("n")?;
        Ok(!page.all("[data-choice]:not(:disabled)")?.is_empty())
    })?;
    audit(page, "a question")?;
    page.press("p")?;
    page.find(".presenting")?;
    audit(page, "the presenter view")?;
    page.press(key::ESCAPE)
}

fn check_embedded_lab(page: &Page) -> Outcome {
    page.go_to(&format!("{}embed.html?preset=three&play=1&seed=3", page.url()))?;
    page.find(".embedded #outline")?;
    audit(page, "an embedded lab")
}

#[test]
fn every_view_is_accessible_on_a_desktop() {
    check_every_view(Scheme::Light, &[Size::DESKTOP]);
}

#[test]
#[ignore = "soak"]
fn every_view_is_accessible_on_a_phone() {
    check_every_view(Scheme::Light, &[Size::PHONE]);
}

#[test]
#[ignore = "soak"]
fn every_view_has_enough_contrast_in_dark_colours() {
    check_every_view(Scheme::Dark, &[Size::DESKTOP, Size::PHONE]);
}

fn check_every_view(scheme: Scheme, sizes: &[Size]) {
    in_each_browser_as(&Look { scheme, ..Look::default() }, |page| {
        for &size in sizes {
            page.resize(size)?;
            page.open("")?;
            page.script::<()>("localStorage.clear();")?;
            page.open("preset=five&seed=5&speed=1&load=3")?;
            audit(page, "the page as it begins")?;
            check_sheets(page)?;
            prepare_two_branches(page)?;
            check_cards(page)?;
            check_tabs(page)?;
            page.show("nodes")?;
            click(page, "#branches summary")?;
            click(page, ".branches button[aria-label^='Compare']")?;
            page.find(".lanes-bar.unfolded")?;
            audit(page, "a comparison of branches")?;
            click(page, "#lanes-toggle")?;
            check_message_card(page)?;
            check_merge_form(page)?;
            check_lesson(page)?;
            check_embedded_lab(page)?;
        }
        Ok(())
    });
}
