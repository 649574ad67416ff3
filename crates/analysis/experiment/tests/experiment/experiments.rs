//! Experiments: their language, their statistics, their forms, and how a recorded run becomes one.

use std::time::Duration;

use recraft_experiment::export::{Format, write};
use recraft_experiment::{
    Case, Chart, Design, Dot, Experiment, Form, Offer, PlayOptions, Quantity, Replay, Results, Row, Value,
    from_run, with_comparison,
};
use recraft_history::measure::{Meter, rank};
use recraft_protocol::types::{ClientId, NodeSet};
use recraft_scenario::library::EXPERIMENTS;
use recraft_scenario::{parse, play};
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;
use recraft_sim::world::World;

const SPLIT: &str = "recraft scenario 1
nodes 6
n1 times out
until n1 leads
load 8 clients, pausing 10ms
after 400ms to 450ms
measure longest gap within 2s
split c1 into n1 n2 n3 with keys up to i | n4 n5 n6 with keys from i
after 0ms to 100ms
vary \"Who crashes\"
  case \"nobody\"
  case \"the leader\" crash n1
  case \"any two nodes\" crash 2 to 2 of n1 to n6
end
";

pub(crate) fn read(text: &str) -> Experiment {
    Experiment::read(text).unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]))
}

pub(crate) fn played(text: &str, seeds: u32) -> (Design, Results) {
    let mut experiment = read(text);
    experiment.set_seeds(seeds).unwrap();
    let design = experiment.design();
    let results = experiment.play_all(&design, PlayOptions { threads: 2, ..PlayOptions::default() });
    (design, results)
}

pub(crate) fn chart(text: &str, seeds: u32) -> Chart {
    let (design, results) = played(text, seeds);
    Chart::of(&design, &results, design.quantity)
}

pub(crate) fn error(text: &str) -> String {
    let errors = Experiment::read(text).expect_err("it is wrong");
    assert_eq!(errors.len(), 1, "{errors:?}");
    format!("{}:{}: {}", errors[0].line, errors[0].column, errors[0].problem)
}

#[test]
#[ignore = "slow"]
fn crashes_in_a_split_cost_what_another_program_has_measured() {
    // A script has computed these medians from the sentences of the events, in edition 3.
    let chart = chart(&SPLIT.replace("nodes 6", "edition 3\nnodes 6"), 200);
    for (row, expected_ms) in chart.rows.iter().zip([321, 631, 669]) {
        let Value::Is(us) = row.figures.unwrap().median else { panic!("{}", row.label) };
        assert!(us.abs_diff(expected_ms * 1_000) < expected_ms * 100, "{}: {us}", row.label);
    }
    assert_eq!(chart.rows.iter().map(|row| row.never).collect::<Vec<_>>(), [0, 0, 75]);
    assert!(chart.verdict.starts_with(
        "“any two nodes”: 75 of 200 runs do not recover within 4 s from the start of the measurement.\nThe median is lower for “nobody”"
    ));
    assert!(
        chart.caption.contains("messages take 10–20 ms") && chart.caption.contains("It has 4 s to recover"),
        "{}",
        chart.caption
    );
}

#[test]
fn an_opened_run_has_the_value_of_its_dot() {
    let mut experiment = read(SPLIT);
    for nth in 0..4 {
        let (dot, replay) = (experiment.play(1, nth, || false).unwrap(), experiment.replay(1, nth).unwrap());
        assert!(matches!(replay.run.commands[replay.at.given].command, Command::Crash { .. }));
        let from_us = replay.run.commands[replay.at.given - 1].at_us;
        let figures = Meter::of(&replay.run, from_us + 4_000_000).between(from_us, from_us + 2_000_000);
        assert_eq!(dot.value(Quantity::LongestGap), Some(Value::Is(figures.longest_gap.unwrap().us)));
        assert_eq!(dot.value(Quantity::WithoutLeader), Some(Value::Is(figures.without_leader.us)));
        assert_eq!(dot.value(Quantity::Downtime), Some(Value::Is(figures.downtime.us)));
    }
}

