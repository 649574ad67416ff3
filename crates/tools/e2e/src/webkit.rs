//! WebKit, the engine of Safari and of every browser on an iPad. Its driver needs a screen, and gets one that only
//! exists in memory.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use xtask::failure::{OrFail, Outcome};
use xtask::setup::{Browser, installed_browser};

use crate::browser::Preferences;
use crate::look::Scheme;

/// The script that notes the reports of the browser, because the driver does not report them. It also fixes the seeds.
pub(crate) const WATCH: &str = concat!(include_str!("webkit.js"), include_str!("seed.js"));

/// Starts a screen that is larger than every tested window, and then the driver on it. The browser gets a home of
/// its own, so that it finds no other settings.
const ON_A_SCREEN: &str = r#"home=$1; shift
mkfifo "$home/screen"
Xvfb -displayfd 3 -screen 0 1600x1300x24 -nolisten tcp 3>"$home/screen" &
read -r screen <"$home/screen"
export DISPLAY=":$screen" HOME="$home" XDG_CONFIG_HOME="$home" XDG_CACHE_HOME="$home" XDG_DATA_HOME="$home"
exec "$@""#;

/// The driver, and the settings with which it starts the browser.
pub(crate) fn driver(port: u16, profile: &Path, preferences: Preferences) -> Outcome<(Command, Value)> {
    let settings = profile.join("gtk-3.0");
    let animations = u8::from(!preferences.reduced_motion);
    fs::create_dir_all(&settings)
        .and_then(|()| {
            fs::write(
                settings.join("settings.ini"),
                format!("[Settings]\ngtk-enable-animations={animations}\n"),
            )
        })
        .or_fail("the browser's preferences cannot be written")?;
    let mut driver = Command::new("sh");
    driver.args(["-c", ON_A_SCREEN, "sh"]).arg(profile);
    driver.arg(installed_browser(Browser::WebKit)?).arg(format!("--port={port}"));
    // On the full screen, the browser has no toolbar, and a window can be as narrow as a phone.
    let mut arguments = vec!["--automation", "--full-screen"];
    if preferences.scheme == Scheme::Dark {
        arguments.push("--dark-mode");
    }
    Ok((driver, json!({ "webkitgtk:browserOptions": { "args": arguments } })))
}
