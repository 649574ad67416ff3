//! A run as a JSON file with readable names. `docs/formats.md` and `docs/run-file.schema.json` describe it.

use std::fmt;

use recraft_history::Moment;
use recraft_sim::codec::LASTS_US_MAX;
use recraft_sim::command::TimedCommand;
use recraft_sim::run::Run;
use recraft_sim::setup::{Setup, SetupError};
use serde::{Deserialize, Serialize};

/// The value of the field `format`.
pub const FORMAT: &str = "recraft-run-file";
/// The version of the format. A change that removes a field or changes its meaning needs a new version. New
/// fields do not.
pub const VERSION: u32 = 1;
/// The largest file that is read, in bytes.
pub const BYTES_MAX: usize = 1_000_000;

/// A run with its title, and the moment that is shown first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunFile {
    pub title: Option<String>,
    pub run: Run,
    pub at: Moment,
}

/// The fields that every version has.
#[derive(Deserialize)]
struct Head {
    format: String,
    /// If it is no whole number, reading the body says so, and where.
    #[serde(default)]
    version: serde_json::Value,
}

#[derive(Serialize, Deserialize)]
struct Body<'a> {
    #[serde(borrow)]
    format: std::borrow::Cow<'a, str>,
    version: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    title: Option<String>,
    #[serde(default)]
    at_us: u64,
    /// The number of commands before the moment that is shown. If it is missing, all commands up to that time
    /// count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    given: Option<usize>,
    setup: Setup,
    commands: Vec<TimedCommand>,
}

/// Why a file cannot be read, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BadFile {
    /// Counted from 1.
    pub line: usize,
    /// In bytes, counted from 1.
    pub column: usize,
    pub what: Wrong,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// It has more than [`BYTES_MAX`] bytes.
    TooLong,
    /// It is not the JSON of a run. The text says what was found, and what was expected.
    Json(String),
    Format,
    Version(u32),
    /// A run cannot start with this setup.
    Setup(SetupError),
    /// A command or the moment to show is more than one day after the beginning.
    Late,
}

impl fmt::Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => {
                write!(f, "a run file can have at most {BYTES_MAX} bytes, and this one has more")
            }
            Self::Json(what) => write!(f, "this is not the JSON of a run: {what}"),
            Self::Format => write!(f, "this is not a run file: its `format` is not \"{FORMAT}\""),
            Self::Version(version) => {
                write!(f, "this run file has version {version}, but only version {VERSION} is supported")
            }
            Self::Setup(_) => f.write_str("its `setup` is not valid"),
            Self::Late => f.write_str("a run can last at most one day: 86400000000 microseconds"),
        }
    }
}

/// Writes a run as the text of a file.
#[must_use]
pub fn write(file: &RunFile) -> String {
    let RunFile { title, run, at } = file.clone();
    let body = Body {
        format: FORMAT.into(),
        version: VERSION,
        title,
        at_us: at.at_us,
        given: Some(at.given.min(run.commands.len())),
        setup: run.setup,
        commands: run.commands,
    };
    // This cannot fail: there are only numbers, strings and lists.
    serde_json::to_string_pretty(&body).unwrap_or_default() + "\n"
}

/// Reads the text of a file.
///
/// # Errors
/// Says what is wrong, and where.
pub fn read(text: &str) -> Result<RunFile, BadFile> {
    let bad = |what| BadFile { line: 1, column: 1, what };
    if text.len() > BYTES_MAX {
        return Err(bad(Wrong::TooLong));
    }
    // Check the version first. Otherwise, a new field of another version would look like a mistake.
    match serde_json::from_str::<Head>(text) {
        Ok(head) if head.format != FORMAT => return Err(bad(Wrong::Format)),
        Ok(head) => {
            if let Ok(version) = u32::deserialize(&head.version)
                && version != VERSION
            {
                return Err(bad(Wrong::Version(version)));
            }
        }
        Err(error) if error.is_data() => return Err(bad(Wrong::Format)),
        Err(error) => return Err(json(&error)),
    }
    let body: Body<'_> = serde_json::from_str(text).map_err(|error| json(&error))?;
    body.setup.check().map_err(|error| bad(Wrong::Setup(error)))?;
    let last_us = body.commands.iter().map(|timed| timed.at_us).max().unwrap_or(0);
    if last_us.max(body.at_us) > LASTS_US_MAX {
        return Err(bad(Wrong::Late));
    }
    let at = Moment { at_us: body.at_us, given: body.given.unwrap_or(usize::MAX) };
    Ok(RunFile { title: body.title, run: Run { setup: body.setup, commands: body.commands }, at })
}

fn json(error: &serde_json::Error) -> BadFile {
    let said = if error.is_eof() { "it is incomplete".to_owned() } else { error.to_string() };
    let what = said.rsplit_once(" at line ").map_or(said.as_str(), |(what, _)| what).to_owned();
    BadFile { line: error.line().max(1), column: error.column().max(1), what: Wrong::Json(what) }
}
