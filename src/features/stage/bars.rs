//! The last page of the story about a split. The stage shows how long the clients waited, and the reader can save this
//! as a picture.

use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::view::View;
use recraft_scene::waits::Waits;
use recraft_words::t;
use yew::prelude::*;

use crate::browser::{self, Home};
use crate::features::introductions::SPLIT;
use crate::msg::{Msg, StageMsg};
use crate::page::Page;
use crate::session::LessonCard;
use crate::ui::caption::Addition;
use crate::ui::element::{button, p};
use crate::ui::press::press;

/// How long the bars grow, in milliseconds.
const GROW_MS: f64 = 2_000.0;

pub struct Bars {
    waits: Waits,
    shown_ms: f64,
}

impl Bars {
    /// The waiting times up to the shown caption.
    pub(super) fn of(card: &LessonCard) -> Option<Self> {
        let script = &card.lesson.script;
        Some(Self { waits: Waits::of(&script.run, script.beats.get(card.place)?.at)?, shown_ms: 0.0 })
    }

    pub(super) fn is_settled(&self) -> bool {
        self.shown_ms >= GROW_MS
    }

    /// The picture after this much real time.
    pub(super) fn draw(&mut self, real_ms: f64, view: &View) -> Scene {
        self.shown_ms = if view.reduced_motion { GROW_MS } else { (self.shown_ms + real_ms).min(GROW_MS) };
        self.waits.picture(view, (self.shown_ms / GROW_MS) as f32)
    }

    /// Saves the card. It names the address of the story, if others can open it.
    pub(super) fn save(&self, page: &Page) {
        let is_public = browser::home() == Home::Folder;
        let address = browser::address();
        let folder = address.rsplit_once('/').map_or("", |(folder, _)| folder);
        let link = is_public.then(|| format!("{folder}/?scenario={SPLIT}"));
        let on = page.on.clone();
        let card = self.waits.card(Theme::Light, link.as_deref());
        browser::save_png(&card, 1.0, "recraft-split.png".into(), move |saved| {
            on.emit(Msg::Complain(
                if saved {
                    t!("Saved to your downloads.")
                } else {
                    t!("This browser does not allow the page to save files.")
                }
                .into(),
            ));
        });
    }

    /// The same numbers for screen readers, and the button that saves the card.
    pub fn addition(&self, on: &Callback<Msg>) -> Addition {
        let save = button("button").id("share-waits").on_click(press(on, Msg::Stage(StageMsg::SaveBars)));
        Addition {
            text: p("hidden-visually").id("waits").child(self.waits.words()).into(),
            buttons: save.child(t!("Share this picture")).into(),
        }
    }
}
