//! `recraft run`: plays scenarios.

mod trace;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;

use clap::Args;
use recraft_checks::Property;
use recraft_explain::words::violations;
use recraft_history::Moment;
use recraft_i18n::NUMBERS;
use recraft_protocol::edition::Edition;
use recraft_scenario::model::Scenario;
use recraft_scenario::player::{Telling, Told};
use recraft_scenario::{Report, edition_note, kebab, play_in_its_edition_until, time_text};
use recraft_share::file::{self, RunFile};

use crate::files::{complain, load, print};
use crate::output::{self, FileKind, save};
use crate::verdict::{Verdict, advise_edition};
use crate::{interrupt, link, report};

/// How long a scenario can play without a sign.
const PATIENCE: Duration = Duration::from_secs(5);

#[derive(Debug, Args)]
#[command(after_help = "\
Exit status: 0 if every scenario passed, 1 if an expectation, a command or an `until` line failed or an unexpected safety \
violation occurred, 2 if a file is unreadable or invalid, or the options are wrong, 130 if interrupted before anything failed.
If you pass several files, all of them are played, and the highest status (0, 1 or 2) is returned.
A link or a run file is played to its last command or to the moment that it shows, whichever is later.")]
pub(crate) struct Options {
    /// The scenarios, links to the lab, or run files in JSON; - is the standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print one JSON document for each file: final state, observations and results
    #[arg(long)]
    json: bool,
    /// Leave the observations out of the JSON document
    #[arg(long, requires = "json")]
    no_observations: bool,
    /// Write everything that happens to this file, in the common trace format
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Write the run to this file as JSON, for other programs
    #[arg(long, value_name = "FILE")]
    run_file: Option<PathBuf>,
    /// Play in this edition of the protocol: a number, or `latest` (default: the one that the scenario or link names, or
    /// else the latest)
    #[arg(long, value_name = "N", value_parser = edition)]
    edition: Option<Edition>,
    /// Print only failures, and one line for each file
    #[arg(short, long)]
    quiet: bool,
}

pub(crate) fn edition(text: &str) -> Result<Edition, String> {
    if text == "latest" {
        return Ok(Edition::LATEST);
    }
    let number: u32 = text.parse().map_err(|_| "write a number, or `latest`")?;
    Edition::try_from(number).map_err(|unknown| unknown.to_string())
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    if (options.trace.is_some() || options.run_file.is_some()) && options.files.len() > 1 {
        return Err("--trace and --run-file write one run. Name only one scenario".into());
    }
    let outputs = [(&options.trace, FileKind::JsonLines), (&options.run_file, FileKind::Json)];
    output::check_all(&outputs, &output::paths(&options.files))?;
    interrupt::listen();
    let mut verdict = Verdict::Held;
    let mut held = 0;
    let mut told = 0;
    for path in &options.files {
        if interrupt::asked() {
            break;
        }
        let one = Verdict::of(tell(path, options));
        told += 1;
        held += u32::from(one == Verdict::Held);
        verdict = verdict.max(one);
    }
    let all = options.files.len();
    if all > 1 && !options.json {
        let early = if interrupt::asked() { "; interrupted" } else { "" };
        print(&format!("{held} of {told} scenarios passed{early}\n"));
    }
    Ok(if interrupt::asked() { verdict.max(Verdict::Interrupted) } else { verdict })
}

fn tell(path: &Path, options: &Options) -> Result<Verdict, String> {
    let name = link::shown(path);
    let scenario = match load(path) {
        Ok(scenario) => options.edition.map(|edition| scenario.in_edition(edition)).unwrap_or(scenario),
        Err(bad) => {
            if options.json {
                print(&report::errors(&name, &bad));
            }
            return Ok(complain(path, &bad));
        }
    };
    let report = telling_if_slow(&name, || play_in_its_edition_until(&scenario, interrupt::asked));
    if options.json {
        print(&report::json(&name, &scenario, &report, !options.no_observations));
    } else {
        print(&words(&name, &scenario, &report, options.quiet));
    }
    advise_edition(path, report.passes_in);
    let end_us = report.world.now_us();
    if let Some(place) = &options.trace {
        save(place, FileKind::JsonLines, &[path], trace::trace(&report.run, end_us))?;
    }
    if let Some(place) = &options.run_file {
        let at = Moment { at_us: end_us, given: report.run.commands.len() };
        save(
            place,
            FileKind::Json,
            &[path],
            file::write(&RunFile { title: scenario.title, run: report.run.clone(), at }),
        )?;
    }
    Ok(match report.passed() {
        _ if interrupt::asked() => Verdict::Interrupted,
        true => Verdict::Held,
        false => Verdict::Failed,
    })
}

