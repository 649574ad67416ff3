//! All measures of all runs, for programs. CSV and JSON have the same columns for a run.

use recraft_explain::csv::quoted;
use recraft_scenario::model::Observed;
use serde::{Serialize, Serializer};

use crate::real::verdict::Standing;
use crate::{Chart, Design, Dot, Impossible, Quantity, Results, Row, Value};

/// The name of the JSON format, and its version.
const FORMAT: &str = "recraft-what-if";
const VERSION: u32 = 1;
/// Stands for a time that has not ended within the limit.
const NEVER: &str = "never";

#[derive(Serialize)]
#[serde(untagged)]
enum Cell {
    Number(u64),
    Bool(bool),
    /// A word of the format.
    Word(&'static str),
    /// Any text, which can come from the user.
    Text(String),
    Empty,
}

impl Cell {
    const fn of(value: Option<Value>) -> Self {
        match value {
            Some(Value::Is(amount)) => Self::Number(amount),
            Some(Value::Never) => Self::Word(NEVER),
            Some(Value::Missing) | None => Self::Empty,
        }
    }

    fn in_csv(&self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Bool(is) => is.to_string(),
            Self::Word(word) => (*word).to_owned(),
            Self::Text(text) => quoted(text),
            Self::Empty => String::new(),
        }
    }
}

/// Values with their names. In JSON, this is an object that keeps their order.
struct Columns<T>(Vec<(&'static str, T)>);

impl<T: Serialize> Serialize for Columns<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

fn columns(design: &Design, dot: &Dot) -> Columns<Cell> {
    let mut columns = vec![
        ("seed", Cell::Number(design.seed(dot.nth))),
        ("applied", Cell::Bool(dot.has_applied())),
        ("violated", Cell::Bool(dot.is_violated)),
    ];
    // Programs may count the columns, so those of later versions come last.
    let [first @ .., downtime] =
        Quantity::ALL.map(|quantity| (quantity.key(), Cell::of(dot.value(quantity))));
    columns.extend(first);
    columns.extend([
        ("silent_wait_us", if dot.has_applied() { Cell::Number(dot.silent_wait_us) } else { Cell::Empty }),
        ("no_leader_before_fault", Cell::Bool(dot.had_no_leader)),
        ("why_not_applied", dot.impossible.as_ref().map(Impossible::words).map_or(Cell::Empty, Cell::Text)),
        downtime,
    ]);
    Columns(columns)
}

pub(super) fn csv(design: &Design, results: &Results) -> String {
    let mut head: Vec<String> = design.written_varied.iter().map(|title| quoted(title)).collect();
    // Each run has the same columns. The head needs them even if no run is finished.
    head.extend(columns(design, &Dot::default()).0.iter().map(|(name, _)| (*name).to_owned()));
    let mut text = head.join(",") + "\n";
    for dot in results.dots() {
        let mut line: Vec<String> =
            design.cases[dot.case].written_labels.iter().map(|label| quoted(label)).collect();
        line.extend(columns(design, dot).0.iter().map(|(_, cell)| cell.in_csv()));
        text += &(line.join(",") + "\n");
    }
    text
}

#[derive(Serialize)]
struct Document<'a> {
    format: &'static str,
    version: u32,
    title: &'a str,
    varied: &'a [String],
    measure: &'static str,
    until: Option<&'a str>,
    within_us: u64,
    simulated: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    no_verdict: Option<&'a str>,
    seeds: u32,
    complete: bool,
    events: u64,
    cases: Vec<CaseRecord<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    observed: Option<ObservedRecord>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    all_observed: Vec<ObservedRecord>,
}

#[derive(Serialize)]
struct ObservedRecord {
    min_us: u64,
    max_us: Option<u64>,
    standing: Option<Standing>,
}

#[derive(Serialize)]
struct CaseRecord<'a> {
    labels: &'a [String],
    /// For each quantity.
    figures: Columns<Option<FiguresRecord>>,
    gap_is_patience: bool,
    runs: Vec<Columns<Cell>>,
}

#[derive(Serialize)]
struct FiguresRecord {
    median: Cell,
    median_from: Cell,
    median_to: Cell,
    p95: Cell,
    worst: Cell,
    never: usize,
}

impl FiguresRecord {
    fn of(row: &Row) -> Option<Self> {
        let figures = row.figures?;
        Some(Self {
            median: Cell::of(Some(figures.median)),
            median_from: Cell::of(figures.interval.map(|[from, _]| from)),
            median_to: Cell::of(figures.interval.map(|[_, to]| to)),
            p95: Cell::of(figures.p95),
            worst: Cell::of(Some(figures.worst)),
            never: row.never,
        })
    }
}

pub(super) fn json(design: &Design, results: &Results) -> String {
    let charts = Quantity::ALL.map(|quantity| Chart::of(design, results, quantity));
    let mut cases = Vec::new();
    for (place, case) in design.cases.iter().enumerate() {
        let figures =
            charts.iter().map(|chart| (chart.quantity.key(), FiguresRecord::of(&chart.rows[place])));
        cases.push(CaseRecord {
            labels: &case.written_labels,
            figures: Columns(figures.collect()),
            gap_is_patience: charts[Quantity::LongestGap as usize].rows[place].is_patience,
            runs: results.dots_of(place).map(|dot| columns(design, dot)).collect(),
        });
    }
    let first_row = &charts[design.quantity as usize].rows[0];
    let has_other_cause = design.real.as_ref().is_some_and(|real| real.has_other_cause);
    let is_compared = results.is_complete() && design.no_verdict.is_none() && !has_other_cause;
    let record = |outage: Observed| ObservedRecord {
        min_us: outage.min_us,
        max_us: outage.max_us,
        standing: if is_compared { Standing::of(outage, first_row) } else { None },
    };
    let document = Document {
        format: FORMAT,
        version: VERSION,
        title: &design.title,
        varied: &design.written_varied,
        measure: design.quantity.key(),
        until: design.until.as_ref().map(|until| until.written.as_str()),
        within_us: design.within_us,
        simulated: &design.simulated,
        no_verdict: design.no_verdict.as_deref(),
        seeds: results.seeds(),
        complete: results.is_complete(),
        events: results.dots().map(|dot| dot.events).sum(),
        cases,
        observed: first_row.observed.map(record),
        all_observed: design.real.iter().flat_map(|real| &real.all).copied().map(record).collect(),
    };
    serde_json::to_string(&document).unwrap_or_default() + "\n"
}
