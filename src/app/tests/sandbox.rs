//! When time runs in the Sandbox, and what the page says when it does not.

use super::lab::Lab;

#[test]
fn time_runs_unless_the_reader_has_paused_it_or_asks_for_reduced_motion() {
    for (url, inputs, plays) in [
        ("", "#sandbox-button", true),
        ("", "wait #sandbox-button", true),
        ("", "#lessons-button #page-sandbox-button", true),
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

#[test]
fn a_reload_says_that_the_run_is_back_and_offers_a_new_one_without_losing_it() {
    let mut lab = Lab::open("?preset=three");
    lab.run("reload");
    assert_eq!(lab.text("notice"), "", "a run without commands needs no notice");
    lab.play_for_ms(1_000);
    lab.run("#offer-fault reload");
    let run = lab.session().run();
    assert!(lab.text("notice").starts_with("Your own run is back"));
    lab.run("#start-anew");
    assert_eq!(lab.session().run().commands, []);
    assert!(lab.app.page.activities.runs().any(|kept| kept.run.history().run() == run));
}

#[test]
fn a_scenario_with_held_messages_stays_at_its_moment_in_the_sandbox() {
    let mut lab = Lab::open("?scenario=figure-8&step=5");
    let now_us = lab.session().world().now_us();
    lab.run("#lesson-close");
    assert!(lab.session().has_pins() && !lab.session().playback().is_moving());
    assert_eq!(lab.session().world().now_us(), now_us);
}

#[test]
fn next_step_follows_a_write_to_its_end_and_then_says_that_nothing_follows() {
    let mut lab = Lab::open("?preset=five&seed=3&chance=keyed");
    lab.run("#next-step #next-step #next-step #offer-write");
    for _ in 0..10 {
        lab.run("#next-step");
        assert_eq!(lab.notice(), "");
        if lab.text("next-step") == "No more steps" {
            break;
        }
    }
    let world = lab.session().world();
    assert!(
        world.active_nodes().all(|node| node.machine().data.len() == 1),
        "every node has applied the write"
    );
    assert!(world.clients().all(|client| client.outstanding.is_none()), "the client has its answer");
    let end = lab.session().history().moment();
    lab.run("#next-step");
    assert_eq!((lab.text("next-step").as_str(), lab.notice()), ("No more steps", ""));
    assert_eq!(lab.session().history().moment(), end);
    lab.run("#offer-fault");
    assert_eq!(lab.text("next-step"), "Next step");
}

#[test]
fn next_step_does_not_end_before_the_last_command() {
    let mut lab = Lab::led("five");
    lab.run("2 c Home");
    for _ in 0..10 {
        lab.run("#next-step");
    }
    assert_eq!(
        (lab.text("next-step").as_str(), lab.session().history().moment().given),
        ("No more steps", 1)
    );
}
