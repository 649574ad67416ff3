//! The state hash follows what people can see, and the full hash also what they cannot.

use std::collections::BTreeSet;

use recraft_protocol::edition::Edition;
use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_sim::command::Command;
use recraft_sim::presets::{Preset, figure_3_script};
use recraft_sim::world::World;

/// Three nodes with a leader, and then these commands, each with 200 ms after it.
fn after(commands: &[Command]) -> World {
    after_in(Edition::LATEST, commands)
}

fn after_in(edition: Edition, commands: &[Command]) -> World {
    let mut run = Preset::Three.run(1);
    run.setup.edition = edition;
    let mut world = run.play(1_000_000);
    for command in commands {
        world.command(command.clone()).expect("the command is possible");
        world.run_until(world.now_us() + 200_000);
    }
    world
}

fn put(value: &str) -> Command {
    Command::Request {
        client: ClientId(1),
        operation: Operation::Put { key: "k".into(), value: value.into() },
    }
}

/// Links contain a part of this hash. If it changes, they claim that their runs differ.
#[test]
fn the_state_hash_stays_the_same_between_versions() {
    for (edition, known) in [
        (Edition::RECOVERY, [17_916_214_357_827_710_782, 10_716_575_892_395_897_547]),
        (Edition::PATIENCE, [4_465_603_369_193_102_572, 1_020_057_302_130_435_163]),
        (Edition::FOLLOWER_STATES, [4_465_603_369_193_102_572, 1_020_057_302_130_435_163]),
    ] {
        let mut split = figure_3_script(7);
        split.setup.edition = edition;
        let hashes = [after_in(edition, &[put("a")]).state_hash(), split.play(12_000_000).state_hash()];
        assert_eq!(hashes, known, "edition {edition}");
    }
}

#[test]
fn each_visible_difference_changes_the_state_hash() {
    let node = NodeId(1);
    let at_once = [
        Command::Heal,
        Command::Crash { node },
        Command::Pause { node },
        Command::AddSpare { node: NodeId(9) },
        Command::CutLink { from: node, to: NodeId(2) },
        Command::Partition { groups: vec![[1].into()] },
        put("a"),
    ];
    let hashes = at_once.iter().map(|command| {
        let mut world = after(&[]);
        world.command(command.clone()).expect("the command is possible");
        world.state_hash()
    });
    assert_eq!(hashes.collect::<BTreeSet<_>>().len(), at_once.len());
    // Only an old entry of the logs differs.
    assert_ne!(after(&[put("a"), put("c")]).state_hash(), after(&[put("b"), put("c")]).state_hash());
    // Only the data differs.
    let compacted = |value| {
        let compact = |node| Command::Compact { node: NodeId(node), up_to: None };
        after(&[put(value), compact(1), compact(2), compact(3)]).state_hash()
    };
    assert_ne!(compacted("a"), compacted("b"));
    // Only the election timers differ.
    assert_ne!(Preset::Three.run(1).play(0).state_hash(), Preset::Three.run(2).play(0).state_hash());
}

#[test]
fn a_hidden_difference_changes_only_the_full_hash() {
    let usual = after(&[Command::Heal]);
    // The same timers, in other places of the queue.
    let other = after(&[Command::SetClock { node: NodeId(1), speed_ppm: 1_000_000 }]);
    assert_eq!(usual.state_hash(), other.state_hash());
    assert_ne!(usual.full_hash(), other.full_hash());
}
