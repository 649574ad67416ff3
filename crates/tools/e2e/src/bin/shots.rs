//! `cargo xtask shots`: takes pictures of the built page in three sizes, light and dark.

use std::fs;
use std::path::PathBuf;
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

use clap::Parser;
use recraft_e2e::{Browser, Look, OrFail, Outcome, Page, Scheme, Size, exit_code};

/// Take pictures of the page in three sizes, light and dark
#[derive(Debug, Parser)]
#[command(name = "cargo xtask shots")]
struct Options {
    /// The folder for the pictures
    #[arg(long, default_value = "target/shots")]
    out: PathBuf,
    /// The page's query, such as preset=five&play=1
    #[arg(long, default_value = "")]
    query: String,
    /// How many seconds the page runs before the picture
    #[arg(long, default_value_t = 0.0)]
    after: f64,
    /// A script that runs when the page is ready
    #[arg(long, value_name = "JS")]
    run: Option<String>,
    /// The browser
    #[arg(long, value_enum, default_value = "chromium")]
    browser: Browser,
}

fn main() -> ExitCode {
    exit_code(take_pictures(&Options::parse()))
}

fn take_pictures(options: &Options) -> Outcome {
    fs::create_dir_all(&options.out).or_fail("the folder for the pictures cannot be made")?;
    for scheme in Scheme::ALL {
        let page = Page::start(options.browser, &Look { scheme, ..Look::default() })?;
        for size in Size::ALL {
            page.resize(size)?;
            page.open(&options.query)?;
            if let Some(script) = &options.run {
                page.script::<serde_json::Value>(script)?;
            }
            thread::sleep(
                Duration::try_from_secs_f64(options.after).or_fail("--after needs a number of seconds")?,
            );
            let file = options.out.join(format!("{}-{}.png", size.name, scheme.name()));
            page.save_picture(&file)?;
            println!("{}", file.display());
        }
        for report in page.trouble()? {
            eprintln!("the browser reported {report}");
        }
    }
    Ok(())
}
