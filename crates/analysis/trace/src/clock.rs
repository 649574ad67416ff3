//! The time of day in a line, as a text for users.

/// The time begins within this many bytes.
const WITHIN: usize = 200;

const SECOND_US: u64 = 1_000_000;
const DAY_US: u64 = 86_400 * SECOND_US;

/// The first time of day in a line: `06:58:49.123`
pub(crate) fn clock(line: &str) -> Option<&str> {
    let is_clock = |text: &[u8]| {
        text.len() >= 8
            && text[..8].iter().enumerate().all(
                |(place, c)| {
                    if place % 3 == 2 { *c == b':' } else { c.is_ascii_digit() }
                },
            )
    };
    let from = line.as_bytes().windows(8).take(WITHIN).position(is_clock)?;
    let rest = &line[from + 8..];
    let fraction = rest
        .strip_prefix(['.', ','])
        .map_or(0, |rest| rest.bytes().take(3).take_while(u8::is_ascii_digit).count());
    Some(&line[from..from + 8 + if fraction > 0 { fraction + 1 } else { 0 }])
}

/// The same, unless it has only whole seconds and the next one is more exact. The system log puts such a time before the
/// server's own.
pub(crate) fn exact_clock(line: &str) -> Option<&str> {
    let has_fraction = |time: &str| time.contains(['.', ',']);
    let first = clock(line)?;
    let (_, rest) = line.split_once(first)?;
    match clock(rest) {
        Some(next) if !has_fraction(first) && has_fraction(next) => Some(next),
        _ => Some(first),
    }
}

/// The time of day of a moment, with the decimal mark and as many digits as `like` has.
pub(crate) fn shown(time_us: u64, like: &str) -> String {
    let seconds = time_us % DAY_US / SECOND_US;
    let mut text = format!("{:02}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60);
    if let Some(fraction) = like.get(text.len()..).filter(|fraction| !fraction.is_empty()) {
        text += &fraction[..1];
        text += &format!("{:03}", time_us % SECOND_US / 1_000)[..fraction.len() - 1];
    }
    text
}

/// The time zone of a line whose moment is known, as the time to add to this moment.
pub(crate) fn zone_us(line: &str, time_us: u64) -> Option<u64> {
    const STEP_US: u64 = 15 * 60 * SECOND_US;
    let mut seconds = 0;
    for part in clock(line)?[..8].split(':') {
        seconds = seconds * 60 + part.parse::<u64>().ok()?;
    }
    let difference_us = (seconds * SECOND_US + DAY_US - time_us % DAY_US) % DAY_US;
    // Another program can have put its own time before the line, a moment later.
    Some((difference_us + STEP_US / 2) / STEP_US * STEP_US % DAY_US)
}
