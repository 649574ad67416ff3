//! Sums up the results for one quantity: the figures of each case, the axis, and what they prove.
//!
//! Quantiles are nearest ranks. There are no means, because one run that does not recover has no place in a mean.

use recraft_explain::words::environment::span;
use recraft_history::measure::rank;
use recraft_i18n::punctuation::signs;
use recraft_i18n::{t, tn};
use recraft_protocol::settings::Delay;
use recraft_scenario::model::Observed;
use recraft_sim::order::Order;

use crate::quantity::{Unit, meaning};
use crate::{Design, Dot, Quantity, Real, Results, Value, comparison, real, verdict};

/// A row has no figures if more than this percentage of its runs did not apply. The rest would not be a fair sample.
const UNAPPLIED_PERCENT_MAX: usize = 5;
/// With fewer runs, the 95th percentile is little more than the worst run.
pub(crate) const RUNS_FOR_95: usize = 100;
/// With fewer runs, not even the best and the worst one enclose the median with 95 % confidence.
const RUNS_FOR_INTERVAL: usize = 6;
/// The patience of the clients makes a gap if they wait for silent nodes during this percentage of it, although a leader
/// is ready.
const PATIENCE_PERCENT_MIN: u64 = 25;
/// The axis is logarithmic if one median is this many times as large as another.
const LOGARITHMIC_FROM: u64 = 25;
/// A linear axis has at most this many steps.
const STEPS_MAX: u64 = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub quantity: Quantity,
    /// See [`Design::limit_us`].
    pub limit_us: u64,
    pub rows: Vec<Row>,
    /// The real outages, if they were measured as this quantity.
    pub real: Option<Real>,
    pub axis: Axis,
    /// How many seeds it shows.
    pub seeds: u32,
    /// What the figures prove, with one line for each topic. Empty until all runs are finished. If the lab gives no verdict,
    /// this says why, from the first moment.
    pub verdict: String,
    /// Why runs did not apply. This does not wait for the other runs.
    pub reasons: Vec<String>,
    /// How to read it, and what was simulated.
    pub caption: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub label: String,
    /// The best first.
    pub dots: Vec<Sample>,
    /// How many of them have no value within the limit.
    pub never: usize,
    /// The runs that do not recover, even if the quantity of the chart does not show it. `None` if all recover.
    pub unrecovered: Option<Unrecovered>,
    /// The runs in which a line was impossible.
    pub unapplied: Vec<u32>,
    /// How many runs had no leader even before the fault.
    pub had_no_leader: usize,
    /// Whether the patience of the clients makes the gap in most runs.
    pub is_patience: bool,
    /// The median time without a leader, if the chart shows it beside the gap.
    pub without_leader_us: Option<u64>,
    pub violated: Vec<u32>,
    pub figures: Option<Quantiles>,
    pub published: Vec<(String, u64)>,
    /// The real outage that is shown among its dots. Only the first row can have one.
    pub observed: Option<Observed>,
}

/// The value of one run, for the quantity of a chart. Samples are ordered by their values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Sample {
    pub value: Value,
    /// The place of its seed.
    pub nth: u32,
}

/// The runs of a row that do not recover, by the quantity that shows the most of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unrecovered {
    pub quantity: Quantity,
    pub count: usize,
    /// How many runs have this quantity.
    pub runs: usize,
}

