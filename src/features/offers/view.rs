//! The things to try, in the bar below the stage.

use recraft_i18n::t;
use recraft_session::acts::Act;
use yew::prelude::*;

use super::model::{Offers, Words};
use crate::browser;
use crate::msg::Msg;
use crate::ui::element::{Element, button, div, el, span};
use crate::ui::icon::Icon;
use crate::ui::press::acting;

/// `has_members` says whether there is room for Members….
pub fn offers(offers: &Offers, has_members: bool, on: &Callback<Msg>) -> Html {
    let one = |id: &'static str, act: &Act, words: &Words| {
        let (long, short) = (span("long").child(&words.long), span("short").child(&words.short));
        acting(button("button offer").id(id).child(long).child(short), act, on).once()
    };
    let split = |act: &Act| one("offer-split", act, &Words::of(act)).class_if("adventure", offers.has_data);
    let write = one("offer-write", &offers.write, &Words::of(&offers.write));
    row()
        .child(div("offer writes").child(write).child(other_writes(&offers.writes, on)))
        .child(one("offer-fault", &offers.fault, &offers.fault_words))
        .child(one("offer-cut", &offers.cut, &offers.cut_words))
        .child(offers.split.as_ref().map(split))
        .child(offers.merge.as_ref().map(|merge| one("offer-merge", merge, &Words::of(merge))))
        .child(has_members.then(|| members_button(offers, on).class("offer")))
        .into()
}

/// The row before the first leader. A cut can prevent every election, so it offers to heal the network.
pub fn before_first_leader(heal: Option<Act>, on: &Callback<Msg>) -> Html {
    row()
        .child(heal.map(|heal| acting(button("button offer").id("offer-cut").child(&heal.name), &heal, on)))
        .into()
}

fn row() -> Element {
    div("tries").id("offers").role("group").label(t!("Things to try"))
}

pub fn members_button(offers: &Offers, on: &Callback<Msg>) -> Element {
    acting(button("button").id("offer-members").child(&offers.members.name), &offers.members, on)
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
                div("popup-menu")
                    .on_click(|_: MouseEvent| {
                        browser::close_popup(None);
                        browser::focus("offer-writes");
                    })
                    .children(writes.iter().enumerate().map(entry)),
            ),
    )
}
