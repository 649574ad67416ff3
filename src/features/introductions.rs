//! The stories that introduce Raft, the split and the merge, and the level with which the course begins.

use recraft_protocol::types::NodeId;
use recraft_script::library::Entry;

use crate::activity::Activity;
use crate::session::LessonCard;

/// The scenario with all of Raft.
pub const RAFT: &str = "raft-in-five-minutes";
/// The scenario with a split. It ends with the times that clients waited.
pub const SPLIT: &str = "watch-a-split";
/// The scenario with a merge.
pub const MERGE: &str = "watch-a-merge";

pub const FIRST_LEVEL: &str = "level-1-one-vote";
/// The node that the reader is in the levels.
pub const YOU: NodeId = NodeId(3);

/// Whether the scenario with this name is on the stage.
pub fn is(activity: &Activity, name: &str) -> bool {
    matches!(activity, Activity::Library(own) if own == name)
}

/// Whether one of the stories is on the stage.
pub fn has(activity: &Activity) -> bool {
    is(activity, RAFT) || is(activity, SPLIT) || is(activity, MERGE)
}

/// Whether the scenario with a split is at its last caption, so that the stage compares how long clients waited.
pub fn shows_waits(card: &LessonCard, activity: &Activity) -> bool {
    let stands = !card.left && !card.moving && card.fork.is_none();
    is(activity, SPLIT) && stands && card.place + 1 == card.lesson.script.beats.len()
}

/// The first screen has promised a vote. So this finds a game of the first level in which the reader has not voted yet.
pub fn seed_of_first_game(level: &Entry, from: u64) -> u64 {
    // About half of all games fit.
    const TRIES: usize = 32;
    (from..).take(TRIES).find(|&seed| has_voted(level, seed) == Some(false)).unwrap_or(from)
}

fn has_voted(level: &Entry, seed: u64) -> Option<bool> {
    let game = level.game(seed)?;
    let script = &game.lesson().script;
    let world = script.run.play(script.beats.first()?.at.at_us);
    Some(world.server(YOU)?.node()?.voted_for().is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_game_begins_before_the_reader_has_voted() {
        let level = Entry::all().into_iter().find(|entry| entry.name() == FIRST_LEVEL).unwrap();
        assert_eq!([1, 2, 3, 4, 5].map(|from| seed_of_first_game(&level, from)), [3, 3, 3, 4, 6]);
    }
}
