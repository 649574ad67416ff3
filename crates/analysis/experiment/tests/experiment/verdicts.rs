//! What the chart of an experiment says, and what it must not say.

use recraft_experiment::export::{Format, write};
use recraft_experiment::{Chart, Design, Dot, Quantity, Results, Value};

use crate::experiments::{chart, error, played, read};

const START: &str = "recraft scenario 1\nseeds 9\nnodes 3\nmeasure longest gap within 2s\n";

/// The verdict for blocks with these labels, and rows with these medians in milliseconds. 0 means that no run recovers.
fn verdict(blocks: &[(&str, &[&str])], medians: &[u64]) -> String {
    let mut text = START.to_owned();
    for (title, labels) in blocks {
        let cases: Vec<String> = labels.iter().map(|label| format!("case \"{label}\"\n")).collect();
        text += &format!("vary \"{title}\"\n{}end\n", cases.concat());
    }
    let design = read(&text).design();
    let mut results = Results::new(&design);
    for (case, &ms) in medians.iter().enumerate() {
        for nth in 0..9 {
            let value = if ms == 0 { Value::Never } else { Value::Is(1_000 * (ms + u64::from(nth) - 4)) };
            results.add(Dot { case, nth, values: vec![value; 6], ..Dot::default() });
        }
    }
    Chart::of(&design, &results, Quantity::LongestGap).verdict
}

#[test]
fn only_rows_that_differ_in_one_thing_are_compared() {
    let data = ("Data", &["none", "1 MB"][..]);
    let split = ("Split", &["into 2, ReCraft", "into 2, manager", "into 3, ReCraft", "into 3, manager"][..]);
    // With data, ReCraft is slower than the manager without data. This is no pair.
    assert_eq!(
        verdict(&[data, split], &[100, 200, 100, 200, 300, 900, 300, 800]),
        "Split: The median is lower for “ReCraft” than for “manager” in all 4 pairs.\n\
         The median is lower for “into 3” than for “into 2” in 1 of 4 pairs.\n\
         Data: The median is lower for “none” than for “1 MB” in all 4 pairs."
    );
    assert_eq!(
        verdict(&[data, ("Way", &["a", "b"])], &[100, 200, 200, 100]).lines().next().unwrap(),
        "Way: The median is lower for “a” than for “b” in 1 of 2 pairs. \
         The median is lower for “b” than for “a” in 1 of 2 pairs."
    );
}

#[test]
fn a_verdict_names_each_row_of_one_block() {
    assert_eq!(
        verdict(&[("Programs", &["TiKV", "here", "etcd, as it is", "there"])], &[9_000, 400, 1_300, 401]),
        "The median is lower for “here” (400 ms) than for “etcd, as it is” (1,300 ms) and “TiKV” (9,000 ms). \
         These runs do not show a difference between the medians of “here” (400 ms) and “there” (401 ms)."
    );
    assert_eq!(verdict(&[], &[400]), "The median is 400 ms. Worst run: 404 ms.");
}

#[test]
fn no_difference_is_not_said_beside_a_row_that_does_not_recover() {
    let three = [("Fault", &["a", "b", "c"][..])];
    assert_eq!(verdict(&three, &[93, 93, 94]), "These runs do not show a difference between the medians.");
    let said = verdict(&three, &[93, 93, 0]);
    assert!(
        said.starts_with("“c”: 9 of 9 runs do not recover within 4 s from the start of the measurement.\n"),
        "{said}"
    );
    assert!(said.contains("than for “c” (not within 4 s).") && !said.contains("difference"), "{said}");
    assert!(!verdict(&three, &[0, 0, 0]).contains("difference"));
}

#[test]
fn runs_that_do_not_recover_count_whatever_measure_is_shown() {
    let text = "recraft scenario 1\nnodes 3\nuntil c1 has a leader\nload 2 clients, pausing 30ms\nafter 200ms\n\
        measure longest gap within 1s\nafter 500ms\nvary \"Who\"\ncase \"one\" crash a follower of c1\n\
        case \"both\" crash 2 nodes of c1 except the leader of c1\nend";
    let (design, results) = played(text, 8);
    for quantity in [Quantity::Latency50, Quantity::Elections] {
        let chart = Chart::of(&design, &results, quantity);
        assert!(!chart.has_never(), "this measure hides the outage");
        assert_eq!(
            chart.verdict,
            "“both”: 8 of 8 runs do not recover within 2 s from the start of the measurement. \
             Another measure shows this: Longest gap."
        );
    }
}

