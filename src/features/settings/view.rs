//! The settings of a run: its network and clients, timing, Raft extensions, and deliberate mistakes. Each change is a command
//! of the run, and applies from that moment on.

use recraft_explain::words::SentenceKind;
use recraft_explain::words::settings::{mistake_meaning, mistake_title, subject};
use recraft_i18n::t;
use recraft_protocol::mistakes::Mistake;
use recraft_protocol::settings::{Settings, Timing};
use recraft_rules::book::Protocol;
use recraft_session::acts::LOAD_CLIENTS;
use recraft_session::{Action, Session};
use recraft_sim::command::Command;
use recraft_sim::like::Like;
use yew::prelude::*;

use super::model::{Extension, extensions, with_election_ms};
use crate::browser::value_of;
use crate::features::inspector::cards::StartCard;
use crate::features::inspector::view::network::{network, spread};
use crate::features::inspector::view::parts::titled;
use crate::msg::Msg;
use crate::ui::checkbox::checkbox;
use crate::ui::element::{Element, button, div, el, p};
use crate::ui::memo::memo;
use crate::ui::press::{act, press, send};
use crate::ui::slider::{self, slider};

#[derive(PartialEq)]
pub struct Props {
    pub settings: Settings,
    pub on: Callback<Msg>,
}

/// The tab Settings. It ends with the `sections` that are folded at first.
pub fn settings(card: &StartCard, session: &Session, sections: [Element; 2], on: &Callback<Msg>) -> Html {
    let now = *session.world().settings();
    // Many switches of the rulebook change the code, not the settings.
    let reset = session.actions_for(Protocol::default());
    div("card settings")
        .child(titled(t!("Network")).child(network(card.network, on)).child(load(card, on)))
        .child(titled(t!("Timing")).child(memo(timing, Props { settings: now, on: on.clone() })))
        .children(sections)
        .child(p("dim small").child(t!("Changes apply from this moment of the run on.")))
        .child((!reset.is_empty()).then(|| back_to_plain(reset, on)))
        .into()
}

fn load(card: &StartCard, on: &Callback<Msg>) -> Html {
    let running = card.load > 0;
    let toggle = card.acts.iter().find(|act| act.id == "load").and_then(|act| act.does.clone().ok());
    let toggled = send(on, move |_: Event| toggle.clone().map(Msg::Act));
    let count = if running { card.load } else { LOAD_CLIENTS };
    checkbox("load", running, toggled).child(t!("{count} clients read and write all the time", count)).into()
}

/// How many extensions differ from the plain protocol, for the title of their section.
pub fn extensions_hint(now: Settings) -> String {
    let choices =
        |of: Settings| extensions(of.extensions).into_iter().map(move |it| it.chosen(of.extensions));
    match choices(now).zip(choices(Settings::default())).filter(|(own, plain)| own != plain).count() {
        0 => t!(in "extensions": "none").into(),
        count => count.to_string(),
    }
}

pub fn raft_extensions(props: &Props) -> Html {
    let now = props.settings;
    let on = &props.on;
    let extensions = extensions(now.extensions);
    let switches = |subject| {
        let all = extensions.iter().enumerate().filter(|(_, extension)| extension.subject == subject);
        all.map(|(nth, extension)| one(nth, extension, now, on)).collect()
    };
    div("switches")
        .children(SentenceKind::ALL.map(|subject| group(subject, switches(subject))))
        .child(programs(now, on))
        .into()
}

/// The id of the button for the settings of a program.
pub fn like_id(like: Like) -> String {
    format!("like-{}", like.name().to_lowercase())
}

fn programs(now: Settings, on: &Callback<Msg>) -> Html {
    let like = |like: Like| {
        button("button")
            .id(like_id(like))
            .truth("aria-pressed", like.settings(now) == now)
            .on_click(act(on, set(like.settings(now))))
            .child(t!("Settings like {program}", program = like.name()))
    };
    let note =
        t!("Both switch pipelining on, with 8 messages. This number is the lab's choice, not their default.");
    div("programs").child(div("row").children(Like::ALL.map(like))).child(p("dim small").child(note)).into()
}

/// The deliberate mistakes that the user of an embedded lab can switch on. The whole page has the rulebook instead.
pub fn mistakes(props: &Props) -> Html {
    let now = props.settings;
    let on = &props.on;
    div("switches mistakes")
        .child(p("lead").child(t!(
            "Each switch breaks one rule of the protocol, from this moment of the run on. The safety checks show what goes wrong."
        )))
        .children(SentenceKind::ALL.map(|asked| {
            let all = Mistake::ALL.into_iter().filter(|&mistake| subject(mistake) == asked);
            group(asked, all.map(|mistake| wrong(mistake, now, on)).collect())
        }))
        .child((!now.mistakes.is_empty()).then(|| div("row").child(back_to_plain(vec![set(Settings::default())], on))))
        .into()
}

