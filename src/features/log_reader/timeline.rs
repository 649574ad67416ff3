//! The first view of a server's log: who was down when. Each stretch is a button, so the picture is also its own outline.

use std::rc::Rc;

use recraft_i18n::punctuation::with_colon;
use recraft_i18n::t;
use recraft_scene::palette::{Ink, Theme, rgb};
use recraft_session::{Action, Travel};
use recraft_trace::timeline::{Span, Status};
use recraft_trace::wall_clock::WallClock;
use recraft_trace::words::timeline as words;
use recraft_trace_scene::timeline::{
    Chart, Document, Group, Piece, PieceKind, Row, Tick, overlap, share, svg, view_around,
};
use yew::prelude::*;

use crate::browser::{copy, focus_sibling, save, value_of};
use crate::log_session::{Log, LogSession, TimelineView, Zoom};
use crate::msg::{LogMsg, Msg, TimelineMsg};
use crate::page::Page;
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

/// A piece that the user has pressed.
struct Pressed {
    piece: Piece,
    /// The place of its timeline.
    timeline: usize,
    /// The outage that was chosen then. If the user chooses another one, that is the new subject.
    outage: Option<usize>,
}

fn message(msg: TimelineMsg) -> Msg {
    Msg::Log(LogMsg::Timeline(msg))
}

impl Handling {
    /// The pressed piece, as long as it is the subject of the picture.
    fn pressed(&self, shown: &LogSession, view: TimelineView) -> Option<&Piece> {
        let Pressed { piece, timeline, outage } = self.pressed.as_ref()?;
        let is_current = *timeline == view.timeline && *outage == shown.chosen_outage();
        if is_current && overlap(piece.span, view.span) { Some(piece) } else { None }
    }

