//! The inspector of a message: its fate, its fields beside the receiver's values, and how to change its delivery.

use recraft_explain::fate::fields::{CarriedEntry, Field, Name, Value};
use recraft_explain::words::fate::Mood;
use recraft_explain::words::messages;
use recraft_explain::words::papers::Rpc;
use recraft_i18n::punctuation::paragraph;
use recraft_i18n::{NodeNames, t};
use recraft_session::{Action, Selection};
use recraft_sim::flight::Endpoint;
use yew::prelude::*;

use super::parts::{action_row, folded, heading, titled};
use crate::features::inspector::cards::{Arrival, DecidingLine, Happening, MessageCard};
use crate::msg::{LanesMsg, Msg, RulebookMsg};
use crate::ui::element::{Element, button, div, el, p, span, text};
use crate::ui::gloss::{variable, with_variables};
use crate::ui::icon::Icon;
use crate::ui::press::{acting, link, node_link, press, press_all};
use crate::ui::rule_line::numbered;
use crate::ui::words::milliseconds;

pub fn message_card(card: &MessageCard, on: &Callback<Msg>, names: &NodeNames) -> Html {
    let state = match card.arrival {
        Arrival::Due(_) => "due",
        Arrival::Held => "held",
        Arrival::Arrived(_) => "arrived",
        Arrival::Lost(_) => "lost",
    };
    let number = if card.is_copy { t!("{flight}, a copy", flight = card.id) } else { card.id.to_string() };
    div("card message")
        .key("message")
        .attr("data-message", card.id.to_string())
        .attr("data-arrival", state)
        .child(heading(&card.name, &number, None, on))
        .child(route(card, on, names))
        .child(fate(card))
        .child(card.content.as_ref().map(|content| p("say").child(content)))
        .child((!card.fields.is_empty()).then(|| fields(card, names)))
        .child(actions(card, on))
        .child(rules(card, on))
        .child(happenings(card, on, names))
        .child(card.has_own_name.then(|| p("dim small").child(t!("The papers do not name this message."))))
        .child(about(card))
        .into()
}

/// The lines of the rulebook that decide its fate. Each one leads to its place in the list.
fn rules(card: &MessageCard, on: &Callback<Msg>) -> Option<Element> {
    if card.lines.is_empty() {
        return None;
    }
    let one = |deciding: &DecidingLine| {
        let see = button("rule-text")
            .id(format!("see-{}", deciding.line.name()))
            .title(t!("See the rule"))
            .on_click(press(on, Msg::Rulebook(RulebookMsg::See(deciding.line, card.event))));
        let edited = el("span")
            .class("rule-edited")
            .title(t!("Your own code decides instead of this line"))
            .child(t!(in "line": "edited"));
        el("li")
            .class("rule-line")
            .class_if("off", deciding.is_off)
            .child(see.child(numbered(deciding.line, deciding.is_off)))
            .child(if deciding.is_edited { Some(edited) } else { None })
    };
    let list = el("ol").class("deciding-lines").id("deciding-lines").children(card.lines.iter().map(one));
    Some(
        titled(if card.lines.len() == 1 { t!("The rule behind this") } else { t!("The rules behind this") })
            .child(list),
    )
}

/// The sender, the receiver and the times.
fn route(card: &MessageCard, on: &Callback<Msg>, names: &NodeNames) -> Element {
    let end = |end: Endpoint| match end {
        Endpoint::Node(node) => node_link(on, node, names),
        Endpoint::Client(client) => link(on, Selection::Client(client), &client.to_string()),
        Endpoint::Manager => text(t!("the manager")),
    };
    let arrival = match card.arrival {
        Arrival::Due(us) => t!("due {time} ms", time = milliseconds(us)),
        Arrival::Held => t!(in "message": "held").to_owned(),
        Arrival::Arrived(us) => t!("arrived {time} ms", time = milliseconds(us)),
        Arrival::Lost(us) => t!("lost {time} ms", time = milliseconds(us)),
    };
    let ends = el("span")
        .child(span("hidden-visually").child(t!(in "message": "From")))
        .child(end(card.from))
        .child(el("span").truth("aria-hidden", true).child(" → "))
        .child(span("hidden-visually").child(t!(in "message": "To")))
        .child(end(card.to));
    p("route")
        .child(ends)
        .child(el("span").child(t!("sent {time} ms", time = milliseconds(card.sent_us))))
        .child(el("span").child(arrival))
}

fn fate(card: &MessageCard) -> Element {
    let fate = &card.fate;
    let icon = match fate.mood {
        Mood::Yes => Some(Icon::Check),
        Mood::No => Some(Icon::Close),
        Mood::Neutral => None,
    };
    let is_held = card.arrival == Arrival::Held;
    let mut title = div("fate-title").child(el("strong").child(icon.map(Icon::draw)).child(&fate.title));
    if card.is_predicted && !is_held {
        title = title.child(el("small").child(t!("if you change nothing")));
    }
    div("fate")
        .id("fate")
        .role("status")
        .class_if("yes", fate.mood == Mood::Yes)
        .class_if("no", fate.mood == Mood::No)
        .child(
            (card.is_predicted && is_held).then(|| el("p").child(t!("It is held. If you deliver it now:"))),
        )
        .child(title)
        .child(
            (!fate.sentences.is_empty()).then(|| el("p").child(with_variables(&paragraph(&fate.sentences)))),
        )
}

