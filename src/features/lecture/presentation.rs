//! Where the lecturer is while presenting.

use recraft_i18n::t;
use recraft_session::input::SlideStep;

use super::Lectures;
use super::list::LectureItem;
use super::origin::SlideUrl;
use super::sheet::{BAR, BLANK};
use super::target::Target;
use crate::keep;
use crate::page::Page;
use crate::page::browser_tab::SlideEntry;

pub struct Presentation {
    /// The index of the item in the list.
    pub index: usize,
    pub shows: Shows,
    pub answer: LogsAnswer,
    pub trail: Trail,
}

/// The answer that the room sees at typed logs. It is not part of their run, so the lecture keeps it for a reload.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LogsAnswer {
    Hidden,
    Step(SlideStep),
    WhyImpossible,
}

/// The visits of a lecture. They tell an item from a detour, and lead the browser's Back button.
#[derive(Clone)]
pub struct Trail {
    /// The highest number of a visit when the lecture began.
    pub before: u32,
    /// The visit on the stage, which can be behind a text.
    pub visit: u32,
    /// The simulated time at which it has opened, in microseconds.
    pub began_us: u64,
    pub(super) items: Vec<Visited>,
    pub(super) detours: Vec<Visited>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Visited {
    pub visit: u32,
    pub index: usize,
}

/// What the room sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shows {
    Text,
    /// The URL of the item is on its way.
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

impl Trail {
    pub fn new(page: &Page) -> Self {
        let visit = page.activities.now().number;
        Self {
            before: page.activities.highest_number(),
            visit,
            began_us: 0,
            items: Vec::new(),
            detours: Vec::new(),
        }
    }

    /// The visit on the stage is that of the item at this index.
    pub fn note_item(&mut self, index: usize) {
        self.items.push(Visited { visit: self.visit, index });
    }

    /// The lecturer has opened the visit on the stage while at this item.
    pub fn note_detour(&mut self, index: usize) {
        self.detours.push(Visited { visit: self.visit, index });
    }

    /// The index of the item that has opened this visit. `None` for a detour.
    pub fn index_of(&self, visit: u32) -> Option<usize> {
        self.items.iter().find(|visited| visited.visit == visit).map(|visited| visited.index)
    }
}

impl Shows {
    pub const fn hides_the_stage(&self) -> bool {
        !matches!(self, Self::Stage | Self::ImpossibleLogs)
    }
}

impl Presentation {
    pub fn is_on_detour(&self) -> bool {
        self.shows == Shows::Stage && self.trail.index_of(self.trail.visit) != Some(self.index)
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
        self.items().get(self.presentation.as_ref()?.index)
    }

    /// What its URL says. `None` for a text.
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
        self.store_position(page);
    }

    /// How the browser's history names the item at this index.
    pub fn slide_entry(&self, index: usize, shows: &Shows) -> Option<SlideEntry> {
        Some(SlideEntry {
            url: SlideUrl { origin: self.origin.clone()?, index }.write(),
            title: t!("{lecture}, slide {number}", lecture = self.title(), number = index + 1),
            awaits_visit: matches!(shows, Shows::Opening(Entrance::Beginning | Entrance::End)),
        })
    }

    /// Whether the room has seen this visit at this slide of the present lecture.
    pub fn has_shown(&self, url: &SlideUrl, visit: u32) -> bool {
        let Some(Presentation { trail, .. }) = &self.presentation else { return false };
        let visited = Visited { visit, index: url.index };
        self.origin.as_ref() == Some(&url.origin)
            && (trail.items.contains(&visited) || trail.detours.contains(&visited))
    }

    /// Goes to an item whose visit is on the stage, or is coming back.
    pub fn return_to(&mut self, index: usize, page: &mut Page) {
        if let Some(presentation) = &mut self.presentation {
            presentation.index = index;
        }
        self.show(Shows::Stage, page);
    }

    /// The list had the items `before`. The lecturer stays at the shown one, wherever it is now.
    pub(super) fn follow_shown(&mut self, before: &[LectureItem], page: &mut Page) {
        let items = &self.lecture.items;
        let (Some(presentation), Some(last)) = (&mut self.presentation, items.len().checked_sub(1)) else {
            return self.end(page);
        };
        if items == before {
            return;
        }
        let was_on_detour = presentation.is_on_detour();
        // In another language, a scene has another title.
        let is_shown = |item: &LectureItem| match before.get(presentation.index) {
            Some(shown) if shown.address().is_some() => shown.address() == item.address(),
            shown => shown == Some(item),
        };
        let same = (0..=last).filter(|&index| is_shown(&items[index]));
        if let Some(index) = same.min_by_key(|index| index.abs_diff(presentation.index)) {
            presentation.index = index;
        } else {
            presentation.index = presentation.index.min(last);
            presentation.shows = Shows::Interrupted;
            presentation.answer = LogsAnswer::Hidden;
        }
        presentation.trail.items.clear();
        presentation.trail.detours.clear();
        if presentation.shows == Shows::Stage && !was_on_detour {
            presentation.trail.note_item(presentation.index);
        }
        self.store_position(page);
    }

    pub fn end(&mut self, page: &mut Page) {
        if self.presentation.take().is_none() {
            return;
        }
        page.places.presenting = false;
        page.leave_slide();
        if let Some(stored) = page.beside_visits(keep::LECTURE_POSITION) {
            stored.forget();
        }
    }
}
