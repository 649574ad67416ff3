//! Reads scenarios and runs from files, and prints text.

use std::io::{Error, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};

use flate2::read::MultiGzDecoder;
use recraft_experiment::Experiment;
use recraft_scenario::model::Scenario;
use recraft_scenario::{ScenarioError, TEXT_MAX, decode, parse, parse_as_of, setup_error, write};
use recraft_share::file::{self, RunFile, Wrong};

use crate::link::{Extent, Source};
use crate::verdict::Verdict;
use crate::{library, link};

/// The reason why a scenario cannot be loaded.
pub(crate) enum Bad {
    File(String),
    Text(Vec<ScenarioError>),
}

/// Reads a scenario from a file, or from the standard input if the path is `-`. If there is no such file, the path
/// can name a scenario that this program contains, or be a link to the lab.
pub(crate) fn load(path: &Path) -> Result<Scenario, Bad> {
    load_part(path, Extent::Whole)
}

/// Like [`load`], but the run of a link can end at the moment that the link shows.
pub(crate) fn load_part(path: &Path, extent: Extent) -> Result<Scenario, Bad> {
    if !path.exists()
        && let Some(linked) = path.to_str().and_then(|link| link::scenario(link, extent))
    {
        return parsed(&linked.map_err(Bad::File)?);
    }
    // Read only as much as a scenario can have, so that the error for a huge file comes at once. In UTF-16,
    // most characters take twice as many bytes.
    let bytes = match (read(path, 2 * TEXT_MAX as u64 + 3), library::text(path)) {
        (Ok(bytes), _) => bytes,
        (Err(_), Some(text)) => text.as_bytes().to_vec(),
        (Err(error), None) if error.kind() == ErrorKind::NotFound => {
            return Err(Bad::File(format!("{error}. `recraft list` shows the scenarios that need no file")));
        }
        (Err(error), None) => return Err(Bad::File(error.to_string())),
    };
    let is_huge = bytes.len() > 2 * TEXT_MAX + 2;
    let text = if is_huge { String::new() } else { text(bytes).map_err(Bad::File)? };
    if is_huge || text.len() > TEXT_MAX {
        let what = format!("a scenario can have at most {TEXT_MAX} bytes, and this one has more");
        return Err(Bad::File(what));
    }
    parsed(&scenario_of(text, extent)?)
}

/// Like [`load`], but an experiment must also be valid as a whole, and not only case by case.
pub(crate) fn load_whole(path: &Path) -> Result<Scenario, Bad> {
    let scenario = load(path)?;
    if scenario.is_experiment() {
        Experiment::read(&scenario.text).map_err(Bad::Text)?;
    }
    Ok(scenario)
}

fn parsed(Source { text, edition }: &Source) -> Result<Scenario, Bad> {
    edition.map_or_else(|| parse(text), |edition| parse_as_of(text, edition)).map_err(Bad::Text)
}

/// If the text begins with a brace, it is a run file in JSON. If it is one line with an address, it is a link. This
/// turns both into a scenario.
fn scenario_of(text: String, extent: Extent) -> Result<Source, Bad> {
    let is_link = text.trim_start().starts_with("http") && text.trim().lines().count() == 1;
    if let Some(linked) = is_link.then(|| link::scenario(&text, extent)).flatten() {
        return linked.map_err(Bad::File);
    }
    if !text.trim_start().starts_with('{') {
        return Ok(text.into());
    }
    let RunFile { title, run, at } = file::read(&text).map_err(|bad| {
        let why = if let Wrong::Setup(error) = &bad.what {
            format!(": {}", setup_error(error))
        } else {
            String::new()
        };
        Bad::File(format!("line {}, column {}: {}{why}", bad.line, bad.column, bad.what))
    })?;
    let text = write(&run, run.last_command_us().max(at.at_us));
    let text = match title {
        // In the scenario language, a title is one line without quotation marks.
        Some(title) => {
            let title: String =
                title.chars().filter(|c| *c != '"' && *c != '\\' && !c.is_control()).collect();
            text.replacen('\n', &format!("\ntitle \"{title}\"\n"), 1)
        }
        None => text,
    };
    Ok(text.into())
}

/// Reads at most `limit` bytes from a file, or from the standard input if the path is `-`.
pub(crate) fn read(path: &Path, limit: u64) -> std::io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if path.as_os_str() == "-" {
        std::io::stdin().lock().take(limit).read_to_end(&mut bytes)?;
    } else {
        std::fs::File::open(path)?.take(limit).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

/// Reads a log, which can be compressed with gzip, from a file or from the standard input.
pub(crate) fn read_log(path: &Path) -> std::io::Result<Vec<u8>> {
    const GZIP: [u8; 2] = [0x1f, 0x8b];
    const UNPACKED_MAX: u64 = 1_000_000_000;
    let bytes = read(path, u64::MAX)?;
    if !bytes.starts_with(&GZIP) {
        return Ok(bytes);
    }
    // If the file is cut off, its beginning can still be read.
    let mut text = Vec::new();
    match MultiGzDecoder::new(&bytes[..]).take(UNPACKED_MAX + 1).read_to_end(&mut text) {
        Err(error) if text.is_empty() => Err(error),
        _ if text.len() as u64 > UNPACKED_MAX => Err(Error::other(
            "it unpacks to more than 1 GB. Unpack it, and open only the time of the problem",
        )),
        _ => Ok(text),
    }
}

/// A new temporary folder that only this user can read.
pub(crate) fn private_folder() -> Result<PathBuf, String> {
    use std::hash::{BuildHasher as _, RandomState};
    let folder = std::env::temp_dir().join(format!("recraft-{:016x}", RandomState::new().hash_one(0)));
    let builder = &mut std::fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    builder.create(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(folder)
}

/// The bytes as text, without the byte order mark that some editors write.
fn text(bytes: Vec<u8>) -> Result<String, String> {
    let text = decode(bytes).map_err(|line| {
        format!("a scenario must be UTF-8 text, but line {line} is not; save the file again as UTF-8")
    })?;
    Ok(text.strip_prefix('\u{feff}').map_or_else(|| text.clone(), str::to_owned))
}

/// Prints to the standard error what is wrong with a file.
pub(crate) fn complain(path: &Path, bad: &Bad) -> Verdict {
    match bad {
        Bad::File(what) => eprintln!("recraft: {}: {what}", link::shown(path)),
        Bad::Text(errors) => errors.iter().for_each(|error| eprintln!("{}: {error}", link::shown(path))),
    }
    Verdict::BadInput
}

/// Shows the control characters of a text as `\u{1b}`. From someone else's file, they would be commands to the terminal.
pub(crate) fn printable(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        if c.is_control() && !matches!(c, '\n' | '\t') {
            shown.extend(c.escape_unicode());
        } else {
            shown.push(c);
        }
    }
    shown
}

/// Prints to the standard output. It ignores errors, because a program such as `head` can stop reading early.
pub(crate) fn print(text: &str) {
    let _ = std::io::stdout().lock().write_all(text.as_bytes());
}
