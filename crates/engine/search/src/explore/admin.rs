//! The administrators' commands of the stormy phase: membership changes, splits, merges, and similar
//! commands.

use recraft_protocol::config::Stage;
use recraft_protocol::keys::{KeyRange, KeyRanges};
use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_sim::command::{Command, Part};
use recraft_sim::rng::Rng;
use recraft_sim::server::Server;
use recraft_sim::view::ClusterView;

use crate::explore::Explorer;
use crate::explore::storm::{one_of, some_of};

impl Explorer {
    fn spares(&self) -> Vec<NodeId> {
        self.world.servers().filter(|server| server.durable().spare).map(Server::id).collect()
    }

    pub(super) fn change_members(&mut self) -> Option<Command> {
        let view = self.some_cluster()?;
        Some(self.change_members_of(&view))
    }

    fn change_members_of(&mut self, view: &ClusterView) -> Command {
        let members = &view.configuration.members;
        let spares = self.spares();
        let add = some_of(&mut self.rng, &spares, 3);
        let leaving: Vec<NodeId> = members.iter().collect();
        let most = (members.len() as u64).saturating_sub(1).min(if add.is_empty() { 3 } else { 2 });
        let remove = some_of(&mut self.rng, &leaving, most);
        Command::ChangeMembers { cluster: view.cluster, add, remove }
    }

    /// Splits the members and the keys of a cluster at random, into two or three subclusters.
    pub(super) fn split(&mut self) -> Option<Command> {
        let view = self.some_cluster()?;
        let mut members: Vec<NodeId> = view.configuration.members.iter().collect();
        let most = members.len().min(3) as u64;
        if most < 2 {
            return None;
        }
        self.rng.shuffle(&mut members);
        let count = self.rng.between(2, most) as usize;
        let ranges = cut_ranges(&mut self.rng, view.ranges(), count)?;
        // Each subcluster gets one member. The other members go to any subcluster.
        let mut parts: Vec<NodeSet> =
            members.drain(..count).map(|node| [node].into_iter().collect()).collect();
        for node in members {
            let part =
                if self.rng.percent(50) { parts.iter_mut().min_by_key(|part| part.len()) } else { None };
            match part {
                Some(part) => part.insert(node),
                None => parts[self.rng.below(count as u64) as usize].insert(node),
            };
        }
        let into = parts.into_iter().zip(ranges).map(|(members, ranges)| Part { members, ranges }).collect();
        Some(Command::Split { cluster: view.cluster, into })
    }

    pub(super) fn merge(&mut self) -> Option<Command> {
        let coordinator = self.some_cluster()?;
        self.merge_with(&coordinator)
    }

    fn merge_with(&mut self, coordinator: &ClusterView) -> Option<Command> {
        let live = self
            .world
            .clusters()
            .into_iter()
            .filter(|view| !view.ended && view.cluster != coordinator.cluster);
        let mut others: Vec<ClusterView> = live.collect();
        self.rng.shuffle(&mut others);
        others.truncate(if self.rng.percent(65) { 1 } else { 2 });
        if others.is_empty() {
            return None;
        }
        let everyone: NodeSet =
            others.iter().chain([coordinator]).flat_map(|view| view.configuration.members.iter()).collect();
        let members = self.rng.percent(30).then(|| {
            let mut stay: Vec<NodeId> = everyone.iter().collect();
            self.rng.shuffle(&mut stay);
            let count = self.rng.between(1, stay.len() as u64) as usize;
            stay.truncate(count);
            stay.into_iter().collect()
        });
        let others: Vec<ClusterId> = others.into_iter().map(|view| view.cluster).collect();
        Some(Command::Merge { coordinator: coordinator.cluster, others, members })
    }

    /// Like [`Self::split`], but the manager of the baseline does it.
    pub(super) fn managed_split(&mut self) -> Option<Command> {
        match self.split()? {
            Command::Split { cluster, into } => Some(Command::ManagedSplit { cluster, into }),
            _ => None,
        }
    }

    /// Like [`Self::merge`], but the manager of the baseline does it.
    pub(super) fn managed_merge(&mut self) -> Option<Command> {
        match self.merge()? {
            Command::Merge { coordinator, mut others, members } => {
                others.push(coordinator);
                Some(Command::ManagedMerge { clusters: others, members })
            }
            _ => None,
        }
    }

    pub(super) fn hit_manager(&self) -> Command {
        if self.world.manager().is_up() { Command::CrashManager } else { Command::RestartManager }
    }

    pub(super) fn cancel_merge(&mut self) -> Option<Command> {
        let merging = self.world.clusters().into_iter().find_map(|view| match view.stage() {
            Stage::MergePrepared(plan) => Some((plan.coordinator, plan.txid)),
            _ => None,
        });
        merging.map(|(cluster, txid)| Command::CancelMerge { cluster, txid })
    }

