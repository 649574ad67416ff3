//! The tour for new visitors: when it is shown, and its present hint.

pub mod steps;

use crate::browser;
use crate::features::offers::model::Offers;
use crate::msg::TourMsg;
use crate::page::Page;
use crate::session::Action;

use steps::{Hint, Step};

/// The storage key for whether the tour has been shown.
const KEY: &str = "recraft-tour";

pub fn was_shown() -> bool {
    browser::recall(KEY).is_some()
}

#[derive(Default)]
pub struct Tour {
    step: Option<Step>,
    hint: Option<Hint>,
}

impl Tour {
    pub fn update(&mut self, msg: TourMsg, page: &mut Page) {
        match msg {
            TourMsg::Start => {
                page.places.open(None);
                // The buttons of the tour's first steps are visible only without the panels.
                page.places.show_panels(false);
                page.act(Action::Select(None));
                self.begin();
            }
            TourMsg::End => self.step = None,
        }
    }

    /// Starts the tour, and stores that it has been shown.
    pub fn begin(&mut self) {
        browser::remember(KEY, Some("shown"));
        self.step = Some(Step::Play);
    }

    pub const fn is_open(&self) -> bool {
        self.step.is_some()
    }

    /// Moves to the next step that is not done yet. Ends the tour if the reader opens a lesson, an editor or
    /// all panels.
    pub fn advance(&mut self, page: &mut Page, offers: Option<&Offers>) {
        let elsewhere = page.session.has_lesson()
            || page.session.has_task()
            || page.session.editor().is_some()
            || page.places.presenting
            || page.places.panels;
        let goes_on = self.step.as_mut().is_some_and(|step| !elsewhere && step.advance(&page.session));
        if !goes_on {
            self.step = None;
        }
        // First the visitor watches the client that comes by itself.
        let world = page.session.world();
        let watches = page.session.origin.awaits_client || world.clients().any(|it| it.outstanding.is_some());
        let hint =
            self.step.filter(|step| !(watches && *step == Step::Crash)).and_then(|step| step.hint(offers));
        if hint != self.hint
            && let Some(hint) = &hint
        {
            page.narrator.suggest(hint.text.clone());
        }
        self.hint = hint;
    }

    /// What the tour suggests now.
    pub const fn hint(&self) -> Option<&Hint> {
        self.hint.as_ref()
    }
}
