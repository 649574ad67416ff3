//! The session: a run, the clock that plays it, the selection, and the content of the panels.
//!
//! This crate does not use the browser or the page, so all of it is tested natively. A run is a seed and a
//! list of timed commands. [`input`] decides what a press means. Every action of the user goes through
//! [`Session::act`]. If it changes the run, it becomes a command at the present time.

mod action;
pub mod acts;
pub mod aids;
pub mod branches;
mod commands;
pub mod diagram_lanes;
pub mod draft;
mod event;
pub mod examples;
pub mod extensions;
pub mod feed;
mod hold;
pub mod input;
mod lesson;
pub mod link;
pub mod measure;
mod measured;
pub mod memory;
mod moves;
mod next_value;
mod node_state;
pub mod notes;
pub mod past;
pub mod pins;
mod placement;
mod playback;
pub mod preset;
mod queries;
mod reader_state;
mod record;
pub mod recovery;
mod replays;
mod rulebook;
mod rulebook_page;
mod run;
mod saved;
mod selected;
mod speed;
mod task;
mod time;
mod undo;
mod unfinished;
mod you;

pub use action::{Action, Editor, LessonStep, PinAction, Selection, TaskStep, Travel, YouStep};
pub use event::Event;
pub use hold::Hold;
pub use lesson::{Challenges, Grading, LessonCard, QuestionStatus, key_at_turn, question_counts};
pub use moves::{ChallengeCard, MoveCard, MoveKind, MoveRules, MoveStep, Outcome, Rewind, Tool, buttons_max};
pub use node_state::{Follower, NodeChanges, Part, Variables, time_fact};
pub use past::LookAt;
pub use playback::Playback;
pub use preset::Preset;
pub use reader_state::{Guide, ReaderState};
pub use rulebook_page::{Beside, RulebookPage};
pub use run::Session;
pub use saved::Saved;
pub use selected::{selection_numbers, selection_of};
pub use speed::Speed;
pub use task::{Goal as TaskGoal, Solution, TaskCard, TaskPlayer};
pub use you::{Choice, HarmSearch, WrongAnswer, YouCard};
