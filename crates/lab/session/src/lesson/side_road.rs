//! Side roads: a caption can lead through another scenario, which shows what would go wrong. At its end, time runs
//! back, and the lesson goes on from its caption. If both runs begin alike, the reader sees one run.

use std::rc::Rc;

use recraft_history::Moment;
use recraft_lesson::{Cue, Lesson, Script};

use super::{Challenges, LessonCard, LessonPlayer};
use crate::Session;

/// How long time runs back, in real milliseconds.
const REWIND_MS: f64 = 600.0;

/// The lesson from which a side road has led away.
#[derive(Clone, Debug)]
pub(crate) struct Home {
    pub(crate) player: LessonPlayer,
    /// How many beats of the side road the reader has not needed.
    shared: usize,
    /// Whether its run is that of the lesson up to the fork. Only then can time run back to it.
    begins_alike: bool,
    /// `None` unless time runs back.
    rewinds: Option<Rewinding>,
}

#[derive(Clone, Debug, PartialEq)]
struct Rewinding {
    /// The simulated time at which it began.
    from_us: u64,
    /// The real time since then.
    passed_ms: f64,
}

/// The place at which a side road leaves its lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Fork {
    pub lesson: Rc<Lesson>,
    pub challenges: Challenges,
    pub place: usize,
    /// How many beats of the side road the reader has not needed.
    pub shared: usize,
}

impl Home {
    pub(super) fn fork(&self) -> Fork {
        let LessonPlayer { lesson, challenges, reading, .. } = &self.player;
        Fork {
            lesson: lesson.clone(),
            challenges: challenges.clone(),
            place: reading.place,
            shared: self.shared,
        }
    }
}

impl LessonPlayer {
    /// The player of the side road that begins at the shown beat. `None` if it has no beat that is new.
    pub(crate) fn onto_side_road(&self, side: &Script) -> Option<Self> {
        let fork = self.moment_of(self.reading.place);
        let shared = self.lesson.script.shared_beats(side, fork);
        let begins_alike = self.lesson.script.begins_like(side, fork);
        let last = side.beats.get(shared..)?.last()?;
        // For the reader, it is a part of the lesson.
        let script = Script { end: last.at, ..side.clone() };
        let lesson = Lesson { script, text: String::new(), ..(*self.lesson).clone() };
        let mut aside = Self::new(Rc::new(lesson), self.reading.branch, shared.saturating_sub(1));
        // The marks of the lesson keep their room, so that the nodes stay where they are.
        let used = self.cues.first()?.used;
        aside.cues = aside.cues.iter().map(|cue| Cue { used: cue.used.union(used), ..cue.clone() }).collect();
        aside.home = Some(Box::new(Home { player: self.clone(), shared, begins_alike, rewinds: None }));
        Some(aside)
    }

    pub(super) fn is_rewinding(&self) -> bool {
        self.home.as_ref().is_some_and(|home| home.rewinds.is_some())
    }

    pub(super) fn stop_rewinding(&mut self) {
        if let Some(home) = &mut self.home {
            home.rewinds = None;
        }
    }

    /// Whether the previous beat is one of the lesson.
    pub(super) fn begins_side_road(&self, moving: bool) -> bool {
        self.home.as_ref().is_some_and(|home| self.reading.place + usize::from(moving) <= home.shared)
    }

    pub(super) fn ends_side_road(&self) -> bool {
        self.home.is_some() && self.reading.place + 1 >= self.lesson.script.beats.len()
    }
}

impl LessonCard {
    /// The name of the side road that follows the shown beat, and the text of its button. Side roads have none of their
    /// own.
    pub fn side_road(&self) -> Option<(&str, &str)> {
        if self.fork.is_some() || self.left {
            return None;
        }
        self.lesson.script.beats.get(self.place)?.side_road()
    }

    pub fn ends_side_road(&self) -> bool {
        self.fork.is_some() && self.place + 1 >= self.lesson.script.beats.len()
    }
}

impl Session {
    /// The name of the side road that begins at the present moment.
    pub fn side_road_ahead(&self) -> Option<String> {
        let card = self.lesson()?;
        let (name, _) = card.side_road()?;
        let stands_there = !card.moving && card.lesson.script.beats[card.place].at == self.history.moment();
        if stands_there || self.is_in_attempt() { Some(name.to_owned()) } else { None }
    }

    /// Goes on with this script. Returns `false` if it has no beat that is new.
    pub fn take_side_road(&mut self, side: &Script) -> bool {
        // A side road begins at the caption.
        self.leave_attempt();
        let Some(aside) = self.player.as_ref().and_then(|player| player.onto_side_road(side)) else {
            return false;
        };
        let is_shared = aside.home.as_ref().is_some_and(|home| home.shared > 0);
        self.resume(aside);
        if is_shared {
            self.play_to_next_beat();
        }
        true
    }

    pub(crate) fn is_on_side_road(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.home.is_some())
    }

    /// Goes to the caption from which the side road has led away.
    pub(super) fn go_home(&mut self) {
        if let Some(home) = self.player.as_mut().and_then(|player| player.home.take()) {
            self.resume(home.player);
        }
    }

    pub(super) fn begin_rewinding(&mut self) {
        let now_us = self.world().now_us();
        let Some(home) = self.player.as_mut().and_then(|player| player.home.as_mut()) else { return };
        home.rewinds = Some(Rewinding { from_us: now_us, passed_ms: 0.0 });
        // This only keeps the frames coming. `rewind` moves the time.
        self.playback.glide(now_us, now_us);
    }

    /// Goes on with the lesson at once, if time is running back.
    pub fn skip_rewinding(&mut self) {
        self.rewind(REWIND_MS);
    }

    /// Lets time run back, and then goes on with the lesson. Returns whether time was running back.
    pub(crate) fn rewind(&mut self, real_ms: f64) -> bool {
        let Some(home) = self.player.as_mut().and_then(|player| player.home.as_mut()) else { return false };
        let Some(Rewinding { from_us, passed_ms }) = &mut home.rewinds else { return false };
        *passed_ms += real_ms;
        if *passed_ms >= REWIND_MS || !home.begins_alike {
            self.go_home();
            self.play_to_next_beat();
        } else {
            let way_us = from_us.saturating_sub(home.player.moment_of(home.player.reading.place).at_us);
            let at_us = *from_us - (way_us as f64 * *passed_ms / REWIND_MS) as u64;
            self.go_back(Moment::after(at_us));
        }
        true
    }
}
