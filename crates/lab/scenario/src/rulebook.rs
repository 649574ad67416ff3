//! The runs of the rulebook's lines.
//!
//! Each line with a switch has one file, `content/scenarios/rules/without-NAME.scenario`. It is an ordinary scenario, which shows the
//! harm. All other runs of the line are derived from it, so they have the same commands:
//!
//! - The statement below `# The switch:` switches the line off. [`text`] replaces it with the switches of any set of lines.
//! - With the line on, `# on: STATEMENT` replaces the title, caption or expectation above it. Several of these can follow each
//!   other, and `# on:` alone only removes.

use recraft_checks::Property;
use recraft_protocol::settings::Settings;
use recraft_rules::book::{Line, LineSet, Protocol};

use crate::model::{Instruction, Scenario};
use crate::write::{quoted, settings};

/// The folder of the files in the project.
pub(crate) const FOLDER: &str = "scenarios/rules";
const SWITCH: &str = "# The switch:";
const WITH_LINE_ON: &str = "# on:";

/// The run of a line, with that line off or on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LineRun {
    pub line: Line,
    pub is_on: bool,
}

impl LineRun {
    /// The run with this name, such as `without-last-term` or `with-last-term`.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let (prefix, line) = name.split_once('-')?;
        let line = Line::named(line)?;
        if !line.has_switch() {
            return None;
        }
        match prefix {
            "without" => Some(Self { line, is_on: false }),
            "with" => Some(Self { line, is_on: true }),
            _ => None,
        }
    }

    /// Its name as a built-in scenario.
    #[must_use]
    pub fn name(self) -> String {
        format!("{}-{}", if self.is_on { "with" } else { "without" }, self.line.name())
    }
}

/// The scenario of a line while the lines in `off` are off. `file` is the text of its file.
#[must_use]
pub fn text(file: &str, line: Line, off: LineSet) -> String {
    let mut kept: Vec<String> = Vec::new();
    let mut is_replacing = false;
    let mut statements = file.lines();
    while let Some(statement) = statements.next() {
        let replacement = statement.strip_prefix(WITH_LINE_ON).map(str::trim);
        match replacement {
            None if statement == SWITCH => {
                statements.next();
                kept.extend(switches(off));
            }
            None => kept.push(statement.to_owned()),
            Some(_) if off.contains(line) => {}
            Some(replacement) => {
                if !is_replacing {
                    kept.pop();
                }
                if !replacement.is_empty() {
                    kept.push(replacement.to_owned());
                }
            }
        }
        is_replacing = replacement.is_some();
    }
    kept.join("\n") + "\n"
}

/// The statements that switch these lines off.
#[must_use]
pub fn switches(off: LineSet) -> Vec<String> {
    let protocol = Protocol::without(off);
    let changes = settings(&Settings::default(), &protocol.settings);
    let mut statements = Vec::new();
    if !changes.is_empty() {
        statements.push(format!("set {}", changes.join(", ")));
    }
    if !protocol.code.is_empty() {
        statements.push(format!("rules {}", quoted(&protocol.code)));
    }
    statements
}

/// The safety property that a run is meant to violate: the first that it expects.
#[must_use]
pub fn main_violation(scenario: &Scenario) -> Option<Property> {
    scenario.steps.iter().find_map(|step| match &step.instruction {
        Instruction::Expect(condition) => condition.violated().first().copied(),
        _ => None,
    })
}
