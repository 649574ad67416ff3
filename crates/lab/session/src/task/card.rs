//! What the page shows of a task.

use recraft_explain::words::lists::sentence;
use recraft_explain::words::outside::command_words;
use recraft_history::Moment;
use recraft_lesson::with_node_names;
use recraft_protocol::rules::Rule;
use recraft_scenario::task::ActionKind;

use crate::Session;

#[derive(Clone, Debug, PartialEq)]
pub struct TaskCard {
    /// What to do.
    pub text: String,
    /// What the user may do. If it is empty, most actions: see [`ActionKind::is_in`].
    pub allowed: Vec<ActionKind>,
    /// What the user has done, with its moment: just after it.
    pub actions: Vec<(String, Moment)>,
    pub actions_max: Option<u32>,
    /// How much simulated time has passed, and how much there is, in microseconds.
    pub time: Option<(u64, u64)>,
    pub goals: Vec<Goal>,
    /// What is true instead of the next goal.
    pub instead: Option<String>,
    /// What went against the rules of the task.
    pub faults: Vec<String>,
    pub hints: Vec<String>,
    /// The place of the hint that the user has asked for.
    pub hint: Option<usize>,
    /// The rule that the user has to write.
    pub rule: Option<Rule>,
    /// Whether the goals have been reached at this moment.
    pub is_solved: bool,
    /// Whether the user has solved the task, here or in another attempt.
    pub has_solution: bool,
    /// Whether marks give the point. They do so a moment before the user sees the goal.
    pub counts_as_solved: bool,
    pub shows_replay: bool,
    pub can_undo: bool,
    pub can_redo: bool,
    /// Whether the moment is before the start of the task.
    pub is_early: bool,
}

/// A goal for the reader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub text: String,
    pub reached: bool,
}

impl TaskCard {
    /// How many actions are left, if there is a limit.
    pub fn left(&self) -> Option<usize> {
        self.actions_max.map(|limit| (limit as usize).saturating_sub(self.actions.len()))
    }

    pub fn allows(&self, kind: ActionKind) -> bool {
        kind.is_in(&self.allowed)
    }

    /// Whether the goals can no longer be reached from here.
    pub const fn has_failed(&self) -> bool {
        !self.faults.is_empty()
    }
}

impl Session {
    /// The goal of the task that must be reached next.
    pub(crate) fn next_goal(&self) -> Option<&recraft_scenario::task::Goal> {
        let player = self.task.as_ref()?;
        player.task().goals.get(player.verdict.reached.len())
    }

    /// What the page shows of the task on the stage.
    pub fn task(&self) -> Option<TaskCard> {
        let names = self.names();
        let player = self.task.as_ref()?;
        let task = player.task();
        let verdict = &player.verdict;
        let begins = player.judge.begins();
        let now = self.history.moment();
        let done = self.history.branch().commands().enumerate().take(now.given).skip(begins.given);
        let done = done.take(if verdict.is_solved() { verdict.actions as usize } else { usize::MAX });
        Some(TaskCard {
            text: with_node_names(&task.text, names),
            allowed: task.allowed.clone(),
            actions: done
                .map(|(place, timed)| {
                    let after = Moment { at_us: timed.at_us, given: place + 1 };
                    (sentence(&command_words(&timed.command, names), names), after)
                })
                .collect(),
            actions_max: task.actions_max,
            can_undo: self.undoable().is_some(),
            can_redo: self.redoable().is_some(),
            time: task
                .lasts_us_max
                .map(|limit_us| (now.at_us.saturating_sub(begins.at_us).min(limit_us), limit_us)),
            goals: task
                .goals
                .iter()
                .enumerate()
                .map(|(place, goal)| Goal {
                    text: with_node_names(&goal.text, names),
                    reached: place < verdict.reached.len(),
                })
                .collect(),
            instead: verdict.missing.as_ref().map(|missing| sentence(&missing.why, names)),
            faults: verdict.faults.iter().map(ToString::to_string).collect(),
            hints: task.hints.iter().map(|hint| with_node_names(hint, names)).collect(),
            rule: self.asked_rule(),
            hint: player.progress.hints.checked_sub(1),
            is_solved: verdict.is_solved(),
            has_solution: player.progress.solution.is_some(),
            counts_as_solved: player.counted_solution().is_some(),
            shows_replay: self.shows_replay(),
            is_early: now < begins,
        })
    }
}
