//! Lets native tests read and click the elements of a page. Yew hides the listeners of a finished element, so they are noted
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
    let mut control = Control { text: parts.children.iter().map(text).collect(), on_click: None };
    if parts.attribute("disabled").is_none() {
        let mut listeners = parts.listeners.iter().flatten();
        control.on_click = listeners.find(|listener| listener.kind() == ListenerKind::onclick).cloned();
    }
    CONTROLS.with_borrow_mut(|controls| controls.insert(id, control));
}

fn text(html: &Html) -> String {
    match html {
        Html::VText(own) => own.text.to_string(),
        Html::VTag(tag) => tag.children().map(text).unwrap_or_default(),
        Html::VList(list) => list.iter().map(text).collect(),
        _ => String::new(),
    }
}
