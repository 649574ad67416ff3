//! Splits and merges: the picture shows each step.

use recraft_explain::words::sentence;
use recraft_i18n::NUMBERS;
use recraft_protocol::config::Stage as ConfigStage;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hit;
use recraft_scene::scene::{Scene, Title};
use recraft_sim::command::Command;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::stage::{Stage, leader, split_into_thirds, three_clusters};

fn stage_of(world: &World, cluster: u32, is: impl Fn(&ConfigStage) -> bool) -> bool {
    world.cluster(ClusterId(cluster)).is_some_and(|cluster| is(cluster.stage()))
}

fn splitting() -> Stage {
    let mut stage = Stage::with_leader(9);
    stage.run_ms(200);
    stage.command(split_into_thirds());
    stage.run_ms(4);
    stage
}

/// What the clusters do, from left to right.
fn states(picture: &Scene) -> Vec<String> {
    let text = |title: &Title| title.status.as_ref().map_or_else(String::new, |it| it.text.clone());
    picture.titles().map(text).collect()
}

#[test]
fn a_planned_split_sorts_the_nodes_below_their_future_keys() {
    let mut stage = Stage::with_leader(9);
    stage.run_ms(200);
    assert_eq!(stage.picture().keys().count(), 0, "plain Raft has no key line");
    stage.command(split_into_thirds());
    stage.run_ms(4);
    let picture = stage.picture();
    let names: Vec<&str> = picture.keys().map(|keys| keys.name.as_str()).collect();
    assert_eq!(names, ["keys", "", ""], "the future clusters do not exist yet");
    assert_eq!(states(&picture), ["plans a split"]);
    assert!(picture.keys().all(|keys| keys.planned && keys.served), "the old cluster still has all keys");
    assert_eq!(crate::ballots::sentences(&picture), ["a candidate with J needs 2"; 3]);
    let seam = picture.seams().next().expect("a seam");
    assert!(!seam.agreed && seam.lines.len() == 2, "{seam:?}");
    assert_eq!(picture.hulls().count(), 1, "they are still one cluster");
    let border = |place: usize| seam.lines[place].0.x;
    let side = |at: Point| usize::from(at.x > border(0)) + usize::from(at.x > border(1));
    assert!(picture.nodes().all(|node| side(node.at) == (node.id.0 as usize - 1) / 3));
}

#[test]
#[ignore = "slow"]
fn votes_fill_the_circles_of_their_groups() {
    let mut stage = splitting();
    let plans = |node: &Node| matches!(node.configuration().stage, ConfigStage::SplitEntering(_));
    stage.until(|world| world.servers().filter_map(Server::node).filter(|node| plans(node)).count() > 5);
    let first = leader(&stage.world, 1).expect("a leader");
    stage.command(Command::Crash { node: first });
    let mut told: Vec<(usize, Vec<String>)> = Vec::new();
    for _ in 0..800 {
        stage.run_ms(1);
        let picture = stage.picture();
        let votes = picture.ballots().map(|ballots| crate::ballots::ticks(ballots).len());
        let now = (votes.max().unwrap_or(0), states(&picture));
        if told.last() != Some(&now) {
            told.push(now);
        }
    }
    // Two votes in each of the three groups are enough.
    assert!(told.iter().any(|(given, _)| *given >= 5), "{told:#?}");
}

#[test]
fn only_outlines_move_when_the_clusters_part() {
    let mut stage = splitting();
    let sorted = places_of(&stage.picture());
    let mut seen = Vec::new();
    for _ in 0..400 {
        stage.run_ms(1);
        let picture = stage.picture();
        assert_eq!(places_of(&picture), sorted);
        seen.extend(picture.hulls().map(|hull| hull.cluster.0));
        for node in picture.nodes() {
            let around = picture.hulls().filter(|hull| hit::inside(&hull.outline, node.at));
            let island = picture.islands().find(|island| island.node == node.id);
            let grounds: Vec<u16> = around.map(|hull| island.map_or(hull.hue, |island| island.hue)).collect();
            assert_eq!(grounds, [node.hue], "{}", node.id);
        }
    }
    assert!(seen.starts_with(&[1, 1]) && seen.ends_with(&[2, 3, 4]), "{seen:?}");
}

fn places_of(picture: &Scene) -> Vec<Point> {
    picture.nodes().map(|node| node.at).collect()
}

