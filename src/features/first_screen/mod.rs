//! The first screen: a cluster that runs by itself, and one button that leads into the course.

pub mod model;
pub mod view;

use crate::msg::FirstScreenMsg;
use crate::page::Page;
use crate::page::places::DialogEvent;

use model::Player;

#[derive(Default)]
pub struct FirstScreen {
    player: Player,
    /// Whether the run is paused only because a dialog covers it.
    waits_for_dialog: bool,
}

impl FirstScreen {
    pub fn update(&mut self, msg: FirstScreenMsg, page: &mut Page) {
        let session = &mut page.session;
        match msg {
            FirstScreenMsg::TogglePlay if session.playback().is_playing() => session.pause(),
            FirstScreenMsg::TogglePlay => self.player.play(session),
            FirstScreenMsg::CrashOrRestart(node) => {
                self.player.crash_or_restart(node, session);
                self.skip_unwanted_motion(page);
            }
        }
    }

    pub fn hear_opened(&mut self, page: &mut Page) {
        *self = Self::default();
        if page.is_first_screen() {
            self.player.play(&mut page.session);
            self.skip_unwanted_motion(page);
        }
    }

    pub fn hear_dialog(&mut self, event: DialogEvent, page: &mut Page) {
        if !page.is_first_screen() {
            return;
        }
        if event != DialogEvent::Closed {
            self.waits_for_dialog |= page.session.playback().is_playing();
            page.session.pause();
        } else if std::mem::take(&mut self.waits_for_dialog) {
            self.player.play(&mut page.session);
        }
    }

    /// Call this when time has passed.
    pub fn follow(&mut self, page: &mut Page) {
        if page.is_first_screen() {
            self.player.follow(&mut page.session);
        }
    }

    fn skip_unwanted_motion(&mut self, page: &mut Page) {
        if page.device.is_still() {
            self.player.finish(&mut page.session);
        }
    }
}
