//! Commands: what each can do, and when it makes a scenario fail.

use crate::stories::{must_fail, must_pass};

const SETUP: &str = "nodes 3\nspares n4\nset learners on\nn1 times out\nuntil everything is settled\n";

#[test]
fn a_leader_can_replicate_to_itself_and_to_a_removed_follower() {
    must_pass(
        "nodes 4\nhold everything\nn1 starts an election, reaching n2 n3 n4\nn1 replicates to n1 to n4\n\
         remove n4 from c1\nn1 replicates to n2 n3 n4\nexpect cluster c1 members n1 n2 n3",
    );
    let stranger =
        "nodes 3\nspares n4\nhold everything\nn1 starts an election, reaching n2\nn1 replicates to n4";
    assert!(must_fail(stranger).contains("it is not in its cluster"));
}

#[test]
fn one_line_can_cut_several_links() {
    must_pass(
        "nodes 5\nhold everything\ncut n1 <-> n2 n3, n4 -> n1 and n1 -> n5\nn1 starts an election, reaching n2 to n5\n\
         expect each of n2 n3 n5 term 0 and n4 term 1 and n1 is a candidate\nrestore n1 <-> n2 n3\nn1 starts an election, reaching n2 n3\nexpect n1 leads",
    );
}

#[test]
fn an_election_step_fails_if_no_election_starts() {
    let elected = "nodes 3\nspares n4\nhold everything\nn1 starts an election, reaching n2\n";
    assert!(must_fail(&format!("{elected}n1 starts an election, reaching n2")).contains("n1 is the leader"));
    assert!(must_fail(&format!("{elected}n4 starts an election, reaching n2")).contains("n4 is a spare"));
    must_pass(
        "nodes 3\nset pre-vote on\nhold everything\nn1 starts an election, reaching nobody\nexpect n1 is a pre-candidate",
    );
}

#[test]
fn drop_everything_does_not_drop_client_requests() {
    must_pass(&format!(
        "{SETUP}k1 puts x = 1 at n1\nfire heartbeat timer of n1\ndrop everything\nuntil k1 is answered within 300ms"
    ));
    must_pass(&format!("{SETUP}k1 puts x = 1 at n1\ndrop request\nafter 100ms\nexpect k1 waits"));
}

#[test]
fn a_scenario_can_choose_between_equal_messages_by_position() {
    let story = "nodes 3\nset window 8, latency 10ms\n";
    let story = story.replace(", latency 10ms", "\nset latency 10ms");
    let led = format!(
        "{story}n1 times out\nuntil everything is settled\nk1 puts a = 1 at n1\nk2 puts b = 2 at n1\nafter 11ms\n"
    );
    for (place, log) in [("first", "1"), ("last", "1 1(a = 1)")] {
        let report =
            must_pass(&format!("{led}drop the {place} append to n2\nafter 15ms\nexpect n2 log is {log}"));
        assert_eq!(report.run.commands.len(), 4);
    }
    assert!(must_fail(&format!("{led}drop the third append to n2")).contains("no such message"));
}

#[test]
fn one_node_compacts_its_log_and_the_logs_still_agree() {
    let story =
        format!("{SETUP}k1 puts x = 1\nuntil k1 is answered\nk1 puts x = 2\nuntil everything is settled\n");
    let report = must_pass(&format!(
        "{story}compact n2 up to index 2\nexpect n2 log is 1(x = 2)\nexpect logs of c1 agree\nexpect n2 log is like n1\n\
         compact n3\nexpect n3 log is empty\nexpect logs of c1 agree\ncrash n2\nrestart n2\nuntil everything is settled\n\
         expect key x = 2 in c1\nadd n4 to c1\nuntil everything is settled\nexpect logs of c1 agree"
    ));
    let replayed = report.run.play(report.world.now_us());
    assert_eq!(replayed.full_hash(), report.world.full_hash());
}

#[test]
fn a_scenario_counts_the_snapshots_that_a_node_received() {
    must_pass(&format!(
        "{SETUP}crash n3\nk1 puts x = 1\nuntil k1 is answered\ncompact n1\nrestart n3\nuntil everything is settled\nafter 1s\n\
         expect n3 received 1 snapshot\nexpect n2 received 0 snapshots\nexpect not n3 received at least 2 snapshots"
    ));
}

#[test]
fn a_node_without_its_disk_restarts_empty_and_catches_up() {
    must_pass(&format!(
        "{SETUP}k1 puts x = 1\nuntil everything is settled\nn2 loses its disk\nexpect n2 is down\nrestart n2\nexpect n2 is spare\n\
         until everything is settled\nexpect n2 is in c1\nexpect logs of c1 agree"
    ));
}

#[test]
fn a_node_loses_its_last_entries_but_not_its_term_and_its_vote() {
    let start =
        format!("{SETUP}k1 puts x = 1\nuntil k1 is answered\nk1 puts x = 2\nuntil everything is settled\n");
    must_pass(&format!(
        "{start}n2 loses its last 2 entries\nexpect n2 is down and n2 log is 1\nn2 loses its last entry\nrestart n2\n\
         expect n2 log has 0 entries and n2 term 1 and n2 voted for n1\nuntil key x = 2 in n2"
    ));
    assert!(must_fail(&format!("{start}n2 loses its last 4 entries")).contains("n2 can lose 1 to 3 entries"));
    assert!(must_fail(&format!("{start}n4 loses its last entry")).contains("n4 is a spare node"));
}

