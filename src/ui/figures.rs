//! The measured figures of a part of a run, in words. The charts and the comparison of branches show the same ones.

use recraft_explain::words::lists::duration;
use recraft_history::measure::{Figures, Lasted};
use recraft_i18n::t;

/// The names of the figures, in the order of [`values`].
pub fn names() -> [&'static str; 5] {
    [
        t!("Longest gap"),
        t!("Without a leader"),
        t!(in "measure": "Elections"),
        t!("Median latency"),
        t!("p99 latency"),
    ]
}

pub fn time(lasted: Option<Lasted>) -> String {
    match lasted {
        None => "–".into(),
        Some(Lasted { us: 0, is_open: false }) => "0".into(),
        Some(Lasted { us, is_open: false }) => duration(us),
        Some(Lasted { us, is_open: true }) => t!("{time} so far", time = duration(us)),
    }
}

pub fn values(figures: &Figures) -> [String; 5] {
    let elections = figures.elections.to_string();
    [
        time(figures.longest_gap),
        time(Some(figures.without_leader)),
        elections,
        time(figures.latency_50),
        time(figures.latency_99),
    ]
}
