//! The blocks `vary` of a text, and its cases.
//!
//! The cases are found before anything else is read. A *combination* has one case from each block, and is counted from 0.
//! It is a plain scenario, in which the lines of the other cases are empty. So all errors keep their places.

use std::fmt;
use std::ops::Range;

use recraft_i18n::t;
use recraft_sim::order::Order as _;

use crate::error::ScenarioError;
use crate::grammar::experiment::{Shape, shape_of};
use crate::grammar::{parse_plain, whole_line};
use crate::model::Scenario;
use crate::typed;

/// The most combinations of cases.
pub const CASES_MAX: usize = 24;
/// The most runs of all cases together.
pub const RUNS_MAX: u32 = 100_000;

/// A block from `vary` to `end`. All places are those of lines, counted from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    pub title: String,
    pub start: usize,
    pub end: usize,
    pub cases: Vec<Case>,
}

impl Block {
    /// Whether this line belongs to it. The lines `vary` and `end` do.
    #[must_use]
    pub fn contains(&self, place: usize) -> bool {
        (self.start..=self.end).contains(&place)
    }
}

/// One choice of a block: its line `case`, and the lines up to the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    pub label: String,
    /// Where the label is in its first line, in bytes and without the quotation marks.
    pub label_range: Range<usize>,
    pub lines: Range<usize>,
    /// How many bytes of its first line are `case "label"`.
    pub head: usize,
}

/// The lines of a scenario, and its blocks.
#[derive(Clone, Debug, Default)]
pub struct Outline {
    pub lines: Vec<String>,
    pub blocks: Vec<Block>,
}

impl Outline {
    /// Whether a text may have a block. Most scenarios have none, and need not be read twice.
    pub(crate) fn is_needed(text: &str) -> bool {
        text.as_bytes().windows(4).any(|word| word.eq_ignore_ascii_case(b"vary"))
    }

    /// Finds the blocks of a text. The lines `vary` and `case` get their plain form.
    ///
    /// # Errors
    /// If a block has no end or no case, or if there are too many combinations.
    pub fn of(text: &str) -> Result<Self, ScenarioError> {
        let lines = typed::lines(text).into_iter().map(str::to_owned).collect();
        let mut outline = Self { lines, blocks: Vec::new() };
        let no_case = || t!("`vary` needs at least one line such as `case \"label\"`").to_owned();
        let mut open: Option<Block> = None;
        // Inside a `repeat`, an `end` does not end the block, and `vary` and `case` are errors that the grammar finds.
        let mut open_repeats = 0usize;
        for place in 0..outline.lines.len() {
            match (shape_of(&outline.lines[place]), &mut open) {
                (Some((Shape::Vary(title), plain)), None) if open_repeats == 0 => {
                    outline.lines[place] = plain;
                    open = Some(Block { title, start: place, end: place, cases: Vec::new() });
                }
                (Some((Shape::Case { label, label_from, rest_from: head }, plain)), Some(block))
                    if open_repeats == 0 =>
                {
                    if matches!(shape_of(&plain[head..]), Some((Shape::Repeat, _))) {
                        open_repeats += 1;
                    }
                    let label_range = label_from + 1..plain[..head].trim_end().len() - 1;
                    block.cases.push(Case { label, label_range, lines: place..place + 1, head });
                    outline.lines[place] = plain;
                }
                (Some((Shape::End, _)), Some(block)) if open_repeats == 0 => {
                    if block.cases.is_empty() {
                        return Err(outline.error_at(place, no_case()));
                    }
                    block.end = place;
                    outline.blocks.extend(open.take());
                }
                (shape, block) => {
                    match shape {
                        Some((Shape::Repeat, _)) => open_repeats += 1,
                        Some((Shape::End, _)) => open_repeats = open_repeats.saturating_sub(1),
                        _ => {}
                    }
                    let Some(block) = block else { continue };
                    if let Some(case) = block.cases.last_mut() {
                        case.lines.end = place + 1;
                    } else if !is_blank(&outline.lines[place]) {
                        return Err(outline.error_at(place, no_case()));
                    }
                }
            }
        }
        if let Some(block) = open {
            return Err(outline.error_at(block.start, t!("this `vary` has no `end`").into()));
        }
        if let Some(block) = outline.blocks.last()
            && outline.count() > CASES_MAX
        {
            let what = t!(
                "an experiment can have at most {limit} cases, and this one has {count}; remove some",
                limit = CASES_MAX,
                count = outline.count()
            );
            return Err(outline.error_at(block.start, what));
        }
        Ok(outline)
    }

    /// The number of combinations of cases.
    pub fn count(&self) -> usize {
        self.blocks.iter().fold(1, |count: usize, block| count.saturating_mul(block.cases.len()))
    }

