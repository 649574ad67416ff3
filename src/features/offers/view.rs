//! The row below the stage. After the first election, it has things to try.

use recraft_words::t;
use yew::prelude::*;

use crate::msg::Msg;
use crate::session::acts::Act;
use crate::ui::element::{button, div, span};
use crate::ui::press::{acting, press};

use super::model::{Offers, Words};

/// `more` says whether the panel with more things to try is open. It is `None` if this panel is always open.
pub fn offers(offers: Option<&Offers>, more: Option<bool>, on: &Callback<Msg>) -> Html {
    let row = div("tries").id("offers").role("group").label(t!("Try this"));
    let Some(offers) = offers else {
        return row.into();
    };
    let one = |id: &'static str, act: &Act, words: &Words| {
        let (long, short) = (span("long").child(&words.long), span("short").child(&words.short));
        acting(button("button offer").id(id).child(long).child(short), act, on).once()
    };
    let split = |act: &Act| one("offer-split", act, &Words::of(act)).class_if("adventure", offers.has_data);
    row.child(one("offer-write", &offers.write, &Words::of(&offers.write)))
        .child(one("offer-fault", &offers.fault, &offers.fault_words))
        .child(one("offer-cut", &offers.cut, &offers.cut_words))
        .child(offers.split.as_ref().map(split))
        .child(offers.merge.as_ref().map(|merge| one("offer-merge", merge, &Words::of(merge))))
        .child(more.map(|more| {
            button("button quiet")
                .id("more")
                .truth("aria-expanded", more)
                .title(t!("Write any key, change the network or the protocol, open a scenario, break a rule"))
                .on_click(press(on, Msg::More(!more)))
                .child(t!("More"))
        }))
        .into()
}
