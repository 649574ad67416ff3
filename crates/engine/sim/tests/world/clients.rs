//! Tests how clients find the right node.

use recraft_protocol::edition::Edition;
use recraft_protocol::io::ClientResult;
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::observation::Observation;
use recraft_protocol::settings::Reads;
use recraft_protocol::types::{ClientId, NodeId, NodeSet};
use recraft_sim::client::FIRST_LOAD_CLIENT;
use recraft_sim::command::{Command, CommandError};
use recraft_sim::event::What;
use recraft_sim::like::Like;
use recraft_sim::setup::Setup;
use recraft_sim::world::World;

use crate::stage::{
    SECOND, ask, c, cluster, leader, n, order, part, put, settle, two_clusters, was_observed,
};

fn answers(world: &World, client: u32) -> Vec<Response> {
    let answer = |event: &recraft_sim::event::Event| match &event.what {
        What::ClientAnswered { client: of, result: ClientResult::Applied { response, .. }, .. } => {
            (*of == ClientId(client)).then(|| response.clone())
        }
        _ => None,
    };
    world.events().filter_map(answer).collect()
}

#[test]
fn a_client_finds_the_leader_and_reads_what_it_wrote() {
    let mut world = cluster(5, 0, 1);
    ask(&mut world, 1, put("a", "1"));
    settle(&mut world, SECOND);
    ask(&mut world, 1, Operation::Get { key: "a".into() });
    settle(&mut world, SECOND);
    assert_eq!(answers(&world, 1), [Response::Done, Response::Value(Some("1".into()))]);
    assert!(world.client(ClientId(1)).is_some_and(|client| (client.asked, client.answered) == (2, 2)));
}

#[test]
fn a_client_can_have_only_one_open_request() {
    let mut world = cluster(3, 0, 2);
    ask(&mut world, 1, put("a", "1"));
    let again = Command::Request { client: ClientId(1), operation: put("a", "2") };
    assert_eq!(world.command(again), Err(CommandError::ClientBusy(ClientId(1))));
}

#[test]
fn a_repeated_request_takes_effect_once_after_a_leader_crash() {
    let mut world = cluster(3, 0, 3);
    let first = leader(&world, 1);
    let append = Operation::Append { key: "a".into(), value: "x".into() };
    ask(&mut world, 1, append);
    // The entry is committed, but the leader crashes before its response has arrived.
    crate::stage::step_until(&mut world, SECOND, |what| {
        let Observation::ClientAnswered(reply) = what else { return false };
        matches!(reply.result, ClientResult::Applied { .. })
    });
    crate::stage::crash_with_its_messages(&mut world, first);
    world.run_until(world.now_us() + 3 * SECOND);
    order(&mut world, Command::Restart { node: first });
    settle(&mut world, SECOND);
    let value = &world.server(first).and_then(|server| server.node()).expect("it is up").machine().data["a"];
    assert_eq!((value, answers(&world, 1)), (&"x".into(), vec![Response::Done]));
    assert!(world.client(ClientId(1)).is_some_and(|client| client.asked == 1));
}

#[test]
fn a_client_that_asks_the_wrong_cluster_is_redirected() {
    let mut world = cluster(6, 0, 4);
    ask(&mut world, 1, put("quince", "green"));
    settle(&mut world, SECOND);
    let into = vec![part([1, 2, 3], "", "m"), part([4, 5, 6], "m", "")];
    order(&mut world, Command::Split { cluster: c(1), into });
    settle(&mut world, 5 * SECOND);
    for key in ["apple", "quince"] {
        ask(&mut world, 1, put(key, "yellow"));
        settle(&mut world, 2 * SECOND);
    }
    let redirected = |what: &Observation| {
        let Observation::ClientAnswered(reply) = what else { return false };
        matches!(reply.result, ClientResult::WrongShard { owner: Some(_) })
    };
    assert!(was_observed(&world, redirected));
}

#[test]
fn the_load_reaches_every_cluster_and_can_be_stopped() {
    let mut world = two_clusters(5);
    order(&mut world, Command::Load { clients: 4, pause_us: 10_000 });
    world.run_until(world.now_us() + 4 * SECOND);
    order(&mut world, Command::Load { clients: 1, pause_us: 10_000 });
    assert_eq!((world.load().clients, world.clients().filter(|client| client.under_load).count()), (1, 1));
    order(&mut world, Command::Load { clients: 0, pause_us: 10_000 });
    settle(&mut world, 2 * SECOND);
    let done = world.statistics().client_answers;
    world.run_until(world.now_us() + 2 * SECOND);
    assert_eq!(world.statistics().client_answers, done);
    for id in [1, 4] {
        assert!(
            world.server(n(id)).and_then(|server| server.node()).is_some_and(|node| node
                .machine()
                .data
                .len()
                > 3)
        );
    }
    assert!(world.client(FIRST_LOAD_CLIENT).is_some_and(|client| client.answered > 10));
}

