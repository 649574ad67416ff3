//! Tools put a prefix or JSON around the lines of a server, rotate its log, or merge it with others. This never changes the
//! story: it is the same one, a vaguer one, or a refusal.

use std::collections::BTreeMap;

use recraft_soak as soak;
use recraft_trace::event::Term;
use recraft_trace::read::{Hint, Notice};
use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::timeline::Status;
use recraft_trace::{GapKind, Length, Sign, Source, Trace};
use serde_json::json;

use super::faults::{Log, read};
use super::{logs_in, truth};
use crate::story;

/// The first time of day in a line, with its fraction.
pub(super) fn clock(line: &str) -> Option<&str> {
    let is_clock = |text: &[u8]| {
        text.iter().enumerate().all(|(at, c)| if at % 3 == 2 { *c == b':' } else { c.is_ascii_digit() })
    };
    let rest = &line[line.as_bytes().windows(8).position(is_clock)?..];
    rest.split(|c: char| !c.is_ascii_digit() && c != ':' && c != '.').next()
}

/// A line as a tool gets it.
struct Line<'a> {
    machine: String,
    date: String,
    /// A line without a time has that of the line before it.
    clock: &'a str,
    text: &'a str,
}

fn lines(log: &Log) -> Vec<Line<'_>> {
    let machine = log.name.split(['.', '@']).next().unwrap();
    let date = log.text[log.text.find("2026").unwrap()..][..10].replace('/', "-");
    let mut latest = log.text.lines().find_map(clock).unwrap();
    let mut lines = Vec::new();
    for text in log.text.lines() {
        latest = latest.max(clock(text).unwrap_or(latest));
        lines.push(Line { machine: machine.to_owned(), date: date.clone(), clock: latest, text });
    }
    lines
}

