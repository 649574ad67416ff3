//! When too few voters were there. This is claimed only while the voters are known.

use std::collections::BTreeSet;

use super::group::Group;
use super::leaders::Leaders;
use super::span::touching;
use super::voters::Membership;
use super::{Bar, CLOSE_US, Span, Status, WithoutMajority};
use crate::event::Node;
use crate::leadership::timeout_us;

/// Servers that are stopped together, or started together, are not exactly in step.
const SHORTEST_US: u64 = 500_000;

/// The times in which so many voters were down or silent that the others were no majority.
pub(super) fn missing(
    group: &Group<'_>,
    bars: &[Bar],
    membership: &Membership,
    leaders: &Leaders,
) -> Vec<WithoutMajority> {
    let mut moments = BTreeSet::new();
    let stretches = bars.iter().flat_map(|bar| &bar.stretches).map(|stretch| stretch.span);
    moments.extend(stretches.flat_map(|span| [span.from_us, span.until_us]));
    moments.extend(membership.changes(group.span));
    let mut times: Vec<WithoutMajority> = Vec::new();
    for (&from_us, &until_us) in moments.iter().zip(moments.iter().skip(1)) {
        let Some(now) = missing_at(bars, membership, Span::new(from_us, until_us)) else { continue };
        match times.last_mut() {
            Some(last) if last.span.until_us == from_us => last.add(&now),
            _ => times.push(now),
        }
    }
    for time in &mut times {
        let in_order =
            |nodes: &[Node]| bars.iter().map(|bar| bar.node).filter(|node| nodes.contains(node)).collect();
        time.down = in_order(&time.down);
        time.silent = in_order(&time.silent);
    }
    times.retain(|time| {
        time.span.length_us() >= SHORTEST_US && !has_working_leader(group, time.span, leaders)
    });
    times
}

/// No status changes in this span.
fn missing_at(bars: &[Bar], membership: &Membership, span: Span) -> Option<WithoutMajority> {
    let voters = membership.voters(span.from_us)?;
    let mut time = WithoutMajority { span, down: Vec::new(), silent: Vec::new(), voters: voters.len() };
    for bar in bars.iter().filter(|bar| voters.contains(&bar.node)) {
        match bar.status_at(span.from_us) {
            Status::Down => time.down.push(bar.node),
            Status::Silent => time.silent.push(bar.node),
            _ => {}
        }
    }
    let others = voters.len() - time.down.len() - time.silent.len();
    if others * 2 > voters.len() { None } else { Some(time) }
}

/// Whether a leader wins or stays in office in this time. Then the cluster has other voters than the log shows.
fn has_working_leader(group: &Group<'_>, span: Span, leaders: &Leaders) -> bool {
    let inside = span.from_us.saturating_add(1)..span.until_us.saturating_sub(CLOSE_US);
    touching(&leaders.offices, span, |office| office.span).iter().any(|office| {
        let wins = office.is_own && inside.contains(&office.span.from_us);
        wins || office.span.within(span).length_us() > timeout_us(group.trace)
    })
}

impl WithoutMajority {
    /// Adds the time that follows. A member that was down for more than a moment counts as down.
    fn add(&mut self, next: &Self) {
        self.span = self.span.with(next.span);
        if next.span.length_us() < SHORTEST_US {
            return;
        }
        for node in &next.down {
            if !self.down.contains(node) {
                self.down.push(*node);
            }
        }
        for node in &next.silent {
            if !self.silent.contains(node) {
                self.silent.push(*node);
            }
        }
        self.silent.retain(|node| !self.down.contains(node));
    }
}
