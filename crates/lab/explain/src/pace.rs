//! The automatic speed: fast while nothing happens, and slow enough to follow each vote.

use recraft_protocol::config::Stage;
use recraft_protocol::message::Body;
use recraft_protocol::node::Node;
use recraft_sim::flight::{Cargo, Endpoint, Fate, Flight};
use recraft_sim::server::Server;
use recraft_sim::world::World;

/// Simulated seconds per real second while only timers run and heartbeats are in flight.
const QUIET: f64 = 0.2;
/// The speed while clients write all the time, so that something always happens.
const BUSY: f64 = 0.05;
/// The speed while an entry is in flight. A message takes 10 to 20 ms, which is about half a second on the
/// screen.
const ENTRIES: f64 = 1.0 / 40.0;
/// The speed while votes are in flight. Each one takes about a second on the screen.
const VOTES: f64 = 1.0 / 60.0;

/// The speed in the joint phase of a split. Each of its two entries takes about four seconds on the screen.
const SPLIT: f64 = 1.0 / 120.0;

/// The automatic speed for the present moment, in simulated seconds per real second.
#[must_use]
pub fn pace(world: &World) -> f64 {
    if world.load().clients > 0 {
        return BUSY;
    }
    // A message to a node that is down changes nothing.
    let arrives = |flight: &&Flight| match flight.to {
        Endpoint::Node(node) => world.server(node).is_some_and(Server::is_up),
        _ => true,
    };
    let own = |flight: &Flight| if moves_split(world, flight) { SPLIT } else { pace_of(flight) };
    world.flights().filter(|flight| !flight.is_held()).filter(arrives).map(own).fold(QUIET, f64::min)
}

/// Whether only timers run, and only heartbeats are in flight.
#[must_use]
pub fn is_quiet(world: &World) -> bool {
    pace(world) >= QUIET
}

/// Whether a message brings a split nearer to its next phase.
fn moves_split(world: &World, flight: &Flight) -> bool {
    let (Cargo::Message(message), Fate::Arrives) = (&flight.cargo, flight.fate) else { return false };
    let splits = |node| {
        let stage = |node: &&Node| {
            matches!(node.configuration().stage, Stage::SplitEntering(_) | Stage::SplitLeaving(_))
        };
        world.server(node).and_then(Server::node).filter(stage)
    };
    match &message.body {
        Body::AppendAccepted { matched, .. } => {
            splits(message.to).is_some_and(|leader| *matched > leader.commit())
        }
        Body::Append { entries, .. } => !entries.is_empty() && splits(message.from).is_some(),
        _ => false,
    }
}

fn pace_of(flight: &Flight) -> f64 {
    match &flight.cargo {
        Cargo::Message(message) => match &message.body {
            Body::RequestVote { .. }
            | Body::PreVoteGranted
            | Body::VoteGranted
            | Body::VoteRefused { .. }
            | Body::TimeoutNow => VOTES,
            Body::AppendAccepted { .. } => QUIET,
            body if body.is_heartbeat() => QUIET,
            _ => ENTRIES,
        },
        _ => ENTRIES,
    }
}

#[cfg(test)]
mod tests {
    use recraft_protocol::machine::Operation;
    use recraft_protocol::types::ClientId;
    use recraft_sim::command::Command;
    use recraft_sim::presets::Preset;

    use super::*;

    #[test]
    fn playback_slows_down_for_votes_and_entries() {
        let mut paces = Vec::new();
        for us in (0..2_000_000).step_by(5_000) {
            let pace = pace(&Preset::Five.run(7).play(us));
            if paces.last() != Some(&pace) {
                paces.push(pace);
            }
        }
        assert_eq!(
            paces[..4],
            [QUIET, VOTES, ENTRIES, QUIET],
            "an election, and the first entry of the leader"
        );
    }

    #[test]
    fn messages_to_a_node_that_is_down_do_not_slow_playback_down() {
        let mut world = Preset::Three.run(7).play(1_000_000);
        let is_follower = |server: &&Server| server.node().is_some_and(|node| !node.is_leader());
        let node = world.servers().find(is_follower).unwrap().id();
        world.command(Command::Crash { node }).unwrap();
        let operation = Operation::Put { key: "a".into(), value: "1".into() };
        world.command(Command::Request { client: ClientId(1), operation }).unwrap();
        world.run_until(1_500_000);
        let entries =
            |flight: &Flight| matches!(&flight.cargo, Cargo::Message(it) if !it.body.is_heartbeat());
        let mut sent = false;
        for _ in 0..400 {
            world.run_until(world.now_us() + 1_000);
            sent |= world.flights().any(entries);
            assert_eq!(pace(&world), QUIET);
        }
        assert!(sent, "the leader still sends the entry to the node that is down");
    }
}
