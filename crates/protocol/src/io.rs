//! The inputs and outputs of a node. It has no other contact with the outside.
//!
//! A node has no clock and no random numbers. To continue later, it sets a [`Timer`] with a [`Delay`]. The
//! delay can be a range, from which the program that runs the node chooses a value.
//!
//! When a call returns, the program must first store the node's durable state on disk. Only then may it send
//! the messages of that call.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::config::{Participant, SubCluster};
use crate::machine::{Command, Response};
use crate::message::Message;
use crate::observation::Observation;
use crate::rules::{Decision, Fact, Rule, Rules};
use crate::settings::Delay;
use crate::types::{ClientId, ClusterId, Epoch, Index, LogId, NodeId, NodeSet, TxId};

/// An input of a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// A message from another node arrived.
    Message(Message),
    /// A timer that the node set has run out.
    Timer(Timer),
    /// A request from a client arrived.
    Client(Command),
    /// A request from an administrator arrived.
    Admin(AdminRequest),
    /// Compact the log now, even if the settings do not ask for it. This replaces the applied entries up to
    /// this index by a snapshot. `None` means all applied entries.
    Compact(Option<Index>),
}

/// The timers of a node. If a node sets a timer again, the new delay replaces the old one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// The election timer. When it runs out, the node starts an election.
    Election,
    /// When it runs out, the leader sends heartbeats.
    Heartbeat,
    /// When it runs out, the node asks again for a log or for the snapshots of a merge.
    Pull,
    /// When it runs out, the node sends its messages about a merge again.
    Merge,
    /// Until it runs out, the node assumes that the leader is alive.
    LeaderAlive,
}

/// A request that an administrator sends to the leader of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum AdminRequest {
    /// Add and remove any number of members at once.
    ChangeMembers {
        /// The nodes to add. They must be spare nodes.
        add: NodeSet,
        /// The members to remove.
        remove: NodeSet,
    },
    /// Split the cluster.
    Split {
        /// The new clusters. Their ids must be new.
        subs: Vec<SubCluster>,
    },
    /// Merge this cluster with others. The leader's cluster coordinates the merge.
    Merge {
        /// The id of the merge transaction. It must be new.
        txid: TxId,
        /// The id of the new cluster.
        into: ClusterId,
        /// The other clusters, as far as the administrator knows them.
        others: Vec<Participant>,
        /// The members of the new cluster. `None` means all members of all participants.
        members: Option<NodeSet>,
    },
    /// Cancel a merge that is not decided yet.
    CancelMerge {
        /// The id of the merge transaction.
        txid: TxId,
    },
    /// Transfer leadership to another member (Ongaro's dissertation, §3.10).
    TransferLeadership {
        /// The member that will become leader.
        to: NodeId,
    },
    /// Add and remove learners, which receive the log but do not vote (dissertation, §4.2.1).
    ChangeLearners {
        /// The nodes to add. They must be spare nodes.
        add: NodeSet,
        /// The learners to remove.
        remove: NodeSet,
    },
}

/// Why a node refuses a request.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Refusal {
    /// The node is not the leader of its cluster.
    NotLeader {
        /// The leader, if the node knows it.
        leader: Option<NodeId>,
    },
    /// P1: an earlier configuration entry is not committed yet.
    UncommittedConfiguration {
        /// The index of that entry.
        index: Index,
    },
    /// P1: another reconfiguration is still in progress.
    ReconfigurationInProgress,
    /// P1: a merge is still in progress.
    MergeInProgress {
        /// The id of the merge transaction.
        txid: TxId,
    },
    /// P3: the leader has not committed any entry in its term yet.
    NothingCommittedInTerm,
    /// P2': the request removes too many nodes at once. Old and new quorums would not overlap.
    TooManyRemoved {
        /// The number of nodes to remove.
        removed: usize,
        /// The present quorum. A request must remove fewer nodes than this.
        quorum: usize,
    },
    /// The request does not change anything.
    NoChange,
    /// This node is already a member.
    AlreadyMember(NodeId),
    /// This node is not a member.
    NotMember(NodeId),
    /// The cluster would not have any members.
    NoMembersLeft,
    /// A split needs at least two subclusters.
    TooFewSubClusters,
    /// This subcluster has no members or no keys.
    EmptySubCluster(ClusterId),
    /// None of the nodes that this cluster would start with has acknowledged the present configuration. They
    /// may all be new nodes without any data.
    ///
    /// In a split, these nodes are the members of a subcluster. In a merge, they are the members that stay.
    NobodyHeardFrom(ClusterId),
    /// This node is in two subclusters.
    InTwoSubClusters(NodeId),
    /// This member is not in any subcluster.
    InNoSubCluster(NodeId),
    /// The keys of the subclusters are not exactly the keys of the cluster.
    RangesDoNotPartition,
    /// A merge needs at least one other cluster, and must name each cluster only once.
    BadParticipants,
    /// This cluster owns keys that another participant also owns.
    RangesOverlap(ClusterId),
    /// The request was for another cluster.
    WrongCluster {
        /// The present cluster of the node that was asked. `None` if it is a spare node.
        actual: Option<ClusterId>,
    },
    /// The cluster is not in the epoch that the merge expects.
    WrongEpoch {
        /// The present epoch of the cluster.
        actual: Epoch,
    },
    /// This transaction is already decided.
    TransactionOver(TxId),
    /// The node does not know this transaction.
    UnknownTransaction(TxId),
    /// The request needs an extension that is switched off.
    SwitchedOff,
    /// The leader is transferring its leadership.
    TransferInProgress {
        /// The member that will become leader.
        to: NodeId,
    },
    /// A cluster with learners cannot split or merge, because the learners would not belong to any new
    /// cluster.
    HasLearners(NodeSet),
    /// This node is not a learner.
    NotLearner(NodeId),
    /// A changed rule says no, and the rules of the papers would say yes.
    ChangedRule,
}

