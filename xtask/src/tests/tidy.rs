//! Checks the rules for sources: the layers, and where certain names may be used.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The crates that access the browser. Only the folder [`BROWSER_FOLDER`] may use them.
const BROWSER_CRATES: [&str; 5] = ["web_sys", "js_sys", "wasm_bindgen", "wasm_bindgen_futures", "gloo"];

const BROWSER_FOLDER: &str = "src/browser/";

/// The folders of the page, from the lowest to the highest. A folder uses only itself and those before it.
const PAGE_LAYERS: [&str; 10] =
    ["browser", "keep", "work", "log_session", "activity", "msg", "ui", "page", "features", "app"];

/// The folders that must not use Yew.
const WITHOUT_YEW: [&str; 3] = ["src/log_session/", "src/activity/", "crates/"];

/// Marks of unfinished work. They are split here, so that this file does not contain them.
const UNFINISHED: [&str; 3] = [concat!("to", "do!("), concat!("unimple", "mented!("), concat!("FIX", "ME")];

fn root() -> &'static Path {
    crate::project::root()
}

/// A Rust file with its path from the root.
pub(super) struct Source {
    pub(super) path: String,
    text: String,
}

pub(super) fn sources() -> Vec<Source> {
    let mut files = Vec::new();
    for folder in ["src", "crates", "xtask"] {
        collect(&root().join(folder), &mut files);
    }
    assert!(files.len() > 20, "only {} Rust files were found: is this the right folder?", files.len());
    files
}

fn collect(folder: &Path, files: &mut Vec<Source>) {
    let mut entries: Vec<PathBuf> =
        fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    entries.sort();
    for path in entries {
        if path.is_dir() && !path.ends_with("target") {
            collect(&path, files);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path).unwrap();
            let path = path.strip_prefix(root()).unwrap().to_string_lossy().replace('\\', "/");
            files.push(Source { path, text });
        }
    }
}

impl Source {
    /// The lines of code with their numbers, without comments.
    pub(super) fn code(&self) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.text.lines().enumerate().map(|(index, line)| (index + 1, line));
        lines.filter(|(_, line)| !line.trim_start().starts_with("//"))
    }

    pub(super) fn is_in(&self, folders: &[&str]) -> bool {
        folders.iter().any(|folder| self.path.starts_with(folder))
    }
}

/// Whether a line contains this name, or a longer one that continues with an underscore (`gloo_timers`).
fn contains_name(line: &str, word: &str) -> bool {
    line.match_indices(word).any(|(at, _)| {
        let is_part = |letter: char| letter.is_alphanumeric() || letter == '_';
        let begins = !line[..at].ends_with(is_part);
        let ends = !line[at + word.len()..].starts_with(char::is_alphanumeric);
        begins && ends
    })
}

/// Fails with a list of all places that break a rule.
pub(super) fn expect_none(rule: &str, places: &[String]) {
    assert!(places.is_empty(), "{rule}\n  {}", places.join("\n  "));
}

#[test]
fn only_the_browser_folder_uses_browser_crates() {
    let mut places = Vec::new();
    for source in
        sources().iter().filter(|source| !source.is_in(&[BROWSER_FOLDER, "xtask/src/tests/tidy.rs"]))
    {
        for (number, line) in source.code() {
            // This one prepares the program for the browser, and runs on the developer's machine.
            let line = &line.replace("wasm_bindgen_cli_support", "");
            for word in BROWSER_CRATES.iter().filter(|word| contains_name(line, word)) {
                places.push(format!("{}:{number} names {word}", source.path));
            }
        }
    }
    expect_none(
        "Only src/browser may reach the browser: give it a small adapter there, and use that.",
        &places,
    );
}

#[test]
fn the_session_and_the_crates_do_not_use_yew() {
    let mut places = Vec::new();
    for source in sources().iter().filter(|source| source.is_in(&WITHOUT_YEW)) {
        for (number, line) in source.code().filter(|(_, line)| contains_name(line, "yew")) {
            places.push(format!("{}:{number}: {}", source.path, line.trim()));
        }
    }
    expect_none(
        "Sessions, scenes and the simulator are tested without a browser: keep yew in the views and the application.",
        &places,
    );
}

/// The names after `prefix` in a line: `msg` in `use crate::msg::Msg;` after `crate::`.
fn names_after<'a>(line: &'a str, prefix: &str) -> impl Iterator<Item = &'a str> {
    let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
    line.match_indices(prefix).map(move |(at, found)| {
        let rest = &line[at + found.len()..];
        &rest[..rest.find(is_end).unwrap_or(rest.len())]
    })
}

