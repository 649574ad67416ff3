//! The sentence above the stage: what is happening now, and why.

use recraft_telling::now::Now;
use recraft_words::t;
use yew::prelude::*;

use crate::ui::element::{el, p, section};

/// `tip` says how to use the tool on the stage that the user has chosen.
pub fn now(now: &Now, tip: Option<&str>) -> Html {
    let why = p("why").id("now-why").child(tip.unwrap_or(&now.why).to_owned());
    section("now")
        .id("now")
        .label(t!("What is happening"))
        .child(el("h2").id("now-what").child(&now.what))
        .child(why)
        .into()
}