/// The leader holds writes back from its request to the follower until this one has won: three messages of 10 ms.
#[test]
fn a_downtime_counts_to_its_end_although_the_leader_still_works_when_the_window_closes() {
    let transfer = |within| {
        let text = format!(
            "recraft scenario 1\nnodes 3\nset transfer on, latency 10ms\nn1 times out\nuntil everything is settled\n\
             measure downtime within {within}\ntransfer leadership of c1 to n2\n"
        );
        let dot = read(&text).play(0, 0, || false).unwrap();
        [Quantity::Downtime, Quantity::WithoutLeader].map(|quantity| dot.value(quantity).unwrap())
    };
    assert_eq!(transfer("1s"), [Value::Is(30_000), Value::Is(10_000)]);
    assert_eq!(transfer("16ms"), [Value::Is(30_000), Value::Is(0)]);
    assert_eq!(transfer("14ms"), [Value::Never, Value::Is(0)]);
}

#[test]
fn a_plain_player_plays_the_first_case() {
    let scenario = parse(&SPLIT.replace("case \"nobody\"", "Case “n2” crash n2")).unwrap();
    let report = play(&scenario);
    assert!(report.passed() && report.world.statistics().crashes == 1 && report.measured.is_some());
    assert!(scenario.text.contains("case \"n2\" crash n2\n  case \"the leader\""), "{}", scenario.text);
}

#[test]
fn errors_have_their_place_in_any_case() {
    assert!(
        error(&SPLIT.replace("crash n1", "crush n1"))
            .starts_with("12:21: found `crush`; did you mean `crash`?")
    );
    assert!(error(&SPLIT.replace("nodes 6", "nodes six")).starts_with("2:7: "));
    assert_eq!(error(&SPLIT.replace("\nend", "")), "10:1: this `vary` has no `end`");
    assert!(
        error(&SPLIT.replace("measure longest gap within 2s", ""))
            .starts_with("10:1: an experiment must measure")
    );
    assert!(error("recraft scenario 1\nnodes 3\ncase \"x\"").starts_with("3:1: there is no `vary`"));
    assert!(error(&format!("{SPLIT}measure elections within 1s")).contains("only one `measure`"));
}

#[test]
fn too_large_experiments_are_refused_with_the_reason() {
    assert!(
        error(&format!("{SPLIT}seeds 40000"))
            .ends_with("at most 100000 runs, and this one has 120000; use at most 33333 seeds")
    );
    let three = "vary \"More\"\ncase \"a\"\ncase \"b\"\ncase \"c\"\nend\n";
    assert!(error(&format!("{SPLIT}{three}{three}")).contains("at most 24 cases, and this one has 27"));
}

#[test]
fn impossible_runs_are_counted_and_violations_are_marked() {
    let text = "recraft scenario 1\nnodes 3\nwait 200ms\nmeasure elections within 1s\nvary \"Line\"\n\
        case \"often impossible\" crash the leader of c1\n\
        case \"refused\" wait 1s\nadd n1 to c1\nend";
    let chart = chart(text, 20);
    let [often, refused] = &chart.rows[..] else { panic!("two rows") };
    assert!((2..20).contains(&often.unapplied.len()) && often.figures.is_none() && !often.dots.is_empty());
    assert_eq!(refused.unapplied.len(), 20);
    assert!(
        chart.reasons.iter().any(|why| why.contains("“add n1 to c1”: the leader refused this: ")),
        "{chart:?}"
    );
    assert!(read(text).replay(1, 0).unwrap().problem.starts_with("line 8: the leader refused this"));
    let stale = "recraft scenario 1\nnodes 3\nset mistake read-from-deposed-leader\nn1 times out\nuntil n1 leads\nwait 200ms\n\
        measure elections within 1s\ncut off n1\nuntil c1 has a leader other than n1\nk1 puts x = 1 at the leader of c1\nwait 1s\nk2 gets x at n1\nwait 100ms";
    assert!(self::chart(stale, 3).verdict.starts_with("3 runs violate a safety property."));
}

