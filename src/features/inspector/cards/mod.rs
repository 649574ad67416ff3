//! The content of the inspector, as values. They are made from the world a few times a second and compared
//! with the values that are shown. So the page changes only where a value has changed.

mod client;
mod cluster;
mod entry;
mod event;
mod message;
mod node;

use std::rc::Rc;

use recraft_protocol::keys::KeyRanges;
use recraft_protocol::types::{NodeId, NodeSet};
use recraft_scenario::task::ActionKind;
use recraft_session::acts::Act;
use recraft_session::acts::client::key_in;
use recraft_session::past::event as event_of;
use recraft_session::{Selection, Session};
use recraft_sim::setup::NetworkSetup;
use recraft_sim::world::World;

pub use client::ClientCard;
pub use cluster::{ClusterCard, Member};
pub use entry::EntryCard;
pub use event::EventCard;
pub use message::{Arrival, DecidingLine, Happening, MessageCard};
pub use node::{LogCell, NodeCard, Vote};

/// The selected item with its card.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspected {
    /// Nothing is selected: the card is about the whole run.
    Nothing(Rc<StartCard>),
    Node(Rc<NodeCard>),
    Cluster(Rc<ClusterCard>),
    Message(Rc<MessageCard>),
    Client(Rc<ClientCard>),
    Entry(Rc<EntryCard>),
    Event(Rc<EventCard>),
    Link(Selection, Vec<Act>),
}

impl Inspected {
    pub fn of(session: &Session) -> Self {
        Self::selected(session).unwrap_or_else(|| Self::Nothing(Rc::new(StartCard::of(session))))
    }

    /// The card of the selected item. `None` if nothing is selected, or if the item no longer exists.
    fn selected(session: &Session) -> Option<Self> {
        let world = session.world();
        Some(match session.selection()? {
            Selection::Node(node) => Self::Node(Rc::new(NodeCard::new(world.server(node)?, session))),
            Selection::Cluster(cluster) => {
                Self::Cluster(Rc::new(ClusterCard::new(world.lineage().get(cluster)?, session)))
            }
            Selection::Flight(_) => {
                Self::Message(Rc::new(MessageCard::new(session.message_fate()?, session)))
            }
            Selection::Entry(cluster, id) => Self::Entry(Rc::new(EntryCard::new(cluster, id, session)?)),
            Selection::Event(seq) => Self::Event(Rc::new(EventCard::new(event_of(world, seq)?, session))),
            link @ Selection::Link(..) => Self::Link(link, session.acts(Some(link))),
            Selection::Client(client) => {
                Self::Client(Rc::new(ClientCard::new(world.client(client)?, session)))
            }
        })
    }
}

/// What the inspector shows when nothing is selected.
#[derive(Clone, Debug, PartialEq)]
pub struct StartCard {
    pub network: NetworkSetup,
    /// How many clients send random reads and writes.
    pub load: u32,
    /// Whether there is a partition or a cut link.
    pub cut: bool,
    pub nodes: NodeSet,
    pub asking: Asking,
    /// What the user can do to the whole run.
    pub acts: Vec<Act>,
}

impl StartCard {
    pub fn of(session: &Session) -> Self {
        Self {
            network: session.world().network(),
            load: session.world().load().clients,
            cut: session.is_cut(),
            nodes: session.world().everyone(),
            asking: Asking::of(session, &KeyRanges::everything(), None),
            acts: session.acts(None),
        }
    }
}

/// What the form for requests shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Asking {
    /// An example key, which the selected cluster owns.
    pub key_hint: String,
    /// The node to ask first. `None` if the client chooses it.
    pub at: Option<NodeId>,
    /// What happened to the latest request from this page.
    pub answer: Option<String>,
    /// Why the task on the stage does not allow a write, or a read.
    pub no_write: Option<String>,
    pub no_read: Option<String>,
}

impl Asking {
    fn of(session: &Session, ranges: &KeyRanges, at: Option<NodeId>) -> Self {
        let [no_write, no_read] =
            [ActionKind::Write, ActionKind::Read].map(|kind| session.task_refuses(kind));
        Self { key_hint: key_in(ranges), at, answer: session.answer(), no_write, no_read }
    }
}

/// Whether the run has reached a second epoch. Until then, the cards leave epochs out, as plain Raft does.
fn has_epochs(world: &World) -> bool {
    world.lineage().iter().any(|record| record.epoch > 0)
}

/// How many of the latest events of a node or a client are shown at most.
const RECENT_MAX: usize = 6;

/// How many keys of the data are shown at most.
const DATA_MAX: usize = 12;
