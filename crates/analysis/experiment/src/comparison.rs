//! Compares the medians and the 95th percentiles of rows that differ in only one thing. A median counts as lower only if the
//! two intervals are apart. For the 95th percentile, see [`has_lower_tail`].
//!
//! Each block `vary` is one such thing, or *factor*. Two of its values give one *pair* of rows for each combination of the
//! other factors.

use std::cmp::Reverse;

use recraft_explain::words::lists::{all_of, any_of};
use recraft_history::measure::rank;
use recraft_i18n::punctuation::{signs, with_brackets, with_colon};
use recraft_i18n::t;
use recraft_sim::order::Order;

use crate::verdict::quoted;
use crate::{Chart, Design, Row, Sample, Value};

/// With more values than this, only the best one is compared with the others.
const ALL_COMPARED_MAX: usize = 3;

/// One thing that varies.
struct Factor<'a> {
    title: &'a str,
    values: Vec<&'a str>,
    /// For each row: the place of its value.
    of_row: Vec<usize>,
}

impl<'a> Factor<'a> {
    /// The cases of the block that has this place. Two cases stay apart, even if they have the same label.
    fn of_block(design: &'a Design, block: usize) -> Self {
        let mut factor = Self { title: &design.varied[block], values: Vec::new(), of_row: Vec::new() };
        for case in &design.cases {
            // The rows reach the cases of a block in their order.
            if case.places[block] == factor.values.len() {
                factor.values.push(&case.labels[block]);
            }
            factor.of_row.push(case.places[block]);
        }
        factor
    }

    /// Rows with the same label have the same value.
    fn of_labels(title: &'a str, labels: &[&'a str]) -> Self {
        let mut factor = Self { title, values: Vec::new(), of_row: Vec::new() };
        for label in labels {
            let known = factor.values.iter().position(|value| value == label);
            factor.of_row.push(known.unwrap_or(factor.values.len()));
            if known.is_none() {
                factor.values.push(label);
            }
        }
        factor
    }

    /// Some cases cannot be written as two blocks, because one line depends on both things. Their labels show it:
    /// "2 clusters, ReCraft" and "3 clusters, manager", with all combinations.
    fn parts(&self) -> Option<[Self; 2]> {
        let repeats_label = (0..self.values.len()).any(|nth| self.values[..nth].contains(&self.values[nth]));
        if repeats_label {
            return None;
        }
        let mut heads = Vec::new();
        let mut tails = Vec::new();
        for &value in &self.of_row {
            let label = self.values[value];
            let (head, tail) = label.split_once(", ").or_else(|| label.split_once('，'))?;
            heads.push(head);
            tails.push(tail);
        }
        let parts = [Self::of_labels(self.title, &heads), Self::of_labels(self.title, &tails)];
        let [heads, tails] = parts.each_ref().map(|part| part.values.len());
        if heads > 1 && tails > 1 && heads * tails == self.values.len() { Some(parts) } else { None }
    }
}

/// The things that have more than one value.
fn factors(design: &Design) -> Vec<Factor<'_>> {
    let mut factors = Vec::new();
    for block in 0..design.varied.len() {
        let factor = Factor::of_block(design, block);
        match factor.parts() {
            Some(parts) => factors.extend(parts),
            None if factor.values.len() > 1 => factors.push(factor),
            None => {}
        }
    }
    factors
}

/// Whether the verdict speaks of pairs.
pub(crate) fn has_pairs(design: &Design) -> bool {
    factors(design).len() > 1
}

/// How one value of a factor compares with another one.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Score {
    /// The pairs in which both rows have enough runs.
    pairs: usize,
    /// Those in which its figure is lower.
    lower: usize,
}

/// The figure by which rows are compared.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Statistic {
    Median,
    /// Two rows can have the same median, although the bad runs of one are much worse.
    Percentile95,
}

impl Statistic {
    /// Whether the figure of one row is clearly below that of the other. `None` if a row has too few runs.
    fn is_lower(self, one: &Row, other: &Row) -> Option<bool> {
        let (own, others) = (one.figures?, other.figures?);
        Some(match self {
            Self::Median => own.interval?[1] < others.interval?[0],
            Self::Percentile95 => own.p95? < others.p95? && has_lower_tail(one, other),
        })
    }
}

