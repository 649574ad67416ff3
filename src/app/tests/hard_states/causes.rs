//! Which faults a card names as its causes, and which it leaves out.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_search::fault_map::Outcome;
use recraft_session::{Action, Selection};

use super::{FIVE, THREE, TWO_CLUSTERS, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::{LaneItem, Msg};

impl Lab {
    pub(super) fn causes(&self) -> Vec<String> {
        let ids = (0..).map(|index| format!("why-cause-{index}"));
        ids.take_while(|id| self.has(id)).map(|id| self.text(&id)).collect()
    }
}

#[test]
fn an_aborted_merge_has_no_downtime_and_a_write_waits_for_the_split_that_has_aborted_it() {
    let rest = "at 300ms merge c1 with c2\nat 320ms split c2 into n4 n5 with keys from m to t | n6 n7 with keys from t
        at 380ms k1 puts zebra = red";
    let mut lab = Lab::at_ms(&with_seed(&TWO_CLUSTERS.replace("n6 with", "n6 n7 with"), 26, rest), 1_600);
    lab.open_pin("merge");
    assert_eq!(lab.text("why-question"), "Why is the merge aborted?");
    assert!(!lab.has("why-downtime"));
    lab.open_pin("write");
    assert!(lab.causes()[0].starts_with("The split of c2 stops writes"));
}

#[test]
fn what_is_over_before_a_client_tries_again_is_no_cause_of_its_wait() {
    let rest = "set transfer on\nat 300ms transfer leadership of c1 to n2\nat 305ms crash n2\nat 320ms k1 puts apple = red";
    let mut lab = Lab::at_ms(&with_seed(THREE, 13, rest), 1_500);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n2 is down."]);
}

#[test]
fn a_manager_that_is_down_and_a_slow_voter_are_causes() {
    let rest = "at 300ms stop and merge c1 and c2\nat 340ms crash the manager\nat 400ms k1 puts apple = red
        at 1200ms restart the manager";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 7, rest), 2_400);
    lab.open_pin("write");
    assert!(lab.causes().contains(&"The manager is down.".into()), "{:?}", lab.causes());

    let rest = "at 250ms set n2 disk 200ms\nat 900ms pause n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 28, rest), 2_600);
    lab.open_item(LaneItem::Downtime(900_000));
    assert!(lab.causes().contains(&"n2 waits for a slow disk.".into()), "{:?}", lab.causes());
}

#[test]
fn stopped_nodes_refuse_a_request_and_are_no_cause_beside_a_quorum() {
    let rest = "at 300ms stop and merge c1 and c2\nat 305ms crash the manager\nat 400ms k1 puts a = 1
        at 1100ms restart the manager";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 123, rest), 2_400);
    lab.open_pin("write");
    assert!(
        lab.answer()[0]
            .ends_with("are stopped, and refuse the request. k1 itself pauses for 600 ms of this time."),
        "{:?}",
        lab.answer()
    );
    assert!(lab.causes().iter().all(|cause| !cause.contains("are down")), "{:?}", lab.causes());

    let rest = "at 300ms stop and merge c1 and c2\nat 400ms\nuntil the manager sends order to n6
        drop order from the manager to n6\nat 520ms crash the manager\nat 1100ms crash n5";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 5, rest), 2_500);
    lab.open_item(LaneItem::Downtime(1_100_000));
    assert_eq!(lab.causes(), ["n5, the leader, is down."]);
}

#[test]
fn what_begins_after_a_leader_has_appended_a_write_does_not_hold_it_up() {
    let transfer = "set transfer on\nat 280ms k2 puts b = 1\nat 340ms transfer leadership of c1 to n2";
    let recovery = "at 300ms crash n4 n5\nat 500ms k1 puts a = 1 at n1\nat 545ms force members of c1 to n4 n5
        restart n4 n5\nat 1800ms\nexpect violation committed-on-quorum";
    for scenario in [with_seed(THREE, 122, transfer), with_seed(FIVE, 105, recovery)] {
        let mut lab = Lab::at_ms(&scenario, 1_800);
        lab.open_pin("write");
        assert!(!lab.answer().is_empty() && lab.causes().is_empty(), "{:?}", lab.causes());
    }
}

#[test]
fn a_leader_that_is_cut_off_only_says_that_its_cluster_is_merging() {
    let rest = "at 300ms merge c1 with c2\nat 384ms cut off n1\nat 450ms k1 puts a = 1 at n2
        at 660ms try cancel merge tx1 of c1\nat 1300ms heal";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 107, rest), 2_200);
    lab.open_pin("write");
    assert!(
        lab.answer().iter().any(|line| line.starts_with("717 ms n1 replies that its cluster is merging.")),
        "{:?}",
        lab.answer()
    );
    assert!(lab.causes()[0].starts_with("A partition separates n1 from"), "{:?}", lab.causes());
}

#[test]
fn a_slow_disk_on_the_side_of_the_majority_and_a_slow_exchange_are_causes() {
    let rest = "at 250ms set n3 disk 250ms\nat 400ms partition n1 n2 | n3 n4 n5";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 104, rest), 2_600);
    lab.open_item(LaneItem::Downtime(400_000));
    assert!(lab.causes().contains(&"n3 waits for a slow disk.".into()), "{:?}", lab.causes());

    let start =
        TWO_CLUSTERS.replace("at 0ms", "data 60000 bytes\nset bandwidth 100000 bytes per second\nat 0ms");
    let mut lab = Lab::at_ms(&format!("{start}at 300ms merge c1 with c2"), 3_000);
    lab.open_pin("merge");
    assert!(lab.causes().iter().any(|cause| cause.contains("snapshot")), "{:?}", lab.causes());
}

