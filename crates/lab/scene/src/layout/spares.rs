//! The strip beside the clusters, for the nodes that belong to none.

use recraft_i18n::t;

use crate::geometry::Rect;
use crate::subject::{Node, Role, Subject};
use crate::text::width;

use super::{Places, Plan, Scale, Spot, along, is_wide};

/// The height of a line of a label, relative to the text size.
pub(crate) const LABEL_LINE: f32 = 1.25;
/// A name up to this width fits into the smallest ring of the strip. Relative to the text size.
const NAME_IN_RING: f32 = 1.4;
/// The room on both sides of a label together, in pixels.
const BESIDE_LABEL: f32 = 6.0;

fn has_long_name(node: &Node, subject: &Subject) -> bool {
    subject.names.written().contains_key(&node.id) && width(&node.name, 1.0) > NAME_IN_RING
}

/// The lines below a node of the strip: its name if the ring may be too small for it, and why it is there.
pub(crate) fn label(node: &Node, subject: &Subject) -> Vec<String> {
    // A node that does not know of its removal has a large ring, and an island with its own label.
    if node.member_of.is_some() || node.is_unaware_spare() {
        return Vec::new();
    }
    let mut lines = Vec::new();
    if has_long_name(node, subject) {
        lines.push(node.name.clone());
    }
    if node.is_removed {
        lines.push(t!("removed").to_owned());
    } else if node.role == Role::Spare && !lines.is_empty() {
        lines.push(t!("spare").to_owned());
    }
    lines
}

/// The room that the largest label needs, relative to the text size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct LabelSize {
    width: f32,
    height: f32,
}

impl LabelSize {
    pub(super) fn of(subject: &Subject) -> Self {
        let word = width(t!("removed"), 1.0);
        let long_names = subject.nodes.iter().filter(|node| has_long_name(node, subject));
        // Any of these nodes may come here. With the same room all the time, the names of members keep their form.
        if let Some(name) = long_names.map(|node| width(&node.name, 1.0)).reduce(f32::max) {
            return Self { width: name.max(word).max(width(t!("spare"), 1.0)), height: 2.0 * LABEL_LINE };
        }
        if subject.nodes.iter().any(|node| node.is_removed && !node.is_unaware_spare()) {
            return Self { width: word, height: LABEL_LINE };
        }
        Self::default()
    }
}

/// The sizes of the strip, in pixels.
#[derive(Clone, Copy, Debug)]
pub(super) struct Strip {
    /// Its width at the side of the stage, or its height at the bottom.
    pub(super) breadth: f32,
    /// The part of the breadth that is for rings.
    for_rings: f32,
    /// The room for each label. It is zero if there are no labels, or too many for the strip.
    label_width: f32,
    label_height: f32,
}

impl Strip {
    pub(super) fn of(plan: &Plan, size: (f32, f32), ring: f32, word: f32) -> Self {
        let for_rings = if plan.has_unaware_spare { 2.5 } else { 1.02 } * ring;
        let plain = Self { breadth: for_rings, for_rings, label_width: 0.0, label_height: 0.0 };
        if plan.spare_labels == LabelSize::default() {
            return plain;
        }
        let label_width = plan.spare_labels.width * word + BESIDE_LABEL;
        let label_height = plan.spare_labels.height * word;
        let (breadth, pitch, length) = if is_wide(size) {
            (for_rings.max(label_width), 0.8 * for_rings + label_height, size.1)
        } else {
            (for_rings + label_height, label_width, size.0)
        };
        if pitch * plan.spares.len() as f32 > length {
            return plain;
        }
        Self { breadth, for_rings, label_width, label_height }
    }
}

/// Places the nodes that belong to no cluster in their strip, which has this area.
pub(super) fn add_spares(plan: &Plan, area: Rect, scale: &Scale, places: &mut Places) {
    let Strip { for_rings, label_width, label_height, .. } = scale.strip;
    let count = plan.spares.len();
    let is_upright = area.h > area.w;
    let length = if is_upright { area.h - 3.2 * scale.word } else { area.w };
    // On a tiny or hidden stage, the controls can cover more than the whole strip.
    let breadth = if label_height > 0.0 { for_rings } else { area.w.min(area.h).max(0.0) };
    let mut radius = (0.62 * places.radius).max(11.0).min(0.4 * breadth);
    let (mut least_pitch, mut pitch) = (2.2, 2.6);
    if plan.has_unaware_spare {
        radius = places.radius.min(0.29 * breadth);
        (least_pitch, pitch) = (3.2, 3.8);
    }
    radius = radius.min((length / (least_pitch * count as f32)).max(6.0));
    // In a row, labels must not read as one line.
    let gap = if label_width > 0.0 { scale.word } else { 0.0 };
    let pitch =
        if is_upright { pitch * radius + label_height } else { (pitch * radius).max(label_width + gap) };
    for (number, &node) in plan.spares.iter().enumerate() {
        let mut at = along(area, number, count, pitch, scale.word * 1.6);
        at.y -= label_height / 2.0;
        if is_upright && label_height > 0.0 {
            // An outline can reach into the strip, but the margin on the other side is free.
            at.x += scale.margin / 2.0;
        }
        places.spots.push(Spot { node, at, radius });
    }
}
