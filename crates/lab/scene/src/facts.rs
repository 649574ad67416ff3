//! The facts about the world, with the colours that the picture gives to the clusters.

use std::ops::Deref;

use recraft_checks::lineage::{ClusterRecord, Lineage};
use recraft_explain::facts as truth;
pub use recraft_explain::facts::{ClusterFacts, NodeFacts, Standing, plain_raft};
use recraft_explain::harm::Told;
use recraft_protocol::config::{SplitPlan, Stage};
use recraft_protocol::keys::Key;
use recraft_protocol::log::{Entry, Payload};
use recraft_protocol::table::Table;
use recraft_protocol::types::{ClusterId, Term};
use recraft_sim::client::{FIRST_LOAD_CLIENT, MAX_CLIENTS};
use recraft_sim::order::Order;
use recraft_sim::server::Server;
use recraft_sim::world::World;

use crate::face::has_only_terms;
use crate::kin::{Ancestry, Kin, hue_of_first, kinship};
use crate::palette::{Ink, Tone, step_of_term};
use crate::proposal::Proposal;

#[derive(Clone, Debug)]
pub struct SceneFacts<'a> {
    truth: truth::Facts<'a>,
    /// The kinship of all clusters, including those that have ended.
    pub kin: Table<ClusterId, Kin>,
    /// The keys that clients asked for, the latest first.
    pub asked: Vec<&'a Key>,
    /// What the user is planning.
    pub(crate) proposal: Option<&'a Proposal>,
    /// Whether the logs are rows of terms.
    pub(crate) has_only_terms: bool,
}

impl<'a> Deref for SceneFacts<'a> {
    type Target = truth::Facts<'a>;

    fn deref(&self) -> &Self::Target {
        &self.truth
    }
}

impl<'a> SceneFacts<'a> {
    /// The facts about the present state of the world.
    #[must_use]
    pub fn of(world: &'a World) -> Self {
        Self::with(world, None)
    }

    /// The facts, and what the user is planning.
    #[must_use]
    pub fn with(world: &'a World, proposal: Option<&'a Proposal>) -> Self {
        let mut ancestries = ancestries(world.lineage());
        ancestries.extend(planned(world, proposal));
        let truth = truth::Facts::of(world);
        let has_only_terms = has_only_terms(world.setup());
        Self { asked: truth.asked_keys(), truth, kin: kinship(&ancestries), proposal, has_only_terms }
    }

    /// Alarms only the nodes of this violation.
    pub fn tell(&mut self, told: Told) {
        self.truth.tell(told);
    }

    /// Shows this key before those that clients asked for, if a node has it.
    pub(crate) fn show_key(&mut self, name: &str) {
        let mut nodes = self.truth.nodes.iter().filter_map(|node| node.node);
        if let Some(key) = nodes.find_map(|node| node.machine().data.keys().find(|key| key.as_str() == name))
        {
            self.asked.retain(|other| *other != key);
            self.asked.insert(0, key);
        }
    }

    /// Whether some clients send requests all the time.
    pub(crate) fn is_under_load(&self) -> bool {
        self.clients.iter().any(|client| client.under_load)
    }

    /// Whether an entry is a random command of a load, which may have ended since. The name of its client is not enough,
    /// because the user's clients can have the same names.
    pub(crate) fn is_of_load(&self, entry: &Entry) -> bool {
        let Payload::Command(command) = &entry.payload else { return false };
        let clients = FIRST_LOAD_CLIENT.0..FIRST_LOAD_CLIENT.0 + MAX_CLIENTS;
        clients.contains(&command.client.0) && !self.asked.contains(&command.operation.key())
    }

    /// The colour of a cluster, as a hue in degrees. An unknown cluster gets the first colour.
    #[must_use]
    pub fn hue(&self, id: ClusterId) -> u16 {
        self.kin.get(&id).map_or_else(|| hue_of_first(0), Kin::hue)
    }

    /// The colour of a cluster, in the shade of a term.
    pub fn ink(&self, id: ClusterId, term: Term, tone: Tone) -> Ink {
        Ink::cluster(self.hue(id), step_of_term(term), tone)
    }
}

impl Kin {
    /// The kinship of all clusters in a lineage.
    #[must_use]
    pub fn of_all(lineage: &Lineage) -> Table<ClusterId, Self> {
        kinship(&ancestries(lineage))
    }
}

fn ancestries(lineage: &Lineage) -> Vec<Ancestry> {
    let ancestry = |record: &ClusterRecord| {
        let siblings: Vec<&ClusterRecord> =
            lineage.iter().filter(|other| other.parents == record.parents).collect();
        let number = siblings.iter().position(|other| other.cluster == record.cluster).unwrap_or(0);
        let place = (number, siblings.len());
        Ancestry { cluster: record.cluster, parents: record.parents.clone(), place }
    };
    let mut records: Vec<&ClusterRecord> = lineage.iter().collect();
    // In this order, a new cluster does not change the colours of the others.
    records.order_by_key(|record| (record.born_us, record.cluster));
    records.into_iter().map(ancestry).collect()
}

/// The plan of a split in progress, if the node knows it.
fn in_progress(server: &Server) -> Option<&SplitPlan> {
    match &server.node_or_disk().configuration().stage {
        Stage::SplitEntering(plan) | Stage::SplitLeaving(plan) => Some(plan),
        _ => None,
    }
}

/// The future subclusters of splits in progress, and of a proposed one. They need a colour before they exist.
fn planned(world: &World, proposal: Option<&Proposal>) -> Vec<Ancestry> {
    let mut planned: Vec<Ancestry> = Vec::new();
    let proposed = if let Some(Proposal::Split(plan)) = proposal { Some(plan) } else { None };
    for plan in world.servers().filter_map(in_progress).chain(proposed) {
        for (place, sub) in plan.subs.iter().enumerate() {
            let known = world.lineage().get(sub.cluster).is_some();
            if !known && planned.iter().all(|other| other.cluster != sub.cluster) {
                let place = (place, plan.subs.len());
                planned.push(Ancestry { cluster: sub.cluster, parents: vec![plan.parent], place });
            }
        }
    }
    planned
}
