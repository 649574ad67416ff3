//! What keeps the first `cargo xtask serve` short. It runs Cargo twice: for xtask, and for the page.

use std::collections::BTreeSet;

use xtask::process::{cargo, output};

/// The packages that Cargo compiles for this one, each with its version and its features.
fn compiled_for(package: &str, options: &[&str]) -> BTreeSet<String> {
    let mut tree = cargo();
    tree.args(["tree", "--edges", "normal,build", "--prefix", "none", "--format", "{p} {f}"]);
    let tree = output(tree.args(["--package", package]).args(options)).expect("cargo tree has failed");
    tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

#[test]
fn the_libraries_for_macros_are_compiled_once() {
    let for_xtask = compiled_for("xtask", &[]);
    let for_the_page = compiled_for("recraft-lab", &["--target", "wasm32-unknown-unknown"]);
    for library in ["proc-macro2 v", "quote v", "syn v2", "syn v3"] {
        let needed = for_the_page.iter().find(|package| package.starts_with(library)).expect(library);
        assert!(for_xtask.contains(needed), "ask for these features in crates/features: {needed}");
    }
}
