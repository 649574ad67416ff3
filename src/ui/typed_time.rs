//! Reads a time as people type it: `1200`, `1 200`, `1200,5`, `900 ms` or `1.2 s`. Without a unit, it is in milliseconds.

use recraft_i18n::t;

/// The names of each unit, with its microseconds.
const UNITS: [(&[&str], f64); 4] = [
    (&["us", "µs", "μs", "微秒"], 1.0),
    (&["", "ms", "msec", "millisecond", "milliseconds", "milisegundo", "milisegundos", "毫秒"], 1e3),
    (&["s", "sec", "secs", "seg", "second", "seconds", "segundo", "segundos", "秒"], 1e6),
    (&["min", "minute", "minutes", "minuto", "minutos", "分钟"], 6e7),
];

/// The time in microseconds, or else what the user should type.
pub fn read_us(text: &str, last_ms: u64) -> Result<u64, String> {
    let refusal = || t!("Enter a time from 0 to {last} ms.", last = last_ms);
    let text: String = text.trim().to_lowercase().chars().map(narrow).collect();
    let number = text.trim_end_matches(char::is_alphabetic).trim_end();
    let unit = &text[number.len()..];
    let &(_, unit_us) = UNITS.iter().find(|(names, _)| names.contains(&unit.trim())).ok_or_else(refusal)?;
    if is_ambiguous(number, unit_us) {
        let whole = number.replace([',', '.'], "") + unit;
        let fraction = number.replace(',', ".").trim_end_matches('0').trim_end_matches('.').to_owned() + unit;
        return Err(t!(
            "“{number}” can mean {whole} or {fraction}. Enter one of these.",
            number,
            whole,
            fraction
        ));
    }
    let us = (decimal(number).ok_or_else(refusal)? * unit_us).round();
    if us > last_ms as f64 * 1e3 { Err(refusal()) } else { Ok(us as u64) }
}

/// A Chinese keyboard types wide characters, and the page itself writes narrow spaces.
fn narrow(character: char) -> char {
    match character {
        '！'..='～' => char::from_u32(u32::from(character) - 0xFEE0).unwrap_or(character),
        '。' => '.',
        _ if character.is_whitespace() => ' ',
        _ => character,
    }
}

/// Whether the only separator can also be one of thousands. `1.234` is not doubted, because the field itself writes times so.
fn is_ambiguous(number: &str, unit_us: f64) -> bool {
    let Some((before, after)) = number.split_once([',', '.']) else { return false };
    let can_be_thousands = is_first_group(before) && is_digits(after) && after.len() == 3;
    can_be_thousands && (number.contains(',') || (after.ends_with('0') && unit_us < 1e6))
}

/// The last separator is the decimal one, unless it comes twice. All others must stand between thousands.
fn decimal(number: &str) -> Option<f64> {
    let last = number.rfind([',', '.']).filter(|&at| number.matches(&number[at..=at]).count() == 1);
    let (whole, fraction) = last.map_or((number, ""), |at| (&number[..at], &number[at + 1..]));
    let groups: Vec<&str> = whole.split([' ', ',', '.', '\'', '_']).collect();
    let is_grouped = match &groups[..] {
        [first, later @ ..] if !later.is_empty() => {
            is_first_group(first) && later.iter().all(|group| group.len() == 3)
        }
        _ => true,
    };
    let whole = groups.concat();
    if !is_grouped || !is_digits(&format!("{whole}{fraction}")) {
        return None;
    }
    format!("{whole}.{fraction}").parse().ok()
}

fn is_first_group(text: &str) -> bool {
    is_digits(text) && text.len() <= 3 && !text.starts_with('0')
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::words::milliseconds;

    const LAST_MS: u64 = 2_000_000;

    #[test]
    fn a_time_is_read_with_its_spaces_and_its_unit() {
        for (us, texts) in [
            (
                1_200_000,
                &[
                    "1200",
                    " 1 200 ",
                    "1\u{202f}200 ms",
                    "1200MS",
                    "1.2 s",
                    "1,2s",
                    "1.2 seconds",
                    "1.200 s",
                    "１２００毫秒",
                ][..],
            ),
            (1_200_500, &["1200,5", "1,200.5", "1.200,5", "1 200.50", "1200500 µs"]),
            (500, &["0.5", ".5", "0,500", "500us"]),
            (550_123, &["550.123"]),
            (1_200_000_000, &["1,200,000", "20 min"]),
        ] {
            for text in texts {
                assert_eq!(read_us(text, LAST_MS), Ok(us), "{text}");
            }
        }
        assert_eq!(read_us(&milliseconds(1_234_500), LAST_MS), Ok(1_234_500));
    }

    #[test]
    fn a_separator_before_three_digits_gets_a_question() {
        assert_eq!(
            read_us("1,200", LAST_MS).unwrap_err(),
            "“1,200” can mean 1200 or 1.2. Enter one of these."
        );
        assert!(read_us("1,200 s", LAST_MS).unwrap_err().contains("1200 s or 1.2 s"));
        for text in ["1.200", "12,345 ms", "10,000"] {
            assert!(read_us(text, LAST_MS).unwrap_err().contains("can mean"), "{text}");
        }
    }

    #[test]
    fn anything_else_is_refused() {
        for text in [
            "", "ms", ".", "-1", "1e3", "inf", "NaN", "1 2", "12 00", "1,2,3", "1.2.3", "2000001", "1 h",
            "1:30",
        ] {
            assert_eq!(read_us(text, LAST_MS).unwrap_err(), "Enter a time from 0 to 2000000 ms.", "{text}");
        }
    }
}
