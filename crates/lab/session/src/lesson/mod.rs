//! Plays a lesson on the stage.
//!
//! The run of the lesson is a normal branch of the history. Its beats are moments of that branch, each with a
//! caption or a question. Next plays the run up to the next beat. Back goes to the previous one.
//!
//! If the user changes the run, that starts another branch, outside the script. Next then returns to the beat
//! where the user left the script. On the script, the shown beat always follows the cursor. So the timeline
//! and the keys also move through the lesson.
//!
//! | File | Job |
//! | --- | --- |
//! | `steps` | Next, Back and the other steps of the reader |
//! | `reading` | the reader's place and answers, and which answers count |
//! | `grading` | the run waits at a question that counts |
//! | `pace` | how fast the run plays between two beats |
//! | `side_road` | a caption that leads through another scenario |
//! | `challenges` | the challenge of each beat. [`moves`](super::moves) plays them |
//! | `card` | what the page shows of the lesson |
//! | `keys` | the keys that choose an answer |

mod card;
mod challenges;
mod grading;
mod keys;
mod pace;
mod reading;
mod side_road;
mod steps;

use std::rc::Rc;

use recraft_history::{BranchId, Moment};
use recraft_lesson::{Beat, BeatText, Cue, Lesson};
use recraft_protocol::table::SmallSet;
use recraft_scenario::moves::Challenge;

use super::Session;
use super::speed::Speed;

use pace::Stretch;
use reading::Position;
use side_road::Home;

pub use card::LessonCard;
pub use challenges::Challenges;
pub use grading::{Grading, QuestionStatus, question_counts};
pub use keys::key_at_turn;
pub(super) use reading::Reading;

/// A lesson, and the reader's position in it.
#[derive(Clone, Debug)]
pub(crate) struct LessonPlayer {
    pub(super) lesson: Rc<Lesson>,
    /// The cue of each place. Each frame needs one, and to make one reads all captions.
    cues: Rc<[Cue]>,
    pub(super) reading: Reading,
    grading: Grading,
    /// The beats of the questions that were passed while grading was suspended, and that still have no answer.
    pub(super) postponed: SmallSet<usize>,
    /// Where the reader was at the last [`Event::BeatReached`](super::Event::BeatReached).
    reported: Option<Position>,
    /// `None` unless the run is playing to the next beat.
    stretch: Option<Stretch>,
    /// A replay continues after each beat by itself. This is for how many more real milliseconds it stands still.
    replay_rests_ms: Option<f64>,
    /// Whether the captions change while the run plays, instead of stopping it.
    captions_pass: bool,
    /// The way back, if this is a side road.
    pub(super) home: Option<Box<Home>>,
    challenges: Challenges,
}

impl LessonPlayer {
    fn new(lesson: Rc<Lesson>, branch: BranchId, place: usize) -> Self {
        Self {
            cues: lesson.script.cues().into(),
            challenges: Challenges::of(&lesson),
            lesson,
            reading: Reading::new(branch, place),
            // A link can open any step. The page sets the grading before the first press.
            grading: Grading::Suspended,
            postponed: SmallSet::new(),
            reported: None,
            stretch: None,
            replay_rests_ms: None,
            captions_pass: false,
            home: None,
        }
    }

    /// The same lesson after the reader has done this.
    pub(super) fn at(mut self, reading: Reading) -> Self {
        self.reading = reading;
        // The lesson may have become shorter since the reading was stored.
        self.reading.place = self.reading.place.min(self.last());
        self
    }

    /// A lesson without texts, which needs no reader.
    pub(super) fn replay(lesson: Rc<Lesson>, branch: BranchId) -> Self {
        Self { replay_rests_ms: Some(0.0), ..Self::new(lesson, branch, 0) }
    }

    const fn is_replay(&self) -> bool {
        self.replay_rests_ms.is_some()
    }

    /// The shown beat. `None` at the end.
    pub(super) fn beat(&self) -> Option<&Beat> {
        self.lesson.script.beats.get(self.reading.place)
    }

    /// The challenge of the shown beat.
    pub(super) fn challenge(&self) -> Option<Rc<Challenge>> {
        self.challenges.at(self.reading.place).cloned()
    }

    pub(super) fn moment_of(&self, place: usize) -> Moment {
        self.lesson.script.moment_of(place)
    }

    /// The place of the end, which comes after all beats.
    fn last(&self) -> usize {
        self.lesson.script.beats.len()
    }

    /// The next moment of a beat that is later than the shown beat.
    fn later(&self) -> Option<Moment> {
        let now = self.moment_of(self.reading.place);
        (self.reading.place..=self.last()).map(|place| self.moment_of(place)).find(|moment| *moment > now)
    }

    /// Shows the beat at this moment. Several beats can have the same moment: the reader stays at the shown one, and comes
    /// to the first one of others.
    fn show_beat_at(&mut self, now: Moment) {
        let is_shown =
            self.moment_of(self.reading.place) <= now && self.later().is_none_or(|later| now < later);
        if is_shown {
            return;
        }
        let moments = (0..=self.last()).map(|place| self.moment_of(place));
        let latest = moments.filter(|&moment| moment <= now).max().unwrap_or_else(|| self.moment_of(0));
        self.reading.place = (0..=self.last()).find(|&place| self.moment_of(place) == latest).unwrap_or(0);
    }
}

