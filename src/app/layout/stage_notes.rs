//! The notes on top of the stage. They share one place, so only the most urgent one appears.

use recraft_words::t;
use yew::prelude::*;

use crate::app::App;
use crate::features::stage::questions::is_fresh_slide;
use crate::features::timeline::branches::later_note;
use crate::input::Intent;
use crate::page::lesson_closed;
use crate::session::{ReaderState, question_counts};
use crate::ui::element::{Element, button, fragment, p};
use crate::ui::notice::{notice, way_home};
use crate::ui::press::intend;

impl App {
    pub(super) fn stage_notes(&self) -> Element {
        let on = &self.page.on;
        let alert = self.page.notice.as_ref().map(|text| notice(text, self.button_of_notice(text), on));
        let later = if alert.is_none() { self.panels.timeline.later.as_ref() } else { None };
        let says_pause = alert.is_none() && later.is_none() && self.waits_for_play();
        // Screen readers need the region before its text is there.
        let pause = p("waits-for-play")
            .id("waits-for-play")
            .role("status")
            .child(says_pause.then(|| t!("Paused. Press Play to see what happens.")));
        fragment().child(alert).child(later.map(|later| later_note(later, on))).child(pause)
    }

    fn waits_for_play(&self) -> bool {
        let session = &self.page.session;
        let has_play = matches!(self.panels.state, ReaderState::Free | ReaderState::OffScript)
            && self.page.embedded.is_none();
        // A plan and a hold have their own notes, and a crash on a slide is a part of its question.
        let has_other_note =
            session.draft().is_some() || session.hold().is_some() || is_fresh_slide(&self.page);
        has_play && !has_other_note && session.waits_for_play()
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
