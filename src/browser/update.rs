//! The page's side of `assets/updates.js`, which finds newer builds of the lab.

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::spawn_local;

use super::Listener;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_name = recraftPrepareUpdate)]
    async fn prepare() -> Result<JsValue, JsValue>;
}

/// Calls `on_outdated` when the site has a newer build than this page.
pub fn on_outdated(on_outdated: impl Fn() + 'static) -> Option<Listener> {
    let window = super::window()?;
    Some(Listener::new(&window, "recraft-outdated", move |_| on_outdated()))
}

/// Makes the next load of the page show the newer build. `then` hears whether this has worked.
pub fn prepare_update(then: impl FnOnce(bool) + 'static) {
    spawn_local(async move { then(prepare().await.is_ok()) });
}
