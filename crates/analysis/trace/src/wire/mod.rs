//! Clusters of which only the messages are known: a log of Maelstrom, or what `recraft test` has recorded.
//!
//! A `dialect` turns the messages of a program into those of a trace. The `picture` is what they show about their
//! senders. No verdict rests on the picture: `rules::messages` reads only the messages. `progress` also reads
//! the times, and so it only asks questions.

pub(crate) mod ballots;
mod dialect;
mod exchanges;
mod fields;
mod picture;
mod progress;
mod recorder;
pub(crate) mod timing;

pub(crate) use dialect::Dialect;
pub use dialect::{Envelope, Missing};
pub use exchanges::{Exchange, exchanges};
pub(crate) use picture::Picture;
pub use progress::{Question, Stall, questions};
pub use recorder::Recorder;