#[test]
fn figures_are_nearest_ranks_of_the_seeds_that_all_rows_have() {
    let design = Design { seeds: 100, ..read(SPLIT).design() };
    let dot = |case, nth: u32| {
        let value = if nth >= 97 && case == 2 {
            Value::Never
        } else {
            Value::Is(1_000 * (u64::from(nth) + 1 + case as u64))
        };
        Dot { case, nth, values: vec![value; Quantity::ALL.len()], ..Dot::default() }
    };
    let mut results = Results::new(&design);
    (0..300).rev().filter(|run| *run != 31).for_each(|run| results.add(dot(run as usize % 3, run / 3)));
    let filling = Chart::of(&design, &results, Quantity::LongestGap);
    assert_eq!(
        (filling.seeds, filling.verdict.as_str(), filling.rows[0].figures.unwrap().p95),
        (10, "", None)
    );
    results.add(dot(1, 10));
    let chart = Chart::of(&design, &results, Quantity::LongestGap);
    let (figures, ms) = (chart.rows[0].figures.unwrap(), |ms: u64| Value::Is(1_000 * ms));
    assert_eq!(
        (figures.median, figures.interval, figures.p95, figures.worst),
        (ms(50), Some([ms(40), ms(61)]), Some(ms(95)), ms(100))
    );
    assert_eq!(chart.rows[2].figures.unwrap().worst, Value::Never);
    assert_eq!(
        chart.verdict,
        "“any two nodes”: 3 of 100 runs do not recover within 4 s from the start of the measurement."
    );
    assert!(
        write(&design, &results, Quantity::LongestGap, Format::Csv).ends_with(
            "\"any two nodes\",100,true,false,never,never,never,never,never,never,0,false,,never\n"
        )
    );
}

#[test]
fn a_setup_that_the_seed_chooses_differs_from_run_to_run() {
    let mut experiment = read("recraft scenario 1\nnodes 3 to 7\nmeasure elections within 1s");
    let sizes: Vec<usize> =
        (0..8).map(|nth| experiment.replay(0, nth).unwrap().run.setup.clusters[0].members.len()).collect();
    assert!(sizes.iter().any(|size| *size != sizes[0]), "{sizes:?}");
}

#[test]
#[ignore = "slow"]
fn each_ready_experiment_applies_and_is_safe() {
    assert_eq!(EXPERIMENTS.len(), 10);
    for (path, text) in EXPERIMENTS {
        let chart = chart(text, 2);
        assert!(
            chart.rows.iter().all(|row| row.figures.is_some() && row.violated.is_empty()),
            "{path}: {chart:?}"
        );
    }
}

/// The rows of a ready experiment, with a few seeds.
fn ready(number: usize, seeds: u32, quantity: Option<Quantity>) -> Vec<Row> {
    let (design, results) = played(EXPERIMENTS[number - 1].1, seeds);
    Chart::of(&design, &results, quantity.unwrap_or(design.quantity)).rows
}

#[test]
#[ignore = "slow"]
fn the_ready_experiments_show_what_they_say() {
    let medians = |number, seeds, quantity| -> Vec<u64> {
        let median =
            |row: &Row| if let Value::Is(amount) = row.figures.unwrap().median { amount } else { u64::MAX };
        ready(number, seeds, quantity).iter().map(median).collect()
    };
    let election = medians(1, 9, None);
    assert!(election[0] > 5 * election[6] && election[3].abs_diff(171_000) < 40_000, "{election:?}");
    let split = medians(2, 7, None);
    assert!(2 * split[1] < split[0] && split[0] < split[2], "{split:?}");
    assert!(split[6] == split[0] && split[8] > 2 * split[2], "{split:?}");
    let merge = medians(3, 3, None);
    assert!(merge[0] < merge[8] && merge[8] < merge[9], "{merge:?}");
    assert!(merge[9] - merge[1] > merge[8] - merge[0], "{merge:?}");
    let never: Vec<bool> = ready(4, 8, None).iter().map(|row| row.never > 0).collect();
    assert_eq!(never, [false, false, false, false, true].repeat(2));
    let switch = medians(5, 5, None);
    assert!(switch[0] < 4 && switch[1] > 10 && switch[3] > 10 && switch[5] == 0, "{switch:?}");
    let (gap, leaderless) = (medians(6, 20, None), medians(6, 20, Some(Quantity::WithoutLeader)));
    assert!(gap.is_sorted() && leaderless.is_sorted(), "{gap:?} {leaderless:?}");
    assert!(gap.iter().zip(&leaderless).all(|(gap, leaderless)| gap > leaderless), "{gap:?} {leaderless:?}");
    let disk = medians(7, 5, None);
    assert!(disk[3] < disk[2] && disk[4] > 5 * disk[2], "{disk:?}");
    let patient = EXPERIMENTS[6].1.replace("nodes 3", "nodes 3\nset like etcd");
    let (design, results) = played(&patient, 2);
    assert!(
        Chart::of(&design, &results, Quantity::Elections).rows[3]
            .dots
            .iter()
            .all(|dot| dot.value == Value::Is(0))
    );
}

