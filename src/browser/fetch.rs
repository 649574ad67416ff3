//! Loads files from the same site.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Response;

/// Loads a text from the same site, and passes it to `then`. `None` if it cannot be loaded.
pub fn fetch(address: &str, then: impl FnOnce(Option<String>) + 'static) {
    let address = address.to_owned();
    spawn_local(async move { then(text(&address).await.ok()) });
}

async fn text(address: &str) -> Result<String, JsValue> {
    let window = super::window().ok_or(JsValue::NULL)?;
    let response: Response = JsFuture::from(window.fetch_with_str(address)).await?.dyn_into()?;
    if !response.ok() {
        return Err(JsValue::NULL);
    }
    JsFuture::from(response.text()?).await?.as_string().ok_or(JsValue::NULL)
}
