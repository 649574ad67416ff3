//! Turns the copies of a survey into regions, and finds the worst ones.

use std::ops::Range;

use super::{Cost, Fault, FaultMap, Outcome, Region};

/// Into how many grades the added downtime is divided.
const GRADES: u64 = 4;
/// A grade covers a multiple of this, so that a few milliseconds of chance do not change the colour.
const GRADE_US_MIN: u64 = 50_000;
/// A smaller difference would not show in a time that is rounded to milliseconds.
const NOTICEABLE_US: u64 = 1_000;

/// What a fault does. Later variants are worse.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Harm {
    Time {
        us: u64,
    },
    /// Keys or a client stop for good, or a check fails. With the same outcome, the added downtime decides.
    Lasting {
        outcome: Outcome,
        us: u64,
    },
}

/// One copy of the run with a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// The fault happens at the beginning. Later within this time, it has the same outcome and at most as much downtime.
    pub time: Range<u64>,
    pub outcome: Outcome,
    pub cost: Cost,
    /// The cost in the same copy without the fault.
    pub usual: Cost,
    pub usual_outcome: Outcome,
}

impl Case {
    /// `None` if a downtime does not end.
    fn added_downtime_us(&self) -> Option<u64> {
        Some(self.cost.downtime_us?.saturating_sub(self.usual.downtime_us?))
    }

    fn delay_us(&self) -> Option<u64> {
        Some(self.cost.took_us?.saturating_sub(self.usual.took_us?))
    }

    /// Lost data is worst, then keys that stop for good, and then the longest downtime. `None` if the fault does none of this.
    fn harm(&self) -> Option<Harm> {
        let stops_more = self.outcome == Outcome::AllKeysStop && self.usual_outcome == Outcome::SomeKeysStop;
        let stops_keys = stops_more || (self.cost.downtime_us.is_none() && self.usual.downtime_us.is_some());
        let lasting =
            Harm::Lasting { outcome: self.outcome, us: self.added_downtime_us().unwrap_or(u64::MAX) };
        match (self.outcome, self.added_downtime_us()) {
            (Outcome::Undecided, _) => None,
            (Outcome::Lost | Outcome::Unsafe, _) => Some(lasting),
            (Outcome::ClientCutOff, _) if self.usual_outcome != self.outcome => Some(lasting),
            _ if stops_keys => Some(lasting),
            (_, Some(us)) if us >= NOTICEABLE_US => Some(Harm::Time { us }),
            _ => None,
        }
    }
}

impl FaultMap {
    /// `cases` has those of each row, in order of time.
    pub(super) fn sum_up(&mut self, cases: &[Vec<Case>]) {
        let longest_us = cases.iter().flatten().filter_map(Case::added_downtime_us).max().unwrap_or(0);
        self.stops_anyway = cases.iter().flatten().any(|case| case.usual.downtime_us.is_none());
        self.grade_us = (longest_us / GRADES + 1).next_multiple_of(GRADE_US_MIN);
        for ((fault, regions), cases) in self.rows.iter_mut().zip(cases) {
            for case in cases.iter().filter(|case| !case.time.is_empty()) {
                extend(regions, case, self.grade_us);
                replace_if_worse(&mut self.worst, fault, case, Case::harm);
                replace_if_worse(&mut self.slowest, fault, case, |case| {
                    let us = case.delay_us()?;
                    if us >= NOTICEABLE_US { Some(Harm::Time { us }) } else { None }
                });
            }
        }
    }
}

fn extend(regions: &mut Vec<Region>, case: &Case, grade_us: u64) {
    let added_us = case.added_downtime_us();
    let grade = |added_us: Option<u64>| added_us.map(|us| us / grade_us);
    match regions.last_mut() {
        Some(last)
            if last.time.end == case.time.start
                && last.outcome == case.outcome
                && grade(last.added_downtime_us) == grade(added_us) =>
        {
            last.time.end = case.time.end;
            last.added_downtime_us = last.added_downtime_us.max(added_us);
        }
        _ => regions.push(Region {
            time: case.time.clone(),
            outcome: case.outcome,
            added_downtime_us: added_us,
        }),
    }
}

fn replace_if_worse(
    known: &mut Option<(Fault, Case)>,
    fault: &Fault,
    case: &Case,
    harm: fn(&Case) -> Option<Harm>,
) {
    if harm(case) > known.as_ref().and_then(|(_, worst)| harm(worst)) {
        *known = Some((fault.clone(), case.clone()));
    }
}
