//! Compares what the lab says about committing with what the cluster then does.

use recraft_explain::diagnosis::Diagnosis;
use recraft_explain::facts::Facts;
use recraft_explain::now::Now;
use recraft_protocol::config::Stage;
use recraft_protocol::machine::Operation;
use recraft_protocol::node::Node;
use recraft_protocol::settings::{MembershipScheme, Reads};
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;
use recraft_sim::server::Server;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::run::{Run, leader};

const C1: ClusterId = ClusterId(1);

fn can_commit(world: &World) -> bool {
    Facts::of(world).cluster_can_commit(C1)
}

fn is_stuck(world: &World) -> bool {
    Diagnosis::of(world).is_stuck(C1)
}

/// Leaves time for an election. Then gives writes to each node that believes that it leads.
fn a_write_commits(run: &mut Run) -> bool {
    run.run_ms(1_500);
    let answers = |world: &World| world.clients().map(|client| client.answered).sum::<u64>();
    let before = answers(&run.world);
    for _ in 0..25 {
        let nodes = run.world.servers().filter_map(Server::node);
        let leaders: NodeSet = nodes.filter(|node| node.is_leader()).map(Node::id).collect();
        for node in leaders.iter() {
            let client = ClientId(run.world.clients().count() as u32 + 1);
            let operation = Operation::Put { key: "x".into(), value: "1".into() };
            run.command(Command::RequestAt { client, node, operation });
        }
        run.run_ms(400);
        if answers(&run.world) > before {
            return true;
        }
    }
    false
}

/// A cluster with a leader. Its size and its extensions depend on chance, and some are in the joint phase.
fn random_cluster(rng: &mut Rng) -> Run {
    let size = rng.between(3, 5) as u32;
    let mut setup = Setup::one_cluster(size, rng.next_u64());
    let extensions = &mut setup.settings.extensions;
    extensions.pre_vote = rng.percent(25);
    extensions.check_quorum = rng.percent(15);
    if rng.percent(15) {
        extensions.reads = Reads::Lease;
    }
    let is_joint = rng.percent(25);
    let add = NodeSet::from([size + 1, size + 2]);
    if is_joint {
        extensions.membership = MembershipScheme::Joint;
        setup.spares = add.clone();
    }
    let mut run = Run::of(setup);
    run.until(|world| leader(world, 1).is_some());
    run.run_ms(200);
    if is_joint {
        run.command(Command::ChangeMembers { cluster: C1, add, remove: NodeSet::new() });
        let is_in_joint_phase =
            |server: &&Server| matches!(server.node_or_disk().configuration().stage, Stage::Joint { .. });
        run.until(|world| world.servers().filter(is_in_joint_phase).count() > 1);
    }
    run
}

/// Cuts single directions of links, most of all those that lead to the leader. Now and then, a node crashes or is paused.
fn disturb(run: &mut Run, rng: &mut Rng) {
    let nodes: Vec<NodeId> = run.world.everyone().iter().collect();
    let leader = leader(&run.world, 1);
    let percent = rng.between(0, 35);
    for &from in &nodes {
        for &to in nodes.iter().filter(|&&to| to != from) {
            if rng.percent(if Some(to) == leader { 65 } else { percent }) {
                run.command(Command::CutLink { from, to });
            }
        }
    }
    for &node in &nodes {
        if rng.percent(5) {
            run.command(Command::Crash { node });
        } else if rng.percent(8) {
            run.command(Command::Pause { node });
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_cluster_can_commit_exactly_if_a_write_then_commits() {
    let (mut working, mut blocked, mut stuck) = (0, 0, 0);
    let mut wrong = Vec::new();
    for seed in 0..600 {
        let mut rng = Rng::new(seed);
        let mut run = random_cluster(&mut rng);
        disturb(&mut run, &mut rng);
        // The condition takes logs and configurations as they are, so entries that are on their way must arrive first. After
        // the shorter time, no election timer has run out yet.
        run.run_ms(if seed % 2 == 0 { 90 } else { 700 });
        let (says, headline) = (can_commit(&run.world), Now::of(&run.world).what);
        assert_eq!(is_stuck(&run.world), !says, "seed {seed}: {headline}");
        let could_elect = Facts::of(&run.world).can_elect(C1, None);
        if a_write_commits(&mut run) != says {
            wrong.push(format!("seed {seed}: {says}, {headline}"));
        }
        match (says, could_elect) {
            (true, _) => working += 1,
            (false, true) => blocked += 1,
            (false, false) => stuck += 1,
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(working > 100 && blocked > 100 && stuck > 100, "{working}, {blocked}, {stuck}");
}

#[test]
fn a_paused_node_takes_part_in_nothing() {
    let mut run = Run::with_leader(3);
    run.run_ms(100);
    let first = leader(&run.world, 1).unwrap();
    run.command(Command::Pause { node: first });
    assert!(!run.world.can_commit(first) && can_commit(&run.world));
    assert_eq!(Now::of(&run.world).what, format!("{first}, the leader, is paused"));
    run.command(Command::Resume { node: first });
    let others = run.world.everyone().without(&NodeSet::from_iter([first]));
    others.iter().for_each(|node| run.command(Command::Pause { node }));
    assert!(!run.world.can_commit(first) && !can_commit(&run.world));
    assert!(Now::of(&run.world).why.ends_with("n2 and n3 are paused. Resume n2."));
}

#[test]
fn holding_everything_does_not_stop_a_cluster() {
    let mut run = Run::with_leader(3);
    run.command(Command::Hold);
    assert!(can_commit(&run.world));
}
