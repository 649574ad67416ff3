//! The files from which the page is built. Tests, most tools and most documents do not belong to it.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use serde_json::Value;

use crate::compile::PACKAGE;
use crate::failure::{Failure, OrFail, Outcome};
use crate::process::{cargo, output};
use crate::{project, sample_log};

/// The sources that Cargo does not name as crates.
const OTHERS: [&str; 18] = [
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "LICENSE-WHATWG",
    "Trunk.toml",
    "assets",
    "content",
    "crates/embed/figure",
    "crates/tools/translations",
    "docs/how-a-cluster-splits",
    "docs/how-a-cluster-splits.md",
    "index.html",
    "locales",
    "src",
    "styles",
    "xtask/src",
    sample_log::SOURCE,
];

pub struct Sources(Vec<PathBuf>);

impl Sources {
    pub fn find() -> Outcome<Self> {
        let others = OTHERS.iter().map(|source| project::root().join(source));
        Ok(Self(others.chain(crates()?).collect()))
    }

    /// When one of them was last changed.
    pub fn last_change(&self) -> Option<SystemTime> {
        self.0.iter().filter_map(|source| newest(source)).max()
    }
}

/// What `cargo metadata` says about the packages of the workspace.
pub(crate) fn metadata() -> Outcome<Value> {
    let text = output(cargo().args(["metadata", "--no-deps", "--format-version", "1"])).ok_or_else(|| {
        Failure::new("Cargo cannot list the crates of the project").advice("`cargo check` says what is wrong")
    })?;
    serde_json::from_str(&text).or_fail("the list of crates cannot be read")
}

/// The folders of the project's crates that the page uses, also through other crates. They are sorted.
pub fn crates() -> Outcome<BTreeSet<PathBuf>> {
    let metadata = metadata()?;
    let mut folders = BTreeSet::new();
    let mut unvisited = vec![PACKAGE];
    while let Some(name) = unvisited.pop() {
        let packages = items(&metadata["packages"]).filter(|package| package["name"] == name);
        for used in packages.flat_map(|package| items(&package["dependencies"])) {
            // Only the crates for tests and for build scripts have a kind.
            if used["kind"].is_null()
                && let Some(folder) = used["path"].as_str()
                && folders.insert(PathBuf::from(folder))
            {
                unvisited.extend(used["name"].as_str());
            }
        }
    }
    Ok(folders)
}

pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

pub fn changed_at(file: &Path) -> Option<SystemTime> {
    fs::metadata(file).and_then(|data| data.modified()).ok()
}

/// The time of the last change in a file or a folder. The time of a folder itself changes when a file in it
/// is deleted.
fn newest(place: &Path) -> Option<SystemTime> {
    let own = changed_at(place);
    if !place.is_dir() {
        return own;
    }
    let inside = fs::read_dir(place).ok()?.flatten().filter_map(|entry| newest(&entry.path())).max();
    own.max(inside)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sources_exist_and_include_crates_that_the_page_uses_only_through_others() {
        let Sources(sources) = Sources::find().unwrap();
        assert!(sources.iter().all(|source| source.exists()), "{sources:?}");
        let has = |folder: &str| sources.contains(&project::root().join(folder));
        assert!(has("crates/protocol") && has("crates/engine/log-solver"), "{sources:?}");
        assert!(!has("crates/apps/cli") && !has("crates/tools/workspace-hack"), "{sources:?}");
    }
}
