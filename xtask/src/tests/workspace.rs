//! What a plain `cargo test` runs and compiles.

use std::fs;

use serde_json::Value;

use crate::page_sources::metadata;
use crate::project;
use crate::test::Part;

/// The sorted names of the packages that meet a condition.
fn packages(metadata: &Value, condition: impl Fn(&Value) -> bool) -> Vec<&str> {
    let packages = metadata["packages"].as_array().unwrap().iter().filter(|package| condition(package));
    let mut names: Vec<&str> = packages.map(|package| package["name"].as_str().unwrap()).collect();
    names.sort_unstable();
    names
}

#[test]
fn cargo_test_leaves_out_only_the_browser_tests_and_the_comparisons() {
    let metadata = metadata().unwrap();
    let tested = metadata["workspace_default_members"].as_array().unwrap();
    let left_out = packages(&metadata, |package| !tested.contains(&package["id"]));
    assert_eq!(
        left_out,
        ["recraft-bench", "recraft-e2e"],
        "add a new crate to default-members in Cargo.toml"
    );
}

#[test]
fn only_the_browser_tests_depend_on_xtask() {
    let uses_xtask = |package: &Value| {
        package["dependencies"].as_array().unwrap().iter().any(|used| used["name"] == "xtask")
    };
    assert_eq!(packages(&metadata().unwrap(), uses_xtask), ["recraft-e2e"]);
}

#[test]
fn the_ci_script_runs_cargo_test_and_each_other_usual_part_once() {
    let script = fs::read_to_string(project::root().join(".ci/run")).unwrap();
    assert!(script.lines().any(|line| line == "cargo test"));
    let commands = script.lines().filter_map(|line| line.strip_prefix("cargo xtask test "));
    let parts: Vec<&str> = commands.flat_map(str::split_whitespace).collect();
    for part in Part::USUAL {
        let expected = if matches!(part, Part::Native | Part::Tidy) { 0 } else { 1 };
        assert_eq!(parts.iter().filter(|name| **name == part.name()).count(), expected, "{part:?}");
    }
}