fn fields(card: &MessageCard, names: &NodeNames) -> Element {
    let has_own = card.fields.iter().any(|field| field.own.is_some());
    let column = |title: String| el("th").attr("scope", "col").child(title);
    let node = messages::end(card.to, names);
    let own = if card.has_to_wait { t!("{node} on reading", node) } else { t!("{node} on arrival", node) };
    let head = el("tr")
        .child(el("td"))
        .child(column(t!(in "column": "message").to_owned()))
        .child(has_own.then(|| column(own)));
    el("table")
        .class("values fields")
        .id("fields")
        .label(t!("Fields"))
        .child(el("thead").child(head))
        .child(el("tbody").children(card.fields.iter().map(|field| row(field, has_own))))
}

/// `has_own` says whether the table has a column for the receiver.
fn row(field: &Field, has_own: bool) -> Element {
    let mut name = el("th").attr("scope", "row");
    name = match field.name {
        Name::Paper(it) => name.child(variable(it)),
        Name::Plain(word) => name.child(word),
    };
    if field.is_deciding {
        name = name.child(span("hidden-visually").child(t!("This field decides.")));
    }
    let mut value = match &field.value {
        Value::Text(value) => el("td").child(el("b").child(value)),
        Value::Entries(first, more) => el("td").child(
            el("ul")
                .class("carried")
                .children(first.iter().map(entry))
                .child((*more > 0).then(|| el("li").class("dim").child(t!("and {more} more", more)))),
        ),
    };
    if has_own && field.own.is_none() {
        value = value.attr("colspan", "2");
    }
    let own = field.own.as_ref().map(|own| {
        let variable =
            own.variable.map(|it| el("code").attr("translate", "no").title(it.gloss()).child(it.name()));
        el("td").class("own").child(el("span").child(&own.value)).child(" ").child(variable)
    });
    el("tr").class_if("deciding", field.is_deciding).child(name).child(value).child(own)
}

fn entry(entry: &CarriedEntry) -> Element {
    el("li")
        .child(el("b").child(entry.id.index.to_string()))
        .child(entry.letter.map(|letter| span("letter").child(letter)))
        .child(span("content").title(entry.content.clone()).child(&entry.content))
        .child(span("dim").child(&entry.term))
}

/// The buttons stay after the arrival, so that the one that delivered the message keeps the focus.
fn actions(card: &MessageCard, on: &Callback<Msg>) -> Element {
    action_row().children(card.acts.iter().map(|act| {
        // Only a held message waits for the user.
        let is_primary = card.arrival == Arrival::Held && act.id == "hold";
        acting(button("button").id(act.id).child(&act.name).class_if("primary", is_primary), act, on)
    }))
}

/// What happens at the receiver. A time leads to that moment, and a message to its card.
fn happenings(card: &MessageCard, on: &Callback<Msg>, names: &NodeNames) -> Option<Element> {
    if card.happenings.is_empty() {
        return None;
    }
    // The future of a held message is on no branch, so there is nowhere to go.
    let has_links = card.arrival != Arrival::Held;
    let mut list = el("ol").class("happenings");
    let mut last_us = None;
    for Happening { at_us, text, sent } in &card.happenings {
        let go = Msg::Lanes(LanesMsg::GoTo(*at_us));
        let mut time = el("time");
        if last_us.replace(*at_us) != Some(*at_us) {
            time = if has_links {
                let mut steps = vec![go.clone()];
                if let Endpoint::Node(node) = card.to
                    && *at_us < card.sent_us
                {
                    // The message does not exist yet, so its receiver takes its place.
                    steps.insert(0, Msg::Act(Action::Select(Some(Selection::Node(node)))));
                }
                let link = button("link").title(t!("Go to this moment")).on_click(press_all(on, steps));
                time.child(link.child(milliseconds(*at_us)))
            } else {
                time.child(milliseconds(*at_us))
            };
        }
        let what = match sent {
            Some(id) if has_links => {
                let select = Msg::Act(Action::Select(Some(Selection::Flight(*id))));
                let steps = if card.is_predicted { vec![go, select] } else { vec![select] };
                button("link").on_click(press_all(on, steps)).child(text)
            }
            _ => el("span").child(text),
        };
        list = list.child(el("li").child(time).child(what));
    }
    let title = t!("At {node}", node = messages::end(card.to, names));
    Some(el("section").child(el("h3").child(title)).child(list))
}

fn about(card: &MessageCard) -> Option<Element> {
    if card.meaning.is_empty() {
        return None;
    }
    let title = match card.rpc {
        Some(rpc) => t!("What is {name}?", name = rpc.name()),
        None => t!("What is this?").to_owned(),
    };
    let source = if card.has_own_name { None } else { card.rpc.and_then(Rpc::source) };
    let fold = folded("about-message", title, None).child(el("p").child(paragraph(&card.meaning)));
    Some(fold.child(source.map(|source| p("dim small").child(source))))
}
