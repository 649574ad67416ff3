//! In the joint phase, the story of the split dares the reader to get two apples. This says how the attempt went.

use recraft_protocol::mistakes::Mistake;
use recraft_protocol::types::NodeId;
use recraft_sim::world::World;
use recraft_telling::doing::Joint;
use recraft_telling::facts::Facts;
use recraft_telling::waiting::Tally;
use recraft_telling::words::lists::all_of;
use recraft_words::{t, tn};
use yew::prelude::*;

use crate::activity::Activity;
use crate::features::introductions;
use crate::session::{Action, LessonCard, LessonStep};
use crate::ui::caption::Addition;
use crate::ui::element::{button, fragment, p};
use crate::ui::names::{Names, Words};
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

/// What the state of the run says about the attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// These leaders have saved different apples.
    TwoApples([NodeId; 2]),
    Stopped(Election),
    OneApple {
        is_rule_off: bool,
    },
}

/// An election in which the candidate lacks the votes of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    candidate: NodeId,
    votes: usize,
    voters: usize,
    lacking: Tally,
}

impl Outcome {
    pub fn of(world: &World) -> Self {
        let facts = Facts::of(world);
        if let Some((_, [(one, _), (other, _)])) = facts.torn(&facts.asked_keys()) {
            return Self::TwoApples([one, other]);
        }
        let mut joints = facts.clusters.iter().filter_map(|cluster| Joint::of(&facts, cluster));
        match joints.find_map(|joint| Election::of(&joint)) {
            Some(election) => Self::Stopped(election),
            None => Self::OneApple { is_rule_off: is_rule_off(world) },
        }
    }

    pub const fn is_won(&self) -> bool {
        matches!(self, Self::TwoApples(_))
    }

    /// Whether the stage has nothing to point at yet.
    pub const fn is_open(&self) -> bool {
        matches!(self, Self::OneApple { .. })
    }

    pub fn words(&self) -> Words {
        match self {
            Self::TwoApples([one, other]) => Words::plain(t!(
                "You win: {one} and {other} have saved two different apples. This is why a split needs the AND.",
                one,
                other
            )),
            Self::Stopped(election) => Words::linked(&format!("{}\n{}", election.result(), election.lack())),
            Self::OneApple { is_rule_off: true } => Words::plain(t!(
                "Still one apple. Now any four nodes can elect a leader. Heal the network, and cut only n1 and one node of its half off."
            )),
            Self::OneApple { is_rule_off: false } => Words::plain(t!(
                "There is one apple. Press “Try it”: each side then tries to elect a leader and to save its own apple."
            )),
        }
    }
}

impl Election {
    fn of(joint: &Joint) -> Option<Self> {
        Some(Self {
            candidate: joint.candidate?,
            votes: joint.tallies.iter().map(|tally| tally.have.len()).sum(),
            voters: joint.tallies.iter().map(|tally| tally.of.len()).sum(),
            lacking: joint.tallies.iter().find(|tally| tally.have.len() < tally.need)?.clone(),
        })
    }

    fn result(&self) -> String {
        let Self { candidate: node, votes, voters, .. } = *self;
        // Without a majority of all nodes, it would also fail without the AND.
        if 2 * votes > voters {
            t!("{node} has {votes} votes of {voters}, but it fails at the [AND](votes).", node, votes, voters)
        } else {
            tn!(
                votes,
                "{node} has only {count} vote of {voters}.",
                "{node} has only {count} votes of {voters}.",
                node,
                voters
            )
        }
    }

    /// The group is named by its members, because it is on the left only on a wide stage.
    fn lack(&self) -> String {
        let Tally { of, have, need } = &self.lacking;
        let group = all_of(of.iter());
        if have.is_empty() {
            t!("It needs {need} [from {group}](votes), and has none.", need, group)
        } else {
            let nodes = all_of(have.iter());
            t!("It needs {need} [from {group}](votes), and has only the vote of {nodes}.", need, group, nodes)
        }
    }
}

fn is_rule_off(world: &World) -> bool {
    world.settings().makes(Mistake::ElectSplitWithOldQuorum)
}

pub fn dare(card: &LessonCard, names: Names<'_>) -> Addition {
    let Names { session, on, .. } = names;
    let world = session.world();
    let plays = session.playback().is_moving();
    let outcome = Outcome::of(world);
    let text = match (card.left, plays) {
        (false, _) => p("aside").child(t!("Use Cut, or click a node. Or let the lab cut n1 and n2 off.")),
        (true, true) => {
            p("caption-text").child(t!("Each side tries to elect a leader and to save its own apple."))
        }
        (true, false) => names.paragraph(&outcome.words()),
    };
    let tries = |id: &'static str, rule_off: bool, word: &'static str| {
        let tries = button("button").id(id).attr("aria-disabled", plays.then_some("true")).child(word);
        if plays { tries } else { tries.on_click(act(on, Action::Lesson(LessonStep::Dare { rule_off }))) }
    };
    let can_switch_off = card.left && !is_rule_off(world);
    let has_failed = can_switch_off && matches!(outcome, Outcome::Stopped(_));
    let buttons = fragment()
        .child(
            tries("dare-try", is_rule_off(world), t!("Try it")).class_if("primary", card.left && !has_failed),
        )
        .child(
            can_switch_off
                .then(|| tries("dare-off", true, t!("Switch the AND off")).class_if("primary", has_failed)),
        );
    Addition {
        text: text.id("dare").into(),
        buttons: if outcome.is_won() { Html::default() } else { buttons.into() },
    }
}
