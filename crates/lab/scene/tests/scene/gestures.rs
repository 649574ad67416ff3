//! Presses, drags and pinches on a real stage.

use recraft_lesson::Cue;
use recraft_protocol::config::{SplitPlan, SubCluster};
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::camera::Camera;
use recraft_scene::compose::frame_with;
use recraft_scene::geometry::{Point, Rect, pt};
use recraft_scene::hand::{Gesture, Hand, Phase, Pointer, Pull, pulled};
use recraft_scene::hit::{hit, link_at, log_cell_at, snipped, touch};
use recraft_scene::motion::Motion;
use recraft_scene::proposal::Proposal;
use recraft_scene::scene::{Mark, Scene, Trace};
use recraft_scene::view::{Grip, Target};
use recraft_sim::command::Command;
use recraft_sim::flight::FlightId;
use recraft_sim::presets::Preset;

use crate::stage::{Stage, three_clusters};

fn mouse(at: Point, at_ms: f64) -> Pointer {
    Pointer { id: 1, at, coarse: false, shift: false, at_ms }
}

fn finger(id: i32, at: Point) -> Pointer {
    Pointer { id, coarse: true, ..mouse(at, 0.0) }
}

/// Presses at one point, moves to another, and releases. Returns the result of each event.
fn drag(hand: &mut Hand, scene: &Scene, (from, to): (Point, Point), shift: bool) -> Vec<Option<Gesture>> {
    let pointer = |at| Pointer { shift, ..mouse(at, 0.0) };
    let way = [(Phase::Down, from), (Phase::Move, from.towards(to, 0.5)), (Phase::Move, to), (Phase::Up, to)];
    way.map(|(phase, at)| hand.point(phase, pointer(at), scene)).into()
}

fn place(scene: &Scene, node: u32) -> Point {
    scene.node(NodeId(node)).expect("the node is on the stage").at
}

/// A stage with a message that is about half-way, and the id of this message.
fn with_message() -> (Stage, Scene, FlightId) {
    let mut stage = Stage::with_leader(5);
    stage.until(|world| {
        world.flights().any(|flight| flight.travelled_us(world.now_us()) * 2 > flight.way_us())
    });
    let scene = stage.picture();
    let half = scene.flights().max_by(|a, b| (0.5 - b.share).abs().total_cmp(&(0.5 - a.share).abs()));
    let id = half.expect("a message").id;
    (stage, scene, id)
}

#[test]
fn a_release_without_a_press_selects_nothing() {
    let scene = Stage::with_leader(5).picture();
    let mut hand = Hand::default();
    let at = place(&scene, 2);
    assert_eq!(hand.point(Phase::Up, mouse(at, 0.0), &scene), None);
    hand.point(Phase::Down, mouse(at, 0.0), &scene);
    let up = hand.point(Phase::Up, mouse(at, 50.0), &scene);
    assert_eq!(up, Some(Gesture::Select(Some(Target::Node(NodeId(2))))));
}

#[test]
fn a_press_catches_a_message_even_if_it_moves_away() {
    let (_, scene, flight) = with_message();
    let at = scene.flights().find(|mark| mark.id == flight).unwrap().at;
    let mut hand = Hand::default();
    hand.point(Phase::Down, mouse(at, 0.0), &scene);
    let later = Stage::with_leader(5).picture();
    assert_eq!(hand.point(Phase::Up, mouse(at, 80.0), &later), Some(Gesture::Catch(flight)));
}

#[test]
fn a_finger_catches_a_message_from_farther_away_than_a_mouse() {
    let (_, scene, flight) = with_message();
    let mark = scene.flights().find(|mark| mark.id == flight).unwrap();
    let beside = mark.at.plus(mark.heading.left().times(25.0));
    assert_eq!(touch(&scene, beside.x, beside.y), Some(Target::Flight(flight)));
    assert_ne!(hit(&scene, beside.x, beside.y), Some(Target::Flight(flight)));
}

