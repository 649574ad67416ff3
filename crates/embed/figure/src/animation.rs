//! An animation of a run. It plays in slow motion up to each caption, and stops there so that you can read.
//!
//! At a guided move, the targets glow as in the lab, and a mouse presses them.

use recraft_history::Moment;
use recraft_i18n::wide::word_count;
use recraft_lesson::Spot;
use recraft_scenario::Report;
use recraft_scene::animate::Animation;
use recraft_scene::geometry::{Point, Rect, pt};
use recraft_scene::motion::Motion;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::staging::Staging;
use recraft_scene::text::wrap;
use recraft_scene::view::View;
use recraft_sim::world::World;

use crate::moments::{Caption, captions, moment_at};
use crate::stage::{clock, time_and_text};
use crate::{Style, lesson_of};

/// The length of a picture while the run plays, in milliseconds.
const FRAME_MS: u32 = 40;
/// Microseconds of simulated time in one millisecond of the animation.
const SLOW_MOTION: u64 = 40;
/// The simulated time that is played after a caption and before the next one. The time between is left out.
const AFTER_US: u64 = 20_000;
const BEFORE_US: u64 = 36_000;
/// All movements on the stage end within this time, in milliseconds.
const SETTLES_MS: u32 = 2_000;
/// The time to read a caption, in milliseconds: a fixed part, and a part for each word.
const LOOKS_MS: u32 = 700;
const READS_MS: u32 = 210;
/// The way of the mouse to a target, and its press, in pictures.
const REACHES_FRAMES: u32 = 16;
const PRESSES_FRAMES: u32 = 7;
/// The radius to which the ring of a press grows, in pixels.
const RIPPLE: f32 = 20.0;

/// The text size of the captions.
const LETTERS: f32 = 15.0;
const MARGIN: f32 = 18.0;

/// The run between two moments, as an animated SVG document.
#[must_use]
pub fn animation(report: &Report, (from_us, to_us): (u64, u64), title: &str, style: Style) -> String {
    let captions = captions(report, from_us, to_us);
    let mut recorder = AnimationRecorder::new(report, from_us, style, &captions);
    for caption in &captions {
        recorder.go_to(caption.at);
        recorder.read(caption);
    }
    if to_us > recorder.world.now_us() {
        recorder.go_to(Moment::after(to_us));
    } else {
        recorder.play(Moment::after(to_us));
    }
    recorder.end();
    recorder.animation.svg(recorder.at_ms, title, style.theme)
}

struct AnimationRecorder<'a> {
    report: &'a Report,
    world: World,
    done: usize,
    view: View,
    staging: Staging,
    motion: Motion,
    animation: Animation,
    at_ms: u32,
    said: Option<&'a Caption>,
    lines: usize,
    /// `None` unless the latest caption is a move with a target in the picture.
    mouse: Option<Mouse>,
}

#[derive(Clone, Copy)]
struct Mouse {
    tip: Point,
    /// The radius of the ring around the tip, while it presses.
    ripple: Option<f32>,
}

impl<'a> AnimationRecorder<'a> {
    fn new(report: &'a Report, from_us: u64, style: Style, captions: &[Caption]) -> Self {
        let mut world = World::new(report.run.setup.clone());
        let done = report.run.play_to(&mut world, 0, moment_at(report, from_us));
        let cue = captions.first().map_or_default(|first| first.staging.cue.clone().playing());
        let layout = report.layout_at(moment_at(report, from_us));
        let staging = Staging { cue, layout, ..Staging::of_lesson(&lesson_of(report)) };
        let view = style.view();
        let lines = captions.iter().map(|caption| lines(caption, &view).len()).max().unwrap_or(1);
        let mut motion = Motion::new();
        motion.jump(&world, &staging.view(&world, &view), &staging.cue);
        let animation = Animation::new(view.width, view.height + band(lines));
        Self {
            report,
            world,
            done,
            view,
            staging,
            motion,
            animation,
            at_ms: 0,
            said: None,
            lines,
            mouse: None,
        }
    }

