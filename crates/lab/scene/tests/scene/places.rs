//! The places of everything on the stage.

use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::node::{Node, Role};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::camera::{CLOSEST, Camera};
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hit::inside;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::view::{Covered, View};
use recraft_sim::command::{Command, Part};
use recraft_sim::presets::Preset;
use recraft_sim::server::Server;
use recraft_sim::setup::Setup;

use crate::stage::{Stage, leader, nothing_overlaps, three_clusters};

const SIZES: [(f32, f32); 3] = [(1440.0, 600.0), (820.0, 640.0), (390.0, 390.0)];

fn at_size(stage: &mut Stage, (width, height): (f32, f32)) -> Scene {
    stage.view = View { width, height, ..stage.view };
    stage.picture()
}

#[test]
fn no_two_nodes_overlap_for_any_count_or_stage_size() {
    for count in [1, 2, 3, 4, 5, 6, 7, 9, 12, 16, 25] {
        let mut stage = Stage::nodes(count);
        for size in SIZES {
            nothing_overlaps(&at_size(&mut stage, size), &format!("{count} nodes on {size:?}"));
        }
    }
}

#[test]
fn a_hundred_nodes_fit_on_the_stage() {
    let mut stage = Stage::nodes(100);
    let picture = at_size(&mut stage, (1440.0, 700.0));
    nothing_overlaps(&picture, "100 nodes");
    assert!(picture.unit >= 11.0, "{}", picture.unit);
}

#[test]
fn no_two_nodes_overlap_after_the_split_of_figure_3() {
    let mut stage = three_clusters();
    for size in SIZES {
        nothing_overlaps(&at_size(&mut stage, size), &format!("three clusters on {size:?}"));
    }
}

#[test]
fn node_discs_have_a_minimum_size() {
    let radius = |count, size| at_size(&mut Stage::nodes(count), size).unit;
    assert!(radius(5, SIZES[0]) >= 50.0, "five nodes on a wide stage: {}", radius(5, SIZES[0]));
    assert!(radius(5, SIZES[2]) >= 26.0, "five nodes on a phone: {}", radius(5, SIZES[2]));
    assert!(radius(9, SIZES[0]) >= 38.0, "nine nodes on a wide stage: {}", radius(9, SIZES[0]));
    assert!(radius(25, SIZES[0]) >= 20.0, "25 nodes on a wide stage: {}", radius(25, SIZES[0]));
}

#[test]
fn leader_changes_and_crashes_do_not_move_nodes() {
    let mut stage = Stage::nodes(5);
    let before: Vec<_> = stage.picture().nodes().map(|node| node.at).collect();
    stage.until(|world| leader(world, 1).is_some());
    let first = leader(&stage.world, 1).expect("a leader");
    stage.command(Command::Crash { node: first });
    stage.run_ms(2000);
    let after: Vec<_> = stage.picture().nodes().map(|node| node.at).collect();
    assert_eq!(before, after);
}

#[test]
fn clusters_stand_in_the_order_of_their_keys() {
    let mut stage = three_clusters();
    let picture = stage.picture();
    let middle = |from: u32| {
        (from..from + 3).filter_map(|n| picture.node(NodeId(n))).map(|n| n.at.x).sum::<f32>() / 3.0
    };
    assert!(middle(1) < middle(4) && middle(4) < middle(7));
}

#[test]
fn spare_nodes_are_outside_the_hull_and_titles_on_the_stage() {
    let mut stage = Stage::of(Setup { spares: NodeSet::from([4, 5]), ..Setup::one_cluster(3, 1) });
    for size in SIZES {
        let picture = at_size(&mut stage, size);
        nothing_overlaps(&picture, "three and two spares");
        let hull = picture.hulls().next().expect("a hull").outline.clone();
        for spare in [4, 5] {
            let spare = picture.node(NodeId(spare)).expect("a spare");
            assert!(!inside(&hull, spare.at), "{} is outside the hull", spare.id);
        }
        for title in picture.titles() {
            assert!(title.at.y - 2.0 * title.size > -4.0 && title.at.x > 0.0 && title.at.x < picture.width);
        }
    }
}

#[test]
fn a_very_small_stage_has_no_invalid_coordinates() {
    let mut stage = three_clusters();
    for size in [(0.0, 0.0), (1.0, 300.0), (60.0, 40.0)] {
        let picture = at_size(&mut stage, size);
        assert!(!recraft_scene::svg::svg(&picture).contains("NaN"), "{size:?}");
    }
}

#[test]
fn a_spare_node_can_be_cut_off_while_the_controls_cover_its_strip() {
    let mut stage = Stage::of(Setup { spares: NodeSet::from([4, 5]), ..Setup::one_cluster(3, 1) });
    stage.command(Command::Partition { groups: vec![NodeSet::from([4])] });
    stage.view.covered = Covered { corner: (230.0, 46.0), top: 0.0 };
    for size in [(0.0, 0.0), (1.0, 300.0), (60.0, 40.0), (200.0, 300.0)] {
        let picture = at_size(&mut stage, size);
        assert!(picture.nodes().all(|node| node.radius >= 0.0), "{size:?}");
    }
}

/// The number of votes that a candidate has.
fn votes(server: &Server) -> usize {
    match server.node().map(Node::role) {
        Some(Role::Candidate { votes, .. }) => votes.len(),
        _ => 0,
    }
}

