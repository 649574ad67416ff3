//! The states of groups of nodes, which the stage shows above them.

use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_telling::doing::{Doing, Joint};
use recraft_telling::facts::Facts;

use crate::run::{Run, leader, split_into_thirds, three_clusters};

/// What three nodes do, in the cluster with this number.
fn texts(run: &Run, groups: [(u32, [u32; 3]); 3]) -> [String; 3] {
    let groups = groups.map(|(cluster, nodes)| (ClusterId(cluster), NodeSet::from(nodes)));
    let doing = Doing::of_all(&Facts::of(&run.world), &groups);
    [0, 1, 2].map(|place| doing[place].texts().into_iter().next().unwrap_or_default())
}

#[test]
fn each_subcluster_says_how_many_votes_a_new_leader_needs() {
    let mut run = Run::with_leader(9);
    run.run_ms(200);
    run.command(split_into_thirds());
    run.until(|world| matches!(world.cluster(ClusterId(1)).unwrap().stage(), Stage::SplitEntering(_)));
    let thirds = [(1, [1, 2, 3]), (1, [4, 5, 6]), (1, [7, 8, 9])];
    let facts = Facts::of(&run.world);
    let tallies = Joint::of(&facts, &facts.clusters[0]).expect("the joint phase").tallies;
    let needs: Vec<_> = tallies.into_iter().map(|tally| (tally.need, tally.of)).collect();
    assert_eq!(needs, thirds.map(|(_, nodes)| (2, NodeSet::from(nodes))));
}

#[test]
fn a_cluster_without_a_leader_elects_one_or_lets_its_clients_wait() {
    let mut run = three_clusters();
    let thirds = [(2, [1, 2, 3]), (3, [4, 5, 6]), (4, [7, 8, 9])];
    assert_eq!(texts(&run, thirds), ["answers clients"; 3]);
    run.command(Command::Crash { node: leader(&run.world, 2).unwrap() });
    assert_eq!(texts(&run, thirds), ["elects a leader", "answers clients", "answers clients"]);
    for node in [1, 2, 3].map(NodeId) {
        if run.world.server(node).unwrap().is_up() {
            run.command(Command::Crash { node });
        }
    }
    assert_eq!(texts(&run, thirds), ["clients wait", "answers clients", "answers clients"]);
}

#[test]
fn a_prepared_cluster_waits_for_its_coordinator_even_if_that_has_crashed() {
    let mut run = three_clusters();
    run.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    run.until(|world| matches!(world.cluster(ClusterId(3)).unwrap().stage(), Stage::MergePrepared(_)));
    run.command(Command::Crash { node: leader(&run.world, 2).unwrap() });
    let thirds = [(2, [1, 2, 3]), (3, [4, 5, 6]), (4, [7, 8, 9])];
    let expected = ["elects a leader", "answers clients, waits for c2", "answers clients"];
    assert_eq!(texts(&run, thirds), expected);
}

#[test]
fn a_cluster_does_not_wait_for_a_coordinator_that_waits_for_its_vote() {
    let mut run = three_clusters();
    run.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    run.until(|world| matches!(world.cluster(ClusterId(3)).unwrap().stage(), Stage::MergePrepared(_)));
    let thirds = [(2, [1, 2, 3]), (3, [4, 5, 6]), (4, [7, 8, 9])];
    assert_eq!(
        texts(&run, thirds),
        ["answers clients, asks to merge", "prepares its vote: yes", "answers clients"]
    );
}
