//! The parts of a trace: events of nodes, messages between them, and facts about the nodes.
//!
//! A log rarely contains everything. So every fact is an `Option`, and `None` means that the trace does not
//! contain it.

use std::fmt;
use std::sync::Arc;

use serde::Serialize;

/// A node, as its place in [`Trace::nodes`](crate::Trace::nodes).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Node(pub u32);

impl Node {
    /// Its place in a list with one item for each node.
    #[must_use]
    pub const fn place(self) -> usize {
        self.0 as usize
    }
}

/// Some of the first [`Self::MAX`] nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSet(pub u64);

impl NodeSet {
    pub const MAX: usize = 64;

    #[must_use]
    pub fn with(self, node: Node) -> Self {
        Self(self.0 | 1_u64.checked_shl(node.0).unwrap_or(0))
    }

    #[must_use]
    pub fn contains(self, node: Node) -> bool {
        self.0 & Self::default().with(node).0 != 0
    }

    #[must_use]
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn nodes(self) -> impl Iterator<Item = Node> {
        (0..Self::MAX as u32).map(Node).filter(move |node| self.contains(*node))
    }
}

/// A cluster, as its place in [`Trace::clusters`](crate::Trace::clusters).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Cluster(pub u32);

/// A message, as its place in the trace: see [`Trace::message`](crate::Trace::message).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub usize);

/// A term. ReCraft puts an epoch before the term; in every other Raft the epoch is 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Term {
    /// The number of splits and merges before, in ReCraft.
    pub epoch: u32,
    pub term: u64,
}

impl Term {
    #[must_use]
    pub const fn new(term: u64) -> Self {
        Self { epoch: 0, term }
    }
}

impl recraft_i18n::Argument for Term {}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.epoch > 0 {
            write!(f, "{}.", self.epoch)?;
        }
        write!(f, "{}", self.term)
    }
}

/// The index of an entry, and the term of the leader that created it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Position {
    /// Counted from 1.
    pub index: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub term: Option<Term>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    /// Counted from 1.
    pub index: u64,
    /// The term of the leader that created it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub term: Option<Term>,
    /// What it contains, as text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Arc<str>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    Follower,
    /// It asks whether it would win an election (Pre-Vote).
    PreCandidate,
    Candidate,
    Leader,
    /// It receives the log but does not vote.
    Learner,
    /// It does not belong to any cluster.
    NotMember,
}

impl Role {
    /// The role with this name in the common format.
    pub(crate) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "follower" => Self::Follower,
            "pre-candidate" => Self::PreCandidate,
            "candidate" => Self::Candidate,
            "leader" => Self::Leader,
            "learner" => Self::Learner,
            "not-member" => Self::NotMember,
            _ => return None,
        })
    }
}

/// The vote of a node in its present term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    NotYet,
    For(Node),
}

/// The members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Config {
    /// The nodes that vote, in order.
    pub voters: Vec<Node>,
    /// In joint consensus: the nodes that voted before. A majority of both groups is needed.
    pub outgoing: Vec<Node>,
    /// The nodes that receive the log but do not vote.
    pub learners: Vec<Node>,
    /// How many voters are needed, if that is not a majority.
    pub quorum: Option<usize>,
}

impl Config {
    /// All nodes that vote, also the outgoing ones.
    #[must_use]
    pub fn members(&self) -> Vec<Node> {
        let outgoing = self.outgoing.iter().filter(|node| !self.voters.contains(node));
        self.voters.iter().chain(outgoing).copied().collect()
    }

    /// How many of the voters are needed.
    #[must_use]
    pub fn quorum(&self) -> usize {
        self.quorum.unwrap_or(self.voters.len() / 2 + 1)
    }
}

/// What a log complains about. It can explain why a leader is lost or missing. The first ones explain the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    NoMemory,
    /// A member no longer has entries that it has acknowledged.
    LostLog,
    BadCertificate,
    OtherCluster,
    RemovedMember,
    SlowDisk,
    OtherClock,
    NoConnection,
}

/// A change of the connection to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connection {
    Opened(Node),
    /// Nothing arrives any more.
    Lost(Node),
    /// The other machine has closed it. This happens at once when a process ends.
    Closed(Node),
    /// The same, if the line says only that the other node was the leader.
    LeaderClosed,
}

