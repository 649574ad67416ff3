//! Draws a soft edge around what a caption names, and lets it pulse while the reader points at the name.

use recraft_lesson::{Shown, SymbolKind};

use crate::geometry::{Point, Rect};
use crate::palette::{Ink, Tone};
use crate::scene::{Halo, HaloShape, Mark, Scene};

/// The width of a halo, in radii of a node.
const WIDTH: f32 = 0.18;
const LEAST_WIDTH: f32 = 5.0;
const OPACITY: f32 = 0.22;

/// `pulse` is how far the halo of the thing at which the reader points has swollen, from 0 to 1.
pub(super) fn halos(pulse: f32, scene: &mut Scene) {
    let width = (WIDTH * scene.unit).max(LEAST_WIDTH);
    let mut halos = Vec::new();
    for &shown in scene.cue.named.iter().filter(|shown| needs_halo(**shown, scene)) {
        for (shape, ink) in shapes(shown, scene) {
            let halo = Mark::Halo(Halo { shape, ink, width, alpha: OPACITY });
            if !halos.contains(&halo) {
                halos.push(halo);
            }
        }
    }
    scene.add_to_ground(halos);

    for (shape, ink) in scene.cue.pointed.map_or_default(|shown| shapes(shown, scene)) {
        let halo = Halo { shape, ink, width: width * (0.6 + 0.8 * pulse), alpha: 0.6 - 0.25 * pulse };
        scene.marks.push(Mark::Halo(halo));
    }
}

/// A halo around everything points at nothing. Clusters and clients need none where the rest steps back.
fn needs_halo(shown: Shown, scene: &Scene) -> bool {
    let cue = &scene.cue;
    match shown {
        // The glow of the move takes its place.
        _ if cue.glows(shown) => false,
        Shown::Node(_) => !scene.nodes().all(|node| cue.names(Shown::Node(node.id))),
        Shown::Cluster(_) => {
            !scene.light.dims() && !scene.hulls().all(|hull| cue.names(Shown::Cluster(hull.cluster)))
        }
        Shown::Client(_) => !scene.light.dims(),
        Shown::Sign(_) | Shown::Index(_) | Shown::Kind(_) | Shown::Layout(_) | Shown::Grouped(_) => false,
    }
}

/// The edges of everything that a name means, each with its colour.
fn shapes(shown: Shown, scene: &Scene) -> Vec<(HaloShape, Ink)> {
    let own = |hue: u16| Ink::cluster(hue, 0, Tone::Solid);
    let circle = |at: Point, radius: f32| HaloShape::Circle { at, radius };
    let mut shapes = Vec::new();
    for mark in &scene.marks {
        match (mark, shown) {
            (Mark::Node(node), _) if means_node(shown, node) => {
                shapes.push((circle(node.at, node.radius), own(node.hue)));
            }
            (Mark::Hull(hull), Shown::Cluster(cluster)) if hull.cluster == cluster => {
                shapes.push((HaloShape::Outline(hull.outline.clone()), own(hull.hue)));
            }
            (Mark::Island(island), Shown::Cluster(cluster)) if island.cluster == cluster => {
                shapes.push((HaloShape::Frame(island.frame), own(island.hue)));
            }
            (Mark::Client(client), _)
                if [Shown::Client(client.id), Shown::Kind(SymbolKind::Clients)].contains(&shown) =>
            {
                shapes.push((circle(client.at, 1.2 * client.size), Ink::Muted));
            }
            (Mark::Flight(flight), Shown::Kind(SymbolKind::Messages)) => {
                shapes.push((circle(flight.at, 1.2 * flight.size), flight.ink));
            }
            (Mark::Keys(keys), Shown::Kind(SymbolKind::Keys)) => {
                shapes.push((HaloShape::Frame(keys.frame), own(keys.hue)));
            }
            (Mark::Manager(manager), Shown::Kind(SymbolKind::Manager)) => {
                shapes.push((HaloShape::Frame(manager.frame), Ink::Muted));
            }
            (Mark::Board(mark), _) => {
                shapes.extend(
                    mark.frames_meant_by(shown).into_iter().map(|it| (HaloShape::Frame(it), Ink::Muted)),
                );
            }
            (Mark::Strip(strip), _) => {
                let means_all = matches!(
                    shown,
                    Shown::Kind(SymbolKind::Entries | SymbolKind::Band | SymbolKind::Differences)
                );
                let meant = strip.cells.iter().filter(|cell| means_all || cell.is_meant_by(shown));
                let frames = meant.map(|cell| Rect::new(cell.x, strip.y, cell.w, strip.h));
                let frame = frames.reduce(|one, other| one.joined(&other));
                shapes.extend(frame.map(|frame| (HaloShape::Frame(frame), Ink::Muted)));
            }
            _ => {}
        }
    }
    shapes
}

/// Timers and terms are on the nodes.
fn means_node(shown: Shown, node: &crate::scene::NodeMark) -> bool {
    match shown {
        Shown::Node(id) => id == node.id,
        Shown::Kind(SymbolKind::Timers) => node.ring.is_some(),
        Shown::Kind(SymbolKind::Terms) => !node.below.is_empty(),
        _ => false,
    }
}
