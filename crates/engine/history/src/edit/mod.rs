//! Edits of a run: move a command in time or to another node, switch it off and on, add it or remove it.
//!
//! ```
//! use recraft_history::History;
//! use recraft_history::edit::Edit;
//! use recraft_protocol::types::NodeId;
//! use recraft_sim::{command::Command, presets::Preset};
//!
//! let mut history = History::new(Preset::Three.run(1));
//! history.play_to(1_000_000);
//! history.act(Command::Crash { node: NodeId(1) }).expect("n1 is up");
//!
//! // During a drag, one editor makes all previews. The history does not change.
//! let editor = history.editor()?;
//! let edit = Edit::Move { pin: editor.pins()[0].id, at_us: 800_000, node: Some(NodeId(2)) };
//! let preview = editor.preview(&edit)?;
//!
//! // At its end, the edit starts one branch.
//! history.edit(&edit)?;
//! history.play_to(preview.world.now_us());
//! assert_eq!(history.world().state_hash(), preview.world.state_hash());
//! # Ok::<(), recraft_history::edit::EditError>(())
//! ```
//!
//! # Later commands keep their meaning
//!
//! Clusters, merges and messages are numbered in the order in which they appear. After an edit, "c2" or "m57" can be something
//! else. So each command becomes a [`Pin`], which remembers what the command meant when it was given (`intent`). A replay turns
//! the pins into commands again (`replay`). A replay never changes an intent, so the reverse edit restores the run exactly.
//!
//! A pin that no longer works is *hollow*: it stays in the list, and has a [`Misfit`]. It works again if a later change allows it.
//! A repair is carried out whenever it works. So if two outages of a node overlap, the first restart ends both.
//!
//! A [`Rerun`] plays the run without some of its pins, one step at a time. So a page can try many runs between its frames.
//!
//! # What is saved
//!
//! The edited run is an ordinary [`Run`](recraft_sim::run::Run), so it can be a link or a scenario. Pins that are hollow or off are
//! not in it. The branch keeps them beside its commands (`saved`), and so does a [`SavedHistory`](crate::SavedHistory).
//!
//! # What it costs
//!
//! [`History::editor`] replays to each new command from the checkpoint before it. A preview replays from the checkpoint before the
//! change. [`History::edit`] makes an editor, and replays to the last pin and to the cursor. On an edited branch, so does each
//! command before the last pin, because it can change what the later pins refer to. In a long run, this takes seconds. So a
//! page uses a [`Revision`](crate::Revision) and a [`PinReader`], which do the same work in slices.

mod change;
mod editor;
mod intent;
mod ledger;
mod links;
mod pin;
mod read;
mod replay;
mod rerun;
mod resolution;
mod saved;

pub use change::{Edit, EditError};
pub use editor::{Editor, Outlook, PREVIEW_US, Preview};
pub(crate) use links::EditLinks;
pub(crate) use pin::commands_of;
pub use pin::{Misfit, Pin, PinId, PinOutline};
pub use read::PinReader;
pub use rerun::{Played, Rerun};
pub(crate) use saved::{SavedPin, SavedPins};

use crate::{Branch, History, Moment};
use resolution::Resolution;

/// An edit whose replay has begun. The history does not have it yet.
pub(crate) struct PendingEdit {
    editor: Editor,
    edited: PinId,
    /// Where its branch will begin.
    pub fork_at: Moment,
    pub resolution: Resolution,
}

impl PendingEdit {
    /// The moment of the edited run that corresponds to this moment of the present one.
    pub(crate) fn moment_like(&self, moment: Moment) -> Moment {
        if moment < self.fork_at { moment } else { Moment::after(moment.at_us) }
    }
}

impl History {
    /// The pins of the present branch, ready for previews. Their ids are valid until the branch gets another command.
    ///
    /// # Errors
    /// If the run belongs to a task, or if its last command is too far ahead.
    pub fn editor(&self) -> Result<Editor, EditError> {
        self.editor_of(self.branch())
    }