#[test]
fn clients_find_a_cluster_after_all_its_members_were_replaced() {
    let mut world = cluster(3, 3, 6);
    let change = |add: &[u32], remove: &[u32]| Command::ChangeMembers {
        cluster: c(1),
        add: add.iter().copied().map(n).collect(),
        remove: remove.iter().copied().map(n).collect(),
    };
    order(&mut world, change(&[4, 5, 6], &[1]));
    settle(&mut world, 5 * SECOND);
    order(&mut world, change(&[], &[2, 3]));
    settle(&mut world, 5 * SECOND);
    ask(&mut world, 1, put("a", "1"));
    settle(&mut world, 10 * SECOND);
    assert_eq!(answers(&world, 1), [Response::Done]);
}

/// The nodes to which the client has sent its last request, in their order.
fn asked_nodes(world: &World) -> Vec<NodeId> {
    let mut nodes = Vec::new();
    for event in world.events() {
        if let What::ClientAsked { node, attempt, .. } = event.what {
            nodes.truncate(attempt as usize - 1);
            nodes.push(node);
        }
    }
    nodes
}

#[test]
fn the_seed_chooses_the_node_that_a_client_asks_first() {
    let first = |seed| {
        let mut world = cluster(5, 2, seed);
        ask(&mut world, 1, put("a", "1"));
        asked_nodes(&world)[0]
    };
    assert_eq!((1..=40).map(first).collect::<NodeSet>(), NodeSet::from([1, 2, 3, 4, 5]));
}

#[test]
fn a_client_leaves_out_a_node_after_its_third_silence_although_the_others_still_name_it() {
    for seed in 1..=20 {
        let mut world = cluster(5, 0, seed);
        let node = leader(&world, 1);
        let settings = Like::Tikv.settings(*world.settings());
        order(&mut world, Command::SetSettings { settings });
        world.run_until(world.now_us() + SECOND);
        order(&mut world, Command::Crash { node });
        order(&mut world, Command::RequestAt { client: ClientId(1), node, operation: put("a", "1") });
        world.run_until(world.now_us() + 3 * SECOND);
        let asked = asked_nodes(&world);
        let tries: Vec<usize> = (0..asked.len()).filter(|&nth| asked[nth] == node).collect();
        assert_eq!(tries[..4], [0, 2, 4, 11], "seed {seed}: {asked:?}");
    }
}

#[test]
fn a_client_returns_to_a_leader_after_a_lost_request() {
    for size in [1, 2, 9] {
        let mut world = cluster(size, 0, 7);
        let node = leader(&world, 1);
        order(&mut world, Command::RequestAt { client: ClientId(1), node, operation: put("a", "1") });
        let flight = world.flights().last().expect("the request").id;
        order(&mut world, Command::Drop { flight });
        world.run_until(world.now_us() + 800_000);
        assert_eq!(answers(&world, 1), [Response::Done], "{size} nodes");
    }
}

#[test]
fn a_leader_that_steps_down_reports_the_reads_that_it_turns_away() {
    for (edition, is_reported) in [(Edition::LATEST, true), (Edition::FLOW_CONTROL, false)] {
        let mut setup = Setup { edition, ..Setup::one_cluster(3, 1) };
        setup.settings.extensions.reads = Reads::ReadIndex;
        setup.settings.extensions.check_quorum = true;
        let mut world = World::new(setup);
        settle(&mut world, 2 * SECOND);
        let node = leader(&world, 1);
        order(&mut world, Command::Partition { groups: vec![[node.0].into()] });
        let operation = Operation::Get { key: "a".into() };
        order(&mut world, Command::RequestAt { client: ClientId(1), node, operation });
        crate::stage::step_until(&mut world, SECOND, |what| {
            matches!(what, Observation::SteppedDown { led: true, .. })
        });
        assert_eq!(was_observed(&world, |what| matches!(what, Observation::ClientAnswered(_))), is_reported);
    }
}
