//! The two storages of the browser. Only `keep` uses them. If the browser does not allow this, nothing is stored.

use web_sys::js_sys::Reflect;

use super::listen::Listener;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Storage {
    /// All tabs share it, and it outlasts them.
    Local,
    /// Only this tab sees it. It outlasts a reload, and goes with the tab.
    Session,
}

fn open(storage: Storage) -> Option<web_sys::Storage> {
    let window = super::window()?;
    match storage {
        Storage::Local => window.local_storage().ok()?,
        Storage::Session => window.session_storage().ok()?,
    }
}

pub fn get(storage: Storage, key: &str) -> Option<String> {
    open(storage)?.get_item(key).ok()?
}

/// `None` deletes the old value. Returns `false` if the storage is full or forbidden.
pub fn set(storage: Storage, key: &str, value: Option<&str>) -> bool {
    let Some(storage) = open(storage) else { return false };
    match value {
        Some(value) => storage.set_item(key, value).is_ok(),
        None => storage.remove_item(key).is_ok(),
    }
}

pub fn keys(storage: Storage) -> Vec<String> {
    let Some(storage) = open(storage) else { return Vec::new() };
    (0..storage.length().unwrap_or(0)).filter_map(|place| storage.key(place).ok()?).collect()
}

/// Asks the browser not to delete the storage by itself. It may refuse, or ask the user.
pub fn persist() {
    // Without HTTPS, the browser has no manager of the storage.
    if let Some(window) = super::window()
        && window.is_secure_context()
    {
        _ = window.navigator().storage().persist();
    }
}

/// Calls `on_change` with the key that another tab has changed, or with `None` if it has deleted all.
pub fn on_change(on_change: impl Fn(Option<String>) + 'static) -> Option<Listener> {
    let window = super::window()?;
    Some(Listener::new(&window, "storage", move |event| {
        on_change(Reflect::get(&event, &"key".into()).ok().and_then(|key| key.as_string()));
    }))
}
