//! The timeline, with playback, undo and branches.
//!
//! While the user drags the timeline, the run follows once in each frame. The thumb moves only with the
//! panels, a few times a second, and the style sheet smooths its movement. A frame that only draws the stage
//! must not change any style.

pub mod branches;
pub mod model;
mod river;
pub mod scrubber;
pub mod transport;
pub mod travel;

use crate::browser::set_variable;
use crate::page::Page;
use crate::session::{Action, Travel};

use model::span;

#[derive(Default)]
pub struct Scrubbing {
    /// The time to which the pointer has dragged the timeline since the last frame.
    to_us: Option<u64>,
    /// The position of the thumb, in percent.
    shown: Option<f64>,
}

impl Scrubbing {
    /// Stores the time under the pointer. The next frame goes there.
    pub const fn to(&mut self, us: u64) {
        self.to_us = Some(us);
    }

    /// Goes to the time under the pointer. Returns whether it has changed.
    pub fn travel_to_pointer(&mut self, page: &mut Page) -> bool {
        let Some(us) = self.to_us.take() else { return false };
        let travel = Action::Travel(Travel::To(us));
        match page.activities.log_mut() {
            Some(log) => log.act(&travel),
            None => page.session.act(travel),
        }
        true
    }

    /// Moves the thumb to the present moment.
    pub fn place_thumb(&mut self, page: &Page) {
        let watched = page.watched();
        // The timeline of a run leaves room for what comes next.
        let span_us = if watched.is_complete {
            watched.head_us.max(1)
        } else {
            span(watched.head_us.max(watched.now_us))
        };
        let part = watched.now_us as f64 * 100.0 / span_us as f64;
        if self.shown != Some(part) {
            self.shown = Some(part);
            set_variable("thumb", "--at", &format!("{part:.3}%"));
        }
    }
}
