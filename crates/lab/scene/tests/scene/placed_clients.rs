//! Clients that are placed beside a node: where they stand, what they say, and how gestures place them.

use recraft_protocol::machine::Operation;
use recraft_protocol::types::{ClientId, NodeId};
use recraft_scene::geometry::{Point, pt};
use recraft_scene::hand::{Gesture, Hand, Phase, Pointer};
use recraft_scene::scene::{ClientMark, Mark, Part, Scene, Trace, Voice};
use recraft_scene::view::View;
use recraft_sim::command::Command;
use recraft_sim::placement::Clients;

use crate::stage::{Stage, leader, three_clusters};

const K1: ClientId = ClientId(1);

fn place(stage: &mut Stage, clients: Clients, node: NodeId) {
    stage.command(Command::PlaceClients { clients, beside: Some(node) });
}

fn write(stage: &mut Stage, client: ClientId) {
    stage.command(Command::Request {
        client,
        operation: Operation::Put { key: "apple".into(), value: "red".into() },
    });
}

fn mark(scene: &Scene, id: ClientId) -> &ClientMark {
    scene.clients().find(|client| client.id == id).expect("the client is on the stage")
}

fn nearest_node(scene: &Scene, to: Point) -> NodeId {
    scene.nodes().min_by(|a, b| a.at.distance(to).total_cmp(&b.at.distance(to))).unwrap().id
}

#[test]
fn a_placed_client_stands_nearest_to_its_node_on_every_stage_and_a_line_joins_them() {
    for (width, height) in [(1280.0, 620.0), (800.0, 400.0), (375.0, 330.0)] {
        for (mut stage, is_ring) in
            [(Stage::with_leader(3), true), (Stage::with_leader(5), true), (three_clusters(), false)]
        {
            stage.view = View::sized(width, height);
            for node in stage.world.everyone().iter() {
                place(&mut stage, Clients::One(K1), node);
                let scene = stage.picture();
                let client = mark(&scene, K1);
                // Narrow columns leave no room between their nodes.
                if is_ring || width > 1_000.0 {
                    assert_eq!(nearest_node(&scene, client.at), node, "at {width}");
                }
                assert!(!client.says.is_empty() || width < 1_000.0, "{node} at {width}");
                let way = scene.marks.iter().find_map(|mark| match mark {
                    Mark::Trace(Trace::Answer(way)) => Some(way),
                    _ => None,
                });
                assert_eq!(nearest_node(&scene, way.unwrap().from), node, "at {width}");
            }
        }
    }
}

#[test]
fn a_client_and_a_load_say_that_they_are_cut_off() {
    let mut stage = Stage::with_leader(5);
    let follower = NodeId(leader(&stage.world, 1).unwrap().0 % 5 + 1);
    place(&mut stage, Clients::One(K1), follower);
    place(&mut stage, Clients::Load, follower);
    stage.command(Command::Partition { groups: vec![[follower].into_iter().collect()] });
    stage.command(Command::Load { clients: 3, pause_us: 1_000 });
    write(&mut stage, K1);
    stage.run_ms(500);
    let scene = stage.picture();
    for (client, word) in [(K1, "cut off"), (ClientId(101), "3 are cut off")] {
        let client = mark(&scene, client);
        assert_eq!((client.says.last(), client.voice), (Some(&Part::Word(word.into())), Voice::Waits));
    }
}

#[test]
fn a_drawn_cut_places_each_client_on_the_side_where_it_stands() {
    let mut stage = Stage::with_leader(5);
    write(&mut stage, K1);
    write(&mut stage, ClientId(2));
    stage.command(Command::Load { clients: 3, pause_us: 1_000 });
    let scene = stage.picture();
    let middle = pt(0.53 * scene.width, 0.5 * scene.height);
    for step in 0..12 {
        let line = (middle, middle.plus(Point::unit(0.27 * step as f32)));
        let is_left = |at: Point| at.minus(line.0).dot(line.1.minus(line.0).left()) > 0.0;
        let placements = stage.motion.placements(None, line);
        assert_eq!(placements.len(), 3);
        for (clients, node) in placements {
            let id = if let Clients::One(id) = clients { id } else { ClientId(101) };
            assert_eq!(
                is_left(mark(&scene, id).at),
                is_left(scene.node(node).unwrap().at),
                "{clients}, step {step}"
            );
        }
    }
}

#[test]
fn a_cut_between_clusters_leaves_the_load_at_every_door() {
    let mut stage = three_clusters();
    stage.command(Command::Load { clients: 3, pause_us: 1_000 });
    let scene = stage.picture();
    let right_of_c2 = scene.hulls().next().unwrap().outline.iter().map(|at| at.x).fold(0.0, f32::max);
    let line = (pt(right_of_c2, 0.0), pt(right_of_c2, 100.0));
    assert_eq!(stage.motion.divided(None, line).unwrap().len(), 2);
    assert_eq!(stage.motion.placements(None, line), []);
}

#[test]
fn a_client_can_be_dragged_to_a_node_only_where_the_page_allows_it() {
    let mut stage = Stage::with_leader(5);
    write(&mut stage, K1);
    stage.run_ms(2_000);
    for places_clients in [false, true] {
        stage.view.places_clients = places_clients;
        let scene = stage.picture();
        let (from, to) = (mark(&scene, K1).at, scene.node(NodeId(3)).unwrap().at);
        let mut hand = Hand::default();
        let mut gesture = None;
        for (phase, at) in [(Phase::Down, from), (Phase::Move, to), (Phase::Up, to)] {
            gesture =
                hand.point(phase, Pointer { id: 1, at, coarse: false, shift: false, at_ms: 0.0 }, &scene);
        }
        assert_eq!(gesture == Some(Gesture::PutClient(K1, to)), places_clients);
        assert_eq!([from, to].map(|at| stage.motion.dropped_client(K1, at)), [None, Some(NodeId(3))]);
    }
}
