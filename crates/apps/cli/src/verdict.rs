//! The result of the program, which becomes its exit status.

use std::process::ExitCode;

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
