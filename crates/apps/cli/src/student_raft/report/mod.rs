//! The results of `recraft test`, in words and as JSON, and the traces on disk.

mod tested;

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufWriter, IsTerminal as _};
use std::path::{Path, PathBuf};

use recraft_trace::rules::{Broken, Finding, broken, suspected};
use recraft_trace::wire::{Recorder, questions};

use crate::files::print;
use crate::verdict::Verdict;
use crate::{interrupt, open};

use super::Options;
use tested::{Completion, Mark, Tested};

/// A longer trace ends soon after its last broken rule, so that the page can still open it.
const EVENTS_MAX: usize = 100_000;
const EVENTS_AFTER: usize = 500;

/// A test of a course, or a situation, that has ended.
pub(super) struct Run {
    /// Also the name of its file.
    pub(super) name: String,
    /// How its line begins.
    pub(super) title: String,
    pub(super) ending: Ending,
}

pub(super) enum Ending {
    /// With a few words about its size.
    Played(String),
    Failed(Failure),
    /// Why it proves nothing.
    NotTested(String),
    /// The same for a situation that can come about in another attempt.
    NotReached(String),
}

/// A test of a course that has failed.
pub(super) struct Failure {
    /// In one sentence.
    pub(super) text: String,
    /// What the output of the tests says about it.
    pub(super) output: Vec<String>,
    pub(super) next_steps: Vec<String>,
    pub(super) has_crashed: bool,
}

pub(super) struct Report<'a> {
    options: &'a Options,
    /// What a run is called.
    noun: &'static str,
    tested: Vec<Tested>,
    /// How often each name was used.
    names: BTreeMap<String, usize>,
    /// What was wrong with the program, apart from its messages.
    troubles: Vec<String>,
    /// The situations that were left out after that.
    pub(super) not_started: Vec<&'static str>,
}

/// The beginning of a line, without the characters that control a terminal.
pub(super) fn printable(line: &str) -> String {
    line.chars().filter(|c| !c.is_control() || *c == '\t').take(160).collect()
}

/// Shows what is going on, in a line that the next one replaces. An empty text removes it.
pub(super) fn progress(text: &str) {
    if std::io::stderr().is_terminal() {
        eprint!("\r\x1b[K{}", text.chars().take(78).collect::<String>());
    }
}

/// The first line of a trouble, with the command that it announces.
fn gist(trouble: &str) -> String {
    let lines: Vec<&str> = trouble.lines().take(2).collect();
    match lines[..] {
        [first, _] if !first.ends_with(':') => first.to_owned(),
        _ => lines.join("\n"),
    }
}

impl<'a> Report<'a> {
    pub(super) const fn new(options: &'a Options, noun: &'static str) -> Self {
        Self {
            options,
            noun,
            tested: Vec::new(),
            names: BTreeMap::new(),
            troubles: Vec::new(),
            not_started: Vec::new(),
        }
    }

