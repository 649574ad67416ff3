//! The run of the first screen: five nodes elect a leader and save an apple. It stops when there is nothing more to see.

use recraft_protocol::node::Node;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::world::World;
use recraft_words::{NUMBERS, t};

use crate::session::{Action, Session};

const APPLE: &str = "apple";
/// The run stops after so much simulated time without news. In it, the visitor sees a few heartbeats.
const REST_AFTER_US: u64 = 300_000;
/// Without motion, the run is played in steps of this real time, and at most so many.
const UNSEEN_STEP_MS: f64 = 30.0;
const UNSEEN_STEPS_MAX: usize = 2_000;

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

    /// Whether it stays like this until the visitor does something.
    const fn lasts(self) -> bool {
        matches!(self, Self::Keeping { .. } | Self::NoMajority { .. })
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

/// Gives the run its apple, and stops it.
#[derive(Default)]
pub struct Player {
    /// The simulated time at which there was news for the last time.
    news_us: u64,
}

impl Player {
    pub fn play(&mut self, session: &mut Session) {
        self.news_us = session.world().now_us();
        if !session.playback().is_playing() {
            session.act(Action::TogglePlay);
        }
    }

    pub fn crash_or_restart(&mut self, node: NodeId, session: &mut Session) {
        let is_up = session.world().server(node).is_some_and(Server::is_up);
        session.act(Action::Do(if is_up { Command::Crash { node } } else { Command::Restart { node } }));
        self.play(session);
    }

    /// Call this when time has passed.
    pub fn follow(&mut self, session: &mut Session) {
        let world = session.world();
        if Phase::of(world).lasts() {
            // A message that stands still would look broken.
            if world.now_us() >= self.news_us + REST_AFTER_US && world.flights().next().is_none() {
                session.pause();
            }
            return;
        }
        self.news_us = world.now_us();
        // A crash can lose the first request, so the state decides whether another one is needed.
        let needs_apple = |node: &&Node| node.has_committed_in_term() && !has_apple(node);
        let is_asked = world.clients().any(|client| client.outstanding.is_some());
        if let Some(leader) = leader(world).filter(needs_apple).map(Node::id)
            && !is_asked
        {
            session.act(Action::Write { key: APPLE.into(), value: "red".into(), at: Some(leader) });
        }
    }

    /// Goes to the end at once, for visitors who want no motion.
    pub fn finish(&mut self, session: &mut Session) {
        for _ in 0..UNSEEN_STEPS_MAX {
            if !session.playback().is_playing() {
                break;
            }
            session.advance(UNSEEN_STEP_MS);
            self.follow(session);
        }
        session.pause();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::activity::FIRST_SEED;
    use crate::features::introductions::YOU;
    use crate::session::Preset;

    fn begun() -> (Player, Session) {
        let mut session = Session::new(Preset::Five, FIRST_SEED);
        session.act(Action::SetAutoSpeed);
        let mut player = Player::default();
        player.play(&mut session);
        (player, session)
    }

    fn watch(player: &mut Player, session: &mut Session, real_ms: usize) {
        for _ in 0..real_ms / 20 {
            if session.advance(20.0) {
                player.follow(session);
            }
        }
    }

    #[test]
    fn the_cluster_saves_one_apple_and_then_rests() {
        let (mut player, mut session) = begun();
        assert_eq!(Phase::of(session.world()), Phase::Electing);
        watch(&mut player, &mut session, 15_000);
        assert!(!session.playback().is_moving());
        assert!(matches!(Phase::of(session.world()), Phase::Keeping { leader, down: 0 } if leader != YOU));
        assert_eq!(session.run().commands.len(), 1);
    }

    #[test]
    fn a_crash_of_the_leader_needs_only_one_election() {
        let (mut player, mut session) = begun();
        player.finish(&mut session);
        player.crash_or_restart(leader(session.world()).unwrap().id(), &mut session);
        player.finish(&mut session);
        assert_eq!(leader(session.world()).unwrap().at().term, 2);
    }

    #[test]
    fn the_apple_arrives_whenever_the_visitor_crashes_a_node() {
        for real_ms in (0..9_000).step_by(300) {
            for node in (1..=5).map(NodeId) {
                let (mut player, mut session) = begun();
                watch(&mut player, &mut session, real_ms);
                player.crash_or_restart(node, &mut session);
                watch(&mut player, &mut session, 60_000);
                let phase = Phase::of(session.world());
                assert!(matches!(phase, Phase::Keeping { down: 1, .. }), "{node} at {real_ms}: {phase:?}");
                assert!(!session.playback().is_moving());
            }
        }
    }

    #[test]
    fn the_cluster_stops_without_a_majority_and_keeps_the_apple_on_its_disks() {
        let (mut player, mut session) = begun();
        player.finish(&mut session);
        let mut works = Vec::new();
        for node in [1, 2, 3, 4, 5, 1, 2, 3] {
            player.crash_or_restart(NodeId(node), &mut session);
            player.finish(&mut session);
            works.push(matches!(Phase::of(session.world()), Phase::Keeping { .. }));
        }
        assert_eq!(works, [true, true, false, false, false, false, false, true]);
        assert_eq!(session.run().commands.len(), 1 + 8, "nobody has written the apple again");
    }
}
