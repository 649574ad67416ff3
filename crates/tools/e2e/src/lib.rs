//! Controls the built page in real browsers, as a user does: for end-to-end tests, pictures and the
//! benchmark.
//!
//! The tests are in `tests/stories`, and `cargo doc -p recraft-e2e --open` documents their API.
//!
//! Each test is written once, and runs in Chromium and in Firefox. It tests the release build, which is
//! served under a path, as many static hosts do:
//!
//! ```no_run
//! use recraft_e2e::in_each_browser;
//!
//! // In a test file this is a #[test].
//! fn the_user_pauses() {
//!     in_each_browser(|page| {
//!         page.open("preset=five")?;
//!         page.by_role("button", "Pause")?.click()?;
//!         page.by_role("button", "Play")?;
//!         Ok(())
//!     });
//! }
//! ```
//!
//! - [`Page`] opens the page, finds [`Element`]s, presses keys, moves the pointer, runs scripts and takes
//!   pictures. It finds elements by the role and name for screen readers, by test id, or by CSS.
//! - `page.open` keeps the side column open, while `page.open_as_is` shows what a visitor sees. Open views with
//!   `page.show(name)`, and read events with `page.wait_for_event`.
//! - Methods that look for an element *wait* for it, up to [`Page::PATIENCE`]. If they fail, they say what
//!   they waited for. No test waits for a time: [`Page::wait_for_rest`] waits until nothing more happens.
//! - The page gets the same seeds in each test, also if its address names none.
//! - All reports of the browser are stored. A test fails if there was an error or a warning in the console,
//!   an uncaught exception or a failed request ([`Page::trouble`]).
//! - A browser serves many tests, one after the other. Each test has its own server and its own profile.
//! - A test that fails leaves a picture in `target/e2e`.
//! - The tests also record there which controls are on the checked pages ([`Page::expect_accessible`]), and
//!   which ones they use. `cargo xtask test soak e2e` lists the controls that no test has used.
//!
//! `cargo xtask test stories` runs the main tests, `cargo xtask test e2e` the short ones, and `cargo xtask test soak e2e` all.
//! `--browser firefox` and `--name TEST` select some of them. After the first run, `cargo test -p recraft-e2e` works, too, and `RECRAFT_BROWSERS=firefox`
//! selects a browser.

mod audit;
mod bidi;
mod browser;
mod chromium;
mod classic;
mod connection;
mod console;
mod controls;
mod element;
mod lab;
mod look;
mod page;
mod pointing;
mod program;
mod rest;
mod script;
mod story;
mod webkit;

pub use console::{Level, Report};
pub use element::Element;
pub use look::{Look, Scheme, Size};
pub use page::Page;
pub use pointing::key;
pub use story::{
    copy_of_the_page, in_each_browser, in_each_browser_as, in_each_browser_on, page_in_test_languages,
    tested_page,
};
pub use xtask::failure::{Failure, OrFail, Outcome, exit_code};
pub use xtask::setup::{Browser, generators};
pub use xtask::site::{Running, Site};
