//! Keeps the solution of a task out of the text that its readers get.
//!
//! `npm/fence.js`, `npm/recraft_mkdocs.py` and the render hook for Hugo do the same for figures that they write without this program.

use crate::typed::{self, Plain};

/// The text of a scenario up to the line `solution` of its task. A challenge keeps its solution, because **Show me** plays it.
///
/// This does not parse the text, so an error elsewhere in it cannot publish the solution.
#[must_use]
pub fn without_solution(text: &str) -> String {
    let lines = typed::lines(text);
    let mut is_in_task = false;
    for (index, line) in lines.iter().enumerate() {
        let plain = Plain::of(line).text.trim_start().to_ascii_lowercase();
        if is_in_task && plain.starts_with("solution") {
            return lines[..index].join("\n").trim_end().to_owned() + "\n";
        }
        // A node can have the name `task`, too.
        is_in_task |=
            plain.strip_prefix("task").is_some_and(|rest| rest.trim_start().starts_with(['"', '\'', ':']));
    }
    text.to_owned()
}
