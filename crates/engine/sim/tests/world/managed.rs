//! Tests of the baseline: a manager stops plain Raft clusters to split and merge them, and there are faults
//! during its work.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeSet};
use recraft_sim::baseline::{Order, Step};
use recraft_sim::command::{Command, CommandError};
use recraft_sim::event::What;
use recraft_sim::flight::{Cargo, Endpoint, FlightId};
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::World;

use crate::stage::{
    SECOND, ask, assert_no_violations, c, cluster, leader, n, order, part, put, ranges, settle, two_clusters,
};

fn managed_split() -> Command {
    Command::ManagedSplit { cluster: c(1), into: vec![part([1, 2, 3], "", "m"), part([4, 5, 6], "m", "")] }
}

fn managed_merge(members: Option<NodeSet>) -> Command {
    Command::ManagedMerge { clusters: vec![c(1), c(2)], members }
}

fn manager_did(world: &World, step: impl Fn(&Step) -> bool) -> bool {
    world.events().any(|event| matches!(&event.what, What::Managed { step: one } if step(one)))
}

fn get(world: &mut World, key: &str) -> Option<String> {
    ask(world, 50, Operation::Get { key: key.into() });
    settle(world, 5 * SECOND);
    let answer = world.events().rev().find_map(|event| match &event.what {
        What::ClientAnswered { client: ClientId(50), result, .. } => Some(result.clone()),
        _ => None,
    });
    match answer {
        Some(recraft_protocol::io::ClientResult::Applied {
            response: recraft_protocol::machine::Response::Value(value),
            ..
        }) => value.map(|value| value.to_string()),
        other => panic!("{other:?}"),
    }
}

/// The manager's orders to a node that are on their way.
fn orders_to(world: &World, node: u32) -> Vec<(FlightId, Order)> {
    let order = |flight: &recraft_sim::flight::Flight| match &flight.cargo {
        Cargo::Order(_, order) if flight.to == Endpoint::Node(n(node)) => {
            Some((flight.id, (**order).clone()))
        }
        _ => None,
    };
    world.flights().filter_map(order).collect()
}

#[test]
fn a_managed_split_keeps_all_data_and_sessions() {
    let mut world = cluster(6, 0, 1);
    ask(&mut world, 1, put("apple", "red"));
    ask(&mut world, 2, put("plum", "blue"));
    world.run_until(world.now_us() + SECOND);
    order(&mut world, Command::Load { clients: 8, pause_us: 15_000 });
    world.run_until(world.now_us() + SECOND);
    order(&mut world, managed_split());
    world.run_until(world.now_us() + 3 * SECOND);
    order(&mut world, Command::Load { clients: 0, pause_us: 15_000 });
    settle(&mut world, 10 * SECOND);
    let seen: Vec<_> =
        world.clusters().iter().map(|view| (view.cluster, view.epoch, view.nodes.clone())).collect();
    assert_eq!(seen, [(c(2), 1, NodeSet::from([1, 2, 3])), (c(3), 1, NodeSet::from([4, 5, 6]))]);
    assert_eq!(get(&mut world, "apple").as_deref(), Some("red"));
    assert_eq!(get(&mut world, "plum").as_deref(), Some("blue"));
    // All nodes already had their data, so the manager did not send any.
    assert!(manager_did(&world, |step| matches!(step, Step::Published { .. })));
    assert_eq!(world.lineage().get(c(3)).map(|record| record.ranges.clone()), Some(ranges("m", "")));
}

#[test]
fn a_managed_merge_combines_data_and_makes_other_nodes_spare() {
    let mut world = two_clusters(3);
    ask(&mut world, 1, put("apple", "red"));
    ask(&mut world, 2, put("plum", "blue"));
    settle(&mut world, 3 * SECOND);
    order(&mut world, managed_merge(Some(NodeSet::from([1, 2, 4]))));
    settle(&mut world, 10 * SECOND);
    assert_eq!(world.clusters().len(), 1);
    let view = world.cluster(c(3)).expect("it has come to be");
    assert_eq!((view.nodes, view.epoch), (NodeSet::from([1, 2, 4]), 1));
    assert!(
        world.servers().filter(|server| server.durable().spare).map(|server| server.id().0).eq([3, 5, 6])
    );
    assert_eq!(get(&mut world, "apple").as_deref(), Some("red"));
    assert_eq!(get(&mut world, "plum").as_deref(), Some("blue"));
    // The spare nodes can join other clusters, and know that the old clusters have ended.
    let add = Command::ChangeMembers { cluster: c(3), add: NodeSet::from([6]), remove: NodeSet::new() };
    order(&mut world, add);
    settle(&mut world, 5 * SECOND);
    assert!(world.cluster(c(3)).is_some_and(|view| view.nodes.contains(n(6))));
}

