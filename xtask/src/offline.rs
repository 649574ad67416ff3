//! Creates the service worker, which stores the page for use without a network. It consists of a list of
//! files and `assets/offline.js`.

use std::fs;
use std::path::Path;

use serde_json::json;

use crate::digest;
use crate::failure::{OrFail, Outcome};
use crate::package::LICENCES;
use crate::{element, essay, preview, project};

const SCRIPT: &str = include_str!("../../assets/offline.js");
const REMOVAL: &str = include_str!("../../npm/offline-removal.js");
/// The name of the service worker.
pub const FILE: &str = "offline.js";

/// Adds the service worker to the page in this folder. Call it after all other files are there.
pub fn add(folder: &Path) -> Outcome {
    write(folder, &script(&kept(folder)?))
}

/// Adds a service worker that stores no files. It removes the service worker that an earlier page at the
/// same URL has left in the browser.
pub fn add_nothing(folder: &Path) -> Outcome {
    write(folder, REMOVAL)
}

fn write(folder: &Path, script: &str) -> Outcome {
    fs::write(folder.join(FILE), script).or_fail("the service worker cannot be written")
}

/// Whether a file is needed offline. The service worker itself, the licences and files for other pages are not.
pub(crate) fn is_kept(path: &str) -> bool {
    let for_others = ["posters/", "films/", element::PLAYER, "recraft-lab.", essay::NAME, preview::PICTURE];
    let is_for_others = for_others.iter().any(|begin| path.starts_with(begin));
    path != FILE && !LICENCES.contains(&path) && !is_for_others && !path.starts_with('.')
}

/// The files to store, with their hashes.
pub(crate) fn kept(folder: &Path) -> Outcome<Vec<(String, String)>> {
    let mut kept = Vec::new();
    for file in project::files(folder)? {
        let path = file.strip_prefix(folder).unwrap_or(&file).to_string_lossy().replace('\\', "/");
        if is_kept(&path) {
            let bytes = fs::read(&file).or_fail("a file of the page cannot be read")?;
            kept.push((path, digest::sha256(&bytes)));
        }
    }
    kept.sort();
    Ok(kept)
}

/// The script, after the list of files and a version. The version is a hash of all names and hashes.
fn script(files: &[(String, String)]) -> String {
    let version = digest::short(json!(files).to_string());
    let list = json!(files);
    format!("const FILES = {list};\nconst VERSION = \"{version}\";\n{SCRIPT}")
}

#[cfg(test)]
mod tests {
    use super::script;

    #[test]
    fn a_changed_file_changes_the_version() {
        let version = |hash: &str| {
            let files = [("a.js".to_owned(), hash.to_owned()), ("b.css".to_owned(), "sha256-b".to_owned())];
            script(&files).lines().nth(1).unwrap().to_owned()
        };
        assert_eq!(version("sha256-a"), version("sha256-a"));
        assert_ne!(version("sha256-a"), version("sha256-c"));
    }
}
