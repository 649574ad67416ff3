//! A leader has a quorum if it commits without help, also when some acknowledgements are from nodes that have failed since.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::steps::Phase;

use super::{FIVE, THREE, with_seed};
use crate::app::tests::lab::Lab;
use crate::msg::LaneItem;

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
