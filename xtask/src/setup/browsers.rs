//! The browsers for the tests: Chromium, Firefox and WebKit. If they are missing, they come from Debian's
//! packages.

use std::fmt;
use std::path::PathBuf;

use clap::ValueEnum;

use crate::failure::{Failure, Outcome};
use crate::process::{version_numbers, version_of};
use crate::project::find_program;

use super::{Need, debian};

/// Chromium without a user interface. The tests prefer it, because it needs much less computing time. Debian has a script
/// for it on the PATH, but a driver can stop only the program itself.
const HEADLESS_SHELL: [&str; 2] = ["chrome-headless-shell", "/usr/lib/chromium/chromium-headless-shell"];
const FULL_CHROMIUM: [&str; 6] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];
const CHROMIUM_DRIVER: &str = "chromedriver";
const FIREFOX: [&str; 3] = ["firefox-esr", "firefox", "/Applications/Firefox.app/Contents/MacOS/firefox"];
/// The driver of WebKitGTK starts the browser itself.
const WEBKIT: [&str; 1] = ["WebKitWebDriver"];
/// WebKit needs a screen. This program is one that only exists in memory.
const SCREEN: &str = "Xvfb";

/// The packages that install them on Debian.
const CHROMIUM_PACKAGES: &[&str] =
    &["chromium", "chromium-driver", "chromium-headless-shell", "fonts-liberation"];
const FIREFOX_PACKAGES: &[&str] = &["firefox-esr"];
const WEBKIT_PACKAGES: &[&str] = &[debian::WEBKIT_DRIVER, "xvfb", "fonts-liberation"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Browser {
    /// Chromium, or Chrome.
    Chromium,
    /// Firefox.
    Firefox,
    /// WebKitGTK, with the engine of Safari. Only for Linux.
    #[value(name = "webkit")]
    WebKit,
}

impl Browser {
    pub const ALL: [Self; 3] = [Self::Chromium, Self::Firefox, Self::WebKit];

    /// Its name on the command line and in file names.
    pub fn name(self) -> &'static str {
        match self {
            Self::Chromium => "chromium",
            Self::Firefox => "firefox",
            Self::WebKit => "webkit",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|browser| browser.name() == name)
    }
}

impl fmt::Display for Browser {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.name())
    }
}

/// Whether this browser is installed, with everything that the tests need to control it.
pub fn has_browser(browser: Browser) -> bool {
    match browser {
        Browser::Chromium => chromium_fits_its_driver() == Some(true),
        Browser::Firefox => first_of(&FIREFOX).is_some(),
        Browser::WebKit => first_of(&WEBKIT).is_some() && find_program(SCREEN).is_some(),
    }
}

/// Finds the program of a browser, or WebKit's driver, which starts the browser. Does not install anything.
pub fn installed_browser(browser: Browser) -> Outcome<PathBuf> {
    match browser {
        Browser::Chromium => chromium().ok_or_else(|| missing(HEADLESS_SHELL[0])),
        Browser::Firefox => first_of(&FIREFOX).ok_or_else(|| missing(FIREFOX[0])),
        Browser::WebKit => first_of(&WEBKIT).ok_or_else(|| missing(WEBKIT[0])),
    }
}

fn chromium() -> Option<PathBuf> {
    first_of(&HEADLESS_SHELL).or_else(|| first_of(&FULL_CHROMIUM))
}

/// Finds the program that controls Chromium. Firefox needs none.
pub fn installed_chromium_driver() -> Outcome<PathBuf> {
    find_program(CHROMIUM_DRIVER).ok_or_else(|| missing(CHROMIUM_DRIVER))
}

fn missing(program: &str) -> Failure {
    Failure::new(format!("{program} was not found"))
        .advice("run `cargo xtask test e2e`, which sets it up, or install it and put it on the PATH")
}

fn first_of(names: &[&str]) -> Option<PathBuf> {
    names.iter().find_map(find_program)
}

/// The packages of Debian that bring those of these browsers that are missing.
pub(super) fn missing_packages(browsers: &[Browser]) -> Vec<&'static str> {
    let packages = |browser: &Browser| match browser {
        Browser::Chromium => CHROMIUM_PACKAGES,
        Browser::Firefox => FIREFOX_PACKAGES,
        Browser::WebKit => WEBKIT_PACKAGES,
    };
    browsers.iter().filter(|&&browser| !has_browser(browser)).flat_map(packages).copied().collect()
}

/// The headless shell, if Debian's Chromium is installed without it. Ubuntu has a package for neither. The shell only saves
/// time, so a failed installation does not stop the tests.
pub(super) fn missing_headless_shell() -> Option<Need> {
    if first_of(&HEADLESS_SHELL).is_some() || !debian::is_installed("chromium-common") {
        return None;
    }
    Some(Need {
        title: "Chromium's headless shell".to_owned(),
        found: None,
        source: CHROMIUM_PACKAGES.join(", "),
        usually_s: 20,
        install: Box::new(|| {
            if let Err(failure) = debian::install(CHROMIUM_PACKAGES) {
                eprintln!("{failure}\nThe tests use the full Chromium, which is slower.");
            }
            Ok(())
        }),
    })
}

/// Whether Chromium and its driver have the same major version. `None` if one of them is missing.
fn chromium_fits_its_driver() -> Option<bool> {
    let browser = version_of(&chromium()?)?;
    let driver = version_of(&find_program(CHROMIUM_DRIVER)?)?;
    Some(version_numbers(&browser).first() == version_numbers(&driver).first())
}
