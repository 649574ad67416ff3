//! Who the voters were, and when too few of them were there.

use std::collections::{BTreeMap, BTreeSet};

use super::group::{Group, Timed};
use super::leaders::Leaders;
use super::span::touching;
use super::{Bar, CLOSE_US, MemberList, Span, Status, WithoutMajority};
use crate::event::{Node, What};
use crate::read::Notice;
use crate::reign::LATE_US;

/// Servers that are stopped together, or started together, are not exactly in step.
const SHORTEST_US: u64 = 500_000;

/// The members from each of these moments on. The first list also counts before its moment.
pub(super) struct Lists {
    lists: BTreeMap<u64, MemberList>,
    /// Whether a line lists the members. If not, they are the nodes that the log names, and there can be more.
    are_listed: bool,
}

impl Lists {
    pub(super) fn of(group: &Group<'_>) -> Self {
        let mut named: BTreeMap<u64, Vec<MemberList>> = BTreeMap::new();
        for list in group.trace.presence.member_lists.iter().cloned().chain(configurations(group)) {
            named.entry(list.time_us).or_default().push(list);
        }
        let mut lists: BTreeMap<u64, MemberList> = BTreeMap::new();
        for list in named.into_values().flatten() {
            let is_better =
                |(_, last): (_, &MemberList)| !last.is_change && list.voters.len() > last.voters.len();
            // A member that joins has no vote yet, and does not log when it gets one.
            let is_settled = list.learners.is_empty();
            if list.is_change || (is_settled && lists.last_key_value().is_none_or(is_better)) {
                lists.insert(list.time_us, list);
            }
        }
        let are_listed = !lists.is_empty();
        let mut all = MemberList { voters: group.members.iter().copied().collect(), ..MemberList::default() };
        // A server that appears twice would be counted twice.
        if group.trace.notices.contains(&Notice::PerhapsTwice) {
            all.learners = std::mem::take(&mut all.voters);
        }
        let first = lists.first_key_value().map_or(all, |(_, first)| first.clone());
        lists.insert(0, first);
        Self { lists, are_listed }
    }

    fn at(&self, time_us: u64) -> Option<&MemberList> {
        self.lists.range(..=time_us).next_back().map(|(_, list)| list)
    }

    pub(super) fn is_member(&self, node: Node, time_us: u64) -> bool {
        self.at(time_us).is_some_and(|list| list.voters.contains(&node) || list.learners.contains(&node))
    }

    /// The parts of a span in which a node is a member.
    pub(super) fn times_as_member(&self, node: Node, span: Span) -> Vec<Span> {
        let changes = || self.lists.range(span.from_us..span.until_us).map(|(time_us, _)| *time_us);
        let parts = [span.from_us].into_iter().chain(changes()).zip(changes().chain([span.until_us]));
        parts
            .filter(|(from_us, _)| self.is_member(node, *from_us))
            .map(|(from_us, until_us)| Span::new(from_us, until_us))
            .collect()
    }
}

/// A node that starts goes through its old configurations again.
fn configurations(group: &Group<'_>) -> Vec<MemberList> {
    let mut lists = Vec::new();
    let mut started_us = BTreeMap::new();
    for &Timed { time_us, event, .. } in &group.events {
        if event.what == What::Restarted {
            started_us.insert(event.node, time_us);
        }
        if let Some(Some(config)) = &event.facts.config {
            let mut list = MemberList { time_us, ..MemberList::default() };
            list.is_change =
                started_us.get(&event.node).is_none_or(|us| time_us.saturating_sub(*us) > LATE_US);
            list.voters.extend(&config.voters);
            list.learners.extend(&config.learners);
            lists.push(list);
        }
    }
    lists
}

/// The times in which so many voters were down or silent that the others were no majority.
pub(super) fn missing(bars: &[Bar], lists: &Lists, leaders: &Leaders) -> Vec<WithoutMajority> {
    let mut moments = BTreeSet::new();
    let stretches = bars.iter().flat_map(|bar| &bar.stretches).map(|stretch| stretch.span);
    moments.extend(
        stretches.chain(leaders.leaderless.iter().copied()).flat_map(|span| [span.from_us, span.until_us]),
    );
    let mut times: Vec<WithoutMajority> = Vec::new();
    for (&from_us, &until_us) in moments.iter().zip(moments.iter().skip(1)) {
        let Some(now) = missing_at(bars, lists, leaders, Span::new(from_us, until_us)) else { continue };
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
    times.retain(|time| time.span.length_us() >= SHORTEST_US && is_plausible(time.span, lists, leaders));
    times
}

/// No status changes in this span.
fn missing_at(bars: &[Bar], lists: &Lists, leaders: &Leaders, span: Span) -> Option<WithoutMajority> {
    let voters = &lists.at(span.from_us)?.voters;
    let is_leaderless =
        touching(&leaders.leaderless, span, |it| *it).iter().any(|it| it.within(span).length_us() > 0);
    let mut time = WithoutMajority { span, down: Vec::new(), silent: Vec::new(), voters: voters.len() };
    for bar in bars.iter().filter(|bar| voters.contains(&bar.node)) {
        let stretch =
            bar.stretches.get(bar.stretches.partition_point(|it| it.span.until_us <= span.from_us))?;
        match stretch.status {
            Status::Down => time.down.push(bar.node),
            // Members without a log can have been a majority of their own, and the witness was cut off.
            Status::Silent if bar.has_log || is_leaderless => time.silent.push(bar.node),
            _ => {}
        }
    }
    let others = voters.len() - time.down.len() - time.silent.len();
    // A log that names only two servers is probably from a larger cluster.
    let has_more_voters = !lists.are_listed && voters.len() < 3;
    if others * 2 > voters.len() || has_more_voters { None } else { Some(time) }
}

/// An election in this time proves that there was a majority, so the cluster has other voters than the log shows. Without a
/// list, only the loss of the leader shows that the missing members were enough.
fn is_plausible(span: Span, lists: &Lists, leaders: &Leaders) -> bool {
    let inside = Span::new(span.from_us.saturating_add(1), span.until_us.saturating_sub(CLOSE_US));
    let offices = touching(&leaders.offices, span, |office| office.span);
    let has_election =
        offices.iter().any(|it| it.is_own && (inside.from_us..inside.until_us).contains(&it.span.from_us));
    let around = Span::new(span.from_us, span.until_us.saturating_add(CLOSE_US));
    !has_election && (lists.are_listed || !touching(&leaders.leaderless, around, |it| *it).is_empty())
}

impl WithoutMajority {
    /// Adds the time that follows. A member that was down at some moment counts as down.
    fn add(&mut self, next: &Self) {
        self.span = self.span.with(next.span);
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
