//! The log beside the stage: the present event in words, the selected node, and the lines of the file.

use recraft_i18n::t;
use recraft_session::{Action, Travel};
use recraft_trace::Format;
use recraft_trace::words::messages::said;
use yew::prelude::*;

use super::node::{choose_node, node_facts};
use super::timeline::{EVENTS, timeline};
use super::verdict::{self, heading};
use super::{CURRENT, LogReader, phrases};
use crate::log_session::{Log, LogSession};
use crate::msg::{LogMsg, Msg, TimelineMsg};
use crate::page::Page;
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::memo::memo;
use crate::ui::notice::notice;
use crate::ui::press::{act, press};

/// The log around its `stage`, with the space-time diagram. An embedded lab shows only the result and the stage.
pub fn log(shown: &LogSession, reader: &LogReader, page: &Page, stage: Element, diagram: Html) -> Element {
    let on = &page.on;
    let is_embedded = page.embedded.is_some();
    let props = verdict::Props {
        log: shown.log.clone(),
        link: reader.link.clone(),
        incident: shown.log.incident_at(shown.event()),
        asking: reader.asking.clone(),
        embedded: is_embedded,
        shows_events: shown.shows_events(),
        on: on.clone(),
    };
    let log = div("trace").child(heading(&shown.log)).child(verdict::caveats(&shown.log));
    if !is_embedded && let Some(view) = shown.timeline_view() {
        return log
            .child(verdict::proof(&shown.log, on).map(|proof| div("trace-verdict").child(proof)))
            .child(notice_without_stage(shown, page))
            .child(timeline(shown, view, &reader.timeline, page.device.palette(), on))
            .child(memo(verdict::story, props))
            .child(events(shown, stage, diagram, on))
            .child(words(shown, reader, on));
    }
    let reasons = memo(verdict::reasons, props);
    if is_embedded {
        return log.child(reasons).child(stage);
    }
    if shown.log.trace.only_messages {
        // The board needs little height, so the diagram has room below it.
        let pictures = stage.child(event(shown, on)).child(diagram);
        let beside = div("trace-side").child(reasons).child(sentences(shown, on));
        return log
            .child(div("trace-main of-messages").child(pictures).child(beside))
            .child(verdict::rules(&shown.log));
    }
    let beside = div("trace-side").child(reasons).child(lines(shown, on));
    log.child(div("trace-main").child(stage.child(event(shown, on))).child(beside))
        .child(diagram)
        .child(verdict::rules(&shown.log))
        .child(words(shown, reader, on))
}

/// The single events below a timeline, if the user has asked for them.
fn events(shown: &LogSession, stage: Element, diagram: Html, on: &Callback<Msg>) -> Option<Element> {
    if !shown.shows_events() {
        return None;
    }
    let main = div("trace-main").id(EVENTS).attr("tabindex", "-1");
    let main = main.child(stage.child(event(shown, on))).child(div("trace-side").child(lines(shown, on)));
    Some(
        fragment()
            .child(main)
            .child(diagram)
            .child(verdict::counts(&shown.log))
            .child(verdict::rules(&shown.log)),
    )
}

/// The usual place of a notice is the stage.
fn notice_without_stage(shown: &LogSession, page: &Page) -> Option<Html> {
    if shown.shows_events() {
        return None;
    }
    Some(notice(page.notice.as_ref()?, None, &page.on))
}

/// What the words of a log for people mean. Other formats have no words.
fn words(shown: &LogSession, reader: &LogReader, on: &Callback<Msg>) -> Option<Element> {
    // The dialog has this form for a log that was refused.
    let has_words =
        matches!(shown.log.trace.format, Format::Lab | Format::Production) && reader.refused_files.is_empty();
    if !has_words {
        return None;
    }
    let file = shown.log.files().next()?;
    let form = phrases::form(reader, &file.text, on);
    Some(el("details").child(el("summary").child(t!("Words in your log"))).child(form))
}

/// The present event, and the events of a single node.
fn event(shown: &LogSession, on: &Callback<Msg>) -> Html {
    let log = &shown.log;
    let at = shown.event();
    let playing = shown.playback().is_moving();
    div("trace-event")
        .child(
            p("trace-said")
                .attr("role", (!playing).then_some("status"))
                .child(log.said(at))
                .child(log.text().is_none().then(|| span("dim").child(" ").child(log.place(at))))
                .child(log.other_end(at).map(|(other, words)| {
                    fragment()
                        .child(" ")
                        .child(button("link").id("trace-other").on_click(to(on, other)).child(words))
                })),
        )
        .child(choose_node(shown, on))
        .child(
            button("button quiet")
                .id("trace-save")
                .on_click(press(on, Msg::Log(LogMsg::Save)))
                .child(t!("Save picture")),
        )
        .child(node_facts(shown))
        .into()
}

fn lines(shown: &LogSession, on: &Callback<Msg>) -> Html {
    let log = &shown.log;
    let event = shown.event();
    let current = log.line_of(event).number as usize;
    let line = |number: usize| {
        el("li").key(number.to_string()).child(
            button("trace-line")
                .id((number == current).then_some(CURRENT))
                .truth("aria-current", number == current)
                .on_click(press(on, Msg::Log(LogMsg::Line(number))))
                .child(span("number").child(number))
                .child(el("code").child(log.line(event, number).chars().take(400).collect::<String>())),
        )
    };
    el("ol")
        .class("trace-lines")
        .label(t!("Lines of the file"))
        .children(log.lines_around(event).map(line))
        .into()
}

/// The events around the present one. A line of JSON would say less.
fn sentences(shown: &LogSession, on: &Callback<Msg>) -> Html {
    const AROUND: usize = 40;
    let log = &shown.log;
    let current = shown.event();
    let proof = log.verdict().or(log.suspicion()).map_or(&[][..], |broken| &broken.events);
    let line = |event: usize| {
        el("li").key(event.to_string()).child(
            button("trace-line")
                .class_if("proof", proof.contains(&event))
                .id((event == current).then_some(CURRENT))
                .truth("aria-current", event == current)
                .on_click(to(on, event))
                .child(span("number").child(log.line_of(event).number as usize))
                .child(el("span").child(said(&log.trace, event)).child(own_words(log, event))),
        )
    };
    let events = current.saturating_sub(AROUND)..(current + AROUND).min(log.trace.events().len());
    el("ol").class("trace-lines").label(t!("Events")).children(events.map(line)).into()
}

pub(super) fn own_words(log: &Log, event: usize) -> Option<Element> {
    Some(el("code").class("trace-own").child(log.own_words(event)?))
}

/// Shows an event.
pub(super) fn to(on: &Callback<Msg>, event: usize) -> Callback<MouseEvent> {
    act(on, Action::Travel(Travel::ToEvent(event as u64)))
}

/// The same, and opens the stage if a timeline has taken its place.
pub(super) fn to_line(on: &Callback<Msg>, event: usize) -> Callback<MouseEvent> {
    press(on, Msg::Log(LogMsg::Timeline(TimelineMsg::ShowLine(event))))
}
