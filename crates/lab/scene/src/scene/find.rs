//! Finds marks in a picture.

use recraft_protocol::types::NodeId;

use crate::geometry::Rect;
use crate::subject::Subject;
use crate::view::{Target, View};

use super::{
    Ballots, Bridge, ClientMark, FlightMark, Hull, Island, Keys, Light, Link, ManagerMark, Mark, NodeMark,
    Scene, Seam, Speck, Strip, Title, Words,
};

impl Scene {
    /// An empty stage. `unit` is the radius of a member's ring.
    pub(crate) fn new(view: &View, unit: f32) -> Self {
        Self { width: view.width, height: view.height, theme: view.theme, unit, ..Self::default() }
    }

    /// An empty stage in the light of the subject's caption.
    pub(crate) fn lit(subject: &Subject, view: &View, unit: f32) -> Self {
        Self { cue: subject.cue.clone(), light: Light::of(subject, view), ..Self::new(view, unit) }
    }

    /// The same stage in the same light, with only these marks.
    #[must_use]
    pub fn with_only(&self, marks: Vec<Mark>) -> Self {
        Self { marks, cue: self.cue.clone(), light: self.light.clone(), ..*self }
    }

    /// The whole stage.
    pub(crate) const fn frame(&self) -> Rect {
        Rect::new(0.0, 0.0, self.width, self.height)
    }

    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&NodeMark> {
        self.nodes().find(|node| node.id == id)
    }

    pub fn nodes(&self) -> impl Iterator<Item = &NodeMark> {
        self.marks.iter().filter_map(|mark| if let Mark::Node(node) = mark { Some(node) } else { None })
    }

    pub fn strips(&self) -> impl Iterator<Item = &Strip> {
        self.marks.iter().filter_map(|mark| if let Mark::Strip(strip) = mark { Some(strip) } else { None })
    }

    pub fn hulls(&self) -> impl Iterator<Item = &Hull> {
        self.marks.iter().filter_map(|mark| if let Mark::Hull(hull) = mark { Some(hull) } else { None })
    }

    pub fn islands(&self) -> impl Iterator<Item = &Island> {
        self.marks.iter().filter_map(|mark| if let Mark::Island(it) = mark { Some(it) } else { None })
    }

    pub fn ballots(&self) -> impl Iterator<Item = &Ballots> {
        self.marks.iter().filter_map(|mark| if let Mark::Ballots(it) = mark { Some(it) } else { None })
    }

    pub fn seams(&self) -> impl Iterator<Item = &Seam> {
        self.marks.iter().filter_map(|mark| if let Mark::Seam(seam) = mark { Some(seam) } else { None })
    }

    pub fn flights(&self) -> impl Iterator<Item = &FlightMark> {
        self.marks.iter().filter_map(|mark| if let Mark::Flight(flight) = mark { Some(flight) } else { None })
    }

    /// The messages that are drawn together with similar ones.
    pub(crate) fn specks(&self) -> impl Iterator<Item = &Speck> {
        self.marks.iter().flat_map(|mark| if let Mark::Swarm(swarm) = mark { &swarm.specks[..] } else { &[] })
    }

    pub fn clients(&self) -> impl Iterator<Item = &ClientMark> {
        self.marks.iter().filter_map(|mark| if let Mark::Client(client) = mark { Some(client) } else { None })
    }

    #[must_use]
    pub fn manager(&self) -> Option<&ManagerMark> {
        self.marks.iter().find_map(|mark| if let Mark::Manager(it) = mark { Some(it) } else { None })
    }

    pub fn titles(&self) -> impl Iterator<Item = &Title> {
        self.marks.iter().filter_map(|mark| if let Mark::Title(title) = mark { Some(title) } else { None })
    }

    /// The pieces of the key line, in order.
    pub fn keys(&self) -> impl Iterator<Item = &Keys> {
        self.marks.iter().filter_map(|mark| if let Mark::Keys(keys) = mark { Some(keys) } else { None })
    }

    pub fn bridges(&self) -> impl Iterator<Item = &Bridge> {
        self.marks.iter().filter_map(|mark| if let Mark::Bridge(bridge) = mark { Some(bridge) } else { None })
    }

    pub fn links(&self) -> impl Iterator<Item = &Link> {
        self.marks.iter().filter_map(|mark| if let Mark::Link(link) = mark { Some(link) } else { None })
    }

    /// The texts that do not belong to another mark.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        self.marks.iter().filter_map(|mark| if let Mark::Words(words) = mark { Some(words) } else { None })
    }

    /// The area of an item: a node with its ring, or the outline of a cluster. `None` for all other items,
    /// and for items that are not on the stage.
    #[must_use]
    pub fn bounds_of(&self, target: Target) -> Option<Rect> {
        match target {
            Target::Node(id) => {
                let node = self.node(id)?;
                Some(Rect::square(node.at, 1.12 * node.radius))
            }
            Target::Cluster(id) => {
                let hulls = self.hulls().filter(|hull| hull.cluster == id);
                hulls.map(|hull| Rect::around(&hull.outline)).reduce(|a, b| a.joined(&b))
            }
            _ => None,
        }
    }
}
