//! A film strip: several moments of a run side by side, each with its time and caption.

use std::fmt::Write as _;

use recraft_i18n::punctuation::paragraph;
use recraft_scenario::Report;
use recraft_scene::animate::{Animation, Colours, document};
use recraft_scene::palette::Ink;
use recraft_scene::scene::{Mark, Scene, Words};
use recraft_scene::staging::Staging;
use recraft_scene::text::wrap;
use recraft_sim::world::World;

use crate::moments::{captions, moment_at};
use crate::stage::{clock, time_and_text, words};
use crate::{Style, lesson_of};

/// The text sizes of the captions and of the title.
const LETTERS: f32 = 14.0;
const TITLE: f32 = 20.0;
const MARGIN: f32 = 16.0;

/// Draws these moments as an SVG document, with this number of pictures in a row. The title can be empty.
#[must_use]
pub fn strip(report: &Report, moments: &[u64], columns: usize, title: &str, style: Style) -> String {
    let columns = columns.clamp(1, moments.len().max(1));
    let (w, h) = style.size;
    let from_us = moments.first().copied().unwrap_or(0);
    let to_us = moments.last().copied().unwrap_or(0);
    let said = captions(report, from_us, to_us);
    let text = |place: usize, at_us: u64| {
        let after = place.checked_sub(1).map_or(0, |before| moments[before] + 1);
        let here = said.iter().filter(|caption| (after..=at_us).contains(&caption.at.at_us));
        let text: Vec<&str> = here.map(|caption| caption.text.as_str()).collect();
        wrap(&paragraph(&text), LETTERS, w - 2.0 * MARGIN - clock(LETTERS), 6)
    };
    let texts: Vec<Vec<String>> =
        moments.iter().enumerate().map(|(place, &at_us)| text(place, at_us)).collect();
    let lines = texts.iter().map(Vec::len).max().unwrap_or(1).max(1);
    let row = h + LETTERS * 1.4 * lines as f32 + 2.0 * MARGIN;
    let head = if title.is_empty() { 0.0 } else { 2.4 * TITLE };

    let mut colours = Colours::new(style.theme);
    let mut body = String::new();
    let mut put = |scene: &Scene, x: f32, y: f32| {
        let picture = Animation::still(scene).body(1, &mut colours);
        let _ = write!(body, "<g transform=\"translate({x} {y})\">{picture}</g>");
    };
    if !title.is_empty() {
        let words = words(title.to_owned(), (MARGIN, 1.4 * TITLE), TITLE, Ink::Text);
        let marks = vec![Mark::Words(Words { bold: true, ..words })];
        put(&Scene { marks, ..Scene::default() }, 0.0, 0.0);
    }
    let mut world = World::new(report.run.setup.clone());
    let mut done = 0;
    let lesson = lesson_of(report);
    for (place, (&at_us, text)) in moments.iter().zip(texts).enumerate() {
        let caption = said.iter().find(|caption| caption.at.at_us == at_us);
        let moment = moment_at(report, at_us);
        done = report.run.play_to(&mut world, done, moment);
        let mut scene = match caption {
            Some(caption) => caption.staging.still(&world, &style.view()),
            None => Staging { layout: report.layout_at(moment), ..Staging::of_lesson(&lesson) }
                .still(&world, &style.view()),
        };
        scene.marks.extend(time_and_text(at_us, text, (MARGIN, h + 0.7 * LETTERS), LETTERS));
        put(&scene, w * (place % columns) as f32, head + row * (place / columns) as f32);
    }
    let rows = moments.len().div_ceil(columns) as f32;
    document((w * columns as f32, head + row * rows), title, &colours, &body)
}

#[cfg(test)]
mod tests {
    use recraft_scenario::{parse, play};

    use super::*;
    use crate::captioned;

    #[test]
    fn a_picture_and_its_caption_have_the_names_of_the_nodes() {
        let text = "recraft scenario 1\nnodes 3\nnames n1 \"<a>\"\nsay \"n1 waits for n2.\"";
        let svg = strip(&play(&parse(text).unwrap()), &[0], 1, "", Style::default());
        assert!(svg.contains(">&lt;a&gt;<") && svg.contains("&lt;a&gt; waits for n2."), "{svg}");
    }

    #[test]
    fn a_caption_shows_the_state_before_the_next_command() {
        let first = |text: &str| {
            let report = play(
                &parse(&format!("recraft scenario 1\nnodes 3\nafter 10ms\nsay \"Three.\"\n{text}")).unwrap(),
            );
            let moments = captioned(&report, 0, report.world.now_us());
            let style = Style { size: (400.0, 300.0), ..Style::default() };
            strip(&report, &moments, 1, "", style)
        };
        assert_eq!(first("crash n2\nafter 5ms"), first("after 5ms"));
    }
}
