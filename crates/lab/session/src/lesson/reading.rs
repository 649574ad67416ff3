//! What the reader has done in a lesson, and which answers count.
//!
//! The reader can change a choice until they go on. Then it counts, once and for all: they can come back after they have
//! seen the reason.

use recraft_history::BranchId;
use recraft_protocol::table::Table;
use recraft_sim::codec_of_record;

use super::{Grading, LessonPlayer, is_question};
use crate::Session;
use crate::event::{Event, Outbox};

/// Places are numbers of beats. `answered` and `reached` never go back.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reading {
    /// The branch with the run of the lesson.
    pub(crate) branch: BranchId,
    /// The number of the shown beat. The number of beats means the end.
    pub(crate) place: usize,
    /// The last beat that the reader has seen.
    pub(super) reached: usize,
    /// The reader has gone on after all questions before this beat.
    answered: usize,
    /// The latest choices, by the place of the question.
    answers: Table<usize, usize>,
    /// The choice with which the reader first went past each question. Only this one counts.
    first: Table<usize, usize>,
}

codec_of_record!(Reading { branch, place, reached, answered, answers, first });

/// Where the reader is in a lesson.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Position {
    place: usize,
    on_script: bool,
}

impl Reading {
    pub(super) const fn new(branch: BranchId, place: usize) -> Self {
        Self { branch, place, reached: place, answered: place, answers: Table::new(), first: Table::new() }
    }
}

impl LessonPlayer {
    /// Chooses an answer, if the shown beat is a question.
    pub(super) fn choose(&mut self, choice: usize, outbox: &mut Outbox) {
        if !self.beat().is_some_and(is_question) {
            return;
        }
        let reading = &mut self.reading;
        reading.answers.insert(reading.place, choice);
        if reading.answered <= reading.place || self.postponed.contains(&reading.place) {
            reading.first.insert(reading.place, choice);
        }
        outbox.push(Event::Chosen);
    }

    /// The run plays on from the shown beat. It begins to show the answer, so a choice must not change any more.
    pub(super) fn leave_beat(&mut self, outbox: &mut Outbox) {
        let place = self.reading.place;
        if self.reading.first.get(&place).is_some() || self.grading == Grading::Suspended {
            self.count_answers_before(place + 1, outbox);
        }
    }

    /// Leaves events for the questions that the reader has passed, and for the beat at which they have arrived.
    pub(super) fn report_position(&mut self, on_script: bool, outbox: &mut Outbox) {
        let place = self.reading.place;
        self.count_answers_before(place, outbox);
        self.reading.reached = self.reading.reached.max(place);
        let position = Some(Position { place, on_script });
        if self.reported != position {
            self.reported = position;
            outbox.push(Event::BeatReached);
        }
    }

    /// Gives up the shown question.
    pub(super) fn skip(&mut self, outbox: &mut Outbox) {
        self.count_answers_before(self.reading.place + 1, outbox);
        if self.postponed.remove(&self.reading.place) {
            outbox.push(Event::Answered { chosen: None });
        }
    }

    pub(super) fn needs_choice(&self, beat: usize) -> bool {
        self.reading.first.get(&beat).is_none() && !self.is_skipped(beat)
    }

    pub(super) fn is_skipped(&self, beat: usize) -> bool {
        beat < self.reading.answered
            && self.reading.first.get(&beat).is_none()
            && !self.postponed.contains(&beat)
    }

    fn count_answers_before(&mut self, end: usize, outbox: &mut Outbox) {
        let reading = &mut self.reading;
        for (place, beat) in self.lesson.script.beats.iter().enumerate().take(end) {
            let is_postponed = self.postponed.contains(&place);
            if !is_question(beat) || (place < reading.answered && !is_postponed) {
                continue;
            }
            let chosen = reading.first.get(&place).copied();
            if chosen.is_none() && (is_postponed || self.grading == Grading::Suspended) {
                self.postponed.insert(place);
            } else {
                self.postponed.remove(&place);
                outbox.push(Event::Answered { chosen });
            }
        }
        reading.answered = reading.answered.max(end);
    }

    /// The latest choice for the question that is open or was answered last.
    pub(super) fn chosen(&self) -> Option<usize> {
        let mut so_far = self.lesson.script.beats.iter().take(self.reading.place + 1);
        let question = so_far.rposition(is_question)?;
        self.reading.answers.get(&question).copied()
    }

    /// How many questions the reader has answered correctly so far.
    pub(super) fn right(&self) -> usize {
        self.reading
            .first
            .iter()
            .filter(|(question, choice)| self.lesson.script.is_right(**question, **choice))
            .count()
    }
}

impl Session {
    /// Chooses an answer that counts at once, because the run carries it out.
    pub(crate) fn commit_to_choice(&mut self, choice: usize) {
        if let Some(player) = &mut self.player {
            player.choose(choice, &mut self.outbox);
            player.leave_beat(&mut self.outbox);
            player.report_position(true, &mut self.outbox);
        }
    }

    /// Takes the [answers](Self::answers) of an earlier visit, up to the shown beat. So the score is that of the whole lesson.
    /// Questions without one can still be answered.
    pub fn recall_answers(&mut self, answers: &[Option<usize>]) {
        let Some(LessonPlayer { lesson, reading, postponed, .. }) = &mut self.player else { return };
        let so_far = lesson.script.beats.iter().enumerate().take(reading.place + 1);
        for (index, (place, _)) in so_far.filter(|(_, beat)| is_question(beat)).enumerate() {
            if let Some(&Some(choice)) = answers.get(index) {
                reading.first.insert(place, choice);
                reading.answers.insert(place, choice);
                reading.answered = reading.answered.max(place + 1);
            } else if place < reading.answered {
                postponed.insert(place);
            }
        }
    }

    /// The answer to each question of the lesson, in order. A choice counts when the reader has gone on.
    pub fn answers(&self) -> Vec<Option<usize>> {
        let Some(player) = &self.player else { return Vec::new() };
        let player = player.home.as_ref().map_or(player, |home| &home.player);
        let mut answers = Vec::new();
        for (place, beat) in player.lesson.script.beats.iter().enumerate() {
            if is_question(beat) {
                let counts = place < player.reading.answered && !player.postponed.contains(&place);
                answers.push(if counts { player.reading.first.get(&place).copied() } else { None });
            }
        }
        answers
    }
}
