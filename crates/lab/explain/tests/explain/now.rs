//! The sentences that describe the present state.

use recraft_explain::account::Account;
use recraft_explain::diagnosis::Diagnosis;
use recraft_explain::now::Now;
use recraft_explain::waiting::waiting_for;
use recraft_explain::words::sentence;
use recraft_i18n::NUMBERS;
use recraft_protocol::config::Stage;
use recraft_protocol::machine::Operation;
use recraft_protocol::settings::MembershipScheme;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::run::{Run, leader, split_into_thirds, three_clusters};

fn run_with_leader() -> Run {
    let mut run = Run::of(Setup::one_cluster(5, 7));
    run.until(|world| leader(world, 1).is_some());
    run.run_ms(100);
    run
}

fn headline(run: &Run) -> String {
    Now::of(&run.world).what
}

#[test]
fn the_text_explains_raft_and_then_the_first_election() {
    let mut run = Run::of(Setup::one_cluster(5, 7));
    assert_eq!(headline(&run), "Raft: five computers keep the same data");
    let mut headlines = vec![headline(&run)];
    while leader(&run.world, 1).is_none() {
        run.run_ms(1);
        let now = headline(&run);
        if headlines.last() != Some(&now) {
            headlines.push(now);
        }
    }
    assert!(headlines.iter().any(|now| now.ends_with("asks for votes in term 1")), "{headlines:?}");
    let node = leader(&run.world, 1).unwrap();
    run.run_ms(100);
    let now = Now::of(&run.world);
    assert_eq!(now.what, format!("{node} leads term 1"));
    assert!(now.why.ends_with("That election needed 3 of 5."), "{}", now.why);
}

#[test]
fn a_missing_majority_is_shown_first() {
    let mut run = run_with_leader();
    for node in 1..=3 {
        run.command(Command::Crash { node: NodeId(node) });
    }
    let now = Now::of(&run.world);
    assert_eq!(now.what, "No majority: new writes cannot be committed");
    assert_eq!(now.why, "2 of 5 members are up; the cluster needs 3. Restart n1.");
    run.command(Command::Restart { node: NodeId(1) });
    run.run_ms(2_000);
    assert!(headline(&run).contains(" leads term "), "{}", headline(&run));
}

#[test]
fn a_partition_without_a_majority_suggests_healing_the_network() {
    let mut run = run_with_leader();
    let groups = [[1, 2].as_slice(), &[3, 4], &[5]];
    let groups = groups.map(|group| group.iter().copied().map(NodeId).collect::<NodeSet>()).to_vec();
    run.command(Command::Partition { groups });
    assert_eq!(Now::of(&run.world).why, "n1 reaches 2 of 5 members; it needs 3. Heal the network.");
}

#[test]
fn an_old_leader_does_not_know_about_the_new_leader() {
    let mut run = run_with_leader();
    let old = leader(&run.world, 1).unwrap();
    run.command(Command::Partition { groups: vec![NodeSet::from_iter([old])] });
    assert_eq!(headline(&run), format!("{old} still leads, but has no quorum"));
    let mut elections = false;
    while leader(&run.world, 1).is_none_or(|leader| leader == old) {
        run.run_ms(1);
        elections |= headline(&run).contains(" asks for votes in term ");
    }
    assert!(elections, "the election beside the old leader is described");
    run.run_ms(100);
    assert!(headline(&run).ends_with(&format!("{old} does not know it yet")), "{}", headline(&run));
    let new = leader(&run.world, 1).unwrap();
    run.command(Command::Crash { node: new });
    assert_eq!(headline(&run), format!("{new}, the leader, is down"));
}

#[test]
fn a_client_without_a_response_is_part_of_the_story() {
    let mut run = run_with_leader();
    let old = leader(&run.world, 1).unwrap();
    let write = |value: &str| Operation::Put { key: "apple".into(), value: value.into() };
    run.command(Command::Request { client: ClientId(1), operation: write("1") });
    run.run_ms(200);
    run.command(Command::Crash { node: old });
    while leader(&run.world, 1).is_none_or(|leader| leader == old) {
        run.run_ms(1);
    }
    run.run_ms(100);
    run.command(Command::Request { client: ClientId(1), operation: write("2") });
    assert_eq!(headline(&run), format!("Client k1 gets no response from {old}"));
    run.run_ms(1_000);
    assert!(headline(&run).contains(" leads term "), "{}", headline(&run));
}

fn write_apple(node: NodeId) -> Command {
    let operation = Operation::Put { key: "apple".into(), value: "1".into() };
    Command::RequestAt { client: ClientId(1), node, operation }
}