#[test]
fn a_manager_whose_orders_are_on_their_way_is_no_cause() {
    let rest = "at 300ms stop and split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 380ms crash the manager\nat 400ms k1 puts apple = red";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 6"), 13, rest), 1_500);
    lab.open_pin("write");
    assert_eq!(
        lab.causes(),
        [
            "The manager has stopped nodes, and has not started all of them again.",
            "c2 has not had a leader yet."
        ]
    );
}

#[test]
fn a_change_that_a_forced_recovery_drops_names_it() {
    let rest = "at 250ms crash n4 n5\nat 300ms add n4 n5 to c1
        at 900ms crash n1 n2 n3\nforce members of c1 to n2 n3\nrestart n2 n3";
    let mut lab = Lab::at_ms(&with_seed(&THREE.replace("nodes 3", "nodes 3\nspares n4 n5"), 6, rest), 1_800);
    lab.open_pin("members");
    let recovery = "A forced recovery leaves only n2 and n3 in the cluster.";
    assert!(lab.causes().contains(&recovery.into()), "{:?}", lab.causes());
}

#[test]
fn a_downtime_that_begins_within_another_has_its_own_cause() {
    let mut lab = Lab::at_ms(&format!("{TWO_CLUSTERS}at 300ms crash n5 n6\nat 600ms crash n1"), 1_500);
    lab.open_item(LaneItem::Downtime(600_000));
    assert_eq!(lab.causes(), ["n1, the leader, is down."]);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.causes(), ["n5 and n6 are down."]);
}

#[test]
fn a_slow_link_that_deposes_a_leader_is_a_cause_of_the_next_election() {
    let rest = "at 250ms set link n1 <-> n2 latency 200ms to 220ms\nat 300ms crash n3\nat 1400ms restart n3";
    let mut lab = Lab::at_ms(&with_seed(THREE, 16, rest), 2_200);
    let election = lab.picture().steps().filter(|bar| bar.labels[0] == "Election").nth(1).unwrap().clone();
    lab.open_item(LaneItem::Step(election));
    assert!(
        lab.causes()[0].contains(" ms Messages on the link n1 ↔ n2 take 200–220 ms."),
        "{:?}",
        lab.causes()
    );
}

