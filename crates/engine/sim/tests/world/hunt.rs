//! Tests of hunts: they search for runs in which something special happens.

use recraft_checks::Property;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_search::exhaustive::recraft::worlds;
use recraft_search::explore::goals::{Situation, shown_in};
use recraft_search::explore::hunt::{Faults, Find, Found, Goal, Hunt};
use recraft_search::explore::{RandomAction, Shard};
use recraft_search::search_job::{Report, SearchJob};
use recraft_sim::codec;
use recraft_sim::presets::figure_3_script;
use recraft_sim::run::Run;

fn hunt(goal: Goal, mistakes: Mistakes) -> Hunt {
    Hunt {
        goal,
        seed: 1,
        runs: 200,
        shard: Shard::WHOLE,
        faults: Faults::ALL,
        mistakes,
        rules: String::new(),
        extensions: None,
        replays_max: 150,
    }
}

fn find(hunt: &Hunt) -> Option<Find> {
    hunt.play(&mut |_| {})
}

/// When a situation happens in a run, in simulated microseconds.
fn shown_us(run: &Run, until_us: u64, situation: Situation) -> Option<u64> {
    shown_in(run, situation, until_us).map(|event| event.at_us)
}

#[test]
fn a_hunt_finds_a_short_run_for_every_situation() {
    for situation in Situation::ALL {
        let found = find(&hunt(Goal::Situation(situation), Mistakes::NONE))
            .unwrap_or_else(|| panic!("{situation:?}"));
        assert_eq!(found.what, Found::Shown(situation));
        assert_eq!(shown_us(&found.run, found.at_us, situation), Some(found.at_us), "{situation:?}");
        assert!(found.run.commands.len() <= 12, "{situation:?} takes {} commands", found.run.commands.len());
    }
}

#[test]
fn figure_3_does_not_show_any_of_the_situations() {
    let scenario = figure_3_script(1);
    for situation in Situation::ALL {
        assert_eq!(shown_us(&scenario, 11_000_000, situation), None, "{situation:?}");
    }
}

#[test]
fn a_hunt_finds_and_shortens_a_run_with_a_violation() {
    let (goal, mistakes) =
        (Goal::Violation(Property::NoDoubleVote), Mistakes::only(Mistake::ForgetVoteAtRestart));
    let hunt = hunt(goal, mistakes);
    let (mut raw, mut tried) = (None, 0);
    let small = hunt.play(&mut |report| match report {
        Report::Found { find, .. } => raw = Some(find),
        Report::Shrinking { replays, .. } => tried = replays,
        _ => assert!(raw.is_none()),
    });
    let (raw, small) = (raw.unwrap(), small.unwrap());
    for find in [&raw, &small] {
        let world = find.run.play(find.at_us);
        let violation = world.checks().first_violation().unwrap();
        assert_eq!((violation.property, violation.at_us), (Property::NoDoubleVote, find.at_us));
        assert_eq!(find.run.play(find.at_us - 1).checks().violations().count(), 0);
    }
    assert!(small.run.commands.len() < raw.run.commands.len());
    assert!(tried > 50, "{tried}");
    assert_eq!(small, find(&hunt).unwrap(), "the same hunt finds the same run");
}

#[test]
fn a_hunt_finds_the_requested_violation_after_another_violation() {
    let mistakes = Mistakes::only(Mistake::ForgetVoteAtRestart);
    let found = find(&Hunt { replays_max: 400, ..hunt(Goal::Violation(Property::ElectionSafety), mistakes) })
        .unwrap();
    assert_eq!(found.what, Found::Violated(Property::ElectionSafety));
    let world = found.run.play(found.at_us);
    assert_eq!(world.checks().status(Property::ElectionSafety).violations.len(), 1);
    assert!(!world.checks().status(Property::NoDoubleVote).violations.is_empty());
    assert!(found.run.commands.len() <= 12, "{}", found.run.commands.len());
}

#[test]
fn a_hunt_without_mistakes_tries_all_runs() {
    let hunt = Hunt { runs: 5, ..hunt(Goal::AnythingWrong, Mistakes::NONE) };
    let mut looked = 0;
    let found = hunt.play(&mut |report| looked += u64::from(report == Report::Looked(looked + 1)));
    assert_eq!((found, looked), (None, 5));
}

#[test]
fn a_hunt_finds_a_run_that_does_not_settle() {
    let found = find(&hunt(Goal::AnythingWrong, Mistakes::only(Mistake::DropBoundaryEarly))).unwrap();
    assert!(matches!(&found.what, Found::Stuck(what) if !what.is_empty()), "{:?}", found.what);
}

#[test]
fn a_hunt_does_not_use_disabled_faults() {
    let none = Faults { crashes: false, partitions: false, messages: false, changes: false };
    let knobs = Hunt { faults: none, ..hunt(Goal::AnythingWrong, Mistakes::NONE) }.knobs();
    let left: Vec<RandomAction> = knobs.weights.keys().copied().collect();
    let always = [
        RandomAction::Restart,
        RandomAction::Heal,
        RandomAction::MendLink,
        RandomAction::Timeout,
        RandomAction::ComeBack,
    ];
    assert_eq!(left, always);
    assert_eq!((knobs.lossy_percent, knobs.doubling_percent, knobs.several_clusters_percent), (0, 0, 0));
}

/// All reports of a search. The search and the reports are sent as bytes and read again.
fn reports(search_job: &SearchJob) -> Vec<Report> {
    let search_job: SearchJob = codec::read(&codec::write(search_job)).unwrap();
    let mut received = Vec::new();
    search_job.play(&mut |report| received.push(codec::read(&codec::write(&report)).unwrap()));
    received
}

#[test]
fn a_quest_and_its_reports_can_be_sent_as_bytes() {
    let received =
        reports(&SearchJob::Hunt(hunt(Goal::Situation(Situation::EntryOverwritten), Mistakes::NONE)));
    let [.., Report::Found { find: raw, last: false }] = received
        .iter()
        .filter(|report| !matches!(report, Report::Shrinking { .. }) && !report.is_last())
        .collect::<Vec<_>>()[..]
    else {
        panic!("{received:?}");
    };
    let Some(Report::Found { find: small, last: true }) = received.last() else {
        panic!("{:?}", received.last())
    };
    assert!(small.run.commands.len() <= raw.run.commands.len());
    let nothing = reports(&SearchJob::Hunt(Hunt { runs: 1, ..hunt(Goal::AnythingWrong, Mistakes::NONE) }));
    assert_eq!(nothing, [Report::Looked(1), Report::Nothing { all: false }]);
}

#[test]
fn an_exhaustive_search_reports_a_violation_as_a_run() {
    let world = worlds::NAMED.iter().position(|(name, _)| *name == "figure-8").unwrap() as u32;
    let search =
        |mistakes, states_max| reports(&SearchJob::Search { world, mistakes, states_max, property: None });
    let received = search(Mistakes::only(Mistake::CommitOldTermByCounting), 1_000_000);
    let Some(Report::Found { find, last: true }) = received.last() else { panic!("{:?}", received.last()) };
    let played = find.run.play(find.at_us);
    let violation = played.checks().first_violation().unwrap();
    assert_eq!((Found::Violated(violation.property), violation.at_us), (find.what.clone(), find.at_us));
    assert!(
        received.len() > 2
            && received[..received.len() - 1].iter().all(|report| matches!(report, Report::Searched { .. }))
    );
    assert_eq!(search(Mistakes::NONE, 600).last(), Some(&Report::Nothing { all: false }));
}
