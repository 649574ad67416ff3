//! How far the reader has come in the open lesson or task. A script for a learning platform gets this: see
//! [`tell_result`](crate::browser::tell_result).

use recraft_lesson::BeatText;
use recraft_session::{LessonCard, TaskCard};
use recraft_share::hand_in::{Answer, Work};

use super::Page;
use super::library::scenario;
use crate::activity::{Activity, answer_of};
use crate::browser::{self, Value};

#[derive(Clone, Debug, PartialEq)]
pub struct Standing {
    kind: &'static str,
    /// The name in the course, or an empty string.
    name: String,
    title: String,
    completed: bool,
    /// From 0 to 1.
    score: f64,
    /// Whether the first answer to each question was right. `None` while it has none.
    answers: Vec<Option<bool>>,
}

/// Whether an answer to the lesson on the stage is right. It can be from another edition, or from another game of a level.
fn is_right(answer: &Answer, question: usize, card: &LessonCard, page: &Page) -> Option<bool> {
    let present = (page.session.edition(), page.session.seed());
    let (choice, game) = match *answer {
        Answer::Choice { choice, edition } => (choice, (edition, present.1)),
        Answer::Decided { seed, choice, edition } => (choice, (edition, seed)),
        Answer::Nothing | Answer::Words(_) => return None,
    };
    let name = &card.lesson.name;
    let lesson = match page.library.lesson(name).or_else(|| scenario(name)) {
        Some(entry) if game != present => entry.as_played(game.0, game.1).lesson().clone(),
        _ => card.lesson.clone(),
    };
    let beats = lesson.script.beats.iter().enumerate();
    let (beat, _) = beats.filter(|(_, beat)| matches!(beat.says, BeatText::Question { .. })).nth(question)?;
    Some(lesson.script.is_right(beat, choice as usize))
}

fn share_of_right(answers: &[Option<bool>]) -> f64 {
    answers.iter().filter(|answer| **answer == Some(true)).count() as f64 / answers.len() as f64
}

impl Standing {
    /// A lesson has the score of its hand-in, in which the first answer to each question counts. `works` has those of earlier
    /// visits. A story has a name only if it `is_set`.
    pub fn of_lesson(card: &LessonCard, is_set: bool, page: &Page, works: &[Work]) -> Self {
        let session = &page.session;
        let name = page.activity().counts_as(session);
        let stored = works.iter().find(|work| Some(&work.of) == name.as_ref());
        let present = session.answers();
        let mut answers = Vec::new();
        for index in session.questions().into_iter().map(|question| question.index) {
            let first =
                stored.and_then(|work| work.answers.get(index)).filter(|first| **first != Answer::Nothing);
            answers.push(is_right(first.unwrap_or(&answer_of(present[index], session)), index, card, page));
        }
        let completed = card.place >= card.lesson.script.beats.len();
        Self {
            kind: "lesson",
            name: name.filter(|_| is_set || page.activity().name_in_course().is_some()).unwrap_or_default(),
            title: card.lesson.title.clone(),
            completed,
            score: if answers.is_empty() { f64::from(u8::from(completed)) } else { share_of_right(&answers) },
            answers,
        }
    }

    /// For the script of a learning platform, a quiz is a lesson with questions.
    pub fn of_quiz(name: &str, title: String, answers: Vec<Option<bool>>) -> Self {
        let completed = answers.iter().all(Option::is_some);
        Self { kind: "lesson", name: name.into(), title, completed, score: share_of_right(&answers), answers }
    }

    pub fn of_task(card: &TaskCard, title: &str, activity: &Activity) -> Self {
        Self {
            kind: "task",
            name: activity.name_in_course().unwrap_or_default().into(),
            title: title.into(),
            completed: card.counts_as_solved,
            score: f64::from(u8::from(card.counts_as_solved)),
            answers: Vec::new(),
        }
    }

    /// What the reader has completed stays completed while the same lesson is open.
    pub fn after(mut self, before: Option<&Self>) -> Self {
        let same = before.filter(|before| (before.kind, &before.name) == (self.kind, &self.name));
        self.completed |= same.is_some_and(|before| before.completed && before.title == self.title);
        self
    }

    pub fn tell(&self) {
        let answers = self.answers.iter().map(|answer| answer.map_or(Value::Nothing, Value::Flag));
        browser::tell_result(&Value::Record(vec![
            ("kind", Value::text(self.kind)),
            ("name", Value::text(self.name.as_str())),
            ("title", Value::text(self.title.as_str())),
            ("completed", Value::Flag(self.completed)),
            ("score", Value::Number(self.score)),
            ("answers", Value::List(answers.collect())),
        ]));
    }
}
