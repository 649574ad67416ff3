//! `cargo xtask test`: the checks of the project, in parts that can also run alone.

use clap::ValueEnum;

use crate::failure::{Failure, Outcome};
use crate::options::Tests;
use crate::part_process::{self, log_of};
use crate::process::{self, cargo};
use crate::progress::{Line, Progress};
use crate::setup::{self, ForTests};
use crate::{etcd, native, programs, project, scripts, size, stories, trunk, words, workflows};

/// A part of the checks. The fast and most useful ones come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Part {
    /// Formatting of the sources
    Format,
    /// Lints
    Clippy,
    /// The project's rules for sources, and the tests of xtask. Long files are only listed
    Tidy,
    /// Errors in translations. Missing translations are only listed
    Words,
    /// The tests of a plain `cargo test`
    Native,
    /// The native tests that take a second or more. The longest ones play only a sample of their runs
    Slow,
    /// Run files, traces and the JSON output of each command, against their schemas
    Schemas,
    /// `recraft test` with programs in Go and Python, and the hook for MkDocs
    Programs,
    /// Format, types and usual mistakes of the scripts, format of the style sheets, the reader of code blocks, and our JavaScript against Node.js
    Scripts,
    /// GitHub's workflows, with actionlint and ShellCheck
    Workflows,
    /// The main browser tests, in Chromium, on the quickly built page
    Stories,
    /// The search and the checks against stateright, and the lints of the benchmarks. Only with --all, like all parts below
    Comparisons,
    /// The package of the protocol, in a project of its own
    Crate,
    /// The manual's examples that write a trace. Install Java for this
    Writers,
    /// The size of a first visit
    Size,
    /// The short browser tests, on the release page, in three browsers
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
    pub const USUAL: [Self; 11] = [
        Self::Format,
        Self::Clippy,
        Self::Tidy,
        Self::Words,
        Self::Native,
        Self::Slow,
        Self::Schemas,
        Self::Programs,
        Self::Scripts,
        Self::Workflows,
        Self::Stories,
    ];

    const fn runs_tests(self) -> bool {
        !matches!(
            self,
            Self::Format | Self::Clippy | Self::Words | Self::Workflows | Self::Size | Self::Trunk
        )
    }

    /// Whether `--name` chooses among its tests.
    pub const fn takes_name(self) -> bool {
        matches!(
            self,
            Self::Native | Self::Slow | Self::Programs | Self::Stories | Self::EndToEnd | Self::Sites
        )
    }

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
    /// `None` if it has failed.
    verdict: Option<Verdict>,
    progress: Progress,
}

/// Runs the chosen parts, and prints one line for each.
pub fn test(options: &Tests) -> Outcome {
    if let Some(part) = options.this_process_runs {
        part_process::report(&check(part, options)?);
        return Ok(());
    }
    let parts = options.chosen_parts()?;
    setup::for_tests(&ForTests {
        browsers: parts.iter().flat_map(|&part| options.browsers(part)).collect(),
        script_checks: parts.contains(&Part::Scripts),
        workflow_checks: parts.contains(&Part::Workflows),
        languages: parts.contains(&Part::Programs) || parts.contains(&Part::Writers),
        bundlers: parts.contains(&Part::EndToEnd) || parts.contains(&Part::Sites),
        generators: parts.contains(&Part::Sites) && setup::generators::has_new_node(),
    })?;
    let results = parts.iter().map(|&part| run(part, options)).collect::<Outcome<Vec<_>>>()?;
    println!("{}", summary(&results));
    let outcome = outcome(&results);
    if let Some(soak) = options.soak()
        && results.iter().any(|result| result.verdict.is_none())
    {
        return outcome.map_err(|failure| failure.advice(soak.advice()));
    }
    outcome
}

fn run(part: Part, options: &Tests) -> Outcome<PartResult> {
    let mut line = Line::begin(part.name());
    let ended = part_process::run(part, options, &mut line)?;
    let mut result = PartResult { part, verdict: ended.verdict, progress: ended.progress };
    result.demand_a_test(options.name.as_deref());
    line.end(&result.text());
    for (name, seconds) in result.progress.slowest_tests() {
        eprintln!("{seconds:>16.1} s  {name}");
    }
    if result.verdict.is_none() {
        eprintln!("\n{}\n", ended.said.join("\n").trim());
    }
    Ok(result)
}

