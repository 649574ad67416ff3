//! The picture on the stage in words, for the keyboard and for screen readers.
//!
//! The [outline](recraft_explain::outline) is plain data. A run and the log of another cluster can both fill it, and [`view`] shows it.

mod of_log;
mod of_session;
pub mod view;

pub use of_log::of_log;
pub use of_session::of_session;
