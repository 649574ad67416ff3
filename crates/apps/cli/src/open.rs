//! `recraft open`: shows a trace or a scenario in the browser, without a server.
//!
//! Systems drop the part after `#` when they open a file. So this writes a copy of the one-file lab that contains what
//! it must open. `xtask/src/bundle.js` reads it there.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, fs, thread};

use base64ct::{Base64, Encoding as _};
use clap::Args;
use flate2::Compression;
use flate2::write::{DeflateEncoder, GzEncoder};
use recraft_figure::{link, moment_at};
use recraft_scenario::play_in_its_edition;
use recraft_share::{Packing, text};
use recraft_trace::{Source, plain};

use crate::files::{Bad, complain, load, print, private_folder, read_log};
use crate::output::{FileKind, save};
use crate::verdict::Verdict;
use crate::{library, student_raft};

const PAGE: &str = "recraft-lab.html";
/// The page looks for this element. A lab from before this command does not contain the name.
const OPENING: &str = "recraft-opening";
/// The limits of the page, in bytes: for a log, and for a log in a link.
const LOG_MAX: usize = 60_000_000;
const LINKED_MAX: u64 = 2_000_000;
/// A longer link would fill the terminal.
const LINK_MAX: usize = 8_000;

#[derive(Debug, Args)]
#[command(after_help = "\
The command puts your file into a copy of recraft-lab.html and opens that page in your browser, or in the program set in BROWSER. \
With --output, it only saves the page, which you can then share.")]
pub(crate) struct Options {
    /// A trace, a log, a scenario, or a name from `recraft list` (default: the lab with a new cluster)
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
    /// The lab as one file (default: recraft-lab.html beside this program)
    #[arg(long, value_name = "FILE.html", env = "RECRAFT_PAGE")]
    page: Option<PathBuf>,
    /// Write the page to this file, and do not start a browser
    #[arg(short, long, value_name = "FILE.html")]
    output: Option<PathBuf>,
}

/// What the page opens.
struct Opening {
    /// The end of its address, from `?` or `#`.
    address: String,
    /// The name of a log in the first line, and then its text.
    log: Option<String>,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let opening = match &options.file {
        None => Opening { address: String::new(), log: None },
        Some(file) => match opening(file) {
            Ok(opening) => opening,
            Err(bad) => return Ok(complain(file, &bad)),
        },
    };
    let html = with_opening(options, &opening)?;
    let path = match (&options.output, &options.file) {
        (Some(path), _) => path.clone(),
        // Some browsers cannot read the temporary folder of the system.
        (_, Some(file)) if file.parent().is_some_and(|folder| folder.ends_with(student_raft::FOLDER)) => {
            file.with_added_extension("html")
        }
        _ => private_folder()?.join(PAGE),
    };
    let page = page_file(options);
    let inputs: Vec<&Path> = options.file.as_deref().into_iter().chain([page.as_path()]).collect();
    save(&path, FileKind::Html, &inputs, html)?;
    let path = std::path::absolute(&path).unwrap_or(path);
    if options.output.is_none() && !show(&path) {
        eprintln!("recraft: no browser could be started. Open this file in your browser:");
    }
    print(&format!("{}\n", path.display()));
    Ok(Verdict::Held)
}

