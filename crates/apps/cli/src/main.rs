//! `recraft`: the simulator on the command line.
//!
//! Results go to the standard output, and the progress goes to the standard error. The exit status is the
//! [`verdict`].
//!
//! [`student_raft`] is `recraft test`. It gets the messages of a student's Raft, from a tap in Go or from processes.

mod check;
mod combine;
mod compare;
mod embed;
mod exam;
mod explore;
mod figure_5;
mod files;
mod film;
mod grade;
mod history;
mod interrupt;
mod library;
mod link;
mod markdown;
mod open;
mod output;
mod overview;
mod render;
mod report;
mod run;
mod scorm;
mod student_raft;
mod trace;
mod verdict;
mod what_if;

use std::process::ExitCode;

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

use crate::verdict::Verdict;

/// Watch, control, break and understand Raft and ReCraft, without a browser.
#[derive(Debug, Parser)]
#[command(
    name = "recraft",
    version,
    about,
    after_help = "\
`recraft COMMAND --help` shows the options of a command.
Exit status: 0 if everything passed, 1 if an expectation or a check failed, 2 if the input or the options are wrong, 130 if interrupted.
A scenario is a file, or the name of one that this program contains: `recraft list` shows them, and `recraft run merge` plays one. With `--json`, `run` prints its result for other programs."
)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run scenarios, and report whether everything went as they expect
    Run(run::Options),
    /// List the scenarios, lessons and tasks that this program contains
    List(library::Options),
    /// Check scenarios for errors, and play the solutions of tasks
    Check(check::Options),
    /// Say whether the logs of a slide can occur, and print the scenario that leads to them
    History(history::Options),
    /// Grade the tasks and answers that students handed in
    Grade(grade::Options),
    /// Draw a scenario as SVG: one moment, an animation, a film strip, or a space-time diagram
    Render(render::Options),
    /// Read the log of any Raft cluster, and name the rule that was broken first
    Trace(trace::Options),
    /// Test your own Raft: name the rule that it breaks, with the messages that prove it
    Test(student_raft::Options),
    /// Open a trace, a log or a scenario in your browser, without a server
    Open(open::Options),
    /// Print a link that opens a scenario in your lab
    Link(embed::LinkOptions),
    /// Print the HTML of a figure: a picture of a scenario that links to your lab
    Embed(embed::EmbedOptions),
    /// Draw the film of a live figure, and print its element for your page
    Film(film::Options),
    /// Replace the scenarios in Markdown files with pictures and links
    Markdown(markdown::Options),
    /// Pack lessons and tasks as a SCORM module for learning platforms
    Scorm(scorm::Options),
    /// Write an exam to print, with a key that the simulator has computed
    Exam(exam::Options),
    /// Play an experiment with many seeds, and compare its cases
    WhatIf(what_if::Options),
    /// Search for bugs with random runs that are full of faults and reconfigurations
    Explore(explore::Options),
    /// Add up the reports of a search that ran on several machines
    Combine(combine::Options),
    /// Compare how ReCraft and a stop-and-coordinate manager split and merge clusters
    Compare(compare::Options),
    /// Print Figure 5 of the ReCraft paper as a table: the votes that a membership change needs
    #[command(name = "figure-5")]
    Figure5(figure_5::Options),
}

fn main() -> ExitCode {
    let given = overview::with_groups(Arguments::command()).get_matches();
    let arguments = Arguments::from_arg_matches(&given).unwrap_or_else(|error| error.exit());
    let result = match arguments.command {
        Command::Run(options) => run::run(&options),
        Command::List(options) => Ok(library::list(&options)),
        Command::Check(options) => Ok(check::run(&options)),
        Command::History(options) => history::run(&options),
        Command::Grade(options) => grade::run(&options),
        Command::Render(options) => render::run(&options),
        Command::Trace(options) => trace::run(&options),
        Command::Test(options) => student_raft::run(&options),
        Command::Open(options) => open::run(&options),
        Command::Link(options) => embed::print_link(&options),
        Command::Embed(options) => embed::print_html(&options),
        Command::Film(options) => film::run(&options),
        Command::Markdown(options) => Ok(markdown::run(&options)),
        Command::Scorm(options) => scorm::run(&options),
        Command::Exam(options) => exam::run(&options),
        Command::WhatIf(options) => what_if::run(&options),
        Command::Explore(options) => explore::run(&options),
        Command::Combine(options) => combine::run(&options),
        Command::Compare(options) => compare::run(&options),
        Command::Figure5(options) => Ok(figure_5::run(&options)),
    };
    Verdict::of(result).into()
}
