//! Reads the times in log lines.

/// The last date and time near the beginning of a line, in microseconds since 1970. If the year is missing,
/// you can only compare such times with each other.
pub(in crate::read) fn find(text: &str) -> Option<u64> {
    dated(text).or_else(|| undated(text, YEAR))
}

/// The year of times without a year, until the log shows that another year begins.
pub(in crate::read) const YEAR: i64 = 2000;

fn beginning(text: &str) -> &[u8] {
    const NEAR: usize = 200;
    &text.as_bytes()[..text.len().min(NEAR)]
}

/// The date and time of a line. If tools have put their own times before it, this is the last one. A date in the
/// middle of the sentence does not count.
pub(in crate::read) fn dated(text: &str) -> Option<u64> {
    epoch(text).or_else(|| dated_within(text, usize::MAX))
}

/// The same if at most so many words stand before the first date.
pub(super) fn dated_within(text: &str, words_max: usize) -> Option<u64> {
    /// From a date to the next one: its time, and the names of the machine, the program and the stream.
    const WORDS_BETWEEN: usize = 5;
    let bytes = beginning(text);
    let mut found = None;
    let mut words_left = words_max;
    for place in 0..bytes.len() {
        if place > 0 && bytes[place - 1].is_ascii_whitespace() && !bytes[place].is_ascii_whitespace() {
            let Some(fewer) = words_left.checked_sub(1) else { break };
            words_left = fewer;
        }
        if !starts_in_number(bytes, place)
            && let Some(time_us) = date_and_time(&bytes[place..])
        {
            found = Some(time_us);
            words_left = WORDS_BETWEEN;
        }
    }
    found
}

/// The last time without a year, as a time in this year.
pub(in crate::read) fn undated(text: &str, year: i64) -> Option<u64> {
    let bytes = beginning(text);
    (0..bytes.len()).rev().find_map(|place| {
        let is_inside_word = place > 0 && bytes[place - 1].is_ascii_alphanumeric();
        if is_inside_word {
            return None;
        }
        month_and_time(&bytes[place..], year).or_else(|| glog(&bytes[place..], year))
    })
}

/// The time in a text. If it has no year, it gets the one that brings it closest to `near_us`.
pub(super) fn near(text: &str, near_us: u64) -> Option<u64> {
    const AVERAGE_YEAR_US: u64 = 31_556_952_000_000;
    if let Some(time_us) = dated(text) {
        return Some(time_us);
    }
    let year = 1970 + (near_us / AVERAGE_YEAR_US).cast_signed();
    (year - 1..=year + 1).filter_map(|year| undated(text, year)).min_by_key(|us| us.abs_diff(near_us))
}

fn starts_in_number(bytes: &[u8], place: usize) -> bool {
    place > 0 && bytes[place - 1].is_ascii_digit()
}

/// A text that is only a number: the time since 1970 in seconds, or in a smaller unit. The number of digits
/// shows the unit.
pub(in crate::read) fn epoch(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if !whole.bytes().chain(fraction.bytes()).all(|c| c.is_ascii_digit()) {
        return None;
    }
    let number = || whole.parse::<u64>().ok();
    match whole.len() {
        10 => Some(number()? * 1_000_000 + micros(fraction.as_bytes())),
        13 => Some(number()? * 1_000),
        16 => number(),
        19 => Some(number()? / 1_000),
        _ => None,
    }
}

/// `2023-03-02T08:32:08.109Z`, `2023/03/02 08:32:08.109782`, `2023/07/30 23:37:09.829 +08:00`, `2023-10-25
/// 08:09:29,726`
fn date_and_time(text: &[u8]) -> Option<u64> {
    let sign = |place: usize, signs: &[u8]| text.get(place).is_some_and(|c| signs.contains(c));
    if !(sign(4, b"-/.") && sign(7, b"-/.") && sign(10, b"T ")) {
        return None;
    }
    let year = digits(text, 0, 4)?;
    let month = digits(text, 5, 2)?;
    let day = digits(text, 8, 2)?;
    let (time, rest) = time_of_day(&text[11..])?;
    let days = days(i64::try_from(year).ok()?, month, day)?;
    let local = i64::try_from(days * 86_400_000_000 + time).ok()?;
    u64::try_from(local - zone(rest).unwrap_or(0)).ok()
}

/// `I0325 20:01:55.563296`: a letter for the level, the month and the day.
fn glog(text: &[u8], year: i64) -> Option<u64> {
    if !matches!(text.first()?, b'I' | b'W' | b'E' | b'F') || text.get(5) != Some(&b' ') {
        return None;
    }
    let (time, _) = time_of_day(&text[6..])?;
    Some(days(year, digits(text, 1, 2)?, digits(text, 3, 2)?)? * 86_400_000_000 + time)
}

