//! The marks for broken rules appear when the rule is broken, and only then.

use recraft_checks::Property;
use recraft_protocol::types::NodeId;
use recraft_scene::compose::still;
use recraft_scene::scene::{Align, Mark, Part, Scene, Trace, Voice};
use recraft_scene::text::width;
use recraft_scene::thing::Presence;
use recraft_scene::view::View;
use recraft_sim::world::World;

use crate::access::painted;
use crate::stage::{at_beat, played, script};

fn picture(world: &World) -> Scene {
    still(world, &View::sized(1100.0, 700.0))
}

/// The clients with a red word, such as "k1 old!".
fn red_words(scene: &Scene) -> Vec<String> {
    let wrong = scene.clients().filter(|client| client.voice == Voice::Wrong);
    wrong
        .map(|client| match client.says.last() {
            Some(Part::Word(word)) => format!("{} {word}", client.id),
            other => panic!("{other:?}"),
        })
        .collect()
}

/// The values of the broken apple, from left to right.
fn broken(scene: &Scene) -> Option<[&str; 2]> {
    scene.marks.iter().find_map(|mark| match mark {
        Mark::Broken(broken) => Some([&*broken.values[0].value, &*broken.values[1].value]),
        _ => None,
    })
}

fn lost_things(scene: &Scene) -> usize {
    scene.harm().filter(|harm| harm.loss.is_some()).count()
}

pub(crate) const STALE: &str = "seed 9\nnodes 5\nset mistake read-from-deposed-leader\nuntil everything is settled\n\
    let old be the leader of c1\nk1 puts door = open\nuntil everything is settled\npartition old\n\
    until c1 has a leader other than old\nk1 puts door = shut\nuntil k1 is answered\n\
    k2 gets door at old\nuntil k2 is answered\n";

#[test]
fn a_stale_read_is_old_until_the_client_gets_a_right_answer() {
    let scene = picture(&played(STALE));
    assert_eq!(red_words(&scene), ["k2 old!"]);
    assert!(scene.marks.iter().any(|mark| matches!(mark, Mark::Trace(Trace::Answer { .. }))));
    let again = format!("{STALE}heal\nafter 1s\nk2 gets door\nuntil k2 is answered\nexpect k2 reads shut");
    assert_eq!(red_words(&picture(&played(&again))), [""; 0]);
}

const LOSING: &str = "seed 7\nnodes 5\nset mistake vote-for-stale-log\nuntil everything is settled\n\
    partition n4 n5\nk1 puts apple = red\nuntil k1 is answered\nafter 200ms\ncrash n1 n2\nheal\n\
    n4 times out\nuntil n4 leads\n";

#[test]
fn a_write_is_lost_when_the_last_running_node_deletes_it() {
    let before = picture(&played(&format!("{LOSING}expect violation leader-completeness")));
    assert_eq!((red_words(&before).len(), lost_things(&before)), (0, 0), "n3 still has the entry");
    let after = picture(&played(&format!("{LOSING}until n3 has deleted entries")));
    assert_eq!((red_words(&after), lost_things(&after)), (vec!["k1 lost!".to_owned()], 1));
    let presence = |node| after.node(NodeId(node)).unwrap().things[0].presence;
    assert_eq!((presence(3), presence(4)), (Presence::Kept, Presence::Gone));
    let read = picture(&played(&format!("{LOSING}k2 gets apple at n4\nuntil k2 is answered")));
    assert_eq!(red_words(&read), ["k1 lost!", "k2 wrong!"]);
}

#[test]
fn the_apple_breaks_only_when_two_leaders_have_carried_out_two_values() {
    let story = script("why-a-split-is-hard");
    let (mut world, mut done) = (World::new(story.run.setup.clone()), 0);
    for at_us in (0..=story.end.at_us).step_by(2_000) {
        done = story.run.play_on(&mut world, done, at_us);
        let value = |node| world.server(NodeId(node))?.node()?.machine().data.get("apple");
        let differ = value(1).zip(value(6)).is_some_and(|(left, right)| left != right);
        let is_found = world.checks().violations().any(|it| it.property == Property::StateMachineSafety);
        let scene = picture(&world);
        assert_eq!(broken(&scene), (differ && is_found).then_some(["red", "green"]), "at {at_us}");
        assert_eq!(red_words(&scene), [""; 0], "at {at_us}");
    }
    let last = picture(&at_beat(&story, 2));
    assert!(broken(&last).is_some());
    let ringed: Vec<NodeId> = last.nodes().filter(|node| node.alarmed).map(|node| node.id).collect();
    assert_eq!(ringed, [NodeId(1), NodeId(6)], "the caption speaks of both leaders");
}

#[test]
fn nothing_is_red_while_all_rules_hold() {
    for name in ["watch-a-split", "09-reading", "17-merging-clusters"] {
        let lesson = script(name);
        for place in 0..lesson.beats.len() {
            let scene = picture(&at_beat(&lesson, place));
            assert!(red_words(&scene).is_empty() && broken(&scene).is_none(), "{name} {place}");
        }
    }
}

#[test]
fn what_clients_say_stays_on_a_phone_and_keeps_its_red_word() {
    let long = format!("nodes 3\nk1 puts {0} = {0}\nk2 gets {0}\nafter 1s", "x".repeat(60));
    let read = format!("{LOSING}k2 gets apple at n4\nuntil k2 is answered");
    for (text, red) in [(STALE, 1), (&read, 2), (&long, 0)] {
        let scene = still(&played(text), &View::sized(390.0, 420.0));
        assert_eq!((scene.clients().count(), red_words(&scene).len()), (2, red));
        for client in scene.clients() {
            let texts = painted(&scene, |mark| *mark == Mark::Client(client.clone())).texts;
            let starts = texts.iter().filter(|(.., face)| face.align == Align::Start);
            let end = starts.map(|(text, at, face)| at.x + width(text, face.size)).fold(0.0, f32::max);
            assert!(end <= client.at.x - client.size + client.room, "{:?}", client.says);
        }
    }
}

#[test]
fn a_puzzle_does_not_name_the_rule_that_is_off() {
    let world = played(STALE);
    for is_puzzle in [false, true] {
        let scene = still(&world, &View { is_puzzle, ..View::sized(1100.0, 700.0) });
        assert!(scene.words().any(|words| words.text == "Rule off:"));
        assert_eq!(scene.words().any(|words| words.text.contains("ask the others")), !is_puzzle);
    }
}
