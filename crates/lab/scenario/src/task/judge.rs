//! The judge watches a run while it plays, and looks at the goals after each event.

use std::sync::Arc;

use recraft_history::{After, History, Moment, Watch};
use recraft_i18n::t;
use recraft_lesson::with_node_names;
use recraft_protocol::edition::Edition;
use recraft_sim::command::{Command, TimedCommand};
use recraft_sim::run::Run;
use recraft_sim::setup::{Setup, UNRECORDED_EDITION};
use recraft_sim::world::World;

use super::{ActionKind, Fault, Goal, Missing, Task, Verdict};
use crate::check::check_goal;
use crate::model::{Names, Scenario};
use crate::player::{Report, Start, Told};
use crate::warning::Warning;
use crate::{play, play_in_its_edition, write};

/// After the last moment of a hand-in, its run can go on for this long. A student may stop when the last action is done, just
/// before the goal counts as reached.
pub const GRACE_US: u64 = 2_000_000;

/// Says whether a run solves a task. The same run always gets the same verdict.
#[derive(Clone, Debug)]
pub struct Judge {
    rules: Arc<Rules>,
    start: Run,
    /// For work that was done in another edition of the protocol. A challenge is never handed in, so it has none.
    scenario: Option<Arc<Scenario>>,
}

#[derive(Debug)]
struct Rules {
    task: Task,
    /// The names that the scenario gave to nodes.
    names: Names,
    /// The moment at which the task begins.
    begins: Moment,
}

impl Judge {
    /// Plays the start of a task.
    ///
    /// # Errors
    /// If the scenario contains no task, or does not go as it expects. The text says why.
    pub fn new(scenario: &Scenario) -> Result<Self, String> {
        let task = scenario.task.clone().ok_or_else(|| t!("this scenario has no task").to_owned())?;
        let report = play_in_its_edition(scenario);
        if let Some((line, why)) = failure(&report) {
            return Err(t!("line {line}: {why}", line, why));
        }
        let begins = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
        let rules = Arc::new(Rules { task, names: report.names, begins });
        Ok(Self { rules, start: report.run, scenario: Some(Arc::new(scenario.clone())) })
    }

    /// The judge of a challenge looks only at the run. It cannot tell the reader's actions from the lab's own steps.
    pub(crate) fn of_challenge(task: Task, start: &Start) -> Self {
        let allowed = ActionKind::ALL.map(|(_, kind)| kind).to_vec();
        let task = Task { allowed, actions_max: None, ..task };
        let begins = Moment { at_us: start.world.now_us(), given: start.run.commands.len() };
        let rules = Arc::new(Rules { task, names: start.names.clone(), begins });
        Self { rules, start: start.run.without_names(), scenario: None }
    }

    #[must_use]
    pub fn task(&self) -> &Task {
        &self.rules.task
    }

    /// The run up to the start of the task.
    #[must_use]
    pub const fn start(&self) -> &Run {
        &self.start
    }

    /// The moment at which the task begins.
    #[must_use]
    pub fn begins(&self) -> Moment {
        self.rules.begins
    }

    /// A history of this run that the judge watches. It stops where the run solves the task.
    #[must_use]
    pub fn watch(&self, run: Run) -> History {
        History::watched(run, self.watcher())
    }

    /// The watcher for a history that is made in another way.
    #[must_use]
    pub fn watcher(&self) -> Box<dyn Watch> {
        let never = self.task().never.len();
        let rules = self.rules.clone();
        Box::new(Progress {
            rules,
            given: 0,
            has_begun: false,
            verdict: Verdict::default(),
            goal_since_us: None,
            never_since_us: vec![None; never],
            next_us: None,
        })
    }

    /// The verdict on a [watched](Self::watch) history, up to its cursor. Its texts have the names of that run.
    #[must_use]
    pub fn verdict(&self, history: &History) -> Verdict {
        // Later commands do not count.
        let known = history.moment().given.min(self.start.commands.len() + 1);
        let commands: Vec<TimedCommand> = history.branch().commands().take(known).cloned().collect();
        let shown = |text: &str| with_node_names(text, history.world().names());
        if let Some(fault) = self.other_start(history.world().setup(), &commands) {
            return Verdict::of_other_start(
                fault,
                &shown(self.task().goals.first().map_or("", |goal| &goal.text)),
            );
        }
        let mut verdict = history.watcher::<Progress>().map_or_default(|progress| progress.verdict.clone());
        verdict.missing = self.task().goals.get(verdict.reached.len()).map(|goal| Missing {
            goal: verdict.reached.len(),
            text: shown(&goal.text),
            why: match check_goal(history.world(), &self.rules.names, &goal.condition) {
                Err(why) => goal.otherwise.as_deref().map_or(why, shown),
                Ok(()) => t!(
                    "this is true now, and must stay true for {time}. Let the run continue",
                    time = write::time(goal.for_us)
                ),
            },
        });
        verdict
    }

