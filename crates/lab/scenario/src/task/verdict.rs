//! The verdict on a run, in plain sentences.

use std::fmt;

use recraft_i18n::punctuation::{signs, with_full_stop, without_full_stop};
use recraft_i18n::{t, tn};

use super::ActionKind;
use crate::write;

/// A simulated time for readers. Microseconds would only distract them.
fn time(us: u64) -> String {
    write::time(if us < 1_000 { us } else { us / 1_000 * 1_000 })
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// When each goal was reached, in microseconds of simulated time. The goals of the task that are not in this
    /// list were not reached.
    pub reached: Vec<u64>,
    /// The next goal, if one is missing.
    pub missing: Option<Missing>,
    /// How many actions the run needed: until the last goal was reached, or so far. Actions that were undone or that
    /// were not possible do not count.
    pub actions: u32,
    /// What the run did against the rules of the task, in order of time.
    pub faults: Vec<Fault>,
}

/// The goal that the run must reach next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// Its place in [`Task::goals`](super::Task::goals).
    pub goal: usize,
    pub text: String,
    /// What is true instead, in a few words.
    pub why: String,
}

/// A rule of the task that the run does not keep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// It has another seed than the task.
    OtherSeed,
    /// It has other nodes, settings or logs at the beginning.
    OtherSetup,
    /// Something was changed before the moment at which the task begins.
    ChangedStart,
    Forbidden {
        kind: ActionKind,
        at_us: u64,
    },
    TooManyActions {
        limit: u32,
    },
    TooLate {
        limit_us: u64,
    },
    /// Something happened that must never happen.
    Never {
        text: String,
        at_us: u64,
    },
}

impl Verdict {
    /// Whether all goals were reached within the rules of the task.
    #[must_use]
    pub const fn is_solved(&self) -> bool {
        !self.reached.is_empty() && self.missing.is_none() && self.faults.is_empty()
    }

    /// When the last goal was reached, in microseconds of simulated time, if the task is solved.
    #[must_use]
    pub fn solved_us(&self) -> Option<u64> {
        if self.is_solved() { self.reached.last().copied() } else { None }
    }

    /// A verdict on a run that does not begin as the task does.
    pub(super) fn of_other_start(fault: Fault, first_goal: &str) -> Self {
        let why = t!("the run is not a run of this task").into();
        let missing = Missing { goal: 0, text: first_goal.into(), why };
        Self { missing: Some(missing), faults: vec![fault], ..Self::default() }
    }
}

impl fmt::Display for Fault {
    /// A whole sentence.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OtherSeed => f.write_str(t!("The run has another seed than the task.")),
            Self::OtherSetup => f.write_str(t!("The run has another setup than the task.")),
            Self::ChangedStart => f.write_str(t!("The run was changed before the start of the task.")),
            Self::Forbidden { kind, at_us } => f.write_str(&t!(
                "This task does not allow this: {what} (at {time}).",
                what = kind.label(),
                time = time(*at_us)
            )),
            Self::TooManyActions { limit } => f.write_str(&tn!(
                *limit,
                "The run has more than {count} action.",
                "The run has more than {count} actions."
            )),
            Self::TooLate { limit_us } => {
                f.write_str(&t!("The run took longer than {time}.", time = time(*limit_us)))
            }
            Self::Never { text, at_us } => {
                f.write_str(&t!("This must not happen: {text} (at {time}).", text, time = time(*at_us)))
            }
        }
    }
}

impl fmt::Display for Verdict {
    /// The whole verdict in one or more sentences, for the people who play.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let [fault @ (Fault::OtherSeed | Fault::OtherSetup | Fault::ChangedStart)] = &self.faults[..] {
            return write!(f, "{fault}");
        }
        for fault in &self.faults {
            write!(f, "{fault}{}", signs().space)?;
        }
        match (&self.missing, self.solved_us()) {
            (Some(Missing { text, why, .. }), _) => f.write_str(&t!(
                "Not reached: {goal}. Instead: {why}",
                goal = without_full_stop(text),
                why = with_full_stop(why)
            )),
            (None, Some(at_us)) => f.write_str(&tn!(
                self.actions,
                "Solved at {time}, with {count} action.",
                "Solved at {time}, with {count} actions.",
                time = time(at_us)
            )),
            (None, None) => f.write_str(t!("All goals were reached, but not within the rules.")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_ends_with_one_mark() {
        for (why, end) in
            [("n1 leads", "n1 leads."), ("n1 leads.", "n1 leads."), ("Who leads?", "Who leads?")]
        {
            let missing = Missing { goal: 0, text: "No leader".into(), why: why.into() };
            let verdict = Verdict { missing: Some(missing), ..Verdict::default() };
            assert_eq!(verdict.to_string(), format!("Not reached: No leader. Instead: {end}"));
        }
    }
}