#[test]
fn a_restarted_manager_completes_its_merge() {
    let mut finished = false;
    for steps in (0..400).step_by(3) {
        let mut world = two_clusters(9);
        ask(&mut world, 1, put("apple", "red"));
        order(&mut world, managed_merge(None));
        for _ in 0..steps {
            world.step();
        }
        finished = world.manager().unfinished().is_none();
        if finished {
            break;
        }
        order(&mut world, Command::CrashManager);
        world.run_until(world.now_us() + 2 * SECOND);
        assert_no_violations(&world);
        order(&mut world, Command::RestartManager);
        settle(&mut world, 10 * SECOND);
        assert_eq!(world.clusters().iter().map(|view| view.cluster).collect::<Vec<_>>(), [c(3)]);
    }
    assert!(finished, "the merge never ends");
}

/// n3 never started in c2. When c2 is split, the first job leaves n3 to the second one. It once woke up every
/// microsecond, because its order to n3 was overdue for ever.
#[test]
fn the_manager_sleeps_while_it_waits_for_nodes_that_are_down() {
    let mut world = cluster(6, 0, 1);
    for node in [3, 6] {
        order(&mut world, Command::Crash { node: n(node) });
    }
    order(&mut world, managed_split());
    world.run_until(world.now_us() + 3 * SECOND);
    let into = vec![part([1, 2], "", "h"), part([3], "h", "m")];
    order(&mut world, Command::ManagedSplit { cluster: c(2), into });
    let before = world.statistics().events;
    world.run_until(world.now_us() + 10 * SECOND);
    let events = world.statistics().events - before;
    assert!(events < 10_000, "{events} events in ten seconds");
    for node in [3, 6] {
        order(&mut world, Command::Restart { node: n(node) });
    }
    settle(&mut world, 10 * SECOND);
    assert_eq!(world.clusters().len(), 3);
}

#[test]
fn stopped_nodes_stay_stopped_while_the_manager_is_down() {
    let mut world = cluster(6, 0, 4);
    order(&mut world, managed_split());
    while world.everyone().iter().filter(|&node| world.manager().has_stopped(node)).count() < 6 {
        assert!(world.step());
    }
    order(&mut world, Command::CrashManager);
    assert_eq!(world.command(Command::Restart { node: n(2) }), Err(CommandError::NodeStopped(n(2))));
    ask(&mut world, 1, put("apple", "red"));
    world.run_until(world.now_us() + 5 * SECOND);
    assert!(world.client(ClientId(1)).is_some_and(|client| client.outstanding.is_some()));
    assert!(world.servers().all(|server| !server.is_up()));
    assert_eq!(world.command(Command::CrashManager), Err(CommandError::ManagerDown));
    order(&mut world, Command::RestartManager);
    settle(&mut world, 5 * SECOND);
    assert_eq!(get(&mut world, "apple").as_deref(), Some("red"));
}

#[test]
fn a_managed_split_keeps_a_write_committed_by_a_crashed_leader() {
    let mut world = cluster(3, 0, 6);
    let crashed = leader(&world, 1);
    ask(&mut world, 1, put("apple", "red"));
    while world.client(ClientId(1)).is_some_and(|client| client.answered == 0) {
        assert!(world.step());
    }
    let nodes_with_the_write = |world: &World| {
        let up = world.servers().filter_map(|server| server.node());
        up.filter(|node| node.id() != crashed && node.machine().data.contains_key("apple")).count()
    };
    order(&mut world, Command::Crash { node: crashed });
    assert_eq!(
        nodes_with_the_write(&world),
        0,
        "the others have the entry, but do not know yet that it is committed"
    );
    let others: Vec<_> = world.everyone().iter().filter(|&node| node != crashed).collect();
    let into = vec![
        part([others[0]].into_iter().collect::<NodeSet>(), "", "m"),
        part([others[1], crashed].into_iter().collect::<NodeSet>(), "m", ""),
    ];
    order(&mut world, Command::ManagedSplit { cluster: c(1), into });
    world.run_until(world.now_us() + 5 * SECOND);
    assert!(manager_did(&world, |step| matches!(step, Step::Ended { .. })), "two of three are a quorum");
    order(&mut world, Command::Restart { node: crashed });
    settle(&mut world, 10 * SECOND);
    assert_eq!(get(&mut world, "apple").as_deref(), Some("red"));
}

