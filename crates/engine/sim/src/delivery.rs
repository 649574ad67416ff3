//! What becomes of one message: whether it is lost, waits or is handled, and what its receiver does with it.
//!
//! The record of a run cannot answer this. Events do not name their message, most messages cause none, and a paused node
//! handles a message long after its arrival. So a copy of the world [follows](crate::world::World::follow) the message.

use recraft_checks::shared_vec::SharedVec;
use recraft_protocol::io::Timer;
use recraft_protocol::node::Node;
use recraft_protocol::settings::Delay;

use crate::event::Event;
use crate::flight::{Flight, Loss};

/// How far a message has come.
#[derive(Clone, Debug)]
pub enum Delivery {
    InFlight,
    Lost {
        at_us: u64,
        why: Loss,
    },
    /// It has arrived, but the node is paused or waits for its disk.
    Waiting {
        arrived_us: u64,
    },
    /// It had arrived, but the node went down before it handled the message.
    Unread {
        arrived_us: u64,
        down_us: u64,
    },
    Handled(Box<Handling>),
}

impl Delivery {
    /// Whether nothing more can happen to the message.
    #[must_use]
    pub const fn is_final(&self) -> bool {
        !matches!(self, Self::InFlight | Self::Waiting { .. })
    }
}

/// Whether a receiver can handle messages at some moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Receiver {
    /// It can, although it may have to wait for its disk first.
    Running,
    Paused,
    Down,
}

/// The step in which the receiver handles a message.
#[derive(Clone, Debug)]
pub struct Handling {
    pub arrived_us: u64,
    /// This is later than the arrival if the message had to wait.
    pub at_us: u64,
    /// Whether the node was paused at the arrival. If not, a message waits only for the disk.
    pub was_paused: bool,
    /// `None` if no running node handles the message, for example because it goes to a client.
    pub node: Option<Transition>,
    pub events: Vec<Event>,
    /// The timers that the node sets, or stops with `None`.
    pub timers: Vec<(Timer, Option<Delay>)>,
    /// The messages that the receiver sends, without the network's duplicates.
    pub sent: Vec<Flight>,
    /// The events before this step, as far as the world still had them.
    pub earlier: SharedVec<Event>,
}

/// A node just before and just after a step.
#[derive(Clone, Debug)]
pub struct Transition {
    pub before: Node,
    pub after: Node,
}
