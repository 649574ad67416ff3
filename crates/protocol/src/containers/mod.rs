//! Maps, sets, lists and strings that are small and cheap to copy. They contain no rule of the protocol.

pub mod entries;
pub(crate) mod node_set;
pub mod table;
pub mod text;
pub mod value;
