//! When time runs in the Sandbox, and what the page says when it does not.

use super::lab::Lab;

#[test]
fn time_runs_unless_the_reader_has_paused_it_or_asks_for_reduced_motion() {
    for (url, inputs, plays) in [
        ("", "#sandbox-button", true),
        ("", "wait #sandbox-button", true),
        ("", "#lessons-button #map-sandbox-button", true),
        ("", "#play #sandbox-button", false),
        ("", "reduce-motion #sandbox-button", false),
        ("?scenario=chapter-1", "#sandbox-button", true),
        ("?scenario=chapter-1", "reduce-motion #sandbox-button", false),
    ] {
        let mut lab = Lab::open(url);
        lab.run(inputs);
        assert!(lab.app.page.is_sandbox());
        assert_eq!(lab.session().playback().is_playing(), plays, "{url} {inputs}");
    }
}

#[test]
fn a_command_in_a_pause_says_that_it_waits_for_play() {
    let mut lab = Lab::open("");
    lab.run("wait #sandbox-button Space");
    assert_eq!(lab.text("waits-for-play"), "");
    lab.run("1 c");
    assert_eq!(lab.text("waits-for-play"), "Paused. Press Play to see what happens.");
    lab.run("Space");
    assert_eq!(lab.text("waits-for-play"), "");
}

#[test]
fn a_lecture_does_not_get_the_run_behind_a_lesson_that_is_loading() {
    let mut lab = Lab::loading("?lesson=02-leader-election");
    lab.run("m");
    assert!(lab.text("lecture-note").starts_with("The page is still loading."));
    lab.run("m");
    let [item] = lab.app.lectures.items() else { panic!("the lecture must have one item") };
    assert!(item.address().unwrap().contains("lesson=02-leader-election"));
}
