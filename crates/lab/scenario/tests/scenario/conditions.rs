//! Each condition is tested when it is met, and when it is not met.

use recraft_scenario::player::Telling;

use crate::stories::{must_fail, must_pass, play_text};

/// Plays a scenario and checks each condition at its end. Returns which conditions are met.
fn met(story: &str, conditions: &[&str]) -> Vec<bool> {
    let lines: Vec<String> = conditions.iter().map(|condition| format!("expect {condition}")).collect();
    let report = play_text(&format!("{story}\n{}", lines.join("\n")));
    let failed = report.told.iter().find(|told| matches!(told.what, Telling::Failed(_)));
    assert!(failed.is_none(), "{failed:?}");
    let met = |told: &recraft_scenario::player::Told| match &told.what {
        Telling::Expected(met) => Some(met.is_ok()),
        _ => None,
    };
    report.told.iter().filter_map(met).collect()
}

/// The first condition of each pair must be met, the second must not be met.
fn all_pairs(story: &str, pairs: &[(&str, &str)]) {
    let (true_ones, false_ones): (Vec<&str>, Vec<&str>) = pairs.iter().copied().unzip();
    for (condition, met) in true_ones.iter().zip(met(story, &true_ones)) {
        assert!(met, "{condition}");
    }
    for (condition, met) in false_ones.iter().zip(met(story, &false_ones)) {
        assert!(!met, "{condition}");
    }
    let is_simple = |condition: &&&str| {
        !(condition.starts_with("not ") || condition.contains(" and ") || condition.contains(" or "))
    };
    let simple = false_ones.iter().filter(is_simple);
    let opposite: Vec<String> = simple.map(|condition| format!("not {condition}")).collect();
    let opposite: Vec<&str> = opposite.iter().map(String::as_str).collect();
    assert!(met(story, &opposite).into_iter().all(|met| met));
}

#[test]
fn conditions_are_correct_in_the_middle_of_a_term() {
    let story = "nodes 5\nspares n9\nhold everything\nn1 starts an election, reaching n2 to n4\nk1 puts x = 1 at n1\nafter 100ms\n\
                 n1 replicates to n2 n3\nk2 gets x at n1\nafter 100ms\nn1 replicates to n2 n3\nk3 gets x at n1\nafter 100ms\ncrash n4";
    all_pairs(
        story,
        &[
            ("n1 leads", "n2 leads"),
            ("c1 has a leader other than n2", "c1 has a leader other than n1"),
            ("n2 follows", "n1 follows"),
            ("n2 follows n1", "n2 follows n3"),
            ("not n2 is a candidate", "n1 is a candidate"),
            ("n9 is spare", "n1 is spare"),
            ("n1 is up", "n4 is up"),
            ("n4 is down", "n1 is down"),
            ("n1 is in c1", "n9 is in c1"),
            ("n2 log is 1 1(x = 1) 1(gets x)", "n2 log is 1 1(x = 2) 1(gets x)"),
            ("n2 log is 1(noop) 1 1", "n2 log is 1(config) 1 1"),
            ("n2 log is 1 1 1", "n2 log is 1 1"),
            ("n2 log is like n3", "n2 log is like n5"),
            ("n5 log is empty", "n1 log is empty"),
            ("n1 term 1", "n1 term 2"),
            ("n1 epoch 0", "n1 epoch 1"),
            ("n2 voted for n1", "n2 voted for nobody"),
            ("n5 voted for nobody", "n5 voted for n1"),
            ("committed n1 3", "committed n1 2"),
            ("committed n1 at least 2", "committed n1 at least 4"),
            ("n1 has committed at least 3", "n2 has committed 4"),
            ("n1 term at least 1", "n1 term at least 2"),
            ("n1 epoch at least 0", "c1 epoch at least 1"),
            ("not n2 is a learner", "n1 is a learner"),
            ("c1 learners nobody", "c1 learners n5"),
            ("not n1 is a pre-candidate", "n2 is a pre-candidate"),
            ("not n1 is paused", "n1 is paused"),
            ("n1 leads and n2 follows n1", "n1 leads and n2 leads"),
            ("n2 leads or n1 leads", "n2 leads or n3 leads"),
            ("n2 leads or n1 leads and n2 follows", "n1 leads and n2 leads or n3 leads"),
            ("clusters c1 and c1 has a leader", "clusters c1 and c1 has no leader"),
            ("n1 members n1 to n5 and n1 quorum 3", "n1 members n1 n2 and n3 and n1 quorum 3"),
            ("c1 owns all keys and k2 is answered", "c1 owns keys up to m and from p and k2 is answered"),
            ("n1 members n1 to n5", "n1 members n1 n2"),
            ("n1 quorum 3", "n1 quorum 4"),
            ("n1 crossed 0 boundaries", "n1 crossed 1 boundary"),
            ("not n1 crossed by pull", "n1 pulls"),
            ("c1 has a leader", "c1 has no leader"),
            ("not c1 has ended", "c1 has ended"),
            ("cluster c1 members n1 to n5", "cluster c1 members n1"),
            ("c1 epoch 0", "c1 epoch 1"),
            ("c1 quorum 3", "c1 quorum 2"),
            ("c1 owns all keys", "c1 owns keys up to m"),
            ("c1 stage stable", "c1 stage changing"),
            ("clusters c1", "clusters c1 c2"),
            ("not logs of c1 agree", "logs of c1 agree"),
            ("key x = 1 in c1", "key x = 2 in c1"),
            ("key y is absent in c1", "key x is absent in c1"),
            ("k2 is answered", "k3 is answered"),
            ("k3 waits", "k1 waits"),
            ("k2 reads 1", "k2 reads nothing"),
            ("n1 log has 4 entries", "n1 log has at most 3 entries"),
            ("n1 term at most 1", "n1 term at most 0"),
            ("any node of c1 leads", "any node of c1 is spare"),
            ("any of n1, n2 and n3 leads", "any of n2 n3 leads"),
            ("each of n2 and n3 follows n1 and n1 leads", "every node of c1 is up"),
            ("any of n2 n1 sends append", "any of n2 n3 sends append"),
            ("n2 received 0 snapshots", "n2 received 1 snapshot"),
            ("no violation", "violation log-matching"),
            ("not everything is settled", "everything is settled"),
        ],
    );
}

