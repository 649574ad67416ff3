//! Pictures of the stage to save: one moment, or a recording while the run plays.

use recraft_history::{History, Moment};
use recraft_i18n::t;
use recraft_scene::animate::Animation;
use recraft_scene::compose::frame;
use recraft_scene::motion::Motion;
use recraft_scene::palette;
use recraft_scene::scene::Scene;
use recraft_scene::svg::svg;
use recraft_scene::view::{Grip, View};
use recraft_session::{Action, Session};
use recraft_sim::world::World;

use super::Sharing;
use super::address::OnStage;
use super::files::file_name;
use super::span::Span;
use crate::browser::{self, Recorded, VideoRecorder};
use crate::features::stage::cue::cue_of_recording;
use crate::features::stage::picture::still;
use crate::msg::{Msg, SharingMsg};
use crate::page::Page;

/// The sizes of videos and animations, in pixels.
const VIDEO: (f32, f32) = (1280.0, 720.0);
const ANIMATION: (f32, f32) = (960.0, 540.0);
/// The smallest size of a picture. A smaller or hidden stage uses the size of animations.
const LEAST: f32 = 320.0;
/// An animation ends early if its pictures have more shapes than this together. The browser must keep them all in memory.
const SHAPES_MAX: usize = 250_000;

pub struct Recording {
    span: Span,
    name: String,
    /// The moment to which the run returns after the recording.
    from: Moment,
    /// The whole stage, with as much text as fits.
    view: View,
    motion: Motion,
    means: Means,
}

enum Means {
    /// An animated SVG, drawn picture by picture.
    Animation(Animation, Source),
    /// A video, drawn frame by frame.
    Video(VideoRecorder),
    /// A finished video, while the browser writes it.
    Ending(VideoRecorder),
}

/// The run that an animation shows.
pub enum Source {
    Stage,
    /// A question that the run on the stage passes counts as not answered. So a copy plays instead.
    Copy(Box<History>),
}

impl Source {
    pub fn of(session: &Session) -> Self {
        if session.hidden_from_us().is_some() {
            Self::Copy(Box::new(session.history().clone()))
        } else {
            Self::Stage
        }
    }

    pub fn play_to<'a>(&'a mut self, us: u64, session: &'a mut Session) -> &'a World {
        match self {
            Self::Stage => {
                session.play_to(us);
                session.world()
            }
            Self::Copy(history) => {
                history.play_to(us);
                history.world()
            }
        }
    }
}

/// A picture of the stage at this moment, without the marks of the pointer. `seen` is the view of the stage.
pub fn picture(stage: OnStage<'_>, seen: &View) -> Scene {
    // There is no page around it, so it says what each cluster waits for. But this can be the answer to a question.
    let captions = !stage.session.lesson().is_some_and(|card| card.is_open());
    let mut view = View { hover: None, grip: Grip::Free, captions, ..*seen };
    if view.width < LEAST || view.height < LEAST {
        (view.width, view.height) = ANIMATION;
    }
    still(stage.activity, stage.session, &view)
}

/// Whether playing up to this time would answer a practice question, or the next turn of a level, before the user has.
/// A lesson can always be recorded.
pub fn gives_away(stage: OnStage<'_>, until_us: u64) -> bool {
    let is_test = stage.activity.question().is_some() || stage.session.sees_only_own_node();
    is_test && stage.session.hidden_from_us().is_some_and(|from_us| from_us < until_us)
}

impl Sharing {
    fn picture_theme(&self) -> palette::Theme {
        if self.form.dark { palette::Theme::Dark } else { palette::Theme::Light }
    }

    fn picture(&self, page: &Page, seen: &View) -> Scene {
        picture(OnStage::of(page), &View { theme: self.picture_theme(), ..*seen })
    }

    pub fn save_svg(&mut self, page: &Page, view: &View) {
        let name = format!("{}.svg", file_name(page));
        let saved = browser::save(&name, "image/svg+xml", &svg(&self.picture(page, view)));
        self.say_saved(saved);
    }

    /// Saves the SVG that `draw` makes in the chosen colours.
    pub fn save_lanes(&mut self, page: &Page, draw: impl FnOnce(palette::Theme) -> String) {
        let name = format!("{}-lanes.svg", file_name(page));
        let saved = browser::save(&name, "image/svg+xml", &draw(palette::Theme::of(self.form.dark, false)));
        self.say_saved(saved);
    }

    pub fn save_png(&self, page: &Page, view: &View) {
        let name = format!("{}.png", file_name(page));
        let on = page.on.clone();
        let scale = f64::from(self.form.scale);
        browser::save_png(&self.picture(page, view), scale, name, move |saved| {
            on.emit(Msg::Sharing(SharingMsg::Saved(saved)));
        });
    }

