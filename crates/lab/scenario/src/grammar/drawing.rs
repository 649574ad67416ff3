//! Lines with which the seed makes another run from the same text: it chooses among lines, mixes their order, lets nodes swap
//! their names, and stretches terms.

use std::collections::BTreeSet;

use recraft_i18n::t;
use recraft_protocol::table::Table;
use recraft_protocol::types::{NodeId, NodeSet, Term};
use recraft_sim::rng::Rng;
use recraft_sim::setup::Setup;

use super::{Statement, nodes, read, repeat, whole_line};
use crate::error::ScenarioError;
use crate::expected::TokenKind;
use crate::lex::{Line, Notes, Read, end, has, has_sign, number, one_word, words};

/// Makes these choices independent of the other random numbers of a run.
const DRAWS: u64 = 0xd4a3_5eed;
/// Blocks can be inside each other, but not deeper than this.
const DEPTH_MAX: usize = 8;

/// A line and its number.
pub(super) type Numbered<'a> = (&'a str, usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Drawing {
    /// `one of`, up to `end`. `or` separates the parts.
    OneOf,
    Or,
    /// `in any order`, up to `end`. `and` separates the parts.
    AnyOrder,
    And,
    SwapNames(NodeSet),
    StretchTerms,
}

pub(super) fn line(line: &mut Line<'_>) -> Read<Drawing> {
    if has(line, "mix") {
        if has(line, "terms") {
            return Ok(Drawing::StretchTerms);
        }
        return words(line, "names").and_then(|()| nodes::node_set(line)).map(Drawing::SwapNames);
    }
    let drawing = one_word(line, &[("one of", Drawing::OneOf), ("in any order", Drawing::AnyOrder)])?;
    let _ = has_sign(line, ":");
    end(line).map(|()| drawing)
}

/// The lines that give a text its structure. All others are errors here, and are read later.
pub(super) fn structure(input: &mut Line<'_>) -> Read<Statement> {
    if has(input, "seed") {
        return number(input, TokenKind::Number).map(Statement::Seed);
    }
    let separator = |line: &mut Line<'_>| one_word(line, &[("or", Drawing::Or), ("and", Drawing::And)]);
    match crate::lex::maybe(input, line).or_else(|| crate::lex::maybe(input, separator)) {
        Some(drawing) => Ok(Statement::Draw(drawing)),
        None => repeat(input),
    }
}

/// Chooses what the text leaves to its seed.
pub(super) struct Chooser(Rng);

impl Chooser {
    /// Takes the lines that the seed chooses, in their order. `None` if the text leaves nothing to its seed.
    ///
    /// With `checked`, a part with a line that is not in this set is preferred to the seed's choice.
    pub(super) fn choose(
        lines: &mut Vec<Numbered<'_>>,
        seed: Option<u64>,
        checked: Option<&BTreeSet<usize>>,
    ) -> Result<Option<Self>, ScenarioError> {
        let may_draw = |(line, _): &Numbered<'_>| {
            let start = line.trim_start().get(..3).unwrap_or_default();
            ["one", "in ", "mix"].iter().any(|word| word.eq_ignore_ascii_case(start))
        };
        let notes = Notes::default();
        let kind =
            |&(line, number): &Numbered<'_>| read(number, line, &notes, structure).ok().map(|read| read.0);
        if !lines.iter().any(|line| may_draw(line) && matches!(kind(line), Some(Statement::Draw(_)))) {
            return Ok(None);
        }
        let all: Vec<_> = std::mem::take(lines).into_iter().map(|line| (line, kind(&line))).collect();
        let written = all.iter().rev().find_map(|(_, kind)| match kind {
            Some(Statement::Seed(seed)) => Some(*seed),
            _ => None,
        });
        let mut chance = Self(Rng::new(seed.or(written).unwrap_or(super::USUAL_SEED) ^ DRAWS));
        *lines = chance.parts(&mut all.into_iter(), None, 0, checked)?.concat();
        Ok(Some(chance))
    }

    /// The parts of the block that `opening` begins, or else the whole text as one part.
    fn parts<'a>(
        &mut self,
        lines: &mut std::vec::IntoIter<(Numbered<'a>, Option<Statement>)>,
        opening: Option<(Numbered<'a>, &Drawing)>,
        depth: usize,
        checked: Option<&BTreeSet<usize>>,
    ) -> Result<Vec<Vec<Numbered<'a>>>, ScenarioError> {
        let wrong = |(line, number): Numbered<'_>, what: String| Err(whole_line(number, line, what));
        let mut parts = Vec::new();
        let mut part = Vec::new();
        let mut repeats = 0;
        while let Some((line, kind)) = lines.next() {
            match kind {
                Some(Statement::Draw(Drawing::OneOf | Drawing::AnyOrder)) if depth == DEPTH_MAX => {
                    return wrong(
                        line,
                        t!("at most {limit} blocks can be inside each other", limit = DEPTH_MAX),
                    );
                }
                Some(Statement::Draw(Drawing::OneOf)) => {
                    let mut inner = self.parts(lines, Some((line, &Drawing::Or)), depth + 1, checked)?;
                    let drawn = self.0.below(inner.len() as u64) as usize;
                    let unchecked = checked.and_then(|checked| {
                        inner.iter().position(|part| part.iter().any(|(_, number)| !checked.contains(number)))
                    });
                    part.extend(inner.swap_remove(unchecked.unwrap_or(drawn)));
                }
                Some(Statement::Draw(Drawing::AnyOrder)) => {
                    let mut inner = self.parts(lines, Some((line, &Drawing::And)), depth + 1, checked)?;
                    self.0.shuffle(&mut inner);
                    part.extend(inner.concat());
                }
                Some(Statement::Draw(word @ (Drawing::Or | Drawing::And))) => {
                    if repeats > 0 || opening.is_none_or(|(_, separator)| *separator != word) {
                        let what = t!("`or` belongs into `one of`, and `and` belongs into `in any order`");
                        return wrong(line, what.into());
                    }
                    parts.push(std::mem::take(&mut part));
                }
                Some(Statement::End) if repeats == 0 && opening.is_some() => {
                    parts.push(part);
                    return Ok(parts);
                }
                kind => {
                    repeats += usize::from(matches!(kind, Some(Statement::Repeat(_))));
                    repeats = repeats.saturating_sub(usize::from(matches!(kind, Some(Statement::End))));
                    part.push(line);
                }
            }
        }
        match opening {
            Some((line, _)) => wrong(line, t!("this block has no `end`").into()),
            None => Ok(vec![part]),
        }
    }

    /// For each of these nodes: the node that its name means from now on.
    pub(super) fn names(&mut self, nodes: &NodeSet) -> Table<NodeId, NodeId> {
        let mut meant: Vec<NodeId> = nodes.iter().collect();
        self.0.shuffle(&mut meant);
        nodes.iter().zip(meant).collect()
    }

    /// Puts unused terms between those of the start state. Their order stays, and so does every decision.
    pub(super) fn stretch_terms(&mut self, setup: &mut Setup) {
        /// Before each of the first terms, there are fewer unused ones than this.
        const GAP: u64 = 3;
        let gaps = [0; 4].map(|_| self.0.below(GAP) as Term);
        let stretch = |term: &mut Term| *term = term.saturating_add(gaps.iter().take(*term as usize).sum());
        for stage in setup.stage.values_mut() {
            stretch(&mut stage.term);
            stage.log.iter_mut().for_each(|entry| stretch(&mut entry.term));
        }
    }
}
