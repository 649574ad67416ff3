//! Runs a test in each browser.

use std::env;
use std::fs;
use std::io::{self, Write as _};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Instant;

use xtask::browser_tools::PAGE;
use xtask::failure::{Failure, Outcome};
use xtask::page::Form;
use xtask::progress::TOOK;
use xtask::project;
use xtask::setup::Browser;

use crate::browser::{Optimisation, results_folder};
use crate::look::Look;
use crate::page::Page;

/// Runs a test in each browser. The test also fails if a browser reports an error or a warning.
///
/// # Panics
///
/// If the test fails. A picture of the page is then in `target/e2e`.
pub fn in_each_browser(story: impl Fn(&Page) -> Outcome) {
    in_each_browser_as(&Look::default(), story);
}

/// The same as [`in_each_browser`], under certain conditions.
///
/// # Panics
///
/// If the test fails. A picture of the page is then in `target/e2e`.
pub fn in_each_browser_as(look: &Look, story: impl Fn(&Page) -> Outcome) {
    in_each_browser_on(&tested_page(), look, story);
}

/// The same as [`in_each_browser_as`], with the page in another folder.
///
/// # Panics
///
/// If the test fails. A picture of the page is then in `target/e2e`.
pub fn in_each_browser_on(folder: &Path, look: &Look, story: impl Fn(&Page) -> Outcome) {
    let mut failures = Vec::new();
    for browser in chosen_browsers() {
        if let Err(failure) = play(folder, browser, look, &story) {
            failures.push(format!("in {browser}: {failure}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Plays the story. WebKit's driver sometimes hangs, which says nothing about the page. Then the story starts again,
/// once, in a new browser.
fn play(folder: &Path, browser: Browser, look: &Look, story: &impl Fn(&Page) -> Outcome) -> Outcome {
    match play_once(folder, browser, look, story) {
        Err(End::BrowserHangs(failure)) => {
            eprintln!("the test starts again in a new browser, because {browser} hangs: {failure}");
            play_once(folder, browser, look, story)
        }
        ended => ended,
    }
    .map_err(|(End::TestFails(failure) | End::BrowserHangs(failure))| failure)
}

/// Why a story does not reach its end.
enum End {
    TestFails(Failure),
    BrowserHangs(Failure),
}

fn play_once(
    folder: &Path,
    browser: Browser,
    look: &Look,
    story: &impl Fn(&Page) -> Outcome,
) -> Result<(), End> {
    let page = Page::start_in(folder, browser, look, Optimisation::Late).map_err(End::BrowserHangs)?;
    let begin = Instant::now();
    let told = catch_unwind(AssertUnwindSafe(|| {
        story(&page).and_then(|()| page.expect_no_trouble()).and_then(|()| page.note_used_controls())
    }));
    report_time(browser, begin);
    if !matches!(told, Ok(Ok(()))) && !page.connection().hangs() {
        leave_traces(&page);
    }
    let outcome = told.unwrap_or_else(|panic| {
        eprintln!("(that was in {browser})");
        resume_unwind(panic)
    });
    outcome.map_err(if page.connection().hangs() { End::BrowserHangs } else { End::TestFails })
}

/// Tells `cargo xtask test` how long the test has taken, without the start of its browser.
fn report_time(browser: Browser, begin: Instant) {
    let seconds = begin.elapsed().as_secs_f64();
    let line = format!("{TOOK} {seconds:.1} s {browser} {}\n", thread::current().name().unwrap_or("story"));
    // The test program would hide the output of `eprint!`. A single write keeps the lines of two browsers apart.
    let _ = io::stderr().write_all(line.as_bytes());
}

/// Saves what helps to understand a failure: a picture, and the reports of the browser.
fn leave_traces(page: &Page) {
    let file = picture_file(page.browser());
    match file.and_then(|file| page.save_picture(&file).map(|()| file)) {
        Ok(file) => eprintln!("a picture of the page: {}", file.display()),
        Err(failure) => eprintln!("no picture of the page: {failure}"),
    }
    for report in page.reports().unwrap_or_default() {
        eprintln!("{} reported {report}", page.browser());
    }
}

fn picture_file(browser: Browser) -> Outcome<PathBuf> {
    Ok(results_folder()?.join(format!("{}-{browser}.png", name_of_the_test())))
}

/// The name of the running test, as a part of a file's name.
fn name_of_the_test() -> String {
    thread::current().name().unwrap_or("story").replace("::", "-")
}

/// The browsers in `RECRAFT_BROWSERS`, or else those in which all tests can run.
fn chosen_browsers() -> Vec<Browser> {
    let Ok(names) = env::var("RECRAFT_BROWSERS") else {
        return vec![Browser::Chromium, Browser::Firefox];
    };
    let unknown =
        |name: &str| Failure::new(format!("there is no browser called “{name}”")).at("RECRAFT_BROWSERS");
    let browsers: Outcome<Vec<_>> =
        names.split(',').map(|name| Browser::named(name).ok_or_else(|| unknown(name))).collect();
    browsers.unwrap_or_else(|failure| panic!("{failure}"))
}

/// The folder with the built page. `cargo xtask test e2e --quick` chooses the one that is built quickly.
pub fn tested_page() -> PathBuf {
    env::var(PAGE).ok().and_then(|form| Form::named(&form)).unwrap_or(Form::Release).folder()
}

/// Copies the built page to a folder with this name in `target/e2e`. A test can change the copy.
pub fn copy_of_the_page(name: &str) -> Outcome<PathBuf> {
    // The tests run in several browsers at the same time, and each browser needs its own copy.
    let browsers = chosen_browsers().iter().map(|browser| format!("-{browser}")).collect::<String>();
    let (from, to) = (tested_page(), project::root().join("target/e2e").join(format!("{name}{browsers}")));
    let _ = fs::remove_dir_all(&to);
    project::copy(&from, &to)?;
    Ok(to)
}

/// Copies the built page, and adds two artificial languages for tests: `en-XA`, and `ar-XB`, which is written
/// from right to left. Each call replaces the copy, so tests must share one call.
pub fn page_in_test_languages() -> Outcome<PathBuf> {
    let folder = copy_of_the_page("test-languages")?;
    xtask::words::add_for_tests(&folder)?;
    xtask::offline::add(&folder)?;
    Ok(folder)
}
