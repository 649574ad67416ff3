//! Web Workers: a [`Program`] on its own thread. The page and the
//! worker exchange bytes.
//!
//! `assets/boot.js` starts the worker with a module that the page has compiled once. When the worker is
//! ready, it sends one empty message. An earlier request would be lost, so it waits for this message.
//! Dropping a worker stops it.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use recraft_i18n::t;
use recraft_worker::Program;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::js_sys::Uint8Array;
use web_sys::{Event, MessageEvent};

use super::frame::performance;
use super::listen::Listener;

pub struct Worker {
    pub program: Program,
    inner: Rc<Inner>,
    _listeners: [Listener; 2],
}

/// Why a worker has not responded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkFailure {
    /// The browser does not support workers, or does not allow them on this page.
    NoWorkers,
    /// The program could not be loaded.
    NotLoaded,
    BrokeDown,
}

impl WorkFailure {
    /// The error message for the user.
    pub fn words(self) -> &'static str {
        match self {
            Self::NoWorkers => t!("This browser cannot do this: it does not support Web Workers."),
            Self::NotLoaded => {
                t!("A part of the lab could not be loaded. Check your connection and reload the page.")
            }
            Self::BrokeDown => t!("Something went wrong. Try again."),
        }
    }
}

type Hear = Rc<dyn Fn(Result<Vec<u8>, WorkFailure>)>;

struct Inner {
    worker: web_sys::Worker,
    ready: Cell<bool>,
    failed: Cell<bool>,
    /// The request that waits until the worker is ready.
    request: RefCell<Option<Vec<u8>>>,
    hear: RefCell<Option<Hear>>,
}

impl Worker {
    /// Starts a worker. `None` if the browser does not support workers, or does not allow them on this page.
    pub fn start(program: Program) -> Option<Self> {
        let name = match program {
            Program::Page => None,
            Program::Logs => Some("log_reader"),
            Program::ManyRuns => Some("many_runs"),
        };
        let worker = start_worker(name).ok()?;
        let inner = Rc::new(Inner {
            worker: worker.clone(),
            ready: Cell::default(),
            failed: Cell::default(),
            request: RefCell::default(),
            hear: RefCell::default(),
        });
        let hearing = inner.clone();
        let failing = inner.clone();
        let listeners = [
            Listener::new(&worker, "message", move |event| hearing.hear(&event)),
            Listener::new(&worker, "error", move |event| {
                event.prevent_default();
                failing.fail(if failing.ready.get() {
                    WorkFailure::BrokeDown
                } else {
                    WorkFailure::NotLoaded
                });
            }),
        ];
        Some(Self { program, inner, _listeners: listeners })
    }

    /// Sends a request. From now on, `hear` gets all messages of the worker. After a failure, there are no
    /// more messages.
    pub fn ask(&self, request: Vec<u8>, hear: impl Fn(Result<Vec<u8>, WorkFailure>) + 'static) {
        self.inner.hear.replace(Some(Rc::new(hear)));
        if self.inner.ready.get() {
            self.inner.send(&request);
        } else {
            self.inner.request.replace(Some(request));
        }
    }

    /// Withdraws the request. `false` if the worker already works on it.
    pub fn withdraw(&self) -> bool {
        self.inner.hear.take();
        self.inner.request.take().is_some()
    }

    pub fn has_failed(&self) -> bool {
        self.inner.failed.get()
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.inner.worker.terminate();
        self.inner.hear.take();
    }
}

impl Inner {
    fn hear(&self, event: &Event) {
        let bytes =
            event.dyn_ref().and_then(|event: &MessageEvent| event.data().dyn_into::<Uint8Array>().ok());
        match bytes.map(|bytes| bytes.to_vec()) {
            None => self.fail(WorkFailure::NotLoaded),
            Some(bytes) if self.ready.get() => self.tell(Ok(bytes)),
            Some(_) => {
                self.ready.set(true);
                if let Some(words) = recraft_i18n::source() {
                    // Fails only for values that cannot be copied, and a string can.
                    let _ = self.worker.post_message(&words.into());
                }
                if let Some(request) = self.request.take() {
                    self.send(&request);
                }
            }
        }
    }

    fn send(&self, request: &[u8]) {
        if self.worker.post_message(&Uint8Array::from(request)).is_err() {
            self.fail(WorkFailure::BrokeDown);
        }
    }

    fn tell(&self, heard: Result<Vec<u8>, WorkFailure>) {
        // A clone, because the callback may send the next request at once.
        let hear = self.hear.borrow().clone();
        if let Some(hear) = hear {
            hear(heard);
        }
    }

    fn fail(&self, failure: WorkFailure) {
        self.failed.set(true);
        let hear = self.hear.take();
        if let Some(hear) = hear {
            hear(Err(failure));
        }
    }
}

/// How many workers can run at the same time. Some browsers tell a lower number, or none.
pub fn cores() -> u64 {
    let told = super::window().map(|window| window.navigator().hardware_concurrency());
    told.map_or(1, |cores| cores.max(1.0) as u64)
}

#[wasm_bindgen]
extern "C" {
    /// See `assets/boot.js`.
    #[wasm_bindgen(catch, js_name = recraftWorker)]
    fn start_worker(program: Option<&str>) -> Result<web_sys::Worker, JsValue>;

    #[wasm_bindgen(catch, js_name = recraftReadLog)]
    async fn read_log(request: Vec<u8>, words: Option<String>) -> Result<JsValue, JsValue>;
}

/// Runs [`Program::Logs`] without a worker. The page waits while it reads.
pub fn read_log_here(request: Vec<u8>, hear: impl FnOnce(Result<Vec<u8>, WorkFailure>) + 'static) {
    spawn_local(async move {
        let answer = read_log(request, recraft_i18n::source().map(Into::into)).await;
        let bytes = answer.ok().and_then(|bytes| bytes.dyn_into::<Uint8Array>().ok());
        hear(bytes.map(|bytes| bytes.to_vec()).ok_or(WorkFailure::NotLoaded));
    });
}

/// When the page was opened, in microseconds since 1970.
pub fn opened_at_us() -> u64 {
    performance().map_or(0, |clock| (clock.time_origin() * 1000.0) as u64)
}

/// The time since the page was opened, in milliseconds.
pub fn now_ms() -> f64 {
    performance().map_or(0.0, |clock| clock.now())
}
