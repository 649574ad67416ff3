//! Draws rows of dots, and texts.

use crate::geometry::{Point, Rect, pt};
use crate::palette::{Ink, Tone};
use crate::scene::{Pips, Pointer, Words};

use super::{Brush, Font, Stroke};

/// Smaller numbers are left out.
const READABLE: f32 = 6.5;

pub(super) fn pips(pips: &Pips, brush: &mut dyn Brush) {
    let r = pips.radius;
    for pip in &pips.pips {
        let number = pip.node.0.to_string();
        let size = (r * 1.25).min(2.0 * r / number.len() as f32);
        let shows_number = size >= READABLE && !pip.is_named;
        if pip.given {
            brush.disc(pip.at, r, Ink::cluster(pip.hue, 2, Tone::Solid), 1.0);
            if shows_number {
                brush.text(&number, pip.at, Font::middle(Ink::OnSolid, size).bold());
            }
        } else {
            brush.disc(pip.at, r - 0.75, Ink::Stage, 1.0);
            brush.stroke(Stroke::new(Ink::cluster(pip.hue, 2, Tone::Line), 1.5));
            if shows_number {
                brush.text(&number, pip.at, Font::middle(Ink::Muted, size));
            }
        }
    }
    brush.begin();
    for &bar in &pips.bars {
        brush.line(pt(bar.x, bar.y - 1.35 * r), pt(bar.x, bar.y + 1.35 * r));
    }
    brush.stroke(Stroke::new(Ink::Text, 2.5));
}

pub(super) fn words(words: &Words, brush: &mut dyn Brush) {
    if words.ground {
        brush.plate(words.bounds().grown(3.0), 6.0, Ink::Stage, 0.85);
    }
    let face = Font { size: words.size, bold: words.bold, align: words.align, ink: words.ink };
    brush.text(&words.text, words.at, face);
}

pub(super) fn pointer(pointer: &Pointer, brush: &mut dyn Brush) {
    brush.begin();
    let from = pointer.from;
    let word = pointer.words.bounds();
    brush.line(from, pt(from.x.max(word.x - 2.0), from.y.max(word.y)));
    brush.stroke(Stroke::new(Ink::Text, 1.5));
    words(&pointer.words, brush);
}

/// The switch of a rule. It is red while it is off.
pub(super) fn switch(at: Point, size: f32, is_on: bool, brush: &mut dyn Brush) {
    let ink = if is_on { Ink::Text } else { Ink::Alarm };
    let half = pt(1.1 * size, 0.6 * size);
    let stroke = Stroke::new(ink, (0.14 * size).max(2.0));
    let body = Rect::new(at.x - half.x, at.y - half.y, 2.0 * half.x, 2.0 * half.y);
    brush.plate(body, half.y, Ink::Stage, 1.0);
    brush.stroke(stroke);
    let knob_x = if is_on { body.right() - half.y } else { body.x + half.y };
    brush.disc(pt(knob_x, at.y), 0.32 * size, ink, 1.0);
}

/// A refusal is no harm, so it is yellow and not red.
pub(super) fn refusal(said: &Words, brush: &mut dyn Brush) {
    let plate = said.plate_with_sign();
    brush.plate(plate, plate.h / 2.0, Ink::Patience, 1.0);
    brush.stroke(Stroke::new(Ink::PatienceLine, 1.8));
    let sign = pt(plate.x + plate.h / 2.0, said.at.y);
    brush.disc(sign, 0.6 * said.size, Ink::Text, 1.0);
    brush.plate(Rect::centred(sign, 0.8 * said.size, 0.22 * said.size), 0.0, Ink::Patience, 1.0);
    words(said, brush);
}
