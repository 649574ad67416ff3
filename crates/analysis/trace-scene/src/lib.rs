//! Draws the log of another Raft cluster.
//!
//! `recraft-trace` reads a log, and `recraft-scene` draws plain data without knowing where it comes from. This crate
//! joins them. It fills the same data as a run does, and leaves out all that the log does not prove.
//!
//! - [`logged`] draws a moment of a log on the stage, in rings or on the board.
//! - [`diagram`] draws its events as a space-time diagram.
//! - [`timeline`] draws who was down when, from the logs of real servers.
//!
//! The example `logs` writes pictures of a log at several moments:
//! `cargo run -p recraft-trace-scene --example logs -- FOLDER LOG`.

mod board;
mod spacetime;
mod subject;
pub mod timeline;

use recraft_scene::compose::compose;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::view::{Grip, View};

use subject::LogSource;

pub use spacetime::diagram;
pub use subject::Logged;

/// Draws a moment of a log, with everything where it belongs.
#[must_use]
pub fn logged(moment: &Logged<'_>, view: &View) -> Scene {
    // A log has no captions and no lesson, and no gesture can change it.
    let view = View { captions: false, terms: false, tidy: false, grip: Grip::Free, ..*view };
    let source = LogSource::new(*moment);
    compose(&source.subject(&view), &view, &mut Motion::new(), 0.0)
}
