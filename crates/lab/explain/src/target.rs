//! Names the items of a run that you can select, and that a caption can point at.

use recraft_protocol::types::{ClientId, ClusterId, LogId, NodeId};
use recraft_sim::flight::FlightId;
use serde::{Deserialize, Serialize};

/// An item that you can select, on the stage or in a view below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Target {
    Node(NodeId),
    Flight(FlightId),
    Cluster(ClusterId),
    Client(ClientId),
    /// A log entry: the cluster in which it was appended, and its epoch, term and index.
    Entry(ClusterId, LogId),
    /// An event, by its number.
    Event(u64),
    /// The link between two nodes, in both directions.
    Link(NodeId, NodeId),
}
