//! `cargo xtask bench` and `cargo xtask shots`: programs of the end-to-end crate that control a browser.
//!
//! They are separate programs, so that `cargo xtask serve` does not compile what only they need.

use crate::failure::{Failure, Outcome};
use crate::page::Form;
use crate::setup::{self, Browser};
use crate::{page, process};

/// The environment variable that tells the browser tests and tools which form of the page they use.
pub const PAGE: &str = "RECRAFT_PAGE";

/// Installs the tools and the browser, builds the page, and runs one of these programs with these arguments.
pub fn run(program: &str, arguments: &[String]) -> Outcome {
    // A picture looks the same in both forms. Speed does not.
    let form = if program == "shots" { Form::Quick } else { Form::Release };
    setup::for_page_in(form, chosen_browser(arguments)?)?;
    page::build(form)?;
    let mut cargo = process::cargo();
    cargo.args(["run", "--package", "recraft-e2e", "--bin", program, "--"]).args(arguments);
    process::run(cargo.env(PAGE, form.name()))
}

fn chosen_browser(arguments: &[String]) -> Outcome<Browser> {
    let Some(at) = arguments.iter().position(|argument| argument == "--browser") else {
        return Ok(Browser::Chromium);
    };
    let name = arguments.get(at + 1).map_or("", String::as_str);
    Browser::named(name).ok_or_else(|| {
        Failure::new(format!("there is no browser called “{name}”"))
            .at("--browser")
            .advice("say chromium, firefox or webkit")
    })
}
