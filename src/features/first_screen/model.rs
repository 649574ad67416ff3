//! The sentences of the first screen, on which five nodes elect a leader and save an apple.

use recraft_i18n::{NUMBERS, t};
use recraft_protocol::node::Node;
use recraft_protocol::types::NodeId;
use recraft_sim::server::Server;
use recraft_sim::world::World;

const APPLE: &str = "apple";

/// What the sentence below the cluster says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Electing,
    /// Some running node lacks the apple.
    Copying {
        leader: NodeId,
    },
    Keeping {
        leader: NodeId,
        down: usize,
    },
    NoMajority {
        down: usize,
    },
}

impl Phase {
    pub fn of(world: &World) -> Self {
        let down = world.servers().filter(|server| !server.is_up()).count();
        if down >= running(world).count() {
            return Self::NoMajority { down };
        }
        let Some(leader) = leader(world).map(Node::id) else { return Self::Electing };
        if running(world).all(has_apple) { Self::Keeping { leader, down } } else { Self::Copying { leader } }
    }

    pub fn sentence(self) -> String {
        match self {
            Self::Electing => t!("They need a leader, so they vote.").to_owned(),
            Self::Copying { leader } => {
                t!("{leader} leads. It gives everyone the apple.", leader = NUMBERS.of(leader))
            }
            Self::Keeping { leader, down: 0 } => {
                t!("{leader} leads. All five have the apple.", leader = NUMBERS.of(leader))
            }
            Self::Keeping { leader, .. } => {
                t!("{leader} leads. The apple is still there.", leader = NUMBERS.of(leader))
            }
            Self::NoMajority { down } => t!("{down} of 5 are down. Nothing new can be saved.", down),
        }
    }
}

fn running(world: &World) -> impl Iterator<Item = &Node> {
    world.servers().filter_map(Server::node)
}

/// The leader of the latest term.
fn leader(world: &World) -> Option<&Node> {
    let latest = running(world).map(Node::at).max()?;
    running(world).find(|node| node.is_leader() && node.at() == latest)
}

fn has_apple(node: &Node) -> bool {
    node.machine().data.get(APPLE).is_some()
}

#[cfg(test)]
mod tests {
    use recraft_lesson::Spot;
    use recraft_scenario::moves::first_toy;
    use recraft_session::{Action, MoveStep, Preset, Session};
    use recraft_sim::chance::Chance;
    use recraft_sim::command::Command;

    use super::*;
    use crate::activity::{Activities, Opening, Setting};
    use crate::features::introductions::YOU;

    fn begun() -> Session {
        let mut session = Session::new(Preset::Five, 1);
        Activities::new(Setting::Page).open(Opening::FirstScreen, &mut session).unwrap();
        session.act(Action::Move(MoveStep::Run));
        session
    }

    fn watch(session: &mut Session, real_ms: usize) {
        for _ in 0..real_ms / 20 {
            session.advance(20.0);
        }
    }

    fn press(session: &mut Session, node: NodeId) {
        session.act(Action::Move(MoveStep::Press(Spot::Node(node))));
    }

    #[test]
    fn the_cluster_saves_one_apple_and_then_rests() {
        let mut session = begun();
        assert_eq!(session.run().setup, first_toy().unwrap().run().setup);
        assert_eq!(session.run().setup.chance, Chance::Keyed);
        assert_eq!(Phase::of(session.world()), Phase::Electing);
        watch(&mut session, 15_000);
        assert!(!session.playback().is_moving());
        assert!(matches!(Phase::of(session.world()), Phase::Keeping { leader, down: 0 } if leader != YOU));
        assert_eq!(session.run().commands.len(), 1);
        assert_eq!(session.history().branches().count(), 1);
    }

    #[test]
    fn a_first_screen_that_was_saved_with_shared_chance_continues_with_it() {
        let mut earlier = Session::new(Preset::Five, 3);
        let toy = first_toy().unwrap().with_setup(earlier.run().setup).unwrap();
        earlier.play_toy(&toy.into());
        let saved = earlier.save();
        let mut restored = begun();
        assert!(restored.prepare_for(&saved, |_| None));
        restored.restore(saved.clone(), saved.replay(None).finish());
        for session in [&mut earlier, &mut restored] {
            press(session, YOU);
            watch(session, 60_000);
        }
        assert_eq!(restored.run(), earlier.run());
    }

    #[test]
    fn a_crash_of_the_leader_needs_only_one_election() {
        let mut session = begun();
        session.avoid_motion_in_move();
        let first = leader(session.world()).unwrap().id();
        press(&mut session, first);
        session.avoid_motion_in_move();
        assert_eq!(leader(session.world()).unwrap().at().term, 2);
    }

    #[test]
    #[ignore = "slow"]
    fn the_apple_arrives_whenever_the_visitor_crashes_a_node() {
        for real_ms in (0..9_000).step_by(300) {
            for node in (1..=5).map(NodeId) {
                let mut session = begun();
                watch(&mut session, real_ms);
                press(&mut session, node);
                watch(&mut session, 60_000);
                let phase = Phase::of(session.world());
                assert!(matches!(phase, Phase::Keeping { down: 1, .. }), "{node} at {real_ms}: {phase:?}");
                assert!(!session.playback().is_moving());
            }
        }
    }

    #[test]
    fn the_cluster_stops_without_a_majority_and_keeps_the_apple_on_its_disks() {
        let mut session = begun();
        session.avoid_motion_in_move();
        let mut works = Vec::new();
        for node in [1, 2, 3, 4, 5, 1, 2, 3] {
            press(&mut session, NodeId(node));
            session.avoid_motion_in_move();
            works.push(matches!(Phase::of(session.world()), Phase::Keeping { .. }));
        }
        assert_eq!(works, [true, true, false, false, false, false, false, true]);
        let writes = session
            .run()
            .commands
            .into_iter()
            .filter(|timed| matches!(timed.command, Command::RequestAt { .. }));
        assert_eq!(writes.count(), 1, "nobody has written the apple again");
    }
}
