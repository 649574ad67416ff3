//! Keeps the solution of a task out of the text that its readers get.
//!
//! `npm/fence.js`, `npm/recraft_mkdocs.py` and the render hook for Hugo do the same for figures that they write without this program.

use crate::typed::{self, Plain};

/// The text of a scenario up to the first line `solution` outside a challenge. A challenge keeps its solution, because **Show me** plays it.
/// The comments directly above that line introduce the solution, so they are left out with it.
///
/// This does not parse the text, so an error in it, even in the line `task`, does not publish the solution.
#[must_use]
pub fn without_solution(text: &str) -> String {
    let lines = typed::lines(text);
    let mut statements = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let plain = Plain::of(line).text.to_ascii_lowercase();
        let keywords = plain.split(['"', '#']).next().unwrap_or_default();
        let words: Vec<String> =
            keywords.split([' ', ':']).filter(|word| !word.is_empty()).map(str::to_owned).collect();
        if !words.is_empty() {
            statements.push((index, words));
        }
    }
    let last_end = statements.iter().rfind(|(_, words)| words[0] == "end").map_or(0, |(index, _)| *index);
    let mut follows_move = false;
    let mut is_in_challenge = false;
    let mut kept = 0;
    for (index, words) in &statements {
        match words[0].as_str() {
            "allow" if follows_move && *index < last_end => is_in_challenge = true,
            "end" => is_in_challenge = false,
            "solution" if !is_in_challenge => return lines[..kept].join("\n").trim_end().to_owned() + "\n",
            _ => {}
        }
        kept = index + 1;
        follows_move = words.windows(2).any(|pair| pair == ["your", "move"]);
    }
    text.to_owned()
}
