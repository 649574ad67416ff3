//! The card below the picture: the caption of a lesson, or the turn of a reader who is a node.

use recraft_script::library::Entry;
use yew::prelude::*;

use crate::activity::Activity;
use crate::browser;
use crate::features::lessons::card::{self, After, Around};
use crate::features::lessons::stairs::Stairs;
use crate::features::lessons::{map, onward};
use crate::features::stage::view::tools;
use crate::features::{dare, practice, you};
use crate::session::LessonCard;
use crate::ui::caption::Addition;
use crate::ui::element::{Element, fragment};
use crate::ui::names::Names;

use super::App;

/// The height of the card while the run stood at a beat. It stays until the next beat, so that the picture keeps its size.
#[derive(Clone, Copy)]
pub struct CaptionHeight {
    place: usize,
    px: f64,
}

impl App {
    /// The card, if there is one.
    pub fn caption(&self) -> Option<Element> {
        let heading = if self.has_heading_in_header() { Html::default() } else { self.heading()? };
        let card = match (&self.panels.you, &self.panels.lesson) {
            (Some(card), level) => you::card::card(card, level.as_ref(), heading, &self.hands, &self.page),
            (None, Some(card)) => self.lesson(card, heading),
            (None, None) => return None,
        };
        let height = self.kept_caption_px().map(|px| format!("height:{px}px"));
        let tools = self.page.has_caption_below().then(|| tools(&self.stage, &self.page));
        Some(card.style(height).child(tools))
    }

    /// With all panels, the header has no room for it.
    pub fn has_heading_in_header(&self) -> bool {
        self.page.has_caption_below() && !self.page.places.panels
    }

    pub fn heading(&self) -> Option<Html> {
        let on = &self.page.on;
        let heading = match &self.panels.lesson {
            Some(card) if !self.page.session.has_chosen_node() => {
                card::heading(card, self.page.activity(), on)
            }
            _ => you::card::heading(self.page.session.you()?, self.page.session.names()),
        };
        Some(heading.draw(self.page.places.presenting, on))
    }

    /// Whether the reader has left the script, and the card has no buttons that let the run play.
    pub fn explores(&self) -> bool {
        let is_free = |card: &LessonCard| card.left && !dare::is_open(card, self.page.activity());
        self.panels.you.is_none() && self.panels.lesson.as_ref().is_some_and(is_free)
    }

    /// Whether the buttons of the card are enough, so that the timeline steps out of the way.
    pub fn only_reads(&self) -> bool {
        let session = &self.page.session;
        let has_beats = self.panels.lesson.as_ref().is_some_and(|card| !card.lesson.script.beats.is_empty());
        let runs_freely = self.explores() || session.has_chosen_node() || session.captions_pass();
        self.has_heading_in_header() && has_beats && !runs_freely
    }

    /// Call this after a rendering.
    pub fn measure_caption(&mut self) {
        if self.kept_caption_px().is_some() {
            return;
        }
        // An embedded lab has a fixed height for its captions.
        let card = self.panels.lesson.as_ref().filter(|_| self.page.embedded.is_none());
        self.caption_height = card
            .and_then(|card| Some(CaptionHeight { place: card.place, px: browser::height_of(".lesson")? }));
    }

    fn kept_caption_px(&self) -> Option<f64> {
        let CaptionHeight { place, px } = self.caption_height?;
        let card = self.panels.lesson.as_ref()?;
        // On the way onto a side road and back, the place has another number.
        let is_same_step = card.place == place || card.is_between;
        (is_same_step && self.panels.playback.is_moving()).then_some(px)
    }

    fn lesson(&self, card: &LessonCard, heading: Html) -> Element {
        let page = &self.page;
        let activity = page.activity();
        let names = Names { session: &page.session, theme: page.device.palette(), on: &page.on };
        let around = Around {
            activity,
            kept: page.activities.own_run().is_some(),
            way_back: page.activities.came_from(),
            hands: page.places.presenting.then_some(&self.hands),
            now: &self.panels.now.what,
            names,
        };
        let links = self.course.links(card, &self.page);
        let task = onward::task_after(card, &self.page);
        let next = self.course.next(&self.page);
        card::lesson(
            card,
            heading,
            self.after(next.as_deref()),
            &links,
            self.addition(card, names),
            task,
            around,
        )
    }

    fn addition(&self, card: &LessonCard, names: Names<'_>) -> Addition {
        let activity = self.page.activity();
        if dare::is_open(card, activity) {
            return dare::dare(card, names);
        }
        if let Some(bars) = &self.stage.waits {
            return bars.addition(names.on);
        }
        if let Some(stairs) = Stairs::of(card, names.session) {
            return Addition::of_text(stairs.draw(names.theme, names.session.names()));
        }
        if card.is_over()
            && let Some(chapter) = self.course.finished_chapter(activity)
        {
            return map::end_of_chapter(chapter, names.on);
        }
        let mut addition = you::level::below(&self.you, card, names.on)
            .or_else(|| practice::view::below(&self.practice, card, &self.page))
            .unwrap_or_default();
        // Practice has no end, so each answer offers the way back to the path.
        if self.practice.is_of_chapter(activity) && !card.asks() {
            let onward = map::continue_button(&self.course, &self.page).id("leave-practice");
            addition.buttons = fragment().child(addition.buttons).child(onward).into();
        }
        addition
    }

    fn after<'a>(&self, next: Option<&'a Entry>) -> After<'a> {
        if let Some(next) = next {
            return After::Next(next);
        }
        match self.page.activity() {
            Activity::Practice(_) => After::Question,
            activity if self.page.embedded.is_some() && activity.is_scenario() => After::Again,
            Activity::Library(_) => After::Scenarios,
            // A teacher's own lesson belongs to another course than ours.
            Activity::Written(_) => After::TryIt,
            _ => After::Map,
        }
    }
}
