//! How the reader has won the last challenge of each chapter. The ending and the map play it again for their picture.

use recraft_protocol::edition::Edition;
use recraft_protocol::table::Table;
use recraft_sim::command::TimedCommand;
use recraft_sim::{codec, codec_of_record};

use crate::keep::{self, Merge, MergedKey};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Win {
    /// The name of the story with the challenge.
    pub story: String,
    pub edition: Edition,
    pub actions: Vec<TimedCommand>,
}

codec_of_record!(Win { story, edition, actions });

/// The latest win in each story, by its name.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Wins(Table<String, Win>);

impl Wins {
    pub fn of(&self, story: &str) -> Option<&Win> {
        self.0.get(story)
    }

    /// Returns whether this has changed anything.
    pub fn note(&mut self, win: Win) -> bool {
        if self.of(&win.story) == Some(&win) {
            return false;
        }
        self.0.insert(win.story.clone(), win);
        true
    }
}

impl Merge for Wins {
    const KEY: MergedKey = keep::WINS;

    fn read(text: &str) -> Self {
        let bytes = keep::bytes_of(text).unwrap_or_default();
        let wins: Vec<Win> = codec::read(&bytes).unwrap_or_default();
        Self(wins.into_iter().map(|win| (win.story.clone(), win)).collect())
    }

    fn write(&self) -> Option<String> {
        let wins: Vec<Win> = self.0.values().cloned().collect();
        Some(keep::text_of(codec::write(&wins)))
    }

    fn merge(&mut self, stored: Self) {
        for win in stored.0.values() {
            self.note(win.clone());
        }
    }
}

#[cfg(test)]
mod tests {
    use recraft_sim::command::Command;

    use super::*;

    #[test]
    fn wins_are_read_again_and_anything_else_is_ignored() {
        let actions = vec![TimedCommand { at_us: 7, command: Command::Heal }];
        let win = Win { story: "chapter-1".into(), edition: Edition::LATEST, actions };
        let mut wins = Wins::default();
        assert!(wins.note(win.clone()) && !wins.note(win.clone()));
        let stored = wins.write().unwrap();
        assert_eq!(Wins::read(&stored).of("chapter-1"), Some(&win));
        for damaged in ["", "\u{ff}\u{ff}", "\u{4e00}", &stored[..4]] {
            assert_eq!(Wins::read(damaged), Wins::default());
        }
    }
}
