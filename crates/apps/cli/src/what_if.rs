//! `recraft what-if`: plays an experiment on all cores.

use std::io::{IsTerminal, Write};
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use recraft_experiment::export::{self, Format};
use recraft_experiment::{Experiment, PlayOptions, Quantity};

use crate::files::{Bad, complain, load, print};
use crate::interrupt;
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The experiment, or a link to it; - is the standard input. `recraft list` shows the ready ones
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Print all measures of each run as CSV
    #[arg(long, group = "format")]
    csv: bool,
    /// Print all figures, and all measures of each run, as JSON
    #[arg(long, group = "format")]
    json: bool,
    /// Print the chart as SVG
    #[arg(long, group = "format")]
    svg: bool,
    /// Print the run of this row and this seed as a scenario. The first row is 1
    #[arg(long, num_args = 2, value_names = ["ROW", "SEED"], group = "format")]
    run: Vec<u64>,
    /// Show this measure in the table or the chart (default: that of the line `measure`)
    #[arg(long, value_name = "NAME")]
    measure: Option<Measure>,
    /// The number of seeds (default: that of the line `seeds`, or 200)
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    seeds: Option<u32>,
    /// The number of threads (default: one for each core)
    #[arg(long, value_name = "J", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
}

/// In the order of [`Quantity::ALL`].
#[derive(Clone, Copy, Debug, ValueEnum)]
enum Measure {
    LongestGap,
    TimeUntil,
    WithoutLeader,
    Elections,
    #[value(name = "latency-50")]
    Latency50,
    #[value(name = "latency-99")]
    Latency99,
    Downtime,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let read = load(&options.file).and_then(|scenario| Experiment::read(&scenario.text).map_err(Bad::Text));
    let mut experiment = match read {
        Ok(experiment) => experiment,
        Err(bad) => return Ok(complain(&options.file, &bad)),
    };
    if let Some(seeds) = options.seeds {
        experiment.set_seeds(seeds).map_err(|too_many| too_many.to_string())?;
    }
    let design = experiment.design();
    if let [row, seed] = options.run[..] {
        let nth = u32::try_from(seed.wrapping_sub(design.first_seed))
            .map_err(|_| format!("--run: the first seed is {}", design.first_seed))?;
        let replay = usize::try_from(row.wrapping_sub(1)).ok().and_then(|case| experiment.replay(case, nth));
        let replay = replay.ok_or_else(|| format!("--run: the rows are 1 to {}", design.cases.len()))?;
        if !replay.problem.is_empty() {
            eprintln!("recraft: {}", replay.problem);
        }
        print(&recraft_scenario::write(&replay.run, replay.at.at_us + 2 * design.within_us));
        return Ok(Verdict::Held);
    }
    let quantity = options.measure.map_or(design.quantity, |measure| Quantity::ALL[measure as usize]);
    if quantity == Quantity::TimeUntil && design.until.is_none() {
        return Err(
            "--measure time-until needs a line such as `measure time until c1 has a leader within 5s`".into(),
        );
    }
    interrupt::listen();
    let threads = options.jobs.map_or(PlayOptions::default().threads, usize::from);
    let results = experiment
        .play_all(&design, PlayOptions { threads, should_stop: interrupt::asked, on_progress: progress });
    let formats = [(options.csv, Format::Csv), (options.json, Format::Json), (options.svg, Format::Svg)];
    let format = formats.into_iter().find(|(is, _)| *is).map_or(Format::Table, |(_, format)| format);
    print(&export::write(&design, &results, quantity, format));
    if !results.is_complete() {
        eprintln!("interrupted: these are the results of the first {} seeds", results.seeds());
    }
    let violated = results.dots().find(|dot| dot.is_violated);
    if let Some(dot) = violated {
        eprintln!(
            "a run violates a safety property; --run {} {} prints it",
            dot.case + 1,
            design.seed(dot.nth)
        );
    }
    Ok(match violated {
        Some(_) => Verdict::Failed,
        None if results.is_complete() => Verdict::Held,
        None => Verdict::Interrupted,
    })
}

fn progress(begun: usize, all: usize) {
    let mut stderr = std::io::stderr();
    if (begun.is_multiple_of(20) || begun + 1 == all) && stderr.is_terminal() {
        let line = if begun + 1 == all { String::new() } else { format!("{begun} of {all} runs") };
        let _ = write!(stderr, "\r{line:<24}\r");
    }
}
