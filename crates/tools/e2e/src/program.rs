//! Gives tests access to the page's WebAssembly program.

use xtask::failure::Outcome;

use crate::page::Page;

const KEEP_EXPORTS: &str = "() => {
    const instantiate = WebAssembly.instantiate;
    WebAssembly.instantiate = async (...given) => {
        const made = await instantiate.apply(WebAssembly, given);
        window.recraftExports = (made.instance ?? made).exports;
        return made;
    };
}";

impl Page {
    /// Makes the exports of the program available to scripts, as `window.recraftExports`. This applies to all
    /// pages that open from now on.
    pub fn keep_exports(&self) -> Outcome {
        self.before_documents(KEEP_EXPORTS)
    }
}
