//! A task on the stage: the user tries to reach its goals with a few actions.
//!
//! The [`Judge`] watches the history. So the verdict always fits the picture: what was undone does not count, and another
//! branch is another attempt. When the last goal is reached, the run stops, and the attempt is kept. [`replay`] shows it
//! again, and [`card`] is what the page says about the task.
//!
//! Marking plays a run for [`GRACE_US`] beyond its end. So the session looks as far ahead, and keeps a solution that it finds
//! there. Otherwise, the same actions would earn a point in a hand-in and none on a learning platform.
//!
//! A command that the task does not allow never becomes a part of the run, wherever the user gives it: every
//! command of the user goes through [`Session::give`], which asks [`Session::task_refuses`] first.

mod card;
mod replay;

use recraft_history::undo::RunChange;
use recraft_history::{BranchId, Moment};
use recraft_i18n::t;
use recraft_protocol::edition::Edition;
use recraft_scenario::model::{ClusterFact, Condition};
use recraft_scenario::task::{ActionKind, GRACE_US, Judge, Task, Verdict};
use recraft_sim::codec_of_record;
use recraft_sim::run::Run;

use super::Session;
use super::action::TaskStep;
use super::event::Event;

pub use card::{Goal, TaskCard};

/// A task, and how far the user has come.
pub struct TaskPlayer {
    pub(super) judge: Judge,
    pub(super) verdict: Verdict,
    /// The moment of the verdict, and its branch.
    pub(super) judged: Option<(BranchId, Moment)>,
    pub(super) progress: TaskProgress,
    /// A solution whose goal the user has not seen yet, because it lies just ahead.
    foreseen: Option<Solution>,
}

/// What the user has done in a task, besides the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct TaskProgress {
    /// The number of the shown hint, from 1.
    hints: usize,
    solution: Option<Solution>,
}

codec_of_record!(TaskProgress { hints, solution });
codec_of_record!(Solution { run, end });

/// A run that solves the task, up to the moment at which the last goal was reached.
#[derive(Clone, Debug, PartialEq)]
pub struct Solution {
    pub run: Run,
    pub end: Moment,
}

impl Solution {
    /// The part of a run that leads to the last goal. `None` unless the `verdict` says that the run solves the task.
    fn within(mut run: Run, verdict: &Verdict, judge: &Judge) -> Option<Self> {
        let end =
            Moment { at_us: verdict.solved_us()?, given: judge.begins().given + verdict.actions as usize };
        run.commands.truncate(end.given);
        Some(Self { run, end })
    }
}

impl TaskPlayer {
    pub fn new(judge: Judge) -> Self {
        Self {
            judge,
            verdict: Verdict::default(),
            judged: None,
            progress: TaskProgress::default(),
            foreseen: None,
        }
    }

    /// The solution that earns the point, whether or not the user has seen its end.
    fn counted_solution(&self) -> Option<&Solution> {
        self.progress.solution.as_ref().or(self.foreseen.as_ref())
    }

    /// An attempt from an earlier visit can have another edition of the protocol, and so another start.
    pub(super) fn use_edition(&mut self, edition: Edition) {
        if let Some(judge) = self.judge.of_other_edition(edition) {
            self.judge = judge;
        }
    }

    fn task(&self) -> &Task {
        self.judge.task()
    }

    /// Whether its goals are about rules or logs. Then the terms say more than the data.
    fn needs_terms(&self) -> bool {
        let mut parts = self.task().goals.iter().flat_map(|goal| goal.condition.parts());
        parts.any(|part| {
            matches!(part, Condition::Rule(_) | Condition::Cluster { fact: ClusterFact::LogsAgree, .. })
        })
    }

    /// What to do.
    pub fn text(&self) -> &str {
        &self.task().text
    }
}

impl Session {
    /// Opens the run of a task at the moment at which the task begins.
    pub fn play_task(&mut self, task: TaskPlayer) {
        let history = task.judge.watch(task.judge.start().clone());
        self.load_history(history, task.judge.begins().at_us);
        self.task = Some(task);
        // The start is no attempt: it would replace the one of an earlier visit.
        self.outbox.events.retain(|event| *event != Event::Changed);
        self.outbox.push(Event::TaskBegun);
        self.catch_up_with_cursor();
    }

