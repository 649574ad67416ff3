//! `recraft trace`: checks the log of any Raft cluster.

mod experiment;
mod timeline;

use std::fmt::Write as _;
use std::path::PathBuf;

use clap::Args;
use recraft_figure::log_diagram;
use recraft_trace::event::{FileLine, Node};
use recraft_trace::read::phrases;
use recraft_trace::rules::{Broken, Finding, Outcome, Rule, broken, check, counts, suspected};
use recraft_trace::words::answer::answer;
use recraft_trace::words::leaders::{self, Period};
use recraft_trace::{Format, Gap, GapKind, Source, Trace, open, plain, words};
use serde::Serialize;

use crate::files::{print, printable, read_log};
use crate::output::{self, FileKind, paths, save};
use crate::verdict::Verdict;

/// The name of the JSON format, and its version.
const FORMAT: &str = "recraft-trace-verdict";
const VERSION: u32 = 1;

/// Longer lines are cut off, in characters.
const LINE_MAX: usize = 160;

/// The number of events in a picture, and how many of them are after the broken rule.
const PICTURE_EVENTS: usize = 50;
const PICTURE_AFTER: usize = 5;

#[derive(Debug, Args)]
#[command(after_help = "\
Exit status: 0 if no rule is broken, 1 if a rule is broken, 2 if a file cannot be read. With --experiment, it is 0 if the experiment \
is printed and 2 if it is not, for example because --fault or --timers is needed.

Examples:
  recraft trace m1.log m2.log m3.log --timeline outage.svg
  recraft trace m1.log m2.log m3.log --experiment > outage.scenario")]
pub(crate) struct Options {
    /// The log of a Raft cluster, or one log for each machine; - is the standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print one JSON document: nodes, elections, timelines, and the result for each rule
    #[arg(long)]
    json: bool,
    /// Print only broken rules and the verdict
    #[arg(short, long)]
    quiet: bool,
    /// Draw a space-time diagram of the events around the first broken rule, or of the last events
    #[arg(long, value_name = "FILE.svg")]
    picture: Option<PathBuf>,
    /// Draw who was down when, with the causes of the outages; only for the logs of servers
    #[arg(long, value_name = "FILE.svg")]
    timeline: Option<PathBuf>,
    /// Print a summary and the whole timeline as text for a post-mortem; only for the logs of servers
    #[arg(long, conflicts_with_all = ["json", "quiet", "experiment"])]
    timeline_text: bool,
    /// Say what words in the log mean, such as "took the crown = leader"; you can repeat this option
    #[arg(long = "phrase", value_name = "WORDS = MEANING")]
    phrases: Vec<String>,
    #[command(flatten)]
    outage: experiment::Options,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let inputs = paths(&options.files);
    output::check_all(&[(&options.picture, FileKind::Svg), (&options.timeline, FileKind::Svg)], &inputs)?;
    let mut texts = Vec::new();
    for path in &options.files {
        let name = path.display().to_string();
        let bytes = read_log(path).map_err(|error| format!("{name}: {error}"))?;
        texts.push((name, plain(bytes)));
    }
    if let Some(phrase) = options.phrases.iter().find(|phrase| phrases::is_unknown(phrase)) {
        let meanings = phrases::meanings().collect::<Vec<_>>().join(", ");
        return Err(format!("--phrase \"{phrase}\": write WORDS = MEANING. The meanings are: {meanings}"));
    }
    if !options.phrases.is_empty()
        && let Some((_, text)) = texts.first_mut()
    {
        // The first phrase that fits a line counts.
        *text = phrases::write(text, &(options.phrases.join("\n") + "\n" + &phrases::written(text)));
    }
    let sources: Vec<Source<'_>> = texts.iter().map(|(name, text)| Source { name, text }).collect();
    let trace = open(&sources).map_err(|unreadable| format!("{}: {unreadable}", unreadable.name))?;
    let lines =
        sources.iter().enumerate().map(|(file, source)| lines_of(&trace, file, source.text)).collect();
    let analysis = Analysis { trace: &trace, sources: &sources, lines, findings: check(&trace) };
    if let Some(path) = &options.picture {
        save(path, FileKind::Svg, &inputs, analysis.picture())?;
    }
    if let Some(path) = &options.timeline {
        save(path, FileKind::Svg, &inputs, timeline::picture(&analysis)?)?;
    }
    if options.outage.experiment {
        print(&experiment::text(&analysis, &options.outage)?);
        return Ok(Verdict::Held);
    }
    if options.timeline_text {
        print(&printable(&timeline::text(&analysis)?));
    } else if options.json {
        print(&analysis.json());
    } else {
        print(&printable(&analysis.words(options.quiet)));
    }
    Ok(if broken(&analysis.findings).next().is_some() { Verdict::Failed } else { Verdict::Held })
}

