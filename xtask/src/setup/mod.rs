//! Finds or installs every tool that the commands need. A tool on the PATH is used if its version fits.
//! Otherwise a fixed version is installed under `target/tools`.
//!
//! Only the tests install packages of the system, such as browsers, and they ask first.

mod browsers;
mod cargo_tool;
mod debian;
pub mod generators;
mod npm;
mod page_scripts;
mod rust;
mod script_checks;

use std::fs;
use std::panic::resume_unwind;
use std::thread::{self, JoinHandle};
use std::time::Instant;

use crate::failure::Outcome;
use crate::page::Form;

pub use browsers::{Browser, has_browser, installed_browser, installed_chromium_driver};
pub use npm::{has_npm, is_optimising, minified, minify, minify_scripts, optimiser};
pub use page_scripts::{axe_script, scorm_script};
pub use script_checks::folder as script_checks;

/// A tool that a command needs.
struct Need {
    /// Its name and version, for the user.
    title: String,
    /// Where it was found. `None` if it is missing or its version does not fit.
    found: Option<String>,
    /// How it is installed, and where.
    source: String,
    /// How many seconds the installation usually takes on a machine with two cores.
    usually_s: u32,
    /// Whether the installation compiles the tool. That takes the processor, while others mostly wait for a
    /// download.
    compiles: bool,
    install: Box<dyn Fn() -> Outcome + Send + Sync>,
}

/// Installs everything that is needed to build the page.
pub fn for_page(form: Form) -> Outcome {
    ensure(page_needs(form))
}

/// What the tests need, apart from the tools for the page.
pub struct ForTests {
    pub browsers: Vec<Browser>,
    /// The tools that check scripts and workflows.
    pub script_checks: bool,
    pub bundlers: bool,
    /// The generators of documentation sites.
    pub generators: bool,
}

/// Installs what the checks of the sources need, so that they can begin. The rest is installed meanwhile.
pub fn for_tests(tests: &ForTests) -> Outcome<Installation> {
    let for_sources = missing([rust::component("rustfmt"), rust::component("clippy")]);
    let mut tools = Vec::new();
    tools.extend(tests.script_checks.then(script_checks::need));
    tools.extend((!tests.browsers.is_empty()).then(page_scripts::need));
    tools.extend(tests.bundlers.then(|| generators::need("bundlers")));
    let mut packages = browsers::missing_packages(&tests.browsers);
    if tests.generators {
        tools.extend(generators::ALL.map(generators::need).into_iter().chain([cargo_tool::mdbook()]));
        packages.extend(generators::missing_packages());
    }
    if !tools.is_empty() && !has_npm() {
        packages.extend(npm::PACKAGES);
    }
    let from_system = system_packages(packages);
    if from_system.is_none() && !has_npm() {
        tools.clear();
    }
    let meanwhile = missing(from_system.into_iter().chain(tools));
    announce(for_sources.iter().chain(&meanwhile));
    install_together(for_sources)?;
    Ok(Installation::start(move || install_all(&meanwhile)))
}

/// These packages, if there are any, and if the user allows their installation.
fn system_packages(mut packages: Vec<&'static str>) -> Option<Need> {
    packages.sort_unstable();
    packages.dedup();
    (!packages.is_empty() && debian::ask(&packages)).then(|| Need {
        title: "Packages of the system".to_owned(),
        found: None,
        source: packages.join(", "),
        usually_s: 90,
        compiles: false,
        install: Box::new(move || debian::install(&packages)),
    })
}

/// Whether this runs in continuous integration, where no person can answer a question.
pub fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

/// Tools that are installed while the first checks run.
pub struct Installation {
    work: Option<JoinHandle<Outcome>>,
    outcome: Outcome,
}

impl Installation {
    fn start(install: impl FnOnce() -> Outcome + Send + 'static) -> Self {
        Self { work: Some(thread::spawn(install)), outcome: Ok(()) }
    }