#[test]
fn a_leader_that_misses_the_stop_order_cannot_commit() {
    let mut world = cluster(5, 0, 8);
    let old_leader = leader(&world, 1);
    let rest: NodeSet = world.everyone().iter().filter(|&node| node != old_leader).collect();
    let two: NodeSet = rest.iter().take(2).collect();
    let into = vec![part(two.clone(), "", "m"), part(world.everyone().without(&two), "m", "")];
    order(&mut world, Command::ManagedSplit { cluster: c(1), into });
    for (flight, manager_order) in orders_to(&world, old_leader.0) {
        assert_eq!(manager_order, Order::Stop);
        order(&mut world, Command::Delay { flight, by_us: 60 * SECOND });
    }
    order(&mut world, Command::Load { clients: 6, pause_us: 10_000 });
    let mut ended = false;
    while !ended {
        assert!(world.step() && world.now_us() < 20 * SECOND);
        // The repeated orders of the manager are lost too.
        for (flight, _) in orders_to(&world, old_leader.0) {
            let _ = world.command(Command::Drop { flight });
        }
        ended = manager_did(&world, |step| matches!(step, Step::Ended { .. }));
    }
    assert!(
        world.server(old_leader).is_some_and(recraft_sim::server::Server::is_up),
        "it has never been told"
    );
    world.run_until(world.now_us() + 3 * SECOND);
    order(&mut world, Command::Load { clients: 0, pause_us: 10_000 });
    settle(&mut world, 10 * SECOND);
    assert_eq!(world.clusters().iter().map(|view| view.cluster).collect::<Vec<_>>(), [c(2), c(3)]);
}

#[test]
fn a_managed_split_is_discarded_during_a_membership_change() {
    let mut world = cluster(4, 1, 5);
    order(
        &mut world,
        Command::ManagedSplit { cluster: c(1), into: vec![part([1, 2], "", "m"), part([3, 4], "m", "")] },
    );
    let add = Command::ChangeMembers { cluster: c(1), add: NodeSet::from([5]), remove: NodeSet::new() };
    order(&mut world, add);
    settle(&mut world, 10 * SECOND);
    assert!(manager_did(&world, |step| matches!(step, Step::GaveUp { .. })));
    // The membership change may be lost, because perhaps no quorum had received it before the pause.
    assert_eq!(world.lineage().live().map(|record| record.cluster).collect::<Vec<_>>(), [c(1)]);
    ask(&mut world, 1, put("apple", "red"));
    settle(&mut world, 5 * SECOND);
    assert_eq!(get(&mut world, "apple").as_deref(), Some("red"));
}

#[test]
fn a_managed_merge_takes_longer_with_low_bandwidth() {
    let took = |bytes_per_second| {
        let mut world = two_clusters(2);
        for key in ["apple", "plum"] {
            ask(&mut world, if key == "plum" { 2 } else { 1 }, put(key, &"x".repeat(50_000)));
        }
        settle(&mut world, 3 * SECOND);
        let network = NetworkSetup { bytes_per_second, ..world.network() };
        order(&mut world, Command::SetNetwork { network });
        let began_us = world.now_us();
        order(&mut world, managed_merge(None));
        settle(&mut world, 20 * SECOND);
        world.now_us() - began_us
    };
    let (fast, slow) = (took(None), took(Some(50_000)));
    // The data is sent to the manager and then to the nodes. Each transfer takes one second.
    assert!((fast + 1_900_000..fast + 2_500_000).contains(&slow), "{fast} and {slow}");
}

#[test]
fn a_refused_manager_command_does_not_change_the_world() {
    let mut world = cluster(6, 1, 1);
    let before = world.full_hash();
    let mut refused = |command: Command, error: CommandError| {
        assert_eq!(world.command(command), Err(error));
        assert_eq!(world.full_hash(), before);
    };
    let split = |into| Command::ManagedSplit { cluster: c(1), into };
    refused(split(vec![part([1, 2, 3, 4, 5, 6], "", "")]), CommandError::BadParts(c(1)));
    refused(split(vec![part([1, 2, 3], "", "m"), part([4, 5], "m", "")]), CommandError::BadParts(c(1)));
    refused(split(vec![part([1, 2, 3], "", "m"), part([4, 5, 6, 7], "m", "")]), CommandError::BadParts(c(1)));
    refused(split(vec![part([1, 2, 3], "", "n"), part([4, 5, 6], "m", "")]), CommandError::BadParts(c(1)));
    refused(split(vec![part([1, 2, 3], "", "m"), part([3, 4, 5, 6], "m", "")]), CommandError::BadParts(c(1)));
    refused(managed_merge(None), CommandError::UnknownCluster(c(2)));
    let same = Command::ManagedMerge { clusters: vec![c(1), c(1)], members: None };
    refused(same, CommandError::BadParts(c(1)));
    refused(Command::RestartManager, CommandError::ManagerUp);
    order(&mut world, managed_split());
    assert_eq!(world.command(managed_split()), Err(CommandError::ClusterBusy(c(1))));
}
