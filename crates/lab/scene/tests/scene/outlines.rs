//! Each cluster has one title and a status that is true, and its outline leaves room for what is inside.

use recraft_lesson::{Cue, SymbolKind, SymbolKinds};
use recraft_protocol::config::ConfigEntry;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scene::compose::{still, still_at};
use recraft_scene::geometry::{Bow, Rect, pt};
use recraft_scene::hit::inside;
use recraft_scene::scene::{Mark, Scene};
use recraft_scene::view::View;
use recraft_sim::command::{Command, Part};
use recraft_sim::world::World;

use crate::check::Check;
use crate::members::{faults, outline_of};
use crate::stage::{Stage, at_beat, played, script};
use crate::steps::STAGES;

fn on_stage((width, height): (f32, f32)) -> View {
    View { width, height, ..View::default() }
}

/// The board groups logs that can be compared, so each row is with the cluster that its node has entered.
pub(crate) fn each_row_of_the_board_is_with_the_cluster_of_its_log() -> Check {
    Check::of_pictures(200, |step, scene, found| {
        for node in scene.nodes().filter(|_| step.view.board.is_some()) {
            let Some(own) = step.world.server(node.id).expect("it exists").node_or_disk().cluster() else {
                continue;
            };
            found.push(
                (outline_of(scene, node.id) != Some(own)).then(|| format!("{} is not with {own}", node.id)),
            );
        }
    })
}

pub(crate) fn each_of_several_clusters_has_one_title_inside_its_outline_and_a_status() -> Check {
    Check::of_pictures(400, |step, scene, found| {
        if step.view.board.is_some() || scene.hulls().count() < 2 {
            return;
        }
        for hull in scene.hulls() {
            let name = hull.cluster.to_string();
            let epoch = format!("epoch {}", step.world.lineage().get(hull.cluster).expect("it exists").epoch);
            let titles: Vec<_> = scene.titles().filter(|title| title.name == name).collect();
            // The outline of one node among many may have no room for a status.
            let frame = Rect::around(&hull.outline);
            let is_roomy = (frame.w > 100.0 && frame.h > 5.0 * scene.unit) || scene.nodes().count() <= 6;
            let complaint = match titles[..] {
                [title] if title.epoch != epoch => Some("has another epoch"),
                [title] if !title.areas().all(|area| inside(&hull.outline, area.centre())) => {
                    Some("is outside")
                }
                [title] if title.status.is_some() && step.is_question => Some("has a status in a question"),
                [title] if title.status.is_none() && !step.is_question && is_roomy => Some("has no status"),
                [_] if scene.keys().any(|keys| keys.name.contains(&name)) => Some("is also on the key line"),
                [_] => None,
                _ => Some("has not one title"),
            };
            found.push(complaint.map(|what| format!("{name} {what}")));
        }
    })
}

pub(crate) fn no_status_is_ahead_of_its_cluster() -> Check {
    Check::of_pictures(300, |step, scene, found| {
        let world = &step.world;
        for title in scene.titles() {
            let Some(status) = &title.status else { continue };
            let nodes = || {
                let all = world.servers().map(|server| (server.is_up(), server.node_or_disk()));
                all.filter(|(_, node)| node.cluster() == Some(title.cluster))
            };
            // An earlier merge may have left its own promise in the log.
            let has_committed = |is_it: fn(&ConfigEntry) -> bool| {
                let last = |node: &Node| {
                    let is_there =
                        |at: &u64| node.log().get(*at).and_then(|it| it.config()).is_some_and(is_it);
                    (1..=node.log().last().index).rfind(is_there)
                };
                let last = nodes().filter_map(|(_, node)| last(node)).max();
                last.is_some_and(|last| nodes().any(|(_, node)| node.commit() >= last))
            };
            let has_leader = nodes().any(|(is_up, node)| is_up && node.is_leader());
            let has_promised = has_committed(|entry| matches!(entry, ConfigEntry::MergePrepare(_)));
            let is_true = match status.text.as_str() {
                text if text.starts_with("has promised") => has_promised,
                "is promising" => !has_promised,
                "is splitting" => has_committed(|entry| matches!(entry, ConfigEntry::SplitJoint(_))),
                "answers clients" | "answers" | "has a leader" | "plans a split" => has_leader,
                "has two leaders" | "two leaders" => {
                    nodes().filter(|(is_up, node)| *is_up && node.is_leader()).count() > 1
                }
                "has no leader" | "no leader" | "collects its data" => !has_leader,
                "no node knows yet" | "not known yet" => nodes().count() == 0,
                text if text.contains(" know") => text.starts_with(&format!("{} of ", nodes().count())),
                text if text.starts_with("waits for") => {
                    world.lineage().live().any(|old| text == format!("waits for {}", old.cluster))
                }
                "is stopped" => nodes().all(|(is_up, node)| !is_up && world.manager().has_stopped(node.id())),
                "clients wait" | "has voted no" => continue,
                _ => false,
            };
            found.push((!is_true).then(|| format!("{} {}", title.cluster, status.text)));
        }
    })
}

