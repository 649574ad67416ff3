//! Tasks: a start, a goal and limits. People play the task on the page, and the [`Judge`] says whether they have
//! solved it.
//!
//! A task is a scenario with more lines after its steps. `docs/tasks.md` describes them:
//!
//! ```text
//! recraft scenario 1
//! title "Lose a write"
//! nodes 5
//! set mistake vote-for-stale-log
//! until c1 has a leader
//!
//! task "A client writes apple = 1 and gets a response. Make the cluster forget it."
//! allow crash, restart, partition, heal, write
//! at most 6 actions
//! goal "The write is committed" when key apple = 1 in c1
//! goal "The write is gone" when key apple is absent in c1
//! hint "Which nodes do not have the entry yet?"
//!
//! solution
//! k1 puts apple = 1
//! …
//! ```
//!
//! # How to use it
//!
//! ```
//! # let text = "recraft scenario 1\nnodes 3\nuntil c1 has a leader\n\ntask \"Stop it.\"\nallow crash\n\
//! #             at most 2 actions\ngoal c1 has no leader for 1s\nhint \"Who answers clients?\"\n";
//! use recraft_scenario::{parse, task::{ActionKind, Judge}};
//!
//! let scenario = parse(text).expect("a scenario");
//! let task = scenario.task.as_ref().expect("a task"); // the text, the goals, the hints, the limits
//! let judge = Judge::new(&scenario).expect("its start goes as it says");
//! let mut history = judge.watch(judge.start().clone());
//! history.play_to(judge.begins().at_us);
//!
//! // After each change and while time passes. To judge a whole run at once, there is `judge.judge(&run, at)`.
//! history.play_to(judge.begins().at_us + 1_000_000);
//! let verdict = judge.verdict(&history);
//! assert!(!verdict.is_solved());
//! assert_eq!((verdict.actions, task.actions_left(&verdict)), (0, Some(2)));
//! println!("{verdict}"); // "Not reached: c1 has no leader. n2 is the leader of c1."
//! assert!(task.allows(ActionKind::Crash) && !task.allows(ActionKind::Partition));
//! ```
//!
//! - [`Task::text`] is what to do, and [`Task::hints`] are to be shown one by one.
//! - [`Task::allows`] and [`ActionKind::of`] say which commands the task allows. [`ActionKind::label`] is a name for
//!   readers.
//! - [`Verdict::reached`] has the time of each goal that was reached. The goals are reached one after the other.
//! - [`Verdict::faults`] are the limits that the run did not keep. Its sentences, and the verdict's own, are for
//!   readers.
//! - [`without_solution`] is the text that students may see, for
//!   links and for the editor.

mod action;
mod judge;
mod solution;
mod verdict;

pub use action::ActionKind;
pub use judge::{GRACE_US, Judge, earlier_edition_of_solution, needs_no_action, solve};
pub use solution::without_solution;
pub use verdict::{Fault, Missing, Verdict};

use crate::model::{Condition, Step};

#[derive(Clone, Debug, PartialEq)]
pub struct Task {
    /// The line of the scenario on which the task begins. Counted from 1.
    pub line: usize,
    /// What to do.
    pub text: String,
    /// The allowed kinds of actions. If the task names none, most are allowed: see [`ActionKind::is_in`].
    pub allowed: Vec<ActionKind>,
    pub actions_max: Option<u32>,
    /// How long it may take, in microseconds of simulated time.
    pub lasts_us_max: Option<u64>,
    /// They must be reached one after the other.
    pub goals: Vec<Goal>,
    /// What must never happen before the last goal is reached.
    pub never: Vec<Goal>,
    pub hints: Vec<String>,
    /// Whether it has more than [`GOALS_MAX`] goals or hints.
    pub(crate) is_too_long: bool,
    /// The line `solution`, if there is one.
    pub solution_line: Option<usize>,
    /// Steps that solve the task. Students do not see them.
    pub solution: Vec<Step>,
}

/// A condition that must be true, or that must never be true.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    pub line: usize,
    /// For readers: the author's words, or the condition as it is written in the scenario.
    pub text: String,
    pub condition: Condition,
    /// How long it must be true without a break, in microseconds of simulated time.
    pub for_us: u64,
    /// What the reader learns while it is not true, in the author's words.
    pub otherwise: Option<String>,
}

/// A task can have so many goals, and as many hints. The page looks at the goals after each event.
pub const GOALS_MAX: usize = 100;

impl Task {
    pub(crate) const fn new(line: usize, text: String) -> Self {
        Self {
            line,
            text,
            allowed: Vec::new(),
            actions_max: None,
            lasts_us_max: None,
            goals: Vec::new(),
            never: Vec::new(),
            hints: Vec::new(),
            is_too_long: false,
            solution_line: None,
            solution: Vec::new(),
        }
    }

    #[must_use]
    pub fn allows(&self, kind: ActionKind) -> bool {
        kind.is_in(&self.allowed)
    }

    /// How many more actions are allowed. `None` if there is no limit.
    #[must_use]
    pub fn actions_left(&self, verdict: &Verdict) -> Option<u32> {
        self.actions_max.map(|limit| limit.saturating_sub(verdict.actions))
    }
}
