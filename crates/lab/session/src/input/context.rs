//! All that the meaning of a press depends on, as plain data.

use recraft_scenario::chapters::ChapterWork;
use recraft_sim::codec_of_choice;

use crate::{MoveRules, ReaderState, RulebookPage, Session, YouCard, key_at_turn};

pub struct InputContext {
    pub state: ReaderState,
    pub moves: MoveRules,
    /// The key of each answer, while a question is open.
    pub answer_keys: Vec<Option<char>>,
    /// Whether a reader who presses any digit means an answer, and not a node.
    pub digits_are_answers: bool,
    /// The name of the side road that begins here.
    pub side_road: Option<String>,
    /// Whether the captions change while the run plays, instead of stopping it.
    pub captions_pass: bool,
    /// Whether the end of the lesson would show the same as this beat.
    pub is_last_beat: bool,
    /// Whether it is a practice question, or one of a quiz.
    pub is_practice: bool,
    /// What follows the lesson or the task.
    pub after: Option<Destination>,
    /// Whether the scenario has a task that follows its captions.
    pub has_own_task: bool,
    /// Whether the shown question counts, and has no choice yet.
    pub needs_choice: bool,
    pub cover: Option<Cover>,
    pub is_presenting: bool,
    /// Whether a notice says that an earlier run is deleted.
    pub has_deleted_run: bool,
    /// Whether a button of the presenter's bar has the keyboard focus.
    pub is_bar_focused: bool,
    /// The shown step, if the stage has a slide on which nothing has happened.
    pub slide: Option<SlideStep>,
    /// Whether the logs of this slide have a history.
    pub has_history: bool,
    pub lecture: Option<LectureContext>,
    /// The real time since the run arrived at a beat by itself.
    pub since_arrival_ms: f64,
    /// The real time since the shown beat appeared.
    pub since_beat_ms: f64,
}

/// Where the main button leads at the end of a lesson or a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The next stop of the course.
    Stop {
        name: String,
        title: String,
    },
    /// The first stop that the reader has not finished.
    Path,
    /// A story or a quiz, where the reader still has something to answer.
    Work(ChapterWork),
    /// The last page of the path.
    Finale,
    /// The page after the ending of a chapter.
    Epilogue,
    /// The Sandbox, with the run of the story.
    Sandbox,
    /// The same, paused, and with the commands of the story as pins.
    Pins,
    Map,
    Scenarios,
    /// The next practice question.
    Question,
    /// The same run without captions.
    FreeRun,
    /// The dialog with the code for the teacher.
    HandIn,
    /// The first beat, because a figure has nothing after it.
    Beginning,
    /// The next run beside the rulebook.
    Rulebook(RulebookPage),
}

impl Destination {
    pub const fn is_stop(&self) -> bool {
        matches!(self, Self::Stop { .. })
    }
}

/// What is in front of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cover {
    /// The lecturer has made the screen black.
    Blank,
    /// A dialog, or the editor of logs.
    Dialog,
    ImpossibleLogs {
        is_explained: bool,
        /// Whether they are an item of the lecture. If the lecturer has typed them, the item is still behind them.
        is_item: bool,
    },
    /// A text or a chart of a lecture.
    Sheet,
    /// An item of a lecture is loading.
    Loading,
}

/// The answers about the logs of a slide, with their numbers in a URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlideStep {
    Question = 1,
    Winners,
    Safe,
    History,
}

codec_of_choice!(SlideStep { 1 => Question, 2 => Winners, 3 => Safe, 4 => History });

/// The steps that an item of a lecture shows of its lesson or slide, counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepRange {
    pub first: usize,
    pub last: usize,
}

impl StepRange {
    pub const ALL: Self = Self { first: 1, last: usize::MAX };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LectureContext {
    pub range: StepRange,
    /// The shown step of the lesson. `None` if the run has no captions.
    pub step: Option<usize>,
    pub is_on_side_road: bool,
    /// Whether time has passed since the item opened.
    pub has_played: bool,
    /// Where a text has more lines than the room sees.
    pub overflow: Overflow,
}

/// On which sides an element has content that is scrolled out of sight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Overflow {
    pub above: bool,
    pub below: bool,
}

impl InputContext {
    /// The context of a session without a page around it.
    pub fn of(session: &Session) -> Self {
        let card = session.lesson();
        let mut answer_keys = Vec::new();
        let mut digits_are_answers = false;
        if let Some(YouCard::Turn(turn)) = session.you_card() {
            let answers = turn.answers();
            answer_keys = (0..answers.len()).map(|index| key_at_turn(&answers, index)).collect();
            digits_are_answers = true;
        } else if let Some(card) = &card
            && card.is_open()
        {
            answer_keys = (0..card.choices().len()).map(|index| card.key_of(index)).collect();
            digits_are_answers = card.has_numbers();
        }
        Self {
            state: session.reader_state(),
            moves: session.move_rules(),
            answer_keys,
            digits_are_answers,
            side_road: session.side_road_ahead(),
            captions_pass: session.captions_pass(),
            is_last_beat: card.is_some_and(|card| card.has_nothing_more()),
            is_practice: false,
            after: None,
            has_own_task: session.origin.task.is_some(),
            needs_choice: session.needs_choice(),
            cover: None,
            is_presenting: false,
            has_deleted_run: false,
            is_bar_focused: false,
            slide: None,
            has_history: false,
            lecture: None,
            since_arrival_ms: f64::INFINITY,
            since_beat_ms: f64::INFINITY,
        }
    }

    /// The next answer about the slide, if there is one.
    pub(super) fn next_slide_step(&self) -> Option<SlideStep> {
        match self.slide? {
            SlideStep::Question => Some(SlideStep::Winners),
            SlideStep::Winners => Some(SlideStep::Safe),
            SlideStep::Safe if self.has_history => Some(SlideStep::History),
            SlideStep::Safe | SlideStep::History => None,
        }
    }

    pub(super) fn previous_slide_step(&self) -> Option<SlideStep> {
        match self.slide? {
            SlideStep::Question => None,
            SlideStep::Winners => Some(SlideStep::Question),
            SlideStep::Safe => Some(SlideStep::Winners),
            SlideStep::History => Some(SlideStep::Safe),
        }
    }
}
