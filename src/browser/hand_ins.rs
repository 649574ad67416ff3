//! The files with the hand-ins of a class. `assets/hand-ins.js` gives them to the unpacker.

use recraft_i18n::t;
use recraft_sim::codec::read_own;
use recraft_worker::Piece;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::js_sys::{Array, Function, Promise, Reflect, Uint8Array, global};
use web_sys::{DataTransfer, Element, Event, HtmlInputElement};
use yew::Callback;

use super::dom::{element, target};

/// The endings of the files that can contain hand-ins, but neither a scenario nor a log.
const CONTAINERS: [&str; 7] = [".zip", ".xlsx", ".docx", ".ods", ".odt", ".eml", ".mbox"];

fn field(of: &JsValue, name: &str) -> JsValue {
    Reflect::get(of, &name.into()).unwrap_or_default()
}

fn call(of: &JsValue, name: &str, argument: &JsValue) -> JsValue {
    let function = field(of, name).dyn_into::<Function>();
    function.and_then(|function| function.call1(of, argument)).unwrap_or_default()
}

/// Whether these dropped files are meant as hand-ins.
pub(super) fn are_hand_ins(dropped: &DataTransfer) -> bool {
    let is_container = |item: JsValue| {
        let name =
            field(&call(&item, "getAsFile", &JsValue::UNDEFINED), "name").as_string().unwrap_or_default();
        field(&call(&item, "webkitGetAsEntry", &JsValue::UNDEFINED), "isDirectory").is_truthy()
            || CONTAINERS.iter().any(|ending| name.to_ascii_lowercase().ends_with(ending))
    };
    element::<Element>("marks").is_some() || Array::from(&field(dropped, "items")).iter().any(is_container)
}

/// Unpacks the files that were dropped with this event, or chosen with its field.
pub fn unpack_hand_ins(event: &Event, then: Callback<Result<Vec<Piece>, String>>) {
    let pieces = Promise::resolve(&call(&global(), "recraftHandIns", event));
    // So the teacher can choose the same files again.
    if event.type_() == "change"
        && let Some(field) = target::<HtmlInputElement>(event)
    {
        field.set_value("");
    }
    spawn_local(async move {
        let code = JsFuture::from(pieces).await.ok().and_then(|code| code.dyn_into::<Uint8Array>().ok());
        let why = || t!("The files could not be read. Check your connection, and try again.").to_owned();
        then.emit(code.and_then(|code| read_own(&code.to_vec()).ok()).ok_or_else(why));
    });
}
