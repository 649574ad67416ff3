use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::{Observation, StepDown};
use recraft_protocol::types::NodeSet;
use recraft_sim::command::{Command, CommandError};
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::stage::{SECOND, cluster, leader, n, order, put, settle, step_until, was_observed};

#[test]
fn a_leader_is_elected_within_one_second() {
    for seed in 0..50 {
        let mut world = World::new(Setup::one_cluster(5, seed));
        step_until(&mut world, SECOND, |observation| matches!(observation, Observation::BecameLeader { .. }));
        settle(&mut world, SECOND);
    }
}

#[test]
fn a_cluster_without_faults_keeps_its_leader() {
    for size in [1, 3, 5, 9] {
        for seed in 0..5 {
            let mut world = World::new(Setup::one_cluster(size, seed));
            world.run_until(2 * SECOND);
            let elections = world.statistics().elections;
            world.run_until(60 * SECOND);
            assert_eq!(world.statistics().elections, elections, "{size} nodes, seed {seed}");
            settle(&mut world, SECOND);
        }
    }
}

#[test]
fn a_new_leader_is_elected_when_the_old_one_crashes() {
    let mut world = cluster(5, 0, 1);
    let first = leader(&world, 1);
    order(&mut world, Command::Crash { node: first });
    world.run_until(world.now_us() + 2 * SECOND);
    assert_ne!(leader(&world, 1), first);
    assert!(world.server(first).is_some_and(|server| server.node().is_none()));
    order(&mut world, Command::Restart { node: first });
    settle(&mut world, SECOND);
}

#[test]
fn an_election_without_a_majority_fails() {
    let mut world = cluster(5, 0, 2);
    let first = leader(&world, 1);
    let others: Vec<_> = (1..=5).map(n).filter(|&node| node != first).collect();
    for node in [first, others[0], others[1]] {
        order(&mut world, Command::Crash { node });
    }
    world.run_until(world.now_us() + 5 * SECOND);
    for &node in &others[2..] {
        let node = world.server(node).and_then(|server| server.node()).expect("it is up");
        assert!(!node.is_leader() && node.at().term > 3, "{}", node.at());
    }
}

#[test]
fn an_isolated_leader_cannot_commit_and_later_steps_down() {
    let mut world = cluster(5, 0, 3);
    let old = leader(&world, 1);
    let commit = world.server(old).unwrap().node().unwrap().commit();
    order(&mut world, Command::Partition { groups: vec![[old].into_iter().collect()] });
    crate::stage::ask(&mut world, 1, put("a", "1"));
    world.run_until(world.now_us() + 3 * SECOND);
    assert_eq!(world.server(old).unwrap().node().unwrap().commit(), commit);
    assert_eq!(world.servers().filter(|server| server.node().is_some_and(Node::is_leader)).count(), 2);
    assert!(world.client(recraft_protocol::types::ClientId(1)).is_some_and(|client| client.answered == 1));
    order(&mut world, Command::Heal);
    settle(&mut world, 2 * SECOND);
    let stepped_down = |observation: &Observation| {
        matches!(observation, Observation::SteppedDown { reason: StepDown::HigherTerm { .. }, .. })
    };
    assert!(was_observed(&world, stepped_down));
}

#[test]
fn a_follower_that_times_out_starts_an_election() {
    let mut world = cluster(3, 0, 4);
    let follower = (1..=3).map(n).find(|&node| node != leader(&world, 1)).unwrap();
    order(&mut world, Command::Timeout { node: follower });
    let role = world.server(follower).unwrap().node().unwrap().role();
    assert!(matches!(role, Role::Candidate { .. }), "{role:?}");
    world.run_until(world.now_us() + SECOND / 10);
    settle(&mut world, 2 * SECOND);
    assert_eq!(leader(&world, 1), follower);
}

#[test]
fn a_vote_survives_a_crash() {
    let mut world = World::new(Setup::one_cluster(3, 5));
    let voter = step_until(&mut world, SECOND, |what| matches!(what, Observation::VoteGranted { .. }));
    let vote = world.server(voter).unwrap().durable().voted_for;
    order(&mut world, Command::Crash { node: voter });
    assert_eq!(world.server(voter).unwrap().durable().voted_for, vote);
    order(&mut world, Command::Restart { node: voter });
    assert_eq!(world.server(voter).unwrap().node().unwrap().voted_for(), vote);
    settle(&mut world, 3 * SECOND);
}

#[test]
fn a_refused_command_does_not_change_the_world() {
    let mut world = cluster(3, 0, 6);
    let (hash, seq) = (world.full_hash(), world.last_seq());
    assert_eq!(world.command(Command::Crash { node: n(9) }), Err(CommandError::UnknownNode(n(9))));
    assert_eq!(world.command(Command::Restart { node: n(1) }), Err(CommandError::NodeUp(n(1))));
    assert_eq!(world.command(Command::AddSpare { node: n(1) }), Err(CommandError::NodeExists(n(1))));
    let groups = vec![NodeSet::from([1, 7])];
    assert_eq!(world.command(Command::Partition { groups }), Err(CommandError::UnknownNode(n(7))));
    assert_eq!((world.full_hash(), world.last_seq()), (hash, seq + 4));
}