#[test]
fn a_slow_link_is_a_cause_only_if_it_has_let_a_timer_run_out() {
    let moved =
        "at 300ms set link n1 -> n2 latency 400ms to 500ms\nat 480ms set link n1 -> n2 like the others
        at 490ms set link n1 -> n3 latency 900ms to 1s\nat 500ms k1 puts a = 1 at n1";
    let to_voter =
        "at 200ms set link n1 -> n3 latency 10ms to 200ms\nat 500ms n2 times out\nat 520ms k1 puts a = 1";
    let told =
        "at 200ms set link n1 <-> n3 latency 100ms to 160ms\nat 600ms n3 times out\nat 620ms k1 puts a = 1";
    let healed = "at 200ms cut off n3\nat 250ms set link n1 -> n3 latency 120ms to 140ms\nat 900ms heal";
    for (seed, rest) in [(79, moved), (70, to_voter), (42, told), (144, healed)] {
        let mut lab = Lab::at_ms(&with_seed(THREE, seed, rest), 1_500);
        let downtimes = lab.session().lanes().now().tracks.downtimes(&(400_000..1_500_000));
        lab.open_item(LaneItem::Downtime(downtimes[0].time.start));
        assert!(!lab.causes().is_empty() && !lab.causes().concat().contains("n3 take"), "{:?}", lab.causes());
    }
}

#[test]
fn a_forced_recovery_is_a_cause_at_its_own_time() {
    let rest = "at 300ms partition n1 n2 n3 | n4 n5\nat 600ms crash n4\nforce members of c1 to n4\nrestart n4
        at 1300ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 81, rest), 1_200);
    lab.send(Msg::Act(Action::Select(Some(Selection::Node(NodeId(4))))));
    lab.send(Msg::ExplainCrown(NodeId(4)));
    lab.wait();
    assert_eq!(lab.text("why-cause-0"), "600 ms A forced recovery leaves only n4 in the cluster.");

    let rest = "at 1s crash n1 n2 n3\nforce members of c1 to n1 n2\nrestart n1 n2";
    let mut lab = Lab::at_ms(&with_seed(THREE, 71, rest), 2_000);
    lab.open_item(LaneItem::Downtime(1_000_000));
    assert_eq!(lab.causes()[0], "A forced recovery leaves only n1 and n2 in the cluster.");
}

#[test]
fn a_node_that_is_down_is_a_cause_if_the_quorum_without_it_is_slow() {
    let rest = "at 250ms set n3 disk 100ms\nat 310ms crash n2\nat 400ms k1 puts apple = red at n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 22, rest), 1_200);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n3 waits for a slow disk.", "n2 is down."]);

    let rest = "at 200ms set n2 disk 200ms\nset n3 disk 200ms\nset n4 disk 200ms\nat 300ms pause n5
        at 400ms k1 puts a = 1 at n1";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 66, rest), 1_200);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n2, n3 and n4 wait for slow disks."]);
}

#[test]
fn disks_that_are_lost_one_after_the_other_are_one_cause() {
    let rest = "at 700ms n1 loses its disk\nat 800ms n2 loses its disk\nat 900ms n3 loses its disk";
    let mut lab = Lab::at_ms(&with_seed(THREE, 175, rest), 1_500);
    lab.open_item(LaneItem::Downtime(700_000));
    let disks: Vec<String> = lab.causes().into_iter().filter(|cause| cause.contains("disks")).collect();
    // The third disk no longer changes the downtime.
    assert_eq!(disks, ["The disks of n1 and n2 have lost entries."]);
}

#[test]
fn a_downtime_that_goes_on_begins_with_the_cause_that_still_holds() {
    let rest = "at 300ms crash n2 n3\nat 600ms partition n1 | n2 | n3\nrestart n2 n3\nat 1500ms";
    let mut lab = Lab::at_ms(&with_seed(THREE, 1, rest), 1_500);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.text("why-cause-0"), "A partition separates these groups: {n1}, {n2} and {n3}.");
    assert_eq!(lab.text("why-cause-1"), "n2 and n3 are down.");
}

#[test]
fn nodes_that_are_down_are_a_cause_if_an_election_without_them_needs_a_slow_disk() {
    let rest = "at 300ms crash n1 n2\nset n4 disk 300ms";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 815, rest), 1_500);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.causes(), ["n4 waits for a slow disk.", "n1 and n2 are down."]);
}

#[test]
fn a_downtime_that_goes_on_begins_with_the_nodes_that_are_still_down() {
    let mut lab = Lab::at_ms(&with_seed(FIVE, 1, "at 300ms crash n2 n3 n4 n5\nat 600ms restart n2"), 1_500);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.causes(), ["n3, n4 and n5 are down."]);
}

