//! Where real outages stand among the runs, and what that proves.

use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_scenario::model::Observed;
use serde::Serialize;

use crate::chart::RUNS_FOR_95;
use crate::{Row, Value};

use super::{Basis, Real, words};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Standing {
    /// From the best run to the 95 % value.
    Usual,
    /// Its bounds include usual times, and at least half of its bar is not beyond the worst run.
    Fits,
    /// Above the 95 % value.
    Rare,
    Longer,
    Shorter,
    /// Its bounds include usual times, but most of its bar is beyond the worst run.
    Unclear,
}

impl Standing {
    /// `None` if the row has too few runs, or too many that do not recover.
    pub(crate) fn of(outage: Observed, row: &Row) -> Option<Self> {
        let best_us = row.dots.first()?.value.amount()?;
        let figures = row.figures?;
        let p95_us = figures.p95?.amount()?;
        let max_us = outage.max_us.unwrap_or(u64::MAX);
        let slowest_us = row.dots.iter().rev().find_map(|dot| dot.value.amount())?;
        Some(if Value::Is(outage.min_us) > figures.worst {
            Self::Longer
        } else if max_us < best_us {
            Self::Shorter
        } else if outage.min_us > p95_us {
            Self::Rare
        } else if outage.min_us >= best_us && max_us <= p95_us {
            Self::Usual
        } else if outage.min_us.midpoint(max_us) <= slowest_us {
            Self::Fits
        } else {
            Self::Unclear
        })
    }

    fn counted(self, count: usize) -> String {
        match self {
            Self::Usual => tn!(count, "{count} is usual", "{count} are usual"),
            Self::Fits => tn!(count, "{count} can be usual", "{count} can be usual"),
            Self::Rare => tn!(count, "{count} is rare", "{count} are rare"),
            Self::Longer => tn!(count, "{count} is longer than all runs", "{count} are longer than all runs"),
            Self::Shorter => {
                tn!(count, "{count} is shorter than all runs", "{count} are shorter than all runs")
            }
            Self::Unclear => tn!(count, "{count} has very wide bounds", "{count} have very wide bounds"),
        }
    }
}

/// Names the outage that the experiment is about, where no verdict does. A table has no other place for it.
pub(crate) fn own_length(real: &Real) -> Option<String> {
    Some(t!("Your outage lasted {time}.", time = words(real.own?)))
}

/// One line for the outage that the experiment is about, and one for all of them.
pub(crate) fn lines(real: &Real, row: &Row) -> Vec<String> {
    if real.has_other_cause {
        let why = t!(
            "A majority was missing in your outage, and no node could win an election then. The runs play only the failure of the leader, so the lab does not compare them with it."
        );
        let mut lines = vec![why.to_owned()];
        lines.extend(own_length(real));
        return lines;
    }
    let standings: Vec<Standing> = real.all.iter().filter_map(|outage| Standing::of(*outage, row)).collect();
    if standings.is_empty() {
        return vec![t!(
            "A comparison with a real outage needs at least {runs} runs, and 95 % of them must recover.",
            runs = RUNS_FOR_95
        )];
    }
    let mut lines = Vec::new();
    if real.basis == Basis::Transfer {
        lines.push(t!("A transfer waits only for messages and disks. Enter your own times for these before you compare.").into());
    }
    if real.basis == Basis::SeveralFaults {
        lines.push(t!("These runs play more than one fault. If they fit, that does not prove that the same has happened.").into());
    }
    lines.extend(real.own.and_then(|outage| of_one(real.basis, outage, row)));
    if real.has_row() {
        lines.push(of_all(real, &standings));
    }
    if real.is_assumed {
        lines.push(t!("At least one real length is assumed. The log does not prove it.").into());
    }
    if real.basis == Basis::ElectionWithoutPreVote && standings.contains(&Standing::Longer) {
        lines.push(t!("Without Pre-Vote, the worst runs of the lab are too short.").into());
    }
    lines
}

fn of_one(basis: Basis, outage: Observed, row: &Row) -> Option<String> {
    let time = words(outage);
    let runs = row.dots.len();
    let is_election = matches!(basis, Basis::Election | Basis::ElectionWithoutPreVote);
    // Split votes are so rare that a few hundred runs can have none.
    let fits_two_elections = Value::Is(outage.min_us / 2) <= row.figures?.p95?;
    Some(match Standing::of(outage, row)? {
        Standing::Usual if is_election => t!("Your outage of {time} is usual for these timers.", time),
        Standing::Usual => t!("Your outage of {time} is usual for these settings.", time),
        Standing::Fits => t!("Your outage of {time} can be usual. Only its bounds are known.", time),
        Standing::Unclear => t!(
            "Your outage of {time} can be usual, or much longer than the runs. Its bounds are too wide to decide.",
            time
        ),
        Standing::Rare if outage.max_us.map_or(Value::Never, Value::Is) > row.figures?.worst => {
            t!("Your outage of {time} is longer than 95 % of the runs, and perhaps longer than all.", time)
        }
        Standing::Rare => t!("Your outage of {time} is rare: it is longer than 95 % of the runs.", time),
        Standing::Shorter if is_election => t!(
            "Your outage of {time} is shorter than all {runs} runs. Perhaps the leader had failed earlier than the log shows, or a follower did not wait for its whole timeout.",
            time,
            runs
        ),
        Standing::Shorter => t!("Your outage of {time} is shorter than all {runs} runs.", time, runs),
        Standing::Longer if is_election && fits_two_elections => {
            t!(
                "Your outage of {time} is longer than all {runs} runs. One election does not explain it, but two in a row could.",
                time,
                runs
            )
        }
        Standing::Longer if is_election => {
            t!(
                "Your outage of {time} is longer than all {runs} runs: the election does not explain it.",
                time,
                runs
            )
        }
        Standing::Longer => t!("Your outage of {time} is longer than all {runs} runs.", time, runs),
    })
}

fn of_all(real: &Real, standings: &[Standing]) -> String {
    use Standing::{Fits, Longer, Rare, Shorter, Unclear, Usual};
    if standings.len() > 1 && standings.iter().all(|standing| *standing == Usual) {
        return t!("All {count} real outages are usual.", count = standings.len());
    }
    let mut parts = Vec::new();
    for kind in [Usual, Fits, Rare, Longer, Shorter, Unclear] {
        let count = standings.iter().filter(|standing| **standing == kind).count();
        if count > 0 {
            parts.push(kind.counted(count));
        }
    }
    t!("Of {outages}, {parts}.", outages = real.label(), parts = parts.join(signs().comma))
}
