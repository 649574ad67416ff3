//! `your move`: a caption at which the reader acts. `docs/scenario.md` describes the lines.
//!
//! Before a command, it is a *guided move*: the reader gives that command, and the script goes on. The beat has all that the
//! page needs for this. Before `allow`, it is a [`Challenge`]. With `go back to step`, the challenge is a *flashback*: it starts from
//! an earlier state.
//!
//! | File | Job |
//! | --- | --- |
//! | `gesture` | which presses give a command |
//! | `challenge` | plays an attempt at a challenge, with the lab's own steps |
//! | `outlook` | looks ahead on a copy of a run: is it won or lost, or when does it rest? |
//! | `words` | the name of each press, and the instruction |
//! | `review` | tells authors what is wrong with their moves |

mod challenge;
mod gesture;
mod outlook;
mod review;
mod words;

use recraft_protocol::edition::Edition;

pub use challenge::{ACTIONS_MAX, AttemptRun, Challenge};
pub use gesture::{cut_around, presses};
pub use outlook::{Ending, Outlook};
pub use review::{Review, review};
pub use words::{Choice, Instruction, instruction, label};

/// The run of the lab's first screen. The page writes its sentences.
#[must_use]
pub fn first_toy() -> Option<Challenge> {
    Challenge::all_of_text(include_str!("first-screen.scenario"), Edition::LATEST).pop()
}

/// A scenario can have so many challenges. The page keeps a copy of the world for each.
pub const CHALLENGES_MAX: usize = 50;
