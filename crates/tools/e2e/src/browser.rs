//! The browsers in which the tests run. To start a browser takes much longer than to open the page, so each
//! browser serves many tests, one after the other. Each test has a profile of its own, which only exists for
//! this test.

use std::fs::{self, File};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{process, thread};

use serde_json::json;
use xtask::failure::{Failure, OrFail, Outcome};
use xtask::project;
use xtask::setup::{Browser, installed_browser};

use crate::bidi::Socket;
use crate::chromium;
use crate::classic::Classic;
use crate::connection::Connection;
use crate::look::{Look, Scheme};
use crate::webkit;

const STARTS_WITHIN: Duration = Duration::from_secs(60);
const ENDS_WITHIN: Duration = Duration::from_secs(10);

/// Runs a program until standard input is closed, which also happens when the tests end or crash. Then stops
/// the program with all its children, and deletes its profile.
const UNTIL_CLOSED: &str = r#"profile=$1; shift; "$@" & cat; trap "" TERM; kill 0; wait; rm -rf "$profile""#;

/// Starts Firefox without a start page, spare processes, extensions or background requests.
///
/// By default, Firefox aborts a running script when it ends the process of a page that was left, and then still sends `pagehide`.
/// The interrupted program can panic at this event, which would fail the test on the next page. So scripts run to their end here.
const FIREFOX_PREFERENCES: &str = r#"
user_pref("browser.startup.page", 0);
user_pref("browser.newtabpage.enabled", false);
user_pref("dom.abort_script_on_child_shutdown", false);
user_pref("dom.ipc.processPrelaunch.enabled", false);
user_pref("extensions.enabledScopes", 0);
user_pref("extensions.webextensions.remote", false);
user_pref("app.normandy.enabled", false);
user_pref("app.update.disabledForTesting", true);
user_pref("browser.safebrowsing.malware.enabled", false);
user_pref("browser.safebrowsing.phishing.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("services.settings.server", "data:,#remote-settings-dummy/v1");
"#;

/// The browsers that no test uses at the moment.
static IDLE: Mutex<Vec<RunningBrowser>> = Mutex::new(Vec::new());

/// When Chromium optimises a function of the page's program.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Optimisation {
    /// As for visitors. Benchmarks need this.
    Usual,
    /// Only after the function has run for much longer. Most tests end before the work pays off.
    Late,
}

/// The settings that a browser gets when it starts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Preferences {
    pub(crate) scheme: Scheme,
    pub(crate) reduced_motion: bool,
    pub(crate) optimisation: Optimisation,
}

/// A browser with a connection to it. Dropping it stops the browser.
pub(crate) struct RunningBrowser {
    browser: Browser,
    preferences: Preferences,
    connection: Connection,
    process: Child,
}

impl RunningBrowser {
    /// An idle browser with these preferences, or else a new one.
    pub(crate) fn take(browser: Browser, look: &Look, optimisation: Optimisation) -> Outcome<Self> {
        let preferences =
            Preferences { scheme: look.scheme, reduced_motion: look.reduced_motion, optimisation };
        let mut idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner);
        let fits = |running: &Self| running.browser == browser && running.preferences == preferences;
        if let Some(place) = idle.iter().position(fits) {
            return Ok(idle.swap_remove(place));
        }
        drop(idle);
        Self::start(browser, preferences)
    }

    /// Keeps it for the next test.
    pub(crate) fn give_back(self) {
        IDLE.lock().unwrap_or_else(PoisonError::into_inner).push(self);
    }

    pub(crate) fn browser(&self) -> Browser {
        self.browser
    }

    pub(crate) fn connection(&self) -> &Connection {
        &self.connection
    }

    fn start(browser: Browser, preferences: Preferences) -> Outcome<Self> {
        let port = free_port()?;
        let profile = new_profile()?;
        let (program, capabilities) = match browser {
            Browser::Chromium => chromium::driver(port, &profile, preferences)?,
            Browser::Firefox => (firefox(port, &profile, preferences)?, json!({})),
            Browser::WebKit => webkit::driver(port, &profile, preferences)?,
        };
        let log = results_folder()?.join(format!("{browser}.log"));
        let mut process = run_until_closed(&program, &profile, &log)?;
        let in_log = |failure: Failure| failure.at(log.display());
        let connection = if browser == Browser::WebKit {
            let open = || Classic::open(port, capabilities.clone());
            Connection::Classic(connect(open, &mut process).map_err(in_log)?)
        } else {
            let socket = connect(|| Socket::open(port), &mut process).map_err(in_log)?;
            socket.command("session.new", &json!({ "capabilities": capabilities }))?;
            socket.subscribe(browser)?;
            if browser == Browser::Chromium {
                chromium::delete_list_of_messages(&socket)?;
            }
            Connection::BiDi(socket)
        };
        Ok(Self { browser, preferences, connection, process })
    }
}

