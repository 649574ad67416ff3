//! The keys that choose an answer to the question of a lesson.

use super::LessonCard;

impl LessonCard {
    /// Whether the keys are the numbers in the answers, instead of their places in the list.
    pub fn has_numbers(&self) -> bool {
        let mut numbers: Vec<u32> = self.choices().iter().filter_map(|choice| last_number(choice)).collect();
        let count = numbers.len();
        numbers.sort_unstable();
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

    /// The answer that a key chooses, if there is one.
    pub fn chosen_by(&self, key: &str) -> Option<usize> {
        if !self.is_open() {
            return None;
        }
        (0..self.choices().len()).find(|&place| self.key_of(place).is_some_and(|own| key.chars().eq([own])))
    }
}

/// The number with which a text ends.
fn last_number(text: &str) -> Option<u32> {
    text[text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len()..].parse().ok()
}
