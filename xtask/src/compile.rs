//! Compiles the programs of the page to WebAssembly.

use std::path::PathBuf;
use std::process::Command;

use crate::failure::Outcome;
use crate::page::Form;
use crate::process::{cargo, run_aside};
use crate::project;

const TARGET: &str = "wasm32-unknown-unknown";
/// The package of the page. Its main program has the same name.
pub const PACKAGE: &str = "recraft-lab";

/// The checks of a debug build would make the quick page slow and large. A profile could switch them off, too. But each
/// profile has its own folder, and would compile the libraries for macros again.
const QUICK_FLAGS: [&str; 3] = ["-Cdebug-assertions=off", "-Coverflow-checks=off", "-Ccodegen-units=16"];

/// The crate that is optimised for the tests, but not for the quick page. The frames of the Sandbox do not depend on it.
const UNOPTIMISED: &str = "recraft-log-solver";

/// Compiles these programs for the release page. Like Trunk, it names no package, so both get the same features of libraries.
pub fn release(programs: &[&str]) -> Outcome {
    run_aside(cargo_build(programs).arg("--release"))
}

/// Compiles the main program of the quick page, without the libraries that only a worker needs.
pub fn quick_main() -> Outcome {
    run_aside(quick_build(&[PACKAGE]).arg("--no-default-features"))
}

pub fn quick_workers(workers: &[&str]) -> Outcome {
    run_aside(&mut quick_build(workers))
}

/// The file that Cargo writes for a program.
pub fn output(form: Form, program: &str) -> PathBuf {
    let profile = match form {
        Form::Release => "release",
        Form::Quick => "debug",
    };
    project::build_folder().join(TARGET).join(profile).join(program).with_extension("wasm")
}

fn quick_build(programs: &[&str]) -> Command {
    let mut build = cargo_build(programs);
    build.args(["--package", PACKAGE]);
    build.arg("--config").arg(format!("target.{TARGET}.rustflags = {QUICK_FLAGS:?}"));
    build.arg("--config").arg(format!("profile.dev.package.{UNOPTIMISED}.opt-level = 0"));
    build
}

fn cargo_build(programs: &[&str]) -> Command {
    let mut build = cargo();
    build.args(["build", "--target", TARGET]);
    for program in programs {
        build.args(["--bin", program]);
    }
    build
}
