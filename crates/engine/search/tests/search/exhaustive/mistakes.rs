//! The exhaustive search finds each deliberate mistake that a small world can show, on a shortest way. The
//! checks of the simulated world find it too, if it follows the same way.

use recraft_checks::Property;
use recraft_history::settled::why_unsettled;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_search::exhaustive::recraft::{Bounds, Recraft, Scope, Trace, worlds};
use recraft_search::exhaustive::search::Search;

/// The maximum number of states for a search in these tests.
const STATES_MAX: usize = 400_000;

/// Every run must settle within this time, in microseconds, if you do nothing.
const QUIET_US: u64 = 40_000_000;

fn search(scope: Scope, states_max: usize) -> Option<Trace> {
    let mut search = Search::new(Recraft::new(scope));
    while !search.progress().done && search.progress().states < states_max {
        search.advance(10_000);
    }
    search.found()
}

/// Expects that the mistake violates this property after exactly this many steps, and not after fewer.
#[track_caller]
fn finds(mistake: Mistake, scope: Scope, property: Property, steps: usize) {
    finds_among(STATES_MAX, mistake, scope, property, steps);
}

/// Like [`finds`], with another maximum number of states.
#[track_caller]
fn finds_among(states_max: usize, mistake: Mistake, scope: Scope, property: Property, steps: usize) {
    let scope = worlds::with_mistake(scope, mistake);
    let trace = search(scope.clone(), states_max).unwrap_or_else(|| panic!("{mistake} was not found"));
    let breach = &trace.breach;
    assert_eq!((breach.property, trace.actions.len()), (property, steps), "{mistake}\n{trace}");
    let run = trace.run(&scope).unwrap_or_else(|| panic!("no run along\n{trace}"));
    let world = run.play(run.last_command_us() + 5_000_000);
    let seen: Vec<_> = world.checks().violations().collect();
    assert!(!seen.is_empty(), "the simulator's own checks see nothing wrong along\n{trace}");
    // Without the mistake, the same steps must not violate anything. Some of them may not be possible.
    let mut right = run.clone();
    right.setup.settings.mistakes = Mistakes::NONE;
    let world = right.play(run.last_command_us() + 5_000_000);
    assert_eq!(world.checks().violations().count(), 0, "the way is unsafe without the mistake\n{trace}");
}

fn elections(scope: Scope, elections: u8, crashes: u8) -> Scope {
    let bounds = Bounds { last_term: u32::from(elections), elections, crashes, ..Bounds::default() };
    Scope { bounds, ..scope }
}

#[test]
fn a_quorum_below_a_majority_elects_two_leaders() {
    finds(Mistake::MajorityOffByOne, elections(worlds::cluster(3), 2, 0), Property::ElectionSafety, 2);
}

#[test]
fn votes_for_a_stale_log_lose_committed_entries() {
    finds(Mistake::VoteForStaleLog, elections(worlds::cluster(3), 2, 0), Property::LeaderCompleteness, 8);
}

/// Figure 8 of the Raft paper, from its third step.
#[test]
fn an_old_entry_committed_by_counting_is_overwritten() {
    finds(Mistake::CommitOldTermByCounting, worlds::figure_8(), Property::LeaderCompleteness, 11);
}

#[test]
fn a_node_that_forgets_its_vote_votes_twice() {
    finds(Mistake::ForgetVoteAtRestart, elections(worlds::cluster(3), 2, 1), Property::NoDoubleVote, 5);
}

#[test]
fn a_node_that_forgets_its_log_loses_committed_entries() {
    finds(Mistake::ForgetLogAtRestart, elections(worlds::cluster(3), 2, 1), Property::LeaderCompleteness, 10);
}

#[test]
fn a_participant_that_decides_alone_breaks_merge_agreement() {
    finds(Mistake::DecideAlone, worlds::merge_of_two_pairs(), Property::TwoPhaseAgreement, 12);
}

#[test]
fn electing_with_the_old_quorum_during_a_split_loses_entries() {
    finds(Mistake::ElectSplitWithOldQuorum, worlds::split_of_three(), Property::LeaderCompleteness, 6);
}

