//! Tells the other scripts of this page how far the reader has come in a lesson or a task.
//!
//! The page itself sends nothing to a server. In a package for a learning platform, there is a script beside
//! it that speaks the platform's language. This script listens to the event `recraft-result` of the window:
//!
//! ```js
//! addEventListener("recraft-result", ({ detail }) => {
//!   // { kind: "lesson", name: "02-leader-election", title: "Electing a leader", completed: false, score: 0.25, answers: [true, false, null, null] }
//! });
//! ```
//!
//! | Field | Value |
//! | --- | --- |
//! | `kind` | `"lesson"` or `"task"` |
//! | `name` | the name in the course, or an empty string if it does not belong to the course |
//! | `title` | its title, in the language of the page |
//! | `completed` | whether the reader has reached the end of the lesson, or the goal of the task |
//! | `score` | from 0 to 1. In a lesson, it is the share of the questions whose first answer was right. A lesson without questions has the score 1 at its end. The score of a task is 1 when the goal is reached, and 0 before |
//! | `answers` | for each question with choices, whether its first answer was right, or `null` while it has none |
//!
//! The event comes when a lesson or task opens, and after each change of these fields. It comes first when the
//! page has started, so the script must listen from the beginning. The browser remembers the first answers, but
//! a reader can begin again in another one. So the script has to keep them itself.

use web_sys::{CustomEvent, CustomEventInit};

use super::host::js;
use super::message::Value;

/// Sends the event with this detail.
pub fn tell_result(detail: &Value) {
    let Some(window) = super::window() else { return };
    let options = CustomEventInit::new();
    options.set_detail(&js(detail));
    if let Ok(event) = CustomEvent::new_with_event_init_dict("recraft-result", &options) {
        // Fails only for an event that is already being sent.
        let _ = window.dispatch_event(&event);
    }
}
