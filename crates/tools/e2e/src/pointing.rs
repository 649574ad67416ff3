//! Controls the keyboard, the mouse and touch.

use serde_json::{Value, json};
use xtask::failure::Outcome;

use crate::page::Page;

/// Keys without a character, for [`Page::press`].
pub mod key {
    pub const ENTER: &str = "\u{E007}";
    pub const TAB: &str = "\u{E004}";
    pub const ESCAPE: &str = "\u{E00C}";
    pub const SPACE: &str = " ";
    pub const BACKSPACE: &str = "\u{E003}";
    pub const DELETE: &str = "\u{E017}";
    pub const LEFT: &str = "\u{E012}";
    pub const UP: &str = "\u{E013}";
    pub const RIGHT: &str = "\u{E014}";
    pub const DOWN: &str = "\u{E015}";
    pub const HOME: &str = "\u{E011}";
    pub const END: &str = "\u{E010}";
    pub const PAGE_UP: &str = "\u{E00E}";
    pub const PAGE_DOWN: &str = "\u{E00F}";
    pub const SHIFT: &str = "\u{E008}";
    pub const CONTROL: &str = "\u{E009}";
    pub const ALT: &str = "\u{E00A}";
}

impl Page {
    /// Presses keys one after the other. They go to the element that has the keyboard focus.
    pub fn press(&self, keys: &str) -> Outcome {
        self.press_holding("", keys)
    }

    /// Presses keys while other keys are held down.
    pub fn press_holding(&self, held: &str, keys: &str) -> Outcome {
        let stroke = |kind: &str, key: char| json!({ "type": kind, "value": key.to_string() });
        let mut strokes: Vec<Value> = held.chars().map(|key| stroke("keyDown", key)).collect();
        strokes.extend(keys.chars().flat_map(|key| [stroke("keyDown", key), stroke("keyUp", key)]));
        strokes.extend(held.chars().rev().map(|key| stroke("keyUp", key)));
        self.act(&json!({ "type": "key", "id": "keyboard", "actions": strokes }))
    }

    /// Clicks a point of the window, in CSS pixels. Items on a canvas have no element to click.
    pub fn click_at(&self, x: f64, y: f64) -> Outcome {
        self.point("mouse", &[moved(x, y, 0), down(), up()])
    }

    /// Clicks a point twice, as quickly as people do.
    pub fn double_click_at(&self, x: f64, y: f64) -> Outcome {
        let pause = json!({ "type": "pause", "duration": 80 });
        self.point("mouse", &[moved(x, y, 0), down(), up(), pause, down(), up()])
    }

    /// Taps a point of the window with a finger.
    pub fn tap_at(&self, x: f64, y: f64) -> Outcome {
        self.point("touch", &[moved(x, y, 0), down(), up()])
    }

    /// Moves the mouse over a point of the window.
    pub fn hover_at(&self, x: f64, y: f64) -> Outcome {
        self.point("mouse", &[moved(x, y, 0)])
    }

    pub fn drag(&self, from: (f64, f64), to: (f64, f64)) -> Outcome {
        self.drag_as("mouse", from, to)
    }

    /// Starts a drag that a test can examine before it calls [`Self::mouse_up`].
    pub fn mouse_down(&self, x: f64, y: f64) -> Outcome {
        self.point("mouse", &[moved(x, y, 0), down()])
    }

    /// Moves the mouse without releasing its button.
    pub fn mouse_move(&self, x: f64, y: f64) -> Outcome {
        self.continue_pointing("mouse", &[moved(x, y, 0)])
    }

    pub fn mouse_up(&self) -> Outcome {
        self.continue_pointing("mouse", &[up()])
    }

    /// Drags with a finger.
    pub fn drag_by_touch(&self, from: (f64, f64), to: (f64, f64)) -> Outcome {
        self.drag_as("touch", from, to)
    }

    fn drag_as(&self, kind: &str, from: (f64, f64), to: (f64, f64)) -> Outcome {
        let halfway = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        let way = [
            moved(from.0, from.1, 0),
            down(),
            moved(halfway.0, halfway.1, 100),
            moved(to.0, to.1, 100),
            up(),
        ];
        self.point(kind, &way)
    }

    fn point(&self, kind: &str, actions: &[Value]) -> Outcome {
        // A test is faster than a person. Without this, the driver would join two separate clicks to a double click.
        self.command_here("input.releaseActions", json!({}))?;
        self.continue_pointing(kind, actions)
    }

    fn continue_pointing(&self, kind: &str, actions: &[Value]) -> Outcome {
        self.act(&json!({
            "type": "pointer", "id": kind, "parameters": { "pointerType": kind }, "actions": actions,
        }))
    }

    fn act(&self, source: &Value) -> Outcome {
        // The lab ignores a press that comes faster than a person can react to a new caption.
        self.wait_until("the caption to take presses", || {
            self.script("return !document.querySelector(':root[data-just-arrived]');")
        })?;
        self.command_here("input.performActions", json!({ "actions": [source] })).map(drop)
    }
}

/// WebDriver accepts only whole pixels.
fn moved(x: f64, y: f64, duration_ms: u32) -> Value {
    json!({ "type": "pointerMove", "duration": duration_ms, "x": x.round() as i64, "y": y.round() as i64 })
}

fn down() -> Value {
    json!({ "type": "pointerDown", "button": 0 })
}

fn up() -> Value {
    json!({ "type": "pointerUp", "button": 0 })
}
