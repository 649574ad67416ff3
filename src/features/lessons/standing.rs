//! How far the reader has come in the open lesson or task. A script for a learning platform gets this: see
//! [`tell_result`](crate::browser::tell_result).

use recraft_lesson::BeatText;
use recraft_session::{LessonCard, TaskCard};
use recraft_share::hand_in::{Answer, Work};

use crate::activity::Activity;
use crate::browser::Value;

#[derive(Clone, Debug, PartialEq)]
pub struct Standing {
    kind: &'static str,
    /// The name in the course, or an empty string.
    name: String,
    title: String,
    completed: bool,
    /// From 0 to 1.
    score: f64,
}

impl Standing {
    pub fn of_lesson(card: &LessonCard, activity: &Activity) -> Self {
        let completed = card.place >= card.lesson.script.beats.len();
        let score = match card.questions() {
            0 => f64::from(u8::from(completed)),
            questions => card.right as f64 / questions as f64,
        };
        Self {
            kind: "lesson",
            name: activity.name_in_course().unwrap_or_default().into(),
            title: card.lesson.title.clone(),
            completed,
            score,
        }
    }

    /// The story of a chapter has the score of its hand-in, in which the first answer to each question counts.
    pub fn of_chapter(card: &LessonCard, works: &[Work]) -> Self {
        let name = card.lesson.name.clone();
        let answers = works.iter().find(|work| work.of == name).map_or(&[][..], |work| &work.answers);
        let script = &card.lesson.script;
        let questions = (0..script.beats.len())
            .filter(|&beat| matches!(script.beats[beat].says, BeatText::Question { .. }));
        let is_right = |(beat, answer): &(usize, &Answer)| match **answer {
            Answer::Choice { choice, .. } | Answer::Decided { choice, .. } => {
                script.is_right(*beat, choice as usize)
            }
            Answer::Nothing | Answer::Words(_) => false,
        };
        let right = questions.zip(answers).filter(is_right).count();
        Self {
            kind: "lesson",
            name,
            title: card.lesson.title.clone(),
            completed: card.place >= script.beats.len(),
            score: right as f64 / card.questions().max(1) as f64,
        }
    }

    pub fn of_task(card: &TaskCard, title: &str, activity: &Activity) -> Self {
        Self {
            kind: "task",
            name: activity.name_in_course().unwrap_or_default().into(),
            title: title.into(),
            completed: card.has_solution,
            score: f64::from(u8::from(card.has_solution)),
        }
    }

    /// What the reader has completed stays completed while the same lesson is open.
    pub fn after(mut self, before: Option<&Self>) -> Self {
        let same = before.filter(|before| (before.kind, &before.name) == (self.kind, &self.name));
        self.completed |= same.is_some_and(|before| before.completed && before.title == self.title);
        self
    }

    pub fn value(&self) -> Value {
        Value::Record(vec![
            ("kind", Value::text(self.kind)),
            ("name", Value::text(self.name.as_str())),
            ("title", Value::text(self.title.as_str())),
            ("completed", Value::Flag(self.completed)),
            ("score", Value::Number(self.score)),
        ])
    }
}

#[cfg(test)]
mod tests {
    use recraft_session::{Action, LessonStep, Preset, Session};

    use super::*;
    use crate::features::lessons::course::english;

    #[test]
    fn the_score_is_the_share_of_right_answers() {
        let lesson = english().swap_remove(1);
        let mut session = Session::new(Preset::Five, 1);
        session.play_lesson(lesson.clone(), 0);
        let activity = Activity::Course(lesson.name.clone());
        let mut standing = Standing::of_lesson(&session.lesson().unwrap(), &activity);
        assert_eq!(
            (standing.name.as_str(), standing.completed, standing.score),
            (lesson.name.as_str(), false, 0.0)
        );
        let mut questions = 0;
        for place in 0..=lesson.script.beats.len() {
            session.act(Action::Lesson(LessonStep::To(place)));
            let card = session.lesson().unwrap();
            let answer = lesson.script.beats.get(place + 1).map(|beat| &beat.says);
            if let (true, Some(BeatText::Answer { text, .. })) = (card.asks(), answer) {
                // The first answer is wrong, and the others are right.
                let right = card.choices().iter().position(|choice| choice == text).unwrap();
                let chosen = if questions == 0 { (right + 1) % card.choices().len() } else { right };
                session.act(Action::Lesson(LessonStep::Choose(chosen)));
                questions += 1;
            }
            standing = Standing::of_lesson(&session.lesson().unwrap(), &activity).after(Some(&standing));
        }
        assert!(questions >= 4);
        assert_eq!((standing.completed, standing.score), (true, (questions - 1) as f64 / questions as f64));
        session.act(Action::Lesson(LessonStep::Again));
        let again = Standing::of_lesson(&session.lesson().unwrap(), &activity);
        assert!(!again.completed && again.after(Some(&standing)).completed);
    }
}