#[test]
#[ignore = "slow"]
fn the_lecture_quotes_the_figures_of_its_charts() {
    let lecture = include_str!("../../../../../content/lectures/recraft.md");
    let seconds = |row: &Row| {
        let Value::Is(us) = row.figures.unwrap().median else { panic!("{row:?}") };
        format!("{:.1} s", Duration::from_micros(us).as_secs_f64())
    };
    let gaps: Vec<String> = ready(10, 100, None).iter().map(seconds).collect();
    let crashes = ready(8, 100, None);
    for quoted in [
        format!("With no data, it is {} instead of {}", gaps[0], gaps[1]),
        format!("median gap is {} instead of {}", gaps[2], gaps[3]),
        format!("{} of 100 runs, against {} with", crashes[0].never, crashes[1].never),
    ] {
        assert!(lecture.contains(&quoted), "{quoted}");
    }
}

/// The nodes that crash in a run, and whether it recovers.
fn crashes(experiment: &mut Experiment, case: usize, nth: u32) -> (Vec<u32>, bool) {
    let run = experiment.replay(case, nth).unwrap().run;
    let victim = |command: &Command| if let Command::Crash { node } = command { Some(node.0) } else { None };
    let gap = experiment.play(case, nth, || false).unwrap().value(Quantity::LongestGap);
    (run.commands.iter().filter_map(|timed| victim(&timed.command)).collect(), gap != Some(Value::Never))
}

#[test]
fn two_crashes_stop_what_the_ready_experiments_say() {
    let mut change = read(EXPERIMENTS[3].1);
    for (case, nth) in [4, 9].into_iter().flat_map(|case| (0..10).map(move |nth| (case, nth))) {
        let (victims, recovers) = crashes(&mut change, case, nth);
        assert_eq!(recovers, (victims[0] <= 3) != (victims[1] <= 3), "case {case}, {nth}: {victims:?}");
    }
    // Early in the split, n4, n5 and n6 cannot elect a leader without the other half.
    let early = SPLIT.replace("after 0ms to 100ms", "after 25ms").replace("crash n1\n", "crash n1 n2\n");
    let world = read(&early).replay(1, 0).unwrap().run.play(5_000_000);
    assert!(world.clusters().iter().all(|view| view.leader.is_none()));

    let mut growth = read(&EXPERIMENTS[7].1.replace("after 0ms to 50ms", "after 0ms to 10ms"));
    for nth in 0..10 {
        assert!(!crashes(&mut growth, 0, nth).1, "ReCraft, {nth}");
        let (victims, recovers) = crashes(&mut growth, 1, nth);
        assert!(recovers || victims.iter().all(|node| *node <= 3), "joint consensus, {nth}: {victims:?}");
    }
    let never: Vec<usize> = ready(8, 30, None).iter().map(|row| row.never).collect();
    assert!(never[0] > 2 * never[1] && never[1] > 0, "{never:?}");
}

