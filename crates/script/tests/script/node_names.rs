//! The line `names`.

use recraft_protocol::types::NodeId;
use recraft_script::model::{NODE_NAME_MAX, Scenario};
use recraft_script::source::{Line, SpanKind};
use recraft_script::{ScenarioError, complete, parse, play, write};
use recraft_words::node_names;

fn read(lines: &str) -> Result<Scenario, Vec<ScenarioError>> {
    parse(&format!("recraft scenario 1\nnodes 3\n{lines}\n"))
}

#[test]
fn names_are_no_part_of_the_setup() {
    let named = read(r#"names n1 "etcd-0", n5 "10.0.0.5:2380""#).unwrap();
    assert_eq!(named.names.get(&NodeId(1)).unwrap(), "etcd-0");
    assert_eq!(named.setup, read("").unwrap().setup);
}

#[test]
fn the_span_of_a_name_is_between_its_quotation_marks() {
    for text in [r#"names n1 "é #0" , n2 "b"  # "c""#, "Names n1 “é #0”, N2 “b”"] {
        let line = Line::read(text);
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
    let _names = node_names::using(&named.names);
    let run = play(&named).run;
    let again = parse(&write::with_names(&write(&run, 0), &named.names)).unwrap();
    assert_eq!(again.names, named.names);
    assert_eq!(play(&again).run, run);
}

#[test]
fn the_editor_suggests_the_line() {
    assert_eq!(complete("recraft scenario 1\nnodes 3\nnam").words, ["names"]);
    assert_eq!(complete("recraft scenario 1\nnodes 3\nnames n1 ").words, ["\"\""]);
}
