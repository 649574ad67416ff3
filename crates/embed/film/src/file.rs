//! The file of a film, version 1. It is SVG, so web servers compress it and browsers read it without a library.
//!
//! ```text
//! <svg …>
//!   <metadata>JSON: the colours, the words of the buttons, and a stop for each caption</metadata>
//!   <defs xmlns=""><g>the reel that leads to the first stop</g><g>…</g></defs>
//! </svg>
//! ```
//!
//! Each reel has its own time, which begins at 0. The player puts only one into the page, because each animation there costs time in
//! each frame. The file has no style sheet, because the policy of a page can forbid it. The reels have no namespace, so a browser reads
//! them as plain XML. As SVG, each animation would take much more memory.

use std::collections::BTreeMap;

use recraft_i18n::xml::escape;
use recraft_i18n::{direction, language, language_tag, t};
use recraft_protocol::edition::Edition;
use recraft_scene::animate::Colours;
use recraft_scene::palette::Ink;
use recraft_scene::scene::Scene;
use recraft_scene::svg::FONTS;
use serde::Serialize;

use crate::NoFilm;
use crate::renderer::FilmRenderer;
use crate::stop::{Colour, Stop, colour};
use crate::story::{Host, Story};

const VERSION: u32 = 1;

/// The most bytes of all reels. Compressed, this is about 300 kB. With more, the film would be hardly lighter than the program.
const BYTES_MAX: usize = 1_500_000;

pub(crate) struct Film {
    pub(crate) stage: (f32, f32),
    /// The picture with which the figure begins.
    pub(crate) start: Scene,
    colours: Colours,
    reels: String,
    stops: Vec<Stop>,
}

/// A film that would be too large with its movements has only still pictures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reels {
    Ways,
    /// Only the picture of each caption.
    Stills,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Metadata<'a> {
    version: u32,
    fingerprint: u32,
    /// The lab plays the same edition when it takes over, even if it has a later one by then.
    edition: Edition,
    /// The lab gets the same language when it takes over.
    language: &'static str,
    language_tag: &'static str,
    direction: &'static str,
    title: &'a str,
    width: u32,
    height: u32,
    fonts: &'static str,
    ground: Colour,
    colours: BTreeMap<String, Colour>,
    words: Buttons,
    /// The step at which the figure begins without the attribute `step`, if the film has it.
    first_step: usize,
    /// The step for which the film was drawn. The reels up to there are only still pictures.
    start_step: usize,
    /// The number of pages of the whole story, for the progress bar of the lab's own page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pages: Option<usize>,
    stops: &'a [Stop],
}

/// The texts of the player itself.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Buttons {
    back: &'static str,
    skip: &'static str,
    change: &'static str,
    loading: &'static str,
    failed: &'static str,
    /// What the reader can do when the program is there.
    ready: &'static str,
    learned: &'static str,
    outline: &'static str,
    your_move: &'static str,
}

impl Film {
    pub(crate) fn of(story: &Story, stage: (f32, f32)) -> Result<Self, NoFilm> {
        let film = Self::with(Reels::Ways, story, stage).or_else(|| Self::with(Reels::Stills, story, stage));
        film.ok_or_else(|| NoFilm::NeedsProgram("its pictures would be too large".into()))
    }

    /// `None` if it would be too large.
    fn with(kind: Reels, story: &Story, stage: (f32, f32)) -> Option<Self> {
        let mut renderer = FilmRenderer::new(story, stage);
        let colours = Colours::new(None);
        let mut film =
            Self { stage, start: Scene::default(), colours, reels: String::new(), stops: Vec::new() };
        for place in story.places() {
            // Few readers go back before the start, so all others need not load the ways there.
            let has_way = kind == Reels::Ways && place > story.start && story.has_way_to(place);
            let reel = if has_way { renderer.go_on_to(place) } else { renderer.jump_to(place) };
            film.reels += &format!("<g>{}</g>", reel.animation.body_once(&mut film.colours));
            if film.reels.len() > BYTES_MAX {
                return None;
            }
            film.stops.push(Stop::at(story, place, &renderer, &reel));
            if place == story.start {
                film.start = reel.last;
            }
        }
        Some(film)
    }

    pub(crate) fn write(&self, story: &Story) -> String {
        let metadata = Metadata {
            version: VERSION,
            fingerprint: story.options.fingerprint,
            edition: story.lesson.script.run.setup.edition,
            language: language(),
            language_tag: language_tag(),
            direction: direction(),
            title: story.title(),
            width: self.stage.0 as u32,
            height: self.stage.1 as u32,
            fonts: FONTS,
            ground: colour(Ink::Stage),
            colours: self.colours.classes().map(|(class, ink)| (class, colour(ink))).collect(),
            words: Buttons {
                back: t!("Back"),
                skip: t!("Skip"),
                change: t!("Change the run"),
                loading: t!("The simulator is loading…"),
                failed: t!("The simulator did not load. Press “Change the run” to try again."),
                ready: t!("Press a node to crash it or to cut it off."),
                learned: t!("What you know now:"),
                outline: t!("Text view of the stage"),
                your_move: t!("Your move"),
            },
            first_step: story.step_at(0),
            start_step: story.step_at(story.start),
            pages: match story.host {
                Host::Figure => None,
                Host::Page { pages, .. } => Some(pages),
            },
            stops: &self.stops,
        };
        // Quotation marks need no escape between tags, and JSON has many.
        let json = escape(&serde_json::to_string(&metadata).unwrap_or_default()).replace("&quot;", "\"");
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\"><metadata>{json}</metadata><defs xmlns=\"\">{}</defs></svg>\n",
            self.reels
        )
    }
}
