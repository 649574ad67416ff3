//! What the rings show to a reader who is a node.

use recraft_protocol::types::{NodeId, NodeSet};
use recraft_sim::flight::FlightId;

pub struct Reader {
    pub node: NodeId,
    /// `None` if the picture is the usual one.
    pub decision: Option<Decision>,
}

/// A turn of the reader: on the way to it, while it is open, or after its answer.
#[derive(Default)]
pub struct Decision {
    /// The nodes that it is about. All others step back.
    pub nodes: NodeSet,
    /// The term of the reader's node, in words. `None` if it does not matter.
    pub term: Option<String>,
    pub vote: Option<Vote>,
    pub exchange: Option<Exchange>,
    /// The nodes that still lead an earlier term than that of the reader.
    pub old_leaders: NodeSet,
    /// Whether the reader's node knows that its cluster splits.
    pub is_splitting: bool,
    /// The messages that are drawn as usual.
    pub messages: Vec<FlightId>,
}

/// The one vote that the reader has in a term.
#[derive(Clone, Copy)]
pub enum Vote {
    Unused,
    /// `share` is how much of its way it has come.
    Sent {
        to: NodeId,
        share: f32,
    },
    Given {
        to: NodeId,
    },
}

impl Vote {
    pub(crate) const fn candidate(self) -> Option<NodeId> {
        match self {
            Self::Unused => None,
            Self::Sent { to, .. } | Self::Given { to } => Some(to),
        }
    }
}

/// The message that a turn is about.
pub enum Exchange {
    /// A candidate asks for the reader's vote. `term` is in words.
    Request { from: NodeId, term: String },
    /// The reader has refused to vote for this node.
    Refusal { to: NodeId },
    /// The data of a merged cluster arrives.
    Data { from: NodeId, message: FlightId },
}
