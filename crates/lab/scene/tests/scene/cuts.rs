//! A cut moves no node. Its mark bends around the nodes, and says truly which of them reach each other.

use recraft_lesson::Cue;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scene::compose::still_at;
use recraft_scene::geometry::Point;
use recraft_scene::scene::{Cut, Enclosure, Face, Mark, NodeMark, Scene};
use recraft_scene::view::View;
use recraft_sim::command::Command;
use recraft_sim::world::World;

use crate::stage::{Stage, played, step};
use crate::steps::STAGES;

/// A world on a stage, before the network is cut.
struct Case {
    name: String,
    world: World,
    view: View,
    cue: Cue,
}

impl Case {
    fn picture(&self, world: &World) -> Scene {
        still_at(world, &self.view, &self.cue)
    }

    /// Each way to divide the nodes into two sides, as the side that is named.
    fn cuts(&self) -> impl Iterator<Item = NodeSet> + use<> {
        let count = self.world.everyone().len() as u32;
        let side =
            move |bits: u32| (1..=count).filter(|node| bits >> (node - 1) & 1 == 1).map(NodeId).collect();
        (1..(1 << count) - 1).map(side)
    }

    fn cut_into(&self, groups: Vec<NodeSet>) -> World {
        let mut world = self.world.clone();
        world.command(Command::Partition { groups }).expect("a valid partition");
        world
    }
}

/// Five nodes, six nodes, and six nodes in the middle of a split, with and without their logs. Each on a laptop and a phone.
fn cases() -> Vec<Case> {
    let ring = |count: u32| {
        played(&format!("seed 3\nnodes {count}\nuntil n1 leads\nk1 puts apple = red\nuntil k1 is answered"))
    };
    let splitting = step("watch-a-split.04");
    let mut cases = Vec::new();
    for (width, height) in STAGES {
        let mut add = |name: &str, world: &World, cue: &Cue| {
            let view = View { width, height, ..View::default() };
            cases.push(Case {
                name: format!("{name}-{width}"),
                world: world.clone(),
                view,
                cue: cue.clone(),
            });
        };
        add("five", &ring(5), &Cue::default());
        add("six", &ring(6), &Cue::default());
        add("story", &splitting.world, &splitting.cue);
        add("split", &splitting.world, &Cue::default());
    }
    cases
}

#[derive(Debug, PartialEq)]
struct Place {
    at: Point,
    radius: f32,
}

fn places(scene: &Scene) -> Vec<Place> {
    scene.nodes().map(|node| Place { at: node.at, radius: node.radius }).collect()
}

fn cut_of(scene: &Scene) -> &Cut {
    let cut = scene.marks.iter().find_map(|mark| if let Mark::Cut(cut) = mark { Some(cut) } else { None });
    cut.expect("a cut")
}

fn shares() -> impl Iterator<Item = f32> {
    (0..=200_u8).map(|step| f32::from(step) / 200.0)
}

fn is_crossed(node: &NodeMark, cut: &Cut) -> bool {
    let is_near = |at: Point, clear: f32| at.distance(node.at) < node.radius + clear;
    // A zigzag swings to both sides of its line.
    let by_line = cut
        .lines
        .iter()
        .any(|(from, to)| shares().any(|share| is_near(from.towards(*to, share), 2.0 * cut.width)));
    let mut rings = cut.enclosures.iter().flat_map(|enclosure| &enclosure.rings);
    let by_ring = cut.enclosures.iter().filter(|enclosure| !holds(enclosure, node)).any(|enclosure| {
        enclosure.rings.iter().any(|ring| is_near(ring.at, ring.radius))
            || enclosure
                .necks
                .iter()
                .any(|neck| shares().any(|at| is_near(neck.path.at(at), neck.width / 2.0)))
    });
    let sticks_out = rings.clone().any(|ring| ring.at.distance(node.at) < node.radius)
        && !rings.any(|ring| ring.at.distance(node.at) + node.radius < ring.radius);
    by_line || by_ring || sticks_out
}

fn holds(enclosure: &Enclosure, node: &NodeMark) -> bool {
    enclosure.rings.iter().any(|ring| ring.at.distance(node.at) < node.radius)
}

fn crosses((a, b): (Point, Point), (c, d): (Point, Point)) -> bool {
    let side = |p: Point, q: Point, r: Point| q.minus(p).left().dot(r.minus(p)) > 0.0;
    side(a, b, c) != side(a, b, d) && side(c, d, a) != side(c, d, b)
}

