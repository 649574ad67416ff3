//! The picture for people who see no colours, little contrast or a small stage, or who want less motion. These tests look
//! at what is painted.

use recraft_protocol::types::{ClusterId, NodeId};
use recraft_scene::color::Rgb;
use recraft_scene::compose::still;
use recraft_scene::geometry::Point;
use recraft_scene::paint::{Brush, Font, Stroke, paint};
use recraft_scene::palette::{Ink, Theme, Tone, rgb};
use recraft_scene::scene::{EntryState, Mark, Scene};
use recraft_scene::text::width;
use recraft_scene::view::View;

use crate::data::write;
use crate::stage::{Stage, at_beat, played, script};

#[derive(Default)]
pub(crate) struct Painted {
    strokes: Vec<Stroke>,
    pub(crate) fills: Vec<Ink>,
    pub(crate) texts: Vec<(String, Point, Font)>,
}

impl Brush for Painted {
    fn begin(&mut self) {}
    fn move_to(&mut self, _: Point) {}
    fn line_to(&mut self, _: Point) {}
    fn quad_to(&mut self, _: Point, _: Point) {}
    fn arc(&mut self, _: Point, _: f32, _: f32, _: f32) {}
    fn close(&mut self) {}
    fn fill(&mut self, ink: Ink, _: f32) {
        self.fills.push(ink);
    }
    fn stroke(&mut self, stroke: Stroke) {
        self.strokes.push(stroke);
    }
    fn text(&mut self, text: &str, at: Point, face: Font) {
        self.texts.push((text.to_owned(), at, face));
    }
}

/// Paints only some marks of a scene.
pub(crate) fn painted(scene: &Scene, keeps: impl Fn(&Mark) -> bool) -> Painted {
    let mut brush = Painted::default();
    let marks = scene.marks.iter().filter(|mark| keeps(mark)).cloned().collect();
    paint(&Scene { marks, ..scene.clone() }, &mut brush);
    brush
}

fn node(scene: &Scene, id: NodeId) -> Painted {
    painted(scene, |mark| matches!(mark, Mark::Node(node) if node.id == id))
}

const WIDE: (f32, f32) = (1100.0, 700.0);

fn view((width, height): (f32, f32)) -> View {
    View { width, height, ..View::default() }
}

#[test]
fn the_nodes_of_a_violation_have_an_exclamation_mark() {
    let story = script("figure-8-mistake");
    let scene = still(&at_beat(&story, story.beats.len() - 1), &view(WIDE));
    assert!(scene.nodes().any(|node| node.alarmed) && !scene.nodes().all(|node| node.alarmed));
    for mark in scene.nodes() {
        assert_eq!(node(&scene, mark.id).texts.iter().any(|(text, ..)| text == "!"), mark.alarmed);
    }
}

#[test]
fn a_leader_without_a_majority_has_a_hollow_crown() {
    for (cut, number) in [("", Ink::OnSolid), ("partition n1", Ink::Text)] {
        let world = played(&format!("seed 3\nnodes 3\nuntil n1 leads\n{cut}"));
        let texts = node(&still(&world, &view(WIDE)), NodeId(1)).texts;
        assert_eq!(texts.iter().find(|(text, ..)| text == "1").map(|(.., face)| face.ink), Some(number));
    }
}

#[test]
fn with_reduced_motion_a_quiet_run_has_no_arrows() {
    let mut stage = Stage::with_leader(5);
    stage.run_ms(300);
    let arrows = |stage: &mut Stage, runs| {
        stage.view = View { reduced_motion: true, runs, ..stage.view };
        let mut count = || {
            stage.run_ms(5);
            stage.picture().flights().count()
        };
        (0..30).map(|_| count()).sum::<usize>()
    };
    assert!(arrows(&mut stage, true) == 0 && arrows(&mut stage, false) > 0);
    stage.command(write(1, "apple", "red"));
    assert!(arrows(&mut stage, true) > 0);
}

#[test]
fn missing_entries_and_lines_to_the_leader_have_a_contrast_of_3_to_1() {
    let world = played("nodes 3\nuntil c1 has a leader\ncrash a follower of c1\nafter 200ms");
    let mut scene = still(&world, &view(WIDE));
    for mark in &mut scene.marks {
        if let Mark::Strip(strip) = mark {
            strip.cells.retain(|cell| cell.look == EntryState::Missing);
        }
    }
    let strokes = painted(&scene, |mark| matches!(mark, Mark::Strip(_) | Mark::Link(_))).strokes;
    assert_eq!(strokes.len(), 2, "one missing entry, and one follower");
    for theme in [Theme::Light, Theme::Dark] {
        let ground = rgb(Ink::cluster(scene.hulls().next().unwrap().hue, 2, Tone::Tint), theme);
        for stroke in &strokes {
            let ink = rgb(stroke.ink, theme);
            let mix = |own: u8, below: u8| {
                (f32::from(below) + stroke.alpha * (f32::from(own) - f32::from(below))) as u8
            };
            let seen = Rgb(mix(ink.0, ground.0), mix(ink.1, ground.1), mix(ink.2, ground.2));
            assert!(seen.contrast(ground) >= 3.0 && stroke.width >= 1.0, "{stroke:?} {theme:?}");
        }
    }
}

