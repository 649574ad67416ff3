//! Copies text to the clipboard.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::js_sys::Reflect;
use web_sys::{Clipboard, HtmlInputElement, HtmlTextAreaElement};

use super::dom::element;

/// Copies the text of the field with this id, and tells `then` whether this worked. The text is also
/// selected, so that the user can copy it if the page may not.
pub fn copy_from(id: &str, then: impl FnOnce(bool) + 'static) {
    match select(id) {
        Some(text) => copy(&text, then),
        None => then(false),
    }
}

/// Copies a text, and tells `then` whether this worked.
pub fn copy(text: &str, then: impl FnOnce(bool) + 'static) {
    let text = text.to_owned();
    let clipboard = clipboard();
    spawn_local(async move {
        let copied = match clipboard {
            Some(clipboard) => JsFuture::from(clipboard.write_text(&text)).await.is_ok(),
            None => false,
        };
        then(copied);
    });
}

/// Pages without HTTPS have no clipboard.
fn clipboard() -> Option<Clipboard> {
    let navigator = super::window()?.navigator();
    Reflect::get(&navigator, &JsValue::from("clipboard")).ok()?.dyn_into().ok()
}

fn select(id: &str) -> Option<String> {
    if let Some(area) = element::<HtmlTextAreaElement>(id) {
        area.select();
        return Some(area.value());
    }
    let field: HtmlInputElement = element(id)?;
    field.select();
    Some(field.value())
}
