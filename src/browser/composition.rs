//! Leaves an input method alone while it composes a text, for example Chinese characters from pinyin.

use std::cell::RefCell;

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

use super::dom::{target, text_of_field};
use super::listen::Listener;

/// The code of each key that an input method has used. In Safari, only this code marks the Enter that ends a composition.
const USED_BY_INPUT_METHOD: u32 = 229;

thread_local! {
    /// The field in which an input method is composing.
    static FIELD: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Stops the keys of an input method before any part of the page hears them. So no other listener needs to check for them.
pub fn protect_composition() -> Option<[Listener; 3]> {
    let window = super::window()?;
    let keys = Listener::capturing(&window, "keydown", |event| {
        let Some(press) = event.dyn_ref::<KeyboardEvent>() else { return };
        if press.is_composing() || press.key_code() == USED_BY_INPUT_METHOD {
            event.stop_immediate_propagation();
        }
    });
    let start = Listener::capturing(&window, "compositionstart", |event| FIELD.set(target(&event)));
    let end = Listener::capturing(&window, "compositionend", |_| FIELD.set(None));
    Some([keys, start, end])
}

/// The text of the field with this id, if an input method is composing there.
pub fn text_in_composition(id: &str) -> Option<String> {
    let field = FIELD.with_borrow(Clone::clone)?;
    if field.is_connected() && field.id() == id { text_of_field(id) } else { None }
}
