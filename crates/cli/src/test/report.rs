//! The results of `recraft test`, in words and as JSON, and the traces on disk.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io::{BufWriter, IsTerminal as _};
use std::path::{Path, PathBuf};

use recraft_trace::rules::{Broken, Finding, Outcome, Rule, broken, counts, suspected};
use recraft_trace::wire::Recorder;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::words::messages::{said, unclear};
use recraft_trace::words::waiting::waiting;
use recraft_trace::{Trace, elections, words};
use serde::Serialize;

use crate::files::print;
use crate::verdict::Verdict;
use crate::{interrupt, open};

use super::Options;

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
    /// The test of the course has failed or was stopped, in one sentence.
    Failed(String),
    /// Why it proves nothing.
    NotTested(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Result {
    Broken,
    Question,
    Failed,
    NotTested,
    NoMistake,
}

#[derive(Serialize)]
struct Tested {
    name: String,
    result: Result,
    text: String,
    messages: usize,
    trace: Option<PathBuf>,
    /// Who led when, who waits for what, and what was not understood.
    facts: Vec<String>,
    findings: Vec<Found>,
    not_checked: Vec<Rule>,
}

#[derive(Serialize)]
struct Found {
    rule: Rule,
    result: Result,
    text: String,
    usual_cause: &'static str,
    lesson: &'static str,
    evidence: Vec<Evidence>,
}

#[derive(Serialize)]
struct Evidence {
    line: u32,
    seconds: f64,
    text: String,
    /// In the words of the program.
    message: Option<String>,
}

pub(super) struct Report<'a> {
    options: &'a Options,
    tested: Vec<Tested>,
    /// How often each name was used.
    names: BTreeMap<String, usize>,
    /// Why the testing has ended early.
    trouble: Option<String>,
}

/// Shows what is going on, in a line that the next one replaces. An empty text removes it.
pub(super) fn progress(text: &str) {
    if std::io::stderr().is_terminal() {
        eprint!("\r\x1b[K{}", text.chars().take(78).collect::<String>());
    }
}

impl<'a> Report<'a> {
    pub(super) const fn new(options: &'a Options) -> Self {
        Self { options, tested: Vec::new(), names: BTreeMap::new(), trouble: None }
    }

    /// The folder for the traces. If it is new, git ignores it.
    pub(super) fn folder(&self) -> std::result::Result<&'a Path, String> {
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
        self.trouble = Some(trouble);
    }

    /// Judges a run, saves its trace, and prints its result.
    pub(super) fn add(&mut self, run: Run, recorder: &mut Recorder) {
        let findings = recorder.findings();
        let trace = recorder.trace();
        let sure = broken(&findings).map(|it| found(trace, it, Result::Broken));
        let found: Vec<Found> =
            sure.chain(suspected(&findings).map(|it| found(trace, it, Result::Question))).collect();
        let mut facts = Vec::new();
        if !matches!(run.ending, Ending::Played(_)) && broken(&findings).next().is_none() {
            facts = course_of_events(trace);
        }
        facts.extend(unclear(trace));
        let (result, text) = match (found.first(), run.ending) {
            (Some(first), _) => (first.result, first.text.clone()),
            (None, Ending::Failed(why)) => (Result::Failed, why),
            (None, Ending::NotTested(why)) => (Result::NotTested, format!("not tested: {why}")),
            (None, _) if counts(&findings).0 == 0 => {
                (Result::NotTested, "not tested: no rule could be checked".into())
            }
            (None, Ending::Played(size)) => (Result::NoMistake, size),
        };
        let is_unknown = |finding: &&Finding| finding.outcome == Outcome::Unknown;
        let tested = Tested {
            trace: self.save(&run.name, recorder, &findings),
            name: run.name,
            result,
            text,
            messages: trace.messages().len(),
            facts,
            findings: found,
            not_checked: findings.iter().filter(is_unknown).map(|finding| finding.rule).collect(),
        };
        self.say(&tested.words(&run.title));
        self.tested.push(tested);
    }

    /// A result is worth more than its file, so an error here is only printed.
    fn save(&mut self, name: &str, recorder: &Recorder, findings: &[Finding]) -> Option<PathBuf> {
        recorder.trace().messages().first()?;
        let name: String =
            name.chars().map(|c| if c.is_alphanumeric() || c == '_' { c } else { '-' }).collect();
        let times = *self.names.entry(name.clone()).and_modify(|times| *times += 1).or_insert(1);
        let file = if times == 1 { format!("{name}.jsonl") } else { format!("{name}-{times}.jsonl") };
        let last = broken(findings).chain(suspected(findings)).map(Broken::at).max();
        let events = last.map_or(usize::MAX, |last| EVENTS_MAX.max(last + EVENTS_AFTER));
        let saved = self.folder().and_then(|folder| {
            let path = folder.join(file);
            let written =
                File::create(&path).and_then(|file| recorder.write(events, &mut BufWriter::new(file)));
            written.map_err(|error| format!("{}: {error}", path.display())).map(|()| path)
        });
        saved.map_err(|why| eprintln!("recraft: {why}")).ok()
    }

    /// Prints the sum, and how to watch the most important run.
    pub(super) fn end(self) -> Verdict {
        let count = |result| self.tested.iter().filter(|tested| tested.result == result).count();
        if self.options.json {
            let document = serde_json::json!({
                "format": "recraft-test-report", "version": 1, "tests": self.tested, "trouble": self.trouble,
            });
            print(&format!("{document:#}\n"));
        } else if !self.tested.is_empty() {
            self.say(&format!("\n{}\n{}", self.sum(), self.invitation().unwrap_or_default()));
        }
        if count(Result::Broken) > 0 {
            Verdict::Failed
        } else if interrupt::asked() {
            Verdict::Interrupted
        } else if count(Result::NotTested) == self.tested.len() {
            Verdict::BadInput
        } else {
            Verdict::Held
        }
    }

    fn sum(&self) -> String {
        let noun = if self.options.is_course() { "test" } else { "situation" };
        let sentence = |(result, one, many): (Result, &str, &str)| match self
            .tested
            .iter()
            .filter(|tested| tested.result == result)
            .count()
        {
            0 => None,
            1 => Some(format!("1 {noun} {one}.")),
            count => Some(format!("{count} {noun}s {many}.")),
        };
        let kinds = [
            (Result::Broken, "shows a broken rule", "show a broken rule"),
            (Result::Question, "raises a question", "raise a question"),
            (
                Result::Failed,
                "did not pass, and no rule explains it",
                "did not pass, and no rule explains it",
            ),
            (Result::NoMistake, "showed no mistake", "showed no mistake"),
            (Result::NotTested, "was not tested", "were not tested"),
        ];
        kinds.into_iter().filter_map(sentence).collect::<Vec<_>>().join(" ")
    }

    fn invitation(&self) -> Option<String> {
        let with_trace = self.tested.iter().filter(|tested| tested.trace.is_some());
        let path = with_trace.min_by_key(|tested| tested.result)?.trace.as_ref()?;
        let link = self.options.lab.lab.as_ref().and_then(|lab| open::link_to_log(lab, path));
        let link = link.map(|link| format!("In your lab: {link}\n")).unwrap_or_default();
        let path = path.display().to_string();
        let is_plain = path.chars().all(|c| c.is_alphanumeric() || "/\\:._-".contains(c));
        let path = if is_plain { path } else { format!("\"{path}\"") };
        Some(format!("{link}Watch it: recraft open {path}\n"))
    }
}