fn opening(file: &Path) -> Result<Opening, Bad> {
    let at = |address| Ok(Opening { address, log: None });
    if let Some(query) = library::query_of_homework(file).map_err(Bad::File)? {
        return at(format!("?{query}"));
    }
    if let Some(lesson) = library::lesson(file) {
        return at(format!("?lesson={lesson}"));
    }
    let bad = match load(file) {
        Ok(scenario) => {
            let report = play_in_its_edition(&scenario);
            // The page is the best place to see why a scenario fails, so it opens all the same.
            Verdict::of_scenario(file, &report);
            let moment = crate::link::moment(file, &report).unwrap_or_else(|| moment_at(&report, 0));
            let link = link("", &scenario.text, &report, moment).map_err(Bad::File)?;
            return at(link.trim_start_matches('/').to_owned());
        }
        Err(bad) => bad,
    };
    if !file.is_file() {
        return Err(bad);
    }
    let Ok(text) = read_log(file).map(plain) else { return Err(bad) };
    let first =
        text.lines().find(|line| !line.trim().is_empty() && !line.starts_with('#')).unwrap_or_default();
    if first.starts_with("recraft ") || file.extension().is_some_and(|extension| extension == "scenario") {
        return Err(bad);
    }
    if text.len() > LOG_MAX {
        let limit = LOG_MAX / 1_000_000;
        return Err(Bad::File(format!(
            "the page reads at most {limit} MB. `recraft trace` reads larger files"
        )));
    }
    let name = file.file_name().unwrap_or_default().to_string_lossy().replace('\n', " ");
    recraft_trace::open(&[Source { name: &name, text: &text }]).map_err(|why| Bad::File(why.to_string()))?;
    Ok(Opening { address: "#log-inside".into(), log: Some(format!("{name}\n{text}")) })
}

/// The lab as one file.
fn page_file(options: &Options) -> PathBuf {
    let beside = || Some(env::current_exe().and_then(fs::canonicalize).ok()?.with_file_name(PAGE));
    options.page.clone().or_else(beside).unwrap_or_else(|| PAGE.into())
}

fn with_opening(options: &Options, opening: &Opening) -> Result<String, String> {
    let page = page_file(options);
    let get = format!(
        "{PAGE} is in the archive of this program, and on the Releases page of its repository. In a copy of the \
         project, `cargo xtask bundle` makes it. Put it beside this program, or name it with --page"
    );
    let mut html =
        fs::read_to_string(&page).map_err(|error| format!("{}: {error}.\n{get}", page.display()))?;
    let is_fresh = html.contains(OPENING) && !html.contains(&format!("id=\"{OPENING}\""));
    let head = match html.find("<script") {
        Some(head) if is_fresh => head,
        _ => return Err(format!("{} is not the lab of this version.\n{get}", page.display())),
    };
    // Browsers do not run scripts of this type, and neither an address nor base64 contains `<`.
    let block = |id: &str, text: &str| format!("<script type=\"text/plain\" id=\"{id}\">{text}</script>");
    let mut blocks = block(OPENING, &opening.address);
    if let Some(log) = &opening.log {
        let mut packer = GzEncoder::new(Vec::new(), Compression::fast());
        let packed = packer
            .write_all(log.as_bytes())
            .and_then(|()| packer.finish())
            .map_err(|error| error.to_string())?;
        blocks += &block("file log-inside.txt", &Base64::encode_string(&packed));
    }
    html.insert_str(head, &blocks);
    Ok(html)
}

/// Returns whether a browser has started, as far as this can be known.
fn show(page: &Path) -> bool {
    let usual = if cfg!(target_os = "macos") {
        "open"
    } else if cfg!(windows) {
        "explorer"
    } else {
        "xdg-open"
    };
    let mut browser =
        Command::new(env::var_os("BROWSER").filter(|name| !name.is_empty()).unwrap_or_else(|| usual.into()));
    let started = browser.arg(page).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    let Ok(mut browser) = started else { return false };
    // A browser that was not running before does not end.
    let status = (0..50).find_map(|_| {
        thread::sleep(Duration::from_millis(20));
        browser.try_wait().ok().flatten()
    });
    // Explorer always reports an error.
    cfg!(windows) || status.is_none_or(|status| status.success())
}

/// A link that contains a log. `None` if it would be too long.
pub(crate) fn link_to_log(lab: &str, log: &Path) -> Option<String> {
    if fs::metadata(log).ok()?.len() > LINKED_MAX {
        return None;
    }
    let mut packer = DeflateEncoder::new(Vec::new(), Compression::best());
    packer.write_all(&fs::read(log).ok()?).ok()?;
    let code = text::write(Packing::Deflated, &packer.finish().ok()?);
    let page = lab.split(['#', '?']).next()?;
    let slash = if page.ends_with('/') || page.ends_with(".html") { "" } else { "/" };
    (code.len() <= LINK_MAX).then(|| format!("{page}{slash}#log={code}"))
}
