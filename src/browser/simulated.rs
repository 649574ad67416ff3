//! A browser for native tests: a URL, a clock, the library's file and workers. Each test has its own thread, and so its own browser.

#![expect(
    clippy::unused_self,
    clippy::unnecessary_wraps,
    reason = "these are the signatures of the real adapters"
)]

use std::cell::RefCell;
use std::sync::LazyLock;

use recraft_share::LinkError;
use recraft_translations::scenarios::{COURSE, Translations, file};
use recraft_worker::Program;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, MouseEvent};

use super::{Value, Way, WorkFailure};

#[derive(Default)]
pub struct Browser {
    /// The part of the URL from `?` on.
    pub place: String,
    /// The name of the present entry of the history.
    pub entry: Option<String>,
    /// The entries to which Back and Forward lead. The nearest one is the last.
    pub earlier: Vec<HistoryEntry>,
    pub later: Vec<HistoryEntry>,
    pub is_embedded: bool,
    pub reduces_motion: bool,
    pub is_narrow: bool,
    /// Whether a newer build cannot be fetched.
    pub is_offline: bool,
    /// How often the page has asked to be loaded again.
    pub reloads: u32,
    pub now_ms: f64,
    /// When the page was loaded. It tells two visits apart.
    pub opened_at_us: u64,
    /// The text of the field into which a test has typed last.
    pub typed: String,
    /// The text of the file that was saved last.
    pub saved: String,
    /// What the script of a learning platform has heard.
    pub results: Vec<Value>,
    /// The responses of the network and of workers that have not arrived yet.
    pub responses: Vec<Box<dyn FnOnce()>>,
}

pub struct HistoryEntry {
    name: Option<String>,
    place: String,
}

thread_local! {
    pub static BROWSER: RefCell<Browser> = RefCell::default();
}

pub fn place() -> String {
    BROWSER.with_borrow(|browser| browser.place.clone())
}

pub fn query() -> String {
    place().trim_start_matches('?').to_owned()
}

pub fn entry() -> Option<String> {
    BROWSER.with_borrow(|browser| browser.entry.clone())
}

pub fn replace_entry(name: Option<&str>, place: &str) {
    BROWSER.with_borrow_mut(|browser| {
        browser.entry = name.map(str::to_owned);
        browser.place = place.to_owned();
    });
}

pub fn push_entry(name: &str, place: &str) {
    let left = current_entry();
    BROWSER.with_borrow_mut(|browser| {
        browser.earlier.push(left);
        browser.later.clear();
    });
    replace_entry(Some(name), place);
}

/// Adds the entry for a URL that the user has typed. It has no name yet.
pub fn navigate(place: &str) {
    push_entry("", place);
    replace_entry(None, place);
}

fn current_entry() -> HistoryEntry {
    HistoryEntry { name: entry(), place: place() }
}

/// Presses Back or Forward, and returns the name of the entry.
pub fn go(is_back: bool) -> String {
    let left = current_entry();
    let reached = BROWSER.with_borrow_mut(|browser| {
        if is_back {
            browser.later.push(left);
            browser.earlier.pop()
        } else {
            browser.earlier.push(left);
            browser.later.pop()
        }
    });
    let HistoryEntry { name, place } = reached.expect("the history ends here");
    replace_entry(name.as_deref(), &place);
    name.unwrap_or_default()
}

pub fn is_embedded() -> bool {
    BROWSER.with_borrow(|browser| browser.is_embedded)
}

pub fn now_ms() -> f64 {
    BROWSER.with_borrow(|browser| browser.now_ms)
}

pub fn opened_at_us() -> u64 {
    BROWSER.with_borrow(|browser| browser.opened_at_us)
}

pub const fn fresh_seed() -> u64 {
    7
}

/// An event for a listener. Only [`click_count`] and [`value_of`] can read it.
pub fn event() -> Event {
    JsValue::NULL.unchecked_into()
}

pub const fn click_count(_: &MouseEvent) -> i32 {
    1
}

pub const fn prevent_default(_: &Event) {}

pub fn value_of(_: &Event) -> String {
    BROWSER.with_borrow(|browser| browser.typed.clone())
}

pub fn save(_name: &str, _kind: &str, text: &str) -> bool {
    BROWSER.with_borrow_mut(|browser| text.clone_into(&mut browser.saved));
    true
}

pub fn tell_result(detail: &Value) {
    BROWSER.with_borrow_mut(|browser| browser.results.push(detail.clone()));
}

fn respond_later(response: impl FnOnce() + 'static) {
    BROWSER.with_borrow_mut(|browser| browser.responses.push(Box::new(response)));
}

/// Each URL has the English lessons.
pub fn fetch(_address: &str, then: impl FnOnce(Option<String>) + 'static) {
    static LESSONS: LazyLock<Option<String>> = LazyLock::new(|| file(&COURSE, &Translations::new()).ok());
    respond_later(move || then(LESSONS.clone()));
}

pub fn prepare_update(then: impl FnOnce(bool) + 'static) {
    let is_ready = !BROWSER.with_borrow(|browser| browser.is_offline);
    respond_later(move || then(is_ready));
}

pub fn reload() {
    BROWSER.with_borrow_mut(|browser| browser.reloads += 1);
}

/// This browser has no compression.
pub fn pack(
    _way: Way,
    _bytes: Vec<u8>,
    _max: usize,
    then: impl FnOnce(Result<Vec<u8>, LinkError>) + 'static,
) {
    respond_later(move || then(Err(LinkError::Packed)));
}

#[derive(Clone, Debug)]
pub struct MarkdownParser;

impl MarkdownParser {
    pub fn load(then: impl FnOnce(Option<Self>) + 'static) {
        respond_later(move || then(Some(Self)));
    }

    pub fn parse(&self, texts: impl Iterator<Item = String>) -> Option<Vec<recraft_markdown::Document>> {
        Some(recraft_markdown::parse(&texts.collect::<Vec<_>>()))
    }
}

pub struct Worker {
    pub program: Program,
}

impl Worker {
    pub const fn start(program: Program) -> Option<Self> {
        Some(Self { program })
    }

    pub fn ask(&self, request: Vec<u8>, hear: impl Fn(Result<Vec<u8>, WorkFailure>) + 'static) {
        let program = self.program;
        respond_later(move || {
            let answer = &mut |answer: &[u8]| hear(Ok(answer.to_vec()));
            match program {
                Program::Page => recraft_worker::serve(&request, answer),
                Program::Logs => recraft_worker::serve_logs(&request, answer),
                Program::ManyRuns => recraft_worker::serve_many_runs(&request, &now_ms, answer),
            }
        });
    }

    pub const fn withdraw(&self) -> bool {
        false
    }

    pub const fn has_failed(&self) -> bool {
        false
    }
}

pub struct Media {
    query: String,
}

impl Media {
    pub fn new(query: &str, _on_change: impl Fn()) -> Self {
        Self { query: query.into() }
    }

    pub fn matches(&self) -> bool {
        BROWSER.with_borrow(|browser| {
            (browser.reduces_motion && self.query.contains("reduced-motion"))
                || (browser.is_narrow && self.query.contains("max-width"))
        })
    }
}

/// A test sends the frames itself.
pub struct FrameLoop;

impl FrameLoop {
    pub fn new(_on_frame: impl Fn(f64)) -> Self {
        Self
    }

    pub const fn request(&self) {}
}

/// A timer that never runs out.
pub struct Timeout;

impl Timeout {
    pub fn new(_ms: u32, _then: impl FnOnce()) -> Self {
        Self
    }

    pub const fn forget(self) {}
}
