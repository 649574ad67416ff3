//! The error type of all commands: what went wrong, where, and what to do.

use std::fmt;
use std::process::ExitCode;

pub type Outcome<T = ()> = Result<T, Failure>;

#[derive(Clone, Debug)]
pub struct Failure {
    what: String,
    place: Option<String>,
    advice: Option<String>,
}

impl Failure {
    pub fn new(what: impl Into<String>) -> Self {
        Self { what: what.into(), place: None, advice: None }
    }

    /// Adds where it went wrong: a file, an address or a command.
    #[must_use]
    pub fn at(mut self, place: impl fmt::Display) -> Self {
        self.place = Some(place.to_string());
        self
    }

    /// Adds what the user can do.
    #[must_use]
    pub fn advice(mut self, advice: impl Into<String>) -> Self {
        self.advice = Some(advice.into());
        self
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.what)?;
        if let Some(place) = &self.place {
            write!(out, "\n  where:      {place}")?;
        }
        if let Some(advice) = &self.advice {
            write!(out, "\n  what to do: {advice}")?;
        }
        Ok(())
    }
}

impl std::error::Error for Failure {}

impl From<recraft_translations::Error> for Failure {
    fn from(error: recraft_translations::Error) -> Self {
        Self::new(error.what).at(error.location).advice("see locales/README.md")
    }
}

/// Converts an outcome to an exit code. Prints a failure first.
pub fn exit_code(outcome: Outcome) -> ExitCode {
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("error: {failure}");
            ExitCode::FAILURE
        }
    }
}

/// Converts other errors to a [`Failure`].
pub trait OrFail<T> {
    /// `what` says what failed. The text of the error follows after a colon.
    fn or_fail(self, what: &str) -> Outcome<T>;
}

impl<T, E: fmt::Display> OrFail<T> for Result<T, E> {
    fn or_fail(self, what: &str) -> Outcome<T> {
        self.map_err(|error| Failure::new(format!("{what}: {error}")))
    }
}
