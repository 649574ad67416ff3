//! Tests that the checks can fail. Random runs find every deliberate mistake, and the found runs can be made
//! shorter.

use recraft_checks::Property;
use recraft_history::settled::{lost_or_doubled, why_unsettled};
use recraft_protocol::mistakes::Mistake;
use recraft_search::explore::mistakes::{knobs_for, only_delays, runs_for};
use recraft_search::explore::shrink::{Limits, shrink};
use recraft_search::explore::{Campaign, ExploredRun, Failure, FailureKind};
use recraft_sim::command::Command;
use recraft_sim::event::What;
use recraft_sim::run::Run;

/// The first run of a series in which the mistake has an effect, and its number.
fn find(mistake: Mistake, seed: u64) -> Option<(u64, ExploredRun)> {
    let campaign = Campaign { seed, runs: runs_for(mistake), knobs: knobs_for(mistake) };
    let runs = (0..campaign.runs).map(|nth| (nth, campaign.explore(nth)));
    runs.into_iter().find(|(_, outcome)| shows(mistake, outcome))
}

/// Whether a run shows the effect of a mistake. Usually, a property must be violated or data must be lost.
/// Some mistakes only keep somebody waiting: the run does not settle, or it stops for too long.
fn shows(mistake: Mistake, outcome: &ExploredRun) -> bool {
    match (mistake, outcome.failure.as_ref().map(Failure::kind)) {
        (_, None) => false,
        (_, Some(kind)) if only_delays(mistake) => matches!(kind, FailureKind::Stuck | FailureKind::Late),
        (Mistake::ReadFromDeposedLeader, Some(kind)) => {
            kind == FailureKind::Unsafe(Property::Linearizability)
        }
        (_, Some(kind)) => kind != FailureKind::Stuck,
    }
}

/// Plays a run to `until_us` and returns its failure.
fn replay(run: &Run, until_us: u64) -> Option<Failure> {
    let world = run.play(until_us);
    let violation = world.checks().first_violation().cloned().map(Failure::Unsafe);
    violation
        .or_else(|| why_unsettled(&world).map(Failure::Stuck))
        .or_else(|| lost_or_doubled(&world).map(Failure::Lost))
}

#[test]
#[ignore = "slow"]
fn random_runs_find_every_deliberate_mistake() {
    let mut table = String::new();
    for mistake in Mistake::ALL {
        match find(mistake, 1) {
            Some((nth, outcome)) => {
                let kind = outcome.failure.map(|failure| failure.kind()).unwrap();
                table += &format!("{mistake}: run {nth} of {}: {kind}\n", runs_for(mistake));
            }
            None => panic!("{mistake} is not found in {} runs. Found:\n{table}", runs_for(mistake)),
        }
    }
    print!("{table}");
}

#[test]
#[ignore = "slow"]
fn a_shortened_run_fails_in_the_same_way() {
    for (mistake, most) in [(Mistake::VoteForStaleLog, 12), (Mistake::ResumeWithoutExchange, 6)] {
        let (_, outcome) = find(mistake, 2).unwrap();
        let failure = outcome.failure.clone().unwrap();
        let shrunk = shrink(&outcome, Limits { replays_max: 800, seeds: 2 }).unwrap();
        assert_eq!(shrunk.failure.kind(), failure.kind());
        let again = replay(&shrunk.run, shrunk.ended_us).unwrap();
        assert_eq!(again, shrunk.failure);
        let commands = shrunk.run.commands.len();
        assert!(commands <= most && commands < outcome.run.commands.len(), "{mistake}: {commands} commands");
        let nodes = |run: &Run| run.setup.clusters.iter().map(|c| c.members.len()).sum::<usize>();
        assert!(nodes(&shrunk.run) <= nodes(&outcome.run));
    }
}

#[test]
fn a_run_that_fails_has_a_record_of_its_events() {
    let (_, outcome) = find(Mistake::VoteForStaleLog, 2).unwrap();
    let failure = outcome.world.checks().first_violation().cloned().map(Failure::Unsafe);
    assert_eq!(failure, outcome.failure);
    let recorded = outcome.world.events().any(|event| matches!(event.what, What::Violated { .. }));
    assert!(recorded && outcome.world.traffic().iter().next().is_some());
}

#[test]
#[ignore = "slow"]
fn a_run_that_does_not_settle_can_be_shortened() {
    let (_, outcome) = find(Mistake::DropBoundaryEarly, 3).unwrap();
    let shrunk = shrink(&outcome, Limits { replays_max: 300, seeds: 1 }).unwrap();
    assert_eq!(shrunk.failure.kind(), FailureKind::Stuck);
    assert!(shrunk.run.commands.len() < outcome.run.commands.len());
    assert_eq!(replay(&shrunk.run, shrunk.ended_us).map(|failure| failure.kind()), Some(FailureKind::Stuck));
}

#[test]
fn a_run_without_a_failure_cannot_be_shortened() {
    let outcome = Campaign::new(2026, 1).explore(0);
    assert!(shrink(&outcome, Limits::default()).is_none());
}

#[test]
fn a_run_whose_last_command_violates_a_property_can_be_shortened() {
    let mistake = Mistake::CommitJointWithOneSub;
    let campaign = Campaign { seed: 5, runs: 400, knobs: knobs_for(mistake) };
    let ends_with_split = |outcome: &ExploredRun| {
        let last = outcome.run.commands.last().unwrap();
        last.at_us == outcome.world.now_us() && matches!(last.command, Command::Split { .. })
    };
    let outcome = (0..campaign.runs).map(|nth| campaign.explore(nth)).find(ends_with_split).unwrap();
    assert!(matches!(outcome.failure, Some(Failure::Unsafe(_))));
    let shrunk = shrink(&outcome, Limits { replays_max: 300, seeds: 1 }).unwrap();
    assert!(shrunk.run.commands.len() < outcome.run.commands.len());
}