    /// The folder for the traces. If it is new, git ignores it.
    pub(super) fn folder(&self) -> Result<&'a Path, String> {
        let folder = &self.options.out;
        if !folder.is_dir() {
            fs::create_dir_all(folder).and_then(|()| fs::write(folder.join(".gitignore"), "*\n")).map_err(
                |error| format!("{}: {error}. Choose another folder with --out", folder.display()),
            )?;
        }
        Ok(folder)
    }

    pub(super) fn say(&self, text: &str) {
        progress("");
        if !self.options.json {
            print(text);
        }
    }

    /// Says what is wrong with the program, or why nothing can be tested.
    pub(super) fn complain(&mut self, trouble: String) {
        progress("");
        eprintln!("recraft: {trouble}");
        self.troubles.push(trouble);
    }

    /// Judges a run, saves its trace, and prints its result.
    pub(super) fn add(&mut self, run: &Run, recorder: &mut Recorder) {
        let findings = recorder.findings();
        let mut tested = Tested::new(run, recorder, &findings, &questions(recorder.trace()));
        tested.trace = self.save(&run.name, recorder, &findings);
        self.say(&tested.describe(&run.title));
        self.tested.push(tested);
    }

    /// A result is worth more than its file, so an error here is only printed.
    fn save(&mut self, name: &str, recorder: &Recorder, findings: &[Finding]) -> Option<PathBuf> {
        if recorder.trace().messages().is_empty() {
            return None;
        }
        let name: String =
            name.chars().map(|c| if c.is_alphanumeric() || c == '_' { c } else { '-' }).collect();
        let times = *self.names.entry(name.clone()).and_modify(|times| *times += 1).or_insert(1);
        let file = if times == 1 { format!("{name}.jsonl") } else { format!("{name}-{times}.jsonl") };
        let last = broken(findings).chain(suspected(findings)).map(Broken::at).max();
        let events = last.map_or(usize::MAX, |last| EVENTS_MAX.max(last + EVENTS_AFTER));
        match self.write_trace(&file, recorder, events) {
            Ok(path) => Some(path),
            Err(why) => {
                eprintln!("recraft: {why}");
                None
            }
        }
    }

    fn write_trace(&self, file: &str, recorder: &Recorder, events: usize) -> Result<PathBuf, String> {
        let path = self.folder()?.join(file);
        let written = File::create(&path).and_then(|file| recorder.write(events, &mut BufWriter::new(file)));
        written.map_err(|error| format!("{}: {error}", path.display()))?;
        Ok(path)
    }

    /// Prints the summary, and how to watch the most important run.
    pub(super) fn end(self) -> Verdict {
        if self.options.json {
            let document = serde_json::json!({
                "format": "recraft-test-report", "version": 1, "tests": self.tested,
                "trouble": self.troubles.last(), "not_started": self.not_started,
            });
            print(&format!("{document:#}\n"));
        } else if !self.tested.is_empty() {
            self.say(&format!("\n{}\n{}", self.summary(), self.how_to_watch().unwrap_or_default()));
        }
        // A question can hide how a run has ended, so the results do not decide this.
        let is_complete = self.tested.iter().all(|tested| tested.ending == Completion::Completed);
        if self.tested.iter().any(|tested| tested.result == Mark::Broken) {
            Verdict::Failed
        } else if interrupt::asked() {
            Verdict::Interrupted
        } else if self.tested.is_empty() || !is_complete || !self.troubles.is_empty() {
            Verdict::BadInput
        } else {
            Verdict::Held
        }
    }

    fn summary(&self) -> String {
        // The mark in the key puts the most important sentence first.
        let mut counts = BTreeMap::<_, usize>::new();
        for tested in &self.tested {
            *counts.entry((tested.result, tested.predicates())).or_default() += 1;
        }
        let mut sentences = Vec::new();
        for ((_, [one, many]), count) in counts {
            sentences.push(match count {
                1 => format!("1 {} {one}.", self.noun),
                _ => format!("{count} {}s {many}.", self.noun),
            });
        }
        let mut lines = vec![sentences.join(" ")];
        let untested = self.tested.iter().filter(|tested| tested.ending == Completion::NotTested);
        let untested: Vec<&str> = untested.map(|tested| tested.name.as_str()).collect();
        if !untested.is_empty() {
            lines.push(format!("Not tested: {}.", untested.join(", ")));
        }
        for trouble in &self.troubles {
            lines.push(format!("Trouble: {}", gist(trouble)));
        }
        if !self.not_started.is_empty() {
            lines.push(format!("The testing ended early. Not started: {}.", self.not_started.join(", ")));
        }
        lines.join("\n")
    }

    fn how_to_watch(&self) -> Option<String> {
        let with_trace = self.tested.iter().filter(|tested| tested.trace.is_some());
        let path = with_trace.min_by_key(|tested| tested.result)?.trace.as_ref()?;
        let link = self.options.lab.lab.as_ref().and_then(|lab| open::link_to_log(lab, path));
        let link = link.map_or_default(|link| format!("In your lab: {link}\n"));
        let path = path.display().to_string();
        let is_plain = path.chars().all(|c| c.is_alphanumeric() || "/\\:._-".contains(c));
        let path = if is_plain { path } else { format!("\"{path}\"") };
        Some(format!("{link}Watch it: recraft open {path}\n"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_keeps_a_command_but_not_the_error_output() {
        assert_eq!(gist("use this command:\n    make"), "use this command:\n    make");
        assert_eq!(gist("n1 has crashed.\nIts output ends with:\n    oh"), "n1 has crashed.");
    }
}
