//! `recraft explore`: many random runs with faults and reconfigurations, on all cores.

mod editions;
mod short_runs;

use std::io::{IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Instant;

use clap::Args;
use recraft_checks::Property;
use recraft_explain::words::violations;
use recraft_i18n::NUMBERS;
use recraft_protocol::edition::Edition;
use recraft_protocol::mistakes::AnyMistake;
use recraft_protocol::observation::Observation;
use recraft_rules::{ChangedRules, Flaw};
use recraft_search::editions::Comparison;
use recraft_search::explore::mistakes::{knobs_for, knobs_for_rules};
use recraft_search::explore::shrink::{Limits, shrink};
use recraft_search::explore::summary::Summary;
use recraft_search::explore::{Campaign, ExploredRun, Failure, Knobs, Report, Shard};
use recraft_sim::chance::Chance;
use recraft_sim::event::{Event, What};
use recraft_sim::run::Run;
use recraft_sim::world::World;

use crate::files::print;
use crate::interrupt;
use crate::output::{self, FileKind, save, save_in};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The number of runs
    #[arg(long, value_name = "N", default_value = "1000", value_parser = number)]
    runs: u64,
    /// The seed of the series
    #[arg(long, value_name = "S", default_value = "1", value_parser = number)]
    seed: u64,
    /// The number of threads (default: one for each core)
    #[arg(long, value_name = "J", value_parser = clap::value_parser!(u64).range(1..=256))]
    jobs: Option<u64>,
    /// Play only run K of the series. The first run is 0
    #[arg(long, value_name = "K", value_parser = number)]
    only: Option<u64>,
    /// Let every node make this deliberate mistake, and choose runs in which it is likely to cause a
    /// violation
    #[arg(long, value_name = "NAME", value_parser = mistake)]
    mistake: Option<AnyMistake>,
    /// Let every node decide by the rules in this file. The manual explains how to write them. Short runs with few nodes
    /// come first
    #[arg(long, value_name = "FILE.js", conflicts_with_all = ["mistake", "baseline", "no_pauses"])]
    rules: Option<PathBuf>,
    /// Use plain Raft clusters that a stop-and-coordinate manager reconfigures, instead of ReCraft
    #[arg(long, conflicts_with = "mistake")]
    baseline: bool,
    /// Leave out paused processes, regions, slow links and disks, and the check for progress
    #[arg(long, conflicts_with = "mistake")]
    no_pauses: bool,
    /// End each run with a merge in which a member is dead and one kind of message is lost. Then replace the members,
    /// or add the freed machines
    #[arg(long, conflicts_with_all = ["mistake", "rules", "baseline", "no_pauses"])]
    recovery: bool,
    /// End each run with a situation in which slow can look like gone: the leader of a new member crashes, large data
    /// crosses a slow link, or a cluster with long timers splits. Then check that no operation needs the retry timer
    #[arg(long, conflicts_with_all = ["mistake", "rules", "baseline", "no_pauses", "recovery"])]
    waits: bool,
    /// Give all runs disks that take time, regions and bad links, and let leaders read with a lease
    #[arg(long, conflicts_with_all = ["mistake", "rules", "no_pauses"])]
    disks: bool,
    /// How the runs draw their timeouts and latencies: shared, or keyed as in the Sandbox
    #[arg(long, value_name = "KIND", default_value = "shared", value_parser = chance, conflicts_with = "rules")]
    chance: Chance,
    /// Let the nodes follow this earlier edition of the protocol
    #[arg(long, value_name = "N", value_parser = crate::run::edition, conflicts_with_all = ["mistake", "rules"])]
    edition: Option<Edition>,
    /// Compare the edition with this other one, on the same random faults. Name the kinds of runs in which it is clearly
    /// worse. With --save, a typical run of each kind is saved in both editions
    #[arg(long, value_name = "N", value_parser = crate::run::edition, conflicts_with_all = [
        "mistake", "rules", "baseline", "no_pauses", "recovery", "waits", "disks", "only", "shrink", "shard", "report", "json",
        "verbose", "messages",
    ])]
    against: Option<Edition>,
    /// Make failing runs as short as possible: remove all commands and settings that the failure does not
    /// need
    #[arg(long)]
    shrink: bool,
    /// Play only part I of N equal parts, for example 0/8. So several machines can share the work
    #[arg(long, value_name = "I/N", default_value = "0/1", conflicts_with = "only")]
    shard: Shard,
    /// Write the results to this file as JSON. `recraft combine` adds up the reports of all parts
    #[arg(long, value_name = "FILE", conflicts_with = "only")]
    report: Option<PathBuf>,
    /// Print the summary as one flat JSON object
    #[arg(long)]
    json: bool,
    /// Print the last events of failing runs, and their commands
    #[arg(long)]
    verbose: bool,
    /// Replay failing runs, and print every event and message
    #[arg(long)]
    messages: bool,
    /// The number of events that --verbose prints
    #[arg(long, value_name = "N", default_value = "60", value_parser = number)]
    events: u64,
    /// Do not stop after 10 failing runs
    #[arg(long)]
    keep_going: bool,
    /// Save each failing run in this directory, as a scenario that replays it
    #[arg(long, value_name = "DIRECTORY")]
    save: Option<PathBuf>,
}

