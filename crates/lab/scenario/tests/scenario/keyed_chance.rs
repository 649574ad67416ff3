//! With keyed chance, a small change of a run leaves the rest as it was.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scenario::{parse, play};
use recraft_sim::world::World;

const TWO_CLUSTERS: &str =
    "cluster c1 of n1 n2 n3 with keys up to n\ncluster c2 of n4 to n8 with keys from n";

fn end_of(text: &str) -> World {
    let report = play(&parse(&format!("recraft scenario 1\n{text}")).expect("it can be read"));
    assert!(report.passed(), "{text}: {:?}", report.told);
    report.world
}

fn winner(chance: &str, seed: u64, write: &str) -> NodeId {
    let world = end_of(&format!(
        "seed {seed}\n{chance}\n{TWO_CLUSTERS}\nat 1400ms\n{write}\nat 1500ms\ncrash the leader of c2\nat 3s"
    ));
    world.cluster(ClusterId(2)).and_then(|view| view.leader).expect("c2 has a leader")
}

/// For how many of 100 seeds this write changes the winner of the next election in c2.
fn changed_winners(chance: &str, write: &str) -> usize {
    let changed = (1..=100).filter(|&seed| winner(chance, seed, write) != winner(chance, seed, "")).count();
    println!("{write} with {chance}: {changed} of 100");
    changed
}

#[test]
fn a_write_changes_no_election_of_another_cluster() {
    assert_eq!(changed_winners("chance keyed", "k1 puts apple = red at n1"), 0);
    assert!(changed_winners("chance shared", "k1 puts apple = red at n1") > 50);
}

#[test]
fn a_write_changes_few_elections_of_its_own_cluster() {
    assert!(changed_winners("chance keyed", "k1 puts pear = green at the leader of c2") <= 10);
    assert!(changed_winners("chance shared", "k1 puts pear = green at the leader of c2") > 50);
}

#[test]
#[ignore = "slow"]
fn late_or_lost_heartbeats_cause_as_many_elections_as_with_shared_chance() {
    for setting in ["heartbeat 200ms", "loss 20%"] {
        let [shared, keyed] = ["shared", "keyed"].map(|chance| {
            let last_term = |seed| {
                let world = end_of(&format!("seed {seed}\nchance {chance}\nnodes 5\nset {setting}\nat 60s"));
                world.server(NodeId(1)).unwrap().node_or_disk().at().term
            };
            (1..=100).map(last_term).sum::<u32>()
        });
        println!("terms with {setting}: {shared} with shared chance, {keyed} with keyed chance");
        assert!(shared.abs_diff(keyed) < shared / 6, "{setting}: {shared} and {keyed}");
    }
}

const BAD_HARDWARE: &str = "set loss 10%, duplication 10%\nset disk 1ms to 9ms";

#[test]
fn faults_leave_another_cluster_alone_even_with_bad_links_and_slow_disks() {
    for seed in 1..=20 {
        let [calm, faulty] = ["", "k1 puts apple = red at n1\ncrash n2\nn3 times out"].map(|faults| {
            end_of(&format!("seed {seed}\nchance keyed\n{TWO_CLUSTERS}\n{BAD_HARDWARE}\nat 100ms\n{faults}\nat 1s\ncrash n4\nat 3s"))
        });
        for node in (5..=8).map(NodeId) {
            assert_eq!(calm.server(node).unwrap().node(), faulty.server(node).unwrap().node(), "seed {seed}");
        }
    }
}

#[test]
fn a_world_with_a_new_seed_has_another_future() {
    let world = end_of("chance keyed\nnodes 3\nat 1s");
    let [one, other] = [2, 3].map(|seed| {
        let mut world = world.clone().reseeded(seed);
        world.run_until(2_000_000);
        world.state_hash()
    });
    assert_ne!(one, other);
}

/// This run has each kind of draw. If its hash changes, saved runs end differently.
#[test]
fn the_keys_never_change() {
    let world = end_of(&format!(
        "edition 6\nchance keyed\n{TWO_CLUSTERS}\n{BAD_HARDWARE}\nload 3 clients, pausing 20ms\nat 2s\nmerge c1 with c2\nat 5s"
    ));
    assert_eq!(world.state_hash(), 17_319_636_693_758_649_756);
}
