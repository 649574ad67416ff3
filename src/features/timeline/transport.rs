//! The controls of time: the bar of the whole page, and the rows of buttons in embedded labs and below logs.

use std::rc::Rc;

use recraft_history::Stop;
use recraft_i18n::{t, tn};
use recraft_session::{Action, Playback, Speed, Travel};
use yew::prelude::*;

use super::branches::branches_menu;
use super::model::Timeline;
use super::travel::{menu, past, undo_and_redo};
use crate::browser::value_of;
use crate::features::column::details_button;
use crate::log_session::{EVENT_US, Log};
use crate::msg::Msg;
use crate::ui::element::{Element, div, el, fragment, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button, layout_button, send, unless, word_button};
use crate::ui::whole_lab::open_in_lab;
use crate::ui::words::milliseconds;

/// The id of the menu of speeds.
pub const SPEED: &str = "speed-menu";

/// Which buttons the row has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Controls {
    /// The bar of the whole page. It moves by named steps.
    Bar {
        /// On a narrow page, Details takes the place of the speed.
        is_narrow: bool,
        is_kept_open: bool,
    },
    /// The few buttons of a figure. They move by single events.
    Few,
    All,
}

#[derive(PartialEq)]
pub struct Props {
    pub playback: Playback,
    /// Whether Play is Pause.
    pub is_running: bool,
    /// Whether the user has given a command in this pause.
    pub waits_for_play: bool,
    pub controls: Controls,
    /// The address of the whole lab, if this lab is embedded.
    pub lab: Option<AttrValue>,
    /// Whether the stage shows the board.
    pub logs: bool,
    /// Whether the lanes show Before, which has the list of branches.
    pub shows_before: bool,
    /// The lanes, unless the page has a timeline of its own.
    pub lanes: Option<Html>,
    /// The things to try.
    pub offers: Option<Html>,
    pub timeline: Rc<Timeline>,
    pub on: Callback<Msg>,
}

pub fn transport(props: &Props) -> Html {
    let line = &props.timeline;
    section("transport")
        .class_if("main-bar", matches!(props.controls, Controls::Bar { .. }))
        .class_if("moving", props.playback.is_moving())
        .id("transport")
        .label(t!("Playback controls"))
        .child(props.lanes.clone())
        .child(pause_note(props))
        .child(match (props.controls, &line.log) {
            (Controls::Bar { is_narrow, is_kept_open }, _) => bar_controls(props, is_narrow, is_kept_open),
            (Controls::Few, _) => few_controls(props),
            (Controls::All, Some(log)) => log_controls(log, props),
            (Controls::All, None) => all_controls(props),
        })
        .child(props.offers.clone())
        .into()
}

/// The note above Play. Screen readers need its region before the text is there.
fn pause_note(props: &Props) -> Element {
    let text = if props.timeline.is_at_last_step {
        // Everyone else sees it on the button.
        Some(span("hidden-visually").child(nothing_follows()))
    } else if props.waits_for_play {
        Some(span("").child(t!("Paused. Press Play to see what happens.")))
    } else {
        None
    };
    div("waits-for-play").id("waits-for-play").role("status").child(text)
}

fn bar_controls(props: &Props, is_narrow: bool, is_kept_open: bool) -> Html {
    let on = &props.on;
    div("controls few")
        .child(previous_step(props))
        .child(play(props))
        .child(next_step(props))
        .child(clock(props))
        .child(past(&props.timeline, on))
        .child(span("gap"))
        .child(if is_narrow { details_button(is_kept_open, on) } else { speed_field(&props.playback, on) })
        .into()
}

fn few_controls(props: &Props) -> Html {
    let on = &props.on;
    div("controls few")
        .child(play(props))
        .child(next_event(props))
        .child(clock(props))
        .child(past(&props.timeline, on))
        .child(span("gap"))
        .child(branches(props))
        .child(layout_button("layout", props.logs, on))
        .child(props.lab.as_ref().map(|address| open_in_lab(address, on)))
        .into()
}

