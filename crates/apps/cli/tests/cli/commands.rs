//! What each command prints, and its exit status.

use crate::{err, file, out, recraft};

#[test]
fn the_exit_status_shows_the_result() {
    let good = file("good", "recraft scenario 1\nnodes 3\nexpect n1 follows");
    let failing = file("failing", "recraft scenario 1\nnodes 3\nexpect n1 leads");
    let bad = file("bad", "recraft scenario 1\nnodes 3\ncrash x");
    let status = |arguments: &[&str]| recraft(arguments).status.code();
    assert_eq!(status(&["run", &good]), Some(0));
    assert_eq!(status(&["run", &good, &failing]), Some(1));
    assert_eq!(status(&["run", &bad, &failing]), Some(2));
    assert_eq!(status(&["run", "no-such-file"]), Some(2));
    assert_eq!(status(&["run"]), Some(2));
    assert_eq!(status(&["check", &good, &failing]), Some(0));
    assert_eq!(status(&["check", &good, &bad]), Some(2));
    assert_eq!(status(&["--help"]), Some(0));
    assert_eq!(status(&["dance"]), Some(2));
}

#[test]
fn a_failed_expectation_shows_its_line_and_the_real_state() {
    let failing = file("named", "recraft scenario 1\ntitle \"T\"\nnodes 3\nsay \"Hear\"\nexpect n1 leads");
    let text = out(&recraft(&["run", &failing]));
    assert!(
        text.contains("line 5: expect n1 leads")
            && text.contains("but n1 is a follower")
            && text.contains("Hear"),
        "{text}"
    );
    let quiet = out(&recraft(&["run", "--quiet", &failing]));
    assert!(quiet.contains("line 5") && !quiet.contains("Hear"), "{quiet}");
}

#[test]
fn scenario_errors_show_file_line_column_and_mark() {
    let bad = file("shown", "recraft scenario 1\nnodes 3\n  crash q7\n");
    let text = err(&recraft(&["check", &bad]));
    assert!(
        text.contains(
            "shown.scenario: line 3, column 9: found `q7`, expected `region`, `nobody`, a node such as n3"
        ),
        "{text}"
    );
    assert!(text.ends_with("3 |   crash q7\n  |         ^^\n"), "{text}");
}

#[test]
fn render_draws_pictures_strips_and_diagrams_as_svg() {
    let picture = out(&recraft(&["render", "content/scenarios/election.scenario", "--at", "150ms"]));
    assert!(picture.starts_with("<svg ") && picture.trim_end().ends_with("</svg>"));
    let later = out(&recraft(&["render", "content/scenarios/election.scenario"]));
    assert!(later != picture);
    let strip = [
        "render",
        "content/scenarios/election.scenario",
        "--film",
        "3",
        "--size",
        "400x300",
        "--columns",
        "3",
    ];
    let strip = out(&recraft(&strip));
    assert!(strip.contains("width=\"1200\"") && strip.contains("There is no leader yet"), "{strip}");
    let captions =
        out(&recraft(&["render", "content/scenarios/election.scenario", "--captions", "--from", "200ms"]));
    assert!(captions.contains("The old leader has restarted") && captions.contains(">896 ms</text>"));
    assert!(!captions.contains("There is no leader yet") && captions.contains(">An election</text>"));
    let diagram = |more: &[&str]| {
        out(&recraft(&[&["render", "content/scenarios/election.scenario", "--space-time"], more].concat()))
    };
    let whole = diagram(&[]);
    assert!(whole.starts_with("<svg ") && whole.contains(">n1</text>"));
    let early = diagram(&["--at", "150ms"]);
    assert!(early != whole && diagram(&["--at", "150ms", "--span", "20ms"]) != early);
    assert_eq!(
        recraft(&["render", "content/scenarios/election.scenario", "--span", "20ms"]).status.code(),
        Some(2)
    );
    let path = format!("{}/picture.svg", env!("CARGO_TARGET_TMPDIR"));
    let output = recraft(&["render", "content/scenarios/election.scenario", "--dark", "-o", &path]);
    assert_eq!((output.status.code(), out(&output).len()), (Some(0), 0));
    assert!(std::fs::read_to_string(path).is_ok_and(|text| text.starts_with("<svg ")));
    assert_eq!(
        recraft(&["render", "content/scenarios/election.scenario", "--at", "soon"]).status.code(),
        Some(2)
    );
    assert_eq!(
        recraft(&["render", "content/scenarios/election.scenario", "--size", "9x9"]).status.code(),
        Some(2)
    );
}

