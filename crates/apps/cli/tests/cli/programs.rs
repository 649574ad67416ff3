//! `recraft test` with real processes. `cargo xtask test programs` runs the tests that need Go or Python.
//!
//! On a busy machine, a situation may not come about. So a test repeats it until it has, and no verdict depends on time.
#![cfg(unix)]

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::time::{Duration, SystemTime};

use serde_json::{Value, json};

use crate::{err, out, recraft, root};

const ATTEMPTS: usize = 10;

fn programs() -> PathBuf {
    root().join("crates/apps/cli/tests/programs")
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
    let is_broken = tests.iter().any(|test| test["result"] == "broken");
    let is_complete = tests.iter().all(|test| test["ending"] == "completed");
    let status = match (is_broken, is_complete) {
        (true, _) => 1,
        (false, false) => 2,
        (false, true) => 0,
    };
    assert_eq!(output.status.code(), Some(status), "{switches:?}: {}", err(&output));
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
    let cases: [(&[&str], &str, &str); 13] = [
        (&["cuts-log"], "late-append", "acknowledged-stays"),
        (&["cuts-log", "renamed", "from-0", "tuples"], "late-append", "acknowledged-stays"),
        (&["votes-for-any-log"], "stale-candidate", "up-to-date-candidate"),
        (&["longer-log-wins"], "deposed-leader", "up-to-date-candidate"),
        (&["forgets-vote"], "second-candidate", "one-vote"),
        (&["counts-old-votes"], "late-vote", "elected-by-majority"),
        (&["counts-old-votes", "unpaired"], "late-vote", "elected-by-majority"),
        (&["commits-old-term"], "figure-8", "commits-own-term"),
        (&["commits-old-term", "pre-vote"], "figure-8", "commits-own-term"),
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
                assert!(tests.iter().all(raises_nothing), "{tests:#?}");
            });
        }
    });
}

#[test]
#[ignore = "needs Python"]
fn a_node_with_pre_vote_can_be_tested_to_the_end() {
    let tests: Vec<Value> =
        (0..ATTEMPTS).flat_map(|_| node(&["--only", "figure-8"], &["pre-vote"])).collect();
    assert!(tests.iter().any(|test| test["result"] == "no-mistake"), "{tests:#?}");
    // The situation need not come about each time, but the node is correct each time.
    assert!(tests.iter().all(raises_nothing), "{tests:#?}");
}

#[test]
#[ignore = "needs Python"]
fn a_node_that_prints_a_data_race_is_no_success() {
    // Much other output follows, and the node goes on.
    let script =
        r"printf 'WARNING: DATA RACE\nWrite at 0x1\n=====\n' >&2; seq 9999 >&2; exec python3 ../../node.py";
    let output = test("race-of-node", &["--only", "late-append,late-vote"], &["sh", "-c", script]);
    let text = err(&output);
    assert!(text.contains("n1 has reported a data race in the situation late-append."), "{text}");
    assert_eq!((output.status.code(), text.matches("Write at 0x1").count()), (Some(2), 1), "{text}");
}

#[test]
#[ignore = "needs Go"]
fn a_data_race_of_a_server_in_a_test_that_passes_is_no_success() {
    for stream in [1, 2] {
        let script = format!("echo 'WARNING: DATA RACE' >&{stream}; go test -run Restart");
        let output = test("race-of-server", &[], &["sh", "-c", &script]);
        let text = out(&output);
        assert!(text.contains("✓ TestRestart") && text.contains("Trouble: Go found a data race"), "{text}");
        assert_eq!(output.status.code(), Some(2));
    }
}

#[test]
#[ignore = "needs Python"]
fn a_node_whose_elections_are_not_understood_is_told_so_at_once() {
    let says_it = (0..ATTEMPTS).any(|_| {
        let tests = node(&["--patience", "3s"], &["hides-term"]);
        tests.len() == 1 && tests[0]["text"] == "not tested: a message was not understood"
    });
    assert!(says_it);
}

fn raises_nothing(test: &Value) -> bool {
    test["findings"] == json!([]) && test["questions"] == json!([])
}

