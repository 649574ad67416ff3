//! The marks of harm. They are the same on the board and in the rings.

use recraft_i18n::t;
use recraft_protocol::types::{Index, NodeId};

use crate::face::{CellFace, Inscription};
use crate::geometry::{Rect, pt};
use crate::layout::LEAST_LETTERS;
use crate::palette::Ink;
use crate::text::width;

use super::{BOLD, Mark, Scene, Words};

/// The room beside the texts of a lost entry, relative to their size.
const PAD: f32 = 0.4;

/// What has become of a committed entry in one log.
#[derive(Clone, Debug, PartialEq)]
pub struct HarmMark {
    pub node: NodeId,
    pub index: Index,
    /// It has a red edge.
    pub frame: Rect,
    /// `None` if the log still has the entry. Then the frame is that of its cell.
    pub loss: Option<Loss>,
}

/// What stands in the frame of a lost entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Loss {
    /// It is crossed out. `None` if there is room only for the word.
    pub face: Option<Inscription>,
    pub word: Words,
}

impl Loss {
    /// The width that the word alone needs.
    pub(crate) fn least_width(size: f32) -> f32 {
        BOLD * width(t!("lost!"), size) + 2.0 * PAD * size
    }

    /// The width for the face and the word beside each other.
    pub(crate) fn width(face: &CellFace, size: f32) -> f32 {
        crossable(face).width(size) + PAD * size + Self::least_width(size)
    }

    /// The face stands before the word, or else above it. Their size is at most `wished`.
    pub(crate) fn within(frame: Rect, face: &CellFace, wished: f32) -> Self {
        let middle = frame.centre();
        let word = |at, size| Words { bold: true, ..Words::new(t!("lost!"), at, size, Ink::Alarm) };
        let least = LEAST_LETTERS.min(wished);
        let beside = wished.min(frame.w / Self::width(face, 1.0));
        let above = wished.min(0.42 * frame.h).min(frame.w / Self::least_width(1.0));
        let face = crossable(face);
        if above >= least && above > 1.15 * beside {
            let at = middle.minus(pt(0.0, 0.56 * above));
            let face = face.inscribed(at, above, frame.w - PAD * above);
            return Self { face, word: word(middle.plus(pt(0.0, 0.56 * above)), above) };
        }
        let size = beside.max(least);
        let room = frame.w - Self::least_width(size) - PAD * size + 0.5;
        let Some(mut face) = face.inscribed(middle, size, room) else {
            return Self { face: None, word: word(middle, size.min(frame.w / Self::least_width(1.0))) };
        };
        let (own, other) = (face.bounds().w, BOLD * width(t!("lost!"), size));
        let gap = (frame.w - own - other) / 3.0;
        face.at.x = frame.x + gap + own / 2.0;
        Self { face: Some(face), word: word(pt(frame.right() - gap - other / 2.0, middle.y), size) }
    }
}

/// A dot with a line through it would not say anything.
fn crossable(face: &CellFace) -> CellFace {
    if *face == CellFace::Dot { CellFace::Value(t!("no-op").into()) } else { face.clone() }
}

impl Scene {
    pub fn harm(&self) -> impl Iterator<Item = &HarmMark> {
        self.marks.iter().filter_map(|mark| if let Mark::Harm(harm) = mark { Some(harm) } else { None })
    }
}