#[test]
fn the_cut_links_of_a_successor_that_cannot_win_are_a_cause() {
    let rest = "set transfer on, check quorum on, pre-vote on\nat 500ms cut n3 -> n2 n4 n5
        at 510ms transfer leadership of c1 to n3\nat 520ms k1 puts a = 1 at n1\nat 1200ms heal";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 71, rest), 2_000);
    lab.open_item(LaneItem::Downtime(510_000));
    assert_eq!(lab.causes()[0], "The links n3 → n2, n3 → n4 and n3 → n5 are cut.");
}

#[test]
fn a_client_that_waits_for_a_paused_leader_does_not_wait_for_its_followers() {
    let rest =
        "at 500ms k1 puts a = 1 at n1\nuntil n1 sends append to n2\nuntil n2 has entry 2 of n1\npause n1
        crash n2 n3\nat 700ms resume n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 1, rest), 1_000);
    lab.open_pin("write");
    assert_eq!(lab.causes(), ["n1, the leader, is paused."]);
}

#[test]
fn a_slow_voter_is_a_cause_if_the_candidate_needs_it() {
    let rest = "at 500ms cut n1 <-> n4 n5\nset n2 disk 300ms\ncrash n3\nat 1400ms heal";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 82, rest), 2_200);
    lab.open_item(LaneItem::Downtime(500_000));
    assert!(lab.causes().contains(&"n2 waits for a slow disk.".into()), "{:?}", lab.causes());
}

#[test]
fn a_slow_link_is_no_cause_of_a_lost_quorum_and_an_instant_gets_no_line() {
    let rest = "at 300ms set link n3 -> n1 latency 30ms to 30ms\ncrash n3 n4 n5\nat 1s restart n3";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 1, rest), 1_500);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.causes(), ["n3, n4 and n5 are down."]);

    let rest = "at 300ms cut n1 <-> n4\ncrash n2 n3\nat 1400ms restart n2 n3";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 4"), 86, rest), 1_500);
    lab.open_item(LaneItem::Downtime(300_000));
    assert_eq!(lab.answer(), ["1100 ms No node of c1 has a quorum for new writes."]);
}

#[test]
fn a_removed_node_is_no_cause_because_a_crashed_member_still_lists_it() {
    let rest = "at 400ms crash n4\nat 500ms remove n4 from c1\nat 502ms crash n3\nat 900ms crash n2\nat 1300ms restart n3";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 4"), 83, rest), 2_000);
    lab.open_item(LaneItem::Downtime(900_000));
    assert_eq!(lab.causes(), ["n2 and n3 are down."]);
}

#[test]
fn a_slow_disk_is_no_cause_while_heartbeats_prevent_any_election() {
    let rest = "at 500ms remove n1 from c1\nat 510ms cut n3 -> n1\nat 520ms k1 puts a = 1\nat 800ms set n2 disk 200ms
        at 1200ms heal";
    let start = THREE.replace("at 0ms", "at 10ms");
    let mut lab = Lab::at_ms(&with_seed(&start, 93, rest), 2_000);
    lab.open_item(LaneItem::Downtime(510_000));
    assert_eq!(lab.causes(), ["The link n3 → n1 is cut."]);
}

#[test]
fn a_transfer_does_not_wait_for_a_commit() {
    let rest = "set transfer on\nat 500ms set n2 disk 300ms\nat 510ms k1 puts a = 1 at n1
        at 560ms transfer leadership of c1 to n2\nat 700ms crash n3";
    let mut lab = Lab::at_ms(&with_seed(THREE, 810, rest), 800);
    lab.open_item(LaneItem::Downtime(560_000));
    assert_eq!(lab.causes(), ["n2 waits for a slow disk.", "n1 is transferring leadership to n2."]);
}

#[test]
fn the_lost_entries_of_a_node_that_is_down_hold_nothing_up() {
    let rest = "at 300ms crash n3\nat 400ms n2 loses its last entry\nat 1200ms restart n3";
    let mut lab = Lab::at_ms(&with_seed(THREE, 821, rest), 2_000);
    lab.open_item(LaneItem::Downtime(400_000));
    assert_eq!(lab.causes(), ["n2 and n3 are down."]);
}

