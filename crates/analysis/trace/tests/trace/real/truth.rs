//! The timelines of real servers, against what was done to these servers.
//!
//! Each folder in `tests/real/timelines` has one log for each server, and `truth.txt`: the signals that the servers got, and
//! the leaders that their status named.

use std::collections::BTreeMap;

use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::timeline::{Bar, Span, Status, Timeline};
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::no_progress;
use recraft_trace::{GapKind, OnsetKind, Timers, Trace};

use super::faults::{Log, read};
use super::{logs_in, path};

pub(super) const FOLDERS: [&str; 15] = [
    "consul",
    "consul-5",
    "consul-all-down",
    "consul-frozen-follower",
    "consul-json",
    "etcd-all-down",
    "etcd-frozen-follower",
    "etcd-two-down",
    "nats",
    "nomad-1.11",
    "nomad-1.11-json-5",
    "nomad-1.3",
    "vault",
    "vault-json",
    "vault-one-kill",
];

const SECOND_US: u64 = 1_000_000;
const DAY_US: u64 = 86_400 * SECOND_US;
const STEP_US: usize = 100_000;

/// The status was asked from outside, and a server needs a moment to notice a signal.
const SLACK_US: u64 = 700_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Real {
    Leads,
    Runs,
    Frozen,
    Down,
    /// It starts or ends. Vault must also be unsealed, and must join.
    Between,
}

/// For each member, what it did from each time of day on.
struct Truth(BTreeMap<String, BTreeMap<u64, Real>>);

impl Truth {
    fn of(name: &str) -> Self {
        let text = std::fs::read_to_string(path("timelines", name).join("truth.txt")).unwrap();
        let mut members: BTreeMap<String, BTreeMap<u64, Real>> = BTreeMap::new();
        for (clock, what) in text.lines().filter_map(|row| row.split_once(' ')) {
            // The servers were stopped in this moment.
            if what.starts_with("logs ") {
                for times in members.values_mut() {
                    times.insert(time_of_day_us(clock), Real::Between);
                }
            }
            let is_member = |word: &&str| word.len() == 2 && word.starts_with('m');
            let Some(member) = what.split(' ').find(is_member) else { continue };
            let is_first = !members.contains_key(member);
            let times = members.entry(member.to_owned()).or_insert_with(|| [(0, Real::Down)].into());
            let time_us = time_of_day_us(clock);
            let real = match what.trim_start().split(' ').next() {
                Some("start") => {
                    let start_s = if is_first && name.starts_with("vault") { 10 } else { 2 };
                    times.insert(time_us + start_s * SECOND_US, Real::Runs);
                    Real::Between
                }
                Some("SIGTERM") => Real::Between,
                Some("SIGSTOP") => Real::Frozen,
                Some("SIGKILL") => Real::Down,
                Some("SIGCONT") => Real::Runs,
                _ if what.ends_with("has exited") => Real::Down,
                _ if what.contains("no longer leader") => Real::Runs,
                _ if what.contains("is leader") => Real::Leads,
                _ => continue,
            };
            if real != Real::Between {
                times.retain(|later_us, _| *later_us < time_us);
            }
            times.insert(time_us, real);
        }
        Self(members)
    }

    /// What a member did at this moment, just before it, and just after it.
    fn around(&self, member: &str, time_us: u64) -> [Real; 3] {
        let at = |us: u64| *self.0[member].range(..=us % DAY_US).next_back().unwrap().1;
        [at(time_us - SLACK_US), at(time_us), at(time_us + SLACK_US)]
    }

    fn has_majority(&self, time_us: u64) -> bool {
        let runs = |member: &&String| {
            self.around(member, time_us).iter().all(|real| matches!(real, Real::Leads | Real::Runs))
        };
        self.0.keys().filter(runs).count() * 2 > self.0.len()
    }

    fn has_leader(&self, time_us: u64) -> bool {
        self.has_majority(time_us)
            && self.0.keys().any(|member| self.around(member, time_us) == [Real::Leads; 3])
    }
}

fn time_of_day_us(clock: &str) -> u64 {
    let seconds = clock.split(':').fold(0.0, |sum, part| sum * 60.0 + part.parse::<f64>().unwrap());
    (seconds * 1e6).round() as u64
}

fn moments(span: Span) -> impl Iterator<Item = u64> {
    (span.from_us..span.until_us).step_by(STEP_US)
}

const fn fits(status: Status, real: Real) -> bool {
    matches!(
        (status, real),
        (Status::Unknown, _)
            | (_, Real::Between)
            | (Status::Leads, Real::Leads)
            | (Status::Follows, Real::Runs)
            | (Status::Down, Real::Down)
            | (Status::Silent, Real::Down | Real::Frozen)
    )
}

