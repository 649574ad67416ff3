//! Dates and times of day for any moment of a log, in the time zone of its lines.

use recraft_i18n::t;

use crate::clock::{clock, shown};
use crate::timeline::Span;
use crate::trace::Trace;

const SECOND_US: u64 = 1_000_000;
const HOUR_US: u64 = 3_600 * SECOND_US;
const DAY_US: u64 = 24 * HOUR_US;

/// Raft is not older. So an earlier year is only the one that the reader gives to lines without a year.
const FIRST_YEAR: u64 = 2013;

/// How the moments of one log are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WallClock {
    offset_us: i64,
    has_whole_seconds: bool,
    /// Whether the log has several days, so that a time of day alone is not clear.
    has_several_days: bool,
}

impl WallClock {
    #[must_use]
    pub fn of(trace: &Trace) -> Self {
        // The trace knows the zone only up to whole days. Nearly all zones are between -10 and +13:45 hours.
        let zone_us = trace.zone_us.unwrap_or(0);
        let behind_us = if zone_us >= 14 * HOUR_US { DAY_US } else { 0 };
        let mut clock = Self {
            offset_us: zone_us.cast_signed() - behind_us.cast_signed(),
            has_whole_seconds: trace.has_whole_seconds,
            has_several_days: false,
        };
        let first_us = trace.events().iter().find_map(|event| event.time_us);
        let last_us = trace.events().iter().rev().find_map(|event| event.time_us);
        clock.has_several_days = first_us.map(|us| clock.day(us)) != last_us.map(|us| clock.day(us));
        clock
    }

    /// The time since a midnight in the log's own zone.
    #[must_use]
    pub const fn local_us(self, time_us: u64) -> u64 {
        time_us.saturating_add_signed(self.offset_us)
    }

    const fn day(self, time_us: u64) -> u64 {
        self.local_us(time_us) / DAY_US
    }

    /// The time of day, with as many digits as `like` has: `00:00:00.0`
    #[must_use]
    pub fn time_like(self, time_us: u64, like: &str) -> String {
        let mut time = shown(self.local_us(time_us), like);
        time.truncate(like.len());
        time
    }

    /// The time of day. It has milliseconds, unless the log has only whole seconds there.
    #[must_use]
    pub fn time(self, time_us: u64) -> String {
        let is_rounded = self.has_whole_seconds && time_us.is_multiple_of(SECOND_US);
        self.time_like(time_us, if is_rounded { "00:00:00" } else { "00:00:00.000" })
    }

    /// `2026-03-02`, or `Mar 2` if the lines have no year. `None` if they have no date.
    #[must_use]
    pub fn date(self, time_us: u64) -> Option<String> {
        const MONTHS: &str = "JanFebMarAprMayJunJulAugSepOctNovDec";
        let Date { year, month, day } = Date::of(self.day(time_us));
        match year {
            1970 => None,
            ..FIRST_YEAR => Some(format!("{} {day}", &MONTHS[3 * month - 3..3 * month])),
            _ => Some(format!("{year}-{month:02}-{day:02}")),
        }
    }

    fn date_and_time(self, time_us: u64) -> String {
        match self.date(time_us) {
            Some(date) => format!("{date} {}", self.time(time_us)),
            None => self.time(time_us),
        }
    }

    /// The time of day, with its date if the log has several days.
    #[must_use]
    pub fn moment(self, time_us: u64) -> String {
        if self.has_several_days { self.date_and_time(time_us) } else { self.time(time_us) }
    }

    /// Both ends of a span, with dates if the log has several days.
    #[must_use]
    pub fn span(self, span: Span) -> String {
        self.until_end(&self.moment(span.from_us), span)
    }

    /// Both ends of a span, with a date if the log has one.
    #[must_use]
    pub fn dated_span(self, span: Span) -> String {
        self.until_end(&self.date_and_time(span.from_us), span)
    }

    fn until_end(self, from: &str, span: Span) -> String {
        let is_same_day = self.day(span.from_us) == self.day(span.until_us);
        let until = if is_same_day { self.time(span.until_us) } else { self.date_and_time(span.until_us) };
        t!("{from} to {until}", from, until)
    }
}

