//! Draws the key line, the titles of clusters, and the arrows between clusters that merge.

use crate::geometry::pt;
use crate::palette::{Ink, Tone};
use crate::scene::{Align, Bridge, Keys, Title};
use crate::text::{clip, width};

use super::things::{Place, thing};
use super::{Brush, Font, Stroke};

/// A piece of the key line, in the tint of its cluster. It is empty if no node answers for these keys. The first
/// key is on the border, like a mark on a ruler.
pub(super) fn keys(keys: &Keys, brush: &mut dyn Brush) {
    let Keys { frame, hue, size, .. } = *keys;
    if frame.w < 4.0 {
        return;
    }
    let ink = Ink::cluster(hue, 2, Tone::Word);
    let tint = Ink::cluster(hue, 2, Tone::Tint);
    brush.plate(frame.grown(-1.0), 0.4 * frame.h, if keys.served { tint } else { Ink::Stage }, 1.0);
    brush.stroke(Stroke::new(tint, 2.0));
    let name = clip(&keys.name, size, frame.right() - keys.name_from());
    if !keys.name.is_empty() {
        let face = Font { size, bold: false, align: Align::Start, ink };
        brush.text(&name, pt(keys.name_from(), frame.centre().y), face);
    }
    if !keys.things.is_empty() {
        data(keys, ink, brush);
    }
    if let Some((from, plate)) = keys.plate() {
        let is_handle = keys.grip.is_some();
        brush.plate(plate, 99.0, Ink::Stage, 1.0);
        let line = Stroke::new(Ink::Muted, 1.5);
        brush.stroke(match (is_handle, keys.planned) {
            (true, _) => Stroke::new(Ink::Accent, 3.0),
            (false, true) => line.dashed(3.5, 3.5),
            (false, false) => line,
        });
        let text = if is_handle { format!("\u{2039} {from} \u{203a}") } else { from };
        brush.text(&text, plate.centre(), Font::middle(Ink::Text, size).bold());
    }
}

/// The keys with their values, at equal distances.
fn data(keys: &Keys, ink: Ink, brush: &mut dyn Brush) {
    let size = keys.size;
    let more = (keys.more > 0).then(|| format!("+ {}", keys.more));
    let texts = keys.things.iter().map(|own| (own.key.as_str(), own.thing.as_ref()));
    for (place, (text, own)) in texts.chain(more.iter().map(|more| (more.as_str(), None))).enumerate() {
        let room = keys.room_of(place);
        let middle = room.centre().plus(pt(keys.things.get(place).map_or(0.0, |own| own.aside), 0.0));
        let side = if own.is_some() { 0.9 * room.h } else { 0.0 };
        let text = clip(text, size, room.w - side - 0.5 * size);
        let left = middle.x - (width(&text, size) + side) / 2.0;
        if let Some(own) = own {
            thing(own, Place::new(pt(left + side / 2.0, middle.y), 0.82 * room.h, side), brush);
        }
        let face = Font { size, bold: false, align: Align::Start, ink };
        brush.text(&text, pt(left + side + 0.1 * size, middle.y), face);
    }
}

/// The name in bold, the epoch after it, and the status.
pub(super) fn title(title: &Title, brush: &mut dyn Brush) {
    let ink = Ink::cluster(title.hue, 2, Tone::Word);
    let face = Font { size: title.size, bold: false, align: Align::Start, ink };
    let room = title.room();
    let from = pt(room.x, room.y + 0.6 * title.size);
    brush.text(&title.name, from, face.bold());
    if title.is_stacked {
        brush.text(&title.epoch, from.plus(pt(0.0, 1.1 * title.size)), face);
    } else if !title.epoch.is_empty() {
        brush.text(&title.after_name(), from.plus(pt(title.width_of_name(), 0.0)), face);
    }
    if let Some(status) = &title.status {
        brush.text(&status.text, status.at, Font { size: status.size, align: status.align, ..face });
    }
}

/// An arrow with a word, in the colour of the cluster that speaks.
pub(super) fn bridge(bridge: &Bridge, brush: &mut dyn Brush) {
    let Bridge { arrow: (from, to), hue, size, .. } = *bridge;
    let back = from.minus(to).direction().times(0.52 * size);
    let barb = back.left().times(0.85);
    brush.begin();
    brush.line(from, to);
    brush.line(to.plus(back).plus(barb), to);
    brush.line_to(to.plus(back).minus(barb));
    brush.stroke(Stroke::new(Ink::cluster(hue, 4, Tone::Line), 0.16 * size));
    if !bridge.text.is_empty() {
        // In a narrow gap, the word lies on the outlines.
        brush.plate(bridge.room(), 0.4 * size, Ink::Stage, 1.0);
        brush.text(&bridge.text, bridge.at, Font::middle(Ink::cluster(hue, 2, Tone::Word), size).bold());
    }
}
