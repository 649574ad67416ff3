//! An experiment keeps the edition of the protocol in which it was made.

use recraft_experiment::{Experiment, from_run};
use recraft_protocol::edition::Edition;
use recraft_scenario::library::Entry;
use recraft_scenario::model::EditionSource;
use recraft_scenario::{parse, parse_as_of, write};
use recraft_sim::command::Command;

#[test]
fn each_case_of_a_saved_experiment_keeps_its_edition() {
    let text = "recraft scenario 1\nnodes 3\nvary \"Edition\"\ncase \"named\"\nedition 2\ncase \"not named\"\nend\n\
                until c1 has a leader\nmeasure longest gap within 1s\n";
    let saved = parse_as_of(text, Edition::RECOVERY).expect("it can be read");
    let mut experiment = Experiment::read(&saved.text).expect("it is an experiment");
    let editions = [0, 1].map(|case| experiment.replay(case, 0).expect("a case").run.setup.edition);
    assert_eq!(editions, [Edition::PROGRESS, Edition::RECOVERY]);
}

#[test]
fn an_experiment_from_a_run_names_its_edition_and_leaves_out_the_answers_of_a_level() {
    for level in Entry::all().iter().filter(|entry| entry.scenario().is_level()) {
        let mut run = level.run().clone();
        let without_answers = |text: &str| !text.lines().any(|line| line.contains("decide"));
        assert!(!without_answers(&write(&run, 0)), "{}", level.name());
        let text = from_run(&run);
        assert!(
            without_answers(&text)
                && parse(&text).is_ok_and(|scenario| scenario.edition_source == EditionSource::Line),
            "{text}"
        );
        run.commands
            .retain(|timed| matches!(timed.command, Command::Decide { .. } | Command::DecideAtTimer { .. }));
        assert!(from_run(&run).contains(&format!("leaves them out: {}.", run.commands.len())));
    }
}
