//! `your move`: a caption at which the reader acts. `docs/moves.md` describes the lines.
//!
//! Before a command, it is a *guided move*: the reader gives that command, and the script goes on. The beat has all that the
//! page needs for this. Before `allow`, it is a [`Challenge`].
//!
//! | File | Job |
//! | --- | --- |
//! | `gesture` | which presses give a command |
//! | `challenge` | plays an attempt at a challenge, with the lab's own steps |
//! | `outlook` | looks ahead on a copy of a run: is it won or lost, or when does it rest? |
//! | `review` | tells authors what is wrong with their moves |

mod challenge;
mod gesture;
mod outlook;
mod review;

pub use challenge::{ACTIONS_MAX, Challenge, Played};
pub use gesture::{cut_around, presses};
pub use outlook::{Ending, Outlook};
pub use review::{Review, review};

/// A scenario can have so many challenges. The page keeps a copy of the world for each.
pub const CHALLENGES_MAX: usize = 50;
