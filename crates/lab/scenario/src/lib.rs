//! The scenario language. It describes runs in plain sentences, as you would explain them at the blackboard.
//!
//! ```text
//! recraft scenario 1
//! title "The leader crashes"
//! nodes 3
//!
//! until c1 has a leader
//! let first be the leader of c1
//! crash first
//! ask "Which node becomes leader next?" answer "the node whose election timer runs out first"
//! until c1 has a leader
//! expect not first leads
//! ```
//!
//! A scenario describes the setup and timed commands, shows captions, asks questions, and says what it
//! expects. So every scenario is a lesson, an example and a test. `docs/scenario.md` describes the language.
//!
//! - [`parse`] reads a scenario, or returns all errors ([`ScenarioError`]) with line, column, what was found
//!   and what was expected.
//! - [`play`] plays a scenario, and reports whether its expectations were met. [`Player`](player::Player)
//!   does the same step by step. The result is a [`Run`](recraft_sim::run::Run), a setup and timed commands.
//!   You can replay it without the scenario.
//! - [`play_in_its_edition`] also finds the earlier edition of the protocol for which a scenario was written.
//! - [`write()`] turns any run into a scenario that gives the same run.
//! - A scenario can end with a [`task`]: a goal and limits. Its [`Judge`](task::Judge) says whether a run solves it.
//! - At a caption that begins with `your move`, the reader acts: see [`moves`].
//! - A scenario that measures something is an experiment. The language has its lines, and the crate `recraft-experiment`
//!   plays its cases with many seeds.
//! - [`source`] keeps a text as it is written, for programs that show or change it.
//! - In a level, the reader is a node: `you are n3`. [`harm`] looks for what a wrong answer can lead to.
//! - [`start`] says why a start state cannot exist.
//! - [`rulebook`] derives the runs of a line of the rulebook from its one file.
//! - [`complete`] suggests the next word while you write a scenario.
//!
//! # How it is made
//!
//! People write scenarios in many programs, which change quotation marks, blanks and capitals. `typed` gives
//! these lines their plain form. Small rules (`grammar`) read each line. They use
//! [winnow](https://docs.rs/winnow) (`lex`). Each part that does not fit is noted with its place. If no rule
//! fits, the notes that are furthest to the right become the error. A role such as `the leader of c1` becomes
//! a node only when the step is played.
//!
//! [`library`] has the scenarios of the lab, with the lessons and tasks of the course. This crate never reads files or
//! the clock.

pub mod chapters;
mod check;
mod complete;
mod data;
mod doubtful;
mod edition;
mod error;
mod expected;
mod grammar;
mod hint;
pub mod lesson;
mod lex;
pub mod library;
mod like_etcd;
pub mod model;
pub mod moves;
mod plausible;
pub mod player;
pub mod practice;
pub mod rulebook;
pub mod source;
pub mod start;
pub mod task;
pub mod typed;
mod warning;
mod words;
pub mod write;

pub use check::holds;
pub use complete::{Completion, complete};
pub use data::StartData;
pub use edition::{
    edition_advice, edition_note, parse_as_of, play_in_its_edition, play_in_its_edition_until, with_edition,
};
pub use error::{Problem, ScenarioError, most_similar};
pub use expected::{Expected, TokenKind};
pub use grammar::names::{kebab, kinds_of_messages};
pub use grammar::{TEXT_MAX, VERSION, parse, variants, whole_line};
pub use lex::{time_of, unquoted};
pub use like_etcd::LikeEtcd;
pub use player::{Report, harm, play};
pub use typed::decode;
pub use warning::Warning;
pub use words::setup_error;
pub use write::{command_lines, ranges as ranges_text, time as time_text, write};
