//! Replication in memory: five nodes, many small writes, and immediate delivery of every message. There is no
//! network, disk or clock, so this measures only the protocol. It compares the project with TiKV's `raft`. In
//! both, each node applies committed entries to a map in memory.

pub mod ours;
pub mod theirs;

pub const NODES: u64 = 5;

/// The settings of a measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    /// How many entries are written in total.
    pub entries: u64,
    /// How many writes are in progress at the same time.
    pub outstanding: u64,
    /// Whether a message can contain several entries.
    pub batching: bool,
}

/// The result of a measurement.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Done {
    /// How many messages were delivered.
    pub messages: u64,
    /// How many entries were applied, added up over all nodes.
    pub applied: u64,
}
