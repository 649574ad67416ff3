//! An experiment as sentences with fields, and the changes that make sense for it.
//!
//! The text stays the only state. A field is a part of it, and each offer is the whole text after its change. So the page
//! can show a form without knowing the language.
//!
//! Nothing here looks for words in the text. The parser says what each line means and where its values are: see
//! [`recraft_scenario::source`].

mod faults;
mod labels;
mod sentences;
mod sizes;
mod story;
mod variations;

use std::ops::Range;

use recraft_explain::words::environment::span;
use recraft_i18n::{NodeNames, t, tn};
use recraft_lesson::nodes_by_name;
use recraft_protocol::settings::Delay;
use recraft_scenario::model::Instruction;
use recraft_scenario::source::{
    self, Block, CASES_MAX, Origin, RUNS_MAX, Source, SourceLine, SpanKind, Statement,
};
use recraft_scenario::unquoted;
use recraft_scenario::write::{quoted, time};
use recraft_sim::codec_of_record;

use crate::{Design, Experiment};

use sentences::sentence;
use story::Story;

const USUAL_SEEDS: [u64; 5] = [20, 100, 200, 1_000, 4_000];
const USUAL_WINDOWS_S: [u64; 6] = [1, 2, 5, 10, 30, 60];

/// Stands for a field in the words of a [`Sentence`].
pub const FIELD: char = '\u{fffc}';

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    /// The text of the experiment, to which the fields refer.
    pub text: String,
    pub design: Design,
    /// What happens, in its order.
    pub story: Vec<Sentence>,
    pub variations: Vec<Variation>,
    /// What else can vary.
    pub more: Vec<Offer>,
    /// What else can happen at the end.
    pub faults: Vec<Offer>,
    /// Other numbers of seeds, and other times to measure. The present choice has the present text.
    pub seeds: Vec<Offer>,
    pub windows: Vec<Offer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// In the reader's language, with a [`FIELD`] for each field.
    pub words: String,
    pub fields: Vec<Field>,
    /// Whether the fields stand between quotation marks in the text.
    pub is_quoted: bool,
    pub origin: Option<Origin>,
    /// The text without this line, if it can go.
    pub without: Option<String>,
}

/// A part of the text, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Field {
    pub from: usize,
    pub to: usize,
}

/// A block `vary`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variation {
    pub title: String,
    pub cases: Vec<VariedCase>,
    /// The text with only the first case, and without the block.
    pub without: String,
    /// The text with a copy of the last case, if there is room for one.
    pub longer: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VariedCase {
    /// Its label, between the quotation marks.
    pub label: Field,
    pub story: Vec<Sentence>,
    /// The text without this case, unless it is the only one.
    pub without: Option<String>,
}

/// A change that the user can choose, with the whole text after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub label: String,
    pub text: String,
}

impl Form {
    #[must_use]
    pub fn of(experiment: &Experiment) -> Self {
        let source = Source::of(&experiment.outline);
        let design = experiment.design();
        let names = &experiment.cases[0].setup.names;
        let story = Story { source: &source, scenario: &experiment.cases[0] };
        // Each block multiplies the number of rows by the number of its cases.
        let rows = design.cases.len();
        let rows_max = CASES_MAX.min((RUNS_MAX / design.seeds) as usize);
        let variation = |block: &Block| {
            let has_room = rows / block.cases.len() * (block.cases.len() + 1) <= rows_max;
            Variation::of(&source, block, has_room, names)
        };
        Self {
            text: source.text(),
            story: common_sentences(&source, names),
            variations: source.blocks.iter().map(variation).collect(),
            more: variations::offers(&story, &design, rows_max / rows),
            faults: faults::offers(&story),
            seeds: seed_offers(&source, &design),
            windows: window_offers(&source, &design),
            design,
        }
    }

    /// The text with another value in a field. A row that is named after this value gets the new name. A line from
    /// a log becomes a line from the user.
    #[must_use]
    pub fn with(&self, field: Field, value: &str) -> String {
        let before = self.text.get(..field.from).unwrap_or_default();
        let after = self.text.get(field.to..).unwrap_or_default();
        let text = format!("{before}{}{after}", value.trim());
        let text = labels::from_user(&text, field.from).unwrap_or(text);
        labels::relabelled(&text, field.from).unwrap_or(text)
    }

    #[must_use]
    pub fn value(&self, field: Field) -> &str {
        self.text.get(field.from..field.to).unwrap_or_default()
    }

    /// Like [`Self::with`], for a field between quotation marks. The value can have any characters.
    #[must_use]
    pub fn with_quoted(&self, field: Field, value: &str) -> String {
        let written = quoted(value.trim());
        self.with(field, &written[1..written.len() - 1])
    }

    /// The value of a field between quotation marks, as readers see it: without its escapes.
    #[must_use]
    pub fn quoted_value(&self, field: Field) -> String {
        let written = self.value(field);
        unquoted(&format!("\"{written}\"")).unwrap_or_else(|| written.to_owned())
    }
}

/// The text of an experiment with a comparison in it, because a single row answers no question. Any other text stays as it is.
#[must_use]
pub fn with_comparison(text: String) -> String {
    let Ok(experiment) = Experiment::read(&text) else { return text };
    let design = experiment.design();
    if design.cases.len() > 1 {
        return text;
    }
    let source = Source::of(&experiment.outline);
    let story = Story { source: &source, scenario: &experiment.cases[0] };
    variations::first_comparison(&story, &design).map_or(text, |offer| offer.text)
}

