//! Checks the links in the built book.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Component, Path, PathBuf};

use crate::failure::{OrFail, Outcome};
use crate::project;

/// The links between the pages of a folder whose target does not exist. Links to other sites are not checked.
pub fn broken_links(folder: &Path) -> Outcome<Vec<String>> {
    let files: BTreeSet<PathBuf> = project::files(folder)?.into_iter().collect();
    let is_page = |file: &&PathBuf| {
        file.extension().is_some_and(|extension| extension == "html") && !file.starts_with(folder.join("lab"))
    };
    let mut broken = Vec::new();
    for file in files.iter().filter(is_page) {
        let text = read(file)?;
        for link in links(&text) {
            if let Some(why) = broken_link(file, &text, link, &files)? {
                let page = file.strip_prefix(folder).unwrap_or(file);
                broken.push(format!("{}: {link}: {why}", page.display()));
            }
        }
    }
    Ok(broken)
}

fn broken_link(
    page: &Path,
    text: &str,
    link: &str,
    files: &BTreeSet<PathBuf>,
) -> Outcome<Option<&'static str>> {
    if is_external(link) {
        return Ok(None);
    }
    let (path, place) = link.split_once('#').unwrap_or((link, ""));
    let path = path.split('?').next().unwrap_or_default();
    let mut target =
        if path.is_empty() { page.to_owned() } else { resolved(page.parent().unwrap_or(page), path) };
    if !files.contains(&target) {
        target = target.join("index.html");
    }
    if !files.contains(&target) {
        return Ok(Some("there is no such file"));
    }
    let other = if target == page {
        text.to_owned()
    } else if place.is_empty() {
        return Ok(None);
    } else {
        read(&target)?
    };
    let there = place.is_empty() || other.contains(&format!("id=\"{place}\""));
    Ok((!there).then_some("there is no such place in it"))
}

/// Whether a link leads to something other than a file of the project.
pub fn is_external(link: &str) -> bool {
    ["http:", "https:", "mailto:", "data:", "javascript:"].iter().any(|scheme| link.starts_with(scheme))
}

/// The path that a relative link in this folder leads to.
pub fn resolved(folder: &Path, path: &str) -> PathBuf {
    let mut place = folder.to_owned();
    for part in Path::new(path).components() {
        match part {
            Component::ParentDir => _ = place.pop(),
            Component::Normal(name) => place.push(name),
            _ => {}
        }
    }
    place
}

/// The addresses in the attributes of a page. Addresses in the text of scenarios and scripts are ignored.
fn links(page: &str) -> impl Iterator<Item = &str> {
    let tags = page.split('<').filter(|tag| tag.starts_with(|letter: char| letter.is_ascii_alphabetic()));
    tags.filter_map(|tag| {
        let tag = tag.split('>').next()?;
        let after = [" href=\"", " src=\""].into_iter().find_map(|name| tag.split_once(name))?.1;
        after.split('"').next()
    })
}

/// Reads a page, and names it in any failure.
pub fn read(file: &Path) -> Outcome<String> {
    fs::read_to_string(file)
        .or_fail("a page of the book cannot be read")
        .map_err(|failure| failure.at(file.display()))
}

#[cfg(test)]
mod tests {
    use super::{broken_links, links};
    use std::{env, fs};

    #[test]
    fn links_are_found_in_elements_only() {
        let page = "<p>href=\"no\" <a class=\"x\" href=\"a.html#b\">a</a><script src=\"c.js\"></script><img src=\"d.svg\">";
        assert_eq!(links(page).collect::<Vec<_>>(), ["a.html#b", "c.js", "d.svg"]);
    }

    #[test]
    fn broken_links_are_reported() {
        let folder = env::temp_dir().join(format!("recraft-book-{}", std::process::id()));
        fs::create_dir_all(folder.join("sub")).unwrap();
        fs::write(
            folder.join("a.html"),
            "<a href=\"sub/b.html#there\"><a href=\"#self\" id=\"self\"><a href=\"https://x.example\">",
        )
        .unwrap();
        fs::write(
            folder.join("sub/b.html"),
            "<h1 id=\"there\"><a href=\"../a.html\"><a href=\"../gone.html\"><a href=\"../a.html#gone\">",
        )
        .unwrap();
        let broken = broken_links(&folder).unwrap();
        fs::remove_dir_all(&folder).unwrap();
        assert_eq!(broken.len(), 2, "{broken:?}");
        assert!(
            broken[0].starts_with("sub/b.html: ../gone.html: ") && broken[1].contains("no such place"),
            "{broken:?}"
        );
    }
}