/// `Mar 02 00:19:15`
fn month_and_time(text: &[u8], year: i64) -> Option<u64> {
    const MONTHS: [&[u8; 3]; 12] =
        [b"Jan", b"Feb", b"Mar", b"Apr", b"May", b"Jun", b"Jul", b"Aug", b"Sep", b"Oct", b"Nov", b"Dec"];
    let month = MONTHS.iter().position(|month| text.starts_with(*month))? as u64 + 1;
    if text.get(3) != Some(&b' ') || text.get(6) != Some(&b' ') {
        return None;
    }
    let day = digits(text, 4, 2).or_else(|| digits(text, 5, 1))?;
    let (time, _) = time_of_day(&text[7..])?;
    Some(days(year, month, day)? * 86_400_000_000 + time)
}

/// A time such as `08:32:08.109`, and the text after it.
fn time_of_day(text: &[u8]) -> Option<(u64, &[u8])> {
    if text.get(2) != Some(&b':') || text.get(5) != Some(&b':') {
        return None;
    }
    let seconds = digits(text, 0, 2)? * 3_600 + digits(text, 3, 2)? * 60 + digits(text, 6, 2)?;
    let rest = &text[8..];
    let Some(fraction) = rest.strip_prefix(b".").or_else(|| rest.strip_prefix(b",")) else {
        return Some((seconds * 1_000_000, rest));
    };
    let length = fraction.iter().take_while(|c| c.is_ascii_digit()).count();
    Some((seconds * 1_000_000 + micros(&fraction[..length]), &fraction[length..]))
}

fn micros(fraction: &[u8]) -> u64 {
    (0..6).fold(0, |us, place| {
        us * 10 + fraction.get(place).map_or(0, |digit| u64::from(digit.saturating_sub(b'0')))
    })
}

/// The difference between a time zone and UTC, in microseconds: `+08:00`, `-0700`, with or without a space
/// before it.
fn zone(text: &[u8]) -> Option<i64> {
    let text = text.strip_prefix(b" ").unwrap_or(text);
    let sign = match text.first()? {
        b'+' => 1,
        b'-' => -1,
        _ => return None,
    };
    let minutes = if text.get(3) == Some(&b':') { 4 } else { 3 };
    let hours = digits(text, 1, 2)?;
    let minutes = digits(text, minutes, 2)?;
    Some(sign * i64::try_from(hours * 60 + minutes).ok()? * 60_000_000)
}

fn digits(text: &[u8], from: usize, count: usize) -> Option<u64> {
    let digits = text.get(from..from + count)?;
    if !digits.iter().all(u8::is_ascii_digit) {
        return None;
    }
    Some(digits.iter().fold(0, |number, digit| number * 10 + u64::from(digit - b'0')))
}

/// The number of days from 1 January 1970 to a date.
fn days(year: i64, month: u64, day: u64) -> Option<u64> {
    if !(1970..3000).contains(&year) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    const BEFORE: [i64; 12] = [0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334];
    let leap = |year: i64| year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    let leap_days = |year: i64| year / 4 - year / 100 + year / 400;
    let before = (year - 1970) * 365 + leap_days(year - 1) - leap_days(1969);
    let in_year = BEFORE[usize::try_from(month).ok()? - 1] + i64::from(month > 2 && leap(year));
    u64::try_from(before + in_year + i64::try_from(day).ok()? - 1).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_formats_of_all_systems_are_understood() {
        let moment = Some(1_677_745_928_109_000);
        for text in [
            "2023-03-02T08:32:08.109Z [INFO]  agent.server.raft: election won: term=5 tally=2",
            "[7] 2023/03/02 08:32:08.109000 [DBG] RAFT",
            "[2023/03/02 16:32:08.109 +08:00] [INFO]",
            "[2023-03-02 08:32:08,109] INFO [RaftManager id=3]",
            "1677745928.109",
            "1677745928109",
            "1677745928109000",
            "1677745928109000000",
            "Mar 02 00:19:15 host docker[3182]:     2023-03-02T08:32:08.109Z [INFO]",
        ] {
            assert_eq!(find(text), moment, "{text}");
        }
        assert!(find("Mar  2 00:19:15 host").is_some());
        assert_eq!(find("zero1 | I0302 00:19:15.000000   16 log.go:34]"), find("Mar 02 00:19:15 host"));
        assert_eq!((find("no time"), find("2023-99-02T08:32:08Z")), (None, None));
    }
}