#[test]
fn the_limit_in_the_verdict_is_that_of_the_measure_that_does_not_end() {
    let text =
        "recraft scenario 1\nnodes 3\nuntil c1 has a leader\nmeasure time until n1 leads within 1s\ncrash n1";
    let (design, results) = played(text, 2);
    let said = Chart::of(&design, &results, Quantity::WithoutLeader).verdict;
    assert!(said.starts_with("2 of 2 runs do not recover within 1 s from the start"), "{said}");
}

#[test]
fn a_cluster_that_loses_its_split_and_serves_again_has_recovered() {
    let text = "recraft scenario 1\nnodes 6\nn1 times out\nuntil n1 leads\nload 2 clients, pausing 30ms\nwait 300ms\n\
        measure longest gap within 2s\ncut off n1\nsplit c1 into n1 n2 n3 with keys up to i | n4 n5 n6 with keys from i\ncrash n1";
    let (design, results) = played(text, 2);
    assert!(Chart::of(&design, &results, Quantity::TimeUntil).has_never());
    assert_eq!(Chart::of(&design, &results, Quantity::LongestGap).rows[0].unrecovered, None);
}

#[test]
fn cases_with_the_same_label_stay_apart() {
    assert_eq!(
        verdict(&[("T", &["a", "a", "b"])], &[400, 900, 400]),
        "The median is lower for “a” (400 ms) than for “a” (900 ms). \
         The median is lower for “b” (400 ms) than for “a” (900 ms). \
         These runs do not show a difference between the medians of “a” (400 ms) and “b” (400 ms)."
    );
    // Four cases with two heads and two tails, but these are not all combinations.
    let said = verdict(&[("T", &["x, p", "x, p", "x, q", "y, p"])], &[100, 900, 500, 600]);
    assert!(said.starts_with("The median is lower for “x, p” (100 ms) than for "), "{said}");
}

#[test]
fn people_read_the_limit_of_the_experiment_and_programs_read_never() {
    let text = "recraft scenario 1\nnodes 3\nuntil c1 has a leader\nmeasure time until c1 has a leader within 3s\ncrash n1 n2 n3";
    let (design, results) = played(text, 2);
    for (quantity, limit) in [(Quantity::TimeUntil, "within 3 s"), (Quantity::WithoutLeader, "within 6 s")] {
        for format in [Format::Table, Format::Svg] {
            let written = write(&design, &results, quantity, format);
            assert!(
                written.contains(&format!("2 of 2 runs do not recover {limit} from the start")),
                "{written}"
            );
            assert!(!written.to_lowercase().contains("never"), "{written}");
        }
    }
    assert!(write(&design, &results, design.quantity, Format::Json).contains("\"time_until_us\":\"never\""));
}

#[test]
fn cases_that_cannot_share_a_chart_are_refused() {
    let with = |first: &str, second: &str| {
        format!("recraft scenario 1\nnodes 3\nvary \"V\"\ncase \"a\" {first}\ncase \"b\" {second}\nend\n")
    };
    let measure = "measure time until c1 has a leader within 5s";
    for (text, word) in [
        (with(measure, "measure time until n1 leads within 5s"), "measure"),
        (with(measure, "measure time until c1 has a leader within 50ms"), "measure"),
        (with(measure, "measure elections within 5s"), "measure"),
        (with("", "seed 500") + measure, "seed"),
        (with("seeds 5", "") + measure, "seeds"),
    ] {
        assert!(
            error(&text).starts_with(&format!("5:1: the cases “a” and “b” differ in `{word}`; ")),
            "{text}"
        );
        // A link from before edition 4 gets this line, and must still open.
        assert_eq!(read(&text.replace("nodes 3", "edition 3\nnodes 3")).case_count(), 2);
    }
    assert_eq!(read(&with(measure, measure)).case_count(), 2);
    assert_eq!(read(&(with("seed 5", "seed 5") + measure)).design().first_seed, 5);
}

#[test]
fn the_first_runs_already_say_why_they_did_not_apply() {
    let mut experiment = read(&START.replace("nodes 3", "nodes 3\nregion east n1 n2 | west n3 n4"));
    let design = experiment.design();
    let mut results = Results::new(&design);
    results.add(experiment.play(0, 0, || false).unwrap());
    let chart = Chart::of(&design, &results, design.quantity);
    let [reason] = &chart.reasons[..] else { panic!("{chart:?}") };
    assert_eq!(reason, "1 run did not apply. Line 4, “region east n1 n2 | west n3 n4”: there is no n4.");
    assert_eq!((chart.verdict.as_str(), chart.rows[0].had_no_leader), ("", 0));
    for format in [Format::Table, Format::Svg, Format::Csv, Format::Json] {
        assert!(write(&design, &results, design.quantity, format).contains("there is no n4"), "{format:?}");
    }
}

