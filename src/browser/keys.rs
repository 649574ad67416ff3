//! Key presses on the page, except those for the control with the focus.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};

use super::dom::{document, target};
use super::listen::Listener;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyPress {
    /// The browser's name of the key (`" "`, `"c"`, `"ArrowRight"`, `"Escape"`), or `"Undo"`, `"Redo"` or
    /// `"Search"`.
    pub key: String,
    /// Whether the focused control itself uses this key (a button, a tab, a list).
    pub on_control: bool,
}

/// Text fields, which use all keys themselves.
const FIELDS: &str = "input:not([type=checkbox]):not([type=radio]):not([type=range]), textarea, select, [contenteditable=true]";
/// Controls that use Space and Enter themselves.
const CONTROLS: &str = "button, input, a, summary, [role=separator]";
/// Controls that use the arrow keys themselves.
const WITH_ARROWS: &str = "input[type=radio], input[type=range], [role=tab], [role=separator], [data-roving]";

/// The fields of the presenter view. A remote control must go on working while one of them has the focus.
const PRESENTER_FIELDS: &str =
    ".presenting input, .lecturing :is(select, textarea), .lecturing ~ .curtain :is(input, select)";
/// The buttons along which a remote control moves the focus.
const ALONG_REMOTE: &str = "[data-remote]";

/// Passes key presses to `on_press`, which returns whether it has used them. Ignores keys in text fields. Also
/// ignores combinations with Control, Alt or Meta, except those for Undo, Redo and Search.
///
/// After a click on a button, Space pauses the run and does not press the button again.
pub fn on_key(on_press: impl Fn(&KeyPress) -> bool + 'static) -> Option<[Listener; 2]> {
    let window = super::window()?;
    let by_pointer = Rc::new(Cell::new(false));
    let pointed = by_pointer.clone();
    let pointer = Listener::new(&window, "pointerdown", move |event| {
        pointed.set(true);
        close_popup(target(&event).as_ref());
    });
    let keys = Listener::new(&window, "keydown", move |event| {
        let Ok(event) = event.dyn_into::<KeyboardEvent>() else { return };
        if event.key() == "Tab" {
            by_pointer.set(false);
        }
        if event.key() == "Escape" && close_popup(None) {
            event.prevent_default();
            return;
        }
        handle(&event, by_pointer.get(), &on_press);
    });
    Some([pointer, keys])
}

/// Closes the open menu, unless this element is inside it. Returns whether it was closed.
pub fn close_popup(pressed: Option<&Element>) -> bool {
    let popup = document().and_then(|document| document.query_selector("details.popup[open]").ok()?);
    let popup = popup.filter(|popup| !pressed.is_some_and(|pressed| popup.contains(Some(pressed))));
    let Some(popup) = popup else { return false };
    // A closed menu cannot keep the focus.
    if popup.matches(":focus-within") == Ok(true)
        && let Ok(Some(summary)) = popup.query_selector("summary")
        && let Ok(summary) = summary.dyn_into::<HtmlElement>()
    {
        let _ = summary.focus();
    }
    popup.remove_attribute("open").is_ok()
}

/// The name of a key: the browser's name, or `Undo`, `Redo` or `Search` for the usual combinations. `None`
/// for other combinations, which belong to the browser.
fn named(event: &KeyboardEvent) -> Option<String> {
    let key = event.key();
    if !event.ctrl_key() && !event.meta_key() {
        return Some(key);
    }
    match (key.as_str(), event.shift_key()) {
        ("k" | "K", false) => Some("Search".into()),
        ("z" | "Z", false) => Some("Undo".into()),
        ("z" | "Z", true) | ("y" | "Y", false) => Some("Redo".into()),
        _ => None,
    }
}

fn handle(event: &KeyboardEvent, by_pointer: bool, on_press: &impl Fn(&KeyPress) -> bool) {
    if event.default_prevented() || event.alt_key() {
        return;
    }
    let Some(key) = named(event) else { return };
    let focus = document().and_then(|document| document.active_element());
    let focus = focus.and_then(|element| element.dyn_into::<HtmlElement>().ok());
    let within = |selector: &str| {
        focus.as_ref().is_some_and(|element| element.closest(selector).is_ok_and(|found| found.is_some()))
    };
    let is_remote = matches!(key.as_str(), "PageDown" | "PageUp");
    // A text field has its own Undo, but a menu has none.
    let undoes = matches!(key.as_str(), "Undo" | "Redo") && within("select");
    let passes =
        matches!(key.as_str(), "Escape" | "Search") || undoes || (is_remote && within(PRESENTER_FIELDS));
    if within(FIELDS) && !passes {
        return;
    }
    // Enter always presses the focused button.
    let clicked = by_pointer && key != "Enter" && within("button");
    let controls = if key.starts_with("Arrow") { WITH_ARROWS } else { CONTROLS };
    // The keys of a remote control need to know on which button they are.
    let loses_focus = clicked && (key == " " || !within(ALONG_REMOTE));
    let press = KeyPress { on_control: within(controls) && !clicked, key };
    if on_press(&press) {
        event.prevent_default();
        if loses_focus && let Some(button) = focus {
            // Otherwise, the button would be pressed when the user releases the key.
            let _ = button.blur();
        }
    }
}
