//! The classic WebDriver, for WebKit: its driver does not know WebDriver BiDi.
//!
//! The tests are written with BiDi. This translates the commands that they need, so that the same tests run in
//! all browsers. What the classic WebDriver cannot do fails with a clear message.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::{Value, json};
use ureq::Agent;
use xtask::failure::{Failure, OrFail, Outcome};

use crate::console::{Level, Report};

type Answer = ureq::http::Response<ureq::Body>;

/// The key under which WebDriver names an element.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";
const ANSWERS_WITHIN: Duration = Duration::from_secs(120);
/// The name of the window. Frames have the names of their elements.
const WINDOW: &str = "window";

/// A connection to a driver. Each profile is a session of its own, with a new browser.
pub(crate) struct Classic {
    agent: Agent,
    driver: String,
    capabilities: Value,
    session: Mutex<Session>,
    /// Whether the driver has left a command without an answer. Then it is not asked again, because each answer
    /// would be waited for as long.
    hangs: AtomicBool,
}

#[derive(Default)]
struct Session {
    id: String,
    /// The window or the frame to which commands apply now.
    context: String,
    /// The reports of the pages that are no longer open.
    reports: Vec<Report>,
}

impl Classic {
    /// Connects to the driver at this port, which starts browsers with these capabilities.
    pub(crate) fn open(port: u16, capabilities: Value) -> Outcome<Self> {
        let settings = Agent::config_builder()
            .http_status_as_error(false)
            .proxy(None)
            .timeout_global(Some(ANSWERS_WITHIN));
        let agent = settings.build().new_agent();
        let driver = format!("http://127.0.0.1:{port}");
        agent.get(format!("{driver}/status")).call().or_fail("the driver does not answer")?;
        Ok(Self { agent, driver, capabilities, session: Mutex::default(), hangs: AtomicBool::new(false) })
    }

    pub(crate) fn hangs(&self) -> bool {
        self.hangs.load(Ordering::Relaxed)
    }

    fn session(&self) -> MutexGuard<'_, Session> {
        self.session.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// All reports of this session, as the server's script has noted them.
    pub(crate) fn reports(&self) -> Outcome<Vec<Report>> {
        let mut session = self.session();
        self.take_reports(&mut session)?;
        Ok(session.reports.clone())
    }

    pub(crate) fn forget_reports(&self) {
        let mut session = self.session();
        // Reports that cannot be read are as good as forgotten.
        let _ = self.take_reports(&mut session);
        session.reports.clear();
    }

    /// Takes the reports from the open page, before it is gone.
    fn take_reports(&self, session: &mut Session) -> Outcome {
        if session.id.is_empty() {
            return Ok(());
        }
        self.enter(session, WINDOW)?;
        let take = json!({ "script": "return window.recraftReports?.splice(0) ?? [];", "args": [] });
        let taken = self.post(&format!("/session/{}/execute/sync", session.id), &take)?;
        session.reports.extend(taken.as_array().into_iter().flatten().map(|report| Report {
            level: if report[0] == "error" { Level::Error } else { Level::Warning },
            text: text(&report[1]),
            place: String::new(),
        }));
        Ok(())
    }

