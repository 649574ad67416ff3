//! The shortest runs that show the deliberate mistakes. Each run violates a property only because of its
//! mistake.

use std::path::Path;

use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_scenario::{parse, play};
use recraft_search::explore::mistakes::only_delays;

fn scenario_text(mistake: Mistake) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../content/scenarios/mistakes");
    std::fs::read_to_string(folder.join(format!("{mistake}.scenario")))
        .unwrap_or_else(|error| panic!("there is no run for {mistake}: {error}"))
}

#[test]
fn every_deliberate_mistake_has_a_run_that_shows_it() {
    for mistake in Mistake::ALL {
        let scenario =
            parse(&scenario_text(mistake)).unwrap_or_else(|errors| panic!("{mistake}: {}", errors[0]));
        assert_eq!(scenario.setup.settings.mistakes, Mistakes::only(mistake));
        let report = play(&scenario);
        let failed: Vec<_> = report.told.iter().filter_map(|told| told.failure()).collect();
        assert!(report.passed(), "{mistake}: {failed:?} {:?}", report.unforeseen().next());
        let shows = !report.foreseen.is_empty() || only_delays(mistake);
        assert!(shows, "{mistake} expects nothing to be violated");
    }
}

#[test]
fn without_the_mistake_the_same_run_violates_nothing() {
    for mistake in Mistake::ALL {
        let mut scenario = parse(&scenario_text(mistake)).unwrap();
        scenario.setup.settings.mistakes = Mistakes::NONE;
        let report = play(&scenario);
        let found: Vec<_> = report.world.checks().violations().collect();
        assert!(found.is_empty(), "{mistake}: {found:?}");
    }
}
