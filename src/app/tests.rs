//! Tests the session together with what the features show of it.

mod actions;
mod endings;
mod lessons;
mod outline;
mod own_run;
mod tasks;
mod time_travel;

use crate::features::inspector::suggest;
use crate::features::offers::model::Offers;
use crate::session::Session;
use crate::session::acts::Act;

fn suggestions(session: &Session) -> Vec<Act> {
    suggest::suggestions(session, Offers::of(session).as_ref())
}
