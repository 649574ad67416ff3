//! The panel beside the board, with the text of the logs.

use recraft_i18n::punctuation::signs;
use recraft_i18n::punctuation::with_whole_logs;
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_slide::{Change, MoreNodes, Reading, TERM_MAX, Unreadable};
use yew::prelude::*;

use super::FIELD;
use super::model::{Draft, Problem};
use crate::browser::value_of;
use crate::msg::{Msg, StartLogsMsg};
use crate::ui::earlier::earlier_text;
use crate::ui::element::{Element, button, div, el, p, section};
use crate::ui::icon::Icon;
use crate::ui::press::{add_to_lecture, grey, press, send};

pub fn panel(draft: &Draft, has_earlier_text: bool, on: &Callback<Msg>) -> Element {
    let tell = |msg| press(on, Msg::StartLogs(msg));
    let keys = send(on, |event: KeyboardEvent| {
        (event.key() == "Enter" && (event.ctrl_key() || event.meta_key()))
            .then_some(Msg::StartLogs(StartLogsMsg::Show))
    });
    let example = t!(
        "The logs of this run have a snapshot, a change of members, or too many entries. So this is an example."
    );
    let show = button("button primary").id("logs-play").child(t!("Show logs"));
    let history =
        button("button quiet").id("logs-history").child(Icon::Play.draw()).child(t!("How did we get here?"));
    // The readings of an earlier text say nothing about this one.
    let readings = if draft.is_unreadable() { &[][..] } else { &draft.slide.readings };
    section("side start-logs")
        .id("start-logs")
        .attr("aria-labelledby", "logs-title")
        .on_key_down(keys)
        .child(el("h2").id("logs-title").child(t!("Start from logs")))
        .child(p("dim small").id("logs-how").child(t!(
            "Type or paste one line for each node, with the term of each entry: 1 1 2(x←3). A bar | ends the committed entries. Add “down” for a crashed node."
        )))
        .child(
            el("textarea")
                .id(FIELD)
                .label(t!("One line for each node"))
                .attr("aria-describedby", "logs-how logs-verdict")
                .attr("rows", "7")
                .attr("wrap", "off")
                .attr("spellcheck", "false")
                .attr("autocapitalize", "off")
                .truth("aria-invalid", draft.is_unreadable())
                .value(draft.text.clone())
                .on_input(on.reform(|event: InputEvent| Msg::StartLogs(StartLogsMsg::Type(value_of(&event))))),
        )
        .child(
            div("")
                .id("logs-verdict")
                .role("status")
                .child(draft.problem.as_ref().map_or_else(|| verdict(draft), |found| problem(found, draft)))
                .child(draft.more_nodes.as_ref().map(|more| more_nodes(more, on)))
                .children(readings.iter().enumerate().map(|(place, one)| reading(one, place, on)))
                .child(draft.is_example.then(|| p("note").child(example))),
        )
        .child(div("pair").child(leader(draft, on)).child(term(draft, on)))
        .child(grey(show, draft.why_not_shown()).on_click(tell(StartLogsMsg::Show)))
        .child(
            div("row")
                .child(draft.history.is_ok().then(|| history.on_click(tell(StartLogsMsg::History))))
                .child(draft.why_not_shown().is_none().then(|| add_to_lecture("logs-add", on).class("quiet")))
                .child(button("button quiet").id("logs-cancel").on_click(tell(StartLogsMsg::Close)).child(t!("Cancel"))),
        )
        .child(has_earlier_text.then(|| earlier_text("logs-back", Msg::StartLogs(StartLogsMsg::BringBack), on)))
}

fn verdict(draft: &Draft) -> Element {
    let words = p("can-exist").child(with_whole_logs(&draft.slide.verdict()));
    match &draft.history {
        Err(why_not) if draft.slide.has_history() => words.child(signs().space).child(why_not),
        _ => words,
    }
}

fn reading(reading: &Reading, place: usize, on: &Callback<Msg>) -> Element {
    let words = format!("logs-reading-{place}");
    // Several notes can have buttons with the same name.
    let buttons =
        reading.changes().into_iter().map(|it| change(it, on).attr("aria-describedby", words.clone()));
    p("reading-taken")
        .class_if("left-out", reading.leaves_out())
        .child(el("span").id(words.clone()).child(reading.words()))
        .children(buttons)
}

fn more_nodes(more: &MoreNodes, on: &Callback<Msg>) -> Element {
    div("reading-taken")
        .child(el("span").child(more.words()))
        .child(el("pre").child(more.lines.join("\n")))
        .child(change(more.change(), on).id("logs-more"))
}

fn change(change: Change, on: &Callback<Msg>) -> Element {
    let name = change.name();
    button("button").on_click(press(on, Msg::StartLogs(StartLogsMsg::Change(change)))).child(name)
}

pub(super) fn problem(problem: &Problem, draft: &Draft) -> Element {
    let line =
        |name: &'static str, text: &String| div("").child(el("dt").child(name)).child(el("dd").child(text));
    match problem {
        Problem::Impossible(objection) if draft.slide.nodes() == 0 => {
            div("refusal").child(with_whole_logs(&objection.why))
        }
        Problem::Impossible(objection) => div("refusal")
            .child(el("strong").child(match &draft.more_nodes {
                Some(more) => more.not_alone(),
                None => t!("This state cannot exist.").into(),
            }))
            .child(" ")
            .child(with_whole_logs(&objection.why)),
        Problem::Unreadable(Unreadable { line: number, what, wrong, right }) => {
            let lines = el("dl").child(line(t!("Wrong"), wrong));
            div("refusal unreadable")
                .child(t!("Line {line}: {what}", line = number, what))
                .child(lines.child(right.as_ref().map(|right| line(t!("Right"), right))))
        }
    }
}

/// The crowns of the board, for the keyboard.
fn leader(draft: &Draft, on: &Callback<Msg>) -> Element {
    let now = draft.slide.leader();
    let chosen = send(on, move |event: Event| {
        let node = value_of(&event).parse().ok().map(NodeId).or(now)?;
        Some(Msg::StartLogs(StartLogsMsg::Crown(node)))
    });
    let option = |node: Option<NodeId>| {
        // A changed attribute does not move the choice, so the chosen option is a new element.
        el("option")
            .key(2 * node.map_or(0, |node| node.0) + u32::from(node == now))
            .value(node.map_or_else(|| "none".into(), |node| node.0.to_string()))
            .attr("selected", node == now)
            .child(node.map_or_else(|| t!("nobody").into(), |node| draft.slide.names().of(node)))
    };
    let nodes = std::iter::once(None).chain((1..=draft.slide.nodes()).map(|number| Some(NodeId(number))));
    let menu = el("select").class("select").id("logs-leader").on_change(chosen).children(nodes.map(option));
    el("label").class("field").child(el("span").child(t!("Leader"))).child(menu)
}

fn term(draft: &Draft, on: &Callback<Msg>) -> Element {
    let chosen =
        on.reform(|event: Event| Msg::StartLogs(StartLogsMsg::Term(value_of(&event).parse().unwrap_or(0))));
    el("label").class("field").child(el("span").child(t!("Term of all nodes"))).child(
        el("input")
            .id("logs-term")
            .attr("type", "number")
            .attr("min", draft.slide.least_term().to_string())
            .attr("max", TERM_MAX.to_string())
            .value(draft.term().to_string())
            .on_change(chosen),
    )
}
