//! The statuses of clusters, which the stage shows with their titles.

use recraft_explain::doing::{Doing, Joint};
use recraft_explain::facts::Facts;
use recraft_protocol::config::Stage;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;

use crate::run::{Run, leader, split_into_thirds, three_clusters};

/// What c2, c3 and c4 do.
fn texts(run: &Run) -> [String; 3] {
    let facts = Facts::of(&run.world);
    [2, 3, 4].map(|id| Doing::of(&facts, ClusterId(id)).texts().remove(0))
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
fn a_cluster_answers_only_with_a_leader_that_has_a_quorum() {
    let mut run = three_clusters();
    assert_eq!(texts(&run), ["answers clients"; 3]);
    run.command(Command::Crash { node: leader(&run.world, 2).unwrap() });
    assert_eq!(texts(&run), ["has no leader", "answers clients", "answers clients"]);
    let last = leader(&run.world, 3).unwrap();
    for node in [4, 5, 6].map(NodeId).into_iter().filter(|node| *node != last) {
        run.command(Command::Crash { node });
    }
    assert_eq!(texts(&run), ["has no leader", "clients wait", "answers clients"]);
}

#[test]
fn a_prepared_cluster_waits_for_its_coordinator_even_if_that_has_crashed() {
    let mut run = three_clusters();
    run.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    run.until(|world| matches!(world.cluster(ClusterId(3)).unwrap().stage(), Stage::MergePrepared(_)));
    run.command(Command::Crash { node: leader(&run.world, 2).unwrap() });
    assert_eq!(texts(&run), ["has no leader", "is promising", "answers clients"]);
    run.run_ms(60);
    assert_eq!(texts(&run), ["has no leader", "has promised, waits for c2", "answers clients"]);
}

#[test]
fn a_cluster_does_not_wait_for_a_coordinator_that_waits_for_its_vote() {
    let mut run = three_clusters();
    run.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    run.until(|world| matches!(world.cluster(ClusterId(3)).unwrap().stage(), Stage::MergePrepared(_)));
    assert_eq!(texts(&run), ["has promised", "is promising", "answers clients"]);
}