#[test]
#[ignore = "needs Python"]
fn a_correct_node_on_an_overloaded_machine_gets_no_question() {
    let tests = node(&["--only", "late-response,figure-8,random", "--random", "20s"], &["overloaded"]);
    assert!(tests.len() == 3 && tests.iter().all(raises_nothing), "{tests:#?}");
}

#[test]
#[ignore = "needs Python"]
fn each_stall_of_a_node_raises_its_question() {
    std::thread::scope(|scope| {
        for (switch, kind) in [
            ("timer-runs-on", "timer-not-restarted"),
            ("silent-winner", "late-first-heartbeat"),
            ("never-commits", "commit-stays"),
        ] {
            scope.spawn(move || {
                // Without commits, the first step of this situation lasts for several terms.
                let switches =
                    if switch == "never-commits" { vec![switch] } else { vec![switch, "never-commits"] };
                let raises_it = |test: &Value| {
                    let questions = test["questions"].as_array().expect("it is a list");
                    test["result"] == "question" && questions.iter().any(|question| question["kind"] == kind)
                };
                let options = ["--only", "late-append", "--patience", "5s"];
                assert!((0..ATTEMPTS).any(|_| node(&options, &switches).iter().any(raises_it)), "{switch}");
            });
        }
    });
}

#[test]
#[ignore = "needs Python"]
fn a_crash_in_a_later_situation_is_no_success() {
    let starts = fresh_folder("later-starts");
    // The first three processes are the nodes of the first situation.
    let script =
        r#"for n in 1 2 3; do mkdir "$0/$n" 2>/dev/null && exec python3 ../../node.py; done; exit 3"#;
    let options = ["--only", "late-append,late-vote,figure-8"];
    let output = test("later", &options, &["sh", "-c", script, &starts.to_string_lossy()]);
    let text = out(&output);
    for part in [
        "– a vote arrives when the candidate is in a later term: not tested: n",
        "has crashed (exit status: 3).\nThe testing ended early. Not started: figure-8.\n",
    ] {
        assert!(text.contains(part), "{part}\n{text}");
    }
    assert_eq!(output.status.code(), Some(2));
}

#[test]
#[ignore = "needs Python and make"]
fn make_can_start_a_node() {
    let here = fresh_folder("make-node");
    let recipe = format!("run:\n\tpython3 '{}' $(MISTAKE)\n", programs().join("node.py").display());
    fs::write(here.join("Makefile"), recipe).expect("it is written");
    let is_found = (0..ATTEMPTS).any(|_| {
        let output = run_in(&here, &[], &["MISTAKE=cuts-log", "make", "run"]);
        assert!(!err(&output).contains("labrpc") && !err(&output).contains("printed"), "{}", err(&output));
        out(&output).starts_with("✗ an AppendEntries arrives after a later one")
    });
    assert!(is_found);
}

#[test]
#[ignore = "needs make"]
fn make_outside_of_a_lab_says_where_to_go() {
    let output = run_in(&fresh_folder("make-nothing"), &[], &["make", "raft1"]);
    assert!(err(&output).contains("go to the folder of your lab"), "{}", err(&output));
}

#[test]
#[ignore = "needs Python"]
fn random_faults_without_a_leader_are_no_test() {
    let options = ["--only", "random", "--random", "1s", "--patience", "3s"];
    assert_eq!(node(&options, &["never-leads"])[0]["ending"], "not-tested");
}

#[test]
#[ignore = "needs Python"]
fn a_situation_that_does_not_come_about_says_what_to_do() {
    let says_it = (0..ATTEMPTS).any(|_| {
        let tests = node(&["--only", "late-response"], &["never-commits", "renamed"]);
        tests[0]["next_steps"][0].as_str().is_some_and(|step| step.contains("`--only late-response`"))
    });
    assert!(says_it);
}

fn fresh_folder(name: &str) -> PathBuf {
    let _ = fs::remove_dir_all(folder(name));
    fs::create_dir_all(folder(name)).expect("it is made");
    folder(name).canonicalize().expect("it is there")
}

