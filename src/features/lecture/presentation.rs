//! Where the lecturer is while presenting. The tab keeps it, so a reload in the hall loses nothing.

use recraft_sim::codec_of_record;

use crate::keep;
use crate::page::Page;

use super::Lectures;
use super::list::LectureItem;
use super::sheet::{BAR, BLANK};
use super::target::Target;

pub struct Presentation {
    /// The place of the item in the list.
    pub place: usize,
    pub shows: Shows,
    pub trail: Trail,
}

/// The visits of a lecture. They tell an item from a detour, and lead the browser's Back button.
#[derive(Clone)]
pub struct Trail {
    /// The visit that was on the stage when the lecture began.
    pub before: u32,
    /// The visit on the stage, which can be behind a text.
    pub visit: u32,
    /// The simulated time at which it has opened, in microseconds.
    pub began_us: u64,
    items: Vec<Visited>,
}

#[derive(Clone, Copy)]
struct Visited {
    visit: u32,
    place: usize,
}

/// What the room sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shows {
    Text,
    /// The address of the item is on its way.
    Opening(Entrance),
    /// The activity of the item, or a detour from it.
    Stage,
    Chart,
    /// Logs that cannot exist.
    ImpossibleLogs,
    /// The item cannot open. The text says why.
    Refused(String),
    /// What the item showed is gone, after a reload, a change or a time outside the presenter view. It must open again.
    Interrupted,
}

/// Where the lecturer comes into an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entrance {
    Beginning,
    /// From the next item, so that one press back undoes one press too many.
    End,
    /// Not the item itself opens, but the history of its logs.
    History,
}

struct Stored {
    /// Another address in the same tab can have brought another lecture.
    text: String,
    place: usize,
    is_on_stage: bool,
    trail: Trail,
}

codec_of_record!(Stored { text, place, is_on_stage, trail });
codec_of_record!(Trail { before, visit, began_us, items });
codec_of_record!(Visited { visit, place });

impl Trail {
    pub fn new(page: &Page) -> Self {
        let visit = page.activities.now().number;
        Self { before: visit, visit, began_us: 0, items: Vec::new() }
    }

    /// The visit on the stage is that of the item at this place.
    pub fn note_item(&mut self, place: usize) {
        self.items.push(Visited { visit: self.visit, place });
    }

    /// The place of the item that has opened this visit. `None` for a detour.
    pub fn place_of(&self, visit: u32) -> Option<usize> {
        self.items.iter().find(|visited| visited.visit == visit).map(|visited| visited.place)
    }
}

impl Shows {
    pub const fn hides_the_stage(&self) -> bool {
        !matches!(self, Self::Stage | Self::ImpossibleLogs)
    }
}

impl Presentation {
    pub fn is_on_detour(&self) -> bool {
        self.shows == Shows::Stage && self.trail.place_of(self.trail.visit) != Some(self.place)
    }
}

impl Lectures {
    /// Whether the screen is black. It comes back by itself if something else opens.
    pub fn is_blank(&self, page: &Page) -> bool {
        self.is_presented(page) && self.blank_visit == Some(page.activities.now().number)
    }

    pub fn set_blank(&mut self, is_blank: bool, page: &mut Page) {
        if is_blank {
            self.blank_visit = Some(page.activities.now().number);
            page.places.focus(BLANK);
        } else {
            self.blank_visit = None;
            page.places.focus(if page.places.dialog.is_some() { "sheet-close" } else { BAR });
        }
    }

    /// The item at which the lecturer is.
    pub fn item(&self) -> Option<&LectureItem> {
        self.items().get(self.presentation.as_ref()?.place)
    }

    /// What its address says. `None` for a text.
    pub fn target(&self) -> Option<Result<Target, String>> {
        self.item()?.address().map(Target::read)
    }

    /// What the room sees. `None` unless the lecture is being presented.
    pub fn shows(&self, page: &Page) -> Option<&Shows> {
        if !page.places.presenting {
            return None;
        }
        self.presentation.as_ref().map(|presentation| &presentation.shows)
    }

    pub fn show(&mut self, shows: Shows, page: &mut Page) {
        if let Some(presentation) = &mut self.presentation {
            presentation.shows = shows;
        }
        self.store_place(page);
    }

    /// The list has changed. The lecturer stays at the item that was `shown`, wherever it is now.
    pub(super) fn follow_shown(&mut self, shown: Option<&LectureItem>, page: &mut Page) {
        let items = &self.lecture.items;
        let (Some(presentation), Some(last)) = (&mut self.presentation, items.len().checked_sub(1)) else {
            return self.end(page);
        };
        let was_on_detour = presentation.is_on_detour();
        let same = (0..=last).filter(|&place| items.get(place) == shown);
        if let Some(place) = same.min_by_key(|place| place.abs_diff(presentation.place)) {
            presentation.place = place;
        } else {
            presentation.place = presentation.place.min(last);
            presentation.shows = Shows::Interrupted;
        }
        presentation.trail.items.clear();
        if presentation.shows == Shows::Stage && !was_on_detour {
            presentation.trail.note_item(presentation.place);
        }
        self.store_place(page);
    }

    pub fn end(&mut self, page: &mut Page) {
        if self.presentation.take().is_some()
            && let Some(stored) = page.beside_visits(keep::LECTURE_PLACE)
        {
            stored.forget();
        }
    }

    pub fn store_place(&self, page: &mut Page) {
        let Some(Presentation { place, shows, trail }) = &self.presentation else { return };
        let is_on_stage = *shows == Shows::Stage;
        let stored = Stored { text: self.text().into(), place: *place, is_on_stage, trail: trail.clone() };
        if let Some(storage) = page.beside_visits_mut(keep::LECTURE_PLACE) {
            storage.set_value(&stored);
        }
    }

    /// Call this after a reload.
    pub fn restore(&mut self, page: &Page) {
        let stored = page.beside_visits(keep::LECTURE_PLACE).and_then(|stored| stored.value::<Stored>());
        let Some(Stored { text, place, is_on_stage, trail }) = stored else { return };
        self.typed().show(text);
        self.read();
        if place < self.items().len() {
            let shows = if is_on_stage { Shows::Stage } else { Shows::Interrupted };
            self.presentation = Some(Presentation { place, shows, trail });
        }
    }
}
