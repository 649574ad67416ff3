//! `recraft compare`: compares ReCraft with the stop-and-coordinate baseline, on the same seeds and with the
//! same load.

use std::fmt::Write as _;

use clap::{Args, ValueEnum};
use recraft_history::measure::Summary;
use recraft_protocol::settings::Delay;
use recraft_scenario::time_text;
use recraft_search::compare::{AFTER_US, CHANGE_US, Change, Means, Measurement, Trial, rounded_ms};
use recraft_sim::baseline::ManagerSetup;
use recraft_sim::setup::NetworkSetup;
use recraft_sim::stage::DATA_MAX;
use serde::Serialize;

use crate::files::print;
use crate::interrupt;
use crate::verdict::Verdict;

/// The name of the JSON format, and its version.
const FORMAT: &str = "recraft-compare";
const VERSION: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum What {
    /// Split one cluster into two
    Split,
    /// Merge two clusters
    Merge,
}

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// What to compare (default: both)
    #[arg(value_enum, value_name = "CHANGE")]
    change: Option<What>,
    /// The number of seeds
    #[arg(long, default_value_t = 5, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=1000))]
    seeds: u64,
    /// The first seed. The next seeds follow it
    #[arg(long, default_value_t = 1, value_name = "S")]
    seed: u64,
    /// The number of nodes. Each of the two clusters has half of them
    #[arg(long, default_value_t = 6, value_name = "N", value_parser = clap::value_parser!(u32).range(2..=100))]
    nodes: u32,
    /// The number of clients
    #[arg(long, default_value_t = 32, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=32))]
    clients: u32,
    /// How long each client waits between a response and its next request, in milliseconds
    #[arg(long, default_value_t = 10, value_name = "MS", value_parser = clap::value_parser!(u64).range(1..=10_000))]
    pause: u64,
    /// The amount of data at the start, in kilobytes
    #[arg(long, default_value_t = 1_000, value_name = "KB", value_parser = clap::value_parser!(u64).range(0..=DATA_MAX / 1_000))]
    data: u64,
    /// How many kilobytes of data a link transfers per second. With 0, the size of the data does not matter
    #[arg(long, default_value_t = 10_000, value_name = "KB/S")]
    bandwidth: u64,
    /// How long the manager needs to start a node, in milliseconds
    #[arg(long, default_value_t = 100, value_name = "MS", value_parser = clap::value_parser!(u64).range(0..=60_000))]
    start: u64,
    /// The one-way latency of a message, in microseconds: minimum and maximum
    #[arg(long, num_args = 2, default_values_t = [10_000, 20_000], value_names = ["MIN", "MAX"], value_parser = clap::value_parser!(u64).range(1..=10_000_000))]
    latency: Vec<u64>,
    /// Print one JSON document for each change, with the result of every run
    #[arg(long)]
    json: bool,
}

/// The results of one change for all seeds.
#[derive(Serialize)]
struct Document<'a> {
    format: &'static str,
    version: u32,
    trial: &'a Trial,
    change_at_us: u64,
    ended_us: u64,
    runs: &'a [Measurement],
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    interrupt::listen();
    let [min_us, max_us] = options.latency[..] else { return Ok(Verdict::BadInput) };
    if max_us < min_us {
        return Err(format!("--latency: the minimum ({min_us}) is larger than the maximum ({max_us})"));
    }
    let changes = match options.change {
        None => &[Change::Split, Change::Merge][..],
        Some(What::Split) => &[Change::Split],
        Some(What::Merge) => &[Change::Merge],
    };
    let mut verdict = Verdict::Held;
    for &change in changes {
        let trial = trial(options, change, Delay { min_us, max_us });
        let mut measurements = Vec::new();
        for seed in (0..options.seeds).map(|nth| options.seed.wrapping_add(nth)) {
            for means in Means::ALL {
                if interrupt::asked() {
                    return Ok(verdict.max(Verdict::Interrupted));
                }
                measurements.push(Trial { seed, ..trial }.play(means));
            }
        }
        let sound = measurements
            .iter()
            .all(|measurement| measurement.violations == 0 && measurement.took_us.is_some());
        verdict = verdict.max(if sound { Verdict::Held } else { Verdict::Failed });
        print(&if options.json {
            json(&trial, &measurements)
        } else {
            table(&trial, options.seeds, &measurements)
        });
    }
    Ok(verdict)
}