#[test]
fn a_write_without_a_majority_waits() {
    let mut run = run_with_leader();
    let node = leader(&run.world, 1).unwrap();
    let others = (1..=5).map(NodeId).filter(|&other| other != node);
    others.take(3).for_each(|node| run.command(Command::Crash { node }));
    run.command(write_apple(node));
    run.run_ms(50);
    let why = "2 of 5 members are up; the cluster needs 3.";
    assert_eq!(Now::of(&run.world).why, format!("{why} {node} has not committed apple = 1. Restart n2."));
    run.command(Command::Crash { node });
    let why = "1 of 5 members is up; the cluster needs 3.";
    assert_eq!(Now::of(&run.world).why, format!("{why} apple = 1 has no response yet. Restart n1 and n2."));
}

#[test]
fn a_lost_write_is_committed_when_the_client_sends_it_again() {
    let mut run = run_with_leader();
    let old = leader(&run.world, 1).unwrap();
    run.command(Command::Partition { groups: vec![NodeSet::from_iter([old])] });
    run.command(write_apple(old));
    run.run_ms(50);
    let now = Now::of(&run.world);
    assert_eq!(
        now.why,
        "n1 cannot exchange messages with any other member; it needs 3 of 5 members. n1 has not committed apple = 1."
    );
    run.until(|world| leader(world, 1).is_some_and(|leader| leader != old));
    run.command(Command::Heal);
    run.run_ms(1_500);
    let ends = " attempt: the client had sent it again.";
    let now = Now::of(&run.world);
    assert!(now.why.starts_with("apple = 1 is committed at the ") && now.why.ends_with(ends), "{}", now.why);
    let sentences = run.world.events().map(|event| sentence(event, NUMBERS).text);
    let responses: Vec<String> = sentences.filter(|text| text.contains("gets a response")).collect();
    assert!(
        matches!(&responses[..], [only] if only.contains(", committed as entry ") && only.ends_with(" attempt")),
        "{responses:?}"
    );
}

#[test]
fn the_number_of_copies_comes_from_the_logs() {
    let mut run = run_with_leader();
    let node = leader(&run.world, 1).unwrap();
    let operation = Operation::Put { key: "apple".into(), value: "1".into() };
    run.command(Command::RequestAt { client: ClientId(1), node, operation });
    let mut told = Vec::new();
    for _ in 0..400 {
        run.run_ms(1);
        let why = Now::of(&run.world).why;
        if why.contains("To commit") && told.last() != Some(&why) {
            told.push(why);
        }
    }
    assert_eq!(
        told.first().unwrap(),
        "1 of 5 members has it. To commit entry 2, n1 needs 3 of 5 members; 1 has confirmed it."
    );
    let knows = format!(
        "5 of 5 members have it. To commit entry 2, {node} needs 3 of 5 members; 2 have confirmed it."
    );
    assert!(told.last().unwrap().ends_with(&knows), "{told:?}");
}

#[test]
fn several_clusters_share_one_text_until_one_loses_its_majority() {
    let mut run = three_clusters();
    assert_eq!(headline(&run), "3 clusters share the keys");
    let members = run.world.cluster(ClusterId(3)).unwrap().nodes;
    for node in members.iter().take(2) {
        run.command(Command::Crash { node });
    }
    assert_eq!(headline(&run), "c3: No majority: new writes cannot be committed");
    run.run_ms(1_000);
    for node in [1, 2] {
        run.command(Command::Crash { node: NodeId(node) });
    }
    assert!(Now::of(&run.world).why.ends_with("Restart n1. c3 is stuck: select it to see why."));
    let selected = Now::diagnosed(&run.world, &Diagnosis::of(&run.world), Some(ClusterId(3)));
    assert!(selected.why.ends_with("Restart n4."), "{selected:?}");
}

#[test]
fn after_a_split_the_text_names_the_cluster_that_has_a_leader() {
    let mut run = Run::with_leader(9);
    run.run_ms(200);
    run.command(split_into_thirds());
    run.until(|world| [2, 3, 4].into_iter().any(|cluster| leader(world, cluster).is_some()));
    let now = Now::of(&run.world);
    let (first, node) = [2, 3, 4].into_iter().find_map(|id| Some((id, leader(&run.world, id)?))).unwrap();
    assert_eq!(now.what, "c1 has split into c2, c3 and c4");
    assert!(
        now.why.starts_with(&format!("{node} leads c{first}. c3 and c4 have no leader. Terms restart at 0.")),
        "{}",
        now.why
    );
}

