//! What the keys mean on the card of a lesson.

use crate::session::{LessonCard, LessonStep};

pub fn step(key: &str, card: &LessonCard) -> Option<LessonStep> {
    if let Some(choice) = card.chosen_by(key) {
        return Some(LessonStep::Choose(choice));
    }
    match key {
        "enter" | "pagedown" | "r" => Some(LessonStep::Next),
        "n" if !card.left => Some(LessonStep::Next),
        "b" | "pageup" => Some(LessonStep::Back),
        _ => None,
    }
}

/// A reader who types the number of the answer does not want to choose another answer or a node.
pub fn is_part_of_answer(key: &str, card: &LessonCard) -> bool {
    card.is_open() && card.has_numbers() && key.bytes().all(|byte| byte.is_ascii_digit())
}