    /// Plays up to a moment. If it is far away, the time between is left out.
    fn go_to(&mut self, moment: Moment) {
        let now_us = self.world.now_us();
        // A caption is only true at its moment.
        if let Some(caption) = self.said.take() {
            self.staging = caption.staging.clone().playing();
        }
        if moment.at_us > now_us + AFTER_US + BEFORE_US {
            self.play(Moment::after(now_us + AFTER_US));
            let to_us = moment.at_us - BEFORE_US;
            self.done = self.report.run.play_on(&mut self.world, self.done, to_us);
        }
        self.play(moment);
    }

    fn play(&mut self, until: Moment) {
        while self.world.now_us() < until.at_us {
            let next_us = self.world.now_us() + SLOW_MOTION * u64::from(FRAME_MS);
            let to = if next_us < until.at_us { Moment::after(next_us) } else { until };
            self.done = self.report.run.play_to(&mut self.world, self.done, to);
            self.shoot(FRAME_MS);
        }
        // Commands between two captions of the same time.
        self.done = self.report.run.play_to(&mut self.world, self.done, until);
    }

    fn read(&mut self, caption: &'a Caption) {
        self.staging = caption.staging.clone().with_targets();
        self.said = Some(caption);
        if caption.staging.presses.iter().all(|press| press.spot == Spot::Button) {
            self.mouse = None;
        }
        let words = word_count(&caption.text) as u32;
        self.rest(LOOKS_MS + READS_MS * words);
        for press in &caption.staging.presses {
            // A button below the stage is not in the picture.
            if let Some(target) = self.scene(0).area_of(press.spot) {
                self.press(target);
            }
            // The commands follow the last press. Until then, only the end of its glow shows that a press has counted.
            if let Some(your_move) = &mut self.staging.cue.your_move {
                your_move.guided.retain(|open| open != press);
            }
        }
    }

    /// Adds the last picture. Readers who ask for reduced motion see only this one.
    fn end(&mut self) {
        self.mouse = None;
        self.rest(LOOKS_MS);
    }

    /// Moves the mouse to a target, and presses it.
    fn press(&mut self, target: Rect) {
        let corner = pt(0.85 * self.view.width, 0.85 * self.view.height);
        let from = self.mouse.map_or(corner, |mouse| mouse.tip);
        // In the middle, the arrow would cover what the press changes.
        let tip = target.centre().plus(pt(0.25 * target.w, 0.25 * target.h));
        for frame in 0..=REACHES_FRAMES {
            let left = 1.0 - frame as f32 / REACHES_FRAMES as f32;
            self.mouse = Some(Mouse { tip: tip.towards(from, left * left), ripple: None });
            self.shoot(FRAME_MS);
        }
        for frame in 1..=PRESSES_FRAMES {
            self.mouse = Some(Mouse { tip, ripple: Some(RIPPLE * frame as f32 / PRESSES_FRAMES as f32) });
            self.shoot(FRAME_MS);
        }
        self.mouse = Some(Mouse { tip, ripple: None });
    }

    /// Stops the run for this long.
    fn rest(&mut self, ms: u32) {
        let start_ms = self.at_ms;
        loop {
            self.shoot(FRAME_MS);
            if self.motion.is_settled() || self.at_ms >= start_ms + SETTLES_MS {
                break;
            }
        }
        // Between two pictures, everything moves evenly. So two equal pictures are needed for a still.
        self.shoot((start_ms + ms).saturating_sub(self.at_ms + FRAME_MS).max(FRAME_MS));
        self.shoot(FRAME_MS);
    }

    /// The stage after this much more time.
    fn scene(&mut self, ms: u32) -> Scene {
        self.staging.frame(&self.world, &self.view, &mut self.motion, ms as f32 / 1_000.0)
    }