fn trial(options: &Options, change: Change, latency: Delay) -> Trial {
    let rate = (options.bandwidth > 0).then(|| options.bandwidth.saturating_mul(1_000));
    Trial {
        change,
        nodes: options.nodes,
        clients: options.clients,
        pause_us: options.pause * 1_000,
        data_bytes: options.data * 1_000,
        network: NetworkSetup { latency, bytes_per_second: rate, ..NetworkSetup::default() },
        manager: ManagerSetup { start_us: options.start * 1_000 },
        seed: options.seed,
    }
}

fn json(trial: &Trial, runs: &[Measurement]) -> String {
    let document = Document {
        format: FORMAT,
        version: VERSION,
        trial,
        change_at_us: CHANGE_US,
        ended_us: CHANGE_US + AFTER_US,
        runs,
    };
    serde_json::to_string(&document).unwrap_or_default() + "\n"
}

/// The median, with the smallest and the largest value if they differ.
fn spread(mut values: Vec<u64>, show: impl Fn(u64) -> String) -> String {
    values.sort_unstable();
    match values[..] {
        [] => "-".into(),
        [one] => show(one),
        [least, .., most] => format!("{} ({} – {})", show(values[values.len() / 2]), show(least), show(most)),
    }
}

/// One of the measured phases of a change.
type Phase = fn(&Measurement) -> &Summary;

/// Microseconds as milliseconds, rounded.
fn ms(us: u64) -> String {
    format!("{} ms", rounded_ms(us))
}

fn table(trial: &Trial, seeds: u64, measurements: &[Measurement]) -> String {
    let what = match trial.change {
        Change::Split => format!("One cluster of {} nodes is split into two", trial.nodes),
        Change::Merge => format!("Two clusters with {} nodes in total are merged", trial.nodes),
    };
    let bandwidth = match trial.network.bytes_per_second {
        Some(rate) => format!("{} kB of data per second on a link", rate / 1_000),
        None => "data of any size without delay".into(),
    };
    let mut text = format!(
        "{what}. {} clients with a pause of {}, {} kB of data, latency {} to {}, {bandwidth}. A node starts in {}. {seeds} {}.\n\n",
        trial.clients,
        time_text(trial.pause_us),
        trial.data_bytes / 1_000,
        time_text(trial.network.latency.min_us),
        time_text(trial.network.latency.max_us),
        time_text(trial.manager.start_us),
        if seeds == 1 { "seed" } else { "seeds: median (minimum – maximum)" },
    );
    let _ = writeln!(text, "{:<34}{:>32}{:>32}", "", "ReCraft", "stop-and-coordinate");
    let mut row = |name: &str, value: &dyn Fn(&Measurement) -> Option<u64>, show: &dyn Fn(u64) -> String| {
        let cell = |means| {
            let of = measurements.iter().filter(|measurement| measurement.means == means);
            spread(of.filter_map(value).collect(), show)
        };
        let _ =
            writeln!(text, "{name:<34}{:>32}{:>32}", cell(Means::Recraft), cell(Means::StopAndCoordinate));
    };
    row("until the new clusters serve", &|measurement| measurement.took_us, &ms);
    for (place, keys) in ["longest gap, keys before i", "longest gap, keys from i on"].iter().enumerate() {
        row(keys, &|measurement| measurement.gaps.get(place).map(|gap| gap.us), &ms);
    }
    let phases: [(&str, Phase); 3] = [
        ("before (3 s)", |measurement| &measurement.before),
        ("first 2 s", |measurement| &measurement.during),
        ("after (3 s)", |measurement| &measurement.after),
    ];
    for (name, of) in phases {
        let rate = |measurement: &Measurement| Some(of(measurement).per_second.round() as u64);
        row(&format!("responses per second, {name}"), &rate, &|rate| rate.to_string());
        row(&format!("median latency, {name}"), &|measurement| of(measurement).median_us, &ms);
        row(&format!("99th percentile, {name}"), &|measurement| of(measurement).p99_us, &ms);
    }
    let violations: u64 = measurements.iter().map(|measurement| measurement.violations).sum();
    let unfinished = measurements.iter().filter(|measurement| measurement.took_us.is_none()).count();
    let _ = writeln!(text, "\nviolations: {violations}; changes that did not finish: {unfinished}\n");
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn several_values_show_their_median_minimum_and_maximum() {
        assert_eq!(spread(vec![3_000, 1_000, 9_400], ms), "3 ms (1 ms – 9 ms)");
        assert_eq!((spread(vec![1_600], ms), spread(vec![], ms)), ("2 ms".into(), "-".into()));
    }
}