/// The row above the list of events. It moves by single events.
pub fn event_controls(line: &Timeline, on: &Callback<Msg>) -> Element {
    let next = icon_button(Icon::Next, t!("Next event"), t!("Step to the next event (→)"));
    div("event-controls")
        .role("group")
        .label(t!("Move through the events"))
        .child(back(line, on))
        .child(next.id("next").on_click(act(on, Action::NextEvent)))
        .child(undo_and_redo(line, on))
        .child(menu(line, on))
}

fn branches(props: &Props) -> Option<Html> {
    (!props.shows_before).then(|| branches_menu(&props.timeline, None, &props.on))
}

fn all_controls(props: &Props) -> Html {
    let on = &props.on;
    let line = &props.timeline;
    div("controls all")
        .child(back(&props.timeline, &props.on))
        .child(play(props))
        .child(next_event(props))
        .child(next_step(props))
        .child(menu(line, on))
        .child(undo_and_redo(line, on))
        .child(speed(props))
        .child(past(line, on))
        .child(branches(props))
        .child(layout_button("layout", props.logs, on))
        .child(clock(props))
        .into()
}

/// The controls of a log, which has no commands and branches.
fn log_controls(log: &Log, props: &Props) -> Html {
    div("controls all of-log")
        .child(back(&props.timeline, &props.on))
        .child(play(props))
        .child(next_event(props))
        .child(skip(props))
        .child(speed_menu(&props.playback, Some(log), &props.on))
        .child(layout_button("layout", props.logs, &props.on))
        .child(clock(props))
        .into()
}

fn back(line: &Timeline, on: &Callback<Msg>) -> Element {
    let why_not = (line.now_us == 0).then(|| t!("This is the beginning of the run."));
    let to = |made, travel| unless(made, why_not, Action::Travel(travel), on);
    let start = icon_button(Icon::ToStart, t!("Go to the beginning"), t!("Go to the beginning (Home)"));
    let back = icon_button(Icon::Back, t!("Step back"), t!("Step back to the previous event (←)"));
    fragment()
        .child(to(start.id("start"), Travel::Start))
        .child(to(back.id("back"), Travel::Back(Stop::Anything)))
}

fn clock(props: &Props) -> Html {
    if let Some(log) = &props.timeline.log {
        let event = (props.timeline.now_us / EVENT_US) as usize;
        let place = t!("{number} of {count}", number = event + 1, count = log.last() + 1);
        return div("clock").id("clock").child(log.time(event)).child(el("small").child(place)).into();
    }
    let now = milliseconds(props.timeline.now_us);
    let (whole, tenth) = now.split_at(now.len() - 2);
    div("clock")
        .id("clock")
        .role("timer")
        .label(t!("Simulated time"))
        .child(span("now-ms").child(whole.to_owned()).child(span("tenth").child(tenth.to_owned())))
        .child(el("small").child("ms"))
        .into()
}

fn play(props: &Props) -> Html {
    let (icon, word, title) = if props.is_running {
        (Icon::Pause, t!("Pause"), t!("Pause (Space)"))
    } else {
        (Icon::Play, t!("Play"), t!("Play (Space)"))
    };
    word_button("button primary play", icon, word, title)
        .id("play")
        .on_click(act(&props.on, Action::TogglePlay))
        .into()
}

fn next_event(props: &Props) -> Html {
    word_button("button", Icon::Next, t!("Next event"), t!("Step to the next event (→)"))
        .id("next")
        .on_click(act(&props.on, Action::NextEvent))
        .into()
}

fn next_step(props: &Props) -> Html {
    let is_at_end = props.timeline.is_at_last_step;
    let (word, title) = if is_at_end {
        (t!("No more steps"), nothing_follows())
    } else {
        (t!("Next step"), t!("Go to the next step, such as an election or a step of a split (N)"))
    };
    word_button("button", Icon::Skip, word, title)
        .id("next-step")
        .attr("aria-disabled", if is_at_end { Some("true") } else { None })
        .on_click(act(&props.on, Action::NEXT_STEP))
        .into()
}

