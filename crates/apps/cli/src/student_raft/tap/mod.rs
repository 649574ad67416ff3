//! Runs the tests of a course, and listens inside `labrpc`, their simulated network.
//!
//! The calls are judged after the tests have ended, so that this takes no processor from them.

mod advice;
mod gob;
mod output;
mod overlay;
mod records;
mod replay;
mod results;
mod servers;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, io, thread};

use crate::interrupt;

use super::Options;
use super::invocation::Invocation;
use super::process_group::ProcessGroup;
use super::report::Report;
use super::scratch::Scratch;
use output::{Output, pass_on};
use overlay::MissingCode;

/// The tests, after their command has ended.
struct Finished {
    output: Output,
    /// `None` if the user has stopped the tests.
    status: Option<u8>,
}

/// Returns the exit status of the tests if they have failed.
pub(super) fn run(
    options: &Options,
    invocation: &Invocation,
    report: &mut Report<'_>,
) -> Result<Option<u8>, String> {
    let labrpc = labrpc(options)?;
    let root = labrpc.ancestors().nth(2).unwrap_or(&labrpc);
    let here = present_folder()?;
    let go_test = invocation.go_test_arguments();
    if let Some(trouble) = go_test.as_ref().and_then(|arguments| servers::outdated(root, &here, arguments)) {
        report.complain(trouble);
        return Ok(None);
    }
    let scratch = Scratch::new()?;
    let mut tests = with_tap(invocation, &labrpc, scratch.path())?;
    tests.env("RECRAFT_LATE", options.late.to_string());
    let finished = run_tests(&mut tests, root, options.json)?;
    report.say("\n");
    let count = results::judge(scratch.path(), &finished, report)
        .map_err(|error| format!("the calls cannot be read: {error}"))?;
    if let Some(panic) = &finished.output.unnoticed_panic {
        report.complain(format!("a server crashed in a test that passed: {}", panic.describe()));
    }
    if let Some(race) = &finished.output.unnoticed_race {
        report.complain(format!(
            "Go found a data race: {}. The output above has both stacks. Use the variable only under a lock",
            race.describe()
        ));
    }
    // A script can build the servers itself, so this is known only now.
    if go_test.is_none()
        && !invocation.runs_make()
        && let Some(trouble) = servers::outdated(root, &here, &finished.output.packages)
    {
        report.complain(trouble);
    }
    // A pipe or a script can hide the status of Go.
    if let (Some(package), Some(0)) = (&finished.output.unbuilt, finished.status) {
        report.complain(format!("Go could not build the tests of {package}. Its output is above"));
    } else if count == 0 && finished.status == Some(0) {
        report.complain(
            "no Raft server has called another one. Check that a test has run, and that it uses labrpc"
                .into(),
        );
    } else if count == 0 && finished.status.is_some() {
        report.complain(
            "the command failed before a Raft server called another one. Its output is above".into(),
        );
    }
    Ok(finished.status.filter(|status| *status != 0))
}

fn present_folder() -> Result<PathBuf, String> {
    env::current_dir().map_err(|error| format!("the present folder cannot be read: {error}"))
}

/// The file with the simulated network of the course.
pub(super) fn labrpc(options: &Options) -> Result<PathBuf, String> {
    if let Some(file) = &options.labrpc {
        let found = if cfg!(windows) { std::path::absolute(file) } else { file.canonicalize() };
        return found.map_err(|error| format!("{}: {error}", file.display()));
    }
    let here = present_folder()?;
    let folders = || here.ancestors().flat_map(|folder| [folder.to_owned(), folder.join("src")]);
    let usual = folders().map(|folder| folder.join("labrpc").join("labrpc.go")).find(|file| file.is_file());
    if let Some(file) = usual {
        return Ok(file);
    }
    // CMU's copy has this name, but so have many other files.
    let is_network = |file: &PathBuf| fs::read_to_string(file).is_ok_and(|text| text.contains("svcMeth"));
    if let Some(file) = folders().map(|folder| folder.join("rpc").join("rpc.go")).find(is_network) {
        return Ok(file);
    }
    Err("labrpc/labrpc.go was not found here or above. Go to the folder of your lab, or add --labrpc FILE.go"
        .into())
}

/// Go reads its options also from the environment. So the tap is there, too, if `make` or a script calls Go.
fn with_tap(invocation: &Invocation, labrpc: &Path, scratch: &Path) -> Result<Command, String> {
    let source = fs::read(labrpc).map_err(|error| format!("{}: {error}", labrpc.display()))?;
    let copy = overlay::with_tap(&String::from_utf8_lossy(&source)).map_err(|MissingCode(place)| {
        format!(
            "{} has no `{place}`, so its calls cannot be seen. Use the course's own file",
            labrpc.display()
        )
    })?;
    let copied = scratch.join("labrpc.go");
    let overlay = scratch.join("overlay.json");
    let replace = serde_json::json!({ "Replace": { labrpc.to_string_lossy(): copied.to_string_lossy() } });
    fs::write(&copied, copy)
        .and_then(|()| fs::write(&overlay, replace.to_string()))
        .map_err(|error| format!("{}: {error}", scratch.display()))?;
    let flag = format!("-overlay={}", overlay.display());
    let flag = if flag.contains(' ') { format!("\"{flag}\"") } else { flag };
    // With a result from Go's cache, no test would run.
    let flags = format!("-count=1 {} {flag}", invocation.variable("GOFLAGS").unwrap_or_default());
    let mut tests = invocation.command();
    // With PWD, Go can know the file by another path, through a symbolic link.
    tests.env("GOFLAGS", flags).env("RECRAFT_TAP", scratch).env_remove("PWD");
    // If Go is stopped, it does not remove its own temporary folder.
    if invocation.variable("GOTMPDIR").is_none() {
        tests.env("GOTMPDIR", scratch);
    }
    Ok(tests)
}

fn run_tests(tests: &mut Command, root: &Path, is_json: bool) -> Result<Finished, String> {
    let mut group = ProcessGroup::new()?;
    let child = group.start(tests.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()))?;
    let stdout = child.stdout.take().ok_or("the output of the tests cannot be read")?;
    let stderr = child.stderr.take().ok_or("the output of the tests cannot be read")?;
    // `go test` prints everything to the standard output. But a script can start the tests or the servers itself.
    let root_of_errors = root.to_owned();
    let passing_errors = thread::spawn(move || pass_on(stderr, io::stderr(), &root_of_errors));
    let root = root.to_owned();
    let passing = thread::spawn(move || {
        if is_json { pass_on(stdout, io::stderr(), &root) } else { pass_on(stdout, io::stdout(), &root) }
    });
    let status = loop {
        match child.try_wait().map_err(|error| error.to_string())? {
            Some(status) => break Some(status.code().and_then(|code| code.try_into().ok()).unwrap_or(1)),
            None if interrupt::asked() => break None,
            None => thread::sleep(Duration::from_millis(20)),
        }
    };
    // A server that is still running would keep the output open, and the thread would never end.
    drop(group);
    let mut output = passing.join().unwrap_or_default();
    let errors = passing_errors.join().unwrap_or_default();
    output.unnoticed_race = output.unnoticed_race.or(errors.unnoticed_race);
    Ok(Finished { status, output })
}
