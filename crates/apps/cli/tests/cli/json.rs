//! The output of `run --json`.

use serde_json::Value;

use crate::{err, out, recraft};

pub(crate) fn documents(arguments: &[&str]) -> Vec<Value> {
    let output = recraft(arguments);
    out(&output).lines().map(|line| serde_json::from_str(line).expect("each line is JSON")).collect()
}

#[test]
fn a_document_contains_the_result_of_the_run() {
    let document = documents(&["run", "--json", "content/scenarios/figure-8.scenario"]).remove(0);
    assert_eq!(document["passed"], true);
    let entries = document["nodes"][1]["log"]["entries"].as_array().expect("n2 has a log");
    let terms: Vec<_> = entries.iter().map(|entry| entry["term"].as_u64()).collect();
    assert_eq!(terms, [Some(1), Some(3), Some(5)]);
    assert_eq!(document["clusters"][0]["now"]["leader"], "n5");
    let leads = |event: &Value| event["kind"] == "became-leader" && event["nodes"][0] == "n5";
    assert_eq!(
        document["observations"].as_array().map(|all| all.iter().filter(|event| leads(event)).count()),
        Some(2)
    );
    assert_eq!(document["commands"][0]["text"], "hold everything");
}

#[test]
fn observations_can_be_omitted_and_runs_are_repeatable() {
    let arguments = ["run", "--json", "--no-observations", "content/scenarios/merge.scenario"];
    let documents = [documents(&arguments).remove(0), documents(&arguments).remove(0)];
    assert_eq!(documents[0], documents[1]);
    assert!(documents[0].get("observations").is_none());
    let output = recraft(&["run", "--no-observations", "content/scenarios/merge.scenario"]);
    assert_eq!(output.status.code(), Some(2), "{}", err(&output));
}