#[test]
fn the_seams_stay_until_the_cluster_has_ended() {
    let mut stage = splitting();
    let mut counts = Vec::new();
    while let Some(old) = stage.world.cluster(ClusterId(1)) {
        let lines: usize = stage.picture().seams().map(|seam| seam.lines.len()).sum();
        assert_eq!(lines, if old.ended { 0 } else { 2 }, "with {} in c1", old.nodes);
        counts.push(lines);
        stage.run_ms(1);
    }
    counts.dedup();
    assert_eq!(counts, [2, 0]);
}

#[test]
fn an_island_shrinks_away_when_its_node_has_crossed() {
    let mut stage = splitting();
    stage.until(|world| world.clusters().len() > 1);
    stage.frame();
    stage.until(|world| world.cluster(ClusterId(1)).is_none());
    let widths: Vec<f32> = (0..60).map_while(|_| Some(stage.frame().islands().next()?.frame.w)).collect();
    assert!((30..40).contains(&widths.len()) && widths[30] < 0.7 * widths[0], "{widths:?}");
}

#[test]
fn the_groups_say_who_waits_and_who_answers() {
    let mut stage = splitting();
    stage.until(|world| world.clusters().len() > 1);
    let mut told: Vec<Vec<String>> = Vec::new();
    for _ in 0..500 {
        let now = states(&stage.picture());
        if told.last() != Some(&now) {
            told.push(now);
        }
        stage.run_ms(2);
    }
    let all: Vec<&String> = told.iter().flatten().collect();
    for text in ["no node knows yet", "1 of 3 knows", "has no leader", "answers clients"] {
        assert!(all.iter().any(|told| *told == text), "{text}: {told:?}");
    }
    assert_eq!(
        told.last(),
        Some(&vec!["answers clients".to_owned(); 3]),
        "in the end, all clusters answer their clients"
    );
}

#[test]
fn outlines_leave_room_for_an_arrow_between_them() {
    let mut stage = three_clusters();
    (stage.view.width, stage.view.height) = (1440.0, 604.0);
    let picture = stage.picture();
    let hulls: Vec<Rect> = picture.hulls().map(|hull| Rect::around(&hull.outline)).collect();
    for pair in hulls.windows(2) {
        assert!((pair[1].x - pair[0].right() - 104.0).abs() < 0.1, "{pair:?}");
    }
}

#[test]
fn after_a_split_each_subcluster_shows_its_own_hue_and_epoch() {
    let mut stage = three_clusters();
    let picture = stage.picture();
    let mut hues: Vec<u16> = picture.hulls().map(|hull| hull.hue).collect();
    hues.dedup();
    assert_eq!(hues.len(), 3);
    assert!(picture.titles().all(|title| title.epoch == "epoch 1"));
    assert_eq!(picture.seams().count(), 0);
}

#[test]
fn a_boundary_bar_separates_the_epochs_in_each_log() {
    let mut stage = three_clusters();
    let picture = stage.picture();
    for strip in picture.strips() {
        let bar = strip.cells.iter().position(|cell| cell.boundary).expect("a boundary");
        let inks: Vec<_> = strip.cells.iter().map(|cell| cell.ink).collect();
        assert_ne!(inks[bar], inks[bar + 1], "{}: another cluster's hue begins", strip.node);
    }
}

#[test]
fn a_lagging_node_stands_on_an_island_of_its_old_cluster() {
    let mut stage = Stage::with_leader(9);
    stage.run_ms(200);
    stage.command(Command::Crash { node: NodeId(5) });
    stage.command(split_into_thirds());
    stage.until(|world| world.cluster(ClusterId(3)).is_some_and(|cluster| cluster.leader.is_some()));
    stage.run_ms(300);
    stage.command(Command::Restart { node: NodeId(5) });
    let picture = stage.picture();
    let (behind, other) = (picture.node(NodeId(5)).expect("n5"), picture.node(NodeId(4)).expect("n4"));
    assert_ne!(behind.hue, other.hue);
    let island = picture.islands().find(|island| island.cluster == ClusterId(1)).expect("an island");
    assert!(island.frame.holds(behind.at) && picture.hulls().count() == 3);
    stage.until(|world| world.cluster(ClusterId(1)).is_none());
    let picture = stage.picture();
    let (behind, other) = (picture.node(NodeId(5)).expect("n5"), picture.node(NodeId(4)).expect("n4"));
    assert!(behind.hue == other.hue && picture.islands().count() == 0);
}

