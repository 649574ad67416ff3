//! What the side column and the timeline show. On a narrow page, both are sheets, and only one of them fits.

use recraft_scene::lanes::Detail;
use recraft_session::{Action, Selection};

use super::Page;
use crate::msg::{Column, ColumnTab, Level, Place, Section, Tab};

impl Page {
    /// Whether the side column is on the page. On a narrow page, it is a sheet below the stage.
    pub fn shows_column(&self) -> bool {
        self.places.has_column
            && self.is_whole_page()
            && self.has_run()
            && !self.is_first_screen()
            && !self.is_rulebook()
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

    /// Whether the side column shows the editor of a function. In a task that asks for one, the tab Rules always does.
    pub fn shows_editor(&self) -> bool {
        let is_asked = self.session.asked_rule().is_some() && self.places.column_tab() == ColumnTab::Rules;
        self.shows_column() && (is_asked || self.places.column == Some(Column::Section(Section::Code)))
    }

    /// Whether the lines of the rulebook are on the page.
    pub fn shows_lines(&self) -> bool {
        if self.is_rulebook() {
            return true;
        }
        let is_open = match self.places.column {
            Some(Column::Tab(ColumnTab::Rules)) => true,
            Some(Column::Section(Section::Checks | Section::Search)) => self.column_has_tabs(),
            _ => false,
        };
        is_open && self.shows_column() && self.session.why_lines_are_hidden().is_none()
    }

    /// Turns the column to the card of a new selection. The list of events stays, because the user goes through it one
    /// event after the other.
    pub fn turn_to_selection(&mut self) {
        let lists_events = self.places.column_tab() == ColumnTab::Events;
        match self.session.selection() {
            None => {}
            Some(Selection::Event(_)) if lists_events => {}
            Some(_) => {
                if self.places.column_tab() != ColumnTab::State {
                    self.set_lone_view_aside();
                }
                self.places.turn_to_state();
            }
        }
    }

    /// Remembers the view beside a caption before something else takes its place. No tab would lead back to it.
    pub fn set_lone_view_aside(&mut self) {
        if !self.places.is_kept_open && self.session.guide().has_card() {
            self.places.set_aside = self.places.column;
        }
    }

    /// Brings that view back as soon as its place is free.
    pub fn bring_back_lone_view(&mut self) {
        if self.places.column.is_none() && self.session.selection().is_none() {
            self.places.column = self.places.set_aside.take();
        }
    }

    /// What the timeline shows instead of the lanes. On a narrow page, the column takes its place.
    pub fn level(&self) -> Option<Level> {
        let is_covered = self.device.is_narrow() && self.shows_column();
        if self.is_whole_page() && self.has_run() && !is_covered { self.places.level } else { None }
    }

    /// How far the lanes are unfolded. Above the diagram, only the steps are left.
    pub fn lanes_detail(&self) -> Detail {
        let is_covered = self.device.is_narrow() && self.shows_column();
        if !self.has_run() || is_covered || self.level().is_some() || self.session.sees_only_own_node() {
            return Detail::Steps;
        }
        match self.places.lanes {
            Some(Detail::Clusters) => Detail::Clusters,
            Some(Detail::Nodes) if self.session.has_pins() => Detail::Nodes,
            _ if self.session.lanes().compared_branch().is_some() => Detail::Nodes,
            _ => Detail::Steps,
        }
    }

    pub fn shows_open_timeline(&self) -> bool {
        self.is_whole_page() && (self.level().is_some() || self.lanes_detail() != Detail::Steps)
    }

    /// Opens a view, and makes room for it.
    pub fn show_view(&mut self, tab: Tab) {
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
}