fn back_to_plain(reset: Vec<Action>, on: &Callback<Msg>) -> Html {
    button("button")
        .id("plain")
        .on_click(press(on, Msg::Acts(reset)))
        .child(t!("Reset to the plain protocol"))
        .into()
}

const fn set(settings: Settings) -> Action {
    Action::Do(Command::SetSettings { settings })
}

fn group(subject: SentenceKind, rows: Vec<Html>) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    el("fieldset").child(el("legend").class("label").child(subject.title())).children(rows).into()
}

/// A switch that is on or off. Changing it applies the settings `turned`.
fn switch(
    id: &str,
    title: &'static str,
    meaning: &'static str,
    is_on: bool,
    turned: Settings,
    on: &Callback<Msg>,
) -> Html {
    let onchange = on.reform(move |_: Event| Msg::Act(set(turned)));
    el("label")
        .class("switch")
        .child(
            el("input")
                .attr("type", "checkbox")
                .label(title)
                .attr("aria-describedby", about(id))
                .id(id.to_owned())
                .checked(is_on)
                .on_change(onchange),
        )
        .child(el("span").child(el("strong").child(title)).child(el("small").id(about(id)).child(meaning)))
        .into()
}

/// The id of the control of the extension at this place.
pub fn extension_id(nth: usize) -> String {
    format!("ext-{nth}")
}

/// The id of the switch of a deliberate mistake.
pub fn mistake_id(mistake: Mistake) -> String {
    format!("mistake-{mistake}")
}

/// The id of the sentence that explains a switch.
fn about(id: &str) -> String {
    format!("{id}-about")
}

fn one(nth: usize, extension: &Extension, now: Settings, on: &Callback<Msg>) -> Html {
    let id = extension_id(nth);
    let Extension { title, meaning, choices, .. } = extension;
    let at = extension.chosen(now.extensions);
    let with = move |extensions| Settings { extensions, ..now };
    if let [(_, off), (_, turned_on)] = choices[..] {
        let is_on = at == Some(1);
        let turned = with(if is_on { off } else { turned_on });
        return switch(&id, title, meaning, is_on, turned, on);
    }
    let offered = choices.clone();
    let onchange = send(on, move |event: Event| {
        let nth: usize = value_of(&event).parse().ok()?;
        Some(Msg::Act(set(with(offered.get(nth)?.1))))
    });
    el("label")
        .class("switch")
        .child(el("span").child(el("strong").child(*title)).child(el("small").id(about(&id)).child(*meaning)))
        .child(
            el("select")
                .class("select")
                .label(*title)
                .attr("aria-describedby", about(&id))
                .id(id.clone())
                .on_change(onchange)
                .child(
                    at.is_none().then(|| {
                        el("option").attr("selected", true).attr("disabled", true).child(t!("custom"))
                    }),
                )
                .children(choices.iter().enumerate().map(|(nth, (word, _))| {
                    el("option").value(nth.to_string()).attr("selected", at == Some(nth)).child(word)
                })),
        )
        .into()
}

fn wrong(mistake: Mistake, now: Settings, on: &Callback<Msg>) -> Html {
    let is_on = now.makes(mistake);
    let mistakes = if is_on { now.mistakes.without(mistake) } else { now.mistakes.with(mistake) };
    let id = mistake_id(mistake);
    switch(&id, mistake_title(mistake), mistake_meaning(mistake), is_on, Settings { mistakes, ..now }, on)
}

fn timing(props: &Props) -> Html {
    let now = props.settings;
    let on = &props.on;
    let timing = now.timing;
    let change = |change: fn(Timing, u64) -> Timing| {
        on.reform(move |ms| Msg::Act(set(Settings { timing: change(timing, ms), ..now })))
    };
    let in_ms = |ms: u64| format!("{ms} ms");
    let [election_ms, heartbeat_ms, retry_ms] =
        [timing.election.min_us, timing.heartbeat_us, timing.retry_us].map(|us| us / 1_000);
    div("sliders")
        .child(slider(slider::Props {
            id: "election",
            name: t!("Election timeout"),
            value: election_ms,
            range: 20..=election_ms.max(2_000),
            words: spread(timing.election),
            words_for: Callback::from(move |ms| spread(with_election_ms(timing, ms).election)),
            on_change: change(with_election_ms),
        }))
        .child(slider(slider::Props {
            id: "heartbeat",
            name: t!("Heartbeat every"),
            value: heartbeat_ms,
            range: 5..=heartbeat_ms.max(500),
            words: in_ms(heartbeat_ms),
            words_for: Callback::from(in_ms),
            on_change: change(|timing, ms| Timing { heartbeat_us: ms * 1_000, ..timing }),
        }))
        .child(slider(slider::Props {
            id: "retry",
            name: t!("Retry after"),
            value: retry_ms,
            range: 20..=1_000,
            words: in_ms(retry_ms),
            words_for: Callback::from(in_ms),
            on_change: change(|timing, ms| Timing { retry_us: ms * 1_000, ..timing }),
        }))
        .into()
}
