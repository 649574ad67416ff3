//! The JSON output of each command, run files and traces follow their schemas, and the schemas describe every field.
//! `cargo xtask test schemas` runs these tests.

use recraft_history::Moment;
use recraft_scenario::library::{Entry, library};
use recraft_share::file::{RunFile, write};
use serde_json::Value;

use crate::grade::{SOLVED, code, folder, work};
use crate::json::documents;
use crate::{err, file, node_names, out, recraft, root, scenarios_in, schema_of};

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

/// Its cases recover, never recover, and cannot be carried out.
const EXPERIMENT: &str = r#"recraft scenario 1
nodes 3
seeds 100
until c1 has a leader
measure time until c1 has a leader within 2s
vary "Fault"
  case "leader" crash the leader of c1
  case "all" crash n1 n2 n3
  case "none" restart n1
end
observed 200ms
also observed 100ms to 300ms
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

/// The commands that have `--json`, each with the name of its schema.
const OUTPUTS: [(&str, &str); 9] = [
    ("run", "run"),
    ("what-if", "what-if"),
    ("explore", "explore"),
    ("trace", "trace-verdict"),
    ("test", "test"),
    ("grade", "grade"),
    ("compare", "compare"),
    ("figure-5", "figure-5"),
    ("combine", "explore"),
];

/// Adds the fields of a schema that have no description to the list.
fn find_undescribed(schema: &Value, found: &mut Vec<String>) {
    if let Some(fields) = schema["properties"].as_object() {
        let undescribed = fields.iter().filter(|(_, field)| !field["description"].is_string());
        found.extend(undescribed.map(|(name, _)| name.clone()));
    }
    let parts = schema.as_object().into_iter().flat_map(serde_json::Map::values);
    for part in parts.chain(schema.as_array().into_iter().flatten()) {
        find_undescribed(part, found);
    }
}

/// Asserts that a text has JSON documents, and that all match the schema without extra fields. Returns the first one.
fn validated(format: &str, text: &str) -> Value {
    let mut schema = schema_of(format);
    strict(&mut schema);
    let validator = jsonschema::validator_for(&schema).expect("the schema is one");
    let mut documents = Vec::new();
    for document in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        let document = document.expect("it is JSON");
        let errors: Vec<String> = validator
            .iter_errors(&document)
            .take(3)
            .map(|error| format!("{} {error}", error.instance_path()))
            .collect();
        assert!(errors.is_empty(), "{format}.schema.json: {errors:#?}");
        documents.push(document);
    }
    documents.into_iter().next().expect("there is a document")
}

/// Runs a command with `--json`, and validates its output. Returns the first document.
fn validated_output(command: &str, arguments: &[&str]) -> Value {
    let (_, format) = OUTPUTS.into_iter().find(|(name, _)| *name == command).expect("it has a schema");
    let mut all = vec![command, "--json"];
    all.extend_from_slice(arguments);
    let output = recraft(&all);
    assert!(!output.stdout.is_empty(), "{all:?}: {}", err(&output));
    validated(format, &out(&output))
}

#[test]
fn every_command_with_json_output_has_a_schema() {
    let help = out(&recraft(&["--help"]));
    let mut commands: Vec<&str> = help
        .lines()
        .filter_map(|line| line.strip_prefix("  ")?.split(' ').next())
        .filter(|command| command.starts_with(char::is_alphabetic))
        .collect();
    commands.retain(|command| {
        out(&recraft(&[*command, "--help"])).lines().any(|line| line.trim_start().starts_with("--json"))
    });
    commands.sort_unstable();
    let mut described = OUTPUTS.map(|(command, _)| command);
    described.sort_unstable();
    assert_eq!(commands, described);
}

#[test]
fn every_schema_describes_its_fields_and_is_linked_from_the_manual() {
    let page = std::fs::read_to_string(root().join("docs/formats.md")).expect("there is a page");
    for format in OUTPUTS.map(|(_, format)| format).into_iter().chain(["run-file", "trace"]) {
        let schema = schema_of(format);
        assert!(jsonschema::meta::is_valid(&schema), "{format}");
        let mut undescribed = Vec::new();
        find_undescribed(&schema, &mut undescribed);
        assert!(undescribed.is_empty(), "{format}: {undescribed:?}");
        assert!(page.contains(&format!("]({format}.schema.json)")), "{format}");
    }
}

#[test]
fn the_results_of_experiments_match_their_schema() {
    let experiment = file("schema-experiment", EXPERIMENT);
    let result = validated_output("what-if", &[&experiment]);
    assert!(result["observed"]["standing"].is_string());
    assert_eq!(result["cases"][1]["runs"][0]["time_until_us"], "never");
    assert_eq!(result["cases"][2]["runs"][0]["applied"], false);
    let other = file("schema-other-program", &format!("{EXPERIMENT}observed in \"Consul\"\n"));
    assert!(validated_output("what-if", &[&other, "--seeds", "2"])["no_verdict"].is_string());
}

