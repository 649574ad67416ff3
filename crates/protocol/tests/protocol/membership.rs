//! ReCraft's membership change (§IV).

use recraft_protocol::io::Refusal;
use recraft_protocol::message::Body;
use recraft_protocol::node::Role;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::NodeSet;

use crate::harness::{Bench, n};

fn refused(bench: &Bench, by: u32, expected: &Refusal) -> bool {
    bench.saw(by, |seen| matches!(seen, Observation::RequestRefused { reason, .. } if reason == expected))
}

fn leading_three(spares: u32) -> Bench {
    let mut bench = Bench::new(3, spares);
    bench.elect(1);
    bench.put(1, "a", "1");
    bench.settle();
    bench
}

#[test]
fn several_nodes_join_in_one_change_and_receive_the_data() {
    let mut bench = leading_three(4);
    bench.change(1, [4, 5, 6, 7], []);
    bench.settle();
    bench.beat();
    bench.assert_cluster(1, 0, [1, 2, 3, 4, 5, 6, 7]);
    assert_eq!(bench.node(1).configuration().quorum, 4);
    for id in 1..=7 {
        assert_eq!(bench.node(id).machine().data["a"], "1", "n{id}");
        assert_eq!(bench.node(id).log().last(), bench.node(1).log().last(), "n{id}");
    }
}

#[test]
fn adding_four_nodes_to_three_first_needs_a_quorum_of_six() {
    let mut bench = leading_three(4);
    bench.silent = [6, 7].into();
    bench.change(1, [4, 5, 6, 7], []); // 3 to 7 nodes: max(4, 7 - 2 + 1) = 6 of 7.
    bench.settle();
    bench.beat();
    assert_eq!(bench.node(1).configuration().quorum, 6);
    assert_eq!(bench.node(1).committed_configuration().members.len(), 3, "five of seven are not enough");
    bench.silent = [7].into();
    bench.beat();
    bench.beat();
    assert_eq!(
        bench.node(1).committed_configuration().quorum,
        4,
        "six are, and the quorum shrinks by itself"
    );
}

#[test]
fn a_new_leader_finishes_the_quorum_resize_of_the_old_leader() {
    let mut bench = leading_three(4);
    bench.change(1, [4, 5, 6, 7], []);
    // Deliver all messages until the first entry commits. The next entry, which resizes the quorum, stays on
    // the leader.
    let resize = |message: &recraft_protocol::message::Message| matches!(&message.body, Body::Append { entries, .. } if entries.iter().any(|entry| entry.id.index > 3));
    while bench.messages.iter().any(|message| !resize(message)) {
        bench.deliver_one(|message| !resize(message));
    }
    bench.lose(|_| true);
    bench.silent = [1].into();
    bench.elect(2);
    bench.settle();
    bench.beat();
    assert_eq!(bench.node(2).committed_configuration().quorum, 4);
}

#[test]
fn removed_nodes_become_spare() {
    let mut bench = Bench::new(5, 0);
    bench.elect(1);
    bench.change(1, [], [4, 5]);
    bench.settle();
    bench.beat();
    bench.assert_cluster(1, 0, [1, 2, 3]);
    assert!([4, 5].iter().all(|&id| matches!(bench.node(id).role(), Role::Spare)));
    assert_eq!(bench.node(1).configuration().quorum, 2);
}

#[test]
fn a_removed_node_that_starts_an_election_does_not_disturb_the_leader() {
    let mut bench = Bench::new(5, 0);
    bench.elect(1);
    bench.silent = [5].into();
    bench.change(1, [], [5]);
    bench.settle();
    bench.beat();
    bench.silent = [].into();
    let at = bench.node(1).at();
    bench.fire(5, recraft_protocol::io::Timer::Election);
    bench.settle();
    assert!(bench.node(1).is_leader());
    assert_eq!(bench.node(1).at(), at);
    assert_eq!(bench.node(5).cluster(), None);
}

#[test]
fn a_removed_leader_leaves_after_its_removal_has_committed() {
    let mut bench = leading_three(0);
    bench.change(1, [], [1]);
    bench.settle();
    assert_eq!(bench.node(1).cluster(), None);
    bench.elect(2);
    bench.assert_cluster(1, 0, [2, 3]);
    assert_eq!(bench.node(2).machine().data["a"], "1");
}

#[test]
fn a_removed_node_can_join_again() {
    let mut bench = leading_three(0);
    bench.change(1, [], [3]);
    bench.settle();
    bench.beat();
    bench.put(1, "b", "2");
    bench.settle();
    bench.change(1, [3], []);
    bench.settle();
    bench.beat();
    bench.assert_cluster(1, 0, [1, 2, 3]);
    assert_eq!(bench.node(3).machine().data["b"], "2");
}

#[test]
fn one_request_can_add_and_remove_nodes() {
    let mut bench = leading_three(2);
    bench.change(1, [4, 5], [2, 3]);
    bench.settle();
    bench.beat();
    bench.beat();
    bench.assert_cluster(1, 0, [1, 4, 5]);
    assert_eq!(bench.node(1).committed_configuration().members, NodeSet::from([1, 4, 5]));
    assert_eq!(bench.node(1).committed_configuration().quorum, 2);
}

#[test]
fn a_follower_refuses_a_change_and_names_the_leader() {
    let mut bench = leading_three(1);
    bench.change(2, [4], []);
    assert!(refused(&bench, 2, &Refusal::NotLeader { leader: Some(n(1)) }));
}

