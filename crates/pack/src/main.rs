//! `xtask` starts this program with its own arguments.

use std::process::ExitCode;

use clap::Parser;
use recraft_pack::{bundle, package, size};
use xtask::failure::{Failure, exit_code};
use xtask::options::{Command, Options};

fn main() -> ExitCode {
    exit_code(match Options::parse().command {
        Command::Bundle => bundle::bundle(),
        Command::Package(options) => package::package(&options),
        Command::Size { json } => size::size(json),
        _ => Err(Failure::new("this program only measures and packs").advice("use `cargo xtask`")),
    })
}
