//! Functions for all tests: they create worlds, send commands and wait for results.

use recraft_history::settled::{lost_or_doubled, why_unsettled};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::machine::Operation;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::event::What;
use recraft_sim::setup::{ClusterSetup, Setup};
use recraft_sim::world::World;

pub(crate) const SECOND: u64 = 1_000_000;

pub(crate) fn n(id: u32) -> NodeId {
    NodeId(id)
}

pub(crate) fn c(id: u32) -> ClusterId {
    ClusterId(id)
}

pub(crate) fn ranges(start: &str, end: &str) -> KeyRanges {
    KeyRanges::of([KeyRange::new(start, end)])
}

pub(crate) fn part(members: impl Into<NodeSet>, start: &str, end: &str) -> Part {
    Part { members: members.into(), ranges: ranges(start, end) }
}

pub(crate) fn put(key: &str, value: &str) -> Operation {
    Operation::Put { key: key.into(), value: value.into() }
}

/// A cluster with `size` nodes and a leader, and some spare nodes.
pub(crate) fn cluster(size: u32, spares: u32, seed: u64) -> World {
    let setup =
        Setup { spares: (size + 1..=size + spares).map(NodeId).collect(), ..Setup::one_cluster(size, seed) };
    with_leaders(setup)
}

/// Two clusters with leaders. c1 has n1 to n3 and the keys before *m*. c2 has n4 to n6 and the other keys.
pub(crate) fn two_clusters(seed: u64) -> World {
    let cluster = |id, members, ranges| ClusterSetup { cluster: c(id), members, ranges };
    let clusters = vec![
        cluster(1, NodeSet::from([1, 2, 3]), ranges("", "m")),
        cluster(2, NodeSet::from([4, 5, 6]), ranges("m", "")),
    ];
    with_leaders(Setup { clusters, ..Setup::one_cluster(1, seed) })
}

fn with_leaders(setup: Setup) -> World {
    let mut world = World::new(setup);
    world.run_until(SECOND);
    settle(&mut world, 10 * SECOND);
    world
}

/// Carries out a command, which must succeed.
pub(crate) fn order(world: &mut World, command: Command) {
    let text = format!("{command:?}");
    if let Err(error) = world.command(command) {
        panic!("{text}: {error:?}");
    }
}

pub(crate) fn ask(world: &mut World, client: u32, operation: Operation) {
    order(world, Command::Request { client: ClientId(client), operation });
}

pub(crate) fn leader(world: &World, cluster: u32) -> NodeId {
    world.cluster(c(cluster)).and_then(|view| view.leader).expect("the cluster has a leader")
}

/// Runs until the world has settled, for at most `within_us` microseconds. Nothing may be violated or lost.
pub(crate) fn settle(world: &mut World, within_us: u64) {
    let until_us = world.now_us() + within_us;
    while let Some(what) = why_unsettled(world) {
        assert!(world.now_us() < until_us, "{what}");
        world.run_until(world.now_us() + 50_000);
    }
    assert_no_violations(world);
    assert_eq!(lost_or_doubled(world), None);
}

pub(crate) fn assert_no_violations(world: &World) {
    assert_eq!(world.checks().violations().next(), None);
}

/// Runs until a node reports an observation of this kind, and returns the node.
pub(crate) fn step_until(world: &mut World, within_us: u64, kind: impl Fn(&Observation) -> bool) -> NodeId {
    let until_us = world.now_us() + within_us;
    let mut seen = world.last_seq();
    while world.now_us() < until_us {
        assert!(world.step(), "the world stands still");
        for event in world.events_since(seen) {
            if let What::Observed { node, observation } = &event.what
                && kind(observation)
            {
                return *node;
            }
        }
        seen = world.last_seq();
    }
    panic!("it did not happen within {within_us} µs");
}

/// Whether a node has reported an observation of this kind.
pub(crate) fn was_observed(world: &World, kind: impl Fn(&Observation) -> bool) -> bool {
    world.events().any(|event| matches!(&event.what, What::Observed { observation, .. } if kind(observation)))
}

/// Crashes a node, and drops the messages that it has sent at this moment.
pub(crate) fn crash_with_its_messages(world: &mut World, node: NodeId) {
    let now_us = world.now_us();
    let sent = |flight: &&recraft_sim::flight::Flight| {
        flight.from == recraft_sim::flight::Endpoint::Node(node) && flight.sent_us == now_us
    };
    let flights: Vec<_> = world.flights().filter(sent).map(|flight| flight.id).collect();
    for flight in flights {
        order(world, Command::Drop { flight });
    }
    order(world, Command::Crash { node });
}

/// Plays the same scenario many times. Each time, the node `target` crashes one step later and restarts after
/// two seconds. Each run must settle, and then `check` must succeed. The test ends when the scenario is
/// complete before the crash.
pub(crate) fn crash_at_every_step(
    start: impl Fn() -> World,
    act: impl Fn(&mut World),
    target: impl Fn(&World) -> Option<NodeId>,
    is_complete: impl Fn(&World) -> bool,
    check: impl Fn(&World),
) {
    for steps in 0..2_000 {
        let mut world = start();
        act(&mut world);
        for _ in 0..steps {
            world.step();
        }
        if is_complete(&world) {
            assert!(steps > 10, "a story of {steps} steps");
            return;
        }
        if let Some(node) = target(&world) {
            crash_with_its_messages(&mut world, node);
            world.run_until(world.now_us() + 2 * SECOND);
            order(&mut world, Command::Restart { node });
        }
        settle(&mut world, 20 * SECOND);
        check(&world);
    }
    panic!("the story never ends");
}