/// Panics if the timeline says anything false. Returns which part of its bars is unknown, in percent.
fn judge(place: &str, trace: &Trace, truth: &Truth) -> u64 {
    let findings = check(trace);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{place}");
    assert!(trace.nodes().len() <= truth.0.len(), "{place}: {:?}", trace.nodes());
    let [timeline] = &trace.timelines[..] else { panic!("{place}: {:?}", trace.timelines) };
    let has_all_logs = timeline.bars.len() == truth.0.len() && timeline.bars.iter().all(|bar| bar.has_log);
    // Not each log has the names that the truth uses.
    let member_of = |bar: &Bar| trace.name(bar.node).split('.').next().unwrap();
    let are_others_frozen = |bar: &Bar, time_us: u64| {
        let is_frozen = |other: &Bar| truth.around(member_of(other), time_us).contains(&Real::Frozen);
        let mut others =
            timeline.bars.iter().filter(|other| other.has_log && other.node != bar.node).peekable();
        others.peek().is_some() && others.all(is_frozen)
    };
    let mut unknown_us = 0;
    for bar in &timeline.bars {
        let member = member_of(bar);
        for stretch in bar.stretches.iter().filter(|_| truth.0.contains_key(member)) {
            for time_us in moments(stretch.span) {
                let around = truth.around(member, time_us);
                // Only another member can show that a follower was frozen. And a frozen follower reports everything late.
                let is_hidden = match stretch.status {
                    Status::Follows => around.contains(&Real::Frozen),
                    Status::Leads => are_others_frozen(bar, time_us),
                    _ => false,
                };
                // The others notice only after a timeout that their leader is gone, and it can be back by then.
                let soon = Span { from_us: time_us, until_us: time_us + 15 * SECOND_US };
                let is_believed = !bar.has_log
                    && stretch.status == Status::Leads
                    && moments(soon).any(|us| truth.around(member, us).contains(&Real::Leads));
                let is_right = is_believed || around.iter().any(|real| fits(stretch.status, *real));
                assert!(
                    is_right || (is_hidden && !has_all_logs),
                    "{place}: {member} {stretch:?}, but {around:?} at {time_us}"
                );
            }
            if stretch.status == Status::Unknown {
                unknown_us += stretch.span.length_us();
            }
        }
    }
    for time in &timeline.without_majority {
        assert!(!moments(time.span).any(|us| truth.has_majority(us)), "{place}: {time:?}");
    }
    for certain in timeline.without_leader.iter().filter_map(|time| time.certain) {
        assert!(!moments(certain).any(|us| truth.has_leader(us)), "{place}: {certain:?}");
    }
    unknown_us * 100 / (timeline.span.length_us() * timeline.bars.len() as u64)
}

pub(super) fn open(name: &str) -> Trace {
    read(&logs_in("timelines", name))
}

#[test]
#[ignore = "slow"]
fn the_bars_fit_what_was_done_to_the_servers() {
    for name in FOLDERS {
        let (trace, truth) = (open(name), Truth::of(name));
        let names = trace.nodes().iter().map(|name| name.split('.').next().unwrap());
        assert_eq!(names.filter(|name| truth.0.contains_key(*name)).count(), truth.0.len(), "{name}");
        // A bar that is all unknown would always fit.
        let unknown = judge(name, &trace, &truth);
        // If all members stop at once, no line shows when.
        assert!(unknown < 25 || name == "consul-all-down", "{name}: {unknown} % is unknown");
    }
}

