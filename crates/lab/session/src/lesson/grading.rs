//! Keeps the run from passing a question that counts.
//!
//! `crate::input` refuses to go on from such a question. But it cannot know where a jump in time ends, so the session stops these.

use recraft_history::Moment;
use recraft_i18n::t;
use recraft_lesson::BeatText;

use crate::Session;

/// What happens at a question without a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Grading {
    /// The run passes it, and a later answer does not count.
    Off,
    /// The run waits at the question with this beat.
    WaitsAt(usize),
    /// The run passes it, and a later answer counts. This is for presenters, links and programs.
    Suspended,
}

/// How far the reader has come with a question that has choices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuestionStatus {
    pub beat: usize,
    /// Its index in [`Session::answers`].
    pub index: usize,
    /// Whether it lies ahead, has no choice, and can still be answered.
    pub needs_choice: bool,
    /// Whether it has no choice, and a later one does not count.
    pub is_skipped: bool,
}

/// The notice when the run waits for a choice.
pub fn question_counts() -> &'static str {
    t!("This question counts. Choose an answer first.")
}

impl Session {
    pub const fn set_grading(&mut self, grading: Grading) {
        if let Some(player) = &mut self.player {
            player.grading = grading;
        }
    }

    /// The questions of the lesson that have choices. Those of a side road never count.
    pub fn questions(&self) -> Vec<QuestionStatus> {
        let Some(player) = &self.player else { return Vec::new() };
        let player = player.home.as_ref().map_or(player, |home| &home.player);
        let mut questions = Vec::new();
        let mut index = 0;
        for (beat, own) in player.lesson.script.beats.iter().enumerate() {
            let BeatText::Question { choices, .. } = &own.says else { continue };
            if !choices.is_empty() {
                let has_left = beat == player.reading.place && self.on_script() && self.is_past(own.at);
                let is_behind = player.postponed.contains(&beat) && (beat < player.reading.place || has_left);
                questions.push(QuestionStatus {
                    beat,
                    index,
                    needs_choice: player.needs_choice(beat) && !is_behind,
                    is_skipped: player.is_skipped(beat),
                });
            }
            index += 1;
        }
        questions
    }

    /// The beat that the run must not pass.
    fn waiting_question(&self) -> Option<usize> {
        let player = self.player.as_ref()?;
        let Grading::WaitsAt(beat) = player.grading else { return None };
        if self.on_script() && !self.is_on_side_road() && player.needs_choice(beat) {
            Some(beat)
        } else {
            None
        }
    }

    /// Whether the shown question counts, and has no choice yet.
    pub fn needs_choice(&self) -> bool {
        self.player.as_ref().is_some_and(|player| self.waiting_question() == Some(player.reading.place))
    }

    /// Whether the run has passed this moment, or is about to.
    fn is_past(&self, moment: Moment) -> bool {
        let now = self.history.moment();
        now > moment || (now == moment && self.playback.is_moving())
    }

    /// Brings the run back to the waiting question if it has gone too far.
    pub(super) fn stop_at_question(&mut self) {
        let Some(beat) = self.waiting_question() else { return };
        let Some(asked) = self.player.as_ref().map(|player| player.moment_of(beat)) else { return };
        let is_past = self.is_past(asked);
        if let Some(player) = &mut self.player
            && (is_past || player.reading.place > beat)
        {
            player.reading.place = beat;
            self.playback.pause();
            self.history.seek(asked);
            self.complaint = Some(question_counts().into());
        }
    }
}
