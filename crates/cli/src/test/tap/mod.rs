//! Runs the tests of a course, and listens inside `labrpc`, their simulated network.
//!
//! The calls are judged after the tests have ended, so that this takes no processor from them.

mod gob;
mod overlay;
mod records;
mod replay;

use std::collections::BTreeSet;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use crate::files::private_folder;
use crate::interrupt;

use super::Options;
use super::family::{Family, command};
use super::report::{Ending, Report, Run, progress};
use records::{Network, Records};

/// A folder that is removed at the end.
struct Scratch(PathBuf);

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// What the output of `go test` says.
#[derive(Default)]
struct Output {
    failed: BTreeSet<String>,
    has_panicked: bool,
    /// A test that ends its program has only the line for the whole package.
    has_package_failed: bool,
    /// `None` if the user has stopped the tests.
    status: Option<u8>,
}

/// Returns the exit status of the tests if they have failed.
pub(super) fn run(options: &Options, report: &mut Report<'_>) -> Result<Option<u8>, String> {
    let scratch = Scratch(private_folder()?);
    let mut tests = command(&options.command);
    add_tap(&mut tests, &labrpc(options)?, &scratch.0)?;
    tests.env("RECRAFT_LATE", options.late.to_string());
    let output = run_tests(&mut tests, options.json)?;
    report.say("\n");
    let count =
        judge(&scratch.0, &output, report).map_err(|error| format!("the calls cannot be read: {error}"))?;
    if count == 0 && output.status == Some(0) {
        report.complain(
            "no Raft server has called another one. Check that a test has run, and that it uses labrpc"
                .into(),
        );
    } else if count == 0 && output.status.is_some() {
        report.complain(
            "the command failed before a Raft server called another one. Its output is above".into(),
        );
    }
    Ok(output.status.filter(|status| *status != 0))
}

fn labrpc(options: &Options) -> Result<PathBuf, String> {
    let here = env::current_dir().map_err(|error| format!("the present folder cannot be read: {error}"))?;
    if let Some(file) = &options.labrpc {
        let found = if cfg!(windows) { std::path::absolute(file) } else { file.canonicalize() };
        return found.map_err(|error| format!("{}: {error}", file.display()));
    }
    let places =
        |folder: &Path| [folder.to_owned(), folder.join("src")].map(|it| it.join("labrpc").join("labrpc.go"));
    here.ancestors().flat_map(places).find(|file| file.is_file()).ok_or_else(|| {
        "labrpc/labrpc.go was not found here or above. Go to the folder of your lab, or add --labrpc FILE.go".into()
    })
}

/// Go reads its options also from the environment. So the tap is there, too, if `make` or a script calls Go.
fn add_tap(tests: &mut Command, labrpc: &Path, scratch: &Path) -> Result<(), String> {
    let source = fs::read(labrpc).map_err(|error| format!("{}: {error}", labrpc.display()))?;
    let copy = overlay::with_tap(&String::from_utf8_lossy(&source)).map_err(|place| {
        format!(
            "{} has no `{place}`, so its calls cannot be seen. Use the course's own file",
            labrpc.display()
        )
    })?;
    let (copied, overlay) = (scratch.join("labrpc.go"), scratch.join("overlay.json"));
    let replace = serde_json::json!({ "Replace": { labrpc.to_string_lossy(): copied.to_string_lossy() } });
    fs::write(&copied, copy)
        .and_then(|()| fs::write(&overlay, replace.to_string()))
        .map_err(|error| format!("{}: {error}", scratch.display()))?;
    let flag = format!("-overlay={}", overlay.display());
    let flag = if flag.contains(' ') { format!("\"{flag}\"") } else { flag };
    // With a result from Go's cache, no test would run.
    let flags = format!("-count=1 {} {flag}", env::var("GOFLAGS").unwrap_or_default());
    // With PWD, Go can know the file by another path, through a symbolic link.
    tests.env("GOFLAGS", flags).env("RECRAFT_TAP", scratch).env_remove("PWD");
    Ok(())
}

