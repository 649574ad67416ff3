//! The first view of a server's log: who was down when. Each stretch is a button, so the picture is also its own outline.

use std::rc::Rc;

use recraft_scene::log_timeline::{Chart, Document, Group, Look, Piece, Row, Tick, share, svg};
use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_trace::timeline::{Span, Status};
use recraft_trace::wall_clock::WallClock;
use recraft_trace::words::timeline as words;
use recraft_words::t;
use yew::prelude::*;

use crate::browser::{copy, focus_sibling, save, value_of};
use crate::msg::{LogMsg, Msg, TimelineMsg};
use crate::page::Page;
use crate::session::log::{Log, TimelineView, Zoom};
use crate::session::{Action, LogSession, Travel};
use crate::ui::element::{Element, button, div, el, p, section, span};
use crate::ui::memo::memo;
use crate::ui::press::{press, send};

/// The id of the picture.
pub const TIMELINE: &str = "log-timeline";
/// The id of the stage, which is below the timeline.
pub const EVENTS: &str = "trace-events";

/// What the user has done with the timeline of the present log.
#[derive(Default)]
pub struct Handling {
    pressed: Option<Pressed>,
    /// Whether the browser has allowed the page to copy the text.
    copied: Option<bool>,
}

/// A piece that the user has pressed, and the place of its timeline.
struct Pressed {
    timeline: usize,
    piece: Piece,
}

fn message(msg: TimelineMsg) -> Msg {
    Msg::Log(LogMsg::Timeline(msg))
}

impl Handling {
    pub fn update(&mut self, msg: TimelineMsg, page: &mut Page) {
        let theme = page.device.palette();
        let Some(shown) = page.activities.log_mut() else { return };
        let view = shown.timeline_view();
        self.copied = None;
        match msg {
            TimelineMsg::Press(piece) => {
                self.pressed = view.map(|view| Pressed { timeline: view.timeline, piece: *piece })
            }
            TimelineMsg::Zoom(zoom) => shown.zoom = zoom,
            TimelineMsg::Group(place) => {
                let Some(event) = shown.log.event_of_timeline(place) else { return };
                shown.act(&Action::Travel(Travel::ToEvent(event as u64)));
                shown.zoom = Zoom::WholeLog;
            }
            TimelineMsg::ShowEvents(shows) => {
                shown.show_events(shows);
                if shows {
                    page.places.focus(EVENTS);
                }
            }
            TimelineMsg::ShowLine(event) => {
                shown.show_events(true);
                page.act(Action::Travel(Travel::ToEvent(event as u64)));
                if view.is_some() && page.embedded.is_none() {
                    page.places.focus(EVENTS);
                }
            }
            TimelineMsg::Copy => {
                let on = page.on.clone();
                copy(&shown.log.story.text, move |is_copied| {
                    on.emit(message(TimelineMsg::Copied(is_copied)))
                });
            }
            TimelineMsg::Copied(is_copied) => {
                self.copied = Some(is_copied);
                if !is_copied {
                    save("timeline.txt", "text/plain", &shown.log.story.text);
                }
            }
            TimelineMsg::Save => {
                let Some(view) = view else { return };
                save("timeline.svg", "image/svg+xml", &picture(&shown.log, view, theme));
            }
        }
    }
}

fn picture(log: &Log, view: TimelineView, theme: Theme) -> String {
    let group = Group {
        timeline: &log.trace.timelines[view.timeline],
        outages: &log.story.outages[view.timeline],
        view: view.span,
    };
    let story = words::story(log.verdict(), &log.story.answer);
    svg(&Document {
        trace: &log.trace,
        story: &story,
        zone: log.story.zone.as_deref(),
        groups: &[group],
        theme,
    })
}

