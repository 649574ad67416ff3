//! Controls the page in a browser.

use std::cell::RefCell;
use std::fs;
use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use xtask::failure::{Failure, OrFail, Outcome};
use xtask::setup::Browser;
use xtask::site::{ISOLATION, Running, Site};

use crate::browser::{Optimisation, RunningBrowser};
use crate::connection::Connection;
use crate::console::{Level, Report};
use crate::controls;
use crate::element::Element;
use crate::look::{Look, Size};
use crate::story::tested_page;
use crate::webkit;

/// On a busy machine, a story begins as a film, whose sizes the program keeps at first. Tests need the same sizes in each run.
const IS_READY: &str = "
    if (document.documentElement.dataset.ready !== 'true' || document.querySelector('.story-film')) return false;
    const app = document.querySelector('#app[data-film]');
    app?.removeAttribute('data-film');
    return !app;";

/// Many static hosts serve the page under a path. So this tests that its addresses are relative.
const UNDER: &str = "/some/sub/path/";

/// The page in a browser, with its own server and its own profile. Dropping it closes everything.
pub struct Page {
    served: Running,
    /// `None` only while this is dropped.
    running: Option<RunningBrowser>,
    /// The page's profile.
    user_context: String,
    window: String,
    /// The window, or the frame that the methods apply to.
    context: RefCell<String>,
}

impl Page {
    /// How long the methods wait at most. This only ends a wait for something that will never come: a browser
    /// on a busy machine needs many times as long as usual.
    pub const PATIENCE: Duration = Duration::from_secs(60);

    const LOOKS_EVERY: Duration = Duration::from_millis(40);

    /// Opens a blank window in a browser. Does not open the page yet.
    pub fn start(browser: Browser, look: &Look) -> Outcome<Self> {
        Self::start_in(&tested_page(), browser, look, Optimisation::Usual)
    }

    /// The same for the page in another folder.
    pub(crate) fn start_in(
        folder: &Path,
        browser: Browser,
        look: &Look,
        optimisation: Optimisation,
    ) -> Outcome<Self> {
        let headers = ISOLATION.map(str::to_owned).to_vec();
        let first_script = (browser == Browser::WebKit).then_some(webkit::WATCH);
        let site = Site { under: UNDER.to_owned(), headers, first_script, ..Site::new(folder) };
        let served = site.start(0)?;
        let running = RunningBrowser::take(browser, look, optimisation)?;
        let connection = running.connection();
        let user_context = connection.command("browser.createUserContext", &json!({}))?;
        let user_context = text(&user_context["userContext"]);
        let new_window = json!({ "type": "window", "userContext": user_context });
        let window = text(&connection.command("browsingContext.create", &new_window)?["context"]);
        connection.forget();
        let context = RefCell::new(window.clone());
        let page = Self { served, running: Some(running), user_context, window, context };
        if browser != Browser::WebKit {
            controls::listen(&page)?;
            page.before_documents(concat!("() => {\n", include_str!("seed.js"), "}"))?;
        }
        page.resize(look.size)?;
        Ok(page)
    }

    pub fn browser(&self) -> Browser {
        self.running().browser()
    }

    /// Opens the page with a query (`preset=five&play=1`) and all panels, and waits until it is ready. An
    /// empty query, or one with `panels`, is not changed.
    pub fn open(&self, query: &str) -> Outcome {
        let all = if query.is_empty() || query.contains("panels=") { "" } else { "&panels=1" };
        self.open_as_is(&format!("{query}{all}"))
    }

    /// Opens the page with exactly this query.
    pub fn open_as_is(&self, query: &str) -> Outcome {
        let mark = if query.is_empty() { "" } else { "?" };
        let address = format!("{}{mark}{query}", self.served.url());
        // A browser can take the same address for a reload, after which the page shows its run again.
        if self.script::<String>("return location.href;")? == address {
            self.go_to("about:blank")?;
        }
        self.go_to(&address)?;
        self.wait_until("the page to be ready (data-ready on its root)", || self.script(IS_READY))
    }

    /// Opens an address, and waits until it has loaded.
    pub fn go_to(&self, url: &str) -> Outcome {
        self.command_here("browsingContext.navigate", json!({ "url": url, "wait": "complete" })).map(drop)
    }

    /// The address of the page without a query.
    pub fn url(&self) -> String {
        self.served.url()
    }

    pub fn title(&self) -> Outcome<String> {
        self.script("return document.title;")
    }

    pub fn resize(&self, size: Size) -> Outcome {
        let viewport = json!({ "width": size.width, "height": size.height });
        self.command_in_window("browsingContext.setViewport", json!({ "viewport": viewport })).map(drop)
    }

