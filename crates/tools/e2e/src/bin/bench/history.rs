//! Measures the history of a run with a million events (`crates/lab/session/src/measure.rs`): its memory, and the time
//! for going to any moment.

use std::thread;
use std::time::{Duration, Instant};

use recraft_e2e::{Failure, Outcome, Page};

use crate::table::{Goal, Row, Table, median, quantile};

const EVENTS: f64 = 1e6;
/// How many moments the page goes to.
const SEEKS: usize = 60;
/// A busy machine can need much more time than an idle one.
const PATIENCE: Duration = Duration::from_secs(180);

/// The memory of the page's program in bytes. It never shrinks.
pub const HELD: &str = "return window.recraftExports.memory.buffer.byteLength;";

fn entries(page: &Page, name: &str) -> Outcome<Vec<f64>> {
    page.script(&format!("return performance.getEntriesByName('{name}').map((entry) => entry.duration);"))
}

/// Starts the measurement in the page, and reads the times and the memory.
pub fn measure(page: &Page, table: &mut Table) -> Outcome {
    page.keep_exports()?;
    page.open("preset=five")?;
    let before: f64 = page.script(HELD)?;
    let query = "preset=five&measure=history";
    page.go_to(&format!("{}?{query}", page.url()))?;
    let began = Instant::now();
    let seeks = loop {
        let seeks = entries(page, "recraft-seek").unwrap_or_default();
        if seeks.len() >= SEEKS {
            break seeks;
        }
        if began.elapsed() > PATIENCE {
            return Err(Failure::new("the page has not measured its history").at(query));
        }
        thread::sleep(Duration::from_millis(500));
    };
    let played = median(entries(page, "recraft-history")?);
    let held = (page.script::<f64>(HELD)? - before) / EVENTS;
    let row = |what: &str, value, unit, goal| {
        Row::new(&format!("a run of a million events, five nodes: {what}"), value, unit, goal)
    };
    table.add(row("played with history and every check", EVENTS / played * 1000.0, "events/s", Goal::None));
    table.add(row("the run and its history hold", held, "bytes/event", Goal::Under(64.0)));
    table.add(row("going anywhere, median", median(seeks.clone()), "ms", Goal::Under(50.0)));
    table.add(row("going anywhere, longest", quantile(seeks, 1.0), "ms", Goal::Under(50.0)));
    Ok(())
}
