//! Tests the session together with what the features show of it.
//!
//! # Add a test of the page
//!
//! Test a button's effect in this folder, where `Lab` opens the whole page, presses keys and buttons, and types into
//! fields. Put tests of a view's content at the end of its `model.rs`. Both kinds run without a browser:
//! `cargo test -p recraft-lab NAME`. For a slow test, use `cargo xtask test native --name NAME`.
//!
//! Tests that need a browser are in `crates/tools/e2e/tests/stories`.

mod actions;
mod aids;
mod cards;
mod challenges;
mod chance;
mod chapters;
mod column;
mod cue;
mod defaults;
mod endings;
mod famous;
mod figures;
mod first_answers;
mod glossary;
mod hard_states;
mod homework;
mod input_table;
mod keeping;
mod lab;
mod lanes;
mod lasting_runs;
mod lessons;
mod marking;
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
