//! What a log shows about the cluster at each time without a leader. With these facts, a simulator can play the same fault.

use std::collections::{BTreeMap, BTreeSet, BinaryHeap};
use std::sync::Arc;

use recraft_i18n::t;

use crate::event::{Cluster, Config, Connection, MessageKind, Node, Role, What};
use crate::leadership::{Election, Gap, GapKind, Length, Onset, OnsetKind, Reason, Timers};
use crate::read::System;
use crate::trace::Trace;

/// More members are no single cluster. Probably the log has several names for each server.
const MEMBERS_MAX: usize = 25;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    pub gap: Gap,
    /// Whether the cluster was still being set up: its first node was alone, or it had never had a leader.
    is_during_setup: bool,
    /// See [`likely_least_us`]. It only orders the incidents, and is never shown.
    likely_least_us: Option<u64>,
    /// Whatever the length is. Other timers can change it.
    failover: Result<Failover, Unplayable>,
}

impl Incident {
    /// # Errors
    /// If the lab cannot play this incident.
    pub fn failover(&self) -> Result<&Failover, Unplayable> {
        // An outage without any length cannot be compared with runs. That matters more than the size of its cluster.
        let has_no_bounds = self.gap.length == Some(Length { min_us: 0, max_us: None });
        match &self.failover {
            Ok(_) | Err(Unplayable::TooFewMembers | Unplayable::TooManyMembers) if has_no_bounds => {
                Err(Unplayable::NoBeginning)
            }
            Ok(failover) => Ok(failover),
            Err(why) => Err(*why),
        }
    }

    /// The same incident, if the servers have these timers. They change only its length.
    #[must_use]
    pub fn with_timers(&self, trace: &Trace, timers: Timers) -> Self {
        let mut incident = self.clone();
        if let Some(failure) = self.gap.failure {
            let length = failure.length(trace, Some(timers));
            incident.gap.length = Some(length);
            if let Ok(failover) = &mut incident.failover {
                failover.length = length;
            }
        }
        incident
    }
}

/// One leader is lost, and the others elect the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failover {
    pub onset: Onset,
    pub winner: Node,
    pub length: Length,
    /// The voters, from the configuration of the winner or else from the header of the trace. Without both, these are the
    /// nodes that the log has named so far.
    pub members: BTreeSet<Node>,
    /// Whether a configuration or the header shows that there are no other members.
    pub has_all_members: bool,
    /// The followers that were down all the time.
    pub down: BTreeSet<Node>,
    /// Whether a member came back in this time, or a follower stopped.
    pub has_more_events: bool,
    /// Whether so many members were down or silent, for a part of this time, that the others were no majority.
    pub lacked_majority: bool,
    /// `None` if the log does not show it.
    pub pre_vote: Option<bool>,
    /// How long before the end a follower timed out that has then voted in the election.
    missed_for_us: Option<u64>,
}

impl Failover {
    /// A higher lower bound, if the winner missed a silent leader much later than another follower did.
    ///
    /// [`Self::length`] counts from the timeout of the winner, because the other follower was perhaps only cut off. But this
    /// one was there to vote. So it is more likely that the winner stood still, too. The log does not prove that.
    #[must_use]
    pub fn likely_length(&self, timers: Timers) -> Option<Length> {
        if self.onset.kind != OnsetKind::Silence {
            return None;
        }
        let min_us = self.missed_for_us?.saturating_add(timers.least_silence_us());
        let more_us = min_us.checked_sub(self.length.min_us)?;
        let usual_spread_us = timers.longest_timeout_us - timers.least_silence_us();
        if more_us > usual_spread_us { Some(self.length.at_least(more_us)) } else { None }
    }
}

/// Why a time without a leader cannot be compared with a simulated one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unplayable {
    NoTimes,
    NoEnd,
    NoWinner,
    NoBeginning,
    StepDown,
    SameLeader,
    MembershipChange,
    TooFewMembers,
    TooManyMembers,
}

impl Unplayable {
    #[must_use]
    pub fn words(self) -> String {
        let why = match self {
            Self::NoTimes => t!("Its lines have no times."),
            Self::NoEnd => t!("The log does not show its end. Open longer logs of all servers."),
            Self::NoWinner => t!("The log of the next leader is missing. Open the logs of all servers."),
            Self::NoBeginning => t!("The log does not show when a leader failed."),
            Self::StepDown => t!("The leader still ran and stepped down, so the fault is not known."),
            Self::SameLeader => t!("The old leader came back and won again. In the runs, it stays away."),
            Self::MembershipChange => t!("The members changed at that time."),
            Self::TooFewMembers => t!("Without the old leader, this cluster has no majority."),
            Self::TooManyMembers => &t!("The log names more than {limit} members.", limit = MEMBERS_MAX),
        };
        format!("{} {why}", t!("The lab cannot play this outage."))
    }
}

