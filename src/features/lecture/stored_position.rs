//! The tab keeps the lecturer's position, so a reload in the hall loses nothing.

use recraft_sim::{codec_of_choice, codec_of_record};

use super::origin::{Origin, SlideUrl};
use super::presentation::{LogsAnswer, Presentation, Shows, Trail, Visited};
use super::{Lectures, saved};
use crate::browser;
use crate::keep;
use crate::page::Page;

struct Position {
    origin: Origin,
    /// With it, the lecture continues without waiting for the library.
    text: String,
    index: usize,
    is_on_stage: bool,
    answer: LogsAnswer,
    trail: Trail,
}

/// The earlier form, under [`keep::LECTURE_POSITION_1`]. A tab that reloads after an update still has it.
struct Position1 {
    text: String,
    index: usize,
    is_on_stage: bool,
    before: u32,
    visit: u32,
    began_us: u64,
    items: Vec<Visited>,
}

codec_of_record!(Position { origin, text, index, is_on_stage, answer, trail });
codec_of_record!(Position1 { text, index, is_on_stage, before, visit, began_us, items });
codec_of_record!(Trail { before, visit, began_us, items, detours });
codec_of_record!(Visited { visit, index });
codec_of_choice!(LogsAnswer { 0 => Hidden, 1 => Step(step), 2 => WhyImpossible });

impl Lectures {
    /// Writes the position into the URL and into the tab's storage.
    pub fn store_position(&self, page: &mut Page) {
        let (Some(origin), Some(presentation)) = (&self.origin, &self.presentation) else { return };
        let position = Position {
            origin: origin.clone(),
            text: self.text.clone(),
            index: presentation.index,
            is_on_stage: presentation.shows == Shows::Stage,
            answer: presentation.answer,
            trail: presentation.trail.clone(),
        };
        if let Some(slide) = self.slide_entry(presentation.index, &presentation.shows) {
            page.name_slide(slide);
        }
        if let Some(storage) = page.beside_visits_mut(keep::LECTURE_POSITION) {
            storage.set_value(&position);
        }
    }

    /// Call this after a reload. The presentation continues only if the URL names its slide.
    pub fn restore(&mut self, page: &mut Page) {
        let Some(position) = self.take_earlier_position(page).or_else(|| position_of_url(page)) else {
            return;
        };
        let Position { origin, text, index, is_on_stage, answer, trail } = position;
        self.load();
        self.open(origin, text, page);
        if index < self.items().len() {
            let shows = if is_on_stage { Shows::Stage } else { Shows::Interrupted };
            self.presentation = Some(Presentation { index, shows, answer, trail });
            self.store_position(page);
            self.refresh(page);
        }
    }

    fn take_earlier_position(&mut self, page: &mut Page) -> Option<Position> {
        let storage = page.beside_visits(keep::LECTURE_POSITION_1)?;
        let Position1 { text, index, is_on_stage, before, visit, began_us, items } = storage.value()?;
        storage.forget();
        for number in before + 1..page.activities.now().number {
            page.note_lecture_visit(number);
        }
        self.load();
        saved::change(&mut self.saved, |saved| _ = saved.add(&text));
        let origin = Origin::Own(self.saved.latest());
        let trail = Trail { before, visit, began_us, items, detours: Vec::new() };
        Some(Position { origin, text, index, is_on_stage, answer: LogsAnswer::Hidden, trail })
    }
}

/// The stored position, unless Back has led from another site to an earlier entry of the history.
fn position_of_url(page: &mut Page) -> Option<Position> {
    let storage = page.beside_visits(keep::LECTURE_POSITION)?;
    let position: Position = storage.value()?;
    let url = SlideUrl { origin: position.origin.clone(), index: position.index };
    if SlideUrl::read(&browser::place()) == Some(url) {
        return Some(position);
    }
    storage.forget();
    page.places.presenting = false;
    None
}
