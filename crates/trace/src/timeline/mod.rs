//! Who was down when: the members of a real cluster over clock time.

use crate::event::{Cluster, Node};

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

/// The time between two moments, on the clock of [`Event::time_us`](crate::event::Event::time_us).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub from_us: u64,
    pub until_us: u64,
}

impl Span {
    #[must_use]
    pub const fn length_us(self) -> u64 {
        self.until_us.saturating_sub(self.from_us)
    }
}

/// What one member did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub node: Node,
    /// Whether lines of this member are in the log. If not, all that is known comes from the others.
    pub has_log: bool,
    /// They follow each other without holes, and cover the whole timeline.
    pub stretches: Vec<Stretch>,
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
    /// Its process does not run.
    Down,
    /// Other members get no response from it. It can be frozen, cut off or down.
    Silent,
    /// The log does not show which of the others is true.
    Unknown,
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

/// A time in which so many voters were down or silent that the others were no majority.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WithoutMajority {
    pub span: Span,
    /// The members that were missing in this time.
    pub down: Vec<Node>,
    pub silent: Vec<Node>,
}
