//! The inspector's card of a cluster.

use std::rc::Rc;

use recraft_checks::lineage::ClusterRecord;
use recraft_explain::words::roles;
use recraft_protocol::config::Configuration;
use recraft_protocol::node::Node;
use recraft_protocol::settings::Settings;
use recraft_protocol::types::{ClusterId, Epoch, Index, NodeId, NodeSet, Term};
use recraft_session::acts::Act;
use recraft_session::recovery::RecoveryPlan;
use recraft_session::{Selection, Session};
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use super::{Asking, DATA_MAX};
use crate::features::data::model::{Stored, furthest};
use crate::features::quorums::model::Quorums;

#[derive(Clone, Debug, PartialEq)]
pub struct ClusterCard {
    pub id: ClusterId,
    pub hue: u16,
    pub epoch: Epoch,
    /// The current configuration, from which a change is planned.
    pub config: Configuration,
    /// The state of its members and learners.
    pub members: Vec<Member>,
    /// `None` if it has ended, or if no node is in it yet.
    pub quorums: Option<Rc<Quorums>>,
    /// The members that are down.
    pub down: NodeSet,
    pub leader: Option<NodeId>,
    /// The data of the node that [`furthest`] finds. `None` if all nodes are down.
    pub data: Option<(NodeId, Stored)>,
    /// Its learners. `None` if the learners extension is off.
    pub learners: Option<NodeSet>,
    /// They say how it changes its members.
    pub settings: Settings,
    pub waits: Vec<String>,
    pub acts: Vec<Act>,
    pub parents: Vec<ClusterId>,
    pub children: Vec<ClusterId>,
    pub ended: bool,
    /// Nodes that can become members: spare nodes, learners, and nodes that have not yet learned that they
    /// were removed.
    pub spares: NodeSet,
    /// The name of the next new node.
    pub next_node: NodeId,
    pub asking: Asking,
    /// The clusters that could merge: this one, and then the others.
    pub candidates: Vec<ClusterView>,
    pub recovery: Option<RecoveryPlan>,
}

/// A row in the table of members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub node: NodeId,
    /// Its role. A node can also be down or paused.
    pub title: &'static str,
    pub is_leader: bool,
    /// The cluster in which the node is. It can still be an earlier one, to which its term and vote then belong.
    pub cluster: Option<ClusterId>,
    pub term: Term,
    pub voted_for: Option<NodeId>,
    pub last: Index,
}

impl Member {
    fn of(server: &Server, world: &World) -> Self {
        let disk = server.node_or_disk();
        Self {
            node: server.id(),
            title: roles::title_of(server, world),
            is_leader: server.node().is_some_and(Node::is_leader),
            cluster: disk.cluster(),
            term: disk.at().term,
            voted_for: disk.voted_for(),
            last: disk.log().last().index,
        }
    }
}

impl ClusterCard {
    /// The card of any cluster in the lineage, even if it has no nodes any more.
    pub fn new(record: &ClusterRecord, session: &Session) -> Self {
        let world = session.world();
        let views = world.clusters();
        let view = views.iter().find(|view| view.cluster == record.cluster);
        let config = view.map_or_else(
            || Configuration::stable(record.members.clone(), record.ranges.clone()),
            |view| view.configuration.clone(),
        );
        let children: Vec<ClusterId> =
            world.lineage().children(record.cluster).map(|child| child.cluster).collect();
        let ended = record.ended_us.is_some();
        let others = views.iter().filter(|other| !other.ended && other.cluster != record.cluster);
        let is_down = |node| world.server(node).is_some_and(|server| !server.is_up());
        let servers =
            config.members.iter().chain(config.learners.iter()).filter_map(|node| world.server(node));
        Self {
            id: record.cluster,
            hue: session.hue_of(record.cluster),
            epoch: record.epoch,
            members: servers.map(|server| Member::of(server, world)).collect(),
            quorums: (view.is_some() && !ended)
                .then(|| Rc::new(Quorums::of_cluster(record.cluster, session))),
            down: config.members.iter().filter(|&node| is_down(node)).collect(),
            leader: view.and_then(|view| view.leader),
            data: view
                .and_then(|view| furthest(view, world))
                .map(|node| (node.id(), Stored::of(node, DATA_MAX))),
            waits: session.waits_of_cluster(record.cluster),
            acts: session.acts(Some(Selection::Cluster(record.cluster))),
            parents: record.parents.clone(),
            children,
            ended,
            learners: world.settings().extensions.learners.then(|| config.learners.clone()),
            settings: *world.settings(),
            spares: world.can_join(record.cluster).without(&config.members),
            next_node: session.next_node(),
            asking: Asking::of(session, &config.ranges, None),
            candidates: view.into_iter().chain(others).cloned().collect(),
            recovery: session.recovery_plan(record.cluster),
            config,
        }
    }
}
