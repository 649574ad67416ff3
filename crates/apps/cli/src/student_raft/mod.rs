//! `recraft test`: judges a student's own Raft by its messages.
//!
//! There are two sources of messages. The [`tap`] listens while the tests of a course run. The [`runner`] starts
//! programs that speak Maelstrom's protocol, and is their network. Both give the messages to a
//! [`Recorder`](recraft_trace::wire::Recorder), so the terminal and the page use the same rules.

mod invocation;
mod process_group;
mod race;
mod report;
mod runner;
mod scratch;
mod tap;

use std::ffi::OsString;
use std::path::PathBuf;

use clap::Args;
use clap::builder::PossibleValuesParser;
use recraft_figure::moment;

use crate::embed::Lab;
use crate::interrupt;
use crate::verdict::Verdict;

use invocation::Invocation;
use report::Report;

/// The usual folder for the traces.
pub(crate) const FOLDER: &str = "recraft-test";

#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  recraft test -- make RUN=\"-run 3B\" raft1   the labs of MIT 6.5840 since 2026, in the folder src
  recraft test -- go test -run 3B            earlier labs, and other courses that use labrpc
  recraft test -- python3 raft.py            a program that speaks Maelstrom's protocol

Exit status: that of the course's tests if they fail. If not: 1 if a rule is broken, 2 after a crash or a data race \
or if anything was not tested, and otherwise 0.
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
    fn has_options_of_node(&self) -> bool {
        !self.only.is_empty() || self.random.is_some() || self.patience.is_some()
    }

    fn is_course(&self, invocation: &Invocation) -> bool {
        if invocation.runs_go_test() || self.labrpc.is_some() {
            return true;
        }
        // `make` can also start a node.
        invocation.runs_make() && !self.has_options_of_node() && (self.late || tap::labrpc(self).is_ok())
    }
}

pub(crate) fn run(options: &Options) -> Result<Verdict, String> {
    let invocation = Invocation::read(&options.command)?;
    let is_course = options.is_course(&invocation);
    if is_course && options.has_options_of_node() {
        return Err(
            "--only, --random and --patience are for a node. The tests of a course make their own faults"
                .into(),
        );
    }
    if !is_course && options.late {
        return Err(
            "--late is for the tests of a course. If a script starts them, add --labrpc FILE.go".into()
        );
    }
    interrupt::listen();
    let mut report = Report::new(options, if is_course { "test" } else { "situation" });
    let mut status = None;
    if is_course {
        status = tap::run(options, &invocation, &mut report)?;
    } else {
        runner::run(options, &invocation.with_silent_make(), &mut report)?;
    }
    let verdict = report.end();
    Ok(status.map_or(verdict, Verdict::OfCommand))
}
