//! The card of a task, in the three [rows](crate::ui::rows): what to do, how to do it or how it went, and the ways on.
//!
//! # What tests can rely on
//!
//! The card is `#task`. It has these attributes:
//!
//! - `data-state`: `open`, `solved`, `failed` or `film` (a replay);
//! - `data-used`: how many actions the user has needed;
//! - `data-left`: how many are left, if there is a limit.
//!
//! Its buttons are `#task-hint`, `#task-undo`, `#task-redo`, `#task-again`, `#task-watch`, `#task-hand-in`, `#task-next` and `#task-close`.

use recraft_explain::words::lists::{all_of, duration};
use recraft_i18n::punctuation::{signs, two_sentences};
use recraft_i18n::t;
use recraft_session::input::Intent;
use recraft_session::{Action, MoveCard, TaskCard, TaskStep, Travel};
use yew::prelude::*;

use crate::activity::{Activity, Asker};
use crate::features::moves::card as moves;
use crate::msg::{Dialog, Msg, RulesMsg};
use crate::ui::caption::{Close, Heading};
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::names::{Names, styled};
use crate::ui::press::{act, icon_button, intend, press, unless};
use crate::ui::rows::{Room, Rows, Ways};

/// What is around the card.
pub struct Around<'a> {
    pub activity: &'a Activity,
    /// `None` if the task needs forms.
    pub presses: Option<&'a MoveCard>,
    /// Whether the main button leads on in the course. It does not for a teacher's own task, and in a figure.
    pub leads_on: bool,
    pub names: Names<'a>,
}

pub fn heading(title: &str, activity: &Activity, on: &Callback<Msg>) -> Heading {
    let title = match activity {
        Activity::Work { .. } => title.to_owned(),
        _ => t!("Task: {title}", title),
    };
    let edit = (activity.asker() == Some(Asker::Author)).then(|| {
        icon_button(Icon::Pen, t!("Edit this task"), t!("Edit this task"))
            .id("lesson-edit")
            .on_click(press(on, Msg::Open(Some(Dialog::Writing))))
    });
    let close = Close {
        id: "task-close",
        label: t!("Close the task"),
        title: t!("Close the task; its run stays open"),
        sends: Msg::Act(Action::Task(TaskStep::Close)),
    };
    Heading { title, progress: None, button: edit, close }
}

/// `heading` is empty if the header of the page has it.
pub fn task(card: &TaskCard, heading: Html, around: &Around<'_>) -> Element {
    let rows = Rows {
        steps: vec![room(card, around)],
        words: words(card, around.names),
        act: what_to_do(card, around),
        ways: ways(card, around),
    };
    section("lesson task")
        .id("task")
        .label(t!("Task"))
        .attr("data-state", state(card))
        .attr("data-used", card.actions.len().to_string())
        .attr("data-left", card.left().map(|left| left.to_string()))
        .child(heading)
        .child(rows.draw())
}

const fn state(card: &TaskCard) -> &'static str {
    if card.shows_replay {
        "film"
    } else if card.is_solved {
        "solved"
    } else if card.has_failed() {
        "failed"
    } else {
        "open"
    }
}

/// The most that the card holds.
fn room(card: &TaskCard, around: &Around<'_>) -> Room {
    let hints = card.hints.iter().map(|hint| format!("{}{hint}", t!("Hint: ")));
    let asides = hints.chain(card.goals.iter().map(|goal| goal.text.clone()));
    let buttons = if around.presses.is_some() { around.names.session.buttons_of_task() } else { 0 };
    let aside = asides.max_by_key(String::len).unwrap_or_default();
    Room { words: card.text.clone(), aside, lines: vec![String::new()], buttons, ..Room::default() }
}

/// The text, and the next goal or the hint that the user has asked for.
fn words(card: &TaskCard, names: Names<'_>) -> Element {
    let styled = |text: &str| p("caption-text").child(styled(text, names.session.names()));
    let hint = if card.is_solved { None } else { card.hint.and_then(|place| card.hints.get(place)) };
    let goal = card.goals.iter().find(|goal| !goal.reached).or(card.goals.last());
    let below = match hint {
        Some(hint) => Some(moves::hint(styled(hint))),
        None => goal.filter(|goal| goal.text != card.text).map(|goal| moves::goal(goal, names)),
    };
    div("says")
        .child(styled(&card.text).id("task-text"))
        .child(div("").attr("aria-live", "polite").child(below))
}

