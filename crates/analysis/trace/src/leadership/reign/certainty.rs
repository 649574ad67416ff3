//! Whether the cluster had no leader, or only the members whose logs are there.
//!
//! A member that is cut off asks for votes in vain while the leader serves the others. And a member that follows a leader
//! often logs nothing about it.

use std::collections::BTreeSet;

use super::{Reign, Successor, are_far_apart};
use crate::event::Node;
use crate::leadership::{Gap, GapKind, Length};
use crate::read::System;
use crate::trace::Trace;

/// The longest election timeout. If the log does not name it, this is enough for the usual settings of all known programs.
pub(crate) fn timeout_us(trace: &Trace) -> u64 {
    const USUAL_MAX_US: u64 = 30_000_000;
    trace.timers.map_or(USUAL_MAX_US, |timers| timers.longest_timeout_us)
}

/// A voter that runs and has no leader does not stay quiet for so long.
pub(crate) fn patience_us(trace: &Trace) -> u64 {
    timeout_us(trace).saturating_mul(2).max(trace.presence.slow_start_us)
}

/// A leader that has lost its majority steps down within this time.
pub(crate) fn step_down_us(trace: &Trace) -> u64 {
    /// Enough for the usual settings of the libraries of etcd and `HashiCorp`.
    const USUAL_US: u64 = 10_000_000;
    let has_lease = trace.presence.has_lease
        || matches!(trace.system, Some(System::Consul | System::Nomad | System::Vault));
    match trace.timers.or_else(|| trace.system?.default_timers()) {
        Some(timers) if has_lease => timers.shortest_timeout_us,
        // A leader of NATS waits longer than its followers.
        Some(timers) if trace.system != Some(System::Nats) => timers.longest_timeout_us,
        _ if trace.system.is_none() => USUAL_US,
        _ => timeout_us(trace),
    }
}

impl Reign {
    /// Whether this leader can have worked in a time in which the next one asked for votes in vain.
    pub(crate) fn can_have_served(&self, trace: &Trace, gap: &Gap, winner: Node) -> bool {
        let has_stopped = self.has_ended() || self.refused.is_some() || self.killed(winner).is_some();
        if self.is_own || has_stopped || gap.elections == 0 {
            return false;
        }
        let mut doubters = BTreeSet::new();
        doubters.extend(self.doubts.iter().map(|doubt| doubt.node));
        let members = trace.nodes().len() / trace.clusters().len().max(1);
        doubters.len() < 2 || doubters.len() * 2 < members
    }

    /// The event at which another leader than this one has told the next one to take over.
    pub(crate) fn transfer_by_another(&self, trace: &Trace, next: Successor) -> Option<usize> {
        let transfer = self.unsigned_transfer?;
        let is_for_next = transfer.to == next.node && !are_far_apart(trace, transfer.event, next.event);
        if is_for_next && self.transfer_to(trace, next).is_none() { Some(transfer.event) } else { None }
    }

    /// Whether another leader that a node has lost in this event came after this one, and not before it.
    pub(crate) fn is_over_at(&self, trace: &Trace, at: usize) -> bool {
        let event = &trace.events()[at];
        if event.node == self.leader {
            return self.has_ended();
        }
        if self.witnesses.contains(&event.node) {
            return true;
        }
        // A follower would have missed an earlier leader long ago.
        let is_late = trace.time_between(self.began, at) > Some(timeout_us(trace));
        let is_gone = self.has_ended() || !trace.has_later_event(self.leader, at);
        self.is_own && is_gone && is_late && !self.has_decided(event.facts.term)
    }

    /// The time in which a node has missed this leader, if it has then followed another one without a word.
    pub(crate) fn time_without(&self, trace: &Trace, node: Node, before: usize) -> Option<Gap> {
        let mut doubts = self.doubts.iter().filter(|doubt| doubt.node == node && doubt.event < before);
        let from = if node == self.leader { self.ended_at()? } else { doubts.next()?.event };
        // The node knew no leader at least until it became a follower.
        let is_last_role =
            |at: &usize| trace.events()[*at].node == node && trace.events()[*at].facts.role.is_some();
        let until = (from..before).rfind(is_last_role).unwrap_or(from);
        let mut gap = Gap::new(trace, from, Some(until), GapKind::Doubtful);
        gap.length = gap.length.map(|length| Length { max_us: None, ..length });
        Some(Gap { term_before: self.term, ..gap })
    }
}
