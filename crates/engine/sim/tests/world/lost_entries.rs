//! Tests of a disk that loses its last entries.

use std::collections::BTreeSet;

use recraft_checks::Contradiction;
use recraft_history::settled::why_unsettled;
use recraft_protocol::config::Stage;
use recraft_protocol::io::Timer;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{Index, NodeId, NodeSet};
use recraft_search::explore::Campaign;
use recraft_sim::command::{Command, CommandError};
use recraft_sim::flight::{Endpoint, FlightId};
use recraft_sim::rng::Rng;
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::stage::{
    SECOND, ask, assert_no_violations, c, cluster, leader, n, order, part, put, settle, step_until,
    two_clusters,
};

fn lose(node: NodeId, count: Index) -> Command {
    Command::LoseEntries { node, count }
}

fn followers(world: &World) -> [NodeId; 2] {
    let others: Vec<NodeId> = (1..=3).map(n).filter(|&node| node != leader(world, 1)).collect();
    [others[0], others[1]]
}

fn last(world: &World, node: NodeId) -> Index {
    world.server(node).unwrap().durable().log.last().index
}

/// Three nodes that all have a no-op entry and three writes.
fn with_writes() -> World {
    let mut world = cluster(3, 1, 1);
    for value in ["1", "2", "3"] {
        ask(&mut world, 1, put("x", value));
        settle(&mut world, SECOND);
    }
    world
}

#[test]
fn only_the_entries_are_lost_and_the_leader_sends_them_again() {
    let mut world = with_writes();
    let [node, _] = followers(&world);
    let mut expected = world.server(node).unwrap().durable().clone();
    expected.log.truncate(3);
    order(&mut world, lose(node, 2));
    let server = world.server(node).unwrap();
    assert_eq!((server.is_up(), server.durable()), (false, &expected));
    let deletion = world.checks().deletions()[0];
    assert_eq!((deletion.node, deletion.first, deletion.last), (node, 3, 4));
    order(&mut world, Command::Restart { node });
    settle(&mut world, SECOND);
    assert_eq!(last(&world, node), 4);
}

#[test]
fn a_follower_gets_a_snapshot_if_the_leader_has_compacted_the_lost_entries() {
    let mut world = with_writes();
    let [node, _] = followers(&world);
    let compact = Command::Compact { node: leader(&world, 1), up_to: None };
    order(&mut world, compact);
    order(&mut world, lose(node, 2));
    order(&mut world, Command::Restart { node });
    settle(&mut world, 2 * SECOND);
    assert_eq!(world.snapshots_received(node), 1);
}

#[test]
fn a_refusal_says_how_many_entries_can_be_lost_and_does_not_crash_the_node() {
    let mut world = with_writes();
    let [node, _] = followers(&world);
    order(&mut world, Command::Compact { node, up_to: Some(3) });
    let before = world.full_hash();
    for count in [0, 2, Index::MAX] {
        assert_eq!(world.command(lose(node, count)), Err(CommandError::CannotLoseEntries { node, most: 1 }));
    }
    assert_eq!(world.command(lose(n(4), 1)), Err(CommandError::NodeSpare(n(4))));
    assert_eq!(world.command(lose(n(9), 1)), Err(CommandError::UnknownNode(n(9))));
    assert_eq!(world.full_hash(), before);
}

#[test]
fn the_first_entry_of_a_merged_cluster_cannot_be_lost() {
    let mut world = two_clusters(1);
    order(&mut world, Command::Merge { coordinator: c(1), others: vec![c(2)], members: None });
    let node = step_until(&mut world, 5 * SECOND, |it| matches!(it, Observation::EpochEntered { .. }));
    assert_eq!(world.server(node).unwrap().durable().log.iter().len(), 1);
    assert_eq!(world.command(lose(node, 1)), Err(CommandError::CannotLoseEntries { node, most: 0 }));
}

#[test]
fn a_configuration_is_lost_with_its_entry() {
    let mut world = cluster(4, 0, 1);
    let node = leader(&world, 1);
    order(
        &mut world,
        Command::Split { cluster: c(1), into: vec![part([1, 2], "", "m"), part([3, 4], "m", "")] },
    );
    let stage = |world: &World| world.server(node).unwrap().node_or_disk().configuration().stage.clone();
    assert!(matches!(stage(&world), Stage::SplitEntering(_)));
    order(&mut world, lose(node, 1));
    assert_eq!(stage(&world), Stage::Stable);
}

/// In a held world, the leader sends its entries up to an index to a follower. Returns the answer, which is held.
fn replicate(world: &mut World, node: NodeId, up_to: Index) -> FlightId {
    let heartbeat = Command::FireTimer { node: leader(world, 1), timer: Timer::Heartbeat };
    order(world, heartbeat);
    let flight = world.flights().rfind(|flight| flight.to == Endpoint::Node(node)).unwrap().id;
    order(world, Command::Deliver { flight, up_to: Some(up_to) });
    world.run_until(world.now_us() + SECOND);
    assert_eq!(last(world, node), up_to);
    world.flights().rfind(|flight| flight.from == Endpoint::Node(node)).unwrap().id
}

