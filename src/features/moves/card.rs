//! The parts of a move in the three [rows](crate::ui::rows). A lesson and a task put them into their cards.

use recraft_i18n::{t, tn};
use recraft_lesson::{Spot, Verb};
use recraft_scenario::moves::{Instruction, label};
use recraft_session::{Action, ChallengeCard, MoveCard, MoveKind, MoveStep, Outcome, Rewind, TaskGoal, Tool};
use yew::prelude::*;

use super::pressing;
use super::words;
use crate::msg::Msg;
use crate::ui::element::{Element, button, div, el, fragment, p, span};
use crate::ui::icon::Icon;
use crate::ui::names::{Names, Words, styled};
use crate::ui::press::{act, grey};

/// Row 1 of a challenge, below or in the place of its caption: what a win teaches, the goal, or a hint.
pub fn words(card: &MoveCard, caption: Html, names: Names<'_>) -> Element {
    let Some(challenge) = &card.challenge else { return fragment().child(caption) };
    let goal = goal(&challenge.goal, names);
    match (&challenge.learned, &challenge.hint) {
        // The caption and the lesson of the win are about the wrong rule.
        _ if challenge.has_rule_on => {
            let text = t!("The rule is on now, and the lab replays the same attack.");
            let text = challenge.reason.as_deref().unwrap_or(text);
            fragment().child(names.paragraph(&Words::linked(text))).child(goal)
        }
        (Some(learned), _) if challenge.is_solved => {
            let has_switch = card.presses.iter().any(|press| press.spot == Spot::Rule);
            let aside = if has_switch {
                p("aside").id("try-rule").child(t!("Switch the rule on, and compare."))
            } else {
                goal
            };
            fragment().child(names.paragraph(&Words::linked(learned))).child(aside)
        }
        (_, Some(text)) if !challenge.is_solved && !card.shows_solution => {
            fragment().child(caption).child(hint(names.paragraph(&Words::linked(text))))
        }
        // A line of its own would make the picture smaller at each step.
        _ if challenge.starts_again && !card.presses.is_empty() => {
            fragment().child(caption).child(p("aside").child(t!("Your next press starts a new attempt.")))
        }
        _ => fragment().child(caption).child(goal),
    }
}

pub fn goal(goal: &TaskGoal, names: Names<'_>) -> Element {
    let text = Words::linked(&goal.text).text;
    p("goal aside")
        .id("goal")
        .class_if("reached", goal.reached)
        .child(span("box").child(goal.reached.then(|| Icon::Check.draw())))
        .child(span("hidden-visually").child(t!("Goal: ")))
        .child(el("span").child(styled(&text, names.session.names())))
        .child(goal.reached.then(|| span("hidden-visually").child(t!(" (reached)"))))
}

pub fn hint(text: Element) -> Element {
    div("hint aside").id("hint").child(el("strong").child(t!("Hint: "))).child(text)
}

/// Row 2 of a move in a lesson. Screen readers need its status region before the result is there.
pub fn act_of_lesson(card: Option<&MoveCard>, names: Names<'_>) -> Element {
    let status = div("result").id("move-result").role("status");
    let Some(card) = card else { return fragment().child(status) };
    let result = result(card, names);
    let has_result = result.is_some();
    let row = fragment().child(status.child(result));
    let challenge = card.challenge.as_ref();
    if challenge.is_some_and(|challenge| challenge.is_solved) {
        let again = act(names.on, Action::Move(MoveStep::WatchAgain));
        return row
            .child(button("link aside-link").id("move-again").on_click(again).child(t!("Watch it again")));
    }
    if card.shows_solution && !has_result {
        return row.child(p("how quiet").child(t!("The lab shows a solution.")));
    }
    let actions_left = match challenge {
        Some(ChallengeCard { starts_again: false, actions, actions_max: Some(limit), .. }) => {
            Some(actions_left(*actions, *limit))
        }
        _ => None,
    };
    let instruction = if has_result { None } else { how(card, names) };
    row.child(instruction).child(actions_left).child(tools_and_buttons(card, names))
}

