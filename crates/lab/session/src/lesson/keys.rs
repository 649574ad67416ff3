//! The keys that choose an answer to the question of a lesson.

use recraft_sim::order::Order as _;
use recraft_sim::turn::Answer;

use super::LessonCard;

impl LessonCard {
    /// Whether the keys are the numbers in the answers, instead of their places in the list.
    pub fn has_numbers(&self) -> bool {
        let mut numbers: Vec<u32> = self.choices().iter().filter_map(|choice| last_number(choice)).collect();
        let count = numbers.len();
        numbers.order_by(Ord::cmp);
        numbers.dedup();
        count > 1 && numbers.len() == count
    }

    /// The key that chooses this answer: its place in the list. But if the answers end with different numbers, the key 3
    /// chooses “3” or “Only n3”, and the other answers have 0 and 9. A number with several digits has no key then.
    pub fn key_of(&self, place: usize) -> Option<char> {
        if !self.has_numbers() {
            return char::from_digit(place as u32 + 1, 10);
        }
        let numbers: Vec<Option<u32>> = self.choices().iter().map(|choice| last_number(choice)).collect();
        if let Some(number) = *numbers.get(place)? {
            return char::from_digit(number, 10);
        }
        let mut free_keys = [0, 9, 8].into_iter().filter(|key| !numbers.contains(&Some(*key)));
        let taken = numbers[..place].iter().filter(|number| number.is_none()).count();
        char::from_digit(free_keys.nth(taken)?, 10)
    }
}

/// The key of an answer at a turn: the index that it names, or else its place.
pub fn key_at_turn(answers: &[Answer], place: usize) -> Option<char> {
    // The last index is the largest. If it has several digits, all answers have their places as keys.
    let indexes_are_keys = !matches!(answers.last(), Some(Answer::Keep(10..)));
    let number = match *answers.get(place)? {
        Answer::Keep(index) if indexes_are_keys => index as u32,
        _ => place as u32 + 1,
    };
    char::from_digit(number, 10)
}

/// The number with which a text ends.
fn last_number(text: &str) -> Option<u32> {
    text[text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len()..].parse().ok()
}
