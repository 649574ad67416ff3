//! `recraft what-if`, and experiments in the other commands.

use serde_json::Value;

use crate::{err, file, out, recraft};

const TEXT: &str = "recraft scenario 1\ntitle \"A <crash>\"\nnodes 3\nseeds 8\nn1 times out\nuntil n1 leads\nload 2 clients, pausing 30ms\nwait 300ms\n\
    measure longest gap within 1s\nvary \"Victims\"\ncase \"one\" crash n1\ncase \"=\\\"two\\\"\" crash n1 n2\nend\n";

#[test]
fn all_formats_have_the_same_results_on_any_number_of_threads() {
    let path = file("what-if-formats", TEXT);
    let print = |options: &[&str]| out(&recraft(&[&["what-if", &path], options].concat()));
    let json = print(&["--json", "--jobs", "1"]);
    assert_eq!(json, print(&["--json", "--jobs", "3"]));
    let json: Value = serde_json::from_str(&json).expect("it is JSON");
    let (one, two) = (&json["cases"][0], &json["cases"][1]);
    assert_eq!(
        (&two["labels"][0], &two["figures"]["longest_gap_us"]["median"]),
        (&"=\"two\"".into(), &"never".into())
    );
    let first = one["runs"][0]["longest_gap_us"].as_u64().expect("it recovers");
    let csv = print(&["--csv"]);
    assert!(
        csv.contains(&format!("\n\"one\",1,true,false,{first},")) && csv.contains("\n\"'=\"\"two\"\"\",8,"),
        "{csv}"
    );
    let (table, svg) = (print(&[]), print(&["--svg"]));
    for text in [&table, &svg] {
        assert!(
            text.contains("8 of 8 runs do not recover within 2 s") && text.contains("messages take 10–20 ms"),
            "{text}"
        );
    }
    assert!(svg.contains("<title>A &lt;crash&gt;</title>"));
    // `run` plays the first case with the first seed.
    let run: Value = serde_json::from_str(&out(&recraft(&["run", "--json", &path]))).expect("it is JSON");
    assert_eq!(run["measures"]["window"]["longest_gap_us"], first);
    assert_eq!(run["measures"]["after_faults"][0]["longest_gap_us"], first);
    assert!(print(&["--run", "2", "5"]).contains("seed 5\n"));
}

#[test]
fn a_link_contains_the_whole_experiment() {
    let path = file("what-if-link", TEXT);
    let link = out(&recraft(&["link", &path, "--lab", "https://lab.example/"]));
    assert_eq!(out(&recraft(&["what-if", link.trim()])), out(&recraft(&["what-if", &path])));
}

#[test]
fn a_link_of_edition_3_opens_although_its_cases_have_different_seeds() {
    let link = "#scenario=AQE1jkEOgzAMBO9-xYpzDwHUfqQvcBNDIgUHxaFVf98g0dtqNdqdKr7y0mBelGsqGMlEguFBWoIYZnpz_WJ4DgR4NsHAA06mo__mdTV350g00KEtZfgRkQ2MLBykUi4cMMHnJNrshp0PS7pidptRl5CKyZ15E7ajCnLRVaxh5R2f1GJSjEZd2CJalGsXZelX9AM&us=0";
    assert!(recraft(&["check", link]).status.success());
    let output = recraft(&["what-if", link]);
    assert!(output.status.success() && out(&output).contains("Runs in each row: 6."), "{}", err(&output));
}

#[test]
fn violations_and_bad_input_have_their_status() {
    let stale = "recraft scenario 1\nnodes 3\nseeds 2\nset mistake read-from-deposed-leader\nn1 times out\nuntil n1 leads\nwait 200ms\n\
        measure elections within 1s\ncut off n1\nuntil c1 has a leader other than n1\nk1 puts x = 1 at the leader of c1\nwait 1s\nk2 gets x at n1\nwait 100ms";
    let output = recraft(&["what-if", &file("what-if-stale", stale)]);
    assert!(output.status.code() == Some(1) && err(&output).contains("--run 1 1"), "{}", err(&output));
    let two_windows = "recraft scenario 1\nnodes 3\nvary \"Window\"\ncase \"short\" measure elections within 50ms\n\
        case \"long\" measure elections within 5s\nend";
    let two_windows = file("what-if-windows", two_windows);
    for (arguments, why) in [
        (&["what-if", "merge"][..], "must measure something"),
        (&["what-if", &two_windows], "differ in `measure`"),
        (&["check", &two_windows], "differ in `measure`"),
        (&["link", &two_windows, "--lab", "https://lab.example/"], "differ in `measure`"),
        (&["embed", &two_windows, "--lab", "https://lab.example/"], "differ in `measure`"),
        (&["what-if", "slow-disk", "--seeds", "30000"], "at most 100000 runs"),
    ] {
        let output = recraft(arguments);
        assert!(output.status.code() == Some(2) && err(&output).contains(why), "{}", err(&output));
    }
}
