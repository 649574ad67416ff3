//! Takes the answers out of a picture while a question is open.

use super::{Mark, Scene};

impl Scene {
    /// Removes votes, quorums, and the texts about what clusters wait for. Places and past events stay
    /// visible.
    pub fn hush(&mut self) {
        self.marks.retain_mut(|mark| match mark {
            Mark::Board(mark) => mark.hush(),
            Mark::Pips(_) | Mark::Ballots(_) | Mark::VoteArrow(_) => false,
            // Bold texts are names. Other texts about a cluster say what it waits for.
            Mark::Words(words) => words.about.is_none() || words.bold,
            Mark::Title(title) => {
                title.status = None;
                true
            }
            _ => true,
        });
    }
}
