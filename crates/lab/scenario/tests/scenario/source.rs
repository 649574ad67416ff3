//! The parser says what each line means, and where its values are.

use recraft_protocol::types::NodeId;
use recraft_scenario::library::{EXPERIMENTS, SCENARIOS};
use recraft_scenario::model::Order;
use recraft_scenario::source::{Source, SourceLine, SpanKind};

fn written<'a>(line: &'a SourceLine, kind: &'a SpanKind) -> Vec<&'a str> {
    line.spans_of(kind).map(|range| &line.text[range]).collect()
}

#[test]
fn a_span_has_neither_blanks_nor_the_comment() {
    let line = SourceLine::read("  after 1s  to 2s crash n1 , n2   # 3s n4\r");
    assert_eq!(written(&line, &SpanKind::Statement), ["after 1s  to 2s crash n1 , n2"]);
    assert_eq!(written(&line, &SpanKind::Time), ["1s", "2s"]);
    assert_eq!(written(&line, &SpanKind::Nodes), ["n1 , n2"]);
}

#[test]
fn a_rule_that_does_not_fit_leaves_no_span() {
    // Several rules read the node before one of them fits.
    assert_eq!(written(&SourceLine::read("n1 times out"), &SpanKind::Node(NodeId(1))), ["n1"]);
    assert_eq!(written(&SourceLine::read("k1 puts n1 = 2 at n1"), &SpanKind::Node(NodeId(1))).len(), 1);
}

#[test]
fn spans_refer_to_the_line_as_it_was_typed() {
    let line = SourceLine::read("Cut\u{a0}n1 ↔ N2");
    assert_eq!(written(&line, &SpanKind::Object), ["n1 ↔ N2"]);
    assert_eq!(written(&line, &SpanKind::Node(NodeId(2))), ["N2"]);
}

#[test]
fn a_case_knows_only_its_own_names() {
    let text = "recraft scenario 1\nnodes 3\nvary \"Who\"\ncase \"ñ\" let x be n1\ncrash x\ncase \"b\" crash x\nend\n";
    let source = Source::read(text).unwrap();
    assert_eq!(written(&source.lines[3], &SpanKind::Statement), ["let x be n1"]);
    assert!(matches!(source.lines[4].order(), Some(Order::Crash(_))));
    assert!(source.lines[5].statement.is_none());
    assert_eq!(written(&source.lines[5], &SpanKind::Statement), ["crash x"]);
}

#[test]
fn each_line_of_the_library_has_its_statement() {
    for (path, text) in SCENARIOS.iter().chain(EXPERIMENTS) {
        let source = Source::read(text).unwrap();
        assert_eq!(source.text().trim_end(), text.trim_end(), "{path}");
        for (_, line) in source.common_lines() {
            assert!(line.statement.is_some(), "{path}: {}", line.text);
        }
    }
}