    /// For each block: the place of its case in this combination. The last block changes fastest.
    pub fn places(&self, mut combination: usize) -> Vec<usize> {
        let mut places = Vec::new();
        for block in self.blocks.iter().rev() {
            places.insert(0, combination % block.cases.len());
            combination /= block.cases.len();
        }
        places
    }

    /// The case of each block in this combination.
    pub fn chosen(&self, combination: usize) -> Vec<&Case> {
        self.blocks.iter().zip(self.places(combination)).map(|(block, place)| &block.cases[place]).collect()
    }

    /// The scenario of each combination.
    ///
    /// # Errors
    /// Returns the first error of each line. Lines outside the blocks are in all cases, but their errors are told only once.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, Vec<ScenarioError>> {
        let mut scenarios = Vec::new();
        let mut errors = Vec::new();
        for combination in 0..self.count() {
            match self.scenario(combination, None) {
                Ok(scenario) => {
                    errors.extend(self.error_of_whole(&scenario));
                    scenarios.push(scenario);
                }
                Err(found) => errors.extend(found),
            }
        }
        errors.order_by_key(|error| error.line);
        errors.dedup_by_key(|error| error.line);
        // The reader must see the line as it is written, with `case "…"`.
        for error in &mut errors {
            if let Some(written) = self.lines.get(error.line - 1) {
                error.text.clone_from(written);
            }
        }
        if errors.is_empty() { Ok(scenarios) } else { Err(errors) }
    }

    /// What is wrong with a combination that is a good scenario by itself.
    fn error_of_whole(&self, scenario: &Scenario) -> Option<ScenarioError> {
        if let Some(block) = self.blocks.first()
            && !scenario.is_experiment()
        {
            return Some(self.error_at(block.start, no_measure()));
        }
        let (line, seeds) = scenario.seeds?;
        let too_many = check_runs(self.count(), seeds).err()?;
        Some(self.error_at(line - 1, too_many.to_string()))
    }

    fn error_at(&self, place: usize, what: String) -> ScenarioError {
        whole_line(place + 1, &self.lines[place], what)
    }

    /// The scenario of this combination. `seed` replaces the one in the text.
    ///
    /// # Errors
    /// Returns its errors in the order of their lines.
    pub fn scenario(&self, combination: usize, seed: Option<u64>) -> Result<Scenario, Vec<ScenarioError>> {
        parse_plain(&self.text(combination), seed)
    }

    /// For each line: where its statement begins, in bytes. `None` if the line is no part of this combination.
    pub(super) fn statement_starts(&self, combination: usize) -> Vec<Option<usize>> {
        let mut starts = vec![Some(0); self.lines.len()];
        for (block, case) in self.blocks.iter().zip(self.chosen(combination)) {
            starts[block.start..=block.end].fill(None);
            starts[case.lines.clone()].fill(Some(0));
            starts[case.lines.start] = Some(case.head);
        }
        starts
    }

    /// The text of this combination, without blocks. Each word keeps its line and its column.
    pub(crate) fn text(&self, combination: usize) -> String {
        let plain = |(line, start): (&String, Option<usize>)| match start {
            Some(from) => " ".repeat(line[..from].chars().count()) + &line[from..],
            None => String::new(),
        };
        self.lines.iter().zip(self.statement_starts(combination)).map(plain).collect::<Vec<_>>().join("\n")
    }
}

/// Whether a line has only blanks or a comment.
pub(super) fn is_blank(line: &str) -> bool {
    let line = line.trim_start_matches(typed::is_blank);
    line.is_empty() || line.starts_with('#')
}

/// The error for a text that is no experiment, but should be one.
#[must_use]
pub fn no_measure() -> String {
    t!("an experiment must measure something; add a line such as `measure longest gap within 2s` before the fault").into()
}

/// An experiment with so many cases and seeds has more than [`RUNS_MAX`] runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooManyRuns {
    cases: usize,
    seeds: u32,
}

impl fmt::Display for TooManyRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&t!(
            "an experiment can have at most {limit} runs, and this one has {runs}; use at most {most} seeds",
            limit = RUNS_MAX,
            runs = self.cases as u64 * u64::from(self.seeds),
            most = RUNS_MAX / self.cases as u32
        ))
    }
}

impl std::error::Error for TooManyRuns {}

/// # Errors
/// If there would be too many runs.
pub fn check_runs(cases: usize, seeds: u32) -> Result<(), TooManyRuns> {
    if cases as u64 * u64::from(seeds) > RUNS_MAX.into() {
        return Err(TooManyRuns { cases, seeds });
    }
    Ok(())
}