#[test]
fn the_verdicts_on_logs_match_their_schema() {
    for log in scenarios_in("crates/analysis/trace/tests/samples") {
        validated_output("trace", &[log.to_str().expect("a path")]);
    }
    assert_eq!(validated_output("trace", &["docs/sample-trace.jsonl"])["rules"][0]["result"], "broken");
    let damaged =
        file("schema-damaged-trace", "{\"node\":\"n1\",\"event\":\"crash\"}\n{\"event\":\"crash\"}\n");
    assert!(validated_output("trace", &[&damaged])["dropped"].is_object());
    for name in ["etcd-3", "etcd-3-frozen-follower"] {
        let files = scenarios_in(&format!("crates/analysis/trace/tests/real/logs/{name}"));
        let logs: Vec<&str> =
            files.iter().filter_map(|path| path.to_str()).filter(|path| path.contains(".log")).collect();
        assert!(validated_output("trace", &logs)["timelines"][0].is_object(), "{name}");
    }
}

#[test]
fn the_traces_that_the_lab_writes_match_their_schema() {
    let written = file("schema-trace", "");
    assert!(recraft(&["run", "--quiet", "--trace", &written, "figure-8"]).status.success());
    for path in [written.as_str(), "docs/sample-trace.jsonl", "docs/sample-recording.jsonl"] {
        validated("trace", &std::fs::read_to_string(root().join(path)).expect("there is a trace"));
    }
}

#[test]
#[cfg(unix)]
fn the_reports_on_programs_match_their_schema() {
    // Each node acts as the leader of term 1.
    const LEADER: &str = r#"read -r init
me=$(echo "$init" | sed 's/.*"node_id":"\([^"]*\)".*/\1/')
send() { echo "{\"src\":\"$me\",\"dest\":\"$1\",\"body\":{$2}}"; }
send c0 '"type":"init_ok","in_reply_to":1'
for peer in n1 n2 n3; do
  [ $peer = $me ] || send $peer '"type":"append_entries","term":1,"prev_log_index":0,"prev_log_term":0,"entries":[],"leader_commit":0'
done
cat > /dev/null"#;
    let traces = folder("schema-programs").display().to_string();
    let report = |script: &str| {
        let arguments =
            ["--out", traces.as_str(), "--only", "late-append", "--patience", "3s", "--", "sh", "-c", script];
        validated_output("test", &arguments)
    };
    assert!(report("exit 3")["trouble"].is_string());
    // On a busy machine, the nodes can be too slow for one attempt.
    assert!((0..10).any(|_| report(LEADER)["tests"][0]["findings"][0]["rule"] == "one-leader"));
}

#[test]
fn the_summaries_of_searches_match_their_schema() {
    let report = file("schema-report", "");
    assert_eq!(validated_output("explore", &["--runs", "1", "--report", &report])["runs"], 1);
    assert_eq!(validated_output("combine", &[&report])["runs"], 1);
    let failing = validated_output("explore", &["--runs", "3", "--mistake", "majority-off-by-one"]);
    assert_ne!(failing["failed_seeds"], "");
}

#[test]
fn comparisons_match_their_schemas() {
    let small = ["--seeds", "1", "--clients", "1", "--pause", "500", "--data", "0"];
    assert!(validated_output("compare", &small)["runs"][0]["took_us"].is_u64());
    // The manager cannot start the nodes before the run ends.
    let slow =
        ["split", "--seeds", "1", "--clients", "1", "--pause", "500", "--bandwidth", "0", "--start", "60000"];
    assert!(validated_output("compare", &slow)["runs"][1]["took_us"].is_null());
    validated_output("figure-5", &["--sizes", "3"]);
}

#[test]
fn marks_match_their_schema() {
    let marks = |text: &str| {
        let hand_ins = folder("schema-marks").join("codes.txt");
        std::fs::write(&hand_ins, text).expect("it can be written");
        validated_output("grade", &["stop-a-cluster", hand_ins.to_str().expect("a path")])
    };
    let ada = code("Ada", vec![work("stop-a-cluster", SOLVED)]);
    let ben = code("Ben", vec![work("stop-a-cluster", "crash n1\nafter 2s")]);
    assert_eq!(marks(&ada)["score"], 1);
    assert!(marks(&format!("{ada}\n\n{ben}\n")).is_array());
    assert_eq!(marks("no code")["score"], 0);
}
