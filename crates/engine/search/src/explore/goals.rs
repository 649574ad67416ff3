//! Interesting situations that are not failures: "find me a run in which …".
//!
//! A [`Situation`] is such a situation, and it happens at an event. A [`Watch`] reads every event of a run and
//! finds that event. It looks at the world after each step. It reads only observations and the visible state
//! of nodes, and does not change anything.

use recraft_protocol::config::ConfigEntry;
use recraft_protocol::io::AdminRequest;
use recraft_protocol::node::Node;
use recraft_protocol::observation::{Crossing, Observation, StepDown};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, EpochTerm, NodeId};
use recraft_sim::event::{Event, What};
use recraft_sim::run::Run;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use super::Explorer;
use super::hunt::Goal;
use super::knobs::{Knobs, Span};
use super::random_action::RandomAction;

/// A situation that you can search for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Situation {
    /// The votes of a term are split, so no candidate gets enough (Raft §5.2).
    SplitVote,
    /// Two nodes are leaders of the same cluster at the same moment, in different terms. The older leader
    /// does not know about the new one yet (Raft §5.2 and §8).
    TwoLeaders,
    /// A follower deletes entries that conflict with those of its leader (Raft §5.3).
    EntryOverwritten,
    /// A leader removes itself, and steps down when its removal is committed (Raft §6).
    LeaderRemoved,
    /// A split is completed, although the leader that accepted the request crashed before the end (ReCraft
    /// §III).
    SplitWithoutItsLeader,
    /// A lagging node missed the end of its epoch, and catches up by a pull (ReCraft §III-C).
    LaggardFetched,
    /// A merge is aborted, and the clusters stay as they are (ReCraft §III-D).
    MergeAborted,
    /// A merge is completed, although the leader that accepted the request crashed before the end.
    MergeWithoutItsLeader,
}

impl Situation {
    /// All situations, in the order in which the page shows them.
    pub const ALL: [Self; 8] = [
        Self::SplitVote,
        Self::TwoLeaders,
        Self::EntryOverwritten,
        Self::LeaderRemoved,
        Self::SplitWithoutItsLeader,
        Self::LaggardFetched,
        Self::MergeAborted,
        Self::MergeWithoutItsLeader,
    ];

    /// Knobs for small runs in which the situation is likely.
    #[must_use]
    pub fn knobs(self) -> Knobs {
        let elections = [(RandomAction::Restart, 10), (RandomAction::Heal, 10), (RandomAction::Timeout, 20)];
        match self {
            Self::SplitVote => small(Span::new(4, 5), &elections),
            Self::TwoLeaders | Self::EntryOverwritten => {
                small(Span::new(3, 5), &[(RandomAction::Depose, 20), (RandomAction::Partition, 5)])
            }
            Self::LeaderRemoved => small(Span::new(3, 5), &[(RandomAction::ChangeMembers, 20)]),
            Self::SplitWithoutItsLeader => small(
                Span::new(4, 6),
                &[(RandomAction::Split, 20), (RandomAction::Strike, 40), (RandomAction::Crash, 10)],
            ),
            Self::LaggardFetched => small(
                Span::new(4, 6),
                &[(RandomAction::Split, 20), (RandomAction::Crash, 10), (RandomAction::CutLink, 10)],
            ),
            Self::MergeAborted => {
                let actions =
                    [(RandomAction::Merge, 20), (RandomAction::CancelMerge, 10), (RandomAction::Split, 5)];
                two_clusters(small(Span::new(4, 6), &actions))
            }
            Self::MergeWithoutItsLeader => two_clusters(small(
                Span::new(4, 6),
                &[(RandomAction::Merge, 20), (RandomAction::Strike, 40), (RandomAction::Crash, 10)],
            )),
        }
    }
}

/// Knobs for a small cluster and few faults.
fn small(members: Span, actions: &[(RandomAction, u64)]) -> Knobs {
    Knobs {
        spares: Span::new(0, 1),
        storm_us: Span::new(2_000_000, 5_000_000),
        doubling_percent: 0,
        clients: Span::new(1, 2),
        ..Knobs::plain(members, actions)
    }
}

fn two_clusters(knobs: Knobs) -> Knobs {
    Knobs { several_clusters_percent: 100, clusters_max: 2, ..knobs }
}

