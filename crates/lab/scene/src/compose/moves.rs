//! What a move of the reader adds to the picture: a glow around what they must press, and a note that time waits.
//!
//! The page puts a real button on each target. [`Scene::area_of`] says where.

use recraft_i18n::t;
use recraft_lesson::Spot;
use recraft_protocol::types::NodeId;

use super::labels::{Placer, Rank};
use crate::geometry::{Rect, pt};
use crate::palette::Ink;
use crate::scene::{Ballots, Halo, HaloShape, Mark, Scene, Words};
use crate::subject::Subject;

/// The gap between a target and its orange ring, the ring, and the soft glow around it, in pixels.
const GAP: f32 = 4.0;
const RING: f32 = 3.5;
const GLOW: f32 = 10.0;
/// The radius of a target that has no size of its own: a message, or the line of a cut.
const SMALL: f32 = 12.0;
const NOTE_SIZE: f32 = 15.0;

pub(super) fn glow(scene: &mut Scene) {
    let mut halos = Vec::new();
    let mut behind_cut = None;
    for press in scene.cue.your_move.iter().flat_map(|your_move| &your_move.guided) {
        let Some(area) = scene.area_of(press.spot) else { continue };
        if let Spot::Cut(_) = press.spot {
            // The cut must stay a red line, so it only gets the glow, behind it.
            let shape = HaloShape::Circle { at: area.centre(), radius: area.w / 2.0 - GLOW };
            behind_cut = Some(Mark::Halo(Halo { shape, ink: Ink::Accent, width: 2.0 * GLOW, alpha: 0.3 }));
            continue;
        }
        let shape = |gap: f32| match press.spot {
            Spot::Client(_) | Spot::Manager | Spot::And | Spot::Rule => HaloShape::Frame(area.grown(gap)),
            _ => HaloShape::Circle { at: area.centre(), radius: area.w / 2.0 + gap },
        };
        halos.push(Mark::Halo(Halo {
            shape: shape(GAP + RING),
            ink: Ink::Patience,
            width: GLOW,
            alpha: 0.9,
        }));
        halos.push(Mark::Halo(Halo { shape: shape(GAP), ink: Ink::Accent, width: RING, alpha: 1.0 }));
    }
    // A crown stays in front of the ring.
    scene.add_to_ground(halos);
    if let Some(place) = scene.marks.iter().position(|mark| matches!(mark, Mark::Cut(_))) {
        scene.marks.splice(place..place, behind_cut);
    }
}

/// The note stands in the lower part of a single cluster. If it could cross a line there, it stands outside.
pub(super) fn time_waits(subject: &Subject, scene: &Scene, placer: &mut Placer) {
    let text = match &subject.cue.your_move {
        Some(your_move) if your_move.awaits_run => t!("Time waits until you press Run"),
        Some(your_move) if your_move.time_waits => t!("Time waits for you"),
        _ => return,
    };
    let Some(all) = scene.hulls().map(|hull| Rect::around(&hull.outline)).reduce(|a, b| a.joined(&b)) else {
        return;
    };
    let mut heights = vec![all.bottom() + NOTE_SIZE, all.y - NOTE_SIZE];
    if scene.hulls().count() == 1 && subject.partition.is_none() {
        heights.splice(0..0, [all.y + 0.87 * all.h, all.y + 0.93 * all.h]);
    }
    let note = |y| Mark::Words(Words::new(text, pt(all.centre().x, y), NOTE_SIZE, Ink::Muted));
    placer.offer(Rank::Client, heights.into_iter().map(note));
}

impl Scene {
    /// Where the reader presses a spot. `None` if the picture does not show it.
    #[must_use]
    pub fn area_of(&self, spot: Spot) -> Option<Rect> {
        match spot {
            Spot::Node(id) => self.node(id).map(|node| Rect::square(node.at, node.radius)),
            Spot::Cut(id) => self.cut_area(id),
            Spot::Client(id) => {
                self.clients().find(|client| client.id == id).map(|client| client.area().grown(2.0))
            }
            Spot::Message(id) => {
                let flight = self.flights().find(|flight| flight.id == id).map(|flight| flight.at);
                let at =
                    flight.or_else(|| self.specks().find(|speck| speck.id == id).map(|speck| speck.at))?;
                Some(Rect::square(at, SMALL))
            }
            Spot::Manager => self.manager().map(|manager| manager.frame),
            Spot::And => self.ballots().find_map(Ballots::and_area).or_else(|| self.switch_area()),
            Spot::Rule => self.switch_area(),
            Spot::Button => None,
        }
    }

    /// The ring around a node that is cut off, or else the middle of the longest piece of the line.
    fn cut_area(&self, node: NodeId) -> Option<Rect> {
        let cut =
            self.marks.iter().find_map(|mark| if let Mark::Cut(cut) = mark { Some(cut) } else { None })?;
        let at = self.node(node)?.at;
        let rings = cut.enclosures.iter().flat_map(|enclosure| &enclosure.rings);
        if let Some(ring) = rings.min_by(|a, b| a.at.distance(at).total_cmp(&b.at.distance(at))) {
            return Some(Rect::square(ring.at, ring.radius));
        }
        let (from, to) = cut.lines.iter().max_by(|a, b| a.0.distance(a.1).total_cmp(&b.0.distance(b.1)))?;
        Some(Rect::square(from.towards(*to, 0.5), SMALL))
    }

    /// The switch beside the note about a rule that is off.
    fn switch_area(&self) -> Option<Rect> {
        self.marks.iter().find_map(|mark| match mark {
            Mark::Switch { at, size, .. } => Some(Rect::centred(*at, 2.4 * size, 1.4 * size)),
            _ => None,
        })
    }
}
