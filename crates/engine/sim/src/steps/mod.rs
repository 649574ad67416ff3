//! A run as a sequence of named steps, for each cluster.
//!
//! A step is the beginning of a [`Phase`], such as an election or the plan of a split, or it is [`News`], such as an
//! overwrite. The world adds steps while it records its events. They are a record of the past, so no hash contains them, and a
//! world [without a record](crate::world::World::without_record) has none.

mod news;
pub mod phase;
mod recorder;

use recraft_checks::shared_vec::SharedVec;
use recraft_protocol::machine::{Operation, Response};
use recraft_protocol::message::Candidacy;
use recraft_protocol::observation::{Leadership, StepDown};
use recraft_protocol::quorum::Quorum;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, LogId, NodeId, NodeSet};

use crate::world::World;

pub use phase::{Phase, Reconfiguration};

/// The world keeps at least this many steps. It may forget older ones.
pub const STEPS_KEPT: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub cluster: ClusterId,
    /// When the step began. A phase lasts until the next phase of its cluster.
    pub at_us: u64,
    /// When it was last observed. News that repeats itself stays one step.
    pub last_us: u64,
    /// How many commands had been given by then.
    pub commands: u64,
    pub kind: StepKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepKind {
    Phase(Phase),
    News(News),
}

/// Something that happens within a phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum News {
    /// A leader has appended the request of one of the user's clients.
    Request {
        leader: NodeId,
        entry: LogId,
    },
    Answer(Answer),
    /// These nodes have deleted their entries from `first` on, because a leader has other ones there.
    Overwrite {
        nodes: NodeSet,
        first: Index,
    },
    /// These nodes were out of the leader's reach, and have now received entries that were committed without them.
    CatchUp {
        nodes: NodeSet,
    },
    /// These nodes have installed a snapshot from a leader.
    Snapshot {
        nodes: NodeSet,
    },
    /// A node has learned of a later epoch, and has asked for the entries that it lacks.
    Pull {
        node: NodeId,
    },
    /// A node has crossed an epoch boundary with the entries that it has pulled.
    Pulled {
        node: NodeId,
        from: NodeId,
        left: ClusterId,
    },
    /// A node has crossed an epoch boundary late. It had the last entry, and needed only the notice of its commit.
    Notified {
        node: NodeId,
        by: NodeId,
        left: ClusterId,
    },
    /// These voters have refused a pre-vote, because a leader was alive.
    RefusedPreVote {
        candidate: NodeId,
        voters: NodeSet,
    },
    /// A leader has stopped the transfer of its leadership to this node.
    TransferFailed {
        leader: NodeId,
        to: NodeId,
    },
    /// The votes of a term are split, so that no candidate can win it.
    SplitVote,
    /// A node has started an election, although the leader had a quorum.
    Challenge {
        candidate: NodeId,
    },
    /// A leader has committed the last entry of a membership change, or the abort of a merge.
    Completion {
        step: Reconfiguration,
    },
}

impl News {
    /// The node that has caught up with something. Of several, it is the one with the lowest number.
    #[must_use]
    pub fn lagging_node(&self) -> Option<NodeId> {
        match self {
            Self::CatchUp { nodes } | Self::Snapshot { nodes } => nodes.first(),
            Self::Pulled { node, .. } | Self::Notified { node, .. } => Some(*node),
            _ => None,
        }
    }
}

/// The response of a leader to one of the user's clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub leader: NodeId,
    pub entry: LogId,
    pub operation: Operation,
    pub response: Response,
}

/// How the latest leader of a cluster came into office, and how it left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tenure {
    pub leader: NodeId,
    pub at: EpochTerm,
    /// `None` for a leader that the run started with.
    pub how: Option<Leadership>,
    /// The votes that it needed at that time. `None` without an election, or if a changed rule decided.
    pub quorum: Option<Quorum>,
    /// Its latest response to one of the user's clients.
    pub answer: Option<Answer>,
    pub end: Option<TenureEnd>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TenureEnd {
    SteppedDown(StepDown),
    /// It crashed as leader, and has restarted since.
    Restarted,
}

/// The steps of a run so far.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    list: SharedVec<Step, 16>,
    count: u64,
    commands: u64,
    phases: Table<ClusterId, Phase>,
    tenures: Table<ClusterId, Tenure>,
    /// The latest election that each node has started.
    elections: Table<NodeId, Election>,
    /// The nodes that have not received any entry since they were out of their leader's reach.
    absent: NodeSet,
}

#[derive(Clone, Debug)]
struct Election {
    cause: Option<Candidacy>,
    quorum: Quorum,
}

impl Steps {
    /// The steps of all clusters, oldest first. At least the last [`STEPS_KEPT`] are there.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Step> {
        self.list.iter()
    }

    /// How many steps have begun, including those that are forgotten.
    #[must_use]
    pub const fn count(&self) -> u64 {
        self.count
    }

    /// How many commands have been given.
    #[must_use]
    pub const fn commands(&self) -> u64 {
        self.commands
    }

    #[must_use]
    pub fn tenure(&self, cluster: ClusterId) -> Option<&Tenure> {
        self.tenures.get(&cluster)
    }

    /// Why a node started its latest election.
    #[must_use]
    pub fn candidacy(&self, node: NodeId) -> Option<Candidacy> {
        self.elections.get(&node)?.cause
    }

    fn begin(&mut self, cluster: ClusterId, kind: StepKind, at_us: u64) {
        self.list.push(Step { cluster, at_us, last_us: at_us, commands: self.commands, kind });
        self.list.drop_front(STEPS_KEPT);
        self.count += 1;
    }
}

/// Whether something that happened at this time is still news. It is for two election timeouts, so that the attempts of one
/// node follow each other without a gap.
#[must_use]
pub const fn is_recent(world: &World, at_us: u64) -> bool {
    world.now_us() - at_us <= 2 * world.settings().timing.election.max_us
}
