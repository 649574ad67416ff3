//! `go back to step`: a challenge that starts from an earlier state.

use recraft_lesson::Script;
use recraft_protocol::types::NodeId;
use recraft_scenario::lesson::script;
use recraft_scenario::moves::{Challenge, Ending, review};
use recraft_scenario::{parse, play};
use recraft_sim::world::World;

/// Its question counts as two steps. Step 4 has two nodes down, and step 5 three.
const STORY: &str = r#"recraft scenario 1
seed 3
nodes 5
until everything is settled
say "All five are running."
crash n5
ask "Are four enough?" answer "Yes"
after 10ms
crash n4
say "Three are left."
crash n3
after 10ms
your move "Stop them again."
  allow crash
  go back to step 3
    after 5ms
    crash n2
  goal "They cannot save" when c1 cannot commit for 500ms
  solution
    crash n1
end
say "Two are left."
"#;

fn script_of(text: &str) -> Script {
    script(play(&parse(text).unwrap()))
}

fn down(world: &World) -> Vec<u32> {
    (1..=5).filter(|node| !world.server(NodeId(*node)).unwrap().is_up()).collect()
}

#[test]
fn a_flashback_starts_from_its_step_and_leaves_the_story_as_it_is() {
    let script = script_of(STORY);
    let shown: Vec<Vec<u32>> = (0..6).map(|place| down(&script.world_at(place))).collect();
    assert_eq!(shown, [&[][..], &[5], &[5], &[4, 5], &[2, 5], &[3, 4, 5]]);
    assert_eq!(script.world_at(4).now_us(), script.beats[2].at.at_us + 5_000);
    assert!(script.beats.is_sorted_by_key(|beat| beat.at));

    let without = script_of(&STORY.replace("  go back to step 3\n    after 5ms\n    crash n2\n", ""));
    assert_eq!(script.run, without.run);
}

#[test]
fn attempts_start_from_the_state_that_the_beat_shows() {
    let script = script_of(STORY);
    let challenge = Challenge::all(parse(STORY).unwrap()).remove(0);
    assert!(challenge.belongs_to(&script.run, script.beats[4].at));
    assert_eq!(challenge.world().full_hash(), script.world_at(4).full_hash());
    // At its caption, the story could not save any more.
    assert_eq!(challenge.play(&[]).outlook.ending, Ending::Rests);
    assert_eq!(review(&parse(STORY).unwrap()), Default::default());
}

#[test]
fn a_wrong_flashback_says_where_and_what_to_do() {
    for (old, new, what) in [
        (
            "step 3",
            "step 0",
            "this challenge is step 5, so it cannot go back to step 0; name an earlier step",
        ),
        (
            "step 3",
            "step 5",
            "this challenge is step 5, so it cannot go back to step 5; name an earlier step",
        ),
        ("    crash n2", "    crash n5", "line 17: "),
    ] {
        let scenario = parse(&STORY.replace(old, new)).unwrap();
        let report = play(&scenario);
        let failed = report.told.iter().find(|told| told.failure().is_some()).unwrap();
        assert!(failed.line == 13 && failed.failure().unwrap().starts_with(what), "{failed:?}");
        assert!(review(&scenario).failures[0].what.starts_with(what));
        assert!(Challenge::all(scenario).is_empty());
    }
    for (old, new, line, what) in [
        ("  goal", "  go back to step 1\n  goal", 18, "can go back only once"),
        ("say \"Two are left.\"", "go back to step 1", 22, "A challenge begins with `your move"),
    ] {
        let errors = parse(&STORY.replace(old, new)).unwrap_err();
        assert!(errors[0].line == line && errors[0].to_string().contains(what), "{}", errors[0]);
    }
}
