//! The scenario of a figure as the embedded lab tells it, and the part of it that a film can show.

use std::ops::RangeInclusive;

use recraft_i18n::punctuation::paragraph;
use recraft_i18n::t;
use recraft_lesson::{Beat, BeatText, Layout, Lesson, Press, with_node_names};
use recraft_scenario::lesson::script;
use recraft_scenario::library::Entry;
use recraft_scenario::model::Scenario;
use recraft_scenario::{Report, edition_advice, most_similar, parse, play_in_its_edition};
use recraft_scene::view::{Sees, You};
use serde::Serialize;

use crate::request::{Options, Request};
use crate::{NoFilm, Warning};

pub(crate) struct Story {
    pub(crate) lesson: Lesson,
    pub(crate) options: Options,
    has_task: bool,
    /// The place at which the figure begins. A place is the number of a beat, and the end comes after the last one.
    pub(crate) start: usize,
    pub(crate) host: Host,
}

/// Where a film is played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Host {
    Figure,
    /// The lab's own page, whose program is already loading.
    Page {
        /// The last place of the film.
        last: usize,
        /// The number of pages of the whole story.
        pages: usize,
    },
}

/// When the reader needs the simulator at a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Need {
    /// For a question, a challenge or a task, or because the reader is a node.
    Here,
    /// Only to go on: a side road leads into another scenario, or the film ends before the story.
    Next,
}

impl Story {
    pub(crate) fn of(request: &Request, library: &[Entry]) -> Result<Self, NoFilm> {
        let options = request.options()?;
        let (lesson, has_task) = match (request.attribute("code"), request.attribute("scenario")) {
            (Some(code), None) => written(code)?,
            (None, Some(name)) => named(name, library)?,
            _ => {
                return Err(NoFilm::wrong_option(
                    "write a scenario, or name one with the option scenario, but not both".into(),
                ));
            }
        };
        let written = lesson.script.beats.len() - usize::from(lesson.has_opening);
        if let Some(step) = options.step
            && step > written
        {
            return Err(NoFilm::wrong_option(format!(
                "there is no step {step}; this scenario has {written}"
            )));
        }
        if let Some(name) = request.needs_program() {
            return Err(NoFilm::NeedsProgram(format!("its option {name} needs the simulator")));
        }
        if written == 0 {
            return Err(NoFilm::NeedsProgram("it has no captions".into()));
        }
        if lesson.script.is_level() {
            return Err(NoFilm::NeedsProgram("the reader is a node in it".into()));
        }
        let start = options.step.map_or(0, |step| lesson.place_of(step - 1));
        Ok(Self { lesson, options, has_task, start, host: Host::Figure })
    }

    /// A scenario of the library from its first caption, without the opening that a figure adds.
    pub(crate) fn from_the_start(entry: &Entry, host: Host) -> Self {
        let lesson = Lesson::clone(entry.lesson());
        Self {
            lesson,
            options: Options::default(),
            has_task: entry.scenario().task.is_some(),
            start: 0,
            host,
        }
    }

    pub(crate) fn title(&self) -> &str {
        match &self.options.title {
            Some(title) => title,
            None if self.lesson.title.is_empty() => t!("A scenario"),
            None => &self.lesson.title,
        }
    }

    /// The number that the attribute `step` has for a place. The opening before the author's first caption is 0.
    pub(crate) fn step_at(&self, place: usize) -> usize {
        place + 1 - usize::from(self.lesson.has_opening)
    }

    /// `None` at the end.
    pub(crate) fn beat(&self, place: usize) -> Option<&Beat> {
        self.lesson.script.beats.get(place)
    }

    /// Whether the run plays from the picture before this place to its own. A flashback has a run of its own.
    pub(crate) fn has_way_to(&self, place: usize) -> bool {
        (place.saturating_sub(1)..=place).all(|place| self.beat(place).and_then(Beat::flashback).is_none())
    }

    /// The places of the film. It reaches from the start to the nearest place that needs the program, in both directions.
    pub(crate) fn places(&self) -> RangeInclusive<usize> {
        let first = (0..=self.start).rev().find(|place| self.needs_program(*place)).unwrap_or(0);
        let end = self.lesson.script.beats.len();
        let ends_film = |place: &usize| self.needs_program(*place) || self.is_last(*place);
        first..=(self.start..end).find(ends_film).unwrap_or(end)
    }

    /// Whether the figure can only start again from here.
    pub(crate) fn is_last(&self, place: usize) -> bool {
        self.beat(place).is_none()
            || (self.lesson.ends_with(place) && !self.has_task && self.presses(place).is_empty())
    }

    fn needs_program(&self, place: usize) -> bool {
        self.need(place).is_some()
    }

