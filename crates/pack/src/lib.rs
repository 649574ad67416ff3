//! `cargo xtask size`, `cargo xtask bundle` and `cargo xtask package`.
//!
//! They are not a part of `xtask`, so that `cargo xtask serve` does not compile the libraries that only they need.

pub mod bundle;
pub mod package;
pub mod size;
