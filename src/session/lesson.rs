//! Plays a lesson on the stage.
//!
//! The run of the lesson is a normal branch of the history. Its beats are moments of that branch, each with a
//! caption or a question. Next plays the run up to the next beat. Back goes to the previous one.
//!
//! If the user changes the run, that starts another branch, outside the script. Next then returns to the beat
//! where the user left the script. On the script, the shown beat always follows the cursor. So the timeline
//! and the keys also move through the lesson.

use std::rc::Rc;

use recraft_history::lesson::{Beat, Lesson, Link, Says, Shown};
use recraft_history::{BranchId, Moment};
use recraft_protocol::table::Table;
use recraft_sim::code_of_record;
use recraft_sim::command::Command;
use recraft_sim::flight::Fate;

use super::Session;
use super::action::{LessonStep, Selection};
use super::event::{Event, Outbox};
use super::side_road::{Fork, Home};
use super::speed::Speed;

/// The slowest speed of a lesson, relative to real time. The reader can follow a message of 15 ms.
const SLOWEST: f64 = 1.0 / 40.0;
/// Playing from one beat to the next takes about this long at most, in real milliseconds.
const STRETCH_MS: f64 = 7_000.0;
/// How much faster a lesson plays while no message is in flight.
const QUIET: f64 = 3.0;
/// If the reader presses Next again on the way, the next beat is reached after this many real milliseconds.
const HURRY_MS: f64 = 600.0;
/// A film stands still for this many real milliseconds after each step.
const FILM_REST_MS: f64 = 900.0;
/// How many simulated microseconds pass in a real millisecond while a film stands still.
const FILM_REST: f64 = 0.5;

/// A lesson, and the reader's position in it.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonPlayer {
    pub(super) lesson: Rc<Lesson>,
    pub(super) reading: Reading,
    /// At the last [`Event::BeatReached`]: the beat, and whether the reader was on the script.
    told: Option<(usize, bool)>,
    /// The times between which the run is playing to the next beat.
    stretch: Option<(u64, u64)>,
    /// A film continues after each beat by itself. This is for how many more real milliseconds it stands still.
    film_rests_ms: Option<f64>,
    /// Whether the captions change while the run plays, instead of stopping it.
    passes: bool,
    /// The way back, if this is a side road.
    pub(super) home: Option<Box<Home>>,
}

/// What the reader has done in a lesson.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Reading {
    /// The branch with the run of the lesson.
    pub(super) branch: BranchId,
    /// The number of the shown beat. The number of beats means the end.
    pub(super) place: usize,
    /// The last beat that the reader has seen.
    reached: usize,
    /// The reader has gone on after all questions before this beat.
    answered: usize,
    /// The chosen answers, by the number of the question's beat.
    answers: Table<usize, usize>,
    /// The answer with which the reader first went past each question. Only this one counts, because the reader can go
    /// back after the reason.
    first: Table<usize, usize>,
}

code_of_record!(Reading { branch, place, reached, answered, answers, first });

impl LessonPlayer {
    pub(super) const fn new(lesson: Rc<Lesson>, branch: BranchId, place: usize) -> Self {
        let reading = Reading {
            branch,
            place,
            reached: place,
            answered: place,
            answers: Table::new(),
            first: Table::new(),
        };
        Self { lesson, reading, told: None, stretch: None, film_rests_ms: None, passes: false, home: None }
    }

    /// The same lesson after the reader has done this.
    pub(super) fn at(self, reading: Reading) -> Self {
        Self { reading: Reading { place: reading.place.min(self.last()), ..reading }, ..self }
    }

    /// Tells what the reader has done since the last call. `goes_on` says whether the run plays to the next beat.
    fn report(&mut self, on_script: bool, goes_on: bool, outbox: &mut Outbox) {
        let Reading { place, reached, answered, first, .. } = &mut self.reading;
        // The run begins to show the answer, so the choice must not change any more.
        let passed = *place + usize::from(goes_on && first.get(place).is_some());
        for (question, beat) in self.lesson.script.beats.iter().enumerate().take(passed).skip(*answered) {
            if matches!(beat.says, Says::Question { .. }) {
                outbox.push(Event::Answered { chosen: first.get(&question).copied() });
            }
        }
        (*reached, *answered) = ((*place).max(*reached), passed.max(*answered));
        if self.told.replace((*place, on_script)) != Some((*place, on_script)) {
            outbox.push(Event::BeatReached);
        }
    }

