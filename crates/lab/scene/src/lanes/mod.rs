//! A whole run in one picture: a row of steps, a lane for each node and client, and a pin for each command.
//!
//! ```text
//! Tracks, pins ──┐
//!                ├─► Rows ──────► Picture ──► Brush: canvas, SVG
//! a log ─────────┘   what is      what is
//!                    when         where
//! ```
//!
//! `of_run` fills the [`Row`]s, which are plain data. The [`Axis`] gives each step and pin room, and compresses quiet time.
//! The [`Picture`] places the rows, and finds the item under a pointer. Two runs are compared by putting the rows of both into
//! one picture.

mod axis;
mod of_run;
mod paint;
mod picture;
mod row;

pub use axis::{Axis, Window};
pub use of_run::{Detail, NODES_MAX, NamedPin, Source};
pub use paint::{paint, svg};
pub use picture::{Drag, Picture, Space};
pub use row::{Bar, Fill, Lane, PinKey, PinMark, PinState, Row, Shade, Sign};

/// The size of the letters, in pixels.
const LETTERS: f32 = 12.0;
const SMALL_LETTERS: f32 = 11.0;
