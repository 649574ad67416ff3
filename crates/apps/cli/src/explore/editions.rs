//! `recraft explore --against`: compares two editions of the protocol.

use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use recraft_search::editions::{Comparison, Finding, Measure, Measured, Pair, findings};

use crate::files::print;
use crate::interrupt;
use crate::output::{FileKind, save_in};
use crate::verdict::Verdict;

/// With fewer runs, even a large harm can stay hidden.
const RUNS_MIN: u64 = 1_000;

pub(super) fn run(
    comparison: &Comparison,
    runs: u64,
    jobs: u64,
    folder: Option<&Path>,
) -> Result<Verdict, String> {
    let Comparison { earlier, later, .. } = *comparison;
    if earlier == later {
        return Err(format!("both editions are {later}; name another one with --against or --edition"));
    }
    let pairs = play(comparison, runs, jobs);
    let found = findings(&pairs);
    let mut text =
        format!("Edition {later} against edition {earlier}, with {} runs in each.\n\n", pairs.len());
    text += &table(comparison, &pairs);
    if found.is_empty() {
        text += &format!("\nNo kind of runs was found in which edition {later} is clearly worse.\n");
        if (pairs.len() as u64) < RUNS_MIN {
            text += &format!("These are too few runs to rely on this. Use at least {RUNS_MIN}.\n");
        }
    } else {
        text += &format!("\nEdition {later} is clearly worse in these kinds of runs:\n");
    }
    for finding in &found {
        text += &describe(comparison, finding);
        if let Some(folder) = folder {
            text += &save_example(comparison, finding.example.nth, folder)?;
        }
    }
    print(&text);
    if interrupt::asked() {
        eprintln!("interrupted: these are the results so far");
    }
    Ok(match (found.is_empty(), interrupt::asked()) {
        (false, _) => Verdict::Failed,
        (true, true) => Verdict::Interrupted,
        (true, false) => Verdict::Held,
    })
}

fn play(comparison: &Comparison, runs: u64, jobs: u64) -> Vec<Pair> {
    let next = AtomicU64::new(0);
    let pairs = Mutex::new(Vec::new());
    std::thread::scope(|scope| {
        for _ in 0..jobs {
            scope.spawn(|| {
                loop {
                    let nth = next.fetch_add(1, Ordering::Relaxed);
                    if nth >= runs || interrupt::asked() {
                        break;
                    }
                    let pair = comparison.play(nth);
                    if let Ok(mut pairs) = pairs.lock() {
                        pairs.push(pair);
                    }
                    super::progress(nth + 1, runs);
                }
            });
        }
    });
    pairs.into_inner().unwrap_or_default()
}

/// The mean of each measure over all runs, and how often the later edition is worse or better.
fn table(comparison: &Comparison, pairs: &[Pair]) -> String {
    let row = |[name, earlier, later, worse, better]: [&str; 5]| {
        format!("{name:<18}{earlier:>12}{later:>12}{worse:>10}{better:>10}\n")
    };
    let editions = [comparison.earlier, comparison.later].map(|edition| format!("edition {edition}"));
    let mut text = row(["mean of all runs", &editions[0], &editions[1], "worse", "better"]);
    for measure in Measure::ALL {
        let mean = |of: fn(&Pair) -> Measured| {
            let mean =
                pairs.iter().map(|pair| of(pair).of(measure)).sum::<u64>() as f64 / pairs.len().max(1) as f64;
            match measure {
                Measure::LongestGap | Measure::CatchUp => format!("{mean:.0} ms"),
                Measure::SnapshotsSent => format!("{mean:.2}"),
                Measure::LongestLog => format!("{mean:.0}"),
            }
        };
        let worse = pairs.iter().filter(|pair| pair.is_worse(measure));
        let better = pairs.iter().filter(|pair| pair.is_better(measure));
        text += &row([
            measure.name(),
            &mean(|pair| pair.earlier),
            &mean(|pair| pair.later),
            &worse.count().to_string(),
            &better.count().to_string(),
        ]);
    }
    text
}

fn describe(comparison: &Comparison, finding: &Finding) -> String {
    let Finding { kind, measure, runs, worse, better, example } = *finding;
    format!(
        "\n{}, in {kind}\n  worse in {worse} of {runs} runs, better in {better}\n  a typical worse run is number {}: {} in edition {}, {} in edition {}\n",
        measure.name(),
        example.nth,
        measure.text(example.earlier.of(measure)),
        comparison.earlier,
        measure.text(example.later.of(measure)),
        comparison.later,
    )
}

/// Saves both runs of a pair as scenarios. Returns the lines with their names.
fn save_example(comparison: &Comparison, nth: u64, folder: &Path) -> Result<String, String> {
    let mut text = String::new();
    for edition in [comparison.earlier, comparison.later] {
        let played = comparison.plan(nth).play(edition);
        let name = format!("{}-{nth}-edition-{edition}.scenario", comparison.seed);
        save_in(folder, &name, FileKind::Scenario, &recraft_scenario::write(&played.run, played.ended_us))?;
        text += &format!("  saved as {}\n", folder.join(name).display());
    }
    Ok(text)
}
