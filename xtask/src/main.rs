//! The commands of the project. `cargo xtask help` lists them.

use std::env;
use std::process::ExitCode;

use clap::Parser;
use xtask::failure::{Outcome, exit_code};
use xtask::options::{Command, Options};
use xtask::page::Form;
use xtask::{book, browser_tools, complete, page, process, serve, setup, test, words};

fn main() -> ExitCode {
    exit_code(run(Options::parse().command))
}

fn run(command: Command) -> Outcome {
    match command {
        Command::Serve { port, watch } => serve::serve(port, watch),
        Command::Build { quick } => {
            let form = Form::quick_if(quick);
            setup::for_page(form)?;
            page::build(form)
        }
        Command::Complete => complete::complete_for_trunk(),
        Command::Book => book::book(),
        Command::Bundle | Command::Package(_) | Command::Size { .. } => {
            process::pass_on(process::pack().args(env::args_os().skip(1)))
        }
        Command::Test(tests) => test::test(&tests),
        Command::Words => words::words(),
        Command::Bench { options } => browser_tools::run("bench", &options),
        Command::Shots { options } => browser_tools::run("shots", &options),
    }
}
