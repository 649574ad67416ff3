//! Asks the browser to keep the storage. Otherwise, it may delete it when space runs short, and Safari does so after a week without
//! a visit. Some browsers pass the question on to the user, so the lab asks only once, and only people who have come back to their work.

use super::{FIRST_WORK, Storage, is_work, keys, persist};
use crate::browser;

/// A page that is opened this long after the first work belongs to another visit.
const VISIT_MS: u64 = 3_600_000;
const ASKED: &str = "asked";

/// Call this when the page opens, and when it has stored work.
pub fn protect_work() {
    let Some(noted) = FIRST_WORK.get() else {
        if has_work() {
            FIRST_WORK.set(Some(&browser::wall_clock_ms().to_string()));
        }
        return;
    };
    let Ok(first_ms) = noted.parse::<u64>() else { return };
    let has_returned = browser::opened_at_us() / 1_000 >= first_ms.saturating_add(VISIT_MS);
    if has_returned && has_work() {
        FIRST_WORK.set(Some(ASKED));
        persist();
    }
}

fn has_work() -> bool {
    keys(Storage::Local).iter().any(|key| is_work(key))
}
