//! What the page shows of a lesson.

use std::rc::Rc;

use recraft_lesson::{Beat, BeatText, Cue, Lesson, Link, SymbolKind};

use super::side_road::Fork;
use super::{Challenges, is_question};
use crate::Session;

#[derive(Clone, Debug, PartialEq)]
pub struct LessonCard {
    pub lesson: Rc<Lesson>,
    cues: Rc<[Cue]>,
    /// The number of the shown beat. The number of beats means the end.
    pub place: usize,
    /// Whether the user has left the script by changing the run. An attempt at a move belongs to the script.
    pub left: bool,
    /// Whether the run is playing to the next beat.
    pub moving: bool,
    /// Whether the run is on its way from a caption, which is only true at its own moment.
    pub is_between: bool,
    /// The answer that the reader has chosen for the last question.
    pub chosen: Option<usize>,
    /// How many questions the reader has answered correctly.
    pub right: usize,
    /// What to do in the task that follows, if there is one.
    pub task: Option<Rc<str>>,
    /// Where the reader has left the lesson, if this is a side road. `lesson` then has the script of the side road.
    pub fork: Option<Fork>,
    pub challenges: Challenges,
}

impl LessonCard {
    /// Whether the run has played before the shown answer.
    pub fn has_shown_why(&self) -> bool {
        let beats = &self.lesson.script.beats;
        let before = self.place.checked_sub(1).and_then(|before| beats.get(before));
        before.zip(beats.get(self.place)).is_some_and(|(asks, answers)| asks.at.at_us < answers.at.at_us)
    }

    /// Whether the reader has reached the end.
    pub fn is_over(&self) -> bool {
        !self.left && self.place >= self.lesson.script.beats.len()
    }

    /// Whether the reader of a puzzle still looks for the mistake of its run. The Sandbox would name it.
    pub fn hides_mistake(&self) -> bool {
        self.lesson.is_puzzle() && !self.is_over()
    }

    /// Whether the shown caption is the last one, and neither the run nor a text or a task follows it.
    pub fn has_nothing_more(&self) -> bool {
        !self.left && self.lesson.ends_with(self.place) && self.fork.is_none() && self.task.is_none()
    }

    /// The content of the shown beat. `None` at the end, and outside the script.
    pub fn says(&self) -> Option<&BeatText> {
        if self.left {
            return None;
        }
        Some(&self.lesson.script.beats.get(self.place)?.says)
    }

    /// What this step asks of the picture.
    pub fn cue(&self) -> Cue {
        let cue = self.cue_at(self.place);
        if self.left {
            // The reader must see what their own faults cause.
            cue.playing().showing(SymbolKind::Votes)
        } else if self.is_between || (self.moving && self.asks()) {
            cue.playing()
        } else {
            cue
        }
    }

    /// What the script asks of the picture while the run stands at this place.
    pub fn cue_at(&self, place: usize) -> Cue {
        self.cues.get(place).or(self.cues.last()).cloned().unwrap_or_default()
    }

    /// Whether the latest caption asks for the terms of all nodes and entries.
    pub fn shows_terms(&self) -> bool {
        self.lesson.script.shows_terms_at(self.place)
    }

    /// The possible answers, while the card shows a question or its answer.
    pub fn choices(&self) -> &[String] {
        if !matches!(self.says(), Some(BeatText::Question { .. } | BeatText::Answer { .. })) {
            return &[];
        }
        let mut beats = self.lesson.script.beats[..=self.place].iter().rev();
        let choices = beats.find_map(|beat| match &beat.says {
            BeatText::Question { choices, .. } => Some(choices.as_slice()),
            _ => None,
        });
        choices.unwrap_or_default()
    }

    /// The lessons and scenarios to which the shown caption links. At the end of a scenario, the links of all
    /// its captions.
    pub fn links(&self) -> Vec<&Link> {
        let beats = &self.lesson.script.beats;
        let shown = match beats.get(self.place) {
            _ if self.left || self.fork.is_some() => &[],
            Some(beat) => std::slice::from_ref(beat),
            None if self.lesson.part.is_none() => beats.as_slice(),
            None => &[],
        };
        let mut links: Vec<&Link> = Vec::new();
        for beat in shown {
            if let BeatText::Caption { see, .. } = &beat.says {
                for link in see {
                    if !links.contains(&link) && !matches!(link, Link::SideRoad { .. }) {
                        links.push(link);
                    }
                }
            }
        }
        links
    }

    /// How many questions of the lesson have choices.
    pub fn questions(&self) -> usize {
        let has_choices =
            |beat: &&Beat| matches!(&beat.says, BeatText::Question { choices, .. } if !choices.is_empty());
        self.lesson.script.beats.iter().filter(has_choices).count()
    }

    /// Whether the shown beat is a question.
    pub fn asks(&self) -> bool {
        matches!(self.says(), Some(BeatText::Question { .. }))
    }

    /// Whether the question can still be answered: the run is not playing yet.
    pub fn is_open(&self) -> bool {
        self.asks() && !self.moving
    }

    /// Whether the answer follows at once, because nothing happens before it.
    pub fn answers_at_once(&self) -> bool {
        let beats = &self.lesson.script.beats;
        self.asks()
            && beats
                .get(self.place)
                .zip(beats.get(self.place + 1))
                .is_some_and(|(asks, answers)| asks.at == answers.at)
    }
}

impl Session {
    /// What the page shows of the current lesson.
    pub fn lesson(&self) -> Option<LessonCard> {
        let player = self.player.as_ref().filter(|player| !player.is_replay())?;
        let left = !self.on_script() && !self.is_in_attempt();
        let moving = self.on_script() && self.playback.is_moving();
        Some(LessonCard {
            lesson: player.lesson.clone(),
            cues: player.cues.clone(),
            place: player.reading.place,
            left,
            moving,
            is_between: moving
                && !player.captions_pass
                && player.beat().is_some_and(|beat| !is_question(beat)),
            chosen: player.chosen(),
            right: player.right(),
            task: self.origin.task.as_ref().map(|task| task.text().into()),
            fork: player.home.as_ref().map(|home| home.fork()),
            challenges: player.challenges.clone(),
        })
    }
}