    /// Makes the connection of this window slow. Only Chromium can do this.
    pub fn throttle(&self, latency: Duration, bytes_per_second: u32) -> Outcome {
        let session = self.command_in_window("goog:cdp.getSession", json!({}))?["session"].take();
        let send = |method: &str, parameters: Value| {
            let command = json!({ "session": session, "method": method, "params": parameters });
            self.connection().command("goog:cdp.sendCommand", &command).map(drop)
        };
        let conditions = json!({
            "offline": false,
            "latency": latency.as_secs_f64() * 1000.0,
            "downloadThroughput": bytes_per_second,
            "uploadThroughput": bytes_per_second,
        });
        send("Network.enable", json!({}))?;
        send("Network.emulateNetworkConditions", conditions)
    }

    /// Runs a function in each document that opens from now on, before the document's own scripts. The
    /// argument is the source of the function.
    pub fn before_documents(&self, function: &str) -> Outcome {
        self.before_documents_with(function, &[])
    }

    /// The same with arguments in the format of WebDriver BiDi.
    pub(crate) fn before_documents_with(&self, function: &str, arguments: &[Value]) -> Outcome {
        let parameters =
            json!({ "functionDeclaration": function, "arguments": arguments, "contexts": [self.window] });
        self.connection().command("script.addPreloadScript", &parameters).map(drop)
    }

    /// Repeats `look` until it returns a value. If this never happens, the error contains `what`.
    pub fn wait_for<T>(&self, what: &str, mut look: impl FnMut() -> Outcome<Option<T>>) -> Outcome<T> {
        let deadline = Instant::now() + Self::PATIENCE;
        let hindrance = loop {
            let hindrance = match look() {
                Ok(Some(found)) => return Ok(found),
                Ok(None) => None,
                Err(failure) => Some(failure),
            };
            if Instant::now() > deadline {
                break hindrance;
            }
            thread::sleep(Self::LOOKS_EVERY);
        };
        let waited =
            format!("waited {} s in {} for {what}, in vain", Self::PATIENCE.as_secs(), self.browser());
        Err(match hindrance {
            Some(failure) => Failure::new(format!("{waited}: {failure}")),
            None => Failure::new(waited),
        })
    }

    /// Repeats `is_so` until it says yes. If this never happens, the error contains `what`.
    pub fn wait_until(&self, what: &str, mut is_so: impl FnMut() -> Outcome<bool>) -> Outcome {
        self.wait_for(what, || Ok(if is_so()? { Some(()) } else { None }))
    }

