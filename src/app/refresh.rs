//! Brings the page up to date, after each message and a few times in a second while time passes.
//!
//! First the features hear what has *happened* (`events.rs`). Then everything that is only *derived* is computed again, from the
//! run and from the open places.

use std::rc::Rc;

use recraft_session::Guide;

use super::App;
use super::panels::Panels;
use crate::features::stage::Preview;
use crate::features::stage::questions::is_fresh_slide;
use crate::features::you;
use crate::msg::Tab;
use crate::page::opening::FORWARD;

fn is_target_focused() -> bool {
    crate::browser::focused_id().is_some_and(|id| id.starts_with("move-"))
}

impl App {
    /// Returns whether the panels have changed.
    pub fn refresh(&mut self) -> bool {
        self.hear_end_of_link();
        self.hear_events();
        self.reopen_interrupted_item();
        let draft = self.start_logs.draft();
        self.stage.preview = draft.map(|draft| Preview {
            world: draft.world.clone(),
            crowning: self.start_logs.crowning(draft),
            is_outdated: draft.is_unreadable(),
        });
        self.note_answer_at_logs();
        self.report_memento();
        if !self.page.has_run() {
            return self.refresh_log();
        }
        self.page.session.put_diagram_in_timeline(self.page.is_whole_page());
        self.page.bring_back_lone_view();
        // On a slide, the future would answer the question.
        let allows_pins = self.page.embedded.is_none() && !is_fresh_slide(&self.page);
        self.page.session.pins_mut().allow(allows_pins);
        let has_changed =
            self.make_room_for_column() | self.compute_panels() | self.lanes.refresh(&mut self.page);
        // The lanes close a card whose item is gone.
        let has_changed = self.make_room_for_column() | has_changed;
        self.embedding.report(&mut self.page);
        self.narrate();
        let has_new_symbol = self.legend.add_symbols_of(&self.stage.scene, &self.page);
        has_changed || has_new_symbol
    }

    /// Returns whether the column has opened or closed.
    fn make_room_for_column(&mut self) -> bool {
        let had_column = self.page.places.has_column;
        let is_pressed = self.lanes.is_pressed() || self.stage.hand.is_pressed();
        self.page.places.has_column = self.wants_column() && (had_column || !is_pressed);
        self.page.places.has_column != had_column
    }

    /// Returns whether they have changed.
    fn compute_panels(&mut self) -> bool {
        let open: Vec<Tab> = Tab::ALL.iter().copied().filter(|&tab| self.shows_view(tab)).collect();
        let mut next = Panels::of(&mut self.page.session, &open);
        if self.page.shows_protocol() {
            Rc::make_mut(&mut next.outline).name_messages(self.page.session.world());
        }
        you::card::move_focus(self.panels.you.as_ref(), next.you.as_ref(), &mut self.page);
        if let (Some(before), Some(now)) = (&self.panels.lesson, &next.lesson) {
            self.card_changes.note(before, now, self.page.session.reader_state());
        }
        let presses = |panels: &Panels| panels.your_move.as_ref().map_or(0, |card| card.presses.len());
        let has_lost_target = presses(&next) < presses(&self.panels) && is_target_focused();
        if has_lost_target && presses(&next) == 0 {
            // The pressed target is gone, and the next thing to do is in the last row.
            let is_waiting = next.task.as_ref().is_some_and(|task| !task.is_solved);
            self.page.places.focus(if is_waiting { "move-run" } else { FORWARD });
        }
        let has_changed = self.panels != next;
        self.panels = next;
        has_changed
    }

    /// One voice at a time: a lesson and the first screen speak for themselves.
    fn narrate(&mut self) {
        let lines = &self.panels.feed.lines;
        if matches!(self.guide(), Guide::Script | Guide::Node)
            || self.page.is_first_screen()
            || self.page.is_rulebook()
        {
            self.page.narrator.skip(lines);
        } else if !self.page.playback().is_moving() && std::mem::take(&mut self.page.has_travelled) {
            self.page.narrator.arrive(lines);
        } else {
            self.page.narrator.announce_soon(lines, &self.page.on);
        }
    }
}