/// Sizes of the stage, each with the covered part of its lower right corner. It is a column on a wide stage,
/// and a row on a tall one.
const COVERED: [((f32, f32), (f32, f32)); 5] = [
    ((1080.0, 466.0), (46.0, 206.0)),
    ((820.0, 526.0), (62.0, 296.0)),
    ((500.0, 226.0), (62.0, 156.0)),
    ((820.0, 760.0), (296.0, 62.0)),
    ((390.0, 388.0), (156.0, 62.0)),
];

#[test]
fn nothing_is_drawn_in_a_covered_corner() {
    let mut many = three_clusters();
    many.command(Command::Load { clients: 8, pause_us: 50_000 });
    for node in [8, 9] {
        many.command(Command::Crash { node: NodeId(node) });
    }
    many.run_ms(1_000);
    let spares = Setup { spares: NodeSet::from([4, 5]), ..Setup::one_cluster(3, 1) };
    let mut hundred = Stage::nodes(100);
    hundred.until(|world| world.servers().any(|server| votes(server) > 5));
    let mut five = Stage::nodes(5);
    five.until(|world| world.servers().any(|server| votes(server) > 0));
    let five_by_five = Stage::of(Preset::FiveByFive.run(1).setup);
    let stages = [many, hundred, five, five_by_five, Stage::of(spares)];
    for (number, mut stage) in stages.into_iter().enumerate() {
        for (size, covered) in COVERED {
            let corner = Rect::new(size.0 - covered.0, size.1 - covered.1, covered.0, covered.1);
            stage.view.covered = Covered { corner: covered, top: 0.0 };
            let scene = at_size(&mut stage, size);
            let what = |what: &str| format!("stage {number}, {size:?}: {what}");
            let is_told =
                scene.words().any(|words| words.about.is_some()) || scene.ballots().next().is_some();
            assert!(is_told, "{}", what("words"));
            assert!(scene.ballots().all(|it| !corner.overlaps(&it.bounds())), "{}", what("ballots"));
            let whole = Rect::new(0.0, 0.0, size.0, size.1);
            for words in scene.words().filter(|words| words.about.is_some()) {
                assert!(!corner.overlaps(&words.bounds()), "{}", what(&words.text));
                assert!(whole.contains(&words.bounds(), 0.0), "{}: {:?}", what(&words.text), words.bounds());
            }
            for hull in scene.hulls() {
                let point = |at: &Point| Rect::new(at.x, at.y, 0.0, 0.0);
                let inside = hull.outline.iter().find(|at| corner.grown(-2.0).overlaps(&point(at)));
                assert_eq!(inside, None, "{}", what("a hull"));
            }
            for node in scene.nodes() {
                let body = Rect::new(node.at.x, node.at.y, 0.0, 0.0).grown(node.radius);
                assert!(!corner.overlaps(&body), "{}", what(&node.id.to_string()));
            }
            for client in scene.clients() {
                let body = Rect::new(client.at.x, client.at.y, 0.0, 0.0).grown(client.size);
                assert!(!corner.overlaps(&body), "{}", what(&client.id.to_string()));
            }
            for mark in &scene.marks {
                let Mark::Pips(pips) = mark else { continue };
                for pip in &pips.pips {
                    let body = Rect::new(pip.at.x, pip.at.y, 0.0, 0.0).grown(pips.radius);
                    assert!(!corner.overlaps(&body), "{}", what("a vote"));
                }
            }
        }
    }
}

#[test]
fn clients_do_not_overlap_on_a_low_stage() {
    let mut stage = Stage::nodes(5);
    stage.command(Command::Load { clients: 20, pause_us: 50_000 });
    for size in [(1080.0, 180.0), (1080.0, 466.0), (390.0, 390.0)] {
        let scene = at_size(&mut stage, size);
        let clients: Vec<_> = scene.clients().collect();
        for pair in clients.windows(2) {
            let apart = pair[0].at.distance(pair[1].at);
            assert!(apart >= 2.0 * pair[0].size, "{size:?}: {apart} and {}", pair[0].size);
        }
    }
}

#[test]
fn titles_stay_in_their_outlines_if_a_node_has_not_crossed() {
    for down in 1..=5 {
        let mut stage = Stage::with_leader(5);
        stage.command(Command::Crash { node: NodeId(down) });
        stage.run_ms(1_000);
        let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
        let (left, right) = (part(NodeSet::from([1, 2, 3]), "", "m"), part(NodeSet::from([4, 5]), "m", ""));
        stage.command(Command::Split { cluster: ClusterId(1), into: vec![left, right] });
        stage.run_ms(2_000);
        for (size, covered) in COVERED {
            stage.view.covered = Covered { corner: covered, top: 0.0 };
            let scene = at_size(&mut stage, size);
            let (hulls, titles): (Vec<_>, Vec<_>) = (scene.hulls().collect(), scene.titles().collect());
            assert_eq!((hulls.len(), titles.len()), (2, 2), "{size:?}, n{down} is down");
            for (hull, title) in hulls.into_iter().zip(titles) {
                let (frame, room) = (Rect::around(&hull.outline), title.room());
                assert_eq!(hull.cluster, title.cluster);
                assert!(frame.contains(&room, 0.0), "{size:?}, n{down} is down: {title:?} {frame:?}");
            }
        }
    }
}

#[test]
fn messages_are_drawn_at_the_closest_zoom_on_a_large_screen() {
    let mut stage = Stage::with_leader(3);
    stage.view = View { camera: Camera { scale: CLOSEST, ..Camera::WHOLE }, ..View::sized(3840.0, 2160.0) };
    stage.until(|world| world.flights().count() > 1);
    assert!(stage.picture().unit > 130.0, "the messages are larger than their usual arc");
}
