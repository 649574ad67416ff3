//! Committed on a quorum: when a leader commits an entry, a quorum of its configuration has this entry.
//!
//! A leader counts acknowledgements, and these can be wrong. They can be old, or from a node that has lost
//! its log since then. So this check looks at the logs themselves.

use recraft_protocol::config::Configuration;
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, Index, LogId, NodeId, NodeSet};

use super::findings::{Findings, Witness};
use super::ledger::Ledgers;
use super::{Contradiction, NodeView, Property, Seen};

/// For each node and cluster, the latest entry that the node's disk has lost. It explains why a leader has counted wrongly.
#[derive(Clone, Debug, Default)]
pub(super) struct LostEnds(Table<(NodeId, ClusterId), LogId>);

impl LostEnds {
    /// The node loses the end of the log that it had `before`.
    pub(super) fn note(&mut self, node: NodeId, before: &Seen) {
        let Some(cluster) = before.log_of else { return };
        let end = self.0.or_insert_with((node, cluster), LogId::default);
        *end = before.last.max(*end);
    }
}

/// What the checks know about the logs of all nodes.
#[derive(Clone, Copy)]
pub(super) struct Logs<'a> {
    pub(super) seen: &'a Table<NodeId, Seen>,
    pub(super) lost_ends: &'a LostEnds,
    pub(super) ledgers: &'a Ledgers,
}

/// Checks `entry` of `cluster`, which this node has committed before any other node. If the node is the
/// leader, a quorum must have the entry.
///
/// The configuration can change during the step, because the next part of a reconfiguration starts at once. A
/// quorum of one of the configurations in this step is enough.
pub(super) fn check_quorum(
    view: &NodeView<'_>,
    before: &Seen,
    (cluster, entry): (ClusterId, LogId),
    by: Witness,
    Logs { seen, lost_ends, ledgers }: Logs<'_>,
    findings: &mut Findings,
) {
    if !(view.leads || before.leads) {
        return;
    }
    let has = |node: NodeId| {
        node == view.node
            || seen.get(&node).is_some_and(|seen| {
                seen.log_of == Some(cluster)
                    && (entry.index <= seen.base.index || ledgers.precedes(cluster, entry, seen.last))
            })
    };
    let holders =
        |config: &Configuration| config.members.iter().filter(|&node| has(node)).collect::<NodeSet>();
    let enough = |config: &Configuration| config.commit_quorum(view.node).is_met_by(&holders(config));
    let crossed = if view.cluster == Some(cluster) { None } else { view.passed.get(&cluster) };
    let own = if crossed.is_none() { in_effect(view, before.last) } else { &[] };
    let of_boundary = crossed.map(|passed| &passed.snapshot.config);
    let mut configs = of_boundary.into_iter().chain(own.iter().map(|(_, config)| config));
    let Some(config) = configs.next() else { return };
    findings.expect(Property::CommittedOnQuorum, enough(config) || configs.any(enough), &[by], || {
        let holders = holders(config);
        let members = config.members.clone();
        let once_had = |&node: &NodeId| {
            lost_ends.0.get(&(node, cluster)).is_some_and(|&end| ledgers.precedes(cluster, entry, end))
        };
        let lost_by = members.without(&holders).iter().filter(once_had).collect();
        Contradiction::NoQuorum { leader: view.node, cluster, entry, holders, lost_by, members }
    });
}

/// The configurations that were valid during a step. Before the step, the node's log ended with `last`.
fn in_effect<'a>(view: &NodeView<'a>, last: LogId) -> &'a [(Index, Configuration)] {
    let first = view.configs.iter().rposition(|(index, _)| *index <= last.index).unwrap_or(0);
    &view.configs[first..]
}
