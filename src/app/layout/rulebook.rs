//! The layout of the page of the rulebook.

use std::rc::Rc;

use recraft_explain::outline::Outline;
use recraft_i18n::t;
use recraft_session::RulebookPage;
use yew::prelude::*;

use crate::app::tabs::HeaderTab;
use crate::app::{App, header};
use crate::features::outline::view as outline;
use crate::features::rulebook::page::rulebook;
use crate::features::rulebook::run::{Parts, run};
use crate::features::stage::view::still_stage;
use crate::ui::element::fragment;
use crate::ui::memo::memo;

impl App {
    pub(super) fn rulebook_page(&self, shown: RulebookPage) -> Html {
        let page = &self.page;
        let header = header::Props {
            has_run_buttons: false,
            is_kept_open: None,
            is_harm_told: true,
            tabs: HeaderTab::ALL,
            current: Some(HeaderTab::Rules),
            has_share_icon: false,
            collects: false,
            ..self.header_props()
        };
        let parts = Parts {
            stage: still_stage(&self.stage, page, self.text_view()),
            editor: self.rulebook.in_editor().map(|_| self.rule_editor()),
            card: self.panels.lesson.as_ref(),
            now: &self.panels.now.what,
        };
        let main = rulebook(&self.rulebook, shown, &self.live_lines(), run(shown, parts, page), page);
        let root = self
            .root()
            .class("headlined")
            .attr("inert", page.places.dialog.is_some())
            .child(memo(header::header, header))
            .child(main.child(self.stage_notes()));
        fragment().child(root).child(self.dialog()).into()
    }

    /// The stage in words. Nothing in it can be selected, because the page has no inspector.
    fn text_view(&self) -> Html {
        outline::outline(&outline::Props {
            outline: Rc::new(Outline { has_inspector: false, ..(*self.panels.outline).clone() }),
            on: Callback::noop(),
            advice: Some(t!("Use the arrow keys to read the state of each node.")),
            ..self.outline_props()
        })
    }
}
