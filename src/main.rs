//! ReCraft Lab: the page, and the workers that read its scenarios.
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
    if !browser::serve_page(recraft_worker::serve) {
        browser::load_words();
        browser::mount::<app::App>();
    }
}