    pub(crate) fn need(&self, place: usize) -> Option<Need> {
        if let Host::Page { last, .. } = self.host {
            return if place == last { Some(Need::Next) } else { None };
        }
        let Some(beat) = self.beat(place) else {
            return if self.has_task { Some(Need::Here) } else { None };
        };
        let is_node = self.lesson.script.you_at(place).is_some();
        let is_caption = matches!(beat.says, BeatText::Caption { .. });
        if is_node || !is_caption || beat.is_challenge() {
            Some(Need::Here)
        } else if beat.side_road().is_some() {
            Some(Need::Next)
        } else {
            None
        }
    }

    /// The text at a place, as the author has written it. At the end, the last one stays.
    pub(crate) fn caption(&self, place: usize) -> &str {
        match self.beat(place).or(self.lesson.script.beats.last()).map(|beat| &beat.says) {
            Some(
                BeatText::Answer { because: Some(text), .. }
                | BeatText::Caption { text, .. }
                | BeatText::Question { text, .. }
                | BeatText::Answer { text, .. },
            ) => text,
            None => "",
        }
    }

    /// What the reader has learned. Only the end says it.
    pub(crate) fn learned_at(&self, place: usize) -> &[String] {
        if self.beat(place).is_none() { &self.lesson.learned } else { &[] }
    }

    /// A text of the author as a reader sees it.
    pub(crate) fn plain(&self, text: &str) -> String {
        with_node_names(text, &self.lesson.script.run.setup.names)
    }

    /// The node that the reader is at a caption. A figure leaves this to the program.
    pub(crate) fn reader_at(&self, place: usize) -> Option<You> {
        if self.host == Host::Figure {
            return None;
        }
        let node = self.lesson.script.you_at(place)?;
        let decides_next = self.beat(place + 1).and_then(Beat::you).is_some();
        Some(You { node, sees: if decides_next { Sees::OwnNode } else { Sees::Everything } })
    }

    pub(crate) fn presses(&self, place: usize) -> &[Press] {
        self.beat(place).map_or_default(Beat::presses)
    }

    pub(crate) fn layout_at(&self, place: usize) -> Layout {
        match (self.options.layout, self.lesson.script.layout_at(place)) {
            (Some(Layout::Ring), _) => Layout::Ring,
            (Some(chosen), Layout::Ring) => chosen,
            (_, own) => own,
        }
    }
}

/// The lesson of an author's text, and whether a task follows it.
fn written(code: &str) -> Result<(Lesson, bool), NoFilm> {
    let scenario = parse(code).map_err(|errors| {
        let warnings = errors.into_iter().map(|error| Warning {
            line: error.line,
            column: error.column,
            text: error.problem.to_string(),
        });
        NoFilm::Wrong(warnings.collect())
    })?;
    refuse_experiment(&scenario)?;
    let report = play_in_its_edition(&scenario);
    if !report.passed() {
        return Err(NoFilm::Wrong(failures(&report)));
    }
    let has_task = scenario.task.is_some();
    let mut lesson =
        Lesson { about: paragraph(&scenario.about), learned: scenario.learned, ..Lesson::of(script(report)) };
    if scenario.title.is_some() || !scenario.about.is_empty() {
        lesson.title = scenario.title.unwrap_or_else(|| t!("A scenario").into());
        lesson = lesson.with_opening();
    }
    Ok((lesson, has_task))
}

/// The same for a scenario of the library.
fn named(name: &str, library: &[Entry]) -> Result<(Lesson, bool), NoFilm> {
    let Some(entry) = library.iter().find(|entry| entry.name() == name) else {
        return Err(NoFilm::wrong_option(match most_similar(name, library.iter().map(Entry::name)) {
            Some(meant) => format!("{name} is not in the library; did you mean {meant}?"),
            None => format!("{name} is not in the library; the gallery of the manual shows its scenarios"),
        }));
    };
    refuse_experiment(entry.scenario())?;
    Ok((Lesson::clone(entry.lesson()).with_opening(), entry.scenario().task.is_some()))
}

fn refuse_experiment(scenario: &Scenario) -> Result<(), NoFilm> {
    if scenario.is_experiment() {
        return Err(NoFilm::NeedsProgram("it is an experiment".into()));
    }
    Ok(())
}

fn failures(report: &Report) -> Vec<Warning> {
    let mut warnings = Vec::new();
    for told in &report.told {
        if let Some(why) = told.failure() {
            warnings.push(Warning { line: told.line, column: 1, text: why.into() });
        }
    }
    for violation in report.unforeseen() {
        warnings.push(Warning {
            line: 0,
            column: 1,
            text: format!("in this run, {} is violated", violation.property),
        });
    }
    warnings.extend(report.passes_in.map(|edition| Warning {
        line: 0,
        column: 1,
        text: edition_advice(edition),
    }));
    warnings
}
