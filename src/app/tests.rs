//! Tests the session together with what the features show of it.

mod actions;
mod aids;
mod cards;
mod challenges;
mod chance;
mod chapters;
mod column;
mod cue;
mod endings;
mod famous;
mod glossary;
mod hard_states;
mod homework;
mod input_table;
mod keeping;
mod lab;
mod lanes;
mod lessons;
mod messages;
mod moves;
mod node_names;
mod outline;
mod own_lectures;
mod pages;
mod placement;
mod points;
mod protocol_on_stage;
mod recovery;
mod replays;
mod rulebook;
mod sandbox;
mod sharing;
mod step_questions;
mod tasks;
mod time_travel;
mod timeline;
mod undo;
mod update;
mod view_names;
mod walks;
mod you;

use recraft_session::Session;

use crate::app::panels::Panels;
use crate::msg::Tab;

fn panels_of(session: &mut Session, tab: Tab) -> Panels {
    Panels::of(session, &[tab])
}
