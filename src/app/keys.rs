//! The shortcuts of the page. The keys that lead through a run or a lesson go to [`recraft_session::input`], and those that act on the
//! selected item are in the table of acts ([`acts`]). `crate::features::help` lists all keys.

use recraft_lesson::Layout;
use recraft_protocol::types::NodeId;
use recraft_session::input::{Cover, KeyMeaning, Source, meaning_of_key};
use recraft_session::{Action, Selection, acts};

use crate::app::App;
use crate::browser::{KeyPress, focus};
use crate::features::log_reader;
use crate::features::outline::view::first_stop;
use crate::features::presenter::bar::WRITE;
use crate::msg::{Column, ColumnTab, Dialog, RulebookMsg, Section, StageMsg, StartLogsMsg};
use crate::page::device::Device;

/// Whether the page uses a key, so that the browser must not handle it.
pub fn is_ours(press: &KeyPress) -> bool {
    if press.key != " " && press.key.chars().count() == 1 && !Device::uses_characters() {
        return false;
    }
    match press.key.as_str() {
        " " | "ArrowRight" | "ArrowLeft" | "Home" | "End" | "Enter" => !press.on_control,
        "Undo" | "Redo" | "Search" | "Escape" | "," | "." | "[" | "]" | "?" | "PageUp" | "PageDown" | "+"
        | "=" | "-" | "−" => true,
        key => {
            let mut letters = key.chars().map(|letter| letter.to_ascii_lowercase());
            let (Some(letter), None) = (letters.next(), letters.next()) else { return false };
            "0123456789abcefgklmnopqrsuvwx".contains(letter) || acts::keys().any(|(own, _)| own == letter)
        }
    }
}

/// Whether a key also works while a log is on the stage.
fn is_for_logs(key: &str) -> bool {
    let keys = "o| |arrowleft|,|home|end|arrowright|.|n|b|+|=|-|−|escape|search|?|f|l";
    keys.split('|').any(|own| own == key)
}

impl App {
    pub fn press(&mut self, press: &KeyPress) {
        if self.page.is_chart_figure() {
            return;
        }
        let mut key = press.key.to_ascii_lowercase();
        // Beside the rulebook, nothing says that the run stands between two captions.
        if self.page.is_rulebook() && self.page.session.has_lesson() {
            match key.as_str() {
                "arrowright" | "." => key = "n".into(),
                "arrowleft" | "," => key = "b".into(),
                "home" | "end" | "undo" | "redo" => return,
                _ => {}
            }
        }
        if self.page.is_first_screen() && self.page.places.dialog.is_none() {
            match key.as_str() {
                " " | "escape" | "?" | "search" | "o" => {}
                // Who knows a shortcut wants the simulator. Keys such as the arrows can be an attempt to scroll.
                shortcut if shortcut.chars().count() == 1 => self.leave_first_screen(),
                _ => return,
            }
        }
        let context = self.input_context();
        match meaning_of_key(&key, &context) {
            KeyMeaning::Input(intent, source) if self.page.has_run() || is_for_logs(&key) => {
                self.input(intent, source);
            }
            KeyMeaning::Input(..) | KeyMeaning::Nothing => {}
            KeyMeaning::Shortcut => match context.cover {
                None if self.page.is_rulebook() => self.shortcut_in_rulebook(&key),
                Some(cover) => self.shortcut_at_cover(&key, cover),
                None => self.shortcut(&key),
            },
        }
    }

    /// Handles the few shortcuts that work while something is in front of the run.
    fn shortcut_at_cover(&mut self, key: &str, cover: Cover) {
        let page = &mut self.page;
        let is_item =
            matches!(cover, Cover::Sheet | Cover::Loading | Cover::ImpossibleLogs { is_item: true, .. });
        let has_logs = matches!(cover, Cover::ImpossibleLogs { .. });
        match (page.places.dialog, key) {
            (Some(Dialog::Lecture), "undo") => self.lectures.undo(page),
            (Some(Dialog::Code), "q") => page.places.close_dialog(),
            (Some(Dialog::WhatIf), "m") | (Some(_), "escape" | "?" | "search") => self.shortcut(key),
            (None, "escape" | "p") if is_item => self.present(false),
            (None, "escape") => self.start_logs.update(StartLogsMsg::Close, page),
            (None, "g" | "u") if has_logs => self.start_logs.update(StartLogsMsg::Answer(true), page),
            (None, "s") if has_logs => self.start_logs.update(StartLogsMsg::Open, page),
            (None, "?" | "search" | "p") if is_item || has_logs => self.shortcut(key),
            (None, "m" | "g" | "u") if !is_item => self.shortcut(key),
            _ => {}
        }
    }