    /// The latest moment since which a condition has been true that must last for some time, on a [watched](Self::watch) history.
    pub(crate) fn counting_since_us(&self, history: &History) -> Option<u64> {
        // A condition without a duration counts at once, and a goal then has no start any more.
        let progress = history.watcher::<Progress>()?;
        let mut latest_us = progress.goal_since_us;
        for (never, since_us) in self.task().never.iter().zip(&progress.never_since_us) {
            if never.for_us > 0 {
                latest_us = latest_us.max(*since_us);
            }
        }
        latest_us
    }

    /// Judges a run up to this moment.
    #[must_use]
    pub fn judge(&self, run: &Run, to: Moment) -> Verdict {
        if let Some(judge) = self.of_other_edition(run.setup.edition) {
            return judge.judge(run, to);
        }
        let commands = &run.commands[..to.given.min(run.commands.len())];
        let commands = &commands[..commands.partition_point(|timed| timed.at_us <= to.at_us)];
        let mut history = self.watch(Run { setup: run.setup.clone(), commands: commands.to_vec() });
        history.play_to(to.at_us);
        self.verdict(&history)
    }

    /// The judge for work that was done in another edition of the protocol, in which the start of the task can go
    /// differently. `None` if this judge is the right one, or if the task does not begin in that edition.
    #[must_use]
    pub fn of_other_edition(&self, edition: Edition) -> Option<Self> {
        if edition == self.start.setup.edition || !self.accepts_edition(edition) {
            return None;
        }
        Self::new(&self.scenario.as_ref()?.in_edition(edition)).ok()
    }

    /// Whether this run begins as the task does in the edition of the run.
    #[must_use]
    pub fn is_attempt(&self, run: &Run) -> bool {
        // This saves playing the start of most other tasks.
        if run.setup.seed != self.start.setup.seed {
            return false;
        }
        let other = self.of_other_edition(run.setup.edition);
        let start = &other.as_ref().unwrap_or(self).start;
        run.setup.is_like(&start.setup) && run.commands.starts_with(&start.commands)
    }

    /// Work from before a correction of the protocol still counts. No saved work has an edition before runs had one.
    fn accepts_edition(&self, edition: Edition) -> bool {
        edition >= UNRECORDED_EDITION.min(self.start.setup.edition)
    }

    /// What is different if a run does not begin as the task does.
    fn other_start(&self, setup: &Setup, commands: &[TimedCommand]) -> Option<Fault> {
        if !setup.is_like(&self.start.setup) || !self.accepts_edition(setup.edition) {
            let same_seed = Setup { seed: self.start.setup.seed, ..setup.clone() };
            let is_only_seed = same_seed.is_like(&self.start.setup) && self.accepts_edition(setup.edition);
            return Some(if is_only_seed { Fault::OtherSeed } else { Fault::OtherSetup });
        }
        let own = commands.strip_prefix(&self.start.commands[..]);
        let begins_us = self.begins().at_us;
        let is_same = own.is_some_and(|own| own.first().is_none_or(|first| first.at_us >= begins_us));
        (!is_same).then_some(Fault::ChangedStart)
    }
}

/// What the judge has seen of a run.
#[derive(Clone, Debug)]
struct Progress {
    rules: Arc<Rules>,
    /// How many commands the run has had.
    given: usize,
    has_begun: bool,
    verdict: Verdict,
    /// Since when the next goal has been true.
    goal_since_us: Option<u64>,
    /// Since when each condition has been true that must never be true.
    never_since_us: Vec<Option<u64>>,
    /// When the verdict can change without an event: a condition has been true for long enough, or the time is up.
    next_us: Option<u64>,
}

impl Watch for Progress {
    fn look(&mut self, world: &World, after: After) -> bool {
        match after {
            After::Event => {}
            // The task begins when everything has happened at its first moment.
            After::Time => self.has_begun = true,
            After::Command(given, command) => {
                self.given = given;
                // If a command was not possible, nothing has changed.
                let Some(command) = command else { return false };
                if !self.has_begun {
                    return false;
                }
                self.count(command, world.now_us());
            }
        }
        if !self.has_begun || self.is_over() {
            return false;
        }
        self.look_at_conditions(world);
        self.look_at_clock(world.now_us());
        self.is_over() && self.verdict.faults.is_empty()
    }

    fn due_us(&self) -> Option<u64> {
        let begins = self.rules.begins;
        if self.has_begun { self.next_us } else { (self.given == begins.given).then_some(begins.at_us) }
    }

    fn copy(&self) -> Box<dyn Watch> {
        Box::new(self.clone())
    }
}

impl Progress {
    fn is_over(&self) -> bool {
        self.verdict.reached.len() >= self.rules.task.goals.len()
    }

    fn count(&mut self, command: &Command, at_us: u64) {
        if self.is_over() {
            return;
        }
        let task = &self.rules.task;
        let kind = ActionKind::of(command);
        let Verdict { actions, faults, .. } = &mut self.verdict;
        *actions += 1;
        if !task.allows(kind) {
            faults.push(Fault::Forbidden { kind, at_us });
        }
        if let Some(limit) = task.actions_max.filter(|limit| *actions == limit + 1) {
            faults.push(Fault::TooManyActions { limit });
        }
    }

