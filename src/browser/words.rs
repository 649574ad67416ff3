//! The reader's language. `assets/words.js` chooses it before the program starts.

use wasm_bindgen::JsValue;
use web_sys::js_sys::{Array, Reflect};

use super::address::is_blob;

/// A value that the script has prepared for the program.
fn left(field: &str) -> Option<JsValue> {
    let place = Reflect::get(super::window()?.as_ref(), &"recraftWords".into()).ok()?;
    Reflect::get(&place, &field.into()).ok()
}

/// Loads the texts of the language. Without them, the page would show no text at all, but then the program
/// does not start.
pub fn load_words() {
    if let Some(table) = left("table").and_then(|table| table.as_string()) {
        // A table from another build is ignored.
        let _ = recraft_i18n::load(table);
    }
}

/// The name of the chosen language, if its texts could not be loaded. The page is then in English.
pub fn missing_language() -> Option<String> {
    left("missingLanguage")?.as_string()
}

/// The scenarios of the library in this language.
pub fn scenarios() -> String {
    left("scenarios").and_then(|file| file.as_string()).unwrap_or_default()
}

/// The address of the lessons and tasks in this language.
pub fn lessons() -> String {
    left("lessons").and_then(|address| address.as_string()).unwrap_or_default()
}

/// The addresses of the English table with its scenarios, and of the English lessons.
pub fn english_files() -> [String; 2] {
    ["englishFile", "englishLessons"]
        .map(|field| left(field).and_then(|address| address.as_string()).unwrap_or_default())
}

/// The available languages: the browser's code for each, and its name in its own language.
pub fn languages() -> Vec<(String, String)> {
    let Some(list) = left("languages") else { return Vec::new() };
    let pair = |entry: JsValue| {
        let entry = entry.as_string()?;
        let (name, own_name) = entry.split_once(' ')?;
        Some((name.to_owned(), own_name.to_owned()))
    };
    Array::from(&list).iter().filter_map(pair).collect()
}

/// Loads the page again.
pub fn reload() {
    if let Some(window) = super::window() {
        let _ = window.location().reload();
    }
}

/// Loads the page again with this query and this fragment in its address.
pub fn reload_with(query: &str, fragment: &str) {
    let Some(window) = super::window() else { return };
    let location = window.location();
    // These calls fail only for invalid addresses. Then the new language is used at the next visit.
    if super::fragment() != fragment {
        let _ = location.set_hash(fragment);
    }
    if is_blob() {
        let _ = window.set_name(query);
        let _ = location.reload();
        return;
    }
    let search = location.search().unwrap_or_default();
    let _ =
        if search.trim_start_matches('?') == query { location.reload() } else { location.set_search(query) };
}