#[test]
fn nodes_that_are_down_cannot_decide_an_election() {
    let mut run = Run::nodes(5);
    run.command(Command::Hold);
    for node in [1, 2] {
        run.command(Command::Timeout { node: NodeId(node) });
    }
    assert!(headline(&run).contains("asks for votes"), "{}", headline(&run));
    for node in [4, 5] {
        run.command(Command::Crash { node: NodeId(node) });
    }
    assert_eq!(headline(&run), "Split vote: no node can win term 1", "n3 can give only one vote");
}

/// Cuts the links between all nodes in `some` and all nodes in `others`.
fn cut_links(run: &mut Run, some: &[u32], others: &[u32]) {
    for (&from, &to) in some.iter().flat_map(|from| others.iter().map(move |to| (from, to))) {
        if from != to {
            run.command(Command::CutLink { from: NodeId(from), to: NodeId(to) });
        }
    }
}

fn waits(run: &Run) -> String {
    waiting_for(&run.world, ClusterId(1)).map_or_default(|waiting| waiting.text)
}

#[test]
fn the_inspector_also_knows_that_a_leader_without_links_cannot_commit() {
    let mut run = run_with_leader();
    let old = leader(&run.world, 1).unwrap();
    let others: Vec<u32> = (1..=5).filter(|&node| node != old.0).collect();
    cut_links(&mut run, &[old.0], &others);
    assert_eq!(headline(&run), format!("{old} still leads, but has no quorum"));
    let says = format!("{old} cannot exchange messages with any other member");
    assert!(waits(&run).starts_with(&says), "{}", waits(&run));
}

#[test]
fn no_text_promises_a_leader_if_all_links_are_cut() {
    let mut run = Run::with_leader(3);
    cut_links(&mut run, &[1, 2, 3], &[1, 2, 3]);
    let now = Now::of(&run.world);
    assert_eq!(now.what, "No majority: new writes cannot be committed");
    assert_eq!(
        now.why,
        "n1 cannot exchange messages with any other member; it needs 2 of 3 members. Heal the network."
    );
    assert!(waits(&run).ends_with("with any other member; it needs 2 of 3 members"));
}

#[test]
fn no_text_promises_a_leader_if_a_partition_separates_two_majorities() {
    let mut setup = Setup { spares: NodeSet::from([4, 5, 6]), ..Setup::one_cluster(3, 7) };
    setup.settings.extensions.membership = MembershipScheme::Joint;
    let mut run = Run::of(setup);
    run.until(|world| leader(world, 1).is_some());
    run.run_ms(100);
    let (add, remove) = (NodeSet::from([4, 5, 6]), NodeSet::from([1, 2, 3]));
    run.command(Command::ChangeMembers { cluster: ClusterId(1), add, remove });
    run.until(|world| {
        let joint = |id| {
            matches!(
                world.server(NodeId(id)).unwrap().node_or_disk().configuration().stage,
                Stage::Joint { .. }
            )
        };
        (1..=6).all(joint)
    });
    run.command(Command::Partition { groups: vec![NodeSet::from([1, 2, 3]), NodeSet::from([4, 5, 6])] });
    let now = Now::of(&run.world);
    assert_eq!(now.what, "No quorum: new writes cannot be committed");
    assert_eq!(now.why, "n1 reaches 0 of {n4, n5, n6}; this reconfiguration needs 2. Heal the network.");
    assert!(waits(&run).ends_with("0 of {n4, n5, n6}; this reconfiguration needs 2"));
}

/// Whether a leader that can commit entries appears within ten seconds.
fn recovers(run: &mut Run) -> bool {
    (0..1_000).any(|_| {
        run.run_ms(10);
        leader(&run.world, 1).is_some_and(|leader| run.world.can_commit(leader))
    })
}

#[test]
fn a_cluster_recovers_by_itself_exactly_when_the_diagnosis_says_so() {
    let (mut stuck, mut recovered) = (0, 0);
    for seed in 1..=60_u32 {
        let mut setup = Setup::one_cluster(5, u64::from(seed));
        setup.settings.extensions.pre_vote = seed % 4 == 0;
        setup.settings.extensions.check_quorum = seed % 8 == 0;
        let mut run = Run::of(setup);
        run.until(|world| leader(world, 1).is_some());
        run.run_ms(100);
        // Each seed cuts other links, and crashes a node now and then.
        let cut = |from: u32, to: u32| (seed * 7 + from * 13 + to * 29) % 10 < 5;
        for (from, to) in (1..=5).flat_map(|from| (1..from).map(move |to| (from, to))) {
            if cut(from, to) {
                run.command(Command::CutLink { from: NodeId(from), to: NodeId(to) });
            }
        }
        if seed % 3 == 0 {
            run.command(Command::Crash { node: NodeId(1 + seed % 5) });
        }
        let is_stuck = Diagnosis::of(&run.world).is_stuck(ClusterId(1));
        let text = headline(&run);
        assert_eq!(recovers(&mut run), !is_stuck, "seed {seed}: {text}");
        *(if is_stuck { &mut stuck } else { &mut recovered }) += 1;
    }
    assert!(stuck >= 5 && recovered >= 5, "{stuck} and {recovered}");
}

