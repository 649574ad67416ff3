//! The texts of the library and the course, so that a test need not quote them.

use recraft_scenario::library::Entry;

/// The texts of all beats of a scenario or a lesson, as the page shows them.
pub(crate) fn of(name: &str) -> Vec<String> {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == name).expect(name);
    let beats = entry.lesson().script.beats.iter();
    beats.map(|beat| beat.pieces().iter().map(|piece| piece.text).collect()).collect()
}