    /// A lesson without texts, which needs no reader.
    pub(super) fn film(lesson: Rc<Lesson>, branch: BranchId) -> Self {
        Self { film_rests_ms: Some(0.0), ..Self::new(lesson, branch, 0) }
    }

    const fn is_film(&self) -> bool {
        self.film_rests_ms.is_some()
    }

    pub(super) fn moment_of(&self, place: usize) -> Moment {
        let script = &self.lesson.script;
        script.beats.get(place).map_or(script.end, |beat| beat.at)
    }

    fn last(&self) -> usize {
        self.lesson.script.beats.len()
    }

    /// The next moment of a beat that is later than the shown beat.
    fn later(&self) -> Option<Moment> {
        let now = self.moment_of(self.reading.place);
        (self.reading.place..=self.last()).map(|place| self.moment_of(place)).find(|moment| *moment > now)
    }

    /// The beat with the question that is open or was answered last.
    fn question(&self) -> Option<usize> {
        let beats = &self.lesson.script.beats;
        (0..beats.len().min(self.reading.place + 1))
            .rev()
            .find(|&place| matches!(beats[place].says, Says::Question { .. }))
    }

    /// How many questions the reader has answered correctly so far.
    fn right(&self) -> usize {
        let beats = &self.lesson.script.beats;
        let is_right = |(&question, &chosen): (&usize, &usize)| {
            let Some(Says::Question { choices, .. }) = beats.get(question).map(|beat| &beat.says) else {
                return false;
            };
            let answer = beats[question..].iter().find_map(|beat| match &beat.says {
                Says::Answer { text, .. } => Some(text),
                _ => None,
            });
            answer.is_some() && choices.get(chosen) == answer
        };
        self.reading.first.iter().filter(|answer| is_right(*answer)).count()
    }

    /// Shows the beat at the cursor.
    fn follow(&mut self, now: Moment) {
        let told = self.moment_of(self.reading.place) <= now && self.later().is_none_or(|later| now < later);
        if told {
            return;
        }
        let at = (0..=self.last()).map(|place| self.moment_of(place)).filter(|&moment| moment <= now).max();
        let at = at.unwrap_or_else(|| self.moment_of(0));
        self.reading.place = (0..=self.last()).find(|&place| self.moment_of(place) == at).unwrap_or(0);
    }
}

