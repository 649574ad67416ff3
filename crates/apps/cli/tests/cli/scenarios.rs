//! Each scenario of the library passes, and has a title and a description. You get the same run if you write
//! it as a scenario and read it again.

use recraft_scenario::player::Telling;
use recraft_scenario::{parse, play, write};

use crate::scenarios_in;

#[test]
fn every_library_scenario_passes_and_replays() {
    let files = scenarios_in("content/scenarios");
    assert!(files.len() >= 24, "only {} scenarios were found", files.len());
    for file in files {
        let name = file.display();
        assert!(file.extension().is_some_and(|extension| extension == "scenario"), "{name}");
        let text = std::fs::read_to_string(&file).expect("it can be read");
        let scenario = parse(&text).unwrap_or_else(|errors| panic!("{name}: {}", errors[0]));
        assert!(scenario.title.is_some() && !scenario.about.is_empty(), "{name} says what it is");
        let report = play(&scenario);
        let failures: Vec<_> = report.told.iter().filter(|told| told.failure().is_some()).collect();
        assert!(report.passed(), "{name}: {failures:?} {:?}", report.unforeseen().next());
        let expectations = report.told.iter().filter(|told| matches!(told.what, Telling::Expected(_)));
        assert!(expectations.count() >= 5, "{name} expects too little");
        let until_us = report.world.now_us();
        assert_eq!(report.run.play(until_us).full_hash(), report.world.full_hash(), "{name} replays");
        let again = parse(&write(&report.run, until_us)).expect("it can be written and read");
        let again = play(&again);
        assert_eq!((&again.run, again.world.full_hash()), (&report.run, report.world.full_hash()), "{name}");
    }
}

#[test]
fn a_scenario_with_a_mistake_fails_without_it() {
    for (name, line) in [
        ("figure-8-mistake", "set mistake commit-old-term-by-counting"),
        ("single-server-change-bug", ", mistake change-before-commit-in-term"),
    ] {
        let file = crate::root().join(format!("content/scenarios/{name}.scenario"));
        let text = std::fs::read_to_string(file).expect("it can be read");
        assert!(text.contains(line), "{name}");
        let report = play(&parse(&text.replace(line, "")).expect("it can be read"));
        assert!(!report.passed(), "{name} fails when the nodes do it right");
        assert_eq!(report.world.checks().violations().count(), 0, "{name}: nothing is violated then");
    }
}
