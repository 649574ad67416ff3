//! What the offers need to know about an experiment: its nodes, its leader, and where its parts begin.

use recraft_protocol::types::{ClusterId, NodeId, NodeSet};
use recraft_scenario::model::{Condition, Instruction, NodeFact, Order, Scenario, Who};
use recraft_scenario::source::{Source, SourceLine, Statement};
use recraft_scenario::write;
use recraft_sim::command::Command;
use recraft_sim::environment::{Change, Region};

use super::measure_line;

/// An experiment, as it is written and as it is read.
pub(super) struct Story<'a> {
    pub(super) source: &'a Source,
    /// The first case. It stands for all of them.
    pub(super) scenario: &'a Scenario,
}

impl Story<'_> {
    pub(super) fn orders(&self) -> impl Iterator<Item = &Order> {
        self.scenario.steps.iter().filter_map(|step| match &step.instruction {
            Instruction::Do { order, .. } => Some(order),
            _ => None,
        })
    }

    /// The regions after the last line. A later region replaces one with the same name.
    pub(super) fn regions(&self) -> Vec<&Region> {
        let mut all: Vec<&Region> = Vec::new();
        for regions in self.orders().filter_map(regions_of) {
            if regions.is_empty() {
                all.clear();
            }
            all.retain(|old| regions.iter().all(|new| new.name != old.name));
            all.extend(regions);
        }
        all
    }

    /// Real outages are compared with the first row. So each new block must begin with a case that changes nothing.
    pub(super) const fn has_real_outages(&self) -> bool {
        self.scenario.observed.is_some() || !self.scenario.also_observed.is_empty()
    }

    pub(super) fn members(&self) -> NodeSet {
        self.scenario.setup.clusters.iter().fold(NodeSet::new(), |all, cluster| all.union(&cluster.members))
    }

    /// The only cluster, if it keeps its name and its nodes. Words that name it fit each number of nodes.
    pub(super) fn only_cluster(&self) -> Option<ClusterId> {
        let setup = &self.scenario.setup;
        match &setup.clusters[..] {
            [only] if setup.spares.is_empty() && !self.scenario.makes_clusters() => Some(only.cluster),
            _ => None,
        }
    }

    /// The leader that a line such as `until n1 leads` has fixed for all seeds.
    pub(super) fn first_leader(&self) -> Option<NodeId> {
        self.source.common_lines().find_map(|(_, line)| match line.instructions() {
            [
                Instruction::Until {
                    condition: Condition::Node { node: Who::Node(node), fact: NodeFact::Leads },
                    ..
                },
            ] => Some(*node),
            _ => None,
        })
    }

    /// The words for the leader. Across a split or a merge, its cluster has no lasting name. In a real outage, the
    /// cluster has lost its leader, and later lines still mean the old one.
    pub(super) fn leader(&self) -> String {
        if (self.scenario.makes_clusters() || self.has_real_outages())
            && let Some(leader) = self.first_leader()
        {
            return leader.to_string();
        }
        match self.scenario.setup.clusters.first() {
            Some(cluster) => format!("the leader of {}", cluster.cluster),
            None => "n1".into(),
        }
    }

    /// The words for any follower.
    pub(super) fn follower(&self) -> String {
        match self.only_cluster() {
            Some(cluster) => format!("any node of {cluster} except {}", self.leader()),
            None => self.follower_among(&self.members()),
        }
    }

    pub(super) fn follower_among(&self, nodes: &NodeSet) -> String {
        format!("any of {} except {}", write::set(nodes), self.leader())
    }

    /// The lines after `measure` that all cases have, with their places.
    pub(super) fn measured(&self) -> impl DoubleEndedIterator<Item = (usize, &SourceLine)> {
        let measure = measure_line(self.source).map_or(usize::MAX, |(place, _)| place);
        self.source.common_lines().filter(move |(place, _)| *place > measure)
    }

    /// The place after the setup and the settings that follow it, outside all blocks. A varied setting must come there, or a
    /// later line would replace it in each case.
    pub(super) fn after_setup(&self) -> usize {
        let is_step = |line: &SourceLine| match &line.statement {
            Some(Statement::Story(instructions)) => !instructions.iter().all(is_setting),
            Some(Statement::Repeat(_) | Statement::Draw(_)) => true,
            _ => false,
        };
        let place = self.source.lines.iter().position(is_step).unwrap_or(0);
        self.source.block_at(place).map_or(place, |block| block.start)
    }
}

/// Whether it comes from a line `set` or `region`. For the grammar, these are steps as soon as one step has come before them.
const fn is_setting(instruction: &Instruction) -> bool {
    use Command::{SetEnvironment, SetNetwork, SetSettings};
    let Instruction::Do { order, .. } = instruction else { return false };
    matches!(
        order,
        Order::Plain(SetSettings { .. } | SetNetwork { .. } | SetEnvironment { .. })
            | Order::SetLikeEtcd { .. }
            | Order::Disk { .. }
            | Order::SetLink { .. }
            | Order::Clock { .. }
            | Order::ElectionTimeout { .. }
    )
}

/// The regions of a line `region`. They are empty for `regions off`.
pub(super) fn regions_of(order: &Order) -> Option<&[Region]> {
    match order {
        Order::Plain(Command::SetEnvironment { change: Change::Regions { regions } }) => Some(regions),
        _ => None,
    }
}