/// What the page shows of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonCard {
    pub lesson: Rc<Lesson>,
    /// The number of the shown beat. The number of beats means the end.
    pub place: usize,
    /// Whether the user has left the script by changing the run.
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

    /// The command with which the run goes on after the shown beat, if there is one before the next beat.
    pub fn next_command(&self) -> Option<&Command> {
        let script = &self.lesson.script;
        let from = script.beats.get(self.place)?.at.given;
        let to = script.beats.get(self.place + 1).map_or(script.end, |beat| beat.at).given;
        script.run.commands.get(from..to)?.first().map(|timed| &timed.command)
    }

    /// The content of the shown beat. `None` at the end, and outside the script.
    pub fn says(&self) -> Option<&Says> {
        self.lesson.script.beats.get(self.place).filter(|_| !self.left).map(|beat| &beat.says)
    }

    /// The items that the caption is about.
    pub fn shows(&self) -> Vec<Selection> {
        match self.says() {
            Some(Says::Caption { shows, .. }) if !self.is_between => {
                shows.iter().copied().filter_map(target).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether the latest caption asks for the terms of all nodes and entries.
    pub fn shows_terms(&self) -> bool {
        let mut beats = self.lesson.script.beats.iter().take(self.place + 1).rev();
        let latest = beats.find_map(|beat| match &beat.says {
            Says::Caption { shows, .. } => Some(shows),
            _ => None,
        });
        latest.is_some_and(|shows| shows.contains(&Shown::Terms))
    }

    /// The possible answers, while the card shows a question or its answer.
    pub fn choices(&self) -> &[String] {
        if !matches!(self.says(), Some(Says::Question { .. } | Says::Answer { .. })) {
            return &[];
        }
        let mut beats = self.lesson.script.beats[..=self.place].iter().rev();
        let choices = beats.find_map(|beat| match &beat.says {
            Says::Question { choices, .. } => Some(choices.as_slice()),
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
            if let Says::Caption { see, .. } = &beat.says {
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
            |beat: &&Beat| matches!(&beat.says, Says::Question { choices, .. } if !choices.is_empty());
        self.lesson.script.beats.iter().filter(has_choices).count()
    }

    /// Whether the shown beat is a question.
    pub fn asks(&self) -> bool {
        matches!(self.says(), Some(Says::Question { .. }))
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

    /// Whether the keys are the numbers in the answers, instead of their places in the list.
    pub fn has_numbers(&self) -> bool {
        let mut numbers: Vec<u32> = self.choices().iter().filter_map(|choice| last_number(choice)).collect();
        let count = numbers.len();
        numbers.sort_unstable();
        numbers.dedup();
        count > 1 && numbers.len() == count
    }

    /// The key that chooses this answer: its place in the list. But if the answers end with different numbers, the key 3
    /// chooses “3” or “Only n3”, and the other answers have 0 and 9. A number with several digits has no key then.
    pub fn key_of(&self, place: usize) -> Option<char> {
        if !self.has_numbers() {
            return char::from_digit(place as u32 + 1, 10);
        }
        let numbers = || self.choices().iter().map(|choice| last_number(choice));
        let mut free = [0, 9, 8].into_iter().filter(|key| numbers().all(|number| number != Some(*key)));
        let key =
            numbers().nth(place)?.or_else(|| free.nth(numbers().take(place).filter(Option::is_none).count()));
        char::from_digit(key?, 10)
    }

    /// The answer that a key chooses, if there is one.
    pub fn chosen_by(&self, key: &str) -> Option<usize> {
        let mut places = 0..self.choices().len();
        places.find(|&place| self.is_open() && self.key_of(place).is_some_and(|own| key.chars().eq([own])))
    }
}

impl Session {
    /// Starts a lesson at this beat.
    pub fn play_lesson(&mut self, lesson: Rc<Lesson>, place: usize) {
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
        self.follow_run();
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
        player.follow(now);
        self.player = Some(player);
        self.history.seek(now);
        self.follow_run();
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
            player.passes = true;
        }
    }

    pub(super) fn captions_pass(&self) -> bool {
        self.player.as_ref().is_some_and(|player| player.passes)
    }

    /// Where playing must stop: at the next beat of a lesson.
    pub(super) fn next_beat(&self) -> Option<Moment> {
        let passes = self.captions_pass() && self.playback.is_playing();
        self.player.as_ref().filter(|_| self.on_script() && !passes).and_then(LessonPlayer::later)
    }

    /// Shows the beat at the cursor, if the cursor is on the script.
    pub(super) fn follow_script(&mut self) {
        let (on_script, now, moving) = (self.on_script(), self.history.moment(), self.playback.is_moving());
        if let Some(player) = &mut self.player {
            if on_script {
                player.follow(now);
            }
            if !moving {
                player.stretch = None;
                player.home.iter_mut().for_each(|home| home.rewinds = None);
            }
            player.report(on_script, on_script && moving, &mut self.outbox);
        }
        if !self.has_more_beats() {
            self.end_film();
        }
    }

    pub(super) fn shows_film(&self) -> bool {
        self.player.as_ref().is_some_and(LessonPlayer::is_film)
    }

    pub(super) fn end_film(&mut self) {
        self.player.take_if(|player| player.is_film());
    }

    /// Lets a film stand still, and then go on to its next step.
    pub(super) fn continue_film(&mut self) {
        while !self.playback.is_moving()
            && let Some(rests_ms) = self.player.as_mut().and_then(|player| player.film_rests_ms.as_mut())
        {
            *rests_ms = FILM_REST_MS;
            self.play_to_next_beat();
        }
    }

    /// Until when the reader may see the run. The next question hides what happens after it, because that would
    /// answer it. `None` if no question comes.
    pub fn hidden_from_us(&self) -> Option<u64> {
        let player = self.player.as_ref().filter(|_| self.on_script())?;
        let next = player.lesson.script.beats.get(player.reading.reached..)?.iter();
        let asks = next.into_iter().find(|beat| matches!(beat.says, Says::Question { .. }))?;
        Some(asks.at.at_us.max(self.history.moment().at_us))
    }

    /// How many simulated microseconds pass in a real millisecond while the run plays to the next beat. It is
    /// slow while messages are in flight, and faster otherwise. It is never so slow that the reader waits
    /// long. In a film, it stands still after each step.
    pub(super) fn lesson_pace(&mut self, real_ms: f64) -> Option<f64> {
        let player = self.player.as_mut()?;
        let (from_us, to_us) = player.stretch?;
        if let Some(rests_ms) = player.film_rests_ms.as_mut().filter(|rests_ms| **rests_ms > 0.0) {
            *rests_ms -= real_ms;
            return Some(FILM_REST);
        }
        let wish = self.playback.speed.factor() / Speed::default().factor();
        let slowest = (SLOWEST * wish * 1000.0).max(to_us.saturating_sub(from_us) as f64 / STRETCH_MS * wish);
        let world = self.world();
        let flies = world.flights().any(|flight| {
            !flight.is_held() && matches!(flight.fate, Fate::Arrives) && flight.due_us > world.now_us()
        });
        Some(if flies { slowest } else { slowest * QUIET })
    }

    pub(super) fn step_lesson(&mut self, step: LessonStep) {
        let (on_script, now_us, moving) =
            (self.on_script(), self.world().now_us(), self.playback.is_moving());
        let Some(player) = &mut self.player else { return };
        match step {
            LessonStep::Close => (self.player, self.you) = Default::default(),
            LessonStep::Choose(choice) => {
                if let Some(question) = player.question().filter(|&question| question == player.reading.place)
                {
                    player.reading.answers.insert(question, choice);
                    if player.reading.answered <= question {
                        player.reading.first.insert(question, choice);
                    }
                    self.outbox.push(Event::Chosen);
                }
            }
            LessonStep::Dare { rule_off } => self.try_two_apples(rule_off),
            _ if !on_script => self.come_back(),
            LessonStep::Next if player.is_rewinding() => self.skip_rewinding(),
            LessonStep::Back if player.begins_side_road(moving) => self.go_home(),
            LessonStep::Next if moving => {
                let Some(to) = player.later() else { return self.playback.pause() };
                if player.stretch.take().is_some() {
                    self.playback.glide_within(now_us, to.at_us, HURRY_MS);
                } else {
                    // The run is already hurrying: jump to the beat.
                    self.stand_at(to);
                }
            }
            LessonStep::Next => self.play_to_next_beat(),
            LessonStep::Back => {
                let back = if moving { player.reading.place } else { player.reading.place.saturating_sub(1) };
                self.go_to_place(back);
            }
            LessonStep::Again => self.go_to_place(0),
            LessonStep::Replay => {
                self.go_to_place(0);
                self.play_to_next_beat();
            }
            LessonStep::To(place) => self.go_to_place(place),
        }
    }

    /// Chooses an answer that counts at once, because the run carries it out.
    pub(super) fn commit_to_choice(&mut self, choice: usize) {
        self.step_lesson(LessonStep::Choose(choice));
        self.player.iter_mut().for_each(|player| player.report(true, true, &mut self.outbox));
    }

    /// Whether the lesson has more beats after the cursor.
    pub fn has_more_beats(&self) -> bool {
        self.on_script() && self.player.as_ref().is_some_and(|player| player.reading.place < player.last())
    }

    /// Plays on to the next beat.
    pub(super) fn play_to_next_beat(&mut self) {
        let now = self.history.moment();
        let Some(player) = &mut self.player else { return };
        if player.ends_side_road() {
            return self.begin_rewinding();
        }
        let next = (player.reading.place + 1).min(player.last());
        let to = player.moment_of(next);
        // The message of a turn arrives in the next microsecond. There is nothing to watch.
        let is_turn =
            player.lesson.script.beats.get(player.reading.place).is_some_and(|beat| beat.you().is_some());
        if to.at_us > now.at_us && !is_turn {
            player.stretch = Some((now.at_us, to.at_us));
            self.playback.glide_within(now.at_us, to.at_us, STRETCH_MS);
            return;
        }
        player.reading.place = next;
        self.stand_at(to);
    }

    fn stand_at(&mut self, to: Moment) {
        self.playback.pause();
        self.history.seek(to);
        self.follow_run();
    }

    pub(super) fn go_to_place(&mut self, place: usize) {
        let Some(player) = &mut self.player else { return };
        player.reading.place = place;
        let to = player.moment_of(place);
        self.stand_at(to);
    }

    /// Goes back to the place where the user left the script.
    pub(super) fn come_back(&mut self) {
        let Some(player) = &self.player else { return };
        let (branch, place) = (player.reading.branch, player.reading.place);
        self.playback.pause();
        if self.history.switch(branch) {
            self.go_to_place(place);
        } else {
            self.resume(player.clone());
        }
    }

    /// Opens the run of a lesson again, with everything that the reader has done in it.
    pub(super) fn resume(&mut self, player: LessonPlayer) {
        let speed = self.playback.speed;
        self.reopen(|session| session.play_lesson(player.lesson.clone(), player.reading.place));
        self.playback.speed = speed;
        let reading = Reading { branch: self.history.branch().id(), ..player.reading };
        self.player = Some(LessonPlayer { reading, told: None, stretch: None, ..player });
    }

    /// The answer to each question of the lesson, in order. A choice counts when the reader has gone on.
    pub fn answers(&self) -> Vec<Option<usize>> {
        let Some(player) = &self.player else { return Vec::new() };
        let player = player.home.as_ref().map_or(player, |home| &home.player);
        let beats = player.lesson.script.beats.iter().enumerate();
        let questions = beats.filter(|(_, beat)| matches!(beat.says, Says::Question { .. }));
        let Reading { first, answered, .. } = &player.reading;
        questions.map(|(place, _)| first.get(&place).copied().filter(|_| place < *answered)).collect()
    }

    pub fn has_lesson(&self) -> bool {
        self.player.as_ref().is_some_and(|player| !player.is_film())
    }

    /// What the page shows of the current lesson.
    pub fn lesson(&self) -> Option<LessonCard> {
        let player = self.player.as_ref().filter(|player| !player.is_film())?;
        let left = !self.on_script();
        let moving = !left && self.playback.is_moving();
        let beat = player.lesson.script.beats.get(player.reading.place);
        Some(LessonCard {
            lesson: player.lesson.clone(),
            place: player.reading.place,
            left,
            moving,
            is_between: moving
                && !player.passes
                && beat.is_some_and(|beat| !matches!(beat.says, Says::Question { .. })),
            chosen: player.question().and_then(|question| player.reading.answers.get(&question)).copied(),
            right: player.right(),
            task: self.origin.task.as_ref().map(|task| task.text().into()),
            fork: player.home.as_ref().map(|home| home.fork()),
        })
    }
}

/// The number with which a text ends.
fn last_number(text: &str) -> Option<u32> {
    text[text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len()..].parse().ok()
}

const fn target(shown: Shown) -> Option<Selection> {
    match shown {
        Shown::Node(node) => Some(Selection::Node(node)),
        Shown::Cluster(cluster) => Some(Selection::Cluster(cluster)),
        Shown::Client(client) => Some(Selection::Client(client)),
        Shown::Terms | Shown::Layout(_) => None,
    }
}
