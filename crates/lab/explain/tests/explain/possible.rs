//! The texts about what can and cannot happen must be true.

use recraft_explain::facts::Facts;
use recraft_explain::waiting::waiting_for;
use recraft_explain::words::{Importance, sentence};
use recraft_i18n::NUMBERS;
use recraft_protocol::mistakes::{Mistake, Mistakes};
use recraft_protocol::settings::{MembershipScheme, Settings};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::chance::Chance;
use recraft_sim::command::Command;
use recraft_sim::event::{Event, What};
use recraft_sim::flight::{Endpoint, Flight};
use recraft_sim::setup::Setup;
use recraft_sim::stage::{NodeStage, StagedEntry};
use recraft_sim::world::World;

use crate::run::{Run, leader};

const C1: ClusterId = ClusterId(1);

fn waiting_text(run: &Run) -> Option<String> {
    waiting_for(&run.world, C1).map(|waiting| waiting.text)
}

fn release_messages(run: &mut Run) {
    let held: Vec<_> =
        run.world.flights().filter(|flight| flight.is_held()).map(|flight| flight.id).collect();
    held.into_iter().for_each(|flight| run.command(Command::Deliver { flight, up_to: None }));
    run.run_ms(100);
}

/// Delivers the held messages from one node to another.
fn deliver(run: &mut Run, from: u32, to: u32) {
    let ends = (Endpoint::Node(NodeId(from)), Endpoint::Node(NodeId(to)));
    let between = |flight: &&Flight| flight.is_held() && (flight.from, flight.to) == ends;
    let held: Vec<_> = run.world.flights().filter(between).map(|flight| flight.id).collect();
    held.into_iter().for_each(|flight| run.command(Command::Deliver { flight, up_to: None }));
    run.run_ms(100);
}

/// Five nodes. Only n5 lacks an entry, and all messages are held.
fn with_lagging_node() -> Run {
    let entry = StagedEntry { term: 1, operation: None };
    let ahead = NodeStage { term: 1, log: vec![entry], ..NodeStage::default() };
    let behind = NodeStage { term: 1, ..NodeStage::default() };
    let logs = (1..=5).map(|id| (NodeId(id), if id == 5 { behind.clone() } else { ahead.clone() })).collect();
    let mut run = Run::of(Setup { stage: logs, ..Setup::one_cluster(5, 1) });
    run.command(Command::Hold);
    run
}

#[test]
fn refused_votes_are_named() {
    let mut run = with_lagging_node();
    run.command(Command::Crash { node: NodeId(4) });
    run.command(Command::Timeout { node: NodeId(5) });
    assert!(waiting_text(&run).is_some_and(|text| text.starts_with("n5 has 1 vote and needs 2 more")));
    release_messages(&mut run);
    release_messages(&mut run);
    assert_eq!(
        waiting_text(&run).as_deref(),
        Some("n5 has 1 vote and needs 2 more. n1, n2 and n3 have refused. n4 is down")
    );
}

#[test]
fn a_second_leader_with_a_quorum_is_not_called_powerless() {
    let mut run = Run::nodes(3);
    let settings = Settings { mistakes: Mistakes::only(Mistake::ForgetVoteAtRestart), ..Settings::default() };
    run.command(Command::SetSettings { settings });
    run.command(Command::Hold);
    for candidate in [1, 2] {
        run.command(Command::Timeout { node: NodeId(candidate) });
        deliver(&mut run, candidate, 3);
        deliver(&mut run, 3, candidate);
        run.command(Command::Crash { node: NodeId(3) });
        run.command(Command::Restart { node: NodeId(3) });
    }
    let leaders = run
        .world
        .servers()
        .filter(|server| server.node().is_some_and(recraft_protocol::node::Node::is_leader));
    assert_eq!(leaders.count(), 2);
    let text = waiting_text(&run).expect("two leaders are worth a word");
    assert_eq!(text, "n1 also acts as leader, in term 1");
}

#[test]
fn a_replaced_leader_cannot_commit() {
    let mut run = Run::with_leader(5);
    run.run_ms(200);
    let old = leader(&run.world, 1).expect("a leader");
    run.command(Command::Partition { groups: vec![NodeSet::from_iter([old])] });
    run.until(|world| leader(world, 1).is_some_and(|leader| leader != old));
    run.run_ms(200);
    let text = waiting_text(&run).expect("a leader that does not know it");
    assert!(text.starts_with(&format!("{old} still believes")), "{text}");
    assert!(text.ends_with("it cannot commit new entries"), "{text}");
}

