//! A leader has a quorum if it commits without help, also when some acknowledgements are from nodes that have failed since.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::steps::Phase;
use recraft_sim::tracks::Ending;

use super::{FIVE, THREE, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::{LaneItem, LanesMsg, Msg};

fn phase(lab: &Lab) -> Phase {
    Phase::of(lab.session().world(), ClusterId(1))
}

#[test]
fn an_earlier_acknowledgement_completes_the_step_that_needs_the_larger_quorum() {
    let start = THREE.replace("nodes 3", "nodes 3\nspares n4 n5");
    let rest = "at 300ms crash n4 n5\nat 350ms add n4 n5 to c1\nat 800ms crash n3\nat 1200ms restart n5";
    let mut lab = Lab::at_ms(&with_seed(&start, 823, rest), 1_210);
    assert_eq!(phase(&lab).working_leader(), Some(NodeId(1)));
    assert!(lab.session().world().can_commit(NodeId(1)));
    lab.open_item(LaneItem::Downtime(350_000));
    assert_eq!(lab.text("why-question"), "Why does the downtime from 350 ms last 850 ms?");

    // n3 has never got the entry.
    let lab = Lab::at_ms(&with_seed(&start, 823, &rest.replace("800ms", "350ms")), 1_210);
    assert_eq!(phase(&lab), Phase::Stuck);
    assert!(!lab.session().world().can_commit(NodeId(1)));
}

#[test]
fn an_acknowledgement_in_flight_takes_a_split_past_a_partition() {
    let rest = "at 300ms split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m
        at 320ms partition n1 n2 n3 | n4 n5 n6\nat 1s heal";
    let start = FIVE.replace("nodes 5", "nodes 6");
    let lab = Lab::at_ms(&with_seed(&start, 819, rest), 321);
    assert_eq!(phase(&lab).working_leader(), Some(NodeId(1)));
    let lab = Lab::at_ms(&with_seed(&start, 819, &rest.replace("320ms", "301ms")), 321);
    assert_eq!(phase(&lab), Phase::Stuck);
}

#[test]
fn a_write_that_has_its_acknowledgements_does_not_wait_for_a_quorum() {
    let rest =
        "at 300ms k1 puts a = 1 at n1\nuntil n1 sends append to n2\nuntil n2 has entry 2 of n1\ncrash n2 n3";
    let mut lab = Lab::at_ms(&with_seed(THREE, 1, rest), 900);
    lab.open_pin("write");
    let lines = lab.answer();
    assert_eq!(lines.len(), 3, "{lines:?}");
    assert!(lines[1].ends_with("n1 has appended the request, and waits until it is committed."), "{lines:?}");
    assert!(!lab.has("why-cause-0"));
}

#[test]
fn a_cluster_is_not_stuck_while_its_only_possible_candidate_gets_an_entry() {
    let rest = "at 300ms set link n1 <-> n2 loss 100%\nat 400ms pause n4\nat 420ms k1 puts a = 1 at n1";
    let mut lab = Lab::at_ms(&with_seed(&FIVE.replace("nodes 5", "nodes 4"), 826, rest), 1_000);
    lab.open_item(LaneItem::Downtime(400_000));
    assert_eq!(lab.answer()[0], "155 ms n1 is still the leader of c1, but cannot commit.");
}

const SLOW_LEADER: &str =
    "set membership joint\nset latency 20ms to 20ms\nset n1 disk 60ms\nat 5ms n1 times out
    at 800ms remove n4 n5 from c1\nat 885ms crash n3 n4 n5";

fn without_first_election(start: &str, seed: u64, rest: &str) -> String {
    with_seed(&start.replace("at 0ms n1 times out\n", ""), seed, rest)
}

#[test]
fn acknowledgements_that_wait_for_the_disk_of_the_leader_count() {
    let lab = Lab::at_ms(&without_first_election(FIVE, 91, SLOW_LEADER), 930);
    assert_eq!(phase(&lab).working_leader(), Some(NodeId(1)));
}

#[test]
fn a_change_that_waits_for_the_disk_of_the_leader_counts_from_its_pin() {
    let mut lab = Lab::at_ms(&without_first_election(FIVE, 91, SLOW_LEADER), 2_000);
    let request = lab.session().lanes().now().tracks.requests()[0].clone();
    assert_eq!((request.began.at_us, request.ending(2_000_000)), (800_000, Ending::Took { us: 200_000 }));

    // An edit between the command and its acceptance does not note the request twice.
    lab.send(Msg::Lanes(LanesMsg::GoTo(830_000)));
    lab.command(Command::Heal);
    lab.play_for_ms(500);
    assert_eq!(lab.session().lanes().now().tracks.requests().len(), 1);
    assert_eq!(lab.session().lanes().now().tracks.requests()[0].began.at_us, 800_000);
}

#[test]
fn a_read_that_has_its_confirmations_does_not_wait_for_a_quorum() {
    let rest =
        "set reads by read index\nset latency 20ms to 20ms\nat 5ms n1 times out\nat 500ms k1 gets a at n1
        at 545ms crash n2 n3";
    let mut lab = Lab::at_ms(&without_first_election(THREE, 80, rest), 900);
    lab.open_pin("read");
    assert_eq!(lab.answer()[1], "40 ms n1 makes sure that it still leads, and that its data is current.");
    assert!(!lab.has("why-cause-0"));

    let mut lab = Lab::at_ms(&without_first_election(THREE, 80, &rest.replace("545", "535")), 900);
    lab.open_pin("read");
    assert!(lab.text("why-cause-0").starts_with("n2 and n3 are down."));
}

#[test]
fn a_cluster_whose_last_votes_are_in_flight_is_not_said_to_be_unable_to_elect() {
    let rest = "set latency 20ms to 20ms\nat 5ms n1 times out\nat 500ms crash n1\nat 520ms n2 times out
        at 545ms crash n3\nat 1200ms restart n1 n3";
    let mut lab = Lab::at_ms(&without_first_election(THREE, 87, rest), 2_000);
    lab.open_item(LaneItem::Downtime(500_000));
    assert_eq!(lab.answer()[2], "655 ms No node of c1 has a quorum for new writes.");
}

#[test]
fn a_write_can_commit_under_the_next_quorum_with_the_acknowledgement_of_a_crashed_node() {
    // n2 and n3 acknowledge the entry that adds the nodes, but only n3 gets the write. Later, n1 reaches only n5.
    let start = THREE.replace("nodes 3", "nodes 3\nspares n4 n5");
    let rest = "at 300ms crash n4 n5\nat 350ms add n4 n5 to c1\nat 450ms crash n2\nk1 puts a = 1 at n1
        at 550ms crash n3\nat 600ms restart n5";
    let mut lab = Lab::at_ms(&with_seed(&start, 823, rest), 1_000);
    lab.open_pin("write");
    let lines = lab.answer();
    assert!(lines[0].ends_with("k1 waits for n1, which has no quorum."), "{lines:?}");
    assert!(lines[1].ends_with("n1 has appended the request, and waits until it is committed."), "{lines:?}");
}
