//! A scenario in a document: this checks it, and runs it.

use recraft_history::Moment;
use recraft_i18n::xml::escape;
use recraft_lesson::VisibleSymbols;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::{Entry, course, library, line_runs};
use recraft_scenario::model::Scenario;
use recraft_scenario::player::Telling;
use recraft_scenario::task::without_solution;
use recraft_scenario::{
    Report, edition_advice, lesson, most_similar, parse, play_in_its_edition, with_edition,
};
use recraft_scene::scene::Scene;
use recraft_share::scenario::ScenarioLink;
use recraft_share::{BODY_MAX, Shared, TEXT_MAX, text};

use crate::fences::{Block, Piece, pieces};
use crate::{Options, Style, moment_at, scene, scene_of_beat};

/// A scenario that has been run and has passed.
#[derive(Debug)]
pub struct Passed<'a> {
    pub options: Options<'a>,
    pub scenario: Scenario,
    pub report: Report,
    /// The moment that the option `at` or `step` chooses.
    pub at: Option<Moment>,
    /// The beat that the option `step` chooses, counted from 0.
    place: Option<usize>,
    /// Whether it shows a flashback, whose state is not that of the run at any moment.
    is_flashback: bool,
}

impl Passed<'_> {
    #[must_use]
    pub fn title(&self) -> &str {
        self.options.attribute("title").or(self.scenario.title.as_deref()).unwrap_or("A scenario")
    }

    /// The stage at this moment. At a step, it has only the marks that the live figure has there.
    #[must_use]
    pub fn scene(&self, at: Moment, style: Style) -> Scene {
        match self.place {
            Some(place) if self.is_flashback => scene_of_beat(&self.report, place, style),
            Some(place) if self.options.at_us.is_none() && self.report.marks != VisibleSymbols::All => {
                scene_of_beat(&self.report, place, style)
            }
            _ => scene(&self.report, at, style),
        }
    }

    /// The link that opens this moment in the lab.
    ///
    /// # Errors
    /// If both the run and the text are too long for a link.
    pub fn link(&self, lab: &str, at: Moment) -> Result<String, String> {
        let link = link(lab, &self.scenario.text, &self.report, at)?;
        match self.place {
            // Its moment alone would open the caption before it.
            Some(place) if self.is_flashback => Ok(link.replacen('#', &format!("?step={}#", place + 1), 1)),
            _ => Ok(link),
        }
    }
}

/// Runs the scenarios in a Markdown text, and replaces each by its figure. Scenarios with the option `text`
/// stay as they are.
///
/// # Errors
/// Returns all errors, each with line and column: `12:5: found …`.
pub fn with_figures(
    text: &str,
    figure: impl FnMut(&Block<'_>, &Passed<'_>) -> Result<String, String>,
) -> Result<String, Vec<String>> {
    let (out, errors) = with_right_figures(text, figure);
    if errors.is_empty() { Ok(out) } else { Err(errors) }
}

/// The same, but a wrong block stays text, without the solution of a task. Returns the new text and the errors.
pub fn with_right_figures(
    text: &str,
    mut figure: impl FnMut(&Block<'_>, &Passed<'_>) -> Result<String, String>,
) -> (String, Vec<String>) {
    let mut out = String::with_capacity(text.len());
    let mut errors = Vec::new();
    for piece in pieces(text) {
        match piece {
            Piece::Text(text) => out.push_str(text),
            Piece::Block(block) => match told(&block) {
                Ok(told) if told.options.is_text => out.push_str(block.whole),
                Ok(told) => match figure(&block, &told) {
                    Ok(figure) => out.push_str(&block.replaced_by(&figure)),
                    Err(why) => {
                        out.push_str(&as_code(&block));
                        errors.push(format!("{}:1: {why}", block.line));
                    }
                },
                Err(wrong) => {
                    out.push_str(&as_code(&block));
                    errors.extend(wrong);
                }
            },
        }
    }
    (out, errors)
}

/// A block that has not become a figure.
fn as_code(block: &Block<'_>) -> String {
    let public = without_solution(&block.text);
    if public == block.text || Options::read(&block.options).is_ok_and(|options| options.is_text) {
        return block.whole.to_owned();
    }
    block.replaced_by(&format!("```recraft {}\n{public}```\n", block.options))
}

/// Reads and runs a block.
fn told<'a>(block: &'a Block<'_>) -> Result<Passed<'a>, Vec<String>> {
    let in_options = |wrong: String| vec![format!("{}:1: {wrong}", block.line)];
    let options = Options::read(&block.options).map_err(in_options)?;
    let scenario = parse(&source(block, &options).map_err(in_options)?).map_err(|errors| {
        let column = |column| block.indentation() + column;
        let wrong = errors
            .iter()
            .map(|error| format!("{}:{}: {}", block.line + error.line, column(error.column), error.problem));
        wrong.collect::<Vec<_>>()
    })?;
    let report = play_in_its_edition(&scenario);
    let failures = report.told.iter().filter_map(|told| Some((told.line, told.failure()?)));
    let mut failures: Vec<String> =
        failures.map(|(line, why)| format!("{}:1: {why}", block.line + line)).collect();
    failures.extend(
        report
            .unforeseen()
            .map(|violation| format!("{}:1: in this run, {} is violated", block.line, violation.property)),
    );
    failures.extend(report.passes_in.map(|edition| format!("{}:1: {}", block.line, edition_advice(edition))));
    if !failures.is_empty() {
        return Err(failures);
    }
    let beats = lesson::script(report.clone()).beats;
    let place = options
        .attribute("step")
        .map(|step| place_of_step(step, beats.len()))
        .transpose()
        .map_err(in_options)?;
    let step = place.map(|place| beats[place].at);
    let at = options.at_us.map(|us| moment_at(&report, us)).or(step);
    let is_flashback =
        options.at_us.is_none() && place.is_some_and(|place| beats[place].flashback().is_some());
    Ok(Passed { options, scenario, report, at, place, is_flashback })
}