    /// Waits until the tools are there. Every part that needs a missing tool gets the same error.
    pub fn wait(&mut self) -> Outcome {
        if let Some(work) = self.work.take() {
            if !work.is_finished() {
                eprintln!("Waiting for the tools that are being installed");
            }
            self.outcome = work.join().unwrap_or_else(|panic| resume_unwind(panic));
        }
        self.outcome.clone()
    }
}

/// Installs the tools for the page, and this browser with its driver.
pub fn for_page_in(form: Form, browser: Browser) -> Outcome {
    let from_system = system_packages(browsers::missing_packages(&[browser]));
    ensure(from_system.into_iter().chain(page_needs(form)))
}

/// Installs everything that is needed to build the book: the tools for the page, and mdBook.
pub fn for_book() -> Outcome {
    ensure(page_needs(Form::Release).into_iter().chain([cargo_tool::mdbook()]))
}

fn page_needs(form: Form) -> Vec<Need> {
    let mut needs = vec![rust::wasm_target()];
    if form == Form::Quick {
        return needs;
    }
    // Without npm, the page is built without these tools, and the build says so.
    if is_optimising() || has_npm() {
        needs.push(npm::wasm_opt());
    }
    if has_npm() {
        needs.push(npm::esbuild());
    }
    needs
}

/// Prints which tools were found and which are missing, and installs the missing ones.
fn ensure(needs: impl IntoIterator<Item = Need>) -> Outcome {
    let missing = missing(needs);
    announce(&missing);
    install_together(missing)
}

/// The missing tools. Prints which tools were found.
fn missing(needs: impl IntoIterator<Item = Need>) -> Vec<Need> {
    let is_missing = |need: &Need| {
        need.found.iter().for_each(|place| eprintln!("{}: {place}", need.title));
        need.found.is_none()
    };
    needs.into_iter().filter(is_missing).collect()
}

fn announce<'a>(missing: impl IntoIterator<Item = &'a Need>) {
    let missing: Vec<&Need> = missing.into_iter().collect();
    if missing.is_empty() {
        return;
    }
    let total_s = missing.iter().map(|need| need.usually_s).sum();
    eprintln!("Will be installed (together about {}):", shown_time(total_s));
    for need in missing {
        eprintln!("  {}: {} (about {})", need.title, need.source, shown_time(need.usually_s));
    }
}

/// A time that is only roughly known.
pub fn shown_time(seconds: u32) -> String {
    match seconds {
        0..60 => format!("{seconds} seconds"),
        60..90 => "a minute".to_owned(),
        _ => format!("{} minutes", (seconds + 30) / 60),
    }
}

/// Installs the tools that are compiled one after the other, and the downloads in parallel to them.
fn install_together(missing: Vec<Need>) -> Outcome {
    let (compiled, downloaded): (Vec<_>, Vec<_>) = missing.into_iter().partition(|need| need.compiles);
    thread::scope(|threads| {
        let downloads = threads.spawn(|| install_all(&downloaded));
        let outcome = install_all(&compiled);
        outcome.and(downloads.join().unwrap_or_else(|panic| resume_unwind(panic)))
    })?;
    if !compiled.is_empty() {
        // The files take about a gigabyte.
        let _ = fs::remove_dir_all(cargo_tool::build_folder());
    }
    Ok(())
}

fn install_all(needs: &[Need]) -> Outcome {
    for need in needs {
        eprintln!("{}: installing", need.title);
        let begin = Instant::now();
        (need.install)()?;
        eprintln!("{}: done in {} s", need.title, begin.elapsed().as_secs());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Installation, shown_time};
    use crate::failure::Failure;

    #[test]
    fn times_are_rounded_to_what_is_known() {
        assert_eq!(
            [10, 60, 89, 90, 260].map(shown_time),
            ["10 seconds", "a minute", "a minute", "2 minutes", "4 minutes"]
        );
    }

    #[test]
    fn every_part_that_needs_a_missing_tool_fails() {
        let mut tools = Installation::start(|| Err(Failure::new("no network")));
        assert!(tools.wait().is_err() && tools.wait().is_err());
    }
}
