//! Maps, sets, lists and strings that are small and cheap to copy. They contain no rule of the protocol.
//!
//! They make the simulator faster. They are not taken from `litemap` or `ecow`, because they are public types of the protocol, which
//! depends only on serde.

pub mod entries;
pub(crate) mod node_set;
pub mod table;
pub mod text;
pub mod value;
