//! Finds an item of a run that is an example of something: a message of some kind, a leader, or a configuration entry.

use recraft_explain::node_log::{NodeLog, Page};
use recraft_explain::words::papers::{Rpc, is_reply};
use recraft_protocol::config::{ConfigEntry, MembershipStep};
use recraft_protocol::message::{Body, Candidacy};
use recraft_protocol::quorum::majority;
use recraft_protocol::table::SmallSet;
use recraft_protocol::types::NodeId;
use recraft_sim::flight::{Cargo, Fate, FlightId};
use recraft_sim::view::ClusterView;
use recraft_sim::world::World;

use super::Selection;

#[derive(Clone, Copy)]
pub enum Wanted {
    Request(Rpc),
    Message(fn(&Body) -> bool),
    Entry(fn(&ConfigEntry) -> bool),
    /// A step of a membership change that needs more than a majority. Other steps are plain Raft.
    LargerQuorum(MembershipStep),
    /// A leader, or else any member.
    Node,
    /// The card of a node has its epoch only once the run has a second one.
    NodeInLaterEpoch,
    Leader,
    Spare,
    Cluster,
    OneOfSeveralClusters,
}

/// The examples of a run. The record of messages and the logs are long, so they are read only once.
pub struct Examples<'a> {
    world: &'a World,
    clusters: Vec<ClusterView>,
    /// One message of each kind. Those in flight come first, and then the latest.
    messages: Vec<(FlightId, &'a Body)>,
    /// The configuration entries of each cluster, the latest first.
    configs: Vec<Page<'a>>,
}

impl<'a> Examples<'a> {
    pub fn of(world: &'a World) -> Self {
        let clusters: Vec<ClusterView> = world.clusters().into_iter().filter(|view| !view.ended).collect();
        let mut configs = Vec::new();
        for server in clusters.iter().filter_map(|view| world.server(view.speaker)) {
            let log = NodeLog::of(server.durable());
            let pages = (log.first()..=log.last()).rev().filter_map(|index| log.at(index));
            configs.extend(pages.filter(|page| page.entry.config().is_some()));
        }
        Self { world, clusters, messages: one_of_each_kind(world), configs }
    }

    pub fn find(&self, wanted: Wanted) -> Option<Selection> {
        let first_cluster = self.clusters.first().map(|view| Selection::Cluster(view.cluster));
        match wanted {
            Wanted::Request(rpc) => self.message(|body| Rpc::of(body) == rpc && !is_reply(body)),
            Wanted::Message(is_wanted) => self.message(is_wanted),
            Wanted::Entry(is_wanted) => self.entry(is_wanted),
            Wanted::LargerQuorum(wanted) => self.entry(|entry| {
                matches!(entry, ConfigEntry::Membership { step, members, quorum, .. }
                    if *step == wanted && *quorum > majority(members.len()))
            }),
            Wanted::Node => self.node(|view| Some(view.speaker)),
            Wanted::NodeInLaterEpoch => self.node(|view| (view.epoch > 0).then_some(view.speaker)),
            Wanted::Leader => self.node(|view| view.leader),
            Wanted::Spare => {
                let spare = self.world.servers().find(|server| server.node_or_disk().cluster().is_none())?;
                Some(Selection::Node(spare.id()))
            }
            Wanted::Cluster => first_cluster,
            // Right after a split, most nodes are still in the cluster that has ended.
            Wanted::OneOfSeveralClusters => first_cluster.filter(|_| self.world.clusters().len() > 1),
        }
    }

    fn message(&self, is_wanted: impl Fn(&Body) -> bool) -> Option<Selection> {
        self.messages.iter().find(|(_, body)| is_wanted(body)).map(|(id, _)| Selection::Flight(*id))
    }

    fn entry(&self, is_wanted: impl Fn(&ConfigEntry) -> bool) -> Option<Selection> {
        let page = self.configs.iter().find(|page| page.entry.config().is_some_and(&is_wanted))?;
        Some(Selection::Entry(page.cluster, page.entry.id))
    }

    fn node(&self, of_cluster: impl Fn(&ClusterView) -> Option<NodeId>) -> Option<Selection> {
        self.clusters.iter().find_map(of_cluster).map(Selection::Node)
    }
}

fn one_of_each_kind(world: &World) -> Vec<(FlightId, &Body)> {
    let flying = world.flights().rev().filter(|flight| flight.fate == Fate::Arrives);
    let sent = world.traffic().iter().rev().map(|sent| (sent.id, &sent.cargo));
    let mut kinds = SmallSet::new();
    let mut messages = Vec::new();
    for (id, cargo) in flying.map(|flight| (flight.id, &flight.cargo)).chain(sent) {
        let Cargo::Message(message) = cargo else { continue };
        let body = &message.body;
        let is_pre_vote = matches!(body, Body::RequestVote { how: Candidacy::PreVote, .. });
        if kinds.insert((Rpc::of(body), is_reply(body), body.is_heartbeat(), is_pre_vote)) {
            messages.push((id, body));
        }
    }
    messages
}
