//! A forced recovery from a lost quorum: what it loses, what it refuses, and what the lab says about it.

use recraft_checks::RecoveryBlame;
use recraft_explain::facts::Facts;
use recraft_explain::now::Now;
use recraft_explain::words::violations::with_cause;
use recraft_i18n::NUMBERS;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scenario::library::Entry;
use recraft_scenario::{parse, play};
use recraft_sim::world::World;

/// n1 leads, and all nodes have x = 1.
fn text(nodes: u32, lines: &str) -> String {
    format!(
        "recraft scenario 1\nnodes {nodes}\nn1 times out\nk1 puts x = 1\nuntil everything is settled\n{lines}"
    )
}

/// Plays lines that must all succeed. Violations are allowed.
fn world(nodes: u32, lines: &str) -> World {
    let report = play(&parse(&text(nodes, lines)).unwrap());
    assert_eq!(report.told.iter().find_map(|told| told.failure()), None);
    report.world
}

fn violations(world: &World) -> Vec<String> {
    world.checks().violations().map(|violation| with_cause(violation, NUMBERS)).collect()
}

const MISSED_WRITE: &str = "crash n3\nk1 puts x = 2\nuntil k1 is answered\n";
const RECOVERY: &str = "crash n1 n2\nforce members of c1 to n3\nrestart n3\nuntil n3 leads\n";

#[test]
fn a_survivor_with_all_writes_loses_nothing_and_takes_the_wiped_nodes_back() {
    let alone = world(3, &format!("crash n3\n{RECOVERY}"));
    assert!(Facts::of(&alone).membership().into_iter().eq([(NodeId(3), ClusterId(1))]));
    assert_eq!(Now::of(&alone).what, "n3 leads term 2");
    let whole = world(
        3,
        &format!(
            "crash n3\n{RECOVERY}n1 loses its disk\nn2 loses its disk\nrestart n1 n2\nadd n1 n2 to c1
            until everything is settled\ncrash n3\nk1 gets x\nuntil k1 reads 1"
        ),
    );
    assert_eq!(whole.checks().first_violation(), None);
}

#[test]
fn only_confirmed_writes_count_as_lost_and_later_writes_violate_nothing() {
    let world = world(
        3,
        &format!(
            "{MISSED_WRITE}k1 gets x\nuntil k1 is answered\nk1 sets x = 2 if it is 4\nuntil k1 is answered
            k1 deletes y\nuntil k1 is answered
            k2 appends a to z at n1\nuntil n1 sends reply to k2\ndrop reply to k2
            {RECOVERY}until k2 is answered\nk1 appends b to x\nuntil k1 is answered
            expect key z = a in n3 and key x = 1b in n3"
        ),
    );
    assert_eq!(
        violations(&world),
        [
            "the forced recovery of c1 kept the log of n3, which lacks 2 confirmed writes (x = 2 and “delete y”)"
        ]
    );
    assert_eq!(Now::of(&world).what, "The forced recovery has lost data");
}

#[test]
fn all_survivors_get_the_latest_log_with_its_uncommitted_writes() {
    let before = "crash n2 n3 n4 n5\nk1 appends a to x at n1\nafter 50ms\ncrash n1\n";
    let stuck = world(5, before);
    let cost =
        stuck.checks().recovery_cost(ClusterId(1), &stuck.server(NodeId(1)).unwrap().durable().log).unwrap();
    assert_eq!((cost.lost.len(), cost.adopted.len()), (0, 1));
    world(
        5,
        &format!(
            "{before}force members of c1 to n1 n2 n3\nrestart n2 n3\nexpect key x = 1a in n2
            until everything is settled\nexpect key x = 1a in c1 and c1 quorum 2 and no violation"
        ),
    );
}

#[test]
fn the_recovery_is_blamed_with_certainty_only_if_nothing_else_is_broken() {
    for (other_fault, blame) in [
        ("", "(caused by a forced recovery)"),
        ("n1 loses its disk", "(caused by a forced recovery)"),
        ("n3 loses its last entry\nrestart n3", "(possibly caused by a forced recovery)"),
        ("set mistake read-from-deposed-leader", "(possibly caused by a forced recovery)"),
    ] {
        let world = world(3, &format!("{MISSED_WRITE}{RECOVERY}{other_fault}\nk1 gets x\nuntil k1 reads 1"));
        let all = violations(&world);
        let stale_read = all.iter().find(|text| text.starts_with("k1 sent")).unwrap();
        assert!(stale_read.ends_with(blame), "{other_fault}: {stale_read}");
    }
}

