//! The message API: the requests that an embedding page can send to the lab, and the responses.
//!
//! A message is an object: `{ recraft: 1, id, type, … }`. `recraft` is the version of the API. `id` is a
//! number or a short string, and the response repeats it. `type` names the request, and the other fields
//! depend on it. `assets/recraft-lab.d.ts` describes all messages. The adapter in
//! `src/browser/host.rs` receives and sends them.
//!
//! The lab does not trust any message. The adapter reads only the [fields](FIELDS) that the API knows. It
//! does not shorten strings: a string that is too long arrives as [`Field::TooLong`]. [`read`] then accepts
//! the whole message, or refuses it with a [`Refusal`] that says what is wrong. A refused message does not
//! change anything. [`RateLimit`] limits how many messages are accepted.
//!
//! Times are in simulated milliseconds, and can have a fraction.

use recraft_i18n::t;
use recraft_worker::Flaw;

mod log;
mod rate_limit;
mod read;
mod report;

pub use rate_limit::RateLimit;
pub use read::{HostRequest, Read, What, reachable, read};
pub use report::{clock, happenings, last_seq, state};

/// How far a message can seek beyond the played part of the run.
pub const AHEAD_MS: f64 = 60_000.0;

/// Why a message is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The kind of the problem, for programs.
    pub code: &'static str,
    /// What is wrong and what to do, for people.
    pub text: String,
}

impl Refusal {
    pub fn new(code: &'static str, text: impl Into<String>) -> Self {
        Self { code, text: text.into() }
    }

    /// The run does not allow the request. The text says why.
    pub fn impossible(text: impl Into<String>) -> Self {
        Self::new("impossible", text)
    }

    /// The scenario, or a line of it, is not valid.
    pub fn scenario(flaws: &[Flaw]) -> Self {
        let flaw = |flaw: &Flaw| {
            t!(
                "line {line}, column {column}: {problem}",
                line = flaw.line,
                column = flaw.column,
                problem = flaw.what
            )
        };
        let texts: Vec<String> = flaws.iter().take(3).map(flaw).collect();
        Self::new("scenario", texts.join("\n"))
    }

    pub fn too_many() -> Self {
        Self::new(
            "too-many",
            t!("Too many messages at once. Wait for a response before you send the next one."),
        )
    }
}

/// Which events the lab reports to the embedding page without a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    /// The clock, and important events.
    Milestones,
    /// The clock, and every event.
    All,
}
