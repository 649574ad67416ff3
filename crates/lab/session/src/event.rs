//! What has happened in a run, a lesson or a task. Acts and passing time leave these events, and the page takes them.

use recraft_history::BranchId;

use super::{Saved, Session};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// Another activity is on the stage.
    Opened,
    /// The lesson shows another beat, or the reader has left its script or come back to it.
    BeatReached,
    /// The reader has chosen an answer, and can still choose another one.
    Chosen,
    /// The reader has gone on after a question for the first time. Only this choice counts.
    Answered { chosen: Option<usize> },
    /// The user is a node, and has decided against the rules. A worker must look for the harm.
    AnsweredWrongly,
    /// This search has its result, or was given up. If the user only goes to another moment, that is [`Event::Changed`].
    HarmSearchEnded,
    /// A task has begun, without an attempt.
    TaskBegun,
    /// The run has other commands before the present moment, or stands still at another moment.
    Changed,
    /// The task has a new solution. Its goal can still lie a moment ahead.
    Solved,
    /// The user has closed the captions or the task. Their run stays on the stage.
    Closed,
}

/// The events that the page has not taken yet.
#[derive(Default)]
pub(crate) struct Outbox {
    pub(crate) events: Vec<Event>,
    /// Runs that the user had changed, and that another run of the same scenario has replaced.
    pub(crate) displaced: Vec<Saved>,
    /// At the last [`Event::Changed`]: the branch, how many commands had been given, and the time if it stood still.
    position: Option<(BranchId, usize, Option<u64>)>,
}

impl Outbox {
    pub(crate) fn push(&mut self, event: Event) {
        if self.events.last() != Some(&event) || matches!(event, Event::Answered { .. }) {
            self.events.push(event);
        }
    }
}

impl Session {
    pub(crate) fn report_position(&mut self) {
        let now = self.history.moment();
        let stands = !self.playback.is_moving();
        let position = Some((self.history.branch().id(), now.given, stands.then_some(now.at_us)));
        if std::mem::replace(&mut self.outbox.position, position) != position {
            self.foresee_solution();
            self.outbox.push(Event::Changed);
        }
    }

    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.outbox.events)
    }

    pub fn take_displaced(&mut self) -> Vec<Saved> {
        std::mem::take(&mut self.outbox.displaced)
    }
}
