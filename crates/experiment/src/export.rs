//! The results of an experiment as a table for people, and as CSV and JSON for programs.

use std::fmt::Write as _;

use recraft_sim::code_of_choice;
use recraft_words::t;

use crate::{Chart, Design, Impossible, Quantity, Results, Value, svg};

/// The name of the JSON format, and its version.
const FORMAT: &str = "recraft-what-if";
const VERSION: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Table,
    Csv,
    Json,
    Svg,
}

code_of_choice!(Format { 0 => Table, 1 => Csv, 2 => Json, 3 => Svg });

/// The table and the picture show one measure. CSV and JSON have all measures of all runs.
#[must_use]
pub fn write(design: &Design, results: &Results, quantity: Quantity, format: Format) -> String {
    match format {
        Format::Table => table(design, &Chart::of(design, results, quantity)),
        Format::Csv => csv(design, results),
        Format::Json => json(design, results),
        Format::Svg => svg::svg(design, &Chart::of(design, results, quantity)),
    }
}

/// The figures of a chart. The first row is the head.
#[must_use]
pub fn cells(design: &Design, chart: &Chart) -> Vec<Vec<String>> {
    let has_limit = chart.quantity != Quantity::Elections;
    let has_published = chart.rows.iter().any(|row| !row.published.is_empty());
    let has_without_leader = chart.rows.iter().any(|row| row.without_leader_us.is_some());
    let has_no_leader = chart.rows.iter().any(|row| row.had_no_leader > 0);
    let mut head = vec![design.varied.join(" · ")];
    head.extend([t!("median"), t!("95 % interval"), t!("95 %"), t!("worst")].map(str::to_owned));
    if has_limit {
        head.push(chart.number(Value::Never));
    }
    head.extend([t!("did not apply"), t!("violations")].map(str::to_owned));
    if has_no_leader {
        head.push(t!("no leader before the fault").into());
    }
    if has_without_leader {
        head.push(t!("median without a leader").into());
    }
    if has_published {
        head.push(t!("published medians").into());
    }
    let mut cells = vec![head];
    for row in &chart.rows {
        let number = |value: Option<Value>| chart.number(value.unwrap_or(Value::Missing));
        let mut line = vec![
            row.label.clone(),
            number(row.figures.map(|figures| figures.median)),
            chart.interval_words(row),
            number(row.figures.and_then(|figures| figures.p95)),
            number(row.figures.map(|figures| figures.worst)),
        ];
        if has_limit {
            line.push(row.never.to_string());
        }
        line.extend([row.unapplied.len(), row.violated.len()].map(|count| count.to_string()));
        if has_no_leader {
            line.push(row.had_no_leader.to_string());
        }
        if has_without_leader {
            line.push(number(row.without_leader_us.map(Value::Is)));
        }
        if has_published {
            line.push(row.published_words(chart.quantity));
        }
        cells.push(line);
    }
    cells
}

/// The measure with its unit, and the number of runs.
#[must_use]
pub fn heading(design: &Design, chart: &Chart) -> String {
    let unit = if chart.quantity == Quantity::Elections { "" } else { " (ms)" };
    let measure = design.title_of(chart.quantity) + unit;
    if chart.seeds == design.seeds {
        t!("{measure}. Runs in each row: {runs}.", measure, runs = chart.seeds)
    } else {
        t!("{measure}. Runs in each row: {runs} of {all}.", measure, runs = chart.seeds, all = design.seeds)
    }
}

fn table(design: &Design, chart: &Chart) -> String {
    let cells = cells(design, chart);
    let width = |column: usize| cells.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let mut text = format!("{}\n{}\n\n", design.title, heading(design, chart));
    for row in &cells {
        let _ = write!(text, "{:<1$}", row[0], width(0));
        for (column, cell) in row.iter().enumerate().skip(1) {
            let _ = write!(text, "{cell:>0$}", width(column) + 3);
        }
        text.push('\n');
    }
    let reasons = chart.reasons.join("\n");
    for part in [&chart.verdict, &reasons, &chart.caption].into_iter().filter(|part| !part.is_empty()) {
        let _ = write!(text, "\n{part}\n");
    }
    text
}

/// A text as a field. A spreadsheet must not take it for a formula.
fn field(text: &str) -> String {
    let guard = if text.starts_with(['=', '+', '-', '@', '\t', '\r']) { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\""))
}

