//! The program of the worker that reads the logs of other clusters. Few readers need it, so `assets/boot.js` loads it on
//! request.
#![expect(unreachable_pub, reason = "the page's program has the same module")]

mod serve;

fn main() {
    serve::serve_page(recraft_worker::serve_logs);
}
