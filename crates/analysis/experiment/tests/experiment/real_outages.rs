//! Real outages beside the runs: `observed` and `also observed`.

use recraft_experiment::drawing::{ChartMark, Frame, RealStrip, Strip};
use recraft_experiment::{Chart, Dot, Experiment, Form, PlayOptions, Quantity, Results, Value};
use recraft_scenario::source::{Origin, Outline};
use recraft_sim::setup::Setup;

const TEXT: &str = r#"recraft scenario 1
nodes 5  # from the log
names n1 "a", n5 "e"  # from the log
set heartbeat 100ms  # my own note
set election timeout 1s to 2s  # from the log
set pre-vote on
n5 times out
until n5 leads
measure time without a leader within 10s
crash the leader of c1
"#;

fn read(more: &str) -> Experiment {
    Experiment::read(&format!("{TEXT}{more}\n")).unwrap()
}

/// The chart of runs that take 1,001 ms, 1,002 ms and so on. With 200 runs, the 95 % value is 1,190 ms.
fn chart_of(experiment: &Experiment, quantity: Quantity) -> Chart {
    let design = experiment.design();
    let dot = |nth: u32| {
        let values = Quantity::ALL.map(|_| Value::Is((1_001 + u64::from(nth)) * 1_000));
        Dot { nth, values: values.into(), ..Dot::default() }
    };
    let mut results = Results::new(&design);
    results.extend((0..design.seeds).map(dot));
    Chart::of(&design, &results, quantity)
}

fn chart(more: &str) -> Chart {
    chart_of(&read(more), Quantity::WithoutLeader)
}

#[test]
fn the_verdict_changes_exactly_at_the_borders() {
    for (time, words) in [
        ("1000ms", "is shorter than all 200 runs"),
        ("1001ms", "is usual for these timers"),
        ("1190ms", "is usual for these timers"),
        ("1191ms", "is rare"),
        ("1200ms", "is rare"),
        ("1201ms", "longer than all 200 runs. One election does not"),
        ("2380ms", "longer than all 200 runs. One election does not"),
        ("2381ms", "the election does not explain it"),
        ("1050ms to 1100ms", "is usual"),
        ("900ms to 1300ms", "can be usual. Only its bounds"),
        ("900ms to 5s", "too wide to decide"),
        ("1195ms to 60s", "perhaps longer than all"),
        ("3s  # assumed", "The log does not prove it"),
        ("1100ms\npause n1", "the same has happened.\nYour outage of 1,100 ms is usual for these settings"),
        ("at least 1s", "too wide to decide"),
        ("at least 3s", "the election does not explain it"),
        ("3s\nseeds 99", "needs at least 100 runs"),
    ] {
        let verdict = chart(&format!("observed {time}")).verdict;
        assert!(verdict.contains(words), "{time}: {verdict}");
    }
}

#[test]
fn the_chart_says_that_it_is_too_kind_without_pre_vote() {
    let text = TEXT.replace("pre-vote on", "pre-vote off") + "observed 2s";
    let without = chart_of(&Experiment::read(&text).unwrap(), Quantity::WithoutLeader);
    assert!(without.verdict.contains("Without Pre-Vote") && without.caption.contains("Without Pre-Vote"));
    let with = chart("observed 2s");
    assert!(!with.verdict.contains("Pre-Vote") && !with.caption.contains("Pre-Vote"));
}

#[test]
fn another_measure_is_not_compared_with_the_outage() {
    let chart = chart_of(&read("observed 2s"), Quantity::LongestGap);
    assert_eq!((&chart.real, chart.rows[0].observed), (&None, None));
    assert!(chart.verdict.starts_with("The median"));
}

