//! The lanes as text, for the outline, tooltips and screen readers.

use recraft_explain::words::steps::step_name;
use recraft_i18n::punctuation::{paragraph, with_brackets, with_colon};
use recraft_i18n::{NodeNames, t};
use recraft_scene::lanes::{Fill, Lane, NamedPin, Picture};
use recraft_session::Session;
use recraft_session::pins::words::why_idle;
use recraft_sim::order::Order;

use super::notes::note_words;
use crate::ui::words::milliseconds;

/// More lines would take too long to read out.
const LINES_MAX: usize = 60;

/// A pin with its time, and why it has no effect.
pub fn pin_words(named: &NamedPin, names: &NodeNames) -> String {
    let mut sentences =
        vec![t!("At {at} ms: {command}.", at = milliseconds(named.pin.at_us), command = named.title)];
    sentences.extend(why_idle(&named.pin, names));
    paragraph(&sentences)
}

/// The steps, pins and labelled bars in view, in order of time. Of many, it has those around the cursor.
pub fn lines(picture: &Picture, session: &Session) -> Vec<String> {
    if session.sees_only_own_node() {
        return Vec::new();
    }
    let now = session.lanes().now();
    let view = picture.time_in_view();
    let pins = now.pins.iter().filter(|named| !named.is_hidden && view.contains(&named.pin.at_us));
    let mut lines: Vec<(u64, String)> =
        pins.map(|named| (named.pin.at_us, pin_words(named, now.names))).collect();
    let notes = session.notes().iter().filter(|note| view.contains(&note.at_us));
    lines.extend(notes.map(|note| (note.at_us, note_words(note))));
    for record in now.tracks.lineage().iter() {
        let time = picture.axis.time_at(f32::MIN)..view.end.min(now.end_us);
        for step in now.tracks.steps(record.cluster, &time).iter().filter(|step| step.until_us > view.start) {
            let when =
                t!("{cluster}, from {at} ms", cluster = record.cluster, at = milliseconds(step.from_us));
            let mut line = with_colon(when, step_name(step.value, now.names));
            if step.from_us > now.played_us {
                line = with_brackets(line, t!("still to come"));
            }
            lines.push((step.from_us, line));
        }
    }
    for (row, _) in &picture.rows {
        for bar in row.bars.iter().filter(|bar| bar.until_us > view.start && bar.from_us < view.end) {
            let Some(label) = bar.labels.first() else { continue };
            if row.is_before && bar.fill.is_step() {
                lines.push((
                    bar.from_us,
                    with_colon(t!("Before, from {at} ms", at = milliseconds(bar.from_us)), label),
                ));
            } else if !row.is_before && matches!(bar.fill, Fill::Member | Fill::Request) {
                lines.push((bar.from_us, with_colon(&row.name, label)));
            } else if !row.is_before && row.lane == Lane::Downtime {
                let when = t!("Downtime, from {at} ms", at = milliseconds(bar.from_us));
                lines.push((bar.from_us, with_colon(when, label)));
            } else if !row.is_before && bar.fill == Fill::CutOff {
                lines.push((bar.from_us, with_colon(&row.name, bar.timed_label().as_ref().unwrap_or(label))));
            }
        }
    }
    lines.order_by_key(|(at_us, _)| *at_us);
    let before_cursor = lines.partition_point(|(at_us, _)| *at_us <= session.world().now_us());
    let skipped = before_cursor.saturating_sub(LINES_MAX / 2).min(lines.len().saturating_sub(LINES_MAX));
    lines.into_iter().skip(skipped).take(LINES_MAX).map(|(_, line)| line).collect()
}