    /// Waits for the element with this role and name for screen readers. Fails if there are several.
    pub fn by_role(&self, role: &str, name: &str) -> Outcome<Element<'_>> {
        self.the_one(&format!("the {role} “{name}”"), || self.all_by_role(role, Some(name)))
    }

    /// All elements with this role for screen readers, and with this name if there is one. The list can be
    /// empty.
    pub fn all_by_role(&self, role: &str, name: Option<&str>) -> Outcome<Vec<Element<'_>>> {
        let mut wanted = json!({ "role": role });
        if let Some(name) = name {
            wanted["name"] = json!(name);
        }
        self.locate(&json!({ "type": "accessibility", "value": wanted }), None)
    }

    /// Waits for the element with this `data-testid`. Fails if there are several.
    pub fn by_test_id(&self, id: &str) -> Outcome<Element<'_>> {
        self.find(&format!("[data-testid='{id}']"))
    }

    /// Waits for the element that matches a CSS selector. Fails if there are several.
    pub fn find(&self, css: &str) -> Outcome<Element<'_>> {
        self.the_one(&format!("the element {css}"), || self.all(css))
    }

    /// All elements that match a CSS selector. The list can be empty.
    pub fn all(&self, css: &str) -> Outcome<Vec<Element<'_>>> {
        self.locate(&json!({ "type": "css", "value": css }), None)
    }

    /// Waits until the page shows this text.
    pub fn wait_for_text(&self, text: &str) -> Outcome {
        self.wait_until(&format!("the text “{text}”"), || {
            let shown: String = self.script("return document.body.innerText;")?;
            Ok(shown.contains(text))
        })
    }

    /// The element that has the keyboard focus.
    pub fn focused(&self) -> Outcome<Element<'_>> {
        let found = self.element_from("() => document.activeElement")?;
        found.ok_or_else(|| Failure::new("nothing has the keyboard focus"))
    }

    /// A picture of the window as PNG.
    pub fn picture(&self) -> Outcome<Vec<u8>> {
        let picture = self.command_in_window("browsingContext.captureScreenshot", json!({}))?;
        STANDARD.decode(text(&picture["data"])).or_fail("the picture cannot be read")
    }

    /// Saves a picture of the window in a file.
    pub fn save_picture(&self, file: &Path) -> Outcome {
        fs::write(file, self.picture()?).map_err(|error| {
            Failure::new(format!("the picture cannot be written: {error}")).at(file.display())
        })
    }

    /// All reports of the browser so far.
    pub fn reports(&self) -> Outcome<Vec<Report>> {
        self.connection().reports()
    }

    /// The errors and warnings so far.
    pub fn trouble(&self) -> Outcome<Vec<Report>> {
        let mut reports = self.reports()?;
        reports.retain(|report| report.level >= Level::Warning);
        Ok(reports)
    }

    /// Deletes all reports so far.
    pub fn forget_reports(&self) -> Outcome {
        self.reports()?;
        self.connection().forget_reports();
        Ok(())
    }

    /// Fails if the browser has reported an error or a warning.
    pub fn expect_no_trouble(&self) -> Outcome {
        let trouble = self.trouble()?;
        if trouble.is_empty() {
            return Ok(());
        }
        let lines: Vec<_> = trouble.iter().map(|report| format!("\n  {report}")).collect();
        Err(Failure::new(format!("{} reports trouble:{}", self.browser(), lines.concat())))
    }

    pub(crate) fn connection(&self) -> &Connection {
        self.running().connection()
    }

    /// The window, or the frame that the methods apply to.
    pub(crate) fn context(&self) -> String {
        self.context.borrow().clone()
    }

    /// Runs `what` inside a frame. During this time, all methods of the page apply to the content of the
    /// frame.
    pub fn within<T>(&self, frame: &Element<'_>, what: impl FnOnce(&Self) -> Outcome<T>) -> Outcome<T> {
        let content = if self.browser() == Browser::WebKit {
            text(&frame.argument()["sharedId"])
        } else {
            let content = self.call_function("(frame) => frame.contentWindow", &[frame.argument()])?;
            text(&content["value"]["context"])
        };
        let outside = self.context.replace(content);
        let done = what(self);
        self.context.replace(outside);
        done
    }

    /// Opens another tab of the same person, runs `what` there, and closes it. The tabs share only what a browser's tabs share.
    pub fn in_other_tab<T>(&self, what: impl FnOnce(&Self) -> Outcome<T>) -> Outcome<T> {
        let new_window = json!({ "type": "window", "userContext": self.user_context });
        let tab = text(&self.connection().command("browsingContext.create", &new_window)?["context"]);
        let Size { width, height, .. } = Look::default().size;
        let viewport = json!({ "viewport": { "width": width, "height": height } });
        self.command_in(&tab, "browsingContext.setViewport", viewport)?;
        let first = self.context.replace(tab.clone());
        // After a failure, the picture must show this tab.
        let done = what(self)?;
        self.context.replace(first);
        self.command_in(&tab, "browsingContext.close", json!({}))?;
        self.command_in_window("browsingContext.activate", json!({}))?;
        Ok(done)
    }

    /// Sends a command that applies to the window, or to the frame that the methods apply to.
    pub(crate) fn command_here(&self, method: &str, parameters: Value) -> Outcome<Value> {
        self.command_in(&self.context(), method, parameters)
    }

    fn command_in_window(&self, method: &str, parameters: Value) -> Outcome<Value> {
        self.command_in(&self.window, method, parameters)
    }

    fn command_in(&self, context: &str, method: &str, mut parameters: Value) -> Outcome<Value> {
        parameters["context"] = json!(context);
        self.connection().command(method, &parameters)
    }

    /// Finds elements, in the whole page or inside an element.
    pub(crate) fn locate(&self, locator: &Value, inside: Option<&Element<'_>>) -> Outcome<Vec<Element<'_>>> {
        let mut parameters = json!({ "locator": locator, "serializationOptions": { "maxDomDepth": 0 } });
        if let Some(element) = inside {
            parameters["startNodes"] = json!([element.argument()]);
        }
        let found = self.command_here("browsingContext.locateNodes", parameters)?;
        let nodes = found["nodes"].as_array().map_or_default(Vec::as_slice);
        Ok(nodes.iter().filter_map(|node| Some(Element::new(self, node["sharedId"].as_str()?))).collect())
    }

    fn running(&self) -> &RunningBrowser {
        self.running.as_ref().expect("only `drop` takes the browser")
    }

    fn the_one<'page>(
        &'page self,
        what: &str,
        find: impl Fn() -> Outcome<Vec<Element<'page>>>,
    ) -> Outcome<Element<'page>> {
        self.wait_for(what, || {
            let mut found = find()?;
            match found.len() {
                0 => Ok(None),
                1 => Ok(found.pop()),
                several => Err(Failure::new(format!("there are {several} of them"))),
            }
        })
    }
}

impl Drop for Page {
    /// Deletes the page's profile, and keeps the browser for the next test. If this fails, the browser stops.
    fn drop(&mut self) {
        let Some(running) = self.running.take() else { return };
        let profile = json!({ "userContext": self.user_context });
        if running.connection().command("browser.removeUserContext", &profile).is_ok() {
            running.give_back();
        }
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
