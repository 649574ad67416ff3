//! What the reader is doing. The state is computed from the session and never stored, so it cannot be out of date.

use recraft_lesson::BeatText;

use super::{Session, YouCard};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReaderState {
    /// A run without captions or a task, or a log.
    Free,
    /// The toy of the first screen.
    FirstScreen,
    Caption,
    Question,
    Answer,
    /// The run plays from one beat to the next.
    Playing,
    GuidedMove {
        /// Whether the reader has made some of its presses.
        has_begun: bool,
    },
    Challenge {
        /// Whether the stage shows an attempt or the solution.
        has_begun: bool,
        /// Whether the reader has neither won nor seen the whole solution.
        can_show: bool,
    },
    /// The reader has changed the run of a lesson, and explores their own branch.
    OffScript,
    /// The end of a lesson. A scenario without captions is always there.
    End {
        has_captions: bool,
    },
    Task {
        /// Whether it needs no forms.
        is_by_hand: bool,
        /// Whether the reader can make a move now.
        takes_presses: bool,
        is_solved: bool,
    },
    /// The reader is a node in a free run, and has nothing to decide.
    Waiting,
    /// The reader is a node, and must decide.
    Turn {
        is_level: bool,
    },
    /// The stage shows what follows from the reader's decision. In a level, a right one leads to [`Self::Answer`] instead.
    Decided {
        is_level: bool,
        is_right: bool,
        has_two_answers: bool,
    },
}

/// What leads the reader. The layout depends only on this, so it stays the same from one step to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guide {
    /// There is no card, and the headline says what happens.
    Headline,
    /// The captions of a lesson or a level.
    Script,
    /// The card of a lesson, while the reader controls time.
    OpenLesson,
    TaskByHand,
    TaskWithForms,
    /// The card of a reader who has chosen to be a node.
    Node,
}

impl ReaderState {
    pub const fn guide(self) -> Guide {
        match self {
            Self::Free | Self::FirstScreen => Guide::Headline,
            Self::Caption
            | Self::Question
            | Self::Answer
            | Self::Playing
            | Self::GuidedMove { .. }
            | Self::Challenge { .. }
            | Self::End { has_captions: true }
            | Self::Turn { is_level: true }
            | Self::Decided { is_level: true, .. } => Guide::Script,
            Self::OffScript | Self::End { has_captions: false } => Guide::OpenLesson,
            Self::Task { is_by_hand: true, .. } => Guide::TaskByHand,
            Self::Task { is_by_hand: false, .. } => Guide::TaskWithForms,
            Self::Waiting | Self::Turn { is_level: false } | Self::Decided { is_level: false, .. } => {
                Guide::Node
            }
        }
    }
}

impl Guide {
    pub const fn has_card(self) -> bool {
        !matches!(self, Self::Headline)
    }

    /// Whether the reader needs only the picture and its card, and no panels.
    pub const fn is_story(self) -> bool {
        matches!(self, Self::Script | Self::OpenLesson | Self::TaskByHand)
    }
}

impl Session {
    pub fn reader_state(&self) -> ReaderState {
        if let Some(task) = &self.task {
            return ReaderState::Task {
                is_by_hand: self.is_task_by_hand(),
                takes_presses: self.takes_presses(),
                is_solved: task.verdict.is_solved(),
            };
        }
        let is_level = !self.has_chosen_node();
        match self.you_card() {
            Some(YouCard::Waiting { .. }) => ReaderState::Waiting,
            Some(YouCard::Turn(_)) => ReaderState::Turn { is_level },
            Some(YouCard::Decided { choice, .. }) => ReaderState::Decided {
                is_level,
                is_right: choice.is_right(),
                has_two_answers: choice.turn.answers().len() == 2,
            },
            None => self.state_of_move().unwrap_or_else(|| self.state_in_script()),
        }
    }

    pub fn guide(&self) -> Guide {
        self.reader_state().guide()
    }

    fn state_in_script(&self) -> ReaderState {
        let Some(player) = &self.player else { return ReaderState::Free };
        if !self.on_script() {
            return ReaderState::OffScript;
        }
        let Some(beat) = player.beat() else {
            return ReaderState::End { has_captions: !player.lesson.script.beats.is_empty() };
        };
        if self.playback.is_moving() {
            return ReaderState::Playing;
        }
        match beat.says {
            BeatText::Caption { .. } => ReaderState::Caption,
            BeatText::Question { .. } => ReaderState::Question,
            BeatText::Answer { .. } => ReaderState::Answer,
        }
    }
}