#[test]
fn dragging_a_message_can_delay_deliver_or_drop_it() {
    let (mut stage, scene, flight) = with_message();
    let mark = scene.flights().find(|mark| mark.id == flight).unwrap().clone();
    let mut hand = Hand::default();
    let back = mark.path.at(0.1);
    let gestures = drag(&mut hand, &scene, (mark.at, back), false);
    assert!(gestures.contains(&Some(Gesture::Take(flight))), "{gestures:?}");
    let Some(Some(Gesture::Let(dragged, Pull::Delay(share)))) = gestures.last().copied() else {
        panic!("{gestures:?}")
    };
    assert!(dragged == flight && (share - (mark.share - 0.1)).abs() < 0.05, "{share}");
    assert_eq!(pulled(&scene, flight, mark.path.at(1.0)), Pull::Arrive);
    assert_eq!(pulled(&scene, flight, mark.at.plus(pt(3.0, 3.0))), Pull::Nothing);
    let off = mark.at.plus(mark.heading.left().times(80.0));
    assert_eq!(pulled(&scene, flight, off), Pull::Drop);
    // The message is drawn at the pointer, and a text says what will happen.
    stage.view.grip = Grip::Flight(flight, off);
    let held = stage.picture();
    assert_eq!(held.flights().find(|mark| mark.id == flight).map(|mark| mark.at), Some(off));
    assert!(held.words().any(|words| words.text == "drop it"));
}

#[test]
fn a_held_message_stays_where_it_was_caught() {
    let (mut stage, scene, flight) = with_message();
    let before = scene.flights().find(|mark| mark.id == flight).unwrap().share;
    stage.command(Command::Catch { flight });
    stage.run_ms(700);
    let after = stage.picture();
    let mark = after.flights().find(|mark| mark.id == flight).unwrap();
    assert!(mark.held && (mark.share - before).abs() < 0.01, "{before} {}", mark.share);
}

#[test]
fn a_cut_line_separates_the_nodes_on_its_two_sides() {
    let mut stage = Stage::with_leader(4);
    let scene = stage.picture();
    // The line is next to the node at the top.
    let middle = scene.width / 2.0 + 20.0;
    let (from, to) = (pt(middle, 4.0), pt(middle, 60.0));
    let mut hand = Hand::default();
    let gestures = drag(&mut hand, &scene, (from, to), true);
    assert_eq!(gestures.last(), Some(&Some(Gesture::Divide(from, to))));
    let groups = stage.motion.divided(None, (from, to)).unwrap();
    assert_eq!(groups.len(), 2);
    for group in &groups {
        let lefts = group.iter().filter(|&node| place(&scene, node.0).x < middle).count();
        assert!(lefts == 0 || lefts == group.len());
    }
    // The preview on the stage says the same.
    stage.view.grip = Grip::Line(from, to);
    let drawn = stage.picture();
    let preview = format!("cut: {} | {}", groups[0].len(), groups[1].len());
    assert!(drawn.words().any(|words| words.text == preview), "{preview}");
    assert!(drawn.marks.iter().any(|mark| matches!(mark, Mark::Trace(Trace::Line { .. }))));
}

#[test]
fn a_cut_line_between_two_nodes_cuts_their_link() {
    let scene = Stage::with_leader(5).picture();
    let mut hand = Hand::default();
    hand.cutting = true;
    let gestures = drag(&mut hand, &scene, (place(&scene, 1), place(&scene, 4)), false);
    assert_eq!(gestures.last(), Some(&Some(Gesture::Link(NodeId(1), NodeId(4)))));
    assert_eq!(hand.grip, Grip::Free);
}

#[test]
fn a_dragged_node_follows_the_pointer_and_returns_after_release() {
    let mut stage = Stage::with_leader(5);
    let home = place(&stage.picture(), 3);
    let there = home.plus(pt(120.0, 90.0));
    stage.view.grip = Grip::Node(NodeId(3), there);
    let carried = stage.frame();
    assert!(place(&carried, 3).distance(there) < 0.5);
    stage.view.grip = Grip::Free;
    let released = stage.frame();
    assert!(place(&released, 3).distance(there) > 0.1 && !stage.motion.is_settled());
    for _ in 0..90 {
        stage.frame();
    }
    let settled = stage.frame();
    assert!(place(&settled, 3).distance(home) < 0.5);
    let mut hand = Hand::default();
    let gestures = drag(&mut hand, &settled, (home, there), false);
    assert_eq!(gestures.last(), Some(&Some(Gesture::Put(NodeId(3), there))));
}

