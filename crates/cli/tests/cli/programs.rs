//! `recraft test` with real processes. `cargo xtask test programs` runs the tests that need Go or Python.
//!
//! On a busy machine, a situation may not come about. So a test repeats it until it has, and no verdict depends on time.
#![cfg(unix)]

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;

use crate::{err, out, recraft, root};

const ATTEMPTS: usize = 10;

fn programs() -> PathBuf {
    root().join("crates/cli/tests/programs")
}

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("programs").join(name)
}

/// Each test uses its own name.
fn command(name: &str, options: &[&str], program: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_recraft"));
    command.arg("test").arg("--out").arg(folder(name)).args(options).arg("--").args(program);
    command.current_dir(programs().join("course/raft")).env_remove("RECRAFT_LAB");
    command
}

fn test(name: &str, options: &[&str], program: &[&str]) -> Output {
    command(name, options, program).output().expect("it starts")
}

fn json(output: &Output) -> Value {
    serde_json::from_str(&out(output)).unwrap_or_else(|_| panic!("{}{}", out(output), err(output)))
}

fn node(options: &[&str], switches: &[&str]) -> Vec<Value> {
    let program = [&["python3", "../../node.py"], switches].concat();
    let output = test(&switches.join("+"), &[options, &["--json"]].concat(), &program);
    let tests = json(&output)["tests"].as_array().cloned().unwrap_or_default();
    assert_eq!(output.status.code() == Some(1), tests.iter().any(|test| test["result"] == "broken"));
    tests
}

/// The rules in a result, and those that `recraft trace` and the page find in its file, must be the same.
fn rules(test: &Value) -> Vec<String> {
    let read = json(&recraft(&["trace", "--json", test["trace"].as_str().expect("there is a trace")]));
    let found = |list: &Value| -> Vec<String> {
        let with_text = list.as_array().into_iter().flatten().filter(|finding| finding["text"].is_string());
        with_text.filter_map(|finding| Some(finding["rule"].as_str()?.to_owned())).collect()
    };
    assert_eq!(found(&test["findings"]), found(&read["rules"]));
    found(&test["findings"])
}

#[test]
#[ignore = "needs Python"]
fn each_mistake_of_a_node_is_named() {
    let cases: [(&[&str], &str, &str); 12] = [
        (&["cuts-log"], "late-append", "acknowledged-stays"),
        (&["cuts-log", "renamed", "from-0", "tuples"], "late-append", "acknowledged-stays"),
        (&["votes-for-any-log"], "stale-candidate", "up-to-date-candidate"),
        (&["longer-log-wins"], "deposed-leader", "up-to-date-candidate"),
        (&["forgets-vote"], "second-candidate", "one-vote"),
        (&["counts-old-votes"], "late-vote", "elected-by-majority"),
        (&["counts-old-votes", "unpaired"], "late-vote", "elected-by-majority"),
        (&["commits-old-term"], "figure-8", "commits-own-term"),
        (&["match-is-own-length"], "late-response", "committed-by-majority"),
        (&["local-read"], "deposed-leader", "reads-see-writes"),
        (&["obeys-old-leader"], "deposed-leader", "refuses-old-leader"),
        (&["heartbeat-unchecked"], "stale-candidate", "checks-previous-entry"),
    ];
    std::thread::scope(|scope| {
        for some in cases.chunks(4) {
            scope.spawn(move || {
                for (switches, situation, rule) in some {
                    let names_it = |test: &Value| rules(test).iter().any(|found| found == rule);
                    let is_named =
                        (0..ATTEMPTS).any(|_| node(&["--only", situation], switches).iter().any(names_it));
                    assert!(is_named, "{switches:?}");
                }
            });
        }
    });
}

#[test]
#[ignore = "needs Python"]
fn correct_nodes_get_neither_a_verdict_nor_a_question() {
    let variants: [&[&str]; 3] = [
        &["shuffled-output", "old-term"],
        &["no-op", "renamed", "from-2"],
        &["unpaired", "tuples", "from-0", "old-term"],
    ];
    std::thread::scope(|scope| {
        for switches in variants {
            scope.spawn(move || {
                let tests = node(&["--random", "3s"], switches);
                assert!(tests.iter().any(|test| test["result"] == "no-mistake"), "{tests:#?}");
                assert!(tests.iter().all(|test| test["findings"] == Value::Array(Vec::new())), "{tests:#?}");
            });
        }
    });
}

fn files(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths =
        std::fs::read_dir(folder).expect("it is a folder").map(|entry| entry.expect("it is there").path());
    let inside = |path: PathBuf| match std::fs::read(&path) {
        Ok(bytes) => BTreeMap::from([(path, bytes)]),
        Err(_) => files(&path),
    };
    paths.flat_map(inside).collect()
}

