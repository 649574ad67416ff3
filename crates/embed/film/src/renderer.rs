//! Draws the way from one caption to the next, in slow motion. It leaves out the time in which nothing happens.

use recraft_explain::pace::is_quiet;
use recraft_history::Moment;
use recraft_lesson::Cue;
use recraft_scene::animate::Animation;
use recraft_scene::motion::Motion;
use recraft_scene::scene::Scene;
use recraft_scene::staging::Staging;
use recraft_scene::view::{Time, View};
use recraft_sim::world::World;

use crate::story::Story;

/// The length of a picture, in milliseconds.
pub(crate) const FRAME_MS: u32 = 40;
/// The simulated time between two pictures, in microseconds. A message needs about ten pictures for its way.
const FRAME_US: u64 = 1_600;
/// The simulated time that is always played after a caption, and before the next one.
const AFTER_US: u64 = 16_000;
const BEFORE_US: u64 = 24_000;
/// After this many pictures, the rest of a way is left out, up to its end. So a busy run does not keep the reader waiting.
const FRAMES_MAX: usize = 100;
/// All movements on the stage end within this many pictures.
const SETTLES_MAX: usize = 50;

/// The way to a caption. Its last picture is that of the caption.
pub(crate) struct Reel {
    pub(crate) animation: Animation,
    pub(crate) last: Scene,
    pub(crate) left_out_us: u64,
    frames: usize,
}

impl Reel {
    fn push(&mut self, scene: Scene) {
        self.animation.push(self.frames as u32 * FRAME_MS, &scene);
        self.frames += 1;
        self.last = scene;
    }
}

pub(crate) struct FilmRenderer<'a> {
    story: &'a Story,
    size: (f32, f32),
    cues: Vec<Cue>,
    world: World,
    /// How many commands of the run have been carried out.
    done: usize,
    motion: Motion,
}

impl<'a> FilmRenderer<'a> {
    pub(crate) fn new(story: &'a Story, size: (f32, f32)) -> Self {
        let script = &story.lesson.script;
        let world = World::new(script.run.setup.clone());
        Self { story, size, cues: script.cues(), world, done: 0, motion: Motion::new() }
    }

    /// The state at the end of the last reel.
    pub(crate) const fn world(&self) -> &World {
        &self.world
    }

    /// Only the picture at a place, without the way to it.
    pub(crate) fn jump_to(&mut self, place: usize) -> Reel {
        let mut reel = self.empty_reel();
        let script = &self.story.lesson.script;
        if self.story.has_way_to(place) {
            self.play_to(script.moment_of(place));
        } else {
            self.world = script.world_at(place);
            self.done = script.moment_of(place).given;
        }
        self.motion = Motion::new();
        reel.push(self.standing_at(place));
        reel
    }

    /// The way to a place from the one before, at which the last reel has ended.
    pub(crate) fn go_on_to(&mut self, place: usize) -> Reel {
        let mut reel = self.empty_reel();
        reel.push(self.standing_at(place - 1));
        let from_us = self.world.now_us();
        let to = self.story.lesson.script.moment_of(place);
        while self.world.now_us() < to.at_us {
            let now_us = self.world.now_us();
            if now_us >= from_us + AFTER_US {
                self.skip(to.at_us.saturating_sub(BEFORE_US), reel.frames >= FRAMES_MAX);
                reel.left_out_us += self.world.now_us() - now_us;
            }
            let next_us = self.world.now_us() + FRAME_US;
            self.play_to(if next_us < to.at_us { Moment::after(next_us) } else { to });
            reel.push(self.playing_from(place - 1));
        }
        // Two captions can have the same time, with commands between them.
        self.play_to(to);
        for _ in 0..SETTLES_MAX {
            reel.push(self.standing_at(place));
            if self.motion.is_settled() {
                break;
            }
        }
        reel
    }

    fn empty_reel(&self) -> Reel {
        let animation = Animation::new(self.size.0, self.size.1);
        Reel { animation, last: Scene::default(), left_out_us: 0, frames: 0 }
    }

    fn play_to(&mut self, moment: Moment) {
        self.done = self.story.lesson.script.run.play_to(&mut self.world, self.done, moment);
    }

    /// Lets time pass without pictures, up to `until_us` at most. It stops when something happens, unless the reel `is_full`.
    fn skip(&mut self, until_us: u64, is_full: bool) {
        while self.world.now_us() < until_us && (is_full || is_quiet(&self.world)) {
            let command = self.story.lesson.script.run.commands.get(self.done).map(|timed| timed.at_us);
            let next_us =
                [self.world.next_event_us(), command].into_iter().flatten().min().unwrap_or(until_us);
            self.play_to(Moment::after(next_us.clamp(self.world.now_us() + 1, until_us)));
        }
    }

    fn standing_at(&mut self, place: usize) -> Scene {
        self.shoot(&self.staging(place).with_targets(), &self.stage(place, Time::Stands))
    }

    fn playing_from(&mut self, place: usize) -> Scene {
        self.shoot(&self.staging(place).playing(), &self.stage(place, Time::Slow))
    }

    /// The view while the run stands at a place.
    pub(crate) fn view_at(&self, place: usize) -> View {
        self.staging(place).view(&self.world, &self.stage(place, Time::Stands))
    }

    fn staging(&self, place: usize) -> Staging {
        Staging {
            layout: self.story.layout_at(place),
            ..Staging::of_beat(&self.story.lesson, place, self.cues[place].clone())
        }
    }

    fn stage(&self, place: usize, time: Time) -> View {
        View { you: self.story.reader_at(place), ..View::live(self.size.0, self.size.1, time) }
    }

    fn shoot(&mut self, staging: &Staging, stage: &View) -> Scene {
        staging.frame(&self.world, stage, &mut self.motion, FRAME_MS as f32 / 1_000.0)
    }
}