#[test]
fn outages_stand_at_their_times_and_bounds_give_no_figures() {
    let chart = chart("observed 1s\nalso observed 2s to 4s, at least 3s");
    let frame = Frame { left: 0.0, right: 400.0, bottom: 50.0, top: 0.0, steps: 100, crosses_max: 0 };
    let real = chart.real_row().unwrap();
    let strip = RealStrip::of(&chart, real, frame);
    assert_eq!(strip.dots, "M100.0 50.0v.01");
    assert_eq!(strip.bars, "M200.0 50.0H400.0M300.0 46.0H400.0");
    assert!(
        Strip::of(&chart, &chart.rows[0], frame)
            .marks
            .contains(&ChartMark::Observed { low: 0.25, high: 0.25 })
    );
    assert_eq!(real.figures(), [Value::Missing; 3]);
    assert!(
        chart.verdict.ends_with("2 are longer than all runs, 1 is shorter than all runs."),
        "{}",
        chart.verdict
    );
}

#[test]
fn whatever_varies_the_first_row_keeps_the_settings_of_the_outage() {
    let form = Form::of(&read("observed 1s"));
    let cases = |text: &str| Outline::of(text).unwrap().scenarios().unwrap();
    let before = &cases(&form.text)[0];
    assert!(form.more.len() > 6);
    for offer in &form.more {
        let first = &cases(&offer.text)[0];
        // The leader can get another number, and takes its name along.
        let setup = Setup { names: before.setup.names.clone(), ..first.setup.clone() };
        assert_eq!((&setup, first.steps.len()), (&before.setup, before.steps.len()), "{}", offer.label);
        assert!(first.text.contains("crash the leader of c1"), "{}", offer.label);
    }
    let text_of = |label: &str| &form.more.iter().find(|offer| offer.label == label).unwrap().text;
    assert_eq!(cases(text_of("Pre-Vote and CheckQuorum")).len(), 4, "no row stands twice");
    let sizes = text_of("Number of nodes");
    assert!(sizes.contains("until n1 leads") && sizes.contains(r#"names n5 "a", n1 "e""#), "{sizes}");
}

#[test]
fn a_follower_can_freeze_after_the_leader_has_failed() {
    let text = TEXT.replace("nodes 5", "nodes 3").replace("n5", "n3") + "observed 4s\nseeds 10";
    let form = Form::of(&Experiment::read(&text).unwrap());
    assert!(form.faults.iter().all(|offer| !offer.label.contains("leader")), "the leader is gone");
    let offer = form.faults.iter().find(|offer| offer.label.contains("freezes")).unwrap();
    let experiment = Experiment::read(&offer.text).unwrap();
    let design = experiment.design();
    let chart = Chart::of(&design, &experiment.play_all(&design, PlayOptions::default()), design.quantity);
    assert_eq!((chart.rows[0].dots.len(), chart.rows[0].never), (10, 0), "{:?}", chart.reasons);
    assert!(chart.rows[0].dots[0].value >= Value::Is(3_000_000));
}

#[test]
fn a_changed_value_is_no_longer_from_the_log() {
    let form = Form::of(&read("observed 1s"));
    let origins: Vec<_> = form.story[..3].iter().map(|sentence| sentence.origin).collect();
    assert_eq!(origins, [Some(Origin::Log), Some(Origin::Log), None]);
    let renamed = form.with(form.story[1].fields[1], "db #2");
    assert_eq!(renamed, form.text.replace(r#""e"  # from the log"#, r#""db #2"  # from you"#));
    assert!(form.with(form.story[2].fields[0], "heartbeat 50ms").contains("50ms  # my own note"));
}

#[test]
fn wrong_times_are_refused() {
    for (lines, words) in [
        ("observed 2s to 1s", "shorter time first"),
        ("observed 1s\nobserved 2s", "only one"),
        ("observed 9999999min", "one year"),
        (&format!("also observed 1s{}", ", 1s".repeat(1_000)), "at most 1000"),
        ("vary \"x\"\ncase \"a\"\ncase \"b\" observed 1s\nend", "differ in `observed`"),
    ] {
        let errors = Experiment::read(&format!("{TEXT}{lines}")).unwrap_err();
        assert!(errors[0].to_string().contains(words), "{}", errors[0]);
    }
}
