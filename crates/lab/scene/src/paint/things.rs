//! Draws things: fruit, and labels with a value. They have a rim, so that a red apple is never an alarm, and a blue
//! plum is never a cluster.

use crate::geometry::{Point, Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::{Colour, Ink};
use crate::scene::{BOLD, Broken, Loose};
use crate::text::{clip, width};
use crate::thing::{Fruit, Presence, Thing};

use super::{Brush, Font, Stroke};

/// A curve in a box from -12 to 12: its start, and for each piece the control point and the end.
type Curve = ([f32; 2], &'static [[f32; 4]]);

const APPLE: Curve = (
    [0.0, -5.0],
    &[
        [4.0, -9.0, 8.0, -6.0],
        [12.0, -2.0, 9.0, 4.0],
        [6.0, 11.0, 2.5, 9.5],
        [0.0, 8.5, -2.5, 9.5],
        [-6.0, 11.0, -9.0, 4.0],
        [-12.0, -2.0, -8.0, -6.0],
        [-4.0, -9.0, 0.0, -5.0],
    ],
);
const CHERRY: Curve = (
    [0.0, -3.5],
    &[[7.0, -3.5, 7.0, 3.0], [6.5, 10.0, 0.0, 10.0], [-6.5, 10.0, -7.0, 3.0], [-7.0, -3.5, 0.0, -3.5]],
);
const LEMON: Curve = (
    [-11.5, 1.5],
    &[
        [-11.5, 0.0, -9.0, -1.0],
        [-6.5, -6.5, 0.0, -6.5],
        [6.5, -6.5, 9.0, -1.0],
        [14.0, 1.5, 9.0, 4.0],
        [6.5, 9.5, 0.0, 9.5],
        [-6.5, 9.5, -9.0, 4.0],
        [-11.5, 3.0, -11.5, 1.5],
    ],
);
const PEAR: Curve = (
    [0.0, -9.5],
    &[
        [2.5, -9.5, 3.0, -5.5],
        [3.5, -2.0, 6.0, 1.0],
        [10.0, 10.5, 0.0, 10.5],
        [-10.0, 10.5, -6.0, 1.0],
        [-3.5, -2.0, -3.0, -5.5],
        [-2.5, -9.5, 0.0, -9.5],
    ],
);
/// The right half of a broken apple. The left half is its mirror image, but the crack is not.
const HALF: Curve = (
    [0.0, -5.0],
    &[[4.0, -9.0, 8.0, -6.0], [12.0, -2.0, 9.0, 4.0], [6.0, 11.0, 2.5, 9.5], [1.0, 8.9, 0.0, 8.9]],
);
const CRACK: [[f32; 2]; 3] = [[-1.6, 5.0], [1.6, 1.0], [-1.6, -2.0]];

/// The outline of a fruit, and the lines on it.
const fn curves(fruit: Fruit) -> (Curve, &'static [Curve]) {
    match fruit {
        Fruit::Apple => (
            APPLE,
            &[
                ([0.0, -5.5], &[[0.0, -9.0, 2.0, -11.5]]),
                ([2.0, -8.5], &[[5.0, -12.5, 9.0, -10.5], [6.5, -7.0, 2.0, -8.5]]),
            ],
        ),
        Fruit::Banana => (
            (
                [-9.0, -9.0],
                &[
                    [-4.0, -9.0, -5.0, -6.0],
                    [-4.0, 3.0, 8.0, 3.0],
                    [11.0, 3.0, 10.5, 6.0],
                    [6.0, 12.0, -2.0, 9.5],
                    [-11.0, 6.0, -9.5, -6.0],
                ],
            ),
            &[([-8.0, -9.0], &[[-8.0, -9.0, -8.5, -11.5]])],
        ),
        Fruit::Cherry => (CHERRY, &[([0.0, -3.0], &[[0.0, -9.5, 7.5, -11.5]])]),
        Fruit::Kiwi => (
            (
                [-10.5, 1.5],
                &[
                    [-10.5, -7.5, 0.0, -7.5],
                    [10.5, -7.5, 10.5, 1.5],
                    [10.5, 10.0, 0.0, 10.0],
                    [-10.5, 10.0, -10.5, 1.5],
                ],
            ),
            &[
                ([-3.0, 1.5], &[[0.0, -3.0, 3.0, 1.5], [0.0, 5.5, -3.0, 1.5]]),
                ([-6.5, 1.5], &[[-6.5, 1.5, -6.4, 1.5]]),
                ([6.5, 1.5], &[[6.5, 1.5, 6.6, 1.5]]),
                ([0.0, -4.0], &[[0.0, -4.0, 0.1, -4.0]]),
                ([0.0, 7.0], &[[0.0, 7.0, 0.1, 7.0]]),
            ],
        ),
        Fruit::Lemon => (LEMON, &[]),
        Fruit::Pear => (PEAR, &[([0.0, -9.5], &[[0.0, -11.0, -2.0, -12.0]])]),
        Fruit::Plum => (
            (
                [1.0, -7.0],
                &[
                    [8.5, -7.5, 7.5, 2.0],
                    [6.0, 9.5, -1.5, 11.0],
                    [-8.0, 8.5, -7.2, 1.0],
                    [-6.0, -7.0, 1.0, -7.0],
                ],
            ),
            &[([1.0, -7.0], &[[-3.0, 0.0, 0.0, 5.5]]), ([1.0, -7.0], &[[1.0, -10.0, 3.5, -11.5]])],
        ),
        Fruit::Quince => (
            (
                [0.0, -8.0],
                &[
                    [4.5, -8.0, 4.5, -3.5],
                    [10.5, -1.0, 9.5, 5.0],
                    [8.0, 10.5, 0.0, 10.0],
                    [-8.0, 10.5, -9.5, 5.0],
                    [-10.5, -1.0, -4.5, -3.5],
                    [-4.5, -8.0, 0.0, -8.0],
                ],
            ),
            &[
                ([0.0, -8.0], &[[0.0, -10.0, 1.5, -12.0]]),
                ([1.0, -9.5], &[[5.0, -12.5, 7.5, -10.5], [5.0, -7.5, 1.0, -9.5]]),
            ],
        ),
    }
}

/// The place of a thing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Place {
    pub(crate) at: Point,
    /// The side of a fruit. Labels are lower.
    pub(crate) size: f32,
    /// The greatest width of a label.
    pub(crate) room: f32,
    /// The colour of what is not there.
    pub(crate) ghost: Ink,
    pub(crate) alpha: f32,
    /// Whether a label grows until its value has the size of words.
    pub(crate) is_large: bool,
}

impl Place {
    pub(crate) const fn new(at: Point, size: f32, room: f32) -> Self {
        Self { at, size, room, ghost: Ink::Muted, alpha: 1.0, is_large: false }
    }
}

/// A thing with less opacity has no letters.
const FADED: f32 = 0.5;
/// The height of a label, relative to a fruit.
const LABEL: f32 = 0.62;

pub(crate) fn thing(thing: &Thing, place: Place, brush: &mut dyn Brush) {
    match thing.fruit {
        Some(fruit) => draw_fruit(fruit, thing, place, brush),
        None => label(thing, place, brush),
    }
}

pub(super) fn loose(loose: &Loose, brush: &mut dyn Brush) {
    thing(
        &loose.thing,
        Place { alpha: loose.alpha, ..Place::new(loose.at, loose.size, 2.1 * loose.size) },
        brush,
    );
}

/// The width that a thing needs.
pub(crate) fn breadth(thing: &Thing, size: f32) -> f32 {
    match thing.fruit {
        Some(_) => size,
        None => {
            let high = LABEL * size;
            (BOLD * width(&thing.value, LABEL * high) + high).max(1.15 * high)
        }
    }
}

fn trace((from, to): Curve, place: Place, brush: &mut dyn Brush) {
    let at = |x: f32, y: f32| place.at.plus(pt(x, y).times(place.size / 24.0));
    brush.move_to(at(from[0], from[1]));
    for &[cx, cy, x, y] in to {
        brush.quad_to(at(cx, cy), at(x, y));
    }
}

/// The width of the lines of a fruit.
fn pen(size: f32) -> f32 {
    (1.25 * size / 24.0).clamp(1.3, 4.0)
}

fn draw_fruit(fruit: Fruit, thing: &Thing, place: Place, brush: &mut dyn Brush) {
    let (outline, lines) = curves(fruit);
    let pen = pen(place.size);
    let alpha = place.alpha;
    brush.begin();
    trace(outline, place, brush);
    brush.close();
    match thing.presence {
        Presence::Coming => {
            return brush.stroke(Stroke::new(place.ghost, pen).dashed(2.2 * pen, 2.2 * pen).alpha(alpha));
        }
        Presence::Gone => {
            let corner = pt(0.44, -0.44).times(place.size);
            brush.line(place.at.minus(corner), place.at.plus(corner));
            return brush.stroke(Stroke::new(place.ghost, pen).alpha(alpha));
        }
        Presence::Kept | Presence::Open | Presence::Saved => {}
    }
    brush.stroke(Stroke::new(Ink::OnSolid, 0.2 * place.size).alpha(alpha));
    let colour = thing.colour.map_or(Ink::OnSolid, Ink::Value);
    let open = thing.presence != Presence::Kept;
    brush.fill(if open { Ink::OnSolid } else { colour }, alpha);
    if thing.presence == Presence::Saved {
        brush.fill(colour, 0.55 * alpha);
    }
    let pale = matches!(thing.colour, None | Some(Colour::White));
    brush.stroke(match (open, pale) {
        (true, true) => Stroke::new(Ink::Muted, 2.2 * pen).alpha(alpha),
        (true, false) => Stroke::new(colour, 2.2 * pen).alpha(alpha),
        (false, _) => Stroke::new(Ink::Text, pen).alpha(alpha),
    });
    brush.begin();
    // On these two, the lines are in the place of the value.
    if !(thing.is_written() && matches!(fruit, Fruit::Kiwi | Fruit::Plum)) {
        lines.iter().for_each(|&line| trace(line, place, brush));
    }
    brush.stroke(Stroke::new(Ink::Text, if open { pen } else { 1.15 * pen }).alpha(alpha));
    // A text has no alpha, so it is left out when its box has nearly faded.
    if thing.is_written() && alpha > FADED {
        let middle = place.at.plus(pt(0.0, 0.08 * place.size));
        brush.text(&thing.value, middle, Font::middle(Ink::Text, 0.42 * place.size).bold());
    }
}

/// A label with a value on it, like that of a suitcase.
fn label(thing: &Thing, place: Place, brush: &mut dyn Brush) {
    let least = if place.is_large { LEAST_LETTERS } else { 0.0 };
    let high = (LABEL * place.size).max(1.25 * least);
    let wished = (LABEL * high).max(least);
    let at = place.at;
    let alpha = place.alpha;
    let room = place.room.max(1.15 * high);
    // A bare “1” could be a term or an index.
    let named = thing.key.map(|key| Thing { value: format!("{key}={}", thing.value), ..thing.clone() });
    let named = named.filter(|named| BOLD * width(&named.value, LEAST_LETTERS) + 0.6 * high + 2.0 <= room);
    let thing = named.as_ref().unwrap_or(thing);
    let hole = BOLD * width(&thing.value, wished) + high <= room && thing.value.chars().count() > 1;
    let edge = if hole { high } else { 0.6 * high };
    // The text becomes smaller before it becomes shorter.
    let fitting = (room - edge) / (BOLD * width(&thing.value, 1.0)).max(0.1);
    let size = wished.min(fitting.max(LEAST_LETTERS));
    // A text that has shrunk to fit exactly must not be cut because of a rounding error.
    let mut text =
        if size <= fitting { thing.value.clone() } else { clip(&thing.value, size, (room - edge) / BOLD) };
    if text == "…" {
        // With dots alone, all values would look equal.
        text = thing.initial().value;
    }
    let wide = (BOLD * width(&text, size) + edge).clamp(1.15 * high, room);
    let frame = Rect::new(at.x - wide / 2.0, at.y - high / 2.0, wide, high);
    let ([a, b, c, d], cut) = (frame.corners(), 0.3 * high);
    brush.begin();
    brush.polygon(&[
        a.plus(pt(cut, 0.0)),
        b,
        c,
        d.plus(pt(cut, 0.0)),
        d.minus(pt(0.0, cut)),
        a.plus(pt(0.0, cut)),
    ]);
    let pen = (0.065 * high).max(1.4);
    let is_there = matches!(thing.presence, Presence::Kept | Presence::Open | Presence::Saved);
    let dark = thing.look == 1 && thing.presence == Presence::Kept;
    let (paper, ink) = if dark { (Ink::Text, Ink::OnSolid) } else { (Ink::OnSolid, Ink::Text) };
    let ink = if thing.presence == Presence::Kept { ink } else { Ink::Muted };
    if is_there {
        brush.stroke(Stroke::new(Ink::OnSolid, 4.0 * pen).alpha(alpha));
        brush.fill(paper, alpha);
    }
    let line = Stroke::new(if is_there { Ink::Text } else { place.ghost }, pen).alpha(alpha);
    brush.stroke(match thing.presence {
        Presence::Kept | Presence::Gone => line,
        Presence::Open | Presence::Saved => Stroke { ink: Ink::Muted, ..line },
        Presence::Coming => line.dashed(3.0 * pen, 3.0 * pen),
    });
    if thing.presence == Presence::Gone {
        brush.begin();
        brush.line(d, b);
        brush.stroke(line);
    }
    if is_there && thing.look == 2 {
        let y = d.y - 0.13 * high;
        brush.begin();
        brush.line(pt(a.x + cut, y), pt(b.x - 0.1 * high, y));
        brush.stroke(Stroke::new(ink, 0.09 * high).alpha(alpha));
    }
    if hole {
        brush.disc(pt(a.x + 0.3 * high, at.y), 0.1 * high, ink, alpha);
    }
    let up = if thing.look == 2 { 0.05 * high } else { 0.0 };
    let middle = at.plus(pt(if hole { 0.17 } else { 0.05 } * high, -up));
    if alpha > FADED {
        brush.text(&text, middle, Font::middle(ink, size).bold());
    }
}

/// A fruit that breaks, or two labels that do not fit together.
pub(super) fn broken(broken: &Broken, brush: &mut dyn Brush) {
    let Broken { at, size, ref values, parted } = *broken;
    let pen = pen(size);
    let place = Place::new(at, size, 1.3 * size);
    if values[0].fruit != Some(Fruit::Apple) {
        for (side, value) in [(-1.0, &values[0]), (1.0, &values[1])] {
            let at = at.plus(pt(side * 0.22 * size, side * 0.17 * size));
            thing(value, Place { at, size: 0.55 * size, ..place }, brush);
        }
        return;
    }
    brush.begin();
    trace(APPLE, place, brush);
    brush.close();
    brush.fill(Ink::OnSolid, 1.0);
    brush.stroke(Stroke::new(Ink::OnSolid, 0.2 * size));
    for (side, value) in [(-1.0, &values[0]), (1.0, &values[1])] {
        let at = |x: f32, y: f32| at.plus(pt(x + 1.3 * side * parted, y).times(size / 24.0));
        let (from, to) = HALF;
        brush.begin();
        brush.move_to(at(side * from[0], from[1]));
        to.iter().for_each(|&[cx, cy, x, y]| brush.quad_to(at(side * cx, cy), at(side * x, y)));
        CRACK.iter().for_each(|&[x, y]| brush.line_to(at(x, y)));
        brush.close();
        brush.fill(value.colour.map_or(Ink::OnSolid, Ink::Value), 1.0);
        brush.stroke(Stroke::new(Ink::Text, pen));
        if value.is_written() {
            brush.text(&value.value, at(5.2 * side, 1.0), Font::middle(Ink::Text, 0.26 * size).bold());
        }
    }
    brush.begin();
    curves(Fruit::Apple).1.iter().for_each(|&line| trace(line, place, brush));
    brush.stroke(Stroke::new(Ink::Text, 1.15 * pen));
}