/// How the attempt has ended. Until then, what the latest press has taken back.
fn result(card: &MoveCard, names: Names<'_>) -> Option<Element> {
    let undone = t!("Time has gone back, so your later actions are undone.");
    let Some(ChallengeCard { outcome: Some(outcome), has_rule_on, .. }) = &card.challenge else {
        if card.challenge.as_ref().is_some_and(|challenge| challenge.is_solved) {
            return None;
        }
        let text = match card.rewind? {
            Rewind::NewAttempt => t!("New attempt: time has gone back."),
            Rewind::ActionsUndone => undone,
        };
        return Some(not_yet(p("").child(text)));
    };
    Some(match outcome {
        Outcome::Won if *has_rule_on => not_yet(p("").child(t!("The attack still works."))),
        Outcome::NotWon(_) if *has_rule_on => good(t!("The attack fails")),
        Outcome::Won if card.shows_solution => good(t!("This is the solution")),
        Outcome::Won => good(t!("Solved")),
        Outcome::NotWon(_) if card.rewind == Some(Rewind::ActionsUndone) => not_yet(p("").child(undone)),
        Outcome::NotWon(text) => not_yet(names.paragraph(&Words::linked(text))),
    })
}

pub fn good(text: &'static str) -> Element {
    p("verdict-line good").child(span("sign").child(Icon::Check.draw())).child(el("strong").child(text))
}

pub fn not_yet(text: Element) -> Element {
    div("verdict-line").child(text)
}

/// What the reader can do next. `None` if nothing on the stage can be pressed, and time does not wait for Run.
pub fn how(card: &MoveCard, names: Names<'_>) -> Option<Element> {
    let how = p("how").id("move-how").attr("aria-live", "polite");
    let Some(Instruction { verb, text }) = words::instruction(card, names.session) else {
        return card.awaits_run.then(|| how.class("quiet").child(t!("Press Run to see what happens.")));
    };
    // The stage shows this note, but screen readers cannot see it there.
    let note = card.awaits_run.then(|| span("hidden-visually").child(t!("Time waits until you press Run")));
    Some(how.child(words::sign(verb)).child(el("span").child(text)).child(note))
}

/// The tools, if there are several, and the commands that have no place on the stage.
pub fn tools_and_buttons(card: &MoveCard, names: Names<'_>) -> Element {
    let mut all = div("move-buttons");
    if card.tools.len() > 1 {
        let tool = |tool: &Tool| {
            button("button tool")
                .id(format!("tool-{tool:?}").to_lowercase())
                .truth("aria-pressed", card.tool == Some(*tool))
                .on_click(act(names.on, Action::Move(MoveStep::Choose(*tool))))
                .child(words::name_of(*tool))
        };
        all = all.role("group").label(t!("What a press does")).children(card.tools.iter().map(tool));
    }
    for (place, press) in card.presses.iter().filter(|press| press.spot == Spot::Button).enumerate() {
        let is_short = press.verb == Verb::Heal && card.tools.len() > 1;
        let label = label(press, names.session.world());
        all = all.child(
            button("button yours")
                .id(format!("move-button-{place}"))
                .on_click(pressing(names.on, MoveStep::Give(press.command.clone())))
                .child(if is_short { t!("Heal").to_owned() } else { label }),
        );
    }
    all
}

/// How many actions are left.
pub fn actions_left(used: usize, limit: u32) -> Element {
    let left = (limit as usize).saturating_sub(used);
    span("what-is-left").id("actions-left").child(tn!(left, "{count} action left", "{count} actions left"))
}

/// A button of row 3 beside the main one.
pub fn small(id: &'static str, word: &'static str) -> Element {
    button("button quiet").id(id).child(word)
}

/// Hint and Run, for a move in a lesson. They keep their places while they cannot be used.
pub fn ways_of_lesson(card: &MoveCard, on: &Callback<Msg>) -> Vec<Element> {
    let is_won = card.challenge.as_ref().is_some_and(|challenge| challenge.is_solved);
    let mut ways = Vec::new();
    if card.challenge.as_ref().is_some_and(|own| own.has_hints) && !is_won {
        ways.push(small("move-hint", t!("Hint")).once().on_click(act(on, Action::Move(MoveStep::Hint))));
    }
    if card.kind != MoveKind::Guided && !is_won {
        ways.push(run(card, None, on));
    }
    ways
}

/// `why_not` says why time cannot run.
pub fn run(card: &MoveCard, why_not: Option<&str>, on: &Callback<Msg>) -> Element {
    let word = if card.runs { t!("Pause") } else { t!(in "time": "Run") };
    let run = button("button").class_if("quiet", !card.awaits_run).id("move-run").child(word);
    grey(run, why_not).on_click(act(on, Action::Move(MoveStep::Run)))
}
