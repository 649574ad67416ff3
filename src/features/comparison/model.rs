//! Compares ReCraft with stop-and-coordinate: the same clients, network and seed, played once with each. A
//! worker plays the runs.

use std::rc::Rc;

use recraft_history::measure::Column;
use recraft_search::compare::{CHANGE_US, COLUMN_US, Change, Means, Outcome, Played, Trial};
use recraft_search::search_job::{Report, SearchJob};
use recraft_telling::words::lists::duration;
use recraft_words::t;

/// The amounts of initial data to choose from, in bytes.
pub const DATA: [u64; 3] = [0, 1_000_000, 8_000_000];

/// The name of an amount of data.
pub fn data_title(bytes: u64) -> String {
    match bytes {
        0 => t!("no data").to_owned(),
        bytes => t!("{megabytes} MB of data", megabytes = bytes / 1_000_000),
    }
}
/// The numbers of clients to choose from.
pub const CLIENTS: [u32; 3] = [5, 20, 32];
/// How much time the curves show before and after the request for the change, in microseconds.
pub const SHOWN_US: (u64, u64) = (1_000_000, 3_000_000);

/// The settings and the results of the comparison.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Trials {
    /// Whether the page shows the comparison instead of the charts of the run.
    pub shown: bool,
    pub trial: Trial,
    /// Why the comparison failed, and what to do.
    pub failure: Option<String>,
    /// The results that have arrived so far.
    pub played: Vec<Rc<Played>>,
}

impl Trials {
    pub fn begin(&mut self) -> SearchJob {
        (self.failure, self.played) = (None, Vec::new());
        SearchJob::Compare(self.trial)
    }

    /// Handles a report of the worker.
    pub fn handle_report(&mut self, report: Report) {
        if let Report::Compared(played) = report {
            self.played.push(Rc::new(played));
        }
    }

    /// The result of one of the two ways.
    pub fn of(&self, means: Means) -> Option<&Rc<Played>> {
        self.played.iter().find(|played| played.outcome.means == means)
    }

    /// The results of both ways, when they are complete.
    pub fn both(&self) -> Option<[&Outcome; 2]> {
        Some([&self.of(Means::ALL[0])?.outcome, &self.of(Means::ALL[1])?.outcome])
    }

    /// The visible parts of all curves.
    pub fn columns(&self) -> impl Iterator<Item = &Column> {
        self.played.iter().flat_map(|played| shown(played))
    }

    /// The highest rate in the visible part of the curves, in responses per second.
    pub fn peak(&self) -> u64 {
        self.columns().map(Column::rate).max().unwrap_or(0)
    }
}

/// The visible columns of a run.
pub fn shown(played: &Played) -> &[Column] {
    let place = |us: u64| ((us / COLUMN_US) as usize).min(played.columns.len());
    &played.columns[place(CHANGE_US - SHOWN_US.0)..place(CHANGE_US + SHOWN_US.1)]
}

/// The result in a sentence.
pub fn words(change: Change, [recraft, manager]: [&Outcome; 2]) -> String {
    let took = |outcome: &Outcome| outcome.took_us.map_or_else(|| t!("never").into(), duration);
    let gap = |outcome: &Outcome| duration(outcome.longest_gap_us());
    let (took, other_took) = (took(recraft), took(manager));
    let (gap, other_gap) = (gap(recraft), gap(manager));
    match change {
        Change::Split => t!(
            "With ReCraft, both clusters answered after {took}. The longest gap was {gap}. With the manager, they answered after {other_took}. The longest gap was {other_gap}.",
            took,
            gap,
            other_took,
            other_gap
        ),
        Change::Merge => t!(
            "With ReCraft, the merged cluster answered after {took}. The longest gap was {gap}. With the manager, it answered after {other_took}. The longest gap was {other_gap}.",
            took,
            gap,
            other_took,
            other_gap
        ),
    }
}

/// The rows of the table: a title, and the value for each way.
pub fn rows([recraft, manager]: [&Outcome; 2]) -> Vec<(&'static str, [String; 2])> {
    let of = |value: &dyn Fn(&Outcome) -> Option<String>| {
        [recraft, manager].map(|outcome| value(outcome).unwrap_or_else(|| "–".into()))
    };
    let rate = |per_second: f64| Some((per_second.round() as u64).to_string());
    let gap = |outcome: &Outcome, half: usize| outcome.gaps.get(half).map(|gap| duration(gap.us));
    vec![
        (t!("Time until the new clusters serve"), of(&|it| it.took_us.map(duration))),
        (t!("Longest gap, keys before i"), of(&|it| gap(it, 0))),
        (t!("Longest gap, keys from i on"), of(&|it| gap(it, 1))),
        (t!("Responses per second, before"), of(&|it| rate(it.before.per_second))),
        (t!("Responses per second, first 2 s"), of(&|it| rate(it.during.per_second))),
        (t!("Responses per second, at the end"), of(&|it| rate(it.after.per_second))),
        (t!("Median latency, first 2 s"), of(&|it| it.during.median_us.map(duration))),
        (t!("99th percentile latency, first 2 s"), of(&|it| it.during.p99_us.map(duration))),
        (t!("Violations"), of(&|it| Some(it.violations.to_string()))),
    ]
}

#[cfg(test)]
mod tests {
    use recraft_sim::code::{read, write};

    use super::*;

    #[test]
    fn a_comparison_gives_two_curves_a_table_and_a_summary() {
        let mut trials = Trials::default();
        trials.trial.data_bytes = 0;
        let search_job: SearchJob = read(&write(&trials.begin())).unwrap();
        assert_eq!(trials.both(), None);
        search_job.play(&mut |report| trials.handle_report(read(&write(&report)).unwrap()));
        let both = trials.both().unwrap();
        assert_eq!(both[0].before, both[1].before, "the same seed and load");
        assert_eq!(rows(both)[0].1[0], duration(both[0].took_us.unwrap()));
        assert!(words(Change::Split, both).starts_with("With ReCraft, both clusters answered after "));
        for played in &trials.played {
            assert_eq!(shown(played).len(), 80);
        }
        assert!(trials.peak() > 100);
    }
}
