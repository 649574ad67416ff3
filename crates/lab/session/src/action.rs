//! What the user can do in a session. A [`Command`] changes the run itself. All other actions change only the
//! time or the view.

use recraft_history::edit::{Edit, PinId};
use recraft_history::{BranchId, Stop};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

use super::draft::{Draft, Redraft};
use super::moves::MoveStep;
use super::past::LookAt;
use super::pins::editing::EditRequest;
use super::speed::Speed;

/// The selected item on the stage.
pub use recraft_explain::target::Target as Selection;

/// The open editor of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Editor {
    Members,
    /// A forced recovery from a lost quorum.
    Recovery,
    Split,
    /// A merge, with this cluster already chosen if there is one.
    Merge(Option<ClusterId>),
}

/// A move through the history of the run, or a change of its branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Travel {
    /// To the previous stop of this kind.
    Back(Stop),
    /// To the next stop of this kind.
    On(Stop),
    /// Reverse what the user has done last.
    Undo,
    Redo,
    Start,
    /// To the end of what has been played.
    Head,
    /// To this simulated time, in microseconds.
    To(u64),
    /// To the moment of an event.
    ToEvent(u64),
    /// Continue from here on a new branch, without the later commands.
    LeaveOut,
    Switch(BranchId),
    Rename(BranchId, String),
    Remove(BranchId),
    /// Unfold the lanes of another branch above the current ones, or fold them again.
    Compare(Option<BranchId>),
}

/// A change of a command that is already in the run, or a new one at any time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PinAction {
    Edit(Edit),
    /// Move a pin by key or in its card. Several such moves leave one branch, and Undo takes small ones back together.
    Adjust {
        pin: PinId,
        at_us: u64,
        node: Option<NodeId>,
    },
    /// The same, to the next or previous step.
    Nudge {
        pin: PinId,
        later: bool,
    },
    /// Remove a pin together with its repair.
    Remove(PinId),
    /// Make the run that the map of a request shows for this node at the cursor.
    TryFault(NodeId),
    RandomFaults,
    /// Remove the pins that a failed check does not need, or stop looking for them.
    Shorten,
    /// Begin again with an edit whose replay a reload has interrupted.
    Resume(Box<EditRequest>),
}

/// A request to the player of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonStep {
    /// Go to the next beat. If the run is already on its way there, arrive sooner. Outside the script, go
    /// back to it.
    Next,
    /// Go back to the previous beat.
    Back,
    /// Answer the question with the choice at this position.
    Choose(usize),
    /// Go on without a choice, although the question counts.
    Skip,
    /// Go back to the first beat.
    Again,
    /// Go back to the first beat, and play to the next one.
    Replay,
    /// Go to the beat with this number.
    To(usize),
    /// End the lesson, but keep its run.
    Close,
}

/// A request of a user who is a node, or wants to be one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum YouStep {
    Be(NodeId),
    Stop,
    /// Give the answer at this position.
    Answer(usize),
    /// Go back to the question.
    Again,
    /// Go back to the question. If it has two answers, give the other one.
    Other,
    /// Play the harm again.
    Watch,
    StopSearch,
    /// Let the run continue with the answer.
    GoOn,
}

/// A request to the task on the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskStep {
    /// Begin the task that follows the captions.
    Begin,
    /// Show the next hint. After the last one, the first one comes again.
    Hint,
    /// Start a new attempt.
    Again,
    /// Show the latest solution of the user as a replay.
    Watch,
    /// End the task, but keep its run.
    Close,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Play if paused, pause if playing.
    TogglePlay,
    /// Continue to the next event and stop there.
    NextEvent,
    /// Continue to the next important event and stop there.
    SkipAhead,
    /// Go to another moment, or change the branches.
    Travel(Travel),
    /// Choose the speed automatically.
    SetAutoSpeed,
    SetSpeed(Speed),
    /// Select an item, or clear the selection.
    Select(Option<Selection>),
    /// Show another part of the past in the space-time diagram.
    LookAt(LookAt),
    /// Let the charts sum up this part of the run.
    SumUp {
        from_us: u64,
        until_us: u64,
    },
    /// Select the previous or next event that belongs to the same item.
    Walk {
        onward: bool,
    },
    /// Open a cluster's editor (selecting the cluster), or close it. This also ends a plan on the stage.
    Edit(Option<(ClusterId, Editor)>),
    /// Start to plan a split or a merge on the stage.
    Plan(Draft),
    /// Change the planned split or merge.
    Redraft(Redraft),
    /// Add a node to the survivors of the planned recovery, or take it out.
    ToggleSurvivor(NodeId),
    /// Give a command to the run.
    Do(Command),
    /// Give several commands that Undo takes back together.
    DoAll(Vec<Command>),
    /// Cut both directions of a link, or restore them.
    ToggleLink(NodeId, NodeId),
    /// Partition the network, and place each of these clients beside a node on its side.
    DrawCut {
        groups: Vec<NodeSet>,
        placements: Vec<(Clients, NodeId)>,
    },
    /// Stop these survivors, make them the only members of their cluster, and restart them.
    Recover(ClusterId, NodeSet),
    Pin(PinAction),
    /// Write a key with one of the page's own clients.
    Write {
        key: String,
        value: String,
        /// The node to ask first. `None` means the node that the client knows as leader.
        at: Option<NodeId>,
    },
    /// Read a key with one of the page's own clients.
    Read {
        key: String,
        /// See `Write`.
        at: Option<NodeId>,
    },
    /// Control the lesson.
    Lesson(LessonStep),
    /// Make a move in a lesson, in a task or on the first screen.
    Move(MoveStep),
    /// Control the task.
    Task(TaskStep),
    You(YouStep),
    /// Go back to the user's own run, which the activities have kept.
    OpenOwnRun,
}

impl Action {
    pub const NEXT_STEP: Self = Self::Travel(Travel::On(Stop::NamedStep));
    pub const PREVIOUS_STEP: Self = Self::Travel(Travel::Back(Stop::NamedStep));

    /// Whether it can give or leave out commands at the cursor.
    pub(crate) const fn gives_commands(&self) -> bool {
        matches!(
            self,
            Self::Do(_)
                | Self::DoAll(_)
                | Self::ToggleLink(..)
                | Self::DrawCut { .. }
                | Self::Recover(..)
                | Self::Write { .. }
                | Self::Read { .. }
                | Self::Move(_)
                | Self::You(_)
                | Self::Travel(Travel::LeaveOut)
        )
    }

    /// Whether it leaves the run and the cursor as they are.
    pub(crate) const fn changes_only_view(&self) -> bool {
        matches!(
            self,
            Self::SetAutoSpeed
                | Self::SetSpeed(_)
                | Self::Select(_)
                | Self::LookAt(_)
                | Self::SumUp { .. }
                | Self::Edit(_)
                | Self::Plan(_)
                | Self::Redraft(_)
                | Self::ToggleSurvivor(_)
                | Self::Travel(Travel::Compare(_))
        )
    }
}
