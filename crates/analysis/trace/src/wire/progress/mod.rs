//! Mistakes that break no rule, but keep a cluster from making progress.
//!
//! A busy machine can make any single step late. So a question needs a pattern that repeats, and only steps count in
//! which the machine was visibly fast. Such a machine can hide a mistake, but should not raise a question.

mod replication;
mod timer;
mod winners;

use recraft_i18n::t;
use serde::Serialize;

use crate::event::NodeSet;
use crate::trace::Trace;

/// A way in which a cluster stalls. Its name in JSON is the same in every language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stall {
    TimerNotRestarted,
    LateFirstHeartbeat,
    BacksUpByOne,
    RepeatsRefused,
    RepeatsAcknowledged,
    CommitStays,
    RepeatsSnapshot,
}

impl Stall {
    /// What the author of the program should check.
    #[must_use]
    pub fn question(self) -> &'static str {
        match self {
            Self::TimerNotRestarted => t!("Does each heartbeat restart the election timer?"),
            Self::LateFirstHeartbeat => {
                t!("Does a candidate become leader with a majority, and send its first heartbeat at once?")
            }
            Self::BacksUpByOne => t!("Can the leader go back by a whole term after a refusal?"),
            Self::RepeatsRefused => {
                t!(
                    "Does the leader change nextIndex after a refusal? Does the follower compare the right entry?"
                )
            }
            Self::RepeatsAcknowledged => t!("Does the leader raise nextIndex after an acknowledgement?"),
            Self::CommitStays => {
                t!("Does the leader raise matchIndex, count its own copy, and send its new commit index?")
            }
            Self::RepeatsSnapshot => t!(
                "Does the follower install the snapshot? Does the leader then set nextIndex to the entry after it?"
            ),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub stall: Stall,
    /// What the messages show.
    pub what: String,
    /// An example of it, as places in the trace, in order.
    pub events: Vec<usize>,
}

impl Question {
    /// The last event of its example.
    #[must_use]
    pub fn at(&self) -> usize {
        self.events.last().copied().unwrap_or_default()
    }
}

/// At most one question of each kind. Trouble with elections comes first, because it causes other trouble.
#[must_use]
pub fn questions(trace: &Trace) -> Vec<Question> {
    // A message that is not understood can be just the one that seems to be missing.
    let is_understood = trace.messages().iter().all(|message| !message.is_unclear);
    if !trace.is_recording() || !is_understood || trace.nodes().len() > NodeSet::MAX {
        return Vec::new();
    }
    let mut questions = Vec::new();
    questions.extend(timer::not_restarted(trace));
    questions.extend(winners::late_first_heartbeat(trace));
    questions.extend(replication::stalls(trace));
    questions
}

/// Rounded to the nearest millisecond.
const fn milliseconds(us: u64) -> u64 {
    us.saturating_add(500) / 1_000
}
