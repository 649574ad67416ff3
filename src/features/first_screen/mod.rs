//! The first screen: a cluster that runs by itself, and one button that leads into the course. The cluster is a toy, like a
//! challenge without a goal in a lesson.

pub mod model;
pub mod view;

use recraft_explain::pace::is_quiet;
use recraft_session::{Action, MoveStep, Session};

use crate::browser;
use crate::page::Page;
use crate::page::places::DialogEvent;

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
            if let Some(watched_ms) = browser::take_time_of_film() {
                catch_up(&mut page.session, watched_ms);
            }
        }
    }

    /// Whether the reader has stopped time. The toy also stops by itself, when it rests or is covered.
    pub fn is_paused_by_reader(&self, session: &Session) -> bool {
        !self.waits_for_dialog && session.move_card().is_some_and(|toy| !toy.runs && !toy.rests)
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

/// Plays what the visitor has already seen in the film, so that the election does not begin again.
fn catch_up(session: &mut Session, mut real_ms: f64) {
    const FRAME_MS: f64 = 20.0;
    // The film begins with the first vote.
    while is_quiet(session.world()) && session.playback().is_moving() {
        session.advance(FRAME_MS);
    }
    while real_ms >= FRAME_MS && session.playback().is_moving() {
        session.advance(FRAME_MS);
        real_ms -= FRAME_MS;
    }
}
