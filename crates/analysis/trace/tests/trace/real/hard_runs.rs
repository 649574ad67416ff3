//! Real runs with network cuts, replaced members and disaster recovery. The `truth.txt` of each says what was done.

use recraft_trace::Trace;
use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::timeline::Status;
use recraft_trace::words::caveats;
use recraft_trace::words::leaders::periods;
use recraft_trace::words::timeline::{brief, earlier_beginning, heading, story};

use super::faults::{Log, read};
use super::logs_in;
use super::parts::cut;
use super::truth::{open, said};

fn changed(name: &str, change: impl Fn(&Log) -> Log) -> Trace {
    read(&logs_in("timelines", name).iter().map(change).collect::<Vec<_>>())
}

fn since(name: &str, moment: &str) -> Trace {
    changed(name, |log| cut(log, &|time| time >= moment))
}

/// The length of each stretch with this status, in whole seconds.
fn seconds(trace: &Trace, member: &str, status: Status) -> Vec<u64> {
    let bar = trace.timelines[0].bars.iter().find(|bar| trace.name(bar.node) == member).unwrap();
    let stretches = bar.stretches.iter().filter(|stretch| stretch.status == status);
    stretches.map(|stretch| stretch.span.length_us() / 1_000_000).collect()
}

fn seconds_without_majority(trace: &Trace) -> Vec<u64> {
    trace.timelines[0].without_majority.iter().map(|time| time.span.length_us() / 1_000_000).collect()
}

#[test]
fn a_network_cut_is_shown_on_the_member_that_is_cut_off() {
    for trace in [open("etcd-cut"), since("etcd-cut", "02:29:51")] {
        assert_eq!(
            brief(&trace)[0],
            "02:29:54.373 to 02:30:18.372: m1 had no leader, and got no response from m2 and m3 (at least 24.0 s)"
        );
        assert_eq!(seconds(&trace, "m3", Status::Silent), [0; 0]);
    }
    assert_eq!(seconds(&open("etcd-cut"), "m3", Status::Unknown), [0; 0]);
}

#[test]
fn a_removed_member_stops_and_accuses_no_other() {
    let trace = open("etcd-replace");
    assert_eq!(seconds(&trace, "m4", Status::Silent), [0; 0]);
    assert_eq!(seconds(&trace, "m4", Status::Down), [8]);
    assert_eq!(seconds(&trace, "m1", Status::Down).len(), 1);
}

#[test]
fn a_silence_ends_when_the_member_names_its_leader() {
    assert_eq!(seconds(&open("etcd-faults"), "m2", Status::Silent), [8]);
}

#[test]
#[ignore = "slow"]
fn a_majority_is_counted_among_the_voters_of_that_moment() {
    assert_eq!(seconds_without_majority(&since("etcd-rolling", "02:24:14")), [0; 0]);
    assert_eq!(seconds_without_majority(&open("etcd-rejoin")), [0; 0]);
    assert_eq!(seconds_without_majority(&open("etcd-force")), [6]);
    assert_eq!(seconds_without_majority(&since("etcd-faults", "02:24:40")), [10]);
    let said = said(&open("consul-peers-json"));
    assert!(
        said.contains(". m1 and m2 were down, so there was no majority. This lasted at least 8.7 s"),
        "{said}"
    );
}

#[test]
#[ignore = "slow"]
fn a_new_history_is_named_and_breaks_no_rule() {
    for (name, end, history) in [
        ("etcd-restore", "The leader is m3", "m1, m2 and m3 were restored from a snapshot."),
        ("etcd-force", "The leader is m3", "m3 was forced to start a new cluster."),
        ("consul-peers-json", "The leader is m3", "m3 was forced to start a new cluster."),
        ("rabbitmq-4.2", "2 of 2 clusters have a known leader", "3 new servers first started alone."),
    ] {
        let trace = open(name);
        let findings = check(&trace);
        assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{name}");
        let said = said(&trace);
        assert!(said.starts_with(end) && said.contains(history), "{name}: {said}");
    }
    assert!(!said(&open("etcd-rolling")).contains("new history"));
}

#[test]
fn a_term_that_decreases_without_a_restore_still_breaks_a_rule() {
    let trace = changed("etcd-restore", |log| Log {
        name: log.name.clone(),
        text: log.text.replace("lastindex: 3,", "lastindex: 30,"),
    });
    let story = story(&trace, broken(&check(&trace)).next(), &[]);
    assert_eq!(story[0], "The term of m2 decreased from 3 to 1.");
    assert!(story[1].contains("Was data restored or deleted"), "{story:?}");
}

#[test]
fn a_filtered_log_does_not_show_that_a_quiet_member_follows() {
    let trace = changed("etcd-replace", |log| {
        let lines: Vec<&str> = log.text.lines().filter(|line| line.contains("leader")).collect();
        Log { name: log.name.clone(), text: lines.join("\n") }
    });
    assert!(seconds(&trace, "m1", Status::Follows).iter().sum::<u64>() < 3);
}

#[test]
fn a_last_line_without_a_time_does_not_cost_the_timeline() {
    assert_eq!(read(&logs_in("timelines", "nomad-replace")[3..4]).timelines.len(), 1);
}

#[test]
fn the_heading_and_the_list_name_the_outage_as_the_picture_shows_it() {
    let trace = open("etcd-faults");
    assert_eq!(
        heading(&trace).unwrap(),
        "The longest time without a leader lasted 10.3 s to 11.5 s, until 02:24:57.544."
    );
    let beginnings: Vec<String> =
        periods(&trace).into_iter().filter_map(|(_, period)| earlier_beginning(&trace, period)).collect();
    assert_eq!(beginnings, ["02:24:28.241", "02:24:47.240"]);
    assert_eq!(heading(&open("etcd-rejoin")), None);
}

#[test]
fn only_other_systems_are_called_less_certain() {
    for name in ["etcd-force", "consul-peers-json", "nomad-replace", "vault-one-kill"] {
        assert_eq!(caveats(&open(name)).next(), None, "{name}");
    }
    let said: String = caveats(&open("rabbitmq-4.2")).collect();
    assert!(said.starts_with("This result is less certain, because the log is from RabbitMQ."), "{said}");
}

#[test]
fn rabbitmq_logs_its_stop() {
    assert_eq!(seconds(&open("rabbitmq-4.2"), "m2@localhost RabbitMQ metadata store", Status::Down), [9]);
}

#[test]
fn a_forced_cluster_does_not_replace_a_leader_that_runs_on() {
    let trace = open("etcd-force-beside-leader");
    assert_eq!(seconds(&trace, "m2", Status::Silent), [0; 0]);
    assert_eq!(seconds(&trace, "m2", Status::Follows), [0]);
    assert_eq!(trace.gaps(), []);
    assert!(said(&trace).contains("m2 may still have led the old cluster."));
}

#[test]
fn a_member_that_stays_stopped_is_down_in_one_stretch() {
    assert_eq!(seconds(&open("consul-stays-stopped"), "m2", Status::Down), [69]);
}

#[test]
fn an_outage_is_not_called_the_longest_if_another_can_be_longer() {
    assert!(heading(&open("consul-freezes")).unwrap().starts_with("The cluster had no leader for 19.6 s"));
}
