//! Runs a part of the tests as a process of its own. So everything that the part and its tools print goes to one file.

use std::env;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::PathBuf;
use std::process::{self, Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use crate::failure::{OrFail, Outcome};
use crate::options::Tests;
use crate::process::lines_of;
use crate::progress::{Line, Progress};
use crate::project;
use crate::test::{Part, Verdict};

/// The exit code of a part that was skipped, as in Automake. Its last line says why.
const SKIPPED: i32 = 77;

/// A part that has ended.
pub struct Ended {
    /// `None` if it has failed.
    pub verdict: Option<Verdict>,
    pub progress: Progress,
    /// Its output, without the lines about what went well.
    pub said: Vec<String>,
}

/// The file with the whole output of a part.
pub fn log_of(part: Part) -> PathBuf {
    project::root().join("target/test").join(format!("{}.log", part.name()))
}

/// Starts this program again with the same options, for only this part. `line` shows its progress.
pub fn run(part: Part, options: &Tests, line: &mut Line) -> Outcome<Ended> {
    let place = log_of(part);
    fs::create_dir_all(place.parent().unwrap_or(&place))
        .or_fail("the folder for the output cannot be made")?;
    let mut log = File::create(place).or_fail("the file for the output cannot be made")?;
    let (output, input) = io::pipe().or_fail("the output of a part cannot be read")?;
    let mut command = Command::new(env::current_exe().or_fail("this program cannot find itself")?);
    if let Some(soak) = options.soak() {
        soak.switch_on(&mut command);
    }
    let mut child = command
        .args(env::args_os().skip(1))
        .args(["--this-process-runs", &part.name()])
        // Colours would hide the words by which the progress is read.
        .env("CARGO_TERM_COLOR", "never")
        .stdin(Stdio::null())
        .stdout(input.try_clone().or_fail("the output of a part cannot be read")?)
        .stderr(input)
        .spawn()
        .or_fail("a part cannot be started")?;
    // The command holds the other end of the pipe, which would never close.
    drop(command);
    let (sender, lines) = mpsc::channel();
    thread::spawn(move || lines_of(output).try_for_each(|line| sender.send(line)));
    let mut progress = Progress::default();
    let mut said = Vec::new();
    loop {
        match lines.recv_timeout(Duration::from_secs(1)) {
            Ok(text) => {
                writeln!(log, "{text}").or_fail("the output of a part cannot be written")?;
                let is_second_gap = text.is_empty() && said.last().is_some_and(String::is_empty);
                if progress.read(&text) && !is_second_gap {
                    said.push(text);
                }
            }
            Err(RecvTimeoutError::Disconnected) => break,
            // A browser that a failed test has left behind can keep the pipe open.
            Err(RecvTimeoutError::Timeout) if child.try_wait().is_ok_and(|end| end.is_some()) => break,
            Err(RecvTimeoutError::Timeout) => {}
        }
        line.show(&progress);
    }
    let verdict = match child.wait().or_fail("the end of a part is not known")?.code() {
        Some(0) => Some(Verdict::Passed),
        Some(SKIPPED) => Some(Verdict::Skipped(said.pop().unwrap_or_default())),
        _ => None,
    };
    Ok(Ended { verdict, progress, said })
}

/// Tells the process that has started this one how its part has ended.
pub fn report(verdict: &Verdict) {
    if let Verdict::Skipped(why) = verdict {
        println!("{why}");
        process::exit(SKIPPED);
    }
}