    /// Adds a picture with this duration.
    fn shoot(&mut self, ms: u32) {
        let mut scene = self.scene(ms);
        if let Some(Mouse { tip, ripple }) = self.mouse {
            scene.marks.extend(ripple.map(|radius| Mark::Changed(tip, radius)));
            scene.marks.push(Mark::Mouse(tip));
        }
        self.write_below(&mut scene);
        self.animation.push(self.at_ms, &scene);
        self.at_ms += ms;
    }

    /// Writes the time and the caption below the stage.
    fn write_below(&self, scene: &mut Scene) {
        let top = scene.height;
        scene.height += band(self.lines);
        let said = self.said.map_or_default(|caption| lines(caption, &self.view));
        let place = (MARGIN, top + 0.6 * LETTERS);
        scene.marks.extend(time_and_text(self.world.now_us(), said, place, LETTERS));
    }
}

fn lines(caption: &Caption, view: &View) -> Vec<String> {
    wrap(&caption.text, LETTERS, view.width - clock(LETTERS) - 2.0 * MARGIN, 4)
}

/// The height of this many lines, with the margin below them.
fn band(lines: usize) -> f32 {
    LETTERS * 1.4 * lines as f32 + MARGIN
}

#[cfg(test)]
mod tests {
    use recraft_lesson::Shown;
    use recraft_protocol::types::NodeId;
    use recraft_scenario::{parse, play};
    use recraft_sim::server::Server;

    use super::*;

    #[test]
    fn each_caption_is_read_with_the_commands_before_it() {
        let text = "recraft scenario 1\nnodes 3\nsay \"All up.\"\ncrash n1\nsay \"One down.\"\ncrash n2";
        let report = play(&parse(text).unwrap());
        let captions = captions(&report, 0, 0);
        let mut recorder = AnimationRecorder::new(&report, 0, Style::default(), &captions);
        for (given, caption) in captions.iter().enumerate() {
            recorder.go_to(caption.at);
            assert_eq!(recorder.world.servers().filter(|server| !server.is_up()).count(), given);
        }
        assert_eq!(captions.len(), 2);
    }

    #[test]
    fn a_mouse_presses_the_target_of_a_move_before_its_command() {
        let text = "recraft scenario 1\nnodes 3\nyour move \"Crash it.\"\ncrash n2\nafter 5ms\nsay \"Down.\"";
        let report = play(&parse(text).unwrap());
        let captions = captions(&report, 0, report.world.now_us());
        let mut recorder = AnimationRecorder::new(&report, 0, Style::default(), &captions);
        recorder.go_to(captions[0].at);
        recorder.read(&captions[0]);
        let target = recorder.scene(0).area_of(Spot::Node(NodeId(2))).unwrap();
        assert!(target.holds(recorder.mouse.unwrap().tip));
        assert!(!recorder.staging.cue.glows(Shown::Node(NodeId(2))), "the press has counted");
        assert!(recorder.world.servers().all(Server::is_up));

        recorder.go_to(captions[1].at);
        recorder.read(&captions[1]);
        assert!(recorder.mouse.is_none());
    }

    #[test]
    fn readers_who_ask_for_reduced_motion_see_the_last_moment() {
        let text = "recraft scenario 1\nnodes 3\nsay \"Begins.\"\nuntil c1 has a leader\nsay \"Ends.\"";
        let report = play(&parse(text).unwrap());
        let svg = animation(&report, (0, report.world.now_us()), "", Style::default());
        let read = roxmltree::Document::parse(&svg).unwrap();
        let group = |class| {
            let found = read.descendants().find(|node| node.attribute("class") == Some(class));
            let group = found.expect("both groups are there");
            let texts: Vec<&str> = group.descendants().filter_map(|node| node.text()).collect();
            let moves = group
                .descendants()
                .any(|node| node.has_tag_name("set") || node.tag_name().name().starts_with("animate"));
            (moves, texts.contains(&"Begins."), texts.contains(&"Ends."))
        };
        assert_eq!((group("moves"), group("rests")), ((true, true, true), (false, false, true)));
        assert!(
            svg.contains("@media(prefers-reduced-motion:reduce){.moves{display:none}.rests{display:inline}}")
        );
    }
}
