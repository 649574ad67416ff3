//! The words and buttons of the open lanes. The words say how to edit, where a held pin would land, or what an edit has changed.

use std::rc::Rc;

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::t;
use recraft_i18n::wide::columns;
use recraft_scene::lanes::{Lane, PinKey};
use recraft_session::aids::MapChoice;
use recraft_session::pins::words::why_idle;
use recraft_session::{Action, PinAction};

use super::Lanes;
use super::map::outcome_at;
use super::pointer::toggle_before;
use crate::features::timeline::branches::branches_menu;
use crate::features::timeline::model::Timeline;
use crate::features::timeline::travel::{redoing, undoing};
use crate::msg::{LanesMsg, Msg, WhatIfMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button, press, word_button};
use crate::ui::words::milliseconds;

/// How many differences two runs get, folded and unfolded.
const DIFFERENCES_FOLDED: usize = 2;
const DIFFERENCES_UNFOLDED: usize = 4;
/// How much of a sentence fits on one line of the bar.
const LINE_COLUMNS: usize = 48;

/// The row above the lanes.
pub fn bar(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Option<Element> {
    let session = &page.session;
    let row = row(lanes, timeline, page)?;
    if !session.has_pins() {
        return Some(row);
    }
    Some(
        row.child(undo_and_redo(timeline, page))
            .child(note_button(page))
            .child(faults_button(page))
            .child(what_if_button(page)),
    )
}

/// The buttons that a narrow page has above the lanes.
pub fn main_aids(timeline: &Rc<Timeline>, page: &Page) -> Element {
    let aids = || fragment().child(undo_and_redo(timeline, page)).child(faults_button(page));
    div("lanes-bar").child(page.session.has_pins().then(aids))
}

/// The row that a narrow page has below the lanes.
pub fn footer(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Option<Element> {
    let aids = || fragment().child(note_button(page)).child(what_if_button(page));
    Some(row(lanes, timeline, page)?.child(page.session.has_pins().then(aids)))
}

/// The branches and the words. While there is more to say than a hint, the style sheet takes room from the buttons that follow.
fn row(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Option<Element> {
    let session = &page.session;
    let has_before = session.before_branch().is_some();
    if lanes.picture.is_slim || !(has_before || session.has_pins()) {
        return None;
    }
    let on = &page.on;
    let is_unfolded = session.lanes().compared_branch().is_some();
    let landing = landing(lanes, page);
    let is_dragging = landing.is_some();
    let mut sentence = p("").id("lanes-note").role("status").class_if("hint", !has_before && !is_dragging);
    if has_before {
        sentence = sentence.on_click(act(on, toggle_before(page)));
    }
    // A selected fault is there to be moved, so what an edit has changed comes first. Its card explains the map.
    let explains_map = session.aids().fault_map().is_some()
        && (!has_before || matches!(session.aids().map_choice(), Some(MapChoice::Request(..))));
    // The folded bar has two lines.
    let has_room = has_before
        && !is_dragging
        && !explains_map
        && !session.is_revising()
        && session.pins().differences().first().is_some_and(|first| columns(first) <= LINE_COLUMNS);
    let text = match landing {
        _ if session.is_revising() => t!("The lanes still show the run before your change.").into(),
        Some(landing) => landing,
        None if session.pins().are_being_read() && session.pins().are_awaited() => {
            t!("Replaying the run to find its pins…").into()
        }
        None if explains_map => {
            t!("The outcome if the fault happens there, for this seed, without repairs.").into()
        }
        None if has_before => session.pins().differences().first().cloned().unwrap_or_default(),
        None if session.pins().are_awaited() => {
            t!("The last command is far ahead. The pins appear when the run gets closer to it.").into()
        }
        None if lanes.picture.rows.iter().any(|(row, _)| matches!(row.lane, Lane::Cluster(_))) => {
            t!("Drag a pin, or click a lane.").into()
        }
        None => t!("Drag a pin, or click a lane or a step.").into(),
    };
    let shown = if is_unfolded { DIFFERENCES_UNFOLDED } else { DIFFERENCES_FOLDED };
    let others = session.pins().differences().iter().take(shown).skip(1).cloned().collect::<Vec<_>>();
    let others = (is_unfolded || has_room).then(|| span("hint").child(" ").child(paragraph(&others)));
    // The name of a branch is about an older edit. Beside the sentence about the latest one, it would mislead.
    let branches = branches_menu(timeline, session.lanes().compared_branch(), on);
    Some(
        div("lanes-bar")
            .class_if("unfolded", is_unfolded)
            .class_if("explaining", has_before || explains_map)
            .class_if("dragging", is_dragging)
            .child((has_before || page.is_whole_page()).then_some(branches))
            .child(sentence.child(text).child(others)),
    )
}

fn undo_and_redo(timeline: &Timeline, page: &Page) -> Element {
    let undo = word_button("button quiet", Icon::Undo, t!("Undo"), t!("Undo (Ctrl+Z)"));
    let redo = icon_button(Icon::Redo, t!("Redo"), t!("Redo (Ctrl+Shift+Z)"));
    fragment().child(undoing(undo.id("lanes-undo"), timeline, &page.on)).child(redoing(
        redo.id("lanes-redo"),
        timeline,
        &page.on,
    ))
}

fn aid(
    id: &'static str,
    icon: Icon,
    word: &'static str,
    title: &'static str,
    msg: Msg,
    page: &Page,
) -> Element {
    word_button("button quiet aid", icon, word, title).id(id).on_click(press(&page.on, msg))
}

fn note_button(page: &Page) -> Element {
    let title = t!("Write about this moment. Share turns your notes into captions");
    aid("add-note", Icon::Pen, t!("Add a note"), title, Msg::Lanes(LanesMsg::AddNote), page)
}

/// Shorten takes the place of Random faults as soon as a check fails.
fn faults_button(page: &Page) -> Element {
    if page.session.lanes().first_violation_us().is_some() {
        let word = if page.session.aids().is_shortening() { t!("Stop shortening") } else { t!("Shorten") };
        let title = t!("Remove the pins that the failed check does not need");
        aid("shorten", Icon::Scissors, word, title, Msg::Act(Action::Pin(PinAction::Shorten)), page)
            .class("urgent")
            .once()
    } else {
        let title = t!("Five seconds of chaos: crashes, cuts and writes as pins");
        aid("random-faults", Icon::Dice, t!("Random faults"), title, Msg::Lanes(LanesMsg::RandomFaults), page)
            .once()
    }
}

/// While two runs are compared, it plays the present one with many seeds, including its later pins.
fn what_if_button(page: &Page) -> Element {
    let session = &page.session;
    if session.before_branch().is_some() && session.lanes().compared_branch().is_some() {
        let many = button("button quiet").id("many-seeds").child(t!("Try with 200 seeds"));
        return many.on_click(press(&page.on, Msg::WhatIf(WhatIfMsg::OfWholeRun)));
    }
    let title = t!("Compare settings in hundreds of runs");
    aid("lanes-what-if", Icon::Compare, t!("What if?"), title, Msg::WhatIf(WhatIfMsg::OfRun), page)
}

fn landing(lanes: &Lanes, page: &Page) -> Option<String> {
    let session = &page.session;
    session.pins().trial()?;
    let (PinKey::Command(id), _) = lanes.dragged_pin()? else { return None };
    let named = session.lanes().pin(id)?;
    let outcome = outcome_at(&named.pin, session);
    if outcome.is_some() && page.device.is_narrow() {
        return outcome;
    }
    let at = milliseconds(named.pin.at_us);
    let mut sentences =
        vec![match session.pins().snap_targets().iter().find(|target| target.at_us == named.pin.at_us) {
            Some(target) => {
                t!("At {at} ms, {when}: {command}.", at, when = target.words, command = named.title)
            }
            None => t!("At {at} ms: {command}.", at, command = named.title),
        }];
    sentences.extend(why_idle(&named.pin, session.names()));
    sentences.extend(outcome);
    Some(paragraph(&sentences))
}