#[test]
fn on_request_log_cells_have_their_terms_on_a_stage_of_320_px() {
    let world = at_beat(&script("05-repairing-logs"), 2);
    for size in [(320.0, 230.0), (320.0, 300.0), (640.0, 200.0)] {
        let scene = still(&world, &View { terms: true, ..view(size) });
        let cells = scene.strips().flat_map(|strip| &strip.cells).filter(|cell| cell.term.is_some()).count();
        let texts = painted(&scene, |mark| matches!(mark, Mark::Strip(_))).texts;
        assert!(
            cells >= 15
                && texts.iter().filter(|(text, ..)| text.bytes().all(|byte| byte.is_ascii_digit())).count()
                    == cells,
            "{size:?}"
        );
    }
}

#[test]
fn terms_stay_inside_their_node_or_on_its_rim_in_any_language_and_size() {
    let mut stage = Stage::with_leader(3);
    stage.run_ms(300);
    for has_data in [false, true] {
        for radius in
            [28.0, 31.0, 40.0, 58.0, 66.0, 82.0].into_iter().filter(|radius| !has_data || *radius >= 58.0)
        {
            let mut scene = stage.picture();
            for mark in &mut scene.marks {
                if let Mark::Node(node) = mark {
                    (node.radius, node.below, node.brief) = (radius, "mandato 1".into(), "M1".into());
                }
            }
            for mark in scene.nodes() {
                let texts = node(&scene, mark.id).texts;
                let (text, at, face) = texts
                    .iter()
                    .find(|(text, ..)| text.starts_with(['m', 'M']))
                    .unwrap_or_else(|| panic!("no term in {radius}"));
                let corner = libm::hypotf(width(text, face.size) / 2.0, at.y - mark.at.y + 0.3 * face.size);
                let is_on_rim = at.y - mark.at.y > 0.8 * radius && width(text, face.size) <= 2.4 * radius;
                assert!((corner <= 0.87 * radius || is_on_rim) && face.size >= 13.0, "{text} in {radius}");
            }
        }
        stage.command(write(1, "apple", "red"));
        stage.run_ms(300);
    }
}

#[test]
fn on_request_all_nodes_and_cells_show_their_terms() {
    let world = at_beat(&script("watch-a-split"), 5);
    for size in [WIDE, (390.0, 420.0)] {
        let calm = still(&world, &view(size));
        assert!(
            calm.nodes().any(|node| node.below.is_empty())
                && calm.nodes().all(|node| !node.things.is_empty())
        );
        let scene = still(&world, &View { terms: true, ..view(size) });
        for strip in scene.strips() {
            let texts = painted(&scene, |mark| matches!(mark, Mark::Strip(own) if own == strip)).texts;
            for cell in strip.cells.iter().filter(|cell| cell.w >= 0.9 * strip.h) {
                let Some(term) = cell.term else { continue };
                let is_in_cell = |at: &Point| (cell.x..cell.x + cell.w).contains(&at.x);
                assert!(texts.iter().any(|(text, at, _)| *text == term.to_string() && is_in_cell(at)));
            }
        }
        for mark in scene.nodes() {
            let term = world.server(mark.id).unwrap().node_or_disk().at().term;
            let forms = [format!("term {term}"), format!("T{term}")];
            assert!(
                node(&scene, mark.id).texts.iter().any(|(text, ..)| forms.contains(text)),
                "{} {size:?}",
                mark.id
            );
            assert!(!mark.things.is_empty(), "its data stays");
        }
    }
}

#[test]
fn on_a_phone_two_groups_are_always_above_each_other() {
    for name in ["watch-a-split", "17-merging-clusters"] {
        let story = script(name);
        for world in (2..story.beats.len()).map(|place| at_beat(&story, place)) {
            if world.clusters().len() == 1 && world.committed_up_to(ClusterId(3)) > 1 {
                // The merge has settled, so there is one ring.
                continue;
            }
            for height in [300.0, 340.0, 510.0] {
                let scene = still(&world, &view((390.0, height)));
                let y = |node| scene.node(NodeId(node)).unwrap().at.y;
                assert!((1..=3).all(|upper| (4..=6).all(|lower| y(upper) < y(lower))), "{name} {height}");
            }
        }
    }
}