impl Options {
    fn knobs(&self) -> Result<Knobs, String> {
        if let Some(file) = &self.rules {
            return read_rules(file).map(|text| knobs_for_rules(&text));
        }
        let knobs = match self.mistake {
            Some(mistake) => return Ok(Knobs { chance: self.chance, ..knobs_for(mistake) }),
            None if self.baseline => Knobs::of_baseline(),
            None => Knobs::default(),
        };
        let knobs = Knobs {
            recovery: self.recovery,
            waits: self.waits,
            disks_and_leases: self.disks,
            edition: self.edition,
            chance: self.chance,
            ..knobs
        };
        Ok(if self.no_pauses { knobs.without_pauses() } else { knobs })
    }

    /// The options that select the same kind of runs.
    fn kind_of_runs(&self) -> String {
        let mistake = self.mistake.map_or_default(|mistake| format!(" --mistake {mistake}"));
        let baseline = if self.baseline { " --baseline" } else { "" };
        let pauses = if self.no_pauses { " --no-pauses" } else { "" };
        let rules = self.rules.as_ref().map(|file| format!(" --rules '{}'", file.display()));
        let recovery = if self.recovery { " --recovery" } else { "" };
        let waits = if self.waits { " --waits" } else { "" };
        let edition = self.edition.map_or_default(|edition| format!(" --edition {edition}"));
        let disks = if self.disks { " --disks" } else { "" };
        let chance = if self.chance == Chance::Keyed { " --chance keyed" } else { "" };
        mistake
            + baseline
            + pauses
            + recovery
            + waits
            + disks
            + chance
            + &edition
            + &rules.unwrap_or_default()
    }
}

/// A number, which can have underscores: `100_000`.
fn number(text: &str) -> Result<u64, String> {
    text.replace('_', "").parse().map_err(|_| "write a whole number".into())
}

fn chance(text: &str) -> Result<Chance, String> {
    Chance::named(text).ok_or_else(|| "write shared or keyed".into())
}

fn mistake(text: &str) -> Result<AnyMistake, String> {
    AnyMistake::named(text).ok_or_else(|| {
        let names: Vec<String> = AnyMistake::all().map(|mistake| mistake.to_string()).collect();
        format!("the mistakes are {}", names.join(", "))
    })
}

