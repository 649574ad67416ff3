//! A quiz that a student takes: which question comes next, and the answers so far.

use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::{NAME, Quiz};
use recraft_scenario::practice::{Question, again, new_question};
use recraft_share::hand_in::{Practised, Work};

use crate::activity;
use crate::browser::{self, Value};

pub struct QuizAttempt {
    pub quiz: Quiz,
    pub work: Work,
    /// How many answers are right.
    pub right: usize,
}

impl QuizAttempt {
    /// Goes on after the answers in `work`. `kinds` are all templates.
    ///
    /// # Errors
    /// If there is no such quiz.
    pub fn new(quiz: Quiz, work: Work, kinds: &[Entry]) -> Result<Self, String> {
        let templates = quiz.templates(kinds)?;
        let mut taking = Self { quiz, work: Work { of: work.of, ..Work::default() }, right: 0 };
        for (entry, own) in templates.iter().zip(work.practised) {
            // An answer that an earlier version of the lab has stored can belong to a question that no longer exists.
            let question = again(&entry.text(), own.seed, own.edition);
            let Some(question) = question.filter(|question| question.fingerprint() == own.fingerprint) else {
                break;
            };
            let is_right = own.answer == Some(question.right as u32);
            taking.note(own, is_right);
        }
        Ok(taking)
    }

    pub const fn questions(&self) -> usize {
        self.quiz.questions as usize
    }

    pub const fn is_over(&self) -> bool {
        self.work.practised.len() >= self.questions()
    }

    /// Whether the answer to this question would count. The browser's Back button can lead to one that has been replaced.
    pub fn waits_for(&self, question: &activity::Question) -> bool {
        let is_next = question.in_quiz == Some(self.work.practised.len()) && !self.is_over();
        is_next && self.has(question)
    }

    /// Whether another answer counts in the place of this question, such as one from another tab.
    pub fn has_answer_to(&self, question: &activity::Question) -> bool {
        self.has(question) && question.in_quiz.is_some_and(|place| place < self.work.practised.len())
    }

    fn has(&self, question: &activity::Question) -> bool {
        self.work.of.strip_prefix(NAME) == Some(&question.link)
    }

    /// The open question, or else the last one, with its template and the name of the quiz in links. Only the first question
    /// depends on `fresh`: a reload brings no easier one.
    pub fn question<'a>(
        &self,
        kinds: &'a [Entry],
        seen: &[u64],
        fresh: u64,
    ) -> Option<(&'a Entry, String, Question)> {
        let templates = self.quiz.templates(kinds).ok()?;
        let answers = &self.work.practised;
        let entry = *templates.get(answers.len()).or(templates.last())?;
        let seed = answers.last().map_or(fresh, |last| last.seed);
        let question = if self.is_over() {
            again(&entry.text(), seed, answers.last()?.edition)?
        } else {
            new_question(&entry.text(), seed, seen)?.1
        };
        Some((entry, self.work.of.strip_prefix(NAME)?.to_owned(), question))
    }

    pub fn note(&mut self, answer: Practised, is_right: bool) {
        self.work.practised.push(answer);
        self.right += usize::from(is_right);
    }

    /// For the script of a learning platform, a quiz is a lesson with questions.
    pub fn tell(&self) {
        browser::tell_result(&Value::Record(vec![
            ("kind", Value::text("lesson")),
            ("name", Value::text(self.work.of.as_str())),
            ("title", Value::text(self.quiz.title())),
            ("completed", Value::Flag(self.is_over())),
            ("score", Value::Number(self.right as f64 / self.questions() as f64)),
        ]));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quiz_goes_on_where_the_student_stopped() {
        let kinds = Entry::all_practice();
        let take = |work| QuizAttempt::new(Quiz::read("3:3-4").unwrap(), work, &kinds).unwrap();
        let mut taking = take(Work { of: "practice-3:3-4".into(), ..Work::default() });
        for is_right in [true, false] {
            let (entry, link, question) = taking.question(&kinds, &[], 7).unwrap();
            assert_eq!(link, "3:3-4");
            let answer = Some((question.right + usize::from(!is_right)) as u32);
            let (seed, edition, fingerprint) = (question.seed(), question.edition(), question.fingerprint());
            taking.note(
                Practised { template: entry.name().into(), seed, edition, fingerprint, answer },
                is_right,
            );
        }
        let again = take(taking.work.clone());
        assert_eq!((again.right, again.work.practised.len(), again.is_over()), (1, 2, false));
        let next = |taking: &QuizAttempt, fresh| taking.question(&kinds, &[], fresh).unwrap().2.text;
        assert_eq!(next(&again, 8), next(&taking, 9));
        taking.work.practised[1].fingerprint ^= 1;
        assert_eq!(
            take(taking.work).work.practised.len(),
            1,
            "the question of another version is asked again"
        );
    }
}
