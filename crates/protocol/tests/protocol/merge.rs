//! Merges (ReCraft §V). The leader of the coordinator or other nodes fail at different points.

use recraft_protocol::config::{AbortReason, Outcome, Stage};
use recraft_protocol::io::{AdminRequest, ClientResult, Refusal, Timer};
use recraft_protocol::message::{Body, Message};
use recraft_protocol::node::Role;
use recraft_protocol::observation::Observation;
use recraft_protocol::types::{NodeSet, TxId};

use crate::harness::{Bench, c, n, sub};

/// Two clusters with one key each: c2 has n1–n3 and the leader n1, and c3 has n4–n6 and the leader n4.
fn two_clusters() -> Bench {
    let mut bench = Bench::new(6, 0);
    bench.elect(1);
    bench.put(1, "a", "1");
    bench.put(1, "x", "2");
    bench.settle();
    bench.split(1, vec![sub(2, [1, 2, 3], "", "m"), sub(3, [4, 5, 6], "m", "")]);
    bench.settle();
    bench.elect(4);
    bench
}

fn is_commit(message: &Message) -> bool {
    matches!(message.body, Body::Commit2PC { .. })
}

fn settle_except(bench: &mut Bench, hold: impl Fn(&Message) -> bool) {
    while bench.deliver_one(|message| !hold(message)) {}
}

fn assert_merged(bench: &mut Bench) {
    for _ in 0..4 {
        bench.ask_again();
        bench.beat();
    }
    if bench.leaders_of(5).is_empty() {
        bench.elect(2);
    }
    for _ in 0..4 {
        bench.beat();
        bench.ask_again();
    }
    bench.assert_cluster(5, 2, [1, 2, 3, 4, 5, 6]);
    for id in 1..=6 {
        let data = &bench.node(id).machine().data;
        assert!(data["a"] == "1" && data["x"] == "2", "n{id}");
        assert_eq!(bench.node(id).exchange(), None, "n{id}");
    }
}

fn prepared(bench: &Bench, id: u32) -> bool {
    matches!(bench.node(id).configuration().stage, Stage::MergePrepared(_))
}

#[test]
fn a_merge_combines_members_and_data_in_the_next_epoch() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    bench.settle();
    assert_merged(&mut bench);
}

#[test]
fn a_merge_aborts_if_a_participant_has_an_uncommitted_change() {
    let mut bench = two_clusters();
    bench.silent = [5, 6].into();
    bench.change(4, [], [6]); // This cannot commit, so P1 is not met at n4.
    bench.merge(1, 1, 5, &[4], None);
    bench.settle();
    assert_eq!(
        bench.node(1).machine().outcomes.get(&TxId(1)),
        Some(&Outcome::Aborted(AbortReason::VotedNo(c(3))))
    );
    assert_eq!(bench.node(1).configuration().stage, Stage::Stable);
    bench.put(1, "b", "2");
    bench.settle();
    assert!(matches!(bench.last_reply(), ClientResult::Applied { .. }));
}

#[test]
fn a_late_prepare_of_an_aborted_merge_is_refused() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    let prepare = |message: &Message| matches!(message.body, Body::Prepare2PC { .. });
    settle_except(&mut bench, prepare);
    let late = bench.messages.iter().find(|message| prepare(message)).cloned().expect("it asked");
    bench.settle();
    bench.lose(|_| true);
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| matches!(message.body, Body::MergeVote { .. }));
    bench.admin(1, AdminRequest::CancelMerge { txid: TxId(1) });
    bench.settle();
    bench.input(4, recraft_protocol::io::Input::Message(late));
    bench.settle();
    assert!(!prepared(&bench, 4));
    assert!(bench.saw(4, |seen| matches!(
        seen,
        Observation::MergeVoteRefused { reason: Refusal::TransactionOver(TxId(1)), .. }
    )));
}

#[test]
fn a_decision_goes_only_to_the_clusters_of_its_merge() {
    let mut bench = Bench::new(9, 0);
    bench.elect(1);
    let parts = [sub(2, [1, 2, 3], "", "h"), sub(3, [4, 5, 6], "h", "p"), sub(4, [7, 8, 9], "p", "")];
    bench.split(1, parts.into());
    bench.settle();
    bench.elect(7);
    bench.silent = [4, 5, 6].into();
    bench.merge(1, 1, 5, &[4], None);
    bench.settle();
    bench.admin(1, AdminRequest::CancelMerge { txid: TxId(1) });
    bench.settle();
    // c3 has not acknowledged the abort, so c2 still announces it. Meanwhile, c2 takes part in another merge.
    bench.merge(7, 2, 6, &[1], None);
    bench.settle();
    assert_eq!(bench.node(1).cluster(), Some(c(6)));
    let told: Vec<_> = bench.sent.iter().filter(|message| bench.silent.contains(message.to)).collect();
    assert!(told.iter().any(|message| matches!(message.body, Body::Commit2PC { txid: TxId(1), .. })));
    assert!(!told.iter().any(|message| matches!(message.body, Body::Commit2PC { txid: TxId(2), .. })));
}

