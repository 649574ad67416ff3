//! The parts that several inspectors share.

use std::rc::Rc;

use recraft_protocol::quorum::majority;
use recraft_sim::command::{Command, Part};
use recraft_telling::words::keys::keys;
use recraft_telling::words::lists::sentence;
use recraft_words::wide::columns;
use recraft_words::{NodeNames, t};
use yew::prelude::*;

use crate::features::data::model::Stored;
use crate::features::events::told;
use crate::msg::Msg;
use crate::session::acts::Act;
use crate::session::feed::Line;
use crate::session::{Action, Selection};
use crate::ui::element::{Element, Piece, button, div, el, fragment, p, section, span};
use crate::ui::gloss::glossed;
use crate::ui::icon::Icon;
use crate::ui::press::{act, act_button, carry_out, icon_button};

/// The longest name that fits on a button of half the width, in characters.
const NARROW_MAX: usize = 18;
const REASONS_MAX: usize = 2;

/// The name and the description of the selected item, and a button that clears the selection. It always has
/// one line, so that the buttons below it do not move.
pub fn heading(title: &str, role: &str, swatch: Option<String>, on: &Callback<Msg>) -> Html {
    el("header")
        .class("heading")
        .child(
            el("h2")
                .child(swatch.map(|colour| span("swatch").style(format!("--hue:{colour}"))))
                .child(el("span").child(title.to_owned()))
                .child((!role.is_empty()).then(|| span("role").child(role.to_owned()))),
        )
        .child(
            icon_button(Icon::Close, t!("Clear selection"), t!("Clear selection (Esc)"))
                .on_click(act(on, Action::Select(None))),
        )
        .into()
}

/// A part of a card, with a title.
pub fn titled(title: &'static str) -> Element {
    el("section").child(el("h3").child(title))
}

/// A section of a card that opens on request. The hint at the right says what it contains now.
pub fn folded(id: &'static str, title: impl Piece, hint: Option<String>) -> Element {
    let summary = el("summary").id(id).child(el("span").child(title));
    el("details").class("fold").child(summary.child(hint.map(|hint| span("hint").child(hint))))
}

/// The current reconfiguration, and what the item waits for. Empty if it is idle.
pub fn waiting(stage: Option<&str>, sentences: &[String], names: &NodeNames) -> Html {
    if stage.is_none() && sentences.is_empty() {
        return Html::default();
    }
    section("waiting")
        .label(t!("Waiting for"))
        .child(stage.map(|stage| el("strong").child(glossed(stage))))
        .children(sentences.iter().map(|text| el("p").child(glossed(&sentence(text, names)))))
        .into()
}

pub fn data(Stored { pairs, more }: &Stored) -> Html {
    if pairs.is_empty() {
        return p("dim small").child(t!("No keys yet.")).into();
    }
    fragment()
        .child(el("dl").class("data").children(pairs.iter().map(|(key, value)| {
            el("div").child(el("dt").child(key)).child(el("dd").title(value.clone()).child(value))
        })))
        .child((*more > 0).then(|| p("dim small").child(t!("and {more} more", more))))
        .into()
}

/// The latest events of a node or client. Pressing one selects it.
pub fn recent(lines: &[Rc<Line>], on: &Callback<Msg>) -> Html {
    if lines.is_empty() {
        return Html::default();
    }
    titled(t!("Latest events"))
        .child(el("ol").class("recent").children(lines.iter().map(|line| {
            let event = Selection::Event(line.event.seq);
            el("li").key(line.event.seq).child(told(
                event,
                line.event.at_us,
                &line.sentence().text,
                false,
                on,
            ))
        })))
        .into()
}

/// The buttons of an item, and why some of them do not work now. Under a task, there can be many reasons. Then the buttons
/// say the others when they are pressed.
pub fn actions<'a>(acts: impl Iterator<Item = &'a Act>, on: &Callback<Msg>) -> Html {
    let (rare, usual): (Vec<&Act>, Vec<&Act>) = acts.partition(|act| act.is_rare);
    let grid = |acts: &[&Act]| {
        let wide = |act: &Act| columns(&act.name) > NARROW_MAX;
        div("actions").children(acts.iter().map(|act| act_button(act, on).class_if("wide", wide(act))))
    };
    let mut reasons: Vec<&String> = Vec::new();
    for why_not in usual.iter().filter_map(|act| act.does.as_ref().err()) {
        if !reasons.contains(&why_not) {
            reasons.push(why_not);
        }
    }
    fragment()
        .child(grid(&usual).id("actions"))
        .child((!rare.is_empty()).then(|| {
            el("details")
                .class("rare")
                .child(el("summary").id("more-acts").child(t!("More")))
                .child(grid(&rare))
        }))
        // They come last, so that the buttons keep their places.
        .children(reasons.into_iter().take(REASONS_MAX).map(|why_not| p("dim small").child(why_not)))
        .into()
}

/// Changes the draft of an editor when the user changes a field. A busy page draws later than clicks arrive,
/// so the draft is read at the click.
pub fn edit<D: Clone + 'static, E>(
    draft: &UseStateHandle<D>,
    change: impl Fn(&mut D, E) + 'static,
) -> impl Fn(E) + 'static {
    let draft = draft.clone();
    move |event| {
        let mut next = (*draft).clone();
        change(&mut next, event);
        draft.set(next);
    }
}

/// The clusters that a split or a merge would create, with their names.
pub fn outcome(clusters: Vec<(String, Part)>, names: &NodeNames) -> Html {
    let row = |(name, Part { members, ranges })| {
        let nodes = if members.is_empty() { t!("no nodes").to_owned() } else { names.list(&members) };
        el("li").child(el("strong").child(name)).child(el("span").child(nodes)).child(span("dim").child(t!(
            "{keys} · quorum {quorum} of {members}",
            keys = keys(&ranges),
            quorum = majority(members.len()),
            members = members.len()
        )))
    };
    el("ul").class("outcome").label(t!("Result")).children(clusters.into_iter().map(row)).into()
}

/// The buttons of an editor: one carries out its command and closes it, the other only closes it.
pub fn finish(id: &'static str, name: impl Piece, command: Option<Command>, on: &Callback<Msg>) -> Element {
    fragment()
        .child(carry_out(id, name, command, on).class("grow"))
        .child(button("button").on_click(act(on, Action::Edit(None))).child(t!("Cancel")))
}
