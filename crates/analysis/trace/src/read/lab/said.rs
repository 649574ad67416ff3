//! What the lines of students mean: in the words that they have described, in those of their course, or in the usual
//! ones, whose meaning is only likely.

use std::sync::{Arc, OnceLock};

use crate::read::meaning::Meaning;
use crate::read::phrases::Phrases;
use crate::read::sentence::{Hole, Program, Said};
use crate::read::tokens::{Token, begins, has_phrase, words};

/// What students usually write.
fn usual() -> &'static Phrases {
    static USUAL: OnceLock<Phrases> = OnceLock::new();
    USUAL.get_or_init(|| Phrases::of(include_str!("../../../formats/students.txt").lines()))
}

fn courses() -> &'static Program {
    static COURSES: OnceLock<Program> = OnceLock::new();
    COURSES.get_or_init(|| Program::of(include_str!("../../../formats/courses.txt")))
}

/// The phrases of the log come first.
#[derive(Clone, Debug, Default)]
pub(super) struct Language(pub(super) Arc<Phrases>);

impl Language {
    /// What a line says, if it fits a sentence with holes. Also returns whether the meaning is known, and not guessed.
    pub(super) fn sentence<'a>(&self, line: &'a str) -> Option<(Said<'a>, bool)> {
        // A number is a part of the name in many other lines: `VOTE S1 votes for S2`.
        let is_number =
            |said: &Said<'_>| said.values.get(Hole::Me).is_none() || said.values.number(Hole::Me).is_some();
        let own = self.0.sentence(line, false);
        let known = own.or_else(|| courses().say(line, true).filter(is_number));
        let usual = || usual().sentence(line, false).filter(is_number);
        known.map(|said| (said, true)).or_else(|| Some((usual()?, false)))
    }

    /// The meaning that the file itself gives to the words of a line.
    pub(super) fn interpret(&self, line: &[Token<'_>]) -> Option<Meaning> {
        if self.0.is_empty() {
            None
        } else {
            self.0.interpret(&words(line)).map(|interpretation| interpretation.meaning)
        }
    }

    /// The most likely meaning of a line. `None` if the line is not understood.
    pub(super) fn meaning(&self, line: &[Token<'_>]) -> Option<Meaning> {
        if let Some(meaning) = self.interpret(line) {
            return Some(meaning);
        }
        let words = words(line);
        let meaning = match line {
            [Token::Word(log), Token::Sign(':' | '='), Token::Sign('['), ..] if begins(log, "log") => {
                Meaning::Log
            }
            _ => usual().interpret(&words)?.meaning,
        };
        let is_vote = matches!(meaning, Meaning::Votes | Meaning::GetsVote);
        Some(if is_vote && has_phrase(&words, "false") { Meaning::Nothing } else { meaning })
    }
}
