//! At one caption, each of the two stories dares the reader to break ReCraft. There, the run reacts to each fault at once.
//! An attempt consists of ordinary commands, so it is a branch of the run like any other.

mod merge;
mod split;

use recraft_protocol::types::NodeId;
use recraft_sim::command::Command;

use super::{Action, LessonCard, Session};

pub use merge::{MergeAttempt, MergeEnd};
pub use split::{cut_off, is_rule_off};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dare {
    /// Get two apples, with a cut in the joint phase.
    Split,
    /// Leave two clusters stuck, with one crash.
    Merge,
}

/// A move of the reader in a dare.
#[derive(Clone, Debug, PartialEq)]
pub enum DareStep {
    /// Cut this node off in a split, or crash it in a merge. The second time takes this back.
    Pick(NodeId),
    /// Cause or end a fault.
    Fault(Command),
    /// Start, pause or continue the attempt.
    Play,
    /// Switch the rule off or on that a new leader needs votes from every group.
    SwitchRule,
    Hint,
}

impl Dare {
    /// The name of its scenario.
    pub const fn story(self) -> &'static str {
        match self {
            Self::Split => "watch-a-split",
            Self::Merge => "watch-a-merge",
        }
    }

    /// Its beat in the story.
    pub const fn place(self) -> usize {
        match self {
            Self::Split => 3,
            Self::Merge => 1,
        }
    }
}

impl LessonCard {
    /// The dare at which the reader is, or at which they have left the story.
    pub fn dare(&self) -> Option<Dare> {
        if self.fork.is_some() || self.moving {
            return None;
        }
        [Dare::Split, Dare::Merge]
            .into_iter()
            .find(|dare| self.lesson.name == dare.story() && self.place == self.lesson.place_of(dare.place()))
    }
}

impl Session {
    pub fn dare(&self) -> Option<Dare> {
        self.lesson()?.dare()
    }

    /// What the reader means by an action. In a dare, a fault is a move, from whichever tool it comes.
    pub fn as_move(&self, action: Action) -> Action {
        if self.dare().is_none() || self.has_chosen_node() {
            return action;
        }
        match action {
            Action::Do(
                command @ (Command::Crash { .. }
                | Command::Restart { .. }
                | Command::Partition { .. }
                | Command::Heal
                | Command::CutLink { .. }
                | Command::MendLink { .. }),
            ) => Action::Dare(DareStep::Fault(command)),
            Action::TogglePlay if !self.on_script() => Action::Dare(DareStep::Play),
            other => other,
        }
    }

    pub(super) fn step_dare(&mut self, step: DareStep) {
        let Some(dare) = self.dare() else { return };
        match (dare, step) {
            (_, DareStep::Hint) => {
                if let Some(player) = &mut self.player {
                    player.hints += 1;
                }
            }
            (_, DareStep::Play) if self.playback.is_moving() => self.playback.pause(),
            (Dare::Split, DareStep::Play) => self.watch_split(),
            (Dare::Split, DareStep::Pick(node)) => self.change_side(node),
            (Dare::Split, DareStep::Fault(fault)) => self.disturb_split(fault),
            (Dare::Split, DareStep::SwitchRule) => self.switch_rule(),
            (Dare::Merge, DareStep::Play) => self.play_merge(),
            (Dare::Merge, DareStep::Pick(node)) => self.crash_or_restart(node),
            (Dare::Merge, DareStep::Fault(fault)) => self.disturb_merge(fault),
            (Dare::Merge, DareStep::SwitchRule) => {}
        }
    }
}
