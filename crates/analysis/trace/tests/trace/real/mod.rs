//! The whole logs of real programs, against what was done to these programs and what they have said about themselves.
//!
//! Each folder in `tests/real/logs` has one file for each server, and `faults.csv`. The test in `etcd` makes such logs.

#[cfg(unix)]
mod etcd;
mod faults;
mod forms;
mod hard_runs;
mod parts;
mod truth;

use std::io::Read;
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use recraft_trace::read::Notice;
use recraft_trace::{GapKind, Trace};

use faults::{Fault, Log, judge, read};

fn path(kind: &str, name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/real").join(kind).join(name)
}

fn logs_in(kind: &str, name: &str) -> Vec<Log> {
    let mut logs = Vec::new();
    for file in std::fs::read_dir(path(kind, name)).expect("there is such a folder") {
        let path = file.expect("it can be read").path();
        let Some(name) = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".gz")) else {
            continue;
        };
        let mut text = String::new();
        GzDecoder::new(std::fs::File::open(&path).unwrap()).read_to_string(&mut text).unwrap();
        logs.push(Log { name: name.to_owned(), text });
    }
    logs.sort_by(|one, other| one.name.cmp(&other.name));
    logs
}

fn folder(name: &str) -> (Vec<Log>, Vec<Fault>) {
    let faults = std::fs::read_to_string(path("logs", name).join("faults.csv")).unwrap();
    (logs_in("logs", name), faults.lines().skip(1).map(Fault::from_row).collect())
}

const FOLDERS: [&str; 6] = ["etcd-3", "etcd-5", "etcd-3-plain", "nats", "nats-debug", "rabbitmq"];

#[test]
#[ignore = "slow"]
fn each_outage_is_told_with_its_length_and_no_other() {
    for name in FOLDERS {
        let (mut logs, faults) = folder(name);
        judge(name, &logs, &faults);
        logs.reverse();
        judge(name, &logs, &faults);
    }
}

#[test]
fn a_server_whose_lines_do_not_name_it_is_one_node() {
    for (name, own_name) in [("nats", "Name:  "), ("rabbitmq", "node           :")] {
        let (mut logs, faults) = folder(name);
        for log in &mut logs {
            log.text =
                log.text.lines().filter(|line| !line.contains(own_name)).collect::<Vec<_>>().join("\n");
            log.text = log.text.replace("Node:  ", "");
        }
        judge(name, &logs, &faults);
    }
}

/// [`crate::story::open`] checks each story.
#[test]
#[ignore = "slow"]
fn any_part_of_the_logs_has_a_story_without_contradictions() {
    for name in FOLDERS {
        let (logs, faults) = folder(name);
        let mut parts = vec![logs[1..].to_vec()];
        parts.extend(logs.iter().map(|log| vec![log.clone()]));
        for part in parts {
            let trace = read(&part);
            assert!(!trace.notices.contains(&Notice::ClocksDiffer), "{name}");
            let gaps = trace.gaps();
            let outages = gaps.iter().filter(|gap| gap.kind == GapKind::Sure && gap.until.is_some()).count();
            let groups = trace.clusters().len().max(1);
            assert!(outages <= faults.len() * groups, "{name}: {gaps:#?}");
        }
    }
}

/// Logs are rotated, and people copy only the last minutes.
#[test]
#[ignore = "slow"]
fn logs_that_begin_at_any_moment_show_no_other_outage() {
    let time = |line: &str| Some(line.split_once("\"ts\":\"")?.1.split_once('"')?.0.to_owned());
    for name in ["etcd-3", "etcd-5"] {
        let (logs, faults) = folder(name);
        let mut beginnings: Vec<String> =
            logs.iter().flat_map(|log| log.text.lines().filter_map(time)).collect();
        beginnings.sort();
        // One beginning in each second.
        beginnings.dedup_by_key(|time| time[..19].to_owned());
        for beginning in beginnings {
            let cut = |log: &Log| {
                let lines = log.text.lines().filter(|line| time(line).is_some_and(|time| time >= beginning));
                Log { name: log.name.clone(), text: lines.collect::<Vec<_>>().join("\n") }
            };
            faults::judge_part(
                &format!("{name} from {beginning}"),
                &logs.iter().map(cut).collect::<Vec<_>>(),
                &faults,
            );
        }
    }
}

/// The leaders with their times in milliseconds.
fn leaders(trace: &Trace) -> Vec<(String, u64)> {
    let leaders = trace.elections().iter().filter_map(|election| election.leader);
    leaders
        .map(|(node, event)| (trace.name(node).to_owned(), trace.events()[event].time_us.unwrap() / 1_000))
        .collect()
}

#[test]
#[ignore = "slow"]
fn a_clock_that_is_really_wrong_is_corrected() {
    let (logs, _) = folder("etcd-3");
    let right = leaders(&read(&logs));
    for decade in ["198", "212"] {
        let mut logs = logs.clone();
        logs[1].text = logs[1].text.replace("\"ts\":\"202", &format!("\"ts\":\"{decade}"));
        let trace = read(&logs);
        assert!(trace.notices.contains(&Notice::ClocksDiffer));
        let told = leaders(&trace);
        assert_eq!(told.len(), right.len());
        for ((leader, time_ms), (right_leader, right_ms)) in told.iter().zip(&right) {
            assert!(leader == right_leader && time_ms.abs_diff(*right_ms) < 100, "{told:?} {right:?}");
        }
    }
}
