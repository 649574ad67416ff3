//! `recraft history`: from the logs of a slide to the scenario that leads to them.

use std::path::Path;

use clap::Args;
use recraft_script::slide::Slide;
use recraft_script::{TEXT_MAX, decode};

use crate::files::{print, read};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
#[command(after_help = "\
Exit status: 0 with a history, 1 if the logs cannot exist, 2 if the lab cannot read them or cannot answer.

Examples:
  recraft history \"5 6 7 / 5 8 / 5 8\"
  recraft history slide.txt > history.scenario")]
pub(crate) struct Options {
    /// The logs with / between them, or a file with one line for each node; - is the standard input
    logs: String,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let slide =
        Slide::read(&text(&options.logs)?).map_err(|flaw| format!("line {}: {}", flaw.line, flaw.what))?;
    if slide.nodes() == 0 {
        return Err("there are no logs. Write one line for each node".into());
    }
    for reading in &slide.readings {
        eprintln!("{}", reading.words());
    }
    let term = slide.least_term();
    if let Err(objection) = slide.setup(term) {
        eprintln!("These logs cannot exist. {}", objection.why);
        return Ok(Verdict::Failed);
    }
    if slide.has_history() {
        eprintln!("{}", slide.verdict());
    }
    print(&slide.history(term)?);
    Ok(Verdict::Held)
}

fn text(logs: &str) -> Result<String, String> {
    let path = Path::new(logs);
    let looks_like_logs = logs.contains(' ') || logs.starts_with(|c: char| c.is_ascii_digit());
    if looks_like_logs && !path.exists() {
        return Ok(logs.replace('/', "\n"));
    }
    let bytes = read(path, TEXT_MAX as u64 + 1).map_err(|error| format!("cannot read {logs}: {error}"))?;
    if bytes.len() > TEXT_MAX {
        return Err(format!("{logs} is too large for the logs of a slide"));
    }
    decode(bytes).map_err(|_| format!("{logs} is not a text file"))
}
