//! When the time without a leader began.
//!
//! A leader that steps down says so. A process that is killed says nothing, but its machine closes the connections. A
//! leader that freezes or is cut off leaves no such line. Then it has failed after its last sign, and before the next
//! leader missed it.

use super::{Doubt, End, EndKind, IN_FLIGHT_US, Reign, Successor, are_far_apart};
use crate::event::{Event, Node, What};
use crate::leadership::{Failure, Gap, GapKind, Length, Onset, OnsetKind};
use crate::trace::Trace;

/// A time without a leader, and the first event that can belong to it.
pub(crate) struct Outage {
    pub(crate) gap: Gap,
    pub(crate) first_event: usize,
}

impl Outage {
    fn since(trace: &Trace, from: usize, next: Successor) -> Self {
        let mut gap = Gap::new(trace, from, Some(next.event), GapKind::Sure);
        if let (Some(from_us), Some(until_us)) = (trace.time_us(from), trace.time_us(next.event)) {
            gap.length = Some(Length::between(trace, Some(from_us), from_us, until_us));
        }
        Self { gap, first_event: from }
    }
}

impl Reign {
    /// The time without a leader from this leader to the end of the trace.
    pub(crate) fn last_gap(&self, trace: &Trace) -> Option<Gap> {
        if let Some(end) = self.end {
            return Some(Gap::new(trace, self.first_sign_of_end(trace, end), None, GapKind::Sure));
        }
        // In a test, a later term alone is usual.
        let counts =
            |doubt: &&Doubt| !self.is_cut_off(doubt.node) && (!doubt.is_only_term || !trace.is_test());
        let doubt = self.doubts.iter().find(counts)?;
        if self.is_own {
            if let Some(killed) = self.killed(doubt.node) {
                return Some(Gap::new(trace, killed, None, GapKind::Sure));
            }
            if let Some(refused) = self.refused {
                let first = self.doubts_in_silence(trace, refused).first().map(|doubt| doubt.event);
                return Some(Gap::new(
                    trace,
                    first.map_or(refused, |first| first.min(refused)),
                    None,
                    GapKind::Sure,
                ));
            }
        }
        Some(Gap::new(trace, doubt.event, None, GapKind::Doubtful))
    }

    fn is_cut_off(&self, node: Node) -> bool {
        self.cut_off.contains(&node) || self.missed.contains(&node)
    }

    /// A leader that starts again has stopped before. Usually the others have noticed this.
    fn first_sign_of_end(&self, trace: &Trace, end: End) -> usize {
        if !trace.is_excerpt() || end.kind == EndKind::SteppedDown {
            return end.event;
        }
        let first = self.doubts_in_silence(trace, end.event).first().copied();
        let killed = self.killed(first.map_or(self.leader, |doubt| doubt.node));
        [killed, self.refused, first.map(|doubt| doubt.event)]
            .into_iter()
            .flatten()
            .fold(end.event, usize::min)
    }

    /// The time without a leader from this leader to the next one.
    pub(crate) fn outage(&self, trace: &Trace, next: Successor) -> Option<Outage> {
        let witness = trace.events()[next.event].node;
        if trace.is_excerpt() && witness != next.node {
            return self.outage_for(trace, witness, next);
        }
        let doubts = self.doubts_in_silence(trace, next.event);
        let mut outage = self.sure_outage(trace, &doubts, next)?;
        let first_timeout = if self.is_own { self.first_timeout(&doubts) } else { None };
        let kind = self.onset(trace, &doubts, next);
        outage.gap.onset = kind.map(|kind| Onset { leader: self.leader, kind, first_timeout });
        Some(outage)
    }

    /// A node that has missed the leader while it still worked is cut off. Its timeouts do not count.
    fn first_timeout(&self, in_silence: &[Doubt]) -> Option<usize> {
        let first = in_silence.iter().find(|doubt| !doubt.is_after_restart && !doubt.is_only_term)?;
        let has_doubted =
            self.doubts.iter().any(|doubt| doubt.node == first.node && doubt.event < first.event);
        if has_doubted { None } else { Some(first.event) }
    }

    fn onset(&self, trace: &Trace, doubts: &[Doubt], next: Successor) -> Option<OnsetKind> {
        if self.transfer_to(trace, next).is_some() {
            return Some(OnsetKind::Transfer);
        }
        if self.killed(next.node).is_some() {
            return Some(OnsetKind::Stop);
        }
        let first_doubt = doubts.first().map(|doubt| doubt.event);
        let was_missed = first_doubt.is_some() && first_doubt < self.ended_at();
        match self.end.map(|end| end.kind) {
            Some(EndKind::Crashed) if !was_missed => Some(OnsetKind::Stop),
            Some(EndKind::SteppedDown) if !self.has_lost_majority => Some(OnsetKind::StepDown),
            // In the log of a test, the time counts from the first doubt, and not from the fault.
            _ if trace.is_test() => None,
            Some(EndKind::SteppedDown) => Some(OnsetKind::LostMajority),
            _ if self.refused.is_some() => Some(OnsetKind::Stop),
            _ => Some(OnsetKind::Silence),
        }
    }

