//! What people saved with edition 3 keeps its results, although much of it names no edition. Commit ecf027c4 has made the
//! files in `tests/saved`, so never make them again.

use std::fs;

use recraft_history::Moment;
use recraft_protocol::edition::Edition;
use recraft_scenario::library::{Entry, SCENARIOS};
use recraft_share::hand_in::{Answer, read};
use recraft_share::origin::hash;
use recraft_sim::codec;
use serde_json::Value;

use super::grade::folder;
use super::{err, out, recraft, root};

const LAB: &str = "https://lab.example/";
const HAND_INS: &str = "crates/apps/cli/tests/saved/hand-ins.txt";
const OWN_LESSON: &str = "crates/apps/cli/tests/saved/own-lesson.scenario";
const OWN_LEVEL: &str = "crates/apps/cli/tests/saved/own-level.scenario";
const CORRECTED_MOMENTS: &str = include_str!("../../../../lab/scenario/tests/scenario/corrected_moments.txt");

/// The words of each line, without the first line, which describes the file.
fn rows(file: &str) -> impl Iterator<Item = Vec<&str>> {
    file.lines().skip(1).map(|line| line.split(' ').collect())
}

fn json(arguments: &[&str]) -> Value {
    let output = recraft(arguments);
    serde_json::from_str(&out(&output)).unwrap_or_else(|_| panic!("{}", err(&output)))
}

/// The edition, the time and the state hash at the end of a run that passes.
fn end(scenario: &str) -> String {
    let run = json(&["run", scenario, "--json", "--no-observations"]);
    assert_eq!(run["passed"], true, "{scenario}");
    format!("{} {} {}", run["edition"], run["ended_us"], run["state_hash"].as_str().expect("a hash"))
}

fn link_to(scenario: &str) -> String {
    out(&recraft(&["link", scenario, "--lab", LAB])).trim().to_owned()
}

/// The points of each student.
fn points(marked: &str, hand_ins: &str) -> Vec<String> {
    let students = json(&["grade", marked, hand_ins, "--json"]);
    students.as_array().expect("a class").iter().map(|student| student["score"].to_string()).collect()
}

/// The most points that each student can get.
fn maximums(marked: &str, hand_ins: &str) -> Vec<String> {
    let maximum = |student: &Value| {
        let tests = student["tests"].as_array().expect("tests");
        tests.iter().map(|test| test["max_score"].as_u64().expect("a number")).sum::<u64>().to_string()
    };
    json(&["grade", marked, hand_ins, "--json"]).as_array().expect("a class").iter().map(maximum).collect()
}

/// The codes of the saved hand-ins, as if the answers were given in the latest edition. Each name gets this ending.
fn in_the_latest_edition(ending: &str) -> String {
    let mut codes = String::new();
    for hand_in in read(&text(HAND_INS)) {
        let mut hand_in = hand_in.expect("it can be read");
        hand_in.name += ending;
        for answer in hand_in.works.iter_mut().flat_map(|work| &mut work.answers) {
            if let Answer::Choice { edition, .. } | Answer::Decided { edition, .. } = answer {
                *edition = Edition::LATEST;
            }
        }
        codes += &(hand_in.write().expect("it is short") + "\n");
    }
    codes
}

fn text(path: &str) -> String {
    fs::read_to_string(root().join(path)).expect("it is there")
}

/// Writes a file into a folder of its own, and returns its path.
fn file(name: &str, text: &str) -> String {
    let file = folder(&format!("saved-{name}")).join(name);
    fs::write(&file, text).expect("it can be written");
    file.to_str().expect("a path").to_owned()
}

#[test]
fn a_link_to_a_text_ends_as_it_did_and_so_does_a_new_link_to_it() {
    for row in rows(include_str!("../saved/links.txt")) {
        let link = format!("{LAB}{}", row[1]);
        assert_eq!(end(&link), row[2..].join(" "), "{}", row[0]);
        assert_eq!(end(&link_to(&link)), row[2..].join(" "), "a new link to {}", row[0]);
    }
}

