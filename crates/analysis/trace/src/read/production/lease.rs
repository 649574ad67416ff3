//! The timers of Consul and Nomad. They do not log them, but a leader complains about a follower as soon as its lease has
//! passed, and says how long it has waited.

use crate::event::Node;
use crate::read::Records;

/// A lease is a multiple of this.
const STEP_US: u64 = 500_000;

/// A leader that runs complains at most so long after the end of its lease.
const DELAY_US: u64 = 100_000;

#[derive(Clone, Copy, Debug)]
pub(in crate::read) struct Complaint {
    pub(super) peer: Node,
    pub(super) leader: Node,
    pub(super) time_us: u64,
    pub(super) waited_us: u64,
}

/// Adds the timers, if the complaints prove them.
pub(in crate::read) fn settle(out: &mut Records) {
    let Some(&shortest) = out.lease_complaints.iter().min_by_key(|complaint| complaint.waited_us) else {
        return;
    };
    let lease_us = shortest.waited_us / STEP_US * STEP_US;
    let fits = |complaint: &&Complaint| complaint.waited_us - lease_us <= DELAY_US;
    // Each look goes through all events, and a few of them are enough.
    const LOOKS_MAX: usize = 20;
    if lease_us > 0 && out.lease_complaints.iter().filter(fits).take(LOOKS_MAX).any(|it| was_awake(out, it)) {
        out.settings.add_lease(lease_us);
    }
}

/// A leader that was frozen complains only when it wakes up. Then the time says nothing about its lease.
fn was_awake(out: &Records, complaint: &Complaint) -> bool {
    let Complaint { peer, leader, time_us, waited_us } = *complaint;
    let just_before = time_us.saturating_sub(waited_us / 2)..time_us.saturating_sub(DELAY_US);
    let has_written = out.list.iter().any(|record| {
        record.node == leader
            && !record.facts.has_guessed_author
            && record.time_us.is_some_and(|us| just_before.contains(&us))
    });
    // It looks again within one lease, and not much earlier.
    let next_look = time_us.saturating_add(waited_us / 2)..time_us.saturating_add(waited_us + DELAY_US);
    let is_next = |other: &Complaint| {
        other.leader == leader && other.peer == peer && next_look.contains(&other.time_us)
    };
    has_written || out.lease_complaints.iter().any(is_next)
}
