//! The parts of `gloo` that Yew uses. `Cargo.toml` says why.

pub use gloo_console as console;
pub use gloo_timers as timers;
pub use gloo_utils as utils;
