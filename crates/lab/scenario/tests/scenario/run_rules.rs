//! The events and the headline say why a run broke.

use recraft_explain::facts::Facts;
use recraft_explain::now::Now;
use recraft_explain::words::sentence;
use recraft_i18n::NUMBERS;
use recraft_protocol::mistakes::Mistake;
use recraft_scenario::library::Entry;
use recraft_scenario::play;
use recraft_sim::world::World;

use crate::stories::must_pass;

fn end_of(name: &str) -> World {
    play(Entry::all().iter().find(|entry| entry.name() == name).expect(name).scenario()).world
}

fn marked(world: &World) -> Vec<String> {
    world
        .events()
        .filter(|event| event.rules.acted.is_some())
        .map(|event| sentence(event, NUMBERS).text)
        .collect()
}

#[test]
fn the_event_at_which_a_mistake_acts_is_marked() {
    let unmarked: Vec<String> =
        Mistake::ALL.iter().map(Mistake::to_string).filter(|name| marked(&end_of(name)).is_empty()).collect();
    // These act in steps in which the node reports nothing, and only show later.
    assert_eq!(unmarked, ["retry-without-sessions", "keep-lease-through-pause", "snapshots-for-heartbeats"]);
    let texts = marked(&end_of("elect-by-appended-split-new"));
    let won = texts.iter().find(|text| text.contains(" becomes leader in ")).expect("a marked victory");
    assert!(won.ends_with("joint elections until N is committed. The right rule would have refused here"));
}

#[test]
fn a_mistake_that_does_not_act_marks_nothing() {
    let text = "nodes 3\nset mistake vote-for-stale-log\nset reads by lease\nuntil c1 has a leader\nk1 puts x = 1\nafter 1s\nk1 gets x\nafter 1s";
    assert_eq!(marked(&must_pass(text).world), [""; 0]);
}

#[test]
fn no_event_gives_a_rule_that_is_off_as_its_reason() {
    let quotes = |name| {
        end_of(name)
            .events()
            .any(|event| sentence(event, NUMBERS).text.contains("a majority of every subcluster"))
    };
    assert!(quotes("watch-a-split") && !quotes("elect-by-appended-split-new"));
}

#[test]
fn committed_entries_that_no_disk_has_are_named() {
    let start = "nodes 3\nn1 times out\nafter 200ms\npartition n3\nk1 puts x = 1 at n1\nk2 puts y = 1 at n1\nafter 100ms\nn1 loses its disk";
    assert_eq!(Facts::of(&must_pass(start).world).lost_entries(), None);
    let world = must_pass(&format!("{start}\nn2 loses its disk")).world;
    assert_eq!(Now::of(&world).what, "Lost for ever: entries 2–3 of c1");
}

#[test]
fn the_headline_does_not_count_a_copy_that_a_disk_has_lost() {
    let start = "nodes 3\nn1 times out\nafter 200ms\ncrash n3\nk1 puts x = 1 at n1\nuntil k1 is answered\n";
    let why = |steps: &str| Now::of(&must_pass(&format!("{start}{steps}")).world).why;
    let lost = "n2 loses its last entry\nrestart n2\n";
    let rest = "n3 is down. The rest are still enough.";
    assert_eq!(
        why(lost),
        format!("x = 1 is committed, and 1 of 3 members has it. The disk of n2 has lost entries. {rest}")
    );
    assert_eq!(
        why(&format!("{lost}until key x = 1 in n2\nafter 1s")),
        format!("x = 1 is committed, and 2 of 3 members have it. {rest}")
    );
}

#[test]
fn no_lesson_loses_entries_without_breaking_a_rule() {
    for entry in Entry::all() {
        let script = &entry.lesson().script;
        let (mut world, mut done) = (World::new(script.run.setup.clone()), 0);
        for at_us in (0..script.end.at_us).step_by(7_000) {
            done = script.run.play_on(&mut world, done, at_us);
            // No rule can help if all disks lose an entry.
            let has_good_disk = world.everyone().iter().any(|node| !world.has_lost_entries(node));
            let is_right = has_good_disk
                && world.settings().mistakes.is_empty()
                && world.checks().first_violation().is_none();
            assert!(!is_right || Facts::of(&world).lost_entries().is_none(), "{} at {at_us}", entry.name());
        }
    }
}
