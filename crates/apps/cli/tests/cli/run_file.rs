//! Run files: their schema has every command, and `recraft run` can play them.

use recraft_history::Moment;
use recraft_share::file::{RunFile, write};
use recraft_sim::command::Command;
use recraft_sim::environment::Change;
use recraft_sim::presets::figure_3_script;
use recraft_sim::turn::Answer;
use serde_json::Value;

use crate::{err, file, out, recraft, schema_of};

fn schema() -> Value {
    schema_of("run-file")
}

/// Serde's error for an unknown variant names this variant, and then all variants that exist.
fn assert_has_all_variants(definition: &str, error: &serde_json::Error) {
    let message = error.to_string();
    let mut existing: Vec<&str> = message.split('`').skip(3).step_by(2).collect();
    let schema = schema();
    let forms = schema["$defs"][definition]["oneOf"].as_array().expect("it has several forms");
    let mut described: Vec<&str> = forms
        .iter()
        .filter_map(|form| form["const"].as_str().or_else(|| form["required"][0].as_str()))
        .collect();
    existing.sort_unstable();
    described.sort_unstable();
    assert_eq!(described, existing, "{definition}");
}

#[test]
fn the_schema_has_every_command() {
    let unknown = "\"Unknown\"";
    let why = "no variant has this name";
    assert_has_all_variants("command", &serde_json::from_str::<Command>(unknown).expect_err(why));
    assert_has_all_variants("environment-change", &serde_json::from_str::<Change>(unknown).expect_err(why));
    assert_has_all_variants("answer", &serde_json::from_str::<Answer>(unknown).expect_err(why));
}

#[test]
fn a_run_file_can_be_played_like_a_scenario() {
    let at = Moment { at_us: 11_000_000, given: usize::MAX };
    let run_file = RunFile { title: Some("Three \"and\" one".into()), run: figure_3_script(7), at };
    let path = file("figure-3-run-file", &write(&run_file));
    let output = recraft(&["run", "--json", "--no-observations", &path]);
    let document: Value = serde_json::from_str(&out(&output)).expect("it is JSON");
    assert_eq!((&document["title"], &document["passed"]), (&"Three and one".into(), &true.into()));
    assert_eq!(document["ended_us"], 11_000_000);
    let hash = format!("{:016x}", run_file.run.play(11_000_000).state_hash());
    assert_eq!(document["state_hash"], hash);
}

#[test]
fn a_scenario_and_its_run_file_give_the_same_run() {
    let path = file("written-run-file", "");
    let hash = |arguments: &[&str]| {
        let output = recraft(arguments);
        let document: Value = serde_json::from_str(&out(&output)).expect("it is JSON");
        document["state_hash"].clone()
    };
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/scenarios/figure-8.scenario");
    let first = hash(&["run", "--json", "--no-observations", "--run-file", &path, scenario]);
    assert_eq!(hash(&["run", "--json", "--no-observations", &path]), first);
}

#[test]
fn a_link_is_played_beyond_its_moment_but_its_picture_is_not() {
    // A forced recovery that loses a write, shared from the beginning.
    let link = "#r=AQADBgYABwAIoMIeAAOgwh4PAQEFYXBwbGUDcmVkoMIeAAEAAAKgjQYBA_miIQADAC8BAQMAAQMAAABjAJACBQA";
    let output = recraft(&["run", link]);
    assert_eq!(output.status.code(), Some(1));
    assert!(out(&output).contains("nothing-lost is violated"), "{}", out(&output));
    assert_eq!(recraft(&["render", link]).status.code(), Some(0));
    let embedded =
        |at: &[&str]| out(&recraft(&[&["embed", link, "--lab", "https://lab.example/"], at].concat()));
    assert!(embedded(&[]) == embedded(&["--at", "0s"]) && embedded(&[]) != embedded(&["--at", "3s"]));
    assert_eq!(recraft(&["render", link, "--at", "3s"]).status.code(), Some(1));
}

#[test]
fn errors_in_a_run_file_are_explained() {
    let at = Moment { at_us: 0, given: 0 };
    let good = write(&RunFile { title: None, run: figure_3_script(7), at });
    for (bad, says) in [
        (good.replacen("\"version\": 1", "\"version\": 3", 1), "version 3"),
        (good.replacen("\"Merge\"", "\"Marry\"", 1), "unknown variant `Marry`"),
        ("{}".to_owned(), "its `format` is not"),
    ] {
        let path = file("bad-run-file", &bad);
        let output = recraft(&["run", &path]);
        assert_eq!(output.status.code(), Some(2));
        assert!(err(&output).contains(says) && err(&output).contains("line "), "{}", err(&output));
    }
}
