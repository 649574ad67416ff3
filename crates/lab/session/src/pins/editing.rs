//! An edit from its request to its new branch.

use recraft_history::edit::{Edit, EditError, Pin, PinId};
use recraft_history::undo::{RunChange, Snapshot};
use recraft_i18n::t;
use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;
use recraft_sim::{codec_of_choice, codec_of_record};

use super::companions::{with_companions, with_repairs};
use super::lanes::NUDGE_US;
use super::words::edit_error;
use crate::aids::FaultKind;
use crate::aids::storm::{edit_for_random_faults, words_for_shortening};
use crate::replays::Purpose;
use crate::undo::change_of_commands;
use crate::{PinAction, Session};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditRequest {
    pub edit: Edit,
    pub what: RunChange,
    /// The pin that a key, a button or a field moves. Several such moves in a row leave one branch.
    pub nudged: Option<PinId>,
    /// Whether it becomes a part of the edit before it.
    pub amends: bool,
    /// Where the cursor goes. Without this, it stays.
    pub cursor_us: Option<u64>,
    pub sequel: Option<Sequel>,
}

/// What needs the edited run, and so can only follow the replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sequel {
    /// Add this fault at the cursor, as a part of the same change.
    Fault { kind: FaultKind, node: NodeId },
    /// Say that Shorten has removed this many pins.
    Shortened(usize),
}

codec_of_record!(EditRequest { edit, what, nudged, amends, cursor_us, sequel });
codec_of_choice!(Sequel { 0 => Fault { kind, node }, 1 => Shortened(count) });
codec_of_choice!(FaultKind { 0 => Crash, 1 => CutOff });

impl EditRequest {
    pub const fn new(edit: Edit, what: RunChange) -> Self {
        Self { edit, what, nudged: None, amends: false, cursor_us: None, sequel: None }
    }

    /// Whether an action moves the same pin again, or switches it again.
    pub fn is_replaced_by(&self, action: &PinAction) -> bool {
        match (first_of(&self.edit), action) {
            _ if self.sequel.is_some() => false,
            (
                Some(Edit::Move { pin: own, .. }),
                PinAction::Adjust { pin, .. } | PinAction::Nudge { pin, .. },
            )
            | (Some(Edit::Move { pin: own, .. }), PinAction::Edit(Edit::Move { pin, .. }))
            | (Some(Edit::Switch { pin: own, .. }), PinAction::Edit(Edit::Switch { pin, .. })) => own == pin,
            _ => false,
        }
    }
}

impl Session {
    /// Whether a new command becomes an edit, so that the commands after it stay.
    pub(crate) fn inserts(&self, command: &Command) -> bool {
        let branch = self.history.branch();
        let has_later = branch.last_pin_us().is_some_and(|last_us| last_us > self.world().now_us());
        if !has_later || (self.history.is_at_head() && !branch.is_edited()) || self.pins().are_awaited() {
            return false;
        }
        // A fault ends the script of a lesson. But with other settings, readers expect the same story.
        let is_setting = matches!(
            command,
            Command::SetSettings { .. } | Command::SetNetwork { .. } | Command::SetRules { .. }
        );
        self.has_pins() || (is_setting && self.record.pins.are_allowed && !self.has_task())
    }

    pub(crate) fn act_on_pin(&mut self, action: &PinAction) {
        self.playback.pause();
        if self.has_pins() && self.pins().are_awaited() {
            self.complaint = Some(t!("The last command is far ahead. Play on until the pins appear.").into());
            return;
        }
        let done = match *action {
            _ if !self.has_pins() => Err(EditError::InTask),
            PinAction::Remove(pin) => self
                .history
                .editor()
                .and_then(|editor| self.edit_run(&Edit::Remove(with_repairs(pin, editor.pins())), None)),
            PinAction::TryFault(node) => match self.aids().edit_for_fault(node, self.lanes()) {
                Some(request) => self.begin_edit(request),
                None => Ok(()),
            },
            PinAction::RandomFaults => self.begin_edit(edit_for_random_faults(&self.history)),
            PinAction::Shorten => {
                let (aids, lanes) = self.current_aids();
                aids.toggle_shortening(lanes)
            }
            PinAction::Resume(ref request) => self.begin_edit(EditRequest::clone(request)),
            PinAction::Edit(ref edit) => self.edit_run(edit, None),
            PinAction::Adjust { pin, at_us, node } => {
                self.edit_run(&Edit::Move { pin, at_us, node }, Some(pin))
            }
            PinAction::Nudge { pin, later } => self
                .lanes()
                .next_stop(pin, later)
                .and_then(|at_us| self.edit_run(&Edit::Move { pin, at_us, node: None }, Some(pin))),
        };
        self.explain_edit(done);
        self.catch_up_with_cursor();
    }

