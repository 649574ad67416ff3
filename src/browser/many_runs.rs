//! The program of the workers that play many runs: searches, experiments and marks. Few readers need them, so
//! `assets/boot.js` loads it on request.
#![expect(unreachable_pub, reason = "the page's program has the same module")]

mod serve;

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
