//! The tools that check scripts: TypeScript, ESLint and Prettier. With them come the scripts
//! that the browser tests load. All are from the npm registry, in the versions of `xtask/scripts/package-lock.json`.

use std::path::PathBuf;

use crate::project;

use super::Need;
use super::npm::Locked;

/// The folder with the tools.
pub fn folder() -> PathBuf {
    project::tools().join("scripts")
}

/// axe-core, which finds accessibility problems, as a script for a page.
pub fn axe_script() -> PathBuf {
    folder().join("node_modules/axe-core/axe.min.js")
}

/// The SCORM 1.2 interface of a learning platform, as a script for its page.
pub fn scorm_script() -> PathBuf {
    folder().join("node_modules/scorm-again/dist/scorm12.min.js")
}

/// ESLint's rules are beside the tools, because Node looks for packages in the folder of the
/// script that uses them.
pub(super) fn need() -> Need {
    let files = &["package.json", "package-lock.json", "eslint.config.js"];
    let sources = project::root().join("xtask/scripts");
    Locked { title: "Checks for scripts", sources, files, folder: folder() }.need()
}
