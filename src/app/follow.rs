//! After each change, the features that depend on it follow: a dialog has opened, another item is selected, a
//! link has arrived.

use crate::browser;
use crate::features::sharing::Outcome;
use crate::features::stage::Preview;
use crate::msg::{Dialog, Tab};
use crate::page::device::Width;
use crate::session::{Editor, Selection};

use super::App;
use super::dock::tab_on;
use super::panels::Panels;

/// The width of the panel beside the stage, with its distance to the edge.
const PANEL_PX: f32 = 376.0;

/// What the features have followed already.
#[derive(Default)]
pub struct Followed {
    dialog: Option<Dialog>,
    /// What the inspector showed when the page was last rendered.
    inspected: (Option<Selection>, Option<Editor>),
    has_result: bool,
}

impl App {
    /// Updates everything that depends on the run and on the open places. Returns whether the panels have
    /// changed.
    pub fn refresh(&mut self) -> bool {
        self.follow_link();
        self.hear_events();
        self.what_if.follow(&mut self.page);
        self.you.follow(&mut self.page);
        self.follow_dialog();
        let draft = self.start_logs.draft();
        self.stage.preview =
            draft.map(|draft| Preview { world: draft.world.clone(), crowning: draft.crowning() });
        if self.page.log().is_some() {
            return self.refresh_log();
        }
        self.stage.follow_line(&mut self.page);
        let moved = self.uncover_selected();
        self.timeline.place_thumb(&self.page);
        let tab = self.open_tab();
        let next = Panels::of(&mut self.page.session, &self.page.activities, tab);
        let changed = self.panels != next;
        self.panels = next;
        self.embedding.report(&mut self.page);
        self.stage.follow_story(self.panels.lesson.as_ref(), &self.page);
        self.tour.follow(&mut self.page, self.panels.offers.as_ref());
        self.narrate();
        self.legend.follow(&self.stage.scene) | changed | moved
    }

    /// One voice at a time: a lesson speaks for itself.
    fn narrate(&mut self) {
        let lines = &self.panels.feed.lines;
        if self.panels.lesson.as_ref().is_some_and(|card| !card.left) || self.panels.you.is_some() {
            self.page.narrator.skip(lines);
        } else if !self.page.playback().is_moving() && std::mem::take(&mut self.page.has_travelled) {
            self.page.narrator.arrive(lines);
        } else {
            self.page.narrator.follow(lines, &self.page.on);
        }
    }

    /// The visible tab. Only the content of this tab is created.
    pub fn open_tab(&self) -> Tab {
        let (width, places) = (self.page.device.width(), &self.page.places);
        if !self.shows_views(width) || (places.collapsed && width != Width::Narrow) {
            return Tab::Inspector;
        }
        tab_on(places.tab, width)
    }

    /// Prepares a dialog that has opened.
    fn follow_dialog(&mut self) {
        let dialog = self.page.places.dialog;
        if std::mem::replace(&mut self.followed.dialog, dialog) == dialog {
            return;
        }
        self.sharing.stop_recording(&mut self.page);
        match dialog {
            Some(Dialog::Share | Dialog::Code | Dialog::Worksheet) => self.sharing.begin(&mut self.page),
            Some(Dialog::Course | Dialog::Search) => self.lessons.fetch(&self.page),
            Some(Dialog::HandIn) => self.hand_in.open(&self.page, self.lessons.practice.work()),
            Some(Dialog::Marks) => {
                self.lessons.fetch(&self.page);
                self.marks.open(&self.page, &self.lessons);
            }
            Some(Dialog::Teachers) => {
                self.lessons.fetch(&self.page);
                self.teachers.open(&self.page);
            }
            Some(Dialog::Writing) => {
                self.lessons.fetch(&self.page);
                self.editor.open(&self.page);
            }
            _ => {}
        }
    }

    /// Tells the user or the embedding page what has become of a link.
    pub fn follow_link(&mut self) {
        let of_log = self.reader.outcome.take().map(|read| match read {
            Ok(()) => Outcome::Arrived,
            Err(why) => Outcome::Unreadable(why),
        });
        let Some(outcome) = of_log.or_else(|| self.sharing.outcome.take()) else { return };
        self.page.awaits_run = false;
        match (outcome, self.embedding.link.take()) {
            (outcome, Some(waits)) => self.answer_link(&waits, outcome),
            // The dialog says why.
            (Outcome::Unreadable(_), None) if self.page.embedded.is_none() => {
                self.page.places.open(Some(Dialog::Trace));
            }
            (Outcome::Refused(why) | Outcome::Unreadable(why), None) => self.page.refuse(why),
            (Outcome::Arrived | Outcome::GivenUp, None) => {}
        }
    }

    /// Moves the panel to the other side if it covers the selected item. Returns whether it has moved.
    fn uncover_selected(&mut self) -> bool {
        let scene = &self.stage.scene;
        let selected = self.page.session.selection();
        let Some(bounds) = selected.and_then(|selected| scene.bounds_of(selected)) else { return false };
        let is_covered = |left: bool| {
            if left { bounds.x < PANEL_PX } else { bounds.right() > scene.width - PANEL_PX }
        };
        let left = self.page.places.left;
        let moves = is_covered(left) && !is_covered(!left);
        self.page.places.left ^= moves;
        moves
    }

    /// Scrolls to the result of a task when it appears. The keyboard focus may have moved it out of view.
    pub fn scroll_to_result(&mut self) {
        let has_result = self.panels.task.as_ref().is_some_and(|task| task.is_solved || task.has_failed());
        let had_result = std::mem::replace(&mut self.followed.has_result, has_result);
        // An embedded lab must not scroll the page around it.
        if has_result && !had_result && self.page.embedded.is_none() {
            browser::show("task-news");
        }
    }

    /// When the inspector shows another item, it scrolls back to its beginning. During a lesson, the lesson
    /// is above it. Then it scrolls only until the buttons of the item are visible.
    pub fn scroll_to_selected(&mut self) {
        let inspected = (self.page.session.selection(), self.page.session.editor());
        if std::mem::replace(&mut self.followed.inspected, inspected) == inspected {
            return;
        }
        let width = self.page.device.width();
        if width != Width::Narrow && self.panels.lesson.is_some() {
            browser::show("actions");
        } else if width != Width::Narrow {
            browser::scroll_to_start("side");
        } else if tab_on(self.page.places.tab, width) == Tab::Inspector {
            browser::scroll_to_start("panel");
        }
    }
}
