//! Which parts of the page are open, and where the keyboard focus goes.

use std::ops::RangeInclusive;

use recraft_protocol::table::SmallSet;
use recraft_scene::lanes::Detail;
use yew::AttrValue;

use crate::browser;
use crate::keep;
use crate::msg::{Column, ColumnTab, Dialog, Level, Place, PresenterPanel, Section, Tab};
use crate::ui::dialog::CLOSE;

/// The heights that the user can give the content of the timeline, in CSS pixels.
pub const TIMELINE_PX: RangeInclusive<f32> = 120.0..=640.0;
/// How the storage says how far the lanes are unfolded.
const LANES: [(Detail, &str); 3] =
    [(Detail::Steps, "steps"), (Detail::Clusters, "clusters"), (Detail::Nodes, "lanes")];

#[derive(Default)]
pub struct Places {
    /// What the side column was last asked to show. With `None`, it shows State, and only for a selection or while it is kept open.
    pub column: Option<Column>,
    /// The view beside a caption, while a card or the legend has its place.
    pub(super) set_aside: Option<Column>,
    /// Whether the side column stays open until the user closes it.
    pub is_kept_open: bool,
    /// Whether a story is on the stage. The reader keeps the column open for stories separately, so a story begins without it.
    is_in_story: bool,
    /// What `is_kept_open` will be when a story begins, or when it ends.
    other_is_kept_open: bool,
    /// Whether the column is open. It takes room from the stage and the lanes, so it does not open while a pointer is down.
    pub has_column: bool,
    open_sections: SmallSet<Section>,
    /// What is open instead of the lanes of the nodes.
    pub level: Option<Level>,
    /// How far the lanes are unfolded. With `None`, they open at the first fault.
    pub lanes: Option<Detail>,
    /// The height of the content of the open timeline, in CSS pixels, if the user has changed it.
    pub timeline_px: Option<f32>,
    /// Whether the presentation view is open.
    pub presenting: bool,
    pub presenter_panel: Option<PresenterPanel>,
    pub dialog: Option<Dialog>,
    /// The page from which the open dialog was opened, and the id of the element that had the keyboard focus there.
    behind_dialog: Option<(Dialog, Option<String>)>,
    /// Whether the reader wants the board. `None` leaves this to the lesson or scenario.
    pub logs: Option<bool>,
    /// The id of the element that gets the keyboard focus after the next rendering.
    focus_next: Option<AttrValue>,
    /// The id of the element that had the keyboard focus before a dialog was opened.
    came_from: Option<String>,
    /// What has happened since the page last asked. A dialog that was replaced before that needs no event: nobody saw it.
    event: Option<DialogEvent>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialogEvent {
    /// It may have taken the place of another dialog.
    Opened(Dialog),
    /// A dialog has closed, and the page behind it is in front again.
    BackAtPage,
    Closed,
}

impl Places {
    /// What a link asks for, or else the stored choice.
    pub fn new(keeps_open: Option<bool>, presenting: bool) -> Self {
        let mut places = Self { presenting, ..Self::default() };
        // An embedded lab has no column, and must not change the reader's choice for the whole page.
        if !browser::is_embedded() {
            places.is_kept_open =
                keeps_open.unwrap_or_else(|| keep::PANELS.get().is_some_and(|kept| kept == "on"));
            places.other_is_kept_open = keeps_open == Some(true);
        }
        places
    }

    /// Keeps the column open, or closes it.
    pub fn keep_open(&mut self, keeps: bool) {
        self.set_aside = None;
        if !keeps {
            self.column = None;
        }
        if self.is_kept_open != keeps && !self.is_in_story {
            keep::PANELS.set(Some(if keeps { "on" } else { "off" }));
        }
        self.is_kept_open = keeps;
    }

    /// Whether the column is wanted even without a selection.
    pub const fn is_column_requested(&self) -> bool {
        self.is_kept_open || self.column.is_some()
    }

    pub fn column_tab(&self) -> ColumnTab {
        self.column.map_or(ColumnTab::State, Column::tab)
    }

