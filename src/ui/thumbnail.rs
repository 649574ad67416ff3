//! A card with the thumbnail of a scenario.
//!
//! The page draws the thumbnail itself, because it has the scenario anyway. So the picture has the reader's theme and language, and
//! needs no file.

use std::rc::Rc;

use recraft_film::data_address;
use recraft_scene::palette::Theme;
use recraft_scene::svg::svg;
use recraft_scene::thumbnail::thumbnail;
use recraft_script::library::Entry;
use yew::prelude::*;

use super::element::{Element, button, el, span};
use super::memo::memo;

pub struct Thumbnail {
    pub scenario: Rc<Entry>,
    /// The step that it shows, counted from 1. Without captions, it shows the end of the run.
    pub step: usize,
    pub theme: Theme,
}

impl PartialEq for Thumbnail {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario) && (self.step, self.theme) == (other.step, other.theme)
    }
}

pub fn picture_card(thumbnail: Thumbnail, title: String, about: String) -> Element {
    button("picture-card")
        .child(memo(picture, thumbnail))
        .child(el("strong").child(title))
        .child(span("").child(about))
}

/// The text of the card says what the picture shows.
fn picture(shown: &Thumbnail) -> Html {
    let scene = thumbnail(shown.scenario.lesson(), shown.step - 1, shown.theme);
    el("img").attr("src", data_address(&svg(&scene))).attr("alt", "").attr("draggable", "false").into()
}
