//! Logs from slides: how they are read, and the scenarios that start from them or lead to them.

mod histories;
mod pasted;
mod slides;
