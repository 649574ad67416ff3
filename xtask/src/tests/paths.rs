//! Comments and the pages beside the code name other files. These must exist, also after a file has moved.

use std::fs;
use std::path::{Path, PathBuf};

use super::tidy::expect_none;
use crate::project;

/// A word that begins like this is a path in the project. So is the name of a Rust file.
const BEGINNINGS: [&str; 11] = [
    "crates/", "content/", "locales/", "xtask/", "src/", "tests/", "assets/", "styles/", "npm/", "docs/",
    ".github/",
];

/// The files that are read. The manual, the README for npm and the sites of the browser tests name the files of users.
const SOURCES: [&str; 9] = [
    "*.rs",
    "*.md",
    "*.js",
    "*.css",
    "*.toml",
    "*.yml",
    ":!docs",
    ":!npm/README.md",
    ":!crates/tools/e2e/sites",
];

/// All of a page, and the comments of any other file.
fn prose<'a>(file: &Path, text: &'a str) -> Vec<&'a str> {
    let is_page = file.extension().is_some_and(|extension| extension == "md");
    let is_comment = |line: &str| ["//", "/*", "* ", "# "].iter().any(|sign| line.trim().starts_with(sign));
    text.lines().filter(|line| is_page || is_comment(line)).collect()
}

fn paths_in(line: &str) -> impl Iterator<Item = &str> {
    let words = line.split(|sign: char| !sign.is_alphanumeric() && !"/._-*".contains(sign));
    let is_path = |word: &&str| {
        let is_url = word.starts_with("//");
        BEGINNINGS.iter().any(|beginning| word.starts_with(beginning)) || (word.ends_with(".rs") && !is_url)
    };
    words.map(|word| word.trim_end_matches('.')).filter(is_path)
}

/// Whether a path exists from the root, or from a folder that contains the file that names it. The name of a Rust file can
/// also leave out its first folders.
fn exists(path: &str, file: &Path, sources: &[PathBuf]) -> bool {
    let is_placeholder = |part: &str| part.contains('*') || part.contains("NAME") || part.starts_with("xx");
    let known: PathBuf = path.split('/').take_while(|part| !is_placeholder(part)).collect();
    if file.ancestors().any(|folder| project::root().join(folder).join(&known).exists()) {
        return true;
    }
    path.ends_with(".rs") && sources.iter().any(|source| source.ends_with(path))
}

#[test]
fn each_path_in_a_comment_or_a_page_beside_the_code_exists() {
    let mut checked = 0;
    let mut missing = Vec::new();
    let sources = project::sources(&SOURCES).unwrap();
    for file in &sources {
        let text = fs::read_to_string(project::root().join(file)).unwrap();
        for path in prose(file, &text).into_iter().flat_map(paths_in) {
            checked += 1;
            if !exists(path, file, &sources) {
                missing.push(format!("{}: {path}", file.display()));
            }
        }
    }
    assert!(checked > 300, "only {checked} paths were found");
    expect_none("Correct these paths.", &missing);
}
