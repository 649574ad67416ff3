//! Colours as classes of a style sheet. So the same picture can adapt to light and dark mode.

use std::fmt::Write as _;

use crate::palette::{Ink, Theme, rgb};

#[derive(Clone, Debug)]
pub struct Colours {
    theme: Option<Theme>,
    /// The property and the ink of each class.
    classes: Vec<(&'static str, Ink)>,
}

impl Colours {
    /// The colours of this theme. `None` means light or dark, as the reader prefers.
    #[must_use]
    pub const fn new(theme: Option<Theme>) -> Self {
        Self { theme, classes: Vec::new() }
    }

    /// The class that fills a shape with this ink.
    pub(super) fn fill(&mut self, ink: Ink) -> String {
        format!("f{}", self.class("fill", ink))
    }

    /// The class that draws an outline with this ink.
    pub(super) fn stroke(&mut self, ink: Ink) -> String {
        format!("s{}", self.class("stroke", ink))
    }

    /// The number of the class with this property and ink.
    fn class(&mut self, property: &'static str, ink: Ink) -> usize {
        self.classes.iter().position(|class| *class == (property, ink)).unwrap_or_else(|| {
            self.classes.push((property, ink));
            self.classes.len() - 1
        })
    }

    /// The name of each class, and its ink. The classes for fillings begin with `f`, and those for outlines with `s`.
    pub fn classes(&self) -> impl Iterator<Item = (String, Ink)> {
        self.classes
            .iter()
            .enumerate()
            .map(|(number, (property, ink))| (format!("{}{number}", &property[..1]), *ink))
    }

    pub(super) fn style(&self) -> String {
        let rules = |theme: Theme| {
            let mut rules = format!(".ground{{fill:{}}}", rgb(Ink::Stage, theme).hex());
            for ((class, ink), (property, _)) in self.classes().zip(&self.classes) {
                let _ = write!(rules, ".{class}{{{property}:{}}}", rgb(ink, theme).hex());
            }
            rules
        };
        match self.theme {
            Some(theme) => format!("<style>{}</style>", rules(theme)),
            None => format!(
                "<style>{}@media(prefers-color-scheme:dark){{{}}}</style>",
                rules(Theme::Light),
                rules(Theme::Dark)
            ),
        }
    }
}