    fn look_at_conditions(&mut self, world: &World) {
        let now_us = world.now_us();
        let rules = self.rules.clone();
        let is_true = |goal: &Goal, since_us: &mut Option<u64>| {
            if check_goal(world, &rules.names, &goal.condition).is_err() {
                *since_us = None;
                return false;
            }
            now_us - *since_us.get_or_insert(now_us) >= goal.for_us
        };
        for (never, since_us) in rules.task.never.iter().zip(&mut self.never_since_us) {
            if !is_true(never, since_us) {
                continue;
            }
            let text = with_node_names(&never.text, world.names());
            let is_new = |fault: &Fault| !matches!(fault, Fault::Never { text: known, .. } if *known == text);
            if self.verdict.faults.iter().all(is_new) {
                self.verdict.faults.push(Fault::Never { text, at_us: now_us });
            }
        }
        while let Some(goal) = rules.task.goals.get(self.verdict.reached.len())
            && is_true(goal, &mut self.goal_since_us)
        {
            self.verdict.reached.push(now_us);
            self.goal_since_us = None;
        }
    }

    /// Notices that the time is up, and notes when to look again.
    fn look_at_clock(&mut self, now_us: u64) {
        let task = &self.rules.task;
        let end_us = task.lasts_us_max.map(|limit_us| (self.rules.begins.at_us + limit_us + 1, limit_us));
        let faults = &mut self.verdict.faults;
        if let Some((_, limit_us)) = end_us.filter(|(end_us, _)| now_us >= *end_us)
            && self.verdict.reached.len() < task.goals.len()
            && !faults.iter().any(|fault| matches!(fault, Fault::TooLate { .. }))
        {
            faults.push(Fault::TooLate { limit_us });
        }
        if self.is_over() {
            self.next_us = None;
            return;
        }
        let goal = task.goals.get(self.verdict.reached.len());
        let conditions =
            task.never.iter().zip(&self.never_since_us).chain(goal.map(|goal| (goal, &self.goal_since_us)));
        let due_us = conditions.filter_map(|(goal, since_us)| Some((*since_us)? + goal.for_us));
        let due_us = due_us.chain(end_us.map(|(end_us, _)| end_us)).filter(|due_us| *due_us > now_us);
        self.next_us = due_us.min();
    }
}

/// A warning if the task, or its first goal, needs no action: a student only has to press Play.
#[must_use]
pub fn needs_no_action(scenario: &Scenario) -> Option<Warning> {
    /// How long it waits. A run with many clients ends earlier.
    const SECONDS: u64 = 20;
    const EVENTS_MAX: u64 = 100_000;
    let judge = Judge::new(scenario).ok()?;
    let mut history = judge.watch(judge.start().without_names());
    history.play_to(judge.begins().at_us);
    let begun = history.world().statistics().events;
    for second in 1..=SECONDS {
        if history.world().statistics().events - begun < EVENTS_MAX && !judge.verdict(&history).is_solved() {
            history.play_to(judge.begins().at_us + second * 1_000_000);
        }
    }
    let verdict = judge.verdict(&history);
    let task = judge.task();
    let (line, what) = if verdict.is_solved() {
        (task.line, t!("this task solves itself: the run reaches all goals without any action"))
    } else if !verdict.reached.is_empty() && verdict.faults.is_empty() {
        (task.goals.first()?.line, t!("the run reaches this goal without any action"))
    } else {
        return None;
    };
    Some(Warning::new(line, what.to_owned()))
}

/// The first step that failed, with its line.
fn failure(report: &Report) -> Option<(usize, String)> {
    report.told.iter().find_map(|told: &Told| Some((told.line, told.failure()?.to_owned())))
}

/// If the solution of a task fails and the scenario names no edition: the latest earlier one in which it works.
#[must_use]
pub fn earlier_edition_of_solution(scenario: &Scenario) -> Option<Edition> {
    scenario.earlier_edition_where(
        |earlier| matches!(solve(earlier), Ok(Some((_, verdict))) if verdict.is_solved()),
    )
}

/// Plays the solution of a task, and judges it. `None` if the task has no solution.
///
/// # Errors
/// If the start does not go as the scenario expects, or a step of the solution fails. The text says where and why.
pub fn solve(scenario: &Scenario) -> Result<Option<(Report, Verdict)>, String> {
    let judge = Judge::new(scenario)?;
    if judge.task().solution_line.is_none() {
        return Ok(None);
    }
    let mut whole = scenario.in_edition(judge.start.setup.edition);
    whole.steps.extend(judge.task().solution.iter().cloned());
    let report = play(&whole);
    if let Some((line, why)) = failure(&report) {
        return Err(t!("line {line}: {why}", line, why));
    }
    let end = Moment { at_us: report.world.now_us(), given: report.run.commands.len() };
    let verdict = judge.judge(&report.run.without_names(), end);
    Ok(Some((report, verdict)))
}
