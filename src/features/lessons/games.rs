//! The reader's latest game of each level. Each game has other questions, so the progress alone cannot lead back to it.

use recraft_protocol::edition::Edition;
use recraft_protocol::table::Table;

use crate::keep::{self, Merge, MergedKey};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Game {
    pub seed: u64,
    pub edition: Edition,
    /// The shown beat.
    pub place: usize,
    /// The first choice for each question.
    pub answers: Vec<Option<usize>>,
}

/// The latest game of each level, by its name.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Games(Table<String, Game>);

impl Games {
    pub fn of(&self, level: &str) -> Option<&Game> {
        self.0.get(level)
    }

    /// Returns whether this has changed anything.
    pub fn note(&mut self, level: &str, game: Game) -> bool {
        if self.of(level) == Some(&game) {
            return false;
        }
        self.0.insert(level.to_owned(), game);
        true
    }
}

impl Game {
    /// Reads `SEED,EDITION,PLACE`, and then a choice or `-` for each question.
    fn read(text: &str) -> Option<Self> {
        let mut parts = text.split(',');
        Some(Self {
            seed: parts.next()?.parse().ok()?,
            edition: Edition::try_from(parts.next()?.parse::<u32>().ok()?).ok()?,
            place: parts.next()?.parse().ok()?,
            answers: parts.map(|choice| choice.parse().ok()).collect(),
        })
    }

    fn write(&self) -> String {
        let mut parts = vec![self.seed.to_string(), self.edition.to_string(), self.place.to_string()];
        for answer in &self.answers {
            parts.push(answer.map_or_else(|| "-".into(), |choice| choice.to_string()));
        }
        parts.join(",")
    }
}

impl Merge for Games {
    const KEY: MergedKey = keep::GAMES;

    fn read(text: &str) -> Self {
        let pairs = text.split(';').filter_map(|pair| pair.split_once('='));
        Self(pairs.filter_map(|(level, game)| Some((level.to_owned(), Game::read(game)?))).collect())
    }

    fn write(&self) -> Option<String> {
        let pairs: Vec<String> =
            self.0.iter().map(|(level, game)| format!("{level}={}", game.write())).collect();
        Some(pairs.join(";"))
    }

    fn merge(&mut self, stored: Self) {
        for (level, game) in stored.0.iter() {
            self.0.insert(level.clone(), game.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn games_are_read_again_and_anything_else_is_ignored() {
        let game = Game { seed: 7, edition: Edition::RECOVERY, place: 3, answers: vec![Some(1), None] };
        let mut games = Games::default();
        assert!(games.note("level-1", game.clone()) && !games.note("level-1", game));
        assert_eq!(games.write().unwrap(), "level-1=7,3,3,1,-");
        assert_eq!(Games::read("a=7;b=7,999,3;=;c=x,3,3;level-1=7,3,3,1,-"), games);
    }
}