/// One follower is down. The other one has two new entries, and has acknowledged only the first of them. It loses `count`
/// entries before the leader gets this answer.
fn with_an_answer_on_its_way(count: Index) -> (World, NodeId) {
    let mut world = with_writes();
    let [node, other] = followers(&world);
    order(&mut world, Command::Crash { node: other });
    order(&mut world, Command::Hold);
    ask(&mut world, 1, put("x", "4"));
    ask(&mut world, 2, put("y", "4"));
    world.run_until(world.now_us() + SECOND);
    let answer = replicate(&mut world, node, 5);
    replicate(&mut world, node, 6);
    order(&mut world, lose(node, count));
    assert_eq!(world.checks().ever_committed(c(1)), 4);
    order(&mut world, Command::Arrive { flight: answer });
    world.run_until(world.now_us() + 1);
    assert_eq!(world.checks().ever_committed(c(1)), 5);
    (world, node)
}

#[test]
fn the_entries_that_a_node_has_kept_count_for_a_quorum_while_it_is_down() {
    assert_no_violations(&with_an_answer_on_its_way(1).0);
}

#[test]
fn a_commit_that_counts_a_lost_entry_is_a_violation_that_names_the_disk() {
    let (world, node) = with_an_answer_on_its_way(2);
    let violation = world.checks().first_violation().unwrap();
    let Contradiction::NoQuorum { lost_by, .. } = &*violation.what else { panic!("{violation:?}") };
    assert_eq!(*lost_by, NodeSet::from_iter([node]));
}

/// Plays a random run of the explorer again. Between its commands, nodes lose entries and restart. Returns the world after
/// it had time to recover, and the stages of the configurations that these nodes had.
fn with_random_losses(run: &Run, mut rng: Rng) -> (World, Vec<&'static str>) {
    let mut world = World::new(run.setup.clone());
    let mut stages = Vec::new();
    for timed in &run.commands {
        if rng.below(4) == 0 {
            world.run_until(rng.between(world.now_us(), timed.at_us));
            let servers: Vec<&Server> = world.servers().collect();
            let server = servers[rng.below(servers.len() as u64) as usize];
            let node = server.id();
            let was_up = server.is_up();
            let stage = server.node_or_disk().configuration().stage.name();
            if world.command(lose(node, rng.between(1, 4))).is_ok() {
                stages.push(stage);
                if was_up {
                    order(&mut world, Command::Restart { node });
                }
            }
        }
        world.run_until(timed.at_us);
        let _ = world.command(timed.command.clone());
    }
    let until_us = world.now_us() + 60 * SECOND;
    while world.now_us() < until_us
        && world.checks().first_violation().is_none()
        && why_unsettled(&world).is_some()
    {
        world.run_until(world.now_us() + SECOND / 4);
    }
    (world, stages)
}

/// Whether a node has lost a committed configuration. It may then wait for ever for nodes that have left.
fn has_lost_a_configuration(world: &World) -> bool {
    let checks = world.checks();
    checks.deletions().iter().any(|deletion| {
        let ids = (deletion.first..=deletion.last)
            .filter_map(|index| checks.committed_entry(deletion.cluster, index));
        ids.filter_map(|id| checks.entry(deletion.cluster, id)).any(|entry| entry.config().is_some())
    })
}

#[test]
#[ignore = "slow"]
fn random_runs_with_lost_entries_recover_or_show_their_harm() {
    let campaign = Campaign::new(96, 120);
    let mut stages = BTreeSet::new();
    let mut recovered = 0;
    let mut harmed = 0;
    for nth in 0..campaign.runs {
        let (world, stages_of_run) = with_random_losses(&campaign.explore(nth).run, Rng::new(nth));
        stages.extend(stages_of_run);
        if let Some(violation) = world.checks().first_violation() {
            harmed += 1;
            if let Contradiction::NoQuorum { lost_by, .. } = &*violation.what {
                assert!(!lost_by.is_empty(), "run {nth}: {violation:?}");
            }
        } else if let Some(what) = why_unsettled(&world) {
            assert!(has_lost_a_configuration(&world), "run {nth}: {what}");
        } else {
            recovered += 1;
        }
    }
    assert!(recovered > 40 && harmed > 20, "{recovered} have recovered, and {harmed} show harm");
    for stage in ["changing", "split-entering", "split-leaving", "merge-prepared", "merge-leaving"] {
        assert!(stages.contains(stage), "{stage} is not in {stages:?}");
    }
}
