//! Finds the kinds of runs in which the later edition is clearly worse.
//!
//! If both editions were equally good, each would be the worse one in about half of the pairs that differ. A *sign test*
//! says how unlikely it is that the later one is worse as often as it was. The kind with the clearest result is reported
//! first. If one more circumstance makes the harm larger, the finding names it, too. The runs of a finding are then left
//! out, so that they do not make other kinds look bad.

use recraft_sim::order::Order;

use super::{Circumstance, Circumstances, Measure, Pair};

/// How many circumstances the search combines at most.
const CIRCUMSTANCES_MAX: usize = 3;
/// The lowest result of the sign test that counts, in standard deviations. It is high, because there are about 10,000 tests.
const CLEAR: f64 = 4.5;
/// The same for a circumstance that makes a harm larger. There are only about 20 tests for this.
const CLEARLY_LARGER: f64 = 3.5;

/// A kind of runs in which the later edition is clearly worse.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub kind: Circumstances,
    pub measure: Measure,
    /// The number of runs of this kind, without those of earlier findings about this measure.
    pub runs: usize,
    /// In how many of them the later edition is [worse](Measure::is_worse).
    pub worse: usize,
    pub better: usize,
    /// A typical pair among the worse ones: it has the median of their differences.
    pub example: Pair,
}

#[derive(Clone, Copy, Default)]
struct Tally {
    runs: usize,
    worse: usize,
    better: usize,
    /// In how many of the worse runs the value is at least twice as high.
    much_worse: usize,
}

impl Tally {
    fn of(kind: Circumstances, measure: Measure, pairs: &[Pair]) -> Self {
        let mut tally = Self::default();
        for pair in pairs.iter().filter(|pair| pair.circumstances.includes(kind)) {
            tally.runs += 1;
            if pair.is_worse(measure) {
                tally.worse += 1;
                if pair.later.of(measure) >= 2 * pair.earlier.of(measure) {
                    tally.much_worse += 1;
                }
            } else if pair.is_better(measure) {
                tally.better += 1;
            }
        }
        tally
    }

    /// The result of the sign test, in standard deviations.
    fn deviations(self) -> f64 {
        let differing = (self.worse + self.better).max(1) as f64;
        (self.worse as f64 - self.better as f64) / differing.sqrt()
    }

    /// How many more of these runs are much worse than of as many random runs of the `whole`, in standard deviations.
    fn surplus_of_much_worse(self, whole: Self) -> f64 {
        let share = whole.much_worse as f64 / whole.runs as f64;
        let expected = self.runs as f64 * share;
        let variance = expected * (1.0 - share) * (1.0 - self.runs as f64 / whole.runs as f64);
        (self.much_worse as f64 - expected) / variance.max(1.0).sqrt()
    }

    /// With enough runs, the test finds even the smallest difference. So it must also concern a tenth of the runs.
    fn is_clearly_worse(self) -> bool {
        self.deviations() >= CLEAR && 10 * self.worse >= 10 * self.better + self.runs
    }
}

/// The findings about all measures.
#[must_use]
pub fn findings(pairs: &[Pair]) -> Vec<Finding> {
    let kinds = kinds();
    let mut found = Vec::new();
    for measure in Measure::ALL {
        let mut left = pairs.to_vec();
        while let Some(finding) = clearest(&kinds, measure, &left) {
            left.retain(|pair| !pair.circumstances.includes(finding.kind));
            found.push(finding);
        }
    }
    found
}

/// All kinds, those with fewer circumstances first.
fn kinds() -> Vec<Circumstances> {
    let mut kinds = vec![Circumstances::default()];
    for circumstance in Circumstance::all() {
        for kind in kinds.clone() {
            if kind.iter().count() < CIRCUMSTANCES_MAX {
                kinds.push(kind.with(circumstance));
            }
        }
    }
    kinds.order_by_key(|kind| kind.iter().count());
    kinds
}

