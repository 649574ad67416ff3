//! The card of a user who is a node: the question, and what an answer has led to. It takes the place of the card of a lesson.
//!
//! # What tests can rely on
//!
//! The card is `#you`, and `data-shows` is `waiting`, `turn`, `right`, `searching` or `wrong`. The answers are `[data-choice="0"]`
//! and so on. `#harm` appears when the stage has reached the violation.

use std::mem::discriminant;

use recraft_explain::words::turn as words;
use recraft_i18n::{NUMBERS, NodeNames, t};
use recraft_protocol::types::NodeId;
use recraft_session::input::{Effect, Intent};
use recraft_session::{Action, HarmSearch, LessonCard, YouCard, YouStep, key_at_turn};
use recraft_sim::turn::Turn;
use yew::prelude::*;

use super::verdict::verdict;
use crate::browser::focused_id;
use crate::features::moves::card::small;
use crate::features::presenter::hands::Hands;
use crate::msg::Msg;
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::ui::caption::{Close, Heading};
use crate::ui::element::{Element, button, div, el, fragment, p, section};
use crate::ui::names::{Names, Words};
use crate::ui::press::{act, intend};
use crate::ui::rows::{Room, Rows, Ways};

/// The id of the text.
const SAYS: &str = "you-says";

/// The heading of a reader who has chosen to be this node. A level has the heading of its lesson.
pub fn heading(node: NodeId, names: &NodeNames) -> Heading {
    let label = t!("Stop being this node");
    let close = Close { id: "you-close", label, title: label, sends: Msg::Act(Action::You(YouStep::Stop)) };
    Heading { title: t!("You are {node}", node = names.of(node)), progress: None, button: None, close }
}

/// `level` is the card of the level, if this is one. `heading` is empty if the header of the page has it.
pub fn card(
    card: &YouCard,
    level: Option<&LessonCard>,
    heading: Html,
    steps: Vec<Room>,
    forward: &Effect,
    hands: &Hands,
    page: &Page,
) -> Element {
    let on = &page.on;
    let presenting = page.places.presenting;
    let names = Names { session: &page.session, theme: page.device.palette(), on };
    let (shows, says) = match card {
        YouCard::Waiting { node, plays } => ("waiting", waiting(*node, *plays, names)),
        YouCard::Turn(turn) => ("turn", question(turn, names)),
        YouCard::Decided { choice, steps } => {
            let shows = match choice.search {
                HarmSearch::Needless => "right",
                HarmSearch::Running => "searching",
                HarmSearch::Stopped | HarmSearch::Done(_) => "wrong",
            };
            (shows, verdict(choice, *steps, page.has_caption_below(), names))
        }
    };
    let act = match card {
        YouCard::Turn(turn) => {
            // Only the presenter of a level counts raised hands.
            let counted = if presenting { level } else { None };
            choices(turn, counted, hands, names)
        }
        YouCard::Decided { choice, .. } if choice.is_right() => other_answer(choice.turn.answers().len(), on),
        YouCard::Decided { .. } | YouCard::Waiting { .. } => fragment(),
    };
    let words = div("says").id(SAYS).attr("tabindex", "-1").attr("aria-live", "polite").child(says);
    let level = if page.session.has_chosen_node() { None } else { level };
    let rows = Rows { steps, words, act, ways: ways(card, level, forward, on) };
    section("lesson you")
        .id("you")
        .label(t!("You are a node"))
        .attr("data-shows", shows)
        .child(heading)
        .child(rows.draw())
}

/// If another kind of card appears, the button that the user has pressed is gone. So the keyboard focus needs a new place.
pub fn move_focus(before: Option<&YouCard>, now: Option<&YouCard>, page: &mut Page) {
    if before.map(discriminant) == now.map(discriminant) || page.embedded.is_some() {
        return;
    }
    if let Some(YouCard::Turn(_)) = now {
        // In a free run, a turn can come while the user types.
        let is_elsewhere = page.session.has_chosen_node() && focused_id().as_deref() != Some(FORWARD);
        if !is_elsewhere {
            page.places.focus(SAYS);
        }
    } else if page.session.you().is_some() {
        page.places.focus(FORWARD);
    }
}

