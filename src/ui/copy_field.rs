//! A text that the user can copy with one press.

use recraft_i18n::t;
use yew::prelude::*;

use crate::browser::copy_from;
use crate::ui::element::{button, div, el, p};

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The id of the field. The id of the button is `copy-` and this id.
    pub id: &'static str,
    pub label: &'static str,
    pub text: AttrValue,
    /// What the button says.
    pub verb: &'static str,
    pub is_primary: bool,
    /// What to do with the copied text, if this is not obvious.
    pub next: Option<&'static str>,
    /// Hears each press of the button, and each copy from the field.
    pub on_copy: Option<Callback<()>>,
}

#[component]
pub fn CopyField(props: &Props) -> Html {
    // The text that was copied last, and whether the browser allowed it.
    let latest = use_state(|| None::<(AttrValue, bool)>);
    let copied = latest.as_ref().and_then(|(text, copied)| (*text == props.text).then_some(*copied));
    let said = match copied {
        None => "",
        Some(true) => props.next.unwrap_or(t!("Copied.")),
        Some(false) => {
            t!("The browser does not allow this page to copy. The text is selected: press Ctrl+C or ⌘C.")
        }
    };
    let on_copy = props.on_copy.clone().unwrap_or_default();
    let copy = {
        let id = props.id;
        let text = props.text.clone();
        let latest = latest.clone();
        let on_copy = on_copy.clone();
        move |_: MouseEvent| {
            on_copy.emit(());
            let text = text.clone();
            let latest = latest.clone();
            copy_from(id, move |copied| latest.set(Some((text, copied))));
        }
    };
    let is_copied = copied == Some(true);
    div("copied")
        .child(
            // An input would drop the line breaks.
            el(if props.text.contains('\n') { "textarea" } else { "input" })
                .class("input mono")
                .id(props.id)
                .attr("readonly", true)
                .attr("spellcheck", "false")
                .label(props.label)
                .value(props.text.clone())
                .on_copy(on_copy.reform(|_: Event| ())),
        )
        .child(
            button("button")
                .class_if("primary", props.is_primary)
                .id(format!("copy-{}", props.id))
                .on_click(copy)
                .child(if is_copied { t!("Copied ✓") } else { props.verb }),
        )
        // The button shows that the text was copied, so this is only for screen readers, unless there is more to say.
        .child(
            p("dim")
                .class_if("hidden-visually", copied.is_none() || is_copied && props.next.is_none())
                .role("status")
                .child(said),
        )
        .into()
}