#[test]
#[ignore = "needs Go"]
fn the_output_and_the_failure_of_a_course_pass_through_and_its_files_stay() {
    let before = files(&programs());
    let output = test("course", &[], &["go", "test", "-vet=all", "-run", "Restart|Stuck"]);
    let text = out(&output);
    for part in [
        "a line of the course\n--- FAIL: TestStuck",
        "✓ TestRestart: no rule was broken in 4 calls\n",
        "! TestStuck: the test failed, but no rule was broken in 3 calls\n",
        " s  S0 leads term 1\n",
        "At the end, S0 cannot reach any other node.",
        "S0 waits for a majority for entry 2. It knows of a copy only on S0.",
    ] {
        assert!(text.contains(part), "{part}\n{text}{}", err(&output));
    }
    let trace = folder("course").join("TestStuck.jsonl");
    assert!(
        text.lines().last().is_some_and(
            |line| line.starts_with("Watch it: recraft open") && line.contains("TestStuck.jsonl")
        )
    );
    assert!(
        std::fs::read_to_string(trace)
            .expect("it is saved")
            .contains(r#"{"index":2,"term":1,"value":"x = 2"}"#)
    );
    assert_eq!((output.status.code(), files(&programs()) == before), (Some(1), true));
    let script =
        test("script", &["--labrpc", "../labrpc/labrpc.go"], &["sh", "-c", "go test -run Restart; exit 7"]);
    assert_eq!((script.status.code(), out(&script).contains("✓ TestRestart")), (Some(7), true));
    let nothing = test("nothing", &[], &["go", "test", "-run", "Nothing"]);
    assert_eq!((nothing.status.code(), err(&nothing).contains("no Raft server has called")), (Some(2), true));
}

#[test]
#[ignore = "needs Go"]
fn late_requests_show_a_cut_log() {
    let output = test("late", &["--late", "--json"], &["go", "test", "-run", "Cuts|Keeps"]);
    let tests = &json(&output)["tests"];
    assert_eq!((rules(&tests[0]), rules(&tests[1])), (vec!["acknowledged-stays".to_owned()], Vec::new()));
    let evidence = &tests[0]["findings"][0]["evidence"];
    assert!(evidence.to_string().contains("S1 receives an "), "{evidence:#}");
    assert!(
        evidence[2]["message"].as_str().is_some_and(|text| text.contains("LastLogIndex: ")),
        "{evidence:#}"
    );
    assert_eq!((output.status.code(), err(&output).contains("PASS")), (Some(1), true));
}

#[test]
fn a_program_that_does_not_work_gets_one_sentence_and_its_error_output() {
    let missing = test("missing", &[], &["no-such-program"]);
    assert_eq!(
        (missing.status.code(), err(&missing).contains("no-such-program was not found")),
        (Some(2), true)
    );
    let flood = r#"yes '{"dest":"c0","body":{}}'"#;
    for (name, script, patience, sentence) in [
        ("crashes", "exit 3", "60s", "has crashed (exit status: 3)."),
        ("ends", "true", "60s", "has ended."),
        ("prints", "echo hello; sleep 600", "60s", "printed “hello”"),
        ("floods", flood, "60s", "floods the network."),
        ("endless", "cat /dev/zero", "60s", "wrote a line of more than 4 MB."),
    ] {
        let output = test(
            name,
            &["--patience", patience],
            &["sh", "-c", &format!("echo my last words >&2; {script}")],
        );
        let text = err(&output);
        assert!(
            text.contains(sentence) && text.ends_with("ends with:\n    my last words\n"),
            "{name}: {text}"
        );
        assert_eq!((output.status.code(), text.matches("recraft: ").count()), (Some(2), 1), "{name}");
    }
    let silent = test("silent", &["--patience", "100ms"], &["sleep", "600"]);
    assert_eq!((silent.status.code(), err(&silent).contains("did not answer `init`")), (Some(2), true));
}

/// Each node has a child, which holds a pipe open. The pipe ends when the last of them has ended.
#[test]
fn no_process_outlives_the_command() {
    for (signal, status) in [("INT", Some(130)), ("KILL", None)] {
        let recraft = command(
            signal,
            &["--patience", "600s"],
            &["sh", "-c", "trap '' INT TERM; (echo here >&3; sleep 600) & wait"],
        );
        let mut shell = Command::new("sh");
        shell.args(["-c", r#"exec "$@" 3>&1"#, "sh"]).arg(recraft.get_program()).args(recraft.get_args());
        let mut child = shell.stdout(Stdio::piped()).spawn().expect("it starts");
        let mut pipe = BufReader::new(child.stdout.take().expect("it has a pipe"));
        assert_eq!(pipe.by_ref().lines().take(3).count(), 3);
        Command::new("sh")
            .args(["-c", &format!("kill -s {signal} {}", child.id())])
            .status()
            .expect("it starts");
        pipe.read_to_end(&mut Vec::new()).expect("it ends");
        assert_eq!(child.wait().expect("it ends").code(), status);
    }
}