/// The text of a block, or of the scenario, lesson, level or experiment that it names.
fn source(block: &Block<'_>, options: &Options<'_>) -> Result<String, String> {
    let Some(name) = options.attribute("scenario") else { return Ok(block.text.clone()) };
    if !block.text.trim().is_empty() {
        return Err("this block has a text and the option scenario; remove one of them".into());
    }
    let mut library = library(Entry::all());
    library.extend(course(Entry::all()));
    library.extend(line_runs(Entry::all()));
    library.extend(Entry::all_experiments());
    library.iter().find(|entry| entry.name() == name).map(Entry::text).ok_or_else(|| {
        match most_similar(name, library.iter().map(Entry::name)) {
            Some(meant) => format!("{name} is not in the library; did you mean {meant}?"),
            None => format!("{name} is not in the library; `recraft list` shows its scenarios"),
        }
    })
}

fn place_of_step(step: &str, beats: usize) -> Result<usize, String> {
    match step.parse::<usize>() {
        Ok(number) if (1..=beats).contains(&number) => Ok(number - 1),
        _ => Err(format!("there is no step {step}; this scenario has {beats}")),
    }
}

/// The part of a link after the `#`, which opens the run of a scenario at a moment. If the scenario has captions or a
/// task, or is an experiment, the link contains its text, so that the lab shows them. The solution of a task is left out.
/// It also contains the text if the run is too long: a few lines can make much data or many commands.
///
/// # Errors
/// If both the run and the text are too long for a link.
pub fn fragment(scenario: &str, report: &Report, at: Moment) -> Result<String, String> {
    let Moment { at_us, given } = at;
    let given = report.run.commands.iter().take(given).filter(|timed| timed.at_us <= at_us).count();
    let shown = Moment { at_us, given };
    let mut scenario = without_solution(scenario);
    if report.passes_in.is_some() {
        // Without this line, the link would open in the edition in which the scenario passes.
        scenario = with_edition(&scenario, report.run.setup.edition);
    }
    let has_task = parse(&scenario).is_ok_and(|scenario| scenario.task.is_some());
    let tells = report.told.iter().any(|told| matches!(told.what, Telling::Said { .. } | Telling::Asked(_)));
    if has_task || tells || report.measured.is_some() {
        return Ok(fragment_with_text(&packed(scenario.into()), report, shown));
    }
    let shared = Shared::new(report.run.clone(), shown, &report.run.world_at(at));
    if let Some(code) = shared.write().ok().and_then(packed_if_it_fits) {
        return Ok(format!("r={code}"));
    }
    match packed_if_it_fits(scenario.into()) {
        Some(code) => Ok(fragment_with_text(&code, report, shown)),
        None => {
            Err("both the run and the text of this scenario are too long for a link. Share its file instead"
                .into())
        }
    }
}

fn packed(content: Vec<u8>) -> String {
    let (packing, packed) = text::pack(content);
    text::write(packing, &packed)
}

/// `None` if the lab would refuse so long a link.
fn packed_if_it_fits(content: Vec<u8>) -> Option<String> {
    if content.len() > BODY_MAX {
        return None;
    }
    let code = packed(content);
    if code.len() <= TEXT_MAX { Some(code) } else { None }
}

/// `code` is the packed text of the scenario.
fn fragment_with_text(code: &str, report: &Report, Moment { at_us, given }: Moment) -> String {
    // The time is enough, unless commands follow a caption at this time.
    let is_plain =
        report.run.commands.get(moment_at(report, at_us).given).is_none_or(|next| next.at_us > at_us);
    let given = if is_plain { None } else { Some(given) };
    // The report is only the first case of an experiment, which can name an edition of its own.
    let edition = if report.measured.is_some() { Edition::LATEST } else { report.run.setup.edition };
    ScenarioLink { code, edition, at_us: Some(at_us), given }.write()
}

/// The link that opens the run of a scenario at a moment in the lab at this address.
///
/// # Errors
/// If both the run and the text are too long for a link.
pub fn link(lab: &str, scenario: &str, report: &Report, at: Moment) -> Result<String, String> {
    let page = lab.split(['#', '?']).next().unwrap_or_default();
    let slash = if page.ends_with('/') || page.ends_with(".html") { "" } else { "/" };
    Ok(format!("{page}{slash}#{}", fragment(scenario, report, at)?))
}

/// A figure in HTML: a picture with a link and a caption.
#[must_use]
pub fn html(picture: &str, title: &str, link: &str) -> String {
    let title = escape(title);
    let picture = escape(picture);
    let link = escape(link);
    let image = format!("<a href=\"{link}\"><img src=\"{picture}\" alt=\"{title}\"></a>");
    format!("<figure>\n  {image}\n  <figcaption>{title}</figcaption>\n</figure>\n")
}
