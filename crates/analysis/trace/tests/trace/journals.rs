//! The system log has the lines of a server between those of systemd, the kernel and other programs.

use recraft_trace::event::What;
use recraft_trace::{Source, Trace, words};
use serde_json::json;

use crate::story;

const LEADS: &str = "raft: a1 became leader at term 2";
const KILLED: &str = "Main process exited, code=killed, status=9/KILL";

fn read(lines: &[String]) -> Trace {
    story::open(&[Source { name: "log", text: &lines.join("\n") }]).unwrap()
}

fn notices(trace: &Trace) -> String {
    trace.notices.iter().map(words::notice).collect()
}

/// The time from the first event to the stop, which must be the second one.
fn ms_until_stop(trace: &Trace) -> u64 {
    assert_eq!(trace.events()[1].what, What::Crashed);
    (trace.events()[1].time_us.unwrap() - trace.events()[0].time_us.unwrap()) / 1_000
}

#[test]
fn a_line_of_systemd_gets_the_year_and_the_zone_of_the_server() {
    for (stamp, own, kill) in [
        ("Mar 02 10:00:00", "2026-03-02T10:00:00.250Z", "Mar 02 10:00:09"),
        ("Mar 02 15:45:00", "2026-03-02T10:00:00.250Z", "Mar 02 15:45:09"),
        ("Mar 02 02:00:00", "2026-03-02T10:00:00.250+08:00", "Mar 02 02:00:09"),
        ("Dec 31 23:59:55", "2026-12-31T23:59:55.250Z", "Jan 01 00:00:04"),
        ("Dec 31 19:00:00", "2027-01-01T03:00:00.250Z", "Dec 31 19:00:09"),
        ("Feb 28 23:59:55", "2027-02-28T23:59:55.250Z", "Mar 01 00:00:04"),
        ("2026-03-02T10:00:00+0200", "2026-03-02 10:00:00.250", "2026-03-02T10:00:09+0200"),
    ] {
        let trace = read(&[
            format!("{stamp} one etcd[7]: {own} {LEADS}"),
            format!("{kill} one systemd[1]: etcd.service: {KILLED}"),
        ]);
        assert_eq!(ms_until_stop(&trace), 8_750, "{stamp}");
        assert_eq!(trace.timelines.len(), 1, "{stamp}");
    }
}

#[test]
fn a_journal_in_json_gets_the_zone_of_the_server() {
    let line = |time: &str, sender: &str, message: String| {
        json!({ "__REALTIME_TIMESTAMP": time, "_HOSTNAME": "one", "SYSLOG_IDENTIFIER": sender, "MESSAGE": message })
            .to_string()
    };
    let trace = read(&[
        line("1677745928109000", "etcd", format!("2023-03-02 10:32:08.109 {LEADS}")),
        line("1677745930109000", "systemd", format!("etcd.service: {KILLED}")),
    ]);
    assert_eq!(ms_until_stop(&trace), 2_000);
}

#[test]
fn whole_seconds_do_not_move_a_stop_before_the_last_line_of_the_server() {
    let mut lines = [
        format!("Mar 02 10:00:00 one etcd[7]: 2026-03-02T10:00:00.250Z {LEADS}"),
        "Mar 02 10:00:00 one etcd[7]: 2026-03-02T10:00:00.400Z compacted".to_owned(),
        format!("Mar 02 10:00:00 one systemd[1]: etcd.service: {KILLED}"),
        "Mar 02 10:00:00 one etcd[8]: 2026-03-02T10:00:00.900Z hello".to_owned(),
    ];
    assert_eq!(ms_until_stop(&read(&lines)), 150);
    lines.reverse();
    assert_eq!(ms_until_stop(&read(&lines)), 150);
}

#[test]
fn lines_with_and_without_a_year_are_never_decades_apart() {
    let mut dated = vec!["Mar 02 10:00:00 one etcd[7]: a banner".to_owned(); 5];
    dated.push(format!("Mar 02 10:00:09 one etcd[7]: 2026-03-02T10:00:09.000Z {LEADS}"));
    let mut undated = vec!["Mar 02 10:00:00 one etcd[7]: 2026/03/02 10:00:00 grpc: hello".to_owned()];
    undated.push(format!("Mar 02 10:00:09 one etcd[7]: {LEADS}"));
    for lines in [dated, undated] {
        assert_eq!(read(&lines).timelines[0].span.length_us(), 9_000_000);
    }
}

fn with_line(sender: &str, line: &str) -> Trace {
    read(&[
        format!("Mar 02 10:00:00 one {sender}[7]: | etcdserver: {LEADS}"),
        format!("Mar 02 10:00:09 one {line}"),
    ])
}

#[test]
fn only_the_end_of_its_own_process_stops_a_member() {
    for (sender, unit) in [
        ("server", "server"),
        ("db-start.sh", "db"),
        ("db", "db@1"),
        ("docker", "etcd"),
        ("etcd", "etcd-member"),
        ("etcd", "etcd3"),
        ("etcd", "snap.etcd.etcd"),
    ] {
        let trace = with_line(sender, &format!("systemd[1]: {unit}.service: {KILLED}"));
        assert_eq!(ms_until_stop(&trace), 9_000, "{unit}");
    }
    for (name, line) in [
        ("backup", format!("systemd[1]: backup.service: {KILLED}")),
        ("etcd-backup", format!("systemd[1]: etcd-backup.service: {KILLED}")),
        ("consul", "kernel: Out of memory: Killed process 12 (consul) total-vm:8400kB".to_owned()),
        ("backup", "backup[9]: [FATAL] no space".to_owned()),
    ] {
        let trace = with_line("etcd", &line);
        assert_eq!(trace.events().len(), 1, "{line}");
        assert!(notices(&trace).contains(&format!("“{name}”")), "{line}");
    }
}

#[test]
fn the_stamp_of_the_journal_does_not_hide_the_milliseconds_of_the_server() {
    let lines = [format!("Mar 02 10:00:00 one etcd[7]: 2026-03-02T10:00:00.250Z {LEADS}")];
    assert_eq!(read(&lines).clock(0, &lines[0]).unwrap(), "10:00:00.250");
}
