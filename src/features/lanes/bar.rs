//! The line above the open lanes. It says how to edit, where a held pin would land, or what an edit has changed.

use std::rc::Rc;

use recraft_scene::lanes::{Lane, PinKey};
use recraft_words::punctuation::paragraph;
use recraft_words::t;

use super::Lanes;
use super::map::outcome_at;
use super::pointer::toggle_before;
use crate::features::timeline::branches::branches_menu;
use crate::features::timeline::model::Timeline;
use crate::features::timeline::travel::undoing;
use crate::msg::{LanesMsg, Msg, WhatIfMsg};
use crate::page::Page;
use crate::session::aids::MapChoice;
use crate::session::pins::words::why_idle;
use crate::session::{Action, PinAction};
use crate::ui::element::{Element, button, div, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, press, word_button};
use crate::ui::words::milliseconds;

/// How many differences two unfolded runs get.
const DIFFERENCES_MAX: usize = 3;

pub(super) fn bar(lanes: &Lanes, timeline: &Rc<Timeline>, page: &Page) -> Option<Element> {
    let session = &page.session;
    let has_before = session.before_branch().is_some();
    if lanes.picture.is_slim || !(has_before || session.has_pins()) {
        return None;
    }
    let on = &page.on;
    let is_unfolded = session.compared_branch().is_some();
    let landing = landing(lanes, page);
    let mut sentence =
        p("").id("lanes-note").role("status").class_if("hint", !has_before && landing.is_none());
    if has_before {
        sentence = sentence.on_click(act(on, toggle_before(page)));
    }
    // A selected fault is there to be moved, so what an edit has changed comes first. Its card explains the map.
    let explains_map = session.fault_map().is_some()
        && (!has_before || matches!(session.map_choice(), Some(MapChoice::Request(..))));
    let text = match landing {
        _ if session.is_revising() => t!("The lanes still show the run before your change.").into(),
        Some(landing) => landing,
        None if session.is_reading_pins() && session.awaits_pins() => {
            t!("Replaying the run to find its pins…").into()
        }
        None if explains_map => {
            t!("The outcome if the fault happens there, for this seed, without repairs.").into()
        }
        None if has_before => session.differences().first().cloned().unwrap_or_default(),
        None if session.awaits_pins() => {
            t!("The last command is far ahead. The pins appear when the run gets closer to it.").into()
        }
        None if lanes.picture.rows.iter().any(|(row, _)| matches!(row.lane, Lane::Cluster(_))) => {
            t!("Drag a pin to another moment. Click a lane to add a fault.").into()
        }
        None => t!("Drag a pin to move it. Click a lane to add a fault, or a step to ask why.").into(),
    };
    let others = session.differences().iter().take(DIFFERENCES_MAX).skip(1).cloned().collect::<Vec<_>>();
    let others = is_unfolded.then(|| span("hint").child(" ").child(paragraph(&others)));
    // The name of a branch is about an older edit. Beside the sentence about the latest one, it would mislead.
    let branches = branches_menu(timeline, session.compared_branch(), on);
    let mut bar = div("lanes-bar")
        .class_if("unfolded", is_unfolded)
        .child((has_before || page.is_whole_page()).then_some(branches))
        .child(sentence.child(text).child(others));
    if session.has_pins() {
        bar = bar.child(undoing(button("button quiet").id("lanes-undo").child(t!("Undo")), timeline, on));
        if is_unfolded {
            let many = button("button quiet").id("many-seeds").child(t!("Try with 200 seeds"));
            bar = bar.child(many.on_click(press(on, Msg::WhatIf(WhatIfMsg::OfWholeRun))));
        }
    }
    Some(bar.child(session.has_pins().then(|| aids(page))))
}

/// Shorten takes the place of Random faults as soon as a check fails.
fn aids(page: &Page) -> Element {
    let session = &page.session;
    let aid = |id, icon, word, title, msg| {
        word_button("button quiet aid", icon, word, title).id(id).on_click(press(&page.on, msg))
    };
    let note = aid(
        "add-note",
        Icon::Pen,
        t!("Add a note"),
        t!("Write about this moment. Share turns your notes into captions"),
        Msg::Lanes(LanesMsg::AddNote),
    );
    let faults = if session.first_violation_us().is_some() {
        let word = if session.is_shortening() { t!("Stop shortening") } else { t!("Shorten") };
        aid(
            "shorten",
            Icon::Scissors,
            word,
            t!("Remove the pins that the failed check does not need"),
            Msg::Act(Action::Pin(PinAction::Shorten)),
        )
        .class("urgent")
    } else {
        aid(
            "random-faults",
            Icon::Dice,
            t!("Random faults"),
            t!("Five seconds of chaos: crashes, cuts and writes as pins"),
            Msg::Lanes(LanesMsg::RandomFaults),
        )
    };
    fragment().child(note).child(faults.once())
}

fn landing(lanes: &Lanes, page: &Page) -> Option<String> {
    let session = &page.session;
    session.trial()?;
    let (PinKey::Command(id), _) = lanes.dragged_pin()? else { return None };
    let named = session.pin(id)?;
    let outcome = outcome_at(&named.pin, session);
    if outcome.is_some() && page.device.is_narrow() {
        return outcome;
    }
    let at = milliseconds(named.pin.at_us);
    let mut sentences =
        vec![match session.snap_targets().iter().find(|target| target.at_us == named.pin.at_us) {
            Some(target) => {
                t!("At {at} ms, {when}: {command}.", at, when = target.words, command = named.title)
            }
            None => t!("At {at} ms: {command}.", at, command = named.title),
        }];
    sentences.extend(why_idle(&named.pin, session.names()));
    sentences.extend(outcome);
    Some(paragraph(&sentences))
}
