//! The inspector's card of a message: its name, its fields and its fate.

use recraft_explain::fate::fields::{Field, fields};
use recraft_explain::fate::{Reaction, last_change};
use recraft_explain::glyph::Glyph;
use recraft_explain::lines::of_message;
use recraft_explain::words::fate::{FateText, FateWriter, Mood, Tense};
use recraft_explain::words::lists::sentence;
use recraft_explain::words::papers::{Rpc, is_in_papers, is_reply};
use recraft_explain::words::{self, messages};
use recraft_history::MessageFate;
use recraft_i18n::punctuation::with_brackets;
use recraft_i18n::{NodeNames, t};
use recraft_rules::book::{Line, LineSet};
use recraft_session::acts::Act;
use recraft_session::{Selection, Session};
use recraft_sim::delivery::{Delivery, Handling};
use recraft_sim::event::Event;
use recraft_sim::flight::{Cargo, Endpoint, Flight, FlightId};
use recraft_sim::order::Order;
use recraft_sim::world::World;

use super::has_epochs;

/// How many of the messages that the receiver sends are listed at most.
const SENT_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq)]
pub struct MessageCard {
    pub id: FlightId,
    pub name: String,
    pub from: Endpoint,
    pub to: Endpoint,
    pub sent_us: u64,
    pub arrival: Arrival,
    /// Whether the network has made it from another message.
    pub is_copy: bool,
    pub fate: FateText,
    /// Whether the fate is still to come, so that the user can change it.
    pub is_predicted: bool,
    /// Whether the receiver handles it later than it arrives.
    pub has_to_wait: bool,
    pub fields: Vec<Field>,
    /// The content in words, for a message without fields.
    pub content: Option<String>,
    pub acts: Vec<Act>,
    /// What happens at the receiver, in order.
    pub happenings: Vec<Happening>,
    /// The call of the protocol to which it belongs.
    pub rpc: Option<Rpc>,
    pub meaning: Vec<&'static str>,
    /// Whether the lab has had to make up its name.
    pub has_own_name: bool,
    /// The lines of the rulebook under which the receiver handles it.
    pub lines: Vec<DecidingLine>,
    /// An event of that step, once it has happened. It leads to the values of a function.
    pub event: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecidingLine {
    pub line: Line,
    pub is_off: bool,
    /// Whether a function of the reader's own has decided instead.
    pub is_edited: bool,
}

/// How far the message has come at the present moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    Due(u64),
    Held,
    Arrived(u64),
    Lost(u64),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happening {
    pub at_us: u64,
    pub text: String,
    /// The message that the receiver sends, if this is about one.
    pub sent: Option<FlightId>,
}

impl MessageCard {
    pub fn new(fate: &MessageFate, session: &Session) -> Self {
        let world = session.world();
        let names = session.names();
        let flight = world.flight(fate.flight.id).unwrap_or(&fate.flight);
        let arrival = Arrival::of(flight, fate, world);
        let has_happened = fate.has_happened(session.history());
        // In a lesson or a task, the future would give the answer away. A reader who is a node knows only that node.
        let shows_fate = if has_happened { !session.sees_only_own_node() } else { session.has_pins() };
        let handling = match &fate.delivery {
            Delivery::Handled(handling) if shows_fate => Some(&**handling),
            _ => None,
        };
        let fields = fields(&flight.cargo, handling, has_epochs(world), names);
        let body = if let Cargo::Message(message) = &flight.cargo { Some(&message.body) } else { None };
        Self {
            id: flight.id,
            name: messages::name(&flight.cargo),
            from: flight.from,
            to: flight.to,
            sent_us: flight.sent_us,
            arrival,
            is_copy: flight.is_copy,
            fate: if shows_fate { told(fate, arrival, session) } else { present(fate, arrival, session) },
            is_predicted: shows_fate && !has_happened && !fate.is_blocked,
            has_to_wait: handling.is_some_and(|handling| handling.at_us > handling.arrived_us),
            content: fields
                .is_empty()
                .then(|| messages::content(&flight.cargo, flight.from, flight.to, names)),
            fields,
            acts: session.acts(Some(Selection::Flight(flight.id))),
            happenings: handling.map_or_else(Vec::new, |handling| happenings(&fate.flight, handling, names)),
            rpc: body.map(Rpc::of),
            meaning: meaning(&flight.cargo),
            lines: handling.map_or_else(Vec::new, |handling| deciding_lines(fate, handling, session)),
            event: match handling {
                Some(handling) if has_happened => handling.events.first().map(|event| event.seq),
                _ => None,
            },
            has_own_name: body.is_some_and(|body| !is_in_papers(body)),
        }
    }
}

impl Arrival {
    fn of(flight: &Flight, fate: &MessageFate, world: &World) -> Self {
        let is_in_flight = world.is_in_flight(flight.id);
        match &fate.delivery {
            _ if is_in_flight && flight.is_held() => Self::Held,
            _ if is_in_flight => Self::Due(flight.due_us),
            Delivery::InFlight => Self::Due(flight.due_us),
            Delivery::Lost { at_us, .. } => Self::Lost(*at_us),
            Delivery::Waiting { arrived_us } | Delivery::Unread { arrived_us, .. } => {
                Self::Arrived(*arrived_us)
            }
            Delivery::Handled(handling) => Self::Arrived(handling.arrived_us),
        }
    }
}

fn deciding_lines(fate: &MessageFate, handling: &Handling, session: &Session) -> Vec<DecidingLine> {
    if session.why_lines_are_hidden().is_some() || handling.node.is_none() {
        return Vec::new();
    }
    let cargo = &fate.flight.cargo;
    let book = fate.rulebook;
    let mut lines = of_message(cargo, handling);
    // The reader's function replaces all of its lines, so no single one has decided.
    for line in lines.iter() {
        if book.edited.contains(line)
            && let Some(rule) = line.function()
        {
            lines = lines.union(LineSet::of_function(rule));
        }
    }
    // The reason in a reply is that of the papers, but a line that is off has refused or ignored nothing.
    let is_refusal = matches!(Reaction::of(cargo, handling), Reaction::Refuses { .. } | Reaction::Ignores(_));
    lines
        .iter()
        .map(|line| DecidingLine {
            line,
            is_off: book.off.contains(line),
            is_edited: book.edited.contains(line),
        })
        .filter(|deciding| !(is_refusal && deciding.is_off))
        .collect()
}

/// What this kind of message is for.
fn meaning(cargo: &Cargo) -> Vec<&'static str> {
    match cargo {
        Cargo::Message(message) if is_reply(&message.body) => {
            vec![Rpc::of(&message.body).gloss(), t!("This is the reply.")]
        }
        Cargo::Message(message) => vec![Rpc::of(&message.body).gloss()],
        Cargo::Request(_) | Cargo::Reply(_) => vec![messages::meaning(Glyph::of(cargo))],
        Cargo::Order(..) | Cargo::Done(..) => Vec::new(),
    }
}