#[test]
fn an_animation_is_small_and_follows_light_and_dark_mode() {
    let render = |more: &[&str]| {
        out(&recraft(&[&["render", "content/scenarios/election.scenario", "--animate"], more].concat()))
    };
    let film = render(&["--to", "250ms"]);
    let length = film.split(".end\" dur=\"").nth(1).and_then(|rest| rest.split("s\"").next());
    let seconds: f64 = length.expect("it has a clock").parse().expect("it is a number");
    assert!((8.0..16.0).contains(&seconds) && film.len() < 150_000, "{seconds} s, {} bytes", film.len());
    assert!(film.contains("prefers-color-scheme:dark") && film.contains("One node has received a majority"));
    assert!(!render(&["--to", "250ms", "--light"]).contains("prefers-color-scheme"));
    assert_eq!(
        recraft(&["render", "content/scenarios/election.scenario", "--animate", "--from", "9s"])
            .status
            .code(),
        Some(2)
    );
}

#[test]
fn link_and_embed_print_a_link_and_an_html_figure() {
    let lab = ["--lab", "https://lab.example/raft"];
    let print = |command: &str, more: &[&str]| {
        recraft(
            &[&[command, "content/scenarios/election.scenario", "--at", "640ms"], &lab[..], more].concat(),
        )
    };
    let link = out(&print("link", &[]));
    // It has captions, so the link contains its text.
    assert!(
        link.starts_with("https://lab.example/raft/#scenario=") && link.ends_with("&us=640000\n"),
        "{link}"
    );
    let html = out(&print("embed", &[]));
    assert!(
        html.contains(&format!(
            "<a href=\"{}\"><img src=\"data:image/svg+xml,%3Csvg ",
            link.trim().replace('&', "&amp;")
        )),
        "{html}"
    );
    assert!(html.contains("alt=\"An election\""), "{html}");
    let path = format!("{}/embedded.svg", env!("CARGO_TARGET_TMPDIR"));
    let html = out(&print("embed", &["--picture", &path]));
    assert!(html.contains(&format!("<img src=\"{path}\"")) && std::fs::exists(path).is_ok_and(|is| is));
    let alone = recraft(&["link", "content/scenarios/election.scenario"]);
    assert!(alone.status.code() == Some(2) && err(&alone).contains("--lab https://"), "{}", err(&alone));
    assert_eq!(
        recraft(&["link", "content/scenarios/election.scenario", "--lab", "javascript:x"]).status.code(),
        Some(2)
    );
}

#[test]
fn a_link_to_chapters_sets_them_as_homework() {
    let link = out(&recraft(&["link", "chapters-4-6", "--lab", "https://lab.example/"]));
    assert_eq!(link, "https://lab.example/?chapters=4-6&ask=name\n");
}

#[test]
fn a_run_that_is_too_long_for_a_link_is_linked_by_its_text() {
    let link_to = |lines: &str| {
        let text = format!(
            "recraft scenario 1\nnodes 3\n{lines}\nuntil c1 has a leader\nload 2 clients, pausing 20ms\nwait 100ms\n"
        );
        let path = file("long-run", &text);
        let output = recraft(&["link", &path, "--lab", "https://lab.example/"]);
        assert!(output.status.success(), "{}", err(&output));
        let link = out(&output).trim().to_owned();
        let hash = |source: &str| {
            let run: serde_json::Value =
                serde_json::from_str(&out(&recraft(&["run", "--json", source]))).unwrap();
            run["state_hash"].as_str().expect("it has a hash").to_owned()
        };
        if link.contains("#scenario=") {
            assert_eq!(hash(&link), hash(&path));
        }
        link
    };
    assert!(link_to("").contains("#r="));
    assert!(link_to("data 200000 bytes").contains("#scenario="));
    assert!(link_to("edition 3\ndata 200000 bytes").contains("&edition=3&"));
}

