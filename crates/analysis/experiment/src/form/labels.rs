//! Keeps labels and origins true when a value changes. "3 nodes" must not name a row with five nodes.

use recraft_explain::words::environment::span;
use recraft_i18n::tn;
use recraft_scenario::model::Scenario;
use recraft_scenario::source::{Origin, Outline, Source, SourceLine, SpanKind, Statement};
use recraft_trace::System;

use crate::program::{self, Pace, timeout_flag};

const PRE_VOTE_FLAG: &str = "--pre-vote=";

/// The text with a new label for the case that has changed at the byte `changed`.
///
/// `None` if the label stays: the change is in another place, or the label says more than a time, a number of nodes, or
/// the settings of a real program.
pub(super) fn relabelled(text: &str, changed: usize) -> Option<String> {
    let source = Source::read(text).ok()?;
    let place = text.get(..changed)?.matches('\n').count();
    let case = source.block_at(place)?.cases.iter().find(|case| case.lines.contains(&place))?;
    let first = case.lines.start;
    let is_in_label = changed < source.start_of(first) + case.head;
    if is_in_label {
        return None;
    }
    let line = &source.lines[first];
    let label = match line.statement {
        _ if names_timer_flags(&case.label) => timers_label(text, first)?,
        _ if place != first => return None,
        _ if case.label.starts_with(PRE_VOTE_FLAG) => pre_vote_label(text, first)?,
        Some(Statement::Nodes(count)) if is_size(&case.label) => size_label(count as usize),
        _ if is_time(&case.label) => time_label(line)?,
        _ => return None,
    };
    Some(source.text_with(first..first + 1, &[line.replaced(vec![(case.label_range.clone(), label)])]))
}

/// The text in which the line with the byte `changed` is from the user. `None` if this line names no origin.
pub(super) fn from_user(text: &str, changed: usize) -> Option<String> {
    let source = Source::read(text).ok()?;
    let place = text.get(..changed)?.matches('\n').count();
    let line = source.lines.get(place)?;
    let is_in_label = changed < source.start_of(place) + line.span(&SpanKind::Statement, 0)?.start;
    if is_in_label {
        return None;
    }
    Some(source.text_with(place..place + 1, &[line.with_origin(Origin::User)?]))
}

/// The settings of the program for these timers, or else the election timeout.
pub(super) fn pace_label(pace: Pace, system: Option<System>) -> String {
    system.and_then(|system| pace.flags(system)).unwrap_or_else(|| span(pace.election))
}

fn names_timer_flags(label: &str) -> bool {
    let setting = label.split_once(" { ").map_or(label, |(_, inside)| inside);
    System::ALL.into_iter().filter_map(timeout_flag).any(|flag| setting.starts_with(flag))
}

fn timers_label(text: &str, first_line: usize) -> Option<String> {
    let scenario = scenario_with(text, first_line)?;
    Some(pace_label(Pace::of(&scenario), program::system(&scenario)))
}

pub(super) fn pre_vote_flag(is_on: bool) -> String {
    format!("{PRE_VOTE_FLAG}{is_on}")
}

fn pre_vote_label(text: &str, first_line: usize) -> Option<String> {
    Some(pre_vote_flag(scenario_with(text, first_line)?.setup.settings.extensions.pre_vote))
}

/// The scenario of the first row that has the case whose first line has this place.
fn scenario_with(text: &str, first_line: usize) -> Option<Scenario> {
    let outline = Outline::of(text).ok()?;
    let has_case = |row: &usize| outline.chosen(*row).iter().any(|case| case.lines.start == first_line);
    let row = (0..outline.count()).find(has_case)?;
    outline.scenario(row, None).ok()
}

pub(super) fn size_label(count: usize) -> String {
    tn!(count, "{count} node", "{count} nodes")
}

fn is_size(label: &str) -> bool {
    label
        .split(|c: char| !c.is_ascii_digit())
        .filter_map(|word| word.parse().ok())
        .any(|count| label == size_label(count))
}

/// Whether a label is only a time or a range of times, such as "150–300 ms".
fn is_time(label: &str) -> bool {
    label.starts_with(|c: char| c.is_ascii_digit())
        && label.ends_with('s')
        && label.chars().all(|c| c.is_ascii_digit() || " –.,mµus".contains(c))
}

/// The times of a line, such as "10ms–1s". Of several settings, the first one gives the name.
fn time_label(line: &SourceLine) -> Option<String> {
    let named = line.span(&SpanKind::Setting, 0).or_else(|| line.span(&SpanKind::Statement, 0))?;
    let times = line.spans_of(&SpanKind::Time).filter(|time| named.contains(&time.start));
    let times: Vec<&str> = times.map(|time| &line.text[time]).collect();
    if times.is_empty() { None } else { Some(times.join("–")) }
}
