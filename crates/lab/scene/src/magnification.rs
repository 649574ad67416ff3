//! How much larger the presenter view draws its picture, so that the back row can read it.
//!
//! The picture is laid out for a smaller stage, and then magnified as a whole. So lines and symbols grow with the texts, and
//! every rule against overlaps still holds.

use crate::layout::LEAST_LETTERS;

/// The smallest text that the back row can read, in pixels of a projector with 1280 × 720.
pub const BACK_ROW_LETTERS: f32 = 20.0;

/// The magnification that gives the smallest text this size.
const FOR_BACK_ROW: f32 = BACK_ROW_LETTERS / LEAST_LETTERS;
/// No picture is laid out for less room than the upper half of that projector leaves.
const LEAST_WIDTH: f32 = 1280.0 / FOR_BACK_ROW;
const LEAST_HEIGHT: f32 = 360.0 / FOR_BACK_ROW;
/// A larger screen magnifies further only while the layout keeps this height.
const ROOMY_HEIGHT: f32 = 320.0;
/// More nodes than this need more height.
const FEW_NODES: f32 = 7.0;

/// The magnification of a stage with this size in CSS pixels. It is 1 on a phone, and for a large cluster.
#[must_use]
pub fn magnification(width: f32, height: f32, node_count: usize) -> f32 {
    let crowding = (node_count as f32 / FEW_NODES).max(1.0);
    let needed = (height / (crowding * LEAST_HEIGHT)).min(FOR_BACK_ROW);
    let affordable = height / (crowding * ROOMY_HEIGHT);
    needed.max(affordable).min(width / LEAST_WIDTH).max(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn least_letters(width: f32, height: f32, node_count: usize) -> u32 {
        (LEAST_LETTERS * magnification(width, height, node_count)).round() as u32
    }

    #[test]
    fn the_letters_grow_with_the_projector_and_keep_their_size_at_a_question() {
        assert_eq!(least_letters(1280.0, 560.0, 7), 20);
        assert_eq!(least_letters(1280.0, 360.0, 7), 20);
        assert_eq!(least_letters(1920.0, 840.0, 7), 30);
    }

    #[test]
    fn a_phone_and_a_large_cluster_keep_their_room() {
        assert_eq!(least_letters(375.0, 300.0, 3), 13);
        assert_eq!(least_letters(1280.0, 560.0, 25), 13);
        assert_eq!(least_letters(0.0, 0.0, 0), 13);
    }
}
