//! The table of results, with their goals.

use serde_json::{Value, json};

/// The goal for a number.
#[derive(Clone, Copy, Debug)]
pub enum Goal {
    Under(f64),
    AtLeast(f64),
    Zero,
    /// There is no goal.
    None,
}

#[derive(Clone, Debug)]
pub struct Row {
    what: String,
    value: f64,
    /// The lowest and the highest of several measurements.
    spread: Option<(f64, f64)>,
    unit: &'static str,
    goal: Goal,
}

impl Row {
    pub fn new(what: &str, value: f64, unit: &'static str, goal: Goal) -> Self {
        Self { what: what.to_owned(), value, spread: None, unit, goal }
    }

    /// The median of several measurements, with their spread. A wide spread means that the machine was busy.
    pub fn of(what: &str, values: &[f64], unit: &'static str, goal: Goal) -> Self {
        let spread = Some((quantile(values.to_vec(), 0.0), quantile(values.to_vec(), 1.0)));
        Self { spread, ..Self::new(what, median(values.to_vec()), unit, goal) }
    }

    fn spread(&self) -> String {
        self.spread.map_or_else(String::new, |(low, high)| format!("{} to {}", shown(low), shown(high)))
    }

    fn is_met(&self) -> bool {
        match self.goal {
            Goal::Under(limit) => self.value < limit,
            Goal::AtLeast(least) => self.value >= least,
            Goal::Zero => self.value == 0.0,
            Goal::None => true,
        }
    }

    fn goal(&self) -> String {
        let verdict = if self.is_met() { "met" } else { "MISSED" };
        match self.goal {
            Goal::Under(limit) => format!("under {}: {verdict}", shown(limit)),
            Goal::AtLeast(least) => format!("at least {}: {verdict}", shown(least)),
            Goal::Zero => format!("none: {verdict}"),
            Goal::None => String::new(),
        }
    }

    fn json(&self) -> Value {
        let limit = match self.goal {
            Goal::Under(limit) => json!({ "under": limit }),
            Goal::AtLeast(least) => json!({ "at_least": least }),
            Goal::Zero => json!({ "exactly": 0 }),
            Goal::None => Value::Null,
        };
        json!({
            "what": self.what,
            "value": (self.value * 1000.0).round() / 1000.0,
            "spread": self.spread.map(|(low, high)| [low, high]),
            "unit": self.unit,
            "goal": limit,
            "is_met": self.is_met(),
        })
    }
}

/// The results so far. In text form, each one is printed at once.
#[derive(Debug)]
pub struct Table {
    as_json: bool,
    rows: Vec<Row>,
}

impl Table {
    pub fn new(as_json: bool) -> Self {
        if !as_json {
            println!("headless Chromium without a GPU; load on the machine at the start: {}", load());
        }
        Self { as_json, rows: Vec::new() }
    }

    pub fn add(&mut self, row: Row) {
        if !self.as_json {
            let value = shown(row.value);
            let spread = row.spread();
            let goal = row.goal();
            println!("{:<58}{value:>12} {:<13}{spread:<20}{goal}", row.what, row.unit);
        }
        self.rows.push(row);
    }

    /// Prints the end of the table.
    pub fn finish(&self) {
        if self.as_json {
            let rows: Vec<Value> = self.rows.iter().map(Row::json).collect();
            println!("{}", json!({ "load_at_the_end": load(), "numbers": rows }));
        } else {
            println!("load on the machine at the end: {}", load());
        }
    }
}

/// The average number of programs that wanted to run in the last minute, if the system knows it.
fn load() -> String {
    let text = std::fs::read_to_string("/proc/loadavg").unwrap_or_default();
    text.split_whitespace().next().unwrap_or("unknown").to_owned()
}

fn shown(value: f64) -> String {
    if value.abs() >= 1000.0 { format!("{value:.0}") } else { format!("{value:.2}") }
}

pub fn median(values: Vec<f64>) -> f64 {
    quantile(values, 0.5)
}

/// The value below which this share of the values is. 0 for an empty list.
pub fn quantile(mut values: Vec<f64>, share: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let last = values.len().saturating_sub(1);
    values.get((share * last as f64).round() as usize).copied().unwrap_or_default()
}
