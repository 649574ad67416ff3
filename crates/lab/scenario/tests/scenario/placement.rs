//! Clients that are placed beside a node, and what the lab says about them.

use recraft_explain::now::Now;
use recraft_scenario::{parse, play};
use recraft_sim::world::World;

/// Plays lines that must all succeed, after n1 has become the leader of five nodes.
fn world(lines: &str) -> World {
    let text = format!("recraft scenario 1\nnodes 5\nn1 times out\nuntil everything is settled\n{lines}");
    let report = play(&parse(&text).unwrap());
    assert_eq!(report.told.iter().find_map(|told| told.failure()), None);
    report.world
}

const WAITS_ON_SMALL_SIDE: &str = "place k1 beside n5\npartition n4 n5\nk1 puts x = 1\nafter 5s\nexpect k1 waits and key x is absent in c1\n";

#[test]
fn a_placed_client_waits_until_the_network_heals_or_it_is_moved() {
    for way_out in ["heal", "place k1 beside the leader of c1", "place k1 anywhere"] {
        world(&format!("{WAITS_ON_SMALL_SIDE}{way_out}\nuntil k1 is answered\nexpect key x = 1 in c1"));
    }
}

#[test]
fn other_clients_still_talk_across_the_cut() {
    world(&format!("{WAITS_ON_SMALL_SIDE}k2 puts y = 1 at n5\nuntil k2 is answered within 1s"));
}

#[test]
fn a_client_keeps_running_and_keeps_the_links_of_a_node_that_crashes() {
    world(
        "place k1 beside n5\ncrash n5\nk1 puts x = 1\nuntil k1 is answered\ncut off n5\nk1 puts x = 2\nafter 3s\nexpect k1 waits",
    );
}

#[test]
fn each_direction_of_a_link_counts() {
    let ask = "k1 puts x = 1 at n1\nafter 100ms\nexpect k1 waits";
    world(&format!("place k1 beside n5\ncut n5 -> n1\n{ask} and key x is absent in c1"));
    world(&format!("place k1 beside n5\ncut n1 -> n5\n{ask} and key x = 1 in c1"));
}

#[test]
fn a_placed_client_has_the_latency_of_its_node() {
    let slow = "set link n1 <-> n5 latency 100ms\nk1 gets x at n1\nafter 190ms";
    world(&format!("{slow}\nexpect k1 is answered"));
    world(&format!("place k1 beside n5\n{slow}\nexpect k1 waits"));
}

#[test]
fn a_move_stops_a_request_that_has_not_passed_the_cut() {
    world("partition n4 n5\nk1 puts x = 1 at n1\nplace k1 beside n5\nafter 1s\nexpect key x is absent in c1");
}

#[test]
fn a_client_that_is_cut_off_does_not_make_others_forget_the_leader() {
    let mut lines = format!("k2 gets y\nuntil k2 is answered\n{WAITS_ON_SMALL_SIDE}");
    lines += &"k2 gets y\nexpect k2 sends request to n1\nafter 450ms\n".repeat(10);
    world(&lines);
}

#[test]
fn the_placement_of_the_load_holds_for_clients_that_start_later() {
    let world = world("place the load beside n5\npartition n4 n5\nload 3 clients, pausing 10ms\nafter 3s");
    assert_eq!(world.statistics().client_answers, 0);
    assert_eq!(Now::of(&world).what, "The load is cut off from the leader n1");
}

#[test]
fn the_headline_says_why_the_write_waits_and_what_helps() {
    let now = Now::of(&world(WAITS_ON_SMALL_SIDE));
    assert_eq!(now.what, "Client k1 is cut off from the leader n1");
    assert_eq!(
        now.why,
        "k1 is beside n5, and reaches only what n5 reaches. Heal the network, or move k1 beside n1."
    );
}

#[test]
fn the_headline_says_if_only_the_responses_are_lost() {
    for ms in [10, 30, 60, 100, 2_000, 3_000] {
        let lines =
            format!("set pre-vote on\nplace k1 beside n4\ncut n1 -> n4\nk1 puts x = 1 at n1\nafter {ms}ms");
        let now = Now::of(&world(&lines));
        assert!(now.why.contains("Requests still arrive"), "{ms} ms: {now:?}");
    }
}

#[test]
fn advice_for_a_stuck_cluster_also_frees_its_waiting_clients() {
    let stuck = "partition n4 n5\ncrash n2 n4 n5\nk1 puts x = 1\nafter 2s";
    assert!(Now::of(&world(stuck)).why.ends_with("Restart n2."), "{:?}", Now::of(&world(stuck)));
    let now = Now::of(&world(&format!("place k1 beside n5\n{stuck}")));
    assert!(now.why.to_lowercase().contains("heal the network"), "{now:?}");
}

#[test]
fn a_placement_is_part_of_the_state_and_needs_an_existing_node() {
    let [here, there] = ["n2", "n3"].map(|node| world(&format!("place k1 beside {node}")).state_hash());
    assert_ne!(here, there);
    let report = play(&parse("recraft scenario 1\nnodes 3\nplace k1 beside n9").unwrap());
    assert!(report.told.iter().find_map(|told| told.failure()).unwrap().contains("there is no n9"));
}
