//! What the page shows of the reader's move. `recraft_session::moves` has its rules.
//!
//! # What tests can rely on
//!
//! Each target on the stage is a button with an id such as `#move-n1`, `#move-k1`, `#move-cut` or `#move-and`. Row 2 has the
//! instruction `#move-how` or the result `#move-result`, and row 3 has `#move-undo`, `#move-hint` and `#move-run`.

pub mod card;
pub mod targets;
mod words;

use recraft_session::{Action, MoveStep};
use yew::prelude::*;

use crate::msg::Msg;
use crate::ui::press::send;

/// Sends a press. After a press with a key, time does not start by itself: it takes long to reach the next target with Tab.
fn pressing(on: &Callback<Msg>, step: MoveStep) -> Callback<MouseEvent> {
    send(on, move |event: MouseEvent| {
        let mut actions = vec![Action::Move(step.clone())];
        let is_by_key = crate::browser::click_count(&event) == 0;
        if is_by_key {
            actions.push(Action::Move(MoveStep::Wait));
        }
        Some(Msg::Acts(actions))
    })
}
