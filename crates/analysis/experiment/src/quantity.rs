//! The words for what is measured: its title, its meaning and its unit.

use recraft_explain::words::lists::decimal;
use recraft_i18n::{decimal_mark, t};
use recraft_scenario::model::Quantity;

use crate::Design;

impl Design {
    #[must_use]
    pub fn title_of(&self, quantity: Quantity) -> String {
        match quantity {
            Quantity::LongestGap => t!("Longest gap").into(),
            Quantity::TimeUntil => self.until.as_ref().map_or_default(|until| until.title.clone()),
            Quantity::Downtime => t!(in "lane": "Downtime").into(),
            Quantity::WithoutLeader => t!("Without a leader").into(),
            Quantity::Elections => t!(in "measure": "Elections").into(),
            Quantity::Latency50 => t!("Median latency").into(),
            Quantity::Latency99 => t!("p99 latency").into(),
        }
    }
}

pub(crate) fn meaning(quantity: Quantity) -> &'static str {
    match quantity {
        Quantity::LongestGap => {
            t!("A gap is a time in which clients wait for some keys, and get no response.")
        }
        Quantity::TimeUntil => t!("The time counts from the start of the measurement."),
        Quantity::Downtime => t!("Downtime is the total time in which some keys cannot be written."),
        Quantity::WithoutLeader => {
            t!("This is the total time in which some keys have no leader that can commit.")
        }
        Quantity::Elections => t!("Only elections that a node has won count."),
        Quantity::Latency50 | Quantity::Latency99 => {
            t!(
                "Latency counts from the first attempt. A waiting client sends nothing new, so real latency can be worse."
            )
        }
    }
}

/// How the amounts of a quantity are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Count,
    /// The amounts themselves are in microseconds.
    Milliseconds,
}

impl Unit {
    pub(crate) fn of(quantity: Quantity) -> Self {
        if quantity == Quantity::Elections { Self::Count } else { Self::Milliseconds }
    }

    /// An amount without its unit. A time below 10 ms has one decimal, unless it is whole.
    pub(crate) fn number(self, amount: u64) -> String {
        match (self, amount) {
            (Self::Count, count) => grouped(count),
            (Self::Milliseconds, us @ 1..9_950) if !us.is_multiple_of(1_000) => decimal(us, 3, 1),
            (Self::Milliseconds, us) => grouped((us + 500) / 1_000),
        }
    }

    /// An amount with its unit.
    pub(crate) fn words(self, amount: u64) -> String {
        match self {
            Self::Count => self.number(amount),
            Self::Milliseconds => self.number(amount) + " ms",
        }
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
