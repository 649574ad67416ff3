//! What the controls of time show: how far the run has been played, what can be undone, and its branches.

use std::rc::Rc;

use recraft_explain::words::outside::command_words;
use recraft_protocol::types::NodeId;
use recraft_session::branches::{BranchItem, branches};
use recraft_session::{Selection, Session};

use crate::log_session::{EVENT_US, Log, LogSession};

/// The shortest length of an even time axis.
const SPAN_US_MIN: u64 = 1_000_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The cursor, in simulated microseconds.
    pub now_us: u64,
    /// The end of the played part.
    pub head_us: u64,
    /// The length of the even time axis that the charts and the list of branches have.
    pub span_us: u64,
    /// Whether the cursor is before the end of the played part.
    pub past: bool,
    pub branches: Rc<Vec<BranchItem>>,
    pub undo: Option<String>,
    /// What Redo would repeat.
    pub redo: Option<String>,
    /// The next command, if the menu offers to continue without it. A pin is switched off instead.
    pub to_leave_out: Option<String>,
    /// Whether Next step has come to its end.
    pub is_at_last_step: bool,
    pub node: Option<NodeId>,
    /// The log of another cluster, if the timeline is not that of a run.
    pub log: Option<Rc<Log>>,
}

impl Timeline {
    pub fn of(session: &Session) -> Self {
        let history = session.history();
        let now_us = session.shown_world().now_us();
        let played_us = history.branch().head().at_us.max(now_us);
        // What happens after the next question of a lesson is hidden.
        let hidden_from_us = session.hidden_from_us();
        let head_us = hidden_from_us.map_or(played_us, |us| us.min(played_us));
        let past = if hidden_from_us.is_some() { now_us < head_us } else { !history.is_at_head() };
        Self {
            now_us,
            head_us,
            span_us: span(played_us),
            past,
            // For the reader, an attempt is a part of the story.
            branches: Rc::new(if session.is_in_attempt() { Vec::new() } else { branches(history) }),
            undo: session.undoable(),
            redo: session.redoable(),
            to_leave_out: if past && !session.has_pins() { next_command(session) } else { None },
            is_at_last_step: session.is_at_last_step(),
            node: match session.selection() {
                Some(Selection::Node(node)) => Some(node),
                _ => None,
            },
            log: None,
        }
    }

    pub fn of_log(shown: &LogSession) -> Self {
        Self {
            now_us: shown.now_us(),
            head_us: shown.end_us(),
            span_us: shown.end_us().max(EVENT_US),
            log: Some(shown.log.clone()),
            ..Self::default()
        }
    }

    /// The position of a time, in percent.
    pub fn percent(&self, us: u64) -> f64 {
        us as f64 * 100.0 / self.span_us as f64
    }

    /// The time at a position, which is a number from 0 to 1.
    pub fn time_at(&self, part: f64) -> u64 {
        ((part.clamp(0.0, 1.0) * self.span_us as f64) as u64).min(self.head_us)
    }
}

/// The next command in words, unless it would answer a question.
fn next_command(session: &Session) -> Option<String> {
    let next = session.history().next_command()?;
    if session.hidden_from_us().is_some_and(|hidden_us| next.at_us >= hidden_us) {
        return None;
    }
    Some(command_words(&next.command, session.names()))
}

/// The length of an even time axis for a run that has been played up to `head_us`. It is a round number, so that
/// the marks do not move all the time while the run plays.
pub fn span(head_us: u64) -> u64 {
    let mut unit = SPAN_US_MIN;
    loop {
        for tenths in [10, 15, 20, 30, 40, 60, 80] {
            let span = unit / 10 * tenths;
            if head_us <= span {
                return span;
            }
        }
        unit = unit.saturating_mul(10);
        if unit > u64::MAX / 100 {
            return head_us;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_timeline_covers_the_run_without_much_empty_space() {
        for head_us in [0, 1, 999_999, 1_000_000, 1_000_001, 7_300_000, 59_999_999, 123_456_789_000] {
            let span_us = span(head_us);
            assert!(span_us >= head_us && (span_us == SPAN_US_MIN || span_us <= head_us / 10 * 15 + 10));
        }
    }
}
