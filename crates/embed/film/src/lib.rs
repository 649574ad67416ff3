//! The *film* of a live figure. It is drawn while a site is built. `<recraft-lab film="…">` steps through it with a small
//! script, and loads the simulator only when the reader wants to change the run.
//!
//! The command line and mdBook call [`draw`]. Node calls [`answer`], in the program of the page's workers.
//!
//! | File | Job |
//! | --- | --- |
//! | `request` | reads the attributes of the element, and says when a figure can have no film |
//! | `story` | plays the scenario, and says which of its beats a film can show |
//! | `shape` | divides the figure into the stage and the card, for wide and for narrow pages |
//! | `renderer` | draws a *reel* for each caption: the way to it, and its picture |
//! | `stop` | what stands beside the picture at a caption: its words, its button, its targets and its outline |
//! | `file` | the format of a film, which `assets/element/film-file.js` reads |
//! | `element` | the HTML of the figure, with a still picture and the captions for readers without scripts |
//! | [`first_screen`] | what moves on the first screen of the lab while its program loads |
//! | [`page`] | the first captions of a story on the lab's own page, while its program loads |
//!
//! The pictures come from the same code as those of the page, in [`recraft_scene`].
//!
//! # Terms
//!
//! | Term | Meaning |
//! | --- | --- |
//! | film | the pre-drawn pictures of a live figure, which play without the simulator |
//! | animation | an animated SVG from **Share** or `recraft render --animate` |
//! | strip | several moments side by side, from `recraft render --film` |
//! | replay | a solution or attempt that the lab plays again |

mod address;
mod element;
mod file;
pub mod first_screen;
pub mod page;
mod renderer;
mod request;
mod shape;
mod stop;
mod story;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use recraft_scenario::library::Entry;
use recraft_scenario::task::without_solution;
use recraft_sim::hash::stable_hash;
use serde::Serialize;

pub use address::{data_address, path_address};
pub use element::Node;
pub use request::{Attributes, Request};

use element::Poster;
use file::Film;
use shape::Width;
use story::Story;

/// A figure for a page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Figure {
    /// All attributes of the element.
    pub attributes: Attributes,
    /// What stands inside the element.
    pub children: Vec<Node>,
    /// The whole element in one line, so that Markdown tools leave it alone.
    pub html: String,
    /// The names and the contents of the film's files. A name depends on the content, so browsers can keep a file for ever.
    pub files: BTreeMap<String, String>,
    /// What the author must correct. Then there is no film, and the element says what is wrong.
    pub warnings: Vec<Warning>,
    /// Why a correct figure has no film.
    pub note: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Warning {
    /// The line of the scenario, counted from 1. 0 means the options.
    pub line: usize,
    pub column: usize,
    pub text: String,
}

/// Why a figure has no film.
#[derive(Debug)]
enum NoFilm {
    Wrong(Vec<Warning>),
    /// Only the program can do what this text names.
    NeedsProgram(String),
}

impl NoFilm {
    fn wrong_option(text: String) -> Self {
        Self::Wrong(vec![Warning { line: 0, column: 1, text }])
    }
}

/// Draws a figure in the present language. `library` has the scenarios that it can name. The solution of a task is left out.
#[must_use]
pub fn draw(request: &Request, library: &[Entry]) -> Figure {
    let mut request = request.clone();
    if let Some(code) = request.attributes.get_mut("code") {
        *code = without_solution(code);
    }
    let mut figure = Figure { attributes: request.attributes.clone(), ..Figure::default() };
    match add_film(&mut figure, &request, library) {
        Ok(()) => {}
        Err(NoFilm::Wrong(warnings)) => figure.warnings = warnings,
        Err(NoFilm::NeedsProgram(what)) => {
            figure.note = Some(format!("this figure has no film, because {what}"));
        }
    }
    figure.html = element::html(&figure.attributes, &figure.children);
    figure
}

/// The scenarios that a figure can name, for native programs.
#[must_use]
pub fn english_library() -> Vec<Entry> {
    Entry::all().into_iter().chain(Entry::all_experiments()).collect()
}

/// The same as [`draw`], with the request and the figure as JSON.
#[must_use]
pub fn answer(request: &str, library: &[Entry]) -> String {
    let figure = match serde_json::from_str(request) {
        Ok(request) => draw(&request, library),
        Err(error) => {
            let warning =
                Warning { line: 0, column: 1, text: format!("the request cannot be read: {error}") };
            Figure { warnings: vec![warning], ..Figure::default() }
        }
    };
    serde_json::to_string(&figure).unwrap_or_default()
}

fn add_film(figure: &mut Figure, request: &Request, library: &[Entry]) -> Result<(), NoFilm> {
    let story = Story::of(request, library)?;
    let wide = Film::of(&story, Width::Wide.stage(&story))?;
    let narrow = Film::of(&story, Width::Narrow.stage(&story))?;
    let poster = Poster { story: &story, wide: &wide, narrow: &narrow };
    figure.children = poster.children();
    let files = [wide.write(&story), narrow.write(&story)];
    let name = format!("{:016x}", stable_hash(&files.concat()));
    let [wide, narrow] = files;
    figure.files.insert(format!("{name}.svg"), wide);
    figure.files.insert(format!("{name}.narrow.svg"), narrow);
    figure.attributes.insert("film".into(), format!("{}{name}.svg", request.address));
    figure.attributes.insert("style".into(), element::style(story.options.size));
    Ok(())
}
