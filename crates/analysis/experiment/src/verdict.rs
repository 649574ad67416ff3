//! What the figures of a chart prove, in sentences.

use recraft_explain::words::environment::span;
use recraft_explain::words::lists::{all_of, sentence};
use recraft_i18n::punctuation::{signs, two_sentences, with_colon, with_full_stop};
use recraft_i18n::{NUMBERS, t, tn};
use recraft_protocol::settings::Delay;

use crate::{Case, Chart, Design, Impossible, Results, Row, Unrecovered, Value, comparison, program, real};

/// At most this many lines are named as reasons why runs did not apply.
const REASONS_MAX: usize = 3;
/// At most this many rows are named for one finding. More rows are counted.
const NAMED_MAX: usize = 3;

/// One line for each topic, the most serious one first.
pub(crate) fn verdict(design: &Design, chart: &Chart) -> String {
    let mut lines = Vec::new();
    if chart.violations() > 0 {
        lines.push(tn!(
            chart.violations(),
            "{count} run violates a safety property.",
            "{count} runs violate a safety property."
        ));
    }
    if let Some(why) = &design.no_verdict {
        lines.push(why.clone());
        lines.extend(chart.real.as_ref().and_then(real::verdict::own_length));
        return lines.join("\n");
    }
    lines.extend(impossible_timers(design));
    let runs = chart.seeds;
    lines.extend(in_worst_row(chart, |row| row.had_no_leader, &|row| {
        tn!(
            row.had_no_leader,
            "{count} of {runs} runs had no leader even before the fault.",
            "{count} of {runs} runs had no leader even before the fault.",
            runs
        )
    }));
    lines.extend(in_worst_row(chart, |row| row.unrecovered.map_or(0, |runs| runs.count), &|row| {
        row.unrecovered.map_or_default(|runs| unrecovered(design, chart, runs))
    }));
    if let Some(real) = &chart.real {
        let first = &chart.rows[0];
        lines.push(about(chart, first, real::verdict::lines(real, first).join("\n")));
    }
    match only_row(chart) {
        // A reader could take the figures of the runs for those of the real outages.
        Some(_) if chart.real.is_some() => {}
        Some(row) => lines.extend(summary(chart, row)),
        None => lines.extend(comparison::compare(design, chart)),
    }
    lines.extend(patience(chart));
    if chart.rows.iter().any(|row| row.figures.is_none() && !row.unapplied.is_empty()) {
        lines.push(t!("A row has no figures if more than 5 % of its runs did not apply.").into());
    } else if chart.rows.iter().all(|row| row.dots.is_empty()) {
        lines.push(
            t!("No client sends requests, so there is nothing to measure. Choose another measure.").into(),
        );
    }
    lines.join("\n")
}

pub(crate) fn quoted(label: &str) -> String {
    t!("“{label}”", label)
}

/// No offer leads to such timers, but the user can type them.
fn impossible_timers(design: &Design) -> Option<String> {
    let cases: Vec<&Case> = design.cases.iter().filter(|case| case.has_impossible_timers).collect();
    let said = match cases.len() {
        0 => return None,
        count if count == design.cases.len() => t!("etcd cannot have these timers.").to_owned(),
        _ => t!(
            "etcd cannot have the timers of {cases}.",
            cases = all_of(cases.iter().map(|case| quoted(&case.label())))
        ),
    };
    Some(two_sentences(said, program::rule_of_etcd()))
}

/// A sentence about a row. The only row of a chart needs no name.
fn about(chart: &Chart, row: &Row, said: String) -> String {
    if chart.rows.len() == 1 { said } else { with_colon(quoted(&row.label), said) }
}

/// The sentence for the row with the most of such runs, and how many other rows have some.
fn in_worst_row(chart: &Chart, count: fn(&Row) -> usize, say: &dyn Fn(&Row) -> String) -> Option<String> {
    let rows = chart.rows.iter().filter(|row| count(row) > 0);
    let worst = rows.clone().rev().max_by_key(|row| count(row))?;
    let mut said = about(chart, worst, say(worst));
    let others = rows.count() - 1;
    if others > 0 {
        said.push_str(signs().space);
        said += &tn!(others, "{count} more row has such runs.", "{count} more rows have such runs.");
    }
    Some(said)
}

