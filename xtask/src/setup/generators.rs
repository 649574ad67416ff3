//! Bundlers and generators of documentation sites. The tests build real sites with them, and embed the lab there. Their
//! versions are beside the sites, in `crates/tools/e2e/sites`.

use std::fs;
use std::path::PathBuf;

use crate::failure::{OrFail, Outcome};
use crate::process::{command, output, run_aside, version_numbers};
use crate::project;

use super::{Need, npm};

/// The generators of sites. Their tools are large, so they are tested only before a release.
pub(super) const ALL: [&str; 7] =
    ["astro", "docusaurus", "mkdocs", "next", "sphinx", "vitepress", "vitepress-2"];

const REQUIREMENTS: &str = "requirements.txt";

/// The folder with the site for a generator, and with the versions to install.
pub fn site(generator: &str) -> PathBuf {
    project::root().join("crates/tools/e2e/sites").join(generator)
}

/// The folder in which a generator is installed.
pub fn installed(generator: &str) -> PathBuf {
    project::tools().join("sites").join(generator)
}

/// Whether Node.js is new enough for the npm package, which the generators install.
pub fn has_new_node() -> bool {
    let version = output(command("node").args(["--print", "process.versions.node"]));
    version.is_some_and(|version| version_numbers(&version).first() >= Some(&26))
}

/// The packages of Debian that bring Python's own installer, if it is missing.
pub(super) fn missing_packages() -> Option<&'static str> {
    output(command("python3").args(["-c", "import ensurepip"])).is_none().then_some("python3-venv")
}

pub(super) fn need(name: &'static str) -> Need {
    let is_python = site(name).join(REQUIREMENTS).is_file();
    let list = if is_python { REQUIREMENTS } else { "package-lock.json" };
    let install: fn(&str) -> Outcome = if is_python { with_pip } else { with_npm };
    Need {
        title: name.to_owned(),
        found: is_current(name, list).then(|| "in target/tools".to_owned()),
        source: format!("{}, into target/tools", if is_python { "pip" } else { "npm" }),
        usually_s: 30,
        // The list is copied at the end, so an installation that was stopped begins again.
        install: Box::new(move || {
            fs::create_dir_all(installed(name)).or_fail("the folder for a generator cannot be made")?;
            install(name)?;
            fs::copy(site(name).join(list), installed(name).join(list))
                .map(drop)
                .or_fail("the installed versions cannot be noted")
        }),
    }
}

/// Whether the generator was installed from this list.
fn is_current(generator: &str, list: &str) -> bool {
    let wanted = fs::read(site(generator).join(list)).ok();
    wanted.is_some() && fs::read(installed(generator).join(list)).ok() == wanted
}

fn with_pip(name: &str) -> Outcome {
    let folder = installed(name);
    run_aside(command("python3").args(["-m", "venv"]).arg(&folder))?;
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    let mut pip = command(python);
    pip.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--requirement"]);
    run_aside(pip.arg(site(name).join(REQUIREMENTS)))
}

fn with_npm(generator: &str) -> Outcome {
    let folder = installed(generator);
    for name in ["package.json", "package-lock.json"] {
        fs::copy(site(generator).join(name), folder.join(name))
            .or_fail("a list of packages cannot be copied")?;
    }
    npm::run(&["ci"], &folder)
}
