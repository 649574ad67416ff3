//! The tests that need other languages: of the hook for MkDocs, of `recraft test` with real programs, and of the examples
//! that write traces. `cargo test` ignores them.

use crate::failure::{Failure, Outcome};
use crate::options::Tests;
use crate::process::{self, cargo_natively, command};
use crate::test::Verdict;
use crate::{project, setup};

pub fn test(options: &Tests) -> Outcome<Verdict> {
    if !cfg!(unix) {
        return Ok(Verdict::Skipped("it needs Linux or macOS".into()));
    }
    let missing = setup::missing_languages();
    if !missing.is_empty() {
        return Ok(Verdict::Skipped(format!("it needs {}", missing.join(" and "))));
    }
    let unformatted =
        process::output(command("gofmt").arg("-l").arg(project::root().join("crates/apps/cli")));
    if unformatted.is_none_or(|files| !files.trim().is_empty()) {
        return Err(
            Failure::new("some files in Go are not formatted").advice("run `gofmt -w crates/apps/cli`")
        );
    }
    process::run(
        command("python3").arg(project::root().join("crates/embed/figure/tests/options/mkdocs_test.py")),
    )?;
    let name = options.name.as_deref().unwrap_or("programs::");
    process::run(cargo_natively("test").args(["--test", "cli", name, "--", "--ignored"]))?;
    Ok(Verdict::Passed)
}

/// Runs the manual's examples that write a trace.
pub fn writers() -> Outcome<Verdict> {
    let mut missing = vec!["python3", "node", "java", "go"];
    missing.retain(|program| project::find_program(program).is_none());
    if !missing.is_empty() {
        return Ok(Verdict::Skipped(format!("it needs {}", missing.join(" and "))));
    }
    process::run(cargo_natively("test").args(["--test", "trace", "--", "writers::", "--ignored"]))?;
    Ok(Verdict::Passed)
}
