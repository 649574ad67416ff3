//! The program of the worker that reads the logs of other clusters. Few readers need it, so `assets/boot.js` loads it on
//! request.
#![expect(unreachable_pub, reason = "the page's program has the same module")]

mod serve;

use wasm_bindgen::prelude::wasm_bindgen;

fn main() {
    serve::serve_page(recraft_worker::serve_logs);
}

/// The answer to a request, for a page that allows no workers. `words` is the table of texts.
#[wasm_bindgen]
#[must_use]
pub fn answer(request: &[u8], words: Option<String>) -> Vec<u8> {
    // The page has already loaded the same table.
    let _ = words.map(recraft_i18n::load);
    let mut last = Vec::new();
    recraft_worker::serve_logs(request, &mut |answer| last = answer.to_vec());
    last
}
