//! The error of this crate.

use std::fmt;

/// A translation or a scenario that cannot be used.
#[derive(Clone, Debug)]
pub struct Error {
    pub what: String,
    /// A file, a line of a file, or a message.
    pub location: String,
}

impl Error {
    pub(crate) fn new(what: impl Into<String>, location: impl Into<String>) -> Self {
        Self { what: what.into(), location: location.into() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.location, self.what)
    }
}

impl std::error::Error for Error {}