/// The nodes to which the eye can go from this one without crossing the mark of the cut.
fn reached_from(first: &NodeMark, scene: &Scene) -> NodeSet {
    let cut = cut_of(scene);
    if let Some(enclosure) = cut.enclosures.iter().find(|enclosure| holds(enclosure, first)) {
        assert_eq!(enclosure.necks.len() + 1, enclosure.rings.len(), "necks join all rings");
        return scene.nodes().filter(|node| holds(enclosure, node)).map(|node| node.id).collect();
    }
    // A line has gaps for words, but the eye continues it there.
    let mut lines = cut.lines.clone();
    for pair in cut.lines.windows(2) {
        let gap = (pair[0].1, pair[1].0);
        if gap.1.minus(gap.0).direction().dot(pair[0].1.minus(pair[0].0).direction()) > 0.999 {
            lines.push(gap);
        }
    }
    let is_outside = |node: &&NodeMark| cut.enclosures.iter().all(|enclosure| !holds(enclosure, node));
    let mut reached = vec![first];
    while let Some(next) = scene.nodes().filter(is_outside).find(|node| {
        let is_open = |known: &&NodeMark| lines.iter().all(|line| !crosses(*line, (known.at, node.at)));
        !reached.contains(node) && reached.iter().any(is_open)
    }) {
        reached.push(next);
    }
    reached.iter().map(|node| node.id).collect()
}

/// What is wrong with the mark of the world's partition.
fn complaints(case: &Case, world: &World) -> Vec<String> {
    let scene = case.picture(world);
    let sides = world.partition().expect("a partition");
    let mut found = Vec::new();
    for node in scene.nodes() {
        if is_crossed(node, cut_of(&scene)) {
            found.push(format!("{}, {sides:?}: the mark crosses {}", case.name, node.id));
        }
        let reached = reached_from(node, &scene);
        if !sides.contains(&reached) {
            found.push(format!("{}, {sides:?}: {} seems to reach {reached}", case.name, node.id));
        }
    }
    found
}

#[test]
#[ignore = "slow"]
fn no_cut_moves_a_node_or_changes_its_size() {
    for case in cases() {
        let before = places(&case.picture(&case.world));
        for side in case.cuts() {
            let mut world = case.cut_into(vec![side.clone()]);
            // Later, there are candidates, and nodes that have missed the split.
            for after_us in [0, 40_000, 400_000] {
                world.run_until(world.now_us() + after_us);
                assert_eq!(places(&case.picture(&world)), before, "{}, {side}, {after_us}", case.name);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_mark_of_each_cut_crosses_no_node_and_keeps_each_side_together() {
    let mut found = Vec::new();
    for case in cases() {
        for side in case.cuts() {
            let world = case.cut_into(vec![side.clone()]);
            found.extend(complaints(&case, &world));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_mark_of_three_sides_keeps_each_side_together() {
    let mut found = Vec::new();
    for case in cases() {
        for [one, other] in [[[1, 2], [3, 4]], [[1, 3], [2, 4]], [[1, 4], [2, 5]]] {
            found.extend(complaints(&case, &case.cut_into(vec![one.into(), other.into()])));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn neighbours_are_cut_off_by_a_line_and_scattered_nodes_by_rings() {
    for case in cases().iter().filter(|case| case.name.starts_with("five")) {
        let neighbours = case.picture(&case.cut_into(vec![[1, 2].into()]));
        assert!(!cut_of(&neighbours).lines.is_empty() && cut_of(&neighbours).enclosures.is_empty());
        let scattered = case.picture(&case.cut_into(vec![[1, 3].into()]));
        assert!(cut_of(&scattered).lines.is_empty() && cut_of(&scattered).enclosures[0].rings.len() == 2);
    }
}

#[test]
fn crashes_restarts_and_candidates_move_no_node() {
    for case in cases() {
        let before = places(&case.picture(&case.world));
        let mut has_had_candidate = false;
        for node in case.world.everyone().iter() {
            let mut world = case.world.clone();
            for command in [Command::Crash { node }, Command::Restart { node }, Command::Timeout { node }] {
                world.command(command.clone()).expect("it is possible");
                for after_us in [0, 300_000] {
                    world.run_until(world.now_us() + after_us);
                    let scene = case.picture(&world);
                    has_had_candidate |= scene.nodes().any(|node| node.face == Face::Candidate);
                    assert_eq!(places(&scene), before, "{}, {command:?}, {after_us}", case.name);
                }
            }
        }
        assert!(has_had_candidate, "{}", case.name);
    }
}

#[test]
fn no_frame_moves_a_node_while_a_cut_grows() {
    let mut stage = Stage::with_leader(6);
    let before = places(&stage.frame());
    for side in [NodeSet::from([4]), NodeSet::from([4, 6]), NodeSet::from([4, 5, 6])] {
        stage.command(Command::Partition { groups: vec![side] });
        for _ in 0..40 {
            assert_eq!(places(&stage.frame()), before);
        }
    }
}
