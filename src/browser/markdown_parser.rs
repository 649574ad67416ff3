//! The page's side of the program in `markdown.rs`.

use recraft_markdown::Document;
use recraft_sim::codec;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::js_sys::{Function, Uint8Array};

#[wasm_bindgen]
extern "C" {
    /// Resolves to the parser's function. `assets/boot.js` provides this, because it knows where the programs are.
    #[wasm_bindgen(catch, js_name = recraftMarkdown)]
    async fn load_parser() -> Result<JsValue, JsValue>;
}

#[derive(Clone, Debug)]
pub struct MarkdownParser(Function);

impl MarkdownParser {
    /// `then` gets `None` if the program cannot be loaded.
    pub fn load(then: impl FnOnce(Option<Self>) + 'static) {
        spawn_local(async move { then(load_parser().await.and_then(JsCast::dyn_into).ok().map(Self)) });
    }

    /// `None` if the program has failed.
    pub fn parse(&self, texts: impl Iterator<Item = String>) -> Option<Vec<Document>> {
        let request = codec::write(&texts.collect::<Vec<_>>());
        let response = self.0.call1(&JsValue::NULL, &Uint8Array::from(&request[..])).ok()?;
        codec::read_own(&response.dyn_into::<Uint8Array>().ok()?.to_vec()).ok()
    }
}