#[test]
fn the_return_of_the_old_majority_is_a_split_brain_that_the_recovery_has_caused() {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == "the-old-majority-returns").unwrap();
    let world = play(entry.scenario()).world;
    assert_eq!(Now::of(&world).what, "An excluded node has committed entries");
    assert!(world.checks().violations().all(|violation| violation.recovery == Some(RecoveryBlame::Certain)));
    assert_eq!(world.cluster(ClusterId(1)).unwrap().leader, Some(NodeId(3)));
    let log = &world.server(NodeId(3)).unwrap().durable().log;
    assert_eq!(world.checks().recovery_cost(ClusterId(1), log), None, "no list would be true");
}

#[test]
fn an_impossible_recovery_is_refused_with_its_reason() {
    let split = "split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m\n";
    let halves = format!("{split}until the new clusters serve\n");
    let promised = format!("{halves}merge c2 with c3\nuntil c3 stage merge-prepared\n");
    for (before, command, reason) in [
        ("", "c1 to n3", "n3 is running"),
        ("", "c1 to nobody", "at least one survivor"),
        ("", "c1 to n9", "there is no n9"),
        ("n3 loses its disk", "c1 to n3", "n3 is not a survivor of c1"),
        (&format!("{split}crash n3"), "c1 to n3", "n1 is running, and can still carry out"),
        (
            &format!("{split}until c1 stage split-leaving\ncrash n1 to n6"),
            "c1 to n3",
            "c1 has committed the plan",
        ),
        (&format!("{split}crash n3"), "c2 to n3", "c2 does not exist yet"),
        (&format!("crash n3\nstop and {split}"), "c1 to n3", "the manager is changing c1"),
        (&format!("{halves}crash n3"), "c1 to n3", "c1 has split or merged"),
        (&format!("{halves}crash n3"), "c3 to n3", "n3 is not a survivor of c3"),
        (&format!("crash n3\n{halves}"), "c2 to n3", "n3 has missed the end"),
        (&format!("{halves}merge c2 with c3\ncrash n4"), "c3 to n4", "c2 is coordinating a merge with c3"),
        (&format!("{promised}crash n1 to n6"), "c2 to n1", "only c2 can decide"),
        (
            &format!("{promised}until c2 stage merge-leaving\ncrash n1 to n6"),
            "c3 to n4",
            "c2 has not finished it",
        ),
        (&format!("{promised}until c2 has ended\ncrash n1 to n6"), "c3 to n4", "c3 has not finished it"),
        (&format!("{promised}until c2 has ended\ncrash n1 to n6"), "c4 to n1", "c3 has not finished it"),
    ] {
        let report = play(&parse(&text(6, &format!("{before}\nforce members of {command}"))).unwrap());
        let failure = report.told.iter().find_map(|told| told.failure()).unwrap_or_default();
        assert!(failure.contains(reason), "{before}: {failure}");
    }
}

const TWO_CLUSTERS: &str = "recraft scenario 1\ncluster c1 of n1 n2 n3 with keys up to m
    cluster c2 of n4 n5 n6 with keys from m\nn1 times out\nn4 times out\nuntil everything is settled\n";

fn first_failure(text: &str) -> Option<String> {
    let report = play(&parse(text).unwrap());
    report.told.iter().find_map(|told| told.failure()).map(ToString::to_string)
}

#[test]
fn a_survivor_with_an_uncommitted_split_continues_without_it_but_not_in_edition_6() {
    let lines =
        "cut off n1\nsplit c1 into n1 with keys up to m | n2 n3 with keys from m\ncrash n1 n2 n3\nheal
        force members of c1 to n1 n2\nrestart n1 n2\nuntil everything is settled
        k1 puts z = 1\nuntil k1 is answered\nexpect c1 stage stable and key z = 1 in c1 and no violation";
    assert_eq!(world(3, lines).lineage().iter().count(), 1);
    let failure = first_failure(&text(3, lines).replace("nodes 3", "edition 6\nnodes 3")).unwrap();
    assert!(failure.contains("use edition 7"), "{failure}");
}

#[test]
fn a_recovered_coordinator_knows_the_abort_that_its_survivor_has_missed() {
    let lines = "crash n3\nmerge c1 with c2\nuntil c2 stage merge-prepared\npartition n1 n2 n3
        cancel merge tx1 of c1\nuntil merge tx1 aborted in c1\ncrash n1 n2\nafter 100ms\nheal\nafter 1s\nexpect c2 stage merge-prepared
        force members of c1 to n3\nrestart n3\nuntil merge tx1 aborted in c2\nuntil everything is settled
        merge c2 with c1\nuntil the new clusters serve\nexpect no violation";
    assert_eq!(first_failure(&format!("{TWO_CLUSTERS}{lines}")), None);
}

