//! The line above the open lanes. It says how to edit, where a held pin would land, or what an edit has changed.

use std::rc::Rc;

use recraft_history::Branch;
use recraft_scene::lanes::Lane;
use recraft_words::punctuation::paragraph;
use recraft_words::t;

use super::Lanes;
use super::pointer::toggle_before;
use crate::features::timeline::branches::{self, Branches};
use crate::features::timeline::model::Timeline;
use crate::features::timeline::travel::undoing;
use crate::msg::{Msg, WhatIfMsg};
use crate::page::Page;
use crate::session::Session;
use crate::session::pins::words::why_idle;
use crate::ui::element::{Element, button, component, div, p, span};
use crate::ui::press::{act, press};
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
    let landing = landing(lanes, session);
    let mut sentence =
        p("").id("lanes-note").role("status").class_if("hint", !has_before && landing.is_none());
    if has_before {
        sentence = sentence.on_click(act(on, toggle_before(page)));
    }
    let text = match landing {
        Some(landing) => landing,
        None if has_before => session.differences().first().cloned().unwrap_or_default(),
        None if session.awaits_pins() => {
            t!("The last command is far ahead. The pins appear when the run gets closer to it.").into()
        }
        None if lanes.picture.rows.iter().any(|(row, _)| matches!(row.lane, Lane::Cluster(_))) => {
            t!("Drag a pin to another moment. Click a lane to add a fault.").into()
        }
        None => t!("Drag a pin to another moment or node. Click a lane to add a fault.").into(),
    };
    let others = session.differences().iter().take(DIFFERENCES_MAX).skip(1).cloned().collect::<Vec<_>>();
    let others = is_unfolded.then(|| span("hint").child(" ").child(paragraph(&others)));
    let branches = || {
        component::<Branches>(branches::Props {
            timeline: timeline.clone(),
            before: session.before_branch().map(Branch::id),
            on: on.clone(),
        })
    };
    let mut bar = div("lanes-bar")
        .class_if("unfolded", is_unfolded)
        .child(has_before.then(branches))
        .child(sentence.child(text).child(others));
    if has_before && session.has_pins() {
        bar = bar.child(undoing(button("button quiet").id("lanes-undo").child(t!("Undo")), timeline, on));
        if is_unfolded {
            let many = button("button quiet").id("many-seeds").child(t!("Try with 200 seeds"));
            bar = bar.child(many.on_click(press(on, Msg::WhatIf(WhatIfMsg::OfWholeRun))));
        }
    }
    Some(bar)
}

fn landing(lanes: &Lanes, session: &Session) -> Option<String> {
    session.trial()?;
    let named = session.pin(lanes.dragged_pin()?.0)?;
    let at = milliseconds(named.pin.at_us);
    let mut sentences =
        vec![match session.snap_targets().iter().find(|target| target.at_us == named.pin.at_us) {
            Some(target) => {
                t!("At {at} ms, {when}: {command}.", at, when = target.words, command = named.title)
            }
            None => t!("At {at} ms: {command}.", at, command = named.title),
        }];
    sentences.extend(why_idle(&named.pin, session.names()));
    Some(paragraph(&sentences))
}
