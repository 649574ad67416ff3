//! The sentence above the stage: what is happening now, and why. During the tour, it says what to do next.

use recraft_telling::now::Now;
use recraft_words::t;
use yew::prelude::*;

use crate::features::tour::steps::Hint;
use crate::msg::{Msg, TourMsg};
use crate::ui::element::{button, el, p, section};
use crate::ui::press::press;

/// `tip` says how to use the tool on the stage that the user has chosen. `hint` is the hint of the tour.
pub fn now(now: &Now, hint: Option<&Hint>, tip: Option<&str>, on: &Callback<Msg>) -> Html {
    let why = match hint {
        Some(hint) if tip.is_none() => {
            p("why").child(el("strong").id("hint").child(&hint.text)).child(" ").child(
                button("link")
                    .id("tour-end")
                    .title(t!("End the tour (Esc). You can start it again from Help."))
                    .on_click(press(on, Msg::Tour(TourMsg::End)))
                    .child(t!("End the tour")),
            )
        }
        _ => match tip {
            Some(tip) => p("why").id("now-why").child(tip.to_owned()),
            None => p("why").id("now-why").child(&now.why),
        },
    };
    section("now")
        .id("now")
        .label(t!("What is happening"))
        .child(el("h2").id("now-what").child(&now.what))
        .child(why)
        .into()
}