    /// Says why an edit could not begin.
    pub(crate) fn explain_edit(&mut self, begun: Result<(), EditError>) {
        if let Err(error) = begun {
            self.complaint = Some(edit_error(error));
        }
    }

    /// Edits a pin together with its companions. `nudged` is the pin if a key or a button moves it.
    pub(crate) fn edit_run(&mut self, edit: &Edit, nudged: Option<PinId>) -> Result<(), EditError> {
        let editor = self.history.editor()?;
        let mut request =
            EditRequest::new(with_companions(edit, editor.pins()), change_of(edit, editor.pins()));
        request.nudged = nudged;
        request.amends =
            nudged.is_some_and(|pin| self.record.pins.nudged == Some((pin, self.history.branch().id())));
        self.undo.small_moves =
            if is_small_move(edit, editor.pins()) { self.undo.small_moves.saturating_add(1) } else { 0 };
        // The stage stays at the moment that it has shown during the drag.
        if let Edit::Move { at_us, .. } = *edit {
            request.cursor_us = Some(at_us);
        }
        if let Some(unfinished) = self.running_edit() {
            let mut edits = match &unfinished.edit {
                Edit::All(edits) => edits.clone(),
                single => vec![single.clone()],
            };
            edits.push(request.edit);
            request.edit = Edit::All(edits);
            request.amends = unfinished.amends;
        }
        self.begin_edit(request)
    }

    pub(crate) fn begin_edit(&mut self, request: EditRequest) -> Result<(), EditError> {
        self.undo.before_commands = None;
        let revision = self.history.revise(&request.edit, request.amends, request.cursor_us)?;
        self.begin_replay(revision, Purpose::Edit(Box::new(request)));
        Ok(())
    }

    /// The history has the edit now.
    pub(crate) fn finish_edit(&mut self, request: EditRequest, before: &Snapshot) {
        if !before.is_of(&self.history) {
            self.record.pins.nudged = request.nudged.map(|pin| (pin, self.history.branch().id()));
            let continues = request.amends && self.undo.small_moves > 1;
            self.undo.stack.record_run(request.what, before, &self.history, continues);
        }
        if let Some(Sequel::Shortened(count)) = request.sequel {
            self.shortened = Some(words_for_shortening(count, self.lanes()));
        }
    }
}

/// Whether an edit moves a pin no further than a key does, and leaves it at its node.
fn is_small_move(edit: &Edit, pins: &[Pin]) -> bool {
    let Edit::Move { pin: id, at_us, node } = *edit else { return false };
    let Some(pin) = pins.iter().find(|pin| pin.id == id) else { return false };
    pin.at_us.abs_diff(at_us) <= NUDGE_US && (node.is_none() || node == pin.node())
}

fn first_of(edit: &Edit) -> Option<&Edit> {
    match edit {
        Edit::All(edits) => first_of(edits.first()?),
        single => Some(single),
    }
}

/// What Undo calls an edit of these pins.
fn change_of(edit: &Edit, pins: &[Pin]) -> RunChange {
    let of_pin = |id: PinId, change: fn(Command) -> RunChange| {
        let pin = pins.iter().find(|pin| pin.id == id);
        pin.map_or(RunChange::Edit, |pin| change(pin.command.clone()))
    };
    match edit {
        Edit::Move { pin, .. } => of_pin(*pin, RunChange::Move),
        Edit::Switch { pin, on: true } => of_pin(*pin, RunChange::SwitchOn),
        Edit::Switch { pin, on: false } => of_pin(*pin, RunChange::SwitchOff),
        Edit::Remove(removed) => {
            removed.first().map_or(RunChange::Edit, |&pin| of_pin(pin, RunChange::Removal))
        }
        Edit::Add(timed) => RunChange::Command(timed.command.clone()),
        Edit::AddAll(commands) => change_of_commands(commands.iter().map(|timed| &timed.command)),
        Edit::All(edits) => match edits.first() {
            Some(Edit::Add(_)) => change_of_commands(edits.iter().filter_map(added_command)),
            Some(first) => change_of(first, pins),
            None => RunChange::Edit,
        },
    }
}

const fn added_command(edit: &Edit) -> Option<&Command> {
    if let Edit::Add(timed) = edit { Some(&timed.command) } else { None }
}
