//! The tools from the npm registry. Each one has its own folder.
//!
//! - wasm-opt, the optimiser of Binaryen, makes the page about a third smaller. A version on the PATH is used
//!   if it is new enough. Otherwise it is a build that runs in Node.
//! - esbuild makes the scripts of the page a quarter smaller.
//!
//! Without npm, the page is not optimised: it is larger, but complete.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::failure::{Failure, OrFail, Outcome};
use crate::process::{command, output, run_aside, version_numbers, version_of};
use crate::project;

use super::Need;

const WASM_OPT: &str = "132";
/// The oldest version of wasm-opt that works. Earlier ones reject instructions that the compiler and wasm-bindgen
/// use.
const OLDEST_WASM_OPT: &[u32] = &[118];
const ESBUILD: &str = "0.28.2";

/// A tool of this version, which comes from the npm registry.
pub(super) fn tool(title: &str, package: &'static str, version: &'static str, folder: PathBuf) -> Need {
    Need {
        title: format!("{title} {version}"),
        found: installed(package, &folder)
            .filter(|found| found == version)
            .map(|_| "in target/tools".to_owned()),
        source: "npm, into target/tools".to_owned(),
        usually_s: 10,
        install: Box::new(move || {
            fs::create_dir_all(&folder).or_fail(&format!("the folder for {package} cannot be made"))?;
            run(&["install", "--no-save", &format!("{package}@{version}")], &folder)
        }),
    }
}

/// The packages that install npm on Debian.
pub(super) const PACKAGES: [&str; 2] = ["nodejs", "npm"];

pub fn has_npm() -> bool {
    project::find_program("npm").is_some()
}

/// Runs npm in a folder. The scripts of the packages do not run.
pub(super) fn run(arguments: &[&str], folder: &Path) -> Outcome {
    let mut npm = command("npm");
    npm.args(arguments).args(["--no-audit", "--no-fund", "--ignore-scripts", "--loglevel=error"]);
    npm.arg("--prefix").arg(folder).arg("--cache").arg(folder.join("cache")).current_dir(folder);
    run_aside(&mut npm)?;
    let _ = fs::remove_dir_all(folder.join("cache"));
    Ok(())
}

/// Packages in the versions of a `package-lock.json`, with the files that use them.
pub(super) struct Locked {
    pub(super) title: &'static str,
    /// The folder with the files.
    pub(super) sources: PathBuf,
    pub(super) files: &'static [&'static str],
    /// Where the packages are installed.
    pub(super) folder: PathBuf,
}

impl Locked {
    pub(super) fn need(self) -> Need {
        Need {
            title: self.title.to_owned(),
            found: self.is_current().then(|| "in target/tools".to_owned()),
            source: "npm, into target/tools".to_owned(),
            usually_s: 15,
            install: Box::new(move || self.install()),
        }
    }

    /// Whether the packages were installed from these files.
    pub(super) fn is_current(&self) -> bool {
        let is_same = |name: &&str| {
            fs::read(self.sources.join(name))
                .ok()
                .is_some_and(|wanted| fs::read(self.folder.join(name)).ok() == Some(wanted))
        };
        self.files.iter().all(is_same) && self.folder.join("node_modules/.package-lock.json").is_file()
    }

    fn install(&self) -> Outcome {
        fs::create_dir_all(&self.folder).or_fail("a folder for packages cannot be made")?;
        for name in self.files {
            fs::copy(self.sources.join(name), self.folder.join(name))
                .or_fail("a file for packages cannot be copied")?;
        }
        run(&["ci"], &self.folder)
    }
}

/// The version of a package that is installed in a folder.
pub(super) fn installed(package: &str, folder: &Path) -> Option<String> {
    let manifest = fs::read_to_string(folder.join("node_modules").join(package).join("package.json")).ok()?;
    let manifest: serde_json::Value = serde_json::from_str(&manifest).ok()?;
    Some(manifest.get("version")?.as_str()?.to_owned())
}

pub(super) fn wasm_opt() -> Need {
    Need { found: optimiser(), ..tool("wasm-opt", "binaryen", WASM_OPT, project::npm_tools()) }
}

/// The version of the optimiser and its path, if there is one.
pub fn optimiser() -> Option<String> {
    let place = project::find_program("wasm-opt")?;
    // Starting the npm version takes a second, so this reads the version from its package.
    let version = if place.starts_with(project::npm_tools()) {
        project::find_program("node")?;
        installed("binaryen", &project::npm_tools())?
    } else {
        version_of(&place)?
    };
    (version_numbers(&version).as_slice() >= OLDEST_WASM_OPT)
        .then(|| format!("{version}, {}", project::shown(&place)))
}

/// Whether new builds of the page are optimised.
pub fn is_optimising() -> bool {
    optimiser().is_some()
}

pub(super) fn esbuild() -> Need {
    tool("esbuild", "esbuild", ESBUILD, esbuild_folder())
}

fn esbuild_folder() -> PathBuf {
    project::tools().join("esbuild")
}

/// A command that runs esbuild, if it is installed.
fn installed_esbuild() -> Option<Command> {
    esbuild().found?;
    let mut node = command("node");
    node.arg(esbuild_folder().join("node_modules/esbuild/bin/esbuild"));
    Some(node)
}

/// Makes the scripts in a folder smaller, if esbuild is installed.
pub fn minify_scripts(page: &Path) -> Outcome {
    let is_script = |file: &PathBuf| file.extension().is_some_and(|extension| extension == "js");
    let files = fs::read_dir(page).or_fail("the built page cannot be read")?;
    minify(page, files.filter_map(|file| Some(file.ok()?.path())).filter(is_script))
}

/// Makes some scripts of a folder smaller, if esbuild is installed.
pub fn minify(page: &Path, scripts: impl Iterator<Item = PathBuf>) -> Outcome {
    let Some(mut node) = installed_esbuild() else {
        eprintln!("esbuild is missing, so the scripts of the page are a quarter larger.");
        return Ok(());
    };
    node.args(scripts).args(["--minify", "--allow-overwrite", "--log-level=warning"]);
    run_aside(node.arg(format!("--outdir={}", page.display())))
}

/// A script or a style sheet, made smaller if esbuild is installed.
pub fn minified(file: &Path) -> Outcome<String> {
    let Some(mut node) = installed_esbuild() else {
        return fs::read_to_string(file).or_fail("a file of the page cannot be read");
    };
    node.arg(file).arg("--minify");
    output(&mut node).ok_or_else(|| {
        Failure::new("esbuild cannot make this file smaller")
            .at(project::shown(file))
            .advice("look for a mistake in it")
    })
}
