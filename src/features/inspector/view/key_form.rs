//! A form that writes or reads one key, as a client does.

use recraft_i18n::t;
use recraft_session::Action;
use yew::prelude::*;

use crate::browser::value_of;
use crate::features::inspector::cards::Asking;
use crate::msg::Msg;
use crate::ui::element::{button, el, keyed, p};
use crate::ui::press::grey;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub asking: Asking,
    pub on: Callback<Msg>,
}

/// The form starts again for each `item`: the number of the node or the cluster that it asks.
pub fn key_form(item: u32, asking: &Asking, on: &Callback<Msg>) -> Html {
    keyed::<KeyForm>(item, Props { asking: asking.clone(), on: on.clone() })
}

#[component]
fn KeyForm(Props { asking, on }: &Props) -> Html {
    let key = use_state(|| asking.key_hint.clone());
    let value = use_state(|| String::from("1"));
    let field = |id: &'static str, name: &'static str, state: &UseStateHandle<String>| {
        let text = (**state).clone();
        let state = state.clone();
        el("label").class("field").child(el("span").child(name)).child(
            el("input")
                .class("input")
                .id(id)
                .attr("autocomplete", "off")
                .attr("autocapitalize", "off")
                .attr("spellcheck", "false")
                .attr("maxlength", "24")
                .value(text)
                .on_input(move |event: InputEvent| state.set(value_of(&event))),
        )
    };
    let missing = key.trim().is_empty().then(|| t!("Enter a key first, for example k."));
    // A busy page draws later than keys arrive, so the fields are read at the press.
    let read = {
        let key = key.clone();
        let at = asking.at;
        on.reform(move |_: MouseEvent| Msg::Act(Action::Read { key: key.trim().to_owned(), at }))
    };
    let submit = {
        let key = key.clone();
        let value = value.clone();
        let at = asking.at;
        on.reform(move |event: SubmitEvent| {
            event.prevent_default();
            Msg::Act(Action::Write { key: key.trim().to_owned(), value: (*value).clone(), at })
        })
    };
    let way = |id, kind, name: &'static str| button("button").id(id).attr("type", kind).child(name);
    el("form")
        .class("key-form")
        .on_submit(submit)
        .child(field("key", t!("Key"), &key))
        .child(field("value", t!("Value"), &value))
        .child(grey(way("write", "submit", t!("Write")), asking.no_write.as_deref().or(missing)))
        .child(grey(way("read", "button", t!("Read")), asking.no_read.as_deref().or(missing)).on_click(read))
        .child(asking.answer.as_ref().map(|answer| p("answer").id("answer").child(answer)))
        .into()
}
