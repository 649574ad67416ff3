//! `cargo xtask test trunk`: checks that Trunk and [`crate::assemble`] make the same page.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use lol_html::{RewriteStrSettings, comments, rewrite_str};

use crate::failure::{Failure, OrFail, Outcome};
use crate::page::Form;
use crate::process::{command, run_aside};
use crate::test::Verdict;
use crate::{offline, page, project, setup};

/// Builds the page that is published in both ways, and compares what a visitor gets.
pub fn compare() -> Outcome<Verdict> {
    if project::find_program("trunk").is_none() {
        return Ok(Verdict::Skipped("Trunk is not installed".into()));
    }
    setup::for_page(Form::Release)?;
    page::build(Form::Release)?;
    let folder = project::root().join("target/trunk-page");
    let mut trunk = command("trunk");
    trunk.args(["build", "--release", "--dist"]).arg(&folder);
    // Trunk refuses the value 1, which many programs set.
    run_aside(trunk.env_remove("NO_COLOR"))?;
    let differences = differences(&read(&Form::Release.folder())?, &read(&folder)?);
    if differences.is_empty() {
        return Ok(Verdict::Passed);
    }
    Err(Failure::new("Trunk builds another page than `cargo xtask build`")
        .at(differences.join(", "))
        .advice("compare these files in target/trunk-page and dist, and correct xtask/src/assemble.rs"))
}

/// The files of a page by their names, without the differences that no visitor notices.
type Files = BTreeMap<String, Vec<u8>>;

fn read(folder: &Path) -> Outcome<Files> {
    let files = project::files(folder)?;
    // The hashes in these names are made in different ways.
    let program = program_names(&files);
    let general = |text: &str| {
        program.iter().fold(text.to_owned(), |text, (name, general)| text.replace(name.as_str(), general))
    };
    let mut found = Files::new();
    for file in &files {
        let name = file.strip_prefix(folder).unwrap_or(file).to_string_lossy().replace('\\', "/");
        // Trunk keeps this file for itself, and no visitor loads it.
        if name == ".trunk-lock" {
            continue;
        }
        // It is made of the hashes of the other files, which differ in names and spaces.
        if name == offline::FILE {
            found.insert(name, Vec::new());
            continue;
        }
        let mut bytes = fs::read(file).or_fail("a file of the page cannot be read")?;
        if name.ends_with(".html") {
            bytes = normal(&general(&String::from_utf8_lossy(&bytes)))?.into_bytes();
        }
        found.insert(general(&name), bytes);
    }
    Ok(found)
}

/// The names of the program's files, and a name without a hash for each.
fn program_names(files: &[PathBuf]) -> Vec<(String, &'static str)> {
    let names = files.iter().filter_map(|file| Some(file.file_name()?.to_str()?.to_owned()));
    names
        .filter(|name| name.starts_with("recraft-lab-"))
        .map(|name| {
            let general = if name.ends_with(".wasm") { "program.wasm" } else { "program.js" };
            (name, general)
        })
        .collect()
}

/// A page without comments, and with one element or text in each line.
fn normal(page: &str) -> Outcome<String> {
    let settings = RewriteStrSettings::new().append_element_content_handler(comments!("*", |comment| {
        comment.remove();
        Ok(())
    }));
    let page = rewrite_str(page, settings).or_fail("the page cannot be read")?;
    let page = page.replace(" />", ">").replace("</style>", "\n</style>").replace('>', ">\n");
    let lines = page.split('\n').map(str::trim).filter(|line| !line.is_empty());
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

/// The names of all files that are different or missing in one of the pages.
fn differences(one: &Files, other: &Files) -> Vec<String> {
    let names: BTreeSet<&String> = one.keys().chain(other.keys()).collect();
    names.into_iter().filter(|name| one.get(*name) != other.get(*name)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::{Files, differences, normal};

    #[test]
    fn only_what_a_visitor_gets_counts() {
        let ours = normal("<head><!-- a -->\n  <meta charset=\"utf-8\" /><title>Lab</title>").unwrap();
        assert_eq!(ours, normal("<head><meta charset=\"utf-8\"><title>Lab</title>").unwrap());
        assert_ne!(ours, normal("<head><meta charset=\"utf-8\"><title>Other</title>").unwrap());
    }

    #[test]
    fn changed_and_missing_files_are_named() {
        let files = |pairs: &[(&str, &str)]| -> Files {
            pairs.iter().map(|(name, text)| ((*name).to_owned(), text.as_bytes().to_vec())).collect()
        };
        let one = files(&[("a.js", "1"), ("b.js", "1"), ("c.js", "1")]);
        let other = files(&[("a.js", "1"), ("b.js", "2"), ("d.js", "1")]);
        assert_eq!(differences(&one, &other), ["b.js", "c.js", "d.js"]);
    }
}