/// The election timeout is hardly longer than a round trip, so leaders come and go.
const FAR_APART: &str = "recraft scenario 1
nodes 3
region east n1 | middle n2 | west n3
set links between regions latency 75ms to 85ms
n2 times out
until n2 leads
load 3 clients, pausing 30ms
after 1s to 1.05s
measure longest gap within 2s
crash the leader of c1
";

#[test]
fn runs_without_a_leader_before_the_fault_are_the_answer() {
    let needs_leader = chart(FAR_APART, 100);
    let row = &needs_leader.rows[0];
    assert!(row.had_no_leader > 0 && row.had_no_leader <= row.unapplied.len(), "{row:?}");
    let said = format!("{} of 100 runs had no leader even before the fault.", row.had_no_leader);
    assert!(needs_leader.verdict.starts_with(&said), "{}", needs_leader.verdict);
    // This fault is possible without a leader, but the runs count all the same.
    let of_region = chart(&FAR_APART.replace("the leader of c1", "region middle"), 100);
    assert!(of_region.verdict.starts_with(&said), "{}", of_region.verdict);
    assert!(of_region.rows[0].unapplied.len() < row.unapplied.len());
    // A fault before the first election, and a second fault during an election, are what the author wants.
    for faults in [
        "wait 10ms\ncrash n1",
        "wait 20ms\ncrash the leader of c1",
        "until c1 has a leader\ncrash the leader of c1\nwait 1ms\ncrash any node of c1",
    ] {
        assert_eq!(chart(&format!("{START}{faults}"), 3).rows[0].had_no_leader, 0, "{faults}");
    }
}

#[test]
fn a_cluster_that_cannot_elect_its_first_leader_has_none_before_the_fault() {
    let after = |time: &str| {
        let text = format!("{START}set latency 1s\nwait {time}\ncrash the leader of c1");
        chart(&text, 3).rows[0].had_no_leader
    };
    assert_eq!([after("599ms"), after("600ms")], [0, 3]);
}

/// Five nodes with a first leader and clients. `cases` are the lines of a block, which starts the measurement.
fn under_load(cases: &str, seeds: u32) -> (Design, Results) {
    let before = "nodes 5\nn1 times out\nuntil n1 leads\nload 3 clients, pausing 30ms\nafter 300ms to 350ms";
    played(
        &format!("recraft scenario 1\n{before}\nmeasure longest gap within 1s\nvary \"V\"\n{cases}\nend"),
        seeds,
    )
}

#[test]
fn the_chart_says_where_the_patience_of_the_clients_makes_the_gap() {
    let cases = "case \"crash\" crash n1\ncase \"cut\" cut off n1\ncase \"pause\" pause n1\n\
        case \"hasty\" set patience 80ms\nwait 100ms\ncrash n1\ncase \"follower\" crash n2\n\
        case \"disk\" set n1 disk 300ms, heartbeats skip the disk on";
    let (design, results) = under_load(cases, 21);
    let chart = Chart::of(&design, &results, Quantity::LongestGap);
    let is_patience: Vec<bool> = chart.rows.iter().map(|row| row.is_patience).collect();
    assert_eq!(is_patience, [true, true, true, false, false, false]);
    assert!(
        chart.verdict.contains("For “crash”, “cut” and “pause”, much of this gap comes from the patience")
    );
    let median = |row: usize| chart.rows[row].figures.unwrap().median;
    assert!(median(3) < median(0), "the claim is true: with less patience, the gap is shorter");
    let leaderless = Chart::of(&design, &results, Quantity::WithoutLeader);
    for (row, other) in chart.rows.iter().zip(&leaderless.rows) {
        assert_eq!(row.without_leader_us.map(Value::Is), other.figures.map(|figures| figures.median));
    }
    assert!(!leaderless.verdict.contains("patience") && leaderless.rows[0].without_leader_us.is_none());
}

#[test]
#[ignore = "slow"]
fn four_nodes_do_worse_than_three_in_their_bad_runs() {
    let text = "recraft scenario 1\nvary \"Nodes\"\ncase \"3\" nodes 3\ncase \"4\" nodes 4\nend\nn1 times out\nuntil n1 leads
        load 2 clients, pausing 30ms\nafter 300ms to 350ms\nmeasure longest gap within 2s\ncrash n1";
    let verdict = chart(text, 200).verdict;
    assert!(verdict.contains("The 95th percentile is lower for “3”"), "{verdict}");
}
