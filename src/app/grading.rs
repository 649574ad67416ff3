//! Which questions count for a hand-in, and what the card says about an answer that does not.

use recraft_i18n::t;
use recraft_session::input::Source;
use recraft_session::{Grading, LessonCard, QuestionStatus, ReaderState};
use recraft_share::hand_in::Answer;

use super::App;
use crate::activity::answer_of;
use crate::features::tasks::answer_notes::missing_answers;

impl App {
    /// Tells the session where its run must wait for input from this source.
    pub fn update_grading(&mut self, source: Source) {
        let grading = self.grading(source);
        self.page.session.set_grading(grading);
    }

    fn grading(&self, source: Source) -> Grading {
        let is_quiz = self.counts() && self.practice.awaits_answer(self.page.activity());
        if !is_quiz && !self.is_graded_lesson() {
            return Grading::Off;
        }
        // A teacher shows the answers of a lesson to the room. A quiz is only for students.
        if source.is_program() || (self.page.places.presenting && !is_quiz) {
            return Grading::Suspended;
        }
        for question in self.page.session.questions() {
            if question.needs_choice && self.stored_answer(question).is_none() {
                return Grading::WaitsAt(question.beat);
            }
        }
        Grading::Off
    }

    /// Whether the reader can hand in the answers to the lesson on the stage.
    pub fn is_graded_lesson(&self) -> bool {
        let activity = self.page.activity();
        let is_figure = self.page.embedded.is_some() && activity.is_scenario();
        let takes_answers = |card| activity.takes_answers(&card) || self.course.is_set_chapter(&self.page);
        !is_figure && self.counts() && self.page.session.lesson().is_some_and(takes_answers)
    }

    /// The answer that a hand-in of the lesson would have. It can be from an earlier visit.
    fn stored_answer(&self, question: QuestionStatus) -> Option<&Answer> {
        let name = self.page.activity().counts_as(&self.page.session)?;
        let work = self.hand_in.works().iter().find(|work| work.of == name)?;
        match work.answers.get(question.index)? {
            Answer::Nothing => None,
            answer => Some(answer),
        }
    }

    /// Says why the shown answer does not count. At the end of a lesson, it says how many answers are missing.
    pub fn note_about_points(&self, card: &LessonCard) -> Option<String> {
        if self.page.places.presenting || card.fork.is_some() {
            return None;
        }
        match self.panels.state {
            ReaderState::Answer if self.is_graded_lesson() => {
                self.why_uncounted_in_lesson(card).map(str::to_owned)
            }
            ReaderState::Answer => self.why_uncounted_in_quiz(card).map(str::to_owned),
            ReaderState::End { .. } if self.is_graded_lesson() => {
                missing_answers(&self.hand_in.work_on_stage(&self.page)?, &self.page.session)
            }
            _ => None,
        }
    }

    fn why_uncounted_in_lesson(&self, card: &LessonCard) -> Option<&'static str> {
        let session = &self.page.session;
        let chosen = answer_of(Some(card.chosen?), session);
        let question = session.questions().into_iter().rfind(|question| question.beat < card.place)?;
        // To decide again is the usual way through a level, and its score names the first try.
        let is_game = session.you().is_some() && !self.course.may_be_set_work(self.page.activity());
        match self.stored_answer(question) {
            None if question.is_skipped => Some(after_skip()),
            Some(stored) if *stored != chosen && !is_game => Some(after_first_answer()),
            _ => None,
        }
    }

    fn why_uncounted_in_quiz(&self, card: &LessonCard) -> Option<&'static str> {
        let question = self.page.activity().question()?;
        let chosen = question.answered(Some(card.chosen?), self.page.session.edition());
        let stored = self.practice.work()?.practised.get(question.in_quiz?)?;
        if stored.answer.is_none() {
            Some(after_skip())
        } else if *stored != chosen {
            Some(after_first_answer())
        } else {
            None
        }
    }
}

fn after_skip() -> &'static str {
    t!("This answer does not count, because you skipped the question.")
}

fn after_first_answer() -> &'static str {
    t!("This answer does not count. Your hand-in has your first answer.")
}
