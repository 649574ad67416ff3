//! Who the voters were at each moment, as far as the lines list them.

use std::collections::{BTreeMap, BTreeSet};

use super::group::{Group, Timed};
use super::{CLOSE_US, MemberList, Span};
use crate::event::{MessageKind, Node, What};
use crate::leadership::LATE_US;

/// The members from each of these moments on. Before the first list, they are unknown.
pub(super) struct Membership(BTreeMap<u64, MemberList>);

impl Membership {
    pub(super) fn of(group: &Group<'_>) -> Self {
        let mut named = group.trace.presence.member_lists.clone();
        named.extend(configurations(group));
        if named.is_empty() {
            named.extend(asked_for_votes(group));
        }
        named.sort_by_key(|list| list.time_us);
        let mut lists: BTreeMap<u64, MemberList> = BTreeMap::new();
        for list in named {
            let is_better =
                |(_, last): (_, &MemberList)| !last.is_change && list.voters.len() > last.voters.len();
            // A member that joins has no vote yet, and does not log when it gets one.
            let is_settled = list.learners.is_empty();
            if list.is_change || (is_settled && lists.last_key_value().is_none_or(is_better)) {
                lists.insert(list.time_us, list);
            }
        }
        // A list that changes nothing, and contains every server in the log, was also true before its line.
        if let Some(first) = lists.values().next()
            && !first.is_change
            && group.members.iter().all(|node| first.voters.contains(node))
        {
            lists.insert(0, first.clone());
        }
        Self(lists)
    }

    fn at(&self, time_us: u64) -> Option<&MemberList> {
        self.0.range(..=time_us).next_back().map(|(_, list)| list)
    }

    /// The voters at this moment. `None` if the log does not show them.
    pub(super) fn voters(&self, time_us: u64) -> Option<&BTreeSet<Node>> {
        self.at(time_us).map(|list| &list.voters)
    }

    /// The moments within a span at which a new list begins.
    pub(super) fn changes(&self, span: Span) -> impl Iterator<Item = u64> {
        self.0.range(span.from_us..span.until_us).map(|(time_us, _)| *time_us)
    }

    /// Whether the list of this moment contains a node, or there is no list.
    pub(super) fn can_be_member(&self, node: Node, time_us: u64) -> bool {
        self.at(time_us).is_none_or(|list| list.voters.contains(&node) || list.learners.contains(&node))
    }

    /// The parts of a span in which a node can be a member.
    pub(super) fn times_as_member(&self, node: Node, span: Span) -> Vec<Span> {
        let beginnings = [span.from_us].into_iter().chain(self.changes(span));
        let ends = self.changes(span).chain([span.until_us]);
        let parts = beginnings.zip(ends).map(|(from_us, until_us)| Span::new(from_us, until_us));
        parts.filter(|part| self.can_be_member(node, part.from_us)).collect()
    }
}

/// The configurations that the nodes log. A node that starts replays its old ones, so only the last of a quick series counts.
fn configurations(group: &Group<'_>) -> Vec<MemberList> {
    let mut lists: BTreeMap<Node, Vec<MemberList>> = BTreeMap::new();
    let mut starts = BTreeMap::new();
    for &timed in &group.events {
        let Timed { time_us, event, .. } = timed;
        if event.what == What::Restarted {
            starts.insert(event.node, timed);
        }
        let Some(Some(config)) = &event.facts.config else { continue };
        let is_replay = starts.get(&event.node).is_some_and(|start| {
            time_us.saturating_sub(start.time_us) <= LATE_US && start.event.facts.new_history.is_none()
        });
        let mut list = MemberList { time_us, is_change: !is_replay, ..MemberList::default() };
        list.voters.extend(&config.voters);
        list.learners.extend(&config.learners);
        let own = lists.entry(event.node).or_default();
        own.pop_if(|last| time_us.saturating_sub(last.time_us) <= CLOSE_US);
        own.push(list);
    }
    lists.into_values().flatten().collect()
}

/// The voters by the first candidate that asks every server in the log. A candidate asks all voters, and no learner.
fn asked_for_votes(group: &Group<'_>) -> Option<MemberList> {
    // A log that names only two servers is probably from a larger cluster.
    if group.members.len() < 3 {
        return None;
    }
    let mut asked: BTreeMap<Node, BTreeSet<Node>> = BTreeMap::new();
    for &Timed { time_us, event, .. } in &group.events {
        let What::Sent(id) = event.what else { continue };
        let message = group.trace.message(id);
        if let (MessageKind::Vote | MessageKind::PreVote, Some(peer)) = (&message.kind, message.to) {
            let voters = asked.entry(event.node).or_default();
            voters.extend([event.node, peer]);
            if voters.len() == group.members.len() {
                return Some(MemberList { time_us, voters: voters.clone(), ..MemberList::default() });
            }
        }
    }
    None
}