/// The pictures of a split during which some nodes are down.
struct Lagging {
    planned: Scene,
    later: Vec<(Scene, World)>,
}

fn split_with_laggards(count: u32, parts: u32, down: &NodeSet, size: (f32, f32)) -> Lagging {
    let mut stage = Stage::with_leader(count);
    stage.view = on_stage(size);
    for node in down.iter() {
        stage.command(Command::Crash { node });
    }
    stage.run_ms(1_500);
    let bounds = ["", "h", if parts == 2 { "" } else { "p" }, ""];
    let part = |nth: u32| Part {
        members: (1..=count).filter(|node| (node - 1) * parts / count == nth).map(NodeId).collect(),
        ranges: KeyRanges::of([KeyRange::new(bounds[nth as usize], bounds[nth as usize + 1])]),
    };
    stage.command(Command::Split { cluster: ClusterId(1), into: (0..parts).map(part).collect() });
    let planned = stage.picture();
    let mut later = Vec::new();
    for _ in 0..12 {
        stage.run_ms(12);
        later.push((stage.picture(), stage.world.clone()));
    }
    Lagging { planned, later }
}

#[test]
fn no_node_moves_for_any_two_laggards() {
    for size in STAGES {
        for (left, right) in (1..=3).flat_map(|left| (4..=6).map(move |right| (left, right))) {
            let Lagging { planned, later } = split_with_laggards(6, 2, &NodeSet::from([left, right]), size);
            for (scene, world) in &later {
                assert_eq!(faults(world, scene), [""; 0], "n{left}, n{right}, {size:?}");
                assert!(scene.nodes().map(|node| node.at).eq(planned.nodes().map(|node| node.at)));
            }
            assert_eq!(later.last().map(|(scene, _)| scene.hulls().count()), Some(2));
        }
    }
}

#[test]
fn no_node_moves_for_laggards_in_a_large_cluster() {
    for size in [STAGES[0], STAGES[1], (390.0, 345.0)] {
        for (count, parts, down) in [(9, 3, [1, 5, 9]), (9, 3, [2, 4, 8]), (18, 2, [5, 1, 14])] {
            let Lagging { planned, later } = split_with_laggards(count, parts, &NodeSet::from(down), size);
            for (scene, world) in later {
                for node in scene.nodes() {
                    assert_eq!(Some(node.at), planned.node(node.id).map(|it| it.at), "{down:?}, {size:?}");
                }
                assert_eq!(faults(&world, &scene), [""; 0], "{down:?}, {size:?}");
            }
        }
    }
}

pub(crate) const TWO_CLUSTERS: &str = "cluster c1 of n1 n2 n3 with keys up to m\ncluster c2 of n4 n5 n6 with keys from m\nuntil everything is settled";

#[test]
fn a_story_keeps_no_room_for_what_it_never_shows() {
    let world = played(TWO_CLUSTERS);
    for size in STAGES {
        let picture = |shown, used| still_at(&world, &on_stage(size), &Cue { shown, used, ..Cue::default() });
        let keys = SymbolKinds::NONE.with(SymbolKind::Keys);
        let (bare, waiting, shown) = (
            picture(SymbolKinds::NONE, SymbolKinds::NONE),
            picture(SymbolKinds::NONE, keys),
            picture(keys, keys),
        );
        let frames = bare.hulls().map(|hull| Rect::around(&hull.outline));
        let all = frames.reduce(|a, b| a.joined(&b)).expect("outlines");
        let inner = Rect::new(0.0, 0.0, size.0, size.1).grown(-12.0);
        assert!(all.contains(&inner, 0.1) && inner.contains(&all, 0.1), "{all:?}");
        assert!(bare.unit >= if size.0 < 500.0 { 46.0 } else { 56.0 }, "{}", bare.unit);
        assert_eq!([&bare, &waiting, &shown].map(|scene| scene.keys().count()), [0, 0, 2]);
        assert!(waiting.nodes().eq(shown.nodes()), "no node moves when the key line appears");
    }
}

#[test]
fn each_voter_has_its_own_column_on_a_wide_stage_and_a_phone_has_three_in_a_row() {
    let world = played(TWO_CLUSTERS);
    let [wide, phone] = STAGES.map(|size| still(&world, &on_stage(size)));
    let xs: Vec<f32> = wide.nodes().map(|node| node.at.x).collect();
    assert!(xs.windows(2).all(|pair| pair[1] - pair[0] > 2.0 * wide.unit), "{xs:?}");
    let ys: Vec<f32> = phone.nodes().map(|node| node.at.y).collect();
    assert!(ys[..3] == [ys[0]; 3] && ys[3..] == [ys[3]; 3] && ys[0] < ys[3], "{ys:?}");
}

