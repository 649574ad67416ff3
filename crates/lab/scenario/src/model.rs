//! A scenario after it has been read.
//!
//! A [`Scenario`] is a setup and [`Step`]s. A step lets time pass, gives an [`Order`], checks a [`Condition`], or shows a
//! [`Caption`] or a [`Question`]. All of these name nodes as [`Who`], which becomes a node only when the step is played.

mod conditions;
mod facts;
mod nodes;
mod orders;
mod scenario;
mod steps;
mod telling;

pub use conditions::{Condition, End};
pub use facts::{Amount, ClientFact, ClusterFact, EntryContent, EntryOf, NodeFact, Pattern};
pub use nodes::{Group, Names, NodeName, Pick, Pool, Who};
pub(crate) use nodes::{IT, RIGHT, WRONG};
pub use orders::{Handling, Link, Order, Place, Which};
pub use scenario::{EditionSource, OBSERVED_MAX, Observed, Present, RealProgram, Scenario};
pub use steps::{Instruction, Quantity, Step};
pub use telling::{Caption, ChallengeLines, Choice, FlashbackLines, Move, Question, Shown};
