//! The result of one test or situation.

use std::fmt::Write as _;
use std::path::PathBuf;

use recraft_trace::rules::{Broken, Finding, Outcome, Rule, broken, suspected};
use recraft_trace::wire::{Missing, Question, Recorder, Stall};
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::words::messages::{said, unclear};
use recraft_trace::words::waiting::waiting;
use recraft_trace::{Trace, words};
use serde::Serialize;

use super::{Ending, Run};

/// The most important one comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Mark {
    Broken,
    Question,
    Failed,
    NotTested,
    NoMistake,
}

impl Mark {
    const fn sign(self) -> char {
        match self {
            Self::Broken => '✗',
            Self::Question => '?',
            Self::Failed => '!',
            Self::NotTested => '–',
            Self::NoMistake => '✓',
        }
    }
}

/// How a run has ended, whatever its messages show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Completion {
    Completed,
    Failed,
    NotTested,
}

#[derive(Serialize)]
pub(super) struct Tested {
    pub(super) name: String,
    pub(super) result: Mark,
    text: String,
    pub(super) ending: Completion,
    ending_text: String,
    messages: usize,
    pub(super) trace: Option<PathBuf>,
    /// Who led when, who waits for what, and what was not understood.
    facts: Vec<String>,
    findings: Vec<ReportedFinding>,
    questions: Vec<ReportedQuestion>,
    not_checked: Vec<Rule>,
    output: Vec<String>,
    next_steps: Vec<String>,
}

#[derive(Serialize)]
struct ReportedFinding {
    rule: Rule,
    result: Mark,
    text: String,
    usual_cause: &'static str,
    lesson: &'static str,
    evidence: Vec<Evidence>,
}

/// A question about progress.
#[derive(Serialize)]
struct ReportedQuestion {
    kind: Stall,
    text: String,
    question: &'static str,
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

impl Tested {
    pub(super) fn new(run: &Run, recorder: &Recorder, findings: &[Finding], questions: &[Question]) -> Self {
        let trace = recorder.trace();
        let (ending, ending_text) = completion(run, recorder, findings);
        let sure = broken(findings).map(|it| reported_finding(trace, it, Mark::Broken));
        let found: Vec<ReportedFinding> =
            sure.chain(suspected(findings).map(|it| reported_finding(trace, it, Mark::Question))).collect();
        let questions: Vec<ReportedQuestion> =
            questions.iter().map(|question| reported_question(trace, question)).collect();
        // What the messages show counts more than how the run has ended.
        let (result, text) = match (found.first(), questions.first(), ending) {
            (Some(first), ..) => (first.result, first.text.clone()),
            (None, Some(first), _) => (Mark::Question, first.text.clone()),
            (None, None, Completion::Failed) => (Mark::Failed, ending_text.clone()),
            (None, None, Completion::NotTested) => (Mark::NotTested, ending_text.clone()),
            (None, None, Completion::Completed) => (Mark::NoMistake, ending_text.clone()),
        };
        let failure = if let Ending::Failed(failure) = &run.ending { Some(failure) } else { None };
        // A broken rule is the better explanation.
        let needs_help = result != Mark::Broken && !matches!(run.ending, Ending::Played(_));
        let mut facts = Vec::new();
        let mut next_steps = Vec::new();
        if needs_help {
            facts = leaders_in_order(trace);
            // After a crash, all that waits is only its effect.
            if !failure.is_some_and(|failure| failure.has_crashed) {
                facts.extend(state_at_the_end(trace));
            }
            next_steps = steps_after(run);
        }
        facts.extend(unclear(trace));
        facts.extend(recorder.missing().map(|missing| missing_field(missing).to_owned()));
        let unknown = findings.iter().filter(|finding| finding.outcome == Outcome::Unknown);
        Self {
            name: run.name.clone(),
            result,
            text,
            ending,
            ending_text,
            messages: trace.messages().len(),
            trace: None,
            facts,
            findings: found,
            questions,
            not_checked: unknown.map(|finding| finding.rule).collect(),
            output: failure.map_or_default(|failure| failure.output.clone()),
            next_steps,
        }
    }

    /// What the summary says about one such run, and about several.
    pub(super) const fn predicates(&self) -> [&'static str; 2] {
        match (self.result, self.ending) {
            (Mark::Broken, _) => ["shows a broken rule", "show a broken rule"],
            (Mark::Question, Completion::Completed) => ["raises a question", "raise a question"],
            (Mark::Question, Completion::Failed) => {
                ["did not pass, and raises a question", "did not pass, and raise a question"]
            }
            (Mark::Question, Completion::NotTested) => [
                "was not tested to its end, and raises a question",
                "were not tested to their end, and raise a question",
            ],
            (Mark::Failed, _) => ["did not pass, and no rule explains it"; 2],
            (Mark::NotTested, _) => ["was not tested", "were not tested"],
            (Mark::NoMistake, _) => ["showed no mistake"; 2],
        }
    }

