//! Draws clients: a person, its name, and a bubble with what it says.

use crate::geometry::{Point, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, BOLD, ClientMark, Part, Voice};
use crate::text::width;

use super::things::{Place, breadth, thing};
use super::{Brush, Face, Stroke};

/// The size of a fruit and of a label, relative to the text size.
const FRUIT: f32 = 1.45;
const LABEL: f32 = 2.2;
/// The greatest width of a label, relative to the text size.
const LABEL_MAX: f32 = 6.5;

pub(super) fn client(client: &ClientMark, brush: &mut dyn Brush) {
    let at = client.at;
    let full = client.size / 0.95;
    person(client, brush);
    if client.says.is_empty() {
        return;
    }
    let parts: f32 = client.says.iter().map(|part| breadth_of(part, full, client.voice)).sum();
    let name = if client.name.is_empty() { 0.0 } else { BOLD * width(&client.name, 0.9 * full) + 0.3 * full };
    let edges = 0.9 * full;
    let free = client.room - 2.6 * full - edges;
    // If there is too little room, the letters become smaller, and then the name is left out.
    let letters = |taken: f32| (full * (free / (taken + 0.1)).min(1.0)).max(LEAST_LETTERS.min(full));
    let is_named = parts + name <= free || free / (parts + name) * full >= LEAST_LETTERS;
    let size = letters(parts + if is_named { name } else { 0.0 });
    let mut x = at.x + 1.05 * full;
    if is_named && name > 0.0 {
        let face = Face { size: 0.9 * full, bold: true, align: Align::Start, ink: Ink::Text };
        brush.text(&client.name, pt(x, at.y + 0.05 * full), face);
        x += name;
    }
    x += 0.5 * full;
    let wide = client.says.iter().map(|part| breadth_of(part, size, client.voice)).sum::<f32>() + edges;
    bubble(pt(x, at.y), wide, full, client.voice, brush);
    let mut left = x + edges / 2.0;
    for (place, part) in client.says.iter().enumerate() {
        let room = breadth_of(part, size, client.voice);
        match part {
            Part::Word(word) => {
                let alarm = client.voice == Voice::Wrong && place + 1 == client.says.len();
                let ink = if alarm { Ink::Alarm } else { Ink::Text };
                let face = Face { size, bold: client.voice != Voice::Calm, align: Align::Start, ink };
                brush.text(word, pt(left + 0.22 * size, at.y), face);
            }
            Part::Thing(own) => {
                let side = if own.fruit.is_some() { FRUIT } else { LABEL } * size;
                thing(own, Place::new(pt(left + room / 2.0, at.y), side, room), brush);
            }
        }
        left += room;
    }
    let why = (x + wide + 0.6 * full, 0.95 * full);
    if !client.why.is_empty() && why.0 + width(&client.why, why.1) < at.x - full + client.room {
        let face = Face { size: why.1, bold: false, align: Align::Start, ink: Ink::Muted };
        brush.text(&client.why, pt(why.0, at.y), face);
    }
}

impl ClientMark {
    /// By how much its bubble is too wide, even with the smallest letters and without its name.
    pub(crate) fn excess(&self) -> f32 {
        let full = self.size / 0.95;
        let says: f32 =
            self.says.iter().map(|part| breadth_of(part, LEAST_LETTERS.min(full), self.voice)).sum();
        says + 3.5 * full - self.room
    }

    /// The approximate width of its symbol and of everything that it says.
    pub(crate) fn breadth(&self) -> f32 {
        let full = self.size / 0.95;
        let says: f32 = self.says.iter().map(|part| breadth_of(part, full, self.voice)).sum();
        (says + BOLD * width(&self.name, 0.9 * full) + 3.8 * full).min(self.room)
    }
}

fn breadth_of(part: &Part, size: f32, voice: Voice) -> f32 {
    match part {
        Part::Word(word) => width(word, size) * if voice == Voice::Calm { 1.0 } else { BOLD } + 0.45 * size,
        Part::Thing(thing) if thing.fruit.is_some() => 1.7 * size,
        Part::Thing(thing) => breadth(thing, LABEL * size).min(LABEL_MAX * size) + 0.3 * size,
    }
}

/// A head, and shoulders below it.
fn person(client: &ClientMark, brush: &mut dyn Brush) {
    let (at, s) = (client.at, client.size / 0.95);
    let ink = if client.selected { Ink::Accent } else { Ink::Text };
    let stroke = Stroke::new(ink, if client.selected || client.hovered { 3.0 } else { 2.0 });
    let p = |x: f32, y: f32| at.plus(pt(x * s, y * s));
    brush.disc(p(0.0, -0.42), 0.4 * s, Ink::OnSolid, 1.0);
    brush.stroke(stroke);
    brush.begin();
    brush.move_to(p(-0.72, 0.86));
    brush.quad_to(p(-0.72, 0.12), p(0.0, 0.12));
    brush.quad_to(p(0.72, 0.12), p(0.72, 0.86));
    brush.close();
    brush.fill(Ink::OnSolid, 1.0);
    brush.stroke(stroke);
}

/// A bubble whose tip is at the left, beside the person. `at` is the middle of its left side.
fn bubble(at: Point, wide: f32, size: f32, voice: Voice, brush: &mut dyn Brush) {
    let half = 0.92 * size;
    let corner = 0.45 * size;
    let tip = 0.5 * size;
    let p = |x: f32, y: f32| at.plus(pt(x, y));
    brush.begin();
    brush.move_to(p(corner, -half));
    brush.line_to(p(wide - corner, -half));
    brush.quad_to(p(wide, -half), p(wide, corner - half));
    brush.line_to(p(wide, half - corner));
    brush.quad_to(p(wide, half), p(wide - corner, half));
    brush.line_to(p(corner, half));
    brush.quad_to(p(0.0, half), p(0.0, half - corner));
    brush.line_to(p(0.0, 0.3 * size));
    brush.line_to(p(-tip, 0.0));
    brush.line_to(p(0.0, -0.3 * size));
    brush.line_to(p(0.0, corner - half));
    brush.quad_to(p(0.0, -half), p(corner, -half));
    brush.close();
    let (ground, line, pen) = match voice {
        Voice::Calm => (Ink::OnSolid, Ink::Muted, 1.6),
        Voice::Waits => (Ink::Patience, Ink::PatienceLine, 2.2),
        Voice::Wrong => (Ink::OnSolid, Ink::Alarm, 2.2),
    };
    brush.fill(ground, 1.0);
    brush.stroke(Stroke::new(line, pen));
}
