//! Reads logs and messages of other clusters. The logs are in `tests/samples` and `tests/real/logs`.

mod courses;
mod damaged;
mod dropped;
mod exports;
mod formats;
mod grounds;
mod guessed;
mod incidents;
mod journals;
mod leaders;
mod messages;
mod other_formats;
mod outages;
mod present;
mod proof;
mod real;
mod runs;
mod small_logs;
mod story;
mod systems;
mod who_led;
mod writers;
