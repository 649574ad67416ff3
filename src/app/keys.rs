//! What each key does. The keys that act on the selected item are in the table of acts ([`acts`]). The others are also in
//! the list of `crate::features::help`.

use recraft_history::Stop;
use recraft_history::lesson::Layout;
use recraft_protocol::types::NodeId;

use crate::app::App;
use crate::app::clicker::{Stepped, Steps};
use crate::browser::{KeyPress, focus};
use crate::features::log_reader;
use crate::features::outline::view::first_stop;
use crate::features::presenter::bar::{WRITE, handle_remote_key};
use crate::features::stage::questions::is_fresh_slide;
use crate::features::you;
use crate::msg::{Dialog, StageMsg, StartLogsMsg};
use crate::page::device::Device;
use crate::session::{Action, MoveStep, Selection, Travel, acts};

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
        let key = press.key.to_ascii_lowercase();
        if self.page.is_first_screen() && self.page.places.dialog.is_none() {
            match key.as_str() {
                " " => return self.page.act(Action::TogglePlay),
                "escape" | "?" | "search" | "o" => {}
                // Who knows a shortcut wants the simulator. Keys such as the arrows can be an attempt to scroll.
                shortcut if shortcut.chars().count() == 1 => self.leave_first_screen(),
                _ => return,
            }
        }
        if self.press_in_lecture(&key) || self.press_on_impossible_logs(&key) {
            return;
        }
        match (self.page.places.dialog, key.as_str()) {
            (None | Some(Dialog::WhatIf), "m") if self.page.embedded.is_none() => {
                return self.add_to_lecture();
            }
            (Some(Dialog::Code), "q") => return self.page.places.open(None),
            (Some(_), "escape" | "?" | "search") => {}
            (None, "escape") if self.start_logs.draft().is_some() => {
                return self.start_logs.update(StartLogsMsg::Close, &mut self.page);
            }
            (None, "g") => return self.stage.toggle_answer(&StageMsg::Winners, &mut self.page),
            (None, "u") => return self.stage.toggle_answer(&StageMsg::Safe, &mut self.page),
            (None, "?" | "search" | "p") if self.start_logs.question().is_some() => {}
            (None, _) if self.start_logs.draft().is_none() => {}
            _ => return,
        }
        if self.page.places.dialog.is_none() && self.press_in_lesson(&key) {
            return;
        }
        if !self.page.has_run() && !is_for_logs(&key) {
            return;
        }
        if self.page.places.presenting && (self.press_on_slide(&key) || handle_remote_key(&key)) {
            return;
        }
        let speed = self.page.playback().speed;
        match key.as_str() {
            " " => self.page.act(Action::TogglePlay),
            "arrowleft" | "," => self.page.act(Action::Travel(Travel::Back(Stop::Anything))),
            "home" => self.page.act(Action::Travel(Travel::Start)),
            "end" => self.page.act(Action::Travel(Travel::Head)),
            "undo" => self.page.act(Action::Travel(Travel::Undo)),
            "redo" => self.page.act(Action::Travel(Travel::Redo)),
            "arrowright" | "." => self.page.act(Action::NextEvent),
            "n" => self.page.act(Action::NEXT_STEP),
            "b" => self.page.act(Action::PREVIOUS_STEP),
            "[" => self.page.act(Action::Walk { onward: false }),
            "]" => self.page.act(Action::Walk { onward: true }),
            "+" | "=" => self.page.act(Action::SetSpeed(speed.faster())),
            "-" | "−" => self.page.act(Action::SetSpeed(speed.slower())),
            "escape" => self.escape(),
            "search" if self.page.embedded.is_none() => {
                let closes = self.page.places.dialog == Some(Dialog::Search);
                self.page.places.open((!closes).then_some(Dialog::Search));
            }
            "v" if self.page.embedded.is_none() => self.page.places.show_panels(!self.page.places.panels),
            "?" => {
                let closes = self.page.places.dialog.is_some();
                self.page.places.open((!closes).then_some(Dialog::Help));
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
            "k" if self.page.embedded.is_none() => self.legend.toggle(&mut self.page),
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

    /// A clicker shows the answers about a slide in turn. Returns whether there was one to show or to hide.
    fn press_on_slide(&mut self, key: &str) -> bool {
        if !is_fresh_slide(&self.page) {
            return false;
        }
        match key {
            "pagedown" => self.show_next_answer(Steps::ALL) != Stepped::Out,
            "pageup" => self.step_back(Steps::ALL),
            _ => false,
        }
    }

    /// Returns whether the key does anything.
    fn press_on_impossible_logs(&mut self, key: &str) -> bool {
        if self.start_logs.question().is_none() || self.page.places.dialog.is_some() {
            return false;
        }
        let msg = match key {
            "pagedown" | "g" | "u" => StartLogsMsg::Answer(true),
            "pageup" => StartLogsMsg::Answer(false),
            "s" => StartLogsMsg::Open,
            _ => return false,
        };
        self.start_logs.update(msg, &mut self.page);
        true
    }

    fn escape(&mut self) {
        if self.page.places.dialog.is_some() {
            self.page.places.open(None);
        } else if self.page.notice.is_some() {
            self.dismiss();
        } else if self.stage.give_up(&mut self.page) {
            // `give_up` has already put the dragged item back.
        } else if self.stage.hand.cutting {
            self.stage.hand.cutting = false;
        } else if self.page.session.draft_by_hand().is_some() {
            self.page.act(Action::Edit(None));
        } else if self.page.places.presenting {
            self.present(false);
        } else if self.page.session.editor().is_some() {
            self.page.act(Action::Edit(None));
        } else {
            self.page.places.more = false;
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
            Some(Ok(action)) => self.page.act(action),
            Some(Err(why_not)) => self.page.complain(why_not),
            None => {}
        }
    }

    fn go_to_key_field(&mut self) {
        if !focus(WRITE) && !focus("key") {
            self.page.act(Action::Select(None));
            self.page.places.more = true;
            self.page.places.focus("key");
        }
    }

    /// Space lets time run until it rests, and a clicker presses the main button.
    fn press_in_task(&mut self, key: &str) -> bool {
        if !self.page.session.has_task() {
            return false;
        }
        match (key, self.way_on_from_task()) {
            (" ", _) if self.page.is_calm_story() && self.page.session.takes_presses() => {
                self.page.act(Action::Move(MoveStep::Run));
            }
            ("pagedown", Some(onward)) => self.page.on.emit(onward),
            _ => return false,
        }
        true
    }

    /// Handles a key during a lesson. Returns whether the key does anything.
    fn press_in_lesson(&mut self, key: &str) -> bool {
        if self.page.session.you_card().is_some_and(|card| you::card::press(key, &card, &mut self.page)) {
            return true;
        }
        if matches!(key, "enter" | "pagedown" | "r" | "n")
            && self.practice.refuse_next_without_choice(&mut self.page)
        {
            return true;
        }
        self.press_in_task(key) || self.press_on_card(key)
    }
}
