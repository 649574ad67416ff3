//! Finds a random run that shows each deliberate mistake. Then makes the run shorter, and writes it into a
//! folder as a scenario.
//!
//! `cargo run --profile native -p recraft-scenario --example mistake_scenarios -- content/scenarios/mistakes [MISTAKE
//! …]`

use std::fmt::Write;
use std::path::Path;

use recraft_checks::Property;
use recraft_protocol::mistakes::Mistake;
use recraft_scenario::write;
use recraft_search::explore::mistakes::{knobs_for, only_delays, runs_for};
use recraft_search::explore::shrink::{Limits, Shrunk, shrink};
use recraft_search::explore::{Campaign, FailureKind};

/// The seed of the random runs.
const SEED: u64 = 1;
/// How many failing runs are made shorter. The shortest result is kept.
const CHOICES: usize = 4;

fn main() -> std::io::Result<()> {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let folder = words.first().map_or("content/scenarios/mistakes", String::as_str);
    let named: Vec<Mistake> = words.iter().filter_map(|word| Mistake::named(word)).collect();
    for mistake in if named.is_empty() { Mistake::ALL.to_vec() } else { named } {
        let Some(shrunk) = smallest(mistake) else {
            println!("{mistake} was not found");
            continue;
        };
        let path = Path::new(folder).join(format!("{mistake}.scenario"));
        std::fs::write(path, scenario(mistake, &shrunk))?;
        println!(
            "{mistake}: {} commands, {} replays, {}",
            shrunk.run.commands.len(),
            shrunk.replays,
            shrunk.failure.kind()
        );
    }
    Ok(())
}

/// Makes the first runs that show a mistake shorter, and returns the shortest.
fn smallest(mistake: Mistake) -> Option<Shrunk> {
    let campaign = Campaign { seed: SEED, runs: runs_for(mistake), knobs: knobs_for(mistake) };
    let limits = Limits { replays_max: 3_000, seeds: 5 };
    let outcomes = (0..campaign.runs).map(|nth| campaign.explore(nth));
    let shows =
        |kind: FailureKind| !matches!(kind, FailureKind::Stuck | FailureKind::Late) || only_delays(mistake);
    outcomes
        .filter(|outcome| outcome.failure.as_ref().is_some_and(|failure| shows(failure.kind())))
        .take(CHOICES)
        .filter_map(|outcome| shrink(&outcome, limits))
        .min_by_key(|shrunk| (shrunk.run.commands.len(), shrunk.ended_us))
}

fn scenario(mistake: Mistake, shrunk: &Shrunk) -> String {
    let told = write(&shrunk.run, shrunk.ended_us);
    let (version, story) = told.split_once('\n').unwrap_or_default();
    let mut text = format!("{version}\n");
    let _ = writeln!(text, "# A random search found this run and made it shorter: see `docs/what-if.md`.");
    let _ = writeln!(text, "title \"Deliberate mistake: {mistake}\"");
    // The library is always played in the latest edition.
    text.extend(story.split_inclusive('\n').filter(|line| !line.starts_with("edition ")));
    if matches!(shrunk.failure.kind(), FailureKind::Stuck | FailureKind::Late) {
        let _ = writeln!(text, "expect not everything is settled");
    }
    let world = shrunk.run.play(shrunk.ended_us);
    for property in Property::ALL {
        if !world.checks().status(property).violations.is_empty() {
            let _ = writeln!(text, "expect violation {property}");
        }
    }
    text
}