/// Plays a scenario. If this takes long, a line says so.
fn telling_if_slow(name: &str, play: impl FnOnce() -> Report) -> Report {
    let (playing, ended) = mpsc::channel::<()>();
    std::thread::scope(|scope| {
        scope.spawn(move || {
            if ended.recv_timeout(PATIENCE) == Err(RecvTimeoutError::Timeout) {
                eprintln!("{name}: still playing. Ctrl-C stops it, and prints the results so far.");
            }
        });
        let report = play();
        drop(playing);
        report
    })
}

/// The steps and their results, as text for users.
fn words(name: &str, scenario: &Scenario, report: &Report, quiet: bool) -> String {
    let mut out = String::new();
    if !quiet {
        let _ = writeln!(
            out,
            "{name}{}",
            scenario.title.as_ref().map_or_else(String::new, |title| format!(": {title}"))
        );
    }
    let lines: Vec<&str> = scenario.text.lines().collect();
    for told in &report.told {
        if told.failure().is_some() || !quiet {
            line(&mut out, &lines, told);
        }
    }
    for violation in report.unforeseen() {
        let when = time_text(violation.at_us);
        let _ = writeln!(out, "  ✗ {when:>10}  {}", violations::with_name(violation, NUMBERS));
    }
    let expectations = report.told.iter().filter(|told| matches!(told.what, Telling::Expected(_))).count();
    let happened = |property: &&Property| !report.world.checks().status(**property).violations.is_empty();
    let foreseen: Vec<String> = report.foreseen.iter().filter(happened).map(kebab).collect();
    let violated = if foreseen.is_empty() {
        String::new()
    } else {
        format!(", {} violated as expected", foreseen.join(", "))
    };
    if let Some(note) = edition_note(scenario, report) {
        let _ = writeln!(out, "{name}: {note}");
    }
    let verdict = if report.passed() { "passed" } else { "FAILED" };
    let end = time_text(report.world.now_us());
    let plural = if expectations == 1 { "" } else { "s" };
    let _ = writeln!(out, "{name}: {verdict} ({expectations} expectation{plural}, {end}{violated})");
    out
}

fn line(out: &mut String, lines: &[&str], told: &Told) {
    let when = time_text(told.at.at_us);
    let said = lines.get(told.line.saturating_sub(1)).map_or("", |line| line.trim());
    let _ = match &told.what {
        Telling::Said { text, see, .. } => {
            let links: Vec<_> = see.iter().map(ToString::to_string).collect();
            let links = if links.is_empty() { String::new() } else { format!(" → {}", links.join(", ")) };
            writeln!(out, "    {when:>10}  {text}{links}")
        }
        Telling::Asked(question) => {
            let choices = if question.choices.is_empty() {
                String::new()
            } else {
                let choices: Vec<_> = question.choices.iter().map(|choice| choice.text.as_str()).collect();
                format!(" ({})", choices.join(" / "))
            };
            let answer = question.answer.as_ref().map_or_else(String::new, |answer| format!(" → {answer}"));
            writeln!(out, "  ? {when:>10}  {}{choices}{answer}", question.text)
        }
        Telling::Revealed { answer, because, .. } => {
            let because = because.as_ref().map_or_else(String::new, |why| format!(": {why}"));
            writeln!(out, "  ! {when:>10}  {answer}{because}")
        }
        Telling::Expected(Ok(())) => writeln!(out, "  ✓ {when:>10}  {said}"),
        Telling::Expected(Err(why)) | Telling::Failed(why) => {
            writeln!(out, "  ✗ {when:>10}  line {}: {said}\n    {:>10}  but {why}", told.line, "")
        }
    };
}