fn clearest(kinds: &[Circumstances], measure: Measure, pairs: &[Pair]) -> Option<Finding> {
    let mut best: Option<(Circumstances, Tally)> = None;
    for &kind in kinds {
        let tally = Tally::of(kind, measure, pairs);
        if tally.is_clearly_worse() && best.is_none_or(|(_, best)| tally.deviations() > best.deviations()) {
            best = Some((kind, tally));
        }
    }
    let (kind, _) = best?;
    let kind = with_larger_harm(kind, measure, pairs).unwrap_or(kind);
    let Tally { runs, worse, better, .. } = Tally::of(kind, measure, pairs);
    let is_example = |pair: &&Pair| pair.circumstances.includes(kind) && pair.is_worse(measure);
    let mut examples: Vec<&Pair> = pairs.iter().filter(is_example).collect();
    examples.order_by_key(|pair| (pair.later.of(measure) - pair.earlier.of(measure), pair.nth));
    let example = *examples[examples.len() / 2];
    Some(Finding { kind, measure, runs, worse, better, example })
}

/// The kind with one more circumstance, if the later edition is much worse clearly more often with it than without it.
fn with_larger_harm(kind: Circumstances, measure: Measure, pairs: &[Pair]) -> Option<Circumstances> {
    let whole = Tally::of(kind, measure, pairs);
    let mut best = None;
    let mut most = CLEARLY_LARGER;
    for narrower in Circumstance::all().map(|circumstance| kind.with(circumstance)) {
        let part = Tally::of(narrower, measure, pairs);
        let deviations = part.surplus_of_much_worse(whole);
        if deviations > most && part.worse > 2 * part.better {
            best = Some(narrower);
            most = deviations;
        }
    }
    best
}

#[cfg(test)]
mod tests {
    use recraft_sim::rng::Rng;

    use super::*;
    use crate::editions::Measured;

    /// In both editions, chance gives a gap between 100 and 1,000 ms. With `harm`, the later one adds 2 s.
    fn pairs(harm: Option<Circumstances>) -> Vec<Pair> {
        let mut rng = Rng::new(1);
        let pair = |nth| {
            let circumstances = Circumstances::draw(&mut rng, &mut Rng::new(nth));
            let earlier = Measured { longest_gap_ms: rng.between(100, 1_000), ..Measured::default() };
            let mut later = Measured { longest_gap_ms: rng.between(100, 1_000), ..Measured::default() };
            if harm.is_some_and(|kind| circumstances.includes(kind)) {
                later.longest_gap_ms += 2_000;
            }
            Pair { nth, circumstances, earlier, later }
        };
        (0..1_000).map(pair).collect()
    }

    #[test]
    fn chance_alone_gives_no_finding() {
        assert_eq!(findings(&pairs(None)), []);
    }

    #[test]
    fn a_circumstance_that_makes_a_small_harm_large_is_named_first() {
        let mut pairs = pairs(None);
        for pair in pairs.iter_mut().filter(|pair| pair.circumstances.has(Circumstance::SlowLinks)) {
            pair.earlier.longest_gap_ms = 500;
            pair.later.longest_gap_ms =
                if pair.circumstances.has(Circumstance::Chunks) { 1_500 } else { 700 };
        }
        let kinds: Vec<String> = findings(&pairs).iter().map(|finding| finding.kind.to_string()).collect();
        assert_eq!(kinds, ["runs with chunks and slow links", "runs with slow links"]);
    }

    #[test]
    fn harm_is_reported_once_with_its_circumstances() {
        let kind = Circumstances::default().with(Circumstance::SlowLinks).with(Circumstance::NewMember);
        let [finding] = &findings(&pairs(Some(kind)))[..] else { panic!("there is one finding") };
        assert_eq!(finding.kind.to_string(), "runs with slow links and a new member");
        assert_eq!((finding.measure, finding.worse, finding.better), (Measure::LongestGap, finding.runs, 0));
    }
}