fn waiting(node: NodeId, plays: bool, names: Names<'_>) -> Element {
    let node = NUMBERS.of(node);
    let text = if plays {
        t!("The lab plays the other nodes. The run stops when {node} must decide something.", node)
    } else {
        t!("The run is paused. When it plays, it stops at each decision of {node}.", node)
    };
    fragment()
        .child(names.paragraph(&Words::plain(text)))
        .child(p("aside").child(t!("Heartbeats need no decision. Write a value, or crash the leader.")))
}

fn question(turn: &Turn, names: Names<'_>) -> Element {
    let role = t!(
        "{role}. You see only what {node} knows.",
        role = words::role(turn, names.session.names()),
        node = names.session.names().of(turn.me.id())
    );
    fragment()
        .child(p("aside role").child(role))
        .child(names.paragraph(&Words::plain(words::situation(turn, NUMBERS))))
        .child(names.paragraph(&Words::plain(words::question(turn, NUMBERS))).class("question"))
}

/// `counted` is the level for which the raised hands are shown.
fn choices(turn: &Turn, counted: Option<&LessonCard>, hands: &Hands, names: Names<'_>) -> Element {
    let on = names.on;
    let answers = turn.answers();
    let mut list = el("ol").class("choices short").label(t!("Answers"));
    for (place, answer) in answers.iter().enumerate() {
        let key = key_at_turn(&answers, place).map(String::from);
        let choice = button("choice")
            .attr("data-choice", place.to_string())
            .attr("aria-keyshortcuts", key.clone())
            .on_click(intend(on, Intent::Choose(place)))
            .child(el("span").child(words::label(turn, *answer, names.session.names())))
            .child(key.map(|key| el("kbd").attr("aria-hidden", "true").child(key)));
        list = list.child(el("li").child(choice).child(counted.map(|level| hands.beside(level, place, on))));
    }
    list
}

/// The button that takes an answer back. Of two answers, it gives the other one at once.
pub fn other_answer(answers: usize, on: &Callback<Msg>) -> Element {
    let text = if answers == 2 { t!("Try the other answer") } else { t!("Try another answer") };
    button("link aside-link").id("you-other").on_click(act(on, Action::You(YouStep::Other))).child(text)
}

/// The name of the main button, which has this effect. A turn has none.
fn main_word(card: &YouCard, forward: &Effect) -> Option<&'static str> {
    match (card, forward) {
        (YouCard::Turn(_), _) => None,
        (YouCard::Waiting { plays: true, .. }, _) => Some(t!("Pause")),
        (YouCard::Waiting { plays: false, .. }, _) => Some(t!("Play")),
        (YouCard::Decided { .. }, Effect::Act(Action::You(YouStep::Other))) => {
            Some(t!("Try the other answer"))
        }
        (YouCard::Decided { .. }, Effect::Act(Action::You(YouStep::Again))) => Some(t!("Decide again")),
        (YouCard::Decided { .. }, _) => Some(t!("Continue")),
    }
}

fn ways(card: &YouCard, level: Option<&LessonCard>, forward: &Effect, on: &Callback<Msg>) -> Ways {
    let way =
        |id: &'static str, text: &'static str, step| small(id, text).on_click(act(on, Action::You(step)));
    let mut ways = Ways::default();
    match (card, level) {
        (YouCard::Decided { choice, .. }, _) if choice.is_right() => {}
        (YouCard::Decided { choice, .. }, _) => {
            if choice.harm().is_some_and(|harm| !harm.steps.is_empty()) {
                ways.small.push(way("you-watch", t!("Watch again"), YouStep::Watch));
            }
            if level.is_none() {
                ways.small.push(way("you-go-on", t!("Continue"), YouStep::GoOn));
            }
        }
        (YouCard::Turn(_), Some(level)) => {
            ways.small.push(
                small("lesson-back", t!("Back"))
                    .attr("disabled", level.place == 0)
                    .on_click(intend(on, Intent::Back)),
            );
            // It keeps its place while the question waits for its answer.
            ways.main = Some(button("button way").attr("disabled", true).child(t!("Next")));
        }
        (YouCard::Turn(_) | YouCard::Waiting { .. }, _) => {
            ways.small.push(way("you-stop", t!("Stop being this node"), YouStep::Stop));
        }
    }
    if let Some(text) = main_word(card, forward) {
        ways.main =
            Some(button("button way primary").id(FORWARD).on_click(intend(on, Intent::Forward)).child(text));
    }
    ways
}