    /// Whether the lesson or the task needs the terms of all nodes and entries on the stage.
    pub fn needs_terms(&self) -> bool {
        self.lesson().is_some_and(|card| card.shows_terms())
            || self.task.as_ref().is_some_and(TaskPlayer::needs_terms)
    }

    pub const fn has_task(&self) -> bool {
        self.task.is_some()
    }

    /// The latest solution of the user for the task on the stage. Without one, it is the present attempt.
    pub fn attempt(&self) -> Option<Solution> {
        let task = self.task.as_ref()?;
        task.counted_solution().cloned().or_else(|| {
            let mut run = self.history.run();
            let end = self.history.moment().max(task.judge.begins());
            run.commands.truncate(end.given);
            Some(Solution { run, end })
        })
    }

    /// Whether a teacher's marks count this [attempt](Self::attempt) as a solution. `None` if there is no task.
    pub fn attempt_counts_as_solved(&self) -> Option<bool> {
        let task = self.task.as_ref()?;
        Some(task.counted_solution().is_some() || self.solution_ahead().is_some())
    }

    /// The solution that the present attempt becomes if it goes on for [`GRACE_US`] without further commands.
    fn solution_ahead(&self) -> Option<Solution> {
        let judge = &self.task.as_ref()?.judge;
        if self.history.moment() < judge.begins() {
            return None;
        }
        let mut history = self.history.clone();
        history.leave_out().ok()?;
        history.play_to(self.world().now_us() + GRACE_US);
        Solution::within(history.run(), &judge.verdict(&history), judge)
    }

    /// Keeps the present attempt if it is the first one that marks count as a solution.
    pub(super) fn foresee_solution(&mut self) {
        if self.task.as_ref().is_none_or(|task| task.counted_solution().is_some()) {
            return;
        }
        let Some(solution) = self.solution_ahead() else { return };
        if let Some(task) = &mut self.task {
            task.foreseen = Some(solution);
            self.outbox.push(Event::Solved);
        }
    }

    /// Shows an attempt at the task on the stage: a solution as a replay, and any other run at its end.
    pub fn show_attempt(&mut self, attempt: Solution) {
        let end = attempt.end;
        self.restore_solution(attempt.clone());
        if self.task.as_ref().is_some_and(|task| task.progress.solution.is_some()) {
            return self.watch_solution();
        }
        self.open_attempt(|_| attempt.run);
        self.history.play_to(end.at_us);
        self.catch_up_with_cursor();
    }

    /// Takes an attempt from an earlier visit, if marks count it as a solution of the task.
    pub fn restore_solution(&mut self, Solution { run, end }: Solution) {
        let Some(task) = &mut self.task else { return };
        if task.progress.solution.is_some() {
            return;
        }
        let of_edition = task.judge.of_other_edition(run.setup.edition);
        let judge = of_edition.as_ref().unwrap_or(&task.judge);
        let verdict = judge.judge(&run, Moment { at_us: end.at_us + GRACE_US, ..end });
        if let Some(solution) = Solution::within(run, &verdict, judge) {
            task.progress.solution = Some(solution);
            self.outbox.push(Event::Solved);
        }
    }

    /// Continues an attempt from an earlier visit. Does nothing if it is not an attempt at this version of the task.
    pub fn continue_attempt(&mut self, Solution { run, end }: Solution) {
        let Some(task) = &self.task else { return };
        let of_edition = task.judge.of_other_edition(run.setup.edition);
        let judge = of_edition.as_ref().unwrap_or(&task.judge);
        if !judge.is_attempt(&run) || end <= judge.begins() {
            return;
        }
        self.open_attempt(|_| run);
        self.history.play_to(end.at_us);
        self.history.seek(end);
        self.catch_up_with_cursor();
        self.recall_end_of_task();
    }

