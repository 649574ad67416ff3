//! The sizes of nodes and clusters when there are several clusters.

use recraft_protocol::config::Stage as Step;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::geometry::Rect;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::view::{Covered, View};
use recraft_sim::command::{Command, Part};
use recraft_sim::setup::{ClusterSetup, Setup};

use crate::stage::{Stage, nothing_overlaps, split_into_thirds, three_clusters};

/// A stage with clusters of these sizes. Each has its own part of the keys.
fn clusters(sizes: &[u32]) -> Stage {
    let bounds = ["", "e", "j", "o", "t", ""];
    let mut first = 1;
    let cluster = |(place, &size): (usize, &u32)| {
        let members: NodeSet = (first..first + size).map(NodeId).collect();
        first += size;
        let end = if place + 1 == sizes.len() { "" } else { bounds[place + 1] };
        ClusterSetup {
            cluster: ClusterId(place as u32 + 1),
            members,
            ranges: KeyRanges::of([KeyRange::new(bounds[place], end)]),
        }
    };
    Stage::of(Setup { clusters: sizes.iter().enumerate().map(cluster).collect(), ..Setup::one_cluster(1, 7) })
}

/// The diameter of a node, and the percentage of the stage that the clusters cover. The ballots and the arrow of a merge
/// have much of the rest.
type Sizes = (f32, f32);

/// A width and a height.
type Lengths = (f32, f32);

/// A stage on the page, with its toolbar, and the smallest sizes for 3 + 3, 6 + 3, 3 + 3 + 3 and five times 5
/// nodes.
const STAGES: [(&str, Lengths, Lengths, [Sizes; 4]); 6] = [
    (
        "1440×900 with a lesson",
        (1080.0, 737.0),
        (46.0, 166.0),
        [(168.0, 65.0), (136.0, 65.0), (124.0, 58.0), (81.0, 72.0)],
    ),
    ("1440×900", (1440.0, 593.0), (46.0, 166.0), [(139.0, 63.0), (110.0, 63.0), (105.0, 58.0), (97.0, 73.0)]),
    (
        "presenting on 1280×720",
        (1280.0, 548.0),
        (0.0, 0.0),
        [(129.0, 62.0), (99.0, 62.0), (103.0, 56.0), (87.0, 72.0)],
    ),
    ("820×1180", (820.0, 780.0), (166.0, 46.0), [(155.0, 70.0), (123.0, 70.0), (123.0, 68.0), (83.0, 69.0)]),
    // Two clusters are always above each other here, so there are two key lines.
    ("390×844", (390.0, 332.0), (0.0, 0.0), [(70.0, 72.0), (51.0, 72.0), (60.0, 77.0), (36.0, 74.0)]),
    (
        "390×844 with few controls",
        (390.0, 497.0),
        (0.0, 0.0),
        [(87.0, 57.0), (51.0, 52.0), (66.0, 66.0), (49.0, 72.0)],
    ),
];

