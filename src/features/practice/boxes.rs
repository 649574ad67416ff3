//! Which kind of question comes next. Kinds that the reader knows come back later and later.

use recraft_protocol::table::Table;

use crate::keep::{self, Merge, MergedKey};

/// After how many days a kind comes back, for each box. A right answer moves it to the next box, and a wrong one to the
/// first.
const DAYS: [u32; 5] = [0, 1, 3, 7, 21];
/// A kind comes back after this many questions of other kinds at the earliest.
const OTHERS: u32 = 2;

/// What the reader knows about one kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Known {
    /// The number of its box, from 0.
    stage: usize,
    /// The day on which it is due, counted from 1970.
    due: u32,
    /// The number of the question in which it was asked last.
    asked: u32,
}

/// The boxes of all kinds. They are stored only in the browser.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Boxes {
    kinds: Table<String, Known>,
    /// How many questions were asked.
    asked: u32,
}

impl Merge for Boxes {
    const KEY: MergedKey = keep::BOXES;

    fn read(kept: &str) -> Self {
        let mut boxes = Self::default();
        for pair in kept.split(';').filter_map(|pair| pair.split_once('=')) {
            let numbers: Vec<u32> = pair.1.split(',').filter_map(|number| number.parse().ok()).collect();
            if let [stage, due, asked] = numbers[..] {
                let stage = (stage as usize).min(DAYS.len() - 1);
                boxes.kinds.insert(pair.0.to_owned(), Known { stage, due, asked });
                boxes.asked = boxes.asked.max(asked);
            }
        }
        boxes
    }

    fn write(&self) -> Option<String> {
        let kinds = self
            .kinds
            .iter()
            .map(|(name, known)| format!("{name}={},{},{}", known.stage, known.due, known.asked));
        Some(kinds.collect::<Vec<_>>().join(";"))
    }

    fn merge(&mut self, stored: Self) {
        for (kind, known) in stored.kinds.iter() {
            self.kinds.insert(kind.clone(), *known);
        }
        self.asked = self.asked.max(stored.asked);
    }
}

impl Boxes {
    /// Notes an answer to a question of this kind.
    pub fn note(&mut self, kind: &str, is_right: bool, today: u32) {
        self.asked += 1;
        let known = self.kinds.or_default(kind.to_owned());
        // On the same day, a kind climbs only one step.
        let climbs = known.stage == 0 || known.due <= today;
        known.stage = if !is_right { 0 } else { (known.stage + usize::from(climbs)).min(DAYS.len() - 1) };
        (known.due, known.asked) = (today + DAYS[known.stage], self.asked);
    }

    /// The kind that comes next: first one that is due again, then a new one, then the one that was asked longest ago.
    /// `kinds` are in the order of the course.
    pub fn next<'a>(&self, kinds: &[&'a str], today: u32) -> Option<&'a str> {
        let rests = |known: &Known| known.asked + OTHERS <= self.asked;
        let rank = |kind: &&&str| match self.kinds.get(**kind) {
            Some(known) if rests(known) && known.due <= today => (0, known.asked),
            None => (1, 0),
            Some(known) if rests(known) => (2, known.asked),
            Some(known) => (3, known.asked),
        };
        kinds.iter().min_by_key(rank).copied()
    }

    /// How many of these kinds the reader has answered correctly the last time.
    pub fn known(&self, kinds: &[&str]) -> usize {
        kinds.iter().filter(|kind| self.kinds.get(**kind).is_some_and(|known| known.stage > 0)).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KINDS: [&str; 5] = ["a", "b", "c", "d", "e"];

    #[test]
    fn a_wrong_answer_brings_the_kind_back_after_two_others() {
        let (mut boxes, mut asked) = (Boxes::default(), String::new());
        for _ in 0..9 {
            let kind = boxes.next(&KINDS, 10).unwrap();
            asked += kind;
            boxes.note(kind, kind != "a", 10);
        }
        assert_eq!(asked, "abcadeabc");
        assert_eq!(boxes.known(&KINDS), 4);
        assert_eq!(Boxes::read(&boxes.write().unwrap()), boxes);
    }

    #[test]
    fn right_answers_bring_the_kind_back_later_and_later() {
        let mut boxes = Boxes::default();
        let mut days = vec![];
        for day in 0..60 {
            if boxes.kinds.get("a").is_none_or(|known| known.due <= day) {
                days.push(day);
                boxes.note("a", true, day);
            }
        }
        assert_eq!(days, [0, 1, 4, 11, 32, 53]);
    }

    #[test]
    fn what_is_not_valid_is_ignored() {
        assert_eq!(Boxes::read("a=9,1,2;=;b=1,x;c;d=1,2,3,4"), Boxes::read("a=4,1,2"));
    }
}