#[test]
fn a_file_has_the_latest_edition_and_its_link_records_it() {
    let link = link_to(OWN_LESSON);
    let recorded = format!("&edition={}", Edition::LATEST);
    assert!(end(OWN_LESSON).starts_with(&format!("{} ", Edition::LATEST)));
    assert!(link.contains(&recorded), "{link}");
    assert_eq!(end(&link), end(OWN_LESSON));
    assert!(end(&link.replace(&recorded, "")).starts_with("3 "));
}

#[test]
fn a_link_to_an_experiment_has_the_same_results() {
    for saved in include_str!("../saved/experiments.txt").split("\n\n").skip(1) {
        let (link, rows) = saved.split_once('\n').expect("a link and a table");
        let link = format!("{LAB}{link}");
        assert!(
            out(&recraft(&["what-if", &link, "--seeds", "1"])).replace('\n', " ").contains("uses edition 3")
        );
        for link in [link_to(&link), link] {
            let now = out(&recraft(&["what-if", &link, "--seeds", "5", "--csv"]));
            assert_eq!(now.lines().count(), rows.lines().count(), "{now}");
            // A later version can add columns.
            let is_same = now
                .lines()
                .zip(rows.lines())
                .all(|(now, then)| format!("{now},").starts_with(&format!("{then},")));
            assert!(is_same, "{now}\n{rows}");
        }
    }
}

#[test]
fn a_hand_in_of_de5d3cd2_keeps_its_points() {
    let student =
        json(&["grade", "02-leader-election", "crates/apps/cli/tests/saved/hand-in-de5d3cd2.txt", "--json"]);
    assert_eq!(student["score"], 3);
}

/// The saved tables name their own files by the paths that these had in the release.
fn present_name(saved: &str) -> String {
    saved.replace("crates/cli/", "crates/apps/cli/")
}

#[test]
#[ignore = "slow"]
fn lessons_levels_tasks_and_quizzes_keep_their_points() {
    for row in rows(include_str!("../saved/points.txt")) {
        assert_eq!(points(&present_name(row[0]), HAND_INS), row[1..], "{}", row[0]);
    }
    for row in rows(include_str!("../saved/maximums.txt")) {
        assert_eq!(maximums(&present_name(row[0]), HAND_INS), row[1..], "{}", row[0]);
    }
}

/// Otherwise the test above would also pass if answers were judged in the latest edition.
#[test]
fn the_same_answers_get_other_points_in_the_latest_edition() {
    let latest = file("latest.txt", &in_the_latest_edition(""));
    for marked in [OWN_LESSON, OWN_LEVEL] {
        assert_ne!(points(marked, &latest), points(marked, HAND_INS), "{marked}");
    }
    assert_ne!(maximums(OWN_LEVEL, &latest), maximums(OWN_LEVEL, HAND_INS));
}

