//! Searches on several machines, and the examples in the documentation for them.

use serde_json::Value;

use crate::{err, out, recraft, root};

fn place(name: &str) -> String {
    format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"))
}

/// Plays one part of a small search. Returns the path of its report.
fn shard(test: &str, seed: &str, shard: &str) -> String {
    let report = place(&format!("{test}-{seed}-{}.json", shard.replace('/', "-")));
    let arguments =
        ["explore", "--runs", "6", "--seed", seed, "--jobs", "1", "--shard", shard, "--report", &report];
    assert_eq!(recraft(&arguments).status.code(), Some(0));
    report
}

fn counts(text: &str) -> Value {
    let mut counts: Value = serde_json::from_str(text).expect("it is JSON");
    // These values depend on the machine and on the number of parts.
    for name in ["jobs", "elapsed_seconds", "runs_per_second"] {
        counts.as_object_mut().expect("it is an object").remove(name).expect("it is there");
    }
    counts
}

#[test]
fn shard_reports_combine_to_the_full_report_in_any_order() {
    let parts = ["0/3", "1/3", "2/3"].map(|part| shard("all", "3", part));
    let whole = out(&recraft(&["explore", "--runs", "6", "--seed", "3", "--json"]));
    let together = recraft(&["combine", "--json", &parts[2], &parts[0], &parts[1]]);
    assert_eq!((together.status.code(), err(&together)), (Some(0), String::new()));
    assert_eq!(counts(&out(&together)), counts(&whole));
    let some = place("some.json");
    let two = recraft(&["combine", &parts[0], &parts[2], "-o", &some]);
    assert_eq!(two.status.code(), Some(0));
    assert!(err(&two).contains("only 4 of the 6 runs"), "{}", err(&two));
    assert!(out(&two).lines().any(|line| line.starts_with("runs ") && line.ends_with(" 4")), "{}", out(&two));
    let rest = recraft(&["combine", "--json", &some, &parts[1]]);
    assert_eq!(counts(&out(&rest)), counts(&whole));
}

#[test]
fn reports_that_do_not_belong_together_are_refused() {
    let (one, other) = (shard("refused", "4", "0/2"), shard("refused", "5", "1/2"));
    let refused = |files: &[&str], why: &str| {
        let output = recraft(&[&["combine"], files].concat());
        assert_eq!(output.status.code(), Some(2));
        assert!(out(&output).is_empty() && err(&output).contains(why), "{}", err(&output));
    };
    refused(&[&one, &one], "have runs in common");
    refused(&[&one, &other], "different campaigns");
    refused(&["Cargo.toml"], "Cargo.toml: ");
    refused(&["no-such-file.json"], "no-such-file.json: ");
}

/// The code blocks of this kind in `crates/engine/search/README.md`.
fn blocks(kind: &str) -> Vec<String> {
    let page = root().join("crates/engine/search/README.md");
    let text = std::fs::read_to_string(page).expect("there is a page");
    let opening = format!("```{kind}\n");
    text.split(&opening).skip(1).filter_map(|rest| Some(rest.split_once("\n```")?.0.to_owned())).collect()
}

fn yaml(block: &str) -> yaml_rust2::Yaml {
    let mut documents = yaml_rust2::YamlLoader::load_from_str(block).expect("it is YAML");
    assert_eq!(documents.len(), 1);
    documents.remove(0)
}

#[test]
fn the_documented_matrix_uses_valid_commands() {
    let [matrix] = &blocks("yaml")[..] else { panic!("one block of YAML") };
    let matrix = yaml(matrix);
    let explore = &matrix["jobs"]["explore"];
    let line = explore["steps"][1]["run"].as_str().expect("what the job runs");
    let shards = explore["strategy"]["matrix"]["shard"].as_vec().expect("its shards").len() as i64;
    assert_command_works(&line.replace("${{ github.run_number }}", "7"), "${{ matrix.shard }}", Some(shards));
    let verdict = matrix["jobs"]["verdict"]["steps"][2]["run"].as_str().expect("what joins them");
    assert!(verdict.ends_with("-- combine part-*.json"), "{verdict}");
}

/// Runs a command from the documentation, but with only two runs. Its number of parts must match the rest of
/// the example.
fn assert_command_works(line: &str, index: &str, shards: Option<i64>) {
    let line = line.replace(['"', '\\'], "").replace(index, "1");
    let words: Vec<&str> = line.split_whitespace().skip_while(|word| *word != "explore").collect();
    let of = words.iter().find_map(|word| word.strip_prefix("1/")).expect("a shard");
    assert_eq!(of.parse().ok(), shards);
    let report = place("understood.json");
    let mut arguments: Vec<&str> = Vec::new();
    for pair in words.windows(2) {
        arguments.push(match pair {
            ["--runs", _] => "2",
            ["--report", _] => &report,
            _ => pair[1],
        });
    }
    let arguments: Vec<&str> = [&["explore"], &arguments[..]].concat();
    let output = recraft(&arguments);
    assert_eq!(output.status.code(), Some(0), "{arguments:?}: {}", err(&output));
    assert!(std::fs::read_to_string(report).is_ok_and(|text| text.contains("\"campaign\"")));
}
