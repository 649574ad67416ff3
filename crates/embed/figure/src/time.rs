//! Reads times, and writes them for readers.

use recraft_scenario::model::Instruction;
use recraft_scenario::parse;

/// Reads a time of the scenario language, such as `300ms`. Returns microseconds.
///
/// # Errors
/// The message explains how to write a time.
pub fn moment(text: &str) -> Result<u64, String> {
    let scenario = parse(&format!("recraft scenario 1\nnodes 1\nat {text}"));
    match scenario.ok().and_then(|scenario| scenario.steps.into_iter().next()).map(|step| step.instruction) {
        Some(Instruction::At(us)) => Ok(us),
        _ => Err(format!("{text} is not a time: write it as 300ms or 1.5s")),
    }
}

/// A time with two or three digits: `584 ms`, `1.58 s`.
#[must_use]
pub fn readable(us: u64) -> String {
    match us {
        0 => "0 ms".into(),
        1..1_000 => format!("{us} µs"),
        1_000..9_950 => format!("{} ms", shortest(us, 1_000, 1)),
        9_950..999_500 => format!("{} ms", shortest(us, 1_000, 0)),
        _ => format!("{} s", shortest(us, 1_000_000, 2)),
    }
}

fn shortest(us: u64, unit: u64, decimals: usize) -> String {
    let text = format!("{:.decimals$}", us as f64 / unit as f64);
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.').to_owned() } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_readable_time_has_at_most_three_digits() {
        let times = [0, 17, 3_260, 9_999, 583_921, 999_999, 1_580_431, 2_000_000, 61_500_000];
        let read = times.map(readable);
        assert_eq!(read, ["0 ms", "17 µs", "3.3 ms", "10 ms", "584 ms", "1 s", "1.58 s", "2 s", "61.5 s"]);
    }

    #[test]
    fn times_have_the_same_format_as_in_scenarios() {
        assert_eq!((moment("300ms"), moment("1.5s")), (Ok(300_000), Ok(1_500_000)));
        assert!(moment("soon").unwrap_err().contains("300ms"));
    }
}