#[test]
fn several_clusters_fill_the_stage_with_large_nodes() {
    let mut missed = Vec::new();
    for (place, sizes) in [&[3, 3][..], &[6, 3], &[3, 3, 3], &[5, 5, 5, 5, 5]].into_iter().enumerate() {
        let mut stage = clusters(sizes);
        for (name, (width, height), corner, expected) in STAGES {
            let covered = Covered { corner, top: 0.0 };
            stage.view = View { width, height, covered, ..View::default() };
            let picture = stage.picture();
            nothing_overlaps(&picture, &format!("{sizes:?} on {name}"));
            let frames: Vec<Rect> = picture.hulls().map(|hull| Rect::around(&hull.outline)).collect();
            let share = frames.iter().map(|frame| frame.w * frame.h).sum::<f32>() / width / height * 100.0;
            let (node, least) = (2.0 * picture.unit, expected[place]);
            println!("{name:26} {sizes:?}: {node:.0} px, {share:.0} %");
            if node + 0.5 < least.0 || share + 0.5 < least.1 {
                missed.push(format!("{name} {sizes:?}: {node:.1} px, {share:.1} %, not {least:?}"));
            }
        }
    }
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn clusters_stand_below_their_keys_in_order() {
    let mut stage = clusters(&[3, 3, 3]);
    let picture = stage.picture();
    let keys: Vec<_> = picture.keys().collect();
    let firsts: Vec<_> = keys.iter().map(|keys| keys.from.as_deref()).collect();
    assert_eq!(firsts, [None, Some("e"), Some("j")]);
    for pair in keys.windows(2) {
        assert!((pair[0].frame.right() - pair[1].frame.x).abs() < 0.1, "no gap and no overlap");
    }
    // Half of each gap between two outlines belongs to the piece above them.
    let beyond = [(0.0, 11.0), (11.0, 11.0), (11.0, 0.0)];
    for (keys, beyond) in keys.into_iter().zip(beyond) {
        let hull = picture.hulls().find(|hull| hull.cluster == keys.cluster).expect("its hull");
        let hull = Rect::around(&hull.outline);
        assert!(keys.frame.bottom() < hull.y, "{keys:?} {hull:?}");
        let (left, right) = (hull.x - keys.frame.x, keys.frame.right() - hull.right());
        assert_eq!((left.round(), right.round()), beyond, "{keys:?} {hull:?}");
    }
}

#[test]
fn a_split_never_makes_a_node_smaller() {
    for (_, (width, height), corner, _) in STAGES {
        let mut stage = Stage::with_leader(9);
        stage.run_ms(200);
        let covered = Covered { corner, top: 0.0 };
        stage.view = View { width, height, covered, ..View::default() };
        let before = stage.picture().unit;
        stage.command(split_into_thirds());
        for _ in 0..40 {
            stage.run_ms(20);
            let now = stage.picture().unit;
            assert!(now + 0.01 >= before, "{width}×{height}: {before} and then {now}");
        }
    }
}

/// A title or a state of a cluster that covers a node or a log in this picture.
fn covered_by_a_title(picture: &Scene) -> Option<String> {
    let logs = picture.strips().filter_map(|strip| {
        let (first, last) = (strip.cells.first()?, strip.cells.last()?);
        let cells = Rect::new(first.x, strip.y, last.x + last.w - first.x, strip.h);
        Some((format!("the log of {}", strip.node), cells))
    });
    let nodes = picture.nodes().map(|node| (node.id.to_string(), Rect::square(node.at, node.radius)));
    let below: Vec<(String, Rect)> = logs.chain(nodes).collect();
    picture.titles().find_map(|title| {
        let hidden =
            below.iter().find(|(_, place)| title.areas().any(|area| area.overlaps(&place.grown(-1.0))))?;
        Some(format!("{} covers {}", title.cluster, hidden.0))
    })
}

#[test]
#[ignore = "slow"]
fn titles_cover_nothing_during_a_split_and_a_merge() {
    for (name, (width, height), corner, _) in STAGES {
        let mut stage = Stage::with_leader(9);
        stage.view = View { width, height, covered: Covered { corner, top: 0.0 }, ..View::default() };
        stage.run_ms(200);
        let merge = Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None };
        for command in [split_into_thirds(), merge] {
            stage.command(command);
            for step in 0..100 {
                stage.run_ms(10);
                let covered = covered_by_a_title(&stage.picture());
                assert_eq!(covered, None, "on {name}, {} ms after a command", 10 * step);
            }
        }
    }
}

#[test]
fn clusters_that_merge_stay_in_the_order_of_their_keys() {
    let mut stage = three_clusters();
    let order = |scene: &Scene| {
        let mut keys: Vec<(i32, ClusterId)> =
            scene.keys().map(|keys| (keys.frame.x as i32, keys.cluster)).collect();
        keys.sort_unstable();
        keys.into_iter().map(|(_, cluster)| cluster.0).collect::<Vec<_>>()
    };
    assert_eq!(order(&stage.picture()), [2, 3, 4]);
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(4)], members: None });
    stage.until(|world| {
        world.cluster(ClusterId(4)).is_some_and(|it| matches!(it.stage(), Step::MergePrepared(_)))
    });
    let scene = stage.picture();
    assert_eq!(order(&scene), [2, 3, 4]);
    let label =
        scene.marks.iter().find_map(|mark| if let Mark::Bridge(bridge) = mark { Some(bridge) } else { None });
    assert_eq!(label.map(|label| label.text.as_str()), Some("c2 and c4: Merge?"), "c3 is between them");
}

#[test]
fn nodes_in_one_row_keep_their_order_when_a_caption_takes_more_room() {
    let mut stage = Stage::with_leader(7);
    stage.run_ms(200);
    let part = |members, start, end| Part { members, ranges: KeyRanges::of([KeyRange::new(start, end)]) };
    let into = vec![part(NodeSet::from([1, 2, 3]), "", "m"), part(NodeSet::from([4, 5, 6, 7]), "m", "")];
    stage.command(Command::Split { cluster: ClusterId(1), into });
    stage.run_ms(1_000);
    let mut orders = Vec::new();
    for height in (480..=700).step_by(10) {
        stage.view = View::sized(1440.0, height as f32);
        let mut nodes: Vec<_> = stage.picture().nodes().map(|node| (node.at, node.id)).collect();
        nodes.sort_by(|left, right| left.0.x.total_cmp(&right.0.x));
        let is_staggered = nodes[0].0.y == nodes[2].0.y && nodes[0].0.y != nodes[1].0.y;
        if is_staggered && nodes[3].0.y == nodes[5].0.y {
            orders.push(nodes.into_iter().map(|(_, id)| id).collect::<Vec<_>>());
        }
    }
    assert!(orders.len() > 5 && orders.iter().all(|order| *order == orders[0]), "{orders:?}");
}
