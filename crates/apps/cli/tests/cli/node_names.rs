//! The names that a scenario or a log gives its nodes, in files and pictures.

use recraft_history::Moment;
use recraft_scenario::{parse, play};
use recraft_share::file::{RunFile, write};
use serde_json::Value;

use crate::{err, file, out, recraft};

fn scenario(names: &str) -> String {
    format!(
        "recraft scenario 1\nnodes 3\nnames {names}\nn1 times out\nuntil n1 leads\nsay \"n1 → n2: 3 entries.\"\n"
    )
}

pub(crate) fn run_file(names: &str) -> String {
    let run = play(&parse(&scenario(names)).unwrap()).run;
    write(&RunFile { title: None, run, at: Moment::after(1_000_000) })
}

#[test]
fn a_run_file_has_the_names() {
    let text = run_file("n1 \"ada\"");
    let document: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(document["setup"]["names"]["1"], "ada");
    let picture = out(&recraft(&["render", &file("named-run-file", &text)]));
    assert!(picture.contains(">ada<") && !picture.contains(">n1<"), "{picture}");
}

#[test]
fn a_run_file_with_a_wrong_name_says_why() {
    let text = run_file("n1 \"ada\", n2 \"bob\"").replace("bob", "ada");
    let said = err(&recraft(&["run", &file("twice-named-run-file", &text)]));
    assert!(said.contains("n1 and n2 cannot both have the name `ada`"), "{said}");
}

#[test]
fn the_output_of_a_run_has_the_numbers() {
    let said = out(&recraft(&["run", "--json", &file("named-json", &scenario("n1 \"ada\""))]));
    assert!(said.contains("n1 becomes leader") && !said.contains("ada becomes"), "{said}");
}

#[test]
fn a_caption_isolates_names_that_run_from_right_to_left() {
    let path = file("right-to-left", &scenario("n1 \"אלף\", n2 \"בית\""));
    let strip = out(&recraft(&["render", &path, "--captions"]));
    assert!(strip.contains("\u{2068}אלף\u{2069} → \u{2068}בית\u{2069}: 3"), "{strip}");
}

#[test]
fn no_picture_has_a_character_that_xml_forbids() {
    let path = file("forbidden-name", &scenario("n1 \"a\u{ffff}\"\ntitle \"\u{fffe}\""));
    let log = "{\"node\":\"a\u{ffff}\",\"event\":\"state\",\"role\":\"leader\",\"term\":1}\n";
    let picture = format!("{}/forbidden-name.svg", env!("CARGO_TARGET_TMPDIR"));
    let output = recraft(&["trace", &file("forbidden-name-in-log", log), "--picture", &picture]);
    let of_log = std::fs::read_to_string(picture).unwrap_or_else(|_| panic!("{}", err(&output)));
    let of_run = |options: &[&str]| out(&recraft(&[&["render", &path], options].concat()));
    for svg in
        [of_run(&[]), of_run(&["--captions"]), of_run(&["--space-time"]), of_run(&["--animate"]), of_log]
    {
        assert!(svg.contains("a\u{fffd}") && !svg.contains(['\u{ffff}', '\u{fffe}']), "{svg}");
    }
}

#[test]
fn the_check_of_a_task_and_its_marks_have_the_numbers() {
    let start = scenario("n2 \"bob\"");
    let task =
        format!("{start}task \"Stop n3.\"\ngoal n3 is down\nnever n2 is down\nsolution\ncrash n2 n3\n");
    let task = file("named-task", &task);
    let checked = recraft(&["check", &task]);
    let hand_in = file("named-hand-in", &format!("{start}crash n2 n3\n"));
    for said in [out(&checked) + &err(&checked), out(&recraft(&["grade", &task, &hand_in, "--csv"]))] {
        assert!(said.contains("n2 is down") && !said.contains("bob"), "{said}");
    }
}
