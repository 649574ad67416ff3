//! The inspector's card of a message.

use recraft_sim::flight::{Fate, Flight};
use recraft_telling::words::lists::duration;
use recraft_telling::words::messages::loss;
use recraft_words::{NodeNames, t};

use crate::session::acts::Act;
use crate::session::{Selection, Session};

#[derive(Clone, Debug, PartialEq)]
pub struct MessageCard {
    pub flight: Flight,
    /// What happened to it, or will happen.
    pub fate: String,
    /// Whether it is no longer in flight.
    pub gone: bool,
    pub acts: Vec<Act>,
}

impl MessageCard {
    /// The card of a message, also if it is no longer in flight.
    pub fn new(flight: &Flight, session: &Session) -> Self {
        let world = session.world();
        let gone = world.flight(flight.id).is_none();
        let acts = session.acts(Some(Selection::Flight(flight.id)));
        Self { flight: flight.clone(), fate: fate(flight, world.now_us(), gone, session.names()), gone, acts }
    }
}

fn fate(flight: &Flight, now_us: u64, gone: bool, names: &NodeNames) -> String {
    match flight.fate {
        Fate::Lost { at_us, why } if at_us <= now_us || gone => {
            t!("It was lost: {reason}.", reason = loss(why, flight.to, names))
        }
        _ if gone => t!("It has arrived.").into(),
        _ if flight.is_held() => t!("It is held. It does not move until you release it.").into(),
        _ => t!("It arrives in {duration}.", duration = duration(flight.due_us.saturating_sub(now_us))),
    }
}
