//! The first captions of a story, as a film for the lab's own page. `assets/story-film.js` plays it while the program loads.
//!
//! # Change a story's header or card
//!
//! The page and `assets/story-film-view.js` each have this header and card, so change both. The script shows them while
//! the simulator is loading. `cargo xtask test e2e --release --name before_the_program` compares the two versions.

use recraft_lesson::{Beat, BeatText, Spot};
use recraft_scenario::lesson::pages_before;
use recraft_scenario::library::Entry;

use crate::file::Film;
use crate::story::{Host, Story};

/// The story that **Start** opens. `assets/boot.js` has the same name.
pub const FIRST_CHAPTER: &str = "chapter-1";

/// Reading this many captions takes longer than loading the program on a slow connection.
const CAPTIONS_MAX: usize = 3;

/// Typical windows, each with about the size that the stage of a story has in it. The layout of the nodes depends on that
/// size, so the film is drawn once for each window. A reader loads only the nearest one.
const WINDOWS: [(&str, (f32, f32)); 8] = [
    ("375x553", (375.0, 248.0)),
    ("390x740", (390.0, 435.0)),
    ("820x1100", (820.0, 828.0)),
    ("844x340", (455.0, 292.0)),
    ("1280x620", (1100.0, 341.0)),
    ("1280x720", (1100.0, 441.0)),
    ("1440x900", (1200.0, 621.0)),
    ("1920x1080", (1400.0, 801.0)),
];

/// The file of a film for one size of window.
pub struct PageFilm {
    /// The width and the height, such as `1280x720`.
    pub window: &'static str,
    pub content: String,
}

/// Draws the films of a story in the present language. There are none if its first caption needs the program.
#[must_use]
pub fn draw(entry: &Entry, library: &[Entry]) -> Vec<PageFilm> {
    let script = &entry.lesson().script;
    let Some(last) = last_place(&script.beats) else { return Vec::new() };
    let pages = pages_before(script, usize::MAX, |name| library.iter().find(|side| side.name() == name));
    let story = Story::from_the_start(entry, Host::Page { last, pages });
    let film_for =
        |(window, stage)| Some(PageFilm { window, content: Film::of(&story, stage).ok()?.write(&story) });
    WINDOWS.into_iter().filter_map(film_for).collect()
}

/// The last beat of the film. Only the program can continue from there.
fn last_place(beats: &[Beat]) -> Option<usize> {
    let count = beats.iter().take(CAPTIONS_MAX).take_while(|beat| is_simple(beat)).count();
    let fork = beats[..count].iter().position(|beat| beat.side_road().is_some());
    fork.or(count.checked_sub(1))
}

/// Whether the page can show a beat without the program: a caption without links, and at most one target on the stage.
fn is_simple(beat: &Beat) -> bool {
    let BeatText::Caption { see, .. } = &beat.says else { return false };
    let has_links = see.len() > usize::from(beat.side_road().is_some());
    if has_links || beat.is_challenge() {
        return false;
    }
    match beat.presses() {
        [] => true,
        [press] => press.spot != Spot::Button,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    /// The text of the first film of a story, and its metadata.
    fn film(name: &str) -> (String, Value) {
        let library = Entry::all();
        let mut films = draw(library.iter().find(|entry| entry.name() == name).unwrap(), &library);
        assert_eq!(films.len(), WINDOWS.len());
        let content = films.swap_remove(0).content;
        let document = roxmltree::Document::parse(&content).unwrap();
        let metadata = document.descendants().find(|node| node.has_tag_name("metadata")).unwrap();
        let metadata = serde_json::from_str(metadata.text().unwrap()).unwrap();
        (content, metadata)
    }

    #[test]
    fn chapter_1_has_two_moves_and_ends_where_the_reader_becomes_a_node() {
        let (content, film) = film("chapter-1");
        let stops = film["stops"].as_array().unwrap();
        let buttons: Vec<&Value> = stops.iter().map(|stop| &stop["next"]).collect();
        assert_eq!(buttons, ["Show me", "Show me", "Next"]);
        assert_eq!(stops[0]["yourMove"]["targets"][0]["sign"]["text"], "Crash n1");
        assert_eq!(film["pages"], 24);
        assert!(content.contains(">you<"));
        let own_name =
            stops[2]["says"].as_array().unwrap().iter().find(|words| words["text"] == "n3").unwrap();
        assert_eq!(own_name["named"], "as-you");
    }

    #[test]
    fn a_film_ends_at_a_side_road() {
        let (_, film) = film("watch-a-merge");
        assert_eq!(film["stops"].as_array().unwrap().len(), 1);
        assert_eq!(film["stops"][0]["next"], "Merge them");
    }
}
