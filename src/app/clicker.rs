//! The two keys of a clicker: one step on, and one step back, in whatever is on the stage. A step is a caption, an answer or
//! a move of a lesson, an answer about the logs of a slide, or the start of a run.

use crate::features::stage::questions::{Answers, is_fresh_slide};
use crate::features::you;
use crate::msg::StartLogsMsg;
use crate::session::{Action, LessonCard, LessonStep, MoveCard, YouCard};

use super::App;

/// The steps of a slide.
const QUESTION: usize = 1;
const WINNERS: usize = 2;
const SAFE: usize = 3;
const HISTORY: usize = 4;

/// The steps that a moment has of its lesson or slide, counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Steps {
    pub first: usize,
    pub last: usize,
}

impl Steps {
    pub const ALL: Self = Self { first: 1, last: usize::MAX };

    fn last_of(self, card: &LessonCard) -> usize {
        self.last.min(card.lesson.script.beats.len())
    }

    /// Whether the key for the next step still belongs to this lesson. A moment never ends before an answer or a move.
    pub fn go_on_after(self, card: &LessonCard, your_move: Option<&MoveCard>) -> bool {
        if card.left || card.moving || card.fork.is_some() || card.asks() {
            return true;
        }
        let waits_for_move =
            your_move.is_some_and(|open| open.can_show || (open.shows_solution && open.runs));
        let is_unfinished = waits_for_move || card.side_road().is_some();
        let step = card.place + 1;
        step < self.last_of(card) || (step == self.last_of(card) && is_unfinished)
    }

    pub fn go_back_from(self, card: &LessonCard, your_move: Option<&MoveCard>) -> bool {
        let can_undo = your_move.is_some_and(|open| open.can_undo);
        card.left || card.moving || card.fork.is_some() || can_undo || card.place + 1 > self.first
    }
}

/// What a press has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stepped {
    Inside,
    /// A worker plays the history of the slide, which will take its place.
    ToHistory,
    /// There is no step left.
    Out,
}

impl App {
    /// The card of the lesson, if it has any steps.
    fn card_with_steps(&self) -> Option<LessonCard> {
        let card = self.page.session.lesson()?;
        if card.lesson.script.beats.is_empty() { None } else { Some(card) }
    }

    /// `began_us` is the time at which a run without steps has come onto the stage.
    pub fn step_on(&mut self, steps: Steps, began_us: u64) -> Stepped {
        if self.page.session.has_task() {
            return Stepped::Out;
        }
        if let Some(card @ YouCard::Decided { .. }) = self.page.session.you_card() {
            you::card::press("pagedown", &card, &mut self.page);
            return Stepped::Inside;
        }
        if let Some(card) = self.card_with_steps() {
            if !steps.go_on_after(&card, self.page.session.move_card().as_ref()) {
                return Stepped::Out;
            }
            self.page.act(Action::Lesson(LessonStep::Next));
            return Stepped::Inside;
        }
        if is_fresh_slide(&self.page) {
            return self.show_next_answer(steps);
        }
        if self.has_played_since(began_us) {
            return Stepped::Out;
        }
        self.page.act(Action::TogglePlay);
        // A run that cannot play must not stop the lecture.
        if self.page.playback().is_moving() { Stepped::Inside } else { Stepped::Out }
    }

    pub fn has_played_since(&self, began_us: u64) -> bool {
        self.page.playback().is_moving() || self.page.session.world().now_us() > began_us
    }

    /// Returns whether there was a step before this one. A run has none.
    pub fn step_back(&mut self, steps: Steps) -> bool {
        if let Some(card @ YouCard::Decided { .. }) = self.page.session.you_card() {
            return you::card::press("pageup", &card, &mut self.page);
        }
        if let Some(card) = self.card_with_steps() {
            let goes_back = steps.go_back_from(&card, self.page.session.move_card().as_ref());
            if goes_back {
                self.page.act(Action::Lesson(LessonStep::Back));
            }
            return goes_back;
        }
        let step = self.step_of_slide();
        if !is_fresh_slide(&self.page) || step == QUESTION {
            return false;
        }
        self.show_step_of_slide(step - 1);
        true
    }

    pub fn go_to_last_step(&mut self, steps: Steps) {
        if let Some(card) = self.card_with_steps() {
            let last = steps.last_of(&card).max(steps.first);
            self.page.act(Action::Lesson(LessonStep::To(last - 1)));
        } else if is_fresh_slide(&self.page) {
            self.show_step_of_slide(steps.last.min(SAFE));
        }
    }

    pub fn show_next_answer(&mut self, steps: Steps) -> Stepped {
        let next = self.step_of_slide() + 1;
        if next > steps.last {
            return Stepped::Out;
        }
        if next < HISTORY {
            self.show_step_of_slide(next);
            return Stepped::Inside;
        }
        if self.start_logs.history(&self.page).is_err() {
            return Stepped::Out;
        }
        self.start_logs.update(StartLogsMsg::History, &mut self.page);
        Stepped::ToHistory
    }

    fn step_of_slide(&self) -> usize {
        match self.stage.answers(&self.page) {
            Answers { safe: true, .. } => SAFE,
            Answers { winners: true, .. } => WINNERS,
            Answers { .. } => QUESTION,
        }
    }

    /// Each picture has one answer.
    fn show_step_of_slide(&mut self, step: usize) {
        self.stage.show_answers(Answers { winners: step == WINNERS, safe: step == SAFE });
    }
}
