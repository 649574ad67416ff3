//! Scenarios and saved runs from before a correction of the protocol.

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_script::library::{PRACTICE, SCENARIOS};
use recraft_script::model::Scenario;
use recraft_script::task::{Judge, solve};
use recraft_script::{edition_note, parse, play, play_in_its_edition, write};
use recraft_sim::code::{read_run, write_run};

const SNAPSHOT: &str = "nodes 3
n1 starts with log 1(x = 1), committed 1
n2 starts with log 1(x = 1), committed 1
compact n1
n1 times out
";
/// Only edition 1 repeats a snapshot with each heartbeat.
const REPEATS: &str =
    "until n1 sends install-snapshot\ndrop install-snapshot\nuntil n3 has a snapshot within 200ms\n";
/// Edition 3 does not need a second snapshot after a lost answer.
const LOSES_ANSWER: &str =
    "until n3 has a snapshot\ndrop append-accepted from n3\nafter 2s\nexpect n3 received 2 snapshots\n";

fn scenario(parts: &[&str]) -> Scenario {
    parse(&format!("recraft scenario 1\n{}", parts.concat())).unwrap_or_else(|errors| panic!("{}", errors[0]))
}

#[test]
fn a_scenario_without_an_edition_gets_the_latest_one_in_which_it_passes() {
    for (steps, edition) in [(REPEATS, Edition::FIRST), (LOSES_ANSWER, Edition::PROGRESS)] {
        let scenario = scenario(&[SNAPSHOT, steps]);
        assert!(!play(&scenario).passed(), "`play` tries no other edition");
        let report = play_in_its_edition(&scenario);
        assert_eq!((report.passed(), report.run.setup.edition), (true, edition));
        assert!(report.world.settings().mistakes.is_empty());
        let note = edition_note(&scenario, &report).expect("people are told");
        assert!(note.contains(&format!("uses edition {edition}")), "{note}");
        assert_eq!(read_run(&write_run(&report.run)).as_ref(), Ok(&report.run));
        let saved = parse(&write(&report.run, report.world.now_us())).expect("it can be read");
        assert_eq!(play(&saved).world.full_hash(), report.world.full_hash());
    }
}

#[test]
fn the_latest_edition_stays_if_it_passes_or_is_named_or_no_other_helps() {
    for parts in
        [[SNAPSHOT, "after 1s", ""], ["edition 3\n", SNAPSHOT, REPEATS], [SNAPSHOT, "expect n2 leads", ""]]
    {
        let scenario = scenario(&parts);
        let report = play_in_its_edition(&scenario);
        assert_eq!((report.run.setup.edition, edition_note(&scenario, &report)), (Edition::LATEST, None));
    }
    let errors = parse("recraft scenario 1\nedition 99\nnodes 3").expect_err("there is no such edition");
    assert!(errors[0].to_string().contains("editions 1 to"), "{}", errors[0]);
}

#[test]
fn a_node_keeps_its_edition_through_crashes() {
    let steps = "edition 1\nnodes 3\ncrash n1\nrestart n1\nn2 loses its disk\nadd spare n4";
    let world = play(&scenario(&[steps])).world;
    assert!(world.servers().all(|server| server.node_or_disk().edition() == Edition::FIRST));
}

#[test]
fn work_from_before_a_correction_still_solves_its_task() {
    // The start of this task takes longer in edition 2, so its commands have other times.
    let start = "until n3 has a snapshot\ndrop append-accepted from n3\nuntil n3 has the last entry of n1\ncrash n2\n";
    let task = scenario(&[SNAPSHOT, start, "task \"Stop n3\"\ngoal n3 is down\nsolution\ncrash n3\n"]);
    let judge = Judge::new(&task).expect("it starts");
    let work = |edition| solve(&task.in_edition(edition)).expect("it plays").expect("it has a solution").0;
    let is_solved = |edition| {
        let work = work(edition);
        judge.judge(&work.run, Moment::after(work.world.now_us())).is_solved()
    };
    assert!(!work(Edition::PROGRESS).run.commands.starts_with(&judge.start().commands));
    assert!(is_solved(Edition::LATEST) && is_solved(Edition::PROGRESS));
    assert!(!is_solved(Edition::FIRST), "no saved work has this edition");
}

#[test]
fn the_library_needs_no_earlier_edition() {
    for (path, text) in SCENARIOS.iter().chain(PRACTICE) {
        assert!(!parse(text).expect("it can be read").names_edition, "{path}");
    }
    for (path, text) in SCENARIOS.iter().filter(|(path, _)| path.starts_with("tasks/")) {
        let mut whole = parse(text).expect("it can be read");
        whole.steps.extend(whole.task.iter().flat_map(|task| task.solution.clone()));
        assert!(play(&whole).told.iter().all(|told| told.failure().is_none()), "{path}");
    }
}