/// The fault can come late in the window, so the sentence says from when the limit counts.
fn unrecovered(design: &Design, chart: &Chart, unrecovered: Unrecovered) -> String {
    let Unrecovered { quantity, count, runs } = unrecovered;
    let mut said = tn!(
        count,
        "{count} of {runs} runs does not recover within {time} from the start of the measurement.",
        "{count} of {runs} runs do not recover within {time} from the start of the measurement.",
        runs,
        time = span(Delay::exactly(design.limit_us(quantity)))
    );
    if quantity != chart.quantity {
        said.push_str(signs().space);
        said += &t!("Another measure shows this: {measure}.", measure = design.title_of(quantity));
    }
    said
}

/// The row with figures, if there is no other one to compare it with.
fn only_row(chart: &Chart) -> Option<&Row> {
    let mut rows = chart.rows.iter().filter(|row| row.figures.is_some());
    let first = rows.next()?;
    if rows.next().is_some() { None } else { Some(first) }
}

/// `None` if most runs do not recover. The verdict has said that already.
fn summary(chart: &Chart, row: &Row) -> Option<String> {
    let figures = row.figures?;
    if figures.median == Value::Never {
        return None;
    }
    let median = chart.words(figures.median);
    let worst = chart.words(figures.worst);
    Some(about(chart, row, t!("The median is {median}. Worst run: {worst}.", median, worst)))
}

/// Says in which rows the clients make the gap, and not the protocol.
fn patience(chart: &Chart) -> Option<String> {
    let rows: Vec<&Row> = chart.rows.iter().filter(|row| row.is_patience).collect();
    let place = match rows.len() {
        0 => return None,
        count if count == chart.rows.len() => {
            t!("Much of this gap comes from the patience of the clients, not from the protocol.").to_owned()
        }
        1..=NAMED_MAX => t!(
            "For {cases}, much of this gap comes from the patience of the clients, not from the protocol.",
            cases = all_of(rows.iter().map(|row| quoted(&row.label)))
        ),
        count => t!(
            "In {count} of {rows} rows, much of this gap comes from the patience of the clients, not from the protocol.",
            count,
            rows = chart.rows.len()
        ),
    };
    Some(two_sentences(place, t!("A leader is ready, but they still wait for a silent node.")))
}

/// The runs that have failed at one line.
struct Stopped<'a> {
    /// The reason can differ from run to run. This is that of the first one.
    first: &'a Impossible,
    runs: usize,
    cases: Vec<usize>,
}

/// Why runs did not apply: one text for each impossible line.
pub(crate) fn reasons(design: &Design, results: &Results) -> Vec<String> {
    let mut lines: Vec<Stopped<'_>> = Vec::new();
    for dot in results.dots() {
        let Some(impossible) = &dot.impossible else { continue };
        match lines.iter_mut().find(|stopped| stopped.first.line == impossible.line) {
            None => lines.push(Stopped { first: impossible, runs: 1, cases: vec![dot.case] }),
            Some(stopped) => {
                stopped.runs += 1;
                if !stopped.cases.contains(&dot.case) {
                    stopped.cases.push(dot.case);
                }
            }
        }
    }
    let say = |stopped: &Stopped<'_>| {
        let count = tn!(stopped.runs, "{count} run did not apply", "{count} runs did not apply");
        let said = two_sentences(with_full_stop(&count), sentence(&stopped.first.words(), NUMBERS));
        match stopped.cases[..] {
            [case] if design.cases.len() > 1 => with_colon(quoted(&design.cases[case].label()), said),
            _ => said,
        }
    };
    let mut said: Vec<String> = lines.iter().take(REASONS_MAX).map(say).collect();
    if lines.len() > REASONS_MAX {
        said.push(t!("Other runs stop at other lines. Open one to see why.").into());
    }
    said
}
