//! The first screen: a cluster that runs by itself, and one button that leads into the course. The cluster is a toy, like a
//! challenge without a goal in a lesson.

pub mod model;
pub mod view;

use crate::page::Page;
use crate::page::places::DialogEvent;
use crate::session::{Action, MoveStep};

#[derive(Default)]
pub struct FirstScreen {
    /// Whether the run is paused only because a dialog covers it.
    waits_for_dialog: bool,
}

impl FirstScreen {
    pub fn hear_opened(&mut self, page: &mut Page) {
        *self = Self::default();
        if page.is_first_screen() {
            run(page);
        }
    }

    pub fn hear_dialog(&mut self, event: DialogEvent, page: &mut Page) {
        if !page.is_first_screen() {
            return;
        }
        if event != DialogEvent::Closed {
            self.waits_for_dialog |= page.session.playback().is_moving();
            page.session.pause();
        } else if std::mem::take(&mut self.waits_for_dialog) {
            run(page);
        }
    }
}

/// A notice of the page stays, so this does not use [`Page::act`].
fn run(page: &mut Page) {
    page.session.act(Action::Move(MoveStep::Run));
    if page.device.is_still() {
        page.session.avoid_motion_in_move();
    }
}
