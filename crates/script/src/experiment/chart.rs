//! Sums up the results for one measure: the figures of each case, where its dots are, and what they prove.
//!
//! Quantiles are nearest ranks. There are no means, because one run that never recovers has no place in a mean.

use recraft_history::measure::rank;
use recraft_protocol::settings::Delay;
use recraft_telling::words::environment::span;
use recraft_words::{t, tn};

use super::{Design, Quantity, Results, Value};

/// A row has no figures if more than this percentage of its runs did not apply. The rest would not be a fair sample.
const UNAPPLIED_PERCENT_MAX: usize = 5;
/// With fewer runs, the 95th percentile is little more than the worst run.
const RUNS_FOR_95: usize = 100;
/// With fewer runs, not even the best and the worst one enclose the median with 95 % confidence.
const RUNS_FOR_INTERVAL: usize = 6;
/// The axis is logarithmic if one median is this many times as large as another.
const LOGARITHMIC_FROM: u64 = 25;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub quantity: Quantity,
    pub rows: Vec<Row>,
    pub axis: Axis,
    /// How many seeds it shows.
    pub seeds: u32,
    /// What the figures prove. Empty until all runs are finished.
    pub verdict: String,
    /// How to read it, and what was simulated.
    pub caption: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: String,
    /// The values with the places of their seeds, the best first.
    pub dots: Vec<(Value, u32)>,
    /// How many of them never recovered.
    pub never: usize,
    /// The runs in which a line was impossible.
    pub unapplied: Vec<u32>,
    pub violated: Vec<u32>,
    pub figures: Option<Figures>,
    pub published: Vec<(String, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Figures {
    pub median: Value,
    /// The true median is between these with 95 % confidence.
    pub interval: Option<[Value; 2]>,
    pub p95: Option<Value>,
    pub worst: Value,
}

impl Figures {
    fn of(dots: &[(Value, u32)]) -> Option<Self> {
        let (count, worst) = (dots.len(), dots.last()?.0);
        // The ranks n/2 ± 0.98 √n, counted from 1 and rounded outwards.
        let reach = 0.98 * (count as f64).sqrt();
        let at = |rank: f64| dots[(rank as usize).clamp(1, count) - 1].0;
        let half = count as f64 / 2.0;
        Some(Self {
            median: dots[rank(count, 50)].0,
            interval: (count >= RUNS_FOR_INTERVAL)
                .then(|| [at((half - reach).floor()), at((half + reach).ceil() + 1.0)]),
            p95: (count >= RUNS_FOR_95).then(|| dots[rank(count, 95)].0),
            worst,
        })
    }

    /// The interval of the median, such as "308–335".
    #[must_use]
    pub fn interval_words(&self, quantity: Quantity) -> String {
        self.interval.filter(|[low, _]| *low != Value::Never).map_or_else(String::new, |[low, high]| {
            format!("{}–{}", quantity.number(low), quantity.number(high))
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Axis {
    pub is_logarithmic: bool,
    /// The values that have a label, from the left end to the right end.
    pub ticks: Vec<u64>,
}

impl Axis {
    fn of(rows: &[Row], quantity: Quantity) -> Self {
        let amount = |value: Value| if let Value::Is(amount) = value { Some(amount) } else { None };
        let published = rows.iter().flat_map(|row| &row.published).map(|(_, us)| *us);
        let all = rows.iter().flat_map(|row| &row.dots).filter_map(|dot| amount(dot.0)).chain(published);
        let medians = rows.iter().filter_map(|row| amount(row.figures?.median));
        let unit = if quantity == Quantity::Elections { 1 } else { 1_000 };
        let (least, most) = (all.clone().min().unwrap_or(0), all.max().unwrap_or(0).max(unit));
        let (low, high) = (medians.clone().min().unwrap_or(0), medians.max().unwrap_or(0));
        if unit > 1 && low > 0 && high >= LOGARITHMIC_FROM * low {
            let powers = least.max(unit).ilog10()..=(most - 1).ilog10() + 1;
            let ticks: Vec<u64> = powers.map(|power| 10u64.pow(power)).collect();
            if ticks.len() > 1 {
                return Self { is_logarithmic: true, ticks };
            }
        }
        let steps = (0..).flat_map(|power| [1, 2, 5].map(|digit| digit * unit * 10u64.pow(power)));
        let step = steps.into_iter().find(|step| most <= 6 * step).unwrap_or(most);
        Self { is_logarithmic: false, ticks: (0..=most.div_ceil(step)).map(|nth| nth * step).collect() }
    }

    /// Where a value is, from 0 at the left end to 1 at the right end.
    #[must_use]
    pub fn share(&self, value: Value) -> f32 {
        let Value::Is(amount) = value else { return 1.0 };
        let scaled =
            |amount: u64| if self.is_logarithmic { (amount.max(1) as f64).log2() } else { amount as f64 };
        let (low, high) = (scaled(self.ticks[0]), scaled(self.ticks[self.ticks.len() - 1]));
        ((scaled(amount) - low) / (high - low)).clamp(0.0, 1.0) as f32
    }
}

/// Dots with nearly the same value, on top of each other.
#[derive(Clone, Debug, PartialEq)]
pub struct Stack {
    /// See [`Axis::share`].
    pub share: f32,
    /// Their places in [`Row::dots`].
    pub dots: std::ops::Range<usize>,
}

impl Stack {
    /// An SVG path for a line with round ends, which draws each dot of these stacks. They are between the two `sides`, and
    /// grow from the first of the `ends` towards the second. The dots overlap if they need more room.
    #[must_use]
    pub fn path(stacks: &[Self], sides: [f32; 2], ends: [f32; 2]) -> String {
        let pitch = Self::pitch(stacks, ends[0] - ends[1]);
        let mut path = String::new();
        for stack in stacks {
            let x = sides[0] + (sides[1] - sides[0]) * stack.share;
            let y = |nth: usize| ends[0] - pitch * nth as f32;
            if pitch < 1.0 {
                path += &format!("M{x:.1} {:.1}V{:.1}", y(0), y(stack.dots.len() - 1));
            } else {
                path.extend((0..stack.dots.len()).map(|nth| format!("M{x:.1} {:.1}v.01", y(nth))));
            }
        }
        path
    }

    /// The distance between two dots, so that the highest stack has room.
    #[must_use]
    pub fn pitch(stacks: &[Self], room: f32) -> f32 {
        (room / stacks.iter().map(|stack| stack.dots.len()).max().unwrap_or(1) as f32).min(4.0)
    }
}

impl Row {
    /// The dots that have a number, in at most `columns` + 1 stacks.
    #[must_use]
    pub fn stacks(&self, axis: &Axis, columns: u16) -> Vec<Stack> {
        let mut stacks: Vec<Stack> = Vec::new();
        for (place, dot) in self.dots[..self.dots.len() - self.never].iter().enumerate() {
            let share = (axis.share(dot.0) * f32::from(columns)).round() / f32::from(columns);
            match stacks.last_mut().filter(|stack| stack.share >= share) {
                Some(stack) => stack.dots.end = place + 1,
                None => stacks.push(Stack { share, dots: place..place + 1 }),
            }
        }
        stacks
    }

    #[must_use]
    pub fn unapplied_words(&self) -> Option<String> {
        let count = self.unapplied.len();
        (count > 0).then(|| tn!(count, "{count} run did not apply", "{count} runs did not apply"))
    }

    /// The medians that others have published.
    #[must_use]
    pub fn published_words(&self, quantity: Quantity) -> String {
        let each =
            self.published.iter().map(|(who, us)| format!("{who} {}", quantity.number(Value::Is(*us))));
        each.collect::<Vec<_>>().join(", ")
    }
}

impl Chart {
    #[must_use]
    pub fn of(design: &Design, results: &Results, quantity: Quantity) -> Self {
        let row = |(place, case): (usize, &super::Case)| {
            let own = results.dots().filter(|dot| dot.case == place);
            let measured = own.clone().filter_map(|dot| Some((dot.value(quantity)?, dot.nth)));
            let mut dots: Vec<(Value, u32)> = measured.filter(|dot| dot.0 != Value::Missing).collect();
            dots.sort_unstable();
            let unapplied: Vec<u32> =
                own.clone().filter(|dot| dot.values.is_empty()).map(|dot| dot.nth).collect();
            let is_fair = unapplied.len() * 100 <= results.seeds() as usize * UNAPPLIED_PERCENT_MAX;
            Row {
                label: case.label(),
                never: dots.iter().filter(|dot| dot.0 == Value::Never).count(),
                violated: own.filter(|dot| dot.is_violated).map(|dot| dot.nth).collect(),
                figures: Figures::of(&dots).filter(|_| is_fair),
                published: if quantity == design.quantity { case.published.clone() } else { Vec::new() },
                dots,
                unapplied,
            }
        };
        let rows: Vec<Row> = design.cases.iter().enumerate().map(row).collect();
        Self {
            verdict: if results.is_complete() { verdict(&rows, quantity) } else { String::new() },
            caption: caption(design, quantity, &rows),
            axis: Axis::of(&rows, quantity),
            seeds: results.seeds(),
            quantity,
            rows,
        }
    }

    /// What the marks of the picture mean.
    #[must_use]
    pub fn legend(&self) -> String {
        let mut said = vec![t!(
            "Each dot is one run. ◆ is the median, on a line that shows how sure it is. | marks 95 %."
        )];
        said.extend(
            self.rows.iter().any(|row| !row.published.is_empty()).then(|| t!("○ is a published median.")),
        );
        said.extend((self.violations() > 0).then(|| t!("× is a run that violates a safety property.")));
        said.extend(self.axis.is_logarithmic.then(|| t!("The axis is logarithmic.")));
        said.join(" ")
    }

    #[must_use]
    pub fn violations(&self) -> usize {
        self.rows.iter().map(|row| row.violated.len()).sum()
    }
}

fn verdict(rows: &[Row], quantity: Quantity) -> String {
    let mut said = Vec::new();
    let violations: usize = rows.iter().map(|row| row.violated.len()).sum();
    if violations > 0 {
        said.push(tn!(
            violations,
            "{count} run violates a safety property.",
            "{count} runs violate a safety property."
        ));
    }
    if let Some(row) = rows.iter().rev().filter(|row| row.never > 0).max_by_key(|row| row.never) {
        let (case, runs) = (&row.label, row.dots.len());
        said.push(tn!(
            row.never,
            "“{case}”: {count} of {runs} runs never recovers.",
            "“{case}”: {count} of {runs} runs never recover.",
            case,
            runs
        ));
        let others = rows.iter().filter(|row| row.never > 0).count() - 1;
        if others > 0 {
            said.push(tn!(others, "{count} more row has such runs.", "{count} more rows have such runs."));
        }
    }
    said.extend(medians(rows, quantity));
    if rows.iter().any(|row| row.figures.is_none() && !row.unapplied.is_empty()) {
        said.push(
            t!("A row has no figures if more than 5 % of its runs did not apply. Open one to see why.")
                .into(),
        );
    } else if rows.iter().all(|row| row.dots.is_empty()) {
        said.push(
            t!("No client sends requests, so there is nothing to measure. Choose another measure.").into(),
        );
    }
    said.join(" ")
}

/// Compares the medians. One counts as higher only if the two intervals are apart.
fn medians(rows: &[Row], quantity: Quantity) -> Option<String> {
    let figured = || rows.iter().filter_map(|row| Some((&row.label, row.figures?)));
    let (low, lowest) = figured().min_by_key(|(_, figures)| figures.median)?;
    let finite = figured().rev().filter(|(_, figures)| figures.median != Value::Never);
    let (high, highest) = finite.clone().max_by_key(|(_, figures)| figures.median)?;
    let (least, most) = (quantity.words(lowest.median), quantity.words(highest.median));
    if finite.count() == 1 {
        let worst = quantity.words(lowest.worst);
        return Some(t!(
            "“{case}”: the median is {median}. Worst run: {worst}.",
            case = low,
            median = least,
            worst
        ));
    }
    Some(if lowest.interval?[1] < highest.interval?[0] {
        t!("The median is lower for “{low}” ({least}) than for “{high}” ({most}).", low, least, high, most)
    } else {
        t!("These runs do not show a difference between the medians.").into()
    })
}

fn caption(design: &Design, quantity: Quantity, rows: &[Row]) -> String {
    let time = |us| span(Delay::exactly(us));
    let mut said = vec![quantity.meaning().to_owned(), design.simulated.clone()];
    if !design.varied.is_empty() {
        said.push(t!("These are the settings of the first row.").into());
    }
    said.push(t!("Each run is measured for {time}.", time = time(design.within_us)));
    if rows.iter().any(|row| row.never > 0) {
        let limit_us = if quantity == Quantity::TimeUntil { design.within_us } else { 2 * design.within_us };
        said.push(t!("“Never” means: not within {time}.", time = time(limit_us)));
    }
    said.push(t!("The worst run is no upper limit.").into());
    said.join(" ")
}
