//! Whether the stage shows rings or the board, and whether it has a caption and a column beside it. The lesson or
//! scenario decides, unless the reader has chosen.

use recraft_history::lesson::Layout;

use crate::activity::Activity;

use crate::msg::{Column, ColumnTab, Dialog, Level, Place, Section, Tab};
use crate::session::{Action, Selection};

use super::Page;

impl Page {
    pub fn layout(&self) -> Layout {
        match (self.places.logs, self.activity().layout(&self.session)) {
            // A turn on the board needs its logs.
            (Some(false), _) if !self.session.sees_only_own_node() => Layout::Ring,
            (Some(true), Layout::Ring) => Layout::Logs,
            (_, own) => own,
        }
    }

    pub const fn is_first_screen(&self) -> bool {
        matches!(self.activity(), Activity::FirstScreen)
    }

    /// Whether the stage has a run without captions or a task, with which the user can do anything.
    pub fn is_sandbox(&self) -> bool {
        self.has_run() && !self.is_first_screen() && !self.session.has_lesson() && !self.session.has_task()
    }

    /// Whether the stage shows all terms and the names of messages. Embedded labs and lectures keep the picture that their
    /// authors have seen.
    pub fn shows_protocol(&self) -> bool {
        self.is_sandbox() && self.embedded.is_none() && !self.presents_slide()
    }

    /// Whether a press on the stage is a move. While the column is kept open, it selects, and only the targets make moves.
    pub fn takes_presses(&self) -> bool {
        self.has_run()
            && (!self.places.is_kept_open || self.is_first_screen())
            && self.session.takes_presses()
    }

    /// Whether the page consists of the picture and a caption below it. Embedded labs and the presenter view have their own
    /// layouts.
    pub fn has_caption_below(&self) -> bool {
        self.session.guide().has_card() && self.is_whole_page()
    }

    /// Whether the side column is on the page. On a narrow page, it is a sheet below the stage.
    pub fn shows_column(&self) -> bool {
        self.places.has_column && self.is_whole_page() && self.has_run() && !self.is_first_screen()
    }

    /// Whether the column has its tabs. Beside a caption, it shows only what was asked for, unless it is kept open. On a
    /// narrow page, the card of a selected item needs their room.
    pub fn column_has_tabs(&self) -> bool {
        if self.device.is_narrow() && self.column_has_card() {
            return false;
        }
        self.places.is_kept_open || !self.session.guide().has_card()
    }

    /// Whether the column shows the card of an item that is selected on the stage.
    pub fn column_has_card(&self) -> bool {
        self.places.column_tab() == ColumnTab::State && self.session.selection().is_some()
    }

    /// Whether the content of a section is on the page.
    pub fn shows_section(&self, section: Section) -> bool {
        if !self.shows_column() || self.places.column_tab() != section.tab() {
            return false;
        }
        if self.column_has_tabs() && !self.column_has_card() {
            self.places.is_unfolded(section)
        } else {
            self.places.column == Some(Column::Section(section))
        }
    }

    /// Turns the column to the card of a new selection. The list of events stays, because the user goes through it one
    /// event after the other.
    pub fn show_selection(&mut self) {
        let lists_events = self.places.column_tab() == ColumnTab::Events;
        match self.session.selection() {
            None => {}
            Some(Selection::Event(_)) if lists_events => {}
            Some(_) => self.places.show_selection(),
        }
    }

    /// What the timeline shows instead of the lanes. On a narrow page, the column takes its place.
    pub fn level(&self) -> Option<Level> {
        let is_covered = self.device.is_narrow() && self.shows_column();
        self.places.level.filter(|_| self.is_whole_page() && self.has_run() && !is_covered)
    }

    /// Opens a view, and makes room for it.
    pub fn show(&mut self, tab: Tab) {
        if !matches!(tab.place(), Place::Column(_)) {
            self.make_room_for_timeline();
        }
        self.places.show(tab);
    }

    /// Closes the column, together with the selection that would open it again.
    pub fn close_column(&mut self) {
        self.places.keep_open(false);
        self.session.act(Action::Select(None));
    }

    /// On a narrow page, closes the column, because only one sheet fits below the stage.
    pub fn make_room_for_timeline(&mut self) {
        if self.device.is_narrow() {
            self.close_column();
        }
    }

    pub const fn is_whole_page(&self) -> bool {
        self.embedded.is_none() && !self.places.presenting
    }

    /// Whether this is a figure with few controls. A task needs the others, too.
    pub fn has_few_controls(&self) -> bool {
        self.embedded.as_ref().is_some_and(|options| options.few) && !self.session.has_task()
    }

    /// Whether this is a figure that shows the chart of an experiment in place of the stage.
    pub fn is_chart_figure(&self) -> bool {
        self.embedded.is_some() && self.places.dialog == Some(Dialog::WhatIf)
    }

    /// If the reader goes back to the layout of the caption, the next captions decide again.
    pub fn choose_layout(&mut self, logs: bool) {
        let has_logs = self.activity().layout(&self.session) != Layout::Ring;
        self.places.logs = (logs != has_logs).then_some(logs);
    }
}
