//! Records how long scripts run, as performance measures. The benchmark reads them.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use super::frame::performance;

/// One measure for each frame: time passes, the canvas is drawn, and the content of the panels is computed.
const FRAME: &str = "recraft-frame";
/// One measure for each uninterrupted stretch in which Yew renders.
const RENDERING: &str = "recraft-rendering";

/// Measures the update and the rendering of each frame, if it is enabled.
pub struct Stopwatch {
    enabled: bool,
    is_rendering: Rc<Cell<bool>>,
}

impl Stopwatch {
    pub fn new(enabled: bool) -> Self {
        Self { enabled, is_rendering: Rc::default() }
    }

    /// Measures the update of a frame, until the result is dropped.
    pub fn time_frame(&self) -> Option<Measure> {
        if self.enabled { Some(Measure::start(FRAME)) } else { None }
    }

    /// Measures until Yew returns control to the browser, which then runs microtasks before anything else.
    ///
    /// `Component::rendered` cannot end the measure: after 16 ms of work, Yew postpones that call until the browser has painted.
    pub fn time_rendering(&self) {
        if !self.enabled || self.is_rendering.get() {
            return;
        }
        self.is_rendering.set(true);
        let is_rendering = Rc::clone(&self.is_rendering);
        let measure = Measure::start(RENDERING);
        spawn_local(async move {
            drop(measure);
            is_rendering.set(false);
        });
    }
}

/// A running performance measure. It is recorded when it is dropped.
pub struct Measure {
    name: String,
    start_mark: String,
}

impl Measure {
    fn start(name: &str) -> Self {
        let start_mark = format!("{name}-start");
        if let Some(clock) = performance() {
            let _ = clock.mark(&start_mark);
        }
        Self { name: name.to_owned(), start_mark }
    }
}

impl Drop for Measure {
    fn drop(&mut self) {
        if let Some(clock) = performance() {
            let _ = clock.measure_with_start_mark(&self.name, &self.start_mark);
            clock.clear_marks_with_mark_name(&self.start_mark);
        }
    }
}

/// Runs some work, and records its duration as a performance measure with this name.
pub fn timed(name: &str, work: &mut dyn FnMut()) {
    let _measure = Measure::start(name);
    work();
}
