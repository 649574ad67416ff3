//! Draws the face of a cell.

use crate::face::{CellFace, Inscription};
use crate::geometry::Rect;
use crate::palette::Ink;

use super::things::{Place, thing};
use super::{Brush, Font, diamond};

/// The radius of the corners of a cell.
pub(super) fn corner(frame: Rect) -> f32 {
    (0.2 * frame.h.min(frame.w)).min(12.0)
}

pub(super) fn inscription(inscription: &Inscription, ink: Ink, bold: bool, brush: &mut dyn Brush) {
    let Inscription { at, size, .. } = *inscription;
    match &inscription.face {
        CellFace::Dot => brush.disc(at, (0.13 * size).max(2.0), ink, 1.0),
        CellFace::Diamond => {
            brush.begin();
            brush.polygon(&diamond(at, 0.45 * size));
            brush.fill(ink, 1.0);
        }
        CellFace::Fruit(fruit) => {
            let side = inscription.face.width(size);
            thing(fruit, Place::new(at, side, side), brush);
        }
        face => brush.text(&face.text(), at, Font { bold, ..Font::middle(ink, size) }),
    }
}
