//! Shows what a student has handed in.

use recraft_i18n::t;
use recraft_share::hand_in::{Work, read};

use crate::activity::Opening;
use crate::page::Page;
use crate::page::library::scenario;

/// Opens the first work of the hand-in in this text.
pub fn show(text: &str, page: &mut Page) {
    let hand_in = match read(text).into_iter().next() {
        Some(Ok(hand_in)) => hand_in,
        Some(Err(bad)) => return page.refuse(bad.to_string()),
        None => return page.refuse(t!("This link contains no work. Copy the whole link.")),
    };
    let name = hand_in.name;
    let Some(Work { of, played, .. }) = hand_in.works.into_iter().next() else { return };
    let entry = page.library.lesson(&of);
    let named = entry.clone().or_else(|| scenario(&of));
    let title = named.as_ref().map_or(&*of, |entry| entry.title());
    let Some(attempt) = played else {
        return page.refuse(t!(
            "{name} has answered the questions of “{title}”. The teacher reads the answers with `recraft grade`.",
            name,
            title
        ));
    };
    page.open(Opening::Work { student: name, of, entry, attempt: Some(Box::new(attempt)) });
}