    pub(super) fn describe(&self, title: &str) -> String {
        let mut out = format!("{} {title}", self.result.sign());
        match (self.result, self.ending) {
            (Mark::Broken, _) | (Mark::Question, Completion::Completed) => out.push('\n'),
            _ => _ = writeln!(out, ": {}", self.ending_text),
        }
        if let [first, others @ ..] = &self.findings[..] {
            let _ = writeln!(out, "  {}", first.text);
            write_evidence(&mut out, &first.evidence);
            let _ = writeln!(out, "  Rule: {}\n  {}", words::rule(first.rule), first.usual_cause);
            for other in others {
                let _ = writeln!(out, "  {} {}", other.result.sign(), other.text);
            }
        }
        for ReportedQuestion { text, question, evidence, .. } in &self.questions {
            if self.result == Mark::Broken {
                let _ = writeln!(out, "  ? {text} {question}");
            } else {
                let _ = writeln!(out, "  {text}");
                write_evidence(&mut out, evidence);
                let _ = writeln!(out, "  {question}");
            }
        }
        for fact in &self.facts {
            let _ = writeln!(out, "    {fact}");
        }
        for line in self.output.iter().chain(&self.next_steps) {
            let _ = writeln!(out, "  {line}");
        }
        if let Some(path) = &self.trace
            && self.result != Mark::NoMistake
        {
            let _ = writeln!(out, "  Trace: {}", path.display());
        }
        out
    }
}

/// How a run has ended, and the same in words. A run in which the rules could see nothing does not count as tested.
fn completion(run: &Run, recorder: &Recorder, findings: &[Finding]) -> (Completion, String) {
    let not_tested = |why: &str| (Completion::NotTested, format!("not tested: {why}"));
    match &run.ending {
        Ending::Failed(failure) => (Completion::Failed, failure.text.clone()),
        Ending::NotTested(why) | Ending::NotReached(why) => not_tested(why),
        Ending::Played(_) if recorder.missing().is_some() => not_tested("a message was not understood"),
        Ending::Played(_) if findings.iter().all(|finding| finding.outcome == Outcome::Unknown) => {
            not_tested("no rule could be checked")
        }
        Ending::Played(size) => (Completion::Completed, size.clone()),
    }
}

fn steps_after(run: &Run) -> Vec<String> {
    match &run.ending {
        Ending::Failed(failure) => failure.next_steps.clone(),
        Ending::NotReached(_) => vec![
            format!(
                "Try it again with `--only {}`. If your node is slow or the machine is busy, add `--patience 60s`.",
                run.name
            ),
            "If it stops at the same step each time, look in the trace for what your node does there.".into(),
        ],
        Ending::Played(_) | Ending::NotTested(_) => Vec::new(),
    }
}

fn write_evidence(out: &mut String, evidence: &[Evidence]) {
    for Evidence { seconds, text, message, .. } in evidence {
        let _ = writeln!(out, "    {seconds:6.2} s  {text}");
        if let Some(message) = message {
            let _ = writeln!(out, "{:16}{message}", "");
        }
    }
}

fn seconds(trace: &Trace, event: usize) -> f64 {
    trace.events()[event].time_us.unwrap_or(0) as f64 / 1e6
}

fn evidence(trace: &Trace, events: &[usize]) -> Vec<Evidence> {
    let one = |&event: &usize| Evidence {
        line: trace.events()[event].line.number,
        seconds: seconds(trace, event),
        text: said(trace, event),
        message: trace.message_at(event).and_then(|message| message.own.as_deref()).map(str::to_owned),
    };
    events.iter().map(one).collect()
}

fn reported_finding(trace: &Trace, broken: &Broken, result: Mark) -> ReportedFinding {
    let text = if result == Mark::Question {
        format!("{} {}", broken.what, words::doubt(trace, broken))
    } else {
        broken.what.clone()
    };
    ReportedFinding {
        rule: broken.rule,
        result,
        text,
        usual_cause: words::cause(trace, broken),
        lesson: words::lesson(broken.rule),
        evidence: evidence(trace, &broken.events),
    }
}

fn reported_question(trace: &Trace, question: &Question) -> ReportedQuestion {
    ReportedQuestion {
        kind: question.stall,
        text: question.what.clone(),
        question: question.stall.question(),
        evidence: evidence(trace, &question.events),
    }
}

/// Who led when.
fn leaders_in_order(trace: &Trace) -> Vec<String> {
    let (shown, left_out) = leaders::excerpt(leaders::periods(trace));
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
    if left_out > 0 {
        facts.push(format!("{left_out} lines between them are left out."));
    }
    facts
}

/// Why there is no leader, and who waits for what.
fn state_at_the_end(trace: &Trace) -> Vec<String> {
    let mut facts = Vec::new();
    facts.extend(leaders::leaderless_end(trace.gaps()).and_then(|gap| leaders::no_progress(trace, gap)));
    facts.extend(waiting(trace, &|event| format!("{:.2} s", seconds(trace, event))));
    facts
}

const fn missing_field(missing: Missing) -> &'static str {
    match missing {
        Missing::Term => "No field for the term was found in it. Call this field `Term`, with a number.",
        Missing::Entries => "No list of entries was found in it. Call this field `Entries`.",
        Missing::PreviousIndex => {
            "No field for the index before its entries was found in it. Call this field `PrevLogIndex`."
        }
        Missing::SnapshotIndex => {
            "No field for the last index of the snapshot was found in it. Call this field `LastIncludedIndex`."
        }
        Missing::Answer => {
            "No field for yes or no was found in it. Call this field `Success` or `VoteGranted`, with true or false."
        }
        Missing::Kind => {
            "Its fields do not show which message of Raft it is. Use the names of Figure 2 in the Raft paper."
        }
    }
}