#[test]
fn crashes_and_cut_links_limit_commits_and_elections() {
    let mut run = Run::with_leader(5);
    run.run_ms(300);
    let lead = leader(&run.world, 1).expect("a leader");
    let others: Vec<NodeId> = (1..=5).map(NodeId).filter(|&node| node != lead).collect();
    let can = |run: &Run| {
        let facts = Facts::of(&run.world);
        (facts.can_commit(lead), facts.can_elect(C1, Some(lead)))
    };
    assert_eq!(can(&run), (true, true));
    run.command(Command::Crash { node: others[0] });
    run.command(Command::Crash { node: others[1] });
    assert_eq!(can(&run), (true, false), "the others are too few to elect another");
    run.command(Command::CutLink { from: lead, to: others[2] });
    assert_eq!(can(&run), (false, false));
}

#[test]
fn a_split_vote_counts_the_votes_of_new_members_that_know_no_cluster_yet() {
    let mut setup = Setup::one_cluster(3, 29);
    setup.chance = Chance::Keyed;
    setup.spares = [4, 5].into();
    setup.settings.extensions.membership = MembershipScheme::Joint;
    let mut world = World::new(setup);
    world.command(Command::Timeout { node: NodeId(1) }).unwrap();
    world.run_until(300_000);
    world.command(Command::ChangeMembers { cluster: C1, add: [4, 5].into(), remove: [2, 3].into() }).unwrap();
    world.run_until(320_000);
    world.command(Command::Crash { node: NodeId(1) }).unwrap();
    world.run_until(1_000_000);
    let split = world.events().find(|event| matches!(event.what, What::VoteSplit { .. })).unwrap();
    assert_eq!(
        sentence(split, NUMBERS).text,
        "Split vote in term 2: n3 has 3 votes, n2 has 1 vote, and no candidate has enough"
    );
}

#[test]
fn an_election_after_a_transfer_is_not_blamed_on_a_timer() {
    let mut setup = Setup::one_cluster(3, 1);
    setup.settings.extensions.transfer = true;
    let mut world = World::new(setup);
    world.command(Command::Timeout { node: NodeId(1) }).unwrap();
    world.run_until(300_000);
    world.command(Command::TransferLeadership { cluster: C1, to: NodeId(2) }).unwrap();
    world.run_until(400_000);
    let mut texts = world.events().map(|event| sentence(event, NUMBERS).text);
    assert_eq!(
        texts.find(|text| text.starts_with("n2 starts")).unwrap(),
        "n2 starts an election for term 2: it needs votes from 2 of 3"
    );
}

#[test]
fn a_split_vote_is_reported_as_an_important_event() {
    let mut run = Run::nodes(3);
    run.command(Command::Hold);
    (1..=3).for_each(|node| run.command(Command::Timeout { node: NodeId(node) }));
    let split = |event: &&Event| matches!(event.what, What::VoteSplit { .. });
    let events: Vec<_> = run.world.events().filter(split).map(|event| sentence(event, NUMBERS)).collect();
    assert_eq!(events.len(), 1);
    assert_eq!(
        events[0].text,
        "Split vote in term 1: n1 has 1 vote, n2 has 1 vote, n3 has 1 vote, and no candidate has enough"
    );
    assert_eq!((events[0].importance, events[0].cluster), (Importance::Major, Some(C1)));
}

#[test]
fn a_leader_that_steps_down_is_an_important_event() {
    let mut run = Run::with_leader(3);
    run.run_ms(200);
    let old = leader(&run.world, 1).expect("a leader");
    run.command(Command::Partition { groups: vec![NodeSet::from_iter([old])] });
    run.until(|world| leader(world, 1).is_some_and(|leader| leader != old));
    run.command(Command::Heal);
    run.until(|world| {
        let last = world
            .events()
            .rev()
            .map(|event| sentence(event, NUMBERS))
            .find(|said| said.importance == Importance::Major);
        last.is_some_and(|said| said.text.starts_with(&format!("{old} steps down")))
    });
}