/// The level has five questions in edition 3, and six in the edition of most students. Cy has answered all five.
#[test]
fn in_a_class_of_two_editions_each_student_has_the_own_maximum() {
    let codes = text(HAND_INS) + &in_the_latest_edition(" B") + &in_the_latest_edition(" C");
    let codes = file("mixed.txt", &codes);
    assert_eq!(maximums(OWN_LEVEL, &codes), ["5", "6", "6"].repeat(6));
    let line_of_cy = |options: &[&str]| {
        let output = out(&recraft(&[&["grade", OWN_LEVEL, &codes], options].concat()));
        output.lines().find(|line| line.trim_start_matches('"').starts_with("Cy")).expect("a line").to_owned()
    };
    assert!(line_of_cy(&[]).contains("5 of 5"));
    assert!(line_of_cy(&["--csv"]).starts_with(r#""Cy","5","5","#));
    let class = file("class.csv", "Student,ID,Section,Votes by chance (1)\nPoints Possible,,,10\nCy,1,A,\n");
    assert!(line_of_cy(&["--gradebook", "--class", &class]).starts_with("Cy,1,A,10,"));
    assert!(line_of_cy(&["--gradebook", "--class", &class, "--column", "New"]).starts_with("Cy,1,A,6,"));
}

/// In edition 3, the last line of this lesson fails. Its students still saw the run of edition 3.
#[test]
fn a_lesson_that_fails_in_the_edition_of_the_answers_keeps_their_points() {
    let lesson = text(OWN_LESSON);
    let (lesson, _task) = lesson.split_once("restart old4").expect("a last election");
    let lesson = file("own-lesson.scenario", &format!("{lesson}expect n3 leads\n"));
    for (edition, passes) in [("3", false), ("latest", true)] {
        assert_eq!(json(&["run", &lesson, "--json", "--edition", edition])["passed"], passes);
    }
    assert_eq!(points(&lesson, HAND_INS), ["4", "0", "0", "0", "0", "0"]);
}

#[test]
fn the_file_of_a_lesson_of_the_lab_gives_the_same_points_as_its_name() {
    for name in ["16-when-a-split-fails", "18-when-the-coordinator-dies"] {
        assert_eq!(points(&format!("lessons/{name}.scenario"), HAND_INS), points(name, HAND_INS));
    }
}

#[test]
fn a_class_of_edition_3_keeps_its_tally() {
    assert_eq!(
        out(&recraft(&["grade", OWN_LESSON, HAND_INS, "--answers"])),
        include_str!("../saved/tally.txt")
    );
}

#[test]
fn a_tally_never_shows_a_right_answer_of_another_edition_as_wrong() {
    let codes = file("tally.txt", &(text(HAND_INS) + &in_the_latest_edition(" B")));
    let tally = out(&recraft(&["grade", OWN_LESSON, &codes, "--answers"]));
    let right = tally.lines().filter_map(|line| line.split_once('✓')?.0.trim().parse::<usize>().ok());
    let students = json(&["grade", OWN_LESSON, &codes, "--json", "--task-points", "0"]);
    let scores = students.as_array().expect("a class").iter().filter_map(|student| student["score"].as_u64());
    assert_eq!(right.sum::<usize>() as u64, scores.sum::<u64>(), "{tally}");
}

/// The page finds the captions of a shared or kept run by playing the library in the edition of this run. And the work on a
/// task must begin as the task does. If this fails, keep the earlier text: see `Entry::in_edition`.
#[test]
fn the_library_still_plays_its_runs_of_edition_3() {
    let entries = Entry::all();
    let mut changed = Vec::new();
    for row in rows(include_str!("../saved/library.txt")) {
        let present = row[0].replace("baseline/merge.", "baseline/manager-merges.");
        let place = SCENARIOS.iter().position(|(path, _)| *path == present).expect(row[0]);
        let earlier = entries[place].with_earlier_start();
        let entry = earlier.as_ref().unwrap_or(&entries[place]).in_edition(Edition::RECOVERY);
        let mut moments: Vec<Moment> = entry.lesson().script.beats.iter().map(|beat| beat.at).collect();
        // The hash is of the recorded moments. `step_numbers.rs` checks the corrected ones.
        for corrected in rows(CORRECTED_MOMENTS).filter(|words| words[0] == row[0] && words[1] == "3") {
            let step: usize = corrected[2].parse().expect("a number");
            let (at_us, given) = corrected[3].split_once('+').expect("a moment");
            moments[step - 1] =
                Moment { at_us: at_us.parse().expect("a time"), given: given.parse().expect("a number") };
        }
        let hashes = [codec::write_run(entry.run()), codec::write(&moments)]
            .map(|code| format!("{:016x}", hash(&code)));
        let is_guided = entry.beats() > 0 || entry.scenario().task.is_some();
        let was_on_the_page = !row[0].starts_with("scenarios/baseline/");
        if is_guided && was_on_the_page && hashes != row[1..] {
            changed.push(row[0]);
        }
    }
    assert!(changed.is_empty(), "{changed:?}");
}

#[test]
fn what_789764ca_has_saved_ends_as_it_did() {
    let student =
        json(&["grade", "02-leader-election", "crates/apps/cli/tests/saved/hand-in-789764ca.txt", "--json"]);
    assert_eq!(student["score"], 2);
    for row in rows(include_str!("../saved/links-789764ca.txt")) {
        let (name, end_us, passes) = if row[0].starts_with("recovery") {
            ("recovery", 4_290_750, false)
        } else {
            ("edited", 3_380_119, true)
        };
        for source in [row[1], &format!("crates/apps/cli/tests/saved/{name}-789764ca.scenario")] {
            let run = json(&["run", source, "--json", "--no-observations"]);
            assert_eq!((&run["ended_us"], &run["passed"]), (&end_us.into(), &passes.into()), "{source}");
        }
    }
}
