//! Splits (ReCraft §IV), in which nodes crash and messages are lost.

use recraft_protocol::config::Stage;
use recraft_protocol::io::{ClientResult, Refusal, Timer};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{EpochTerm, NodeSet};

use crate::harness::{Bench, n, sub};

/// Six nodes with the leader n1, ready to split into two clusters.
fn six_nodes() -> Bench {
    let mut bench = Bench::new(6, 0);
    bench.elect(1);
    bench.put(1, "a", "1");
    bench.put(1, "x", "2");
    bench.settle();
    bench
}

fn split(bench: &mut Bench) {
    bench.split(1, vec![sub(2, [1, 2, 3], "", "m"), sub(3, [4, 5, 6], "m", "")]);
}

fn carries(message: &Message, index: u64) -> bool {
    matches!(&message.body, Body::Append { entries, .. } if entries.iter().any(|entry| entry.id.index == index))
}

const JOINT: u64 = 4;
const NEW: u64 = 5;

/// Delivers all messages, except those that contain the entry at `index` or a later one.
fn settle_before(bench: &mut Bench, index: u64) {
    let later = |message: &Message| matches!(&message.body, Body::Append { entries, .. } if entries.iter().any(|entry| entry.id.index >= index));
    while bench.deliver_one(|message| !later(message)) {}
}

#[test]
fn c_new_only_needs_a_majority_of_the_leaders_subcluster() {
    let mut bench = six_nodes();
    split(&mut bench);
    settle_before(&mut bench, NEW);
    bench.lose(|message| message.to.0 > 2);
    bench.silent = [3, 4, 5, 6].into();
    bench.settle();
    assert_eq!(bench.leaders_of(2), [1]);
    bench.assert_cluster(2, 1, [1, 2]);
}

#[test]
fn elections_need_every_subcluster_until_c_new_is_committed() {
    let mut bench = six_nodes();
    split(&mut bench);
    settle_before(&mut bench, NEW);
    // n2 receives C_new, but its answer is lost.
    bench.deliver_one(|message| carries(message, NEW) && message.to == n(2));
    bench.lose(|_| true);
    assert!(matches!(bench.node(2).configuration().stage, Stage::SplitLeaving(_)));
    bench.silent = [1, 4, 5, 6].into();
    bench.fire(2, Timer::Election);
    bench.settle();
    assert!(!bench.node(2).is_leader(), "n2 and n3 are a majority of their sub, but of no other");
}

#[test]
fn a_leader_that_did_not_append_c_new_becomes_a_follower() {
    let mut bench = six_nodes();
    split(&mut bench);
    settle_before(&mut bench, NEW);
    bench.deliver_one(|message| carries(message, NEW) && message.to == n(2));
    bench.lose(|_| true);
    bench.silent = [1].into();
    bench.fire(2, Timer::Election);
    bench.settle();
    bench.assert_cluster(2, 1, [2, 3]);
    bench.assert_cluster(3, 1, [4, 5, 6]);
    assert!(bench.leaders_of(2).is_empty(), "n2 did not append C_new, so it does not carry on");
    assert_eq!(bench.node(2).log().last().index, NEW, "the no-op beyond the boundary is dropped");
    // The old leader returns, learns of the later epoch, and crosses the boundary at the same entry.
    bench.silent = [].into();
    bench.fire(1, Timer::Heartbeat);
    bench.settle();
    bench.assert_cluster(2, 1, [1, 2, 3]);
    assert_eq!(bench.node(1).log().last(), bench.node(2).log().last());
    assert!(bench.leaders_of(2).is_empty(), "and does not lead by what it appended in an ended term");
}

#[test]
fn commands_during_the_split_are_applied_in_the_new_epoch() {
    let mut bench = six_nodes();
    split(&mut bench);
    settle_before(&mut bench, NEW);
    bench.put(1, "b", "3");
    assert!(bench.replies.len() == 2, "held, not refused");
    bench.settle();
    assert!(
        matches!(bench.last_reply(), ClientResult::Applied { entry, .. } if entry.at == EpochTerm::new(1, 0))
    );
}

#[test]
fn a_refused_command_names_the_cluster_that_owns_the_key() {
    let mut bench = six_nodes();
    split(&mut bench);
    bench.settle();
    bench.put(1, "x", "9");
    assert_eq!(
        bench.last_reply(),
        &ClientResult::WrongShard { owner: Some((crate::harness::c(3), NodeSet::from([4, 5, 6]))) }
    );
}

#[test]
fn other_subclusters_elect_a_leader_and_accept_commands() {
    let mut bench = six_nodes();
    split(&mut bench);
    bench.settle();
    bench.elect(6);
    assert_eq!(bench.node(6).at(), EpochTerm::new(1, 1));
    bench.put(6, "x", "9");
    bench.settle();
    assert!(matches!(bench.last_reply(), ClientResult::Applied { .. }));
    assert_eq!(bench.node(6).machine().data.get("a"), None, "not its key any more");
}

#[test]
fn a_second_split_is_refused_during_a_split() {
    let mut bench = six_nodes();
    split(&mut bench);
    bench.split(1, vec![sub(4, [1, 2, 3], "", "m"), sub(5, [4, 5, 6], "m", "")]);
    assert!(bench.saw(1, |seen| matches!(
        seen,
        Observation::RequestRefused { reason: Refusal::UncommittedConfiguration { index: JOINT }, .. }
    )));
}

#[test]
fn a_restart_of_all_nodes_after_a_split_keeps_the_data() {
    let mut bench = six_nodes();
    split(&mut bench);
    bench.settle();
    for id in 1..=6 {
        bench.crash_and_restart(id);
    }
    bench.elect(2);
    bench.elect(5);
    bench.assert_cluster(2, 1, [1, 2, 3]);
    bench.assert_cluster(3, 1, [4, 5, 6]);
    assert_eq!(bench.node(2).machine().data["a"], "1");
    assert_eq!(bench.node(5).machine().data["x"], "2");
}

#[test]
fn a_split_is_refused_if_a_subcluster_has_not_answered() {
    let mut bench = Bench::new(3, 1);
    bench.elect(1);
    bench.silent = [4].into();
    bench.change(1, [4], []);
    bench.settle();
    bench.split(1, vec![sub(2, [1, 2, 3], "", "m"), sub(3, [4], "m", "")]);
    let refused = Refusal::NobodyHeardFrom(crate::harness::c(3));
    assert!(
        bench.saw(1, |seen| matches!(seen, Observation::RequestRefused { reason, .. } if *reason == refused))
    );
}