#[test]
fn no_node_moves_in_a_merge() {
    let mut stage = three_clusters();
    let before = places_of(&stage.picture());
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    stage.until(|world| world.cluster(ClusterId(5)).is_some());
    let picture = stage.picture();
    assert!(picture.nodes().any(|node| node.parts.iter().filter(|(_, held)| *held).count() == 1));
    assert_eq!(places_of(&picture), before);

    stage.until(|world| world.cluster(ClusterId(2)).is_none() && world.cluster(ClusterId(3)).is_none());
    let picture = stage.picture();
    assert_eq!((picture.hulls().count(), picture.bridges().count()), (2, 0));
    assert_eq!(states(&picture)[0], "collects its data");
    stage.until(|world| leader(world, 5).is_some());
    stage.run_ms(1500);
    let picture = stage.picture();
    assert_eq!((picture.hulls().count(), places_of(&picture)), (2, before));
    assert!(picture.nodes().all(|node| node.parts.is_empty()));
    let title = picture.titles().find(|title| title.cluster == ClusterId(5)).expect("its title");
    assert_eq!(title.epoch, "epoch 2");
}

#[test]
fn the_bridge_of_a_merge_stays_until_there_is_a_decision() {
    for crashed in [2, 3] {
        let mut stage = three_clusters();
        stage.command(Command::Merge {
            coordinator: ClusterId(2),
            others: vec![ClusterId(3)],
            members: None,
        });
        let text = |stage: &mut Stage| stage.picture().bridges().next().map(|bridge| bridge.text.clone());
        stage.run_ms(3);
        assert_eq!(text(&mut stage), None, "c3 is not asked yet");
        stage.until(|world| stage_of(world, 3, |stage| matches!(stage, ConfigStage::MergePrepared(_))));
        assert_eq!(text(&mut stage).as_deref(), Some("Merge?"), "the promise is not committed yet");
        stage.until(|world| {
            world.cluster(ClusterId(3)).is_some_and(|view| {
                world
                    .server(view.speaker)
                    .is_some_and(|it| it.node_or_disk().log().last().index == view.commit)
            })
        });
        assert_eq!(text(&mut stage).as_deref(), Some("Merge?"), "the answer has not arrived yet");
        let first = leader(&stage.world, crashed).expect("a leader");
        stage.command(Command::Crash { node: first });
        let decided =
            |world: &World| stage_of(world, 2, |stage| matches!(stage, ConfigStage::MergeLeaving(_)));
        let mut steps = 0;
        while !decided(&stage.world) {
            let bridge = text(&mut stage);
            assert!(matches!(bridge.as_deref(), Some("Merge?" | "Yes")), "{bridge:?} after {steps} ms");
            stage.run_ms(5);
            steps += 5;
            assert!(steps < 20_000, "there is a decision");
        }
        assert_eq!(text(&mut stage).as_deref(), Some("Merge!"));
    }
}

#[test]
fn a_bridge_does_not_cover_nodes_on_a_large_stage() {
    let mut stage = three_clusters();
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    stage.until(|world| stage_of(world, 3, |stage| matches!(stage, ConfigStage::MergePrepared(_))));
    for size in [(1080.0, 737.0), (1440.0, 593.0), (1280.0, 548.0), (820.0, 780.0)] {
        (stage.view.width, stage.view.height) = size;
        let picture = stage.picture();
        let bridge = picture.bridges().next().expect("a bridge");
        for node in picture.nodes() {
            let reach = Rect::square(node.at, 0.9 * node.radius);
            assert!(
                !bridge.areas().any(|area| area.overlaps(&reach)),
                "{size:?}: {} below {bridge:?}",
                node.id
            );
        }
    }
}

#[test]
fn a_vote_against_a_merge_is_shown_briefly() {
    let mut stage = three_clusters();
    let lead = leader(&stage.world, 3).expect("a leader");
    let others: Vec<NodeId> =
        stage.world.cluster(ClusterId(3)).expect("c3").nodes.iter().filter(|&node| node != lead).collect();
    for &node in &others {
        stage.command(Command::Crash { node });
    }
    // c3 cannot commit anything, so its membership change stays in progress, and it votes no.
    let remove = NodeSet::from_iter([others[0]]);
    stage.command(Command::ChangeMembers { cluster: ClusterId(3), add: NodeSet::new(), remove });
    stage.command(Command::Merge { coordinator: ClusterId(2), others: vec![ClusterId(3)], members: None });
    let says_no = |picture: &Scene| states(picture)[1] == "has voted no";
    assert!(!says_no(&stage.picture()));
    stage.until(|world| world.events().any(|event| sentence(event, NUMBERS).text.contains(" votes no on ")));
    assert!(says_no(&stage.picture()));
    stage.run_ms(1000);
    assert!(!says_no(&stage.picture()), "only for a moment");
}