#[test]
fn a_merge_succeeds_if_the_coordinator_fails_before_preparing() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| matches!(message.body, Body::Prepare2PC { .. }));
    bench.lose(|_| true);
    bench.silent = [1].into();
    bench.fire(2, Timer::Election);
    bench.settle();
    bench.silent = [].into();
    assert_merged(&mut bench);
}

#[test]
fn a_merge_succeeds_if_the_coordinator_fails_before_the_votes_arrive() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| matches!(message.body, Body::MergeVote { .. }));
    bench.lose(|_| true);
    assert!(prepared(&bench, 4));
    bench.silent = [1].into();
    bench.fire(3, Timer::Election);
    bench.settle();
    bench.silent = [].into();
    assert_merged(&mut bench);
}

#[test]
fn a_merge_succeeds_if_the_commit_messages_are_lost() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| {
        is_commit(message) || matches!(message.body, Body::PullSnapshot { .. })
    });
    bench.lose(|_| true);
    assert_eq!(bench.node(1).cluster(), Some(c(5)));
    assert!(prepared(&bench, 4));
    assert_merged(&mut bench);
}

#[test]
fn a_prepared_participant_waits_until_it_learns_the_outcome() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| {
        is_commit(message) || matches!(message.body, Body::PullSnapshot { .. })
    });
    bench.lose(|_| true);
    bench.silent = [1, 2, 3].into();
    for _ in 0..5 {
        bench.fire(4, Timer::Merge);
        bench.settle();
    }
    assert!(prepared(&bench, 4));
    bench.silent = [].into();
    bench.fire(4, Timer::Merge);
    bench.settle();
    assert_eq!(bench.node(4).cluster(), Some(c(5)));
}

#[test]
fn a_merge_succeeds_if_the_leader_of_a_participant_fails() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| matches!(message.body, Body::MergeVote { .. }));
    bench.lose(|_| true);
    bench.silent = [4].into();
    bench.fire(5, Timer::Election);
    bench.settle();
    bench.silent = [].into();
    assert_merged(&mut bench);
}

#[test]
fn a_node_without_all_merge_data_can_vote_but_not_become_candidate() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    let parts_for_n3 =
        |message: &Message| matches!(message.body, Body::PartSnapshot { .. }) && message.to == n(3);
    settle_except(&mut bench, parts_for_n3);
    bench.lose(|_| true);
    bench.ask_again_for_all_but(3);
    bench.fire(3, Timer::Election);
    assert!(!matches!(bench.node(3).role(), Role::Candidate { .. }));
    bench.elect(2);
    assert!(bench.saw(3, |seen| matches!(seen, Observation::VoteGranted { .. })));
    assert!(bench.saw(3, |seen| matches!(
        seen,
        Observation::AppendRefused {
            reason: recraft_protocol::message::AppendRefusal::MissingParts { held: 1, of: 2 },
            ..
        }
    )));
}

#[test]
fn a_merge_succeeds_if_all_nodes_restart_during_the_data_exchange() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    settle_except(&mut bench, |message| matches!(message.body, Body::PartSnapshot { .. }));
    bench.lose(|_| true);
    for id in 1..=6 {
        bench.crash_and_restart(id);
    }
    bench.settle();
    assert_merged(&mut bench);
}

#[test]
fn excluded_nodes_keep_their_data_until_every_member_has_it() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], Some(NodeSet::from([1, 2, 4])));
    settle_except(&mut bench, |message| matches!(message.body, Body::PartSnapshot { .. }));
    assert!(bench.node(6).durable().keeping.is_some());
    assert_eq!(bench.node(6).cluster(), None);
    bench.settle();
    bench.ask_again();
    bench.ask_again();
    bench.assert_cluster(5, 2, [1, 2, 4]);
    for id in [3, 5, 6] {
        assert!(bench.node(id).durable().keeping.is_none(), "n{id} is free");
    }
    bench.elect(4);
    assert_eq!(bench.node(4).machine().data.len(), 2);
}

