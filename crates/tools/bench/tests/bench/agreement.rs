//! Two independent model checkers must count the same states.

use std::collections::HashSet;

use recraft_bench::actors::Actors;
use recraft_bench::checked::Checked;
use recraft_bench::raft_actor::RaftActor;
use recraft_protocol::mistakes::Mistake;
use recraft_search::exhaustive::recraft::{Bounds, Recraft, Scope, worlds};
use recraft_search::exhaustive::search::Search;
use stateright::actor::{ActorModel, Network};
use stateright::{Checker, Model};

/// Counts the states of a small world with both. Returns the count.
#[track_caller]
fn agree(scope: Scope) -> usize {
    let scope = Scope { symmetry: false, ..scope };
    let mut search = Search::new(Recraft::new(scope.clone()));
    let progress = search.advance(usize::MAX);
    assert!(progress.done && search.found().is_none());
    let checker = Checked { scope }.checker().spawn_bfs().join();
    checker.assert_properties();
    assert_eq!(progress.states, checker.unique_state_count());
    progress.states
}

fn bounds(last_term: u32, elections: u8, crashes: u8) -> Bounds {
    Bounds { last_term, elections, crashes, ..Bounds::default() }
}

#[test]
fn both_checkers_agree_on_one_election() {
    let states = agree(Scope { bounds: bounds(1, 1, 0), ..worlds::cluster(3) });
    assert!(states > 100, "{states}");
}

#[test]
fn both_checkers_agree_on_two_elections_a_crash_and_a_command() {
    let scope = Scope { commands: worlds::writes(1), bounds: bounds(2, 2, 1), ..worlds::cluster(2) };
    assert!(agree(scope) > 1_000);
}

#[test]
fn both_checkers_agree_on_two_elections_with_three_nodes() {
    assert!(agree(Scope { bounds: bounds(2, 2, 0), ..worlds::cluster(3) }) > 5_000);
}

#[test]
fn both_checkers_agree_on_lost_and_duplicate_messages() {
    let bounds = Bounds { losses: 1, duplications: 1, heartbeats: 1, ..bounds(1, 1, 0) };
    assert!(agree(Scope { bounds, ..worlds::cluster(2) }) > 100);
}

#[test]
fn both_checkers_agree_on_a_split_of_two_nodes() {
    assert!(agree(worlds::split_of_two()) > 100);
}

#[test]
fn both_checkers_agree_on_a_split_of_three_nodes() {
    assert!(agree(worlds::split_of_three()) > 10_000);
}

#[test]
fn both_checkers_agree_on_a_merge_of_two_nodes() {
    assert!(agree(worlds::merge_of_two()) > 1_000);
}

#[test]
fn both_checkers_agree_on_growing_from_one_to_three_nodes() {
    assert!(agree(worlds::one_becomes_three()) > 500);
}

#[test]
fn both_checkers_find_two_leaders_in_the_same_number_of_steps() {
    let scope = Scope { bounds: bounds(2, 2, 0), symmetry: false, ..worlds::cluster(3) };
    let scope = worlds::with_mistake(scope, Mistake::MajorityOffByOne);
    let mut search = Search::new(Recraft::new(scope.clone()));
    search.advance(usize::MAX);
    let ours = search.found().expect("two leaders are found");
    let checker = Checked { scope }.checker().spawn_bfs().join();
    let theirs = checker.discovery("nothing contradicts what was").expect("two leaders are found");
    assert_eq!(ours.actions.len(), theirs.into_actions().len());
}

/// Runs `stateright`'s own example in the project's search.
///
/// The test counts the states with the steps of `stateright`, but compares whole states. The checker of
/// `stateright` compares hashes. Its hash of a list of sets does not contain the ends of the sets. So states
/// that differ only in their running timers can count as one. For example, 52 states can be reached in two
/// steps without crashes, but the checker counts 50.
#[test]
fn the_search_counts_all_states_of_staterights_raft_example() {
    let (count, crashes, depth) = (3, 1, 5);
    let mut search = Search::new(Actors::new(count, crashes)).down_to(depth);
    let ours = search.advance(usize::MAX).states;
    let model = ActorModel::<RaftActor, ()>::new((), ())
        .max_crashes(usize::from(crashes))
        .actors((0..count).map(|_| RaftActor { peer_ids: (0..count).collect() }))
        .init_network(Network::new_unordered_nonduplicating([]));
    let mut layer = model.init_states();
    let mut all: HashSet<_> = layer.iter().cloned().collect();
    for _ in 0..depth {
        let next = layer.iter().flat_map(|state| model.next_states(state)).collect::<Vec<_>>();
        layer = next.into_iter().filter(|state| all.insert(state.clone())).collect();
    }
    assert_eq!(ours, all.len());
}
