//! `recraft test`: judges a student's own Raft by its messages.
//!
//! There are two sources of messages. The [`tap`] listens while the tests of a course run. The [`runner`] starts
//! programs that speak Maelstrom's protocol, and is their network. Both give the messages to a
//! [`Recorder`](recraft_trace::wire::Recorder), so the terminal and the page use the same rules.

mod family;
mod report;
mod runner;
mod tap;

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use clap::Args;
use clap::builder::PossibleValuesParser;
use recraft_figure::moment;

use crate::embed::Lab;
use crate::interrupt;
use crate::verdict::Verdict;

use report::Report;

/// The usual folder for the traces.
pub(crate) const FOLDER: &str = "recraft-test";

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  recraft test -- go test -run 3B       the labs of MIT 6.5840, and of courses that use its labrpc
  recraft test -- python3 raft.py       a program that speaks Maelstrom's protocol

Exit status: that of the course's tests if they fail. Otherwise 1 if a rule is broken, 2 if nothing could be tested, and 0.
Ask your course whether it allows such help.")]
pub(crate) struct Options {
    /// The tests of your course, or the command that starts one node
    #[arg(required = true, trailing_var_arg = true, value_name = "COMMAND")]
    command: Vec<OsString>,
    /// With a course: delay some requests by up to 500 ms while its network is unreliable
    #[arg(long, conflicts_with_all = ["only", "random", "patience"])]
    late: bool,
    /// With a course: its network package (default: found for `go test` and `make`)
    #[arg(long, value_name = "FILE.go", conflicts_with_all = ["only", "random", "patience"])]
    labrpc: Option<PathBuf>,
    /// With a node: play only this situation; you can repeat this option
    #[arg(long, value_name = "NAME", value_delimiter = ',', value_parser = PossibleValuesParser::new(runner::names()))]
    only: Vec<String>,
    /// With a node: also make random faults for this time, such as 60s
    #[arg(long, value_name = "TIME", value_parser = moment)]
    random: Option<u64>,
    /// With a node: wait this long for each step (default: 30s, or 10s if its timeouts are short)
    #[arg(long, value_name = "TIME", value_parser = moment)]
    patience: Option<u64>,
    /// The folder for the traces
    #[arg(long, value_name = "FOLDER", default_value = FOLDER)]
    out: PathBuf,
    /// Print one JSON document; the output of a course goes to the standard error
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lab: Lab,
}

impl Options {
    fn is_course(&self) -> bool {
        let program = Path::new(&self.command[0]).file_stem().unwrap_or_default();
        let is_go_test = program == "go" && self.command.iter().any(|word| word == "test");
        is_go_test || program == "make" || self.labrpc.is_some()
    }
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let is_for_node = !options.only.is_empty() || options.random.is_some() || options.patience.is_some();
    if options.is_course() && is_for_node {
        return Err(
            "--only, --random and --patience are for a node. The tests of a course make their own faults"
                .into(),
        );
    }
    if !options.is_course() && options.late {
        return Err(
            "--late is for the tests of a course. If a script starts them, add --labrpc FILE.go".into()
        );
    }
    interrupt::listen();
    let mut report = Report::new(options);
    let status = if options.is_course() {
        tap::run(options, &mut report)?
    } else {
        runner::run(options, &mut report).map(|()| None)?
    };
    let verdict = report.end();
    Ok(status.map_or(verdict, Verdict::OfCommand))
}
