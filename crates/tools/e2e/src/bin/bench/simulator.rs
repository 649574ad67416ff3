//! Measures how fast the page's WebAssembly program simulates five nodes under load, without a picture
//! (`crates/lab/session/src/measure.rs`).

use recraft_e2e::{Failure, Outcome, Page};

use crate::table::{Goal, Row, Table};

/// How many messages the page delivers in each measurement.
const DELIVERIES: f64 = 100_000.0;

/// The name of each measurement in the page, its description, and the goal in deliveries per second.
const KINDS: [(&str, &str, f64); 2] = [
    ("recraft-sim-bare", "the simulator, five nodes, nothing kept", 1_500_000.0),
    ("recraft-sim-full", "the simulator, five nodes, record and every check", 500_000.0),
];

/// Starts the measurement in the page, and reads the results.
pub fn measure(page: &Page, table: &mut Table) -> Outcome {
    let query = "preset=five&measure=sim";
    page.open(query)?;
    for (name, what, least) in KINDS {
        let script = format!("return performance.getEntriesByName('{name}').map((entry) => entry.duration);");
        let times: Vec<f64> = page.script(&script)?;
        if times.is_empty() {
            return Err(Failure::new(format!("the page has not measured {name}")).at(query));
        }
        let rates: Vec<f64> = times.iter().map(|ms| DELIVERIES / ms * 1000.0).collect();
        table.add(Row::of(what, &rates, "deliveries/s", Goal::AtLeast(least)));
    }
    Ok(())
}
