//! The gallery in the book: all scenarios and lessons, each with its picture and the line that embeds it.

use std::fmt::Write as _;

use recraft_figure::{Style, data_address, picture};
use recraft_history::Moment;
use recraft_i18n::xml::escape;
use recraft_lesson::{Beat, BeatText, Lesson, Part};
use recraft_scenario::library::{Entry, course, library};
use recraft_scenario::play;

const SIZE: (f32, f32) = (560.0, 300.0);

pub(crate) fn gallery() -> String {
    // The scenarios of deliberate mistakes have no captions, so nothing would explain their pictures.
    let library = library(Entry::all()).into_iter().filter(|entry| entry.beats() > 0);
    let entries: Vec<Entry> = course(Entry::all()).into_iter().chain(library).collect();
    let parts = [
        ("Scenarios", None),
        ("Lessons: Raft", Some(Part::Raft)),
        ("Lessons: ReCraft", Some(Part::Recraft)),
        ("Puzzles", Some(Part::Puzzles)),
        ("Tasks", Some(Part::Tasks)),
        ("Levels", Some(Part::Levels)),
    ];
    let mut out = String::new();
    for (title, part) in parts {
        let _ = write!(out, "## {title}\n\n");
        entries.iter().filter(|one| one.part() == part).for_each(|one| out.push_str(&entry(one)));
    }
    out
}

fn entry(entry: &Entry) -> String {
    let lesson = entry.lesson();
    let title = escape(&lesson.title);
    let about = escape(&lesson.about);
    let svg = picture(
        &play(entry.scenario()),
        shown(lesson),
        &lesson.title,
        Style { size: SIZE, ..Style::default() },
    );
    let attribute = if lesson.part.is_some() { "lesson" } else { "scenario" };
    format!(
        "<figure class=\"story\"><img src=\"{}\" alt=\"\"><figcaption><strong>{title}.</strong> {about}</figcaption></figure>\n\n\
         ```html\n<recraft-lab {attribute}=\"{}\"></recraft-lab>\n```\n\n",
        data_address(&svg),
        lesson.name
    )
}

/// The moment of the caption in the middle. At the beginning, all scenarios look the same.
fn shown(lesson: &Lesson) -> Moment {
    let is_caption = |beat: &&Beat| matches!(beat.says, BeatText::Caption { .. });
    let captions: Vec<&Beat> = lesson.script.beats.iter().filter(is_caption).collect();
    captions.get(captions.len() / 2).map_or(lesson.script.end, |beat| beat.at)
}
