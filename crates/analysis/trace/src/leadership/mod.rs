//! Who led when. This is decided here, once for each trace.
//!
//! [`analysis`] reads the events in order. It asks [`testimony`] which claims count, and keeps the evidence about the present
//! leader in a [`reign`]. The result is a [`Leadership`]: elections, and a [`gap`] for each time without a leader.
//! [`tenure`] pairs each leader with its end, for the stage and for the timeline.

mod analysis;
mod gap;
mod reign;
mod tenure;
mod testimony;

use crate::event::{Cluster, Node, Term};

pub use gap::{Failure, Gap, GapKind, Length, Onset, OnsetKind, Timers};
pub(crate) use reign::{LATE_US, patience_us, step_down_us, timeout_us};
pub(crate) use tenure::{Crowns, Tenure};

/// The leaders of a trace, and the times between them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leadership {
    /// In the order in which they began.
    pub elections: Vec<Election>,
    /// The times without a leader.
    pub gaps: Vec<Gap>,
}

impl Leadership {
    /// The first event that shows a leader. The time before it is no outage, because every cluster begins without one.
    pub(crate) fn first_leader(&self) -> Option<usize> {
        self.elections.iter().filter_map(|election| Some(election.leader?.1)).min()
    }
}

/// What the trace shows about a term.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Election {
    /// The cluster, if the trace names it.
    pub cluster: Option<Cluster>,
    /// `None` if the trace shows a leader, but not its term.
    pub term: Option<Term>,
    /// The candidates, each with its first event.
    pub candidates: Vec<(Node, usize)>,
    /// The leader, with the first event that shows it. This can be an event of a follower.
    pub leader: Option<(Node, usize)>,
    pub sign: Sign,
    /// Other nodes that say that they are the leader of this term. This breaks a rule.
    pub rivals: Vec<(Node, usize)>,
    /// The leader before, if the trace shows why it was replaced.
    pub replaced: Option<(Node, Reason)>,
}

/// What the log shows about a leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Sign {
    /// It leads from this event on.
    #[default]
    Begins,
    /// It led until this event. Its beginning is not in the log.
    Ends,
    /// A node that has voted for it has heard from a leader.
    Vote,
    /// A late line names it, when a later leader is already known.
    Past,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    Removed,
    /// It asked the new leader to take over.
    Transferred,
    Stopped,
    /// It started again without its data.
    Emptied,
    /// A majority did not respond to it.
    NoMajority,
    /// It still believed to be the leader, but the new leader received nothing from it.
    Unreachable,
    /// The new leader belongs to a new history, and the old one runs on.
    LeftBehind,
}
