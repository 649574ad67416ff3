//! Tests the session together with what the features show of it.

mod actions;
mod challenges;
mod chance;
mod cue;
mod endings;
mod input_table;
mod lab;
mod lessons;
mod moves;
mod node_names;
mod outline;
mod points;
mod sandbox;
mod sharing;
mod tasks;
mod time_travel;
mod you;

use crate::activity::{Activities, Setting};
use crate::app::panels::Panels;
use crate::features::inspector::suggest;
use crate::features::offers::model::Offers;
use crate::msg::Tab;
use crate::session::Session;
use crate::session::acts::Act;

fn suggestions(session: &Session) -> Vec<Act> {
    suggest::suggestions(session, Offers::of(session).as_ref(), &Activities::new(Setting::Page))
}

fn panels_of(session: &mut Session, tab: Tab) -> Panels {
    Panels::of(session, &Activities::new(Setting::Page), tab)
}