#[test]
fn only_keep_uses_the_storage_of_the_browser() {
    let mut places = Vec::new();
    for source in sources().iter().filter(|source| source.is_in(&["src/"])) {
        if source.is_in(&["src/keep/", "src/browser/storage.rs"]) {
            continue;
        }
        for (number, line) in source.code() {
            if line.contains("storage::") || line.contains("_storage()") {
                places.push(format!("{}:{number}", source.path));
            }
        }
    }
    expect_none("Add the thing to src/keep/things.rs. Its kind says what two tabs do with it.", &places);
}

#[test]
fn lower_folders_of_the_page_do_not_use_higher_folders() {
    let layer = |name: &str| PAGE_LAYERS.iter().position(|layer| *layer == name);
    let mut places = Vec::new();
    for source in sources() {
        if !source.is_in(&["src/"]) {
            continue;
        }
        let Some(own) = names_after(&source.path, "src/").next().and_then(layer) else { continue };
        for (number, line) in source.code() {
            for name in names_after(line, "crate::").filter(|name| layer(name).is_some_and(|it| it > own)) {
                places.push(format!("{}:{number} uses {name}", source.path));
            }
        }
    }
    expect_none("Send a message instead, or move the shared part down.", &places);
}

#[test]
fn features_do_not_use_each_other_in_a_circle() {
    let mut uses: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for source in sources() {
        let Some(feature) = names_after(&source.path, "src/features/").next().map(str::to_owned) else {
            continue;
        };
        for (_, line) in source.code() {
            let others = names_after(line, "crate::features::").filter(|other| *other != feature);
            uses.entry(feature.clone()).or_default().extend(others.map(str::to_owned));
        }
    }
    // Without circles, there is always a feature that uses none of the others that are left.
    while let Some(free) =
        uses.iter().find(|(_, others)| others.iter().all(|other| !uses.contains_key(other)))
    {
        let free = free.0.clone();
        uses.remove(&free);
    }
    let circle: Vec<String> =
        uses.iter().map(|(feature, others)| format!("{feature} uses {others:?}")).collect();
    expect_none("Each of these features needs another one of them. Move the shared part down.", &circle);
}

#[test]
fn no_source_contains_marks_of_unfinished_work() {
    let mut places = Vec::new();
    for source in sources() {
        for (number, line) in source.text.lines().enumerate() {
            for mark in UNFINISHED.iter().filter(|mark| line.contains(**mark)) {
                places.push(format!("{}:{}: {mark}", source.path, number + 1));
            }
        }
    }
    expect_none("Finish it, or file it where the project keeps its plans.", &places);
}

/// The crates from which a package is built. Crates for its tests and macros are left out.
fn dependencies_of(package: &str) -> BTreeSet<String> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let output = Command::new(cargo)
        .current_dir(root())
        .args(["tree", "--package", package, "--edges", "normal,no-proc-macro", "--prefix", "none"])
        .args(["--format", "{p}", "--target", "wasm32-unknown-unknown"])
        .output()
        .unwrap();
    assert!(output.status.success(), "cargo tree failed: {}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8(output.stdout).unwrap();
    let crates = text.lines().filter_map(|line| line.split_whitespace().next()).map(str::to_owned);
    crates.filter(|name| name != package).collect()
}

#[test]
fn the_protocol_core_depends_only_on_serde() {
    let allowed = BTreeSet::from(["serde".to_owned(), "serde_core".to_owned()]);
    let found = dependencies_of("recraft-protocol");
    let more: Vec<_> = found.difference(&allowed).cloned().collect();
    expect_none("The core sees inputs and gives outputs: it depends on serde and nothing else.", &more);
}

#[test]
fn the_core_does_not_use_the_standard_library() {
    let text = fs::read_to_string(root().join("crates/protocol/src/lib.rs")).unwrap();
    let is_declared = text
        .lines()
        .any(|line| line.starts_with("#![no_std]") || line.starts_with("#![cfg_attr(not(test), no_std)]"));
    assert!(
        is_declared,
        "crates/protocol/src/lib.rs must say #![no_std]: it keeps clocks, hash maps and I/O out of the core"
    );
}

#[test]
fn texts_that_cannot_be_marked_stay_unmarked_in_safari() {
    for entry in fs::read_dir(root().join("styles")).unwrap() {
        let (file, text) =
            entry.map(|entry| (entry.path(), fs::read_to_string(entry.path()).unwrap())).unwrap();
        for rule in text.split('}') {
            let count = |property: &str| rule.matches(property).count();
            let (all, prefixed) = (count("user-select:"), count("-webkit-user-select:"));
            assert_eq!(all, 2 * prefixed, "{}: add -webkit-user-select to {rule}", file.display());
        }
    }
}
