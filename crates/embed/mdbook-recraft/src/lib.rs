//! Turns the scenarios in a book into interactive labs.
//!
//! A fenced block of the language `recraft` becomes a `<recraft-lab>`. It has a film if it can, and
//! contains a picture of the scenario's beginning:
//!
//! ````text
//! ```recraft
//! recraft scenario 1
//! show only what is named
//! nodes 3
//! until c1 has a leader
//! say "The node with the crown takes all writes." showing c1
//! crash the leader of c1
//! ```
//! ````
//!
//! After the language, there can be options, such as `size=small at=300ms`. They become attributes of the
//! element (`docs/embedding.md`). `at` is the moment at which the lab and its picture begin. A block with the
//! option `text` stays text, but is also checked.
//!
//! A line with the comment `<!-- recraft: legend -->` becomes the legend of the stage: every symbol with its
//! meaning.
//!
//! A line with `<!-- recraft: gallery -->` becomes the gallery. It has each scenario and lesson of the lab,
//! with a picture and the line that embeds it.
//!
//! Building the book runs every scenario. A wrong block stays text, and a warning names the file, line and
//! column. With `strict = true`, it stops the build.
//!
//! mdBook gives a preprocessor its context and the book as JSON, and reads the changed book. [`preprocess`]
//! does this.

mod films;
mod gallery;
mod signs;

use std::path::Path;

use recraft_figure::{Films, element, element_with_film, with_right_figures};
use serde_json::Value;

/// A book with its figures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preprocessed {
    /// As mdBook reads it.
    pub json: String,
    /// Each says what is wrong, and where: `intro.md:12:5: found …`.
    pub warnings: Vec<String>,
}

/// Reads the JSON from mdBook, writes the films, and returns the changed book.
///
/// # Errors
/// If the input does not come from mdBook, or if a book with the setting `strict` has a wrong block.
pub fn preprocess(input: &str) -> Result<Preprocessed, String> {
    let value: Value = serde_json::from_str(input)
        .map_err(|error| format!("the input does not come from mdBook: {error}"))?;
    let Value::Array(mut pair) = value else {
        return Err("the input does not come from mdBook: a pair is missing".into());
    };
    let (Some(mut book), Some(context)) = (pair.pop(), pair.pop()) else {
        return Err("the input does not come from mdBook: a pair is missing".into());
    };
    let config = &context["config"];
    let own = &config["preprocessor"]["recraft"];
    let sources = context["root"]
        .as_str()
        .map(|root| Path::new(root).join(config["book"]["src"].as_str().unwrap_or("src")));
    let mut figures = Figures {
        script: own["script"].as_str().unwrap_or("recraft-lab.js").to_owned(),
        has_films: sources.is_some() && films::are_for(config["book"]["language"].as_str().unwrap_or("en")),
        ..Figures::default()
    };
    // mdBook 0.5 has renamed `sections` to `items`.
    for name in ["items", "sections"] {
        if let Some(items) = book.get_mut(name).and_then(Value::as_array_mut) {
            items.iter_mut().for_each(|item| figures.walk(item));
        }
    }
    let Figures { films, mut warnings, .. } = figures;
    if own["strict"] == true && !warnings.is_empty() {
        return Err(warnings.join("\n"));
    }
    if let Some(sources) = sources
        && let Err(error) = films::keep(&films, &sources)
    {
        let folder = sources.join(films::FOLDER);
        warnings.push(format!(
            "{} cannot be written: {error}. The figures load the simulator instead",
            folder.display()
        ));
    }
    Ok(Preprocessed { json: book.to_string(), warnings })
}

/// Makes the figures of one book.
#[derive(Default)]
struct Figures {
    /// The address of the lab's script: an absolute address, or a path from the first page of the book.
    script: String,
    has_films: bool,
    films: Films,
    warnings: Vec<String>,
}

impl Figures {
    /// Changes a chapter and the chapters below it.
    fn walk(&mut self, item: &mut Value) {
        let Some(part) = item.get_mut("Chapter") else { return };
        if let Some(text) = part["content"].as_str() {
            let depth = part["path"].as_str().unwrap_or_default().matches('/').count();
            let (text, wrong) = self.chapter(text, depth);
            let path = part["source_path"].as_str().unwrap_or("a chapter");
            self.warnings.extend(wrong.into_iter().map(|wrong| format!("{path}:{wrong}")));
            part["content"] = Value::String(text);
        }
        if let Some(items) = part.get_mut("sub_items").and_then(Value::as_array_mut) {
            items.iter_mut().for_each(|item| self.walk(item));
        }
    }

    /// Turns the blocks of a text into labs. `depth` is the number of folders that contain the chapter. Returns the new text, and
    /// the errors in its blocks.
    fn chapter(&mut self, text: &str, depth: usize) -> (String, Vec<String>) {
        let up = "../".repeat(depth);
        let mut has_labs = false;
        let (text, wrong) = with_right_figures(text, |_, told| {
            has_labs = true;
            if self.has_films {
                element_with_film(told, &format!("{up}{}/", films::FOLDER), &mut self.films)
            } else {
                element(told)
            }
        });
        let text = with_list(&text, "<!-- recraft: legend -->", signs::table);
        let mut out = with_list(&text, "<!-- recraft: gallery -->", gallery::gallery);
        if has_labs {
            let script = &self.script;
            let up = if script.contains("://") || script.starts_with('/') { "" } else { &up };
            out.push_str(&format!("\n<script defer src=\"{up}{script}\"></script>\n"));
        }
        (out, wrong)
    }
}

/// Replaces a comment by a list. Outside the book, the comment is invisible.
fn with_list(text: &str, comment: &str, list: fn() -> String) -> String {
    if text.contains(comment) { text.replace(comment, &list()) } else { text.to_owned() }
}

#[cfg(test)]
mod tests;
