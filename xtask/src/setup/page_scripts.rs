//! The scripts that the tests load into pages. They come from the npm registry:
//!
//! - axe-core finds accessibility problems;
//! - scorm-again is the other side of a SCORM module: what a learning platform does.

use std::fs;
use std::path::PathBuf;

use serde_json::{Map, Value, json};

use crate::failure::{OrFail, Outcome};
use crate::project;

use super::{Need, npm};

struct Package {
    name: &'static str,
    version: &'static str,
    /// The hash of the package. npm refuses any other content.
    integrity: &'static str,
}

const PACKAGES: [Package; 2] = [
    Package {
        name: "axe-core",
        version: "4.10.3",
        integrity: "sha512-Xm7bpRXnDSX2YE2YFfBk2FnF0ep6tmG7xPh8iHee8MIcrgq762Nkce856dYtJYLkuIoYZvGfTs/PbZhideTcEg==",
    },
    Package {
        name: "scorm-again",
        version: "3.4.3",
        integrity: "sha512-Zbe+7ArMUbT1lVnqYxsbGRfI9JD9JVqEPzZLQdk0nfNmcDYJ404rMO9nbkQ0Hzwux5uACF9zKsvc29Q/ZzMOdg==",
    },
];

pub(super) fn need() -> Need {
    let is_there = |package: &Package| {
        npm::installed(package.name, &folder()).is_some_and(|version| version == package.version)
    };
    let titles = PACKAGES.map(|package| format!("{} {}", package.name, package.version));
    Need {
        title: titles.join(" and "),
        found: PACKAGES.iter().all(is_there).then(|| "in target/tools".to_owned()),
        source: "npm, into target/tools".to_owned(),
        usually_s: if project::find_program("npm").is_some() { 10 } else { 120 },
        compiles: false,
        install: Box::new(install),
    }
}

fn install() -> Outcome {
    let folder = folder();
    fs::create_dir_all(&folder).or_fail("the folder for the scripts of the tests cannot be made")?;
    let write = |name: &str, value: Value| {
        fs::write(folder.join(name), value.to_string()).or_fail("npm cannot be told what to install")
    };
    let wanted: Map<String, Value> =
        PACKAGES.iter().map(|package| (package.name.to_owned(), package.version.into())).collect();
    write("package.json", json!({ "name": "tools", "private": true, "dependencies": wanted }))?;
    let mut packages = Map::new();
    packages.insert(String::new(), json!({ "dependencies": wanted }));
    for Package { name, version, integrity } in &PACKAGES {
        packages
            .insert(format!("node_modules/{name}"), json!({ "version": version, "integrity": integrity }));
    }
    write("package-lock.json", json!({ "name": "tools", "lockfileVersion": 3, "packages": packages }))?;
    npm::run(&["ci"], &folder)
}

/// axe-core as a script for a page.
pub fn axe_script() -> PathBuf {
    folder().join("node_modules/axe-core/axe.min.js")
}

/// The SCORM 1.2 interface of a learning platform, as a script for its page.
pub fn scorm_script() -> PathBuf {
    folder().join("node_modules/scorm-again/dist/scorm12.min.js")
}

fn folder() -> PathBuf {
    project::tools().join("axe")
}
