//! Tells the style sheets that a pointer is in use. The presenter view shows its tools only then.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Event;

use super::dom::{document, set_root_attribute};
use super::{Listener, Timeout, click_count};

const ATTRIBUTE: &str = "data-pointer-active";
/// How long the tools stay after the last movement or tap.
const ACTIVE_MS: u32 = 3_000;

/// Gives the root element the attribute `data-pointer-active` after each movement or tap in the presenter view.
pub fn watch_pointer_activity() -> Option<[Listener; 2]> {
    let window = super::window()?;
    let timer = Rc::new(Cell::new(None));
    let on_event = move |event: Event| {
        let is_by_key = event.type_() == "click" && event.dyn_ref().map(click_count) == Some(0);
        if is_by_key || !is_presenting() {
            return;
        }
        set_root_attribute(ATTRIBUTE, Some(""));
        // This cancels the previous timer.
        timer.set(Some(Timeout::new(ACTIVE_MS, || set_root_attribute(ATTRIBUTE, None))));
    };
    // A tap counts only at its click, so that it cannot press a tool which was hidden.
    Some(["pointermove", "click"].map(|kind| Listener::capturing(&window, kind, on_event.clone())))
}

fn is_presenting() -> bool {
    document().is_some_and(|document| matches!(document.query_selector(".presenting"), Ok(Some(_))))
}
