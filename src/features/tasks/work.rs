//! What the user has done in lessons and tasks: the answers, and the runs that solved a task.
//!
//! The browser keeps it in the form of a hand-in, so that it can be handed in later, also after a reload.

use recraft_share::hand_in::{Answer, HandIn, Played, Work, read};

use crate::activity::Activity;
use crate::session::{Session, Solution};

/// The user's work on the stage. `None` if there is neither a lesson nor a task.
pub fn on_stage(activity: &Activity, session: &Session) -> Option<Work> {
    if !session.has_task() && !session.has_lesson() {
        return None;
    }
    let of = activity.counts_as(session)?;
    if let Some(Solution { run, end }) = session.attempt() {
        return Some(Work { of, played: Some(Played { run, at: end }), ..Work::default() });
    }
    let edition = session.edition();
    let answer = |chosen: Option<usize>| match chosen.map(|place| place as u32) {
        None => Answer::Nothing,
        Some(choice) if session.you().is_some() => Answer::Decided { seed: session.seed(), choice, edition },
        Some(choice) => Answer::Choice { choice, edition },
    };
    Some(Work { of, answers: session.answers().into_iter().map(answer).collect(), ..Work::default() })
}

/// All work of the user, with the latest at the end. The name is the one that the student typed last.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Works(pub HandIn);

impl Works {
    /// Reads what [`write`](Self::write) has stored.
    pub fn stored(text: &str) -> Self {
        Self(read(text).into_iter().find_map(Result::ok).unwrap_or_default())
    }

    /// Notes who the student is. The work of another student is not kept.
    pub fn belong_to(&mut self, id: &str, name: &str) {
        let was_unknown = self.0.id.is_empty() && (self.0.name.is_empty() || self.0.name == name);
        if self.0.id != id && !was_unknown {
            self.0.works.clear();
        }
        (self.0.id, self.0.name) = (id.to_owned(), name.to_owned());
    }

    /// Takes the later work of another tab, unless it belongs to another student.
    pub fn add(&mut self, other: Self) {
        if other.0.id == self.0.id || other.0.id.is_empty() || self.0.id.is_empty() {
            other.0.works.into_iter().for_each(|work| _ = self.note(work));
            if self.0.name.is_empty() {
                self.0.name = other.0.name;
            }
        }
    }

    /// `None` if it is too long to be stored.
    pub fn write(&self) -> Option<String> {
        self.0.write().ok()
    }

    pub fn of(&self, name: &str) -> Option<&Work> {
        self.0.works.iter().find(|work| work.of == name)
    }

    /// The work together with what was stored of the same lesson. The first answer to a question counts.
    pub fn with_earlier(&self, mut work: Work) -> Work {
        let earlier = self.of(&work.of).map(|earlier| earlier.answers.as_slice()).unwrap_or_default();
        for (answer, earlier) in work.answers.iter_mut().zip(earlier) {
            if *earlier != Answer::Nothing {
                answer.clone_from(earlier);
            }
        }
        work
    }

    /// Stores the work. Returns whether anything has changed.
    pub fn note(&mut self, work: Work) -> bool {
        let work = self.with_earlier(work);
        let is_empty = work.played.is_none()
            && work.practised.is_empty()
            && work.answers.iter().all(|answer| *answer == Answer::Nothing);
        if is_empty || self.of(&work.of) == Some(&work) {
            return false;
        }
        self.0.works.retain(|other| other.of != work.of);
        self.0.works.push(work);
        true
    }
}

#[cfg(test)]
mod tests {
    use recraft_history::Moment;
    use recraft_sim::presets::Preset;

    use super::*;

    fn answers(of: &str, answers: &[Answer]) -> Work {
        Work { of: of.into(), answers: answers.to_vec(), ..Work::default() }
    }

    #[test]
    fn stored_work_is_read_again_and_anything_else_is_ignored() {
        let mut works = Works::default();
        works.0.name = "Zoë".into();
        let played = Played { run: Preset::Three.run(4), at: Moment { at_us: 5, given: 0 } };
        assert!(works.note(Work { of: "04-a".into(), played: Some(played), ..Work::default() }));
        assert!(works.note(answers("02-b", &[Answer::choice(1), Answer::Nothing])));
        assert_eq!(Works::stored(&works.write().unwrap()), works);
        assert_eq!(Works::stored("04-a=end"), Works::default());
    }

    #[test]
    fn the_work_of_another_student_is_not_kept() {
        let mut works = Works::default();
        works.belong_to("1", "Ada");
        works.note(answers("02-b", &[Answer::choice(1)]));
        works.belong_to("1", "Ada L.");
        assert_eq!(works.0.works.len(), 1);
        works.belong_to("2", "Ben");
        assert!(works.0.works.is_empty() && works.0.name == "Ben");
    }

    #[test]
    fn the_first_answer_to_a_question_stays() {
        let mut works = Works::default();
        assert!(
            !works.note(answers("02-b", &[const { Answer::Nothing }; 2])),
            "there is nothing to keep yet"
        );
        assert!(works.note(answers("02-b", &[Answer::choice(1), Answer::Nothing])));
        assert!(
            !works.note(answers("02-b", &[const { Answer::Nothing }; 2])),
            "the lesson has been opened again"
        );
        assert!(works.note(answers("02-b", &[Answer::choice(0), Answer::choice(2)])));
        assert_eq!(works.of("02-b").unwrap().answers, [Answer::choice(1), Answer::choice(2)]);
    }
}
