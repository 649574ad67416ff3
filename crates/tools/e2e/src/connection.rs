//! A connection to a browser: WebDriver BiDi, or the classic WebDriver.
//!
//! `thirtyfour` would need tokio, and a driver for Firefox. This connection does what the tests need, and nothing more.

use serde_json::Value;
use xtask::failure::Outcome;

use crate::bidi::Socket;
use crate::classic::Classic;
use crate::console::Report;

pub(crate) enum Connection {
    BiDi(Socket),
    Classic(Classic),
}

impl Connection {
    /// Carries out a command of WebDriver BiDi.
    pub(crate) fn command(&self, method: &str, parameters: &Value) -> Outcome<Value> {
        match self {
            Self::BiDi(socket) => socket.command(method, parameters),
            Self::Classic(classic) => classic.command(method, parameters),
        }
    }

    /// Whether the browser has stopped answering.
    pub(crate) fn hangs(&self) -> bool {
        match self {
            Self::BiDi(_) => false,
            Self::Classic(classic) => classic.hangs(),
        }
    }

    /// All reports since the last [`Self::forget`].
    pub(crate) fn reports(&self) -> Outcome<Vec<Report>> {
        match self {
            Self::BiDi(socket) => socket.reports(),
            Self::Classic(classic) => classic.reports(),
        }
    }

    /// The controls that have been used since the last [`Self::forget`]. The classic WebDriver does not report
    /// them.
    pub(crate) fn used_controls(&self) -> Vec<String> {
        match self {
            Self::BiDi(socket) => socket.used_controls(),
            Self::Classic(_) => Vec::new(),
        }
    }

    pub(crate) fn forget_reports(&self) {
        match self {
            Self::BiDi(socket) => socket.forget_reports(),
            Self::Classic(classic) => classic.forget_reports(),
        }
    }

    pub(crate) fn forget(&self) {
        match self {
            Self::BiDi(socket) => socket.forget(),
            Self::Classic(classic) => classic.forget_reports(),
        }
    }
}