fn run_tests(tests: &mut Command, is_json: bool) -> Result<Output, String> {
    let mut family = Family::new()?;
    let child = family.start(tests.stdin(Stdio::null()).stdout(Stdio::piped()))?;
    let stdout = child.stdout.take().ok_or("the output of the tests cannot be read")?;
    let passing =
        thread::spawn(
            move || if is_json { pass_on(stdout, io::stderr()) } else { pass_on(stdout, io::stdout()) },
        );
    let status = loop {
        match child.try_wait().map_err(|error| error.to_string())? {
            Some(status) => break Some(status.code().and_then(|code| code.try_into().ok()).unwrap_or(1)),
            None if interrupt::asked() => break None,
            None => thread::sleep(Duration::from_millis(20)),
        }
    };
    drop(family);
    Ok(Output { status, ..passing.join().unwrap_or_default() })
}

/// Copies the output as it comes, also half a line.
fn pass_on(mut from: impl Read, mut to: impl Write) -> Output {
    const LINE_MAX: usize = 300;
    let (mut output, mut line, mut buffer) = (Output::default(), Vec::new(), [0; 1 << 14]);
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        let _ = to.write_all(&buffer[..length]).and_then(|()| to.flush());
        for &byte in &buffer[..length] {
            if byte == b'\n' {
                let text = String::from_utf8_lossy(&line);
                let name = text.split_once("--- FAIL: ").and_then(|(_, rest)| rest.split([' ', '/']).next());
                output.failed.extend(name.map(str::to_owned));
                output.has_panicked |= text.starts_with("panic: ") || text.starts_with("fatal error: ");
                output.has_package_failed |= text.starts_with("FAIL\t");
                line.clear();
            } else if line.len() < LINE_MAX {
                line.push(byte);
            }
        }
    }
    output
}

/// Returns how many groups of servers have made calls.
fn judge(scratch: &Path, output: &Output, report: &mut Report<'_>) -> io::Result<usize> {
    let mut files: Vec<PathBuf> =
        fs::read_dir(scratch)?.filter_map(|entry| Some(entry.ok()?.path())).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "tap"));
    files.sort();
    let mut count = 0;
    for file in &files {
        progress("Reading the calls");
        let mut records = Records::open(file)?;
        let networks = records.networks()?;
        for (place, network) in networks.iter().enumerate() {
            let test = network.test.clone().unwrap_or_else(|| format!("network-{}", place + 1));
            let is_last = place + 1 == networks.len() && Some(file) == files.last();
            let groups = replay::groups(network);
            for group in &groups {
                let name = if groups.len() > 1 {
                    format!("{test} {}", group.name.trim_end_matches('-'))
                } else {
                    test.clone()
                };
                progress(&format!("Judging {name}"));
                let mut recorder = group.recorder(network);
                let ending = if group.knows_callers(network) {
                    let calls = replay::replay(network, group, &mut records, &mut recorder)?;
                    let is_repeated = networks.iter().filter(|other| other.test == network.test).count() > 1;
                    output.ending(network, Place { is_last, is_repeated }, calls)
                } else {
                    Ending::NotTested("this tester does not show which server makes a call".into())
                };
                report.add(Run { title: name.clone(), name, ending }, &mut recorder);
                count += 1;
            }
        }
    }
    Ok(count)
}

/// The place of a test among the others.
#[derive(Clone, Copy)]
struct Place {
    is_last: bool,
    is_repeated: bool,
}

impl Output {
    fn ending(&self, network: &Network, Place { is_last, is_repeated }: Place, calls: usize) -> Ending {
        let held = format!("no rule was broken in {calls} {}", if calls == 1 { "call" } else { "calls" });
        let has_failed = network.test.as_ref().is_some_and(|test| self.failed.contains(test));
        let what = match self.status {
            _ if has_failed && is_repeated => "one of the runs of this test failed",
            _ if has_failed => "the test failed",
            None if is_last => "you stopped the test",
            Some(1..)
                if is_last && (self.has_panicked || (self.has_package_failed && self.failed.is_empty())) =>
            {
                "the tests ended here with an error"
            }
            _ => return Ending::Played(held),
        };
        Ending::Failed(format!("{what}, but {held}"))
    }
}