    /// The same for any branch.
    ///
    /// # Errors
    /// If the run belongs to a task, or if the last command of the branch is too far ahead.
    pub fn editor_of(&self, branch: &Branch) -> Result<Editor, EditError> {
        if self.cursor.watcher.is_some() {
            return Err(EditError::InTask);
        }
        Editor::new(branch, self.steps_max(branch))
    }

    /// Does the replay of [`Self::editor_of`] in slices. `None` if none is needed.
    #[must_use]
    pub fn pin_reader(&self, branch: &Branch) -> Option<PinReader> {
        PinReader::new(branch, self.steps_max(branch))
    }

    /// A full history can be a little longer than its limit.
    fn steps_max(&self, branch: &Branch) -> u64 {
        self.kept_max.max(branch.happenings.1)
    }

    /// Starts a branch with the edited run, and opens it at the same time. Returns its pins, which keep their ids. An edit that
    /// changes nothing starts no branch. If the history is [full](crate::KEPT_MAX), the cursor stops where the branch begins.
    ///
    /// # Errors
    /// Says why the edit is not possible. Nothing has changed then.
    pub fn edit(&mut self, edit: &Edit) -> Result<Vec<Pin>, EditError> {
        let Some(pending) = self.begin_edit(edit)? else { return Ok(self.editor()?.pins().to_vec()) };
        let cursor = pending.moment_like(self.moment());
        let pins = self.branch_off_with(pending)?;
        self.play_to(cursor.at_us);
        self.seek(cursor);
        Ok(pins)
    }

    /// `None` if the edit changes nothing.
    pub(crate) fn begin_edit(&self, edit: &Edit) -> Result<Option<PendingEdit>, EditError> {
        let editor = self.editor()?;
        let wanted = editor.pins_after(edit)?;
        let Some(start) = editor.first_difference(&wanted) else { return Ok(None) };
        let resolution = Resolution::new(&editor, wanted, start)?;
        let fork_at = editor.moment_of(start).min(self.branch().head);
        Ok(Some(PendingEdit { edited: editor.edited_pin(edit), editor, fork_at, resolution }))
    }

    /// Starts the branch of an edit, and opens it where it begins. Returns its pins.
    pub(crate) fn branch_off_with(&mut self, pending: PendingEdit) -> Result<Vec<Pin>, EditError> {
        let PendingEdit { editor, edited, fork_at, resolution } = pending;
        let pins = resolution.finish()?;
        self.make_room().map_err(|_| EditError::TooManyBranches)?;

        self.seek(fork_at);
        let before = Some(self.branch().id);
        self.push_branch(None);
        let branch = &mut self.branches[self.current];
        // This reserves the ids of removed pins.
        branch.pins.replace(editor.pins());
        branch.set_pins(&pins);
        branch.edits = EditLinks { before, commands: branch.commands.len() };
        if let Some(fork) = &mut branch.fork {
            let command_in = |pins: &[Pin]| {
                pins.iter().find(|pin| pin.id == edited && pin.is_in_run).map(|pin| pin.command.clone())
            };
            fork.with = command_in(&pins);
            fork.without = command_in(editor.pins());
        }
        // The head of a branch is after all commands of its time.
        self.play_to(fork_at.at_us);
        Ok(pins)
    }

    /// Translates the pins that are still to come, after a command or a fork at the head has changed their past.
    ///
    /// A fork leaves out the commands up to `played_us`. A hollow pin among them is switched off if it would now work. Otherwise,
    /// leaving one crash out could bring in another one.
    pub(crate) fn refit_later_pins(&mut self, played_us: u64) {
        let now_us = self.moment().at_us;
        if !self.branch().pins.has_any_from(now_us) {
            return;
        }
        // If the pins are too far ahead for a replay, their commands stay as they are.
        let Ok(editor) = self.editor() else { return };
        let mut wanted = editor.pins().to_vec();
        for pin in &mut wanted {
            if pin.at_us <= played_us && !pin.is_in_run && pin.misfit.is_none() {
                pin.is_on = false;
            }
        }
        let resolution = Resolution::new(&editor, wanted, editor.position_after(now_us));
        if let Ok(pins) = resolution.and_then(Resolution::finish) {
            self.branches[self.current].set_pins(&pins);
        }
    }
}