    /// Judges the run at the present moment. If the last goal has just been reached, the run stops there.
    pub(super) fn judge_task(&mut self) {
        let place = (self.history.branch().id(), self.history.moment());
        let Some(task) = self.task.as_mut().filter(|task| task.judged != Some(place)) else { return };
        task.judged = Some(place);
        let begins = task.judge.begins();
        if place.1 < begins {
            task.verdict = Verdict::default();
            return;
        }
        let verdict = task.judge.verdict(&self.history);
        let was_solved = std::mem::replace(&mut task.verdict, verdict).is_solved();
        // This runs in each frame, so it copies the run only when the goal has just been reached.
        if was_solved || !task.verdict.is_solved() {
            return;
        }
        let Some(solution) = Solution::within(self.history.run(), &task.verdict, &task.judge) else { return };
        let end = solution.end;
        task.progress.solution = Some(solution);
        self.outbox.push(Event::Solved);
        if self.playback.is_moving() {
            self.playback.pause();
            self.history.seek(end);
            task.judged = Some((place.0, self.history.moment()));
        }
    }

    /// Why the task on the stage does not allow a command of this kind now.
    pub fn task_refuses(&self, kind: ActionKind) -> Option<String> {
        let task = self.task.as_ref()?;
        let now = self.history.moment();
        if now < task.judge.begins() {
            return Some(t!("The task has not begun at this moment. Go to a later moment first.").into());
        }
        // After the goals are reached, the user can try anything.
        if task.verdict.is_solved() {
            return None;
        }
        if !task.task().allows(kind) {
            return Some(t!("This task does not allow you to {do_it}.", do_it = kind.label()));
        }
        if task.task().actions_left(&task.verdict) == Some(0) {
            return Some(
                t!("You have no actions left. Let the run continue, undo an action, or start again.").into(),
            );
        }
        task.verdict
            .faults
            .first()
            .map(|fault| t!("{what} Go back to an earlier moment, or start again.", what = fault.to_string()))
    }

    pub(super) fn step_task(&mut self, step: TaskStep) {
        match step {
            TaskStep::Begin => {
                if let Some(task) = self.origin.task.take() {
                    self.reopen(|session| session.play_task(*task));
                }
            }
            TaskStep::Hint => {
                if let Some(task) = &mut self.task {
                    task.progress.hints = task.progress.hints % task.task().hints.len().max(1) + 1;
                }
            }
            TaskStep::Again => self.start_task_again(),
            TaskStep::Watch => self.watch_solution(),
            TaskStep::Close => {
                self.end_replay();
                self.task = None;
            }
        }
    }

    /// Starts a new attempt. The earlier one stays as a branch.
    fn start_task_again(&mut self) {
        self.end_replay();
        let Some(task) = &self.task else { return };
        let begins = task.judge.begins();
        self.playback.pause();
        let is_same =
            self.history.branch().commands().take(begins.given).eq(task.judge.start().commands.iter());
        let before = self.history.snapshot();
        self.history.seek(begins);
        if !is_same || self.history.moment() != begins || self.history.leave_out().is_err() {
            self.open_attempt(|task| task.judge.start().clone());
        } else if !before.is_of(&self.history) {
            self.undo.stack.record_run(RunChange::NewAttempt, &before, &self.history, false);
        }
        self.catch_up_with_cursor();
    }

    /// Opens a run of the task in place of the present one with its branches.
    fn open_attempt(&mut self, run: impl FnOnce(&TaskPlayer) -> Run) {
        let Some(mut task) = self.task.take() else { return };
        let mut run = run(&task);
        // The run of a hand-in has no names.
        run.setup.names.clone_from(&task.judge.start().setup.names);
        task.use_edition(run.setup.edition);
        task.judged = None;
        let begins = task.judge.begins();
        self.reopen(|session| session.load_history(task.judge.watch(run), begins.at_us));
        self.task = Some(task);
        self.infer_undo();
    }

    /// The moment at which the user can give their first command.
    pub fn task_begins(&self) -> Option<Moment> {
        self.task.as_ref().map(|task| task.judge.begins())
    }
}
