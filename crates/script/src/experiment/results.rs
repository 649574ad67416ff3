//! What is measured, and the results of the runs.

use recraft_telling::words::lists::decimal;
use recraft_words::{decimal_mark, t};

use super::Design;

/// The condition that is measured by itself in a run with a split or a merge.
pub(super) const SERVE: &str = "the new clusters serve";

/// What can be measured. [`Meter`](recraft_history::measure::Meter) has the definitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    LongestGap,
    /// From the line `measure` until a condition is first met after the last command.
    TimeUntil,
    WithoutLeader,
    Elections,
    Latency50,
    Latency99,
}

impl Quantity {
    pub const ALL: [Self; 6] = [
        Self::LongestGap,
        Self::TimeUntil,
        Self::WithoutLeader,
        Self::Elections,
        Self::Latency50,
        Self::Latency99,
    ];

    /// Its name for programs. Times are in microseconds.
    #[must_use]
    pub const fn key(self) -> &'static str {
        match self {
            Self::LongestGap => "longest_gap_us",
            Self::TimeUntil => "time_until_us",
            Self::WithoutLeader => "without_leader_us",
            Self::Elections => "elections",
            Self::Latency50 => "latency_50_us",
            Self::Latency99 => "latency_99_us",
        }
    }

    #[must_use]
    pub fn title(self, design: &Design) -> String {
        match self {
            Self::LongestGap => t!("Longest gap").into(),
            Self::TimeUntil => match design.until.split_once(' ') {
                _ if design.until == SERVE => t!("Until the new clusters serve").into(),
                Some((cluster, "has a leader")) => t!("Until {cluster} has a leader", cluster),
                _ => t!("Until “{condition}”", condition = design.until),
            },
            Self::WithoutLeader => t!("Without a leader").into(),
            Self::Elections => t!(in "measure": "Elections").into(),
            Self::Latency50 => t!("Median latency").into(),
            Self::Latency99 => t!("Latency, 99 %").into(),
        }
    }

    #[must_use]
    pub fn meaning(self) -> &'static str {
        match self {
            Self::LongestGap => {
                t!("A gap is a time in which clients wait for some keys, and get no response.")
            }
            Self::TimeUntil => t!("The time counts from the start of the measurement."),
            Self::WithoutLeader => {
                t!("This is the total time in which some keys have no leader that can commit.")
            }
            Self::Elections => t!("Only elections that a node has won count."),
            Self::Latency50 | Self::Latency99 => {
                t!(
                    "Latency counts from the first attempt. A waiting client sends nothing new, so real latency can be worse."
                )
            }
        }
    }

    /// An amount without its unit. Times are in milliseconds.
    #[must_use]
    pub fn number(self, amount: u64) -> String {
        match amount {
            count if self == Self::Elections => grouped(count),
            us @ 1..9_950 if !us.is_multiple_of(1_000) => decimal(us, 3, 1),
            us => grouped((us + 500) / 1_000),
        }
    }

    /// An amount with its unit.
    #[must_use]
    pub fn words(self, amount: u64) -> String {
        self.number(amount) + if self == Self::Elections { "" } else { " ms" }
    }
}

/// A number with its digits in groups of three.
fn grouped(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!(
            "{}{}{:03}",
            grouped(number / 1_000),
            if decimal_mark() == '.' { ',' } else { '\u{a0}' },
            number % 1_000
        ),
    }
}

/// One measure of one run. A run that does not recover in time ranks above all numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Value {
    /// Microseconds, or a count.
    Is(u64),
    /// Not within [the limit](Design::limit_us) of the experiment.
    Never,
    /// There was nothing to measure, for example no request.
    Missing,
}

/// The result of one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dot {
    pub case: usize,
    /// The place of its seed.
    pub nth: u32,
    /// In the order of [`Quantity::ALL`]. Empty if a line was impossible in this run: it did not apply.
    pub values: Vec<Value>,
    /// The longest time between two responses in which a leader was ready, but all clients waited for silent nodes.
    pub silent_wait_us: u64,
    /// Why it did not apply.
    pub impossible: Option<Impossible>,
    /// Whether a cluster had no leader even before the fault. A fault that is meant to come before the first election
    /// does not count.
    pub had_no_leader: bool,
    pub is_violated: bool,
    /// How many steps the simulator took.
    pub events: u64,
}

/// A line that could not be carried out in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Impossible {
    /// Counted from 1.
    pub line: usize,
    pub text: String,
    pub why: String,
}

impl Impossible {
    #[must_use]
    pub fn words(&self) -> String {
        t!("Line {line}, “{text}”: {what}", line = self.line, text = self.text, what = self.why)
    }
}

impl Dot {
    /// `None` if the run did not apply.
    #[must_use]
    pub fn value(&self, quantity: Quantity) -> Option<Value> {
        self.values.get(quantity as usize).copied()
    }
}

/// The dots that have arrived so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Results {
    cases: usize,
    /// By seed, and then by case.
    dots: Vec<Option<Dot>>,
    /// How many of them are there without a hole.
    whole: usize,
}

impl Results {
    #[must_use]
    pub fn new(design: &Design) -> Self {
        let cases = design.cases.len();
        Self { cases, dots: vec![None; cases * design.seeds as usize], whole: 0 }
    }

    pub fn add(&mut self, dot: Dot) {
        if let Some(place) = self.dots.get_mut(dot.nth as usize * self.cases + dot.case) {
            *place = Some(dot);
        }
        self.whole += self.dots[self.whole..].iter().take_while(|dot| dot.is_some()).count();
    }

    /// How many seeds are finished in every case, without a hole. Only they count: bad runs take longer, so the runs that
    /// happen to be finished would look too good.
    #[must_use]
    pub fn seeds(&self) -> u32 {
        self.whole.checked_div(self.cases).unwrap_or(0) as u32
    }

    #[must_use]
    pub const fn is_complete(&self) -> bool {
        self.whole == self.dots.len()
    }

    /// The dots of these seeds.
    pub fn dots(&self) -> impl Iterator<Item = &Dot> + Clone {
        self.dots[..self.seeds() as usize * self.cases].iter().flatten()
    }

    #[must_use]
    pub fn get(&self, case: usize, nth: u32) -> Option<&Dot> {
        self.dots.get(nth as usize * self.cases + case)?.as_ref()
    }
}
