//! What a scenario can expect, or wait for.

use recraft_checks::Property;
use recraft_protocol::rules::Rule;
use recraft_protocol::types::{ClientId, ClusterId, NodeId, TxId};
use recraft_sim::flight::Endpoint;

use super::{ClientFact, ClusterFact, EntryOf, NodeFact, Pool, Who};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    Not(Box<Condition>),
    All(Vec<Condition>),
    Any(Vec<Condition>),
    Node {
        node: Who,
        fact: NodeFact,
    },
    /// One of several nodes meets a condition, or every one of them does.
    Among {
        every: bool,
        nodes: Pool,
        /// The condition. It calls the node [`IT`](super::IT).
        of_it: Box<Condition>,
    },
    Cluster {
        cluster: ClusterId,
        fact: ClusterFact,
    },
    /// Exactly these clusters have not ended.
    Clusters(Vec<ClusterId>),
    /// A key has this value in the data of a cluster. `None` means that the key is absent.
    Key {
        key: String,
        value: Option<String>,
        cluster: ClusterId,
    },
    Client {
        client: ClientId,
        fact: ClientFact,
    },
    /// Such a message is in flight.
    Sends {
        from: End,
        kind: String,
        to: Option<End>,
    },
    /// A cluster knows whether a merge was committed.
    Merge {
        txid: TxId,
        committed: bool,
        cluster: ClusterId,
    },
    /// All safety properties have held so far.
    NoViolation,
    Violation(Property),
    /// The leader refused the last request of an administrator for this reason. It is named by its own name
    /// or by its precondition. Without a name, any reason counts.
    Refused(Option<String>),
    /// The leader accepted the last request of an administrator.
    Accepted,
    Settled,
    /// See [`World::new_clusters_serve`](recraft_sim::world::World::new_clusters_serve).
    NewClustersServe,
    /// The run has an own text of this rule, and it answers like the rule of the papers.
    Rule(Rule),
    /// A node without this entry can win an election, or one that has it.
    Entry {
        entry: EntryOf,
        is_lost: bool,
    },
    /// No other choice of the question is right.
    Otherwise,
}

impl Condition {
    /// Whether it depends on the response to an administrator's request.
    #[must_use]
    pub fn is_about_request(&self) -> bool {
        match self {
            Self::Refused(_) | Self::Accepted => true,
            Self::Not(condition) => condition.is_about_request(),
            Self::All(parts) | Self::Any(parts) => parts.iter().any(Self::is_about_request),
            _ => false,
        }
    }

    /// All conditions that it consists of.
    #[must_use]
    pub fn parts(&self) -> Vec<&Self> {
        match self {
            Self::Not(part) | Self::Among { of_it: part, .. } => part.parts(),
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::parts).collect(),
            _ => vec![self],
        }
    }

    /// The nodes that it names.
    #[must_use]
    pub fn nodes(&self) -> Vec<&Who> {
        self.parts().into_iter().flat_map(Self::own_nodes).collect()
    }

    fn own_nodes(&self) -> Vec<&Who> {
        fn node(end: &End) -> Option<&Who> {
            if let End::Node(node) = end { Some(node) } else { None }
        }
        match self {
            Self::Node { node, fact } => match fact {
                NodeFact::Follows(Some(other)) | NodeFact::LogLike(other) | NodeFact::Vote(Some(other)) => {
                    vec![node, other]
                }
                _ => vec![node],
            },
            Self::Cluster { fact: ClusterFact::OtherLeader(node), .. } => vec![node],
            Self::Sends { from, to, .. } => {
                [Some(from), to.as_ref()].into_iter().flatten().filter_map(node).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The rule that it is about.
    #[must_use]
    pub fn rule(&self) -> Option<Rule> {
        match self {
            Self::Rule(rule) => Some(*rule),
            Self::All(parts) | Self::Any(parts) => parts.iter().find_map(Self::rule),
            _ => None,
        }
    }

    /// The properties whose violation can meet this condition.
    #[must_use]
    pub fn violated(&self) -> Vec<Property> {
        match self {
            Self::Violation(property) => vec![*property],
            Self::All(parts) | Self::Any(parts) => parts.iter().flat_map(Self::violated).collect(),
            _ => Vec::new(),
        }
    }
}

/// The sender or the receiver of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    Node(Who),
    Client(ClientId),
    Manager,
}

impl End {
    /// `node` finds the node that a name or a role means now.
    pub(crate) fn endpoint(
        &self,
        node: impl FnOnce(&Who) -> Result<NodeId, String>,
    ) -> Result<Endpoint, String> {
        Ok(match self {
            Self::Node(who) => Endpoint::Node(node(who)?),
            Self::Client(client) => Endpoint::Client(*client),
            Self::Manager => Endpoint::Manager,
        })
    }
}