fn nothing_follows() -> &'static str {
    t!("There is no new step in the next ten seconds unless you change something.")
}

fn previous_step(props: &Props) -> Element {
    let why_not = (props.timeline.now_us == 0).then(|| t!("This is the beginning of the run."));
    let back =
        word_button("button", Icon::Back, t!(in "in time": "Back"), t!("Go back to the previous step (B)"));
    unless(back.id("previous-step"), why_not, Action::PREVIOUS_STEP, &props.on)
}

fn skip(props: &Props) -> Html {
    let title = t!("Skip ahead to the next important event: an election, a split, a crash … (N)");
    word_button("button", Icon::Skip, t!("Skip ahead"), title)
        .id("skip")
        .on_click(act(&props.on, Action::SkipAhead))
        .into()
}

/// The choice of a speed by its position in the menu. The first one is the automatic speed.
fn chosen_speed(event: &Event) -> Option<Msg> {
    let place: usize = value_of(event).parse().ok()?;
    let speed = place.checked_sub(1).map(Speed::rung);
    Some(Msg::Act(speed.map_or(Action::SetAutoSpeed, Action::SetSpeed)))
}

fn speed(props: &Props) -> Html {
    let oninput = send(&props.on, |event: InputEvent| chosen_speed(&event));
    let speed = props.playback.speed;
    let (place, words) = match props.playback.auto {
        Some(_) => (0, t!("automatic").to_owned()),
        None => (speed.place() + 1, speed.words()),
    };
    fragment()
        .child(
            el("label")
                .class("speed")
                .child(span("word").child(t!("Speed")))
                .child(
                    el("input")
                        .id("speed")
                        .attr("type", "range")
                        .attr("min", "0")
                        .attr("max", Speed::COUNT.to_string())
                        .attr("step", "1")
                        .value(place.to_string())
                        .label(t!("Speed"))
                        .attr("aria-valuetext", words.clone())
                        .style(format!("--filled:{}%", place * 100 / Speed::COUNT))
                        .on_input(oninput),
                )
                .child(el("output").child(words)),
        )
        // On narrow pages, a menu replaces the slider. The style sheet shows only one of them.
        .child(speed_menu(&props.playback, None, &props.on))
        .into()
}

/// A menu whose entries say what it is for, so that it needs no label beside it.
pub fn speed_field(playback: &Playback, on: &Callback<Msg>) -> Element {
    let name = |speed: Speed| t!("Speed: {speed}", speed = speed.signs());
    speeds(playback, Some(t!("Speed: auto")), name, on).class("speed-field")
}

/// A log has no automatic speed.
fn speed_menu(playback: &Playback, log: Option<&Log>, on: &Callback<Msg>) -> Element {
    let menu = match log {
        Some(_) => speeds(playback, None, events_per_second, on),
        None => speeds(playback, Some(t!("Automatic")), Speed::signs, on),
    };
    menu.class("speed-menu")
}

fn speeds(
    playback: &Playback,
    automatic: Option<&'static str>,
    name: fn(Speed) -> String,
    on: &Callback<Msg>,
) -> Element {
    let is_automatic = playback.auto.is_some();
    el("select")
        .class("select")
        .id(SPEED)
        .label(t!("Speed"))
        .on_change(send(on, |event: Event| chosen_speed(&event)))
        .child(automatic.map(|name| el("option").value("0").attr("selected", is_automatic).child(name)))
        .children(Speed::all().map(|other| {
            el("option")
                .value((other.place() + 1).to_string())
                .attr("selected", !is_automatic && other == playback.speed)
                .child(name(other))
        }))
}

/// The speed of a log in words.
fn events_per_second(speed: Speed) -> String {
    let events = speed.factor() * 1_000_000.0 / EVENT_US as f64;
    if events < 1.0 {
        return t!("1 event in {count} seconds", count = (1.0 / events).round() as u32);
    }
    tn!(events.round() as u32, "{count} event per second", "{count} events per second")
}
