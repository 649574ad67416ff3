//! Writes on the stage of a figure.

use recraft_scene::geometry::pt;
use recraft_scene::palette::Ink;
use recraft_scene::scene::{Align, Mark, Words};
use recraft_scene::text::width;

use crate::readable;

pub(crate) fn words(text: String, (x, y): (f32, f32), size: f32, ink: Ink) -> Words {
    Words { text, at: pt(x, y), size, align: Align::Start, ink, bold: false, ground: false, about: None }
}

/// A time, and the lines of a text next to it.
pub(crate) fn time_and_text(
    at_us: u64,
    lines: Vec<String>,
    (x, y): (f32, f32),
    size: f32,
) -> impl Iterator<Item = Mark> {
    let time = words(readable(at_us), (x, y), size, Ink::Muted);
    let lines = lines.into_iter().enumerate().map(move |(line, text)| {
        words(text, (x + clock(size), y + 1.4 * size * line as f32), size, Ink::Text)
    });
    std::iter::once(time).chain(lines).map(Mark::Words)
}

/// The width of a time in this size, with the gap after it.
pub(crate) fn clock(size: f32) -> f32 {
    width("00.00 s", size) + size
}
