//! When a run reaches its next caption, “Skip” turns into the button that leaves this caption. A press that comes just then was
//! meant for “Skip”. It is stopped before the page hears it, because that button can send any message.
//!
//! Meanwhile, the root element has the attribute `data-just-arrived`, for which tests wait.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use super::dom::set_root_attribute;
use super::{Listener, Timeout};

/// People need about so long to notice a change and hold back their finger. They cannot read a caption in this time.
const REACTION_MS: u32 = 500;
const ATTRIBUTE: &str = "data-just-arrived";
const FORWARD_KEYS: [&str; 5] = ["n", "r", "Enter", "PageDown", " "];

/// Ignores the buttons and keys that leave a caption, for a moment.
pub fn ignore_late_presses() {
    let Some(window) = super::window() else { return };
    let listeners = ["click", "keydown"].map(|kind| {
        Listener::capturing(&window, kind, |event| {
            if leaves_caption(&event) {
                event.prevent_default();
                event.stop_propagation();
            }
        })
    });
    set_root_attribute(ATTRIBUTE, Some(""));
    let end = Timeout::new(REACTION_MS, move || {
        drop(listeners);
        set_root_attribute(ATTRIBUTE, None);
    });
    end.forget();
}

fn leaves_caption(event: &Event) -> bool {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return false;
    };
    let is_in = |selector| matches!(target.closest(selector), Ok(Some(_)));
    let Some(press) = event.dyn_ref::<KeyboardEvent>() else {
        return is_in(".lesson :is(.ways button, [data-choice]), #lecture-next");
    };
    if press.ctrl_key() || press.meta_key() || is_in("input, textarea, select, [role=dialog]") {
        return false;
    }
    // Only in a lecture does the arrow lead to the next caption.
    if press.key() == "ArrowRight" {
        return is_in(".lecturing");
    }
    FORWARD_KEYS.iter().any(|key| key.eq_ignore_ascii_case(&press.key()))
}