#[test]
#[ignore = "soak"]
fn the_lab_is_near_the_measured_medians_of_etcd() {
    // signal, nodes, pre_vote, trial, new_leader_ms, terms, …
    let trials: Vec<Vec<&str>> = include_str!("../../../../../docs/etcd-3.4.16.csv")
        .lines()
        .map(|line| line.split(',').collect())
        .collect();
    let kinds = [("3", "true"), ("5", "true"), ("3", "false"), ("5", "false")];
    for (row, (nodes, pre_vote)) in ready(9, 400, None).iter().zip(kinds) {
        let own = trials.iter().filter(|trial| trial[..3] == ["SIGKILL", nodes, pre_vote]);
        let mut times_ms: Vec<u64> = own.clone().map(|trial| trial[4].parse().unwrap()).collect();
        times_ms.sort_unstable();
        let real_us = 1_000 * times_ms[rank(times_ms.len(), 50)];
        assert_eq!(row.published, [("etcd".to_owned(), real_us)]);
        let Value::Is(us) = row.figures.unwrap().median else { panic!("{}", row.label) };
        assert!(us.abs_diff(real_us) <= 70_000, "{}: {us}", row.label);
        if (nodes, pre_vote) == ("3", "false") {
            assert_eq!((own.filter(|trial| trial[5] != "1").count(), times_ms.len()), (18, 100));
            // A second term needs two timeouts, which start at most one heartbeat before the crash.
            assert!(row.dots.iter().filter(|dot| dot.value >= Value::Is(1_900_000)).count() < 12);
        }
    }
}

fn converted(recording: &str) -> String {
    let report = play(&parse(&format!("recraft scenario 1\n{recording}")).unwrap());
    assert!(report.passed(), "{:?}", report.told);
    from_run(&report.run)
}

#[test]
fn a_run_opens_with_a_comparison_whose_first_row_is_that_run() {
    for (recording, rows) in [
        ("nodes 5\nat 1s\ncrash n1", &["150–300 ms", "300–600 ms", "500 ms–1 s", "1–2 s"][..]),
        (
            "nodes 3\nset election timeout 300ms to 600ms",
            &["300–600 ms", "150–300 ms", "500 ms–1 s", "1–2 s"],
        ),
        (
            "nodes 3\nset election timeout 200ms to 250ms",
            &["unchanged", "150–300 ms", "300–600 ms", "500 ms–1 s", "1–2 s"],
        ),
        (
            "nodes 4\nat 1s\nsplit c1 into n1 n2 with keys up to m | n3 n4 with keys from m\nafter 1s",
            &["ReCraft", "a manager"],
        ),
    ] {
        let text = converted(&format!("chance keyed\n{recording}"));
        let mut compared = read(&with_comparison(text.clone()));
        let form = Form::of(&compared);
        assert_eq!(form.design.cases.iter().map(Case::label).collect::<Vec<_>>(), rows);
        let (first, plain) = (compared.replay(0, 3).unwrap().run, read(&text).replay(0, 3).unwrap().run);
        assert_eq!((first.setup, first.commands), (plain.setup, plain.commands), "{recording}");
        let mut fields = form.story.iter().flat_map(|sentence| &sentence.fields);
        assert!(
            form.text.contains("chance keyed") && fields.all(|&field| !form.value(field).contains("keyed"))
        );
    }
}

#[test]
fn an_experiment_inherits_the_chance_of_its_run() {
    for chance in ["shared", "keyed"] {
        let text = converted(&format!("chance {chance}\nnodes 5\nat 1s\ncrash the leader of c1"));
        assert_eq!(read(&text).replay(0, 3).unwrap().run.setup.chance.name(), chance);
    }
}

#[test]
fn the_added_load_is_beside_the_placed_client_that_asked_last() {
    let placed = "nodes 5\nn1 times out\nuntil everything is settled\nplace k1 beside n2\nplace k2 beside n5";
    for (rest, client) in [
        ("partition n4 n5\nk1 puts x = 1\nk2 puts y = 1", 2),
        ("partition n4 n5\nk2 puts x = 1\nk1 puts y = 1", 1),
        ("crash n3\nplace k2 beside n4\nk2 gets x", 2),
        ("after 1s", 1),
    ] {
        let text = converted(&format!("{placed}\n{rest}"));
        let run = read(&text).replay(0, 0).unwrap().run;
        let world = run.play(run.last_command_us());
        let beside = |clients| world.placements().get(clients).expect(&text);
        assert_eq!(beside(Clients::Load), beside(Clients::One(ClientId(client))), "{text}");
        assert_ne!(beside(Clients::Load), beside(Clients::One(ClientId(3 - client))), "{text}");
    }
}

