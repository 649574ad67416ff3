//! The lines of a challenge, from `allow` to `end`. Most of them are those of a task.

use recraft_i18n::t;
use winnow::stream::Location;

use super::statement::Statement;
use super::{nodes, task};
use crate::expected::TokenKind;
use crate::lex::{self, Read, end, has, maybe, number, quoted, words};
use crate::like_etcd::LikeEtcd;
use crate::model::{ChallengeLines, FlashbackLines, Instruction, Present, Step};
use crate::moves::ACTIONS_MAX;
use crate::task::Task;

#[derive(Clone, Debug)]
pub enum ChallengeLine {
    OfTask(Box<task::TaskLine>),
    GoBack { beat: usize },
    Meanwhile,
    Learned(String),
    End,
}

/// The part of a challenge to which a step belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Section {
    Flashback,
    Meanwhile,
    Solution,
}

/// A challenge whose `end` has not been read yet.
pub(super) struct OpenChallenge {
    pub(super) lines: ChallengeLines,
    section: Option<Section>,
    /// Time runs back after a challenge, so the lines after it have these settings again.
    pub(super) present: Present,
    pub(super) like_etcd: LikeEtcd,
}

/// The line with which a challenge begins.
pub(super) fn first_line(line: &mut lex::Line<'_>) -> Read<Statement> {
    task::allow(line).map(|allow| Statement::Challenge(ChallengeLine::OfTask(Box::new(allow))))
}

/// Fails for a line that is no step. If it is a line of a challenge or a task, the message says how these begin.
pub(super) fn misplaced(text: &mut lex::Line<'_>, first_word: &str) -> Read<Statement> {
    // Other lines must not be offered these words.
    if !["allow", "go", "goal", "never", "hint", "meanwhile", "learned", "solution"].contains(&first_word) {
        return nodes::nothing();
    }
    let from = text.current_token_start();
    line(text)?;
    let what = t!(
        "this line needs `task \"…\"` before it, or a challenge. A challenge begins with `your move \"…\"`, and has `allow` in the next line"
    );
    lex::wrong(text, from, what.into())
}

/// Any line of a challenge that is no step.
pub(super) fn line(line: &mut lex::Line<'_>) -> Read<Statement> {
    let own = if let Some(of_task) = maybe(line, task::line) {
        ChallengeLine::OfTask(Box::new(of_task))
    } else if has(line, "go back to step") {
        ChallengeLine::GoBack { beat: number(line, TokenKind::Number)? }
    } else if has(line, "meanwhile") {
        ChallengeLine::Meanwhile
    } else if has(line, "learned") {
        ChallengeLine::Learned(quoted(line)?)
    } else {
        words(line, "end")?;
        ChallengeLine::End
    };
    // A step can begin with the same word, as the name of a node.
    end(line).map(|()| Statement::Challenge(own))
}

impl OpenChallenge {
    /// `line` and `text` are those of its caption.
    pub(super) const fn new(line: usize, text: String, present: Present, like_etcd: LikeEtcd) -> Self {
        let lines = ChallengeLines {
            task: Task::new(line, text),
            flashback: None,
            meanwhile: Vec::new(),
            learned: None,
        };
        Self { lines, section: None, present, like_etcd }
    }

    pub(super) const fn takes_steps(&self) -> bool {
        self.section.is_some()
    }

    /// `number` is the number of the line.
    pub(super) fn add_line(&mut self, line: ChallengeLine, number: usize) -> Result<(), String> {
        self.section = match &line {
            ChallengeLine::GoBack { .. } => Some(Section::Flashback),
            ChallengeLine::Meanwhile => Some(Section::Meanwhile),
            ChallengeLine::OfTask(line) if matches!(**line, task::TaskLine::Solution) => {
                Some(Section::Solution)
            }
            _ => None,
        };
        match line {
            ChallengeLine::OfTask(line) => return line.change(&mut self.lines.task, number),
            ChallengeLine::GoBack { .. } if self.lines.flashback.is_some() => {
                return Err(t!("a challenge can go back only once").into());
            }
            ChallengeLine::GoBack { beat } => {
                self.lines.flashback = Some(FlashbackLines { beat, steps: Vec::new() });
            }
            ChallengeLine::Learned(_) if self.lines.learned.is_some() => {
                return Err(t!("a challenge can have only one `learned`").into());
            }
            ChallengeLine::Learned(text) => self.lines.learned = Some(text),
            ChallengeLine::Meanwhile | ChallengeLine::End => {}
        }
        Ok(())
    }

    pub(super) fn add_step(&mut self, step: Step) -> Result<(), String> {
        let is_allowed = match &step.instruction {
            Instruction::Do { order, .. } => !order.takes_time(),
            Instruction::At(_)
            | Instruction::After(_)
            | Instruction::AfterBetween(..)
            | Instruction::Until { .. }
            | Instruction::Name { .. } => true,
            _ => false,
        };
        if !is_allowed {
            return Err(t!(
                "a challenge can only wait, give names, and give commands that take no time; put `end` before this line"
            )
            .into());
        }
        let steps = match (self.section, &mut self.lines.flashback) {
            (Some(Section::Flashback), Some(flashback)) => &mut flashback.steps,
            (Some(Section::Solution), _) => &mut self.lines.task.solution,
            _ => &mut self.lines.meanwhile,
        };
        steps.push(step);
        // Said once, at the first line too many.
        if steps.len() == ACTIONS_MAX + 1 {
            return Err(t!(
                "`go back`, `meanwhile` and `solution` can each have at most {limit} steps",
                limit = ACTIONS_MAX
            ));
        }
        Ok(())
    }
}
