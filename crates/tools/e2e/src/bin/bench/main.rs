//! `cargo xtask bench`: measures the built page in headless Chromium without a GPU.
//!
//! Each number is the median of several measurements, with its spread and its goal. The benchmark also
//! measures a fixed calculation, at the start and at the end. So you can compare machines of different speed,
//! and see whether the machine was busy.
//!
//! - `simulator`: messages delivered per second by the page's WebAssembly program, without a picture
//!   (`measure=sim`);
//! - `history`: the memory for the history of a run with a million events, and the time for going to any
//!   moment (`measure=history`);
//! - `what_if`: the time until the first and the last dots of an experiment;
//! - `frames`: the script time of a frame, for clusters of several sizes under load (`measure=1`);
//! - `lanes`: a drag of a pin, and the frames with open lanes, in short and long runs;
//! - `loading`: the size of the page, and the time until the first picture and until Play works, also on a slow connection;
//! - `figures`: with `--figures`, what a live figure costs a page, beside a Mermaid diagram;
//! - `idle`: what still happens while the run is paused;
//! - `long`: with `--long`, ten minutes at high speed.
#![expect(
    unreachable_pub,
    reason = "a program has no outside; `pub` says what a module offers its neighbours"
)]

mod figures;
mod frames;
mod history;
mod idle;
mod lanes;
mod loading;
mod long;
mod memory;
mod simulator;
mod table;
mod what_if;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use recraft_e2e::{Browser, Look, Outcome, Page, exit_code};

use table::{Goal, Row, Table};

/// A million steps of a random number generator, 21 times.
const BASELINE: &str = "
    const times = [];
    for (let round = 0; round < 21; round += 1) {
      const begin = performance.now();
      let x = 2463534242;
      for (let step = 0; step < 1000000; step += 1) { x ^= x << 13; x ^= x >>> 17; x ^= x << 5; }
      times.push(performance.now() - begin + (x === 0 ? 1 : 0));
    }
    return times;";

/// Measure the page in headless Chromium
#[derive(Debug, Parser)]
#[command(name = "cargo xtask bench")]
#[expect(clippy::struct_excessive_bools, reason = "each is an option of the command")]
struct Options {
    /// Print for programs
    #[arg(long)]
    json: bool,
    /// Measure only a first visit
    #[arg(long, conflicts_with = "long")]
    loading: bool,
    /// Measure only the frames
    #[arg(long, conflicts_with_all = ["long", "loading"])]
    frames: bool,
    /// Measure only a live figure, beside a diagram. Name the folder `dist` of Mermaid's npm package
    #[arg(long, value_name = "FOLDER", conflicts_with_all = ["long", "loading", "frames"])]
    figures: Option<PathBuf>,
    /// Compare the frames with those of another built page, such as the dist/ of an earlier commit
    #[arg(long, value_name = "FOLDER")]
    beside: Option<PathBuf>,
    /// How long to measure frames at each size of a cluster
    #[arg(long, default_value_t = 10)]
    seconds: u64,
    /// Play at the highest speed, too, for some minutes
    #[arg(long)]
    long: bool,
    /// How long that is
    #[arg(long, default_value_t = long::MINUTES, requires = "long")]
    minutes: u64,
}

fn main() -> ExitCode {
    exit_code(run(&Options::parse()))
}

fn run(options: &Options) -> Outcome {
    let mut table = Table::new(options.json);
    if let Some(mermaid) = &options.figures {
        figures::measure(mermaid, &mut table)?;
        table.finish();
        return Ok(());
    }
    if !options.frames {
        loading::measure(&mut table)?;
    }
    if options.loading {
        table.finish();
        return Ok(());
    }
    let page = Page::start(Browser::Chromium, &Look::default())?;
    page.open("preset=five")?;
    baseline(&page, "at the start", &mut table)?;
    if !options.frames {
        idle::measure(&page, &mut table)?;
        simulator::measure(&page, &mut table)?;
        history::measure(&page, &mut table)?;
        what_if::measure(&page, &mut table)?;
    }
    frames::measure(&page, options.seconds, options.beside.as_deref(), &mut table)?;
    lanes::measure(&page, options.beside.as_deref(), &mut table)?;
    if options.long {
        long::measure(&page, options.minutes, &mut table)?;
    }
    baseline(&page, "at the end", &mut table)?;
    table.finish();
    Ok(())
}

fn baseline(page: &Page, when: &str, table: &mut Table) -> Outcome {
    let times: Vec<f64> = page.script(BASELINE)?;
    table.add(Row::of(&format!("a fixed piece of arithmetic, {when}"), &times, "ms", Goal::None));
    Ok(())
}
