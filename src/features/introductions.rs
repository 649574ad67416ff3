//! The stories that introduce Raft, the split and the merge, and the level with which the course begins.

use recraft_protocol::types::NodeId;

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