#[test]
fn a_pinch_zooms_around_the_point_between_the_fingers() {
    let scene = Stage::with_leader(5).picture();
    let mut hand = Hand::default();
    let middle = pt(scene.width / 2.0, scene.height / 2.0);
    let side = |x: f32| middle.plus(pt(x, 0.0));
    hand.point(Phase::Down, finger(1, side(-50.0)), &scene);
    hand.point(Phase::Down, finger(2, side(50.0)), &scene);
    for step in 1..=10 {
        let off = 50.0 + 5.0 * step as f32;
        hand.point(Phase::Move, finger(1, side(-off)), &scene);
        hand.point(Phase::Move, finger(2, side(off)), &scene);
    }
    assert!((hand.camera.scale - 2.0).abs() < 0.02, "{:?}", hand.camera);
    assert!(hand.camera.seen(middle, (scene.width, scene.height)).distance(middle) < 6.0);
    // Releasing the fingers after a pinch selects nothing.
    for id in [1, 2] {
        let gesture = hand.point(Phase::Up, finger(id, middle), &scene);
        assert!(!matches!(gesture, Some(Gesture::Select(_) | Gesture::Catch(_))), "{gesture:?}");
    }
}

#[test]
fn a_double_press_zooms_to_a_cluster_and_back() {
    let mut stage = Stage::of(Preset::FiveByFive.run(1).setup);
    let scene = stage.picture();
    let title = scene.titles().next().expect("a title");
    let (cluster, at) = (title.cluster, title.at);
    let mut hand = Hand::default();
    let double_press = |hand: &mut Hand, at: Point, scene: &Scene, from_ms: f64| {
        for ms in [0.0, 150.0] {
            hand.point(Phase::Down, mouse(at, from_ms + ms), scene);
            hand.point(Phase::Up, mouse(at, from_ms + ms + 40.0), scene);
        }
    };
    double_press(&mut hand, at, &scene, 0.0);
    assert!(hand.camera.scale > 1.15, "{:?}", hand.camera);
    stage.view.camera = hand.camera;
    let near = stage.picture();
    // The cluster is as high as the stage, so only its middle is visible.
    let hull = near.hulls().find(|hull| hull.cluster == cluster).expect("its hull");
    let frame = Rect::around(&hull.outline);
    assert!(frame.x >= 0.0 && frame.right() <= near.width, "{frame:?}");
    let at = pt(frame.x + 6.0, near.height / 2.0);
    assert_eq!(hit(&near, at.x, at.y), Some(Target::Cluster(cluster)));
    double_press(&mut hand, at, &near, 5_000.0);
    assert_eq!(hand.camera, Camera::WHOLE);
}

#[test]
fn nodes_are_found_under_the_pointer_at_every_zoom_level() {
    let mut stage = Stage::with_leader(25);
    let size = (stage.view.width, stage.view.height);
    for scale in [1.0, 1.7, 3.0, 6.0] {
        stage.view.camera = Camera::WHOLE.closer(scale, pt(200.0, 150.0), size);
        let scene = stage.picture();
        assert!(scene.nodes().count() > 0);
        for node in scene.nodes() {
            let within = node.at.x > 0.0 && node.at.x < size.0 && node.at.y > 0.0 && node.at.y < size.1;
            assert!(!within || hit(&scene, node.at.x, node.at.y) == Some(Target::Node(node.id)), "{scale}");
        }
        assert!(scene.titles().all(|title| (10.0..=26.0).contains(&title.size)));
    }
}