#[test]
fn recorded_crashes_of_leaders_hit_leaders_with_every_seed() {
    let text = converted(
        "nodes 5\nseed 4\nat 1.2s\nlet old be the leader of c1\ncrash old\nuntil c1 has a leader\nwait 300ms\ncrash the leader of c1\nwait 50ms\nrestart old",
    );
    let mut experiment = read(&text);
    for nth in 0..10 {
        let run = experiment.replay(0, nth).unwrap().run;
        let mut crashed = Vec::new();
        for (given, timed) in run.commands.iter().enumerate() {
            let world = run.world_at(recraft_history::Moment { at_us: timed.at_us, given });
            match timed.command {
                Command::Crash { node } => crashed.push((node, world.clusters()[0].leader == Some(node))),
                Command::Restart { node } => assert_eq!(node, crashed[0].0),
                _ => {}
            }
        }
        assert!(matches!(crashed[..], [(_, true), (_, true)]), "{text}");
    }
}

#[test]
fn a_recorded_follower_stands_for_its_equals() {
    let text = converted(
        "nodes 6\nn1 times out\nat 1s\nset pre-vote on\nsplit c1 into n1 n2 n3 with keys up to i | n4 n5 n6 with keys from i\nwait 5ms\ncrash n5\ndrop the first message",
    );
    assert!(
        text.contains("set pre-vote on\nn1 times out\nuntil n1 leads\n")
            && text.ends_with("after 5ms\ncrash any of n4 n5 n6\n"),
        "{text}"
    );
    assert!(text.contains("This experiment leaves them out: 1."), "{text}");
}

/// Recordings of the usual questions, each with something that must be offered for it.
const QUESTIONS: [(&str, &str); 6] = [
    ("nodes 5", "Which node fails"),
    (
        "nodes 5\nregion east n1 n4 | middle n2 n5 | west n3\nset links between regions latency 30ms to 40ms\nat 1s\ncrash region east",
        "Which region fails",
    ),
    ("nodes 3\nn1 times out\nat 1s\ncut n1 <-> n2", "Pre-Vote and CheckQuorum"),
    ("nodes 3\nn1 times out\nat 1s\nset n1 disk 100ms", "One slow disk"),
    (
        "nodes 6\nn1 times out\nat 1s\nsplit c1 into n1 n2 n3 with keys up to i | n4 n5 n6 with keys from i\nwait 40ms\ncrash n1",
        "When the second command comes",
    ),
    (
        "nodes 3\nn1 times out\nat 1s\nadd spare n4\nadd spare n5\nadd n4 n5 to c1\ncrash n4 n5",
        "Membership change",
    ),
];

#[test]
#[ignore = "slow"]
fn all_offers_for_the_usual_questions_can_be_played() {
    for (recording, needed) in QUESTIONS {
        let form = Form::of(&read(&converted(recording)));
        assert!(form.more.iter().any(|offer| offer.label == needed), "{needed}: {}", form.text);
        for offer in &form.more {
            let chart = chart(&offer.text, 1);
            assert!(
                chart.rows.len() > 1 && chart.rows.iter().any(|row| row.figures.is_some()),
                "{}",
                offer.text
            );
            let next = Form::of(&read(&offer.text));
            let [variation] = &next.variations[..] else { panic!("{}", offer.text) };
            let texts =
                variation.longer.iter().chain([&variation.without]).chain(&variation.cases[0].without);
            texts.chain(next.more.first().map(|offer| &offer.text)).for_each(|text| _ = read(text));
        }
        form.faults.iter().chain(&form.seeds).chain(&form.windows).for_each(|offer| _ = read(&offer.text));
    }
}

/// The offer with this label.
fn offered(offers: &[Offer], label: &str) -> String {
    offers
        .iter()
        .find(|offer| offer.label == label)
        .unwrap_or_else(|| panic!("{label}: {offers:?}"))
        .text
        .clone()
}

/// The world of a run just before its last command, and this command.
fn last_command(experiment: &mut Experiment, case: usize, nth: u32) -> (World, Command) {
    let Replay { run, problem, .. } = experiment.replay(case, nth).unwrap();
    assert_eq!(problem, "");
    let (given, timed) = run.commands.iter().enumerate().next_back().unwrap();
    (run.world_at(recraft_history::Moment { at_us: timed.at_us, given }), timed.command.clone())
}

