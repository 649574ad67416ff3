//! `cargo xtask test`: the checks of the project, in parts that can also run alone.

use std::time::{Duration, Instant};

use clap::ValueEnum;

use crate::failure::{Failure, Outcome};
use crate::options::Tests;
use crate::process::{self, cargo, cargo_natively};
use crate::setup::{self, ForTests};
use crate::{etcd, long_files, programs, scripts, size, stories, trunk, words};

/// A part of the checks. The fast and most useful ones come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Part {
    /// Formatting of the sources
    Format,
    /// Lints
    Clippy,
    /// The project's rules for sources. Long files are only listed
    Tidy,
    /// Errors in translations. Missing translations are only listed
    Words,
    /// Unit, integration and documentation tests
    Native,
    /// `recraft test` with programs in Go and Python, and the hook for MkDocs
    Programs,
    /// Format, types and usual mistakes of the scripts, the workflows, and the reader of code blocks
    Scripts,
    /// The main browser tests, in Chromium, on the quickly built page
    Stories,
    /// The size of a first visit. Only with --all, like all parts below
    Size,
    /// The release page in three browsers. Controls without a test are only listed
    #[value(name = "e2e")]
    EndToEnd,
    /// The lab in sites that Docusaurus, Astro and other generators build
    Sites,
    /// The reader of logs, against a real etcd whose leaders are killed, frozen and stopped. Install etcd for this
    Etcd,
    /// Whether Trunk builds the same release page. Install Trunk for this
    Trunk,
}

impl Part {
    /// What `cargo xtask test` runs without `--all`.
    pub const USUAL: [Self; 8] = [
        Self::Format,
        Self::Clippy,
        Self::Tidy,
        Self::Words,
        Self::Native,
        Self::Programs,
        Self::Scripts,
        Self::Stories,
    ];

    pub fn name(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }
}

/// How a part has ended, if nothing has failed.
#[derive(Debug, PartialEq, Eq)]
pub enum Verdict {
    Passed,
    /// The part could not run, or not all of it. The text says why.
    Skipped(String),
}

struct PartResult {
    part: Part,
    verdict: Outcome<Verdict>,
    took: Duration,
}

/// Runs the chosen parts, and prints a summary.
pub fn test(options: &Tests) -> Outcome {
    let parts = options.chosen_parts();
    setup::for_tests(&ForTests {
        browsers: parts.iter().flat_map(|&part| options.browsers(part)).collect(),
        script_checks: parts.contains(&Part::Scripts),
        languages: parts.contains(&Part::Programs),
        bundlers: parts.contains(&Part::EndToEnd) || parts.contains(&Part::Sites),
        generators: parts.contains(&Part::Sites) && setup::generators::has_new_node(),
    })?;
    let results: Vec<PartResult> = parts.iter().map(|&part| run(part, options)).collect();
    print!("\n{}", summary(&results));
    outcome(&results, setup::is_ci())
}

fn run(part: Part, options: &Tests) -> PartResult {
    eprintln!("\n── {} ──", part.name());
    let begin = Instant::now();
    let verdict = check(part, options);
    if let Err(failure) = &verdict {
        eprintln!("{}: {failure}", part.name());
    }
    PartResult { part, verdict, took: begin.elapsed() }
}

fn check(part: Part, options: &Tests) -> Outcome<Verdict> {
    if matches!(part, Part::Scripts | Part::Stories | Part::EndToEnd | Part::Sites) && !setup::has_npm() {
        return Ok(Verdict::Skipped("it needs Node.js and npm".into()));
    }
    if part == Part::Sites && !setup::generators::has_new_node() {
        return Ok(Verdict::Skipped("it needs Node.js 24 or later".into()));
    }
    match part {
        Part::Format => process::run(cargo().args(["fmt", "--all", "--check"]))?,
        Part::Clippy => {
            process::run(cargo().args([
                "clippy",
                "--workspace",
                "--all-targets",
                "--",
                "--deny",
                "warnings",
            ]))?;
        }
        Part::Tidy => {
            long_files::report()?;
            process::run(cargo_natively("test").args(["--test", "tidy"]))?;
        }
        Part::Words => words::test()?,
        Part::Native => process::run(cargo_natively("test").arg("--no-fail-fast").args(&options.name))?,
        Part::Programs => return programs::test(options),
        Part::Scripts => scripts::check()?,
        Part::Size => size::size(false)?,
        Part::Stories | Part::EndToEnd | Part::Sites => return stories::run(part, options),
        Part::Etcd => return etcd::test(),
        Part::Trunk => return trunk::compare(),
    }
    Ok(Verdict::Passed)
}

fn summary(results: &[PartResult]) -> String {
    let mut text = format!("{:<10} {:>8}  result\n", "part", "seconds");
    let mut passed = 0;
    let mut failed = 0;
    let mut skipped = 0;
    for result in results {
        let (count, verdict) = match &result.verdict {
            Ok(Verdict::Passed) => (&mut passed, "passed".to_owned()),
            Ok(Verdict::Skipped(why)) => (&mut skipped, format!("skipped: {why}")),
            Err(_) => (&mut failed, "FAILED".to_owned()),
        };
        *count += 1;
        text += &format!("{:<10} {:>8.1}  {verdict}\n", result.part.name(), result.took.as_secs_f32());
    }
    text + &format!("parts: {passed} passed, {failed} failed, {skipped} skipped\n")
}

/// In CI, no person reads the summary, and a publication can depend on the exit code. So every part must run there.
fn outcome(results: &[PartResult], is_ci: bool) -> Outcome {
    let counts = |result: &&PartResult| match result.verdict {
        Ok(Verdict::Passed) => false,
        Ok(Verdict::Skipped(_)) => is_ci,
        Err(_) => true,
    };
    let names: Vec<_> = results.iter().filter(counts).map(|result| result.part.name()).collect();
    if names.is_empty() {
        return Ok(());
    }
    Err(Failure::new("some checks have not passed")
        .at(names.join(", "))
        .advice("see above why; each part runs alone: `cargo xtask test PART`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_that_could_not_run_never_counts_as_passed() {
        let result = |part, verdict| PartResult { part, verdict, took: Duration::ZERO };
        let mut results = vec![
            result(Part::Format, Ok(Verdict::Passed)),
            result(Part::Trunk, Ok(Verdict::Skipped("Trunk is not installed".into()))),
        ];
        let text = summary(&results);
        assert!(text.contains("0.0  skipped: Trunk is not installed\n"), "{text}");
        assert!(text.ends_with("parts: 1 passed, 0 failed, 1 skipped\n"), "{text}");
        assert!(outcome(&results, false).is_ok());
        assert!(outcome(&results, true).is_err_and(|failure| failure.to_string().contains("trunk")));
        results.push(result(Part::Native, Err(Failure::new("a test failed"))));
        assert!(outcome(&results, false).is_err_and(|failure| failure.to_string().contains("native")));
    }
}