struct Date {
    year: u64,
    month: usize,
    day: u64,
}

impl Date {
    /// The date that is this many days after 1 January 1970.
    fn of(days: u64) -> Self {
        const DAYS_OF_400_YEARS: u64 = 146_097;
        let is_leap =
            |year: u64| year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
        let mut date =
            Self { year: 1970 + days / DAYS_OF_400_YEARS * 400, month: 1, day: days % DAYS_OF_400_YEARS + 1 };
        loop {
            let length = match date.month {
                2 => 28 + u64::from(is_leap(date.year)),
                4 | 6 | 9 | 11 => 30,
                _ => 31,
            };
            if date.day <= length {
                return date;
            }
            date.day -= length;
            date.year += u64::from(date.month == 12);
            date.month = date.month % 12 + 1;
        }
    }
}

/// The name of the zone in which [`WallClock`] writes its times, such as `UTC+08:00`. `None` if the lines do not name it.
/// `line` gives the text of an event.
#[must_use]
pub fn zone_name<'a>(trace: &Trace, line: &dyn Fn(usize) -> &'a str) -> Option<String> {
    if trace.zone_us.is_none() {
        // The lines count their time from 1970.
        return Some("UTC".into());
    }
    let last = trace.events().iter().rposition(|event| event.time_us.is_some())?;
    let minute = WallClock::of(trace).time_like(trace.time_us(last)?, "00:00");
    // A tool can have put its own time, in another zone, before the time of the server.
    let mut rest = line(last);
    while let Some(written) = clock(rest) {
        rest = rest.split_once(written)?.1.trim_start_matches(|c: char| c.is_ascii_digit());
        if written.starts_with(&minute)
            && let Some(zone) = zone_at_start(rest)
        {
            return Some(zone);
        }
    }
    None
}

/// Reads `Z`, `UTC`, `+08:00` or `-0700`.
fn zone_at_start(text: &str) -> Option<String> {
    if text.starts_with('Z') {
        return Some("UTC".into());
    }
    let text = text.strip_prefix(' ').unwrap_or(text);
    if text.starts_with("UTC") {
        return Some("UTC".into());
    }
    let offset = text.strip_prefix(['+', '-'])?;
    let sign = &text[..1];
    let hours = offset.get(..2)?;
    let minutes = offset[2..].trim_start_matches(':').get(..2)?;
    if !hours.bytes().chain(minutes.bytes()).all(|c| c.is_ascii_digit()) {
        return None;
    }
    Some(if hours == "00" && minutes == "00" { "UTC".into() } else { format!("UTC{sign}{hours}:{minutes}") })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Source, open};

    /// The span from the first time to the second one, and the zone.
    fn read(first: &str, last: &str) -> (String, Option<String>) {
        let text = format!("{first} a1 became leader at term 2\n{last} a1 became follower at term 3\n");
        let trace = open(&[Source { name: "log", text: &text }]).unwrap();
        let span = Span { from_us: trace.time_us(0).unwrap(), until_us: trace.time_us(1).unwrap() };
        let line = |event: usize| text.lines().nth(event).unwrap();
        (WallClock::of(&trace).dated_span(span), zone_name(&trace, &line))
    }

    #[test]
    fn dates_and_times_are_those_of_the_lines() {
        for (zone, name) in [
            ("Z", Some("UTC")),
            ("+00:00", Some("UTC")),
            ("+08:00", Some("UTC+08:00")),
            (" +0545", Some("UTC+05:45")),
            ("-0700", Some("UTC-07:00")),
            ("", None),
        ] {
            let (span, found) =
                read(&format!("2024-02-29T23:59:58.120456{zone}"), &format!("2024-03-01T00:00:01.500{zone}"));
            assert_eq!(span, "2024-02-29 23:59:58.120 to 2024-03-01 00:00:01.500", "{zone}");
            assert_eq!(found.as_deref(), name);
        }
    }

    #[test]
    fn neither_a_year_nor_milliseconds_are_invented() {
        let (span, zone) = read("Dec 31 23:00:00 host etcd[7]:", "Dec 31 23:00:09 host etcd[7]:");
        assert_eq!((span.as_str(), zone), ("Dec 31 23:00:00 to 23:00:09", None));
    }
}