/// The search stops after this many failing runs.
const ENOUGH: u64 = 10;

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    output::check_all(&[(&options.report, FileKind::Json)], &output::paths(&options.rules))?;
    interrupt::listen();
    let began = Instant::now();
    let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get() as u64);
    let jobs = options.jobs.unwrap_or(cores);
    if let Some(earlier) = options.against {
        let comparison = Comparison {
            earlier,
            later: options.edition.unwrap_or_default(),
            seed: options.seed,
            chance: options.chance,
        };
        return editions::run(&comparison, options.runs, jobs, options.save.as_deref());
    }
    let runs = options.runs.max(options.only.map_or(0, |only| only.saturating_add(1)));
    let campaign = Campaign { knobs: options.knobs()?, ..Campaign::new(options.seed, runs) };
    let has_short_runs = options.rules.is_some() && options.only.is_none() && options.shard.index == 0;
    let short_runs_pass =
        !has_short_runs || short_runs::pass(&campaign.knobs.rules, options.seed, options.save.as_deref());
    let summary = series(options, &campaign, jobs);
    let elapsed_seconds = began.elapsed().as_secs_f64();
    if options.json {
        print(&(summary.json(options.seed, jobs, elapsed_seconds) + "\n"));
    } else {
        print(&summary.table(elapsed_seconds));
        if !short_runs_pass {
            print("a short run failed: see above\n");
        }
    }
    let passed = short_runs_pass && summary.passed();
    if interrupt::asked() {
        eprintln!("interrupted: these are the results so far");
    } else if let Some(path) = &options.report {
        let report = Report { campaign, shards: vec![options.shard], summary, elapsed_seconds };
        let text = serde_json::to_string(&report).map_err(|error| error.to_string())?;
        save(path, FileKind::Json, &output::paths(&options.rules), text + "\n")?;
    }
    Ok(match (passed, interrupt::asked()) {
        (false, _) => Verdict::Failed,
        (true, true) => Verdict::Interrupted,
        (true, false) => Verdict::Held,
    })
}

/// The text of the rules in a file.
fn read_rules(file: &Path) -> Result<String, String> {
    let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let wrong = |flaw: Flaw| {
        let (line, column) = flaw.at.place(&text);
        format!("{}:{line}:{column}: {}", file.display(), flaw.what)
    };
    ChangedRules::read(&text).map_err(wrong)?;
    Ok(text)
}

fn series(options: &Options, campaign: &Campaign, jobs: u64) -> Summary {
    let numbers: Vec<u64> = match options.only {
        Some(only) => vec![only],
        None => campaign.numbers(options.shard).collect(),
    };
    let next = AtomicUsize::new(0);
    let failed = AtomicU64::new(0);
    let total = Mutex::new(Summary::default());
    std::thread::scope(|scope| {
        for _ in 0..jobs.min(numbers.len() as u64) {
            scope.spawn(|| {
                let mut summary = Summary::default();
                loop {
                    let place = next.fetch_add(1, Ordering::Relaxed);
                    let enough = !options.keep_going && failed.load(Ordering::Relaxed) >= ENOUGH;
                    if enough || interrupt::asked() {
                        break;
                    }
                    let Some(&nth) = numbers.get(place) else {
                        break;
                    };
                    let outcome = campaign.explore(nth);
                    if outcome.failure.is_some() {
                        failed.fetch_add(1, Ordering::Relaxed);
                        tell(options, nth, &outcome);
                    }
                    summary.add(nth, &outcome);
                    progress(place as u64 + 1, numbers.len() as u64);
                }
                if let Ok(mut total) = total.lock() {
                    total.merge(&summary);
                }
            });
        }
    });
    total.into_inner().unwrap_or_default()
}

fn tell(options: &Options, nth: u64, outcome: &ExploredRun) {
    let Some(what) = &outcome.failure else { return };
    let with = options.kind_of_runs();
    let mut text = format!("run {nth} (seed {}): {}\n", outcome.seed, failure_words(what));
    text +=
        &format!("  repeat it with: recraft explore --seed {}{with} --only {nth} --verbose\n", options.seed);
    let small = if options.shrink { shrink(outcome, Limits::default()) } else { None };
    if let Some(small) = &small {
        let (before, after) = (outcome.run.commands.len(), small.run.commands.len());
        text += &format!(
            "  shortened from {before} to {after} commands in {} replays: {}\n",
            small.replays,
            failure_words(&small.failure)
        );
    }
    let whole = (&outcome.run, outcome.world.now_us());
    let (run, ended_us) = small.as_ref().map_or(whole, |small| (&small.run, small.ended_us));
    if let Some(directory) = &options.save {
        let violated = if let Failure::Unsafe(violation) = what { Some(violation.property) } else { None };
        text += &save_run(directory, &format!("{}-{nth}", options.seed), run, ended_us, violated);
    }
    if options.verbose {
        let telling = outcome.world.events().rev().filter(|event| is_telling(&event.what));
        let last: Vec<&Event> = telling.take(options.events as usize).collect();
        for event in last.into_iter().rev() {
            text += &line(event.at_us, &event.what);
        }
        for timed in &run.commands {
            text += &line(timed.at_us, &timed.command);
        }
    }
    eprint!("{text}");
    if options.messages {
        replay(outcome);
    }
}