#[test]
fn a_merge_that_only_its_coordinator_knows_is_dropped() {
    let lines =
        "partition n1 n2 n3\nmerge c1 with c2\nafter 1s\nexpect c1 stage merge-prepared\ncrash n1 n2 n3\nheal
        force members of c1 to n3\nrestart n3\nuntil everything is settled
        expect c1 stage stable and c2 stage stable and merge tx1 aborted in c1 and no violation";
    assert_eq!(first_failure(&format!("{TWO_CLUSTERS}{lines}")), None);
}

#[test]
fn a_plan_that_a_later_leader_has_left_behind_blocks_nothing() {
    let new_leader = |cluster, old| format!("until {cluster} has a leader other than {old}\nafter 500ms\n");
    for (before, recovered) in [
        // The decision is only on a dead node, and its successor cancels the merge.
        (
            format!(
                "merge c1 with c2\nuntil c1 stage merge-leaving\ncut off n1\ncrash n1 n4 n5 n6\n{}cancel merge tx1 of c1
                until merge tx1 aborted in c1",
                new_leader("c1", "n1")
            ),
            "c2 to n6",
        ),
        // A former leader still runs, but can never commit its plan.
        (format!("cut off n1\nmerge c1 with c2\n{}crash n4 n5 n6", new_leader("c1", "n1")), "c2 to n6"),
        // Only the dead leader of the participant has the plan.
        (
            format!(
                "merge c1 with c2\nuntil c2 stage merge-prepared\ncut off n4\ncrash n1 n2 n3 n4\n{}",
                new_leader("c2", "n4")
            ),
            "c1 to n3",
        ),
    ] {
        let text = format!("{TWO_CLUSTERS}{before}\nforce members of {recovered}");
        assert_eq!(first_failure(&text), None, "{before}");
    }
}

#[test]
fn a_plan_stays_open_while_a_node_with_it_can_win_an_election() {
    let split = "recraft scenario 1\nnodes 5\nn1 times out\nuntil everything is settled\npartition n1 n2
        split c1 into n1 n2 with keys up to m | n3 n4 n5 with keys from m\nafter 60ms
        n5 times out\nuntil n5 leads\ncut off n5\ncrash n5\nafter 30ms\nforce members of c1 to n5";
    assert!(first_failure(split).unwrap().contains("n1 is running"));
    let merge = format!(
        "{TWO_CLUSTERS}cut off n1\nmerge c1 with c2\nn3 times out\nuntil n3 leads\ncut off n3\ncrash n3 n4 n5 n6
        after 30ms\nheal\nforce members of c2 to n6"
    );
    assert!(first_failure(&merge).unwrap().contains("c1 is coordinating a merge with c2"));
}

#[test]
fn entries_in_flight_do_not_undo_the_recovery() {
    world(
        3,
        &format!("add spare n4\nadd n4 to c1\ncrash n3\n{RECOVERY}expect n3 members n3 and no violation"),
    );
}

#[test]
fn an_excluded_node_can_return_with_a_wiped_disk_but_not_with_another_history() {
    let in_high_term = "crash n3\ncut off n2\nuntil n2 term at least 5\nheal\n";
    let add = "restart n2\nadd n2 to c1\nafter 1s\n";
    world(
        3,
        &format!("{in_high_term}{RECOVERY}n2 loses its disk\n{add}expect n2 follows n3 and no violation"),
    );
    world(
        3,
        &format!(
            "{MISSED_WRITE}after 200ms\ncompact n2\n{RECOVERY}{add}expect violation state-machine-safety"
        ),
    );
}

#[test]
fn an_excluded_leader_counts_while_the_survivor_follows_it() {
    let world = world(3, "crash n3\nforce members of c1 to n3\nrestart n3\nafter 1s\nexpect c1 has a leader");
    assert_eq!(Now::of(&world).what, "n1 leads term 1");
}

#[test]
fn a_reused_term_is_not_told_as_two_present_leaders() {
    let world = world(3, &format!("crash n3\nn2 times out\nuntil n2 leads\n{RECOVERY}"));
    assert_eq!(
        violations(&world),
        ["n3 won term 2 of c1, which n2 had already won (caused by a forced recovery)"]
    );
}