#[test]
fn an_election_has_the_causes_from_before_its_winner_entered_the_new_cluster() {
    let rest = "at 500ms split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 545ms partition n1 n2 n3 n4 | n5 n6\nat 600ms crash n4\nat 1400ms heal";
    let start = FIVE.replace("nodes 5", "nodes 6").replace("at 0ms", "at 1ms");
    let mut lab = Lab::at_ms(&with_seed(&start, 11, rest), 2_500);
    let winner = lab.session().world().cluster(ClusterId(3)).unwrap().leader.unwrap();
    lab.send(Msg::Act(Action::Select(Some(Selection::Node(winner)))));
    lab.send(Msg::ExplainCrown(winner));
    lab.wait();
    assert_eq!(
        lab.causes()[..2],
        ["579 ms A partition separates n1, n2, n3 and n4 from n5 and n6.", "600 ms n4 is down."]
    );
}

#[test]
fn a_stopped_cluster_names_the_nodes_that_the_manager_waits_for() {
    let rest = "at 300ms crash n4 n5\nat 400ms stop and merge c1 and c2";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 142, rest), 2_500);
    lab.open_item(LaneItem::Downtime(1_000_000));
    assert_eq!(lab.text("why-cause-0"), "n4 and n5 are down.");
    assert!(lab.text("why-cause-1").starts_with("The manager has stopped nodes"));
}

#[test]
fn a_leader_that_the_manager_has_stopped_has_not_crashed() {
    let start = TWO_CLUSTERS.replace("at 0ms", "spares n7\nat 0ms");
    let rest = "at 400ms stop and merge c1 and c2\nat 402ms add n7 to c1\nat 420ms k1 puts z = 1";
    let mut lab = Lab::at_ms(&with_seed(&start, 11, rest), 2_500);
    lab.open_pin("write");
    assert_eq!(lab.text("why-cause-0"), "n4 has restarted, so it no longer leads.");
}

#[test]
fn the_manager_does_not_wait_for_a_paused_node() {
    let rest = "at 390ms pause n4\nat 400ms stop and merge c1 and c2";
    let mut lab = Lab::at_ms(&with_seed(TWO_CLUSTERS, 11, rest), 2_500);
    lab.open_item(LaneItem::Downtime(450_000));
    assert!(
        lab.text("why-cause-0").starts_with("The manager has stopped nodes"),
        "{}",
        lab.text("why-cause-0")
    );
}

#[test]
fn an_overwrite_that_has_happened_is_not_still_to_come() {
    let rest =
        "at 300ms partition n1 n2 | n3 n4 n5\nat 310ms k1 puts x = 1 at n1\nat 500ms crash n2\nat 1s heal
        at 1600ms restart n2";
    let mut lab = Lab::at_ms(&with_seed(FIVE, 11, rest), 1_300);
    let card = lab.ask_about("Overwrite");
    assert!(card.contains("overwrites the entry on n1."), "{card}");
    assert!(!card.contains("on n1 and n2"), "{card}");
}

#[test]
fn the_advice_avoids_a_node_that_has_lost_its_disk_if_the_others_are_enough() {
    let rest =
        "at 100ms k1 puts x = 1 at n1\nat 300ms crash n3\nat 400ms n2 loses its disk\nat 600ms crash n1";
    let mut lab = Lab::at_ms(&with_seed(THREE, 11, rest), 2_500);
    let card = lab.ask_about("Stuck");
    assert!(card.contains("Restart n1 and n3."), "{card}");
}

#[test]
fn stopped_keys_are_worse_if_the_write_gets_no_response() {
    let start = FIVE.replace("nodes 5", "nodes 6");
    let rest =
        "at 350ms cut off n6\nat 400ms split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 700ms k1 puts z = 1\nat 900ms crash n4";
    let mut lab = Lab::at_ms(&with_seed(&start, 11, rest), 1_000);
    lab.open_pin("crash");
    let (_, worst) = lab.session().aids().fault_map().unwrap().worst.clone().unwrap();
    assert_eq!(worst.outcome, Outcome::Unanswered);
}