    /// Carries out a command of WebDriver BiDi.
    pub(crate) fn command(&self, method: &str, parameters: &Value) -> Outcome<Value> {
        let mut session = self.session();
        if let Some(context) = parameters["context"].as_str().or(parameters["target"]["context"].as_str()) {
            self.enter(&mut session, context)?;
        }
        let id = session.id.clone();
        let post = |path: &str, body: Value| self.post(&format!("/session/{id}/{path}"), &body);
        match method {
            "session.status" => Ok(Value::Null),
            "browser.createUserContext" => {
                let body = json!({ "capabilities": { "alwaysMatch": self.capabilities } });
                let made = self.post("/session", &body)?;
                let id = text(&made["sessionId"]);
                *session = Session { id, context: WINDOW.to_owned(), reports: Vec::new() };
                Ok(json!({ "userContext": session.id }))
            }
            "browser.removeUserContext" => {
                self.ask(|| self.agent.delete(format!("{}/session/{id}", self.driver)).call())
            }
            "browsingContext.create" => Ok(json!({ "context": WINDOW })),
            "browsingContext.navigate" => {
                self.take_reports(&mut session)?;
                post("url", json!({ "url": parameters["url"] }))
            }
            "browsingContext.setViewport" => post("window/rect", parameters["viewport"].clone()),
            "browsingContext.captureScreenshot" => {
                let path = format!("{}/session/{id}/screenshot", self.driver);
                Ok(json!({ "data": self.ask(|| self.agent.get(path).call())? }))
            }
            "browsingContext.locateNodes" => {
                let locator = &parameters["locator"];
                if locator["type"] != "css" {
                    return Err(cannot("find elements by their role"));
                }
                let place = parameters["startNodes"][0]["sharedId"].as_str();
                let path = place.map_or_else(|| "elements".into(), |id| format!("element/{id}/elements"));
                let found = post(&path, json!({ "using": "css selector", "value": locator["value"] }))?;
                let nodes = found.as_array().into_iter().flatten();
                Ok(
                    json!({ "nodes": nodes.map(|node| json!({ "sharedId": node[ELEMENT] })).collect::<Vec<_>>() }),
                )
            }
            "input.performActions" => post("actions", json!({ "actions": parameters["actions"] })),
            // WebKit goes on counting clicks after this command. Only a pause ends a double click there.
            "input.releaseActions" => {
                let pause = json!({ "type": "pause", "duration": 600 });
                post("actions", json!({ "actions": [{ "type": "none", "id": "clock", "actions": [pause] }] }))
            }
            "input.setFiles" => {
                let files = parameters["files"].as_array().into_iter().flatten().map(text);
                let path = format!("element/{}/value", text(&parameters["element"]["sharedId"]));
                post(&path, json!({ "text": files.collect::<Vec<_>>().join("\n") }))
            }
            "script.callFunction" => {
                let given = parameters["arguments"].as_array().into_iter().flatten();
                let given: Vec<Value> = given.map(argument).collect();
                let answer = post("execute/async", json!({ "script": script(parameters), "args": given }))?;
                Ok(result(&answer))
            }
            _ => Err(cannot(method)),
        }
    }

    /// Makes the next commands apply to the window, or to the frame of an element.
    fn enter(&self, session: &mut Session, context: &str) -> Outcome {
        if session.context == context {
            return Ok(());
        }
        let path = format!("/session/{}/frame", session.id);
        self.post(&path, &json!({ "id": null }))?;
        if context != WINDOW {
            self.post(&path, &json!({ "id": { ELEMENT: context } }))?;
        }
        context.clone_into(&mut session.context);
        Ok(())
    }

    fn post(&self, path: &str, body: &Value) -> Outcome<Value> {
        let address = format!("{}{path}", self.driver);
        let request = self.agent.post(address).content_type("application/json");
        self.ask(|| request.send(body.to_string()))
    }

    fn ask(&self, request: impl FnOnce() -> Result<Answer, ureq::Error>) -> Outcome<Value> {
        if self.hangs() {
            return Err(Failure::new("the driver has stopped answering"));
        }
        let answer = request().inspect_err(|_| self.hangs.store(true, Ordering::Relaxed));
        value_of(answer.or_fail("the driver does not answer")?)
    }
}

fn value_of(mut answer: Answer) -> Outcome<Value> {
    let is_done = answer.status().is_success();
    // A picture can be large.
    let body = answer.body_mut().with_config().limit(u64::MAX).read_to_string();
    let mut answer: Value = serde_json::from_str(&body.or_fail("the driver's answer cannot be read")?)
        .or_fail("the driver's answer is not JSON")?;
    let value = answer["value"].take();
    if is_done {
        return Ok(value);
    }
    let error = &value["error"];
    let message = &value["message"];
    Err(Failure::new(format!("the browser refuses a command: {error}: {message}")))
}

fn cannot(what: &str) -> Failure {
    Failure::new(format!("WebKit's driver cannot do this: {what}")).advice("run this test in another browser")
}

/// The body of a script that calls a function, and gives its result or its error to WebDriver.
fn script(parameters: &Value) -> String {
    let function = text(&parameters["functionDeclaration"]);
    format!(
        "const given = [...arguments], done = given.pop();
         Promise.resolve().then(() => ({function})(...given))
            .then((value) => done({{ value: value ?? null }}), (error) => done({{ error: String(error) }}));"
    )
}

/// An argument of a script, from the format of BiDi.
fn argument(given: &Value) -> Value {
    match given["sharedId"].as_str() {
        Some(id) => json!({ ELEMENT: id }),
        None => given["value"].clone(),
    }
}

/// The result of a script, in the format of BiDi.
fn result(answer: &Value) -> Value {
    match &answer["error"] {
        Value::String(error) => json!({ "type": "exception", "exceptionDetails": { "text": error } }),
        _ => match answer["value"][ELEMENT].as_str() {
            Some(id) => json!({ "result": { "sharedId": id } }),
            None => json!({ "result": { "value": answer["value"] } }),
        },
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