fn run_in(here: &Path, options: &[&str], program: &[&str]) -> Output {
    let name = here.strip_prefix(folder("").canonicalize().expect("it is there")).expect("it is inside");
    let name = format!("{}/traces", name.display());
    command(&name, options, program).current_dir(here).output().expect("it starts")
}

/// A copy of the course. `change` gets each path and each text, and returns the new one.
fn changed_course(name: &str, change: impl Fn(&str) -> String) -> PathBuf {
    let course = programs().join("course");
    let copy = fresh_folder(name);
    for (path, bytes) in files(&course) {
        let path = copy.join(change(&path.strip_prefix(&course).expect("it is inside").to_string_lossy()));
        fs::create_dir_all(path.parent().expect("it has a folder")).expect("it is made");
        fs::write(path, change(&String::from_utf8_lossy(&bytes))).expect("it is written");
    }
    copy
}

#[test]
#[ignore = "needs Go"]
fn other_forms_of_a_course_and_of_its_command_work() {
    let course = changed_course("other-course", |text| {
        let text = text.replace("labrpc", "rpc").replace("type reqMsg struct {", "type (\nreqMsg struct {");
        text.replace("}\n\ntype replyMsg", "}\n)\n\ntype replyMsg")
    });
    for before in [&["X=1"][..], &["time"], &["env", "GOFLAGS=-v"], &["nice"]] {
        let output =
            run_in(&course.join("raft"), &[], &[before, &["go", "test", "-run", "Restart"]].concat());
        let text = out(&output);
        assert!(text.contains("✓ TestRestart: no rule was broken in 4 calls"), "{text}{}", err(&output));
        assert_eq!(text.contains("=== RUN"), before.contains(&"GOFLAGS=-v"));
    }
}

#[test]
#[ignore = "needs Go"]
fn a_message_without_a_known_term_names_this_field() {
    let course = changed_course("no-term", |text| {
        let text = text.replace("struct{ Term, Cand", "struct{ Epoch, Cand");
        // The puppets decode each request as entries, and Go needs a common field for that.
        text.replace("Ballot{Term:", "Ballot{Epoch:")
            .replace("Term, PreLogIndex,", "Term, Epoch, PreLogIndex,")
    });
    let output = run_in(&course.join("raft"), &[], &["go", "test", "-run", "Restart"]);
    let text = out(&output);
    for part in [
        "– TestRestart: not tested: a message was not understood\n",
        "No field for the term was found in it. Call this field `Term`",
        "\nNot tested: TestRestart.\n",
    ] {
        assert!(text.contains(part), "{part}\n{text}");
    }
    assert_eq!(output.status.code(), Some(2));
}

#[test]
#[ignore = "needs Go"]
fn a_script_cannot_hide_tests_that_were_not_built() {
    let script = r"go test -run Restart; printf 'FAIL\tcourse/other [build failed]\n'";
    let output = test("unbuilt", &[], &["sh", "-c", script]);
    assert!(
        out(&output).contains("Trouble: Go could not build the tests of course/other."),
        "{}",
        out(&output)
    );
    assert_eq!(output.status.code(), Some(2));
}

#[test]
#[ignore = "needs Go"]
fn a_failed_test_ends_with_a_next_step() {
    let output = test("advice", &[], &["sh", "-c", "go test -run 'Backup|Panics' | cat"]);
    let text = out(&output);
    for part in [
        "! TestBackup2B: the test failed, before a Raft server called another one\n  The test ended with: “one(7) failed to reach agreement”\n  Too few servers applied",
        "but not whether a server applied it.\n  For this test, check: After a refusal, the leader goes back",
        "! TestPanics: the tests ended here with an error, but no rule was broken in 1 call\n",
        "The program crashed: “panic: runtime error: index out of range [0] with length 0”, in raft/mistake.go:5\n",
    ] {
        assert!(text.contains(part), "{part}\n{text}{}", err(&output));
    }
    // The pipe has hidden the status of the tests.
    assert_eq!(output.status.code(), Some(2));
}

