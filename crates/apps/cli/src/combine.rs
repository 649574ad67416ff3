//! `recraft combine`: adds up the reports of a search that ran on several machines.

use std::path::{Path, PathBuf};

use clap::Args;
use recraft_search::explore::Report;

use crate::files::print;
use crate::output::{FileKind, paths, save};
use crate::verdict::Verdict;

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// The reports that `explore --report` wrote
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Write the combined report to this file. You can combine it again with others
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    /// Print the summary as one flat JSON object, like `explore --json`. Here, `jobs` is the number of parts
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let reports = options.files.iter().map(|file| read(file)).collect::<Result<Vec<Report>, String>>()?;
    let total = Report::combine(&reports)?;
    if let Some(file) = &options.output {
        let text = serde_json::to_string_pretty(&total).map_err(|error| error.to_string())? + "\n";
        save(file, FileKind::Json, &paths(&options.files), text)?;
    }
    let summary = &total.summary;
    let seed = total.campaign.seed;
    let shards = total.shards.len() as u64;
    let seconds = total.elapsed_seconds;
    print(&if options.json { summary.json(seed, shards, seconds) + "\n" } else { summary.table(seconds) });
    if !total.is_whole() {
        eprintln!("recraft: these reports contain only {} of the {} runs", summary.runs, total.campaign.runs);
    }
    Ok(if summary.passed() { Verdict::Held } else { Verdict::Failed })
}

fn read(file: &Path) -> Result<Report, String> {
    let of_file = |error: &dyn std::fmt::Display| format!("{}: {error}", file.display());
    let text = std::fs::read_to_string(file).map_err(|error| of_file(&error))?;
    serde_json::from_str(&text).map_err(|error| of_file(&error))
}