impl Tested {
    fn words(&self, title: &str) -> String {
        let sign = |result| match result {
            Result::Broken => '✗',
            Result::Question => '?',
            Result::Failed => '!',
            Result::NotTested => '–',
            Result::NoMistake => '✓',
        };
        let mut out = format!("{} {title}", sign(self.result));
        if let Some(first) = self.findings.first() {
            let _ = writeln!(out, "\n  {}", first.text);
            for Evidence { seconds, text, message, .. } in &first.evidence {
                let _ = writeln!(out, "    {seconds:6.2} s  {text}");
                out.extend(message.iter().map(|message| format!("{:16}{message}\n", "")));
            }
            let _ = writeln!(out, "  Rule: {}\n  {}", words::rule(first.rule), first.usual_cause);
            out.extend(
                self.findings[1..].iter().map(|other| format!("  {} {}\n", sign(other.result), other.text)),
            );
        } else {
            let _ = writeln!(out, ": {}", self.text);
        }
        out.extend(self.facts.iter().map(|fact| format!("    {fact}\n")));
        let trace = self.trace.iter().filter(|_| self.result != Result::NoMistake);
        out.extend(trace.map(|path| format!("  Trace: {}\n", path.display())));
        out
    }
}

fn seconds(trace: &Trace, event: usize) -> f64 {
    trace.events()[event].time_us.unwrap_or(0) as f64 / 1e6
}

fn found(trace: &Trace, broken: &Broken, result: Result) -> Found {
    let evidence = broken.events.iter().map(|&event| Evidence {
        line: trace.events()[event].line.number,
        seconds: seconds(trace, event),
        text: said(trace, event),
        message: trace.message_at(event).and_then(|message| message.own.as_deref()).map(str::to_owned),
    });
    let doubt = (result == Result::Question).then(|| format!(" {}", words::doubt(trace, broken)));
    Found {
        rule: broken.rule,
        result,
        text: broken.what.clone() + &doubt.unwrap_or_default(),
        usual_cause: words::cause(trace, broken),
        lesson: words::lesson(broken.rule),
        evidence: evidence.collect(),
    }
}

/// Who led when, and who waits for what at the end.
fn course_of_events(trace: &Trace) -> Vec<String> {
    let (elections, gaps) = elections(trace);
    let (shown, left_out) = leaders::excerpt(leaders::periods(trace, &elections, &gaps));
    let period = |(event, period)| {
        let what = match period {
            Period::Leader(election, node) | Period::Rival(election, node) => {
                leaders::leads(trace, node, election.term)
            }
            Period::NoLeader(gap) => leaders::no_leader(trace, gap),
        };
        format!("{:6.2} s  {what}", seconds(trace, event))
    };
    let mut facts: Vec<String> = shown.into_iter().map(period).collect();
    facts.extend((left_out > 0).then(|| format!("{left_out} lines between them are left out.")));
    facts.extend(leaders::leaderless_end(&gaps).and_then(|gap| leaders::no_progress(trace, gap)));
    facts.extend(waiting(trace, &|event| format!("{:.2} s", seconds(trace, event))));
    facts
}