    /// The next leader itself says when it has won.
    fn sure_outage(&self, trace: &Trace, doubts: &[Doubt], next: Successor) -> Option<Outage> {
        if let Some(event) = self.transfer_to(trace, next).or_else(|| self.killed(next.node)) {
            return Some(Outage::since(trace, self.ended_at().map_or(event, |end| end.min(event)), next));
        }
        let first = doubts.first().copied();
        let of_winner = doubts.iter().copied().find(|doubt| doubt.node == next.node);
        let is_restarted = self.end.is_some_and(|end| end.kind == EndKind::Restarted);
        if trace.is_test() && !is_restarted {
            // A test shows its faults, or they take only moments.
            let from = self.ended_at().or(of_winner.or(first).map(|doubt| doubt.event))?;
            return Some(Outage::since(trace, from, next));
        }
        let mut evidence = Evidence {
            shown: next.event,
            is_timeout: false,
            first_doubt: first.map(|doubt| doubt.event),
            first_timeout: doubts.iter().find(|doubt| !doubt.is_after_restart).map(|doubt| doubt.event),
        };
        if let Some(Doubt { event, is_after_restart, .. }) = self.unrefuted
            && self.end.is_none_or(|end| end.kind != EndKind::SteppedDown)
        {
            evidence.first_doubt = Some(event);
            evidence.first_timeout = if is_after_restart { None } else { Some(event) };
        }
        evidence.first_timeout.take_if(|timeout| self.is_slow_start(trace, *timeout));
        match self.end {
            Some(End { event, kind: EndKind::SteppedDown | EndKind::Crashed }) => {
                let was_missed = first.is_some_and(|doubt| doubt.event < event);
                if !was_missed && !self.has_lost_majority {
                    return Some(Outage::since(trace, event, next));
                }
                evidence.shown = event;
                // A leader waits for its majority as long as a follower waits for its leader.
                evidence.is_timeout = self.has_lost_majority;
                if evidence.is_timeout && evidence.first_timeout.is_none_or(|timeout| timeout > event) {
                    evidence.first_timeout = Some(event);
                }
                if !was_missed && trace.presence.has_lease {
                    // Such a leader gives up much sooner, and serves reads until then.
                    return Some(Outage::since(trace, event, next));
                }
                if !was_missed && trace.timers.is_none() {
                    // Only timers say how long it has waited. The user can still name them.
                    let mut outage = Outage::since(trace, event, next);
                    outage.gap.failure = self.failure(trace, evidence, next);
                    return Some(outage);
                }
            }
            Some(End { event, .. }) => match of_winner.or(first) {
                Some(doubt) if doubt.event < event => evidence.show(doubt),
                _ => evidence.shown = event,
            },
            None => {
                if let Some(doubt) = of_winner {
                    evidence.show(doubt);
                }
            }
        }
        if let Some(refused) = self.refused
            && self.end.is_none_or(|end| end.kind == EndKind::Restarted)
        {
            // The process is gone. So a node that has just missed it was not merely cut off.
            match doubts
                .iter()
                .find(|doubt| doubt.event < refused && !are_far_apart(trace, doubt.event, refused))
            {
                Some(&doubt) if doubt.event < evidence.shown => evidence.show(doubt),
                None if refused < evidence.shown => {
                    evidence.shown = refused;
                    evidence.is_timeout = false;
                }
                _ => {}
            }
        }
        self.bounded(trace, evidence, next)
    }

    /// Whether the node of this timeout has started so recently that it can have waited longer than usual.
    fn is_slow_start(&self, trace: &Trace, timeout: usize) -> bool {
        let Event { node, time_us: Some(time_us), .. } = trace.events()[timeout] else { return false };
        let Some(since_us) = time_us.checked_sub(trace.presence.slow_start_us) else { return false };
        let earlier = trace.events()[..timeout].iter().rev();
        let mut recent = earlier.take_while(|event| event.time_us.is_none_or(|us| us > since_us));
        recent.any(|event| event.node == node && event.what == What::Restarted)
    }

    /// Only a follower names the next leader, which can have begun long before.
    fn outage_for(&self, trace: &Trace, witness: Node, next: Successor) -> Option<Outage> {
        let of_witness = self.doubts.iter().find(|doubt| doubt.node == witness && doubt.event < next.event);
        let signs_of_loss = [
            self.ended_at(),
            of_witness.map(|doubt| doubt.event),
            self.closed.get(&witness).copied(),
            self.restarted.get(&witness).copied(),
        ];
        let from = signs_of_loss.into_iter().flatten().min()?;
        if from == next.event {
            return None;
        }
        Some(Outage { gap: Gap::new(trace, from, Some(next.event), GapKind::Doubtful), first_event: from })
    }

    /// The event that shows that the process of the leader has ended: its connections close, and it logs nothing more. If
    /// only the network had failed, the leader would complain, too.
    pub(super) fn killed(&self, winner: Node) -> Option<usize> {
        let last_line = self.lines.last().copied();
        let is_proof = |(node, event): &(&Node, &usize)| {
            if self.is_own { Some(**event) > last_line } else { **node == winner }
        };
        let closed = self.closed.iter().filter(is_proof).map(|(_, event)| *event).min()?;
        // A leader that was missed earlier had frozen before it was killed.
        let was_missed =
            self.doubts.iter().any(|doubt| Some(doubt.event) > last_line && doubt.event < closed);
        if was_missed { None } else { Some(closed) }
    }