    pub fn start_recording(&mut self, page: &mut Page, video: bool, seen: &View) {
        let span = self.form.span;
        // A video stops at the next beat by itself.
        let until_us = if video { span.from_us + 1 } else { span.end_us() };
        if gives_away(OnStage::of(page), until_us) {
            return self.form_mut().say(t!(
                "A recording would give away the answer to a question. Answer it first. Then come back to this step, and record."
            ));
        }
        let theme = self.picture_theme();
        let name = file_name(page);
        let means = if video {
            let on = page.on.clone();
            match VideoRecorder::start(VIDEO, &name, move |video| {
                on.emit(Msg::Sharing(SharingMsg::Recorded(video)));
            }) {
                Some(recorder) => Means::Video(recorder),
                None => {
                    return self
                        .form_mut()
                        .say(t!("This browser cannot record video. Save an animated SVG instead."));
                }
            }
        } else {
            Means::Animation(Animation::new(ANIMATION.0, ANIMATION.1), Source::of(&page.session))
        };
        let mut motion = Motion::new();
        let (width, height) = if video { VIDEO } else { ANIMATION };
        let View { selection, terms, is_puzzle, board, .. } = *seen;
        let view =
            View { theme, selection, slow: true, terms, is_puzzle, board, ..View::sized(width, height) };
        let cue = cue_of_recording(page.activity(), &page.session, span.from_us);
        motion.jump(page.session.world(), &view, &cue);
        let from = page.session.history().moment();
        if video {
            page.session.act(Action::TogglePlay);
        }
        self.recording = Some(Recording { span, name, from, view, motion, means });
        self.form_mut().say("");
        self.say_progress(page);
        page.frames.request();
    }

    /// Continues the recording after this much real time.
    pub fn record_frame(&mut self, page: &mut Page, real_ms: f64) {
        let Some(mut recording) = self.recording.take() else { return };
        let done = self.add_frame(page, &mut recording, real_ms);
        self.recording = Some(recording);
        if done {
            self.finish_recording(page);
        } else {
            self.say_progress(page);
        }
    }

    /// Adds a picture. Returns whether it was the last.
    fn add_frame(&mut self, page: &mut Page, recording: &mut Recording, real_ms: f64) -> bool {
        let Recording { span, view, motion, means, .. } = recording;
        match means {
            Means::Ending(_) => false,
            Means::Video(recorder) => {
                let cue = cue_of_recording(page.activity(), &page.session, page.session.world().now_us());
                recorder.draw(&frame(page.session.world(), view, &cue, motion, (real_ms / 1000.0) as f32));
                page.session.world().now_us() >= span.end_us() || !page.session.playback().is_moving()
            }
            Means::Animation(animation, source) => {
                let (count, picture_ms) = span.pictures();
                let index = animation.scene_count() as u32;
                let now_us = span.picture_us(index);
                let cue = cue_of_recording(page.activity(), &page.session, now_us);
                let world = source.play_to(now_us, &mut page.session);
                animation
                    .push(index * picture_ms, &frame(world, view, &cue, motion, picture_ms as f32 / 1000.0));
                index + 1 >= count || animation.shape_count() > SHAPES_MAX
            }
        }
    }

    fn finish_recording(&mut self, page: &mut Page) {
        let Some(mut recording) = self.recording.take() else { return };
        page.session.pause();
        page.session.go_back(recording.from);
        match recording.means {
            Means::Animation(animation, _) => {
                let name = format!("{}.svg", recording.name);
                let length_ms = animation.scene_count() as u32 * recording.span.pictures().1;
                let text = animation.svg(length_ms, &page.session.title(), Some(recording.view.theme));
                let saved = browser::save(&name, "image/svg+xml", &text);
                self.form_mut().progress = None;
                self.say_saved(saved);
            }
            Means::Video(recorder) | Means::Ending(recorder) => {
                recorder.stop();
                recording.means = Means::Ending(recorder);
                self.recording = Some(recording);
            }
        }
        page.frames.request();
    }

    /// Stops the recording without saving it.
    pub fn stop_recording(&mut self, page: &mut Page) {
        let Some(recording) = self.recording.take() else { return };
        page.session.pause();
        page.session.go_back(recording.from);
        let sharing = self.form_mut();
        sharing.progress = None;
        sharing.say(t!("Stopped. Nothing was saved."));
        page.frames.request();
    }

    /// The browser has written the video, or has failed to.
    pub fn recorded(&mut self, video: Recorded) {
        self.recording = None;
        self.form_mut().progress = None;
        match video {
            Recorded::Empty => self
                .form_mut()
                .say(t!("This browser has recorded an empty video. Save an animated SVG instead.")),
            Recorded::Saved | Recorded::Refused => self.say_saved(video == Recorded::Saved),
        }
    }

    fn say_progress(&mut self, page: &mut Page) {
        let now_us = page.session.world().now_us();
        let percent = self.recording.as_ref().map(|recording| match &recording.means {
            Means::Ending(_) => 100,
            Means::Animation(_, Source::Copy(history)) => recording.span.percent(history.world().now_us()),
            _ => recording.span.percent(now_us),
        });
        if self.form.progress != percent {
            self.form_mut().progress = percent;
        }
    }
}
