//! Lets native tests read, click and type into the elements of a page. Yew hides the listeners of a finished element, so they are noted
//! while it is built.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use yew::Html;
use yew::virtual_dom::{Listener, ListenerKind};

use super::Parts;

pub struct Control {
    pub text: String,
    /// `None` if the element is disabled, or takes no clicks.
    pub on_click: Option<Rc<dyn Listener>>,
    /// What a field calls when its text changes, and when the change is finished. Empty for other elements.
    pub on_typing: Vec<Rc<dyn Listener>>,
    /// The text in a field.
    pub value: String,
    pub is_pressed: bool,
}

/// By id. The answers to a question are `choice-0` and so on.
pub type Controls = BTreeMap<String, Control>;

thread_local! {
    static CONTROLS: RefCell<Controls> = RefCell::default();
}

pub fn of(render: impl FnOnce() -> Html) -> Controls {
    CONTROLS.take();
    drop(render());
    CONTROLS.take()
}

pub(super) fn note(parts: &Parts) {
    let id = match (parts.attribute("id"), parts.attribute("data-choice")) {
        (Some(id), _) => id.to_owned(),
        (None, Some(index)) => format!("choice-{index}"),
        (None, None) => return,
    };
    let control = Control {
        text: parts.children.iter().map(text).collect(),
        on_click: listener(parts, &ListenerKind::onclick),
        on_typing: [ListenerKind::oninput, ListenerKind::onchange]
            .iter()
            .filter_map(|kind| listener(parts, kind))
            .collect(),
        value: parts.value.as_deref().unwrap_or_default().to_owned(),
        is_pressed: parts.attribute("aria-pressed") == Some("true"),
    };
    CONTROLS.with_borrow_mut(|controls| controls.insert(id, control));
}

/// A disabled element gets no events.
fn listener(parts: &Parts, kind: &ListenerKind) -> Option<Rc<dyn Listener>> {
    if parts.attribute("disabled").is_some() {
        return None;
    }
    parts.listeners.iter().flatten().find(|listener| listener.kind() == *kind).cloned()
}

/// All text of an element and its children.
pub fn text(html: &Html) -> String {
    match html {
        Html::VText(own) => own.text.to_string(),
        Html::VTag(tag) => tag.children().map_or_default(text),
        Html::VList(list) => list.iter().map(text).collect(),
        _ => String::new(),
    }
}
