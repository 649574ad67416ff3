//! Who was down when, from the logs of three real etcd servers. `faults.csv` beside them says what was done to them.

use std::process::Output;

use serde_json::Value;

use crate::{err, file, out, recraft};

fn trace(options: &[&str]) -> Output {
    let logs =
        ["m1", "m2", "m3"].map(|name| format!("crates/analysis/trace/tests/real/logs/etcd-3/{name}.log.gz"));
    let output = recraft(&[&["trace", &logs[0], &logs[1], &logs[2]], options].concat());
    assert_eq!(output.status.code(), Some(0), "{}", err(&output));
    output
}

fn timeline() -> Value {
    let document: Value = serde_json::from_str(&out(&trace(&["--json"]))).expect("it is JSON");
    document["timelines"][0].clone()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[test]
fn the_json_has_a_bar_without_holes_for_each_member() {
    let timeline = timeline();
    assert_eq!((text(&timeline["from"]["date"]), text(&timeline["zone"])), ("2026-12-27", "UTC"));
    let members = list(&timeline["members"]);
    assert_eq!(members.iter().map(|member| text(&member["name"])).collect::<Vec<_>>(), ["m1", "m2", "m3"]);
    for member in members {
        let mut end = &timeline["from"];
        for stretch in list(&member["stretches"]) {
            assert_eq!(&stretch["from"], end);
            end = &stretch["until"];
        }
        assert_eq!(end, &timeline["until"]);
    }
    // The last fault kills m3 at 10:31:30.321, while m1 is frozen. The next leader is seen at 10:31:37.404.
    let lost = list(&timeline["without_majority"]).last().expect("a time without a majority");
    for end in ["from", "until"] {
        assert!(("10:31:30.321".."10:31:37.404").contains(&text(&lost[end]["time"])), "{lost}");
    }
    assert_eq!((text(&lost["down"][0]), text(&lost["silent"][0])), ("m3", "m1"));
}

#[test]
fn the_text_has_each_stretch_and_each_outage_of_the_json() {
    let timeline = timeline();
    let said = out(&trace(&["--timeline-text"]));
    let times =
        |span: &Value| format!("- {} to {}: ", text(&span["from"]["time"]), text(&span["until"]["time"]));
    for stretch in list(&timeline["members"]).iter().flat_map(|member| list(&member["stretches"])) {
        let line = times(stretch) + text(&stretch["status"]);
        assert!(said.contains(&line), "{line}: {said}");
    }
    assert_eq!(list(&timeline["without_leader"]).len(), 4);
    for outage in list(&timeline["without_leader"]) {
        let line = times(&outage["certain"]) + text(&outage["text"]);
        assert!(said.contains(&line), "{line}: {said}");
    }
}

#[test]
fn the_usual_output_says_who_was_down_before_it_lists_the_leaders() {
    let said = out(&trace(&[]));
    let places =
        ["The leader is m1", "Who was down when, 2026-12-27", ": m3 down (7.2 s)", "m1 leads term 3"];
    let places = places.map(|words| said.find(words).unwrap_or_else(|| panic!("{words}: {said}")));
    assert!(places.is_sorted(), "{said}");
}

#[test]
fn the_timeline_is_a_picture_of_its_own() {
    let timeline = file("timeline-picture", "");
    let events = file("timeline-events", "");
    trace(&["--timeline", &timeline, "--picture", &events]);
    let timeline = std::fs::read_to_string(timeline).expect("it was written");
    for words in [">Who was down when<", ">m3<", ">no majority<", "(UTC)<", "so there was no majority"] {
        assert!(timeline.contains(words), "{words}: {timeline}");
    }
    assert!(!std::fs::read_to_string(events).expect("it was written").contains("Who was down when"));
}

#[test]
fn a_log_without_times_has_no_timeline() {
    let log = file("log-without-times", "a1 became leader at term 2\n");
    let document: Value =
        serde_json::from_str(&out(&recraft(&["trace", &log, "--json"]))).expect("it is JSON");
    assert!(list(&document["timelines"]).is_empty());
    let picture = file("no-timeline", "");
    for options in [&["--timeline", &picture][..], &["--timeline-text"]] {
        let refused = recraft(&[&["trace", &log], options].concat());
        assert_eq!(refused.status.code(), Some(2));
        assert!(err(&refused).contains("this log has no timeline"), "{}", err(&refused));
    }
}

#[test]
fn the_page_about_outages_says_what_its_log_gives() {
    let page = std::fs::read_to_string(crate::root().join("docs/outage.md")).expect("there is a page");
    let (_, rest) = page.split_once("```log\n").expect("the page has a log");
    let (lines, prose) = rest.split_once("```").expect("the log ends");
    let log = file("log-for-engineers", lines);
    let assert_both_say = |said: &str, words: &str| {
        assert!(said.contains(words), "{words}: {said}");
        assert!(prose.contains(words), "the page does not say: {words}");
    };

    let story = out(&recraft(&["trace", &log, "--timeline-text"]));
    for words in ["down (1.7 s)", "no leader for 1.6 s", "m2 had stopped"] {
        assert_both_say(&story, words);
    }

    let play = |experiment: &str| out(&recraft(&["what-if", &file("outage-for-engineers", experiment)]));
    let experiment = out(&recraft(&["trace", &log, "--experiment"]));
    assert_both_say(&play(&experiment), "Your outage of 1,606 ms is usual for these timers.");

    // The command line has no menu, so the test writes the two rows that the page compares.
    let rows = "vary \"Election timeout\"\ncase \"unchanged\"\ncase \"shorter\"\n\
                set heartbeat 50ms\nset election timeout 500ms to 1s\nend\nn2 times out";
    let compared = play(&experiment.replace("n2 times out", rows));
    for median in ["1,215 ms", "620 ms"] {
        assert_both_say(&compared, median);
    }
}
