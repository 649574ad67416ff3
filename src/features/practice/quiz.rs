//! A quiz that a student takes: which question comes next, and the answers so far.

use recraft_scenario::library::Entry;
use recraft_scenario::practice::quiz::{NAME, Quiz};
use recraft_scenario::practice::{Question, again, new_question};
use recraft_share::hand_in::{Practised, Work};

use crate::activity;
use crate::page::standing::Standing;

pub struct QuizAttempt {
    pub quiz: Quiz,
    pub work: Work,
    /// Whether each answer is right.
    results: Vec<bool>,
}

impl QuizAttempt {
    /// Goes on after the answers in `work`. `kinds` are all templates.
    ///
    /// # Errors
    /// If there is no such quiz.
    pub fn new(quiz: Quiz, work: Work, kinds: &[Entry]) -> Result<Self, String> {
        let templates = quiz.templates(kinds)?;
        let mut taking = Self { quiz, work: Work { of: work.of, ..Work::default() }, results: Vec::new() };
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

    /// How many answers are right.
    pub fn right(&self) -> usize {
        self.results.iter().filter(|is_right| **is_right).count()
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

    pub fn has(&self, question: &activity::Question) -> bool {
        self.work.of.strip_prefix(NAME) == Some(&question.link)
    }

    /// The index of the question that follows the one on the stage. A finished quiz is reviewed from its first question.
    pub fn next_index(&self, on_stage: Option<&activity::Question>) -> usize {
        if !self.is_over() {
            return self.work.practised.len();
        }
        let shown = on_stage.filter(|question| self.has(question)).and_then(|question| question.in_quiz);
        shown.map_or(0, |index| index + 1)
    }

    /// An answered question or the open one, with its template and the name of the quiz in links. Only the first question
    /// depends on `fresh`: a reload brings no easier one.
    pub fn question<'a>(
        &self,
        index: usize,
        kinds: &'a [Entry],
        fresh: u64,
    ) -> Option<(&'a Entry, String, Question)> {
        let entry = *self.quiz.templates(kinds).ok()?.get(index)?;
        let answers = &self.work.practised;
        let asked = |answer: &Practised| again(&entry.text(), answer.seed, answer.edition);
        let question = if let Some(answer) = answers.get(index) {
            asked(answer)?
        } else {
            let of_kind = answers.iter().filter(|answer| answer.template == entry.name());
            let seen: Vec<u64> = of_kind.filter_map(asked).map(|question| question.looks()).collect();
            new_question(&entry.text(), answers.last().map_or(fresh, |last| last.seed), &seen)?.1
        };
        Some((entry, self.work.of.strip_prefix(NAME)?.to_owned(), question))
    }

    pub fn note(&mut self, answer: Practised, is_right: bool) {
        self.work.practised.push(answer);
        self.results.push(is_right);
    }

    pub fn tell(&self) {
        let answers = (0..self.questions()).map(|index| self.results.get(index).copied()).collect();
        Standing::of_quiz(&self.work.of, self.quiz.title(), answers).tell();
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
            let (entry, link, question) = taking.question(taking.next_index(None), &kinds, 7).unwrap();
            assert_eq!(link, "3:3-4");
            let answer = Some((question.right + usize::from(!is_right)) as u32);
            let (seed, edition, fingerprint) = (question.seed(), question.edition(), question.fingerprint());
            taking.note(
                Practised { template: entry.name().into(), seed, edition, fingerprint, answer },
                is_right,
            );
        }
        let again = take(taking.work.clone());
        assert_eq!((again.right(), again.work.practised.len(), again.is_over()), (1, 2, false));
        let next = |taking: &QuizAttempt, fresh| taking.question(2, &kinds, fresh).unwrap().2.text;
        assert_eq!(next(&again, 8), next(&taking, 9));
        taking.work.practised[1].fingerprint ^= 1;
        assert_eq!(
            take(taking.work).work.practised.len(),
            1,
            "the question of another version is asked again"
        );
    }
}
