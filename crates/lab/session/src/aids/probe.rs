//! Follows one question through one replay, a step at a time.

use recraft_explain::why::{Answer, Inquiry, Question, Verdict};
use recraft_history::edit::{PinId, Played, Rerun};
use recraft_sim::tracks::Tracks;

/// A question, and the moment at which its inquiry begins.
#[derive(Clone)]
pub(super) struct Start {
    pub question: Question,
    pub at_us: u64,
    /// With a pin, it begins right after that. Otherwise, after everything at its time.
    pub pin: Option<PinId>,
}

impl Start {
    pub(super) const fn at(at_us: u64, question: Question) -> Self {
        Self { question, at_us, pin: None }
    }
}

/// One replay with its inquiry.
pub(super) struct Probe {
    pub rerun: Rerun,
    /// `None` if there is no question.
    start: Option<Start>,
    inquiry: Option<Inquiry>,
    pub answer: Option<Answer>,
    /// Without them, the replay ends with its answer.
    pub tracks: Option<Tracks>,
}

impl Probe {
    pub(super) fn new(rerun: Rerun, start: Option<Start>) -> Self {
        // These inquiries must also see the commands at the very beginning of a run.
        let inquiry = match &start {
            Some(Start {
                question: question @ (Question::Crown { .. } | Question::Entry { .. }),
                at_us: 0,
                ..
            }) => Inquiry::new(question, rerun.world()),
            _ => None,
        };
        Self { rerun, start, inquiry, answer: None, tracks: None }
    }

    /// The same in a run that differs from the one for which `start` was chosen.
    pub(super) fn of_other_run(rerun: Rerun, mut start: Option<Start>) -> Self {
        // There, the entry can be appended earlier.
        if let Some(start @ Start { question: Question::Entry { .. }, .. }) = &mut start {
            start.at_us = rerun.world().now_us();
        }
        Self::new(rerun, start)
    }

    /// Lets the replay go on to its end, and continue these tracks of the run itself.
    pub(super) fn with_tracks(self, tracks: &Tracks) -> Self {
        Self { tracks: Some(tracks.until(self.rerun.world())), ..self }
    }

    /// Plays one step. Returns whether there are more.
    pub(super) fn advance(&mut self, until_us: u64) -> bool {
        let mut is_at_end = false;
        if self.answer.is_some() || self.start.is_none() {
            is_at_end = self.tracks.is_none() || self.rerun.step(until_us).is_none();
        } else if let Some(inquiry) = &mut self.inquiry {
            self.answer = inquiry.follow(self.rerun.world());
            if self.answer.is_none() && self.rerun.step(until_us).is_none() {
                self.answer = Some(inquiry.answer_at_end(self.rerun.world()));
            }
        } else {
            self.approach();
        }
        if let Some(tracks) = &mut self.tracks {
            tracks.follow(self.rerun.world());
        }
        !is_at_end
    }

    /// Plays one step towards the start. This gives an answer only if the question makes no sense there.
    fn approach(&mut self) {
        let Some(start) = &self.start else { return };
        let played = self.rerun.step(start.at_us);
        if played.is_some() && played != start.pin.map(Played::Pin) {
            return;
        }
        if start.pin.is_none_or(|pin| self.rerun.command_of(pin).is_some()) {
            self.inquiry = Inquiry::new(&start.question, self.rerun.world());
        }
        if self.inquiry.is_none() {
            self.answer = Some(Answer {
                verdict: Verdict::Missing,
                causes: Vec::new(),
                suspects: Vec::new(),
                lines: Vec::new(),
                end_us: start.at_us,
            });
        }
    }
}
