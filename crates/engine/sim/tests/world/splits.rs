use recraft_protocol::config::ConfigEntry;
use recraft_protocol::observation::{Crossing, Observation};
use recraft_protocol::types::NodeSet;
use recraft_sim::command::{Command, CommandError};
use recraft_sim::world::World;

use crate::stage::{
    SECOND, ask, c, cluster, crash_at_every_step, crash_with_its_messages, leader, n, order, part, put,
    settle, step_until, was_observed,
};

fn split_in_two() -> Command {
    Command::Split { cluster: c(1), into: vec![part([1, 2, 3], "", "m"), part([4, 5, 6], "m", "")] }
}

fn assert_split(world: &World) {
    let views = world.clusters();
    let seen: Vec<_> = views.iter().map(|view| (view.cluster, view.epoch, view.nodes.clone())).collect();
    assert_eq!(seen, [(c(2), 1, NodeSet::from([1, 2, 3])), (c(3), 1, NodeSet::from([4, 5, 6]))]);
}

#[test]
fn each_cluster_serves_its_own_keys_after_a_split() {
    let mut world = cluster(6, 0, 1);
    ask(&mut world, 1, put("apple", "red"));
    ask(&mut world, 2, put("plum", "blue"));
    world.run_until(world.now_us() + SECOND);
    order(&mut world, split_in_two());
    settle(&mut world, 5 * SECOND);
    assert_split(&world);
    ask(&mut world, 1, put("banana", "yellow"));
    ask(&mut world, 2, put("quince", "yellow"));
    settle(&mut world, 3 * SECOND);
    let keys = |id: u32| {
        let node = world.server(n(id)).and_then(|server| server.node()).expect("it is up");
        node.machine().data.keys().map(ToString::to_string).collect::<Vec<_>>()
    };
    assert_eq!(
        (keys(1), keys(6)),
        (vec!["apple".into(), "banana".into()], vec!["plum".into(), "quince".to_owned()])
    );
}

#[test]
fn a_split_completes_or_is_undone_after_a_leader_crash() {
    let has_begun = |world: &World| world.lineage().iter().count() > 1;
    crash_at_every_step(
        || cluster(6, 0, 2),
        |world| order(world, split_in_two()),
        |world| world.clusters().iter().find_map(|view| view.leader),
        |world| world.clusters().len() == 2 && world.clusters().iter().all(|view| view.leader.is_some()),
        |world| {
            if has_begun(world) {
                assert_split(world);
            } else {
                assert_eq!(world.clusters().len(), 1);
            }
        },
    );
}

#[test]
fn a_split_completes_if_the_leader_crashes_after_c_joint_commits() {
    let mut world = cluster(6, 0, 3);
    order(&mut world, split_in_two());
    let committed = |what: &Observation| {
        matches!(what, Observation::ConfigurationCommitted { entry: ConfigEntry::SplitJoint(_), .. })
    };
    let first = step_until(&mut world, SECOND, committed);
    crash_with_its_messages(&mut world, first);
    world.run_until(world.now_us() + 3 * SECOND);
    assert!(world.lineage().has_ended(c(1)), "the next leader has finished it");
    order(&mut world, Command::Restart { node: first });
    settle(&mut world, 5 * SECOND);
    assert_split(&world);
}

#[test]
fn the_subcluster_without_the_old_leader_tolerates_a_crash() {
    let mut world = cluster(6, 0, 4);
    let crashed = if leader(&world, 1).0 <= 3 { n(6) } else { n(3) };
    order(&mut world, Command::Crash { node: crashed });
    order(&mut world, split_in_two());
    world.run_until(world.now_us() + 3 * SECOND);
    assert!(world.clusters().iter().filter(|view| !view.ended).all(|view| view.leader.is_some()));
    order(&mut world, Command::Restart { node: crashed });
    settle(&mut world, 5 * SECOND);
    assert_split(&world);
    assert!(was_observed(&world, |what| matches!(
        what,
        Observation::EpochEntered { how: Crossing::Pulled(_), .. }
    )));
}

#[test]
fn an_isolated_subcluster_completes_the_split_after_healing() {
    let mut world = cluster(6, 0, 5);
    let isolated: NodeSet = if leader(&world, 1).0 <= 3 { [5, 6].into() } else { [2, 3].into() };
    order(&mut world, Command::Partition { groups: vec![isolated] });
    order(&mut world, split_in_two());
    world.run_until(world.now_us() + 2 * SECOND);
    // The subcluster of the leader has entered the next epoch. The other one cannot elect a leader before its
    // majority is back.
    assert!(world.lineage().has_ended(c(1)));
    order(&mut world, Command::Heal);
    settle(&mut world, 5 * SECOND);
    assert_split(&world);
}

#[test]
fn requests_take_effect_once_during_a_split_under_load() {
    let mut world = cluster(6, 0, 6);
    order(&mut world, Command::Load { clients: 6, pause_us: 5_000 });
    world.run_until(world.now_us() + SECOND);
    order(&mut world, split_in_two());
    world.run_until(world.now_us() + 3 * SECOND);
    order(&mut world, Command::Load { clients: 0, pause_us: 5_000 });
    settle(&mut world, 5 * SECOND);
    assert_split(&world);
    assert!(world.statistics().client_answers > 200);
}

#[test]
fn an_ended_cluster_cannot_be_split_again() {
    let mut world = cluster(6, 0, 7);
    order(&mut world, split_in_two());
    settle(&mut world, 5 * SECOND);
    assert_eq!(world.command(split_in_two()), Err(CommandError::UnknownCluster(c(1))));
}
