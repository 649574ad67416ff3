//! The one way from a step of a lesson to its picture. The page, films, strips, animations and stills all use it, so they agree on
//! what a step shows and hides. What the page saves or records starts from its own view.

use recraft_lesson::{Beat, BeatText, Cue, Layout, Lesson, MoveCue, Press, Spot};
use recraft_sim::world::World;

use crate::compose::frame;
use crate::motion::Motion;
use crate::scene::Scene;
use crate::view::{BoardView, View};

/// What a lesson asks of the picture at one moment. A reader's own choices can replace single fields.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Staging {
    pub cue: Cue,
    pub layout: Layout,
    /// Whether the terms are large.
    pub terms: bool,
    /// What the reader can press.
    pub presses: Vec<Press>,
    /// Whether the run stands still for a text.
    pub has_text: bool,
    pub is_question: bool,
    pub is_puzzle: bool,
}

impl Staging {
    /// The staging at any moment of a lesson without a text. It has all marks.
    #[must_use]
    pub fn of_lesson(lesson: &Lesson) -> Self {
        Self { layout: lesson.script.layout, is_puzzle: lesson.is_puzzle(), ..Self::default() }
    }

    /// The staging at a beat. The caller passes its cue, because computing one reads all captions.
    #[must_use]
    pub fn of_beat(lesson: &Lesson, index: usize, cue: Cue) -> Self {
        let script = &lesson.script;
        let beat = script.beats.get(index);
        Self {
            cue,
            layout: script.layout_at(index),
            terms: script.shows_terms_at(index),
            presses: beat.map_or_default(Beat::presses).to_vec(),
            has_text: true,
            is_question: beat.is_some_and(|beat| matches!(beat.says, BeatText::Question { .. })),
            ..Self::of_lesson(lesson)
        }
    }

    /// The same staging, with a glow around the targets of a guided move.
    #[must_use]
    pub fn with_targets(mut self) -> Self {
        if !self.presses.is_empty() {
            self.cue.your_move = Some(MoveCue::guided(self.presses.clone()));
        }
        self
    }

    /// The staging while the run plays from this beat to the next one.
    #[must_use]
    pub fn playing(self) -> Self {
        let cue = Cue { your_move: None, ..self.cue.playing() };
        Self { cue, presses: Vec::new(), has_text: false, is_question: false, ..self }
    }

    /// Adds this staging to the view of a stage. If that view has the board, it keeps it.
    #[must_use]
    pub fn view(&self, world: &World, stage: &View) -> View {
        let layout =
            if stage.board.is_some() && self.layout == Layout::Ring { Layout::Logs } else { self.layout };
        // A message that the reader must press is never thinned out.
        let aims_at_messages = self.presses.iter().any(|press| matches!(press.spot, Spot::Message(_)));
        View {
            board: BoardView::of_layout(layout, world, &self.cue.named),
            terms: self.terms,
            tidy: self.has_text && !stage.runs && !aims_at_messages,
            is_puzzle: self.is_puzzle,
            // No caption can name the text that says what a cluster waits for.
            captions: stage.captions && !self.cue.is_sparing,
            ..*stage
        }
    }

    /// Lets `dt_s` seconds of real time pass, and draws the picture.
    #[must_use]
    pub fn frame(&self, world: &World, stage: &View, motion: &mut Motion, dt_s: f32) -> Scene {
        let mut scene = frame(world, &self.view(world, stage), &self.cue, motion, dt_s);
        if self.is_question {
            scene.hide_answers();
        }
        scene
    }

    /// Draws the picture with everything where it belongs.
    #[must_use]
    pub fn still(&self, world: &World, stage: &View) -> Scene {
        self.frame(world, stage, &mut Motion::new(), 0.0)
    }
}
