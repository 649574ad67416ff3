//! `cargo xtask test soak`: chooses the parts and packages of a soak run, in which every test has its full size.

use std::path::Path;
use std::process::Command;

use clap::Args;
use serde_json::Value;

use crate::compile::PACKAGE;
use crate::failure::{Failure, Outcome};
use crate::page_sources::{items, metadata};
use crate::process::{BROWSER_TESTS, COMPARISONS};
use crate::project;
use crate::test::Part;

/// The parts of a whole soak run: all that run tests, except those whose tools you must install yourself. `native` includes the
/// slow tests here, and `e2e` includes those of `stories`.
const WHOLE: [Part; 9] = [
    Part::Tidy,
    Part::Native,
    Part::Schemas,
    Part::Programs,
    Part::Scripts,
    Part::Comparisons,
    Part::Crate,
    Part::Writers,
    Part::EndToEnd,
];

/// What a soak run tests, and with which random runs.
#[derive(Debug, Args)]
pub struct Soak {
    /// Run only the native tests of these crates, such as `sim trace`. `lab` is the page, and `e2e` selects the browser tests
    crates: Vec<String>,
    /// Play other random runs. The same number gives the same runs
    #[arg(long, env = recraft_soak::SEED, default_value_t = 0, value_parser = whole_number)]
    seed: u64,
    /// Play this many times the full number of random runs (at least once)
    #[arg(long, env = recraft_soak::SWITCH, default_value_t = 1, value_parser = whole_number)]
    times: u64,
}

impl Soak {
    /// The parts that have the tests of the chosen crates.
    pub fn parts(&self) -> Outcome<Vec<Part>> {
        if self.crates.is_empty() {
            return Ok(WHOLE.to_vec());
        }
        let packages = self.packages()?;
        let mut parts = WHOLE.to_vec();
        parts.retain(|&part| packages.iter().any(|package| part_of(package) == part));
        Ok(parts)
    }

    /// The chosen packages that the part `native` tests. Empty in a whole run.
    pub fn native_packages(&self) -> Outcome<Vec<String>> {
        let mut packages = self.packages()?;
        packages.retain(|package| part_of(package) == Part::Native);
        Ok(packages)
    }

    /// Tells the tests that this command starts about their size and seed.
    pub fn switch_on(&self, command: &mut Command) {
        command.env(recraft_soak::SWITCH, self.times.max(1).to_string());
        command.env(recraft_soak::SEED, self.seed.to_string());
    }

    /// Says how to repeat a failed test with the same runs.
    pub fn advice(&self) -> String {
        format!(
            "see above why. To repeat a native test, run `cargo xtask test soak CRATE --name TEST --seed {} --times {}`. \
             For a browser test, run `cargo xtask test e2e --name TEST --release --browser BROWSER`. \
             The other parts run alone: `cargo xtask test PART`",
            self.seed, self.times
        )
    }

    fn packages(&self) -> Outcome<Vec<String>> {
        let metadata = metadata()?;
        self.crates.iter().map(|given| package_called(given, &metadata)).collect()
    }
}

/// Reads the value of an option or of its variable. As in the tests, an empty variable means 0.
fn whole_number(text: &str) -> Result<u64, &'static str> {
    if text.is_empty() {
        return Ok(0);
    }
    text.parse().map_err(|_| "use a whole number, here or in the variables SOAK and SOAK_SEED")
}

fn part_of(package: &str) -> Part {
    match package {
        BROWSER_TESTS => Part::EndToEnd,
        COMPARISONS => Part::Comparisons,
        "xtask" => Part::Tidy,
        _ => Part::Native,
    }
}

/// Finds a package by its name, with or without `recraft-`, or by its folder.
fn package_called(given: &str, metadata: &Value) -> Outcome<String> {
    if given.trim_end_matches('/') == "src" {
        return Ok(PACKAGE.to_owned());
    }
    let mut known = Vec::new();
    for package in items(&metadata["packages"]) {
        let name = package["name"].as_str().unwrap_or_default();
        let short_name = name.trim_start_matches("recraft-");
        let folder = Path::new(package["manifest_path"].as_str().unwrap_or_default()).parent();
        if given == name || given == short_name || folder == Some(&project::root().join(given)) {
            return Ok(name.to_owned());
        }
        known.push(short_name);
    }
    known.sort_unstable();
    Err(Failure::new(format!("there is no crate called “{given}”"))
        .advice(format!("choose from: {}", known.join(", "))))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn soak(crates: &str) -> Soak {
        Soak { crates: crates.split_whitespace().map(str::to_owned).collect(), seed: 7, times: 2 }
    }

    #[test]
    fn a_crate_is_found_by_its_name_or_its_folder() {
        let chosen = soak("sim recraft-trace crates/lab/scenario/ lab e2e");
        assert_eq!(
            chosen.native_packages().unwrap(),
            ["recraft-sim", "recraft-trace", "recraft-scenario", "recraft-lab"]
        );
        assert_eq!(chosen.parts().unwrap(), [Part::Native, Part::EndToEnd]);
        assert_eq!(soak("src/").native_packages().unwrap(), ["recraft-lab"]);
        assert_eq!(soak("bench").parts().unwrap(), [Part::Comparisons]);
    }

    #[test]
    fn an_unknown_crate_is_refused_with_the_known_ones() {
        let said = soak("sim simulator").parts().unwrap_err().to_string();
        assert!(said.contains("“simulator”") && said.contains("share, sim, slide"), "{said}");
    }

    #[test]
    fn the_tests_get_the_size_and_the_seed() {
        let mut command = Command::new("test");
        soak("").switch_on(&mut command);
        let variables: Vec<String> = command
            .get_envs()
            .map(|(name, value)| format!("{}={}", name.display(), value.unwrap().display()))
            .collect();
        assert_eq!(variables, ["SOAK=2", "SOAK_SEED=7"]);
    }
}
