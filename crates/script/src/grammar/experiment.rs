//! The lines of an experiment: `vary`, `case`, `measure`, `seeds` and `published`.
//!
//! The cases are found before anything else is read. Each combination of them is a plain scenario, in which the lines of
//! the other cases are empty. So all errors keep their places.

use recraft_sim::setup::LONGEST_US;
use recraft_words::t;
use winnow::stream::{Location, Stream};

use crate::error::ScenarioError;
use crate::expected::Kind;
use crate::experiment::{CASES_MAX, Quantity, RUNS_MAX};
use crate::lex::{Line, Notes, Read, has, number, percent, quoted, time, words, wrong};
use crate::model::Instruction;
use crate::typed;

use super::{Statement, conditions, read, repeat, whole_line};

/// `measure longest gap within 2s`
pub(super) fn measure(line: &mut Line<'_>) -> Read<Instruction> {
    words(line, "measure")?;
    let mut until = None;
    let quantity = if has(line, "longest gap") {
        Quantity::LongestGap
    } else if has(line, "time without a leader") {
        Quantity::WithoutLeader
    } else if has(line, "elections") {
        Quantity::Elections
    } else if has(line, "latency") {
        let from = line.current_token_start();
        match percent(line)? {
            500_000 => Quantity::Latency50,
            990_000 => Quantity::Latency99,
            _ => return wrong(line, from, t!("you can measure `latency 50%` and `latency 99%`").into()),
        }
    } else {
        words(line, "time until")?;
        until = Some(conditions::condition(line)?);
        Quantity::TimeUntil
    };
    words(line, "within")?;
    let from = line.current_token_start();
    match time(line)? {
        within_us @ 1..=LONGEST_US => Ok(Instruction::Measure { quantity, until, within_us }),
        _ => wrong(line, from, t!("the time to measure must be more than 0 and at most one hour").into()),
    }
}

/// `seeds 200`, `published "Ongaro" 287ms`
pub(super) fn statement(line: &mut Line<'_>) -> Read<Statement> {
    let from = line.current_token_start();
    if has(line, "seeds") {
        return match number(line, Kind::Number)? {
            seeds @ 1..=RUNS_MAX => Ok(Statement::Seeds(seeds)),
            _ => wrong(line, from, t!("an experiment can have 1 to {limit} runs", limit = RUNS_MAX)),
        };
    }
    if has(line, "published") {
        return Ok(Statement::Published(quoted(line)?, time(line)?));
    }
    // `Outline` has taken away all of these that are in their place.
    let is_case = has(line, "case");
    if !is_case {
        words(line, "vary")?;
    }
    quoted(line)?;
    let why = if is_case {
        t!("there is no `vary` before this `case`")
    } else {
        t!("`vary` needs a line of its own, outside other blocks")
    };
    wrong(line, from, why.into())
}

/// A block from `vary` to `end`. All places are those of lines, counted from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Block {
    pub(crate) title: String,
    pub(crate) start: usize,
    pub(crate) end: usize,
    pub(crate) cases: Vec<Case>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Case {
    pub(crate) label: String,
    pub(crate) lines: std::ops::Range<usize>,
    /// How many bytes of its first line are `case "label"`.
    pub(crate) head: usize,
}

/// The lines of a scenario, and its blocks.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outline {
    pub(crate) lines: Vec<String>,
    pub(crate) blocks: Vec<Block>,
}

enum Shape {
    Vary(String),
    /// Its label, and how many bytes follow it.
    Case(String, usize),
    Repeat,
    End,
}

fn shape(line: &mut Line<'_>) -> Read<Shape> {
    if has(line, "vary") {
        return quoted(line).map(Shape::Vary);
    }
    if has(line, "case") {
        let label = quoted(line)?;
        return Ok(Shape::Case(label, line.finish().len()));
    }
    repeat(line).map(|said| if matches!(said, Statement::End) { Shape::End } else { Shape::Repeat })
}

fn shape_of(text: &str) -> Option<(Shape, String)> {
    read(0, text, &Notes::default(), shape).ok().map(|(shape, plain)| (shape, plain.into_owned()))
}

impl Outline {
    /// Whether a text may have a block. Most scenarios have none, and need not be read twice.
    pub(super) fn is_needed(text: &str) -> bool {
        text.as_bytes().windows(4).any(|word| word.eq_ignore_ascii_case(b"vary"))
    }

    pub(crate) fn of(text: &str) -> Result<Self, ScenarioError> {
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
                (Some((Shape::Case(label, rest), plain)), Some(block)) if depth == 0 => {
                    let head = plain.len() - rest;
                    depth += usize::from(matches!(shape_of(&plain[head..]), Some((Shape::Repeat, _))));
                    outline.lines[place] = plain;
                    block.cases.push(Case { label, lines: place..place + 1, head });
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
                        Some(None) if !is_empty(&line) => {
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
    pub(crate) fn count(&self) -> usize {
        self.blocks.iter().fold(1, |count: usize, block| count.saturating_mul(block.cases.len()))
    }

    /// For each block: the place of its case in this combination. The last block changes fastest.
    pub(crate) fn places(&self, mut nth: usize) -> Vec<usize> {
        let mut places = Vec::new();
        for block in self.blocks.iter().rev() {
            places.insert(0, nth % block.cases.len());
            nth /= block.cases.len();
        }
        places
    }

    /// The case of each block in this combination.
    pub(crate) fn chosen(&self, nth: usize) -> Vec<&Case> {
        self.blocks.iter().zip(self.places(nth)).map(|(block, place)| &block.cases[place]).collect()
    }

    /// The plain scenario of this combination.
    pub(crate) fn text(&self, nth: usize) -> String {
        let mut lines = self.lines.clone();
        for (block, case) in self.blocks.iter().zip(self.chosen(nth)) {
            let others = (block.start..=block.end).filter(|place| !case.lines.contains(place));
            others.for_each(|place| lines[place].clear());
            let first = &mut lines[case.lines.start];
            first.replace_range(..case.head, &" ".repeat(first[..case.head].chars().count()));
        }
        lines.join("\n")
    }
}

pub(crate) fn is_empty(line: &str) -> bool {
    let line = line.trim_start_matches(typed::is_blank);
    line.is_empty() || line.starts_with('#')
}
