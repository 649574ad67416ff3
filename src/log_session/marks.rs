//! What the timeline of a log shows: the leaders, crashes, and the evidence of a broken rule.

use recraft_history::{MarkKind, MarkKinds};
use recraft_trace::event::{Node, What};
use recraft_trace::{Sign, Trace};

/// The marks at which a skip stops.
pub const IMPORTANT: MarkKinds =
    MarkKinds(&[MarkKind::Election, MarkKind::Fault, MarkKind::Mend, MarkKind::Violation]);
/// Shorter stretches than this fraction of the log are left out.
const STRETCHES: usize = 300;

/// The time between two events, in which a cluster has the same leader or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// The number of the cluster.
    pub cluster: usize,
    pub from: usize,
    pub until: usize,
    /// `None` if the log shows no leader.
    pub leader: Option<Node>,
}

/// The marks of each kind, in the order of their events.
pub fn marks(trace: &Trace, evidence: &[usize]) -> Vec<(MarkKind, usize)> {
    let happened = |is: fn(&What) -> bool| {
        (0..).zip(trace.events()).filter(move |(_, event)| is(&event.what)).map(|(at, _)| at)
    };
    let led = trace.elections().iter().filter(|election| election.sign != Sign::Past);
    let led = led.filter_map(|election| election.leader).map(|(_, event)| event);
    let kinds: [(MarkKind, Vec<usize>); 4] = [
        (MarkKind::Election, led.collect()),
        (MarkKind::Mend, happened(|what| *what == What::Restarted).collect()),
        (MarkKind::Fault, happened(|what| *what == What::Crashed).collect()),
        (MarkKind::Violation, evidence.to_vec()),
    ];
    kinds.into_iter().flat_map(|(kind, events)| events.into_iter().map(move |event| (kind, event))).collect()
}

/// The stretches of all clusters. In the log of a single cluster, times without a leader are separate.
pub fn stretches(trace: &Trace) -> Vec<Stretch> {
    let last = trace.events().len().saturating_sub(1).max(1);
    let count = trace.clusters().len().max(1);
    let mut stretches: Vec<Stretch> =
        (0..count).map(|cluster| Stretch { cluster, from: 0, until: last, leader: None }).collect();
    // The last stretch of each cluster.
    let mut latest: Vec<usize> = (0..count).collect();
    for election in trace.elections().iter().filter(|election| election.sign != Sign::Past) {
        let Some((leader, from)) = election.leader else { continue };
        let cluster = election.cluster.map_or(0, |cluster| cluster.0 as usize);
        let leader = Some(leader);
        let before = &mut stretches[latest[cluster]];
        if from >= before.from + last / STRETCHES {
            before.until = from;
            latest[cluster] = stretches.len();
            stretches.push(Stretch { cluster, from, until: last, leader });
        } else if from >= before.from {
            before.leader = leader;
        }
    }
    for gap in trace.gaps().iter().filter(|gap| count == 1 && !gap.is_open_doubt()) {
        let (from, until) = (gap.from, gap.until.unwrap_or(last));
        let includes = |stretch: &Stretch| stretch.from < from && from < stretch.until;
        if let Some(place) = stretches.iter().position(includes) {
            stretches[place].until = from;
            stretches.insert(place + 1, Stretch { cluster: 0, from, until, leader: None });
        }
    }
    stretches.retain(|stretch| stretch.until > stretch.from);
    stretches
}

#[cfg(test)]
mod tests {
    use recraft_trace::{Source, open};

    use super::*;

    const LOG: &str = r#"{"raft-trace":1,"nodes":["n1","n2"],"unit":"us"}
{"t":0,"node":"n1","event":"state","role":"leader","term":1}
{"t":1,"node":"n1","event":"crash"}
{"t":2,"node":"n2","event":"state","role":"leader","term":2}
{"t":3,"node":"n1","event":"restart"}
"#;

    #[test]
    fn the_timeline_shows_leaders_faults_and_violations() {
        let trace = open(&[Source { name: "log", text: LOG }]).unwrap();
        let stretches: Vec<_> = stretches(&trace)
            .iter()
            .map(|stretch| (stretch.from, stretch.until, stretch.leader.is_some()))
            .collect();
        assert_eq!(
            stretches,
            [(0, 1, true), (1, 2, false), (2, 3, true)],
            "between the leaders there is none"
        );
        assert_eq!(
            marks(&trace, &[2]),
            [
                (MarkKind::Election, 0),
                (MarkKind::Election, 2),
                (MarkKind::Mend, 3),
                (MarkKind::Fault, 1),
                (MarkKind::Violation, 2)
            ]
        );
    }
}