#[test]
fn conditions_are_correct_after_splits_and_merges() {
    let story = "seed 2\nnodes 6\nuntil everything is settled\nsplit c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m\nafter 1s\n\
                 until everything is settled\nmerge c2 with c3\nuntil clusters c4\nuntil everything is settled";
    all_pairs(
        story,
        &[
            ("c1 has ended", "c4 has ended"),
            ("n1 crossed 2 boundaries", "n1 crossed 1 boundary"),
            ("merge tx1 committed in c4", "merge tx1 aborted in c4"),
            ("accepted", "refused P1"),
            ("n1 epoch 2", "n1 epoch 1"),
            ("everything is settled", "not everything is settled"),
        ],
    );
    let ways = ["counting", "leader", "notice", "pull"].map(|way| format!("n1 crossed by {way}"));
    let ways: Vec<&str> = ways.iter().map(String::as_str).collect();
    assert_eq!(met(story, &ways).into_iter().filter(|met| *met).count(), 1);
}

#[test]
fn conditions_are_correct_for_refused_requests() {
    let story = "nodes 5\nuntil everything is settled\nremove n1 n2 n3 from c1";
    let conditions = [
        "refused P2",
        "refused too-many-removed",
        "refused P1",
        "refused P3",
        "refused no-change",
        "accepted",
    ];
    assert_eq!(met(story, &conditions), [true, true, false, false, false, false]);
}

#[test]
fn a_scenario_can_wait_for_a_message_and_hold_it() {
    let report = must_pass(
        "nodes 3\nspares n4\nn1 times out\nuntil n1 sends request-vote to n3\nuntil everything is settled\n\
         k1 puts x = 1 at n1\nexpect k1 sends request to n1 and k1 sends request\nexpect not k1 sends request to n2\n\
         until n1 sends reply to k1\nadd n4 to c1\nexpect not n4 has a snapshot\nuntil n1 sends install-snapshot to n4\n\
         drop install-snapshot to n4\nexpect not n1 sends install-snapshot\nuntil n1 sends install-snapshot and n4 is spare\n\
         until n4 has a snapshot\nexpect not n1 has a snapshot",
    );
    assert_eq!(report.run.commands.len(), 4);
    let why = must_fail("nodes 3\nuntil n1 sends install-snapshot to n2 within 1s");
    assert!(why.ends_with("no install-snapshot from n1 to n2 is in flight"), "{why}");
    must_pass(
        "nodes 4\nuntil c1 has a leader\nstop and split c1 into n1 n2 with keys up to m | n3 n4 with keys from m\n\
         expect the manager sends order to n3\nuntil n3 sends done to the manager",
    );
}

#[test]
fn the_reference_lists_every_kind_of_message() {
    let reference = include_str!("../../../../../docs/scenario.md");
    let (_, section) = reference.split_once("#### Kinds of messages").unwrap();
    let rows =
        section.lines().skip_while(|line| !line.starts_with("| `")).take_while(|line| line.starts_with('|'));
    let named = rows.flat_map(|row| row.split('|').nth(1).unwrap().split('`').skip(1).step_by(2));
    let mut named: Vec<&str> = named.collect();
    named.sort_unstable();
    let mut kinds = recraft_scenario::kinds_of_messages();
    kinds.sort_unstable();
    assert_eq!(named, kinds);
}

#[test]
fn a_cluster_cannot_commit_while_it_follows_a_leader_that_receives_nothing() {
    let deaf =
        "nodes 3\nn1 starts as leader, with term 1, log 1\ncut n2 -> n1, n3 -> n1\nk1 puts x = 1\nafter 3s";
    all_pairs(deaf, &[("c1 cannot commit", "c1 can commit"), ("n1 leads and k1 waits", "n1 can commit")]);
    // n2 misses the heartbeats, and takes n3 with it into a later term.
    let replaced = format!("{deaf}\ncut n1 -> n2");
    all_pairs(&replaced, &[("c1 can commit", "c1 cannot commit")]);
    all_pairs(&format!("{replaced}\nafter 3s"), &[("c1 has a leader other than n1", "n1 can commit")]);
}

#[test]
fn a_pause_stops_an_election_but_does_not_make_an_entry_safe() {
    let paused = "nodes 3\nn1 starts as leader, with term 2, log 1 2\nn2 starts with term 2, log 1\n\
                  n3 starts with term 2, log 1\npause n2\npause n3";
    all_pairs(
        paused,
        &[
            ("the last entry of n1 can be lost", "n2 can win"),
            ("the last entry of n1 can survive", "n1 can win"),
            ("c1 cannot commit", "n1 can commit"),
        ],
    );
}
