//! The words for the faults that keep a cluster stuck, and for their repair.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{NodeNames, t, tn};
use recraft_protocol::settings::{Delay, Timing};
use recraft_protocol::types::NodeSet;
use recraft_sim::setup::NetworkSetup;

use crate::diagnosis::Fault;

use super::lists::{all_clauses, all_of, decimal, duration, sentence};

/// Advice names at most this many nodes one by one. More are written as ranges, because it must not leave any out.
const NODES_LISTED: usize = 6;

pub(super) fn cause(fault: Fault, names: &NodeNames) -> String {
    match fault {
        Fault::Rules => t!("A rule differs from the papers.").into(),
        Fault::Timing(timing) => t!(
            "The election timeout is {timeout}, with a heartbeat every {heartbeat}.",
            timeout = range(timing.election),
            heartbeat = duration(timing.heartbeat_us)
        ),
        Fault::Clock(node) => t!("The timers of {node} have a different speed.", node = names.of(node)),
        Fault::Environment => t!("Some links or disks have their own settings.").into(),
        Fault::Latency(latency) => t!("Messages take {time}.", time = range(latency)),
        Fault::Loss { ppm } => t!("The network loses {percent} % of all messages.", percent = percent(ppm)),
        Fault::Down(node) => down(&NodeSet::from_iter([node]), names),
        Fault::Paused(node) => paused(&NodeSet::from_iter([node]), names),
        Fault::Cut { is_partition: true } => t!("The network is partitioned.").into(),
        Fault::Cut { is_partition: false } => t!("Not all links work.").into(),
        Fault::ManagerDown => t!("The manager is down.").into(),
        Fault::Held => t!("Messages are held.").into(),
    }
}

pub(super) fn down(nodes: &NodeSet, names: &NodeNames) -> String {
    tn!(nodes.len(), "{nodes} is down.", "{nodes} are down.", nodes = all_of(names.each(nodes.iter())))
}

pub(super) fn paused(nodes: &NodeSet, names: &NodeNames) -> String {
    tn!(nodes.len(), "{nodes} is paused.", "{nodes} are paused.", nodes = all_of(names.each(nodes.iter())))
}

/// One sentence with all repairs.
pub(super) fn advice(faults: &[Fault], names: &NodeNames) -> String {
    let mut down = NodeSet::new();
    let mut paused = NodeSet::new();
    let mut clocks = NodeSet::new();
    let mut clauses = Vec::new();
    let usual = Timing::default();
    for fault in faults {
        match *fault {
            Fault::Down(node) => _ = down.insert(node),
            Fault::Paused(node) => _ = paused.insert(node),
            Fault::Clock(node) => _ = clocks.insert(node),
            Fault::Rules => clauses.push(t!("restore the rules").into()),
            Fault::Timing(_) => clauses.push(t!(
                "reset the timing (timeout {timeout}, heartbeat {heartbeat})",
                timeout = range(usual.election),
                heartbeat = duration(usual.heartbeat_us)
            )),
            Fault::Environment => clauses.push(t!("reset the links and disks").into()),
            Fault::Latency(_) => {
                clauses.push(t!("set the latency to {time}", time = range(NetworkSetup::default().latency)));
            }
            Fault::Loss { .. } => clauses.push(t!("set the loss to 0 %").into()),
            Fault::Cut { .. } => clauses.push(t!(in "advice": "heal the network").into()),
            Fault::ManagerDown => clauses.push(t!(in "advice": "restart the manager").into()),
            Fault::Held => clauses.push(t!("release everything").into()),
        }
    }
    if !clocks.is_empty() {
        clauses.push(t!("reset the timers of {nodes}", nodes = every_one(&clocks, names)));
    }
    if !paused.is_empty() {
        clauses.push(t!("resume {nodes}", nodes = every_one(&paused, names)));
    }
    if !down.is_empty() {
        clauses.push(t!("restart {nodes}", nodes = every_one(&down, names)));
    }
    sentence(&all_clauses(clauses), names)
}

/// All these nodes, such as "n1 and n2" or "n1–n30, n35".
pub(super) fn every_one(nodes: &NodeSet, names: &NodeNames) -> String {
    if nodes.len() <= NODES_LISTED {
        return all_of(names.each(nodes.iter()));
    }
    if !names.written().is_empty() {
        return names.list(nodes);
    }
    let nodes: Vec<_> = nodes.iter().collect();
    let ranges = nodes.chunk_by(|one, next| one.0 + 1 == next.0).map(|run| match run {
        [first, .., last] => format!("{}–{}", names.of(first), names.of(last)),
        _ => names.of(run[0]),
    });
    ranges.collect::<Vec<_>>().join(signs().list)
}

fn range(delay: Delay) -> String {
    if delay.min_us == delay.max_us {
        return duration(delay.min_us);
    }
    let (min, max) = (duration(delay.min_us), duration(delay.max_us));
    match min.split_once(' ') {
        Some((number, unit)) if max.split(' ').nth(1) == Some(unit) => format!("{number}–{max}"),
        _ => format!("{min}–{max}"),
    }
}

pub(super) fn percent(ppm: u32) -> String {
    if ppm.is_multiple_of(10_000) { (ppm / 10_000).to_string() } else { decimal(ppm.into(), 4, 2) }
}
