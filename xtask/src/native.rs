//! The checks that Cargo runs without a browser: lints and native tests.

use crate::failure::Outcome;
use crate::ignored::{self, Reason};
use crate::options::Tests;
use crate::process::{self, COMPARISONS, cargo, cargo_natively};
use crate::progress::HINT;
use crate::{long_files, project};

const DENY_WARNINGS: [&str; 4] = ["--all-targets", "--", "--deny", "warnings"];

/// Adds the tests that validate documents against the JSON schemas.
const WITH_SCHEMA_TESTS: [&str; 2] = ["--features", "recraft-cli/schema-tests"];

pub fn clippy() -> Outcome {
    let mut clippy = cargo();
    clippy.args(["clippy", "--workspace", "--exclude", COMPARISONS]);
    process::run(clippy.args(WITH_SCHEMA_TESTS).args(DENY_WARNINGS))
}

/// Runs the tests of xtask, which include the project's rules for sources.
pub fn tidy() -> Outcome {
    long_files::report()?;
    process::run(cargo().args(["test", "--package", "xtask", "--lib"]))
}

/// Runs what a plain `cargo test` runs. A soak run, or a name, also selects the slow and the soak tests.
pub fn tests(options: &Tests) -> Outcome {
    let mut packages = Vec::new();
    if let Some(soak) = options.soak() {
        packages = soak.native_packages()?;
    }
    let mut selection = Vec::from_iter(options.name.clone());
    if options.includes_soak_tests() {
        selection.push("--include-ignored".to_owned());
        selection.extend(ignored::skipping(&[Reason::Needs], ignored::NATIVE)?);
    }
    let outcome = run_tests(&packages, &selection);
    if !packages.is_empty() {
        // The examples in the documentation have no other size, and Cargo refuses `--doc` for a crate without a library.
        return outcome;
    }
    // One failure does not hide the others.
    outcome.and(process::run(cargo_natively("test").args(["--doc", "--no-fail-fast"]).args(&options.name)))
}

/// Runs the tests that are ignored as slow.
pub fn slow_tests(options: &Tests) -> Outcome {
    let mut selection = Vec::from_iter(options.name.clone());
    selection.push("--ignored".to_owned());
    selection.extend(ignored::skipping(&[Reason::Soak, Reason::Needs], ignored::NATIVE)?);
    run_tests(&[], &selection)
}

/// Runs the test programs of these packages, or else of all default members. `selection` has the arguments for each program.
///
/// `cargo test` runs one test program after the other, so processors are idle at the end of each. cargo-nextest runs the tests
/// of all programs from one pool, and reports their times. But it cannot run the examples in the documentation.
fn run_tests(packages: &[String], selection: &[String]) -> Outcome {
    let mut tests = if project::find_program("cargo-nextest").is_some() {
        cargo_natively("nextest run --no-tests=pass")
    } else {
        println!("{HINT}install cargo-nextest to run these tests faster, and to see the slowest ones");
        cargo_natively("test --no-fail-fast")
    };
    for package in packages {
        tests.args(["--package", package]);
    }
    tests.arg("--tests");
    // The selection is too long for a message.
    let place = process::shown(&tests);
    process::run(tests.arg("--").args(selection)).map_err(|failure| failure.at(place))
}

pub fn schemas() -> Outcome {
    let mut test = cargo();
    test.args(["test", "--package", "recraft-cli", "--test", "cli"]);
    process::run(test.args(WITH_SCHEMA_TESTS).arg("schemas::"))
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
