//! Outlines, cuts, the lines of followers and the ways of messages keep clear of what the reader must read.

use recraft_protocol::types::NodeId;
use recraft_scene::compose::still;
use recraft_scene::geometry::{Point, Rect};
use recraft_scene::hit::inside;
use recraft_scene::scene::{CellTerms, Link, LinkKind, Mark, Scene, Strip, Title};
use recraft_scene::view::View;
use recraft_sim::command::Command;

use crate::access::painted;
use crate::check::Check;
use crate::stage::{Stage, played};
use crate::steps::STAGES;

/// A figure in a document, a laptop and a phone.
const SIZES: [(f32, f32); 3] = [(760.0, 400.0), STAGES[0], STAGES[1]];
const SIX_NODES: &str = "seed 3\nnodes 6\nuntil n1 leads\nk1 puts apple = red\nuntil everything is settled";
const SPLIT: &str = "split c1 into n1 n2 n3 with keys up to m | n4 n5 n6 with keys from m";

fn shares() -> impl Iterator<Item = f32> {
    (0..=100_u8).map(|step| f32::from(step) / 100.0)
}

/// The cells of a log, and the signs that are written in, below and before them.
fn areas(scene: &Scene, strip: &Strip) -> Vec<Rect> {
    let texts = painted(scene, |mark| matches!(mark, Mark::Strip(it) if it == strip)).texts;
    let signs = texts.iter().map(|(_, at, face)| Rect::centred(*at, 0.6 * face.size, 0.74 * face.size));
    strip.cells.iter().map(|cell| Rect::new(cell.x, strip.y, cell.w, strip.h)).chain(signs).collect()
}

pub(crate) fn no_log_touches_its_outline() -> Check {
    Check::of_pictures(1_000, |_, scene, found| {
        for strip in scene.strips() {
            let at = scene.node(strip.node).expect("its node").at;
            let Some(hull) = scene.hulls().find(|hull| inside(&hull.outline, at)) else { continue };
            let mut corners = areas(scene, strip).into_iter().flat_map(|area| area.corners());
            let touches = corners.any(|corner| !inside(&hull.outline, corner));
            found.push(touches.then(|| format!("the log of {}", strip.node)));
        }
    })
}

pub(crate) fn no_cut_crosses_the_terms_of_a_log() -> Check {
    Check::of_pictures(20, |_, scene, found| {
        for mark in &scene.marks {
            let Mark::Cut(cut) = mark else { continue };
            let along = |&(from, to): &(Point, Point)| shares().map(move |share| from.towards(to, share));
            let is_crossed =
                |area: &Rect| cut.lines.iter().flat_map(along).any(|at| area.grown(cut.width).holds(at));
            for strip in scene.strips().filter(|strip| strip.terms == CellTerms::Large) {
                let crossed = areas(scene, strip).iter().any(is_crossed);
                found.push(crossed.then(|| format!("the log of {}", strip.node)));
            }
        }
    })
}

pub(crate) fn no_seam_crosses_a_title_or_a_status() -> Check {
    Check::of_pictures(50, |_, scene, found| {
        for &(from, to) in scene.seams().flat_map(|seam| &seam.lines) {
            let is_crossed = |area: Rect| shares().any(|share| area.holds(from.towards(to, share)));
            found.push(
                scene.titles().find(|title| title.areas().any(is_crossed)).map(|title| title.name.clone()),
            );
        }
    })
}

#[test]
fn messages_between_the_nodes_of_a_cluster_stay_inside_its_outline() {
    for until in ["until logs of c1 agree", "until c1 stage split-leaving"] {
        let world = played(&format!("{SIX_NODES}\n{SPLIT}\n{until}"));
        for (width, height) in SIZES {
            let scene = still(&world, &View::sized(width, height));
            let outline = &scene.hulls().next().expect("c1").outline;
            assert!(scene.flights().count() > 2);
            for flight in scene.flights() {
                let stays = shares().all(|share| inside(outline, flight.path.at(share)));
                assert!(stays, "{} at {width}, {until}", flight.id);
            }
        }
    }
}

#[test]
fn the_line_of_a_follower_crosses_no_title_and_no_status() {
    let world = played(&format!(
        "{SIX_NODES}\ncrash n6\n{SPLIT}\nuntil the new clusters serve\nuntil everything is settled\nrestart n6"
    ));
    for (width, height) in SIZES {
        let scene = still(&world, &View::sized(width, height));
        assert_eq!(scene.links().count(), 3);
        for piece in scene.links().flat_map(Link::pieces) {
            let is_crossed = |area: Rect| shares().any(|share| area.holds(piece.at(share)));
            assert!(!scene.titles().flat_map(Title::areas).any(is_crossed), "at {width}");
        }
    }
}

#[test]
fn if_half_of_the_links_are_cut_the_picture_has_those_that_work() {
    let mut stage = Stage::with_leader(4);
    let mut cut = |links: &[(u32, u32)]| {
        for &(from, to) in links {
            stage.command(Command::CutLink { from: NodeId(from), to: NodeId(to) });
        }
        stage.picture()
    };
    let ends = |scene: &Scene, kind| -> Vec<(u32, u32)> {
        scene.links().filter(|link| link.kind == kind).map(|link| (link.ends.0.0, link.ends.1.0)).collect()
    };
    let few = cut(&[(2, 3), (3, 2), (3, 4), (4, 3)]);
    assert!(ends(&few, LinkKind::Severed).len() == 4 && ends(&few, LinkKind::Working).is_empty());
    let hub = cut(&[(2, 4), (4, 2)]);
    assert_eq!(ends(&hub, LinkKind::Working), [(1, 2), (1, 3), (1, 4)]);
    assert_eq!(hub.links().count(), 3);
    assert!(hub.words().any(|words| words.text == "Other links in this cluster are cut"));
    let one_way = cut(&[(4, 1)]);
    assert_eq!(ends(&one_way, LinkKind::Working), [(1, 2), (1, 3)]);
    assert_eq!(ends(&one_way, LinkKind::Severed), [(4, 1)]);
}
