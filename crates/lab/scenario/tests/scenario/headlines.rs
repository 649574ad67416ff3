//! The headline in states that are easy to describe wrongly. Each file in `tests/headlines` is a scenario.
//!
//! A line with `#>` is the headline at that point, and the lines after it prove that it is true. After `# all steps`, there is one
//! such line for each named step from 500 ms on. `RECORD=1` writes these lines.

use std::fs;
use std::path::Path;

use recraft_explain::now::Now;
use recraft_history::{History, Moment, Stop};
use recraft_scenario::Report;
use recraft_sim::world::World;

use crate::stories::must_pass;

const MARK: &str = "#>";
const STEPS_FROM_US: u64 = 500_000;

fn played(scenario: &str) -> Report {
    must_pass(scenario.strip_prefix("recraft scenario 1\n").unwrap())
}

fn line(world: &World) -> String {
    let Now { what, why } = Now::of(world);
    format!("{MARK} {what} | {why}").trim_end().to_owned() + "\n"
}

/// The headlines that **Next step** leads through. **Back** must lead through the same ones.
fn steps(scenario: &str) -> String {
    let report = played(scenario);
    let mut history = History::with_spacing(report.run, 64);
    history.play_to(report.world.now_us());
    history.seek_us(STEPS_FROM_US - 1);
    let mut stops: Vec<(Moment, String)> = Vec::new();
    while let Some(moment) = history.next(Stop::NamedStep) {
        assert!(moment.at_us <= report.world.now_us(), "the steps have not ended");
        history.seek(moment);
        stops.push((moment, line(history.world())));
    }
    for stop in stops.iter().rev().skip(1) {
        history.seek(history.previous(Stop::NamedStep).unwrap());
        assert_eq!((history.moment(), line(history.world())), *stop);
    }
    stops.into_iter().map(|(_, line)| line).collect()
}

#[test]
fn the_headlines_of_hard_states_are_as_recorded() {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/headlines")).unwrap();
    for path in files.map(|file| file.unwrap().path()) {
        let text = fs::read_to_string(&path).unwrap();
        played(&text);
        let (before, rest) = text.split_at(text.find(MARK).expect("a headline"));
        let after: String = rest.split_inclusive('\n').skip_while(|line| line.starts_with(MARK)).collect();
        let told =
            if before.ends_with("# all steps\n") { steps(before) } else { line(&played(before).world) };
        let found = format!("{before}{told}{after}");
        if std::env::var_os("RECORD").is_some() {
            fs::write(&path, found).unwrap();
        } else {
            assert_eq!(found, text, "{}", path.display());
        }
    }
}
