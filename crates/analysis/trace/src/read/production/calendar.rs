//! What the lines of a log show together about their times: the year, the time zone, and how exact they are.

use crate::clock::{clock, zone_us};
use crate::read::Records;

use super::envelope::Envelope;
use super::{Production, time};

/// A server writes its time after at most so many words.
const WORDS_BEFORE: usize = 2;

impl Production {
    /// The time of a line. Some tools write their own time without a year before the time of the program.
    pub(super) fn time(
        &self,
        text: &str,
        field: Option<&str>,
        line: &str,
        undated: &mut Undated,
    ) -> Option<u64> {
        // The server's own time counts, and not the one that a tool has put around it.
        let own = if field.is_some() { time::dated_within(text.trim_start(), WORDS_BEFORE) } else { None };
        let dated = own
            .or_else(|| field.and_then(time::dated))
            .or_else(|| time::dated(text))
            .or_else(|| time::dated(line));
        if dated.is_some() || self.is_dated {
            return dated;
        }
        let texts = [field.unwrap_or_default(), text, line];
        texts.into_iter().find_map(|text| undated.read(|year| time::undated(text, year)))
    }

    /// The time of a line that is no known sentence. It can be anything, also a table with dates. So its time must stand
    /// where servers write it.
    pub(super) fn time_of_other_line(
        &self,
        line: &str,
        envelope: Envelope<'_>,
        undated: &mut Undated,
    ) -> Option<u64> {
        // A few lines with a year must not be decades away from all others.
        if !self.is_dated
            && let Some(time_us) = undated.read(|year| time::undated(line, year))
        {
            return Some(time_us);
        }
        own_time(envelope).or_else(|| time::dated(envelope.stamp)).or_else(|| time::dated_within(line, 0))
    }
}

/// The date and time that the program itself has written into a line.
pub(super) fn own_time(envelope: Envelope<'_>) -> Option<u64> {
    const FIELDS: [&str; 4] = ["\"ts\":", "\"ts\\\":", "\"@timestamp\":", "\"@timestamp\\\":"];
    match FIELDS.iter().find_map(|name| envelope.content.split_once(name)) {
        Some((_, rest)) => time::dated_within(rest.trim_start(), 0),
        None => time::dated_within(envelope.content.trim_start(), WORDS_BEFORE),
    }
}

/// Notes the time zone of the latest line, and how exact the times are.
pub(super) fn note_clock(line: &str, out: &mut Records) {
    let Some(time_us) = out.time_us else { return };
    // In this JSON, the sentence and its fields can be long, and can contain other times.
    let line = line.split_once("@timestamp").map_or(line, |(_, rest)| rest);
    let Some(written) = clock(line) else { return };
    let has_fraction = written.contains(['.', ',']);
    out.has_whole_seconds |= !has_fraction && time_us.is_multiple_of(1_000_000);
    if out.zone.is_none_or(|zone| zone.seen_us < time_us) {
        out.zone = zone_us(line, time_us).map(|offset_us| Zone { offset_us, seen_us: time_us });
    }
}

/// The time zone of a log, and the time of the line that shows it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Zone {
    pub(crate) offset_us: u64,
    seen_us: u64,
}

/// Times without a year. When such a time is half a year before the last one, another year has begun.
#[derive(Clone, Debug, Default)]
pub(crate) struct Undated {
    /// The years after the first one, and the last time.
    last: Option<(i64, u64)>,
}

impl Undated {
    pub(super) fn read(&mut self, time_in: impl Fn(i64) -> Option<u64>) -> Option<u64> {
        const HALF_YEAR_US: u64 = 183 * 86_400_000_000;
        let (year, last) = self.last.unwrap_or((time::YEAR, 0));
        let now = time_in(year)?;
        let year = match self.last {
            Some(_) if now + HALF_YEAR_US < last => year + 1,
            // The latest line can be the first one.
            Some(_) if last + HALF_YEAR_US < now => year - 1,
            _ => year,
        };
        let now = time_in(year)?;
        self.last = Some((year, now));
        Some(now)
    }
}
