//! The stories of the course. They are scenarios of the library, so they come with the page.

use recraft_protocol::types::NodeId;

use crate::activity::Activity;

/// The scenario with all of Raft.
pub const RAFT: &str = "raft-in-five-minutes";
/// The scenario with a split.
pub const SPLIT: &str = "watch-a-split";
/// The scenario with a merge.
pub const MERGE: &str = "watch-a-merge";

pub const STORIES: [&str; 7] = ["chapter-1", "chapter-2", "chapter-3", "chapter-4", RAFT, SPLIT, MERGE];

/// The node that the reader is in the levels.
pub const YOU: NodeId = NodeId(3);

/// Whether one of the stories is on the stage.
pub fn has(activity: &Activity) -> bool {
    matches!(activity, Activity::Library(name) if STORIES.contains(&name.as_str()))
}
