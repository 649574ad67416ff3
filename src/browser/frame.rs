//! The frame loop. It requests one animation frame at a time, and only while something moves.

use std::cell::{Cell, OnceCell};
use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// Requests animation frames from the browser. At most one request is pending.
pub struct FrameLoop {
    shared: Rc<Shared>,
}

type OnFrame = Closure<dyn FnMut(f64)>;

struct Shared {
    pending: Cell<Option<i32>>,
    /// Set only once, right after creation, because the closure refers to this struct.
    closure: OnceCell<OnFrame>,
}

impl FrameLoop {
    /// Calls `on_frame` with the time of each frame in milliseconds. The first frame needs a call of
    /// [`Self::request`].
    pub fn new(on_frame: impl Fn(f64) + 'static) -> Self {
        let shared = Rc::new(Shared { pending: Cell::new(None), closure: OnceCell::new() });
        let weak = Rc::downgrade(&shared);
        let closure = OnFrame::new(move |time_ms| {
            if let Some(shared) = weak.upgrade() {
                shared.pending.set(None);
                on_frame(time_ms);
            }
        });
        let _ = shared.closure.set(closure);
        Self { shared }
    }

    /// Requests one frame, unless a request is already pending.
    pub fn request(&self) {
        if self.shared.pending.get().is_some() {
            return;
        }
        if let (Some(closure), Some(window)) = (self.shared.closure.get(), super::window()) {
            self.shared.pending.set(window.request_animation_frame(closure.as_ref().unchecked_ref()).ok());
        }
    }
}

impl Drop for FrameLoop {
    fn drop(&mut self) {
        if let (Some(pending), Some(window)) = (self.shared.pending.take(), super::window()) {
            let _ = window.cancel_animation_frame(pending);
        }
    }
}

pub(super) fn performance() -> Option<web_sys::Performance> {
    super::window()?.performance()
}