impl Session {
    /// Starts a lesson at this beat.
    pub fn play_lesson(&mut self, lesson: Rc<Lesson>, place: usize) {
        self.load_script(lesson, place);
        self.show_flashback();
    }

    /// Opens the run of a lesson, at the moment of this beat.
    fn load_script(&mut self, lesson: Rc<Lesson>, place: usize) {
        self.load(lesson.script.run.clone(), 0);
        self.playback.speed = Speed::default();
        // The whole run is played first. So every later change starts a branch, and the script stays as it
        // is.
        self.history.play_to(lesson.script.end.at_us);
        let branch = self.history.branch().id();
        let place = place.min(lesson.script.beats.len());
        let player = LessonPlayer::new(lesson, branch, place);
        let at = player.moment_of(place);
        self.player = Some(player);
        self.history.seek(at);
        self.catch_up_with_cursor();
    }

    /// Adds the captions to the scenario on the stage, from the present moment on. Returns `false` if another
    /// run is open, or if the user has changed this one.
    pub fn add_captions(&mut self, lesson: Rc<Lesson>) -> bool {
        if self.player.is_some() || self.is_changed() || self.history.run() != lesson.script.run {
            return false;
        }
        let mut now = self.history.moment();
        self.history.play_to(lesson.script.end.at_us);
        let branch = self.history.branch().id();
        let mut player = LessonPlayer::new(lesson, branch, 0);
        if now.at_us == 0 {
            // Like a lesson, the scenario starts at its first caption.
            now = player.moment_of(0);
        }
        player.show_beat_at(now);
        self.player = Some(player);
        self.history.seek(now);
        self.catch_up_with_cursor();
        self.show_flashback();
        true
    }

    /// Whether the current branch is the script of the lesson.
    pub(super) fn on_script(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.reading.branch == self.history.branch().id())
    }

    /// Lets the captions of a library scenario change while the run plays. A page that plays one waits for what
    /// happens later, and does not press Next.
    pub fn pass_captions(&mut self) {
        if self.origin.text.is_none()
            && let Some(player) = self.player.as_mut().filter(|player| player.lesson.part.is_none())
        {
            player.captions_pass = true;
        }
    }

    pub fn captions_pass(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.captions_pass)
    }

    /// Where playing must stop: at the next beat of a lesson.
    pub(super) fn next_beat(&self) -> Option<Moment> {
        if !self.on_script() || (self.captions_pass() && self.playback.is_playing()) {
            return None;
        }
        self.player.as_ref()?.later()
    }

    /// Shows the beat at the cursor, if the cursor is on the script.
    pub(super) fn show_beat_at_cursor(&mut self) {
        self.stop_at_question();
        let on_script = self.on_script();
        let is_moving = self.playback.is_moving();
        if let Some(player) = &mut self.player {
            if on_script {
                player.show_beat_at(self.history.moment());
            }
            if !is_moving {
                player.stretch = None;
                player.stop_rewinding();
            }
            if on_script && is_moving {
                player.leave_beat(&mut self.outbox);
            }
            player.report_position(on_script, &mut self.outbox);
        }
        if !self.has_more_beats() {
            self.end_replay();
        }
    }

    /// A later version of a lesson can have moved the saved beat to another moment.
    /// The reader stays at their caption, so the cursor follows it.
    pub(super) fn follow_moved_beat(&mut self) {
        if !self.on_script() {
            return;
        }
        let Some(player) = &mut self.player else { return };
        let place = player.reading.place;
        player.show_beat_at(self.history.moment());
        if player.reading.place != place {
            player.reading.place = place;
            self.history.seek(player.moment_of(place));
        }
    }

    pub(super) fn shows_replay(&self) -> bool {
        self.player.as_ref().is_some_and(LessonPlayer::is_replay)
    }

    pub(super) fn end_replay(&mut self) {
        self.player.take_if(|player| player.is_replay());
    }

    /// Until when the reader may see the run. The next question hides what happens after it, because that would
    /// answer it. `None` if no question comes.
    pub fn hidden_from_us(&self) -> Option<u64> {
        if !self.on_script() {
            return None;
        }
        let player = self.player.as_ref()?;
        let unseen = player.lesson.script.beats.get(player.reading.reached..)?;
        let question = unseen.iter().find(|beat| is_question(beat))?;
        Some(question.at.at_us.max(self.history.moment().at_us))
    }

    /// Whether the lesson has more beats after the cursor.
    pub fn has_more_beats(&self) -> bool {
        self.on_script() && self.player.as_ref().is_some_and(|player| player.reading.place < player.last())
    }

    /// Opens the run of a lesson again, with everything that the reader has done in it.
    pub(super) fn resume(&mut self, mut player: LessonPlayer) {
        let speed = self.playback.speed;
        self.reopen(|session| session.load_script(player.lesson.clone(), player.reading.place));
        self.playback.speed = speed;
        player.reading.branch = self.history.branch().id();
        player.reported = None;
        player.stretch = None;
        self.player = Some(player);
    }

    /// Whether the reader must find the rule that is switched off. Then nothing may name it.
    pub fn is_puzzle(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.lesson.is_puzzle())
    }

    pub fn has_lesson(&self) -> bool {
        self.player.as_ref().is_some_and(|player| !player.is_replay())
    }
}

const fn is_question(beat: &Beat) -> bool {
    matches!(beat.says, BeatText::Question { .. })
}
