//! The picture on the stage in words, for the keyboard and for screen readers.
//!
//! The outline in [`model`] is plain data. A run and the log of another cluster can both fill it, and [`view`] shows it.

pub mod model;
mod of_log;
mod of_run;
pub mod view;
