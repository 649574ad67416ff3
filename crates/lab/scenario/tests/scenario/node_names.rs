//! The line `names`.

use recraft_i18n::node_names::NODE_NAME_MAX;
use recraft_protocol::types::NodeId;
use recraft_scenario::model::Scenario;
use recraft_scenario::source::{SourceLine, SpanKind};
use recraft_scenario::task::Judge;
use recraft_scenario::{ScenarioError, complete, parse, play, write};

fn read(lines: &str) -> Result<Scenario, Vec<ScenarioError>> {
    parse(&format!("recraft scenario 1\nnodes 3\n{lines}\n"))
}

#[test]
fn a_run_has_its_names_and_goes_the_same_way_without_them() {
    let story = "until c1 has a leader
crash n1
after 1s";
    let named = play(
        &read(&format!(
            "names n1 \"etcd-0\", n5 \"10.0.0.5:2380\"
{story}"
        ))
        .unwrap(),
    )
    .run;
    let plain = play(&read(story).unwrap()).run;
    assert_eq!(named.play(0).names().of(NodeId(1)), "etcd-0");
    assert_eq!(named.without_names(), plain);
    assert!(named.setup.is_like(&plain.setup));
    assert_eq!(named.play(2_000_000).full_hash(), plain.play(2_000_000).full_hash());
}

#[test]
fn the_errors_of_a_scenario_have_the_numbers_of_its_lines() {
    let report = play(
        &read(
            "names n1 \"etcd-0\"
crash n1
expect n1 leads",
        )
        .unwrap(),
    );
    let failure = report.told.iter().find_map(|told| told.failure()).unwrap();
    assert!(failure.contains("n1") && !failure.contains("etcd-0"), "{failure}");
}

#[test]
fn a_verdict_has_the_names_of_its_run_exactly_once() {
    let task = read(
        "names n1 \"n2\", n2 \"ada\"
task \"Elect n1.\"
goal n1 leads",
    )
    .unwrap();
    let judge = Judge::new(&task).unwrap();
    let verdict = judge.judge(judge.start(), judge.begins()).to_string();
    assert!(
        verdict.matches("n2").count() == 2 && !verdict.contains("n1") && !verdict.contains("ada"),
        "{verdict}"
    );
}

#[test]
fn the_span_of_a_name_is_between_its_quotation_marks() {
    for text in [r#"names n1 "é #0" , n2 "b"  # "c""#, "Names n1 “é #0”, N2 “b”"] {
        let line = SourceLine::read(text);
        let names: Vec<_> = line.spans_of(&SpanKind::Text).map(|range| &text[range]).collect();
        assert_eq!(names, ["é #0", "b"]);
        assert_eq!(line.written(&SpanKind::Node(NodeId(1))), Some("n1"));
    }
}

#[test]
fn names_that_would_confuse_are_errors() {
    let too_long = format!("names n1 \"{}\"", "é".repeat(NODE_NAME_MAX + 1));
    for (lines, what) in [
        (r#"names n1 """#, "1 to 40 characters"),
        (&too_long, "1 to 40 characters"),
        (r#"names n1 "a\nb""#, "control character"),
        (r#"names n1 "a", n2 "a""#, "n1 and n2 cannot both have the name `a`"),
        ("names n1 \"a\"\nnames n1 \"b\"", "n1 already has a name"),
        (r#"names n1 "n2""#, "only if n2 gets another name"),
    ] {
        let error = read(lines).unwrap_err()[0].to_string();
        assert!(error.contains(what), "{error}");
    }
    read(r#"names n1 "n0", n2 "n1", n3 "n7""#).unwrap();
    read(&too_long.replacen('é', "", 1)).unwrap();
}

#[test]
fn a_node_can_still_be_called_names() {
    read("let names be n1\nnames times out\ncrash names").unwrap();
}

#[test]
fn a_run_is_written_with_numbers_and_one_line_of_names() {
    let named = read("names n1 \"a \\\"b\\\"\"\nset link n1 -> n2 latency 5ms\ncrash n1").unwrap();
    let run = play(&named).run;
    let again = parse(&write(&run, 0)).unwrap();
    assert_eq!(again.setup.names, named.setup.names);
    assert_eq!(play(&again).run, run);
}

#[test]
fn the_editor_suggests_the_line() {
    assert_eq!(complete("recraft scenario 1\nnodes 3\nnam").words, ["names"]);
    assert_eq!(complete("recraft scenario 1\nnodes 3\nnames n1 ").words, ["\"\""]);
}
