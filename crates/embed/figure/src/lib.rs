//! Figures of scenarios for documents: a picture, a film strip, or an animation without scripts.
//!
//! All figures are SVG files that adapt to light and dark mode. So the same file works as an `<img>` in a
//! README, on a web page and in print.

mod animation;
mod block;
mod fences;
mod live;
mod log;
mod markdown;
mod moments;
mod options;
mod stage;
mod strip;
mod time;

use recraft_experiment::{Experiment, PlayOptions, export};
use recraft_lesson::{Cue, Lesson, Part};
use recraft_scenario::Report;
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::model::Scenario;
use recraft_scenario::player::Telling;
use recraft_scene::animate::Animation;
use recraft_scene::palette::Theme;
use recraft_scene::scene::Scene;
use recraft_scene::staging::Staging;
use recraft_scene::view::{BoardView, View};
use recraft_sim::run::Moment;

pub use animation::animation;
pub use block::{Passed, fragment, html, link, with_figures, with_right_figures};
pub use fences::Block;
pub use live::{Films, element, element_with_film};
pub use log::{log_animation, log_diagram, log_picture};
pub use markdown::{Document, Settings, is_own_picture, lab_of};
pub use moments::{captioned, evenly, moment_at, moment_or_end};
pub use options::Options;
pub use recraft_film::{data_address, path_address};
pub use strip::strip;
pub use time::{moment, readable};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    /// The size of the stage in pixels.
    pub size: (f32, f32),
    /// The colours. `None` means light or dark, as the reader prefers.
    pub theme: Option<Theme>,
    /// Whether the logs are rows on the board, whatever the scenario says.
    pub logs: bool,
}

impl Default for Style {
    fn default() -> Self {
        Self { size: (760.0, 400.0), theme: None, logs: false }
    }
}

impl Style {
    fn view(self) -> View {
        View { board: self.logs.then(BoardView::default), ..View::sized(self.size.0, self.size.1) }
    }
}

/// The chart of all runs, if the scenario is an experiment. This plays them on all cores.
///
/// # Errors
/// If its cases cannot share a chart.
pub fn experiment(scenario: &Scenario) -> Result<Option<String>, String> {
    if !scenario.is_experiment() {
        return Ok(None);
    }
    let experiment = Experiment::read(&scenario.text)
        .map_err(|errors| errors.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n"))?;
    let design = experiment.design();
    let results = experiment.play_all(&design, PlayOptions::default());
    Ok(Some(export::write(&design, &results, design.quantity, export::Format::Svg)))
}

/// A picture of one moment of a run. Screen readers read its title.
#[must_use]
pub fn picture(report: &Report, at: Moment, title: &str, style: Style) -> String {
    Animation::still(&scene(report, at, style)).svg(1, title, style.theme)
}

/// The stage at one moment of a run, in the layout of its caption.
#[must_use]
pub fn scene(report: &Report, at: Moment, style: Style) -> Scene {
    let world = report.run.world_at(at);
    let showing = report.told.iter().find_map(|told| match &told.what {
        Telling::Said { showing, .. } if told.at == at => Some(&showing[..]),
        _ => None,
    });
    let cue = Cue { named: showing.unwrap_or_default().to_vec(), ..Cue::default() };
    let staging = Staging { cue, layout: report.layout_at(at), ..Staging::of_lesson(&lesson_of(report)) };
    staging.still(&world, &style.view())
}

/// The stage at a caption or a question, with the marks that it names.
fn scene_of_beat(report: &Report, place: usize, style: Style) -> Scene {
    let lesson = lesson_of(report);
    let world = lesson.script.world_at(place);
    // The picture has no caption that would explain why something steps back.
    Staging::of_beat(&lesson, place, lesson.script.cue_at(place).unlit()).still(&world, &style.view())
}

/// The lesson of a report. A puzzle of the course is recognised by its run, so a copy or a translation keeps its secret, too.
fn lesson_of(report: &Report) -> Lesson {
    let mut lesson = Lesson::of(script(report.clone()));
    let mut puzzles = Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Puzzles));
    if puzzles.any(|puzzle| puzzle.lesson().script.run == report.run) {
        lesson.part = Some(Part::Puzzles);
    }
    lesson
}

#[cfg(test)]
mod tests {
    use percent_encoding::percent_decode_str;
    use recraft_explain::words::settings::missing_rule;
    use recraft_scenario::{parse, play};

    use super::*;

    #[test]
    #[ignore = "slow"]
    fn no_figure_of_a_puzzle_names_the_rule_that_is_off() {
        let puzzles: Vec<Entry> =
            Entry::all().into_iter().filter(|entry| entry.part() == Some(Part::Puzzles)).collect();
        assert_eq!(puzzles.len(), 4);
        for puzzle in puzzles {
            let report = play(puzzle.scenario());
            let mistakes = |at: Moment| report.run.world_at(at).settings().mistakes;
            let beats = &puzzle.lesson().script.beats;
            let index = beats.iter().position(|beat| !mistakes(beat.at).is_empty()).unwrap();
            let at = beats[index].at;
            let rule = missing_rule(mistakes(at).iter().next().unwrap());
            let end_us = report.world.now_us();
            let style = Style::default();
            for svg in [
                picture(&report, at, "", style),
                Animation::still(&scene_of_beat(&report, index, style)).svg(1, "", None),
                strip(&report, &captioned(&report, 0, end_us), 2, "", style),
                strip(&report, &evenly(at.at_us, end_us, 9), 2, "", style),
                animation(&report, (0, end_us), "", style),
            ] {
                assert!(
                    svg.contains("Which one?") && !svg.contains(&format!(">{rule}<")),
                    "{}",
                    puzzle.name()
                );
            }
        }
    }

    #[test]
    fn a_browser_reads_the_same_picture_from_its_address() {
        let text =
            "recraft scenario 1\nnodes 3\nsay \"100 % → \\\"n1\\\" & <n2>'s #1\"\nuntil c1 has a leader";
        let report = play(&parse(text).unwrap());
        let title = "It's \"100 %\" <safe> & → #1";
        let pictures = [
            picture(&report, Moment::after(300_000), title, Style::default()),
            animation(&report, (0, 300_000), title, Style::default()),
        ];
        for svg in pictures {
            let address = data_address(&svg);
            assert!(!address.contains(['"', '\'', '#', '<', '&', '\n']), "{address}");
            let data = address.strip_prefix("data:image/svg+xml,").unwrap();
            let decoded = percent_decode_str(data).decode_utf8().unwrap();
            assert_eq!(decoded, svg.trim_end());
            let read = roxmltree::Document::parse(&decoded).unwrap();
            let said =
                read.descendants().find(|node| node.has_tag_name("title")).and_then(|node| node.text());
            assert_eq!(said, Some(title));
        }
    }
}
