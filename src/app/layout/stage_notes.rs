//! The notice on top of the stage, with the button that leads on from it.

use recraft_history::undo::Direction;
use recraft_i18n::t;
use recraft_session::input::Intent;
use recraft_session::{Travel, question_counts};
use yew::prelude::*;

use crate::app::App;
use crate::features::this_run::earlier;
use crate::msg::Msg;
use crate::page::{lesson_closed, run_is_back};
use crate::ui::element::button;
use crate::ui::notice::{REVERSAL, notice, way_home};
use crate::ui::press::{intend, press};

impl App {
    pub(super) fn stage_notes(&self) -> Option<Html> {
        let on = &self.page.on;
        self.page.notice.as_ref().map(|text| notice(text, self.button_of_notice(text), on))
    }

    fn button_of_notice(&self, text: &str) -> Option<Html> {
        let on = &self.page.on;
        if text == lesson_closed() {
            return Some(way_home(on));
        }
        if text == run_is_back() {
            let start = Msg::Start { preset: self.page.session.preset(), seed: None };
            return Some(
                button("button")
                    .id("start-anew")
                    .on_click(press(on, start))
                    .child(t!(in "notice": "New run"))
                    .into(),
            );
        }
        if let Some(button) = earlier::button_of_notice(text, &self.page) {
            return Some(button.into());
        }
        if let Some((edition, msg)) = self.page.offer_of_edition(text) {
            let add = button("button").id("use-edition").on_click(press(on, msg));
            return Some(add.child(t!("Use edition {edition}", edition)).into());
        }
        if self.page.session.report() == Some(text)
            && let Some(direction) = self.page.session.reversal()
        {
            let (word, travel) = match direction {
                Direction::Undo => (t!("Undo"), Travel::Undo),
                Direction::Redo => (t!("Redo"), Travel::Redo),
            };
            return Some(
                button("button").id(REVERSAL).on_click(intend(on, Intent::Seek(travel))).child(word).into(),
            );
        }
        // It is far from the main button, so that one press too many cannot reach it.
        if text == question_counts() && self.page.session.needs_choice() {
            let skip = button("button").id("skip-question").on_click(intend(on, Intent::Skip));
            return Some(skip.child(t!("Skip anyway")).into());
        }
        None
    }
}