#[test]
#[ignore = "needs Go"]
fn a_stopped_test_is_not_tested_and_leaves_no_temporary_folder() {
    for signal in ["INT", "TERM", "KILL"] {
        let temporary = fresh_folder(&format!("temporary-{signal}"));
        let mut recraft = command("stopped", &[], &["go", "test", "-run", "Hangs"]);
        let mut child = recraft.env("TMPDIR", &temporary).stdout(Stdio::piped()).spawn().expect("it starts");
        let mut pipe = BufReader::new(child.stdout.take().expect("it has a pipe"));
        assert!(pipe.by_ref().lines().map_while(Result::ok).any(|line| line == "waiting"));
        let entries = || fs::read_dir(&temporary).expect("it is a folder").count();
        assert_eq!(entries(), 1);
        send_signal(signal, child.id());
        let mut text = String::new();
        pipe.read_to_string(&mut text).expect("it ends");
        child.wait().expect("it ends");
        assert_eq!(text.contains("– TestHangs: not tested: you stopped it"), signal == "INT", "{text}");
        let is_removed = (0..600).any(|_| {
            std::thread::sleep(Duration::from_millis(100));
            entries() == 0
        });
        assert!(is_removed, "{signal}");
    }
}

#[test]
fn servers_that_only_make_builds_must_not_be_older_than_the_code() {
    let course = changed_course("servers", |text| text.replace("raft/", "raft1/"));
    let (server, source) = (course.join("main/raft1d"), course.join("raft1/mistake.go"));
    fs::create_dir(course.join("main")).expect("it is made");
    fs::write(server.with_extension("go"), "").expect("it is written");
    // No such Go exists, so the command ends as soon as it gets that far.
    let complaint = || {
        let output = run_in(&course.join("raft1"), &[], &["/no/go", "test", "-run", "3B"]);
        assert_eq!(output.status.code(), Some(2));
        err(&output)
    };
    let advice =
        "Only make builds it, so use this command:\n    recraft test -- make -C .. RUN=\"-run 3B\" raft1\n";
    assert!(complaint().ends_with(&format!("main/raft1d, which is not built yet. {advice}")));
    fs::write(&server, "").expect("it is written");
    assert!(complaint().contains("/no/go was not found"));
    let later = SystemTime::now() + Duration::from_secs(60);
    fs::File::open(source).and_then(|file| file.set_modified(later)).expect("its time is set");
    assert!(complaint().ends_with(&format!("main/raft1d, which is older than your code. {advice}")));
}

#[test]
fn a_script_cannot_hide_which_servers_it_needs() {
    let course = changed_course("script-servers", str::to_owned);
    fs::create_dir(course.join("main")).expect("it is made");
    fs::write(course.join("main/raft1d.go"), "").expect("it is written");
    let complaint = |package: &str| {
        let script = format!(r"printf 'ok  \tcourse/{package}\t1s\n'");
        err(&run_in(&course, &["--labrpc", "labrpc/labrpc.go"], &["sh", "-c", &script]))
    };
    assert!(complaint("raft1").contains("recraft test -- make raft1\n"));
    assert!(!complaint("other").contains("make"));
}

fn send_signal(signal: &str, process: u32) {
    Command::new("sh").args(["-c", &format!("kill -s {signal} {process}")]).status().expect("it starts");
}

fn files(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(folder).expect("it is a folder").map(|entry| entry.expect("it is there").path());
    let inside = |path: PathBuf| match fs::read(&path) {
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
        fs::read_to_string(trace).expect("it is saved").contains(r#"{"index":2,"term":1,"value":"x = 2"}"#)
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
#[ignore = "slow"]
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
        (
            "glued",
            r#"m='{"dest":"n2","body":{}}'; echo "$m$m"; sleep 600"#,
            "60s",
            "several messages on one line.",
        ),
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
        send_signal(signal, child.id());
        pipe.read_to_end(&mut Vec::new()).expect("it ends");
        assert_eq!(child.wait().expect("it ends").code(), status);
    }
}
