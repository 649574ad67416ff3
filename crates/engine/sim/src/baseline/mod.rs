//! The baseline for a comparison with ReCraft: an external manager that splits and merges clusters. To do so,
//! it *stops* them and *coordinates* their nodes.
//!
//! # What it does
//!
//! Without ReCraft, a system reconfigures plain Raft clusters from outside. The evaluation of the ReCraft
//! paper compares with such a system. A manager stops the clusters, collects their data, and sends it to the
//! nodes that need it. Then it starts new clusters with new configurations, and informs the clients. Here,
//! the manager is one machine beside the nodes, with its own messages:
//!
//! 1. **Stop.** The manager tells every member to stop. The response says how the log of the node ends. A
//!    stopped node does nothing until the manager starts it again, even if its machine restarts. This is the
//!    *fence*.
//! 2. **Collect.** The longest log of each cluster counts. The manager fetches its data, unless all nodes
//!    that need the data already have it.
//! 3. **Start.** The manager tells every member of the new clusters to start, and sends the data that it
//!    lacks. The other nodes become spare.
//! 4. **Publish.** When a majority of each new cluster has started, the clients learn about the new clusters.
//!
//! # Why nothing is lost
//!
//! The manager continues only after a *quorum* of each cluster has stopped. After that, the cluster cannot
//! commit anything. Every entry that was committed before is in the log of a stopped node, even if its client
//! has no response yet. The longest of these logs has all committed entries, like the log of a new leader
//! (Raft §5.4.1). So this is the final log of the cluster. All its entries count as committed, and the checks
//! learn this too.
//!
//! Sessions are part of the data, so a repeated request takes effect once. Members that have not responded
//! may still serve reads during a lease. So the manager waits for twice the longest election timeout before
//! it continues without them. A node that was down all the time gets its order to start as soon as it is up.
//! If a cluster is already in another reconfiguration, the manager lets it continue as before.
//!
//! # What it costs
//!
//! A message with data takes longer, depending on its size and the bandwidth of the network
//! ([`NetworkSetup`](crate::setup::NetworkSetup)). The same is true for ReCraft's own snapshots. A node
//! starts [`ManagerSetup::start_us`] after the order.
//!
//! Some rules help the manager. It reaches every node that is up, even during a partition. It sends all
//! messages at once. A stopped machine refuses clients, so that they do not wait. Clients learn about new
//! clusters at once. Nodes do not get data that they already have.
//!
//! The manager has a journal, so it continues its work after a crash. Until it restarts, the nodes that it
//! has stopped stay stopped, unless their order to start is on its way. This is the price of a single point of failure, and the page shows it.

mod disk;
mod job;

use std::fmt;
use std::sync::Arc;

use recraft_protocol::config::SubCluster;
use recraft_protocol::machine::Machine;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, LogId, NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::queue::Ticket;

pub(crate) use disk::{begin, retire, settled, with_whole_log_applied};
pub use job::Phase;
pub(crate) use job::{Job, Old, Turn};

/// The id of one reconfiguration by the manager. Later ones have higher numbers. Displayed as `j1`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct JobId(pub u32);

impl recraft_i18n::Argument for JobId {}

impl fmt::Display for JobId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "j{}", self.0)
    }
}

/// What the manager's work costs, besides its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ManagerSetup {
    /// How long it takes to start a stopped node, in microseconds.
    pub start_us: u64,
}

impl Default for ManagerSetup {
    /// 100 ms, in which a process opens its files and joins the network.
    fn default() -> Self {
        Self { start_us: 100_000 }
    }
}

/// A cluster that will start.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct NewCluster {
    /// The id, members and keys of the cluster.
    pub own: SubCluster,
    /// The epoch of the cluster: one more than the highest epoch of the old clusters.
    pub epoch: u32,
    /// The other new clusters of the same job.
    pub siblings: Vec<SubCluster>,
    /// The old clusters, which have ended.
    pub from: Vec<ClusterId>,
}