#[test]
fn a_hundred_nodes_show_their_logs_only_after_zooming_in() {
    let mut stage = Stage::with_leader(100);
    assert_eq!(stage.picture().strips().count(), 0);
    let size = (stage.view.width, stage.view.height);
    stage.view.camera = Camera::WHOLE.closer(4.0, pt(640.0, 310.0), size);
    let near = stage.picture();
    assert!(near.strips().count() > 0 && near.nodes().count() < 60, "what is not in view is not drawn");
    let everyone: NodeSet = stage.world.everyone();
    assert!(near.hulls().any(|hull| hull.cluster == ClusterId(1)) && everyone.len() == 100);
}

#[test]
fn a_cancelled_drag_has_no_effect() {
    let scene = Stage::with_leader(5).picture();
    let mut hand = Hand::default();
    let at = place(&scene, 2);
    hand.point(Phase::Down, mouse(at, 0.0), &scene);
    hand.point(Phase::Move, mouse(at.plus(pt(90.0, 0.0)), 20.0), &scene);
    assert!(matches!(hand.grip, Grip::Node(..)));
    assert_eq!(hand.give_up(), None);
    assert_eq!((hand.grip, hand.is_pressed()), (Grip::Free, false));
    assert_eq!(hand.point(Phase::Up, mouse(at, 40.0), &scene), None);
}

fn cut(scene: &Scene) -> &[(Point, Point)] {
    let cuts = scene.marks.iter().filter_map(|mark| if let Mark::Cut(cut) = mark { Some(cut) } else { None });
    cuts.map(|cut| &cut.lines[..]).next().unwrap_or_default()
}

#[test]
fn a_partition_keeps_the_drawn_line_but_avoids_text_and_nodes() {
    let mut stage = three_clusters();
    let scene = stage.frame();
    // The line is diagonal, and crosses the end of a title.
    let room = scene.titles().find(|title| title.cluster == ClusterId(3)).expect("a title").room();
    let middle = pt(room.right() - 10.0, room.y);
    let line = (middle, pt(middle.x - 150.0, scene.height - 40.0));
    let groups = stage.motion.divided(None, line).unwrap();
    stage.motion.keep_line(line, true);
    stage.command(Command::Partition { groups });
    let along = line.1.minus(line.0).direction();
    let scene = stage.frame();
    assert!(!cut(&scene).is_empty());
    for &(from, to) in cut(&scene) {
        assert!(to.minus(from).direction().dot(along) > 0.999, "as straight as it was drawn");
        let near = [from, to].map(|end| end.minus(line.0).dot(along.left()).abs());
        assert!(near.iter().all(|&far| far < 2.0 * scene.unit), "where it was drawn: {near:?}");
        assert!((0..=200).all(|step| {
            let at = from.towards(to, step as f32 / 200.0);
            !room.overlaps(&Rect::new(at.x - 0.5, at.y - 0.5, 1.0, 1.0))
        }));
        for node in scene.nodes() {
            let way = (0..=400).map(|step| from.towards(to, step as f32 / 400.0).distance(node.at));
            assert!(way.fold(f32::MAX, f32::min) > node.radius, "{} is not cut through", node.id);
        }
    }
    // Another partition does not use the old line.
    stage.command(Command::Partition {
        groups: vec![NodeSet::from([7, 8, 9]), NodeSet::from([1, 2, 3, 4, 5, 6])],
    });
    let scene = stage.frame();
    assert!(cut(&scene).iter().all(|&(from, to)| to.minus(from).direction().dot(along).abs() < 0.999));
}

/// The picture of a stage on which the user plans to split c1 into n1 to n3, and the others.
fn planning_a_split(stage: &Stage) -> Scene {
    let sub = |cluster, members: NodeSet, range| SubCluster {
        cluster: ClusterId(cluster),
        members,
        ranges: KeyRanges::of([range]),
    };
    let first = NodeSet::from([1, 2, 3]);
    let rest = stage.world.everyone().without(&first);
    let subs = vec![sub(2, first, KeyRange::new("", "m")), sub(3, rest, KeyRange::new("m", ""))];
    let proposal = Proposal::Split(SplitPlan { parent: ClusterId(1), subs });
    frame_with(&stage.world, Some(&proposal), &stage.view, &Cue::default(), &mut Motion::new(), 0.0)
}

