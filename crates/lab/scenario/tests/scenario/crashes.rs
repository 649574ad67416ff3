//! `c1 survives 1 crash`, also with cut links.

use recraft_explain::facts::Facts;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::rng::Rng;
use recraft_sim::world::World;

use crate::stories::{must_fail, must_pass};

fn settled(nodes: u32) -> String {
    format!("nodes {nodes}\nn1 times out\nuntil everything is settled\n")
}

#[test]
fn a_cluster_that_cannot_commit_survives_nothing() {
    for faults in ["cut n1 <-> n2 n3\ncut n2 <-> n3", "pause n1 n2 n3"] {
        let start = format!("{}{faults}\nexpect c1 cannot commit\n", settled(3));
        assert_eq!(
            must_fail(&format!("{start}expect c1 survives at least 0 crashes")),
            "c1 cannot commit any entry"
        );
    }
}

#[test]
fn the_only_node_that_reaches_a_quorum_must_not_crash() {
    let star = format!("{}cut n2 <-> n3\nexpect c1 survives 0 crashes\n", settled(3));
    let why = must_fail(&format!("{star}expect c1 survives 1 crash"));
    assert_eq!(why, "some links are cut, so c1 cannot commit without n1");
    must_pass(&format!("{}cut n2 <-> n3\nexpect c1 survives 2 crashes", settled(5)));
    must_pass(&format!("{}cut n2 <-> n3\nexpect c1 survives 12 crashes", settled(25)));
}

#[test]
fn a_paused_node_does_not_help() {
    must_pass(&format!("{}pause n2\nexpect c1 survives 1 crash", settled(5)));
}

#[test]
fn earlier_editions_keep_their_numbers() {
    must_pass(&format!("edition 4\n{}cut n2 <-> n3\npause n2\nexpect c1 survives 1 crash", settled(3)));
}

#[test]
fn too_many_different_cuts_give_no_number() {
    let cuts: Vec<String> = (1..25).map(|node| format!("cut n{node} -> n{}\n", node + 1)).collect();
    let why = must_fail(&format!("{}{}expect c1 survives at least 0 crashes", settled(25), cuts.concat()));
    assert!(why.contains("more than 4096 different combinations"), "{why}");
}

/// The fewest crashes after which c1 cannot commit. It really crashes each set of nodes.
fn fewest_fatal_crashes(world: &World, nodes: u32) -> usize {
    let is_fatal = |set: &u32| {
        let mut world = world.clone();
        for node in (1..=nodes).filter(|node| set & (1 << (node - 1)) != 0) {
            world.command(Command::Crash { node: NodeId(node) }).expect("it is up");
        }
        !Facts::of(&world).cluster_can_commit(ClusterId(1))
    };
    (0..1 << nodes).filter(is_fatal).map(u32::count_ones).min().expect("all nodes are enough") as usize
}

#[test]
fn the_number_is_that_of_real_crashes() {
    let mut rng = Rng::new(1);
    for nodes in [3, 4, 5, 6] {
        let start = must_pass(&format!("{}load 2 clients, pausing 10ms", settled(nodes))).world;
        for _ in 0..25 {
            let mut world = start.clone();
            for _ in 0..rng.between(1, nodes.into()) {
                let from = rng.between(1, nodes.into()) as u32;
                let to = (from + rng.below((nodes - 1).into()) as u32) % nodes + 1;
                let _ = world.command(Command::CutLink { from: NodeId(from), to: NodeId(to) });
            }
            if rng.percent(30) {
                world.command(Command::Pause { node: NodeId(nodes) }).expect("it is up");
            }
            world.run_until(world.now_us() + rng.below(400_000));
            let survived = Facts::of(&world).survival(ClusterId(1)).crashes();
            let cuts: Vec<_> = world.cut_links().collect();
            assert_eq!(
                survived,
                fewest_fatal_crashes(&world, nodes).checked_sub(1),
                "{nodes} nodes: {cuts:?}"
            );
        }
    }
}
