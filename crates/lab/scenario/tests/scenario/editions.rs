//! Scenarios and saved runs from before a correction of the protocol.

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::{CHAPTER_QUIZZES, Entry, PRACTICE, SCENARIOS};
use recraft_scenario::model::{EditionSource, Scenario};
use recraft_scenario::task::{Judge, solve};
use recraft_scenario::{edition_note, parse, play, play_in_its_edition, with_edition, write};
use recraft_sim::codec::{read_run, write_run};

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
fn a_file_without_an_edition_fails_but_a_link_gets_the_latest_edition_in_which_it_passes() {
    for (steps, edition) in [(REPEATS, Edition::FIRST), (LOSES_ANSWER, Edition::PROGRESS)] {
        let scenario = scenario(&[SNAPSHOT, steps]);
        assert!(!play(&scenario).passed(), "`play` tries no other edition");
        let report = play_in_its_edition(&scenario);
        assert_eq!(
            (report.passed(), report.run.setup.edition, report.passes_in),
            (false, Edition::LATEST, Some(edition))
        );

        let scenario = scenario.as_of(Edition::LATEST);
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
    let latest = format!("edition {}\n", Edition::LATEST);
    for parts in [[SNAPSHOT, "after 1s", ""], [&latest, SNAPSHOT, REPEATS], [SNAPSHOT, "expect n2 leads", ""]]
    {
        let scenario = scenario(&parts);
        let report = play_in_its_edition(&scenario);
        assert_eq!((report.run.setup.edition, edition_note(&scenario, &report)), (Edition::LATEST, None));
        assert_eq!(report.passes_in, None);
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
    for (path, text) in SCENARIOS.iter().chain(PRACTICE).chain(CHAPTER_QUIZZES) {
        assert_eq!(parse(text).expect("it can be read").edition_source, EditionSource::Latest, "{path}");
    }
    for (path, text) in SCENARIOS.iter().filter(|(path, _)| path.starts_with("tasks/")) {
        let mut whole = parse(text).expect("it can be read");
        whole.steps.extend(whole.task.iter().flat_map(|task| task.solution.clone()));
        assert!(play(&whole).told.iter().all(|told| told.failure().is_none()), "{path}");
    }
}

#[test]
fn a_recorded_edition_counts_as_the_latest_one_unless_the_text_names_its_own() {
    let played = |parts: &[&str]| {
        let scenario = scenario(parts).as_of(Edition::RECOVERY);
        let report = play_in_its_edition(&scenario);
        (report.run.setup.edition, edition_note(&scenario, &report).unwrap_or_default())
    };
    let (edition, note) = played(&[SNAPSHOT]);
    assert!(edition == Edition::RECOVERY && !note.contains("because"), "{note}");
    let (edition, note) = played(&[SNAPSHOT, LOSES_ANSWER]);
    assert!(edition == Edition::PROGRESS && note.contains("expects in edition 3"), "{note}");
    assert_eq!(played(&["edition 1\n", SNAPSHOT]).0, Edition::FIRST);
}

#[test]
fn a_text_gets_one_line_with_its_edition() {
    let edition_of = |text: &str| parse(text).map(|scenario| scenario.setup.edition);
    for text in [
        "recraft scenario 1\nnodes 3",
        "\u{feff}# edition 1\r\n\r\nRecraft\u{a0}scenario 1\r\nnodes 3\r\n",
        "recraft scenario 1\rnodes 3",
    ] {
        let named = with_edition(text, Edition::RECOVERY);
        assert_eq!(edition_of(&named), Ok(Edition::RECOVERY), "{named:?}");
        assert_eq!(with_edition(&named, Edition::FIRST), named);
    }
    assert_eq!(with_edition("no scenario", Edition::FIRST), "no scenario");
}

/// In edition 4, this run shows a second violation before it ends.
#[test]
fn further_violations_of_a_deliberate_mistake_do_not_keep_a_scenario_from_its_edition() {
    let scenario = scenario(&["seed 5587417891723565881
cluster c1 of n6 with keys up to i
cluster c2 of n5 with keys from i
set batch 5, check quorum on, mistake resume-without-exchange, latency 15ms to 15ms
load 5 clients, pausing 20.255ms
at 1.781929s merge c2 with c1
at 3.271598s expect violation nothing-lost"]);
    assert!(play(&scenario).unforeseen().next().is_some());
    let report = play_in_its_edition(&scenario.as_of(Edition::LATEST));
    assert_eq!((report.passed(), report.run.setup.edition), (true, Edition::RECOVERY));
}

#[test]
fn an_earlier_edition_does_not_hide_the_violation_of_a_mistake_if_the_scenario_expects_none() {
    let scenario = scenario(&["seed 1
cluster c1 of n1 n2 n3 with all keys
set mistake read-from-deposed-leader, latency 12.48ms to 28.075ms
load 15 clients, pausing 5.46ms
at 600ms partition n3
at 1.154822s n2 times out
at 1.403729s"]);
    assert!(play(&scenario.in_edition(Edition::RECOVERY)).passed());
    assert_eq!(play_in_its_edition(&scenario).passes_in, None);
    let report = play_in_its_edition(&scenario.as_of(Edition::LATEST));
    assert_eq!((report.unforeseen().count() > 0, report.run.setup.edition), (true, Edition::LATEST));
}

#[test]
fn an_earlier_text_belongs_to_its_entry_and_its_editions() {
    let file =
        |path: &str, seed: u32| format!("{path}.scenario\nrecraft scenario 1\nseed {seed}\nnodes 3\n\u{c}");
    let files =
        [file("lessons/01-a", 40), file("lessons/edition-3/01-a", 30), file("lessons/edition-1/01-a", 10)];
    let [entry] = &Entry::read(&files.concat())[..] else { panic!("it is one lesson") };
    let editions = [Edition::FIRST, Edition::PROGRESS, Edition::RECOVERY, Edition::LATEST];
    assert_eq!(editions.map(|edition| entry.in_edition(edition).run().setup.seed), [10, 30, 30, 40]);
}
