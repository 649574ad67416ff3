//! Checks the causes with which an answer begins.

use recraft_explain::why::{Cause, Links};
use recraft_protocol::config::{ConfigEntry, Stage};
use recraft_protocol::message::Body;
use recraft_protocol::node::{Node, Role};
use recraft_protocol::observation::Observation;
use recraft_protocol::settings::Timing;
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::Command;
use recraft_sim::environment::LinkSetup;
use recraft_sim::event::What;
use recraft_sim::flight::{Cargo, Flight};
use recraft_sim::server::Server;
use recraft_sim::setup::NetworkSetup;

use super::witness::Witness;

impl Witness<'_> {
    pub(super) fn confirms_cause(&self, cause: &Cause) -> bool {
        let world = self.world;
        let has_led = |id: NodeId| {
            world.setup().stage.get(&id).is_some_and(|stage| stage.leads)
                || self.has_reported(id, |report| matches!(report, Observation::BecameLeader { .. }))
        };
        let is_reported = |is_meant: &dyn Fn(&Observation) -> bool| {
            world.everyone().iter().any(|id| self.reports(id).any(is_meant))
        };
        match cause {
            Cause::LeaderDown { leader } | Cause::RequestLost { leader } => !self.is_up(*leader) && has_led(*leader),
            Cause::LeaderPaused { leader } => world.is_paused(*leader) && self.node(*leader).is_leader(),
            Cause::Down(nodes) => self.all(nodes, |node| !self.is_up(node.id()) && !world.manager().has_stopped(node.id())),
            Cause::Paused(nodes) => self.all(nodes, |node| world.is_paused(node.id())),
            Cause::Partition(sides) => sides.iter().all(|side| {
                let mut others = sides.iter().filter(|other| *other != side).flat_map(NodeSet::iter);
                sides.len() > 1 && others.all(|to| self.all(side, |from| !world.can_reach(from.id(), to)))
            }),
            Cause::CutLinks(links) => !links.is_empty() && links.iter().all(|&(from, to)| !world.can_reach(from, to)),
            Cause::Latency { links, latency } => {
                latency.max_us > NetworkSetup::default().latency.max_us.min(world.network().latency.max_us)
                    && self.setups_of(links).iter().all(|setup| setup.latency == Some(*latency))
            }
            Cause::Timing(timing) => *timing == world.settings().timing && *timing != Timing::default(),
            Cause::Clock { node, second_us } => *second_us != 1_000_000 && world.by_clock(*node, 1_000_000) == *second_us,
            Cause::ElectionTimeout { node, timeout } => {
                self.node(*node).settings().timing.election == *timeout && *timeout != world.settings().timing.election
            }
            Cause::ClientTimeout { us } => world.environment().patience_us == *us,
            Cause::LineOff(line) => world.protocol().rulebook().off.contains(*line),
            Cause::EditedRules => world.changed_rules().is_some(),
            Cause::SlowDisks(nodes) => self.all(nodes, |node| world.write_ends_us(node.id()).is_some()),
            Cause::LostData(nodes) => self.all(nodes, |node| self.has_lost_data(node.id())),
            Cause::Loss { links, ppm } => *ppm > 0 && self.setups_of(links).iter().all(|setup| setup.loss_ppm == Some(*ppm)),
            Cause::Held => world.holds_anything(),
            Cause::Stopped => world.everyone().iter().any(|node| world.manager().has_stopped(node)),
            Cause::ManagerDown => !world.manager().is_up(),
            Cause::SlowSnapshots(nodes) => self.all(nodes, |node| {
                world.flights().any(|flight| is_snapshot_for(node.id(), flight))
            }),
            Cause::ClientCutOff { client, node } => world
                .placements()
                .beside(*client)
                .is_some_and(|beside| !self.sends(beside, *node) || !self.sends(*node, beside)),
            Cause::VotesNo { reason, .. } => is_reported(&|report| {
                matches!(report, Observation::MergeVoteRefused { reason: own, .. } if own == reason)
            }),
            Cause::Refused { leader, reason } => self.has_reported(*leader, |report| {
                matches!(report, Observation::RequestRefused { reason: own, .. } if own == reason)
            }),
            Cause::Abort(reason) => is_reported(&|report| {
                matches!(report, Observation::ConfigurationCommitted { entry: ConfigEntry::MergeAbort { reason: own, .. }, .. } if own == reason)
            }),
            Cause::LeaderRestarted { leader } => {
                has_led(*leader) && self.has_reported(*leader, |report| matches!(report, Observation::Restarted { .. }))
            }
            Cause::SteppedDown { leader, reason } => {
                self.has_reported(*leader, |report| *report == Observation::SteppedDown { led: true, reason: *reason })
            }
            Cause::Stranded { leader, nodes } => self.all(nodes, |node| self.refuses_for_good(node, *leader)),
            Cause::LaterTerm { leader, nodes } => self.all(nodes, |node| node.at() > self.node(*leader).at()),
            Cause::ForcedRecovery { members } => world.events().any(|event| {
                matches!(&event.what, What::Commanded { command: Command::ForceMembers { members: own, .. } } if own == members)
            }),
            Cause::Transfer { leader, to } => matches!(
                self.node(*leader).role(),
                Role::Leader(leading) if leading.transfer.is_some_and(|transfer| transfer.to == *to)
            ),
            Cause::Split { cluster } => {
                (world.lineage().children(*cluster).count() > 1 && self.has_left(*cluster)) || self.is_leaving(*cluster, |stage| matches!(stage, Stage::SplitLeaving(_)))
            }
            Cause::Merge { clusters } => {
                (world.lineage().iter().any(|record| record.parents == *clusters) && clusters.iter().any(|&old| self.has_left(old)))
                    || clusters.iter().any(|&old| self.is_leaving(old, |stage| matches!(stage, Stage::MergeLeaving(_))))
            }
            Cause::NoLeader { cluster, is_first } => {
                let own = self.about(*cluster);
                own.leader().is_none_or(|leader| world.is_excluded(leader))
                    && (!is_first || own.nodes().all(|node| !node.is_leader()))
            }
        }
    }

    /// What has been set for these links.
    fn setups_of(&self, links: &Links) -> Vec<LinkSetup> {
        let environment = self.world.environment();
        let NetworkSetup { latency, loss_ppm, .. } = self.world.network();
        match links {
            Links::All => {
                vec![LinkSetup { latency: Some(latency), loss_ppm: Some(loss_ppm), bytes_per_second: None }]
            }
            Links::BetweenRegions => vec![environment.between_regions],
            Links::Between { from, to, both: false } => vec![environment.link(from, to)],
            Links::Between { from, to, both: true } => {
                vec![environment.link(from, to), environment.link(to, from)]
            }
        }
    }

    /// Whether a node has left this cluster at its N. The clusters that the manager ends have none.
    fn has_left(&self, cluster: ClusterId) -> bool {
        let is_departure = |report: &Observation| matches!(report, Observation::EpochEntered { left, .. } if *left == cluster);
        self.world.everyone().iter().any(|node| self.has_reported(node, is_departure))
    }

    fn is_leaving(&self, cluster: ClusterId, is_meant: fn(&Stage) -> bool) -> bool {
        let has_stage =
            |node: &Node| node.cluster() == Some(cluster) && is_meant(&node.configuration().stage);
        self.world.servers().map(Server::node_or_disk).any(has_stage)
    }
}

fn is_snapshot_for(node: NodeId, flight: &Flight) -> bool {
    matches!(&flight.cargo, Cargo::Message(message) if message.to == node && matches!(message.body, Body::InstallSnapshot { .. } | Body::PartSnapshot { .. }))
}
