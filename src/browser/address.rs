//! The address of the page.

use wasm_bindgen::JsValue;
use web_sys::js_sys::decode_uri_component;
use web_sys::{History, Location};

use super::listen::Listener;

fn location(part: fn(&Location) -> Result<String, JsValue>) -> String {
    super::window().and_then(|window| part(&window.location()).ok()).unwrap_or_default()
}

/// The part of the address after `#`. Browsers do not send it to the server.
pub fn fragment() -> String {
    location(Location::hash).trim_start_matches('#').to_owned()
}

/// Whether this page is a blob: the npm package makes its frames in this way. The address of a blob cannot have a
/// query, so the name of the window has it.
pub(super) fn is_blob() -> bool {
    location(Location::protocol) == "blob:"
}

/// The query part of the address, without the question mark.
pub fn query() -> String {
    let name = || super::window().and_then(|window| window.name().ok()).unwrap_or_default();
    let text = if is_blob() { name() } else { location(Location::search) };
    let text = text.trim_start_matches('?').replace('+', " ");
    decode_uri_component(&text).map_or(text, String::from)
}

/// Where the page comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Home {
    /// A folder on a web server, with `embed.html`.
    Folder,
    /// A single file, which can be on a disk.
    File,
    /// The npm package. The page has no address that others could open.
    Package,
}

pub fn home() -> Home {
    let is_inside = |document: web_sys::Document| {
        document.query_selector("script[data-wasm]:not([src])").is_ok_and(|script| script.is_some())
    };
    if is_blob() {
        Home::Package
    } else if super::dom::document().is_some_and(is_inside) {
        Home::File
    } else {
        Home::Folder
    }
}

/// The address of the whole lab, relative to this page. In a folder, embedded labs have a page of their own.
pub fn whole_lab() -> String {
    match address().rsplit_once('/') {
        Some((_, name)) if !is_blob() && !matches!(name, "embed" | "embed.html") => name.to_owned(),
        _ => "./".to_owned(),
    }
}

/// The address without the part from `?` or `#` on.
pub fn address() -> String {
    location(Location::href).split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// The part of the address from `?` or `#` on.
pub fn place() -> String {
    let href = location(Location::href);
    href.find(['?', '#']).map_or_else(String::new, |from| href[from..].to_owned())
}

fn history() -> Option<History> {
    super::window()?.history().ok()
}

/// The name that the page has given to the present entry of the browser's history.
pub fn entry() -> Option<String> {
    history()?.state().ok()?.as_string()
}

/// Gives the present entry this name, and this part of the address from `?` or `#` on. The page is not loaded again.
pub fn replace_entry(name: Option<&str>, place: &str) {
    write_entry(History::replace_state_with_url, name, place);
}

/// The same for a new entry, so that the browser's Back button leads to the present one.
pub fn push_entry(name: &str, place: &str) {
    write_entry(History::push_state_with_url, Some(name), place);
}

type Write = fn(&History, &JsValue, &str, Option<&str>) -> Result<(), JsValue>;

fn write_entry(write: Write, name: Option<&str>, place: &str) {
    let Some(history) = history() else { return };
    let name = name.map_or(JsValue::NULL, JsValue::from);
    let address = format!("{}{place}", address());
    // Some browsers do not allow another address for pages from the disk. Then the address stays the same.
    _ = write(&history, &name, "", Some(&address)).or_else(|_| write(&history, &name, "", None));
}

/// Calls `on_entry` with the name of the entry to which Back or Forward has led, if it has one.
pub fn on_entry(on_entry: impl Fn(String) + 'static) -> Option<Listener> {
    let window = super::window()?;
    Some(Listener::new(&window, "popstate", move |_| {
        if let Some(entry) = entry() {
            on_entry(entry);
        }
    }))
}

/// Calls `on_leave` when the page is hidden or closed. It may not get another chance to store anything.
pub fn on_leave(on_leave: impl Fn() + Clone + 'static) -> Option<[Listener; 2]> {
    let window = super::window()?;
    let listen = |kind| {
        let on_leave = on_leave.clone();
        Listener::new(&window, kind, move |_| on_leave())
    };
    Some(["pagehide", "visibilitychange"].map(listen))
}

/// Whether the page is in a frame of another page.
pub fn is_framed() -> bool {
    super::window().is_some_and(|own| own.parent().ok().flatten().is_some_and(|parent| parent != own))
}

/// Calls `on_change` after each change of the part after `#`.
pub fn on_fragment(on_change: impl Fn() + 'static) -> Option<Listener> {
    let window = super::window()?;
    Some(Listener::new(&window, "hashchange", move |_| on_change()))
}
