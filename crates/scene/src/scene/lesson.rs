//! Changes a picture for lessons: rings around the items that a caption is about, and no answers while a
//! question is open.

use crate::geometry::Point;
use crate::view::Target;

use super::{Face, Mark, Scene};

/// A ring around an item that a caption is about.
#[derive(Clone, Debug, PartialEq)]
pub struct Spot {
    pub shape: SpotShape,
    pub width: f32,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SpotShape {
    /// The middle and the radius.
    Circle(Point, f32),
    Outline(Vec<Point>),
}

impl Scene {
    /// Adds rings around these items, below everything except hulls and lines. Items that are not on the
    /// stage get no ring.
    pub fn shed_light(&mut self, targets: &[Target]) {
        // A ring around everything points at nothing.
        let all_nodes = self.nodes().all(|node| targets.contains(&Target::Node(node.id)));
        let all_clusters = self.hulls().all(|hull| targets.contains(&Target::Cluster(hull.cluster)));
        let stands_out = |target: &&Target| match target {
            Target::Node(_) => !all_nodes,
            Target::Cluster(_) => !all_clusters,
            _ => true,
        };
        let spots = targets.iter().filter(stands_out).filter_map(|&target| self.spot(target));
        let spots: Vec<Mark> = spots.map(Mark::Spot).collect();
        let below = |mark: &Mark| {
            matches!(mark, Mark::Hull(_) | Mark::Remnant(_) | Mark::Seam(_) | Mark::Cut(_) | Mark::Link(_))
        };
        let place = self.marks.iter().position(|mark| !below(mark)).unwrap_or(self.marks.len());
        self.marks.splice(place..place, spots);
    }

    fn spot(&self, target: Target) -> Option<Spot> {
        let (shape, unit) = match target {
            Target::Node(id) => {
                let node = self.node(id)?;
                (SpotShape::Circle(node.at, node.radius * 1.12), node.radius)
            }
            Target::Client(id) => {
                let client = self.clients().find(|client| client.id == id)?;
                (SpotShape::Circle(client.at, client.size * 1.3), self.unit)
            }
            Target::Cluster(id) => {
                let hull = self.hulls().find(|hull| hull.cluster == id)?;
                (SpotShape::Outline(hull.outline.clone()), self.unit)
            }
            Target::Flight(_) | Target::Entry(..) | Target::Event(_) => return None,
        };
        Some(Spot { shape, width: (unit * 0.085).max(4.0) })
    }

    /// Removes votes, quorums, and the texts about what clusters wait for. Places and past events stay
    /// visible.
    pub fn hush(&mut self) {
        self.marks.retain_mut(|mark| match mark {
            Mark::Board(mark) => mark.hush(),
            Mark::Pips(_) | Mark::Joint(_) => false,
            // Bold texts are names. Other texts about a cluster say what it waits for.
            Mark::Words(words) => words.about.is_none() || words.bold,
            Mark::Title(title) => {
                title.state = None;
                true
            }
            Mark::Node(node) => {
                if let Face::Candidate { given, needed } = &mut node.face {
                    (*given, *needed) = (0, 0);
                }
                true
            }
            _ => true,
        });
    }
}