impl Drop for RunningBrowser {
    fn drop(&mut self) {
        drop(self.process.stdin.take());
        let deadline = Instant::now() + ENDS_WITHIN;
        while let Ok(None) = self.process.try_wait() {
            if Instant::now() > deadline {
                // A browser that hangs does not obey. The process is the first of its group.
                let group = format!("-{}", self.process.id());
                let _ = Command::new("kill").args(["-KILL", "--", &group]).status();
                let _ = self.process.wait();
                return;
            }
            thread::sleep(Duration::from_millis(20));
        }
    }
}

/// Firefox, which needs no driver. It reads the preferences from its profile.
fn firefox(port: u16, profile: &Path, preferences: Preferences) -> Outcome<Command> {
    let scheme = if preferences.scheme == Scheme::Dark { 0 } else { 1 };
    let settings = format!(
        "{FIREFOX_PREFERENCES}\
         user_pref(\"layout.css.prefers-color-scheme.content-override\", {scheme});\n\
         user_pref(\"ui.prefersReducedMotion\", {});\n",
        u8::from(preferences.reduced_motion)
    );
    fs::write(profile.join("user.js"), settings).or_fail("the browser's preferences cannot be written")?;
    let mut firefox = Command::new(installed_browser(Browser::Firefox)?);
    firefox.args(["--headless", "--no-remote", "--remote-debugging-port", &port.to_string(), "--profile"]);
    firefox.arg(profile);
    Ok(firefox)
}

fn run_until_closed(program: &Command, profile: &Path, log: &Path) -> Outcome<Child> {
    let output = File::create(log).or_fail("the browser's log cannot be made")?;
    let errors = output.try_clone().or_fail("the browser's log cannot be shared")?;
    let mut shell = Command::new("sh");
    shell.args(["-c", UNTIL_CLOSED, "sh"]).arg(profile).arg(program.get_program()).args(program.get_args());
    // Other systems only compile these tests.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut shell, 0);
    shell.stdin(Stdio::piped()).stdout(output).stderr(errors);
    shell.spawn().map_err(|error| Failure::new(format!("the browser cannot be started: {error}")))
}

/// Opens a connection as soon as the browser answers.
fn connect<T>(open: impl Fn() -> Outcome<T>, process: &mut Child) -> Outcome<T> {
    let deadline = Instant::now() + STARTS_WITHIN;
    loop {
        match open() {
            Ok(connection) => return Ok(connection),
            Err(failure) if Instant::now() > deadline => return Err(failure.advice("read its log")),
            Err(_) => thread::sleep(Duration::from_millis(20)),
        }
        if let Ok(Some(status)) = process.try_wait() {
            return Err(Failure::new(format!("the browser ended at once ({status})")).advice("read its log"));
        }
    }
}

/// The folder for pictures and logs.
pub(crate) fn results_folder() -> Outcome<PathBuf> {
    let folder = project::root().join("target/e2e");
    fs::create_dir_all(&folder).or_fail("the folder for results cannot be made")?;
    Ok(folder)
}

fn new_profile() -> Outcome<PathBuf> {
    static PROFILES: AtomicU32 = AtomicU32::new(0);
    let number = PROFILES.fetch_add(1, Ordering::Relaxed);
    let folder = results_folder()?.join(format!("profile-{}-{number}", process::id()));
    fs::create_dir_all(&folder).or_fail("the browser's profile cannot be made")?;
    Ok(folder)
}

fn free_port() -> Outcome<u16> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).or_fail("no port is free")?;
    Ok(listener.local_addr().or_fail("no port is free")?.port())
}
