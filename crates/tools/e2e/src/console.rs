//! The reports of a browser: its console, uncaught exceptions and failed requests.

use std::fmt;

use serde_json::Value;

/// The event that reports an entry of Chromium's own log, such as a violation of the security policy.
pub(crate) const CHROMIUM_LOG: &str = "goog:cdp.Log.entryAdded";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    Info,
    Warning,
    /// Also an uncaught exception, an unhandled rejection or a failed request.
    Error,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    pub level: Level,
    pub text: String,
    /// The address from which it comes, if it is known.
    pub place: String,
}

impl fmt::Display for Report {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let level = match self.level {
            Level::Info => "info",
            Level::Warning => "warning",
            Level::Error => "error",
        };
        write!(out, "{level}: {}", self.text)?;
        if self.place.is_empty() { Ok(()) } else { write!(out, " ({})", self.place) }
    }
}

impl Report {
    /// The report in an event of WebDriver BiDi, if there is one.
    pub(crate) fn from_event(method: &str, event: &Value) -> Option<Self> {
        match method {
            "log.entryAdded" => Some(Self::from_log_entry(event)),
            "network.responseStarted" => Self::from_response(event),
            "network.fetchError" => Self::from_fetch_error(event),
            CHROMIUM_LOG => Self::from_chromium_log(&event["params"]["entry"]),
            _ => None,
        }
    }

    fn from_log_entry(event: &Value) -> Self {
        let level = match event["level"].as_str() {
            Some("error") => Level::Error,
            Some("warn") => Level::Warning,
            _ => Level::Info,
        };
        let frame = &event["stackTrace"]["callFrames"][0];
        let place = match frame["url"].as_str() {
            Some(url) => format!("{url}:{}", frame["lineNumber"]),
            None => String::new(),
        };
        Self { level, text: text(&event["text"]), place }
    }

    fn from_response(event: &Value) -> Option<Self> {
        let status = event["response"]["status"].as_u64()?;
        let place = text(&event["request"]["url"]);
        (status >= 400).then(|| Self {
            level: Level::Error,
            text: format!("the request failed: {status}"),
            place,
        })
    }

    /// Requests that the page has cancelled are not failures.
    fn from_fetch_error(event: &Value) -> Option<Self> {
        let error = text(&event["errorText"]);
        let given_up = error.contains("ABORTED");
        let place = text(&event["request"]["url"]);
        (!given_up).then(|| Self { level: Level::Error, text: format!("the request failed: {error}"), place })
    }

    /// An entry of Chromium's own log. `None` if WebDriver BiDi also reports it.
    fn from_chromium_log(entry: &Value) -> Option<Self> {
        let level = match entry["level"].as_str() {
            Some("error") => Level::Error,
            Some("warning") => Level::Warning,
            _ => Level::Info,
        };
        let source = entry["source"].as_str().unwrap_or_default();
        let told_elsewhere = matches!(source, "javascript" | "network");
        (!told_elsewhere).then(|| Self { level, text: text(&entry["text"]), place: source.to_owned() })
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
