//! `cargo xtask test workflows`: the lint that GitHub runs on the workflows before it publishes.

use crate::failure::Outcome;
use crate::process::{command, run};
use crate::setup::workflow_checks::{ACTIONLINT, SHELLCHECK};
use crate::test::Verdict;

pub fn check() -> Outcome<Verdict> {
    // Without ShellCheck, actionlint would leave out the scripts and still succeed.
    let (Some(actionlint), Some(shellcheck)) = (ACTIONLINT.find(), SHELLCHECK.find()) else {
        return Ok(Verdict::Skipped(format!(
            "it needs actionlint {} and ShellCheck {} or later, or micromamba to install them",
            ACTIONLINT.version, SHELLCHECK.version
        )));
    };
    run(command(actionlint).arg("-shellcheck").arg(shellcheck))?;
    Ok(Verdict::Passed)
}
