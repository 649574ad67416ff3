//! The card of a user who is a node: the question, and what an answer has led to. It takes the place of the card of a lesson.
//!
//! # What tests can rely on
//!
//! The card is `#you`, and `data-shows` is `waiting`, `turn`, `right`, `searching` or `wrong`. The answers are `[data-choice="0"]`
//! and so on. `#harm` appears when the stage has reached the violation.

use std::mem::discriminant;

use recraft_protocol::types::NodeId;
use recraft_script::harm::{Harm, Outcome};
use recraft_sim::turn::{Answer, Turn};
use recraft_telling::words::checks::title;
use recraft_telling::words::turn as words;
use recraft_words::{t, tn};
use yew::prelude::*;

use crate::browser::focused_id;
use crate::features::hall::hands::Hands;
use crate::msg::Msg;
use crate::page::Page;
use crate::page::opening::FORWARD;
use crate::session::{Action, LessonCard, LessonStep, Search, Verdict, YouCard, YouStep};
use crate::ui::element::{Element, button, div, el, fragment, p, section, span};
use crate::ui::icon::Icon;
use crate::ui::press::{act, icon_button, presenter_button};

use super::level::{LEVELS, number};

/// The id of the text.
const SAYS: &str = "you-says";

/// `level` is the card of the level, if this is one.
pub fn card(card: &YouCard, level: Option<&LessonCard>, hands: &Hands, page: &Page) -> Html {
    let (on, presenting) = (&page.on, page.places.presenting);
    let (shows, heading, says) = match card {
        YouCard::Waiting { node, plays } => ("waiting", t!("You are {node}", node), waiting(*node, *plays)),
        YouCard::Turn(turn) => ("turn", words::role(turn), question(turn)),
        YouCard::Verdict { verdict, steps } => {
            let shows = match verdict.search {
                Search::Needless => "right",
                Search::Running => "searching",
                Search::Stopped | Search::Done(_) => "wrong",
            };
            (shows, words::deed(&verdict.turn, verdict.answer), judged(verdict, *steps, on))
        }
    };
    let (close, closes) = match level {
        Some(_) => (t!("Close the lesson"), Action::Lesson(LessonStep::Close)),
        None => (t!("Stop being this node"), Action::You(YouStep::Stop)),
    };
    let count = level.and_then(number).map(|number| t!("Level {number} of {all}", number, all = LEVELS));
    section("lesson you")
        .id("you")
        .label(t!("You are a node"))
        .attr("data-shows", shows)
        .child(
            el("header")
                .child(el("h2").child(heading))
                .child(count.map(|count| span("count").child(count)))
                .child(presenter_button(presenting, on))
                .child(
                    icon_button(Icon::Close, close, close)
                        .class("close")
                        .id("you-close")
                        .on_click(act(on, closes)),
                ),
        )
        .child(div("says").id(SAYS).attr("tabindex", "-1").attr("aria-live", "polite").child(says))
        .child(match card {
            YouCard::Turn(turn) => {
                choices(turn, level.filter(|_| presenting).map(|level| (level, hands)), on)
            }
            _ => ways(card, level.is_some(), presenting, on),
        })
        .into()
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

fn waiting(node: NodeId, plays: bool) -> Element {
    let text = if plays {
        t!("The lab plays the other nodes. The run stops when {node} must decide something.", node)
    } else {
        t!("The run is paused. When it plays, it stops at each decision of {node}.", node)
    };
    fragment()
        .child(p("caption-text").child(text))
        .child(p("dim small").child(t!("Heartbeats need no decision. Write a value, or crash the leader.")))
}

fn question(turn: &Turn) -> Element {
    fragment()
        .child(p("caption-text").child(words::situation(turn)))
        .child(p("question").child(words::question(turn)))
        .child(p("dim small").child(t!("You see only what {node} knows.", node = turn.me.id())))
}

/// The key of an answer: its place, or the index that it names.
fn key_of(answers: &[Answer], place: usize) -> Option<char> {
    let number = if let Answer::Keep(index) = answers.get(place)? { *index } else { place as u64 + 1 };
    // With an index of several digits among them, all answers have their places as keys.
    let has_long = matches!(answers.last(), Some(Answer::Keep(10..)));
    char::from_digit(if has_long { place as u32 + 1 } else { number as u32 }, 10)
}

fn choices(turn: &Turn, room: Option<(&LessonCard, &Hands)>, on: &Callback<Msg>) -> Element {
    let answers = turn.answers();
    let one = |(place, answer): (usize, &Answer)| {
        let key = key_of(&answers, place).map(String::from);
        el("li")
            .child(
                button("choice")
                    .attr("data-choice", place.to_string())
                    .attr("aria-keyshortcuts", key.clone())
                    .on_click(act(on, Action::You(YouStep::Answer(place))))
                    .child(el("span").child(words::choice(*answer)))
                    .child(key.map(|key| el("kbd").attr("aria-hidden", "true").child(key))),
            )
            .child(room.map(|(level, hands)| hands.beside(level, place, on)))
    };
    el("ol").class("choices short").label(t!("Answers")).children(answers.iter().enumerate().map(one))
}

fn judged(verdict: &Verdict, steps: usize, on: &Callback<Msg>) -> Element {
    let (turn, reason) = (&verdict.turn, words::reason(&verdict.turn));
    let found = match &verdict.search {
        Search::Needless => {
            let right = p("came good").child(Icon::Check.draw()).child(el("strong").child(t!("Right.")));
            return fragment().child(right).child(p("caption-text").child(reason));
        }
        Search::Running => p("dim").child(t!("The lab is looking for harm…")).child(" ").child(
            button("link")
                .id("you-stop-search")
                .on_click(act(on, Action::You(YouStep::StopSearch)))
                .child(t!("Stop")),
        ),
        Search::Stopped => {
            p("dim").child(t!("The search was stopped, so the lab does not know whether this does harm."))
        }
        Search::Done(outcome) => match &**outcome {
            Outcome::Harm(found) => harm(found, steps),
            Outcome::NotFound { steps } => p("dim")
                .id("no-harm")
                .child(tn!(
                    *steps,
                    "The lab found no harm within {count} step. This is not a proof.",
                    "The lab found no harm within {count} steps. This is not a proof.",
                ))
                .child(
                    verdict
                        .answer
                        .is_no()
                        .then(|| format!(" {}", t!("Saying no costs time: the cluster must try again."))),
                ),
        },
    };
    let why = p("caption-text").child(el("strong").child(words::correction(turn))).child(" ").child(reason);
    fragment().child(why).child(found)
}

/// The steps that have begun. The violation appears only when the stage shows it.
fn harm(harm: &Harm, played: usize) -> Element {
    let steps = harm.steps.iter().take(played + 1).map(|step| el("li").child(&step.text));
    let violation = div("harm")
        .id("harm")
        .child(el("strong").child(t!("{property} is violated:", property = title(harm.property))))
        .child(format!(" {}.", harm.what));
    fragment()
        .child((!harm.steps.is_empty()).then(|| {
            div("next").child(p("asks").child(t!("This can happen next:"))).child(el("ol").children(steps))
        }))
        .child((played == harm.steps.len()).then_some(violation))
}

/// The button that takes an answer back. Of two answers, it gives the other one at once.
pub fn other_answer(answers: usize, on: &Callback<Msg>) -> Element {
    let text = if answers == 2 { t!("Try the other answer") } else { t!("Try another answer") };
    button("button").id("you-other").on_click(act(on, Action::You(YouStep::Other))).child(text)
}

/// What the main button does.
fn forward(card: &YouCard, presenting: bool) -> Option<(&'static str, Action)> {
    let (text, step) = match card {
        YouCard::Turn(_) => return None,
        YouCard::Waiting { plays, .. } => {
            return Some((if *plays { t!("Pause") } else { t!("Play") }, Action::TogglePlay));
        }
        YouCard::Verdict { verdict, .. } => match verdict.search {
            Search::Needless => (t!("Go on"), YouStep::GoOn),
            // The room has had its vote.
            _ if presenting && verdict.turn.answers().len() == 2 => {
                (t!("Try the other answer"), YouStep::Other)
            }
            _ => (t!("Decide again"), YouStep::Again),
        },
    };
    Some((text, Action::You(step)))
}

fn ways(card: &YouCard, is_level: bool, presenting: bool, on: &Callback<Msg>) -> Element {
    let way = |id: &'static str, text: &'static str, step| {
        button("button").id(id).on_click(act(on, Action::You(step))).child(text)
    };
    let others = match card {
        YouCard::Verdict { verdict, .. } if verdict.search == Search::Needless => {
            other_answer(verdict.turn.answers().len(), on)
        }
        YouCard::Verdict { verdict, .. } => {
            let has_steps = matches!(&verdict.search, Search::Done(it) if matches!(&**it, Outcome::Harm(harm) if !harm.steps.is_empty()));
            fragment()
                .child(has_steps.then(|| way("you-watch", t!("Watch again"), YouStep::Watch)))
                .child((!is_level).then(|| way("you-go-on", t!("Go on"), YouStep::GoOn)))
        }
        _ => way("you-stop", t!("Stop being this node"), YouStep::Stop),
    };
    let main = |(text, action): (&'static str, Action)| {
        button("button way primary").id(FORWARD).on_click(act(on, action)).child(text)
    };
    div("ways").child(others).child(forward(card, presenting).map(main))
}

/// Handles a key. Returns whether the card has used it.
pub fn press(key: &str, card: &YouCard, page: &mut Page) -> bool {
    let action = match (card, key) {
        (YouCard::Turn(turn), key) if key.bytes().all(|byte| byte.is_ascii_digit()) => {
            let answers = turn.answers();
            let place = (0..answers.len())
                .find(|&place| key_of(&answers, place).is_some_and(|own| key.starts_with(own)));
            place.map(|place| Action::You(YouStep::Answer(place)))
        }
        // These keys lead from one turn to the next, so one press too many must not give the answer away.
        (YouCard::Turn(_), "enter" | "n" | "r" | " ") => None,
        (YouCard::Verdict { .. }, "enter" | "n" | "r" | "pagedown") => {
            forward(card, page.places.presenting).map(|way| way.1)
        }
        (YouCard::Verdict { .. }, "b" | "pageup") => Some(Action::You(YouStep::Again)),
        _ => return false,
    };
    action.into_iter().for_each(|action| page.act(action));
    true
}