/// One incident for each gap, in the order of their beginnings.
#[must_use]
pub fn incidents(trace: &Trace) -> Vec<Incident> {
    let mut won_at = BTreeMap::new();
    for election in trace.elections() {
        if let Some((_, event)) = election.leader {
            won_at.insert(event, election);
        }
    }
    let gaps = sorted(trace.gaps().to_vec(), |gap| gap.until);
    let mut known = Known::default();
    let mut incidents = Vec::new();
    for gap in gaps {
        let failover = match gap.until {
            Some(until) => {
                known.read_before(trace, until);
                known.failover(trace, &gap, won_at.get(&until).copied())
            }
            None => Err(Unplayable::NoEnd),
        };
        let is_during_setup = gap.until.is_some() && known.is_during_setup(&gap);
        let likely_least_us = likely_least_us(trace, &gap);
        incidents.push(Incident { gap, is_during_setup, likely_least_us, failover });
    }
    sorted(incidents, |incident| Some(incident.gap.from))
}

/// Sorts by an event, and keeps the order of equal items. A heap needs much less code than a slice, and the page must load that code.
fn sorted<T>(items: Vec<T>, event: fn(&T) -> Option<usize>) -> Vec<T> {
    let order: BinaryHeap<(Option<usize>, usize)> = items.iter().map(event).zip(0..).collect();
    let mut items: Vec<Option<T>> = items.into_iter().map(Some).collect();
    order.into_sorted_vec().into_iter().filter_map(|(_, index)| items[index].take()).collect()
}

/// The place of the incident that a reader most likely looks for: the longest one of a cluster that was in service. Only
/// those count for which `counts` is true.
#[must_use]
pub fn main_incident(incidents: &[Incident], counts: fn(&Incident) -> bool) -> Option<usize> {
    let weight = |place: &usize| {
        let Incident { gap, is_during_setup, likely_least_us, .. } = &incidents[*place];
        (!is_during_setup, gap.kind == GapKind::Sure, gap.is_long(), likely_least_us)
    };
    (0..incidents.len()).filter(|place| counts(&incidents[*place])).max_by_key(weight)
}

/// The lower bound of a gap, with the default timers of the program if the log names none.
///
/// Without timers, the log proves only the few milliseconds of the election after a silent failure. Each harmless transfer
/// would then seem longer.
fn likely_least_us(trace: &Trace, gap: &Gap) -> Option<u64> {
    let proven_us = gap.length?.min_us;
    let defaults = trace.system.and_then(System::default_timers);
    match gap.failure {
        Some(failure) if trace.timers.is_none() => {
            Some(failure.length(trace, defaults).min_us.max(proven_us))
        }
        _ => Some(proven_us),
    }
}

/// Whether a majority was missing at some moment of the time that this gap has certainly lasted.
fn lacked_majority(trace: &Trace, gap: &Gap) -> bool {
    let timeline = trace.timelines.iter().find(|timeline| timeline.cluster == gap.cluster);
    let until_us = gap.until.and_then(|until| trace.time_us(until));
    let (Some(timeline), Some(until_us), Some(length)) = (timeline, until_us, gap.length) else {
        return false;
    };
    let from_us = until_us.saturating_sub(length.min_us);
    let times = &timeline.without_majority;
    let next = times.partition_point(|time| time.span.until_us <= from_us);
    times.get(next).is_some_and(|time| time.span.from_us < until_us)
}

/// What the first events of a trace show.
#[derive(Default)]
struct Known {
    events: usize,
    configs: BTreeMap<Node, Option<Arc<Config>>>,
    named: BTreeMap<Option<Cluster>, BTreeSet<Node>>,
    /// The nodes whose last role is one without a vote.
    non_voters: BTreeSet<Node>,
    /// For each cluster, the first event that shows a leader.
    first_led: BTreeMap<Option<Cluster>, usize>,
    /// The nodes that are down, each with the first event that shows it.
    down: BTreeMap<Node, usize>,
    /// For each node, the last event at which it came back.
    returned: BTreeMap<Node, usize>,
    /// The nodes that have asked for pre-votes since they started.
    with_pre_vote: BTreeSet<Node>,
    /// For each node, the last event that shows a vote of it.
    voted: BTreeMap<Node, usize>,
}

impl Known {
    fn read_before(&mut self, trace: &Trace, end: usize) {
        for at in self.events..end {
            self.read(trace, at);
        }
        self.events = end;
    }