impl Unrecovered {
    /// The quantity that is `shown` wins a tie, so that the verdict agrees with the chart.
    fn of(case: usize, design: &Design, results: &Results, shown: Quantity) -> Option<Self> {
        // Latency and elections can look normal in a cluster that has stopped.
        let mut quantities = vec![shown, Quantity::LongestGap, Quantity::WithoutLeader];
        // A split or a merge gets a condition by itself. That one also fails if the change is lost, and the old
        // clusters go on serving. So only the condition of the author counts.
        if design.quantity == Quantity::TimeUntil {
            quantities.push(Quantity::TimeUntil);
        }
        let mut most: Option<Self> = None;
        for quantity in quantities {
            let own = results.dots_of(case);
            let values = own.filter_map(|dot| dot.value(quantity)).filter(|value| *value != Value::Missing);
            let count = values.clone().filter(|value| *value == Value::Never).count();
            if count > most.map_or(0, |most| most.count) {
                most = Some(Self { quantity, count, runs: values.count() });
            }
        }
        most
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quantiles {
    pub median: Value,
    /// The true median is between these with 95 % confidence.
    pub interval: Option<[Value; 2]>,
    pub p95: Option<Value>,
    pub worst: Value,
}

impl Quantiles {
    pub(crate) fn of(dots: &[Sample]) -> Option<Self> {
        let count = dots.len();
        let worst = dots.last()?.value;
        // How many runs are below the true median is like tossing a coin for each. This gives the interval without any
        // assumption about the values: the ranks n/2 ± 0.98 √n, counted from 1 and rounded outwards.
        let reach = 0.98 * (count as f64).sqrt();
        let at = |rank: f64| dots[(rank as usize).clamp(1, count) - 1].value;
        let half = count as f64 / 2.0;
        Some(Self {
            median: dots[rank(count, 50)].value,
            interval: (count >= RUNS_FOR_INTERVAL)
                .then(|| [at((half - reach).floor()), at((half + reach).ceil() + 1.0)]),
            p95: (count >= RUNS_FOR_95).then(|| dots[rank(count, 95)].value),
            worst,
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
    /// The axis has room for all dots and marks. It is logarithmic only if the smallest median would be lost on a linear one.
    fn of(rows: &[Row], real: Option<&Real>, quantity: Quantity) -> Self {
        let mut amounts: Vec<u64> = real.into_iter().flat_map(Real::amounts).collect();
        let longest_real = amounts.iter().copied().max().unwrap_or(0);
        for row in rows {
            amounts.extend(row.dots.iter().filter_map(|dot| dot.value.amount()));
            amounts.extend(row.published.iter().map(|(_, us)| *us));
            amounts.extend(row.without_leader_us);
        }
        // No tick is between two counts, or two milliseconds.
        let is_time = Unit::of(quantity) == Unit::Milliseconds;
        let finest = if is_time { 1_000 } else { 1 };
        let least = amounts.iter().copied().min().unwrap_or(0).max(finest);
        let most = amounts.iter().copied().max().unwrap_or(0).max(finest);

        let medians = rows.iter().filter_map(|row| row.figures?.median.amount());
        let lowest_median = medians.clone().min().unwrap_or(0);
        let highest = medians.max().unwrap_or(0).max(longest_real);
        if is_time && lowest_median > 0 && highest >= LOGARITHMIC_FROM * lowest_median {
            let powers = least.ilog10()..=(most - 1).ilog10() + 1;
            let ticks: Vec<u64> = powers.map(|power| 10u64.pow(power)).collect();
            if ticks.len() > 1 {
                return Self { is_logarithmic: true, ticks };
            }
        }
        let mut round_steps =
            (0..).flat_map(|power| [1, 2, 5].map(|digit| digit * finest * 10u64.pow(power)));
        let step = round_steps.find(|step| most <= STEPS_MAX * step).unwrap_or(most);
        Self { is_logarithmic: false, ticks: (0..=most.div_ceil(step)).map(|nth| nth * step).collect() }
    }

    /// Where a value is, from 0 at the left end to 1 at the right end.
    #[must_use]
    pub fn share(&self, value: Value) -> f32 {
        let Value::Is(amount) = value else { return 1.0 };
        let scaled =
            |amount: u64| if self.is_logarithmic { (amount.max(1) as f64).log2() } else { amount as f64 };
        let low = scaled(self.ticks[0]);
        let high = scaled(self.ticks[self.ticks.len() - 1]);
        ((scaled(amount) - low) / (high - low)).clamp(0.0, 1.0) as f32
    }
}

impl Row {
    #[must_use]
    pub fn unapplied_words(&self) -> Option<String> {
        let count = self.unapplied.len();
        (count > 0).then(|| tn!(count, "{count} run did not apply", "{count} runs did not apply"))
    }

    /// The medians that others have published.
    #[must_use]
    pub fn published_words(&self, quantity: Quantity) -> String {
        let each = self.published.iter().map(|(who, us)| format!("{who} {}", Unit::of(quantity).number(*us)));
        each.collect::<Vec<_>>().join(signs().comma)
    }

    #[must_use]
    pub fn observed_words(&self) -> Option<String> {
        Some(t!("your outage: {time}", time = real::words(self.observed?)))
    }

    #[must_use]
    pub fn without_leader_words(&self) -> Option<String> {
        let time = Unit::Milliseconds.words(self.without_leader_us?);
        Some(t!("{time} without a leader", time))
    }

    /// The row of the case that has this place.
    fn of(place: usize, design: &Design, results: &Results, quantity: Quantity) -> Self {
        let case = &design.cases[place];
        let own = || results.dots_of(place);
        let dots = ranked(results, place, quantity);
        let unapplied: Vec<u32> = own().filter(|dot| !dot.has_applied()).map(|dot| dot.nth).collect();
        let is_fair = unapplied.len() * 100 <= results.seeds() as usize * UNAPPLIED_PERCENT_MAX;
        let figures = if is_fair { Quantiles::of(&dots) } else { None };
        let of_patience = own().filter(|dot| is_gap_of_patience(dot)).count();
        Self {
            label: case.label(),
            never: dots.iter().filter(|dot| dot.value == Value::Never).count(),
            unrecovered: Unrecovered::of(place, design, results, quantity),
            had_no_leader: own().filter(|dot| dot.had_no_leader).count(),
            is_patience: quantity == Quantity::LongestGap
                && figures.is_some()
                && 2 * of_patience > dots.len(),
            without_leader_us: None,
            violated: own().filter(|dot| dot.is_violated).map(|dot| dot.nth).collect(),
            published: if quantity == design.quantity { case.published.clone() } else { Vec::new() },
            observed: None,
            figures,
            dots,
            unapplied,
        }
    }
}

/// The runs of a case that have this quantity, the best first.
fn ranked(results: &Results, case: usize, quantity: Quantity) -> Vec<Sample> {
    let own = results.dots_of(case);
    let measured = own.filter_map(|dot| Some(Sample { value: dot.value(quantity)?, nth: dot.nth }));
    let mut dots: Vec<Sample> = measured.filter(|dot| dot.value != Value::Missing).collect();
    dots.order_by(Ord::cmp);
    dots
}

fn is_gap_of_patience(dot: &Dot) -> bool {
    match dot.value(Quantity::LongestGap) {
        Some(Value::Is(gap_us @ 1..)) => dot.silent_wait_us * 100 >= gap_us * PATIENCE_PERCENT_MIN,
        _ => false,
    }
}

impl Chart {
    #[must_use]
    pub fn of(design: &Design, results: &Results, quantity: Quantity) -> Self {
        let mut rows: Vec<Row> =
            (0..design.cases.len()).map(|place| Row::of(place, design, results, quantity)).collect();
        // If the clients make the gap, the time without a leader shows what the protocol itself needs.
        if rows.iter().any(|row| row.is_patience) {
            for (place, row) in rows.iter_mut().enumerate().filter(|(_, row)| row.figures.is_some()) {
                let figures = Quantiles::of(&ranked(results, place, Quantity::WithoutLeader));
                if let Some(Quantiles { median: Value::Is(us), .. }) = figures {
                    row.without_leader_us = Some(us);
                }
            }
        }
        let real = if quantity == design.quantity { design.real.clone() } else { None };
        rows[0].observed = real.as_ref().and_then(|real| real.own);
        let mut chart = Self {
            quantity,
            limit_us: design.limit_us(quantity),
            axis: Axis::of(&rows, real.as_ref(), quantity),
            real,
            rows,
            seeds: results.seeds(),
            verdict: String::new(),
            reasons: verdict::reasons(design, results),
            caption: String::new(),
        };
        chart.caption = caption(design, &chart);
        if results.is_complete() || design.no_verdict.is_some() {
            chart.verdict = verdict::verdict(design, &chart);
        }
        chart
    }

    /// The real outages, if they have a row of their own.
    #[must_use]
    pub fn real_row(&self) -> Option<&Real> {
        let real = self.real.as_ref()?;
        if real.has_row() { Some(real) } else { None }
    }

    /// How long a run has to recover, such as "30 s".
    #[must_use]
    pub fn limit(&self) -> String {
        span(Delay::exactly(self.limit_us))
    }

    /// Whether all runs recover, by each quantity.
    pub(crate) fn all_recover(&self) -> bool {
        self.rows.iter().all(|row| row.unrecovered.is_none())
    }

    /// Whether some runs have no value within the limit, for the quantity of this chart.
    #[must_use]
    pub fn has_never(&self) -> bool {
        self.rows.iter().any(|row| row.never > 0)
    }

    /// A value without its unit.
    #[must_use]
    pub fn number(&self, value: Value) -> String {
        match value {
            Value::Is(amount) => Unit::of(self.quantity).number(amount),
            Value::Never => t!("not within {time}", time = self.limit()),
            Value::Missing => "–".into(),
        }
    }

    /// A value with its unit.
    #[must_use]
    pub fn words(&self, value: Value) -> String {
        match value {
            Value::Is(amount) => Unit::of(self.quantity).words(amount),
            Value::Never | Value::Missing => self.number(value),
        }
    }

    /// The interval of a median, such as "308–335".
    #[must_use]
    pub fn interval_words(&self, row: &Row) -> String {
        match row.figures.and_then(|figures| figures.interval) {
            Some([low @ Value::Is(_), Value::Never]) => t!("{low} or more", low = self.number(low)),
            Some([low @ Value::Is(_), high]) => format!("{}–{}", self.number(low), self.number(high)),
            _ => String::new(),
        }
    }

    /// What the marks of the picture mean.
    #[must_use]
    pub fn legend(&self) -> String {
        self.legend_after(t!(
            "Each dot is one run. ◆ is the median, on a line that shows how sure it is. | marks 95 %."
        ))
    }

    /// The same for a picture without the interval of the median and the mark at 95 %.
    #[must_use]
    pub fn brief_legend(&self) -> String {
        self.legend_after(t!("Each dot is one run. ◆ is the median."))
    }

    /// Adds the marks that only some charts have to the sentences about the usual ones.
    fn legend_after(&self, usual: &str) -> String {
        let mut said = vec![usual];
        if self.rows.iter().any(|row| !row.published.is_empty()) {
            said.push(t!("○ is a published median."));
        }
        if self.real_row().is_some() {
            said.push(t!("The top row shows real outages, not runs."));
        }
        if self.rows[0].observed.is_some_and(Observed::is_exact) {
            said.push(t!("The large circle is your outage."));
        }
        if self.real.as_ref().is_some_and(Real::has_bounds) {
            said.push(t!("A bar shows the bounds of a real outage."));
        }
        if self.real.iter().flat_map(|real| &real.all).any(|outage| outage.max_us.is_none()) {
            said.push(t!("A bar that reaches the end of the axis can be longer."));
        }
        if self.rows.iter().any(|row| row.without_leader_us.is_some()) {
            said.push(t!("△ is the median time without a leader."));
        }
        if self.violations() > 0 {
            said.push(t!("× is a run that violates a safety property."));
        }
        if self.axis.is_logarithmic {
            said.push(t!("The axis is logarithmic."));
        }
        said.join(signs().space)
    }

    #[must_use]
    pub fn violations(&self) -> usize {
        self.rows.iter().map(|row| row.violated.len()).sum()
    }
}

fn caption(design: &Design, chart: &Chart) -> String {
    let mut said = vec![meaning(chart.quantity).to_owned()];
    if let Some(real) = &chart.real {
        if !design.varied.is_empty() {
            said.push(t!("The rows differ in this: {varied}.", varied = design.varied.join(signs().comma)));
        }
        said.push(real.caption.clone());
    }
    said.push(design.simulated.clone());
    if !design.varied.is_empty() {
        said.push(t!("These are the settings of the first row.").into());
    }
    said.push(t!("Each run is measured for {time}.", time = span(Delay::exactly(design.within_us))));
    if chart.has_never() && chart.limit_us > design.within_us {
        said.push(t!("It has {time} to recover, from the start of the measurement.", time = chart.limit()));
    }
    if comparison::has_pairs(design) && design.no_verdict.is_none() {
        said.push(t!("A pair is two rows that differ in only one thing.").into());
    }
    said.push(t!("Worse runs are possible.").into());
    said.join(signs().space)
}
