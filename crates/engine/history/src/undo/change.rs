//! What a user has done. It is data and not words, because the language can change before it is undone.

use recraft_sim::codec_of_choice;
use recraft_sim::command::Command;

use super::restore::Links;
use super::versions::VersionId;
use crate::{Moment, Note};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Run {
        what: RunChange,
        before: VersionId,
        after: VersionId,
        /// Where Undo and Redo put the cursor. If they are not known, it stays at its time.
        moments: Option<(Moment, Moment)>,
    },
    /// `None` means that the note does not exist.
    Note {
        before: Option<Note>,
        after: Option<Note>,
    },
    Rename {
        before: VersionId,
        after: VersionId,
    },
    Deletion {
        name: String,
        branch: VersionId,
        /// How other branches referred to this one.
        links: Vec<Links>,
        /// The cursor, if the branch was open.
        cursor: Option<Moment>,
        /// The branch that was open afterwards.
        opened: VersionId,
    },
}

/// A command, or an edit with the command of its pin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunChange {
    Command(Command),
    Move(Command),
    SwitchOn(Command),
    SwitchOff(Command),
    Removal(Command),
    RandomFaults,
    Shortening,
    /// Any other change of the commands.
    Edit,
    /// A command that came with the run. Without one, it is an edit.
    Inferred(Option<Command>),
    /// The user has started a task again.
    NewAttempt,
}

impl Change {
    pub(super) fn versions_mut(&mut self) -> Vec<&mut VersionId> {
        match self {
            Self::Run { before, after, .. } | Self::Rename { before, after } => vec![before, after],
            Self::Deletion { branch, opened, .. } => vec![branch, opened],
            Self::Note { .. } => Vec::new(),
        }
    }
}

codec_of_choice!(Change {
    0 => Run { what, before, after, moments },
    1 => Note { before, after },
    2 => Rename { before, after },
    3 => Deletion { name, branch, links, cursor, opened },
});
codec_of_choice!(RunChange {
    0 => Command(command),
    1 => Move(command),
    2 => SwitchOn(command),
    3 => SwitchOff(command),
    4 => Removal(command),
    5 => RandomFaults,
    6 => Shortening,
    7 => Edit,
    8 => Inferred(command),
    9 => NewAttempt,
});
