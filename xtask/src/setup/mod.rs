//! Finds or installs every tool that the commands need. A tool on the PATH is used if its version fits.
//! Otherwise a fixed version is installed under `target/tools`.
//!
//! Only the tests install packages of the system, such as browsers, and they ask first.
//!
//! There is no tool manager, because you would have to install it first. This runs rustup, Cargo, npm, pip, micromamba
//! and `apt-get`.

mod browsers;
mod debian;
pub mod generators;
mod languages;
mod mdbook;
mod npm;
mod rust;
mod script_checks;
pub mod workflow_checks;

use crate::failure::Outcome;
use crate::page::Form;

pub use browsers::{Browser, has_browser, installed_browser, installed_chromium_driver};
pub use languages::missing_packages as missing_languages;
pub use npm::{has_npm, is_optimising, minified, minify, minify_scripts, optimiser};
pub use script_checks::{axe_script, folder as script_checks, scorm_script};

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
    install: Box<dyn Fn() -> Outcome>,
}

/// Installs everything that is needed to build the page.
pub fn for_page(form: Form) -> Outcome {
    ensure(page_needs(form))
}

/// What the tests need, apart from the tools for the page.
pub struct ForTests {
    pub browsers: Vec<Browser>,
    /// The tools that check scripts.
    pub script_checks: bool,
    /// actionlint and ShellCheck.
    pub workflow_checks: bool,
    /// Go and Python, in which students write their programs.
    pub languages: bool,
    pub bundlers: bool,
    /// The generators of documentation sites.
    pub generators: bool,
}

/// Installs what the tests need. A package of the system may be refused. Then the parts that need it are skipped.
pub fn for_tests(tests: &ForTests) -> Outcome {
    let mut tools =
        Vec::from_iter((tests.script_checks || !tests.browsers.is_empty()).then(script_checks::need));
    tools.extend(tests.bundlers.then(|| generators::need("bundlers")));
    let mut packages = browsers::missing_packages(&tests.browsers);
    if tests.languages {
        packages.extend(missing_languages());
    }
    if tests.generators {
        tools.extend(generators::ALL.map(generators::need).into_iter().chain([mdbook::need()]));
        packages.extend(generators::missing_packages());
    }
    if !tools.is_empty() && !has_npm() {
        packages.extend(npm::PACKAGES);
    }
    let from_system = system_packages(packages);
    if from_system.is_none() && !has_npm() {
        tools.clear();
    }
    if tests.workflow_checks {
        tools.extend(workflow_checks::need());
    }
    if is_ci() && tests.browsers.contains(&Browser::Chromium) {
        tools.extend(browsers::missing_headless_shell());
    }
    ensure(from_system.into_iter().chain(["rustfmt", "clippy"].map(rust::component)).chain(tools))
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
        install: Box::new(move || debian::install(&packages)),
    })
}

/// Whether this runs in continuous integration, where no person can answer a question.
fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

/// Installs the tools for the page, and this browser with its driver.
pub fn for_page_in(form: Form, browser: Browser) -> Outcome {
    let from_system = system_packages(browsers::missing_packages(&[browser]));
    ensure(from_system.into_iter().chain(page_needs(form)))
}

/// Installs everything that is needed to build the book: the tools for the page, and mdBook.
pub fn for_book() -> Outcome {
    ensure(page_needs(Form::Release).into_iter().chain([mdbook::need()]))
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
    let is_missing = |need: &Need| {
        need.found.iter().for_each(|place| eprintln!("{}: {place}", need.title));
        need.found.is_none()
    };
    let missing: Vec<Need> = needs.into_iter().filter(is_missing).collect();
    for need in missing {
        eprintln!("{}: installing (about {}): {}", need.title, shown_time(need.usually_s), need.source);
        (need.install)()?;
    }
    Ok(())
}

/// A time that is only roughly known.
fn shown_time(seconds: u32) -> String {
    match seconds {
        0..60 => format!("{seconds} seconds"),
        60..90 => "a minute".to_owned(),
        _ => format!("{} minutes", (seconds + 30) / 60),
    }
}

#[cfg(test)]
mod tests {
    use super::shown_time;

    #[test]
    fn times_are_rounded_to_what_is_known() {
        assert_eq!(
            [10, 60, 89, 90, 260].map(shown_time),
            ["10 seconds", "a minute", "a minute", "2 minutes", "4 minutes"]
        );
    }
}
