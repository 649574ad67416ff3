//! The library and the course, as the page shows them.

use std::collections::BTreeSet;

use recraft_lesson::Part;
use recraft_protocol::mistakes::Mistake;
use recraft_scenario::library::{Entry, SCENARIOS, Shelf, library};
use recraft_scenario::parse;

#[test]
fn every_scenario_can_be_read_and_has_its_place() {
    for (path, text) in SCENARIOS {
        assert!(parse(text).is_ok(), "{path} is not a scenario");
    }
    for entry in Entry::all() {
        let name = entry.name();
        let is_listed = entry.shelf().is_some() || entry.part().is_some() || entry.line_run().is_some();
        assert!(is_listed || entry.is_earlier(), "{name} has no place");
        assert_eq!(entry.part() == Some(Part::Tasks), entry.scenario().task.is_some(), "{name}");
        assert!(!entry.text().contains("\nsolution"), "{name}");
        if entry.shelf() != Some(Shelf::Mistakes) {
            assert_eq!(Some(entry.title()), entry.scenario().title.as_deref());
            assert_eq!(entry.about(), entry.scenario().about.join(" "));
        }
    }
}

#[test]
fn every_scenario_has_a_description_and_every_shelf_has_scenarios() {
    let library = library(Entry::all());
    for entry in &library {
        assert!(!entry.title().is_empty() && entry.about().ends_with('.'), "{}", entry.name());
    }
    let shelves: BTreeSet<Shelf> = library.iter().filter_map(Entry::shelf).collect();
    assert!(shelves.into_iter().eq(Shelf::ALL));
    for mistake in Mistake::ALL {
        let entry = library.iter().find(|entry| entry.name() == mistake.to_string());
        assert!(entry.is_some_and(|entry| entry.run().setup.settings.makes(mistake)), "{mistake}");
    }
}

#[test]
fn the_file_for_the_page_is_read_with_all_its_scenarios() {
    let file: String = SCENARIOS.iter().map(|(path, text)| format!("{path}\n{text}\u{c}")).collect();
    let read = Entry::read(&file);
    assert!(read.iter().map(Entry::scenario).eq(Entry::all().iter().map(Entry::scenario)));
    assert!(Entry::read("").is_empty() && Entry::read("no scenario").is_empty());
}
