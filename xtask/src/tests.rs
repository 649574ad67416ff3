//! Tests of the project as a whole.
//!
//! They are not in a folder `tests`. For such tests, Cargo builds this program again, and Windows cannot replace a program
//! that runs.

mod commands;
mod editions;
mod groups;
mod paths;
mod protocol_crate;
mod tidy;
mod workspace;
