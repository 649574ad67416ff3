//! The output of `run --json` and run files follow their schemas. `cargo xtask test schemas` runs these tests.

use recraft_history::Moment;
use recraft_scenario::library::{Entry, library};
use recraft_share::file::{RunFile, write};
use serde_json::Value;

use crate::json::documents;
use crate::{file, node_names, scenarios_in, schema_of};

/// The scenarios of the library do not use all commands.
const RARE_COMMANDS: &str = r#"recraft scenario 1
nodes 3
n1 starts as leader, with term 1, log 1
region east n1 n2 | west n3
set link n1 -> n2 loss 80%
set link east <-> west latency 30ms to 40ms and bandwidth 100000 bytes per second
set links between regions latency 30ms to 40ms
set n1 disk 2ms
set disk instant
set heartbeats skip the disk on
set clients in west
set patience 1s
set first election at once
crash region west
restart region west
set usual environment
set n3 clock 50%
set n3 election timeout 1s to 2s
rules "function vote(me, candidate) { return false; }"
n2 skips its next no-op
decide at merge timer of n3: alone no
until n1 sends append to n2
decide append to n2: keep 1
"#;

fn run_files() -> Vec<RunFile> {
    let file = |entry: &Entry| {
        let run = entry.run().clone();
        let at = Moment { at_us: run.last_command_us(), given: run.commands.len() };
        RunFile { title: Some(entry.title().into()), run, at }
    };
    let mut files: Vec<RunFile> = library(Entry::all()).iter().map(file).collect();
    let scenario = recraft_scenario::parse(RARE_COMMANDS).expect("it is a scenario");
    let report = recraft_scenario::play(&scenario);
    assert!(report.passed());
    files.push(RunFile { title: None, run: report.run, at: Moment { at_us: 0, given: 0 } });
    files
}

/// Forbids fields that the schema does not name. So every field must be documented.
fn strict(schema: &mut Value) {
    match schema {
        Value::Object(map) => {
            if map.contains_key("properties") {
                map.entry("additionalProperties").or_insert(Value::Bool(false));
            }
            map.values_mut().for_each(strict);
        }
        Value::Array(items) => items.iter_mut().for_each(strict),
        _ => {}
    }
}

#[test]
fn every_document_matches_the_schema_without_extra_fields() {
    let mut schema = schema_of("run");
    assert!(jsonschema::meta::is_valid(&schema));
    strict(&mut schema);
    let validator = jsonschema::validator_for(&schema).expect("the schema is one");
    let files: Vec<String> =
        scenarios_in("content/scenarios").iter().map(|path| path.to_string_lossy().into_owned()).collect();
    let mut arguments = vec!["run", "--json"];
    arguments.extend(files.iter().map(String::as_str));
    let bad = file("bad-json", "recraft scenario 1\nnodes 3\nexpect x");
    let failing = file(
        "failing-json",
        "recraft scenario 1\nnodes 3\nexpect n1 leads\nrestart n1\nsay \"a\"\nask \"b\"\nk1 sets x = 1 if it is absent\nafter 2s",
    );
    arguments.extend([bad.as_str(), failing.as_str()]);
    let documents = documents(&arguments);
    assert_eq!(documents.len(), files.len() + 2);
    for document in &documents {
        // Validate against one branch of the schema, so that the error names the field.
        let branch = if document.get("errors").is_some() { "bad" } else { "run" };
        let mut one = schema.clone();
        let map = one.as_object_mut().expect("it is an object");
        map.remove("oneOf");
        map.insert("$ref".into(), Value::String(format!("#/$defs/{branch}")));
        let validator_of_branch = jsonschema::validator_for(&one).expect("the branch is a schema");
        let errors: Vec<String> = validator_of_branch
            .iter_errors(document)
            .map(|error| format!("{} {error}", error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{}: {:#?}", document["file"], &errors[..errors.len().min(3)]);
        assert!(validator.is_valid(document), "{}", document["file"]);
    }
}

#[test]
fn the_schema_refuses_an_invalid_document() {
    let validator = jsonschema::validator_for(&schema_of("run")).expect("the schema is one");
    let mut document = documents(&["run", "--json", "content/scenarios/election.scenario"]).remove(0);
    assert!(validator.is_valid(&document));
    document["nodes"][0]["id"] = Value::String("c1".into());
    assert!(!validator.is_valid(&document));
}

#[test]
fn every_run_file_matches_the_schema_without_extra_fields() {
    let mut schema = schema_of("run-file");
    assert!(jsonschema::meta::is_valid(&schema));
    strict(&mut schema);
    let validator = jsonschema::validator_for(&schema).expect("the schema is one");
    for run_file in run_files() {
        let document: Value = serde_json::from_str(&write(&run_file)).expect("it is JSON");
        let errors: Vec<String> = validator
            .iter_errors(&document)
            .map(|error| format!("{} at {}", error, error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{:?}: {errors:?}", run_file.title);
    }
}

#[test]
fn the_schema_refuses_invalid_run_files() {
    let validator = jsonschema::validator_for(&schema_of("run-file")).expect("the schema is one");
    let good: Value = serde_json::from_str(&write(&run_files()[0])).expect("it is JSON");
    assert!(validator.is_valid(&good));
    for (place, wrong) in [
        ("/version", Value::from(2)),
        ("/setup/seed", Value::from("7")),
        ("/setup/network/latency", Value::Null),
        ("/commands", Value::from(vec![Value::Null])),
    ] {
        let mut document = good.clone();
        *document.pointer_mut(place).expect("it stands there") = wrong;
        assert!(!validator.is_valid(&document), "{place}");
    }
}

#[test]
fn a_run_file_with_names_matches_the_schema() {
    let mut schema = schema_of("run-file");
    strict(&mut schema);
    let document: Value = serde_json::from_str(&node_names::run_file("n1 \"ada\"")).expect("it is JSON");
    assert!(jsonschema::is_valid(&schema, &document));
}
