//! A card with the thumbnail of a scenario.
//!
//! The page draws the thumbnail itself, because it has the scenario anyway. So the picture has the reader's theme and language, and
//! needs no file.

use std::rc::Rc;

use recraft_film::data_address;
use recraft_scenario::library::Entry;
use recraft_scene::palette::Theme;
use recraft_scene::svg::svg;
use recraft_scene::thumbnail::thumbnail;
use yew::prelude::*;

use crate::browser::Timeout;

use super::element::{Element, button, component, el, span};

/// Playing all scenarios of a page takes a noticeable time. So the page appears first, and the pictures follow one by one.
const DELAY_MS: u32 = 30;

#[derive(Clone, Properties)]
pub struct Thumbnail {
    pub scenario: Rc<Entry>,
    /// The step that it shows, counted from 1. Without captions, it shows the end of the run.
    pub step: usize,
    pub theme: Theme,
    /// Its turn among the thumbnails of its page, from 0.
    pub nth: u32,
}

impl PartialEq for Thumbnail {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.scenario, &other.scenario) && (self.step, self.theme) == (other.step, other.theme)
    }
}

pub fn picture_card(thumbnail: Thumbnail, title: String, about: String) -> Element {
    button("picture-card")
        .child(component::<Picture>(thumbnail))
        .child(el("strong").child(title))
        .child(span("").child(about))
}

#[component]
fn Picture(shown: &Thumbnail) -> Html {
    let address = use_state(|| None::<AttrValue>);
    let setter = address.setter();
    // The timer stops if the card leaves the page first.
    let _timer = use_memo(shown.clone(), move |shown| {
        let shown = shown.clone();
        Timeout::new(DELAY_MS * (shown.nth + 1), move || {
            let scene = thumbnail(shown.scenario.lesson(), shown.step - 1, shown.theme);
            setter.set(Some(data_address(&svg(&scene)).into()));
        })
    });
    // The text of the card says what the picture shows.
    let image = |address: &AttrValue| {
        el("img").attr("src", address.clone()).attr("alt", "").attr("draggable", "false")
    };
    el("picture").child(address.as_ref().map(image)).into()
}