/// A node has tried to reach another one, and has got no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Miss {
    pub peer: Node,
    /// The machine of the peer has answered that no program listens there.
    pub is_refused: bool,
    /// The line comes from a periodic check. It can be some seconds older than its time says.
    pub is_late: bool,
    /// How long the peer has not responded. 0 if the line does not say it.
    pub for_ms: u32,
}

/// On what a statement about a node rests. The weakest comes first.
///
/// Only [`Self::Own`] proves a broken rule, a sign of life, or that a leader has worked until some moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ground {
    /// The reader has guessed the author of the line, or what its words mean.
    Guess,
    /// Another node has believed it. It can have been cut off, frozen or late.
    Belief,
    /// The node has said it of itself.
    Own,
}

/// Why a server begins a new history. Earlier terms, votes and lists of members say nothing about the time after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewHistory {
    /// A new server leads a cluster of its own, until it joins the others or they join it.
    Alone,
    /// Its data was replaced with a snapshot.
    Restored,
    /// An operator has replaced its list of members.
    Forced,
}

/// The facts about a node after an event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LoggedFacts {
    /// The node starts again without any data, so earlier facts about it no longer apply. This happens if a
    /// file contains several runs.
    pub fresh: bool,
    pub new_history: Option<NewHistory>,
    /// Whether the words of the line have several possible meanings, and this is only the most likely one. Such
    /// facts cannot prove that a rule is broken.
    pub is_guessed: bool,
    /// Whether the line does not show which of several servers wrote it. Then the event changes nothing at its node.
    pub has_guessed_author: bool,
    /// The cluster that the node belongs to. A trace can contain several.
    pub cluster: Option<Cluster>,
    pub role: Option<Role>,
    pub term: Option<Term>,
    pub vote: Option<Vote>,
    /// The leader that it follows.
    pub leader: Option<Node>,
    /// The node stops being leader, because a majority does not respond.
    pub has_lost_majority: bool,
    /// The node no longer has a leader.
    pub has_lost_leader: bool,
    /// The leader until this event, and its term. Perhaps no earlier line names it.
    pub old_leader: Option<(Node, Option<Term>)>,
    /// What the line complains about, and the member that cannot be reached.
    pub cause: Option<(Cause, Option<Node>)>,
    pub connection: Option<Connection>,
    pub miss: Option<Miss>,
    /// A test has found several leaders in this term.
    pub rivals_in: Option<Term>,
    /// The node has started its election timer again.
    pub has_reset_timer: bool,
    /// The entries that it has just written to its log. It has deleted all entries after them.
    pub log: Vec<Entry>,
    /// The last entry of its log.
    pub last: Option<Position>,
    /// Whether the event says that the node has saved its log on disk.
    pub on_disk: bool,
    /// The highest index that it knows is committed.
    pub commit: Option<u64>,
    /// Its commit index before the event, if the same line names both.
    pub commit_before: Option<u64>,
    /// The last entry in the snapshot that replaces the beginning of its log.
    pub snapshot: Option<Position>,
    /// The configuration that it uses. `Some(None)` means that the trace does not contain it from now on.
    pub config: Option<Option<Arc<Config>>>,
    /// The nodes that its messages do not reach from now on.
    pub cut: Option<NodeSet>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MessageKind {
    /// A candidate asks for a vote.
    #[default]
    Vote,
    VoteResponse,
    /// A node asks whether it would get a vote.
    PreVote,
    PreVoteResponse,
    /// A leader sends entries. Without entries, it is a heartbeat.
    Append,
    AppendResponse,
    Snapshot,
    /// A leader asks the receiver to start an election at once, to transfer the leadership.
    TimeoutNow,
    /// Any other message, by its name.
    Other(Arc<str>),
}

