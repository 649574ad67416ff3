//! What is different in Chromium: it needs a driver, and its part for WebDriver BiDi is a page.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};
use xtask::failure::Outcome;
use xtask::setup::{Browser, installed_browser, installed_chromium_driver};

use crate::bidi::Socket;
use crate::browser::{Optimisation, Preferences};
use crate::look::Scheme;

/// Starts Chromium without a screen, a GPU or background requests. These arguments also work in a container.
const CHROMIUM_ARGUMENTS: [&str; 10] = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--hide-scrollbars",
];

/// Chromium's driver, and the settings with which it starts the browser.
pub(crate) fn driver(port: u16, profile: &Path, preferences: Preferences) -> Outcome<(Command, Value)> {
    let mut driver = Command::new(installed_chromium_driver()?);
    driver.arg(format!("--port={port}"));
    let mut arguments: Vec<String> = CHROMIUM_ARGUMENTS.map(str::to_owned).into();
    arguments.push(format!("--user-data-dir={}", profile.display()));
    let scheme = if preferences.scheme == Scheme::Dark { 0 } else { 1 };
    arguments.push(format!("--blink-settings=preferredColorScheme={scheme}"));
    if preferences.reduced_motion {
        arguments.push("--force-prefers-reduced-motion".to_owned());
    }
    if preferences.optimisation == Optimisation::Late {
        // The budget is about the number of bytes of code that a function runs before it is optimised.
        arguments.push("--js-flags=--wasm-tiering-budget=400000000".to_owned());
    }
    let options = json!({ "binary": installed_browser(Browser::Chromium)?, "args": arguments });
    let capabilities = json!({ "alwaysMatch": { "browserName": "chrome", "goog:chromeOptions": options } });
    Ok((driver, capabilities))
}

/// Chromium translates WebDriver BiDi in a page, which also lists all messages. Drawing this list took 40 % of
/// the tests' computing time, so this deletes it.
pub(crate) fn delete_list_of_messages(connection: &Socket) -> Outcome {
    let send = |method: &str, parameters: Value| {
        let command = json!({ "method": method, "params": parameters });
        Ok(connection.command("goog:cdp.sendCommand", &command)?["result"].take())
    };
    let pages = send("Target.getTargets", json!({ "filter": [{ "type": "page" }] }))?;
    let mut pages = pages["targetInfos"].as_array().into_iter().flatten();
    let Some(page) = pages.find(|page| page["title"] == "BiDi-CDP Mapper") else { return Ok(()) };
    let session = send("Target.attachToTarget", json!({ "targetId": page["targetId"] }))?;
    let delete = json!({ "expression": "document.querySelector('#logs')?.remove()" });
    let message = json!({ "id": 1, "method": "Runtime.evaluate", "params": delete }).to_string();
    let message = json!({ "sessionId": session["sessionId"], "message": message });
    send("Target.sendMessageToTarget", message).map(drop)
}
