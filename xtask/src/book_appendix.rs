//! Publishes the files outside `docs/` that the manual links to, as a second book inside the first.
//!
//! Details such as formats and limits are documented beside the code. On GitHub, the manual's links reach them
//! directly. A hosted book has no repository around it, so it brings these files along. They stay out of the manual's
//! table of contents and search.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::book_links::{is_external, read, resolved};
use crate::failure::{Failure, OrFail, Outcome};
use crate::project;

/// The folder of the appendix inside the built book.
pub const FOLDER: &str = "repository";

const FIRST_PAGE: &str = "# In the repository

These pages are kept beside the code. They have the details that the manual leaves out.

[Back to the manual](docs/guide.md)
";

/// The default preprocessors would rename each `README.md`, and break the links to it.
const SETTINGS: &str = r#"[book]
title = "ReCraft Lab: in the repository"
language = "en"
src = "."

[build]
use-default-preprocessors = false

[output.html]
additional-css = ["book.css"]
additional-js = ["contents.js"]
no-section-label = true
print.enable = false
search.enable = false
"#;

/// Writes the sources of the appendix into `folder`, replacing what is there.
pub fn write_sources(folder: &Path) -> Outcome {
    if folder.exists() {
        fs::remove_dir_all(folder).or_fail("the old sources of the appendix cannot be deleted")?;
    }
    let root = project::root();
    project::copy(&root.join("docs/theme"), &folder.join("theme"))?;
    for name in ["book.css", "contents.js"] {
        copy(&root.join("docs").join(name), &folder.join(name))?;
    }
    let mut summary = "[About these pages](index.md)\n\n".to_owned();
    for file in linked_files(root)? {
        copy(&root.join(&file), &folder.join(&file))?;
        if is_markdown(&file) {
            let name = file.to_string_lossy().replace('\\', "/");
            summary += &format!("- [{}]({name})\n", title(&root.join(&file))?);
        }
    }
    for (name, text) in [("SUMMARY.md", summary.as_str()), ("index.md", FIRST_PAGE), ("book.toml", SETTINGS)]
    {
        fs::write(folder.join(name), text).or_fail("the sources of the appendix cannot be written")?;
    }
    Ok(())
}

/// Adapts a link of the manual to the built book, where the repository is in [`FOLDER`].
pub fn link_from_manual(link: &str) -> String {
    match link.strip_prefix("../") {
        Some(path) => format!("{FOLDER}/{path}"),
        None => link.to_owned(),
    }
}

/// Adapts a link of the appendix to the built book, where the manual is one folder above the repository.
pub fn link_from_appendix(link: &str) -> String {
    let path = link.trim_start_matches("../");
    let to_root = &link[..link.len() - path.len()];
    if let Some(page) = path.strip_prefix("docs/") { format!("{to_root}../{page}") } else { link.to_owned() }
}

/// The files outside `docs/` that links reach from the manual, directly or through other such files. The paths are
/// relative to `root`.
fn linked_files(root: &Path) -> Outcome<BTreeSet<PathBuf>> {
    let docs = root.join("docs");
    let mut unread: Vec<PathBuf> =
        project::files(&docs)?.into_iter().filter(|file| is_markdown(file)).collect();
    let mut linked = BTreeSet::new();
    while let Some(page) = unread.pop() {
        for link in local_links(&read(&page)?) {
            let target = resolved(page.parent().unwrap_or(root), &link);
            if target.starts_with(&docs) {
                continue;
            }
            if !target.starts_with(root) || !target.is_file() {
                let why = format!("the link to {link} does not lead to a file of the project");
                return Err(Failure::new(why).at(project::shown(&page)));
            }
            let file = target.strip_prefix(root).or_fail("a file is outside the project")?;
            let is_new = linked.insert(file.to_owned());
            if is_new && is_markdown(file) {
                unread.push(target);
            }
        }
    }
    Ok(linked)
}

/// The paths of the files that a Markdown text links to or shows.
fn local_links(text: &str) -> Vec<String> {
    let mut links = Vec::new();
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event {
            let path = dest_url.split('#').next().unwrap_or_default();
            if !path.is_empty() && !is_external(path) {
                links.push(path.to_owned());
            }
        }
    }
    links
}

/// The heading with which a page begins.
fn title(page: &Path) -> Outcome<String> {
    let text = read(page)?;
    let heading = text.lines().find_map(|line| line.strip_prefix("# "));
    heading.map(str::to_owned).ok_or_else(|| Failure::new("the page has no title").at(project::shown(page)))
}

fn is_markdown(file: &Path) -> bool {
    file.extension().is_some_and(|extension| extension == "md")
}

fn copy(from: &Path, to: &Path) -> Outcome {
    fs::create_dir_all(to.parent().unwrap_or(to)).or_fail("a folder of the appendix cannot be made")?;
    fs::copy(from, to)
        .or_fail("a file cannot be copied")
        .map_err(|failure| failure.at(project::shown(from)))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_appendix_has_what_the_manual_reaches_through_other_pages() {
        let files = linked_files(project::root()).unwrap();
        for name in ["CONTRIBUTING.md", "crates/lab/share/FORMAT.md", "crates/analysis/trace/README.md"] {
            assert!(files.contains(Path::new(name)), "{name} is not in {files:#?}");
        }
        assert!(!files.iter().any(|file| file.starts_with("docs")), "{files:#?}");
    }

    #[test]
    fn code_and_other_sites_are_not_local_links() {
        let text = "[a](a.md#x) [b](#y) [c](https://c.example/c.md) ![d](../d.png) `[e](e.md)`";
        assert_eq!(local_links(text), ["a.md", "../d.png"]);
    }

    #[test]
    fn links_lead_from_each_book_to_the_other() {
        assert_eq!(link_from_manual("../crates/a/README.html#b"), "repository/crates/a/README.html#b");
        assert_eq!(link_from_manual("guide.html"), "guide.html");
        assert_eq!(link_from_appendix("docs/guide.html"), "../guide.html");
        assert_eq!(link_from_appendix("../../docs/guide.html#terms"), "../../../guide.html#terms");
        assert_eq!(link_from_appendix("../b/README.html"), "../b/README.html");
    }
}
