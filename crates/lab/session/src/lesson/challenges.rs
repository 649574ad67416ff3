//! The challenges of a lesson. Its script only says where they are, so they are read from its text.

use std::rc::Rc;

use recraft_lesson::Lesson;
use recraft_protocol::table::Table;
use recraft_scenario::moves::Challenge;

/// By the place of their beats.
#[derive(Clone, Debug, Default)]
pub struct Challenges(Rc<Table<usize, Rc<Challenge>>>);

impl Challenges {
    pub fn of(lesson: &Lesson) -> Self {
        let script = &lesson.script;
        let is_challenge = |place: &usize| script.beats[*place].is_challenge();
        let places: Vec<usize> = (0..script.beats.len()).filter(is_challenge).collect();
        if places.is_empty() {
            return Self::default();
        }
        let mut unplaced = Challenge::all_of_text(&lesson.text, script.run.setup.edition);
        let mut placed = Table::new();
        for place in places {
            // A challenge of another run would judge what the reader does not see.
            let fits = |challenge: &Challenge| challenge.belongs_to(&script.run, script.beats[place].at);
            if let Some(found) = unplaced.iter().position(fits) {
                placed.insert(place, Rc::new(unplaced.remove(found)));
            }
        }
        Self(Rc::new(placed))
    }

    pub fn at(&self, place: usize) -> Option<&Rc<Challenge>> {
        self.0.get(&place)
    }

    pub fn last_place(&self) -> Option<usize> {
        self.0.keys().copied().max()
    }
}

/// Only the places count. The rest follows from the text of the lesson, which each card compares, too.
impl PartialEq for Challenges {
    fn eq(&self, other: &Self) -> bool {
        self.0.keys().eq(other.0.keys())
    }
}
