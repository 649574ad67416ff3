//! The picture of a run as data.
//!
//! This crate makes everything that users see of a run, without a browser. The result is a
//! [`Scene`](scene::Scene), a list of marks with their places and meanings. So you can test the picture, point
//! at it and export it. The browser's canvas is only one of several renderers. The sentences about a run are in
//! `recraft-explain`.
//!
//! # From a run or a log to the screen
//!
//! ```text
//! World ──► Facts ──┐
//!                   ├─► Subject ──► Plan ──► Places ──► Motion ──► Scene ──► Brush: canvas, SVG
//! Trace ────────────┘   what is     what is  where it   where it   what is   how it
//!                       known       drawn    belongs    is now     on the    looks
//!                                   together                       stage
//! ```
//!
//! - The [`subject`] is plain data: what is known about nodes, clusters, clients and messages at one moment. A run fills
//!   it for each frame, from its [`facts`]. The log of another cluster fills it, too, in
//!   `recraft-trace-scene`. No later step knows which of them it draws, so a change of the picture is made once.
//! - [`kin`] gives each cluster its colour, which depends only on its lineage.
//! - [`layout`] computes where everything *belongs*. The same structure always has the same places.
//! - [`motion`] computes where everything *is* now. Only this part has a state, and it uses real time
//!   ([`spring`]). Simulated time moves messages and timers. Real time moves everything else. If
//!   [`Motion::is_settled`](motion::Motion::is_settled) and the world is paused, the next frame is the same,
//!   so you need not draw it.
//! - [`compose`] makes the marks. [`paint`] defines how each mark looks, for every renderer: [`svg`] and the
//!   page's canvas. [`hit`] finds the item under a pointer, and [`camera`] zooms. [`hand`] turns gestures
//!   into commands, and [`cutting`] turns lines into partitions.
//! - A lesson gives each step a [`Cue`](recraft_lesson::Cue). The kinds of marks that it does not show are never made.
//!   [`Light`](scene::Light) says what its caption names, and all else is painted faintly.
//! - [`staging`] turns a step of a lesson into its picture, for the page and for all exports.
//! - [`thumbnail`] draws such a step with so few marks that it can be small.
//! - The presenter view draws the picture with a [`magnification`].
//! - The [`board`] is a second layout: the logs as rows below each other.
//! - A [`thing`] is the look of a key with its value, and a [`face`] is what a cell says about its entry.
//! - A [`proposal`] is a split or a merge that the user is still planning. It is drawn like one in progress.
//! - A name in a caption has the [look](name_look) of its thing, and the sign of a move has one of the [`icons`].
//! - [`spacetime`] draws the past: all messages, and which events could have influenced which others.
//! - [`lanes`] draws a whole run: its steps, a lane for each node, and a pin for each command.
//! - [`palette`] gives each meaning a colour, in OKLCH ([`color`]), for light and dark mode. Tests check the
//!   contrast.
//!
//! # Rules
//!
//! There is no browser, no clock and nothing random: the same subject, view and motion give the same scene.
//! Every mark has a meaning, which is explained in [`recraft_explain::words::legend`].
//!
//! # Examples
//!
//! `posters` writes the first picture of each scenario as an SVG file. `steps` draws each step of each lesson.
//! `frames` draws splits and merges in motion. `pace` measures the time for a frame.
//!
//! # Add a symbol to the stage
//!
//! [`subject`] holds the data, [`compose`] positions the symbol ([`board`] does so for the board), and [`paint`] draws
//! it. Add it to the legend (`crates/lab/explain/src/words/legend.rs`). Pass any label to `compose/labels.rs` with its
//! possible positions and shorter forms, and reserve the symbol's area in `scene/room.rs`.
//!
//! `CHECK=overlaps cargo xtask test native --name library::` lists labels that overlap something at any step, including
//! in translations. Similar checks are in `crates/lab/scene/tests/scene/library.rs`. To see the symbol in pictures of a
//! cluster's log, run `cargo run -p recraft-trace-scene --example logs -- FOLDER LOG`.

pub mod animate;
pub mod board;
pub mod camera;
mod changes;
pub mod color;
pub mod compose;
mod contour;
pub mod cutting;
pub mod face;
pub mod facts;
pub mod first_screen;
pub mod geometry;
pub mod hand;
pub mod hit;
pub mod icons;
pub mod kin;
pub mod lanes;
pub mod layout;
pub mod magnification;
pub mod motion;
pub mod name_look;
pub mod paint;
pub mod palette;
mod placing;
pub mod proposal;
mod sample;
pub mod scene;
mod short_names;
pub mod spacetime;
pub mod spring;
pub mod staging;
pub mod subject;
pub mod svg;
pub mod text;
pub mod thing;
pub mod thumbnail;
pub mod travel;
pub mod view;
