//! "Play this in the lab": from an outage of the log to an [experiment](recraft_experiment::outage).
//!
//! The chosen outage follows the moment on the stage. So the list of leaders, the timeline and the menu all choose it.

use recraft_experiment::outage::{Answers, Fault, Questions, Refusal, from_log, rule_for_timers};
use recraft_i18n::full_width::narrowed;
use recraft_i18n::punctuation::{signs, with_colon};
use recraft_i18n::{decimal_mark, t};
use recraft_scenario::{time_of, time_text};
use recraft_session::{Action, Travel};
use recraft_trace::Timers;
use recraft_trace::incident::{Failover, Incident};
use recraft_trace::words::leaders;
use recraft_trace::words::leaders::Period;
use recraft_trace::words::timeline::earlier_beginning;
use yew::prelude::*;

use crate::browser::value_of;
use crate::keep;
use crate::log_session::{Log, LogSession};
use crate::msg::{LogMsg, Msg, OutageMsg, WhatIfMsg};
use crate::page::Page;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::press::{press, send};

const TIMER_IDS: [&str; 3] = ["outage-heartbeat", "outage-shortest", "outage-longest"];
const QUESTIONS: &str = "outage-questions";

/// The questions about an outage, and what the user has typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Asking {
    is_open: bool,
    /// In the order of [`TIMER_IDS`]. They stay for the next outage and the next log, where the user sees them again.
    timers: [String; 3],
    problem: String,
    shows_names: bool,
}

fn message(msg: OutageMsg) -> Msg {
    Msg::Log(LogMsg::Outage(msg))
}

/// A test causes times without a leader all the time. If the lab can play none of them, they are not worth a word.
fn is_offered(log: &Log) -> bool {
    let counts = |incident: &Incident| !log.trace.is_test() || incident.failover().is_ok();
    log.incidents.iter().any(counts)
}

impl Asking {
    pub fn stored() -> Self {
        let timers = keep::OUTAGE_TIMERS.value::<Vec<String>>().and_then(|timers| timers.try_into().ok());
        Self { timers: timers.unwrap_or_default(), ..Self::default() }
    }

    pub fn update(&mut self, msg: OutageMsg, page: &mut Page) {
        self.problem.clear();
        match msg {
            OutageMsg::Play(fault) => self.play(fault, page),
            OutageMsg::Type { field, text } => self.timers[field] = text,
            OutageMsg::ShowNames(shows) => self.shows_names = shows,
            OutageMsg::Defaults(timers) => {
                self.timers = [timers.heartbeat_us, timers.shortest_timeout_us, timers.longest_timeout_us]
                    .map(time_text);
            }
        }
        keep::OUTAGE_TIMERS.set_value(&self.timers.to_vec());
    }

    pub fn close(&mut self) {
        self.is_open = false;
        self.shows_names = false;
        self.problem.clear();
    }

    fn typed_timers(&self) -> Option<Timers> {
        let read = |field: usize| {
            time_of(
                &narrowed(&self.timers[field]).replace(' ', "").replace(decimal_mark(), ".").to_lowercase(),
            )
        };
        Some(Timers { heartbeat_us: read(0)?, shortest_timeout_us: read(1)?, longest_timeout_us: read(2)? })
    }

    fn play(&mut self, fault: Option<Fault>, page: &mut Page) {
        let Some(shown) = page.log() else { return };
        let log = &shown.log;
        if log.incidents.is_empty() {
            return;
        }
        let chosen = log.incident_at(shown.event());
        let timers = if self.is_open { self.typed_timers() } else { None };
        let made = from_log(
            &log.trace,
            &log.incidents,
            chosen,
            Answers { timers, fault, shows_names: self.shows_names },
        );
        // Another outage must not be chosen while the user answers.
        if shown.playback().is_playing() {
            page.act(Action::TogglePlay);
        }
        match made {
            Ok(text) => page.on.emit(Msg::WhatIf(WhatIfMsg::OfOutage(text))),
            Err(Refusal::Unplayable(why)) => {
                page.places.open(None);
                page.complain(why.words());
            }
            Err(Refusal::BadTimers) => {
                self.problem = rule_for_timers();
                self.ask(page);
            }
            Err(Refusal::Unanswered(open)) => {
                if self.is_open && open.timers {
                    self.problem =
                        t!("Enter all three times with their units, such as 100ms or 1.5s.").into();
                }
                self.ask(page);
            }
        }
    }

    fn ask(&mut self, page: &mut Page) {
        self.is_open = true;
        page.places.open(None);
        page.places.focus(QUESTIONS);
    }
}

/// `chosen` is the place of an incident.
pub fn offer(log: &Log, chosen: usize, asking: &Asking, on: &Callback<Msg>) -> Option<Element> {
    if !is_offered(log) {
        return None;
    }
    let next = match log.incidents.get(chosen)?.failover() {
        Err(unplayable) => fragment()
            .child(p("dim").id("outage-unplayable").child(unplayable.words()))
            .child(way_to_playable(log, on)),
        Ok(failover) if asking.is_open && !Questions::about(&log.trace, failover).is_empty() => {
            fragment().child(names_switch(asking, on)).child(questions(log, failover, asking, on))
        }
        Ok(_) => fragment().child(play_button(on)).child(names_switch(asking, on)),
    };
    Some(div("trace-outage").child(outages(log, chosen, on)).child(next))
}

/// Whether the lab can play the outage that is chosen.
pub fn can_play_outage(shown: &LogSession) -> bool {
    let log = &shown.log;
    let chosen = log.incidents.get(log.incident_at(shown.event()));
    is_offered(log) && chosen.is_some_and(|incident| incident.failover().is_ok())
}

