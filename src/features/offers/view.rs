//! The row below the stage. After the first election, it has things to try.

use recraft_words::t;
use yew::prelude::*;

use crate::browser;
use crate::msg::Msg;
use crate::session::acts::Act;
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::{acting, press};

use super::model::{Offers, Words};

/// `more` says whether the panel with more things to try is open. It is `None` if this panel is always open.
pub fn offers(offers: Option<&Offers>, more: Option<bool>, on: &Callback<Msg>) -> Html {
    let row = div("tries").id("offers").role("group").label(t!("Things to try"));
    let more = more.map(|more| {
        button("button quiet")
            .id("more")
            .truth("aria-expanded", more)
            .title(t!("Write any key, change the network or the protocol, open a scenario, break a rule"))
            .on_click(press(on, Msg::More(!more)))
            .child(t!("More"))
    });
    let Some(offers) = offers else {
        // More has the legend, which is needed most while the symbols are new.
        return row.child(more).into();
    };
    let one = |id: &'static str, act: &Act, words: &Words| {
        let (long, short) = (span("long").child(&words.long), span("short").child(&words.short));
        acting(button("button offer").id(id).child(long).child(short), act, on).once()
    };
    let split = |act: &Act| one("offer-split", act, &Words::of(act)).class_if("adventure", offers.has_data);
    let write = one("offer-write", &offers.write, &Words::of(&offers.write));
    row.child(div("offer writes").child(write).child(other_writes(&offers.writes, on)))
        .child(one("offer-fault", &offers.fault, &offers.fault_words))
        .child(one("offer-cut", &offers.cut, &offers.cut_words))
        .child(offers.split.as_ref().map(split))
        .child(offers.merge.as_ref().map(|merge| one("offer-merge", merge, &Words::of(merge))))
        .child(more)
        .into()
}

/// The menu at the end of Write, with a key of each cluster.
fn other_writes(writes: &[Act], on: &Callback<Msg>) -> Option<Element> {
    if writes.is_empty() {
        return None;
    }
    let name = t!("Write to another cluster");
    let entry = |(index, write): (usize, &Act)| {
        acting(button("entry").id(format!("offer-write-{index}")).child(&write.title), write, on)
    };
    Some(
        el("details")
            .class("popup")
            .child(
                el("summary")
                    .class("button")
                    .id("offer-writes")
                    .label(name)
                    .title(name)
                    .child(Icon::ChevronUp.draw()),
            )
            .child(
                div("write-menu")
                    .on_click(|_: MouseEvent| {
                        browser::close_popup(None);
                        browser::focus("offer-writes");
                    })
                    .children(writes.iter().enumerate().map(entry)),
            ),
    )
}