#[test]
fn the_number_of_nodes_can_vary_and_the_fault_keeps_its_meaning() {
    let regions =
        "nodes 5\nregion east n1 n4 | middle n2 n5 | west n3\nn5 times out\nat 1s\ncrash region middle";
    let text = offered(&Form::of(&read(&converted(regions))).more, "Number of nodes");
    let mut experiment = read(&text);
    for (case, sizes) in [[1, 1, 1], [2, 2, 1], [3, 3, 1]].into_iter().enumerate() {
        let (world, _) = last_command(&mut experiment, case, 0);
        let around = world.environment();
        let found: Vec<usize> = around.regions.iter().map(|region| region.nodes.len()).collect();
        assert_eq!(found, sizes, "{text}");
        assert_eq!(around.region_of(world.clusters()[0].leader.unwrap()).unwrap().name, "middle", "{text}");
    }

    let text = offered(
        &Form::of(&read(&converted("nodes 4\nn4 times out\nat 1s\ncrash n2"))).more,
        "Number of nodes",
    );
    let mut experiment = read(&text);
    let labels: Vec<String> = experiment.design().cases.iter().map(Case::label).collect();
    assert_eq!(labels, ["3 nodes", "4 nodes", "5 nodes", "7 nodes"]);
    let mut victims = NodeSet::new();
    for nth in 0..12 {
        let (world, Command::Crash { node }) = last_command(&mut experiment, 3, nth) else {
            panic!("{text}")
        };
        assert_ne!(world.clusters()[0].leader, Some(node));
        victims.insert(node);
    }
    assert!(victims.iter().any(|node| node.0 > 4), "the new nodes are followers, too");

    let form = Form::of(&experiment);
    let size = form.variations[0].cases[0].story[0].fields[0];
    assert!(form.with(size, "9").contains("case \"9 nodes\" nodes 9\n"));
    assert!(Form::of(&read(SPLIT)).more.iter().all(|offer| offer.label != "Number of nodes"));
}

#[test]
fn the_disk_of_a_follower_can_vary_and_costs_nothing() {
    let calm = converted("nodes 3").replace("crash the leader of c1\n", "");
    let form = Form::of(&read(&calm));
    let medians = |label| -> Vec<Value> {
        chart(&offered(&form.more, label), 3).rows.iter().map(|row| row.figures.unwrap().median).collect()
    };
    let (follower, leader) = (medians("A follower's disk"), medians("The leader's disk"));
    assert!(follower.iter().all(|gap| *gap < Value::Is(100_000)), "{follower:?}");
    assert!(leader[2] > Value::Is(200_000), "{leader:?}");
    let text = offered(&form.faults, "A follower's disk becomes slow");
    let (world, command) = last_command(&mut read(&text), 0, 0);
    assert!(matches!(command.nodes()[..], [node] if world.clusters()[0].leader != Some(node)), "{text}");
}

#[test]
fn a_field_changes_its_part_of_the_text() {
    let form = Form::of(&read(SPLIT));
    let load = form.story.iter().find(|sentence| sentence.words.contains("clients read and write")).unwrap();
    assert_eq!(form.with(load.fields[1], " 5ms "), SPLIT.replace("pausing 10ms", "pausing 5ms"));
    let case = &form.variations[0].cases[1];
    assert_eq!((form.value(case.label), form.value(case.story[0].fields[0])), ("the leader", "n1"));
}

#[test]
fn a_row_that_is_named_after_its_time_follows_it() {
    let form = Form::of(&read(&SPLIT.replace("\"the leader\" crash n1", "\"10–20 ms\" after 10ms to 20ms")));
    let case = &form.variations[0].cases[1];
    assert!(form.with(case.story[0].fields[1], "1s").contains("  case \"10ms–1s\" after 10ms to 1s\n"));
    assert!(form.with(case.label, "5 ms").contains("  case \"5 ms\" after 10ms to 20ms\n"));
}

#[test]
fn a_run_does_not_depend_on_the_run_before_it() {
    // Some seeds choose a cluster without n5.
    let text = "recraft scenario 1\nnodes 3 to 7\nn5 starts with term 2\nmeasure elections within 500ms\n";
    let mut in_order = read(text);
    for nth in 0..20 {
        assert_eq!(in_order.play(0, nth, || false), read(text).play(0, nth, || false), "{nth}");
    }
}
