//! The stories of the course. They are scenarios of the library, so they come with the page.

use std::rc::Rc;

use recraft_protocol::types::NodeId;
use recraft_scenario::library::Entry;

use crate::activity::Activity;
use crate::page::library::scenarios;

/// The scenario with all of Raft.
pub const RAFT: &str = "raft-in-five-minutes";
/// The story of chapter 5 in earlier versions.
pub const EARLIER_SPLIT: &str = "watch-a-split";
/// The story of chapter 6 in earlier versions.
pub const EARLIER_MERGE: &str = "watch-a-merge";

pub const STORIES: [&str; 9] = [
    "chapter-1",
    "chapter-2",
    "chapter-3",
    "chapter-4",
    "chapter-5",
    "chapter-6",
    RAFT,
    EARLIER_SPLIT,
    EARLIER_MERGE,
];

/// The node that the reader is in the levels.
pub const YOU: NodeId = NodeId(3);

/// Whether one of the stories is on the stage.
pub fn has(activity: &Activity) -> bool {
    matches!(activity, Activity::Library(name) if STORIES.contains(&name.as_str()))
}

/// The scenarios that the search and the library offer. The earlier stories open only from their URLs and in figures.
pub fn offered_scenarios() -> Vec<Rc<Entry>> {
    let mut offered = scenarios();
    offered.retain(|entry| ![EARLIER_SPLIT, EARLIER_MERGE].contains(&entry.name()));
    offered
}