#[test]
fn committing_with_one_subcluster_during_a_split_loses_entries() {
    finds(Mistake::CommitJointWithOneSub, worlds::split_of_three(), Property::LeaderCompleteness, 4);
}

#[test]
fn appending_c_new_before_c_joint_commits_loses_entries() {
    finds(Mistake::LeaveJointEarly, worlds::split_of_three(), Property::LeaderCompleteness, 4);
}

#[test]
#[ignore = "slow"]
fn adding_two_nodes_with_a_simple_majority_loses_entries() {
    finds(Mistake::AddWithoutLargerQuorum, worlds::three_become_five(), Property::LeaderCompleteness, 16);
}

#[test]
fn a_merge_without_data_exchange_loses_writes() {
    finds(Mistake::ResumeWithoutExchange, worlds::merge_of_two_with_data(), Property::NothingLost, 4);
}

#[test]
fn a_cluster_that_prepares_two_merges_joins_both() {
    finds(Mistake::TwoMergesAtOnce, worlds::two_merges_of_three(), Property::RangeOwnership, 6);
}

/// The bug in single-server changes of 2015. With so many nodes, the way is always long.
#[test]
#[ignore = "slow"]
fn a_membership_change_before_the_first_commit_loses_entries() {
    let mistake = Mistake::ChangeBeforeCommitInTerm;
    finds_among(700_000, mistake, worlds::two_removed(), Property::LeaderCompleteness, 13);
}

#[test]
fn electing_with_an_uncommitted_c_new_elects_two_leaders() {
    let mistake = Mistake::ElectByAppendedSplitNew;
    finds(mistake, worlds::split_led_by_the_pair(), Property::ElectionSafety, 11);
}

#[test]
fn keeping_the_term_after_a_split_allows_two_leaders() {
    let mistake = Mistake::CarryTermAcrossBoundary;
    finds(mistake, worlds::three_part_from_one(), Property::ElectionSafety, 13);
}

#[test]
fn a_pull_past_the_boundary_commits_entries_of_another_cluster() {
    finds(Mistake::PullPastBoundary, worlds::one_parts_from_three(), Property::LeaderCompleteness, 15);
}

#[test]
fn votes_across_epochs_elect_two_leaders() {
    finds(Mistake::VoteAcrossEpochs, worlds::two_stand_after_a_split(), Property::ElectionSafety, 15);
}

#[test]
fn entries_accepted_across_epochs_are_lost_at_the_boundary() {
    finds(Mistake::AppendAcrossEpochs, worlds::three_part_from_one(), Property::LeaderCompleteness, 14);
}

#[test]
fn a_repeated_command_takes_effect_twice_without_sessions() {
    finds(Mistake::RetryWithoutSessions, worlds::append_asked_twice(), Property::ExactlyOnce, 6);
}

#[test]
fn a_deposed_leader_answers_reads_with_old_values() {
    finds(Mistake::ReadFromDeposedLeader, worlds::write_and_read(), Property::Linearizability, 7);
}

/// This mistake does not violate anything in a single state, but a node waits for ever for data that others
/// have deleted. So the simulated world does not settle.
#[test]
fn deleting_boundary_data_early_leaves_a_node_behind_forever() {
    let scope = worlds::with_mistake(worlds::split_of_two(), Mistake::DropBoundaryEarly);
    let trace = search(scope.clone(), STATES_MAX).expect("it is found");
    let property = trace.breach.property;
    assert_eq!((property, trace.actions.len()), (Property::NothingLost, 28), "{trace}");
    let mut run = trace.run(&scope).expect("the simulated world can be led along this way");
    let end_us = run.last_command_us() + QUIET_US;
    assert!(why_unsettled(&run.play(end_us)).is_some(), "everybody has come across after\n{trace}");
    run.setup.settings.mistakes = Mistakes::NONE;
    assert_eq!(
        why_unsettled(&run.play(end_us)),
        None,
        "somebody is left behind without the mistake\n{trace}"
    );
}

#[test]
fn after_a_merge_the_leader_replaces_boundary_data_that_was_deleted_early() {
    let scope = worlds::with_mistake(worlds::quiet_merge_of_two(), Mistake::DropBoundaryEarly);
    assert!(search(scope, STATES_MAX).is_none());
}
