//! Draws the key line, the titles of groups, and the bridges between clusters that merge.

use crate::geometry::{Point, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Align, BOLD, Bridge, Keys, Mood, State, Title};
use crate::text::{clip, width};

use super::things::{Place, thing};
use super::{Brush, Face, Stroke};

/// A piece of the key line, in the colour of its cluster. It is pale if no node answers for these keys. The first
/// key is on the border, like a mark on a ruler.
pub(super) fn keys(keys: &Keys, brush: &mut dyn Brush) {
    let Keys { frame, hue, size, .. } = *keys;
    if frame.w < 2.0 {
        return;
    }
    let word = Ink::cluster(hue, 2, Tone::Word);
    let solid = Ink::cluster(hue, 0, Tone::Solid);
    brush.begin();
    brush.rect(frame);
    brush.fill(if keys.served { solid } else { Ink::cluster(hue, 2, Tone::Tint) }, 1.0);
    if !keys.served {
        let line = frame.grown(-0.75);
        brush.begin();
        brush.rect(line);
        brush.stroke(Stroke::new(Ink::cluster(hue, 4, Tone::Line), 1.5));
    }
    let ink = if keys.served { Ink::OnSolid } else { word };
    let name = clip(&keys.name, size, frame.w - 0.5 * size);
    if keys.things.is_empty() {
        brush.text(&name, frame.centre(), Face::middle(ink, size).bold());
    } else {
        let face = Face { size, bold: true, align: Align::Start, ink };
        brush.text(&name, pt(keys.name_from(), frame.centre().y), face);
        data(keys, ink, brush);
    }
    if let Some((from, plate)) = keys.plate() {
        let is_handle = keys.grip.is_some();
        brush.plate(plate, 99.0, Ink::Stage, 1.0);
        let line = Stroke::new(Ink::Text, 1.5);
        brush.stroke(match (is_handle, keys.planned) {
            (true, _) => Stroke::new(Ink::Accent, 3.0),
            (false, true) => line.dashed(3.5, 3.5),
            (false, false) => line,
        });
        let text = if is_handle { format!("\u{2039} {from} \u{203a}") } else { from };
        brush.text(&text, plate.centre(), Face::middle(Ink::Text, size).bold());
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
        let face = Face { size, bold: false, align: Align::Start, ink };
        brush.text(&text, pt(left + side + 0.1 * size, middle.y), face);
    }
}

/// What a group does, or else its name and epoch.
pub(super) fn title(title: &Title, brush: &mut dyn Brush) {
    let word = Ink::cluster(title.hue, 2, Tone::Word);
    if let Some(state) = &title.state {
        return says(title, state, word, brush);
    }
    brush.text(&title.words(), title.at, Face::middle(word, title.size).bold());
}

/// A statement in a frame, after the votes that it is about. Filled frames are for groups that answer their clients.
fn says(title: &Title, state: &State, word: Ink, brush: &mut dyn Brush) {
    let size = title.size;
    let (ground, line, ink) = match state.mood {
        Mood::Serves => {
            (Ink::cluster(title.hue, 0, Tone::Solid), Ink::cluster(title.hue, 0, Tone::Solid), Ink::OnSolid)
        }
        Mood::Waits => (Ink::Patience, Ink::PatienceLine, Ink::Text),
        Mood::Plans => (Ink::Stage, word, word),
    };
    brush.plate(title.room(), 99.0, ground, 1.0);
    brush.stroke(Stroke::new(line, 1.75));
    votes_and_text(state, title.at.minus(pt(state.width(size) / 2.0, 0.0)), size, (word, ink), brush);
}

/// The votes of a state and its text, from this point to the right.
fn votes_and_text(state: &State, from: Point, size: f32, (word, ink): (Ink, Ink), brush: &mut dyn Brush) {
    let mut left = from.x;
    if let Some((given, of)) = state.votes {
        let pitch = State::PITCH * size;
        for place in 0..of {
            let at = pt(left + pitch * (place as f32 + 0.5), from.y);
            brush.disc(at, 0.38 * size, if place < given { word } else { Ink::Stage }, 1.0);
            brush.stroke(Stroke::new(word, 1.75));
        }
        left += pitch * of as f32 + State::GAP * size;
    }
    let middle = pt(left + BOLD * width(&state.text, size) / 2.0, from.y);
    brush.text(&state.text, middle, Face::middle(ink, size).bold());
}

/// A box between two clusters. It is dashed until the merge is decided.
pub(super) fn bridge(bridge: &Bridge, brush: &mut dyn Brush) {
    let Bridge { frame, size, .. } = *bridge;
    brush.plate(frame, 6.0, Ink::Stage, 1.0);
    let stroke = Stroke::new(Ink::Text, 2.5);
    brush.stroke(if bridge.decided { stroke } else { stroke.dashed(7.0, 6.0) });
    let line = |offset: f32| -> Point { frame.centre().plus(pt(0.0, offset * size)) };
    let large = Face::middle(Ink::Text, 1.2 * size).bold();
    if bridge.detail.is_empty() {
        return brush.text(&bridge.text, line(0.0), large);
    }
    brush.text(&bridge.text, line(-0.6), large);
    brush.text(
        &bridge.detail,
        line(0.75),
        Face::middle(Ink::Text, (0.8 * size).max(crate::layout::LEAST_LETTERS)),
    );
}
