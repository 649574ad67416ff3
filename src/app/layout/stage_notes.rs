//! The notes on top of the stage. They share one place, so only the most urgent one appears.

use recraft_words::t;
use yew::prelude::*;

use crate::app::App;
use crate::features::timeline::branches::later_note;
use crate::input::Intent;
use crate::page::lesson_closed;
use crate::session::question_counts;
use crate::ui::element::{Element, button, fragment};
use crate::ui::notice::{notice, way_home};
use crate::ui::press::intend;

impl App {
    pub(super) fn stage_notes(&self) -> Element {
        let on = &self.page.on;
        let alert = self.page.notice.as_ref().map(|text| notice(text, self.button_of_notice(text), on));
        let later = if alert.is_none() { self.panels.timeline.later.as_ref() } else { None };
        fragment().child(alert).child(later.map(|later| later_note(later, on)))
    }

    fn button_of_notice(&self, text: &str) -> Option<Html> {
        let on = &self.page.on;
        if text == lesson_closed() {
            return Some(way_home(on));
        }
        // It is far from the main button, so that one press too many cannot reach it.
        if text == question_counts() && self.page.session.needs_choice() {
            let skip = button("button").id("skip-question").on_click(intend(on, Intent::Skip));
            return Some(skip.child(t!("Skip anyway")).into());
        }
        None
    }
}
