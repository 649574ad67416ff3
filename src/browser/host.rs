//! Exchanges messages with the page in which the lab is embedded.
//!
//! Only the parent, the opener and the frame's own scripts can send messages. If the address contains
//! `allow-origin`, only that origin is accepted. The response goes to the origin that the browser reports for
//! the sender.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::js_sys::{Array, Object, Reflect};
use web_sys::{Event, MessageEvent, Window};

use crate::browser::{FIELDS, Field, Fields, TEXT_MAX, TRACE_MAX, VERSION, Value, is_ours};

use super::dom::document;
use super::listen::Listener;

/// The sender of a message, and its origin.
#[derive(Clone, Debug, PartialEq)]
pub struct Peer {
    /// `None` for the frame's own scripts, which do not need a response.
    window: Option<Window>,
    /// The origin for the response. It is `*` for a page without an origin, for example one from the disk.
    origin: String,
}

impl Peer {
    /// A script in the lab's own frame.
    pub const OWN_FRAME: Self = Self { window: None, origin: String::new() };

    pub fn post(&self, kind: &'static str, fields: Vec<(&'static str, Value)>) {
        if let Some(window) = &self.window {
            post(window, &self.origin, kind, fields);
        }
    }
}

/// Receives messages from the embedding page until it is dropped.
pub struct Host {
    /// If set, only this origin can exchange messages with the lab.
    allowed: Option<String>,
    _listener: Listener,
}

impl Host {
    /// Passes each message for the lab to `on_message`.
    pub fn new(allowed: Option<String>, on_message: impl Fn(Peer, Fields) + 'static) -> Option<Self> {
        let window = super::window()?;
        let only = allowed.clone();
        let hear = move |event: Event| {
            let Some(event) = event.dyn_ref::<MessageEvent>() else { return };
            let Some(peer) = peer(event, only.as_deref()) else { return };
            let fields = fields(&event.data());
            if is_ours(&fields) {
                on_message(peer, fields);
            }
        };
        Some(Self { allowed, _listener: Listener::new(&window, "message", hear) })
    }

    /// Tells the embedding page something that it has not asked for. Any page that embeds the lab can receive this,
    /// unless the address allows only one origin.
    pub fn tell(&self, kind: &'static str, fields: &[(&'static str, Value)]) {
        let origin = self.allowed.as_deref().unwrap_or("*");
        hosts().for_each(|window| post(&window, origin, kind, fields.to_vec()));
    }
}

/// The windows that can send requests: the parent and the opener.
fn hosts() -> impl Iterator<Item = Window> {
    let own = super::window();
    let parent = own
        .as_ref()
        .and_then(|own| own.parent().ok().flatten())
        .filter(|parent| own.as_ref() != Some(parent));
    let opener =
        own.as_ref().and_then(|own| own.opener().ok()).and_then(|opener| opener.dyn_into::<Window>().ok());
    parent.into_iter().chain(opener)
}

/// The sender of a message, if it is allowed.
fn peer(event: &MessageEvent, allowed: Option<&str>) -> Option<Peer> {
    let source: JsValue = event.source()?.into();
    let own = super::window()?;
    if source == JsValue::from(own) {
        return Some(Peer::OWN_FRAME);
    }
    // A window of another origin is not an instance of this window's class, so it is found by comparison.
    let window = hosts().find(|host| JsValue::from(host.clone()) == source)?;
    let origin = event.origin();
    if allowed.is_some_and(|allowed| allowed != origin) {
        return None;
    }
    let origin = if origin.contains("://") { origin } else { "*".into() };
    Some(Peer { window: Some(window), origin })
}

/// The fields that the API knows. They cannot have getters, because the browser copies each message.
fn fields(data: &JsValue) -> Fields {
    if !data.is_object() || Array::is_array(data) {
        return FIELDS.map(|_| Field::Missing);
    }
    FIELDS.map(|name| {
        let length_max = if matches!(name, "trace" | "memento") { TRACE_MAX } else { TEXT_MAX };
        Reflect::get(data, &name.into()).map_or(Field::Other, |value| field(&value, length_max))
    })
}

fn field(value: &JsValue, length_max: u32) -> Field {
    if value.is_undefined() {
        return Field::Missing;
    }
    if let Some(text) = value.dyn_ref::<web_sys::js_sys::JsString>() {
        return if text.length() > length_max { Field::TooLong } else { Field::Text(text.into()) };
    }
    if let Some(number) = value.as_f64() {
        return Field::Number(number);
    }
    value.as_bool().map_or(Field::Other, Field::Flag)
}

fn post(window: &Window, origin: &str, kind: &'static str, mut fields: Vec<(&'static str, Value)>) {
    fields.extend([("recraft", Value::count(VERSION.into())), ("type", Value::text(kind))]);
    // Fails only for invalid origins. These come from the browser, or were checked.
    let _ = window.post_message(&js(&Value::Record(fields)), origin);
}

pub(super) fn js(value: &Value) -> JsValue {
    match value {
        Value::Nothing => JsValue::NULL,
        Value::Flag(flag) => JsValue::from_bool(*flag),
        Value::Number(number) => JsValue::from_f64(*number),
        Value::Text(text) => text.into(),
        Value::List(items) => items.iter().map(js).collect::<Array>().into(),
        Value::Record(fields) => {
            let object = Object::new();
            for (name, value) in fields {
                // Fails only for frozen objects, and this one is new.
                let _ = Reflect::set(&object, &(*name).into(), &js(value));
            }
            object.into()
        }
    }
}

/// Whether the lab is embedded in another page. `assets/embed.js` marks the root element in this case.
pub fn is_embedded() -> bool {
    let root = document().and_then(|document| document.document_element());
    root.is_some_and(|root| root.has_attribute("data-size"))
}

/// Whether a string is a valid origin: a scheme and a host.
pub fn is_origin(text: &str) -> bool {
    web_sys::Url::new(text).is_ok_and(|url| url.origin() == text && text != "null")
}