#[test]
#[ignore = "slow"]
fn each_time_without_a_leader_is_marked() {
    for name in FOLDERS {
        let (trace, truth) = (open(name), Truth::of(name));
        let Timeline { span, without_leader, .. } = &trace.timelines[0];
        let first_us = moments(*span).find(|us| truth.has_leader(*us)).unwrap();
        for time_us in moments(Span { from_us: first_us, ..*span }) {
            let can_lead = |member: &String| truth.around(member, time_us).contains(&Real::Leads);
            let is_marked = without_leader
                .iter()
                .any(|it| (it.possible.from_us..it.possible.until_us).contains(&time_us));
            assert!(is_marked || truth.0.keys().any(can_lead), "{name} at {time_us}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn some_of_the_logs_say_only_what_these_members_knew() {
    for name in FOLDERS {
        let (logs, truth) = (logs_in("timelines", name), Truth::of(name));
        for log in &logs {
            let others: Vec<Log> = logs.iter().filter(|other| other.name != log.name).cloned().collect();
            judge(&format!("{name}, only {}", log.name), &read(std::slice::from_ref(log)), &truth);
            judge(&format!("{name}, without {}", log.name), &read(&others), &truth);
        }
    }
}

fn causes(trace: &Trace) -> String {
    trace.gaps().iter().filter_map(|gap| no_progress(trace, gap)).collect::<Vec<_>>().join("\n")
}

pub(super) fn said(trace: &Trace) -> String {
    answer(trace, &|event| format!("event {event}")).join(" ")
}

#[test]
#[ignore = "slow"]
fn the_story_names_the_members_that_were_missing_for_a_majority() {
    for (name, cause) in [
        ("etcd-two-down", "m1 and m3 were down, so there was no majority."),
        ("etcd-frozen-follower", "m3 was down and m1 was silent, so there was no majority."),
        ("etcd-all-down", "m1, m2 and m3 were down, so there was no majority."),
        ("consul", "m1 and m2 were down, so there was no majority."),
        ("consul-5", "m2 and m4 were down and m1 was silent, so there was no majority."),
        ("nomad-1.11", "m3.global was down and m1.global was silent, so there was no majority."),
        ("vault", "m1 and m2 were down, so there was no majority."),
        // Its log does not list the voters.
        ("nats", "m1 and m2 were down."),
    ] {
        let causes = causes(&open(name));
        assert!(
            causes.lines().any(|line| line.starts_with(cause) && !line.contains("refused")),
            "{name}: {causes}"
        );
    }
    let said = said(&open("etcd-two-down"));
    assert!(said.contains("so there was no majority. This lasted at least 12.5 s"), "{said}");
    for name in ["consul-json", "consul-frozen-follower", "vault-one-kill", "nats"] {
        assert_eq!(open(name).timelines[0].without_majority, [], "{name}");
    }
}

/// Consul has removed the frozen m2, and has added it again without a vote. Then the leader was stopped.
#[test]
fn a_member_without_a_vote_does_not_count_for_the_majority() {
    let causes = causes(&open("consul-autopilot"));
    let cause = "m1 was down, so there was no majority. Only 2 of the 3 members had a vote.";
    assert!(causes.contains(cause), "{causes}");
}

#[test]
fn if_all_members_stop_at_once_their_starts_show_it() {
    let causes = causes(&open("consul-all-down"));
    assert!(causes.contains("m1 and m2 had stopped, and started again."), "{causes}");
}

/// The leader was killed less than a second after the cluster had started.
#[test]
fn a_first_start_does_not_show_that_a_member_had_stopped() {
    let causes = causes(&read(&logs_in("logs", "etcd-3-plain")));
    assert!(!causes.contains("started again"), "{causes}");
}

#[test]
fn an_outage_begins_at_the_same_moment_wherever_the_logs_end() {
    let logs = logs_in("timelines", "etcd-two-down");
    for end in ["12:09:45", "12:09:53", "12:09:59"] {
        let is_earlier = |line: &&str| super::forms::clock(line).is_some_and(|clock| clock < end);
        let cut = |log: &Log| Log {
            name: log.name.clone(),
            text: log.text.lines().filter(is_earlier).collect::<Vec<_>>().join("\n"),
        };
        let trace = read(&logs.iter().map(cut).collect::<Vec<_>>());
        let gap = trace.gaps().last().unwrap();
        let from_us = trace.events()[gap.from].time_us.unwrap() % DAY_US;
        assert_eq!(
            (gap.kind, from_us / 100_000),
            (GapKind::Sure, time_of_day_us("12:09:40.1") / 100_000),
            "{end}"
        );
    }
}

#[test]
fn a_member_that_has_recovered_is_not_missing_at_the_end() {
    let said = said(&open("consul-frozen-follower"));
    assert!(!said.contains("not answer") && !said.contains("be reached"), "{said}");
}

#[test]
fn the_timers_come_from_the_start_of_vault_and_from_the_complaints_of_a_leader() {
    let timers = |ms: u64| Timers {
        heartbeat_us: ms * 100,
        shortest_timeout_us: ms * 1_000,
        longest_timeout_us: ms * 3_000,
    };
    for (name, timeout_ms) in
        [("vault-one-kill", 5_000), ("vault-json", 5_000), ("consul-json", 5_000), ("nomad-1.3", 1_000)]
    {
        let trace = open(name);
        assert_eq!((trace.timers, trace.has_mixed_timers), (Some(timers(timeout_ms)), false), "{name}");
    }
}

#[test]
fn the_log_shows_how_a_leader_has_left() {
    let kinds = |name| open(name).gaps().iter().filter_map(|gap| Some(gap.onset?.kind)).collect::<Vec<_>>();
    // A kill, a freeze, and a shutdown. Vault starts Raft twice when it is set up.
    assert_eq!(kinds("nomad-1.3")[..3], [OnsetKind::Stop, OnsetKind::Silence, OnsetKind::Stop]);
    assert_eq!(kinds("vault")[1..4], [OnsetKind::Stop, OnsetKind::Silence, OnsetKind::Transfer]);
}