/// A log opens at its longest outage, which matters most, even if the lab can play only another one.
fn way_to_playable(log: &Log, on: &Callback<Msg>) -> Option<Element> {
    let travel = Action::Travel(Travel::ToEvent(log.playable_outage()?.try_into().ok()?));
    let way = button("button").id("outage-playable").on_click(press(on, Msg::Act(travel)));
    Some(way.child(t!("Choose one that it can play")))
}

fn names_switch(asking: &Asking, on: &Callback<Msg>) -> Element {
    let wanted = !asking.shows_names;
    let toggle = on.reform(move |_: Event| message(OutageMsg::ShowNames(wanted)));
    checkbox("outage-names", asking.shows_names, toggle).child(t!("Include the server names"))
}

fn play_button(on: &Callback<Msg>) -> Element {
    button("button primary")
        .id("outage-play")
        .title(t!("Compare this outage with hundreds of simulated runs"))
        .on_click(press(on, message(OutageMsg::Play(None))))
        .child(t!("Play this in the lab"))
}

fn outages(log: &Log, chosen: usize, on: &Callback<Msg>) -> Element {
    let option = |(place, Incident { gap, .. }): (usize, &Incident)| {
        let time = earlier_beginning(&log.trace, Period::NoLeader(gap)).or_else(|| log.time(gap.from));
        let mut when = time.unwrap_or_else(|| log.place(gap.from));
        if let Some(cluster) = gap.cluster
            && log.trace.clusters().len() > 1
        {
            when = format!("{when}{}{}", signs().comma, log.trace.cluster(cluster));
        }
        el("option")
            // After the user has chosen an option, browsers ignore its attribute. So it must be a new element.
            .key(format!("{place} {}", place == chosen))
            .value(gap.from.to_string())
            .attr("selected", place == chosen)
            .child(with_colon(when, leaders::no_leader(&log.trace, gap)))
    };
    let travel =
        |event: Event| Some(Msg::Act(Action::Travel(Travel::ToEvent(value_of(&event).parse().ok()?))));
    el("select")
        .class("select")
        .id("outage")
        .label(t!("Outage"))
        .on_change(send(on, travel))
        .children(log.incidents.iter().enumerate().map(option))
}

fn questions(log: &Log, failover: &Failover, asking: &Asking, on: &Callback<Msg>) -> Element {
    let asked = Questions::about(&log.trace, failover);
    let mut all =
        div("asks").id(QUESTIONS).role("group").label(t!("Play this in the lab")).attr("tabindex", "-1");
    if asked.timers {
        all = all.child(timers(log, asking, on));
    }
    if asked.faults.is_empty() {
        return all.child(play_button(on));
    }
    all.child(faults(log.trace.name(failover.onset.leader), asked.faults, on))
}

fn timers(log: &Log, asking: &Asking, on: &Callback<Msg>) -> Element {
    let question = if log.trace.has_mixed_timers {
        t!("The log names different timers. Which did the cluster have at that time?")
    } else {
        t!("The log does not show the timers. Which did the cluster have?")
    };
    let labels =
        [t!(in "interval": "Heartbeat"), t!("Shortest election timeout"), t!("Longest election timeout")];
    let fields = labels.into_iter().enumerate().map(|(field, label)| {
        let typed =
            on.reform(move |event: InputEvent| message(OutageMsg::Type { field, text: value_of(&event) }));
        let input = el("input").class("input").id(TIMER_IDS[field]).attr("autocapitalize", "off");
        el("label").child(span("small").child(label)).child(
            input
                .value(asking.timers[field].clone())
                .on_input(typed)
                .on_key_down(send(on, |event: KeyboardEvent| play_on_enter(&event))),
        )
    });
    el("fieldset")
        .child(el("legend").child(question))
        .child(div("timers").children(fields))
        .child(p("dim small").child(t!("For example: 100ms, 1s and 2s.")))
        .child(defaults(log, on))
        .child(p("bad").id("outage-problem").role("alert").child(&asking.problem))
}

/// The button for the default timers of the program that wrote the log, if the lab knows them.
fn defaults(log: &Log, on: &Callback<Msg>) -> Option<Element> {
    let system = log.trace.system?;
    let timers = system.default_timers()?;
    let fill = button("link")
        .id("outage-defaults")
        .on_click(press(on, message(OutageMsg::Defaults(timers))))
        .child(t!("Use the defaults of {program}", program = system.name()));
    Some(div("row").child(fill))
}

fn play_on_enter(event: &KeyboardEvent) -> Option<Msg> {
    if event.key() == "Enter" { Some(message(OutageMsg::Play(None))) } else { None }
}

fn faults(leader: &str, faults: &[Fault], on: &Callback<Msg>) -> Element {
    let answer = |fault: &Fault| {
        let answer = button("button").on_click(press(on, message(OutageMsg::Play(Some(*fault)))));
        match fault {
            Fault::Freeze => answer.id("outage-freeze").child(t!("It froze")),
            Fault::CutOff => answer.id("outage-cut-off").child(t!("It was cut off")),
            Fault::Crash => answer.id("outage-crash").child(t!("It crashed")),
        }
    };
    let question =
        t!("The log does not show why {leader} lost contact with the others. What happened to it?", leader);
    let limit = t!("If something else happened, such as a slow disk, these runs say nothing about it.");
    el("fieldset")
        .child(el("legend").child(question))
        .child(div("row").children(faults.iter().map(answer)))
        .child(p("dim small").child(limit))
}
