//! Data that the browser stores between visits. If the browser does not allow this, nothing is stored.

use web_sys::Storage;

fn storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// The value that was stored under `key`.
pub fn recall(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Stores `value` under `key`. `None` deletes the old value.
pub fn remember(key: &str, value: Option<&str>) {
    let Some(storage) = storage() else { return };
    let _ = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
}

/// Deletes all values whose keys begin like one of these.
pub fn forget(beginnings: &[&str]) {
    if let Some(storage) = storage() {
        forget_in(&storage, beginnings);
    }
}

fn forget_in(storage: &Storage, beginnings: &[&str]) {
    let keys = (0..storage.length().unwrap_or(0)).filter_map(|place| storage.key(place).ok()?);
    let keys: Vec<String> =
        keys.filter(|key| beginnings.iter().any(|begin| key.starts_with(begin))).collect();
    keys.iter().for_each(|key| _ = storage.remove_item(key));
}

/// Only this browser tab sees this storage. It outlasts a reload, and goes with the tab.
fn storage_of_tab() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

pub fn recall_in_tab(key: &str) -> Option<String> {
    storage_of_tab()?.get_item(key).ok()?
}

/// Returns `false` if the storage is full or forbidden.
pub fn remember_in_tab(key: &str, value: &str) -> bool {
    storage_of_tab().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

pub fn forget_in_tab(beginning: &str) {
    if let Some(storage) = storage_of_tab() {
        forget_in(&storage, &[beginning]);
    }
}
