//! What was done to a cluster, and whether the story of its logs fits.

use recraft_trace::event::Event;
use recraft_trace::read::Notice;
use recraft_trace::rules::{broken, check, suspected};
use recraft_trace::words::answer::answer;
use recraft_trace::{Gap, GapKind, Source, Trace};

use crate::story;

/// Servers on a busy machine notice a signal so much later.
const NOTICE_US: u64 = 500_000;

/// The times in a log are rounded to this.
const ROUNDING_US: u64 = 2_000;

#[derive(Clone, Debug)]
pub(crate) struct Log {
    pub(crate) name: String,
    pub(crate) text: String,
}

/// A signal to the leader. The times are in microseconds since 1970.
#[derive(Debug)]
pub(crate) struct Fault {
    pub(crate) kind: String,
    pub(crate) signal_us: u64,
    /// The next leader and its term, from the status of the servers, and when all of them have named it.
    pub(crate) leader: String,
    pub(crate) term: Option<u64>,
    pub(crate) seen_us: u64,
}

impl Fault {
    pub(crate) fn from_row(row: &str) -> Self {
        let [kind, signal_us, leader, term, seen_us] = row.split(',').collect::<Vec<_>>()[..] else {
            panic!("five cells are needed: {row}")
        };
        Self {
            kind: kind.to_owned(),
            signal_us: signal_us.parse().unwrap(),
            leader: leader.to_owned(),
            term: term.parse().ok(),
            seen_us: seen_us.parse().unwrap(),
        }
    }
}

pub(crate) fn read(logs: &[Log]) -> Trace {
    let sources: Vec<Source<'_>> =
        logs.iter().map(|log| Source { name: &log.name, text: &log.text }).collect();
    story::open(&sources).unwrap_or_else(|unreadable| panic!("{unreadable}"))
}

/// All servers ran on one machine, and were healthy at the end. Panics if the story says anything else.
pub(crate) fn judge(name: &str, logs: &[Log], faults: &[Fault]) {
    let trace = read(logs);
    let findings = check(&trace);
    assert_eq!(broken(&findings).chain(suspected(&findings)).next(), None, "{name}");
    assert!(!trace.notices.contains(&Notice::ClocksDiffer), "{name}");
    let groups = trace.clusters().len().max(1);
    assert_eq!(trace.nodes().len(), logs.len() * groups, "{name}: {:?}", trace.nodes());

    // The faults are about the first group.
    let is_outage = |gap: &&Gap| {
        let is_after_start = trace
            .elections()
            .iter()
            .filter_map(|election| election.leader)
            .any(|(_, event)| event < gap.from);
        is_after_start && gap.cluster.is_none_or(|cluster| cluster.0 == 0)
    };
    let outages: Vec<&Gap> = trace.gaps().iter().filter(is_outage).collect();
    assert_eq!(outages.len(), faults.len(), "{name}: {outages:#?}");
    for (gap, fault) in outages.into_iter().zip(faults) {
        fits(&trace, gap, fault, &format!("{name}: {fault:?} {gap:?}"));
    }

    let said = answer(&trace, &|event| format!("event {event}")).join(" ");
    let last = &faults.last().expect("there is a fault").leader;
    let heading =
        if groups > 1 { format!("{groups} of {groups} clusters") } else { format!("The leader is {last}") };
    assert!(said.starts_with(&heading), "{name}: {said}");
    for false_alarm in ["may have changed", "not answer", "be reached", "at least since"] {
        assert!(!said.contains(false_alarm), "{name}: {said}");
    }
}

/// The logs begin later than the cluster. Each outage in their story must still be a real one.
pub(crate) fn judge_part(name: &str, logs: &[Log], faults: &[Fault]) {
    let sources: Vec<Source<'_>> =
        logs.iter().map(|log| Source { name: &log.name, text: &log.text }).collect();
    let Ok(trace) = story::open(&sources) else { return };
    let first_leader = trace.elections().iter().filter_map(|election| Some(election.leader?.1)).min();
    for gap in trace.gaps().iter().filter(|gap| gap.kind == GapKind::Sure && Some(gap.from) >= first_leader) {
        let place = format!("{name}: {gap:?}");
        let elected_us = trace.events()[gap.until.expect(&place)].time_us.expect(&place);
        let is_its = |fault: &&Fault| {
            (fault.signal_us..=fault.seen_us + ROUNDING_US).contains(&(elected_us + ROUNDING_US))
        };
        let real_us = elected_us.saturating_sub(faults.iter().find(is_its).expect(&place).signal_us);
        let length = gap.length.expect(&place);
        assert!(length.min_us <= real_us + 2 * ROUNDING_US, "{place}");
        assert!(length.max_us.is_none_or(|max_us| real_us <= max_us + NOTICE_US), "{place}");
    }
}

fn fits(trace: &Trace, gap: &Gap, fault: &Fault, place: &str) {
    let Event { node, time_us, facts, .. } = &trace.events()[gap.until.expect(place)];
    assert_eq!(trace.name(*node).split(' ').next(), Some(&*fault.leader), "{place}");
    assert!(fault.term.is_none_or(|term| facts.term.is_some_and(|told| told.term == term)), "{place}");
    assert_eq!(gap.kind, GapKind::Sure, "{place}");

    let rounding_us = if trace.has_whole_seconds { 1_000_000 } else { ROUNDING_US };
    let elected_us = time_us.expect(place);
    assert!((fault.signal_us..=fault.seen_us + rounding_us).contains(&(elected_us + rounding_us)), "{place}");
    let shortest_us = elected_us.saturating_sub(fault.signal_us);
    let longest_us = fault.seen_us.min(elected_us + rounding_us) - fault.signal_us;
    let length = gap.length.expect(place);
    let max_us = length.max_us.expect(place);
    assert!(length.min_us <= longest_us + ROUNDING_US && shortest_us <= max_us + NOTICE_US, "{place}");

    // Wide bounds would always fit. The log of etcd shows when a process ends, and names its timers.
    if let Some(timers) = trace.timers {
        let is_exact = fault.kind != "freeze";
        let width_us = if is_exact { 0 } else { timers.longest_timeout_us * (gap.elections as u64 + 1) };
        assert!(max_us - length.min_us <= width_us + 2 * rounding_us, "{place}");
        assert!(
            is_exact || trace.has_whole_seconds || length.min_us >= timers.shortest_timeout_us / 2,
            "{place}"
        );
    }
}
