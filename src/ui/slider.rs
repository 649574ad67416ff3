//! A slider with its name and its value.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::element::{component, el};
use crate::browser::value_of;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: &'static str,
    pub name: &'static str,
    pub value: u64,
    pub range: RangeInclusive<u64>,
    /// The present value in words.
    pub words: String,
    /// The words for another value, while the user drags.
    pub words_for: Callback<u64, String>,
    /// It is called when the user lets go, because each change is a command of the run.
    pub on_change: Callback<u64>,
}

pub fn slider(props: Props) -> Html {
    component::<Slider>(props)
}

/// It keeps the value under the pointer. Otherwise each rendering of a running page would put the old value back.
#[component]
fn Slider(props: &Props) -> Html {
    let dragged = use_state_eq(|| None);
    let value = dragged.unwrap_or(props.value);
    let words = dragged.map_or_else(|| props.words.clone(), |value| props.words_for.emit(value));
    let (least, most) = (*props.range.start(), *props.range.end());
    let filled = (value.clamp(least, most) - least) * 100 / (most - least);
    let drag = {
        let dragged = dragged.clone();
        let present = props.value;
        // A drag that ends where it began causes no change event.
        move |event: InputEvent| dragged.set(value_of(&event).parse().ok().filter(|&value| value != present))
    };
    let on_change = props.on_change.clone();
    let let_go = move |event: Event| {
        if let Ok(value) = value_of(&event).parse() {
            on_change.emit(value);
        }
        dragged.set(None);
    };
    el("label")
        .class("slider")
        .child(el("span").child(props.name))
        .child(
            el("input")
                .id(props.id)
                .attr("type", "range")
                .attr("min", least.to_string())
                .attr("max", most.to_string())
                .value(value.to_string())
                .attr("aria-valuetext", words.clone())
                .style(format!("--filled:{filled}%"))
                .on_input(drag)
                .on_change(let_go),
        )
        .child(el("output").child(words))
        .into()
}
