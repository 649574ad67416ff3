//! Shows what a student has handed in.

use recraft_i18n::t;
use recraft_share::hand_in::{Work, read};

use crate::activity::Opening;
use crate::msg::{MarksMsg, Msg};
use crate::page::Page;

/// Opens the hand-in in this text: the run of its task, or else the marks for its answers.
pub fn show(text: &str, page: &mut Page) {
    let hand_in = match read(text).into_iter().next() {
        Some(Ok(hand_in)) => hand_in,
        Some(Err(bad)) => return page.refuse(bad.to_string()),
        None => return page.refuse(t!("This link contains no work. Copy the whole link.")),
    };
    let name = hand_in.name;
    let Work { of, played, .. } = hand_in.works.into_iter().next().unwrap_or_default();
    let Some(attempt) = played else {
        page.awaits_run = false;
        page.frames.request();
        return page.on.emit(Msg::Marks(MarksMsg::Paste(text.to_owned())));
    };
    let entry = page.library.lesson(&of);
    page.open(Opening::Work { student: name, of, entry, attempt: Some(Box::new(attempt)) });
}
