//! The program that parses the text of a lecture. Few readers need it, so `assets/boot.js` loads it on request. It is fast, so it
//! runs on the page's own thread.

use recraft_sim::codec;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {}

/// Takes the code of a list of texts, and returns the code of their documents.
#[wasm_bindgen]
#[must_use]
pub fn parse(texts: &[u8]) -> Vec<u8> {
    let texts: Vec<String> = codec::read_own(texts).unwrap_or_default();
    codec::write(&recraft_markdown::parse(&texts))
}
