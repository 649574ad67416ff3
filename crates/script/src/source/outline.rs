//! The blocks `vary` of a text, and its cases.
//!
//! The cases are found before anything else is read. Each combination of them is a plain scenario, in which the lines of
//! the other cases are empty. So all errors keep their places.

use std::ops::Range;

use recraft_words::t;

use crate::error::ScenarioError;
use crate::grammar::experiment::{Shape, shape_of};
use crate::grammar::{parse_plain, whole_line};
use crate::model::Scenario;
use crate::typed;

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

    pub fn of(text: &str) -> Result<Self, ScenarioError> {
        let mut outline =
            Self { lines: typed::lines(text).into_iter().map(str::to_owned).collect(), blocks: Vec::new() };
        let (mut open, mut depth) = (None::<Block>, 0usize);
        for place in 0..outline.lines.len() {
            let line = outline.lines[place].clone();
            let error = |what: &str| Err(whole_line(place + 1, &line, what.into()));
            match (shape_of(&line), &mut open) {
                (Some((Shape::Vary(title), plain)), None) if depth == 0 => {
                    outline.lines[place] = plain;
                    open = Some(Block { title, start: place, end: place, cases: Vec::new() });
                }
                (Some((Shape::Case { label, label_from, rest_from: head }, plain)), Some(block))
                    if depth == 0 =>
                {
                    let label_range = label_from + 1..plain[..head].trim_end().len() - 1;
                    depth += usize::from(matches!(shape_of(&plain[head..]), Some((Shape::Repeat, _))));
                    outline.lines[place] = plain;
                    block.cases.push(Case { label, label_range, lines: place..place + 1, head });
                }
                (Some((Shape::End, _)), Some(block)) if depth == 0 => {
                    if block.cases.is_empty() {
                        return error(t!("`vary` needs at least one line such as `case \"label\"`"));
                    }
                    block.end = place;
                    outline.blocks.extend(open.take());
                }
                (shape, block) => {
                    match shape {
                        Some((Shape::Repeat, _)) => depth += 1,
                        Some((Shape::End, _)) => depth = depth.saturating_sub(1),
                        _ => {}
                    }
                    match block.as_mut().map(|block| block.cases.last_mut()) {
                        Some(Some(case)) => case.lines.end = place + 1,
                        Some(None) if !is_blank(&line) => {
                            return error(t!("`vary` needs at least one line such as `case \"label\"`"));
                        }
                        _ => {}
                    }
                }
            }
        }
        let at = |block: &Block, what| whole_line(block.start + 1, &outline.lines[block.start], what);
        if let Some(block) = &open {
            return Err(at(block, t!("this `vary` has no `end`").into()));
        }
        match (outline.blocks.last(), outline.count()) {
            (Some(block), count) if count > CASES_MAX => Err(at(
                block,
                t!(
                    "an experiment can have at most {limit} cases, and this one has {count}; remove some",
                    limit = CASES_MAX,
                    count
                ),
            )),
            _ => Ok(outline),
        }
    }

    /// The number of combinations of cases.
    pub fn count(&self) -> usize {
        self.blocks.iter().fold(1, |count: usize, block| count.saturating_mul(block.cases.len()))
    }

    /// For each block: the place of its case in this combination. The last block changes fastest.
    pub fn places(&self, mut nth: usize) -> Vec<usize> {
        let mut places = Vec::new();
        for block in self.blocks.iter().rev() {
            places.insert(0, nth % block.cases.len());
            nth /= block.cases.len();
        }
        places
    }

    /// The case of each block in this combination.
    pub fn chosen(&self, nth: usize) -> Vec<&Case> {
        self.blocks.iter().zip(self.places(nth)).map(|(block, place)| &block.cases[place]).collect()
    }

    /// Reads each case. Lines outside the blocks are in all cases, but their errors are told only once.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, Vec<ScenarioError>> {
        let (mut cases, mut errors) = (Vec::new(), Vec::<ScenarioError>::new());
        let at = |line: usize, what| whole_line(line, &self.lines[line - 1], what);
        for nth in 0..self.count() {
            let found = match (self.scenario(nth, None), self.blocks.first()) {
                (Err(found), _) => found,
                (Ok(scenario), Some(block)) if !scenario.is_experiment() => {
                    vec![at(block.start + 1, no_measure())]
                }
                (Ok(scenario), _) => {
                    let too_many = scenario
                        .seeds
                        .and_then(|(line, seeds)| Some(at(line, too_many(self.count(), seeds)?)));
                    cases.push(scenario);
                    too_many.into_iter().collect()
                }
            };
            for mut error in found {
                if let Err(place) = errors.binary_search_by_key(&error.line, |known| known.line) {
                    error.text = self.lines.get(error.line - 1).cloned().unwrap_or(error.text);
                    errors.insert(place, error);
                }
            }
        }
        if errors.is_empty() { Ok(cases) } else { Err(errors) }
    }

    /// The scenario of this combination. `seed` replaces the one in the text.
    ///
    /// # Errors
    /// Returns its errors in the order of their lines.
    pub fn scenario(&self, nth: usize, seed: Option<u64>) -> Result<Scenario, Vec<ScenarioError>> {
        parse_plain(&self.text(nth), seed)
    }

    /// For each line: where its statement begins, in bytes. `None` if the line is no part of this combination.
    pub(super) fn statement_starts(&self, nth: usize) -> Vec<Option<usize>> {
        let mut starts = vec![Some(0); self.lines.len()];
        for (block, case) in self.blocks.iter().zip(self.chosen(nth)) {
            starts[block.start..=block.end].fill(None);
            starts[case.lines.clone()].fill(Some(0));
            starts[case.lines.start] = Some(case.head);
        }
        starts
    }

    /// The text of this combination, without blocks. Each word keeps its line and its column.
    fn text(&self, nth: usize) -> String {
        let plain = |(line, start): (&String, Option<usize>)| match start {
            Some(from) => " ".repeat(line[..from].chars().count()) + &line[from..],
            None => String::new(),
        };
        self.lines.iter().zip(self.statement_starts(nth)).map(plain).collect::<Vec<_>>().join("\n")
    }
}

/// Whether a line has only blanks or a comment.
pub(super) fn is_blank(line: &str) -> bool {
    let line = line.trim_start_matches(typed::is_blank);
    line.is_empty() || line.starts_with('#')
}

pub fn no_measure() -> String {
    t!("an experiment must measure something; add a line such as `measure longest gap within 2s` before the fault").into()
}

pub fn too_many(cases: usize, seeds: u32) -> Option<String> {
    let (runs, most) = (cases as u64 * u64::from(seeds), RUNS_MAX / cases as u32);
    (runs > RUNS_MAX.into()).then(|| {
        t!(
            "an experiment can have at most {limit} runs, and this one has {runs}; use at most {most} seeds",
            limit = RUNS_MAX,
            runs,
            most
        )
    })
}