/// The lines of a file, as the events count them.
fn lines_of<'a>(trace: &Trace, file: usize, text: &'a str) -> Vec<&'a str> {
    let mut offsets = trace.line_starts(file, text);
    offsets.push(text.len());
    offsets.windows(2).map(|pair| &text[pair[0]..pair[1]]).collect()
}

/// A trace and its findings.
struct Analysis<'a> {
    trace: &'a Trace,
    sources: &'a [Source<'a>],
    /// The lines of each file.
    lines: Vec<Vec<&'a str>>,
    findings: Vec<Finding>,
}

impl Analysis<'_> {
    fn picture(&self) -> String {
        let broken = broken(&self.findings).next();
        let last = broken.and_then(|broken| broken.events.iter().max());
        let last = last.map_or(self.trace.events().len(), |&event| event + 1);
        let end = (last + PICTURE_AFTER).max(PICTURE_EVENTS);
        log_diagram(self.trace, end.saturating_sub(PICTURE_EVENTS)..end, broken, None)
    }

    fn whole_line(&self, line: FileLine) -> &str {
        let lines = &self.lines[line.file as usize];
        lines.get((line.number as usize).saturating_sub(1)).copied().unwrap_or_default().trim()
    }

    /// The place of a line, and its text.
    fn line(&self, line: FileLine) -> (String, String) {
        let source = &self.sources[line.file as usize];
        let place = if self.sources.len() > 1 {
            format!("{}:{}", source.name, line.number)
        } else {
            format!("line {}", line.number)
        };
        let text = self.whole_line(line);
        let short: String = text.chars().take(LINE_MAX).collect();
        let dots = if short.len() < text.len() { "…" } else { "" };
        (place, format!("{short}{dots}"))
    }

    fn words(&self, quiet: bool) -> String {
        let mut out = String::new();
        let names: Vec<&str> = self.sources.iter().map(|source| source.name).collect();
        let names = names.join(", ");
        if !quiet {
            let _ = writeln!(out, "{names}: {}", words::summary(self.trace));
            for said in self.answer() {
                let _ = writeln!(out, "  {said}");
            }
            out += &timeline::brief(self);
            self.list_leaders(&mut out);
            for remark in words::remarks(self.trace) {
                let _ = writeln!(out, "  {remark}");
            }
        }
        let is_partial = self.trace.dropped().is_some();
        let mut never = 0;
        for finding in &self.findings {
            let rule = words::rule(finding.rule);
            match &finding.outcome {
                Outcome::Broken(broken) => {
                    let _ = writeln!(out, "  ✗ {}", broken.what);
                    self.list_proof(&mut out, broken);
                }
                Outcome::Suspected(broken) => {
                    let doubt = words::doubt(self.trace, broken);
                    let _ = writeln!(out, "  ? {} {doubt}", words::suspicion(self.trace, broken));
                    self.list_proof(&mut out, broken);
                }
                _ if quiet => {}
                Outcome::Holds { .. } if is_partial => out += &format!("  ✓ In what was read: {rule}\n"),
                Outcome::Holds { .. } => out += &format!("  ✓ {rule}\n"),
                // Only the author of a tested program can make it log more about this.
                Outcome::Unknown if !self.trace.is_test() => {}
                Outcome::Unknown if !words::can_be_checked(finding.rule, self.trace.format) => never += 1,
                Outcome::Unknown => {
                    let missing = words::missing(finding.rule, self.trace);
                    out += &format!("  ? {rule} This cannot be checked. {missing}\n");
                }
            }
        }
        if never > 0 {
            let _ = writeln!(out, "  {}", words::never_checked(never));
        }
        for caveat in words::caveats(self.trace) {
            let _ = writeln!(out, "  ! {caveat}");
        }
        let (holds, unknown) = counts(&self.findings);
        let verdict = match (broken(&self.findings).count(), suspected(&self.findings).count()) {
            (0, 0) if holds == 0 => "no rule could be checked".to_owned(),
            (0, 0) if is_partial => "no rule is broken in what was read".to_owned(),
            (0, 0) => "no rule is broken".to_owned(),
            (0, 1) => "1 rule is perhaps broken".to_owned(),
            (0, many) => format!("{many} rules are perhaps broken"),
            (1, _) => "1 rule is BROKEN".to_owned(),
            (many, _) => format!("{many} rules are BROKEN"),
        };
        let verb = if holds == 1 { "holds" } else { "hold" };
        let _ = writeln!(out, "{names}: {verdict} ({holds} {verb}, {unknown} cannot be checked)");
        out
    }

    fn clock(&self, event: usize) -> Option<String> {
        self.trace.clock(event, &self.line(self.trace.events()[event].line).1)
    }

    fn answer(&self) -> Vec<String> {
        let when =
            |event: usize| self.clock(event).unwrap_or_else(|| self.line(self.trace.events()[event].line).0);
        answer(self.trace, &when)
    }

    /// Who was leader when, and why there was none.
    fn list_leaders(&self, out: &mut String) {
        let periods = leaders::periods(self.trace);
        let (shown, left_out) = leaders::excerpt(periods);
        if !shown.is_empty() && !self.trace.timelines.is_empty() {
            *out += "  Leaders\n";
        }
        for (event, period) in shown {
            let (cluster, what, why) = match period {
                Period::Leader(election, node) => {
                    let why =
                        election.replaced.map(|(old, reason)| leaders::reason(self.trace.name(old), reason));
                    (election.cluster, leaders::leader(self.trace, election, node), why)
                }
                Period::Rival(election, node) => {
                    (election.cluster, leaders::also_leads(self.trace, node, election.term), None)
                }
                Period::NoLeader(gap) => {
                    let why = leaders::no_progress(self.trace, gap);
                    (gap.cluster, leaders::no_leader(self.trace, gap), why)
                }
            };
            let cluster = cluster.map(|cluster| &**self.trace.cluster(cluster));
            // The name of a node can contain its cluster.
            let cluster = cluster.filter(|name| !what.contains(name)).map(|name| format!("{name}: "));
            let cluster = cluster.unwrap_or_default();
            let (place, _) = self.line(self.trace.events()[event].line);
            let time = words::timeline::earlier_beginning(self.trace, period).or_else(|| self.clock(event));
            let time = time.map_or_default(|time| format!("{time}, "));
            let why = why.map_or_default(|why| format!(" ({})", why.trim_end_matches('.')));
            let _ = writeln!(out, "    {time}{place}: {cluster}{what}{why}");
        }
        if left_out == 1 {
            *out += "    1 line between them is left out. --json prints all.\n";
        } else if left_out > 1 {
            let _ = writeln!(out, "    {left_out} lines between them are left out. --json prints all.");
        }
    }

    fn list_proof(&self, out: &mut String, broken: &Broken) {
        for &event in &broken.events {
            let (place, mut text) = self.line(self.trace.events()[event].line);
            if self.trace.only_messages {
                text = words::messages::said(self.trace, event);
            }
            let _ = writeln!(out, "      {place}: {text}");
        }
        let _ = writeln!(out, "    Rule: {}", words::rule(broken.rule));
        if let Some(innocent) = words::history::innocent_explanations(self.trace) {
            let _ = writeln!(out, "    {innocent}");
        }
        let _ = writeln!(out, "    {}", words::cause(self.trace, broken));
        let _ = writeln!(out, "    Lesson: lessons/{}.scenario", words::lesson(broken.rule));
    }

    fn json(&self) -> String {
        let rules = self.findings.iter().map(|finding| self.rule_json(finding)).collect();
        let name = |node: &Node| self.trace.name(*node).to_owned();
        let elections = self.trace.elections().iter().map(|election| ElectionJson {
            cluster: election.cluster.map(|cluster| self.trace.cluster(cluster).to_string()),
            term: election.term.map(|term| term.to_string()),
            candidates: election.candidates.iter().map(|(node, _)| name(node)).collect(),
            leader: election.leader.as_ref().map(|(node, _)| name(node)),
        });
        let (received, missing) = self.trace.deliveries();
        let document = Document {
            format: FORMAT,
            version: VERSION,
            files: self.sources.iter().map(|source| source.name.to_owned()).collect(),
            read_as: self.trace.format,
            nodes: self.trace.nodes().iter().map(ToString::to_string).collect(),
            events: self.trace.events().len(),
            messages_received: received,
            messages_never_received: missing,
            lines_ignored: self.trace.lines_ignored,
            dropped: self.trace.dropped().map(|dropped| DroppedJson {
                events: dropped.events,
                fields: dropped.fields,
                file: dropped.file.to_string(),
                line: dropped.line,
                field: dropped.field.clone(),
            }),
            notices: words::notices(self.trace),
            elections: elections.collect(),
            summary: self.answer().join(" "),
            leaders: self.leaders_json(),
            timelines: timeline::json(self),
            rules,
        };
        serde_json::to_string_pretty(&document).map_or_default(|text| text + "\n")
    }

    fn moment(&self, event: usize) -> LogPosition {
        let line = self.trace.events()[event].line;
        let time = self.clock(event);
        LogPosition { file: self.sources[line.file as usize].name.to_owned(), line: line.number, time }
    }

    fn leaders_json(&self) -> Vec<PeriodJson> {
        let periods = leaders::periods(self.trace).into_iter();
        let one = |(event, period)| {
            let (cluster, leader, term, gap, why) = match period {
                Period::Leader(election, node) => {
                    let why =
                        election.replaced.map(|(old, reason)| leaders::reason(self.trace.name(old), reason));
                    (election.cluster, Some(self.trace.name(node).to_owned()), election.term, None, why)
                }
                Period::Rival(election, node) => {
                    (election.cluster, Some(self.trace.name(node).to_owned()), election.term, None, None)
                }
                Period::NoLeader(gap) => {
                    (gap.cluster, None, None, Some(gap), leaders::no_progress(self.trace, gap))
                }
            };
            let length = gap.and_then(|gap: &Gap| gap.length);
            let seconds = |us: u64| us as f64 / 1e6;
            PeriodJson {
                cluster: cluster.map(|cluster| self.trace.cluster(cluster).to_string()),
                leader,
                term: term.map(|term| term.to_string()),
                from: self.moment(event),
                until: gap.map(|gap: &Gap| gap.until.map(|until| self.moment(until))),
                seconds: length.map(|length| seconds(length.min_us)),
                seconds_at_most: length.map(|length| length.max_us.map(seconds)),
                certain: gap.map(|gap| gap.kind == GapKind::Sure),
                why,
            }
        };
        periods.map(one).collect()
    }

    fn evidence(&self, event: usize) -> Evidence {
        let line = self.trace.events()[event].line;
        Evidence { file: self.sources[line.file as usize].name.to_owned(), line: line.number }
    }

    fn rule_json(&self, finding: &Finding) -> RuleJson {
        let (result, broken) = match &finding.outcome {
            Outcome::Broken(broken) => ("broken", Some(broken)),
            Outcome::Suspected(broken) => ("suspected", Some(broken)),
            Outcome::Holds { .. } => ("holds", None),
            Outcome::Unknown => ("unknown", None),
        };
        let evidence =
            broken.into_iter().flat_map(|broken| &broken.events).map(|&event| self.evidence(event));
        RuleJson {
            rule: finding.rule,
            result,
            text: broken.map(|broken| broken.what.clone()),
            usual_cause: broken.map(|broken| words::cause(self.trace, broken)),
            lesson: broken.map(|_| words::lesson(finding.rule)),
            evidence: evidence.collect(),
        }
    }
}

