//! Checks the accessibility of the page with axe-core.

use std::fs;

use serde_json::{Value, json};
use xtask::failure::{Failure, OrFail, Outcome};
use xtask::setup::axe_script;

use crate::page::Page;
use crate::script::json_argument;

/// Runs the rules that are chosen by the options, and lists the broken ones with their elements.
const RUN: &str = "
const found = await axe.run(document, { resultTypes: ['violations'], preload: false, ...JSON.parse(options) });
return found.violations.map(rule => rule.id + ': ' + rule.help + ': '
    + rule.nodes.slice(0, 3).map(node => node.target.join(' ') + ' ' + node.any.concat(node.all).map(check => check.message).join('; ')).join(' | '));
";

impl Page {
    /// Fails if axe-core finds a problem in the present state of the page.
    pub fn expect_accessible(&self, what: &str) -> Outcome {
        self.note_met_controls()?;
        self.audit(what, &json!({}))
    }

    /// Fails if a text has too little contrast. This is the only rule that depends on the colours.
    pub fn expect_contrast(&self, what: &str) -> Outcome {
        self.audit(what, &json!({ "runOnly": ["color-contrast"] }))
    }

    /// Fails if a text has a contrast of less than 7 to 1 (4.5 to 1 for large text).
    pub fn expect_high_contrast(&self, what: &str) -> Outcome {
        self.audit(what, &json!({ "runOnly": ["color-contrast-enhanced"] }))
    }

    fn audit(&self, what: &str, options: &Value) -> Outcome {
        if !self.script::<bool>("return 'axe' in window;")? {
            let axe = fs::read_to_string(axe_script())
                .or_fail("axe-core was not found")
                .map_err(|failure| failure.advice("run `cargo xtask test e2e`, which sets it up"))?;
            // The page's Content-Security-Policy does not apply to scripts of the driver.
            self.script::<()>(&axe)?;
        }
        let found: Vec<String> = self.call(RUN, "options", &[json_argument(options)])?;
        if found.is_empty() {
            return Ok(());
        }
        Err(Failure::new(format!("{}: axe-core finds in {what}:\n  {}", self.browser(), found.join("\n  "))))
    }
}
