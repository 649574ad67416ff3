//! `recraft render` for the log of a Raft cluster.

use recraft_figure::{log_animation, log_diagram, log_picture};
use recraft_trace::rules::{Broken, broken, check};
use recraft_trace::{Source, Trace, open, plain};

use crate::files::read_log;

use super::{Options, style};

/// Without a start, animations and diagrams show this many events.
const EVENTS: usize = 50;

/// The picture of a log, or `None` if the file is not a log. Times count from the first event. Without a
/// time, the picture shows the event that breaks the first rule, or the end.
pub(super) fn draw(options: &Options) -> Option<String> {
    if options.film.is_some() || options.captions {
        return None;
    }
    let text = plain(read_log(&options.file).ok()?);
    let trace = open(&[Source { name: &options.file.display().to_string(), text: &text }]).ok()?;
    let findings = check(&trace);
    let broken = broken(&findings).next();
    let last = broken.map_or(trace.events().len().saturating_sub(1), Broken::at);
    let end = |at_us: Option<u64>| at_us.map_or(last, |at_us| event_at(&trace, at_us));
    let title = options.title.as_deref().unwrap_or_default();
    let style = style(options);
    Some(if options.animate {
        let to = end(options.to) + 1;
        let from = options.from.map_or(to.saturating_sub(EVENTS), |from_us| event_at(&trace, from_us));
        log_animation(&trace, from.min(to - 1)..to, broken, title, style)
    } else if options.space_time {
        let to = end(options.at) + 1;
        log_diagram(&trace, to.saturating_sub(EVENTS)..to, broken, style.theme)
    } else {
        log_picture(&trace, end(options.at), broken, title, style)
    })
}

/// The last event that is not later than `at_us` after the first event.
fn event_at(trace: &Trace, at_us: u64) -> usize {
    let times =
        || trace.events().iter().enumerate().filter_map(|(place, event)| Some((place, event.time_us?)));
    let begin_us = times().next().map_or(0, |(_, time_us)| time_us);
    let before = times().take_while(|(_, time_us)| time_us.saturating_sub(begin_us) <= at_us);
    before.last().map_or(0, |(place, _)| place)
}