/// Whether an event is printed by --verbose. Lost messages and the requests and responses of clients are not.
const fn is_telling(what: &What) -> bool {
    !matches!(
        what,
        What::MessageLost { .. }
            | What::ClientAsked { .. }
            | What::ClientAnswered { .. }
            | What::Observed { observation: Observation::ClientAnswered { .. }, .. }
    )
}

fn failure_words(failure: &Failure) -> String {
    match failure {
        Failure::Unsafe(violation) => violations::with_name(violation, NUMBERS),
        Failure::Lost(what) => format!("lost or duplicated: {what}"),
        Failure::Stuck(what) => format!("not settled: {what}"),
        Failure::Late(what) => format!("too late: {what}"),
        Failure::Flood(what) => format!("too many messages: {what}"),
    }
}

/// Saves a failing run as a scenario that expects the same failure. Returns a message with the file's name.
fn save_run(directory: &Path, name: &str, run: &Run, ended_us: u64, violated: Option<Property>) -> String {
    let name = format!("{name}.scenario");
    let mut scenario = recraft_scenario::write(run, ended_us);
    if let Some(property) = violated {
        scenario += &format!("expect violation {property}\n");
    }
    match save_in(directory, &name, FileKind::Scenario, &scenario) {
        Ok(()) => format!("  saved as {}\n", directory.join(name).display()),
        Err(error) => format!("  could not be saved: {error}\n"),
    }
}

/// Replays a run, and prints every event and message.
fn replay(outcome: &ExploredRun) {
    let mut world = World::new(outcome.run.setup.clone());
    let mut commands = outcome.run.commands.iter().peekable();
    let mut seq = 0;
    let mut sent = 0;
    let ended_us = outcome.world.now_us();
    while world.now_us() < ended_us {
        let next_us = world.next_event_us().unwrap_or(ended_us);
        match commands.next_if(|timed| timed.at_us < next_us) {
            Some(timed) => {
                world.run_until(timed.at_us);
                let _ = world.command(timed.command.clone());
            }
            None => {
                world.step();
            }
        }
        let mut text = String::new();
        world.events_since(seq).for_each(|event| text += &line(event.at_us, &event.what));
        for flight in world.flights().filter(|flight| flight.id.0 > sent) {
            text += &line(flight.sent_us, &(flight.id, flight.due_us, flight.fate, &flight.cargo));
        }
        seq = world.last_seq();
        sent = world.flights().last().map_or(sent, |flight| sent.max(flight.id.0));
        print(&text);
    }
    for server in world.servers() {
        print(&line(world.now_us(), &server));
    }
}

/// One line of a replay, with short names such as `n1`.
fn line(at_us: u64, what: &impl std::fmt::Debug) -> String {
    let mut text = format!("{what:?}");
    let names =
        [("NodeId(", "n"), ("ClusterId(", "c"), ("ClientId(", "k"), ("TxId(", "tx"), ("FlightId(", "m")];
    for (name, short) in names {
        while let Some(start) = text.find(name) {
            let number = start + name.len();
            let end = text[number..].find(')').map_or(text.len(), |end| number + end);
            let value = format!("{short}{}", &text[number..end]);
            text.replace_range(start..(end + 1).min(text.len()), &value);
        }
    }
    for (long, short) in [
        ("Observed { node: ", ""),
        ("observation: ", ""),
        ("EpochTerm { epoch: ", "("),
        (", term: ", "."),
        ("LogId { at: ", ""),
        ("NodeSet(", "{"),
        ("KeyRanges(", "("),
        ("Some(", "("),
    ] {
        text = text.replace(long, short);
    }
    format!("  {:>9.3} ms  {text}\n", at_us as f64 / 1000.0)
}

fn progress(done: u64, all: u64) {
    let mut stderr = std::io::stderr();
    if done.is_multiple_of(100) && stderr.is_terminal() {
        let _ = write!(stderr, "\r{done} of {all} runs\r");
    }
}
