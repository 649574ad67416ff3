//! The plan of a forced recovery: which survivors the user has chosen, and what their logs would cost.

use recraft_explain::words::lists::all_of;
use recraft_explain::words::recovery::{lost, unconfirmed};
use recraft_i18n::t;
use recraft_protocol::node::Node;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::server::Server;
use recraft_sim::steps::Phase;

use super::commands::complaint;
use super::draft::toggle;
use super::{Editor, Session};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryPlan {
    /// The nodes that have data of the cluster.
    pub candidates: NodeSet,
    pub survivors: NodeSet,
    /// What the recovery would do, or why it is impossible.
    pub forecast: Result<RecoveryForecast, String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecoveryForecast {
    pub is_lossless: bool,
    /// Says which confirmed writes are lost, or that none is.
    pub loss: String,
    pub warnings: Vec<String>,
}

impl Session {
    /// `None` unless the editor of a recovery is open.
    pub fn recovery_plan(&self, cluster: ClusterId) -> Option<RecoveryPlan> {
        if self.selected.editor != Some(Editor::Recovery) {
            return None;
        }
        let candidates = self.world().cluster(cluster)?.nodes;
        let survivors = self.selected.survivors.intersection(&candidates);
        let forecast = self.recovery_forecast(cluster, &survivors, &candidates.without(&survivors));
        Some(RecoveryPlan { candidates, survivors, forecast })
    }

    fn recovery_forecast(
        &self,
        cluster: ClusterId,
        survivors: &NodeSet,
        excluded: &NodeSet,
    ) -> Result<RecoveryForecast, String> {
        let world = self.world();
        let names = self.names();
        let source = world.recovery_source(cluster, survivors).map_err(|error| complaint(&error, names))?;
        let cost = world.checks().recovery_cost(cluster, source.log());
        let mut warnings = cost.as_ref().map_or_default(unconfirmed);
        if world.recovery_drops_plan(cluster) {
            warnings.push(t!("The unfinished split or merge of this cluster will be dropped.").into());
        }
        if Phase::of(world, cluster).working_leader().is_some() {
            warnings
                .push(t!("This cluster still has a quorum, so a normal membership change is safer.").into());
        }
        if !excluded.is_empty() {
            warnings.push(t!(
                "Stop {nodes} for good, or wipe the old data. Otherwise you risk a split brain.",
                nodes = all_of(names.each(excluded.iter()))
            ));
        }
        Ok(RecoveryForecast {
            is_lossless: cost.as_ref().is_some_and(|cost| cost.lost.is_empty()),
            loss: lost(cost.as_ref()),
            warnings,
        })
    }

    pub(crate) fn choose_running_survivors(&mut self, cluster: ClusterId) {
        let world = self.world();
        let nodes = world.nodes_in(cluster).map(Node::id);
        self.selected.survivors =
            nodes.filter(|&node| world.server(node).is_some_and(Server::is_up)).collect();
    }

    pub(crate) fn toggle_survivor(&mut self, node: NodeId) {
        toggle(&mut self.selected.survivors, node);
    }
}
