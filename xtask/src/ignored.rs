//! The tests that a plain `cargo test` ignores. The reason in a test's `#[ignore]` attribute decides when it runs.
//!
//! A test program can run all ignored tests, but cannot choose them by their reasons. So this reads the reasons from the sources.

use std::fs;
use std::path::Path;

use crate::failure::{Failure, OrFail, Outcome};
use crate::project;

/// Why a test is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// `"slow"`: it runs in CI, and in a soak run.
    Slow,
    /// `"soak"`: it runs only in a soak run.
    Soak,
    /// `"needs …"`: it runs only in the part that provides what it needs.
    Needs,
}

#[derive(Debug, PartialEq, Eq)]
pub struct IgnoredTest {
    /// The name of its function.
    pub name: String,
    pub reason: Reason,
}

/// The sources of the tests that need no browser, as patterns for git.
pub const NATIVE: &[&str] = &["src/*.rs", "crates/*.rs", "fuzz/*.rs", ":!crates/tools/e2e"];
/// The sources of the browser tests.
pub const IN_BROWSERS: &[&str] = &["crates/tools/e2e/*.rs"];

/// The ignored tests in these sources.
pub fn tests_in(sources: &[&str]) -> Outcome<Vec<IgnoredTest>> {
    let mut tests = Vec::new();
    for file in project::sources(sources)? {
        let text = fs::read_to_string(project::root().join(&file)).or_fail("a source cannot be read")?;
        tests.extend(read(&text, &file)?);
    }
    Ok(tests)
}

/// The arguments with which a test program leaves out the tests that are ignored for one of these reasons.
pub fn skipping(reasons: &[Reason], sources: &[&str]) -> Outcome<Vec<String>> {
    let mut arguments = Vec::new();
    for test in tests_in(sources)? {
        if reasons.contains(&test.reason) {
            arguments.extend(["--skip".to_owned(), test.name]);
        }
    }
    Ok(arguments)
}

fn read(text: &str, file: &Path) -> Outcome<Vec<IgnoredTest>> {
    let mut tests = Vec::new();
    let mut pending = None;
    for (index, line) in text.lines().map(str::trim).enumerate() {
        if line.starts_with("#[ignore") {
            let place = format!("{}:{}", project::shown(file), index + 1);
            pending = Some(reason(line).map_err(|failure| failure.at(place))?);
        } else if let Some(name) = function_name(line)
            && let Some(reason) = pending.take()
        {
            tests.push(IgnoredTest { name: name.to_owned(), reason });
        }
    }
    Ok(tests)
}

fn reason(attribute: &str) -> Outcome<Reason> {
    match attribute.split('"').nth(1) {
        Some("slow") => Ok(Reason::Slow),
        Some("soak") => Ok(Reason::Soak),
        Some(text) if text.starts_with("needs ") => Ok(Reason::Needs),
        _ => Err(Failure::new("a test is ignored without a known reason, so no command would run it")
            .advice("use the reason \"slow\", \"soak\" or \"needs …\" (see CONTRIBUTING.md)")),
    }
}

/// The name of the function that begins in this line.
pub(crate) fn function_name(line: &str) -> Option<&str> {
    line.trim().strip_prefix("fn ")?.split('(').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read_lines(lines: &[&str]) -> Outcome<Vec<IgnoredTest>> {
        read(&lines.join("\n"), Path::new("a.rs"))
    }

    #[test]
    fn each_reason_belongs_to_the_next_function() {
        let tests = read_lines(&[
            "#[ignore = \"slow\"]",
            "#[cfg(unix)]",
            "fn one() {}",
            "fn two() {}",
            "    #[ignore = \"needs Go\"]",
            "    fn three() {",
            "#[ignore = \"soak\"]",
            "fn four() {",
        ]);
        let found: Vec<_> = tests.unwrap().into_iter().map(|test| (test.name, test.reason)).collect();
        let expected = [("one", Reason::Slow), ("three", Reason::Needs), ("four", Reason::Soak)];
        assert_eq!(found, expected.map(|(name, reason)| (name.to_owned(), reason)));
    }

    #[test]
    fn an_unknown_reason_is_refused_with_its_line() {
        for attribute in ["#[ignore]", "#[ignore = \"Slow\"]"] {
            let said = read_lines(&["#[test]", attribute, "fn one() {}"]).unwrap_err().to_string();
            assert!(said.contains("a.rs:2") && said.contains("\"slow\""), "{said}");
        }
    }

    /// `--skip` leaves out every test whose name contains the text.
    #[test]
    fn skipping_a_test_skips_no_other_one() {
        for sources in [NATIVE, IN_BROWSERS] {
            let files = project::sources(sources).unwrap();
            let read = |file| fs::read_to_string(project::root().join(file)).unwrap();
            let text: String = files.iter().map(read).collect();
            let tests = text.split("#[test]").skip(1);
            let names: Vec<&str> = tests.filter_map(|test| test.lines().find_map(function_name)).collect();
            for test in tests_in(sources).unwrap().iter().filter(|test| test.reason != Reason::Slow) {
                let matching: Vec<_> = names.iter().filter(|name| name.contains(&test.name)).collect();
                assert_eq!(matching.len(), 1, "give {} a longer name: {matching:?}", test.name);
            }
        }
    }

    /// A browser test is short, or it belongs to the soak run. No part runs the slow ones in between.
    #[test]
    fn no_browser_test_is_ignored_as_slow() {
        let mut tests = tests_in(IN_BROWSERS).unwrap();
        tests.retain(|test| test.reason == Reason::Slow);
        assert_eq!(tests, [], "use the reason \"soak\"");
    }
}