/// An order of the manager to a machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Order {
    /// Stop the node, and do not start it before a later order.
    Stop,
    /// Send the data of the stopped node.
    Send,
    /// Start as a member of this new cluster.
    Begin {
        into: Arc<NewCluster>,
        /// The data that the node lacks.
        sent: Vec<Arc<Machine>>,
        /// Whether the new cluster also gets the node's own data.
        own: bool,
    },
    /// Leave all clusters and become spare.
    Retire {
        /// The old clusters, which have ended.
        from: Vec<ClusterId>,
    },
    Resume,
}

/// The response of a machine to the manager.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub enum Done {
    /// The node has stopped in this state.
    Stopped(Stopped),
    /// The data of the cluster in which the stopped node is.
    State(ClusterId, Arc<Machine>),
    /// The node is up again or spare, so this job has nothing left to do for it.
    Finished,
}

/// The state of a node when it stopped.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct Stopped {
    pub cluster: Option<ClusterId>,
    /// The last entry of its log.
    pub last: LogId,
    pub configuration: recraft_protocol::config::Configuration,
    /// Whether the node has all data of its cluster, and not only some parts of a merge.
    pub whole: bool,
}

/// A step of the manager's work, as it appears in the events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Step {
    Crashed,
    /// The manager is up again, and continues with the jobs in its journal.
    Restarted,
    NodeStopped {
        node: NodeId,
    },
    /// Enough nodes have stopped, so these clusters have ended.
    Ended {
        clusters: Vec<ClusterId>,
    },
    /// The manager has received the data of a cluster.
    Collected {
        cluster: ClusterId,
        /// The size of the data, in bytes.
        bytes: u64,
    },
    /// A node has started in a new cluster.
    NodeBegan {
        node: NodeId,
        cluster: ClusterId,
    },
    /// A node has left all clusters and is spare.
    NodeRetired {
        node: NodeId,
    },
    /// A node continues as before.
    NodeResumed {
        node: NodeId,
    },
    /// The clients have learned about the new clusters.
    Published {
        clusters: Vec<ClusterId>,
    },
    /// The manager leaves the clusters as they were.
    GaveUp {
        why: Unfit,
    },
}

/// Why the manager cannot end a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Unfit {
    /// The stopped nodes are already in other clusters.
    GoneOn,
    /// This cluster is in another reconfiguration.
    Changing(ClusterId),
    /// This cluster does not have all parts of its merge yet.
    PartsMissing(ClusterId),
}

/// What a machine stores about the manager's orders on its disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Hand {
    /// The job that has stopped its node.
    pub(crate) stopped_by: Option<JobId>,
    /// The latest job that the machine has finished. Orders of this job and of older jobs are too late.
    pub(crate) finished: JobId,
}

/// The manager with its journal, and the machines' records of its orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Manager {
    pub(crate) down: bool,
    pub(crate) jobs: Vec<Job>,
    pub(crate) jobs_named: u32,
    pub(crate) hands: Table<NodeId, Hand>,
    pub(crate) ticket: Option<Ticket>,
}

impl Manager {
    #[must_use]
    pub const fn is_up(&self) -> bool {
        !self.down
    }

    /// The first unfinished job, and its phase.
    #[must_use]
    pub fn unfinished(&self) -> Option<(JobId, Phase)> {
        self.jobs.first().map(|job| (job.id, job.phase()))
    }

    /// The nodes whose responses the manager needs before it can end this cluster. They can belong to other clusters of a merge.
    #[must_use]
    pub fn awaited_to_end(&self, cluster: ClusterId) -> NodeSet {
        let is_stopping_it =
            |job: &&Job| job.phase() == Phase::Stopping && job.olds.iter().any(|old| old.cluster == cluster);
        self.jobs.iter().filter(is_stopping_it).flat_map(Job::awaited).collect()
    }

    #[must_use]
    pub fn has_stopped(&self, node: NodeId) -> bool {
        self.hands.get(&node).is_some_and(|hand| hand.stopped_by.is_some())
    }
}

/// The size of the data in bytes: its keys and values, and 16 bytes for each item.
#[must_use]
pub fn size_of(machine: &Machine) -> u64 {
    let data: usize = machine.data.iter().map(|(key, value)| key.len() + value.len()).sum();
    (data + 16 * machine.items()) as u64
}
