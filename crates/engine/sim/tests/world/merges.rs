//! Tests of merges in which the coordinator or other nodes fail at any point.

use recraft_protocol::config::{Outcome, Stage};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{NodeSet, TxId};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use crate::stage::{
    SECOND, ask, c, crash_at_every_step, leader, n, order, put, settle, step_until, two_clusters,
    was_observed,
};

fn merge(members: Option<NodeSet>) -> Command {
    Command::Merge { coordinator: c(1), others: vec![c(2)], members }
}

fn all_nodes() -> NodeSet {
    NodeSet::from([1, 2, 3, 4, 5, 6])
}

fn with_data(seed: u64) -> World {
    let mut world = two_clusters(seed);
    ask(&mut world, 1, put("apple", "red"));
    ask(&mut world, 2, put("plum", "blue"));
    settle(&mut world, 2 * SECOND);
    world
}

fn assert_merged(world: &World, members: &NodeSet) {
    let views = world.clusters();
    let seen: Vec<_> = views.iter().map(|view| (view.cluster, view.epoch, view.nodes.clone())).collect();
    assert_eq!(seen, [(c(3), 1, members.clone())]);
    for node in members.iter() {
        let node = world.server(node).and_then(|server| server.node()).expect("it is up");
        let data: Vec<_> = node.machine().data.iter().map(|(key, value)| format!("{key}={value}")).collect();
        assert_eq!(data, ["apple=red", "plum=blue"], "{}", node.id());
    }
}

fn assert_not_merged(world: &World) {
    assert_eq!(world.clusters().iter().map(|view| view.cluster).collect::<Vec<_>>(), [c(1), c(2)]);
}

#[test]
fn a_merge_combines_nodes_keys_and_data() {
    let mut world = with_data(1);
    order(&mut world, merge(None));
    settle(&mut world, 5 * SECOND);
    assert_merged(&world, &all_nodes());
}

#[test]
fn a_merge_completes_or_aborts_after_a_coordinator_crash() {
    crash_at_every_step(
        || with_data(2),
        |world| order(world, merge(None)),
        |world| world.cluster(c(1)).or_else(|| world.cluster(c(3))).and_then(|view| view.leader),
        |world| world.cluster(c(3)).is_some_and(|view| view.leader.is_some()) && world.clusters().len() == 1,
        |world| {
            if world.clusters().len() == 1 {
                assert_merged(world, &all_nodes());
            } else {
                assert_not_merged(world);
            }
        },
    );
}

#[test]
fn a_merge_completes_or_aborts_after_a_participant_crash() {
    crash_at_every_step(
        || with_data(3),
        |world| order(world, merge(None)),
        |world| world.cluster(c(2)).or_else(|| world.cluster(c(3))).and_then(|view| view.leader),
        |world| world.cluster(c(3)).is_some_and(|view| view.leader.is_some()) && world.clusters().len() == 1,
        |world| {
            if world.clusters().len() == 1 {
                assert_merged(world, &all_nodes());
            } else {
                assert_not_merged(world);
            }
        },
    );
}

#[test]
fn nodes_left_out_of_a_merge_become_spare() {
    let mut world = with_data(4);
    let members = NodeSet::from([1, 2, 5]);
    order(&mut world, merge(Some(members.clone())));
    settle(&mut world, 5 * SECOND);
    assert_merged(&world, &members);
    assert!([3, 4, 6].iter().all(|&id| world.server(n(id)).is_some_and(|server| server.durable().spare)));
}

#[test]
fn a_prepared_participant_serves_clients_without_the_coordinator() {
    let mut world = with_data(5);
    order(&mut world, merge(None));
    step_until(&mut world, SECOND, |what| matches!(what, Observation::MergeVotedYes { .. }));
    order(&mut world, Command::Partition { groups: vec![NodeSet::from([4, 5, 6])] });
    world.run_until(world.now_us() + 3 * SECOND);
    let waiting = world.cluster(c(2)).expect("it is there");
    assert!(matches!(waiting.stage(), Stage::MergePrepared(_)), "{:?}", waiting.stage());
    ask(&mut world, 2, put("quince", "yellow"));
    world.run_until(world.now_us() + SECOND);
    assert!(world.clients().all(|client| client.outstanding.is_none()));
    order(&mut world, Command::Heal);
    settle(&mut world, 5 * SECOND);
    assert_eq!(world.clusters().len(), 1);
}

#[test]
fn a_merge_with_an_unreachable_cluster_can_be_cancelled() {
    let mut world = with_data(6);
    order(&mut world, Command::Partition { groups: vec![NodeSet::from([4, 5, 6])] });
    order(&mut world, merge(None));
    world.run_until(world.now_us() + SECOND);
    order(&mut world, Command::CancelMerge { cluster: c(1), txid: TxId(1) });
    world.run_until(world.now_us() + SECOND);
    assert_eq!(world.cluster(c(1)).map(|view| view.configuration.stage), Some(Stage::Stable));
    order(&mut world, Command::Heal);
    settle(&mut world, 5 * SECOND);
    assert_not_merged(&world);
    assert_eq!(world.statistics().merges_aborted, 1);
}

#[test]
fn two_opposite_merge_requests_do_not_block_each_other() {
    let mut world = with_data(7);
    order(&mut world, merge(None));
    order(&mut world, Command::Merge { coordinator: c(2), others: vec![c(1)], members: None });
    settle(&mut world, 10 * SECOND);
    let aborted =
        |what: &Observation| matches!(what, Observation::MergeDecided { outcome: Outcome::Aborted(_), .. });
    assert!(was_observed(&world, aborted));
}

#[test]
fn a_lagging_node_catches_up_through_a_split_and_a_merge() {
    let mut world = crate::stage::cluster(6, 0, 8);
    let lagging = (1..=3).map(n).find(|&node| node != leader(&world, 1)).expect("a follower");
    order(&mut world, Command::Crash { node: lagging });
    let into = vec![crate::stage::part([1, 2, 3], "", "m"), crate::stage::part([4, 5, 6], "m", "")];
    order(&mut world, Command::Split { cluster: c(1), into });
    world.run_until(world.now_us() + 3 * SECOND);
    order(&mut world, Command::Merge { coordinator: c(2), others: vec![c(3)], members: None });
    world.run_until(world.now_us() + 3 * SECOND);
    assert!(world.cluster(c(4)).is_some_and(|view| view.leader.is_some()));
    order(&mut world, Command::Restart { node: lagging });
    settle(&mut world, 5 * SECOND);
    assert_eq!(world.cluster(c(4)).map(|view| view.nodes), Some(all_nodes()));
    assert_eq!(world.statistics().laggards_caught_up, 2);
}
