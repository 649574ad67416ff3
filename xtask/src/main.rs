//! The commands of the project. `cargo xtask help` lists them.

use std::process::ExitCode;

use clap::Parser;
use xtask::failure::{Outcome, exit_code};
use xtask::options::{Command, Options};
use xtask::page::Form;
use xtask::{book, browser_tools, bundle, complete, package, page, serve, setup, size, test, words};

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
        Command::Bundle => bundle::bundle(),
        Command::Package(options) => package::package(&options),
        Command::Size { json } => size::size(json),
        Command::Test(tests) => test::test(&tests),
        Command::Words => words::words(),
        Command::Bench { options } => browser_tools::run("bench", &options),
        Command::Shots { options } => browser_tools::run("shots", &options),
    }
}
