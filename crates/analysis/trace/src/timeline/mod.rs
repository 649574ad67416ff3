//! Who was down when: the members of a real cluster over clock time.
//!
//! A member's own lines show when it ran ([`lives`]). The others show when they missed it ([`complaints`]), and the story
//! shows who led ([`leaders`]). [`bar`] paints these over each other, the most certain last. What none of them shows stays
//! unknown, and a complaint that proves nothing goes to its witness ([`unanswered`]). [`majority`] then counts the missing
//! [`voters`].

mod bar;
mod canvas;
mod complaints;
mod group;
mod leaders;
mod lives;
mod majority;
mod span;
mod unanswered;
mod voters;

use std::collections::{BTreeMap, BTreeSet};

use crate::event::{Cluster, Node};
use crate::trace::Trace;

pub(crate) use complaints::REPEAT_US;
use group::Group;
pub use span::Span;
pub(crate) use span::joined;

/// A server has run all the time between two lines that are so close.
pub(crate) const CLOSE_US: u64 = 1_000_000;

/// What the log of a server shows besides its events.
#[derive(Clone, Debug, Default)]
pub(crate) struct Presence {
    /// When each node has written lines of any kind, in order.
    pub(crate) lines: BTreeMap<Node, Vec<Span>>,
    pub(crate) member_lists: Vec<MemberList>,
    /// Whether the program logs each start, and complains about a member that is missing.
    pub(crate) is_watchful: bool,
    /// Whether a leader without a majority steps down long before a follower times out.
    pub(crate) has_lease: bool,
    /// For so long after its start, a node can have longer timers.
    pub(crate) slow_start_us: u64,
}

/// The members, as one line names them.
#[derive(Clone, Debug, Default)]
pub(crate) struct MemberList {
    pub(crate) time_us: u64,
    pub(crate) voters: BTreeSet<Node>,
    pub(crate) learners: BTreeSet<Node>,
    /// Whether the members change now. Otherwise, a node starts with this list, which can be old.
    pub(crate) is_change: bool,
}

/// One timeline for each Raft group, if the trace is the log of a server and has times.
pub(crate) fn of(trace: &Trace) -> Vec<Timeline> {
    Group::all(trace).iter().filter_map(Timeline::of).collect()
}

impl Timeline {
    fn of(group: &Group<'_>) -> Option<Self> {
        let lives = lives::of(group);
        let leaders = leaders::Leaders::of(group, &lives)?;
        let complaints = complaints::Complaints::of(group, &lives);
        let membership = voters::Membership::of(group);
        let sources = bar::Sources {
            group,
            lives: &lives,
            leaders: &leaders,
            complaints: &complaints,
            membership: &membership,
        };
        let mut bars: Vec<Bar> = group.members.iter().map(|node| sources.bar(*node)).collect();
        unanswered::add(&mut bars, &complaints);
        let without_majority = majority::missing(group, &bars, &membership, &leaders);
        Some(Self {
            cluster: group.cluster,
            span: group.span,
            bars,
            without_leader: leaders.without_leader,
            without_majority,
        })
    }
}

/// The members of one Raft group, from the first line of the log to the last one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    pub cluster: Option<Cluster>,
    pub span: Span,
    /// In the order of the members' names.
    pub bars: Vec<Bar>,
    /// In the order of time, like the next list.
    pub without_leader: Vec<WithoutLeader>,
    pub without_majority: Vec<WithoutMajority>,
}

/// What one member did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub node: Node,
    /// Whether lines of this member are in the log. If not, all that is known comes from the others.
    pub has_log: bool,
    /// They follow each other without holes, and cover the whole timeline.
    pub stretches: Vec<Stretch>,
    /// In the order of time. They do not overlap.
    pub unanswered: Vec<Unanswered>,
}

impl Bar {
    #[must_use]
    pub fn status_at(&self, time_us: u64) -> Status {
        let index = self.stretches.partition_point(|stretch| stretch.span.until_us <= time_us);
        self.stretches.get(index).map_or(Status::Unknown, |stretch| stretch.status)
    }
}

/// A time in which a member got no response from others. The log does not show which side had the fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unanswered {
    pub span: Span,
    pub peers: Vec<Node>,
    /// Whether the member had no leader, and asked for votes.
    pub asks_for_votes: bool,
    /// Its first complaint.
    pub event: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub span: Span,
    pub status: Status,
    /// The event that shows this status. It can be an event of another member.
    pub event: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Leads,
    /// It runs and is not the leader. It follows one, waits for one, or asks for votes.
    Follows,
    /// It does not run, or has not started Raft yet.
    Down,
    /// The cluster gets no response from it. It can be frozen, cut off or down.
    Silent,
    /// The log does not show which of the others is true.
    Unknown,
}

impl Status {
    /// Whether the member does not take part in the cluster.
    #[must_use]
    pub const fn is_missing(self) -> bool {
        matches!(self, Self::Down | Self::Silent)
    }
}

/// Where a [gap](crate::Gap) is on the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WithoutLeader {
    /// Its place in [`Trace::gaps`](crate::Trace::gaps).
    pub gap: usize,
    /// The part in which there was certainly no leader. `None` if the log shows only that a member knew none.
    pub certain: Option<Span>,
    /// The whole time in which there was perhaps no leader. It contains the certain part.
    pub possible: Span,
}

impl WithoutLeader {
    /// The part that the log shows: the certain one, or else the time in which a member knew no leader.
    #[must_use]
    pub fn shown(self, trace: &Trace) -> Span {
        let from_us = trace.time_us(trace.gaps()[self.gap].from).unwrap_or(self.possible.from_us);
        self.certain.unwrap_or(Span::new(from_us, self.possible.until_us))
    }
}

/// A time in which so many voters were down or silent that the others were no majority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WithoutMajority {
    pub span: Span,
    /// The members that were missing in this time.
    pub down: Vec<Node>,
    pub silent: Vec<Node>,
    /// How many members had a vote when it began.
    pub voters: usize,
}
