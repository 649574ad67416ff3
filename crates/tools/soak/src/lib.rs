//! The switch that makes a test play all of its runs instead of a sample. Only tests use it, and `cargo xtask test soak` sets it.
//!
//! | Variable | Effect |
//! | --- | --- |
//! | `SOAK=1` | Each test has its full size. |
//! | `SOAK=10` | The same, but with ten times as many random runs. |
//! | `SOAK_SEED=7` | The tests that look for a failure in random runs play other runs. The default is 0. |
//!
//! The values come from the environment, so that a soak run uses the test programs that are already compiled.

use std::env;

/// The variable that switches from samples to full sizes.
pub const SWITCH: &str = "SOAK";
/// The variable that chooses other random runs.
pub const SEED: &str = "SOAK_SEED";

/// Whether the tests have their full size.
#[must_use]
pub fn is_on() -> bool {
    Soak::from_environment().is_on()
}

/// How many random runs or cases a test uses.
#[must_use]
pub fn size(sample: u64, full: u64) -> u64 {
    Soak::from_environment().size(sample, full)
}

/// The step through a list of all cases. A sample takes only every `nth` case.
#[must_use]
pub fn step(nth: usize) -> usize {
    if is_on() { 1 } else { nth }
}

/// The seed of a series of random runs. Use it only for what must hold in every run: a test that must find something needs a
/// fixed seed.
#[must_use]
pub fn seed(usual: u64) -> u64 {
    usual.wrapping_add(Soak::from_environment().seed)
}

/// Whether a test plays all of its usual runs. Only then can it demand that each rare case occurs.
#[must_use]
pub fn has_all_usual_runs() -> bool {
    Soak::from_environment().has_all_usual_runs()
}

#[derive(Clone, Copy)]
struct Soak {
    /// The multiple of the full size. Samples have 0.
    factor: u64,
    seed: u64,
}

impl Soak {
    fn from_environment() -> Self {
        let read = |name| number(name, &env::var_os(name).unwrap_or_default().to_string_lossy());
        Self { factor: read(SWITCH), seed: read(SEED) }
    }

    const fn is_on(self) -> bool {
        self.factor > 0
    }

    const fn size(self, sample: u64, full: u64) -> u64 {
        if self.is_on() { full.saturating_mul(self.factor) } else { sample }
    }

    const fn has_all_usual_runs(self) -> bool {
        self.is_on() && self.seed == 0
    }
}

/// Reads the value of a variable. A mistake fails the test, because it would otherwise pass with only its sample.
fn number(name: &str, value: &str) -> u64 {
    if value.is_empty() {
        return 0;
    }
    value.parse().unwrap_or_else(|_| panic!("{name} is “{value}”. Use a whole number, such as {name}=1."))
}

#[cfg(test)]
mod tests {
    use super::{Soak, number};

    #[test]
    fn the_switch_chooses_the_sample_or_a_multiple_of_the_full_size() {
        let size = |value| Soak { factor: number("SOAK", value), seed: 0 }.size(3, 20);
        assert_eq!(["", "0", "1", "10"].map(size), [3, 3, 20, 200]);
    }

    #[test]
    fn rare_cases_are_demanded_only_at_full_size_with_the_usual_seed() {
        assert!(Soak { factor: 1, seed: 0 }.has_all_usual_runs());
        assert!(!Soak { factor: 0, seed: 0 }.has_all_usual_runs());
        assert!(!Soak { factor: 1, seed: 7 }.has_all_usual_runs());
    }

    #[test]
    #[should_panic(expected = "SOAK is “yes”. Use a whole number")]
    fn a_value_that_is_not_a_number_fails_the_test() {
        number("SOAK", "yes");
    }
}
