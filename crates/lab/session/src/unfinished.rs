//! The changes that wait for a replay, as they are stored. A busy page gets no chance to finish them before a reload.

use recraft_history::BranchId;
use recraft_history::edit::{Edit, PinId};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::codec_of_choice;
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

use super::pins::editing::EditRequest;
use super::{Action, PinAction, Travel};

/// An [`Action`] that changes the run, or decides where later ones take effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Unfinished {
    Do(Command),
    DoAll(Vec<Command>),
    ToggleLink { one: NodeId, other: NodeId },
    DrawCut { groups: Vec<NodeSet>, placements: Vec<(Clients, NodeId)> },
    Recover { cluster: ClusterId, survivors: NodeSet },
    Write { key: String, value: String, at: Option<NodeId> },
    Read { key: String, at: Option<NodeId> },
    Edit(Edit),
    Adjust { pin: PinId, at_us: u64, node: Option<NodeId> },
    Nudge { pin: PinId, later: bool },
    RemovePin(PinId),
    RandomFaults,
    Undo,
    Redo,
    Seek(u64),
    Switch(BranchId),
    Rename { branch: BranchId, name: String },
    RemoveBranch(BranchId),
    Request(EditRequest),
}

impl Unfinished {
    pub(crate) fn of(action: Action) -> Option<Self> {
        Some(match action {
            Action::Do(command) => Self::Do(command),
            Action::DoAll(commands) => Self::DoAll(commands),
            Action::ToggleLink(one, other) => Self::ToggleLink { one, other },
            Action::DrawCut { groups, placements } => Self::DrawCut { groups, placements },
            Action::Recover(cluster, survivors) => Self::Recover { cluster, survivors },
            Action::Write { key, value, at } => Self::Write { key, value, at },
            Action::Read { key, at } => Self::Read { key, at },
            Action::Pin(PinAction::Edit(edit)) => Self::Edit(edit),
            Action::Pin(PinAction::Adjust { pin, at_us, node }) => Self::Adjust { pin, at_us, node },
            Action::Pin(PinAction::Nudge { pin, later }) => Self::Nudge { pin, later },
            Action::Pin(PinAction::Remove(pin)) => Self::RemovePin(pin),
            Action::Pin(PinAction::RandomFaults) => Self::RandomFaults,
            Action::Travel(Travel::Undo) => Self::Undo,
            Action::Travel(Travel::Redo) => Self::Redo,
            Action::Travel(Travel::To(us)) => Self::Seek(us),
            Action::Travel(Travel::Switch(branch)) => Self::Switch(branch),
            Action::Travel(Travel::Rename(branch, name)) => Self::Rename { branch, name },
            Action::Travel(Travel::Remove(branch)) => Self::RemoveBranch(branch),
            Action::Pin(PinAction::Resume(request)) => Self::Request(*request),
            _ => return None,
        })
    }

    pub(crate) fn into_action(self) -> Action {
        match self {
            Self::Do(command) => Action::Do(command),
            Self::DoAll(commands) => Action::DoAll(commands),
            Self::ToggleLink { one, other } => Action::ToggleLink(one, other),
            Self::DrawCut { groups, placements } => Action::DrawCut { groups, placements },
            Self::Recover { cluster, survivors } => Action::Recover(cluster, survivors),
            Self::Write { key, value, at } => Action::Write { key, value, at },
            Self::Read { key, at } => Action::Read { key, at },
            Self::Edit(edit) => Action::Pin(PinAction::Edit(edit)),
            Self::Adjust { pin, at_us, node } => Action::Pin(PinAction::Adjust { pin, at_us, node }),
            Self::Nudge { pin, later } => Action::Pin(PinAction::Nudge { pin, later }),
            Self::RemovePin(pin) => Action::Pin(PinAction::Remove(pin)),
            Self::RandomFaults => Action::Pin(PinAction::RandomFaults),
            Self::Request(request) => Action::Pin(PinAction::Resume(Box::new(request))),
            Self::Undo => Action::Travel(Travel::Undo),
            Self::Redo => Action::Travel(Travel::Redo),
            Self::Seek(us) => Action::Travel(Travel::To(us)),
            Self::Switch(branch) => Action::Travel(Travel::Switch(branch)),
            Self::Rename { branch, name } => Action::Travel(Travel::Rename(branch, name)),
            Self::RemoveBranch(branch) => Action::Travel(Travel::Remove(branch)),
        }
    }
}

codec_of_choice!(Unfinished {
    0 => Do(command),
    1 => DoAll(commands),
    2 => ToggleLink { one, other },
    3 => DrawCut { groups, placements },
    4 => Recover { cluster, survivors },
    5 => Write { key, value, at },
    6 => Read { key, at },
    7 => Edit(edit),
    8 => Adjust { pin, at_us, node },
    9 => Nudge { pin, later },
    10 => RemovePin(pin),
    11 => RandomFaults,
    12 => Undo,
    13 => Redo,
    14 => Seek(us),
    15 => Switch(branch),
    16 => Rename { branch, name },
    17 => RemoveBranch(branch),
    18 => Request(request),
});