    pub fn update(&mut self, msg: TimelineMsg, page: &mut Page) {
        let theme = page.device.palette();
        let Some(shown) = page.activities.log_mut() else { return };
        let view = shown.timeline_view();
        self.copied = None;
        match msg {
            TimelineMsg::Press(piece) => {
                let Some(view) = view else { return };
                if let (PieceKind::NoLeader | PieceKind::PerhapsNoLeader, Some(event)) =
                    (piece.look, piece.event)
                {
                    shown.choose_outage_in_view(event);
                }
                let outage = shown.chosen_outage();
                self.pressed = Some(Pressed { piece: *piece, timeline: view.timeline, outage });
            }
            TimelineMsg::ZoomToPressed => {
                let (Some(view), Some(pressed)) = (view, &self.pressed) else { return };
                shown.zoom = Zoom::Part(close_view(&shown.log, view, &pressed.piece));
                // The button goes away.
                page.places.focus(TIMELINE);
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
                    on.emit(message(TimelineMsg::Copied(is_copied)));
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

fn close_view(log: &Log, view: TimelineView, piece: &Piece) -> TimelineView {
    TimelineView { span: view_around(&log.trace.timelines[view.timeline], piece.span), ..view }
}

fn picture(log: &Log, view: TimelineView, theme: Theme) -> String {
    let group = Group {
        timeline: &log.trace.timelines[view.timeline],
        outages: &log.story.outages[view.timeline],
        view: view.span,
    };
    let story = words::story(&log.trace, log.verdict(), &log.story.answer);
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
    let pressed = handling.pressed(shown, view);
    let props = Props { log: log.clone(), view, pressed: pressed.cloned(), theme, on: on.clone() };
    let subject = match pressed {
        Some(piece) => proof(log, view, piece, on),
        None => chosen_outage(shown, view),
    };
    section("log-timeline")
        .id(TIMELINE)
        .attr("tabindex", "-1")
        .label(title)
        .style(format!("--shade:{};{}", rgb(Ink::Patience, theme).hex(), present(shown, view.span)))
        .child(head)
        .child(memo(chart, props))
        .child(div("proof").id("timeline-proof").role("status").child(subject))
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
        button("button quiet").id(id).on_click(press(on, message(msg))).child(name)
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

/// The close view of an outage says what happened in it. Any other view says how to learn more.
fn chosen_outage(shown: &LogSession, view: TimelineView) -> Element {
    let (Zoom::Outage, Some(outage)) = (shown.zoom, shown.chosen_outage()) else {
        return p("dim small").child(t!("Press a part of a bar to see its times and its line in the log."));
    };
    let log = &shown.log;
    let time = log.trace.timelines[view.timeline].without_leader[outage];
    let said = &log.story.outages[view.timeline].without_leader[outage];
    el("p").child(with_colon(WallClock::of(&log.trace).span(time.shown(&log.trace)), said))
}

/// The pressed piece, with the line that shows it.
fn proof(log: &Log, view: TimelineView, piece: &Piece, on: &Callback<Msg>) -> Element {
    let mut said = el("p").child(&piece.text);
    if close_view(log, view, piece).span.length_us() < view.span.length_us() {
        let zoom =
            button("link").id("timeline-closer").on_click(press(on, message(TimelineMsg::ZoomToPressed)));
        said = said.child(" ").child(zoom.child(t!("Zoom in")));
    }
    let said = el("div").child(said);
    let Some(event) = piece.event else { return said };
    let line: String = log.line(event, log.line_of(event).number as usize).chars().take(600).collect();
    let link = button("link").id("timeline-line").on_click(press(on, message(TimelineMsg::ShowLine(event))));
    said.child(el("p").child(link.child(log.place(event))).child(el("code").class("trace-own").child(line)))
}

/// The button that shows the stage, the lines and the space-time diagram, and hides them again.
pub fn door_to_events(shows: bool, on: &Callback<Msg>) -> Element {
    let door = button("button quiet")
        .id("trace-show-events")
        .truth("aria-expanded", shows)
        .on_click(press(on, message(TimelineMsg::ShowEvents(!shows))));
    door.child(if shows { t!("Hide single events") } else { t!("Show single events") })
}

#[derive(PartialEq)]
struct Props {
    log: Rc<Log>,
    view: TimelineView,
    pressed: Option<Piece>,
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
        .children(chart.shaded().map(shade))
        .child(el("div").children(chart.ticks.iter().map(tick)))
        .child(span("present"));
    let sample = |look: PieceKind| {
        el("li").child(span("sample").class(class(look)).style(ink(look, *theme))).child(look.words())
    };
    let rows = (0..).zip(&chart.rows).map(|(place, one)| row(place, one, props));
    el("div")
        .child(div("lanes").style(format!("--rows:{}", chart.rows.len())).child(behind).children(rows))
        .child(
            el("ul")
                .class("looks small dim")
                .truth("aria-hidden", true)
                .children(chart.legend.iter().copied().map(sample)),
        )
        .into()
}

/// A row is one stop for the key Tab. The arrow keys lead through its pieces.
fn row(number: usize, row: &Row, props: &Props) -> Element {
    // A zoom moves a piece, but does not change its text.
    let is_pressed = |piece: &Piece| {
        props.pressed.as_ref().is_some_and(|pressed| pressed.look == piece.look && pressed.text == piece.text)
    };
    let pressed = row.pieces.iter().position(is_pressed);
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
            .truth("aria-current", pressed == Some(position))
            .attr("tabindex", if position == pressed.unwrap_or(0) { "0" } else { "-1" })
            .on_click(press(&props.on, message(TimelineMsg::Press(Box::new(piece.clone())))))
            .child(span("inside").child(piece.label.as_ref().map(|label| el("span").child(label))))
    };
    let name = div("name").child(&row.name).child(row.remark.map(|remark| el("small").child(remark)));
    let pieces = div("pieces")
        .role("toolbar")
        .label(row.name.clone())
        .attr("data-roving", true)
        .on_key_down(|event: KeyboardEvent| move_focus(&event))
        .children(row.pieces.iter().enumerate().map(piece));
    div("lane")
        .class_if("outages", !row.is_member)
        .style(format!("--row:{};--pieces:{}", number + 1, row.pieces.len()))
        .child(name)
        .child(pieces)
}

fn move_focus(event: &KeyboardEvent) {
    let key = event.key();
    if key == "ArrowRight" || key == "ArrowLeft" {
        event.prevent_default();
        focus_sibling(event, key == "ArrowRight");
    }
}

fn percent(share: f32) -> String {
    format!("{:.3}%", 100.0 * share)
}

fn place(piece: &Piece) -> String {
    format!("--from:{};--length:{}", percent(piece.from), percent(piece.until - piece.from))
}

fn ink(look: PieceKind, theme: Theme) -> String {
    format!("--look:{}", rgb(look.ink(), theme).hex())
}

const fn class(look: PieceKind) -> &'static str {
    match look {
        PieceKind::Member(Status::Leads) => "is-leader",
        PieceKind::Member(Status::Follows) => "is-follower",
        PieceKind::Member(Status::Down) => "is-down",
        PieceKind::Member(Status::Silent) => "is-silent",
        PieceKind::Member(Status::Unknown) => "is-unknown",
        PieceKind::Unanswered => "is-unanswered",
        PieceKind::PerhapsNoLeader => "perhaps-no-leader",
        PieceKind::NoLeader => "no-leader",
        PieceKind::NoMajority => "no-majority",
    }
}
