//! The parts that several inspectors share.

use std::fmt::Display;
use std::rc::Rc;

use recraft_explain::words::keys::keys;
use recraft_explain::words::lists::sentence;
use recraft_i18n::wide::columns;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::quorum::majority;
use recraft_session::acts::Act;
use recraft_session::feed::FeedLine;
use recraft_session::{Action, Selection};
use recraft_sim::command::{Command, Part};
use yew::prelude::*;

use crate::browser::prevent_default;
use crate::features::data::model::Stored;
use crate::features::events::told;
use crate::msg::Msg;
use crate::ui::element::{Element, Piece, button, div, el, fragment, p, section, span};
use crate::ui::gloss::glossed;
use crate::ui::icon::Icon;
use crate::ui::press::{act, act_button, carry_out, icon_button};

/// The longest name that fits on a button of half the width, in characters.
const NARROW_MAX: usize = 18;
const REASONS_MAX: usize = 2;
/// The id of the card's title. It can take the keyboard focus, so that a screen reader starts there.
pub const TITLE: &str = "card-title";

/// The name and the description of the selected item, and a button that clears the selection. It always has
/// one line, so that the buttons below it do not move.
pub fn heading(title: &str, role: &str, swatch: Option<String>, on: &Callback<Msg>) -> Html {
    heading_with(title, (!role.is_empty()).then(|| fragment().child(role.to_owned())), swatch, on)
}

/// The same with a description that can contain links.
pub fn heading_with(title: &str, role: Option<Element>, swatch: Option<String>, on: &Callback<Msg>) -> Html {
    el("header")
        .class("heading")
        .child(
            el("h2")
                .id(TITLE)
                .attr("tabindex", "-1")
                .child(swatch.map(|colour| span("swatch").style(format!("--hue:{colour}"))))
                .child(el("span").child(title.to_owned()))
                .child(role.map(|role| span("role").child(role))),
        )
        .child(
            icon_button(Icon::Close, t!("Clear selection"), t!("Clear selection (Esc)"))
                .on_click(act(on, Action::Select(None))),
        )
        .into()
}

/// The role of a node together with its cluster, for example "leader of c1".
pub fn role_in(title: &str, is_leader: bool, cluster: impl Display) -> String {
    let cluster = cluster.to_string();
    if is_leader {
        t!("{title} of {cluster}", title, cluster)
    } else {
        t!("{title}, in {cluster}", title, cluster)
    }
}

/// A part of a card, with a title.
pub fn titled(title: &'static str) -> Element {
    el("section").child(el("h3").child(title))
}

/// A section of a card that opens on request. The hint at the right says what it contains now. It stays open in the
/// next card that has a section with this id.
pub fn folded(id: &'static str, title: impl Piece, hint: Option<String>) -> Element {
    let summary = el("summary").id(id).child(el("span").child(title));
    el("details").class("fold").child(summary.child(hint.map(|hint| span("hint").child(hint))))
}

/// A section whose content is made on request. It is open while it has content, and a press on its title sends `toggle`.
pub fn folded_by(
    id: &'static str,
    title: impl Piece,
    hint: Option<Element>,
    content: Option<Html>,
    toggle: Msg,
    on: &Callback<Msg>,
) -> Element {
    let press = on.reform(move |event: MouseEvent| {
        prevent_default(&event);
        toggle.clone()
    });
    el("details")
        .class("fold controlled")
        .attr("open", content.is_some())
        .child(el("summary").id(id).on_click(press).child(el("span").child(title)).child(hint))
        .child(content)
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

/// How many keys there are, for the title of a section.
pub fn data_hint(Stored { pairs, more }: &Stored) -> String {
    tn!(pairs.len() + more, "{count} key", "{count} keys")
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

/// The latest events of a node or client, with a title.
pub fn recent(lines: &[Rc<FeedLine>], on: &Callback<Msg>) -> Html {
    if lines.is_empty() {
        return Html::default();
    }
    titled(t!("Latest events")).child(event_list(lines, on)).into()
}

/// Pressing an event selects it.
pub fn event_list(lines: &[Rc<FeedLine>], on: &Callback<Msg>) -> Element {
    el("ol").class("recent").children(lines.iter().map(|line| {
        let event = Selection::Event(line.event.seq);
        el("li").key(line.event.seq).child(told(event, line.event.at_us, &line.sentence().text, false, on))
    }))
}

/// The row for the main actions of a card. It follows the state, and sticks to the bottom if the state is too long.
pub fn action_row() -> Element {
    div("actions main-actions").id("actions")
}

/// The row with the main actions of an item, and why some of them do not work now.
pub fn actions<'a>(acts: impl Iterator<Item = &'a Act>, on: &Callback<Msg>) -> Html {
    let usual: Vec<&Act> = acts.filter(|act| !act.is_rare).collect();
    fragment().child(action_row().children(buttons(&usual, on))).children(reasons(&usual)).into()
}

/// The other actions of an item, for a folded section. `None` if it has none.
pub fn rare_actions<'a>(acts: impl Iterator<Item = &'a Act>, on: &Callback<Msg>) -> Option<Element> {
    let rare: Vec<&Act> = acts.filter(|act| act.is_rare).collect();
    (!rare.is_empty()).then(|| div("actions").children(buttons(&rare, on)))
}

/// Actions in two columns, within a part of a card.
pub fn action_grid<'a>(acts: impl Iterator<Item = &'a Act>, on: &Callback<Msg>) -> Html {
    let acts: Vec<&Act> = acts.collect();
    fragment().child(div("actions").children(buttons(&acts, on))).children(reasons(&acts)).into()
}

fn buttons(acts: &[&Act], on: &Callback<Msg>) -> Vec<Element> {
    acts.iter().map(|act| act_button(act, on).class_if("wide", columns(&act.name) > NARROW_MAX)).collect()
}

/// Why some actions do not work now. They follow the buttons, so that these keep their places. Under a task, there can be many
/// reasons. Then the buttons say the others when they are pressed.
fn reasons(acts: &[&Act]) -> Vec<Element> {
    let mut reasons: Vec<&String> = Vec::new();
    for why_not in acts.iter().filter_map(|act| act.does.as_ref().err()) {
        if !reasons.contains(&why_not) {
            reasons.push(why_not);
        }
    }
    reasons.into_iter().take(REASONS_MAX).map(|why_not| p("dim small").child(why_not)).collect()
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
