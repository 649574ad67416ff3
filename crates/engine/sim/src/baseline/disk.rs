//! How the manager changes the disk of a stopped node.

use std::sync::Arc;

use recraft_protocol::config::Configuration;
use recraft_protocol::durable::Durable;
use recraft_protocol::io::Output;
use recraft_protocol::log::Log;
use recraft_protocol::machine::Machine;
use recraft_protocol::node::Node;
use recraft_protocol::settings::Settings;
use recraft_protocol::snapshot::Snapshot;
use recraft_protocol::types::{ClusterId, EpochTerm, Index, LogId, NodeId};

use super::NewCluster;

/// A term after all others. A node that has voted in it cannot vote any more.
const END_OF_TIME: EpochTerm = EpochTerm { epoch: u32::MAX, term: u32::MAX };

/// The data after a disk's whole log, including entries that are not known to be committed.
pub(crate) fn settled(id: NodeId, disk: &Durable, settings: Settings) -> Machine {
    with_whole_log_applied(id, disk, settings).machine().clone()
}

/// A copy of a node that treats all entries on its disk as committed.
pub(crate) fn with_whole_log_applied(id: NodeId, disk: &Durable, settings: Settings) -> Node {
    let mut node = Node::from_disk(id, disk.clone(), settings).knowing_committed(Index::MAX);
    node.start(false, &mut Output::default());
    node
}

/// The disk of a node that starts in a new cluster with this data. The node keeps its data about earlier
/// epochs, because other nodes may still need it.
pub(crate) fn begin(disk: Durable, into: &NewCluster, states: &[Arc<Machine>]) -> Durable {
    let mut machine = Machine::new(into.own.ranges.clone());
    states.iter().for_each(|state| machine.unite(state));
    machine.restrict(into.own.ranges.clone());
    let base = Snapshot {
        cluster: into.own.cluster,
        epoch: into.epoch,
        last: LogId::default(),
        config: Configuration::stable(into.own.members.clone(), into.own.ranges.clone()),
        machine: Arc::new(machine),
        start: 0,
        siblings: into.siblings.clone(),
    };
    let at = EpochTerm::new(into.epoch, 0);
    Durable { at, spare: false, base: Some(Arc::new(base)), ..retire(disk, &into.from) }
}

/// The disk of a node that leaves all clusters. It has no log and no data, and the node can no longer vote in
/// the clusters that have ended.
pub(crate) fn retire(mut disk: Durable, ended: &[ClusterId]) -> Durable {
    // The node may have missed several changes. Then its own cluster ended long ago.
    let own = disk.base.as_ref().map(|base| base.cluster);
    for cluster in ended.iter().copied().chain(own) {
        // The other nodes of the old cluster are too few to elect a leader. A spare node must not give them
        // its vote.
        disk.ballots.insert(cluster, (END_OF_TIME, None));
        disk.ended.insert(cluster);
    }
    Durable {
        voted_for: None,
        base: None,
        log: Log::after(LogId::default()),
        spare: true,
        exchange: None,
        keeping: None,
        added_after: None,
        ..disk
    }
}