    /// Removes a node from its cluster, or adds it to one.
    pub(super) fn move_node(&mut self) -> Option<Command> {
        if self.moving.is_none() || self.rng.percent(5) {
            self.moving = one_of(&mut self.rng, self.world.everyone().iter());
        }
        let node = self.moving?;
        let this = NodeSet::from_iter([node]);
        let none = NodeSet::new();
        let views = self.world.clusters();
        let home = views.into_iter().find(|view| !view.ended && view.configuration.includes(node));
        let Some(home) = home else {
            let cluster = self.cluster_to_join(node)?;
            if self.rng.percent(30) {
                self.command(Command::Crash { node });
            }
            return Some(match self.rng.percent(25) {
                true => Command::ChangeLearners { cluster, add: this, remove: none },
                false => Command::ChangeMembers { cluster, add: this, remove: none },
            });
        };
        let cluster = home.cluster;
        let learns = home.configuration.learners.contains(node);
        Some(if learns && self.rng.percent(60) {
            Command::ChangeMembers { cluster, add: this, remove: none }
        } else if learns {
            Command::ChangeLearners { cluster, add: none, remove: this }
        } else {
            Command::ChangeMembers { cluster, add: none, remove: this }
        })
    }

    /// Chooses a cluster for a node. Usually, it is not the last cluster of the node. So a node can return to
    /// a cluster without the log that it had there.
    fn cluster_to_join(&mut self, node: NodeId) -> Option<ClusterId> {
        let last = self.world.server(node)?.durable().base.as_ref().map(|base| base.cluster);
        let views = self.world.clusters().into_iter();
        let others = views.filter(|view| !view.ended && view.leader.is_some() && Some(view.cluster) != last);
        let other = if self.rng.percent(85) { one_of(&mut self.rng, others) } else { None };
        other.or_else(|| self.some_cluster()).map(|view| view.cluster)
    }

    /// Asks a leader to transfer its leadership. In half of the cases, its cluster is in a reconfiguration,
    /// if there is such a cluster.
    pub(super) fn transfer(&mut self) -> Option<Command> {
        let changing = if self.rng.percent(50) { self.some_changing_cluster() } else { None };
        let view = changing.or_else(|| self.some_cluster())?;
        let to = one_of(&mut self.rng, view.configuration.members.iter())?;
        Some(Command::TransferLeadership { cluster: view.cluster, to })
    }

    pub(super) fn change_learners(&mut self) -> Option<Command> {
        let view = self.some_cluster()?;
        let spares = self.spares();
        let learners: Vec<NodeId> = view.configuration.learners.iter().collect();
        // Learners prevent splits and merges, so they are soon removed again.
        let add = if learners.is_empty() { some_of(&mut self.rng, &spares, 2) } else { NodeSet::new() };
        let remove = some_of(&mut self.rng, &learners, 3);
        Some(Command::ChangeLearners { cluster: view.cluster, add, remove })
    }

    /// Asks for a change while the cluster is in a reconfiguration, or while its leader still has uncommitted
    /// entries.
    pub(super) fn hurry(&mut self) -> Option<Command> {
        let busy = |view: &ClusterView| {
            let node = view.leader.and_then(|leader| self.world.server(leader)?.node());
            node.is_some_and(|node| *view.stage() != Stage::Stable || node.commit() < node.log().last().index)
        };
        let view = one_of(&mut self.rng, self.world.clusters().into_iter().filter(busy))?;
        match self.rng.below(2) {
            0 => Some(self.change_members_of(&view)),
            _ => self.merge_with(&view),
        }
    }
}

/// Cuts the ranges of a cluster into `count` parts, at single characters.
pub(super) fn cut_ranges(rng: &mut Rng, ranges: &KeyRanges, count: usize) -> Option<Vec<KeyRanges>> {
    const CUTS: &[&str] = &["3", "7", "b", "d", "f", "h", "j", "l", "n", "p", "r", "t", "v", "x"];
    let mut cuts: Vec<&str> = CUTS.to_vec();
    rng.shuffle(&mut cuts);
    let mut parts = vec![ranges.clone()];
    for cut in cuts {
        if parts.len() == count {
            break;
        }
        let split = parts.iter().enumerate().find_map(|(place, part)| Some((place, cut_at(part, cut)?)));
        if let Some((place, (low, high))) = split {
            parts.splice(place..=place, [low, high]);
        }
    }
    (parts.len() == count).then_some(parts)
}

/// The keys before `cut` and the other keys, if there are both.
fn cut_at(ranges: &KeyRanges, cut: &str) -> Option<(KeyRanges, KeyRanges)> {
    let below = KeyRange::new("", cut);
    let low = ranges.ranges().iter().map(|range| KeyRange {
        start: range.start.clone(),
        end: range.end.clone().filter(|end| end.as_str() < cut).or_else(|| below.end.clone()),
    });
    let high = ranges
        .ranges()
        .iter()
        .map(|range| KeyRange { start: range.start.clone().max(cut.to_owned()), end: range.end.clone() });
    let (low, high) = (KeyRanges::of(low), KeyRanges::of(high));
    (!low.is_empty() && !high.is_empty()).then_some((low, high))
}
