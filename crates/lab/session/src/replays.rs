//! The replays that an edit or an Undo needs. In a long run they take seconds, so they are done in slices between the frames.
//!
//! The history stays as it is until a replay has finished. Meanwhile, a newer edit of the same pin replaces it, Undo gives it up, and
//! other actions wait in their order.

use std::collections::VecDeque;

use recraft_history::edit::{Edit, EditError};
use recraft_history::undo::{Direction, RunChange};
use recraft_history::{Forecast, History, Revision};
use recraft_i18n::t;
use recraft_scene::lanes::NamedPin;
use recraft_sim::command::TimedCommand;

use super::pins::editing::{EditRequest, Sequel};
use super::pins::words::{edit_error, named};
use super::unfinished::Unfinished;
use super::{Action, PinAction, Session, Travel};

/// A replay with at most this many steps is done at once, so that nothing flickers.
pub(crate) const STEPS_AT_ONCE: u64 = 8_000;
/// How many steps are played between two looks at the clock.
pub(crate) const SLICE: u64 = 500;

#[derive(Default)]
pub(crate) struct Replays {
    running: Option<Running>,
    pub(crate) waiting: VecDeque<Action>,
}

struct Running {
    phase: Phase,
    purpose: Purpose,
    /// The pins as the edit wants them.
    pins: Option<Vec<NamedPin>>,
}

enum Phase {
    /// The sequel is still to come.
    Revising(Box<Revision>, Option<Sequel>),
    /// The changed history is ready, but the lanes still need its future.
    Forecasting(Box<History>, Vec<Forecast>),
    Done(Box<History>, Vec<Forecast>),
}

pub(crate) enum Purpose {
    Edit(Box<EditRequest>),
    /// Undo or Redo.
    Step(Direction),
}

impl Replays {
    /// The pins as the unfinished edit wants them.
    pub(crate) fn wanted_pins(&self) -> Option<&[NamedPin]> {
        self.running.as_ref()?.pins.as_deref()
    }
}

impl Session {
    /// Whether a change of the run is unfinished.
    pub const fn is_revising(&self) -> bool {
        self.replays.running.is_some()
    }

    pub(crate) fn is_editing(&self) -> bool {
        self.running_edit().is_some()
    }

    pub fn is_replaying(&self) -> bool {
        self.is_revising() || self.pins().are_being_read() || !self.replays.waiting.is_empty()
    }

    /// Whether there is work to do between the frames.
    pub fn is_busy(&self) -> bool {
        self.is_replaying() || self.aids().are_busy()
    }

    pub(crate) fn running_edit(&self) -> Option<&EditRequest> {
        match &self.replays.running.as_ref()?.purpose {
            Purpose::Edit(request) => Some(request),
            Purpose::Step(_) => None,
        }
    }

    pub(crate) fn unfinished_edit(&self) -> Option<&RunChange> {
        Some(&self.running_edit()?.what)
    }

    /// What the user has asked for, but the history does not have yet.
    pub(crate) fn unfinished(&self) -> Vec<Unfinished> {
        let running = self.replays.running.as_ref().map(|running| match &running.purpose {
            Purpose::Edit(request) => Unfinished::Request(EditRequest::clone(request)),
            Purpose::Step(Direction::Undo) => Unfinished::Undo,
            Purpose::Step(Direction::Redo) => Unfinished::Redo,
        });
        running.into_iter().chain(self.replays.waiting.iter().cloned().filter_map(Unfinished::of)).collect()
    }

    /// Says how far the replay has come, if an action waits for it.
    pub fn progress(&self) -> Option<String> {
        let share = match &self.replays.running {
            Some(Running { phase: Phase::Revising(revision, _), .. }) => revision.percent().min(99),
            Some(_) => 99,
            None if self.replays.waiting.is_empty() => return None,
            None => self.pins().percent_read()?,
        };
        Some(t!("Replaying the run for your change: {share} %. Close this message to stop.", share))
    }

    /// Whether an action can only be carried out after the present replay.
    pub(crate) fn must_wait(&self, action: &Action) -> bool {
        if !self.is_replaying() || action.changes_only_view() {
            return false;
        }
        if !self.replays.waiting.is_empty() {
            return true;
        }
        match action {
            Action::Travel(Travel::Undo) => self.is_revising() && !self.is_editing(),
            Action::Pin(action) => !self.running_edit().is_some_and(|edit| edit.is_replaced_by(action)),
            _ => self.is_revising() || action.gives_commands(),
        }
    }

    pub(crate) fn postpone(&mut self, action: Action) {
        // Of a drag through time, only the end matters.
        let is_seek = |action: &Action| matches!(action, Action::Travel(Travel::To(_)));
        if is_seek(&action) && self.replays.waiting.back().is_some_and(is_seek) {
            self.replays.waiting.pop_back();
        }
        // A pin does not show a switch that waits. So a second press asks for the same, but means the opposite.
        let is_switch = matches!(action, Action::Pin(PinAction::Edit(Edit::Switch { .. })));
        if is_switch && self.replays.waiting.back() == Some(&action) {
            self.replays.waiting.pop_back();
        } else {
            self.replays.waiting.push_back(action);
        }
    }