/// Random runs found this: a delayed snapshot took a spare node back into its old cluster. There, it pulled
/// entries and crossed the epoch boundary again, into a cluster that had removed it. It then elected itself.
#[test]
fn a_spare_node_ignores_a_delayed_snapshot_of_its_old_cluster() {
    let mut bench = leading_three(1);
    bench.change(1, [4], []);
    bench.settle();
    let snapshot = |message: &&recraft_protocol::message::Message| {
        message.to == n(4) && matches!(message.body, Body::InstallSnapshot { .. })
    };
    let delayed = bench.sent.iter().find(snapshot).cloned().expect("n4 joined by a snapshot");
    bench.beat();
    bench.split(1, vec![crate::harness::sub(2, [1, 4], "", "m"), crate::harness::sub(3, [2, 3], "m", "")]);
    bench.settle();
    bench.change(1, [], [4]);
    bench.settle();
    bench.beat();
    bench.assert_cluster(2, 1, [1]);
    bench.input(4, recraft_protocol::io::Input::Message(delayed));
    bench.settle();
    assert_eq!(bench.node(4).cluster(), None);
}

#[test]
fn a_node_that_rejoins_through_an_old_message_runs_its_election_timer() {
    let mut bench = Bench::new(5, 0);
    bench.elect(1);
    let to_n5 = |message: &&recraft_protocol::message::Message| {
        message.to == n(5) && matches!(message.body, Body::Append { .. })
    };
    let append = bench.sent.iter().find(to_n5).cloned().expect("n1 leads n5");
    bench.silent = [5].into();
    bench.change(1, [], [5]);
    bench.settle();
    bench.beat();
    bench.silent = [].into();
    bench.fire(5, recraft_protocol::io::Timer::Election);
    bench.settle();
    assert_eq!(bench.node(5).cluster(), None);
    let mut out = recraft_protocol::io::Output::default();
    let mut node = bench.node(5).clone();
    node.handle(recraft_protocol::io::Input::Message(append), &mut out);
    assert_eq!(node.cluster(), Some(recraft_protocol::types::ClusterId(1)));
    let last = out.timers.iter().rev().find(|(timer, _)| *timer == recraft_protocol::io::Timer::Election);
    assert!(last.is_some_and(|(_, delay)| delay.is_some()), "{:?}", out.timers);
}

#[test]
fn a_leader_stops_sending_to_a_removed_node_in_another_cluster() {
    let mut bench = Bench::new(6, 0);
    bench.elect(1);
    bench.split(
        1,
        vec![crate::harness::sub(2, [1, 2, 3], "", "m"), crate::harness::sub(3, [4, 5, 6], "m", "")],
    );
    bench.settle();
    bench.elect(4);
    bench.split(1, vec![crate::harness::sub(4, [1, 2], "", "c"), crate::harness::sub(5, [3], "c", "m")]);
    bench.settle();
    bench.silent = [2].into();
    bench.change(1, [], [2]);
    bench.settle();
    bench.silent = [].into();
    bench.fire(2, recraft_protocol::io::Timer::Election);
    bench.settle();
    bench.change(4, [2], []);
    bench.settle();
    bench.beat();
    bench.assert_cluster(3, 1, [2, 4, 5, 6]);
    let so_far = bench.sent.len();
    bench.beat();
    let talks = bench.sent[so_far..].iter().find(|message| message.from == n(1) && message.to == n(2));
    assert_eq!(talks, None);
}

/// The random explorer found this: a node acknowledged an entry from an earlier term than that of its vote as
/// a spare node. Then two leaders committed different entries at the same index.
#[test]
fn a_node_keeps_its_vote_when_it_returns_to_the_cluster() {
    let mut bench = leading_three(1);
    bench.change(1, [4], []);
    bench.settle();
    bench.change(1, [], [4]);
    bench.settle();
    bench.beat();
    assert_eq!(bench.node(4).cluster(), None);
    bench.change(1, [4], []);
    while bench.deliver_one(|message| message.to != n(4) && message.from != n(4)) {}
    bench.fire(2, recraft_protocol::io::Timer::Election);
    let asks = |message: &recraft_protocol::message::Message| {
        message.to == n(4) && matches!(message.body, Body::RequestVote { .. })
    };
    let vote_asked = bench.sent.iter().rev().find(|message| asks(message)).cloned().expect("n2 asks n4");
    bench.input(4, recraft_protocol::io::Input::Message(vote_asked.clone()));
    assert!(bench.saw(4, |what| matches!(what, Observation::VoteGranted { to, .. } if *to == n(2))));
    let so_far = bench.sent.len();
    while bench.deliver_one(|message| message.from == n(1) && message.to == n(4)) {}
    bench.fire(1, recraft_protocol::io::Timer::Heartbeat);
    while bench.deliver_one(|message| message.from == n(1) && message.to == n(4)) {}
    let accepts = |message: &recraft_protocol::message::Message| {
        message.from == n(4) && matches!(message.body, Body::AppendAccepted { matched: 1.., .. })
    };
    assert!(!bench.sent[so_far..].iter().any(accepts));
    assert!(bench.node(4).cluster().is_none() || bench.node(4).at() == vote_asked.at);
}

/// The random explorer found this: the node needed more entries than one message can contain. It did not
/// acknowledge the first ones, so the leader never sent the others.
#[test]
fn a_removed_node_catches_up_even_if_it_needs_many_messages() {
    let mut bench = leading_three(0);
    bench.silent = [3].into();
    for _ in 0..200 {
        bench.put(1, "a", "1");
        bench.settle();
    }
    bench.change(1, [], [3]);
    bench.settle();
    bench.beat();
    bench.silent = [].into();
    bench.fire(3, recraft_protocol::io::Timer::Election);
    bench.settle();
    assert_eq!(bench.node(3).cluster(), None);
    bench.elect(2);
    for _ in 0..3 {
        bench.beat();
    }
    assert_eq!(bench.node(3).cluster(), None);
    assert!(bench.node(3).log().last().index > 200, "{}", bench.node(3).log().last());
}