impl Field {
    /// The field for these bytes of the line that has this place.
    fn of(source: &Source, place: usize, range: &Range<usize>) -> Self {
        let start = source.start_of(place);
        Self { from: start + range.start, to: start + range.end }
    }
}

/// The sentences for what all cases have in common. A block is one sentence, which shows where it happens.
fn common_sentences(source: &Source, names: &NodeNames) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    for place in 0..source.lines.len() {
        match source.block_at(place) {
            None => sentences.extend(sentence(source, place, names)),
            Some(block) if block.start == place => {
                sentences.push(Sentence::fixed(t!(
                    "This varies: {title}.",
                    title = nodes_by_name(&block.title, names)
                )));
            }
            Some(_) => {}
        }
    }
    sentences
}

impl Variation {
    fn of(source: &Source, block: &Block, has_room: bool, names: &NodeNames) -> Self {
        let first = &block.cases[0];
        let kept: Vec<String> =
            copy_of(source, first, "").iter().map(|line| line.trim().to_owned()).collect();
        let last = &block.cases[block.cases.len() - 1];
        let label = t!("row {number}", number = block.cases.len() + 1);
        let added = copy_of(source, last, &format!("  case {} ", quoted(&label)));
        Self {
            title: nodes_by_name(&block.title, names),
            cases: block.cases.iter().map(|case| VariedCase::of(source, block, case, names)).collect(),
            without: source.text_with(block.start..block.end + 1, &kept),
            longer: has_room.then(|| source.text_with(block.end..block.end, &added)),
        }
    }
}

impl VariedCase {
    fn of(source: &Source, block: &Block, case: &source::Case, names: &NodeNames) -> Self {
        Self {
            label: Field::of(source, case.lines.start, &case.label_range),
            story: case.lines.clone().filter_map(|place| sentence(source, place, names)).collect(),
            without: (block.cases.len() > 1).then(|| source.text_with(case.lines.clone(), &[])),
        }
    }
}

/// The lines of a case, with `head` in the place of `case "…"`. Published medians belong to the case, and are left out.
fn copy_of(source: &Source, case: &source::Case, head: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for place in case.lines.clone() {
        let line = &source.lines[place];
        let (head, from) = if place == case.lines.start { (head, case.head) } else { ("", 0) };
        let is_published = matches!(line.statement, Some(Statement::Published(..)));
        let copy = if is_published { head.to_owned() } else { format!("{head}{}", &line.text[from..]) };
        if !copy.trim().is_empty() {
            lines.push(copy);
        }
    }
    lines
}

/// The usual choices, with the present one in its place among them.
fn choices(usual: &[u64], present: u64) -> Vec<u64> {
    let mut choices = usual.to_vec();
    if let Err(place) = choices.binary_search(&present) {
        choices.insert(place, present);
    }
    choices
}

fn seed_offers(source: &Source, design: &Design) -> Vec<Offer> {
    let present = u64::from(design.seeds);
    let mut offers = Vec::new();
    for seeds in choices(&USUAL_SEEDS, present) {
        if seeds * design.cases.len() as u64 <= RUNS_MAX.into() {
            let text = if seeds == present { source.text() } else { with_seeds(source, seeds) };
            offers.push(Offer { label: tn!(seeds, "{count} run", "{count} runs"), text });
        }
    }
    offers
}

/// The text with another number of seeds. A new line `seeds` comes after the header.
fn with_seeds(source: &Source, seeds: u64) -> String {
    let present = source.common_lines().find(|(_, line)| matches!(line.statement, Some(Statement::Seeds(_))));
    let after_header = source.common_lines().next().map_or(0, |(header, _)| header + 1);
    let replaced = present.map_or(after_header..after_header, |(place, _)| place..place + 1);
    source.text_with(replaced, &[format!("seeds {seeds}")])
}

fn window_offers(source: &Source, design: &Design) -> Vec<Offer> {
    let offer = |us: u64| {
        let text = if us == design.within_us { source.text() } else { with_window(source, us)? };
        Some(Offer { label: t!("for {time}", time = span(Delay::exactly(us))), text })
    };
    let usual_us = USUAL_WINDOWS_S.map(|seconds| seconds * 1_000_000);
    choices(&usual_us, design.within_us).into_iter().filter_map(offer).collect()
}

/// The text with another time to measure. `None` if each case has its own line `measure`.
fn with_window(source: &Source, us: u64) -> Option<String> {
    let (place, line) = measure_line(source)?;
    let window = line.spans_of(&SpanKind::Time).next_back()?;
    Some(source.text_with(place..place + 1, &[line.replaced(vec![(window, time(us))])]))
}

/// The line `measure` with its place, unless it is in a block.
fn measure_line(source: &Source) -> Option<(usize, &SourceLine)> {
    source.common_lines().find(|(_, line)| matches!(line.instructions(), [.., Instruction::Measure { .. }]))
}

codec_of_record!(Form { text, design, story, variations, more, faults, seeds, windows });
codec_of_record!(Sentence { words, fields, is_quoted, origin, without });
codec_of_record!(Field { from, to });
codec_of_record!(Variation { title, cases, without, longer });
codec_of_record!(VariedCase { label, story, without });
codec_of_record!(Offer { label, text });
