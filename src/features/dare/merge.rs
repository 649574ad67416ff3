//! The story of the merge dares the reader to leave both clusters stuck. This says how the attempt went.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::server::Server;
use recraft_sim::world::World;
use recraft_telling::words::lists::all_of;
use recraft_words::{NUMBERS, t};

use crate::session::Session;
use crate::session::dare::{DareStep, MergeAttempt, MergeEnd};
use crate::ui::element::p;
use crate::ui::names::{Names, Words};

use super::{Parts, move_button};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    NotStarted,
    Playing,
    Paused,
    Merged { into: ClusterId, coordinator: ClusterId, next_leader: Option<NodeId> },
    CalledOff,
    Stuck { without_majority: Option<ClusterId> },
}

impl Outcome {
    pub fn of(session: &Session) -> Self {
        let world = session.world();
        let Some(attempt) = session.merge_attempt() else { return Self::NotStarted };
        if session.playback().is_moving() {
            return Self::Playing;
        }
        match attempt.end(world) {
            Some(MergeEnd::Merged(into)) => Self::Merged {
                into,
                coordinator: attempt.coordinator,
                next_leader: attempt.next_leader(world),
            },
            Some(MergeEnd::CalledOff) => Self::CalledOff,
            None if attempt.ends_us(world).is_some() => Self::Paused,
            None => Self::Stuck { without_majority: MergeAttempt::without_majority(world) },
        }
    }

    pub const fn is_final(self) -> bool {
        matches!(self, Self::Merged { .. } | Self::CalledOff | Self::Stuck { .. })
    }

    pub fn text(self, world: &World) -> String {
        let down = down(world);
        let nodes = all_of(NUMBERS.each(down.iter()));
        match self {
            Self::NotStarted => t!("Time has run back. Start the merge, then press a node.").into(),
            Self::Playing if down.is_empty() => t!("The merge is running. Press a node to crash it now.").into(),
            Self::Playing => t!("Can they finish without {nodes}?", nodes),
            Self::Paused => t!("The merge is paused. Press a node to crash it at this moment.").into(),
            Self::Merged { into, coordinator, next_leader: Some(leader) } => t!(
                "Not stuck: {coordinator} elected {leader}, which continued from its log. They have merged into {into}.",
                coordinator,
                leader = NUMBERS.of(leader),
                into
            ),
            Self::Merged { into, .. } if down.is_empty() => {
                t!("They have merged into {into}, and all nodes are running.", into)
            }
            Self::Merged { into, .. } => t!("Not stuck: they have merged into {into}, even without {nodes}.", into, nodes),
            Self::CalledOff => {
                t!("Not stuck: they gave up this merge. Both clusters answer clients, and can merge later.").into()
            }
            Self::Stuck { without_majority: Some(cluster) } => t!(
                "Stuck, but you needed more than one crash: {cluster} has no majority. Press a node again to restart it.",
                cluster
            ),
            Self::Stuck { without_majority: None } => {
                t!("Stuck: the nodes that the merge needs cannot talk to each other. End your faults to let it continue.").into()
            }
        }
    }
}

fn down(world: &World) -> NodeSet {
    world.servers().filter(|server| !server.is_up()).map(Server::id).collect()
}

pub(super) fn parts(names: Names<'_>) -> Parts {
    let world = names.session.world();
    let outcome = Outcome::of(names.session);
    let text = outcome.text(world);
    let word = match outcome {
        Outcome::NotStarted => t!("Start the merge"),
        Outcome::Playing => t!("Pause"),
        Outcome::Paused => t!("Continue"),
        Outcome::Merged { .. } | Outcome::CalledOff | Outcome::Stuck { .. } => t!("Try again"),
    };
    let waits = matches!(outcome, Outcome::NotStarted | Outcome::Paused);
    Parts {
        text: if outcome == Outcome::NotStarted {
            p("aside").child(text)
        } else {
            names.paragraph(&Words::plain(text))
        },
        picked: down(world),
        label: |node| t!("Crash {node}", node),
        button: Some(
            move_button(DareStep::Play, names).id("dare-play").class_if("primary", waits).child(word),
        ),
        hints: vec![
            t!("Crash the leader of the apples, just after both clusters have P."),
            t!("One crash leaves a majority in each cluster. Try two in the same cluster."),
        ],
    }
}
