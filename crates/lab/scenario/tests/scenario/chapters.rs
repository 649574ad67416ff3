//! Chapters 5 and 6: they tell one story, and their puzzles are decided by the reader's choice, not by luck.

use recraft_lesson::Script;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::library::Entry;
use recraft_scenario::moves::{Challenge, Ending};
use recraft_sim::command::Command;
use recraft_sim::world::World;

use crate::moves::{at, challenge, crashes, last_world, sets};

fn script(name: &str) -> Script {
    let entry = Entry::all().into_iter().find(|entry| entry.name() == name).unwrap();
    entry.lesson().script.clone()
}

/// What a reader sees of each node: its cluster, its crown, its term, its fruit and the length of its log.
fn nodes_in_words(world: &World) -> Vec<String> {
    let mut nodes = Vec::new();
    for server in world.servers() {
        let node = server.node_or_disk();
        let data: Vec<String> =
            node.machine().data.iter().map(|(key, value)| format!("{key} {value}")).collect();
        let last = node.log().last().index;
        nodes.push(format!("{:?} {} {:?} {data:?} {last}", node.cluster(), node.is_leader(), node.at()));
    }
    nodes
}

#[test]
fn the_merge_begins_with_the_clusters_that_the_split_has_left() {
    let split = script("chapter-5");
    let merge = script("chapter-6");
    assert_eq!(nodes_in_words(&merge.world_at(0)), nodes_in_words(&split.world_at(split.beats.len())));
}

fn numbers(nodes: &NodeSet) -> Vec<u32> {
    nodes.iter().map(|node| node.0).collect()
}

fn ending(challenge: &Challenge, commands: impl IntoIterator<Item = Command>) -> Ending {
    challenge.play(&at(challenge.begins().at_us, commands)).outlook.ending
}

#[test]
#[ignore = "slow"]
fn the_first_puzzle_of_the_split_needs_two_crashes_and_the_second_one_a_cut() {
    let crashes = |nodes: &NodeSet| nodes.iter().map(|node| Command::Crash { node }).collect();
    let cut = |side: &NodeSet| vec![Command::Partition { groups: vec![side.clone()] }];
    let wins = |number, most, attack: &dyn Fn(&NodeSet) -> Vec<Command>| {
        let challenge = challenge("chapter-5", number);
        let mut wins = Vec::new();
        for nodes in sets(5).filter(|nodes| nodes.len() <= most) {
            let actions = at(challenge.begins().at_us, attack(&nodes));
            let played = challenge.play(&actions);
            if played.outlook.ending == Ending::Won {
                assert!(last_world(&challenge, &played).checks().first_violation().is_some());
                assert_ne!(challenge.play_with_rules_on(&actions).outlook.ending, Ending::Won, "{nodes:?}");
                wins.push(numbers(&nodes));
            }
        }
        wins
    };
    assert_eq!(wins(0, 2, &crashes), [[1, 3]]);
    assert_eq!(wins(1, 5, &cut), [[1, 2], [1, 3]]);
}

#[test]
fn only_the_crash_of_the_manager_leaves_all_nodes_stopped() {
    let challenge = challenge("chapter-6", 0);
    assert_eq!(ending(&challenge, [Command::CrashManager]), Ending::Won);
    for node in (1..=6).map(NodeId) {
        let played = challenge.play(&at(challenge.begins().at_us, [Command::Crash { node }]));
        assert_ne!(played.outlook.ending, Ending::Won, "{node}");
        // The result says that the manager has finished.
        let clusters = last_world(&challenge, &played).clusters();
        assert!(clusters.iter().any(|view| view.cluster.0 == 4 && view.leader.is_some()), "{node}");
    }
}

#[test]
fn only_the_crash_of_the_coordinators_leader_lets_another_node_decide() {
    let challenge = challenge("chapter-6", 1);
    for node in (1..=6).map(NodeId) {
        let ending = ending(&challenge, [Command::Crash { node }]);
        assert!(
            matches!((node.0, &ending), (1, Ending::Won) | (2.., Ending::Never(_))),
            "{node}: {ending:?}"
        );
    }
}

#[test]
fn a_late_crash_of_that_leader_is_told_that_it_came_too_late() {
    let challenge = challenge("chapter-6", 1);
    let crash = at(challenge.begins().at_us + 100_000, [Command::Crash { node: NodeId(1) }]);
    let ending = challenge.play(&crash).outlook.ending;
    assert!(matches!(&ending, Ending::Never(text) if text.starts_with("Too late")), "{ending:?}");
}

#[test]
fn two_crashes_stop_the_merge_only_in_the_same_cluster_and_one_never_does() {
    let challenge = challenge("chapter-6", 2);
    for nodes in sets(6).filter(|nodes| nodes.len() <= 2) {
        let in_first = nodes.iter().filter(|node| node.0 <= 3).count();
        let is_majority = nodes.len() == 2 && in_first != 1;
        let ending = ending(&challenge, crashes(&nodes));
        assert!(
            matches!((is_majority, &ending), (true, Ending::Won) | (false, Ending::Never(_))),
            "{nodes:?}: {ending:?}"
        );
    }
}
