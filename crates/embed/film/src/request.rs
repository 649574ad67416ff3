//! What the author has written into the element.

use std::collections::BTreeMap;

use recraft_lesson::Layout;
use recraft_scene::palette::Theme;
use serde::Deserialize;

use crate::NoFilm;
use crate::shape::Size;

/// The attributes of `<recraft-lab>`. `docs/embedding.md` describes them.
pub type Attributes = BTreeMap<String, String>;

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Request {
    /// `code` has the text of the scenario, or `scenario` names one of the library.
    pub attributes: Attributes,
    /// The address of the folder with the films, as the page writes it. It is empty or ends with a slash.
    pub address: String,
}

/// The attributes that change a film.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    pub(crate) size: Size,
    /// `None` lets the scenario decide.
    pub(crate) layout: Option<Layout>,
    /// `None` follows the page.
    pub(crate) theme: Option<Theme>,
    /// The caption to begin with, counted from 1.
    pub(crate) step: Option<usize>,
    pub(crate) title: Option<String>,
    /// With this number, the element notices a film that was drawn for other attributes.
    pub(crate) fingerprint: u32,
}

impl Request {
    pub(crate) fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    pub(crate) fn options(&self) -> Result<Options, NoFilm> {
        if let Some(unknown) = self.attribute("data-unknown") {
            return Err(NoFilm::wrong_option(format!("there is no option {unknown}")));
        }
        let size = match self.attribute("size") {
            Some("small") => Size::Small,
            Some("medium" | "fill") | None => Size::Medium,
            Some("large") => Size::Large,
            Some(other) => return Err(wrong("size", other, "small, medium, large or fill")),
        };
        let layout = match self.attribute("layout") {
            None => None,
            Some("ring") => Some(Layout::Ring),
            Some("logs") => Some(Layout::Logs),
            Some(other) => return Err(wrong("layout", other, "ring or logs")),
        };
        let theme = match self.attribute("theme") {
            Some("light") => Some(Theme::Light),
            Some("dark") => Some(Theme::Dark),
            Some("system" | "auto" | "contrast") | None => None,
            Some(other) => return Err(wrong("theme", other, "light, dark, system or contrast")),
        };
        let step = match self.attribute("step") {
            None => None,
            Some(text) => match text.parse() {
                Ok(step @ 1..) => Some(step),
                _ => return Err(wrong("step", text, "a whole number from 1")),
            },
        };
        let title = self.attribute("title").map(str::to_owned);
        Ok(Options { size, layout, theme, step, title, fingerprint: self.fingerprint() })
    }

    /// The attribute that asks for more than a film can do. `assets/element/film-wish.js` has the same list, for pages that
    /// change the element later.
    pub(crate) fn needs_program(&self) -> Option<&'static str> {
        let is_on = |name: &str| !matches!(self.attribute(name), None | Some("false" | "0"));
        let needs = [
            ("autoplay", is_on("autoplay")),
            ("play", is_on("play")),
            ("at", self.attribute("at").is_some()),
            ("controls", !matches!(self.attribute("controls"), None | Some("few"))),
            ("size", self.attribute("size") == Some("fill")),
            ("theme", self.attribute("theme") == Some("contrast")),
        ];
        needs.into_iter().find(|(_, is_needed)| *is_needed).map(|(name, _)| name)
    }

    /// A number for what the film was drawn of. The element computes it, too. So it never shows the film of another scenario, if
    /// the author changes the page later. This is FNV-1a, which takes few lines in both languages. White space does not count,
    /// because tools for sites change it.
    fn fingerprint(&self) -> u32 {
        let values = ["code", "scenario", "size", "layout", "lang"]
            .map(|name| self.attribute(name).unwrap_or_default());
        let text = values.join("|");
        let bytes = text.bytes().filter(|byte| *byte > b' ');
        bytes.fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
    }
}

fn wrong(name: &str, value: &str, right: &str) -> NoFilm {
    NoFilm::wrong_option(format!("{name} cannot be “{value}”; write {right}"))
}