    pub fn show_column(&mut self, column: Column) {
        self.column = Some(column);
        self.open_sections.remove(&Section::Code);
        let Column::Section(section) = column else { return };
        // Each section of Rules is long enough to push the others out of view.
        if section.tab() == ColumnTab::Rules {
            self.open_sections.retain(|open| open.tab() != ColumnTab::Rules);
        }
        self.open_sections.insert(section);
    }

    /// Turns the column to State, where the card of a new selection is.
    pub fn turn_to_state(&mut self) {
        if self.column_tab() != ColumnTab::State {
            self.column = None;
        }
    }

    pub fn is_unfolded(&self, section: Section) -> bool {
        self.open_sections.contains(&section)
    }

    /// Opens the tab Rules, and folds the sections above its lines.
    pub fn show_lines(&mut self) {
        self.open_sections.retain(|open| open.tab() != ColumnTab::Rules);
        self.column = Some(Column::Tab(ColumnTab::Rules));
    }

    pub fn toggle_section(&mut self, section: Section) {
        if !self.open_sections.remove(&section) {
            self.show_column(Column::Section(section));
        } else if self.column == Some(Column::Section(section)) {
            self.column = Some(Column::Tab(section.tab()));
        }
    }

    /// Puts the column away when a story begins, and brings it back when the story ends.
    pub fn follow_story(&mut self, is_in_story: bool) {
        if self.is_in_story == is_in_story {
            return;
        }
        self.is_in_story = is_in_story;
        if is_in_story {
            self.close_lineage();
        }
        std::mem::swap(&mut self.is_kept_open, &mut self.other_is_kept_open);
        self.close_views();
    }

    /// Closes what a caption or a link has opened, unless the column is kept open.
    pub const fn close_views(&mut self) {
        self.set_aside = None;
        if !self.is_kept_open {
            self.column = None;
            self.level = None;
        }
    }

    /// The words that say what is open. [`Self::open_as_stored`] reads them after a reload.
    pub fn stored(&self) -> String {
        let flags = [
            (self.is_kept_open, "panels"),
            (self.presenting, "presenting"),
            (self.is_in_story, "story"),
            (self.other_is_kept_open, "other-panels"),
        ];
        let lanes = LANES.map(|(detail, word)| (self.lanes == Some(detail), word));
        let words =
            flags.into_iter().chain(lanes).filter(|(is_so, _)| *is_so).map(|(_, word)| word.to_owned());
        let places = self.column.map(Place::Column).into_iter().chain(self.level.map(Place::Level));
        words.chain(places.filter_map(stored_word)).collect::<Vec<_>>().join(" ")
    }

    pub fn open_as_stored(&mut self, words: &str) {
        let has = |word: &str| words.split(' ').any(|own| own == word);
        self.is_kept_open = has("panels");
        self.presenting = has("presenting");
        self.is_in_story = has("story");
        self.other_is_kept_open = has("other-panels");
        self.lanes = LANES.into_iter().find(|(_, word)| has(word)).map(|(detail, _)| detail);
        self.column = None;
        self.level = None;
        // Earlier versions also stored a view that was closed.
        if has("collapsed") {
            return;
        }
        let columns = ColumnTab::ALL.map(Column::Tab).into_iter().chain(Section::ALL.map(Column::Section));
        for place in columns.map(Place::Column).chain(Tab::ALL.iter().map(|tab| tab.place())) {
            if stored_word(place).is_some_and(|word| has(&word)) {
                self.show_place(place);
            }
        }
    }

    pub const fn resize_timeline(&mut self, px: f32) {
        self.timeline_px = Some(px.clamp(*TIMELINE_PX.start(), *TIMELINE_PX.end()));
    }

    pub fn show(&mut self, tab: Tab) {
        self.show_place(tab.place());
    }

    fn show_place(&mut self, place: Place) {
        match place {
            Place::Column(Column::Tab(ColumnTab::Rules)) => self.show_lines(),
            Place::Column(column) => self.show_column(column),
            Place::Level(level) => self.level = Some(level),
            Place::Lineage => self.show_lanes(Detail::Clusters),
        }
    }

