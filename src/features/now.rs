//! The sentence above the stage: what is happening now, and why.

use recraft_explain::now::Now;
use recraft_i18n::t;
use yew::prelude::*;

use crate::ui::element::{el, p, section};

/// A longer reason gets smaller letters, so that the stage keeps its size. It is never cut off, because it ends with the advice.
const COLUMNS_MAX: usize = 84;

/// `tip` says how to use the tool on the stage that the user has chosen.
pub fn now(now: &Now, tip: Option<&str>) -> Html {
    let why = tip.unwrap_or(&now.why);
    section("now")
        .class_if("wordy", columns(why) > COLUMNS_MAX)
        .id("now")
        .label(t!("What is happening"))
        .child(el("h2").id("now-what").child(&now.what))
        .child(p("why").id("now-why").child(why.to_owned()))
        .into()
}

/// About how wide a text is. A Chinese character, which has three bytes, takes the room of two letters.
fn columns(text: &str) -> usize {
    text.chars().map(|letter| if letter.len_utf8() > 2 { 2 } else { 1 }).sum()
}
