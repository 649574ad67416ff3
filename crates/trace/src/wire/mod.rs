//! Clusters of which only the messages are known: a log of Maelstrom, or what `recraft test` has recorded.
//!
//! A `dialect` turns the messages of a program into those of a trace. The `picture` is what they show about their
//! senders. No verdict rests on the picture: `rules::messages` reads only the messages.

mod dialect;
mod exchanges;
mod fields;
mod picture;
mod recorder;

pub(crate) use dialect::Dialect;
pub use dialect::Envelope;
pub use exchanges::{Exchange, exchanges};
pub(crate) use picture::Picture;
pub use recorder::Recorder;
