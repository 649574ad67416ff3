//! ReCraft Lab: the page and its workers, which run the same program.
#![expect(
    unreachable_pub,
    reason = "a program has no outside; `pub` says what a module offers its neighbours"
)]

mod activity;
mod app;
mod browser;
mod features;
mod msg;
mod page;
mod session;
mod ui;
mod work;

fn main() {
    let is_worker = browser::serve_page(|request, answer| {
        recraft_worker::serve(request, &browser::now_ms, answer);
    });
    if !is_worker {
        browser::load_words();
        browser::mount::<app::App>();
    }
}
