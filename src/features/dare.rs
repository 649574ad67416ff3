//! In the joint phase, the story of the split dares the reader to get two apples. This says how the attempt went.

use recraft_protocol::mistakes::Mistake;
use recraft_sim::world::World;
use recraft_telling::doing::Joint;
use recraft_telling::facts::Facts;
use recraft_words::t;
use yew::prelude::*;

use crate::activity::Activity;
use crate::features::introductions;
use crate::msg::Msg;
use crate::session::{Action, LessonCard, LessonStep, Session};
use crate::ui::element::{button, div, p};
use crate::ui::press::act;

/// The beat of the story that stops in the joint phase.
pub const PLACE: usize = 3;

/// Whether the reader is at the dare, or has left the story there.
pub fn is_open(card: &LessonCard, activity: &Activity) -> bool {
    introductions::is(activity, introductions::SPLIT)
        && card.fork.is_none()
        && card.place == card.lesson.place_of(PLACE)
        && !card.moving
}

/// Whether the reader has two apples, and what the state of the run says about the attempt.
pub fn outcome(world: &World) -> (bool, String) {
    let facts = Facts::of(world);
    if let Some((_, [(one, _), (other, _)])) = facts.torn(&facts.asked_keys()) {
        return (
            true,
            t!(
                "You win: {one} and {other} have saved two different apples. This is why a split needs the AND.",
                one,
                other
            ),
        );
    }
    let stopped = facts.clusters.iter().filter_map(|cluster| Joint::of(&facts, cluster)).find_map(|joint| {
        let short = joint.tallies.iter().find(|tally| tally.have.len() < tally.need)?;
        Some(t!(
            "{node} fails at the AND. It has {votes} of six votes, but it needs {need} of {nodes}, and has {have}.",
            node = joint.candidate?,
            votes = joint.tallies.iter().map(|tally| tally.have.len()).sum::<usize>(),
            need = short.need,
            nodes = short.of,
            have = short.have.len()
        ))
    });
    let text = match stopped {
        Some(text) => text,
        None if is_rule_off(world) => {
            t!("Still one apple. Now any four nodes can elect a leader. Heal the network, and cut only n1 and one node of its half off.").to_owned()
        }
        None => t!("There is one apple. Press “Try it”: each side then tries to elect a leader and to save its own apple.").to_owned(),
    };
    (false, text)
}

fn is_rule_off(world: &World) -> bool {
    world.settings().makes(Mistake::ElectSplitWithOldQuorum)
}

pub fn dare(card: &LessonCard, session: &Session, on: &Callback<Msg>) -> Html {
    let world = session.world();
    let plays = session.playback().is_moving();
    let (has_won, text) = outcome(world);
    let text = match (card.left, plays) {
        (false, _) => t!("Use Cut, or click a node. Or let the lab cut n1 and n2 off.").to_owned(),
        (true, true) => t!("Each side tries to elect a leader and to save its own apple.").to_owned(),
        (true, false) => text,
    };
    let tries = |id: &'static str, rule_off: bool, word: &'static str| {
        let tries = button("button").id(id).attr("aria-disabled", plays.then_some("true")).child(word);
        if plays { tries } else { tries.on_click(act(on, Action::Lesson(LessonStep::Dare { rule_off }))) }
    };
    let buttons = div("see")
        .child(tries("dare-try", is_rule_off(world), t!("Try it")))
        .child((card.left && !is_rule_off(world)).then(|| tries("dare-off", true, t!("Switch the AND off"))));
    div("stack")
        .id("dare")
        .class_if("beside", !card.left)
        .child(p(if card.left { "caption-text" } else { "dim small" }).child(text))
        .child((!has_won).then_some(buttons))
        .into()
}