/// The leader that accepted a request, and whether it has crashed since then.
#[derive(Clone, Copy, Debug)]
struct AcceptedRequest {
    leader: NodeId,
    crashed: bool,
}

/// Watches a run until a situation happens.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    situation: Situation,
    /// The number of the last event that it has read.
    seen: u64,
    /// The event at which the situation happened.
    pub(super) shown: Option<Event>,
    /// Clusters whose leader has accepted the request that this search is about.
    asked: Table<ClusterId, AcceptedRequest>,
}

impl Watch {
    pub(super) const fn new(situation: Situation) -> Self {
        Self { situation, seen: 0, shown: None, asked: Table::new() }
    }

    /// Reads the events of the latest step.
    pub(super) fn look(&mut self, world: &World) {
        for event in world.events_since(self.seen) {
            self.seen = event.seq;
            if self.shown.is_none() && self.see(world, event) {
                self.shown = Some(event.clone());
            }
        }
    }

    /// Whether the situation happens with this event. `world` is the world after the event's step.
    fn see(&mut self, world: &World, event: &Event) -> bool {
        match &event.what {
            What::Observed { node, observation } => self.observe(world, *node, observation),
            What::Crashed { node } => {
                let asked = self.asked.values_mut().filter(|asked| asked.leader == *node);
                asked.for_each(|asked| asked.crashed = true);
                false
            }
            What::VoteSplit { .. } => self.situation == Situation::SplitVote,
            _ => false,
        }
    }

    fn observe(&mut self, world: &World, node: NodeId, observation: &Observation) -> bool {
        match (self.situation, observation) {
            (Situation::TwoLeaders, Observation::BecameLeader { at, .. }) => led_by_another(world, node, *at),
            (Situation::EntryOverwritten, Observation::Truncated { .. })
            | (Situation::LeaderRemoved, Observation::SteppedDown { reason: StepDown::Removed, .. })
            | (Situation::LaggardFetched, Observation::EpochEntered { how: Crossing::Pulled(_), .. })
            | (
                Situation::MergeAborted,
                Observation::ConfigurationCommitted { entry: ConfigEntry::MergeAbort { .. }, .. },
            ) => true,
            (
                Situation::SplitWithoutItsLeader,
                Observation::RequestAccepted { request: AdminRequest::Split { .. }, .. },
            )
            | (
                Situation::MergeWithoutItsLeader,
                Observation::RequestAccepted { request: AdminRequest::Merge { .. }, .. },
            ) => {
                let asked = AcceptedRequest { leader: node, crashed: false };
                self.asked.extend(home(world, node).map(|cluster| (cluster, asked)));
                false
            }
            (Situation::SplitWithoutItsLeader, Observation::EpochEntered { left, entered: Some(_), .. }) => {
                self.crosses(*left, node)
            }
            (Situation::MergeWithoutItsLeader, Observation::MergeCompleted { cluster }) => {
                let parents = world.lineage().get(*cluster).map(|record| record.parents.clone());
                parents.unwrap_or_default().into_iter().any(|parent| self.crosses(parent, node))
            }
            _ => false,
        }
    }

    /// Whether `node` leaves a cluster after the leader that accepted the request has crashed.
    fn crosses(&self, left: ClusterId, node: NodeId) -> bool {
        self.asked.get(&left).is_some_and(|asked| asked.crashed && asked.leader != node)
    }
}

fn home(world: &World, node: NodeId) -> Option<ClusterId> {
    world.server(node)?.node_or_disk().cluster()
}

/// Whether another node is also a leader of this node's cluster, in another term. This node is leader at
/// `at`.
fn led_by_another(world: &World, node: NodeId, at: EpochTerm) -> bool {
    let Some(cluster) = home(world, node) else { return false };
    let leads = |other: &Node| {
        other.id() != node && other.is_leader() && other.cluster() == Some(cluster) && other.at() != at
    };
    world.servers().filter_map(Server::node).any(leads)
}

/// Plays a run up to `until_us`. Returns the event at which the situation happens, if it does.
#[must_use]
pub fn shown_in(run: &Run, situation: Situation, until_us: u64) -> Option<Event> {
    let mut explorer = Explorer::replaying(run.setup.clone(), Goal::Situation(situation));
    explorer.replay(run.commands.iter().take_while(|timed| timed.at_us <= until_us));
    explorer.go_on_to(until_us);
    explorer.watch?.shown
}
