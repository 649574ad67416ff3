//! Runs of the lab as traces, also in the formats of other programs. The first broken rule must be the right
//! one, and correct runs must not break any rule.
//!
//! The samples were written by `recraft run SCENARIO --trace FILE`.

use recraft_trace::rules::{Finding, Outcome, Rule, check};
use recraft_trace::{Format, Source};

use crate::other_formats;
use crate::story::open;

fn sample(name: &str) -> String {
    let place = format!("{}/tests/samples/{name}.jsonl", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&place).unwrap_or_else(|error| panic!("{place}: {error}"))
}

fn first_broken(text: &str, format: Format) -> Option<Rule> {
    let trace = open(&[Source { name: "trace", text }]).unwrap_or_else(|unreadable| panic!("{unreadable}"));
    assert_eq!(trace.format, format);
    match check(&trace).first() {
        Some(Finding { rule, outcome: Outcome::Broken(_) }) => Some(*rule),
        _ => None,
    }
}

/// Runs with one deliberate mistake each.
const BROKEN: [(&str, Rule); 10] = [
    ("20-puzzle-two-leaders", Rule::OneVote),
    ("21-puzzle-the-lost-write", Rule::UpToDateCandidate),
    ("count-earlier-membership", Rule::CommittedByMajority),
    ("elect-by-appended-split-new", Rule::OneLeader),
    ("figure-8-mistake", Rule::CommitsOwnTerm),
    ("forget-log-at-restart", Rule::CommittedStays),
    ("forget-vote-at-restart", Rule::OneVote),
    ("majority-off-by-one", Rule::ElectedByMajority),
    ("read-from-deposed-leader", Rule::ReadsSeeWrites),
    ("single-server-change-bug", Rule::SameCommits),
];

/// Correct runs with crashes, lost messages, membership changes and a split.
const CORRECT: [&str; 10] = [
    "05-repairing-logs",
    "07-crashes-and-disks",
    "election",
    "figure-1-joint",
    "figure-1-one-at-a-time",
    "figure-1-recraft",
    "figure-8",
    "log-repair",
    "split-leader-dies-after-new",
    "split-vote",
];

#[test]
fn the_rule_that_a_mistake_breaks_is_named_first() {
    for (name, rule) in BROKEN {
        assert_eq!(first_broken(&sample(&format!("broken/{name}")), Format::Common), Some(rule), "{name}");
    }
}

#[test]
fn correct_runs_break_no_rule_in_any_format() {
    for name in CORRECT {
        let text = sample(&format!("correct/{name}"));
        assert_eq!(first_broken(&text, Format::Common), None, "{name}");
        if text.contains(r#""term":"1."#) {
            continue; // Other programs do not have epochs.
        }
        assert_eq!(first_broken(&other_formats::etcd(&text), Format::EtcdTrace), None, "{name} as etcd");
        assert_eq!(first_broken(&other_formats::lab(&text), Format::Lab), None, "{name} as a lab log");
    }
}

#[test]
fn logs_of_other_programs_show_the_same_broken_rule() {
    for (name, rule) in [
        ("20-puzzle-two-leaders", Rule::OneVote),
        ("21-puzzle-the-lost-write", Rule::UpToDateCandidate),
        ("forget-vote-at-restart", Rule::OneVote),
        ("figure-8-mistake", Rule::CommitsOwnTerm),
    ] {
        let text = sample(&format!("broken/{name}"));
        assert_eq!(
            first_broken(&other_formats::etcd(&text), Format::EtcdTrace),
            Some(rule),
            "{name} as etcd"
        );
        assert_eq!(first_broken(&other_formats::lab(&text), Format::Lab), Some(rule), "{name} as a lab log");
    }
}
