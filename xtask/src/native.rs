//! The checks that Cargo runs without a browser: lints and native tests.

use crate::failure::Outcome;
use crate::process::{self, COMPARISONS, cargo, cargo_natively, cargo_without_comparisons};
use crate::{long_files, project};

const DENY_WARNINGS: [&str; 4] = ["--all-targets", "--", "--deny", "warnings"];

/// The tests of the part `tidy`. The other native tests leave them out.
const TIDY: &str = "tests::tidy::";

pub fn clippy() -> Outcome {
    process::run(cargo_without_comparisons("clippy").args(DENY_WARNINGS))
}

pub fn tidy() -> Outcome {
    long_files::report()?;
    process::run(cargo().args(["test", "--package", "xtask", "--lib", TIDY]))
}

/// Runs the tests with this text in their name, or all of them.
///
/// `cargo test` runs one test program after the other, so processors are idle at the end of each. cargo-nextest runs the tests
/// of all programs from one pool. But it cannot run the examples in the documentation.
pub fn tests(name: Option<&str>) -> Outcome {
    let mut tests = if project::find_program("cargo-nextest").is_some() {
        let mut nextest = cargo_natively("nextest run");
        nextest.arg("--no-tests=pass");
        nextest
    } else {
        let mut test = cargo_natively("test");
        test.arg("--no-fail-fast");
        test
    };
    let outcome = process::run(tests.args(["--tests", "--", "--skip", TIDY]).args(name));
    // One failure does not hide the others.
    outcome.and(process::run(cargo_natively("test").args(["--doc", "--no-fail-fast"]).args(name)))
}

/// Lints and tests the one package that needs the libraries of other implementations.
pub fn comparisons() -> Outcome {
    let lints = process::run(cargo().args(["clippy", "--package", COMPARISONS]).args(DENY_WARNINGS));
    lints.and(process::run(cargo().args(["test", "--package", COMPARISONS, "--no-fail-fast"])))
}

/// Packs the protocol as a library for other projects, and compiles its example from nothing.
pub fn protocol_crate() -> Outcome {
    process::run(cargo().args([
        "test",
        "--package",
        "xtask",
        "--lib",
        "tests::protocol_crate::",
        "--",
        "--ignored",
    ]))
}