#[derive(Serialize)]
struct Document {
    format: &'static str,
    version: u32,
    files: Vec<String>,
    read_as: Format,
    nodes: Vec<String>,
    events: usize,
    messages_received: usize,
    messages_never_received: usize,
    lines_ignored: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    dropped: Option<DroppedJson>,
    notices: Vec<String>,
    elections: Vec<ElectionJson>,
    /// The answer in words: see [`answer`].
    summary: String,
    leaders: Vec<PeriodJson>,
    timelines: Vec<timeline::TimelineJson>,
    rules: Vec<RuleJson>,
}

/// How many events and fields were left out, and where the first problem is.
#[derive(Serialize)]
struct DroppedJson {
    events: usize,
    fields: usize,
    file: String,
    line: u32,
    /// `null` if the line is not valid JSON.
    field: Option<String>,
}

/// A time with one leader, or without a leader.
#[derive(Serialize)]
struct PeriodJson {
    cluster: Option<String>,
    /// `null` if there is no leader.
    leader: Option<String>,
    term: Option<String>,
    from: LogPosition,
    /// Without a leader: when the next one begins. `null` if the log ends before.
    #[serde(skip_serializing_if = "Option::is_none")]
    until: Option<Option<LogPosition>>,
    /// Without a leader: the bounds of its length. They are equal if the log shows the beginning. The upper one is `null` if
    /// the log shows none.
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seconds_at_most: Option<Option<f64>>,
    /// Without a leader: `false` if a leader perhaps worked in a part of this time.
    #[serde(skip_serializing_if = "Option::is_none")]
    certain: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<String>,
}

#[derive(Serialize)]
struct LogPosition {
    file: String,
    line: u32,
    /// See [`Trace::clock`].
    #[serde(skip_serializing_if = "Option::is_none")]
    time: Option<String>,
}

#[derive(Serialize)]
struct ElectionJson {
    cluster: Option<String>,
    term: Option<String>,
    candidates: Vec<String>,
    leader: Option<String>,
}

#[derive(Serialize)]
struct RuleJson {
    rule: Rule,
    result: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    usual_cause: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    lesson: Option<&'static str>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    evidence: Vec<Evidence>,
}

#[derive(Serialize)]
struct Evidence {
    file: String,
    line: u32,
}
