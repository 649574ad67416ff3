//! The famous failures and the runbooks: they do not depend on luck, and each harm has the cause that its story names.

use recraft_explain::words::sentence;
use recraft_lesson::{BeatText, Link};
use recraft_scenario::library::{Entry, Shelf};
use recraft_scenario::moves::{Challenge, Ending};
use recraft_scenario::{parse, play};
use recraft_sim::chance::Chance;

const SEEDS: std::ops::RangeInclusive<u64> = 1..=20;

fn on_shelf(shelf: Shelf) -> Vec<Entry> {
    Entry::all().into_iter().filter(|entry| entry.shelf() == Some(shelf)).collect()
}

#[test]
#[ignore = "slow"]
fn each_story_and_each_cure_holds_for_twenty_seeds() {
    for entry in [Shelf::Famous, Shelf::Runbooks].into_iter().flat_map(on_shelf) {
        for seed in SEEDS {
            let scenario = entry.scenario().with_seed(seed).unwrap();
            assert!(play(&scenario).passed(), "{}, seed {seed}", entry.name());
            for cure in Challenge::all(scenario) {
                let ending = cure.play(cure.solution().unwrap()).outlook.ending;
                assert_eq!(ending, Ending::Won, "{}, seed {seed}", entry.name());
            }
        }
    }
}

#[test]
fn each_failure_begins_with_its_source_and_ends_with_its_limits() {
    for entry in on_shelf(Shelf::Famous) {
        let name = entry.name();
        let beats = &entry.lesson().script.beats;
        let BeatText::Caption { see, .. } = &beats[0].says else { panic!("{name}") };
        assert!(matches!(see[..], [Link::Source { .. }]), "{name}");
        let BeatText::Caption { text, .. } = &beats[beats.len() - 1].says else { panic!("{name}") };
        assert!(text.contains("Limits of this model"), "{name}");
        assert!(entry.title().contains(name.rsplit('-').next().unwrap()), "{name} lacks its year");
        assert_eq!(entry.scenario().setup.chance, Chance::Keyed, "{name}");
    }
}

/// A story without its cause. The fault stays.
struct Control {
    name: &'static str,
    /// The texts that make the cause, each with its replacement.
    cause: &'static [(&'static str, &'static str)],
    /// The beginning of the first line that shows the harm.
    harm: &'static str,
    /// What happens instead of that line and all later ones.
    instead: &'static str,
}

const CONTROLS: [Control; 8] = [
    Control {
        name: "corrupt-log-2018",
        cause: &[("n1 loses its last 3 entries", "crash n1")],
        harm: "expect violation",
        instead: "restart n2 n3\nuntil key a = 1 in n2 and key c = 3 in n5",
    },
    Control {
        name: "etcd-inconsistency-2022",
        cause: &[("return false", "return request > newest")],
        harm: "expect logs of c1 agree",
        instead: "expect key x = 2 in n3",
    },
    Control {
        name: "etcd-stale-read-2014",
        cause: &[(", mistake read-from-deposed-leader", "")],
        harm: "expect k1 reads old",
        instead: "expect k1 reads new",
    },
    Control {
        name: "nats-2025",
        cause: &[
            ("n1 loses its last entry", "crash n1"),
            ("n2 loses its last entry", "crash n2"),
            ("n3 loses its last entry", "crash n3"),
        ],
        harm: "expect k1 reads 1",
        instead: "expect k1 reads 2",
    },
    Control {
        name: "omni-paxos-2023",
        // Without the write, the log of n1 is not behind.
        cause: &[("k1 puts x = 1 at n3\nuntil k1 is answered\n", ""), ("not n1 has", "n1 has")],
        harm: "until c1 has no leader",
        instead: "until n1 can commit within 2s",
    },
    Control {
        name: "raft-liveness-2020",
        cause: &[("nodes 5\n", "nodes 5\nset pre-vote on\n")],
        harm: "until c1 has no leader",
        instead: "expect n3 leads for 3s",
    },
    Control {
        name: "redis-raft-2020",
        cause: &[("rules \"function mayReconfigure(me) { return true; }\"", "")],
        harm: "expect n1 members n1\n",
        instead: "k1 puts x = 1 at n1\nexpect not n1 can commit for 2s\nexpect key x is absent in n1",
    },
    Control {
        name: "roblox-2021",
        cause: &[("set n1 disk 2s", "set n2 disk 2s")],
        harm: "expect k1 waits",
        instead: "until k1 is answered within 100ms",
    },
];

#[test]
#[ignore = "slow"]
fn each_harm_disappears_with_its_cause() {
    let entries = on_shelf(Shelf::Famous);
    assert!(entries.iter().map(Entry::name).eq(CONTROLS.map(|control| control.name)));
    for (entry, control) in entries.iter().zip(CONTROLS) {
        let (before_harm, _) = entry.source().split_once(control.harm).unwrap();
        let with_cause = format!("{before_harm}{}\n", control.instead);
        let mut without_cause = with_cause.clone();
        for (cause, replacement) in control.cause {
            without_cause = without_cause.replace(cause, replacement);
        }
        let is_harmless = |text: &str, seed| play(&parse(text).unwrap().with_seed(seed).unwrap()).passed();
        for seed in SEEDS {
            assert!(is_harmless(&without_cause, seed), "{}, seed {seed}", control.name);
            assert!(!is_harmless(&with_cause, seed), "{}, seed {seed}", control.name);
        }
    }
}

#[test]
fn a_change_of_one_node_does_not_get_a_name_from_recraft() {
    let entry =
        on_shelf(Shelf::Runbooks).into_iter().find(|entry| entry.name() == "replace-a-server").unwrap();
    let world = play(entry.scenario()).world;
    let texts: String = world.events().map(|event| sentence(event, world.names()).text).collect();
    assert!(texts.contains("membership change (2 of 2)") && !texts.contains("AndResize"));
}
