//! Tests of the search itself: it ends, it does not miss any states, and the states that it leaves out do not
//! matter.

use recraft_protocol::mistakes::Mistake;
use recraft_search::exhaustive::recraft::{Bounds, Recraft, Scope, worlds};
use recraft_search::exhaustive::search::{Progress, Search};

fn search_completely(scope: Scope) -> Progress {
    let mut search = Search::new(Recraft::new(scope));
    let progress = search.advance(usize::MAX);
    assert!(progress.done && search.found().is_none(), "{:?}", search.found());
    progress
}

/// Searches only ways up to this length. Use it if a complete search takes too long for a test.
fn search_to_depth(steps: u32, scope: Scope) -> Progress {
    let mut search = Search::new(Recraft::new(scope)).down_to(steps);
    let progress = search.advance(usize::MAX);
    assert!(search.found().is_none(), "{:?}", search.found());
    assert_eq!(progress.depth, steps, "{progress:?}");
    progress
}

/// Three nodes. One of them can start an election.
fn one_election() -> Scope {
    Scope { bounds: Bounds { last_term: 1, elections: 1, ..Bounds::default() }, ..worlds::cluster(3) }
}

#[test]
fn a_world_without_possible_events_has_one_state() {
    let progress = search_completely(worlds::cluster(3));
    assert_eq!((progress.states, progress.steps, progress.depth), (1, 0, 0));
}

/// One of the three nodes can start an election. The two others receive its request and respond, in any
/// order.
#[test]
fn symmetry_combines_states_that_differ_only_in_node_names() {
    let with = search_completely(one_election());
    let without = search_completely(Scope { symmetry: false, ..one_election() });
    // Without symmetry, each state except the first has at least three variants, one for each candidate. It
    // has six if the two other nodes differ.
    assert!(with.states > 5 && without.states > 1 + 3 * (with.states - 1), "{with:?} {without:?}");
    assert!(without.states <= 1 + 6 * (with.states - 1), "{with:?} {without:?}");
    assert_eq!(with.depth, without.depth);
}

#[test]
fn a_search_in_slices_gives_the_same_result() {
    let scope = Scope { commands: worlds::writes(1), ..one_election() };
    let whole = search_completely(scope.clone());
    let mut sliced = Search::new(Recraft::new(scope));
    let mut slices = 0;
    while !sliced.advance(7).done {
        slices += 1;
    }
    assert_eq!(sliced.progress(), whole);
    assert!(slices > 10, "{slices}");
}

#[test]
fn losses_and_duplicates_add_states_but_no_violations() {
    let scope = |losses, duplications| {
        let bounds = Bounds { losses, duplications, ..one_election().bounds };
        search_completely(Scope { bounds, ..one_election() }).states
    };
    let plain = scope(0, 0);
    assert!(scope(1, 0) > plain && scope(0, 1) > plain);
    assert!(scope(1, 1) > scope(1, 0));
}

/// One election, one command and one crash. All safety properties must hold in every state.
#[test]
fn three_nodes_with_a_command_and_a_crash_are_safe() {
    let bounds = Bounds { crashes: 1, ..one_election().bounds };
    let progress = search_completely(Scope { commands: worlds::writes(1), bounds, ..one_election() });
    assert!(progress.states > 500, "{progress:?}");
}

#[test]
fn two_elections_among_three_nodes_are_safe() {
    let bounds = Bounds { last_term: 2, elections: 2, ..Bounds::default() };
    let progress = search_completely(Scope { bounds, ..worlds::cluster(3) });
    assert!(progress.states > 1_500, "{progress:?}");
}

#[test]
fn figure_8_is_safe_in_the_correct_protocol() {
    let progress = search_completely(worlds::figure_8());
    assert!(progress.states > 500, "{progress:?}");
}

#[test]
fn a_split_of_two_nodes_is_safe() {
    let progress = search_completely(worlds::split_of_two());
    assert!(progress.states > 100, "{progress:?}");
}

#[test]
fn a_merge_of_two_nodes_is_safe_even_after_a_crash() {
    let progress = search_completely(worlds::merge_of_two());
    assert!(progress.states > 500, "{progress:?}");
    let progress = search_completely(worlds::quiet_merge_of_two());
    assert!(progress.states > 10, "{progress:?}");
}

#[test]
fn two_merge_requests_to_the_same_cluster_are_safe() {
    let progress = search_completely(worlds::two_merges_of_three());
    assert!(progress.states > 5_000, "{progress:?}");
}

#[test]
#[ignore = "slow"]
fn membership_changes_by_two_leaders_are_safe() {
    let progress = search_to_depth(13, worlds::two_removed());
    assert!(progress.states > 500_000, "{progress:?}");
    let progress = search_to_depth(11, worlds::one_added_one_removed());
    assert!(progress.states > 100_000, "{progress:?}");
}

#[test]
#[ignore = "soak"]
fn a_split_with_the_leader_alone_in_a_subcluster_is_safe() {
    let progress = search_completely(worlds::one_parts_from_three());
    assert!(progress.states > 100_000, "{progress:?}");
    let progress = search_to_depth(18, worlds::two_stand_after_a_split());
    assert!(progress.states > 100_000, "{progress:?}");
}

#[test]
#[ignore = "slow"]
fn a_split_with_the_leader_in_the_larger_subcluster_is_safe() {
    let progress = search_to_depth(16, worlds::three_part_from_one());
    assert!(progress.states > 100_000, "{progress:?}");
    let progress = search_to_depth(15, worlds::split_led_by_the_pair());
    assert!(progress.states > 100_000, "{progress:?}");
}

#[test]
fn a_repeated_command_takes_effect_once() {
    let progress = search_completely(worlds::append_asked_twice());
    assert!(progress.states > 1_000, "{progress:?}");
}

#[test]
fn a_read_after_a_write_is_always_safe() {
    let progress = search_completely(worlds::write_and_read());
    assert!(progress.states > 1_000, "{progress:?}");
}

#[test]
fn growing_from_one_node_to_three_is_safe() {
    let progress = search_completely(worlds::one_becomes_three());
    assert!(progress.states > 500, "{progress:?}");
}

/// The search stops at the first violation, and keeps it.
#[test]
fn the_search_stops_at_the_first_violation() {
    let scope = worlds::with_mistake(worlds::three_nodes(), Mistake::MajorityOffByOne);
    let mut search = Search::new(Recraft::new(scope));
    let progress = search.advance(usize::MAX);
    assert!(progress.done && progress.waiting > 0);
    assert_eq!(search.advance(100), progress);
    assert!(search.found().is_some());
}
