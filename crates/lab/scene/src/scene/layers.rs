//! The layers of a picture. Clusters, nodes and some labels stay the same from frame to frame, so a renderer can keep them.
//! Messages and logs change all the time. They are between the clusters and the nodes, and messages pass over logs.

use super::{FlightState, Mark, NodeMark, Scene, Voice};

/// The marks of a picture, from the back to the front.
pub(crate) struct Layers<'a> {
    /// Clusters, and lines between nodes.
    pub(crate) ground: &'a [Mark],
    /// The logs below the nodes, and then the messages.
    pub(crate) messages: &'a [Mark],
    pub(crate) nodes: &'a [Mark],
    /// Its [steady](Mark::is_steady) marks are painted with the nodes.
    pub(crate) front: &'a [Mark],
}

impl Layers<'_> {
    pub(crate) fn steady_labels(&self) -> impl Iterator<Item = &Mark> {
        self.front.iter().filter(|mark| mark.is_steady())
    }
}

impl Mark {
    /// Whether this is a label that seldom changes. The front is painted over it. Of that, only a message that stands out can
    /// reach it, because labels keep clear of all else.
    pub(crate) fn is_steady(&self) -> bool {
        match self {
            Self::Title(_) | Self::Keys(_) => true,
            // A single client counts milliseconds, and so does a crowd that waits.
            Self::Client(client) => client.name.is_empty() && client.voice == Voice::Calm,
            _ => false,
        }
    }
}

const fn is_above_ground(mark: &Mark) -> bool {
    matches!(mark, Mark::Strip(_) | Mark::Flight(_) | Mark::Swarm(_) | Mark::Node(_))
}

const fn is_node(mark: &Mark) -> bool {
    matches!(mark, Mark::Node(_))
}

impl Scene {
    pub(crate) fn layers(&self) -> Layers<'_> {
        let first = self.marks.iter().position(is_node).unwrap_or(0);
        let end = self.marks.iter().rposition(is_node).map_or(0, |last| last + 1);
        let (below, front) = self.marks.split_at(end);
        let (below, nodes) = below.split_at(first);
        let ground = below.iter().position(is_above_ground).unwrap_or(below.len());
        let (ground, messages) = below.split_at(ground);
        Layers { ground, messages, nodes, front }
    }

    /// Adds marks in front of the clusters, but behind all logs, messages and nodes.
    pub(crate) fn add_to_ground(&mut self, marks: impl IntoIterator<Item = Mark>) {
        let end = self.marks.iter().position(is_above_ground).unwrap_or(self.marks.len());
        self.marks.splice(end..end, marks);
    }

    /// Moves messages behind the nodes, so that they do not cover names and crowns. Only those that the user
    /// looks at stay in front.
    pub(crate) fn sink_messages(&mut self) {
        let sinks = |mark: &mut Mark| match mark {
            Mark::Flight(flight) => {
                !(flight.selected || flight.hovered || flight.held || flight.fare != FlightState::Flying)
            }
            _ => false,
        };
        let sunk: Vec<Mark> = self.marks.extract_if(.., sinks).collect();
        let nodes = self.marks.iter().position(is_node).unwrap_or(self.marks.len());
        self.marks.splice(nodes..nodes, sunk);
    }

    /// Whether both scenes have the same backdrop: the layers that a renderer can keep.
    #[must_use]
    pub fn has_backdrop_of(&self, other: &Self) -> bool {
        let own = self.layers();
        let others = other.layers();
        let same = |own: &[Mark], others: &[Mark]| {
            own.len() == others.len() && own.iter().zip(others).all(|(a, b)| looks_same(a, b))
        };
        (self.width, self.height, self.theme) == (other.width, other.height, other.theme)
            && self.unit == other.unit
            && (&self.cue, &self.light) == (&other.cue, &other.light)
            && same(own.ground, others.ground)
            && same(own.nodes, others.nodes)
            && own.steady_labels().eq(others.steady_labels())
    }
}

/// Whether two marks have the same part in the backdrop. Timers are in front of it.
fn looks_same(a: &Mark, b: &Mark) -> bool {
    match (a, b) {
        (Mark::Node(a), Mark::Node(b)) if a.ring != b.ring => {
            a.ring.is_some() == b.ring.is_some() && NodeMark { ring: b.ring, ..a.clone() } == *b
        }
        _ => a == b,
    }
}

#[cfg(test)]
mod tests {
    use recraft_lesson::Cue;
    use recraft_sim::command::Command;
    use recraft_sim::presets::Preset;
    use recraft_sim::world::World;

    use crate::compose::{frame, still};
    use crate::motion::Motion;
    use crate::scene::Mark;
    use crate::view::{BoardView, View};

    #[test]
    fn the_backdrop_stays_while_clients_write() {
        stays(View::sized(1440.0, 560.0));
    }

    #[test]
    fn the_backdrop_of_the_board_stays_while_clients_write() {
        stays(View { board: Some(BoardView::default()), ..View::sized(1440.0, 560.0) });
    }

    #[test]
    fn a_new_title_needs_a_new_backdrop() {
        let world = World::new(Preset::FiveByFive.run(1).setup);
        let before = still(&world, &View::sized(1440.0, 560.0));
        let mut after = before.clone();
        for mark in &mut after.marks {
            if let Mark::Title(title) = mark {
                title.epoch = "epoch 1".into();
            }
        }
        assert!(!after.has_backdrop_of(&before));
    }

    fn stays(view: View) {
        let mut world = World::new(Preset::FiveByFive.run(1).setup);
        world.command(Command::Load { clients: 20, pause_us: 30_000 }).unwrap();
        let mut motion = Motion::new();
        let mut next = || {
            world.run_until(world.now_us() + 16_000);
            frame(&world, &view, &Cue::default(), &mut motion, 0.016)
        };
        let scenes: Vec<_> = std::iter::repeat_with(&mut next).skip(200).take(60).collect();
        for pair in scenes.windows(2) {
            assert!(pair[0].marks != pair[1].marks && pair[0].has_backdrop_of(&pair[1]));
        }
    }
}