/// Whether a row has clearly less than its share of the worst 5 % of both rows. This is Mood's test, at the level of 5 %.
/// Intervals would hide most differences, because only a few runs lie beyond a 95th percentile.
fn has_lower_tail(one: &Row, other: &Row) -> bool {
    let mut all: Vec<Sample> = one.dots.iter().chain(&other.dots).copied().collect();
    all.order_by(Ord::cmp);
    // If the worst runs do not recover, they all have the same value, and none is above it.
    let border = all[rank(all.len(), 95)].value;
    let is_bad = |dot: &&Sample| dot.value > border || dot.value == Value::Never;
    let bad = all.iter().filter(is_bad).count() as f64;
    let own = one.dots.iter().filter(is_bad).count() as f64;
    let runs = all.len() as f64;
    let share = one.dots.len() as f64 / runs;
    let variance = bad * share * (1.0 - share) * (runs - bad) / (runs - 1.0);
    bad * share - own - 0.5 > 1.96 * variance.sqrt()
}

/// The values of one factor, each against each other one.
struct Comparison<'a> {
    chart: &'a Chart,
    factor: &'a Factor<'a>,
    statistic: Statistic,
    /// Whether other factors vary, too.
    has_pairs: bool,
    /// `scores[one][other]`, by the places of the values.
    scores: Vec<Vec<Score>>,
}

