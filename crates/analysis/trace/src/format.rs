//! The common trace format: JSON lines. `crates/analysis/trace/FORMAT.md` is the specification.
//!
//! The first line is a [`Header`], and every other line is a [`EventRecord`]. Both can be written with serde.

use std::sync::Arc;

use serde::{Serialize, Serializer};

use crate::event::{Entry, Position, Role, Term};

/// The version of the format that this crate reads and writes.
pub const VERSION: u32 = 1;

/// The first line of a file.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Header {
    #[serde(rename = "raft-trace")]
    pub version: u32,
    /// The names of all nodes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<Arc<str>>,
    /// The unit of all times: `s`, `ms`, `us` or `ns`.
    pub unit: &'static str,
    /// Whether the trace contains every change of a node's term, vote, log and commit index. Then more rules
    /// can be checked.
    #[serde(skip_serializing_if = "is_false")]
    pub complete: bool,
    /// Whether the trace contains all messages from the start of the cluster, and the states follow from them.
    #[serde(rename = "only-messages", skip_serializing_if = "is_false")]
    pub only_messages: bool,
    /// The index that the program gives to its first entry, if it is not 1.
    #[serde(rename = "first-index", skip_serializing_if = "Option::is_none")]
    pub first_index: Option<i64>,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
const fn is_false(value: &bool) -> bool {
    !*value
}

// Without an epoch, a term is a number. With an epoch, it is a string such as "1.3".
impl Serialize for Term {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.epoch == 0 { serializer.serialize_u64(self.term) } else { serializer.collect_str(self) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum EventKind {
    State,
    Send,
    Receive,
    /// A message that the node had sent was lost.
    Lose,
    /// The node crashed or was stopped.
    Crash,
    Restart,
    /// A client sent a request to the node.
    Request,
    /// A client got a response from the node.
    Response,
    #[default]
    Note,
}

/// The members of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Config {
    pub voters: Vec<Arc<str>>,
    /// In joint consensus: the nodes that voted before.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub outgoing: Vec<Arc<str>>,
    /// The nodes that receive the log but do not vote.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub learners: Vec<Arc<str>>,
    /// How many voters are needed, if that is not a majority.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<usize>,
}

/// One event. Only `node` and `event` are required.
#[derive(Clone, Debug, Default, Serialize)]
pub struct EventRecord {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub t: Option<u64>,
    pub node: Arc<str>,
    pub event: EventKind,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<Arc<str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The term of the node or of the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub term: Option<Term>,
    /// The vote of the node in its term; null if it has not voted yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<Option<Arc<str>>>,
    /// Entries that the node has just written to its log. It has deleted the entries after them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub log: Vec<Entry>,
    /// The last entry: of the node's log, of the candidate, or of the snapshot in a message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<Position>,
    /// The commit index of the node, or of the leader in a message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub commit: Option<u64>,
    /// The last entry of the snapshot that has replaced the beginning of the node's log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Position>,
    /// The members of the cluster; null if the trace does not contain them from now on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub config: Option<Option<Config>>,
    /// The name of a message. Its `send` and its `receive` have the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<Arc<str>>,
    /// The receiver of a message that the node sends.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<Arc<str>>,
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    pub kind: Option<Arc<str>>,
    /// The entry before the first entry in the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prev: Option<Position>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entries: Option<Vec<Entry>>,
    /// In responses: whether the vote was granted, the entries were accepted, or the request was carried out.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ok: Option<bool>,
    /// The follower's log is the same as the leader's up to this index.
    #[serde(rename = "match", skip_serializing_if = "Option::is_none")]
    pub matched: Option<u64>,
    /// The last index that the message is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<u64>,
    /// The name of the message to which this one responds.
    #[serde(rename = "in-reply-to", skip_serializing_if = "Option::is_none")]
    pub in_reply_to: Option<Arc<str>>,
    /// Whether the message may change a node in a way that the other fields do not show.
    #[serde(skip_serializing_if = "is_false")]
    pub unclear: bool,
    /// The message in the words of the program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own: Option<Arc<str>>,
    /// The nodes that the messages of this node do not reach from now on.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cut: Option<Vec<Arc<str>>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<Arc<str>>,
    /// The name of a request. Its response has the same name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<Arc<str>>,
    /// The operation: `read`, `write`, `append`, `delete`, or any other name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub op: Option<Arc<str>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<Arc<str>>,
    /// The value that is written, or that was read; null if the key has no value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Option<Arc<str>>>,
}

impl EventRecord {
    /// An event without any more details.
    #[must_use]
    pub fn new(node: Arc<str>, event: EventKind) -> Self {
        Self { node, event, ..Self::default() }
    }
}