/// The result that a client receives.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum ClientResult {
    /// The command is committed and applied.
    Applied {
        /// The response of the store.
        response: Response,
        /// The log entry of the command. For a read without a log entry, the last applied entry.
        entry: LogId,
    },
    /// The node is not the leader. The client must ask another node.
    NotLeader {
        /// The leader, if the node knows it.
        leader: Option<NodeId>,
    },
    /// The key belongs to another cluster.
    WrongShard {
        /// The cluster that owns the key and its members, if the node knows them.
        owner: Option<(ClusterId, NodeSet)>,
    },
    /// The cluster is about to merge and does not accept commands. The client must try again later.
    Merging,
}

/// A response to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct ClientReply {
    /// The client that receives the response.
    pub client: ClientId,
    /// The number that the client gave to its request.
    pub seq: u64,
    /// The result of the request.
    pub result: ClientResult,
}

/// The results of one call of a node. The program that runs the node carries them out, and then clears them.
#[derive(Clone, Debug, Default)]
pub struct Output {
    /// Messages to send, after the durable state is on disk.
    pub messages: Vec<Message>,
    /// Timers to set (`Some`) or to stop (`None`), in this order.
    pub timers: Vec<(Timer, Option<Delay>)>,
    /// Responses to clients.
    pub replies: Vec<ClientReply>,
    /// What the node did, and why, in this order.
    pub observations: Vec<Observation>,
    /// Whether to leave out the most frequent observations: those of appended and committed entries
    /// and of responses to clients. Rare observations are always reported.
    pub terse: bool,
    /// How often the leader advanced its commit index by counting acknowledgements.
    pub commits_counted: u64,
    /// Rules that replace those of the papers. They stay when the results are cleared.
    pub rules: Option<Arc<dyn Rules>>,
    /// The rules whose answer was not that of the papers. What the node did because of them has no other reason.
    pub overruled: Vec<Rule>,
}

impl Output {
    /// Reports something that happens very often. If `terse` is set, it does not even create the observation.
    pub fn observe(&mut self, observation: impl FnOnce() -> Observation) {
        if !self.terse {
            self.observations.push(observation());
        }
    }

    /// Whether another rule may replace this one.
    #[inline]
    pub(crate) fn asks(&self, rule: Rule) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.replaces(rule))
    }

    /// Whether the answer of a rule is yes. `own` is the answer of the papers.
    #[inline]
    pub fn decide<'a, const N: usize>(
        &mut self,
        rule: Rule,
        own: bool,
        facts: impl FnOnce() -> [Fact<'a>; N],
    ) -> bool {
        if !self.asks(rule) {
            return own;
        }
        if let Decision::Is(answer) = self.ask(rule, Decision::Is(own), &facts()) { answer } else { own }
    }

    /// The number with which a rule answers. `own` is the answer of the papers.
    #[inline]
    pub fn number<'a, const N: usize>(
        &mut self,
        rule: Rule,
        own: u64,
        facts: impl FnOnce() -> [Fact<'a>; N],
    ) -> u64 {
        if !self.asks(rule) {
            return own;
        }
        if let Decision::Number(answer) = self.ask(rule, Decision::Number(own), &facts()) {
            answer
        } else {
            own
        }
    }

    /// Asks the rules that replace those of the papers. If one fails, this reports it, and the node continues with
    /// the rules of the papers.
    #[cold]
    fn ask(&mut self, rule: Rule, own: Decision, facts: &[Fact<'_>]) -> Decision {
        let answer = self.rules.as_ref().map_or(Ok(own), |rules| rules.decide(rule, own, facts));
        let answer = answer.unwrap_or_else(|reason| {
            self.rules = None;
            self.observations.push(Observation::RuleFailed { reason });
            own
        });
        if answer != own {
            self.overruled.push(rule);
        }
        answer
    }

    /// Removes all results, but keeps the memory for the next call.
    pub fn clear(&mut self) {
        self.commits_counted = 0;
        self.messages.clear();
        self.timers.clear();
        self.replies.clear();
        self.observations.clear();
        self.overruled.clear();
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Election => "election",
            Self::Heartbeat => "heartbeat",
            Self::Pull => "pull",
            Self::Merge => "merge",
            Self::LeaderAlive => "leader alive",
        })
    }
}