impl<'a> Comparison<'a> {
    /// `place` is that of the factor.
    fn of(chart: &'a Chart, factors: &'a [Factor<'a>], place: usize, statistic: Statistic) -> Self {
        let factor = &factors[place];
        let mut scores = vec![vec![Score::default(); factor.values.len()]; factor.values.len()];
        for one in 0..chart.rows.len() {
            for other in 0..chart.rows.len() {
                let differs = |factor: &Factor<'_>| factor.of_row[one] != factor.of_row[other];
                let is_pair = differs(factor) && factors.iter().filter(|factor| differs(factor)).count() == 1;
                if is_pair && let Some(is_lower) = statistic.is_lower(&chart.rows[one], &chart.rows[other]) {
                    let score = &mut scores[factor.of_row[one]][factor.of_row[other]];
                    score.pairs += 1;
                    score.lower += usize::from(is_lower);
                }
            }
        }
        Self { chart, factor, statistic, has_pairs: factors.len() > 1, scores }
    }

    fn is_possible(&self) -> bool {
        self.scores.iter().flatten().any(|score| score.pairs > 0)
    }

    fn shows_difference(&self) -> bool {
        self.scores.iter().flatten().any(|score| score.lower > 0)
    }

    /// The figure of the first row with this value.
    fn figure(&self, value: usize) -> Value {
        let row = self.factor.of_row.iter().position(|own| *own == value);
        match (row.and_then(|row| self.chart.rows[row].figures), self.statistic) {
            (Some(figures), Statistic::Median) => figures.median,
            (Some(figures), Statistic::Percentile95) => figures.p95.unwrap_or(Value::Missing),
            (None, _) => Value::Missing,
        }
    }

    fn name(&self, value: usize) -> String {
        let name = quoted(self.factor.values[value]);
        if self.has_pairs { name } else { with_brackets(name, self.chart.words(self.figure(value))) }
    }

    /// The values, the best one first.
    fn ranking(&self) -> Vec<usize> {
        let wins = |value: usize| self.scores[value].iter().map(|score| score.lower).sum::<usize>();
        let mut values: Vec<usize> = (0..self.factor.values.len()).collect();
        values.order_by_key(|&value| (Reverse(wins(value)), self.figure(value)));
        values
    }

    /// Says that `value` has a lower figure than some of the `others`. Those with the same score share a sentence.
    fn say_lower(&self, value: usize, others: &[usize], said: &mut Vec<String>) {
        let scores = &self.scores[value];
        let mut told = Vec::new();
        for score in others.iter().map(|&other| scores[other]) {
            if score.lower == 0 || told.contains(&score) {
                continue;
            }
            told.push(score);
            let low = self.name(value);
            let alike = others.iter().filter(|&&other| scores[other] == score);
            let high = all_of(alike.map(|&other| self.name(other)));
            let Score { pairs, lower } = score;
            said.push(if self.statistic == Statistic::Percentile95 && !self.has_pairs {
                t!("The 95th percentile is lower for {low} than for {high}.", low, high)
            } else if self.statistic == Statistic::Percentile95 {
                t!(
                    "The 95th percentile is lower for {low} than for {high} in {lower} of {pairs} pairs.",
                    low,
                    high,
                    lower,
                    pairs
                )
            } else if !self.has_pairs {
                t!("The median is lower for {low} than for {high}.", low, high)
            } else if lower < pairs {
                t!(
                    "The median is lower for {low} than for {high} in {lower} of {pairs} pairs.",
                    low,
                    high,
                    lower,
                    pairs
                )
            } else if pairs == 1 {
                t!("The median is lower for {low} than for {high} in the only pair with figures.", low, high)
            } else if pairs == 2 {
                t!("The median is lower for {low} than for {high} in both pairs.", low, high)
            } else {
                t!("The median is lower for {low} than for {high} in all {pairs} pairs.", low, high, pairs)
            });
        }
    }

    /// First the best value against the others, then the others among themselves, and last those without a difference.
    fn sentences(&self) -> Vec<String> {
        let ranking = self.ranking();
        let best = ranking[0];
        let others = &ranking[1..];
        let mut said = Vec::new();
        self.say_lower(best, others, &mut said);
        for &value in others {
            // A value that is better in some pairs can be worse in others.
            let rivals = if ranking.len() <= ALL_COMPARED_MAX { &ranking[..] } else { &ranking[..1] };
            self.say_lower(value, rivals, &mut said);
        }
        // Beside runs that do not recover, "no difference" would mislead, whatever the medians are.
        let is_median = self.statistic == Statistic::Median;
        if is_median && self.chart.all_recover() && (!self.has_pairs || said.is_empty()) {
            let is_equal = |&&other: &&usize| {
                let score = self.scores[best][other];
                score.pairs > 0 && score.lower == 0 && self.scores[other][best].lower == 0
            };
            let equals: Vec<String> = others.iter().filter(is_equal).map(|&other| self.name(other)).collect();
            if !equals.is_empty() {
                let one = self.name(best);
                let other = any_of(equals);
                said.push(t!(
                    "These runs do not show a difference between the medians of {one} and {other}.",
                    one,
                    other
                ));
            }
        }
        said
    }
}

/// One line for each factor about which there is something to say.
pub(crate) fn compare(design: &Design, chart: &Chart) -> Vec<String> {
    let factors = factors(design);
    // The last block changes from row to row, so it is the comparison that the reader sees first.
    let compare_by = |statistic| -> Vec<Comparison<'_>> {
        (0..factors.len()).rev().map(|place| Comparison::of(chart, &factors, place, statistic)).collect()
    };
    let medians = compare_by(Statistic::Median);
    let tails = compare_by(Statistic::Percentile95);
    if !medians.iter().any(Comparison::is_possible) {
        return Vec::new();
    }
    let all_have_figures = chart.rows.iter().all(|row| row.figures.is_some());
    let are_equal =
        all_have_figures && chart.all_recover() && !medians.iter().any(Comparison::shows_difference);
    let mut lines = Vec::new();
    if are_equal {
        lines.push(t!("These runs do not show a difference between the medians.").into());
    }
    let mut last_title = None;
    for (comparison, tail) in medians.iter().zip(&tails) {
        let mut said = if are_equal { Vec::new() } else { comparison.sentences() };
        // Without pairs, each sentence has its figures. A small difference of the medians can hide a large one.
        if tail.has_pairs && tail.shows_difference() && tail.scores == comparison.scores {
            said.push(t!("The 95th percentiles differ in the same way.").into());
        } else {
            said.extend(tail.sentences());
        }
        let said = said.join(signs().space);
        if said.is_empty() {
            continue;
        }
        // Two factors from one block share its title.
        let title = comparison.factor.title;
        let is_new = last_title.replace(title) != Some(title);
        lines.push(if comparison.has_pairs && is_new { with_colon(title, said) } else { said });
    }
    lines
}
