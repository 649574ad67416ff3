//! Finds out which clusters are stuck, and what frees them, by trying it.
//!
//! A model of Raft would miss messages in flight, loss, extensions and changed rules. So a copy of the world runs ahead. The
//! world is deterministic, so this copy shows exactly what the user will see if they do nothing.

mod clients;
mod fault;
mod remedy;
mod risk;
mod trial;

use std::cell::OnceCell;
use std::ops::Range;

use recraft_protocol::config::Stage;
use recraft_protocol::node::Node;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, NodeId};
use recraft_sim::placement::Clients;
use recraft_sim::steps::phase::latest_leader;
use recraft_sim::steps::{Phase, Reconfiguration};
use recraft_sim::world::World;

use crate::claims::Claim;
pub(crate) use clients::cut_off_clients;
pub use fault::Fault;
pub use remedy::Remedy;
use remedy::has_quick_repair;
pub(crate) use trial::with_partners;
use trial::{Trial, commits};

/// For how many election timeouts a diagnosis without a stuck cluster holds at most.
const TIMEOUTS_VALID: u64 = 5;
/// With short timeouts, many elections can fail in a moment. A cluster that gets a leader within this time is not stuck.
const WAITED_US_MIN: u64 = 5_000_000;

/// The clusters that make no progress unless the user acts. A held world is judged as if it were released.
#[derive(Default)]
pub struct Diagnosis {
    /// The times for which it holds.
    valid_us: Range<u64>,
    commands: u64,
    /// Each remedy is searched only when it is asked for.
    stuck: Table<ClusterId, OnceCell<Remedy>>,
    /// The same for clients that are cut off from a leader.
    cut_off: Table<(Clients, NodeId), OnceCell<Option<Claim>>>,
    /// The world that was examined, if a cluster is stuck or a client is cut off.
    world: Option<Box<World>>,
}

impl Diagnosis {
    #[must_use]
    pub fn of(world: &World) -> Self {
        let mut diagnosis = Self {
            valid_us: world.now_us()..u64::MAX,
            commands: world.steps().commands(),
            ..Self::default()
        };
        for record in world.lineage().live() {
            if let Some(until_us) = stuck_until(world, record.cluster) {
                diagnosis.valid_us.end = diagnosis.valid_us.end.min(until_us);
                diagnosis.stuck.insert(record.cluster, OnceCell::new());
            }
        }
        diagnosis.cut_off = cut_off_groups(world).map(|group| (group, OnceCell::new())).collect();
        if diagnosis.stuck.is_empty() {
            diagnosis.valid_us.end =
                world.now_us() + TIMEOUTS_VALID * world.settings().timing.election.max_us;
        }
        if !diagnosis.stuck.is_empty() || !diagnosis.cut_off.is_empty() {
            diagnosis.world = Some(Box::new(world.clone()));
        }
        diagnosis
    }

    /// Whether this still holds for a later moment of the same run.
    #[must_use]
    pub fn holds_for(&self, world: &World) -> bool {
        let mut steps_since = world.steps().iter().rev().take_while(|step| step.at_us > self.valid_us.start);
        self.commands == world.steps().commands()
            && self.valid_us.contains(&world.now_us())
            && steps_since.all(|step| self.is_stuck(step.cluster))
            && cut_off_groups(world).all(|group| self.cut_off.contains_key(&group))
    }

    #[must_use]
    pub fn is_stuck(&self, cluster: ClusterId) -> bool {
        self.stuck.contains_key(&cluster)
    }

    /// `None` if the cluster is not stuck.
    #[must_use]
    pub fn remedy(&self, cluster: ClusterId) -> Option<&Remedy> {
        let world = self.world.as_ref()?;
        Some(self.stuck.get(&cluster)?.get_or_init(|| Remedy::search(world, cluster)))
    }

    /// What helps clients that are cut off from this leader, if a trial has shown that anything does.
    pub(crate) fn advice_for_clients(&self, clients: Clients, leader: NodeId) -> Option<Claim> {
        let world = self.world.as_ref()?;
        self.cut_off.get(&(clients, leader))?.get_or_init(|| clients::advice(world, clients, leader)).clone()
    }
}

/// The placed clients that wait for a leader which they do not reach, each with this leader.
fn cut_off_groups(world: &World) -> impl Iterator<Item = (Clients, NodeId)> {
    world.clients().filter_map(|view| {
        Some((world.placements().group_of(view.client), world.leader_out_of_reach(view.client)?))
    })
}

/// Until when a cluster is known to be stuck. `None` if it makes progress, is only slow, or is too large for a trial.
fn stuck_until(world: &World, cluster: ClusterId) -> Option<u64> {
    // Whether such a request changes the quorum depends on what reaches the node first.
    if has_progressed(world, world, cluster)
        || (world.has_admin_request_at_disk() && !has_stalled_disk(world))
    {
        return None;
    }
    let mut trial = Trial::new(world, cluster, if world.is_held() { &[Fault::Held] } else { &[] });
    trial.earliest_end_us = world.now_us() + WAITED_US_MIN;
    let mut has_tried_repairs = false;
    while trial.advance() {
        if has_progressed(world, &trial.world, cluster) || has_served_briefly(world, &trial.world, cluster) {
            return None;
        }
        if trial.is_hopeless(cluster) {
            return Some(u64::MAX);
        }
        // Something slow is still on its way. It is not worth waiting for if a repair helps at once.
        if trial.is_late() && trial.world.now_us() >= trial.earliest_end_us && !has_tried_repairs {
            has_tried_repairs = true;
            if !trial.lacks_quorum(cluster) && has_quick_repair(world, cluster) {
                return Some(trial.world.now_us());
            }
        }
    }
    let is_stalled = trial.is_late() && matches!(Phase::of(&trial.world, cluster), Phase::Stalled { .. });
    if trial.has_waited_enough() || trial.lacks_quorum(cluster) || is_stalled {
        Some(trial.world.now_us())
    } else {
        None
    }
}

/// Whether a leader has committed a new entry since the start. It may have lost its office again before the trial looked.
fn has_served_briefly(start: &World, world: &World, cluster: ClusterId) -> bool {
    let committed = world.committed_up_to(cluster);
    start.nodes_in(cluster).next().is_some()
        && start.nodes_in(cluster).all(|node| {
            let waits_for_merge = matches!(node.configuration().stage, Stage::MergePrepared(_));
            node.log().last().index < committed && !waits_for_merge && world.clients_reach(node.id())
        })
}

/// Whether a write to some disk lasts so long that nobody would wait for it.
fn has_stalled_disk(world: &World) -> bool {
    let soon_us = world.now_us() + world.settings().timing.election.max_us;
    world.active_nodes().any(|node| world.write_ends_us(node.id()) > Some(soon_us))
}

/// Whether a cluster has got what it waited for at the start.
fn has_progressed(start: &World, world: &World, cluster: ClusterId) -> bool {
    if world.lineage().has_ended(cluster) {
        return true;
    }
    let Some(phase) = Phase::under_leader(world, cluster) else { return false };
    // A cluster that has promised to merge still serves its clients, but it waits for more than that.
    let has_promised = |phase| matches!(phase, Phase::Reconfiguring { step: Reconfiguration::Promised, .. });
    if Phase::under_leader(start, cluster).is_some_and(has_promised) {
        let stage = |world| latest_leader(world, cluster).map(|leader: &Node| &leader.configuration().stage);
        return stage(start) != stage(world);
    }
    let is_reachable = |leader| world.clients_reach(leader);
    phase.working_leader().is_some_and(is_reachable) && commits(start, world, cluster)
}
