//! Tells browser tests that the run has just reached a beat, so that the page still ignores some presses.

use super::Timeout;
use super::dom::set_root_attribute;

const ATTRIBUTE: &str = "data-just-arrived";
/// Browsers round their clocks, so a timer can seem to run out a little early.
const MARGIN_MS: u32 = 20;

/// Gives the root element the attribute `data-just-arrived` for this time. Keep the result until the next call.
pub fn mark_arrival(ms: u32) -> Timeout {
    set_root_attribute(ATTRIBUTE, Some(""));
    Timeout::new(ms + MARGIN_MS, || set_root_attribute(ATTRIBUTE, None))
}