#[test]
fn a_cut_between_clusters_runs_between_their_outlines() {
    let world = played(
        "nodes 6\nn1 times out\nuntil everything is settled\nsplit c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m\n\
         until c1 stage split-leaving\npartition n1 n2 n3\nafter 2s",
    );
    for size in STAGES {
        let scene = still(&world, &on_stage(size));
        assert_eq!(scene.titles().map(|title| title.name.as_str()).collect::<Vec<_>>(), ["c2", "c3"]);
        let cut =
            scene.marks.iter().find_map(|mark| if let Mark::Cut(cut) = mark { Some(cut) } else { None });
        let lines = &cut.expect("a cut").lines;
        let mut points = lines
            .iter()
            .flat_map(|(from, to)| (0..=20_u8).map(|step| from.towards(*to, f32::from(step) / 20.0)));
        assert!(
            !lines.is_empty() && points.all(|at| scene.hulls().all(|hull| !inside(&hull.outline, at))),
            "{lines:?}"
        );
    }
}

pub(crate) fn no_outline_of_several_crosses_a_cell() -> Check {
    Check::of_pictures(500, |step, scene, found| {
        // Cells with large terms keep their size.
        if step.view.board.is_some() || scene.hulls().count() < 2 || step.view.terms {
            return;
        }
        for strip in scene.strips() {
            let Some(node) = scene.node(strip.node) else { continue };
            let Some(own) = scene.hulls().find(|hull| inside(&hull.outline, node.at)) else { continue };
            // The corners of a cell are round.
            let y = strip.y + strip.h - 1.0;
            let mut corners = strip.cells.iter().flat_map(|it| [pt(it.x + 1.0, y), pt(it.x + it.w - 1.0, y)]);
            let is_crossed = corners.any(|corner| !inside(&own.outline, corner));
            found.push(is_crossed.then(|| format!("the log of {}", node.id)));
        }
    })
}

#[test]
fn the_seam_stays_inside_the_old_cluster_until_it_parts() {
    let lesson = script("15-splitting-a-cluster");
    for size in STAGES {
        let scene = still(&at_beat(&lesson, 12), &on_stage(size));
        let old = scene.hulls().find(|hull| hull.cluster == ClusterId(1)).expect("c1");
        let lines: Vec<_> = scene.seams().flat_map(|seam| seam.lines.clone()).collect();
        let [(from, to)] = lines[..] else { panic!("{lines:?}") };
        assert!([0.02, 0.5, 0.98].iter().all(|share| inside(&old.outline, from.towards(to, *share))));
        assert_eq!(scene.keys().filter(|keys| !inside(&old.outline, keys.frame.centre())).count(), 2);
        // Only n1 has left c1.
        assert_eq!(still(&at_beat(&lesson, 14), &on_stage(size)).seams().count(), 0);
    }
}

#[test]
fn the_line_of_a_follower_stays_inside_a_plain_outline() {
    let world = played(&format!(
        "{TWO_CLUSTERS}\nmerge c1 with c2\nuntil clusters c3 within 5s\nuntil everything is settled"
    ));
    let mut lines = 0;
    for size in [(760.0, 440.0), (960.0, 500.0), (1280.0, 620.0), STAGES[0], STAGES[1]] {
        let scene = still(&world, &on_stage(size));
        let outline = &scene.hulls().next().expect("c3").outline;
        for link in scene.links() {
            assert!(inside(outline, link.path.at(0.5)), "{:?} at {size:?}", link.ends);
            lines += 1;
        }
    }
    assert_eq!(lines, 25);
}

pub(crate) fn no_arrow_of_a_vote_crosses_a_title_or_a_status() -> Check {
    Check::of_pictures(20, |_, scene, found| {
        for mark in &scene.marks {
            let Mark::VoteArrow(arrow) = mark else { continue };
            let crosses =
                |piece: Bow, area: Rect| (0..=40_u8).any(|step| area.holds(piece.at(f32::from(step) / 40.0)));
            let is_crossed = |area: Rect| arrow.pieces().any(|piece| crosses(piece, area));
            let crossed = scene.titles().find(|title| title.areas().any(is_crossed));
            found.push(crossed.map(|title| format!("the vote of {} crosses {}", arrow.voter, title.name)));
            // With a longer gap, the reader could not follow the arrow.
            if let Some([from, to]) = arrow.gap
                && to - from > 0.5
            {
                found.push(Some(format!("the vote of {} is hidden from {from} to {to}", arrow.voter)));
            }
        }
    })
}

#[test]
fn keys_and_clients_that_are_shown_in_turn_share_one_row() {
    let world = played(&format!("{TWO_CLUSTERS}\nk1 puts apple = red\nuntil everything is settled"));
    let (keys, clients) =
        (SymbolKinds::NONE.with(SymbolKind::Keys), SymbolKinds::NONE.with(SymbolKind::Clients));
    for size in STAGES {
        let places = |shown, used| {
            let scene = still_at(&world, &on_stage(size), &Cue { shown, used, ..Cue::default() });
            scene.nodes().map(|node| node.at).collect::<Vec<_>>()
        };
        for shown in [SymbolKinds::NONE, keys, clients] {
            assert_eq!(places(shown, keys.with(SymbolKind::Clients)), places(clients, clients));
        }
    }
}