#[test]
fn a_lagging_node_catches_up_after_a_split_and_a_merge() {
    let mut bench = Bench::new(6, 0);
    bench.elect(1);
    bench.put(1, "a", "1");
    bench.put(1, "x", "2");
    bench.settle();
    bench.silent = [6].into();
    bench.split(1, vec![sub(2, [1, 2, 3], "", "m"), sub(3, [4, 5, 6], "m", "")]);
    bench.settle();
    bench.elect(4);
    bench.merge(1, 1, 5, &[4], None);
    bench.settle();
    bench.ask_again();
    bench.silent = [].into();
    assert_merged(&mut bench);
}

#[test]
fn a_merged_cluster_can_split_and_merge_again() {
    let mut bench = two_clusters();
    bench.merge(1, 1, 5, &[4], None);
    bench.settle();
    assert_merged(&mut bench);
    let leader = bench.leaders_of(5)[0];
    bench.split(leader, vec![sub(6, [1, 2, 3], "", "g"), sub(7, [4, 5, 6], "g", "")]);
    bench.settle();
    bench.elect(5);
    bench.merge(5, 2, 8, &[1], None);
    bench.settle();
    bench.ask_again();
    bench.elect(3);
    bench.assert_cluster(8, 4, [1, 2, 3, 4, 5, 6]);
    assert_eq!(bench.node(3).machine().data.len(), 2);
}

#[test]
fn a_participant_asks_for_the_outcome_despite_its_own_aborted_merge() {
    let mut bench = two_clusters();
    bench.silent = [1, 2, 3].into();
    bench.merge(4, 1, 5, &[1], None);
    bench.settle();
    bench.admin(4, AdminRequest::CancelMerge { txid: TxId(1) });
    bench.settle();
    bench.silent = [].into();
    bench.merge(1, 2, 6, &[4], None);
    settle_except(&mut bench, |message| {
        is_commit(message) || matches!(message.body, Body::PullSnapshot { .. })
    });
    assert!(prepared(&bench, 4));
    bench.lose(|_| true);
    bench.fire(4, Timer::Merge);
    let asks = |message: &Message| {
        message.from == n(4) && matches!(message.body, Body::QueryOutcome { txid: TxId(2), .. })
    };
    assert!(bench.sent.iter().any(asks));
}

/// The random explorer found this: only one node of a cluster was to stay, but it had been added and had
/// never joined. It answered that it did not need any data, so all other nodes deleted theirs.
#[test]
fn a_merge_is_refused_if_no_remaining_member_has_joined() {
    let mut bench = two_clusters();
    let spare = recraft_protocol::node::Node::spare(n(7), recraft_protocol::settings::Settings::default());
    bench.nodes.insert(n(7), spare);
    bench.silent = [7].into();
    bench.change(4, [7], []);
    bench.settle();
    bench.beat();
    let expected = Refusal::NobodyHeardFrom(c(3));
    bench.merge(4, 1, 5, &[1], Some([7].into()));
    assert!(
        bench
            .saw(4, |what| matches!(what, Observation::RequestRefused { reason, .. } if *reason == expected))
    );
    bench.merge(1, 2, 5, &[4], Some([7].into()));
    bench.settle();
    assert!(
        bench.saw(
            4,
            |what| matches!(what, Observation::MergeVoteRefused { reason, .. } if *reason == expected)
        )
    );
    bench.assert_cluster(2, 1, [1, 2, 3]);
    assert!(!prepared(&bench, 4) && !prepared(&bench, 1));
}

/// Random runs found this: the prepared cluster only knew nodes that had left the coordinator, and that no
/// longer had its data.
#[test]
fn a_participant_learns_the_outcome_from_new_coordinator_members() {
    let mut bench = Bench::new(4, 1);
    bench.elect(1);
    bench.split(1, vec![sub(2, [1], "", "m"), sub(3, [2, 3, 4], "m", "")]);
    bench.settle();
    bench.elect(2);
    bench.merge(1, 1, 7, &[2], None);
    while !bench.saw(2, |seen| matches!(seen, Observation::MergeVotedYes { .. })) {
        assert!(bench.deliver_one(|_| true));
    }
    bench.silent = [2, 3, 4].into();
    bench.lose(|_| true);
    bench.admin(1, AdminRequest::CancelMerge { txid: TxId(1) });
    bench.settle();
    bench.change(1, [5], [1]);
    (0..4).for_each(|_| {
        bench.settle();
        bench.beat();
    });
    assert!(matches!(bench.node(1).role(), Role::Spare), "{:?}", bench.node(1).role());
    bench.crash_and_restart(1);
    bench.silent = [1, 2, 3, 4].into();
    bench.elect(5);
    bench.silent = NodeSet::new();
    bench.fire(2, Timer::Merge);
    bench.settle();
    assert_eq!(bench.node(2).configuration().stage, Stage::Stable);
    assert!(bench.saw(2, |seen| matches!(seen, Observation::OutcomeHeard { from, .. } if *from == n(5))));
}