#[test]
fn a_planned_split_is_drawn_before_the_cluster_knows_it() {
    let stage = Stage::with_leader(6);
    let before = stage.world.full_hash();
    let scene = planning_a_split(&stage);
    let border = scene.seams().next().unwrap().lines[0].0.x;
    for node in scene.nodes() {
        assert_eq!(node.at.x < border, node.id.0 <= 3, "{}", node.id);
    }
    let parts: Vec<&str> = scene.keys().map(|keys| keys.name.as_str()).collect();
    assert_eq!(parts, ["c2: 3 nodes", "c3: 3 nodes"]);
    assert_eq!(scene.titles().map(|title| title.name.as_str()).collect::<Vec<_>>(), ["c1"]);
    assert!(scene.keys().all(|keys| !keys.served) && scene.hulls().count() == 1);
    assert_eq!(stage.world.full_hash(), before);
}

#[test]
fn the_border_of_a_planned_split_can_be_dragged() {
    let scene = planning_a_split(&Stage::with_leader(6));
    let grip = scene.keys().find_map(|keys| keys.grip).unwrap();
    let line = scene.keys().next().unwrap().frame;
    let from = pt(grip.x, line.centre().y);
    let gestures = drag(&mut Hand::default(), &scene, (from, from.plus(pt(-100.0, 4.0))), false);
    let Some(Gesture::Border(0, by)) = gestures[2] else { panic!("{gestures:?}") };
    assert!((-0.2..-0.05).contains(&by), "{by}");
    // Without a plan, there is nothing to hold, and the same movement moves the camera.
    let scene = Stage::with_leader(6).picture();
    let gestures = drag(&mut Hand::default(), &scene, (from, from.plus(pt(-100.0, 4.0))), false);
    assert!(matches!(gestures[2], Some(Gesture::Look(_))), "{gestures:?}");
}

#[test]
fn a_title_that_is_dropped_on_another_cluster_merges_them() {
    let mut stage = three_clusters();
    let scene = stage.picture();
    let title = |place: usize| scene.titles().nth(place).unwrap();
    let (from, other) = (title(0).at, title(1));
    let to = pt(other.at.x, scene.height * 0.6);
    let gestures = drag(&mut Hand::default(), &scene, (from, to), false);
    assert_eq!(gestures[3], Some(Gesture::Merge(title(0).cluster, other.cluster)));
    // The stage says what will happen.
    stage.view.grip = Grip::Title(title(0).cluster, to);
    let text = format!("merge {} and {}", title(0).cluster, other.cluster);
    assert!(stage.picture().words().any(|words| words.text == text));
    let nowhere = drag(&mut Hand::default(), &scene, (from, from.plus(pt(20.0, 0.0))), false);
    assert_eq!(nowhere[3], Some(Gesture::Seen));
}

#[test]
fn a_short_stroke_across_a_link_means_only_this_link() {
    let mut stage = Stage::with_leader(5);
    stage.until(|world| world.now_us() > 1_000_000);
    let scene = stage.picture();
    let links: Vec<_> = scene
        .marks
        .iter()
        .filter_map(|mark| if let Mark::Link(link) = mark { Some(link) } else { None })
        .collect();
    assert_eq!(links.len(), 4);
    for link in links {
        let on_link = link.path.at(0.3);
        let across = link.path.heading(0.3).direction().left().times(scene.unit);
        let stroke =
            |from, to| snipped(&scene, on_link.plus(across.times(from)), on_link.plus(across.times(to)));
        assert_eq!([link_at(&scene, on_link), stroke(-0.3, 0.3)], [Some(link.ends); 2]);
        assert_eq!([stroke(0.1, 0.3), stroke(-3.0, 3.0)], [None; 2]);
    }
    let strip = scene.strips().next().expect("a log");
    assert_eq!(log_cell_at(&scene, pt(strip.cells[0].x + 5.0, strip.y + 5.0)), Some((strip.node, 1)));
}
