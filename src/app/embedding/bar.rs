//! The bar above an embedded lab: its title, the number of violations if there are any, and the link to the
//! whole page.

use recraft_i18n::t;
use yew::prelude::*;

use crate::features::help::help_button;
use crate::msg::Msg;
use crate::ui::element::{el, span};
use crate::ui::icon::{Icon, mark};
use crate::ui::whole_lab::open_in_lab;

/// `whole` is the address of the whole page.
pub fn embed_bar(title: &str, violations: usize, whole: &AttrValue, on: &Callback<Msg>) -> Html {
    el("header")
        .class("embed-bar")
        .child(el("h1").class("brand").child(mark()).child(span("title").child(title.to_owned())))
        .child((violations > 0).then(|| {
            span("verdict violated")
                .child(Icon::Alarm.draw())
                .child(el("span").child(t!("Violations: {count}", count = violations)))
        }))
        .child(help_button("", on))
        .child(open_in_lab(whole, on))
        .into()
}