    fn read(&mut self, trace: &Trace, at: usize) {
        let event = &trace.events()[at];
        let facts = &event.facts;
        if let Some(config) = &facts.config {
            self.configs.insert(event.node, config.clone());
        }
        let cluster = facts.cluster.or(trace.first_cluster(event.node));
        match facts.role {
            Some(Role::Learner | Role::NotMember) => _ = self.non_voters.insert(event.node),
            Some(_) => _ = self.non_voters.remove(&event.node),
            None => {}
        }
        if facts.role == Some(Role::Leader) || facts.leader.is_some() {
            self.first_led.entry(cluster).or_insert(at);
        }
        let named = self.named.entry(cluster).or_default();
        if facts.role.is_some() || facts.leader.is_some() {
            named.insert(event.node);
        }
        if let Some(message) = trace.message_at(at) {
            named.extend(message.from);
            named.extend(message.to);
            if let (MessageKind::VoteResponse, Some(true), Some(voter)) =
                (&message.kind, message.ok, message.from)
            {
                self.voted.insert(voter, at);
            }
            if message.kind == MessageKind::PreVote {
                self.with_pre_vote.extend(message.from);
            }
        }
        if facts.role == Some(Role::PreCandidate) {
            self.with_pre_vote.insert(event.node);
        }
        if event.what == What::Restarted {
            self.with_pre_vote.remove(&event.node);
            self.returned.insert(event.node, at);
        }
        if event.what == What::Crashed {
            self.down.entry(event.node).or_insert(at);
        } else {
            self.down.remove(&event.node);
        }
        match facts.connection {
            Some(Connection::Closed(peer)) => _ = self.down.entry(peer).or_insert(at),
            Some(Connection::Opened(peer)) if self.down.contains_key(&peer) => {
                self.down.remove(&peer);
                self.returned.insert(peer, at);
            }
            _ => {}
        }
    }

    /// The events before the end of the gap must have been read.
    fn is_during_setup(&self, gap: &Gap) -> bool {
        let is_alone = self.named.get(&gap.cluster).is_none_or(|named| named.len() < 2);
        let had_leader =
            gap.onset.is_some() || self.first_led.get(&gap.cluster).is_some_and(|at| *at <= gap.from);
        is_alone || !had_leader
    }

    /// Whether the header of the trace lists the nodes of this cluster. It does not say to which cluster a node belongs.
    fn has_header(&self, trace: &Trace, gap: &Gap) -> bool {
        let named = self.named.get(&gap.cluster).into_iter().flatten();
        let lists_all = named.take(MEMBERS_MAX + 1).all(|node| trace.listed.binary_search(node).is_ok());
        !trace.listed.is_empty() && trace.clusters().len() <= 1 && lists_all
    }

    fn missed_for_us(&self, trace: &Trace, gap: &Gap) -> Option<u64> {
        let timeout = gap.onset?.first_timeout?;
        let voted = *self.voted.get(&trace.events()[timeout].node)?;
        if voted > gap.from { trace.time_between(timeout, gap.until?) } else { None }
    }

    /// `election` is the one that ends the gap.
    fn failover(
        &self,
        trace: &Trace,
        gap: &Gap,
        election: Option<&Election>,
    ) -> Result<Failover, Unplayable> {
        let length = gap.length.ok_or(Unplayable::NoTimes)?;
        if gap.kind == GapKind::Doubtful {
            return Err(Unplayable::NoWinner);
        }
        let onset = gap.onset.ok_or(Unplayable::NoBeginning)?;
        let election = election.ok_or(Unplayable::NoWinner)?;
        let (winner, _) = election.leader.ok_or(Unplayable::NoWinner)?;
        let config = self.configs.get(&winner).and_then(Option::as_ref);
        let is_joint = config.is_some_and(|config| !config.outgoing.is_empty());
        if is_joint || matches!(election.replaced, Some((_, Reason::Removed))) {
            return Err(Unplayable::MembershipChange);
        }
        if onset.kind == OnsetKind::StepDown {
            return Err(Unplayable::StepDown);
        }
        if winner == onset.leader {
            return Err(Unplayable::SameLeader);
        }
        let mut members = BTreeSet::new();
        members.extend([onset.leader, winner]);
        let has_header = self.has_header(trace, gap);
        let has_all_members = config.is_some() || has_header;
        match config {
            Some(config) => members.extend(&config.voters),
            None if has_header && trace.listed.len() > MEMBERS_MAX => return Err(Unplayable::TooManyMembers),
            None if has_header => {
                members.extend(trace.listed.iter().filter(|node| !self.non_voters.contains(node)));
            }
            None => members.extend(self.named.get(&gap.cluster).into_iter().flatten().take(MEMBERS_MAX + 1)),
        }
        if members.len() > MEMBERS_MAX {
            return Err(Unplayable::TooManyMembers);
        }
        if has_all_members && members.len() < 3 && onset.kind != OnsetKind::Transfer {
            return Err(Unplayable::TooFewMembers);
        }
        let was_down = |node: &Node| {
            ![onset.leader, winner].contains(node)
                && self.down.get(node).is_some_and(|since| *since < gap.from)
        };
        let has_returned = |node: &Node| self.returned.get(node) >= Some(&gap.from);
        let has_stopped = |node: &Node| *node != onset.leader && self.down.get(node) >= Some(&gap.from);
        let mut down = members.clone();
        down.retain(was_down);
        Ok(Failover {
            has_more_events: members.iter().any(|node| has_returned(node) || has_stopped(node)),
            onset,
            winner,
            length,
            down,
            members,
            missed_for_us: self.missed_for_us(trace, gap),
            has_all_members,
            lacked_majority: lacked_majority(trace, gap),
            pre_vote: if self.with_pre_vote.contains(&winner) { Some(true) } else { trace.pre_vote },
        })
    }
}