impl MessageKind {
    /// The kind with this name in the common format.
    pub(crate) fn named(name: &str) -> Self {
        match name {
            "vote" => Self::Vote,
            "vote-response" => Self::VoteResponse,
            "pre-vote" => Self::PreVote,
            "pre-vote-response" => Self::PreVoteResponse,
            "append" | "heartbeat" => Self::Append,
            "append-response" | "heartbeat-response" => Self::AppendResponse,
            "snapshot" => Self::Snapshot,
            "timeout-now" => Self::TimeoutNow,
            other => Self::Other(other.into()),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    pub from: Option<Node>,
    pub to: Option<Node>,
    pub kind: MessageKind,
    pub term: Option<Term>,
    /// With [`MessageKind::Append`]: the entry before the first one.
    pub previous: Option<Position>,
    /// With [`MessageKind::Append`]: the entries. `None` if the trace does not say whether there are any.
    pub entries: Option<Vec<Entry>>,
    /// With [`MessageKind::Vote`]: the last entry of the candidate. With [`MessageKind::Snapshot`]: the last entry in the
    /// snapshot.
    pub last: Option<Position>,
    pub commit: Option<u64>,
    /// In responses: whether the vote was granted, or the entries were accepted.
    pub ok: Option<bool>,
    /// With [`MessageKind::AppendResponse`]: the follower's log is the same as the leader's up to this index.
    pub matched: Option<u64>,
    /// The last index that it is about. Then `entries` can leave out those that the sender has sent before in this
    /// term. With [`MessageKind::Vote`]: the highest index that `last` can mean.
    pub until: Option<u64>,
    /// In responses: the message to which it responds. Readers give its number, as for sending and receiving.
    pub request: Option<MessageId>,
    /// Whether it may change a node in a way that is not understood.
    pub is_unclear: bool,
    /// Its name and fields, as the program has written them.
    pub own: Option<Arc<str>>,
    /// The event that sent it. Readers leave this to the [`Trace`](crate::Trace), like the next two fields.
    pub sent: Option<usize>,
    /// The first event that received it.
    pub received: Option<usize>,
    pub lost: Option<usize>,
}

impl Message {
    /// A message without any more details.
    #[must_use]
    pub fn new(kind: MessageKind, from: Option<Node>, to: Option<Node>, term: Option<Term>) -> Self {
        Self { from, to, kind, term, ..Self::default() }
    }

    /// How many entries it contains.
    #[must_use]
    pub fn count(&self) -> usize {
        match (self.previous, self.until) {
            (Some(previous), Some(until)) => until.saturating_sub(previous.index) as usize,
            _ => self.entries.as_ref().map_or(0, Vec::len),
        }
    }

    /// Many programs answer with the term that they had before the request. But a yes proves the term of the request.
    pub(crate) fn term_of_sender(&self, request: Option<&Self>) -> Option<Term> {
        match request {
            Some(request) if self.ok == Some(true) => self.term.max(request.term),
            _ => self.term,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Operation {
    Read,
    Write(Arc<str>),
    /// Add text to the end of the value.
    Append(Arc<str>),
    Delete,
    Other(Arc<str>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub client: Arc<str>,
    /// The client's number or name for the request. When the client sends it again, this stays the same.
    pub id: Arc<str>,
    pub key: Option<Arc<str>>,
    pub operation: Operation,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    pub client: Arc<str>,
    /// The client's number or name for the request.
    pub id: Arc<str>,
    /// Whether the request was carried out.
    pub ok: Option<bool>,
    /// The value that was read. `Some(None)` means that the key has no value.
    pub value: Option<Option<Arc<str>>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum What {
    /// The state of the node changed: see the facts of the event.
    Changed,
    Sent(MessageId),
    Received(MessageId),
    /// A message that the node had sent was lost.
    Lost(MessageId),
    /// The node crashed or was stopped.
    Crashed,
    Restarted,
    /// A client sent a request to the node.
    Asked(Box<Request>),
    /// A client got a response from the node.
    Answered(Box<Response>),
    /// The node logged something that does not change its state.
    Noted,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileLine {
    /// Counted from 0.
    pub file: u32,
    /// Counted from 1. 0 means that the event does not come from a file.
    pub number: u32,
}

/// Something that happened at a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    pub line: FileLine,
    /// In microseconds.
    pub time_us: Option<u64>,
    pub node: Node,
    pub what: What,
    pub facts: LoggedFacts,
}

impl Event {
    /// The ground of what this event says about a node.
    #[must_use]
    pub fn ground(&self, about: Node) -> Ground {
        if self.facts.is_guessed || self.facts.has_guessed_author {
            Ground::Guess
        } else if self.node == about {
            Ground::Own
        } else {
            Ground::Belief
        }
    }

    /// Whether the whole cluster begins a new history here. A server that starts alone does not affect the others.
    pub(crate) const fn is_recovery(&self) -> bool {
        matches!(self.facts.new_history, Some(NewHistory::Restored | NewHistory::Forced))
    }

    /// Whether the event shows that its node runs.
    pub(crate) fn is_sign_of_life(&self) -> bool {
        !self.facts.has_guessed_author && self.what != What::Crashed
    }
}