    /// The doubts that the leader has not outlived. Its last moment does not count, because a frozen leader that wakes up
    /// logs some lines before it learns of a later term.
    fn doubts_in_silence(&self, trace: &Trace, until: usize) -> Vec<Doubt> {
        let end = self.ended_at().unwrap_or(until);
        let is_long_before =
            |line: &&usize| trace.time_between(**line, end).is_some_and(|us| us > IN_FLIGHT_US);
        let last_line = self.lines.iter().rev().find(is_long_before).copied();
        let (outlived, later) =
            self.doubts.split_at(self.doubts.partition_point(|doubt| Some(doubt.event) < last_line));
        let mut later = later.to_vec();
        if self.end.is_some_and(|end| end.kind == EndKind::SteppedDown) {
            // A node that was cut off has asked all the time. Perhaps it is the reason why the leader has stepped down.
            let mut cut_off = &self.cut_off | &self.missed;
            cut_off.extend(outlived.iter().map(|doubt| doubt.node));
            later.retain(|doubt| !cut_off.contains(&doubt.node));
        }
        later
    }

    fn bounded(&self, trace: &Trace, evidence: Evidence, next: Successor) -> Option<Outage> {
        let mut gap = Gap::new(trace, evidence.shown, Some(next.event), GapKind::Sure);
        gap.failure = self.failure(trace, evidence, next);
        match gap.failure {
            Some(failure) => gap.length = Some(failure.length(trace, trace.timers)),
            None if evidence.shown >= next.event => return None,
            None => {}
        }
        Some(Outage { gap, first_event: evidence.first_event() })
    }

    /// The last line of any kind that a leader has written before it was missed. Without timers, nothing else bounds the time.
    ///
    /// A new process writes lines before it says that it starts. So these count only if a node that has run all the time has
    /// missed the leader before this start.
    fn last_line_us(&self, trace: &Trace, evidence: Evidence) -> Option<u64> {
        let first = evidence.first_event();
        let has_run = !self.restarted.contains_key(&trace.events()[first].node);
        let has_ended_later = self.end.is_none_or(|end| end.kind == EndKind::Restarted && end.event > first);
        if !self.is_own || trace.timers.is_some() || !has_run || !has_ended_later {
            return None;
        }
        let missed_us = trace.time_us(first)?;
        let lines = trace.presence.lines.get(&self.leader)?;
        let earlier = &lines[..lines.partition_point(|line| line.until_us < missed_us)];
        let last = earlier.last()?;
        // A leader that is cut off complains, and does not work.
        let complaint = self.lines.last().filter(|line| self.signs.last() != Some(line));
        let complained_us = complaint.and_then(|complaint| trace.time_us(*complaint));
        if complained_us >= Some(last.from_us) { None } else { Some(last.until_us) }
    }

    /// `None` if the lines have no times.
    fn failure(&self, trace: &Trace, evidence: Evidence, next: Successor) -> Option<Failure> {
        let mut failure = Failure {
            worked_us: None,
            first_timeout_us: None,
            shown_us: trace.time_us(evidence.shown)?,
            led_us: None,
            until_us: trace.time_us(next.event)?,
        };
        let last_sign = self.signs.iter().rev().find(|sign| **sign < evidence.first_event());
        failure.worked_us = last_sign.and_then(|sign| trace.time_us(*sign));
        failure.worked_us = failure.worked_us.max(self.last_line_us(trace, evidence));
        // If no line shows that the leader works, the log can begin after the first timeout.
        if last_sign.is_some() || self.followed.is_some_and(|followed| followed < evidence.first_event()) {
            failure.first_timeout_us = evidence.first_timeout.and_then(|timeout| trace.time_us(timeout));
        }
        // Such a follower logs its timeout. Without this line, a leader can have told it to take over.
        let is_perhaps_transfer = trace.presence.has_lease && self.lost.is_empty();
        if evidence.is_timeout && !is_perhaps_transfer {
            failure.led_us = trace.time_between(self.began, evidence.shown);
        }
        Some(failure)
    }
}

/// The events from which the times of a [`Failure`] come.
#[derive(Clone, Copy)]
struct Evidence {
    /// The event at which the leader has certainly failed.
    shown: usize,
    /// Whether an election timeout has passed without a message before this event.
    is_timeout: bool,
    /// The first event at which a node misses the leader.
    first_doubt: Option<usize>,
    /// The same for the nodes that have run all the time. At most one election timeout earlier, the leader has worked.
    first_timeout: Option<usize>,
}

impl Evidence {
    /// The first event that can belong to the time without a leader.
    fn first_event(self) -> usize {
        self.first_doubt.map_or(self.shown, |first| first.min(self.shown))
    }

    const fn show(&mut self, doubt: Doubt) {
        self.shown = doubt.event;
        self.is_timeout = !doubt.is_after_restart;
    }
}
