//! Draws clients: a person, its name, and a bubble with what it says.

use crate::geometry::{Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::scene::{Align, BOLD, ClientMark, Part, Voice};
use crate::text::width;

use super::things::{Place, breadth, thing};
use super::{Brush, Font, Stroke};

/// The size of a fruit and of a label, relative to the text size.
const FRUIT: f32 = 1.45;
const LABEL: f32 = 2.2;
/// The greatest width of a label, relative to the text size.
const LABEL_MAX: f32 = 6.5;
/// The room at both ends of a bubble together, relative to the text size.
const EDGES: f32 = 0.9;

/// Where the parts of a client's speech are.
struct Speech {
    /// Where its name begins, if there is room for it.
    name_x: Option<f32>,
    bubble: Rect,
    /// The text size in the bubble.
    size: f32,
    /// The area of the reason why it waits, if there is room for it.
    why: Option<Rect>,
}

pub(super) fn client(client: &ClientMark, brush: &mut dyn Brush) {
    let Some(Speech { name_x, bubble: frame, size, why }) = client.speech() else {
        return if client.is_placed { name_or_person(client, brush) } else { person(client, brush) };
    };
    let (y, full) = (client.at.y, client.letters());
    if let Some(x) = name_x {
        person(client, brush);
        brush.text(&client.name, pt(x, y + 0.05 * full), Font { align: Align::Start, ..name_face(client) });
    } else {
        name_or_person(client, brush);
    }
    bubble(client, frame, brush);
    let mut left = frame.x + EDGES * full / 2.0;
    for (place, part) in client.says.iter().enumerate() {
        let room = breadth_of(part, size, client.voice);
        match part {
            Part::Word(word) => {
                let alarm = client.voice == Voice::Wrong && place + 1 == client.says.len();
                let ink = if alarm { Ink::Alarm } else { Ink::Text };
                let face = Font { size, bold: client.voice != Voice::Calm, align: Align::Start, ink };
                brush.text(word, pt(left + 0.22 * size, y), face);
            }
            Part::Thing(own) => {
                let side = if own.fruit.is_some() { FRUIT } else { LABEL } * size;
                let place = Place::new(pt(left + room / 2.0, y), side, room);
                thing(own, Place { is_large: client.is_large, ..place }, brush);
            }
        }
        left += room;
    }
    if let Some(why) = why {
        let face = Font { size: client.reason_size(), bold: false, align: Align::Start, ink: Ink::Muted };
        brush.text(&client.why, pt(why.x, y), face);
    }
}

impl ClientMark {
    /// The text size if there is enough room.
    fn letters(&self) -> f32 {
        self.size / 0.95
    }

    fn name_size(&self) -> f32 {
        if self.is_large { self.letters() } else { 0.9 * self.letters() }
    }

    /// The text size of the reason why it waits.
    fn reason_size(&self) -> f32 {
        if self.is_large { self.letters() } else { self.size }
    }

    /// `None` if it says nothing.
    fn speech(&self) -> Option<Speech> {
        if self.says.is_empty() {
            return None;
        }
        let full = self.letters();
        let says = |size: f32| self.says.iter().map(|part| breadth_of(part, size, self.voice)).sum::<f32>();
        let name =
            if self.name.is_empty() { 0.0 } else { BOLD * width(&self.name, self.name_size()) + 0.3 * full };
        let free = self.room - (2.6 + EDGES) * full;
        // If there is too little room, the letters become smaller, and then the name is left out.
        let least = LEAST_LETTERS.min(full);
        let name = if says(least) + name <= free { name } else { 0.0 };
        let size = (full * (free - name) / says(full)).min(full).max(least);
        let x = self.at.x + 1.05 * full;
        let bubble = Rect::new(
            x + name + 0.5 * full,
            self.at.y - self.size,
            says(size) + EDGES * full,
            2.0 * self.size,
        );
        if self.speaks_to_left {
            let bubble = Rect { x: 2.0 * self.at.x - bubble.right(), ..bubble };
            let name_x = 2.0 * self.at.x - x - (name - 0.3 * full);
            return Some(Speech { name_x: (name > 0.0).then_some(name_x), bubble, size, why: None });
        }
        let why = Rect { x: bubble.right() + 0.6 * full, w: width(&self.why, self.reason_size()), ..bubble };
        let has_why = !self.why.is_empty() && why.right() < self.at.x - full + self.room;
        Some(Speech { name_x: (name > 0.0).then_some(x), bubble, size, why: has_why.then_some(why) })
    }

    /// The area of its symbol and of everything that it says.
    #[must_use]
    pub fn area(&self) -> Rect {
        let person = Rect::centred(self.at, 1.6 * self.size, 2.0 * self.size);
        self.speech().map_or(person, |speech| person.joined(&speech.why.unwrap_or(speech.bubble)))
    }

    /// By how much its bubble is too wide, even with the smallest letters and without its name.
    pub(crate) fn excess(&self) -> f32 {
        let full = self.letters();
        let says: f32 =
            self.says.iter().map(|part| breadth_of(part, LEAST_LETTERS.min(full), self.voice)).sum();
        says + 3.5 * full - self.room
    }
}

fn breadth_of(part: &Part, size: f32, voice: Voice) -> f32 {
    match part {
        Part::Word(word) => width(word, size) * if voice == Voice::Calm { 1.0 } else { BOLD } + 0.45 * size,
        Part::Thing(thing) if thing.fruit.is_some() => 1.7 * size,
        Part::Thing(thing) => breadth(thing, LABEL * size).min(LABEL_MAX * size) + 0.3 * size,
    }
}

fn name_face(client: &ClientMark) -> Font {
    Font::middle(Ink::Text, client.name_size()).bold()
}

/// Draws the name where there is room for only one of them, because captions use it. A long name does not fit.
fn name_or_person(client: &ClientMark, brush: &mut dyn Brush) {
    let face = name_face(client);
    let is_short = !client.name.is_empty() && width(&client.name, face.size) < 1.6 * client.size;
    if is_short && !client.selected {
        brush.text(&client.name, client.at, face);
    } else {
        person(client, brush);
    }
}

/// A head, and shoulders below it.
fn person(client: &ClientMark, brush: &mut dyn Brush) {
    let (at, s) = (client.at, client.letters());
    let ink = if client.selected { Ink::Accent } else { Ink::Text };
    let stroke = Stroke::new(ink, if client.selected || client.hovered { 3.0 } else { 1.6 });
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

/// A bubble whose tip points at the person.
fn bubble(client: &ClientMark, frame: Rect, brush: &mut dyn Brush) {
    let wide = frame.w;
    let size = client.letters();
    let half = 0.92 * size;
    let corner = 0.45 * size;
    let tip = 0.5 * size;
    // `x` counts from the side with the tip.
    let p = |x: f32, y: f32| {
        pt(if client.speaks_to_left { frame.right() - x } else { frame.x + x }, client.at.y + y)
    };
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
    let (ground, line, pen) = match client.voice {
        Voice::Calm => (Ink::OnSolid, Ink::Faint, 1.5),
        Voice::Waits => (Ink::Patience, Ink::PatienceLine, 1.8),
        Voice::Wrong => (Ink::OnSolid, Ink::Alarm, 2.2),
    };
    brush.fill(ground, 1.0);
    brush.stroke(Stroke::new(line, pen));
}
