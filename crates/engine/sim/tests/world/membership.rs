use recraft_protocol::config::{ConfigEntry, MembershipStep};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::command::{Command, CommandError};
use recraft_sim::world::World;

use crate::stage::{
    SECOND, c, cluster, crash_at_every_step, leader, n, order, settle, step_until, two_clusters,
};

fn change(add: impl Into<NodeSet>, remove: impl Into<NodeSet>) -> Command {
    Command::ChangeMembers { cluster: c(1), add: add.into(), remove: remove.into() }
}

fn members(world: &World) -> NodeSet {
    world.cluster(c(1)).map_or_default(|view| view.nodes)
}

#[test]
fn growing_from_two_nodes_to_five_takes_two_entries() {
    let mut world = cluster(2, 3, 1);
    order(&mut world, change([3, 4, 5], []));
    let step = |wanted: MembershipStep| {
        move |what: &Observation| {
            let Observation::ConfigurationCommitted { entry: ConfigEntry::Membership { step, .. }, .. } =
                what
            else {
                return false;
            };
            *step == wanted
        }
    };
    step_until(&mut world, SECOND, step(MembershipStep::AddAndResize));
    step_until(&mut world, SECOND, step(MembershipStep::ResizeQuorum));
    settle(&mut world, SECOND);
    assert_eq!(members(&world), NodeSet::from([1, 2, 3, 4, 5]));
    assert_eq!(world.statistics().membership_changes_completed, 1);
}

#[test]
fn several_members_can_be_replaced_in_one_change() {
    let mut world = cluster(5, 2, 2);
    let leader = leader(&world, 1);
    let leaving: NodeSet = (1..=5).map(n).filter(|&node| node != leader).take(2).collect();
    order(&mut world, change([6, 7], leaving.clone()));
    settle(&mut world, 5 * SECOND);
    let all: NodeSet = (1..=7).map(n).collect();
    assert_eq!(members(&world), all.without(&leaving));
}

#[test]
fn a_leader_can_be_removed() {
    let mut world = cluster(5, 0, 3);
    let first = leader(&world, 1);
    order(&mut world, change([], [first.0]));
    settle(&mut world, 5 * SECOND);
    assert!(world.server(first).is_some_and(|server| server.durable().spare));
    assert_ne!(leader(&world, 1), first);
}

#[test]
fn a_crashed_node_learns_of_its_removal_after_a_restart() {
    let mut world = cluster(5, 0, 4);
    let crashed = (1..=5).map(n).find(|&node| node != leader(&world, 1)).unwrap();
    order(&mut world, Command::Crash { node: crashed });
    order(&mut world, change([], [crashed.0]));
    world.run_until(world.now_us() + 2 * SECOND);
    order(&mut world, Command::Restart { node: crashed });
    settle(&mut world, 3 * SECOND);
    assert!(world.server(crashed).is_some_and(|server| server.durable().spare));
}

#[test]
fn a_membership_change_completes_or_is_undone_after_a_crash() {
    crash_at_every_step(
        || cluster(3, 2, 5),
        |world| order(world, change([4, 5], [1])),
        |world| world.cluster(c(1)).and_then(|view| view.leader),
        |world| {
            members(world) == NodeSet::from([2, 3, 4, 5])
                && world.server(n(1)).is_some_and(|one| one.durable().spare)
        },
        |world| {
            let now = members(world);
            assert!(now == NodeSet::from([2, 3, 4, 5]) || now == NodeSet::from([1, 2, 3]), "{now}");
        },
    );
}

#[test]
fn a_node_of_another_cluster_cannot_be_added() {
    let mut world = two_clusters(6);
    assert_eq!(world.command(change([4], [])), Err(CommandError::InOtherCluster(n(4))));
    order(&mut world, Command::AddSpare { node: n(7) });
    order(&mut world, change([7], []));
    let second_change =
        Command::ChangeMembers { cluster: c(2), add: NodeSet::from([7]), remove: NodeSet::new() };
    assert_eq!(world.command(second_change), Err(CommandError::InOtherCluster(n(7))));
    settle(&mut world, 3 * SECOND);
    assert_eq!(members(&world), NodeSet::from([1, 2, 3, 7]));
}

fn with_learners(mut world: World) -> World {
    let mut settings = *world.settings();
    settings.extensions.learners = true;
    order(&mut world, Command::SetSettings { settings });
    world
}

fn change_learners(add: impl Into<NodeSet>, remove: impl Into<NodeSet>) -> Command {
    Command::ChangeLearners { cluster: c(1), add: add.into(), remove: remove.into() }
}

fn configuration(world: &World) -> (NodeSet, NodeSet) {
    let config = world.cluster(c(1)).expect("it is there").configuration;
    (config.members, config.learners)
}

#[test]
fn a_node_can_change_between_learner_and_member() {
    let mut world = with_learners(cluster(3, 1, 7));
    order(&mut world, change_learners([4], []));
    settle(&mut world, SECOND);
    assert_eq!(configuration(&world), (NodeSet::from([1, 2, 3]), NodeSet::from([4])));
    order(&mut world, change([4], []));
    settle(&mut world, SECOND);
    assert_eq!(configuration(&world), (NodeSet::from([1, 2, 3, 4]), NodeSet::new()));
    order(&mut world, change([], [4]));
    step_until(&mut world, SECOND, |what| matches!(what, Observation::ConfigurationCommitted { .. }));
    order(&mut world, change_learners([4], []));
    settle(&mut world, SECOND);
    assert_eq!(configuration(&world), (NodeSet::from([1, 2, 3]), NodeSet::from([4])));
}

/// Crashes a follower, removes it from its cluster, and returns it.
fn remove_crashed_follower(world: &mut World) -> NodeId {
    let crashed = (1..=3).map(n).find(|&node| node != leader(world, 1)).expect("there are three");
    order(world, Command::Crash { node: crashed });
    order(world, change([], [crashed.0]));
    world.run_until(world.now_us() + SECOND);
    crashed
}

#[test]
fn a_node_removed_during_a_crash_can_be_added_again() {
    for seed in 0..20 {
        let mut world = two_clusters(seed);
        let crashed = remove_crashed_follower(&mut world);
        order(&mut world, change([crashed.0], []));
        world.run_until(world.now_us() + SECOND);
        order(&mut world, Command::Restart { node: crashed });
        settle(&mut world, 5 * SECOND);
        assert_eq!(members(&world), NodeSet::from([1, 2, 3]));
    }
}

#[test]
fn a_node_removed_during_a_crash_can_join_another_cluster() {
    for seed in 0..20 {
        let mut world = two_clusters(seed);
        let crashed = remove_crashed_follower(&mut world);
        let add = NodeSet::from([crashed.0]);
        order(&mut world, Command::ChangeMembers { cluster: c(2), add, remove: NodeSet::new() });
        world.run_until(world.now_us() + SECOND);
        order(&mut world, Command::Restart { node: crashed });
        settle(&mut world, 5 * SECOND);
        assert_eq!(world.server(crashed).and_then(|server| server.node_or_disk().cluster()), Some(c(2)));
    }
}
