//! Figures of scenarios for documents: a picture, a film strip, or an animation without scripts.
//!
//! All figures are SVG files that adapt to light and dark mode. So the same file works as an `<img>` in a
//! README, on a web page and in print.

mod address;
mod block;
mod fences;
mod film;
mod log;
mod markdown;
mod moments;
mod stage;
mod strip;
mod time;

use recraft_scene::animate::Animation;
use recraft_scene::compose::still;
use recraft_scene::palette::Theme;
use recraft_scene::view::View;
use recraft_sim::run::{Moment, Run};

pub use address::{data_address, path_address};
pub use block::{Options, Told, fragment, html, link, with_figures};
pub use fences::Block;
pub use film::film;
pub use log::{log_diagram, log_film, log_picture};
pub use markdown::{Document, Settings, lab_of};
pub use moments::{captioned, evenly, moment_at, moment_or_end};
pub use strip::strip;
pub use time::{moment, readable};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    /// The size of the stage in pixels.
    pub size: (f32, f32),
    /// The colours. `None` means light or dark, as the reader prefers.
    pub theme: Option<Theme>,
}

impl Default for Style {
    fn default() -> Self {
        Self { size: (760.0, 400.0), theme: None }
    }
}

impl Style {
    fn view(self) -> View {
        View::sized(self.size.0, self.size.1)
    }
}

/// A picture for a question about this moment. It does not show what follows from the state of the nodes.
#[must_use]
pub fn question(run: &Run, at: Moment, title: &str, style: Style) -> String {
    Animation::still(&asked(run, at, style)).svg(1, title, style.theme)
}

/// The marks of the picture for a [`question`].
#[must_use]
pub fn asked(run: &Run, at: Moment, style: Style) -> recraft_scene::scene::Scene {
    still(&run.world_at(at), &View { captions: false, asks: true, ..style.view() })
}

/// A picture of one moment of a run. Screen readers read its title.
#[must_use]
pub fn picture(run: &Run, at: Moment, title: &str, style: Style) -> String {
    Animation::still(&still(&run.world_at(at), &style.view())).svg(1, title, style.theme)
}