pub fn timeline(
    shown: &LogSession,
    view: TimelineView,
    handling: &Handling,
    theme: Theme,
    on: &Callback<Msg>,
) -> Element {
    let log = &shown.log;
    let title = words::title(&log.trace, &log.trace.timelines[view.timeline]);
    let period = words::period(WallClock::of(&log.trace), view.span, log.story.zone.as_deref());
    let head = div("head")
        .child(
            el("div").child(el("h3").child(&title)).child(p("dim small").id("timeline-period").child(period)),
        )
        .child(tools(shown, view, handling, on));
    let refusal = match handling.copied {
        Some(false) => t!("The browser does not allow this page to copy. The text was saved as a file."),
        _ => "",
    };
    section("log-timeline")
        .id(TIMELINE)
        .attr("tabindex", "-1")
        .label(title)
        .style(format!("--shade:{};{}", rgb(Ink::Patience, theme).hex(), present(shown, view.span)))
        .child(head)
        .child(memo(chart, Props { log: log.clone(), view, theme, on: on.clone() }))
        .child(div("proof").id("timeline-proof").role("status").child(proof(log, view, handling, on)))
        .child(p("dim").role("status").child(refusal))
}

/// The style that places the line of the present event. It is shown only together with the stage.
fn present(shown: &LogSession, view: Span) -> String {
    match shown.log.trace.events().get(shown.event()).and_then(|event| event.time_us) {
        Some(time_us) if shown.shows_events() && (view.from_us..=view.until_us).contains(&time_us) => {
            format!("--present:{};--has-present:block", percent(share(view, time_us)))
        }
        _ => String::new(),
    }
}

fn tools(shown: &LogSession, view: TimelineView, handling: &Handling, on: &Callback<Msg>) -> Element {
    let tool = |id: &'static str, name: &'static str, msg| {
        button("button").id(id).on_click(press(on, message(msg))).child(name)
    };
    let whole = shown.log.trace.timelines[view.timeline].span;
    let zoom = if view.span != whole {
        Some(tool("timeline-zoom", t!("Show whole log"), TimelineMsg::Zoom(Zoom::WholeLog)))
    } else if shown.view_of_outage().is_some_and(|close| close != whole) {
        Some(tool("timeline-zoom", t!("Zoom to outage"), TimelineMsg::Zoom(Zoom::Outage)))
    } else {
        None
    };
    let copy = if handling.copied == Some(true) { t!("Copied ✓") } else { t!("Copy as text") };
    div("row")
        .child(memo(groups, GroupProps { log: shown.log.clone(), chosen: view.timeline, on: on.clone() }))
        .child(zoom)
        .child(tool("timeline-copy", copy, TimelineMsg::Copy).attr("aria-live", "polite"))
        .child(tool("timeline-save", t!("Save picture"), TimelineMsg::Save))
}

#[derive(PartialEq)]
struct GroupProps {
    log: Rc<Log>,
    chosen: usize,
    on: Callback<Msg>,
}

/// The menu of Raft groups, if the log has several.
fn groups(GroupProps { log, chosen, on }: &GroupProps) -> Html {
    let trace = &log.trace;
    if trace.timelines.len() < 2 {
        return Html::default();
    }
    let option = |place: usize| {
        let name = trace.timelines[place].cluster.map_or(t!("unknown"), |cluster| trace.cluster(cluster));
        el("option")
            // After the user has chosen an option, browsers ignore its attribute. So it must be a new element.
            .key(format!("{place} {}", place == *chosen))
            .value(place.to_string())
            .attr("selected", place == *chosen)
            .child(name.to_owned())
    };
    let choose = |event: Event| Some(message(TimelineMsg::Group(value_of(&event).parse().ok()?)));
    el("select")
        .class("select")
        .id("timeline-group")
        .label(t!("Cluster"))
        .on_change(send(on, choose))
        .children((0..trace.timelines.len()).map(option))
        .into()
}

/// The pressed piece, with the line that shows it.
fn proof(log: &Log, view: TimelineView, handling: &Handling, on: &Callback<Msg>) -> Element {
    let piece = match &handling.pressed {
        Some(pressed) if pressed.timeline == view.timeline => &pressed.piece,
        _ => {
            return p("dim small")
                .child(t!("Press a part of a bar to see its times and its line in the log."));
        }
    };
    let zoom = TimelineMsg::Zoom(Zoom::Stretch { timeline: view.timeline, span: piece.span });
    let zoom = button("link").id("timeline-closer").on_click(press(on, message(zoom))).child(t!("Zoom in"));
    let said = el("div").child(el("p").child(el("strong").child(&piece.text)).child(" ").child(zoom));
    let Some(event) = piece.event else { return said };
    let line: String = log.line(event, log.line_of(event).number as usize).chars().take(600).collect();
    let link = button("link").id("timeline-line").on_click(press(on, message(TimelineMsg::ShowLine(event))));
    said.child(el("p").child(link.child(log.place(event))).child(el("code").class("trace-own").child(line)))
}

