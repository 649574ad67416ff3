//! What a plain `cargo test` runs and compiles.

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use crate::page_sources::metadata;
use crate::process::{cargo, output};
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
fn cargo_test_leaves_out_only_the_browser_tests_the_comparisons_and_xtask() {
    let metadata = metadata().unwrap();
    let tested = metadata["workspace_default_members"].as_array().unwrap();
    let left_out = packages(&metadata, |package| !tested.contains(&package["id"]));
    assert_eq!(
        left_out,
        ["recraft-bench", "recraft-e2e", "xtask"],
        "add a new crate to default-members in Cargo.toml"
    );
}

/// Each library that the tests of these packages compile, with its features. Without packages, those of a plain `cargo test`.
fn libraries(selection: &[&str]) -> BTreeSet<String> {
    let mut tree = cargo();
    tree.args(["tree", "--edges", "normal,build,dev", "--prefix", "none", "--format", "{p} with [{f}]"]);
    let text = output(tree.args(selection)).expect("Cargo can list the dependencies");
    text.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn the_tests_of_one_package_compile_no_library_again() {
    let metadata = metadata().unwrap();
    let tested = metadata["workspace_default_members"].as_array().unwrap();
    let compiled = libraries(&[]);
    for package in packages(&metadata, |package| tested.contains(&package["id"])) {
        let needed = libraries(&["--package", package]);
        let again: Vec<_> = needed.difference(&compiled).collect();
        assert!(
            again.is_empty(),
            "`cargo test -p {package}` compiles {again:#?}. Add the features that `cargo test` uses, as \
             crates/tools/workspace-hack/Cargo.toml explains."
        );
    }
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
    assert!(script.lines().any(|line| line == "time cargo test"));
    let commands = script.lines().filter_map(|line| line.strip_prefix("cargo xtask test "));
    let parts: Vec<&str> = commands.flat_map(str::split_whitespace).collect();
    for part in Part::USUAL.into_iter().chain([Part::Size, Part::EndToEnd]) {
        let expected = if part == Part::Native { 0 } else { 1 };
        assert_eq!(parts.iter().filter(|name| **name == part.name()).count(), expected, "{part:?}");
    }
}
