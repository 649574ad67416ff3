//! The result of the program, which becomes its exit status.

use std::path::Path;
use std::process::ExitCode;

use recraft_protocol::edition::Edition;
use recraft_scenario::{Report, edition_advice};

use crate::link;

/// If there are several verdicts, the greatest counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Verdict {
    Held,
    /// The user stopped the program, and nothing had failed before.
    Interrupted,
    Failed,
    /// The input cannot be read, or the output cannot be written.
    BadInput,
    /// A command of the user has failed with this status.
    OfCommand(u8),
}

impl Verdict {
    /// The verdict on a scenario that a command has played for another purpose. It prints that the scenario fails, if it does.
    pub(crate) fn of_scenario(path: &Path, report: &Report) -> Self {
        if report.passed() {
            return Self::Held;
        }
        eprintln!(
            "recraft: {}: the scenario does not go as it expects. `recraft run` says why",
            link::shown(path)
        );
        advise_edition(path, report.passes_in);
        Self::Failed
    }

    /// The verdict of a command. If the command could not do its work, this prints the reason.
    pub(crate) fn of(result: Result<Self, String>) -> Self {
        result.unwrap_or_else(|why| {
            eprintln!("recraft: {}", crate::files::printable(&why));
            Self::BadInput
        })
    }
}

impl From<Verdict> for ExitCode {
    fn from(verdict: Verdict) -> Self {
        Self::from(match verdict {
            Verdict::Held => 0,
            Verdict::Failed => 1,
            Verdict::BadInput => 2,
            Verdict::OfCommand(status) => status,
            // Shells use this status for programs that Ctrl-C has stopped.
            Verdict::Interrupted => 130,
        })
    }
}

/// Prints the line with which a failing scenario passes, if there is one.
pub(crate) fn advise_edition(path: &Path, passes_in: Option<Edition>) {
    if let Some(edition) = passes_in {
        eprintln!("{}: {}", link::shown(path), edition_advice(edition));
    }
}
