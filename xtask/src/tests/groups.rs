//! The groups of crates, and the direction in which they use each other. ARCHITECTURE.md opens with their diagram.

use std::fs;
use std::path::Path;

use serde_json::Value;

use super::tidy::expect_none;
use crate::page_sources::{items, metadata};
use crate::project;

/// Each group of the product, and the groups to which its arrows point.
const ARROWS: [(&str, &[&str]); 7] = [
    ("protocol", &[]),
    ("engine", &["protocol"]),
    ("lab", &["engine"]),
    ("analysis", &["lab"]),
    ("classroom", &["lab"]),
    ("embed", &["analysis"]),
    ("apps", &["classroom", "embed"]),
];

/// The group that may use all others.
const TOOLS: &str = "tools";

/// The folder of a package from the root, with slashes on every system.
fn from_root(folder: &Path) -> String {
    folder.strip_prefix(project::root()).unwrap().to_string_lossy().replace('\\', "/")
}

fn folder_of(package: &Value) -> String {
    from_root(Path::new(package["manifest_path"].as_str().unwrap()).parent().unwrap())
}

fn group_of(folder: &str) -> &str {
    match folder {
        // The page.
        "" => "apps",
        "fuzz" | "xtask" => TOOLS,
        _ => folder.split('/').nth(1).unwrap_or(folder),
    }
}

fn reaches(group: &str, other: &str) -> bool {
    let Some((_, next)) = ARROWS.iter().find(|(name, _)| *name == group) else {
        panic!("{group} is not a group of crates: see ARCHITECTURE.md");
    };
    group == other || next.iter().any(|next| reaches(next, other))
}

#[test]
fn a_crate_uses_only_its_own_group_and_the_groups_that_its_arrows_reach() {
    let metadata = metadata().unwrap();
    let mut checked = 0;
    let mut wrong = Vec::new();
    for package in items(&metadata["packages"]) {
        let folder = folder_of(package);
        if group_of(&folder) == TOOLS {
            continue;
        }
        for used in items(&package["dependencies"]) {
            let Some(path) = used["path"].as_str() else { continue };
            // It has no code, and only chooses the features of libraries.
            if used["kind"] == "dev" || used["name"] == "workspace-hack" {
                continue;
            }
            let used_folder = from_root(Path::new(path));
            checked += 1;
            if !reaches(group_of(&folder), group_of(&used_folder)) {
                wrong.push(format!("{} uses {used_folder}", package["name"]));
            }
        }
    }
    assert!(checked > 100, "only {checked} dependencies were found");
    expect_none("Move the shared part into a group that both crates may use: see ARCHITECTURE.md.", &wrong);
}

#[test]
fn the_architecture_describes_each_crate() {
    let text = fs::read_to_string(project::root().join("ARCHITECTURE.md")).unwrap();
    let metadata = metadata().unwrap();
    let mut missing: Vec<String> = items(&metadata["packages"]).map(folder_of).collect();
    missing.retain(|folder| !folder.is_empty() && !text.contains(&format!("`{folder}`")));
    expect_none("Add these crates to the tables in ARCHITECTURE.md.", &missing);
}
