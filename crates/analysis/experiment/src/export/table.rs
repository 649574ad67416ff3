//! The figures of a chart as a table. The command line prints it, and the page shows the same cells.

use std::fmt::Write as _;

use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::t;
use recraft_i18n::wide::{columns, padding};

use crate::{Chart, Design, Quantity, Value};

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
    if let Some(real) = chart.real_row() {
        let [median, p95, worst] = real.figures().map(|value| chart.number(value));
        let mut line = vec![real.label(), median, String::new(), p95, worst];
        line.resize(cells[0].len(), chart.number(Value::Missing));
        cells.push(line);
    }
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
    let title = design.title_of(chart.quantity);
    let measure = if chart.quantity == Quantity::Elections { title } else { with_brackets(title, "ms") };
    if chart.seeds == design.seeds {
        t!("{measure}. Runs in each row: {runs}.", measure, runs = chart.seeds)
    } else {
        t!("{measure}. Runs in each row: {runs} of {all}.", measure, runs = chart.seeds, all = design.seeds)
    }
}

pub(super) fn text(design: &Design, chart: &Chart) -> String {
    let cells = cells(design, chart);
    let width = |column: usize| cells.iter().map(|row| columns(&row[column])).max().unwrap_or(0);
    let mut text = format!("{}\n{}\n\n", design.title, heading(design, chart));
    for row in &cells {
        let _ = write!(text, "{}{}", row[0], padding(&row[0], width(0)));
        for (column, cell) in row.iter().enumerate().skip(1) {
            let _ = write!(text, "{}{cell}", padding(cell, width(column) + 3));
        }
        text.push('\n');
    }
    let reasons = chart.reasons.join("\n");
    let caveats = design.caveats().join("\n");
    for part in
        [&chart.verdict, &reasons, &caveats, &chart.caption].into_iter().filter(|part| !part.is_empty())
    {
        let _ = write!(text, "\n{part}\n");
    }
    text
}
