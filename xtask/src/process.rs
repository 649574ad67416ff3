//! Runs other programs.

use std::io::{self, BufRead as _, BufReader, Read};
use std::panic::resume_unwind;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::thread::{self, JoinHandle};

use crate::failure::{Failure, OrFail, Outcome};
use crate::project;

/// A command that runs in the project's folder and finds the installed tools, on every system.
pub fn command(program: impl AsRef<Path>) -> Command {
    let program = program.as_ref();
    let mut command = Command::new(project::find_program(program).as_deref().unwrap_or(program));
    command.current_dir(project::root()).env("PATH", project::path_with_tools());
    command
}

/// Cargo in the project's folder: the one that has started this program, or else the one on the PATH.
pub fn cargo() -> Command {
    command(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()).as_os_str())
}

/// The package that compares the project with other implementations. Only it needs their libraries.
pub const COMPARISONS: &str = "recraft-bench";
/// The package of the browser tests.
pub const BROWSER_TESTS: &str = "recraft-e2e";

/// Cargo for the default members of the workspace, as in a plain `cargo test`. They need no browser.
pub fn cargo_natively(verb: &str) -> Command {
    let mut cargo = cargo();
    cargo.args(verb.split(' '));
    cargo
}

/// The command as a user would type it.
pub fn shown(command: &Command) -> String {
    let program = Path::new(command.get_program()).file_name().unwrap_or_default().to_string_lossy();
    let arguments = command.get_args().map(|argument| argument.to_string_lossy());
    std::iter::once(program).chain(arguments).collect::<Vec<_>>().join(" ")
}

/// Runs a command, and waits for its end. Its output goes to the output of this program.
pub fn run(command: &mut Command) -> Outcome {
    let status = command.status().map_err(|error| {
        Failure::new(format!("cannot be started: {error}"))
            .at(shown(command))
            .advice("install the program, or put its folder on the PATH")
    })?;
    succeeded(status, shown(command))
}

/// Runs a command, and waits for its end. Its whole output goes to standard error, so that standard output
/// contains only results.
pub fn run_aside(command: &mut Command) -> Outcome {
    run(command.stdout(io::stderr()))
}

/// Runs a command, and waits for its end. Its output is shown only if it fails.
pub fn run_quietly(command: &mut Command) -> Outcome {
    let output = command.output().or_fail("a program cannot be started")?;
    if !output.status.success() {
        eprintln!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    }
    succeeded(output.status, shown(command))
}

/// A command that runs in parallel to others.
pub struct Aside {
    place: String,
    status: JoinHandle<io::Result<ExitStatus>>,
}

impl Aside {
    /// Each line of its standard output gets `[label]` in front of it.
    pub fn start(mut command: Command, label: &'static str) -> Self {
        command.stdin(Stdio::null()).stdout(Stdio::piped());
        let place = shown(&command);
        let status = thread::spawn(move || {
            let mut child = command.spawn()?;
            for line in child.stdout.take().into_iter().flat_map(lines_of) {
                println!("[{label}] {line}");
            }
            child.wait()
        });
        Self { place, status }
    }

    pub fn wait(self) -> Outcome {
        let status = self.status.join().unwrap_or_else(|panic| resume_unwind(panic));
        succeeded(status.or_fail("a program cannot be started")?, self.place)
    }
}

/// The lines of an output, as soon as they are complete. A test may print bytes that are no text.
pub fn lines_of(output: impl Read) -> impl Iterator<Item = String> {
    let lines = BufReader::new(output).split(b'\n').map_while(Result::ok);
    lines.map(|bytes| String::from_utf8_lossy(&bytes).trim_end().to_owned())
}

/// Fails if a program has failed. `place` is the command.
fn succeeded(status: ExitStatus, place: String) -> Outcome {
    if status.success() {
        return Ok(());
    }
    Err(Failure::new(format!("failed ({status})")).at(place).advice("see what it printed above"))
}

/// The standard output of a command, if it succeeds. Its error output is ignored.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// The version that a program reports: the first word of its output that starts with a digit, or with `v` and a digit.
pub fn version_of(program: &Path) -> Option<String> {
    version_in(&output(command(program).arg("--version"))?)
}

fn version_in(text: &str) -> Option<String> {
    let mut words = text.split_whitespace().map(|word| word.strip_prefix('v').unwrap_or(word));
    let word = words.find(|word| word.starts_with(|first: char| first.is_ascii_digit()))?;
    Some(word.trim_end_matches([',', ')', 'e', 's', 'r']).to_owned())
}

/// The numbers of a version. They can be compared: `1.10.2` is more than `1.9`.
pub fn version_numbers(version: &str) -> Vec<u32> {
    version.split(['.', '-', '+']).map_while(|part| part.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::{version_in, version_numbers};

    #[test]
    fn versions_are_read_from_the_output_of_programs() {
        assert_eq!(version_in("trunk 0.21.14\n").as_deref(), Some("0.21.14"));
        assert_eq!(version_in("wasm-opt version 132 (version_132)").as_deref(), Some("132"));
        assert_eq!(version_in("Mozilla Firefox 153.7.0esr").as_deref(), Some("153.7.0"));
        assert_eq!(version_in("mdbook v0.5.4").as_deref(), Some("0.5.4"));
        assert_eq!(version_in("no number"), None);
    }

    #[test]
    fn versions_compare_by_their_numbers() {
        assert!(version_numbers("1.10.2") > version_numbers("1.9"));
        assert!(version_numbers("0.37.1") >= version_numbers("0.36"));
    }
}
