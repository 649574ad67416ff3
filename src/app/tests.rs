//! Tests the session together with what the features show of it.

mod actions;
mod endings;
mod lessons;
mod outline;
mod own_run;
mod tasks;
mod time_travel;