fn neutral(title: &str, sentence: Option<&str>) -> FateText {
    FateText {
        mood: Mood::Neutral,
        title: title.into(),
        sentences: sentence.into_iter().map(Into::into).collect(),
    }
}

/// The whole fate, also if it is still to come.
fn told(fate: &MessageFate, arrival: Arrival, session: &Session) -> FateText {
    let has_happened = fate.has_happened(session.history());
    let tense = if has_happened { Tense::Past } else { Tense::Future };
    let writer = FateWriter { flight: &fate.flight, tense, names: session.names() };
    let too_far = t!("The lab cannot look that far ahead.");
    let has_arrived = matches!(arrival, Arrival::Arrived(_));
    let mut text = match &fate.delivery {
        Delivery::InFlight if fate.is_blocked => {
            return neutral(t!("It is held"), Some(t!("You cannot deliver it while its link is cut.")));
        }
        Delivery::InFlight if fate.is_cut_short => return neutral(t!("It is on its way"), Some(too_far)),
        Delivery::InFlight => return neutral(t!("It will be held"), Some(t!("A later command holds it."))),
        Delivery::Lost { why, .. } => return writer.lost(*why, fate.receiver),
        Delivery::Waiting { .. } if fate.is_cut_short && has_happened => {
            return neutral(
                t!("It has arrived"),
                Some(t!("It had to wait for longer than the lab can follow it.")),
            );
        }
        Delivery::Waiting { .. } => {
            let mut text =
                if has_arrived { present(fate, arrival, session) } else { writer.waiting(fate.receiver) };
            if fate.is_cut_short {
                text.sentences.push(too_far.into());
            }
            return text;
        }
        Delivery::Unread { .. } => writer.unread(),
        Delivery::Handled(handling) => writer.handled(handling),
    };
    if has_arrived && !has_happened {
        let mut waiting = present(fate, arrival, session).sentences;
        waiting.append(&mut text.sentences);
        text.sentences = waiting;
    }
    text
}

/// Only where the message is now.
fn present(fate: &MessageFate, arrival: Arrival, session: &Session) -> FateText {
    let writer = FateWriter { flight: &fate.flight, tense: Tense::Past, names: session.names() };
    let is_over = fate.delivery.is_final() && fate.has_happened(session.history());
    match (arrival, &fate.delivery) {
        (Arrival::Due(_), ..) => neutral(t!("It is on its way"), None),
        (Arrival::Held, ..) => neutral(t!("It is held"), Some(t!("It does not move until you release it."))),
        (Arrival::Lost(_), Delivery::Lost { why, .. }) => writer.lost(*why, fate.receiver),
        _ if !is_over => writer.waiting(session.world().receiver(fate.flight.to)),
        _ => neutral(t!("It has arrived"), None),
    }
}

/// The event that set the deciding value, the arrival, and what the receiver reports and sends.
fn happenings(flight: &Flight, handling: &Handling, names: &NodeNames) -> Vec<Happening> {
    let of_event = |event: &Event| Happening {
        at_us: event.at_us,
        text: sentence(&words::sentence(event, names).text, names),
        sent: None,
    };
    let at = |at_us, text| Happening { at_us, text, sent: None };
    let mut list: Vec<Happening> = last_change(&flight.cargo, handling).map(of_event).into_iter().collect();
    if handling.at_us > handling.arrived_us {
        let node = messages::end(flight.to, names);
        let waits = if handling.was_paused {
            t!("This message arrives, and waits: {node} is paused.", node)
        } else {
            t!("This message arrives. {node} must write to its disk before it can act.", node)
        };
        list.push(at(handling.arrived_us, waits));
        // The deciding value can change while the message waits.
        list.order_by_key(|happening| happening.at_us);
        list.push(at(handling.at_us, t!("The wait is over.").into()));
    } else {
        list.push(at(handling.at_us, t!("This message arrives.").into()));
    }
    list.extend(handling.events.iter().map(of_event));
    for sent in handling.sent.iter().take(SENT_MAX) {
        let name = t!(
            "{message} to {receiver}",
            message = messages::name(&sent.cargo),
            receiver = messages::end(sent.to, names)
        );
        let text = with_brackets(name, messages::label(&sent.cargo, names));
        list.push(Happening { at_us: handling.at_us, text, sent: Some(sent.id) });
    }
    if handling.sent.len() > SENT_MAX {
        list.push(at(handling.at_us, t!("and {more} more", more = handling.sent.len() - SENT_MAX)));
    }
    list
}
