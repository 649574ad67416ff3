//! The storages of a browser with several tabs, for native tests. Each test has its own thread, and so its own browser.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::Storage;

type Values = BTreeMap<String, String>;

#[derive(Default)]
struct Browser {
    local: Values,
    tabs: BTreeMap<usize, Values>,
    tab: usize,
    is_full: bool,
    is_local_full: bool,
    requests_to_persist: u32,
}

impl Browser {
    fn values(&mut self, storage: Storage) -> &mut Values {
        match storage {
            Storage::Local => &mut self.local,
            Storage::Session => self.tabs.entry(self.tab).or_default(),
        }
    }
}

thread_local! {
    static BROWSER: RefCell<Browser> = RefCell::default();
}

/// From now on, the page is in the tab with this number.
pub fn use_tab(tab: usize) {
    BROWSER.with_borrow_mut(|browser| browser.tab = tab);
}

pub fn make_full(is_full: bool) {
    BROWSER.with_borrow_mut(|browser| browser.is_full = is_full);
}

/// Fills only the storage that all tabs share.
pub fn make_local_full() {
    BROWSER.with_borrow_mut(|browser| browser.is_local_full = true);
}

pub fn clear() {
    BROWSER.take();
}

pub fn get(storage: Storage, key: &str) -> Option<String> {
    BROWSER.with_borrow_mut(|browser| browser.values(storage).get(key).cloned())
}

pub fn set(storage: Storage, key: &str, value: Option<&str>) -> bool {
    BROWSER.with_borrow_mut(|browser| {
        match value {
            Some(_) if browser.is_full => return false,
            Some(_) if browser.is_local_full && matches!(storage, Storage::Local) => return false,
            Some(value) => browser.values(storage).insert(key.to_owned(), value.to_owned()),
            None => browser.values(storage).remove(key),
        };
        true
    })
}

pub fn keys(storage: Storage) -> Vec<String> {
    BROWSER.with_borrow_mut(|browser| browser.values(storage).keys().cloned().collect())
}

pub fn persist() {
    BROWSER.with_borrow_mut(|browser| browser.requests_to_persist += 1);
}

pub fn requests_to_persist() -> u32 {
    BROWSER.with_borrow(|browser| browser.requests_to_persist)
}