fn check(part: Part, options: &Tests) -> Outcome<Verdict> {
    if matches!(part, Part::Scripts | Part::Stories | Part::EndToEnd | Part::Sites) && !setup::has_npm() {
        return Ok(Verdict::Skipped("it needs Node.js and npm".into()));
    }
    if part == Part::Sites && !setup::generators::has_new_node() {
        return Ok(Verdict::Skipped("it needs Node.js 26 or later".into()));
    }
    match part {
        Part::Format => process::run(cargo().args(["fmt", "--all", "--check"]))?,
        Part::Clippy => native::clippy()?,
        Part::Tidy => native::tidy()?,
        Part::Words => words::test()?,
        Part::Native => native::tests(options)?,
        Part::Slow => native::slow_tests(options)?,
        Part::Schemas => native::schemas()?,
        Part::Programs => return programs::test(options),
        Part::Scripts => scripts::check()?,
        Part::Workflows => return workflows::check(),
        Part::Comparisons => native::comparisons()?,
        Part::Crate => native::protocol_crate()?,
        Part::Writers => return programs::writers(),
        Part::Size => size::size(false)?,
        Part::Stories | Part::EndToEnd | Part::Sites => return stories::run(part, options),
        Part::Etcd => return etcd::test(),
        Part::Trunk => return trunk::compare(),
    }
    Ok(Verdict::Passed)
}

impl PartResult {
    /// A test program succeeds if no test has the name that it should run.
    fn demand_a_test(&mut self, name: Option<&str>) {
        if !self.part.runs_tests() || !self.has_passed() || self.progress.tests > 0 {
            return;
        }
        let why = match name {
            Some(name) if self.part.takes_name() => format!("no test has “{name}” in its name"),
            _ => "none of its tests was found".to_owned(),
        };
        self.verdict = Some(Verdict::Skipped(why));
    }

    fn has_passed(&self) -> bool {
        self.verdict == Some(Verdict::Passed)
    }

    fn text(&self) -> String {
        let log = project::shown(&log_of(self.part));
        let mut text = match (&self.verdict, self.progress.tests) {
            (None, _) => return format!("FAILED: all output is in {log}"),
            (Some(Verdict::Skipped(why)), _) => return format!("SKIPPED: {why}"),
            (Some(Verdict::Passed), 0) => "passed".to_owned(),
            (Some(Verdict::Passed), 1) => "passed 1 test".to_owned(),
            (Some(Verdict::Passed), tests) => format!("passed {tests} tests"),
        };
        if self.progress.hints > 0 {
            text += &format!(", with hints in {log}");
        }
        text
    }
}

fn summary(results: &[PartResult]) -> String {
    let passed = results.iter().filter(|result| result.has_passed()).count();
    let failed = results.iter().filter(|result| result.verdict.is_none()).count();
    let skipped = results.len() - passed - failed;
    format!("parts: {passed} passed, {failed} failed, {skipped} skipped")
}

/// A script or a publication can depend on the exit code. So the command succeeds only if each part has run and passed.
fn outcome(results: &[PartResult]) -> Outcome {
    let open: Vec<&PartResult> = results.iter().filter(|result| !result.has_passed()).collect();
    let names = open.iter().map(|result| result.part.name()).collect::<Vec<_>>().join(", ");
    if open.iter().any(|result| result.verdict.is_none()) {
        return Err(Failure::new("some checks have not passed")
            .at(names)
            .advice("see above why; each part runs alone: `cargo xtask test PART`"));
    }
    if !open.is_empty() {
        return Err(Failure::new("nothing has failed, but some checks could not run")
            .at(names)
            .advice("see above what they need, or name only the other parts: `cargo xtask test PART`"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn result(part: Part, verdict: Option<Verdict>) -> PartResult {
        PartResult { part, verdict, progress: Progress::default() }
    }

    #[test]
    fn a_part_that_could_not_run_never_counts_as_passed() {
        let mut results = vec![result(Part::Format, Some(Verdict::Passed))];
        assert!(outcome(&results).is_ok());
        results.push(result(Part::Trunk, Some(Verdict::Skipped("Trunk is not installed".into()))));
        assert_eq!(results[1].text(), "SKIPPED: Trunk is not installed");
        assert_eq!(summary(&results), "parts: 1 passed, 0 failed, 1 skipped");
        let said = outcome(&results).unwrap_err().to_string();
        assert!(said.contains("could not run") && said.contains("trunk"), "{said}");
        results.push(result(Part::Native, None));
        let said = outcome(&results).unwrap_err().to_string();
        assert!(said.contains("have not passed") && said.contains("native"), "{said}");
    }

    #[test]
    fn a_name_that_no_test_has_is_no_pass() {
        let mut native = result(Part::Native, Some(Verdict::Passed));
        native.progress.tests = 2;
        native.demand_a_test(Some("vote"));
        assert_eq!(native.text(), "passed 2 tests");
        native.progress.tests = 0;
        native.demand_a_test(Some("veto"));
        assert_eq!(native.text(), "SKIPPED: no test has “veto” in its name");
        let mut tidy = result(Part::Tidy, Some(Verdict::Passed));
        tidy.demand_a_test(None);
        assert_eq!(tidy.text(), "SKIPPED: none of its tests was found");
    }
}
