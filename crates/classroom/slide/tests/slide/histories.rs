//! From the logs of a slide to their history, which the protocol plays.

use recraft_explain::facts::Facts;
use recraft_explain::safety::{Rows, SafeEntries, Unknown};
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scenario::library::PRACTICE;
use recraft_scenario::{parse, play};
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;
use recraft_slide::{Slide, text_of};

use crate::slides::{SLIDE_15, SLIDE_16, SLIDE_29, played, random_rows, under_faults};

const C1: ClusterId = ClusterId(1);

fn read(text: &str) -> Slide {
    Slide::read(&text.replace('/', "\n")).expect(text)
}

/// Plays the history, and compares its end with the start state of the same slide.
pub(crate) fn must_lead_to(text: &str) {
    let slide = read(text);
    let history = slide.history(slide.least_term()).expect(text);
    let scenario = parse(&history).expect(&history);
    let report = play(&scenario);
    let failures: Vec<_> = report.told.iter().filter(|told| told.failure().is_some()).collect();
    assert!(report.passed() && scenario.warnings.is_empty(), "{history}{failures:?}");
    let typed = World::new(slide.setup(slide.least_term()).expect(text));
    let logs = |world| Rows::of(&Facts::of(world), C1).expect("plain logs").logs;
    assert_eq!(logs(&report.world), logs(&typed), "{text}");
    assert!(report.world.checks().ever_committed(C1) >= typed.checks().ever_committed(C1), "{text}");
    if slide.leader().is_some() && slide.down().is_empty() {
        assert_eq!(report.world.clusters()[0].leader, slide.leader(), "{text}");
    }
    for server in report.world.servers() {
        assert_eq!(server.durable().at.term, slide.least_term(), "{text}");
        assert_eq!(server.is_up(), !slide.down().contains(server.id()), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn each_small_state_is_refused_or_plays_its_history() {
    let table = include_str!("../../../../engine/log-solver/tests/log_solver/three-nodes.txt");
    for (text, verdict) in table.lines().filter_map(|line| line.split_once(" => ")) {
        let slide = read(text);
        if verdict == "no" {
            assert!(!slide.setup(9).expect_err(text).entries.is_empty(), "{text}");
        } else {
            assert_eq!(format!("yes {}", slide.least_term()), verdict, "{text}");
            must_lead_to(text);
        }
    }
}

#[test]
fn the_histories_of_known_slides_play() {
    for text in [
        SLIDE_15,
        SLIDE_16,
        SLIDE_29,
        &format!("leader for term 9: {SLIDE_29}"),
        "5 6 7 / 5 8 / 5 8",
        "1 2 / 1 2 / 1 / 1 / 1",
        "1 2 down / 1 2 / 1 / 1 / 1 3 leader",
        "1 2 4 leader / 1 2 / 1 2 / 1 / 1 3 down",
        "1 3 / 1 3 / 1 3 / 1 3 / 1 3 leader",
        "1 2 4 | / 1 2 4 / 1 2 4 / 1 / 1 3",
        "1 / 1 / 2 / 3 6 / 3 8 / 5 / 3 8",
        "10 11 12 13 / S1: 3 / S2: 3 3 4 / S3: 3 3 5",
        "0 0 1 set(x, 5) set(x, 6) get(x) / 0 0",
        "1 1 3",
        &format!("{0} / {0} / 1", "1 ".repeat(60)),
    ] {
        must_lead_to(text);
    }
}

#[test]
#[ignore = "slow"]
fn the_histories_of_random_slides_play() {
    let mut rng = Rng::new(3);
    let texts = std::iter::repeat_with(|| random_rows(&mut rng));
    texts.filter(|text| read(text).setup(99).is_ok()).take(200).for_each(|text| must_lead_to(&text));
}

#[test]
#[ignore = "slow"]
fn the_end_of_a_random_run_has_a_history_and_its_committed_entries_are_safe() {
    let mut rng = Rng::new(5);
    let mut with_branches = 0;
    for nth in 0..2_000 {
        let world = under_faults(Setup::one_cluster(3 + nth % 5, 1), &mut rng);
        let facts = Facts::of(&world);
        let term = facts.nodes.iter().map(|node| node.at.term).max().unwrap_or(0);
        let is_latest = |&leader: &NodeId| facts.node(leader).is_some_and(|node| node.at.term == term);
        let leader = facts.clusters[0].leader.filter(is_latest);
        let text = text_of(&world.servers().collect::<Vec<_>>(), leader, world.names()).expect("plain logs");
        let slide = read(&text);
        assert!(slide.has_history() && slide.least_term() <= term && slide.setup(term).is_ok(), "{text}");
        if let Ok(safe) = SafeEntries::of(&world, &facts) {
            assert!(safe.last() >= world.checks().ever_committed(C1), "{text}");
        }
        if recraft_log_solver::tips(&Rows::of(&facts, C1).expect("plain logs").logs).len() > 1 {
            with_branches += 1;
            must_lead_to(&text);
        }
    }
    assert!(with_branches > 50, "{with_branches}");
}

#[test]
fn the_editor_and_the_warning_have_the_same_reason_and_the_scenario_still_runs() {
    let slide = read("1 1 / 1 2 / 1 3");
    let why = "No node can have won term 3. The candidate had the log [1]. But [1 1] (n1) and [1 2] (n2) already existed, \
               each on another node. These nodes would have refused. That leaves 1 of 3 votes.";
    let objection = slide.setup(3).expect_err("it cannot exist");
    assert_eq!((objection.why.as_str(), objection.entries.values().copied().collect()), (why, vec![2, 2, 2]));
    let scenario = parse(&slide.scenario(3)).expect("a scenario");
    assert!(scenario.warnings[0].what == why && play(&scenario).passed());

    let slide = read("1 1 2 / 1 1 1 / 1 1 1");
    let warnings = |term| parse(&slide.scenario(term)).expect("a scenario").warnings;
    assert!(
        warnings(2)[0].what.starts_with("These logs can exist, from term 3 on.") && warnings(3).is_empty()
    );
}

#[test]
fn unknown_never_refuses() {
    for text in ["1 1 / 1 2 / 1 300", "1 / 2 / 3 / 4 / 5 / 6 / 7 / 8 / 9 / 10"] {
        let slide = read(text);
        assert!(
            slide.setup(slide.least_term()).is_ok() && slide.verdict().contains("does not know"),
            "{text}"
        );
    }
}

#[test]
fn the_logs_of_practice_questions_have_a_history() {
    for (path, text) in PRACTICE.iter().filter(|(_, text)| text.contains("plausible logs")) {
        for seed in 0..100 {
            let seeded = text.replacen('\n', &format!("\nseed {seed}\n"), 1);
            assert_eq!(parse(&seeded).expect(path).warnings, [], "{path} {seed}");
        }
    }
}

#[test]
fn safety_counts_nodes_that_are_down_and_is_unknown_beside_an_old_leader() {
    let safe = |text: &str| {
        let world = played(&format!("recraft scenario 1\n{text}")).world;
        SafeEntries::of(&world, &Facts::of(&world)).map(|safe| safe.last())
    };
    let two = "nodes 3\nn1 starts with term 4, log 1 2\nn2 starts with term 4, log 1 2";
    assert_eq!(safe(&format!("{two}\nn3 starts with log 1 3\ncrash n3")), Ok(1));
    let led = "nodes 3\nn1 starts as leader, with log 1\nn2 starts with log 1\nhold everything";
    assert_eq!(safe(led), Ok(1));
    assert_eq!(safe(&format!("{led}\nn2 starts an election, reaching n3")), Err(Unknown::EarlierTerm));
}
