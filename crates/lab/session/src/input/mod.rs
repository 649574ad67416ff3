//! Decides what a press means. Buttons, keys, a clicker and an embedding page all take this way:
//!
//! 1. The press becomes an [`Intent`] with its [`Source`].
//! 2. [`resolve`] turns it into an [`Effect`]. This function is pure: all that it knows is in the [`InputContext`].
//! 3. The page's `src/app/input.rs` fills the context, and carries out the effect.
//!
//! | File | Job |
//! | --- | --- |
//! | `keys` | the intent of each key |
//! | `context` | the reader's state, and what else the meaning of a press depends on |
//! | `resolve` | what comes before the stage: a press that is too early, a dialog, a lecture |
//! | `table` | one function for each intent, with one arm for each state |
//! | `lecture` | whether a press stays in the item of a lecture, or leads to the next one |
//!
//! `src/app/tests/input_table` lists what each input does on the whole page.
//!
//! # Change the meaning of a key or the main button
//!
//! If you add a `ReaderState`, the compiler makes you handle every intent. Add a case to `src/app/tests/input_table`,
//! run `RECORD=1 cargo xtask test native --name input_table` and review the diff. Then run
//! `cargo xtask test soak lab --name points:: --times 25` to look for input that accidentally lowers the reader's
//! score.
//!
//! # Terms
//!
//! | Term | Meaning |
//! | --- | --- |
//! | reader state | what the reader is doing, such as answering a question (computed, never stored) |
//! | intent | what a press requests, such as going forward |
//! | source | where an intent comes from: a button, key, clicker or embedding page |
//! | effect | what an intent means in the current state |
//! | action | a request to the session: a command, or a change of time or selection |

mod context;
mod keys;
mod lecture;
mod resolve;
mod table;

use recraft_sim::command::Command;

use crate::{Action, LessonStep, MoveStep, Travel};

pub use context::{Cover, Destination, InputContext, LectureContext, Overflow, SlideStep, StepRange};
pub use keys::{KeyMeaning, meaning_of_key};
pub use resolve::{REACTION_MS, resolve};
pub use table::main_button;

/// What a press asks for. Its effect depends on the state of the reader.
#[derive(Clone, Debug, PartialEq)]
pub enum Intent {
    /// Do what the main button of the card does.
    Forward,
    /// The same where captions lead the reader. Elsewhere, go to the next named step of the run.
    NextStep,
    Back,
    /// Start time, or pause it if it is running.
    Play,
    /// Go to the next event.
    Step,
    Seek(Travel),
    /// Choose the answer with this index.
    Choose(usize),
    /// Go on without a choice, after the page has said that the question counts.
    Skip,
    Move(MoveStep),
    Do(Command),
    /// Make the screen black, or show it again.
    Blank,
    /// Press the focused button of the presenter's bar.
    PressInBar,
    /// An action that means the same in each state.
    Plain(Action),
}

impl From<Action> for Intent {
    fn from(action: Action) -> Self {
        match action {
            Action::Lesson(LessonStep::Next) => Self::Forward,
            Action::Lesson(LessonStep::Back) => Self::Back,
            Action::Lesson(LessonStep::Choose(index)) => Self::Choose(index),
            Action::TogglePlay => Self::Play,
            Action::NextEvent => Self::Step,
            Action::Travel(travel) => Self::Seek(travel),
            Action::Move(step) => Self::Move(step),
            Action::Do(command) => Self::Do(command),
            other => Self::Plain(other),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// A button, or a gesture on the stage.
    Button,
    Key,
    /// Page Down and Page Up. In a lecture, also the arrow keys and the buttons of its bar.
    Clicker,
    /// A request of the embedding page. Its commands are no moves, and it never leaves its figure.
    Host,
    /// An embedding page that goes to a position. Unlike other requests, it shows the solution of each challenge.
    Deck,
}

impl Source {
    pub const fn is_program(self) -> bool {
        matches!(self, Self::Host | Self::Deck)
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    Ignore,
    /// Say that the question counts, and wait for a choice.
    AskForChoice,
    Act(Action),
    /// Go on with the scenario that has this name.
    TakeSideRoad(String),
    GoTo(Destination),
    /// Make the screen black, or show it again.
    Blank(bool),
    /// Close the dialog or the editor of logs.
    Uncover,
    ShowSlide(SlideStep),
    /// Show or hide why the logs cannot exist.
    ExplainLogs(bool),
    /// Close the logs that cannot exist.
    CloseLogs,
    /// Play the run of a lecture's item. If it cannot play, open the next item.
    PlayItem,
    /// Show more of a text that does not fit on its slide.
    ScrollSheet {
        down: bool,
    },
    NextItem,
    PreviousItem,
    /// Move the keyboard focus along the bar of the presenter view.
    FocusInBar {
        onward: bool,
    },
    PressInBar,
    /// Bring back the earlier run that was deleted last.
    RestoreRun,
}

impl Effect {
    /// Whether it leads on or back in a story.
    pub const fn leaves_caption(&self) -> bool {
        match self {
            Self::Act(Action::Lesson(step)) => {
                matches!(step, LessonStep::Next | LessonStep::Back | LessonStep::Skip)
            }
            Self::Act(Action::TogglePlay | Action::Move(MoveStep::ShowMe)) | Self::TakeSideRoad(_) => true,
            _ => false,
        }
    }
}