/// The button that shows the stage, the lines and the space-time diagram, and hides them again.
pub fn door_to_events(shows: bool, on: &Callback<Msg>) -> Element {
    let door = button("button")
        .id("trace-show-events")
        .truth("aria-expanded", shows)
        .on_click(press(on, message(TimelineMsg::ShowEvents(!shows))));
    door.child(if shows { t!("Hide single events") } else { t!("Show single events") })
}

#[derive(PartialEq)]
struct Props {
    log: Rc<Log>,
    view: TimelineView,
    theme: Theme,
    on: Callback<Msg>,
}

fn chart(props: &Props) -> Html {
    let Props { log, view, theme, .. } = props;
    let timeline = &log.trace.timelines[view.timeline];
    let chart = Chart::of(&log.trace, timeline, &log.story.outages[view.timeline], view.span);
    let shade = |piece: &Piece| span("shade").style(place(piece));
    let tick = |tick: &Tick| {
        let label = el("span").child(&tick.label);
        span("tick").style(format!("--from:{}", percent(tick.at))).child(label)
    };
    let behind = div("behind")
        .truth("aria-hidden", true)
        .children(chart.pieces().filter(|piece| piece.look == Look::NoLeader).map(shade))
        .child(el("div").children(chart.ticks.iter().map(tick)))
        .child(span("present"));
    let sample = |look: Look| {
        el("li").child(span("sample").class(class(look)).style(ink(look, *theme))).child(look.words())
    };
    let rows = (0..).zip(&chart.rows).map(|(place, one)| row(place, one, props));
    el("div")
        .child(div("lanes").style(format!("--rows:{}", chart.rows.len())).child(behind).children(rows))
        .child(
            el("ul").class("looks small dim").truth("aria-hidden", true).children(chart.legend().map(sample)),
        )
        .into()
}

/// A row is one stop for the key Tab. The arrow keys lead through its pieces.
fn row(number: usize, row: &Row, props: &Props) -> Element {
    let piece = |(position, piece): (usize, &Piece)| {
        button("piece")
            .class(class(piece.look))
            .class_if("short", piece.is_short())
            .class_if("late", piece.from > 0.5)
            .style(format!(
                "{};{};--layer:{}",
                place(piece),
                ink(piece.look, props.theme),
                piece.look.layer()
            ))
            .label(piece.text.clone())
            .attr("tabindex", if position == 0 { "0" } else { "-1" })
            .on_click(press(&props.on, message(TimelineMsg::Press(Box::new(piece.clone())))))
    };
    let name = div("name").child(&row.name).child(row.remark.map(|remark| el("small").child(remark)));
    let pieces = div("pieces")
        .role("toolbar")
        .label(row.name.clone())
        .attr("data-roving", true)
        .on_key_down(move_focus)
        .children(row.pieces.iter().enumerate().map(piece));
    div("lane")
        .class_if("outages", !row.is_member)
        .style(format!("--row:{}", number + 1))
        .child(name)
        .child(pieces)
}

fn move_focus(event: KeyboardEvent) {
    let key = event.key();
    if key == "ArrowRight" || key == "ArrowLeft" {
        event.prevent_default();
        focus_sibling(&event, key == "ArrowRight");
    }
}

fn percent(share: f32) -> String {
    format!("{:.3}%", 100.0 * share)
}

fn place(piece: &Piece) -> String {
    format!("--from:{};--length:{}", percent(piece.from), percent(piece.until - piece.from))
}

fn ink(look: Look, theme: Theme) -> String {
    format!("--look:{}", rgb(look.ink(), theme).hex())
}

const fn class(look: Look) -> &'static str {
    match look {
        Look::Member(Status::Leads) => "is-leader",
        Look::Member(Status::Follows) => "is-follower",
        Look::Member(Status::Down) => "is-down",
        Look::Member(Status::Silent) => "is-silent",
        Look::Member(Status::Unknown) => "is-unknown",
        Look::PerhapsNoLeader => "perhaps-no-leader",
        Look::NoLeader => "no-leader",
        Look::NoMajority => "no-majority",
    }
}
