//! The program of the workers that play many runs: searches, experiments and marks. Few readers need them, so
//! `assets/boot.js` loads it on request. Node runs the same program to draw films: see `npm/draw.js`.
#![expect(unreachable_pub, reason = "the page's program has the same module")]

mod serve;

use recraft_scenario::library::Entry;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {
    let clock = serve::scope().and_then(|scope| scope.performance());
    serve::serve_page(move |request, answer| {
        recraft_worker::serve_many_runs(
            request,
            &|| clock.as_ref().map_or(0.0, web_sys::Performance::now),
            answer,
        );
    });
}

/// Chooses the language of the next figures. Returns whether this is a table of texts.
#[wasm_bindgen]
#[must_use]
pub fn speak(table: String) -> bool {
    recraft_i18n::load(table).is_ok()
}

/// Draws a figure. The request and the answer are JSON, and `library` has the scenarios in the form that the page loads.
#[wasm_bindgen]
#[must_use]
pub fn figure(request: &str, library: &str) -> String {
    recraft_film::answer(request, &Entry::read(library))
}