#[test]
fn a_leader_replicates_entries_that_the_follower_has_acknowledged_and_lost() {
    must_pass(
        "nodes 3\nhold everything\nn1 starts an election, reaching n2\nk1 puts x = 1 at n1\nafter 50ms\nn1 replicates to n2\n\
         n2 loses its last 2 entries\nrestart n2\nn1 replicates to n2\nexpect n2 log is 1 1",
    );
}

#[test]
fn a_paused_leader_is_replaced_and_steps_down_on_resume() {
    let report = must_pass(&format!(
        "{SETUP}pause n1\nexpect n1 is paused\nk1 puts x = 1 at n1\nuntil n2 leads or n3 leads\nexpect n1 leads\ntry pause n1\n\
         after 1s\nresume n1\nuntil everything is settled\nexpect n1 follows and not n1 is paused\nexpect key x = 1 in c1"
    ));
    let replayed = report.run.play(report.world.now_us());
    assert_eq!(replayed.full_hash(), report.world.full_hash());
    assert!(must_fail(&format!("{SETUP}pause n1\nn1 times out")).contains("resume it first"));
    assert!(must_fail(&format!("{SETUP}resume n1")).contains("already running"));
    must_pass(&format!("{SETUP}pause n2\ncrash n2\nrestart n2\nuntil everything is settled"));
}

#[test]
fn a_lease_runs_out_while_its_leader_is_paused() {
    must_pass(
        "nodes 3\nset reads by lease\nn1 times out\nuntil everything is settled\npause n1\npartition n1\n\
         until c1 has a leader other than n1\nk1 puts x = 1\nuntil k1 is answered\nresume n1\nk2 gets x at n1\n\
         after 50ms\nexpect k2 waits\nheal\nuntil everything is settled\nexpect k2 reads 1",
    );
}

#[test]
fn a_lease_ends_if_a_follower_may_vote_early() {
    must_pass(
        "nodes 3\nset latency 2ms\nset reads by lease\nn1 times out\nuntil everything is settled\npartition n1\n\
         fire leader alive timer of n2\nfire leader alive timer of n3\nn2 times out\nuntil n2 leads within 10ms\n\
         k1 puts x = 1 at n2\nuntil k1 is answered within 10ms\nk2 gets x at n1\nafter 10ms\nexpect k2 waits",
    );
}

#[test]
fn a_member_becomes_a_learner_and_a_member_again() {
    must_pass(&format!(
        "{SETUP}demote n3 in c1\nuntil everything is settled\nexpect n3 is a learner and c1 learners n3 and cluster c1 members n1 n2\n\
         promote n3 in c1\nuntil everything is settled\nexpect c1 learners nobody and not n3 is a learner"
    ));
}

#[test]
fn a_leader_becomes_a_learner_of_the_next_leader() {
    must_pass(&format!(
        "{SETUP}demote n1 in c1\nuntil everything is settled\nexpect n1 is a learner and cluster c1 members n2 n3\n\
         expect c1 has a leader other than n1"
    ));
}

#[test]
fn a_refused_request_fails_unless_the_scenario_checks_it() {
    let refused = format!("{SETUP}remove n2 n3 from c1\n");
    assert!(must_fail(&format!("{refused}after 1s")).contains("add `expect refused too-many-removed`"));
    must_pass(&format!("{refused}expect refused P2\nheal\nlet x be n1"));
    must_pass(&format!("{SETUP}try remove n2 n3 from c1\nafter 1s"));
    let asked = "ask \"May both leave?\" choices \"yes\" when accepted | \"no\" when refused P2";
    must_pass(&format!("{SETUP}{asked}\nremove n2 n3 from c1\nreveal"));
}

#[test]
fn the_stale_log_mistake_also_shows_with_pre_vote() {
    for extension in ["pre-vote off", "pre-vote on"] {
        must_pass(&format!(
            "nodes 3\nset {extension}, mistake vote-for-stale-log\nhold everything\nn1 starts an election, reaching n2\n\
             n1 replicates to n2\nfire leader alive timer of n2\nn3 starts an election, reaching n2\n\
             n3 starts an election, reaching n2\nexpect n3 leads and violation leader-completeness"
        ));
    }
}

#[test]
fn a_client_can_be_the_sender_or_the_receiver_of_messages() {
    let asked = format!("{SETUP}k1 puts x = 1 at n1\nk2 puts y = 2 at n1\n");
    for line in ["drop request from k1", "drop messages from k1", "drop reply to k1 for 200ms"] {
        must_pass(&format!("{asked}{line}\nafter 200ms\nexpect k1 waits and k2 is answered"));
    }
    assert_eq!(must_fail(&format!("{asked}drop request from k3")), "no such message is in flight");
}
