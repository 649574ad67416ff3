//! The texts: every event of several long runs has a readable sentence.

use recraft_explain::waiting::waiting_for;
use recraft_explain::words::{observed, sentence};
use recraft_i18n::NUMBERS;
use recraft_protocol::message::VoteRefusal;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::observation::Observation;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, EpochTerm, LogId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::run::{Run, leader, three_clusters};

/// Whether a text is empty, or contains names from the source code.
fn unreadable(text: &str) -> bool {
    let workings = ["Some(", "None", "NodeId", "ClusterId", " { ", "::", "Arc", "  ", "_id"];
    text.is_empty() || workings.iter().any(|word| text.contains(word))
}

fn all_readable(world: &World) {
    for event in world.events() {
        let said = sentence(event, NUMBERS);
        assert!(!unreadable(&said.text), "{:?}: {}", event.what, said.text);
    }
}

#[test]
fn every_event_of_a_split_and_a_merge_has_a_readable_sentence() {
    let mut run = three_clusters();
    run.command(Command::Load { clients: 4, pause_us: 5_000 });
    run.run_ms(500);
    run.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(4)], members: None });
    run.run_ms(100);
    let lead = leader(&run.world, 3).expect("a leader");
    run.command(Command::Crash { node: lead });
    run.run_ms(800);
    run.command(Command::Restart { node: lead });
    run.run_ms(3000);
    all_readable(&run.world);
}

#[test]
fn every_event_of_a_faulty_run_has_a_readable_sentence() {
    let mut setup = Setup { spares: NodeSet::from([6, 7]), ..Setup::one_cluster(5, 3) };
    setup.network.loss_ppm = 200_000;
    let mut run = Run::of(setup);
    run.command(Command::Load { clients: 3, pause_us: 5_000 });
    run.until(|world| leader(world, 1).is_some());
    run.run_ms(600);
    let add = NodeSet::from([6, 7]);
    run.world.command(Command::ChangeMembers { cluster: ClusterId(1), add, remove: NodeSet::from([1]) }).ok();
    run.command(Command::Partition { groups: vec![NodeSet::from([1, 2])] });
    run.run_ms(1500);
    run.command(Command::Heal);
    run.run_ms(1500);
    all_readable(&run.world);
}

#[test]
fn a_refused_vote_gives_the_reason() {
    let id = |index| LogId { at: EpochTerm::new(0, 2), index };
    let reason = VoteRefusal::LogBehind { mine: id(7), theirs: id(5) };
    let said = observed(NodeId(2), &Observation::VoteRefused { to: NodeId(4), reason }, NUMBERS);
    assert_eq!(said.text, "n2 refuses to vote for n4: its own log is longer (last index 7, not 5)");
    assert_eq!(said.nodes, [NodeId(2), NodeId(4)]);
}

#[test]
fn a_cluster_explains_what_it_waits_for() {
    let waiting_text = |run: &Run| waiting_for(&run.world, ClusterId(1)).map(|waiting| waiting.text);
    let mut run = Run::nodes(3);
    assert_eq!(waiting_text(&run).expect("an election"), "There is no leader");
    run.until(|world| leader(world, 1).is_some());
    run.run_ms(300);
    assert_eq!(waiting_text(&run), None, "a cluster at rest waits for nothing");
    let lead = leader(&run.world, 1).expect("a leader");
    let others: Vec<NodeId> = (1..=3).map(NodeId).filter(|&node| node != lead).collect();
    run.command(Command::Crash { node: others[0] });
    run.command(Command::Crash { node: others[1] });
    let stuck = waiting_text(&run).expect("a quorum");
    assert_eq!(stuck, "1 of 3 members is up; the cluster needs 2");
    run.command(Command::Crash { node: lead });
    assert_eq!(waiting_text(&run).expect("everyone"), "All members are down");
}

#[test]
fn waiting_for_votes_also_names_the_crashed_nodes() {
    let mut run = Run::nodes(3);
    run.command(Command::Crash { node: NodeId(3) });
    let votes = |world: &World| {
        let waiting = waiting_for(world, ClusterId(1));
        waiting.is_some_and(|waiting| !waiting.tallies.is_empty())
    };
    run.until(votes);
    let waiting = waiting_for(&run.world, ClusterId(1)).expect("votes");
    assert!(waiting.text.ends_with("needs 1 more. n3 is down"), "{}", waiting.text);
}

#[test]
fn the_votes_of_every_candidate_are_counted() {
    let mut run = Run::nodes(5);
    run.command(Command::Hold);
    for node in [4, 1] {
        run.command(Command::Timeout { node: NodeId(node) });
    }
    run.run_ms(1);
    let waiting = waiting_for(&run.world, ClusterId(1)).expect("votes");
    assert_eq!(waiting.text, "n1 has 1 vote and needs 2 more. n4 has 1 vote and needs 2 more");
    let have: Vec<NodeSet> = waiting.tallies.iter().map(|tally| tally.have.clone()).collect();
    assert_eq!(have, [NodeSet::from([1]), NodeSet::from([4])]);
}

#[test]
fn a_split_vote_waits_for_the_next_timeout() {
    let mut run = Run::nodes(3);
    run.command(Command::Hold);
    let waiting_text = |run: &Run| waiting_for(&run.world, ClusterId(1)).expect("votes").text;
    for node in [1, 2] {
        run.command(Command::Timeout { node: NodeId(node) });
    }
    assert_eq!(
        waiting_text(&run),
        "n1 has 1 vote and needs 1 more. n2 has 1 vote and needs 1 more",
        "n3 can vote for either"
    );
    run.command(Command::Timeout { node: NodeId(3) });
    assert_eq!(waiting_text(&run), "Split vote: no node can win term 1");
}

#[test]
fn texts_show_the_quorum_of_a_deliberate_mistake() {
    let mut run = Run::nodes(5);
    let settings = Settings { mistakes: Mistakes::only(Mistake::MajorityOffByOne), ..Settings::default() };
    run.command(Command::SetSettings { settings });
    run.command(Command::Timeout { node: NodeId(1) });
    let waiting = waiting_for(&run.world, ClusterId(1)).expect("votes");
    assert!(waiting.text.starts_with("n1 has 1 vote and needs 1 more"), "{}", waiting.text);
}

#[test]
fn a_partition_without_a_quorum_is_explained() {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    let groups = (1..=3).map(|n| NodeSet::from([n])).collect();
    run.command(Command::Partition { groups });
    let waiting = waiting_for(&run.world, ClusterId(1)).expect("a quorum");
    assert!(waiting.text.ends_with("with any other member; it needs 2 of 3 members"), "{}", waiting.text);
}