fn csv(design: &Design, results: &Results) -> String {
    let mut head: Vec<String> = design.varied.iter().map(|title| field(title)).collect();
    head.extend(
        ["seed", "applied", "violated"]
            .into_iter()
            .chain(Quantity::ALL.map(Quantity::key))
            .chain(["silent_wait_us", "no_leader_before_fault", "why_not_applied"])
            .map(str::to_owned),
    );
    let mut text = head.join(",") + "\n";
    for dot in results.dots() {
        let mut line: Vec<String> = design.cases[dot.case].labels.iter().map(|label| field(label)).collect();
        line.extend([
            design.seed(dot.nth).to_string(),
            (!dot.values.is_empty()).to_string(),
            dot.is_violated.to_string(),
        ]);
        line.extend(Quantity::ALL.map(|quantity| match dot.value(quantity) {
            Some(Value::Is(amount)) => amount.to_string(),
            Some(Value::Never) => "never".into(),
            Some(Value::Missing) | None => String::new(),
        }));
        line.extend([
            if dot.values.is_empty() { String::new() } else { dot.silent_wait_us.to_string() },
            dot.had_no_leader.to_string(),
            dot.impossible.as_ref().map(|impossible| field(&impossible.words())).unwrap_or_default(),
        ]);
        text += &(line.join(",") + "\n");
    }
    text
}

// The page saves this format, too, and has no library for JSON.

fn string(text: &str) -> String {
    let escaped = text.chars().map(|c| match c {
        '"' | '\\' => format!("\\{c}"),
        '\0'..' ' => format!("\\u{:04x}", u32::from(c)),
        _ => c.to_string(),
    });
    format!("\"{}\"", escaped.collect::<String>())
}

fn value(value: Option<Value>) -> String {
    match value {
        Some(Value::Is(amount)) => amount.to_string(),
        Some(Value::Never) => string("never"),
        Some(Value::Missing) | None => "null".into(),
    }
}

fn list(items: &mut dyn Iterator<Item = String>) -> String {
    format!("[{}]", items.collect::<Vec<_>>().join(","))
}

fn object(fields: &[(&str, String)]) -> String {
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("\"{name}\":{value}")).collect();
    format!("{{{}}}", fields.join(","))
}

fn json(design: &Design, results: &Results) -> String {
    let charts = Quantity::ALL.map(|quantity| Chart::of(design, results, quantity));
    let case = |(place, case): (usize, &crate::Case)| {
        let figures = charts.each_ref().map(|chart| {
            let row = &chart.rows[place];
            let of = |figures: crate::Figures| {
                object(&[
                    ("median", value(Some(figures.median))),
                    ("median_from", value(figures.interval.map(|interval| interval[0]))),
                    ("median_to", value(figures.interval.map(|interval| interval[1]))),
                    ("p95", value(figures.p95)),
                    ("worst", value(Some(figures.worst))),
                    ("never", row.never.to_string()),
                ])
            };
            (chart.quantity.key(), row.figures.map_or_else(|| value(None), of))
        });
        let mut runs = results.dots().filter(|dot| dot.case == place).map(|dot| {
            let mut fields = vec![
                ("seed", design.seed(dot.nth).to_string()),
                ("applied", (!dot.values.is_empty()).to_string()),
                ("violated", dot.is_violated.to_string()),
            ];
            fields.extend(Quantity::ALL.map(|quantity| (quantity.key(), value(dot.value(quantity)))));
            let why = dot.impossible.as_ref().map(Impossible::words);
            fields.extend([
                (
                    "silent_wait_us",
                    if dot.values.is_empty() { value(None) } else { dot.silent_wait_us.to_string() },
                ),
                ("no_leader_before_fault", dot.had_no_leader.to_string()),
                ("why_not_applied", why.map_or_else(|| value(None), |why| string(&why))),
            ]);
            object(&fields)
        });
        object(&[
            ("labels", list(&mut case.labels.iter().map(|label| string(label)))),
            ("figures", object(&figures)),
            ("gap_is_patience", charts[Quantity::LongestGap as usize].rows[place].is_patience.to_string()),
            ("runs", list(&mut runs)),
        ])
    };
    object(&[
        ("format", string(FORMAT)),
        ("version", VERSION.to_string()),
        ("title", string(&design.title)),
        ("varied", list(&mut design.varied.iter().map(|title| string(title)))),
        ("measure", string(design.quantity.key())),
        ("until", design.until.as_ref().map_or_else(|| value(None), |until| string(&until.written))),
        ("within_us", design.within_us.to_string()),
        ("simulated", string(&design.simulated)),
        ("seeds", results.seeds().to_string()),
        ("complete", results.is_complete().to_string()),
        ("events", results.dots().map(|dot| dot.events).sum::<u64>().to_string()),
        ("cases", list(&mut design.cases.iter().enumerate().map(case))),
    ]) + "\n"
}
