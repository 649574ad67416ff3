//! Records which controls the browser tests find, and which ones they use.
//!
//! A control is *used* when a test clicks, changes, points at or presses it. A control is *met* when it is on
//! the page during an accessibility check. Both lists are stored in `target/e2e`. After a run of all tests,
//! `cargo xtask test soak e2e` lists the controls that no test has used.

use std::fs::OpenOptions;
use std::io::Write as _;

use serde_json::json;
use xtask::controls;
use xtask::failure::{OrFail, Outcome};

use crate::browser::results_folder;
use crate::page::Page;

/// A function with two tasks. With a callback, it reports which controls are used. Without one, it returns
/// all controls on the page.
const SCRIPT: &str = include_str!("controls.js");

/// The function of the script, as an expression.
fn controls() -> &'static str {
    SCRIPT.trim_end().trim_end_matches(';')
}
pub(crate) const USED: &str = "recraft-used";

/// Adds the function to each new document, before the document's own scripts run.
pub(crate) fn listen(page: &Page) -> Outcome {
    let channel = json!({ "type": "channel", "value": { "channel": USED } });
    page.before_documents_with(controls(), &[channel])
}

impl Page {
    /// Records which controls are on the page now.
    pub(crate) fn note_met_controls(&self) -> Outcome {
        let met: Vec<String> = self.script(&format!("return ({})(null);", controls()))?;
        self.note_controls(controls::MET, &met)
    }

    /// Records which controls have been used so far.
    pub(crate) fn note_used_controls(&self) -> Outcome {
        self.note_controls(controls::USED, &self.connection().used_controls())
    }

    fn note_controls(&self, how: &str, names: &[String]) -> Outcome {
        results_folder()?;
        let lines: String = names.iter().map(|name| format!("{how} {name}\n")).collect();
        let file = OpenOptions::new().create(true).append(true).open(controls::notes(self.browser()));
        file.and_then(|mut file| file.write_all(lines.as_bytes())).or_fail("the controls cannot be noted")
    }
}
