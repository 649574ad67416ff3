//! The worker's side of a Web Worker: it gets requests from the page, and sends answers.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Uint8Array;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

/// `None` on the page.
pub fn scope() -> Option<DedicatedWorkerGlobalScope> {
    web_sys::js_sys::global().dyn_into().ok()
}

/// In a worker: passes each request of the page to `serve`, which can respond several times. Returns `false`
/// if this is not a worker.
pub fn serve_page(serve: impl Fn(&[u8], &mut dyn FnMut(&[u8])) + 'static) -> bool {
    let Some(scope) = scope() else { return false };
    let page = scope.clone();
    let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        // A string contains the texts in the reader's language. It comes before the first request.
        if let Some(words) = event.data().as_string() {
            let _ = recraft_i18n::load(words);
        }
        if let Ok(request) = event.data().dyn_into::<Uint8Array>() {
            serve(&request.to_vec(), &mut |answer| post(&page, answer));
        }
    });
    scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    // The listener stays until the worker stops.
    on_message.forget();
    post(&scope, &[]);
    true
}

fn post(page: &DedicatedWorkerGlobalScope, bytes: &[u8]) {
    // Fails only for values that cannot be copied, and bytes can.
    let _ = page.post_message(&Uint8Array::from(bytes));
}
