//! actionlint and ShellCheck, which check the workflows. They come from conda-forge, because npm has only an old
//! actionlint that cannot run ShellCheck.

use std::path::PathBuf;

use crate::process::{command, run_aside, version_numbers, version_of};
use crate::project;

use super::Need;

/// A program, with the oldest version that finds everything that GitHub's check finds.
pub struct Linter {
    name: &'static str,
    pub version: &'static str,
}

pub const ACTIONLINT: Linter = Linter { name: "actionlint", version: "1.7.12" };
pub const SHELLCHECK: Linter = Linter { name: "shellcheck", version: "0.11.0" };

impl Linter {
    /// The path of the program, if it is new enough: first among the installed tools, then on the PATH.
    pub fn find(&self) -> Option<PathBuf> {
        let is_new_enough = |path: &PathBuf| {
            version_of(path).is_some_and(|found| version_numbers(&found) >= version_numbers(self.version))
        };
        let paths = [folder().join("bin").join(self.name), PathBuf::from(self.name)];
        paths.into_iter().filter_map(project::find_program).find(is_new_enough)
    }
}

fn folder() -> PathBuf {
    project::tools().join("workflows")
}

/// `None` if a program is missing, and there is no micromamba to install it.
pub(super) fn need() -> Option<Need> {
    let found = SHELLCHECK.find().and(ACTIONLINT.find());
    if found.is_none() && project::find_program("micromamba").is_none() {
        return None;
    }
    Some(Need {
        title: "actionlint with ShellCheck".to_owned(),
        found: found.as_deref().map(project::shown),
        source: "micromamba, into target/tools".to_owned(),
        usually_s: 30,
        install: Box::new(|| {
            let packages =
                [ACTIONLINT, SHELLCHECK].map(|linter| format!("{}={}", linter.name, linter.version));
            let mut micromamba = command("micromamba");
            micromamba.args([
                "create",
                "--yes",
                "--quiet",
                "--override-channels",
                "--channel",
                "conda-forge",
            ]);
            run_aside(micromamba.arg("--prefix").arg(folder()).args(packages))
        }),
    })
}
