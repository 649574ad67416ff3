//! The lines of a task: what to do, the limits, the goals and the hints.

use recraft_i18n::t;
use winnow::stream::Stream;

use crate::expected::TokenKind;
use crate::lex::{self, Read, first_of, has, has_sign, maybe, number, quoted, time, words};
use crate::task::{ActionKind, GOALS_MAX, Goal, Task};

use super::{conditions, nodes};

#[derive(Clone, Debug)]
pub enum TaskLine {
    Task(String),
    Allow(Vec<ActionKind>),
    Actions(u32),
    Lasts(u64),
    Goal(Goal),
    Never(Goal),
    Hint(String),
    Solution,
}

/// `task "…"`
pub(super) fn task(line: &mut lex::Line<'_>) -> Read<TaskLine> {
    words(line, "task")?;
    quoted(line).map(TaskLine::Task)
}

/// A line after `task` and before `solution`.
pub(super) fn line(line: &mut lex::Line<'_>) -> Read<TaskLine> {
    first_of(
        line,
        &[
            |line| words(line, "goal").and_then(|()| goal(line)).map(TaskLine::Goal),
            |line| words(line, "never").and_then(|()| goal(line)).map(TaskLine::Never),
            allow,
            at_most,
            |line| words(line, "hint").and_then(|()| quoted(line)).map(TaskLine::Hint),
            |line| words(line, "solution").map(|()| TaskLine::Solution),
        ],
    )
}

/// `allow crash, restart`
pub(super) fn allow(line: &mut lex::Line<'_>) -> Read<TaskLine> {
    words(line, "allow")?;
    nodes::list(line, action).map(TaskLine::Allow)
}

/// `at most 6 actions`, `at most 20s`
fn at_most(line: &mut lex::Line<'_>) -> Read<TaskLine> {
    words(line, "at most")?;
    if let Some(us) = maybe(line, time) {
        return Ok(TaskLine::Lasts(us.min(super::LASTS_US_MAX)));
    }
    let actions = number(line, TokenKind::Actions)?;
    if !has(line, "action") {
        words(line, "actions")?;
    }
    Ok(TaskLine::Actions(actions))
}

fn action(line: &mut lex::Line<'_>) -> Read<ActionKind> {
    ActionKind::ALL
        .iter()
        .find(|(name, _)| has(line, name))
        .map_or_else(nodes::nothing, |(_, kind)| Ok(*kind))
}

/// `c1 has no leader for 2s`, `"Two nodes lead" when n1 leads and n2 leads otherwise "There is only one leader"`
fn goal(line: &mut lex::Line<'_>) -> Read<Goal> {
    let said = maybe(line, quoted);
    if said.is_some() {
        words(line, "when")?;
    }
    let before = line.peek_finish();
    let condition = conditions::condition(line)?;
    let written = &before[..before.len() - line.peek_finish().len()];
    let text = said.unwrap_or_else(|| written.trim_end_matches([' ', '\t', '\r', ',']).to_owned());
    let _ = has_sign(line, ",");
    let for_us = if has(line, "for") { time(line)?.min(super::LASTS_US_MAX) } else { 0 };
    let otherwise = if has(line, "otherwise") { Some(quoted(line)?) } else { None };
    Ok(Goal { line: 0, text, condition, for_us, otherwise })
}

impl TaskLine {
    /// Adds what the line says to the task. `number` is the number of the line.
    pub(super) fn add_to(self, task: &mut Option<Task>, number: usize) -> Result<(), String> {
        let Some(task) = task else {
            if let Self::Task(text) = self {
                *task = Some(Task::new(number, text));
            }
            return Ok(());
        };
        self.change(task, number)
    }

    pub(super) fn change(self, task: &mut Task, number: usize) -> Result<(), String> {
        let again = || Err(t!("this limit was already set").to_owned());
        match self {
            // The grammar reads `task` only once.
            Self::Task(_) => {}
            Self::Allow(kinds) => task.allowed.extend(kinds),
            Self::Actions(_) if task.actions_max.is_some() => return again(),
            Self::Lasts(_) if task.lasts_us_max.is_some() => return again(),
            Self::Actions(limit) => task.actions_max = Some(limit),
            Self::Lasts(limit_us) => task.lasts_us_max = Some(limit_us),
            Self::Goal(goal) => task.goals.push(Goal { line: number, ..goal }),
            Self::Never(goal) => task.never.push(Goal { line: number, ..goal }),
            Self::Hint(text) => task.hints.push(text),
            Self::Solution => task.solution_line = Some(number),
        }
        // Said once, at the first line too many.
        if [task.goals.len(), task.never.len(), task.hints.len()].contains(&(GOALS_MAX + 1))
            && !std::mem::replace(&mut task.is_too_long, true)
        {
            return Err(t!("a task can have at most {limit} goals and {limit} hints", limit = GOALS_MAX));
        }
        Ok(())
    }
}
