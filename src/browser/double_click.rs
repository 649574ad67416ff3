//! Stops the second click of a double click if the first one has changed what is under the pointer.
//!
//! This listens to the whole page, because any click can bring another button there, or a dialog. A button that stays the same
//! can be pressed quickly, unless it has the attribute `data-once`.

use wasm_bindgen::JsCast;
use web_sys::Element;

use super::dom::target;
use super::{Listener, click_count};

/// A reader who goes on clicking means it. Further clicks count again this long after the last one that counted.
const REPEAT_MS: f64 = 500.0;

struct Click {
    /// The id and the names of the control. Empty beside all controls.
    meaning: [String; 4],
    at_ms: f64,
}

pub fn guard_double_clicks() -> Option<Listener> {
    let window = super::window()?;
    let mut counted: Option<Click> = None;
    Some(Listener::capturing(&window, "click", move |event| {
        let Some(count) = event.dyn_ref().map(click_count) else { return };
        // A key or a script has made this click.
        if count == 0 {
            return;
        }
        let control = target::<Element>(&event).and_then(|element| element.closest("button, a").ok()?);
        let click = Click { meaning: control.as_ref().map_or_default(meaning), at_ms: event.time_stamp() };
        let acts_once = control.is_some_and(|control| control.has_attribute("data-once"));
        // A double click can begin before the program has started.
        let is_stray = counted.as_ref().map_or(count > 1, |first| {
            let belongs_to_first = count == 2 || (count > 2 && click.at_ms - first.at_ms < REPEAT_MS);
            belongs_to_first && (acts_once || click.meaning != first.meaning)
        });
        if is_stray {
            event.prevent_default();
            event.stop_propagation();
            counted.get_or_insert(click);
        } else {
            counted = Some(click);
        }
    }))
}

fn meaning(control: &Element) -> [String; 4] {
    let attribute = |name| control.get_attribute(name).unwrap_or_default();
    [
        control.id(),
        control.text_content().unwrap_or_default(),
        attribute("aria-label"),
        attribute("aria-pressed"),
    ]
}