#[test]
fn all_nodes_have_a_write_only_when_the_last_one_has_carried_it_out() {
    let mut run = run_with_leader();
    run.command(write_apple(leader(&run.world, 1).unwrap()));
    run.until(|world| Now::of(world).why.starts_with("apple = 1 is committed"));
    assert_eq!(Now::of(&run.world).why, "apple = 1 is committed, and 5 of 5 members have it.");
    run.run_ms(200);
    assert_eq!(Now::of(&run.world).why, "apple = 1 is committed, and all 5 members have applied it.");
}

/// All headlines of the next seconds, with their reasons.
fn all_said(run: &mut Run) -> String {
    let mut said = String::new();
    for _ in 0..1_000 {
        run.run_ms(3);
        let Now { what, why } = Now::of(&run.world);
        said.extend([what.as_str(), ": ", why.as_str(), "\n"]);
    }
    said
}

#[test]
#[ignore = "slow"]
fn the_text_promises_no_commit_that_a_changed_rule_prevents() {
    let mut run = run_with_leader();
    let node = leader(&run.world, 1).unwrap();
    let text = "function reached(matched) { return Math.min(...matched); }".to_owned();
    run.command(Command::SetRules { text });
    run.command(Command::Crash { node: NodeId(node.0 % 5 + 1) });
    let operation = Operation::Put { key: "x".into(), value: "1".into() };
    run.command(Command::Request { client: ClientId(1), operation });
    let said = all_said(&mut run);
    for claim in ["To commit", "still enough"] {
        assert!(!said.contains(claim), "{claim}");
    }
    let now = Now::of(&run.world);
    assert_eq!(now.what, format!("{node} has not committed entry 2"));
    assert_eq!(
        now.why,
        "4 of 5 members have it. Without a changed rule, that would have been enough. n2 is down. Restart n2."
    );
}

#[test]
#[ignore = "slow"]
fn the_text_promises_no_leader_that_a_changed_rule_prevents() {
    let mut run = run_with_leader();
    let text = "function wins(votes, members) { return votes.length === members.length; }".to_owned();
    run.command(Command::SetRules { text });
    run.command(Command::Crash { node: leader(&run.world, 1).unwrap() });
    let said = all_said(&mut run);
    assert!(said.contains(" has 4 votes. A changed rule decides how many it needs."));
    assert!(!said.contains("A new leader needs") && !said.contains(" more."));
}

/// The clusters of a split count their terms and indexes separately, so their entries can have the same ids.
#[test]
fn an_entry_of_another_cluster_is_not_counted_as_a_copy() {
    let put = |key: &str| Command::Request {
        client: ClientId(1),
        operation: Operation::Put { key: key.into(), value: "1".into() },
    };
    let mut run = three_clusters();
    for _ in 0..5 {
        run.command(put("plum"));
        run.run_ms(200);
    }
    let node = if leader(&run.world, 4) == Some(NodeId(9)) { NodeId(8) } else { NodeId(9) };
    let moved = NodeSet::from([node.0]);
    run.command(Command::Crash { node });
    run.command(Command::ChangeMembers { cluster: ClusterId(4), add: NodeSet::new(), remove: moved.clone() });
    run.run_ms(500);
    run.command(Command::ChangeMembers { cluster: ClusterId(3), add: moved, remove: NodeSet::new() });
    run.run_ms(500);

    let new_leader = leader(&run.world, 3).unwrap();
    let last = |world: &World| world.server(new_leader).unwrap().node_or_disk().log().last();
    let before = last(&run.world);
    run.command(put("kiwi"));
    run.until(|world| last(world) > before);
    assert!(run.world.server(node).unwrap().node_or_disk().log().holds(last(&run.world)));
    let said = Account::diagnosed(&run.world, ClusterId(3), &Diagnosis::default()).sentences(NUMBERS);
    assert!(said.starts_with("1 of 4 members has it."), "{said}");
}