#[test]
fn scenarios_in_a_markdown_file_become_checked_figures() {
    let folder = format!("{}/markdown", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("it can be made");
    let file = format!("{folder}/README.md");
    let text = "# Join\n\n```recraft\nrecraft scenario 1\nnodes 3\nuntil c1 has a leader\n```\n";
    std::fs::write(&file, text).expect("it can be written");
    let run = |more: &[&str]| recraft(&[&["markdown", &file], more].concat()).status.code();
    assert_eq!((run(&["--check"]), run(&[]), run(&["--check"])), (Some(1), Some(0), Some(0)));
    let made = std::fs::read_to_string(&file).expect("it is there");
    assert!(made.contains("![A scenario](figures/readme-a-scenario.svg)"), "{made}");
    assert_eq!(run(&[]), Some(0));
    assert_eq!(std::fs::read_to_string(&file).expect("it is there"), made, "a second run changes nothing");
    std::fs::write(&file, made.replace("nodes 3", "nodes 5")).expect("it can be written");
    assert_eq!(run(&["--check"]), Some(1), "the figure shows three nodes");
}

#[test]
fn random_runs_can_be_split_into_shards() {
    let output = recraft(&["explore", "--runs", "6", "--seed", "5", "--json", "--keep-going"]);
    let json: serde_json::Value = serde_json::from_str(&out(&output)).expect("it is JSON");
    assert_eq!(json["runs"].as_u64(), Some(6));
    let failed = ["violations", "losses", "liveness_failures"].iter().any(|name| json[name] != 0);
    assert_eq!(output.status.code(), Some(i32::from(failed)), "{}", err(&output));
    let shard = |shard: &str| {
        let output =
            recraft(&["explore", "--runs", "6", "--seed", "5", "--json", "--keep-going", "--shard", shard]);
        let json: serde_json::Value = serde_json::from_str(&out(&output)).expect("it is JSON");
        (json["runs"].as_u64().unwrap_or(0), json["events"].as_u64().unwrap_or(0))
    };
    let (one, other) = (shard("0/2"), shard("1/2"));
    assert_eq!((one.0 + other.0, Some(one.1 + other.1)), (6, json["events"].as_u64()));
}

#[test]
fn figure_5_prints_a_table_or_json() {
    let table = out(&recraft(&["figure-5", "--sizes", "5"]));
    assert_eq!(table.lines().filter(|line| line.contains('→')).count(), 20);
    let rows: Vec<serde_json::Value> = out(&recraft(&["figure-5", "--sizes", "5", "--json"]))
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line is JSON"))
        .collect();
    let row = rows.iter().find(|row| row["from"] == 2 && row["to"] == 5).expect("2 to 5 is there");
    assert_eq!(
        (&row["recraft"], &row["joint_at_best"], &row["joint_at_worst"]),
        (&4.into(), &3.into(), &5.into())
    );
}

/// In edition 1, a leader sends a snapshot with each heartbeat.
#[test]
#[ignore = "slow"]
fn explore_compares_two_editions_and_saves_a_worse_run() {
    let folder = crate::grade::folder("against");
    let folder = folder.to_str().expect("a path");
    let output = recraft(&["explore", "--edition", "1", "--against", "2", "--runs", "80", "--save", folder]);
    assert_eq!(output.status.code(), Some(1), "{}", out(&output));
    assert!(out(&output).contains("\nsnapshots sent, in "), "{}", out(&output));
    let text = out(&output);
    let saved = text.lines().find_map(|line| line.strip_prefix("  saved as ")).expect("a file");
    assert!(out(&recraft(&["run", saved])).contains("uses edition 2"));

    let few = recraft(&["explore", "--against", "4", "--runs", "2"]);
    assert!(few.status.success() && out(&few).contains("too few runs"), "{}", out(&few));
    assert_eq!(recraft(&["explore", "--against", "latest"]).status.code(), Some(2));
}

#[test]
fn explore_refutes_a_rule_that_waits_for_all_nodes() {
    let directory = format!("{}/waits-for-all", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&directory);
    let rules = format!("{directory}.js");
    std::fs::write(&rules, "function reached(matched) { return Math.min(...matched); }").unwrap();
    let output = recraft(&["explore", "--rules", &rules, "--runs", "1", "--save", &directory]);
    assert_eq!(output.status.code(), Some(1), "{}", err(&output));
    assert!(err(&output).contains("a short run with 3 nodes fails: 2 of 3 nodes are up"), "{}", err(&output));
    let saved = format!("{directory}/1-short.scenario");
    assert!(std::fs::read_to_string(&saved).unwrap().contains("crash n3\nk1 puts x = 1 at n1"));
    assert!(recraft(&["run", &saved]).status.success());
    // A run of the series is repeated alone.
    assert!(recraft(&["explore", "--rules", &rules, "--only", "0"]).status.success());
}

#[test]
fn explore_finds_shortens_and_saves_a_mistake() {
    let directory = format!("{}/found", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&directory);
    let search = ["explore", "--mistake", "majority-off-by-one", "--runs", "3", "--jobs", "1"];
    let mut arguments = search.to_vec();
    arguments.extend(["--shrink", "--save", &directory]);
    let output = recraft(&arguments);
    assert_eq!(output.status.code(), Some(1), "{}", err(&output));
    assert!(err(&output).contains("shortened from"), "{}", err(&output));
    let files: Vec<String> = std::fs::read_dir(&directory)
        .expect("runs were saved")
        .filter_map(|entry| Some(entry.ok()?.path().to_string_lossy().into_owned()))
        .filter(|path| std::fs::read_to_string(path).is_ok_and(|text| text.contains("expect violation")))
        .collect();
    assert!(!files.is_empty());
    let replayed = recraft(&["run", "--quiet", &files[0]]);
    assert!(!out(&replayed).contains("has held so far"), "{}", out(&replayed));
    assert_eq!(recraft(&["explore", "--mistake", "none-such"]).status.code(), Some(2));
}

#[test]
fn scenarios_of_the_library_need_no_file() {
    let text = out(&recraft(&["list"]));
    assert!(text.contains("  merge ") && text.contains("  02-leader-election "), "{text}");
    let elsewhere = |arguments: &[&str]| {
        let program = std::process::Command::new(env!("CARGO_BIN_EXE_recraft"));
        { program }.args(arguments).current_dir(std::env::temp_dir()).output().expect("it starts")
    };
    assert_eq!(elsewhere(&["run", "merge", "leader-election"]).status.code(), Some(0));
    let missing = elsewhere(&["run", "murge"]);
    assert!(
        missing.status.code() == Some(2) && err(&missing).contains("`recraft list`"),
        "{}",
        err(&missing)
    );
}

#[test]
fn the_time_of_a_caption_means_the_state_at_that_caption() {
    let start = "recraft scenario 1\nnodes 3\nsay \"All are up.\"\n";
    let (short, long) =
        (file("one-caption", start), file("then-a-crash", &format!("{start}crash n1\nsay \"Not n1.\"\n")));
    let drawn = |arguments: &[&str]| out(&recraft(&[&["render"], arguments].concat()));
    let (at_caption, at_end) = (drawn(&[&short]), drawn(&[&long]));
    assert_ne!(at_caption, at_end);
    assert_eq!(drawn(&[&long, "--at", "0ms"]), at_caption);
    let lab = ["--lab", "https://lab.example/"];
    let link = out(&recraft(&[&["link", &long], &lab[..]].concat()));
    assert!(link.ends_with("&us=0&given=0\n"), "{link}");
    assert_eq!(drawn(&[link.trim()]), at_caption);
    assert_eq!(drawn(&[&link.trim().replace("given=0", "given=1")]), at_end);
    assert!(out(&recraft(&[&["embed", &long], &lab[..]].concat())).contains("given=1\""));
}

#[test]
fn a_link_with_two_branches_gives_the_open_one() {
    let link = "https://lab.example/#r=AQAEAwEBBQECAwQFAQAAAJBOoJwBAADwkwngpxLQhgPwkwkAAUAAAAEAAAAAAAAAAAIBAAAAAAABoPc2AAHgxlsCAQZTaW4gbjIBAcDPJAABAAIBAAEAAAEBwM8kAAKAn0kB4NwqAa8Kw3foegA";
    assert_eq!(recraft(&["check", link]).status.code(), Some(0));
    let output = recraft(&["run", "--json", link]);
    let run: serde_json::Value = serde_json::from_str(&out(&output)).expect("it is JSON");
    assert_eq!((&run["nodes"][0]["up"], &run["nodes"][1]["up"]), (&true.into(), &false.into()));
    let said = err(&output);
    assert!(said.contains("compares two branches") && !said.contains("not the same"), "{said}");
}

#[test]
fn history_prints_a_scenario_or_the_reason_against_the_logs() {
    let found = recraft(&["history", "5 6 7 / 5 8 / 5 8"]);
    assert!(
        err(&found).contains("can exist, from term 8 on") && out(&found).contains("expect n1 log is 5 6 7")
    );
    assert!(recraft(&["run", &file("history", &out(&found))]).status.success());
    for (logs, status, why) in [
        (file("impossible-logs", "1 1\n1 2\n1 3").as_str(), 1, "No node can have won term 3"),
        ("1 - 2", 2, "cannot have a hole"),
        ("1 500 / 1", 2, "does not know"),
        ("missing.txt", 2, "cannot read"),
    ] {
        let refused = recraft(&["history", logs]);
        assert_eq!((refused.status.code(), out(&refused).as_str()), (Some(status), ""), "{logs}");
        assert!(err(&refused).contains(why), "{}", err(&refused));
    }
}

#[test]
fn history_says_how_it_reads_the_logs_and_how_to_change_that() {
    let counting = file("counting-logs", "1 2 3 4\n1 2 4\n1 2 4");
    for (logs, status, said) in [
        (
            "1 2 3 4 / 1 2 4 / 1 2 4",
            1,
            "Line 1 is read as a log. To read it as the indexes, write only `index:`",
        ),
        ("index: 1 2 3 4 / 1 2 4 / 1 2 4", 0, "Line 1 is read as the indexes."),
        (
            &counting,
            0,
            "Line 1 is read as the indexes. To read it as a log, write `log:` before its numbers.",
        ),
        ("Current term: 3 / S1: 1 1 2 / S2: 1 1 2 / S3: 1 1", 0, "Line 1 is left out: it is not a log."),
        ("Points: 3 / S1: 1 1 2 / S2: 1 1", 0, "does not fit the other rows. To read it as a log, write"),
        ("votedFor log: 1 / S1: 1 1 / S2: 1", 0, "Line 1 is read as a log. To leave it out, begin it with"),
        (
            "S1: 1 2 / S2: 1 1 2 / S3: 1",
            1,
            "cannot exist. Term 2 starts at index 2 on S1, but at index 3 on S2.",
        ),
        ("1 1 2 3 leader / 1 1 1 1 1", 1, "They can exist with 1 more node, for example:\n  empty\nTo get"),
        ("1 1 2 3 leader / 1 1 1 1 1 / empty", 0, "These logs can exist"),
    ] {
        let output = recraft(&["history", logs]);
        assert_eq!(output.status.code(), Some(status), "{logs}");
        assert!(err(&output).contains(said), "{}", err(&output));
    }
}

#[test]
fn check_reads_the_parts_that_the_seed_does_not_choose() {
    let parts = |wrong: usize| {
        let line = |number: usize| if number == wrong { "crsh n1" } else { "crash n1" };
        format!(
            "recraft scenario 1\nnodes 3\none of\n{}\nor\none of\n{}\nor\n{}\nend\nend\n",
            line(4),
            line(7),
            line(9)
        )
    };
    assert!(recraft(&["check", &file("parts", &parts(0))]).status.success());
    for wrong in [4, 7, 9] {
        let output = recraft(&["check", &file("parts", &parts(wrong))]);
        assert_eq!(output.status.code(), Some(2));
        assert!(err(&output).contains(&format!("line {wrong}, column 1")), "{}", err(&output));
    }
}
