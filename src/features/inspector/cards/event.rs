//! The inspector's card of an event: what happened, what caused it, and what it caused.

use recraft_sim::event::Event;
use recraft_sim::flight::FlightId;
use recraft_sim::traffic::Sent;
use recraft_telling::words::messages;
use recraft_words::t;

use crate::session::feed::Line;
use crate::session::past::{cause, consequences};
use crate::session::{Selection, Session};
use crate::ui::words::target;

/// How many of the sent messages are shown at most.
const SENT_MAX: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct EventCard {
    pub line: Line,
    /// The message whose arrival caused it, for example "RequestVote from n2".
    pub cause: Option<(FlightId, String)>,
    /// The messages that were sent because of it.
    pub sent: Vec<(FlightId, String)>,
    /// How many sent messages are not shown.
    pub more: usize,
    /// The item whose events the user steps through.
    pub along: Option<String>,
}

impl EventCard {
    pub fn new(event: &Event, session: &Session) -> Self {
        let names = session.names();
        let world = session.world();
        let title = |sent: &Sent| messages::name(&sent.cargo);
        let from = |sent: &Sent| {
            t!("{message} from {sender}", message = title(sent), sender = messages::end(sent.from, names))
        };
        let to = |sent: &Sent| {
            t!("{message} to {receiver}", message = title(sent), receiver = messages::end(sent.to, names))
        };
        let sent: Vec<&Sent> = consequences(event, world).collect();
        Self {
            line: Line::of(event, names),
            cause: cause(event, world).map(|sent| (sent.id, from(sent))),
            sent: sent.iter().take(SENT_MAX).map(|sent| (sent.id, to(sent))).collect(),
            more: sent.len().saturating_sub(SENT_MAX),
            along: session.past().along.map(|item| match item {
                Selection::Entry(_, id) => t!("entry {index}", index = id.index),
                other => target(&other, names),
            }),
        }
    }
}