fn what_to_do(card: &TaskCard, around: &Around<'_>) -> Element {
    let Around { activity, presses, names, .. } = *around;
    let link = |id: &'static str, word: &'static str, msg| {
        button("link aside-link").id(id).on_click(press(names.on, msg)).child(word)
    };
    let again = || link("task-again", t!("Start again"), Msg::Act(Action::Task(TaskStep::Again)));
    let watch = || link("task-watch", t!("Watch it again"), Msg::Act(Action::Task(TaskStep::Watch)));
    let news = news(card, around);
    let has_news = news.is_some();
    let row = fragment().child(div("result").id("task-news").role("status").child(news));
    if card.is_solved || card.shows_replay {
        let hands_in = activity.student().is_none() && around.leads_on;
        return row.child(watch()).child(hands_in.then(|| link("task-hand-in", t!("Hand in…"), hand_in())));
    }
    let actions_left = card.actions_max.map(|limit| moves::actions_left(card.actions.len(), limit));
    let Some(presses) = presses else {
        return row
            .child((!has_news).then(|| allowed(card)))
            .child(actions_left)
            .child(card.time.map(|(passed_us, limit_us)| time(passed_us, limit_us)))
            .child(card.rule.map(|rule| {
                let write = press(names.on, Msg::Rules(RulesMsg::Open(rule)));
                button("button yours").id("task-rule").on_click(write).child(t!("Write the rule"))
            }))
            .child((!card.actions.is_empty() || card.has_failed()).then(again))
            .child(card.has_solution.then(watch));
    };
    let is_stuck = card.has_failed() || (card.left() == Some(0) && has_news);
    let how = if has_news { None } else { moves::how(presses, names) };
    let has_room = !has_news && how.is_none();
    row.child(how)
        .child(has_room.then(|| p("how quiet").child(why_no_press(card, presses))))
        .child(if is_stuck { Some(again()) } else { actions_left })
        .child((card.has_solution && card.actions.is_empty()).then(watch))
        .child(moves::tools_and_buttons(presses, names))
}

fn why_no_press(card: &TaskCard, presses: &MoveCard) -> &'static str {
    if card.left() != Some(0) && presses.tools.len() > 1 {
        t!("This action has no target now.")
    } else if card.left() != Some(0) {
        t!("Nothing can be pressed now.")
    } else if presses.runs {
        t!("You have used all actions.")
    } else {
        t!("Press Run to see what happens.")
    }
}

const fn hand_in() -> Msg {
    Msg::Open(Some(Dialog::HandIn))
}

fn allowed(card: &TaskCard) -> Element {
    let kinds = all_of(card.allowed.iter().map(|kind| kind.label()));
    let now = card.instead.as_ref().map(|instead| t!("Now: {what}", what = instead));
    let can = if card.allowed.is_empty() { None } else { Some(t!("You can {do_it}.", do_it = kinds)) };
    p("how quiet")
        .id("task-allowed")
        .child(can.into_iter().chain(now).collect::<Vec<_>>().join(signs().space))
}

/// Whole seconds, so that the card does not change with every frame.
fn time(passed_us: u64, limit_us: u64) -> Element {
    let passed = duration(passed_us / 1_000_000 * 1_000_000);
    span("what-is-left").title(t!("Time")).child(t!(
        "{passed} of {limit}",
        passed,
        limit = duration(limit_us)
    ))
}

/// What the user must know now. Screen readers read it when it changes.
fn news(card: &TaskCard, around: &Around<'_>) -> Option<Element> {
    let plain = |text: String| Some(moves::not_yet(el("p").child(text)));
    match around.activity.student() {
        Some(name) if card.shows_replay => return plain(t!("This is the solution of {name}.", name)),
        Some(name) => return plain(about_hand_in(card, name)),
        None if card.shows_replay => return plain(t!("This is your solution.").into()),
        None => {}
    }
    if card.is_solved {
        return Some(moves::good(t!("Solved")));
    }
    if card.is_early {
        return plain(t!("The task begins later. Press Play to go there.").into());
    }
    if card.has_failed() {
        return Some(moves::not_yet(p("bad").child(card.faults.join(signs().space))));
    }
    let presses = around.presses?;
    // With actions left, the instruction is more useful than the state, which the picture shows.
    let is_over = presses.rests && card.left() == Some(0);
    if is_over { plain(t!("Not solved. {instead}", instead = card.instead.as_ref()?)) } else { None }
}

/// The reader can change the run of a hand-in, so this never credits the student with what is on the stage.
fn about_hand_in(card: &TaskCard, name: &str) -> String {
    let state = if card.is_solved { t!("The goal is reached.") } else { t!("The goal is not reached.") };
    two_sentences(
        state,
        t!("You have opened the hand-in of {name}, so nothing that you do here counts.", name),
    )
}

fn ways(card: &TaskCard, around: &Around<'_>) -> Ways {
    let on = around.names.on;
    let is_done = card.is_solved || card.shows_replay;
    let why_not = if card.can_undo { None } else { Some(t!("There is nothing to undo.")) };
    let mut small =
        vec![unless(moves::small("task-undo", t!("Undo")), why_not, Action::Travel(Travel::Undo), on)];
    // On a phone, the row has no room for a button that cannot work.
    if card.can_redo {
        let redo = icon_button(Icon::Redo, t!("Redo"), t!("Redo (Ctrl+Shift+Z)"));
        small.push(redo.id("task-redo").on_click(act(on, Action::Travel(Travel::Redo))));
    }
    if !is_done && !card.hints.is_empty() {
        small.push(
            moves::small("task-hint", t!("Hint")).once().on_click(act(on, Action::Task(TaskStep::Hint))),
        );
    }
    if !is_done && let Some(presses) = around.presses {
        small.push(moves::run(presses, card.faults.first().map(String::as_str), on));
    }
    let main = button("button way").class_if("primary", is_done);
    let main = match (around.leads_on, around.activity.student()) {
        (_, Some(_)) => None,
        // It reveals nothing, because the task can be graded.
        (true, None) => {
            let word = if is_done || card.has_solution { t!("Continue") } else { t!("Skip") };
            Some(main.id("task-next").once().on_click(intend(on, Intent::Forward)).child(word))
        }
        (false, None) => Some(main.id("task-hand-in").on_click(press(on, hand_in())).child(t!("Hand in…"))),
    };
    Ways { small, main }
}