type Wrapper = fn(&Line<'_>) -> String;

/// The last two do not name the machine.
const WRAPPERS: [(&str, Wrapper); 5] = [
    ("Compose", |line| format!("{}  | {}", line.machine, line.text)),
    ("kubectl", |line| format!("[pod/{}/server] {}", line.machine, line.text)),
    ("journald", |line| {
        format!("{}T{}+0000 {} server[7]: {}", line.date, line.clock, line.machine, line.text)
    }),
    ("a pod's file", |line| format!("{}T{}Z stderr F {}", line.date, line.clock, line.text)),
    ("Docker's JSON", |line| {
        let time = format!("{}T{}Z", line.date, line.clock);
        json!({ "log": format!("{}\n", line.text), "stream": "stderr", "time": time }).to_string()
    }),
];

fn written(name: &str, lines: &[Line<'_>], wrapper: Wrapper) -> Log {
    Log { name: name.to_owned(), text: lines.iter().map(wrapper).collect::<Vec<_>>().join("\n") }
}

fn merged(logs: &[Log], wrapper: Wrapper) -> Log {
    let mut all: Vec<Line<'_>> = logs.iter().flat_map(lines).collect();
    all.sort_by_key(|line| line.clock);
    written("all.log", &all, wrapper)
}

/// Three files for each server, in the order of their names. So the latest one comes first.
fn rotated(log: &Log) -> Vec<Log> {
    let all = lines(log);
    let parts = all.chunks(all.len().div_ceil(3)).rev().zip(["", ".1", ".2"]);
    parts
        .map(|(part, ending)| written(&format!("{}{ending}", log.name), part, |line| line.text.to_owned()))
        .collect()
}

fn all_real_logs() -> impl Iterator<Item = (&'static str, Vec<Log>)> {
    let with_faults = super::FOLDERS
        .into_iter()
        .chain(["etcd-3-frozen-follower"])
        .map(|name| (name, logs_in("logs", name)));
    with_faults.chain(
        truth::FOLDERS.into_iter().chain(["consul-autopilot"]).map(|name| (name, logs_in("timelines", name))),
    )
}

/// A sample of the real logs, or all of them in a soak run.
fn some_real_logs() -> impl Iterator<Item = (&'static str, Vec<Log>)> {
    all_real_logs().step_by(soak::step(4))
}

/// What a reader takes from a log. Each list is by the time of the line that shows the new leader.
#[derive(Debug, PartialEq)]
struct Story {
    nodes: usize,
    leaders: BTreeMap<u64, Option<Term>>,
    outages: BTreeMap<u64, Length>,
}

impl Story {
    fn of(trace: &Trace) -> Self {
        let time_us = |event: usize| trace.events()[event].time_us.unwrap();
        let elections = trace.elections().iter().filter(|election| election.sign == Sign::Begins);
        let gaps = trace.gaps().iter().filter(|gap| gap.kind == GapKind::Sure);
        Self {
            nodes: trace.nodes().len(),
            leaders: elections.filter_map(|it| Some((time_us(it.leader?.1), it.term))).collect(),
            outages: gaps.filter_map(|gap| Some((time_us(gap.until?), gap.length?))).collect(),
        }
    }
}

/// How many members have each known status at this moment. The names of the members can differ between two forms.
fn count(trace: &Trace, time_us: u64, statuses: &[Status]) -> usize {
    let stretches = trace.timelines.iter().flat_map(|timeline| &timeline.bars).flat_map(|bar| &bar.stretches);
    stretches
        .filter(|it| (it.span.from_us..it.span.until_us).contains(&time_us) && statuses.contains(&it.status))
        .count()
}

fn assert_nothing_else(place: &str, plain: &Trace, other: &Trace) {
    /// Two servers write their lines about the same moment up to so far apart.
    const SLACK_US: u64 = 400_000;
    /// A new leader writes several lines within this time.
    const SAME_US: u64 = 20_000;
    let findings = check(other);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{place}");
    let (right, told) = (Story::of(plain), Story::of(other));
    assert!(told.nodes <= right.nodes, "{place}: {:?}", other.nodes());
    let near = |time_us: u64| time_us - SAME_US..=time_us + SAME_US;
    for (time_us, term) in &told.leaders {
        let is_right = right.leaders.range(near(*time_us)).any(|(_, right)| term.is_none() || term == right);
        assert!(is_right, "{place}: {time_us}");
    }
    for (time_us, length) in &told.outages {
        let Some((_, right)) = right.outages.range(near(*time_us)).next() else {
            assert!(length.min_us <= SLACK_US, "{place}: {length:?}");
            continue;
        };
        let is_within =
            |one: &Length, other: &Length| other.max_us.is_none_or(|max_us| one.min_us <= max_us + SLACK_US);
        assert!(is_within(length, right) && is_within(right, length), "{place}: {length:?}, {right:?}");
    }
    let Some(span) = plain.timelines.first().map(|timeline| timeline.span) else { return };
    for time_us in (span.from_us + SLACK_US..span.until_us - SLACK_US).step_by(250_000) {
        for statuses in [&[Status::Leads][..], &[Status::Follows], &[Status::Down, Status::Silent]] {
            let possible = |us: u64| count(plain, us, statuses) + count(plain, us, &[Status::Unknown]);
            let most = possible(time_us - SLACK_US).max(possible(time_us)).max(possible(time_us + SLACK_US));
            assert!(count(other, time_us, statuses) <= most, "{place}: {statuses:?} at {time_us}");
        }
    }
}

fn assert_same(place: &str, plain: &Trace, logs: &[Log]) {
    let other = read(logs);
    assert_eq!(Story::of(&other), Story::of(plain), "{place}");
    assert_nothing_else(place, plain, &other);
}

#[test]
#[ignore = "slow"]
fn a_prefix_or_json_around_each_line_changes_nothing() {
    for (name, logs) in some_real_logs() {
        let plain = read(&logs);
        for (tool, wrapper) in WRAPPERS {
            let wrapped: Vec<Log> = logs.iter().map(|log| written(&log.name, &lines(log), wrapper)).collect();
            assert_same(&format!("{name} with {tool}"), &plain, &wrapped);
        }
    }
}

#[test]
#[ignore = "slow"]
fn rotation_changes_nothing() {
    for (name, logs) in some_real_logs() {
        assert_same(name, &read(&logs), &logs.iter().flat_map(rotated).collect::<Vec<_>>());
    }
}

#[test]
#[ignore = "slow"]
fn a_file_that_is_there_twice_changes_nothing() {
    for (name, logs) in some_real_logs() {
        let copies = logs.iter().map(|log| Log { name: format!("{}.1", log.name), text: log.text.clone() });
        assert_same(name, &read(&logs), &logs.iter().cloned().chain(copies).collect::<Vec<_>>());
    }
}

#[test]
#[ignore = "slow"]
fn merging_changes_nothing_if_each_line_names_its_machine() {
    for (name, logs) in some_real_logs() {
        let plain = read(&logs);
        for (tool, wrapper) in &WRAPPERS[..3] {
            assert_same(&format!("{name} with {tool}"), &plain, &[merged(&logs, *wrapper)]);
        }
    }
}

#[test]
#[ignore = "slow"]
fn logs_one_after_the_other_in_one_file_change_nothing() {
    for (name, logs) in some_real_logs() {
        let text = logs.iter().map(|log| log.text.trim_end()).collect::<Vec<_>>().join("\n");
        assert_same(name, &read(&logs), &[Log { name: "all.log".to_owned(), text }]);
    }
}

#[test]
#[ignore = "slow"]
fn a_merged_file_without_machines_gives_a_vaguer_story_or_asks_for_separate_files() {
    let (mut refused, mut vaguer) = (Vec::new(), Vec::new());
    for (name, logs) in all_real_logs() {
        let Log { name: file, text } = merged(&logs, |line| line.text.to_owned());
        match story::open(&[Source { name: &file, text: &text }]) {
            Ok(trace) => {
                assert_nothing_else(name, &read(&logs), &trace);
                if trace.notices.contains(&Notice::Merged(file.into())) {
                    vaguer.push(name);
                }
            }
            Err(unreadable) => {
                assert_eq!(unreadable.hint, Some(Hint::Merged), "{name}");
                assert!(unreadable.to_string().contains("Open one file for each server"), "{name}");
                refused.push(name);
            }
        }
    }
    assert!(["consul-json", "vault-json", "nats"].iter().all(|name| refused.contains(name)), "{refused:?}");
    assert!(["consul", "nomad-1.3", "vault"].iter().all(|name| vaguer.contains(name)), "{vaguer:?}");
}
