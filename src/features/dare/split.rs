//! In the joint phase, the story of the split dares the reader to get two apples. This says how the attempt went.

use recraft_protocol::machine::Response;
use recraft_protocol::types::NodeId;
use recraft_sim::world::World;
use recraft_telling::doing::Joint;
use recraft_telling::facts::Facts;
use recraft_telling::waiting::Tally;
use recraft_telling::words::lists::all_of;
use recraft_words::{NUMBERS, t, tn};

use crate::session::LessonCard;
use crate::session::dare::{DareStep, cut_off, is_rule_off};
use crate::ui::element::p;
use crate::ui::names::{Names, Words};

use super::{Parts, move_button};

/// What the state of the run says about the attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// These leaders have saved different apples.
    TwoApples([NodeId; 2]),
    Stopped(Election),
    OneApple {
        /// The nodes that have confirmed a write of the attempt.
        saved_by: Vec<NodeId>,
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
        // A leader may have dropped its apple since then, because the key belongs to the other half.
        if let [one, other] = saved_by(world)[..]
            && one != other
            && world.checks().first_violation().is_some()
        {
            return Self::TwoApples([one, other]);
        }
        let mut joints = facts.clusters.iter().filter_map(|cluster| Joint::of(&facts, cluster));
        match joints.find_map(|joint| Election::of(&joint)) {
            Some(election) => Self::Stopped(election),
            None => Self::OneApple { saved_by: saved_by(world) },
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
                one = NUMBERS.of(one),
                other = NUMBERS.of(other)
            )),
            Self::Stopped(election) => Words::linked(&format!("{}\n{}", election.result(), election.lack())),
            Self::OneApple { saved_by } => Words::plain(match saved_by[..] {
                [] => t!("Still one apple: no side has saved a new one. Try another cut.").to_owned(),
                [node] => {
                    t!(
                        "Only the side of {node} has saved a new apple. To win, both sides must save one.",
                        node = NUMBERS.of(node)
                    )
                }
                _ => t!("Still one apple. Try another cut.").to_owned(),
            }),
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

    /// Without a majority of all nodes, it would also fail without the AND.
    const fn fails_only_at_the_and(&self) -> bool {
        2 * self.votes > self.voters
    }

    fn result(&self) -> String {
        let Self { candidate: node, votes, voters, .. } = *self;
        if self.fails_only_at_the_and() {
            t!(
                "{node} has {votes} votes of {voters}, but it fails at the [AND](votes).",
                node = NUMBERS.of(node),
                votes,
                voters
            )
        } else {
            tn!(
                votes,
                "{node} has only {count} vote of {voters}.",
                "{node} has only {count} votes of {voters}.",
                node = NUMBERS.of(node),
                voters
            )
        }
    }

    /// The group is named by its members, because it is on the left only on a wide stage.
    fn lack(&self) -> String {
        let Tally { of, have, need } = &self.lacking;
        let group = all_of(NUMBERS.each(of.iter()));
        if have.is_empty() {
            t!("It needs {need} [from {group}](votes), and has none.", need, group)
        } else {
            let nodes = all_of(NUMBERS.each(have.iter()));
            t!("It needs {need} [from {group}](votes), and has only the vote of {nodes}.", need, group, nodes)
        }
    }
}

/// The clients of the story only read at this time, so each write belongs to the attempt.
fn saved_by(world: &World) -> Vec<NodeId> {
    let answers = world.requests().iter().filter_map(|(_, request)| request.answer.as_ref());
    answers.filter(|answer| answer.response == Response::Done).map(|answer| answer.from).collect()
}

pub(super) fn parts(card: &LessonCard, names: Names<'_>) -> Parts {
    let session = names.session;
    let world = session.world();
    let outcome = Outcome::of(world);
    let has_begun =
        card.lesson.script.beats.get(card.place).is_some_and(|beat| beat.at.at_us < world.now_us());
    let plays = session.playback().is_moving();
    let is_paused = card.left && !plays && !session.history().is_at_head();
    let text = if plays || is_paused {
        p("caption-text").child(t!("Each side tries to elect a leader and to save its own apple."))
    } else if card.left && has_begun {
        names.paragraph(&outcome.words())
    } else {
        p("aside").child(t!("Press the nodes that you want to cut off."))
    };
    let button = if is_paused {
        move_button(DareStep::Play, names).id("dare-play").class("primary").child(t!("Continue"))
    } else {
        let word = if is_rule_off(world) { t!("Switch the AND on") } else { t!("Switch the AND off") };
        let is_in_the_way =
            matches!(&outcome, Outcome::Stopped(election) if election.fails_only_at_the_and());
        move_button(DareStep::SwitchRule, names)
            .id("dare-off")
            .class_if("primary", is_in_the_way && !plays)
            .child(word)
    };
    let hints = vec![
        t!("With the AND, no cut works. Without it, any four nodes can elect a leader."),
        t!("n1 needs only one more node of its half to finish the split."),
        t!("Cut n1 and n2 off, and switch the AND off."),
    ];
    Parts {
        text,
        picked: cut_off(world),
        label: |node| t!("Cut {node} off", node),
        // The reader first tries it with the rule.
        button: card.left.then_some(button),
        hints: if outcome.is_won() { Vec::new() } else { hints },
    }
}