    /// Opens the timeline at the lanes, or folds it to its steps.
    pub const fn show_lanes(&mut self, detail: Detail) {
        self.lanes = Some(detail);
        self.level = None;
    }

    /// The view that a link opens. A link has room for only one, and the timeline comes first.
    pub fn open_view(&self) -> Option<Tab> {
        if let Some(level) = self.level {
            return Tab::at(Place::Level(level));
        }
        if self.lanes == Some(Detail::Clusters) {
            return Some(Tab::Lineage);
        }
        let mut column = self.column?;
        if column.tab() == ColumnTab::Rules {
            let unfolded =
                [Section::Checks, Section::Search].into_iter().find(|&section| self.is_unfolded(section));
            column = unfolded.map_or(Column::Tab(ColumnTab::Rules), Column::Section);
        }
        Tab::at(Place::Column(column))
    }

    /// Closes the lineage, which belongs to one caption or one run.
    pub fn close_lineage(&mut self) {
        self.lanes.take_if(|detail| *detail == Detail::Clusters);
    }

    /// Opens a dialog or a page. `None` closes both. The keyboard focus moves into the dialog, and back after it is closed.
    pub fn open(&mut self, dialog: Option<Dialog>) {
        if self.dialog == dialog {
            return;
        }
        if dialog.is_some() && self.dialog.is_none() {
            // The focus can still be on its way to an activity that has just opened.
            self.came_from = self.focus_next.take().map(|id| id.to_string()).or_else(browser::focused_id);
        }
        if dialog.is_none_or(Dialog::is_page) {
            self.behind_dialog = None;
        } else if let Some(page) = self.dialog
            && page.is_page()
        {
            self.behind_dialog = Some((page, browser::focused_id()));
        }
        self.dialog = dialog;
        self.event = Some(dialog.map_or(DialogEvent::Closed, DialogEvent::Opened));
        self.focus_next = match dialog {
            // The search field takes the focus itself.
            Some(Dialog::Search) => None,
            Some(_) => Some(CLOSE.into()),
            None => {
                let before = self.came_from.take().filter(|id| !id.is_empty());
                Some(before.map_or_else(|| "help-button".into(), AttrValue::from))
            }
        };
    }

    /// The user closes the open dialog. This leads back to the page from which it was opened, or else to the run.
    pub fn close_dialog(&mut self) {
        let Some((page, came_from)) = self.behind_dialog.take() else { return self.open(None) };
        self.open(Some(page));
        self.event = Some(DialogEvent::BackAtPage);
        if let Some(id) = came_from
            && !id.is_empty()
        {
            self.focus(id);
        }
    }

    /// The page that covers the run. A dialog can be in front of it.
    pub fn page(&self) -> Option<Dialog> {
        match self.dialog {
            Some(open) if open.is_page() => Some(open),
            _ => self.behind_dialog.as_ref().map(|(page, _)| *page),
        }
    }

    pub const fn take_event(&mut self) -> Option<DialogEvent> {
        self.event.take()
    }

    /// Moves the keyboard focus to the element with this id after the next rendering.
    pub fn focus(&mut self, id: impl Into<AttrValue>) {
        self.focus_next = Some(id.into());
    }

    /// Call this after a rendering. An element that is still missing can come with the rest of it.
    pub fn move_focus(&mut self, rendering: Rendering) {
        self.focus_next.take_if(|id| browser::focus(id) || rendering == Rendering::Complete);
    }
}

/// The word for an open place in the storage. Where a view has a name in captions, earlier versions have stored that name, too.
fn stored_word(place: Place) -> Option<String> {
    match (Tab::at(place), place) {
        (Some(tab), _) => Some(format!("tab-{}", tab.keyword())),
        (None, Place::Column(Column::Tab(tab))) => Some(format!("column-{}", tab.id())),
        (None, Place::Column(Column::Section(section))) => Some(section.id().to_owned()),
        (None, Place::Level(_) | Place::Lineage) => None,
    }
}

/// How far Yew has come. On a slow machine, it pauses between the page and the parts of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Rendering {
    Begun,
    Complete,
}
