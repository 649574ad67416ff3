//! Measures the size of the page, and how long it takes to load from a static server on this machine.

use recraft_e2e::{Outcome, Page};
use xtask::size;

use crate::table::{Goal, Row, Table};

const ROUNDS: usize = 5;

/// When the page showed something for the first time, and when it was ready, in milliseconds from the
/// beginning.
const TIMES: &str = "
    const of = (name) => performance.getEntriesByName(name)[0]?.startTime ?? -1;
    return [of('first-contentful-paint'), of('recraft-ready')];";

/// Opens the page several times.
pub fn measure(page: &Page, table: &mut Table) -> Outcome {
    let kilobytes = |bytes: usize| bytes as f64 / 1000.0;
    let budget = Goal::Under(kilobytes(size::BUDGET_BYTES));
    table.add(Row::new("what a first visit loads, after gzip", kilobytes(size::weighed()?), "kB", budget));
    let (mut painted, mut ready) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        page.open("preset=five")?;
        let times = page.wait_for("the first picture and the page to be ready", || {
            let times: [f64; 2] = page.script(TIMES)?;
            Ok(times.iter().all(|&time| time >= 0.0).then_some(times))
        })?;
        painted.push(times[0]);
        ready.push(times[1]);
    }
    table.add(Row::of("the first picture", &painted, "ms", Goal::Under(500.0)));
    table.add(Row::of("ready to be used", &ready, "ms", Goal::Under(1500.0)));
    Ok(())
}