    /// Replaces the running replay, and finishes the new one if it is short.
    pub(crate) fn begin_replay(&mut self, revision: Revision, purpose: Purpose) {
        let mut wanted = revision.wanted_pins().map(<[_]>::to_vec);
        let sequel = match &purpose {
            Purpose::Edit(request) => request.sequel,
            Purpose::Step(_) => None,
        };
        let running = Running { phase: Phase::Revising(Box::new(revision), sequel), purpose, pins: None };
        let is_known_to_be_long = self.replays.running.replace(running).is_some();
        if !is_known_to_be_long {
            self.continue_revision(STEPS_AT_ONCE);
        }
        for pin in wanted.iter_mut().flatten() {
            pin.is_in_run &= pin.is_on;
        }
        if let Some(running) = &mut self.replays.running {
            running.pins = wanted.map(|pins| named(&pins, self.history.world().names()));
        }
    }

    fn continue_revision(&mut self, steps: u64) {
        let Some(Running { phase, purpose, pins }) = self.replays.running.take() else { return };
        match self.next_phase(phase, steps) {
            Ok(Phase::Done(history, forecasts)) => {
                let before = std::mem::replace(&mut self.history, *history).snapshot();
                self.overview_update().refresh_with(forecasts);
                self.record.pins.renew_held(&self.history);
                match purpose {
                    Purpose::Edit(request) => self.finish_edit(*request, &before),
                    Purpose::Step(direction) => self.finish_step(direction),
                }
                self.catch_up_with_cursor();
            }
            Ok(phase) => self.replays.running = Some(Running { phase, purpose, pins }),
            Err(error) => self.complaint = Some(edit_error(error)),
        }
    }

    /// Plays about this many steps of each part of the work, as long as the parts get finished.
    fn next_phase(&self, phase: Phase, steps: u64) -> Result<Phase, EditError> {
        match phase {
            Phase::Revising(mut revision, sequel) => {
                if !revision.go_on(steps)? {
                    return Ok(Phase::Revising(revision, sequel));
                }
                let history = revision.finish();
                if let Some(Sequel::Fault { kind, node }) = sequel {
                    let world = history.world();
                    let fault = TimedCommand { at_us: world.now_us(), command: kind.command(node, world) };
                    let amends = history.branch().id() != self.history.branch().id();
                    let revision = history.revise(&Edit::Add(fault), amends, None)?;
                    return self.next_phase(Phase::Revising(Box::new(revision), None), steps);
                }
                let forecasts = self.pins().forecasts_for(&history, self.has_pins());
                self.next_phase(Phase::Forecasting(Box::new(history), forecasts), steps)
            }
            Phase::Forecasting(history, mut forecasts) => {
                for forecast in &mut forecasts {
                    if history.get(forecast.branch()).is_some_and(|branch| !forecast.go_on(branch, steps)) {
                        return Ok(Phase::Forecasting(history, forecasts));
                    }
                }
                Ok(Phase::Done(history, forecasts))
            }
            Phase::Done(..) => Ok(phase),
        }
    }

    /// Works for as long as there is time, and at least for one slice.
    pub fn work_on_replays(&mut self, has_time: impl Fn() -> bool) {
        while self.is_replaying() {
            if self.is_revising() {
                self.continue_revision(SLICE);
                // The page has much to draw now.
                if !self.is_revising() {
                    return;
                }
            } else if self.pins().are_being_read() {
                self.overview_update().read_pins(SLICE);
            } else if self.pins().is_one_held() {
                // An action would end the drag.
                return;
            } else {
                self.carry_out_waiting();
            }
            if !has_time() {
                return;
            }
        }
    }

    /// If one of the actions begins another replay, those after it replace that or wait again.
    fn carry_out_waiting(&mut self) {
        // An action can refer to the pins as the last edit has left them.
        self.overview_update().refresh();
        let mut complaint = self.complaint.take();
        for action in std::mem::take(&mut self.replays.waiting) {
            self.act(action);
            complaint = complaint.or_else(|| self.complaint.take());
            self.overview_update().refresh();
        }
        self.complaint = complaint;
    }

    /// Finishes at once everything that the user has asked for. Call this before the run is shared or replaced.
    pub fn finish_replays(&mut self) {
        self.pins_mut().let_go();
        while self.is_revising() || !self.replays.waiting.is_empty() {
            self.work_on_replays(|| true);
        }
    }

    /// Gives the unfinished change up, and the actions that wait for it.
    pub fn stop_replay(&mut self) {
        self.replays = Replays::default();
        self.report = Some(t!("You have stopped the replay. Your unfinished changes are dropped.").into());
    }
}