    /// The page of the rulebook has no tools, and its runs do not change.
    fn shortcut_in_rulebook(&mut self, key: &str) {
        match key {
            "escape" if self.page.notice.is_some() => self.dismiss(),
            "escape" if self.rulebook.in_editor().is_some() => {
                self.rulebook.update(RulebookMsg::CloseEditor, &mut self.page);
            }
            "escape" => self.rulebook.update(RulebookMsg::ToList, &mut self.page),
            "search" | "?" | "o" => self.shortcut(key),
            _ => {}
        }
    }

    fn shortcut(&mut self, key: &str) {
        let speed = self.page.playback().speed;
        match key {
            "m" if self.page.embedded.is_none() => self.add_to_lecture(),
            "g" => self.stage.toggle_answer(&StageMsg::Winners, &mut self.page),
            "u" => self.stage.toggle_answer(&StageMsg::Safe, &mut self.page),
            _ if !self.page.has_run() && !is_for_logs(key) => {}
            "[" => self.page.act(Action::Walk { onward: false }),
            "]" => self.page.act(Action::Walk { onward: true }),
            "+" | "=" => self.page.act(Action::SetSpeed(speed.faster())),
            "-" | "−" => self.page.act(Action::SetSpeed(speed.slower())),
            "escape" => self.escape(),
            "search" if self.page.embedded.is_none() => {
                if self.page.places.dialog == Some(Dialog::Search) {
                    self.page.places.close_dialog();
                } else {
                    self.page.places.open(Some(Dialog::Search));
                }
            }
            "v" if self.page.embedded.is_none() => self.show_details(!self.page.places.is_kept_open),
            "?" => {
                if self.page.places.dialog.is_some_and(|open| !open.is_page()) {
                    self.page.places.close_dialog();
                } else {
                    self.page.places.open(Some(Dialog::Help));
                }
            }
            "o" => {
                let stop = first_stop(&self.panels.outline, self.page.watched().selection);
                if !stop.is_some_and(|stop| focus(&stop)) {
                    focus(log_reader::TIMELINE);
                }
            }
            "p" => self.present(!self.page.places.presenting),
            "l" => self.page.choose_layout(self.page.layout() == Layout::Ring),
            "q" if self.page.embedded.is_none() => self.page.places.open(Some(Dialog::Code)),
            "s" if self.page.embedded.is_none() => self.start_logs.update(StartLogsMsg::Open, &mut self.page),
            "w" => self.go_to_key_field(),
            "k" if self.page.embedded.is_none() => self.toggle_legend(),
            "f" => {
                self.stage.look_at(StageMsg::Fit, &self.page);
            }
            "e" => _ = self.stage.look_at(StageMsg::Terms, &self.page),
            "x" => {
                self.stage.look_at(StageMsg::Scissors, &self.page);
            }
            other => match other.parse() {
                Ok(number) => self.select_node(NodeId(number)),
                Err(_) => self.do_to_selected(other),
            },
        }
    }

    fn escape(&mut self) {
        // Closing the notice would keep a drag, or stop a replay.
        let spares_notice = self.lanes.is_pressed() || self.page.session.progress().is_some();
        if self.page.places.dialog.is_some() {
            self.page.places.close_dialog();
        } else if spares_notice && self.lanes.escape(&mut self.page) {
            // The drag is cancelled, or the card is closed.
        } else if self.page.notice.is_some() {
            self.dismiss();
        } else if self.stage.give_up(&mut self.page) || self.lanes.escape(&mut self.page) {
            // The dragged item is already back in its place, or its card is closed.
        } else if self.stage.hand.cutting {
            self.stage.hand.cutting = false;
        } else if self.page.session.draft_by_hand().is_some() {
            self.page.act(Action::Edit(None));
        } else if self.page.places.presenting {
            self.present(false);
        } else if self.page.session.editor().is_some() {
            self.page.act(Action::Edit(None));
        } else if self.page.shows_section(Section::Legend) && !self.page.column_has_tabs() {
            self.toggle_legend();
        } else {
            if self.page.shows_section(Section::Legend) {
                self.toggle_legend();
            }
            // Beside a caption, the view stays when only the card above it is closed.
            let closes_only_card = self.page.column_has_card() && self.guide().has_card();
            if !self.page.places.is_kept_open && !closes_only_card {
                self.page.places.column = None;
            }
            self.page.act(Action::Select(None));
        }
    }

    fn select_node(&mut self, node: NodeId) {
        if self.page.session.world().server(node).is_some() {
            self.page.act(Action::Select(Some(Selection::Node(node))));
        }
    }

    fn do_to_selected(&mut self, key: &str) {
        match key.chars().next().and_then(|key| self.page.session.act_of_key(key)) {
            Some(Ok(action)) => self.input(action.into(), Source::Key),
            Some(Err(why_not)) => self.page.complain(why_not),
            None => {}
        }
    }

    fn go_to_key_field(&mut self) {
        if !focus(WRITE) && !focus("key") && self.page.is_whole_page() {
            self.show_at(Column::Tab(ColumnTab::State), "key".into());
        }
    }
}
